//! Strings in JSON files that are plain text and not templates, so that `${…}` has no meaning.

use crate::span::{Areas, Span};
use crate::syntax::document::Document;
use crate::syntax::json::{Kind, Value};
use std::path::Path;

/// Paths of the properties that are evaluated without variables. `*` is any label.
const LITERAL_PATHS: [&[&str]; 4] = [
    &["variable", "*", "default"],
    &["variable", "*", "description"],
    &["output", "*", "description"],
    &["terraform", "backend"],
];

/// Returns the values in the file at `path` whose strings are plain text.
///
/// ```json
/// { "variable": { "greeting": { "default": "Hello, ${name}" } } }
/// ```
pub(crate) fn literal_values(document: Document<'_>, path: &Path) -> Areas {
    let mut spans = Vec::new();
    if let Document::Json { text, value } = document {
        match inner_extension(path) {
            Some("tfvars" | "pkrvars") => spans.push(value.span),
            Some("tf" | "tofu") => {
                for names in LITERAL_PATHS {
                    collect_values(text, value, names, &mut spans);
                }
            }
            _ => {}
        }
    }
    Areas::of(spans)
}

/// Returns the extension before the last extension, such as `tf` for `main.tf.json`.
fn inner_extension(path: &Path) -> Option<&str> {
    Path::new(path.file_stem()?).extension()?.to_str()
}

/// Appends the spans of the values that the path `names` leads to from `value`.
fn collect_values(text: &str, value: &Value, names: &[&str], spans: &mut Vec<Span>) {
    let [name, remaining_names @ ..] = names else {
        spans.push(value.span);
        return;
    };

    match &value.kind {
        // Blocks can also be written as an array of objects: `"variable": [{ "a": {} }, { "b": {} }]`.
        Kind::Array(bodies) => {
            for body in bodies.iter().filter(|body| body.as_object().is_some()) {
                collect_values(text, body, names, spans);
            }
        }
        Kind::Object(properties) => {
            for property in properties {
                if *name == "*" || property.name.value(text) == *name {
                    collect_values(text, &property.value, remaining_names, spans);
                }
            }
        }
        _ => {}
    }
}
