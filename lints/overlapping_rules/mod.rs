//! `overlapping-rules`: rules that match the same resources.

mod peers;

use crate::diagnostic::{Diagnostic, FileDiagnostic, Location, Texts};
use crate::lint::declare_lint;
use crate::messages::unknown_match_type::is_impossible;
use crate::rootform::condition::{Cases, implies};
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Root, RuleRef};
use crate::sort;
use crate::text::counted;
use foldhash::{HashSet, HashSetExt};
use std::collections::BTreeMap;

declare_lint! {
    name: "overlapping-rules",
    group: Suspicious,
    summary: "rules that match the same resources",
    languages: [Rootform],
    codes: [CODE],
    passes: [RootPass(check), RootPass(peers::check)],
}

/// Rootform's code.
const CODE: &str = "RULE_MATCH_AMBIGUOUS";

/// Maximum number of other rules that a diagnostic refers to.
const SHOWN: usize = 4;

/// Maximum number of rules for one type whose conditions are compared in pairs.
const MAX_COMPARED: usize = 200;

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    let texts = context.texts;
    let mut all: Vec<RuleRef> = root.rules().collect();
    let mut types = HashSet::with_capacity(all.len());
    let repeated: HashSet<_> = all
        .iter()
        .map(|rule| &rule.matching.of_type)
        .filter(|name| !types.insert(*name) && !is_impossible(name))
        .collect();
    all.retain(|rule| repeated.contains(&rule.matching.of_type));
    sort::by_key(&mut all, |rule| (&rule.matching.of_type, &rule.matching.kind));
    let groups = all.chunk_by(|a, b| {
        a.matching.of_type == b.matching.of_type && a.matching.kind == b.matching.kind
    });
    for rules in groups.filter(|rules| rules.len() > 1) {
        let conditions: Vec<_> = rules.iter().map(|rule| rule.matching.condition()).collect();
        let conditions = conditions.iter().map(|condition| {
            condition.as_ref().map(|condition| (&condition.expr, Cases::of(&condition.expr)))
        });
        let conditions: Vec<_> = conditions.collect();
        let mut by_test: BTreeMap<Option<&str>, RuleRef> = BTreeMap::new();
        for (at, rule) in rules.iter().enumerate() {
            let first = *by_test.entry(rule.matching.test.as_deref()).or_insert(*rule);
            // Rules with the same name are reported by `duplicate-definition`.
            if first.name.name != rule.name.name {
                out.push(same(&first, rule, texts));
                continue;
            }
            if rules.len() > MAX_COMPARED && rule.matching.test.is_some() {
                continue;
            }
            let mut included = Vec::new();
            let mut partial = Vec::new();
            for (n, other) in rules.iter().enumerate() {
                if other.name.name == rule.name.name || other.matching.test == rule.matching.test {
                    continue;
                }
                match (&conditions[n], &conditions[at]) {
                    (Some(_), None) => included.push(other),
                    // Of two equivalent conditions, the second is reported.
                    (Some((a, _)), Some((b, _))) if implies(a, b) && (n < at || !implies(b, a)) => {
                        included.push(other);
                    }
                    (Some((a, theirs)), Some((b, ours)))
                        if n < at && ours.overlaps(theirs) && !implies(b, a) =>
                    {
                        partial.push(other);
                    }
                    _ => {}
                }
            }
            out.extend(
                including(rule, "the", &included, texts)
                    .or_else(|| including(rule, "some", &partial, texts)),
            );
        }
    }
}

/// Returns the diagnostic for a rule with the same condition as another one.
fn same(first: &RuleRef, rule: &RuleRef, texts: Texts) -> FileDiagnostic {
    let name = &rule.name.name;
    let other = &first.name.name;
    let message = format!("rule `{name}` matches the same resources as `{other}`");
    diagnostic(rule, message, &[first], texts)
}

/// Returns the diagnostic for a rule that matches resources of the `others`, if there are any.
fn including(
    rule: &RuleRef,
    which: &str,
    others: &[&RuleRef],
    texts: Texts,
) -> Option<FileDiagnostic> {
    let first = others.first()?;
    let more = match others.len() - 1 {
        0 => String::new(),
        more => format!(" and {}", counted(more, "other rule")),
    };
    let name = &rule.name.name;
    let other = &first.name.name;
    let message = format!("rule `{name}` also matches {which} resources of `{other}`{more}");
    Some(diagnostic(rule, message, others, texts))
}

fn diagnostic(
    rule: &RuleRef,
    message: String,
    others: &[&RuleRef],
    texts: Texts,
) -> FileDiagnostic {
    let mut diagnostic = Diagnostic::new(NAME, rule.header, message)
        .code(CODE)
        .help("change `where` so that only one rule matches each resource");
    for other in others.iter().take(SHOWN) {
        let file = (other.file != rule.file).then(|| texts(other.file));
        diagnostic = diagnostic.related_at(Location { file, span: other.header }, "other rule");
    }
    FileDiagnostic { file: rule.file, diagnostic }
}
