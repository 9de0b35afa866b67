//! Reports emissions without `on_null` or `on_empty`, with a fix that adds these attributes.

use super::decoder::{CheckedBody, FileDecoder};
use crate::diagnostic::edit::Edit;
use crate::messages::missing_null_policy;
use crate::schema::match_body::Fault;
use crate::span::Span;
use crate::syntax::edit::{NewItems, Spacing};

/// The attributes that say what a null or empty `via` value means.
pub(super) const NULL_POLICIES: [&str; 2] = ["on_null", "on_empty"];

/// The attributes that can precede a null policy, in canonical order.
const PRECEDING_ATTRIBUTES: [&str; 4] = ["as", "to", "via", "on_null"];

impl<'t> FileDecoder<'_, 't> {
    /// Reports the missing null policies of the emission with this header, in one diagnostic.
    pub(super) fn check_null_policies(&mut self, header: Span, body: &CheckedBody<'t>) {
        let missing: Vec<&str> =
            NULL_POLICIES.into_iter().filter(|name| is_missing(body, name)).collect();
        if missing.is_empty() {
            return;
        }

        let insertion = self.insert_null_policies(body, &missing);
        self.push(missing_null_policy::missing(header, &missing, insertion));
    }

    /// Returns the edits that set each of `names` to `"indeterminate"`, at its canonical position.
    fn insert_null_policies(&self, body: &CheckedBody<'t>, names: &[&str]) -> Option<Vec<Edit>> {
        let previous = PRECEDING_ATTRIBUTES.iter().rev().find_map(|name| body.attribute(name))?;

        let attributes =
            names.iter().map(|name| self.document.attribute_code(name, "\"indeterminate\""));
        self.document.edit(previous.span).insert_after(NewItems::new(attributes, Spacing::None))
    }
}

fn is_missing(body: &CheckedBody<'_>, name: &str) -> bool {
    body.faults
        .iter()
        .any(|fault| matches!(fault, Fault::MissingAttribute(declared) if declared.name == name))
}
