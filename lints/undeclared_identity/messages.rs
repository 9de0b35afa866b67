//! Messages of `undeclared-identity`.

pub(crate) use super::NAME;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::text::listed;

/// Reports an attribute `path` that no `identity` of its `target` (such as "rule `bucket`")
/// contains. `known` are the paths that the rules declare.
pub(crate) fn undeclared(span: Span, path: &str, target: &str, known: &[&str]) -> Diagnostic {
    let message = format!("`{path}` is not declared in the `identity` of {target}");
    let diagnostic = Diagnostic::new(NAME, span, message).code("MATCH_IDENTITY_UNDECLARED");
    match similar_name(path, known) {
        Some(suggestion) => {
            let edit = Edit::replace(span, format!("target.{suggestion}"));
            diagnostic.suggest_edit(suggestion, edit)
        }
        None if known.is_empty() => {
            diagnostic.help(format!("add `identity {{ attributes = [\"{path}\"] }}` to the rule"))
        }
        None => {
            let known = listed(known, "or");
            diagnostic.help(format!("use {known}, or add `\"{path}\"` to `attributes`"))
        }
    }
}

/// Adds the location of a rule's `identity`, or of the rule itself if it has none.
pub(crate) fn with_rule(diagnostic: Diagnostic, place: Location, has_identity: bool) -> Diagnostic {
    let label = if has_identity { "identity declared here" } else { "rule without `identity`" };
    diagnostic.related_at(place, label)
}
