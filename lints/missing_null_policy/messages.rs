//! Messages of `missing-null-policy`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;

/// Reports a link without `on_null`, `on_empty` or both. `names` are the missing attributes, and `addition` has the edits
/// that add them, if there are any.
pub(crate) fn missing(span: Span, names: &[&str], addition: Option<Vec<Edit>>) -> Diagnostic {
    let (attributes, values, code) = match names {
        ["on_null"] => ("`on_null`", "a null", "EMISSION_ON_NULL_REQUIRED"),
        ["on_empty"] => ("`on_empty`", "an empty", "EMISSION_ON_EMPTY_REQUIRED"),
        _ => ("`on_null` and `on_empty`", "a null or an empty", "EMISSION_ON_NULL_REQUIRED"),
    };
    let message = format!("missing {attributes}: say what {values} `via` value means");
    let diagnostic = Diagnostic::new(NAME, span, message).code(code).with_subjects(names);

    let addition_title = match names {
        [name] => format!("add `{name} = \"indeterminate\"`"),
        _ => "add `on_null` and `on_empty` with the value `\"indeterminate\"`".to_owned(),
    };
    let title = format!("{addition_title}, or `\"absent\"` if there is no link");
    match addition {
        Some(edits) => diagnostic.fix(Fix::unsafe_edits(title, edits)),
        None => diagnostic.help(title),
    }
}
