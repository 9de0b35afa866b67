//! Checks of bodies with variants, of which exactly one must match.

use super::notes::{UndecidedRules, distinct};
use super::{BodyPosition, SchemaValidator};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{deprecated_attribute, deprecated_block, no_matching_variant};
use crate::schema::Body;
use crate::schema::rules::Variant;
use crate::syntax::document::BodyRef;
use std::collections::HashSet;
use std::rc::Rc;

/// Result of checking a body against one variant.
struct VariantResult<'s> {
    variant: &'s Variant,
    diagnostics: Rc<Vec<Diagnostic>>,
    /// Rules that could not be checked because a value is unknown, sorted.
    undecided: Vec<UndecidedRules>,
}

impl VariantResult<'_> {
    /// Returns the number of diagnostics that make the body invalid for this variant.
    fn error_count(&self) -> usize {
        self.diagnostics.iter().filter(|diagnostic| !is_warning(diagnostic)).count()
    }
}

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Returns the diagnostics for a body that must match exactly one of the declared variants.
    pub(super) fn check_variants(
        &mut self,
        body: BodyRef<'t>,
        declared: &'s Body,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        let results: Vec<VariantResult> = declared
            .variants
            .iter()
            .map(|variant| self.check_variant(body, variant, position))
            .collect();
        let matches: Vec<&VariantResult> =
            results.iter().filter(|result| result.error_count() == 0).collect();

        match &matches[..] {
            [] => self.report_no_match(&results, position),
            [only] => only.diagnostics.to_vec(),
            _ if are_ambiguous(&matches) => {
                vec![self.report_ambiguity(&matches, declared, position)]
            }
            // An unknown value could decide between the variants. Report only what applies to all
            // of them.
            [first, others @ ..] => first
                .diagnostics
                .iter()
                .filter_map(|diagnostic| common_diagnostic(diagnostic, others))
                .collect(),
        }
    }

    fn check_variant(
        &mut self,
        body: BodyRef<'t>,
        variant: &'s Variant,
        position: BodyPosition<'_>,
    ) -> VariantResult<'s> {
        let checkpoint = self.notes.checkpoint();

        self.variant_depth += 1;
        let diagnostics = self.check_body(body, variant.body, position);
        self.variant_depth -= 1;

        let undecided = distinct(self.notes.undecided_since(checkpoint));
        let result = VariantResult { variant, diagnostics, undecided };

        // The rules of a variant that does not match need not be applied.
        if result.error_count() > 0 {
            self.notes.forget_unchecked_since(checkpoint);
        }
        result
    }

    fn report_ambiguity(
        &self,
        matches: &[&VariantResult<'s>],
        declared: &Body,
        position: BodyPosition<'_>,
    ) -> Diagnostic {
        let names: Vec<&str> = matches.iter().map(|result| &*result.variant.name).collect();
        let diagnostic = no_matching_variant::several_variants_match(
            position.header,
            position.block_type,
            &names,
        );

        let first_match = declared.variants.iter().find(|variant| names.contains(&&*variant.name));
        let origin = first_match.and_then(|variant| variant.origin);
        self.schema.pointed(diagnostic, origin, "first matching variant")
    }

    /// Reports that no variant matches, followed by the diagnostics for the variant with the fewest
    /// errors.
    fn report_no_match(
        &self,
        results: &[VariantResult<'s>],
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        let names: Vec<&str> = results.iter().map(|result| &*result.variant.name).collect();
        let closest = results.iter().min_by_key(|result| result.error_count());
        let closest_name = closest.map(|result| &*result.variant.name);

        let summary = no_matching_variant::no_variant_matches(
            position.header,
            position.block_type,
            &names,
            closest_name,
        );
        let origin = results.first().and_then(|result| result.variant.origin);

        let mut diagnostics = vec![self.schema.pointed(summary, origin, "first variant")];
        if let Some(closest) = closest {
            diagnostics.extend(closest.diagnostics.iter().cloned());
        }
        diagnostics
    }
}

/// Checks whether two matching variants have the same unchecked rules. Such variants either both
/// match or both fail, whatever the unknown values are.
fn are_ambiguous(matches: &[&VariantResult<'_>]) -> bool {
    let distinct_rules: HashSet<_> = matches.iter().map(|result| &result.undecided).collect();
    distinct_rules.len() < matches.len()
}

/// Returns the diagnostic if all `others` report it too, regardless of the schema rule that it
/// refers to. The fix is only kept if it is the same for all.
fn common_diagnostic(diagnostic: &Diagnostic, others: &[&VariantResult<'_>]) -> Option<Diagnostic> {
    let mut common = diagnostic.clone();
    for other in others {
        let counterpart =
            other.diagnostics.iter().find(|candidate| is_same_problem(candidate, diagnostic))?;
        if common.fix.is_some() && counterpart.explains_missing_fix() {
            common = counterpart.clone();
        } else if !counterpart.has_same_fix_as(diagnostic) {
            common.fix = None;
        }
    }
    Some(common)
}

fn is_same_problem(left: &Diagnostic, right: &Diagnostic) -> bool {
    left.lint == right.lint && left.span == right.span && left.message == right.message
}

/// Checks whether a diagnostic leaves the file valid.
fn is_warning(diagnostic: &Diagnostic) -> bool {
    diagnostic.severity < Severity::Error
        || [deprecated_block::NAME, deprecated_attribute::NAME].contains(&diagnostic.lint)
}
