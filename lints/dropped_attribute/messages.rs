//! Messages of `dropped-attribute`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::{listed, spelled};

/// Reports the attribute `name`. `unset` lists the attributes of the type that the object omits.
pub(crate) fn dropped(span: Span, variable: &str, name: &str, unset: &[&str]) -> Diagnostic {
    let message =
        format!("the type of variable `{variable}` drops the attribute `{}`", spelled(name));
    let help = match unset {
        [] => "remove it, or add it to the type".to_owned(),
        _ => format!("remove it, add it to the type, or use {}", listed(unset, "or")),
    };
    Diagnostic::new(NAME, span, message).help(help)
}
