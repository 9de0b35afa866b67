//! Checks of bodies with variants, of which exactly one must match.

use super::{BodyPosition, UndecidedRules, Walk};
use crate::diagnostic::Diagnostic;
use crate::messages::{deprecated_attribute, deprecated_block, no_matching_variant};
use crate::schema::Body;
use crate::syntax::document::BodyRef;
use std::collections::HashSet;
use std::rc::Rc;

impl<'t, 's> Walk<'t, 's> {
    /// Returns the diagnostics for a body that must match exactly one of the declared variants.
    pub(super) fn variants(
        &mut self,
        body: BodyRef<'t>,
        declared: &'s Body,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        let tried = self.try_variants(body, declared, position);
        let fitting: Vec<&Attempt> =
            tried.iter().filter(|tried| tried.diagnostics.iter().all(is_warning)).collect();

        let BodyPosition { block_type, header, .. } = position;
        match &fitting[..] {
            [only] => only.diagnostics.to_vec(),
            [] => self.no_variant_fits(&tried, declared, position),
            [first, others @ ..] if !are_ambiguous(&fitting) => {
                // An unknown value could decide between the variants. Report only what applies to
                // all of them.
                let own = first.diagnostics.iter();
                own.filter_map(|diagnostic| common_diagnostic(diagnostic, others)).collect()
            }
            several => {
                let names: Vec<_> = several.iter().map(|tried| tried.name).collect();
                let diagnostic = no_matching_variant::several(header, block_type, &names);
                let rule = declared.variants.iter().find(|variant| names.contains(&&*variant.name));
                let rule = rule.and_then(|variant| variant.origin);
                vec![self.schema.pointed(diagnostic, rule, "first matching variant")]
            }
        }
    }

    /// Checks a body against each of its variants.
    fn try_variants(
        &mut self,
        body: BodyRef<'t>,
        declared: &'s Body,
        position: BodyPosition<'_>,
    ) -> Vec<Attempt<'s>> {
        let mut tried = Vec::new();
        for variant in &declared.variants {
            let from = self.notes.undecided.len();
            self.variant_depth += 1;
            let diagnostics = self.body(body, variant.body, position);
            self.variant_depth -= 1;

            let mut undecided = self.notes.undecided[from..].to_vec();
            undecided.sort_unstable();
            tried.push(Attempt { name: &variant.name, diagnostics, undecided });
        }
        tried
    }

    /// Reports that no variant fits, followed by the mistakes for the one with the fewest.
    fn no_variant_fits(
        &self,
        tried: &[Attempt<'s>],
        declared: &Body,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        let error_count =
            |tried: &&Attempt| tried.diagnostics.iter().filter(|found| !is_warning(found)).count();
        let closest = tried.iter().min_by_key(error_count);

        let names: Vec<_> = tried.iter().map(|tried| tried.name).collect();
        let closest_name = closest.map(|closest| closest.name);
        let diagnostic =
            no_matching_variant::none(position.header, position.block_type, &names, closest_name);

        let rule = declared.variants.first().and_then(|variant| variant.origin);
        let mut out = vec![self.schema.pointed(diagnostic, rule, "first variant")];
        out.extend(closest.iter().flat_map(|closest| closest.diagnostics.iter().cloned()));
        out
    }
}

/// Result of checking a variant.
struct Attempt<'s> {
    name: &'s str,
    diagnostics: Rc<Vec<Diagnostic>>,
    /// Rules that could not be checked because a value is unknown, sorted.
    undecided: Vec<UndecidedRules>,
}

/// Checks whether two matching variants have the same unchecked rules. Such variants either both
/// match or both fail, whatever the unknown values are.
fn are_ambiguous(fitting: &[&Attempt<'_>]) -> bool {
    let mut seen = HashSet::new();
    fitting.iter().any(|tried| !seen.insert(&tried.undecided))
}

/// Returns the diagnostic if all `others` report it too, regardless of the schema rule that it
/// refers to. The fix is only kept if it is the same for all.
fn common_diagnostic(diagnostic: &Diagnostic, others: &[&Attempt<'_>]) -> Option<Diagnostic> {
    let mut common = diagnostic.clone();
    for other in others {
        let is_same = |of: &&Diagnostic| {
            (of.lint, of.span, &of.message)
                == (diagnostic.lint, diagnostic.span, &diagnostic.message)
        };
        if other.diagnostics.iter().find(is_same)?.fix != diagnostic.fix {
            common.fix = None;
        }
    }
    Some(common)
}

/// Checks whether a diagnostic leaves the file valid.
fn is_warning(diagnostic: &Diagnostic) -> bool {
    diagnostic.mild
        || [deprecated_block::NAME, deprecated_attribute::NAME].contains(&diagnostic.lint)
}
