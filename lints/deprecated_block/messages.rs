//! Messages of `deprecated-block`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::messages::deprecated_attribute::{advice, deprecated};
use crate::span::{Name, Span};

/// Reports a deprecated block. `text` is the deprecation message of the schema.
pub(crate) fn block(span: Span, block_type: &str, text: &str) -> Diagnostic {
    // The message is set afterwards, since `Diagnostic::new` would escape its line breaks.
    Diagnostic { message: deprecated("block", block_type, text), ..Diagnostic::new(NAME, span, "") }
}

/// Reports a label that selects a deprecated `noun`, as in `backend "swift"`.
pub(crate) fn label(label: &Name<'_>, noun: &str, text: &str) -> Diagnostic {
    Diagnostic::new(NAME, label.span, deprecated(noun, &label.text, text))
}

/// Reports a `noun`, such as "resource type", that a provider deprecates.
pub(crate) fn deprecated_provider_type(
    span: Span,
    noun: &str,
    name: &str,
    successor: Option<&str>,
) -> Diagnostic {
    Diagnostic::new(NAME, span, deprecated(noun, name, &advice(successor)))
}

/// Reports the requirement of a `provider` that is no longer maintained, and that nothing uses.
pub(super) fn archived_provider(span: Span, provider: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("{provider} is archived, and nothing here uses it"))
        .help("remove it, so that it is no longer downloaded")
}

/// Reports a `noun`, such as "data source", whose whole `provider` is no longer maintained.
pub(super) fn archived_type(span: Span, noun: &str, name: &str, provider: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, deprecated(noun, name, &format!("{provider} is archived")))
}
