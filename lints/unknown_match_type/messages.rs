//! Messages of `unknown-match-type`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::{is_ascii_name_part, spelled};

/// Checks whether a name has a character that Terraform does not allow in a type.
pub(crate) fn is_impossible(name: &str) -> bool {
    name.bytes().any(|byte| byte.is_ascii() && !is_ascii_name_part(byte))
}

/// Reports a name that [is impossible](is_impossible).
pub(crate) fn impossible(span: Span, name: &str) -> Diagnostic {
    let help = match name.strip_prefix("data.") {
        Some(rest) if !is_impossible(rest) => {
            format!("write `kind = \"data\"` and `type = \"{rest}\"`")
        }
        _ if name.contains(['*', '?', '|', ',']) => {
            "write one rule for each type; there are no patterns".to_owned()
        }
        _ => "write only the type, as in the first label of a `resource` block".to_owned(),
    };

    let message = format!("`{}` cannot be the name of a type", spelled(name));
    Diagnostic::new(NAME, span, message).help(help)
}

/// Reports a type that is in none of the `schemas`.
pub(crate) fn unknown(span: Span, noun: &str, name: &str, schemas: &[String]) -> Diagnostic {
    let message = format!("unknown {noun} `{}` ({})", spelled(name), schemas.join(", "));
    Diagnostic::new(NAME, span, message).label("never matches")
}

/// Reports the `address` of a provider whose rules match the types of the `usual` one.
pub(crate) fn wrong_provider(span: Span, address: &str, usual: &str) -> Diagnostic {
    let message = format!("the rules match types of `{usual}`, but the dialect binds `{address}`");
    Diagnostic::new(NAME, span, message)
        .label("a rule only applies to the resources of its dialect's providers")
        .write(span, usual)
}

/// The help for a type that only exists as a data source.
pub(crate) const IS_DATA_SOURCE: &str = "it is a data source: set `kind = \"data\"`";

/// The help for a type that only exists as a resource type.
pub(crate) const IS_RESOURCE_TYPE: &str = "it is a resource type: remove `kind`";
