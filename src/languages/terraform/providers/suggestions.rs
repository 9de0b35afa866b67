//! Checks the fix that renames an unknown argument to a similar name.
//!
//! The fix is made when the structure of a block is checked, before the type of the value is known. So the
//! suggested member is recorded, and is compared with the value after type inference.

use super::SchemaBinder;
use super::bodies::BodyChecker;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::terraform::model::ModuleSources;
use crate::providers::{Flags, SchemaMember};
use crate::semantic::types::{TypeTable, convert, infer_constant, is_known_to_fit};
use crate::span::Span;
use crate::syntax::document::Attribute;
use std::sync::Arc;

/// The member that the fix of an unknown argument suggests, such as `ami` for `amii`.
#[derive(Clone)]
pub(super) struct SuggestedMember {
    /// The span of the value of the argument.
    value_span: Span,
    member: Arc<SchemaMember>,
    /// The index in [`SchemaBinder::diagnostics`] of the diagnostic that has the fix.
    diagnostic_index: usize,
}

impl<'m> BodyChecker<'_, 'm> {
    /// Records the member of `parent` that the fix for an unknown `attribute` suggests.
    ///
    /// Call it just before `diagnostic` is reported, since it stores the index of the next diagnostic.
    pub(super) fn record_suggestion(
        &mut self,
        attribute: &Attribute<'m>,
        diagnostic: &mut Diagnostic,
        parent: &SchemaMember,
    ) {
        let Some(member) = diagnostic.suggestion().and_then(|name| parent.get(name)) else {
            return;
        };

        // A read-only attribute cannot be set either.
        if member.is(Flags::READ_ONLY) {
            diagnostic.fix = None;
            return;
        }

        self.binder.suggestions.push(SuggestedMember {
            value_span: attribute.value.span(),
            member: Arc::clone(member),
            diagnostic_index: self.binder.diagnostics.len(),
        });
    }
}

impl SchemaBinder<'_> {
    /// Checks the value of each unknown argument against the member that its fix suggests.
    ///
    /// For `amii = ["a"]`, the fix is withdrawn and only the advice remains, since `ami` has to be a string. If the
    /// value is known to fit, the fix is confirmed.
    pub(crate) fn review_suggestions(&mut self, sources: &ModuleSources<'_>, types: &TypeTable) {
        for SuggestedMember { value_span, member, diagnostic_index } in &self.suggestions {
            let UnitDiagnostic { file, diagnostic } = &mut self.diagnostics[*diagnostic_index];
            let Some(document) = sources.valid_document(*file) else { continue };
            let infer_literal = || Some(infer_constant(document.attribute_at(*value_span)?).value);
            let Some(value) = types.get(*file, *value_span).or_else(infer_literal) else {
                continue;
            };

            let expected_type = member.constraint();
            if convert(&value, &expected_type).is_err() {
                diagnostic.replace_fix_with_help();
            } else if is_known_to_fit(&value, &expected_type) {
                let unknown_name = document.text()[diagnostic.span.range()].trim_matches('"');
                diagnostic.confirm_suggestion(unknown_name, &member.name);
            }
        }
    }
}
