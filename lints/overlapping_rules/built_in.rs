//! Rules that match the same resources as the rules of a dialect that is built into Rootform.

use super::peers::share_provider;
use super::{CODE, NAME};
use crate::diagnostic::omission::UnknownDialect;
use crate::diagnostic::verdict::Verdict;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::built_in_dialects::{BuiltInDialect, TableRule, as_of_release};
use crate::languages::rootform::root::{Matched, Root, RuleRef};
use crate::text::listed;
use std::collections::BTreeSet;

/// Returns one diagnostic for all overlaps with `built_in`, at the first rule that has an overlap.
pub(super) fn check(
    root: &Root,
    built_in: &BuiltInDialect,
) -> Verdict<UnitDiagnostic, UnknownDialect> {
    let (conditional_rules, plain_rules): (Vec<_>, Vec<_>) =
        built_in.table().rules.iter().partition(|rule| rule.is_conditional);
    let rules_with_types_of = |built_in_rules: Vec<&TableRule>| -> Vec<RuleRef<'_>> {
        let types: BTreeSet<_> =
            built_in_rules.iter().map(|rule| (rule.kind, rule.type_name)).collect();
        let has_type = |rule: &RuleRef<'_>| {
            let Matched { kind, of_type, .. } = rule.matching;
            types.contains(&(&**kind, &**of_type)) && share_provider(of_type, root, built_in.root())
        };
        root.rules().filter(has_type).collect()
    };

    let rules = rules_with_types_of(plain_rules);
    let Some(first_rule) = rules.first() else {
        // A conditional rule may match other resources of its type than the rule in `root` does.
        if rules_with_types_of(conditional_rules).is_empty() {
            return Verdict::Passed;
        }
        return Verdict::Undecided(UnknownDialect::UnknownCondition);
    };

    let types: BTreeSet<&str> = rules.iter().map(|rule| &*rule.matching.of_type).collect();

    let name = built_in.name;
    let subjects = Vec::from_iter(types);
    let types = listed(&subjects, "and");
    let message = format!("the built-in dialect `{name}` also matches {types}");
    let diagnostic = Diagnostic::new(NAME, first_rule.header, message)
        .code(CODE)
        .with_subjects(subjects)
        .help(format!(
            "match other types, or exclude it with `rootform remove dialects {name} --embedded`"
        ));
    Verdict::Failed(UnitDiagnostic { file: first_rule.file, diagnostic: as_of_release(diagnostic) })
}
