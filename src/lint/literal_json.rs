//! Strings in JSON files that are plain text and not templates, so that `${…}` has no meaning.

use crate::diagnostic::Diagnostic;
use crate::lints::{
    constant_conditional, empty_collection_comparison, legacy_index, legacy_lookup,
};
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

/// Removes the diagnostics about expressions in such strings of the file at `path`.
pub(super) fn drop_in_literals(
    document: Document<'_>,
    path: &Path,
    diagnostics: &mut Vec<Diagnostic>,
) {
    let Document::Json { text, value } = document else { return };
    let extension = path.file_stem().and_then(|stem| Path::new(stem).extension()?.to_str());
    let mut spans = Vec::new();
    match extension {
        Some("tfvars" | "pkrvars") => spans.push(value.span),
        Some("tf" | "tofu") => {
            for names in LITERALS {
                collect(text, value, names, &mut spans);
            }
        }
        _ => return,
    }
    let literals = Areas::of(spans);
    let lints = [
        &constant_conditional::LINT,
        &empty_collection_comparison::LINT,
        &legacy_index::LINT,
        &legacy_lookup::LINT,
    ];
    diagnostics.retain(|found| {
        literals.around(found.span).is_none() || lints.iter().all(|lint| lint.name != found.lint)
    });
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
