//! The settings of a backend outside of a `backend` block. They are partial, so none can be missing.

use super::schemas_by_label;
use crate::diagnostic::Diagnostic;
use crate::messages::{deprecated_attribute, unknown_attribute, wrong_type};
use crate::schema::Body;
use crate::schema::tool_deprecation::ToolDeprecation;
use crate::semantic::types::{Type, convert};
use crate::span::Name;
use crate::suggest::similar_name;

/// The schema of one type of backend.
#[derive(Clone, Copy)]
pub(crate) struct BackendSchema<'n> {
    name: &'n str,
    body: &'static Body,
}

impl<'n> BackendSchema<'n> {
    pub(crate) fn named(name: &'n str) -> Option<Self> {
        let (schema, body) = schemas_by_label("backend")?.block_body(name)?;
        Some(Self { name, body: schema.body(body) })
    }

    /// Checks the name and the type of a setting. A misspelled name may also be meant as one of the `other_names`.
    pub(crate) fn check_setting(
        self,
        key: &Name<'_>,
        value: &Type,
        other_names: &[&str],
    ) -> Option<Diagnostic> {
        if let Some(attribute) = self.body.attribute(&key.text) {
            // The value may be a credential, so the message does not show it.
            let expected = &attribute.rules.as_ref()?.of;
            let mismatches = convert(value, &expected.constraint()).err()?;
            mismatches.iter().find(|mismatch| mismatch.is_certain)?;
            return Some(
                wrong_type::mismatch(
                    key.span,
                    &key.text,
                    &format!("expected {}", expected.noun()),
                    None,
                )
                .likely_mistake(),
            );
        }
        if self.body.open || self.body.items.is_empty() || self.body.block(&key.text).is_some() {
            return None;
        }

        let names: Vec<&str> = self
            .body
            .items
            .iter()
            .map(|item| &**item.name())
            .chain(other_names.iter().copied())
            .collect();
        Some(unknown_attribute::backend_setting(key, self.name, similar_name(&key.text, &names)))
    }

    /// Reports a deprecated setting, if the tool in use `warns_of` it.
    pub(crate) fn check_deprecation(
        self,
        key: &Name<'_>,
        warns_of: &dyn Fn(&ToolDeprecation) -> bool,
    ) -> Option<Diagnostic> {
        let deprecation =
            self.body.tool_deprecation(&key.text).filter(|deprecation| warns_of(deprecation))?;
        Some(
            deprecated_attribute::attribute(key.span, &key.text, &deprecation.text)
                .quoting_no_secret(),
        )
    }
}
