//! Strings in JSON files that are plain text and not templates, so that `${…}` has no meaning.

use crate::span::{Areas, Span};
use crate::syntax::json::{Kind, Value};
use std::path::Path;

/// Paths of the properties that are evaluated without variables. `*` is any label.
const LITERAL_PATHS: [&[&str]; 4] = [
    &["variable", "*", "default"],
    &["variable", "*", "description"],
    &["output", "*", "description"],
    &["terraform", "backend"],
];

/// The strings of a JSON file that its tool reads as plain text.
#[derive(Clone, Copy)]
pub(crate) enum PlainText {
    None,
    /// Descriptions, defaults, and backend settings: `{ "variable": { "a": { "default": "Hello, ${name}" } } }`.
    Terraform,
    /// Every string, as in a variable file.
    All,
}

impl PlainText {
    pub(crate) fn in_file(path: &Path) -> Self {
        match inner_extension(path) {
            Some("tfvars" | "pkrvars") => Self::All,
            Some("tf" | "tofu") => Self::Terraform,
            _ => Self::None,
        }
    }

    /// Returns the values below the `root` of a file whose strings are plain text.
    pub(super) fn areas(self, text: &str, root: &Value) -> Areas {
        let mut spans = Vec::new();
        match self {
            Self::None => {}
            Self::Terraform => {
                for names in LITERAL_PATHS {
                    collect_values(text, root, names, &mut spans);
                }
            }
            Self::All => spans.push(root.span),
        }
        Areas::of(spans)
    }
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
