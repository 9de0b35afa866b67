//! Messages of `unqualified-reference`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::listed;

/// Maximum number of dialects that the help names.
const MAX_EXAMPLES: usize = 3;

/// Reports a reference without a dialect in a policy, such as `concept.function`. `owner` is the only dialect
/// that defines such a symbol, if that is known.
pub(crate) fn unqualified(span: Span, reference: &str, owner: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("missing dialect in `{reference}`"))
        .code("POLICY_REFERENCE_UNQUALIFIED")
        .help(help(reference, owner.as_slice()));

    let Some(owner) = owner else { return diagnostic };
    let edit = Edit::insert(span.start as usize, format!("{owner}."));
    diagnostic.fix(Fix::unsafe_edits(format!("write `{owner}.{reference}`"), [edit]))
}

/// Returns the help for a `reference` that the dialects in `owners` define.
pub(crate) fn help(reference: &str, owners: &[&str]) -> String {
    if owners.is_empty() {
        return format!("add the name of the dialect that defines it: `DIALECT.{reference}`");
    }

    let examples: Vec<_> =
        owners.iter().take(MAX_EXAMPLES).map(|owner| format!("{owner}.{reference}")).collect();
    format!("add the name of a dialect, such as {}", listed(&examples, "or"))
}
