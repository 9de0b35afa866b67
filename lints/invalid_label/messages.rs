//! Messages of `invalid-label`.

pub(crate) use super::NAME;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::span::{Name, Span};
use crate::text::{self, counted, listed, shorten};

pub(crate) const CODE: &str = "INVALID_LABEL";

/// Number of labels that a block needs.
#[derive(Clone, Copy)]
pub(crate) enum ExpectedLabels {
    /// Exactly this number.
    Exactly(usize),
    /// Zero or one.
    AtMostOne,
}

/// Correction of a wrong number of labels.
pub(crate) enum LabelCorrection<'a> {
    /// Write the block like this.
    Write(String),
    /// Remove this many labels from the end.
    RemoveLast(usize),
    /// Move the contents of this JSON object up by one level, since the object is read as a label.
    Flatten(&'a str),
}

/// Reports a block with too many or too few labels.
pub(crate) fn wrong_count(
    span: Span,
    block_type: &str,
    expected: ExpectedLabels,
    label_count: usize,
    correction: &LabelCorrection<'_>,
) -> Diagnostic {
    // If the block takes no labels, the help is to remove "the label" and not "the last label".
    let position = if matches!(expected, ExpectedLabels::Exactly(0)) { "" } else { "last " };
    let expected = match expected {
        ExpectedLabels::Exactly(0) => "no labels".to_owned(),
        ExpectedLabels::Exactly(count) => counted(count, "label"),
        ExpectedLabels::AtMostOne => "at most 1 label".to_owned(),
    };
    let actual = if label_count == 0 { "none".to_owned() } else { label_count.to_string() };

    let message = format!("expected {expected} for `{block_type}`, found {actual}");
    let help = match correction {
        LabelCorrection::Write(example) => format!("write `{example}`"),
        LabelCorrection::RemoveLast(1) => format!("remove the {position}label"),
        LabelCorrection::RemoveLast(count) => format!("remove the {position}{count} labels"),
        LabelCorrection::Flatten(name) => {
            format!("move the contents of `{name}` one level up; each nested object adds a label")
        }
    };
    Diagnostic::new(NAME, span, message).help(help)
}

/// Labels that a schema accepts.
pub(crate) enum AcceptedLabels<'a> {
    /// A similar label, and the edit that writes it.
    Similar(&'a str, Edit),
    /// One of these labels.
    Values(&'a [String]),
    /// Labels that match this pattern.
    Pattern(&'a str),
}

/// Reports a label that its schema does not accept.
pub(crate) fn invalid(
    label: &Name<'_>,
    block_type: &str,
    accepted: AcceptedLabels<'_>,
) -> Diagnostic {
    let message = format!("invalid label `{}` for `{block_type}`", shorten(&label.text));
    let diagnostic = Diagnostic::new(NAME, label.span, message);
    match accepted {
        AcceptedLabels::Similar(suggestion, edit) => diagnostic.suggest_edit(suggestion, edit),
        AcceptedLabels::Values(values) => diagnostic.help(format!("use {}", listed(values, "or"))),
        AcceptedLabels::Pattern(pattern) => {
            diagnostic.help(format!("use a label that matches `{pattern}`"))
        }
    }
}

/// Reports the label of a Rootform block that is not an identifier. `identifier` is a similar
/// name that is valid.
pub(crate) fn not_an_identifier(
    label: &Name<'_>,
    reason: &str,
    identifier: Option<&str>,
) -> Diagnostic {
    let message = text::invalid("label", &label.text, reason);
    let diagnostic = Diagnostic::new(NAME, label.span, message).code(CODE);
    match identifier {
        Some(name) => {
            let edit = Edit::replace(label.span, format!("\"{name}\""));
            diagnostic.fix(Fix::unsafe_edits(format!("rename it to `{name}`"), [edit]))
        }
        None => diagnostic
            .help("use lowercase letters, digits and single hyphens, as in `dead-letters`"),
    }
}

/// Adds the help to the diagnostic for a link whose label is the `reference` of a context or a relation.
pub(crate) fn as_reference(diagnostic: Diagnostic, reference: &str) -> Diagnostic {
    diagnostic.help(format!("write `as = {reference}` instead of the label"))
}

/// Reports a label with more than `max` bytes.
pub(crate) fn too_long(label: &Name<'_>, max: usize) -> Diagnostic {
    let message = format!("the label must have at most {max} bytes, found {}", label.text.len());
    Diagnostic::new(NAME, label.span, message).code(CODE)
}

/// Reports an invalid name of a definition. `noun` is its kind, such as "variable".
pub(crate) fn invalid_name(name: &Name<'_>, noun: &str, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, name.span, text::invalid(&format!("{noun} name"), &name.text, reason))
}

/// Reports a label that names an unknown type, as in `backend "s4"`. Without a similar name to suggest, this
/// is only a warning, since the type may be newer than `rf`.
pub(crate) fn unknown_type(
    name: &Name<'_>,
    block_type: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    let message = format!("unknown {block_type} `{}`", shorten(&name.text));
    let diagnostic = Diagnostic::new(NAME, name.span, message);
    match suggestion {
        Some(suggestion) => {
            let fix = Fix::rename(name.span, &format!("\"{suggestion}\"")).suggesting(suggestion);
            diagnostic.fix(fix).given(Assumptions::TYPO)
        }
        None => diagnostic.likely_mistake(),
    }
}
