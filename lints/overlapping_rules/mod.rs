//! `overlapping-rules`: rules that match the same resources.
//!
//! ```hcl
//! rule "bucket" { # also matches the resources of `public-bucket`
//!   match {
//!     type = "example_bucket"
//!   }
//! }
//!
//! rule "public-bucket" {
//!   match {
//!     type  = "example_bucket"
//!     where = source.public == true
//!   }
//! }
//! ```
//!
//! This file compares the rules of one dialect. `peers` compares them with the rules of other dialects, and
//! `built_in` with the rules of the dialects that are built into Rootform.

mod built_in;
mod peers;

use crate::diagnostic::{Diagnostic, Location, Texts, UnitDiagnostic};
use crate::languages::rootform::analyzer::{LockContext, LockPass};
use crate::languages::rootform::built_in_dialects::BuiltInPeerPass;
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::{Matched, Root, RuleRef};
use crate::lint::declare_lint;
use crate::messages::unknown_match_type::is_impossible;
use crate::providers::DefinitionKind;
use crate::semantic::condition::expr::Expr;
use crate::semantic::condition::{Cases, implies};
use crate::text::counted;
use foldhash::{HashSet, HashSetExt};
use std::collections::BTreeMap;

declare_lint! {
    name: "overlapping-rules",
    group: Suspicious,
    summary: "multiple rules matching the same resources",
    languages: [Rootform],
    codes: [CODE],
    traits: [ComparesSelectedDialects],
    passes: [
        RootPass(check),
        RootPass(peers::check),
        BuiltInPeerPass(built_in::check),
        LockPass(check_lock),
    ],
}

fn check_lock(context: &LockContext<'_>, out: &mut Vec<Diagnostic>) {
    context.check_vendored_copies(NAME, out);
}

/// Rootform's diagnostic code for this problem.
const CODE: &str = "RULE_MATCH_AMBIGUOUS";

const CHANGE_WHERE: &str = "change `where` so that only one rule matches each resource";

/// Maximum number of other rules that a diagnostic refers to.
const MAX_SHOWN: usize = 4;

/// Maximum number of rules for one type whose conditions are compared in pairs.
const MAX_COMPARED: usize = 200;

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let mut rules = rules_with_shared_type(root);
    rules.sort_by_key(|rule| (&rule.matching.of_type, &rule.matching.kind));

    let groups = rules.chunk_by(|left, right| {
        left.matching.of_type == right.matching.of_type && left.matching.kind == right.matching.kind
    });
    for group in groups.filter(|group| group.len() > 1) {
        check_group(group, context, out);
    }
}

/// Returns the rules whose `type` is valid, and is also the `type` of another rule.
fn rules_with_shared_type(root: &Root) -> Vec<RuleRef<'_>> {
    let mut rules: Vec<RuleRef<'_>> = root.rules().collect();

    let mut seen_types = HashSet::with_capacity(rules.len());
    let mut shared_types = HashSet::new();
    for rule in &rules {
        let type_name = &rule.matching.of_type;
        let is_first_use = seen_types.insert(type_name);
        if !is_first_use && !is_impossible(type_name) {
            shared_types.insert(type_name);
        }
    }

    rules.retain(|rule| shared_types.contains(&rule.matching.of_type));
    rules
}

/// Compares rules that have the same `kind` and `type`. Each rule gets at most one diagnostic.
fn check_group(group: &[RuleRef<'_>], context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let conditions: Vec<_> = group.iter().map(|rule| rule.matching.condition()).collect();
    let mut compared_rules = Vec::with_capacity(group.len());
    for (position, rule) in group.iter().enumerate() {
        let condition = conditions[position].as_ref().map(WhereCondition::new);
        compared_rules.push(ComparedRule { rule, position, condition });
    }

    let mut first_with_condition = BTreeMap::new();
    for compared in &compared_rules {
        let rule = compared.rule;

        // `duplicate-definition` reports rules with the same name.
        let first = *first_with_condition.entry(rule.matching.test.as_deref()).or_insert(rule);
        if first.name.name != rule.name.name {
            out.push(same_resources(rule, first, context));
            continue;
        }

        // A rule without `where` is always checked, since that compares no conditions.
        if group.len() > MAX_COMPARED && rule.matching.test.is_some() {
            continue;
        }
        out.extend(check_overlaps(compared, &compared_rules, context.texts));
    }
}

/// Returns a diagnostic if a rule matches resources of a rule in its `group` that has a different condition.
fn check_overlaps(
    compared: &ComparedRule<'_>,
    group: &[ComparedRule<'_>],
    texts: Texts<'_>,
) -> Option<UnitDiagnostic> {
    let rule = compared.rule;

    let mut fully_matched = Vec::new();
    let mut partly_matched = Vec::new();
    for other in group {
        // Pairs with the same name or the same condition get another diagnostic.
        let has_same_name = other.rule.name.name == rule.name.name;
        if has_same_name || other.rule.matching.test == rule.matching.test {
            continue;
        }

        match compared.overlap_with(other) {
            Some(RuleOverlap::Full) => fully_matched.push(other.rule),
            Some(RuleOverlap::Partial) => partly_matched.push(other.rule),
            None => {}
        }
    }

    if !fully_matched.is_empty() {
        Some(also_matches(rule, RuleOverlap::Full, &fully_matched, texts))
    } else if !partly_matched.is_empty() {
        Some(also_matches(rule, RuleOverlap::Partial, &partly_matched, texts))
    } else {
        None
    }
}

/// A rule in a group of rules with the same `kind` and `type`.
struct ComparedRule<'a> {
    rule: &'a RuleRef<'a>,
    /// The position of the rule in its group.
    position: usize,
    /// `None` if the rule matches all resources of the type.
    condition: Option<WhereCondition<'a>>,
}

/// The `where` condition of a rule, with the cases in which it is true.
struct WhereCondition<'a> {
    expr: &'a Expr<'a>,
    cases: Cases<'a>,
}

impl<'a> WhereCondition<'a> {
    fn new(parsed: &'a ParsedExpr<'a>) -> Self {
        Self { expr: &parsed.expr, cases: Cases::of(&parsed.expr) }
    }
}

/// The share of the resources of one rule that another rule matches too.
#[derive(Clone, Copy)]
enum RuleOverlap {
    /// `source.size > 0` matches all resources of `source.size > 10`.
    Full,
    /// `source.size <= 10` matches some resources of `source.size >= 10`.
    Partial,
}

impl ComparedRule<'_> {
    /// Returns the overlap with `other`, if this rule is the one of the pair to report: the rule that matches more
    /// resources, or else the later rule.
    fn overlap_with(&self, other: &Self) -> Option<RuleOverlap> {
        let theirs = other.condition.as_ref()?;
        let Some(ours) = &self.condition else { return Some(RuleOverlap::Full) };

        let is_later = self.position > other.position;
        let other_matches_all = || implies(ours.expr, theirs.expr);

        if implies(theirs.expr, ours.expr) && (is_later || !other_matches_all()) {
            return Some(RuleOverlap::Full);
        }
        if is_later && ours.cases.overlaps(&theirs.cases) && !other_matches_all() {
            return Some(RuleOverlap::Partial);
        }
        None
    }
}

/// Creates the diagnostic for a rule with the same condition as the earlier rule `first`.
fn same_resources(
    rule: &RuleRef<'_>,
    first: &RuleRef<'_>,
    context: &RootContext<'_>,
) -> UnitDiagnostic {
    let message =
        format!("rule `{}` matches the same resources as `{}`", rule.name.name, first.name.name);
    ambiguous_match(rule, message, help_for_same_resources(rule, context), &[first], context.texts)
}

/// Returns the help for a rule whose `match` equals that of another rule.
fn help_for_same_resources(rule: &RuleRef<'_>, context: &RootContext<'_>) -> &'static str {
    let Matched { kind, of_type, test } = rule.matching;
    if test.is_some() {
        return CHANGE_WHERE;
    }

    let data_sources = context.providers.definitions(DefinitionKind::Data, of_type);
    if &**kind == "resource" && !data_sources.is_empty() {
        "if one rule is for the data source, add `kind = \"data\"` to its `match`; otherwise, merge the rules"
    } else {
        "merge the rules, or give each a `where` that excludes the other's resources"
    }
}

/// Creates the diagnostic for a rule that matches resources of the `others`, which must not be empty.
fn also_matches(
    rule: &RuleRef<'_>,
    overlap: RuleOverlap,
    others: &[&RuleRef<'_>],
    texts: Texts<'_>,
) -> UnitDiagnostic {
    let resources = match overlap {
        RuleOverlap::Full => "the resources",
        RuleOverlap::Partial => "some resources",
    };
    let and_more = match others.len() - 1 {
        0 => String::new(),
        count => format!(" and {}", counted(count, "other rule")),
    };

    let name = &rule.name.name;
    let first_other = &others[0].name.name;
    let message = format!("rule `{name}` also matches {resources} of `{first_other}`{and_more}");
    ambiguous_match(rule, message, CHANGE_WHERE, others, texts)
}

/// Creates a diagnostic at `rule` that points to the first few of the `others`.
fn ambiguous_match(
    rule: &RuleRef<'_>,
    message: String,
    help: &str,
    others: &[&RuleRef<'_>],
    texts: Texts<'_>,
) -> UnitDiagnostic {
    let mut diagnostic = Diagnostic::new(NAME, rule.header, message)
        .code(CODE)
        .help(help)
        .with_subjects(others.iter().map(|other| &other.name.name));

    for &&RuleRef { file, header, .. } in others.iter().take(MAX_SHOWN) {
        let other_file = if file == rule.file { None } else { Some(texts(file)) };
        let location = Location { file: other_file, span: header };
        diagnostic = diagnostic.related_at(location, "other rule");
    }
    UnitDiagnostic::new(rule.file, diagnostic)
}
