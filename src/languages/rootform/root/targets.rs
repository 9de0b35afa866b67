//! Targets that Rootform may accept, but that select nothing.
//!
//! ```hcl
//! target {
//!   rules    = [aws.rule.subnet]
//!   dialects = ["google"]
//! }
//! ```

use super::policy_index::PolicyIndex;
use super::{Key, Linked, Root};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::as_of_release;
use crate::languages::rootform::builtins;
use crate::messages::contradictory_target;

/// Maximum number of rules for which a diagnostic gives a reason.
const MAX_REASONS: usize = 3;

impl Linked<'_> {
    /// Reports a target whose filters let no rule through.
    pub(super) fn check_target(&self, policy: &PolicyIndex) -> Option<Diagnostic> {
        self.check_listed_rules(policy).or_else(|| self.check_concept(policy))
    }

    /// Reports a target if none of its `rules` passes its other filters.
    fn check_listed_rules(&self, policy: &PolicyIndex) -> Option<Diagnostic> {
        let span = policy.rules_span?;
        let filters = match (&policy.concept, &policy.dialects) {
            (Some(_), Some(_)) => "`concept` and `dialects`",
            (Some(_), None) => "`concept`",
            (None, Some(_)) => "`dialects`",
            (None, None) => return None,
        };

        let mut reasons = Vec::new();
        for rule in &policy.rules {
            reasons.push((rule.span, self.why_excluded(rule, policy)?));
        }

        reasons.truncate(MAX_REASONS);
        let diagnostic = contradictory_target::contradictory(span, filters, reasons);

        // A rule that `dialects` excludes is not looked up.
        let mut owners = policy.rules.iter().filter_map(Key::owner);
        let rests_on_table = owners.any(|owner| policy.allows(owner) && self.is_built_in(owner));
        Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
    }

    /// Returns why a listed rule cannot pass the other filters of its target, or `None` if it may
    /// pass them.
    fn why_excluded(&self, rule: &Key, policy: &PolicyIndex) -> Option<String> {
        let owner = rule.owner()?;
        if !policy.allows(owner) {
            return Some(contradictory_target::other_dialect());
        }

        // A later release may give a built-in rule a concept that is not known yet.
        let concept = policy.concept.as_ref()?;
        if self.is_built_in(owner) && self.is_missing_from_table(concept) {
            return None;
        }

        // The rule has to lack the concept in each copy of the dialect.
        let mut reason = None;
        for dialect in self.copies(owner) {
            reason = Some(dialect.why_lacks_concept(rule, concept)?);
        }
        reason
    }

    /// Reports a target without `rules` if no rule that it can select has its concept.
    fn check_concept(&self, policy: &PolicyIndex) -> Option<Diagnostic> {
        if !policy.has_valid_target || !policy.rules.is_empty() {
            return None;
        }

        let concept = policy.concept.as_ref()?;
        let owner = concept.owner()?;
        let name = format!("{owner}.concept.{}", concept.name.name);

        let mut candidates: Vec<&str> = if owner == builtins::OWNER {
            // Without a list, the dialects in Rootform have rules for each built-in concept.
            policy.dialects.as_ref()?.iter().map(|dialect| &*dialect.name).collect()
        } else if policy.allows(owner) {
            // Only the rules of a dialect can have its concepts.
            vec![owner]
        } else {
            return Some(contradictory_target::excluded_owner(concept.span, &name, owner));
        };
        candidates.sort_unstable();

        if candidates.is_empty() || candidates.iter().any(|name| self.may_assign(name, concept)) {
            return None;
        }

        let diagnostic = contradictory_target::unassigned(concept.span, &name, &candidates);
        let rests_on_table = candidates.iter().any(|name| self.is_built_in(name));
        Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
    }

    /// Checks whether the dialect `owner` may have a rule with this concept.
    fn may_assign(&self, owner: &str, concept: &Key) -> bool {
        if !self.is_available(owner) || self.is_missing_from_table(concept) {
            return true;
        }
        self.copies(owner).any(|root| !root.is_resolved() || !root.rules_of(concept).is_empty())
    }
}

impl Root {
    /// Returns which concept a rule of this dialect has in place of `wanted`, or `None` if it may have `wanted`.
    fn why_lacks_concept(&self, rule: &Key, wanted: &Key) -> Option<String> {
        let dialect = rule.owner()?;
        let rule = self.rule_at(self.names.rule(&rule.name.name)?);
        if !rule.has_concept {
            return Some(contradictory_target::other_concept(None));
        }

        let actual = rule.concept.as_ref()?;
        let owner = actual.owner().unwrap_or(dialect);
        let name = &actual.name.name;
        if wanted.owner() == Some(owner) && wanted.name.name == *name {
            return None;
        }
        Some(contradictory_target::other_concept(Some(&format!("{owner}.concept.{name}"))))
    }
}
