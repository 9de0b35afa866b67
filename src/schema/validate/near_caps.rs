//! Reports sizes that approach a `max` or `max_items` in a user's schema.

use super::attribute::CheckedAttribute;
use super::block::max_items_origin;
use super::limits::length_of;
use super::{BodyPosition, SchemaRole, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::messages::near_limit::near_limit;
use crate::schema::match_body::BodyContents;
use crate::semantic::eval::{Number, Value};

/// The smallest cap on a string that is reported. Smaller ones are usually meant to be filled.
const MIN_STRING_CAP: usize = 256;

/// Like [`MIN_STRING_CAP`], for elements and blocks.
const MIN_COUNT_CAP: usize = 10;

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Reports a string or a collection that approaches its `max`.
    pub(super) fn check_near_max(
        &self,
        attribute: &CheckedAttribute<'_>,
        value: &Value,
    ) -> Option<Diagnostic> {
        let SchemaRole::User(threshold) = self.role else { return None };
        let cap = attribute.rules.max.as_ref()?;
        let max = cap.value.as_index()?;

        let (length, unit) = length_of(value)?;
        let min_cap = if let Value::String(_) = value { MIN_STRING_CAP } else { MIN_COUNT_CAP };
        if max < min_cap || !threshold.is_near(length, max) {
            return None;
        }

        // No valid value would be below the threshold.
        let first_near = Number::from(threshold.first_near(max) as u64);
        if attribute.rules.min.as_ref().is_some_and(|min| min.value >= first_near) {
            return None;
        }

        // Unlike the attribute's own rules, the notes also cover the old name of a sensitive attribute.
        if self.notes.sensitive.contains(&attribute.value.span()) {
            return None;
        }

        let subject = format!("`{}`", attribute.name);
        let diagnostic =
            near_limit(attribute.name_span, &subject, length, max, &format!("{unit}s"));
        Some(self.schema.pointed(diagnostic, cap.origin, "limit defined here"))
    }

    /// Reports each type of block that approaches its `max_items`, at the block that reaches the threshold.
    pub(super) fn check_near_max_items(
        &self,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let SchemaRole::User(threshold) = self.role else { return };
        if contents.blocks.is_empty() {
            return;
        }

        for declared in contents.declared.blocks() {
            let Some(max) = declared.max.filter(|&max| max >= MIN_COUNT_CAP) else { continue };
            let first_near = threshold.first_near(max);

            // No valid body would be below the threshold.
            if declared.min >= first_near {
                continue;
            }

            // Fast path: this count is indexed, and never lower than the exact one.
            if contents.count_with_aliases(declared) < first_near {
                continue;
            }

            let count = contents.limited_blocks(declared).count();
            if count <= max
                && let Some(block) = contents.limited_blocks(declared).nth(first_near - 1)
            {
                let subject = position
                    .block_type
                    .map_or_else(|| "this file".to_owned(), |parent| format!("`{parent}`"));
                let unit = format!("`{}` blocks", declared.block_type);
                let diagnostic = near_limit(block.header, &subject, count, max, &unit);
                let origin = max_items_origin(declared);
                diagnostics.push(self.schema.pointed(diagnostic, origin, "limit defined here"));
            }
        }
    }
}
