//! Strings in JSON files that are plain text and not templates, so that `${…}` has no meaning.

use crate::span::{Areas, Span};
use crate::syntax::document::Document;
use crate::syntax::json::{Kind, Value};
use std::path::Path;

/// Paths of the properties that are evaluated without variables. `*` is any label.
const LITERALS: [&[&str]; 4] = [
    &["variable", "*", "default"],
    &["variable", "*", "description"],
    &["output", "*", "description"],
    &["terraform", "backend"],
];

/// Returns the values with such strings in the file at `path`.
pub(crate) fn literal_values(document: Document<'_>, path: &Path) -> Areas {
    let mut spans = Vec::new();
    if let Document::Json { text, value } = document {
        match path.file_stem().and_then(|stem| Path::new(stem).extension()?.to_str()) {
            Some("tfvars" | "pkrvars") => spans.push(value.span),
            Some("tf" | "tofu") => {
                for names in LITERALS {
                    collect(text, value, names, &mut spans);
                }
            }
            _ => {}
        }
    }
    Areas::of(spans)
}

/// Appends the spans of the values at the path `names`.
fn collect(text: &str, value: &Value, names: &[&str], out: &mut Vec<Span>) {
    match (names, &value.kind) {
        ([], _) => out.push(value.span),
        (_, Kind::Array(bodies)) => {
            for body in bodies.iter().filter(|body| body.as_object().is_some()) {
                collect(text, body, names, out);
            }
        }
        ([name, rest @ ..], Kind::Object(properties)) => {
            for property in
                properties.iter().filter(|p| *name == "*" || p.name.value(text) == *name)
            {
                collect(text, &property.value, rest, out);
            }
        }
        _ => {}
    }
}
