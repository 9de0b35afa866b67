//! `contradictory-target`: a target whose filters let no rule through.
//!
//! ```hcl
//! target {
//!   rules    = [aws.rule.subnet]
//!   dialects = ["google"]
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::as_of_release;
use crate::languages::rootform::builtins;
use crate::languages::rootform::passes::PolicyPass;
use crate::languages::rootform::root::{Key, Linked, PolicyIndex, Root};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::text::listed;

declare_lint! {
    name: "contradictory-target",
    group: Correctness,
    summary: "policy target with mutually exclusive filters",
    languages: [Rootform],
    codes: ["POLICY_TARGET_CONTRADICTORY"],
    traits: [NeedsAllDialects],
    passes: [PolicyPass(check)],
}

/// Maximum number of rules for which a diagnostic gives a reason.
const MAX_REASONS: usize = 3;

fn check(linked: &Linked<'_>, policy: &PolicyIndex, out: &mut Vec<Diagnostic>) {
    out.extend(check_listed_rules(linked, policy).or_else(|| check_concept(linked, policy)));
}

/// Reports a target if none of its `rules` passes its other filters.
fn check_listed_rules(linked: &Linked<'_>, policy: &PolicyIndex) -> Option<Diagnostic> {
    let span = policy.rules_span?;
    let filters = match (&policy.concept, &policy.dialects) {
        (Some(_), Some(_)) => "`concept` and `dialects`",
        (Some(_), None) => "`concept`",
        (None, Some(_)) => "`dialects`",
        (None, None) => return None,
    };

    let mut reasons = Vec::new();
    for rule in &policy.rules {
        reasons.push((rule.span, why_excluded(linked, rule, policy)?));
    }

    let mut diagnostic =
        Diagnostic::new(NAME, span, format!("no rule in this list matches {filters}"))
            .code("POLICY_TARGET_CONTRADICTORY")
            .help(format!("list other rules or change {filters}"));
    for (rule, reason) in reasons.into_iter().take(MAX_REASONS) {
        diagnostic = diagnostic.related(rule, reason);
    }

    // A rule that `dialects` excludes is not looked up.
    let mut owners = policy.rules.iter().filter_map(Key::owner);
    let rests_on_table = owners.any(|owner| policy.allows(owner) && linked.is_built_in(owner));
    Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
}

/// Returns why a listed rule cannot pass the other filters of its target, or `None` if it may
/// pass them.
fn why_excluded(linked: &Linked<'_>, rule: &Key, policy: &PolicyIndex) -> Option<String> {
    let owner = rule.owner()?;
    if !policy.allows(owner) {
        return Some("not in `dialects`".to_owned());
    }

    // The rule has to lack the concept in each copy of the dialect.
    let concept = policy.concept.as_ref()?;
    let mut reason = None;
    for dialect in linked.copies(owner) {
        reason = Some(why_lacks_concept(dialect, rule, concept)?);
    }
    reason
}

/// Reports a target without `rules` if no rule that it can select has its concept.
fn check_concept(linked: &Linked<'_>, policy: &PolicyIndex) -> Option<Diagnostic> {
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
        let message = format!("only rules of `{owner}` can have the concept `{name}`");
        let help = format!("add `\"{owner}\"` to `dialects`, or use another concept");
        return Some(selects_nothing(concept.span, message).help(help));
    };
    candidates.sort_unstable();

    if candidates.is_empty() || candidates.iter().any(|name| may_assign(linked, name, concept)) {
        return None;
    }

    let message = format!("no rule of {} has the concept `{name}`", listed(&candidates, "or"));
    let diagnostic = selects_nothing(concept.span, message)
        .help("use another concept, or assign it to a rule with `as`");
    let rests_on_table = candidates.iter().any(|name| linked.is_built_in(name));
    Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
}

/// Checks whether the dialect `owner` may have a rule with this concept.
fn may_assign(linked: &Linked<'_>, owner: &str, concept: &Key) -> bool {
    if !linked.is_available(owner) {
        return true;
    }
    linked.copies(owner).any(|root| !root.is_resolved() || !root.rules_of(concept).is_empty())
}

/// Returns which concept a rule of the dialect `root` has in place of `wanted`, or `None` if it may have `wanted`.
fn why_lacks_concept(root: &Root, rule: &Key, wanted: &Key) -> Option<String> {
    let dialect = rule.owner()?;
    let rule = root.rule_named(&rule.name.name)?;
    if !rule.has_concept {
        return Some("has no concept".to_owned());
    }

    let actual = rule.concept.as_ref()?;
    let owner = actual.owner().unwrap_or(dialect);
    let name = &actual.name.name;
    if wanted.owner() == Some(owner) && wanted.name.name == *name {
        return None;
    }
    Some(format!("has the concept `{owner}.concept.{name}`"))
}

fn selects_nothing(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).label("selects nothing").likely_mistake()
}
