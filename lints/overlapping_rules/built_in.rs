//! Rules that match the same resources as the rules of a dialect that is built into Rootform.

use super::peers::share_provider;
use super::{CODE, NAME};
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::rootform::built_in_dialects::{BuiltInDialect, as_of_release};
use crate::rootform::root::{Matched, Root, RuleRef};
use crate::text::listed;
use std::collections::BTreeSet;

/// Returns one diagnostic for all overlaps with `built_in`, at the first rule that has an overlap.
pub(super) fn check(root: &Root, built_in: &BuiltInDialect) -> Option<FileDiagnostic> {
    // A conditional rule may match other resources of its type than the rule in `root` does.
    let fully_matched_types: BTreeSet<(&str, &str)> = built_in
        .table()
        .rules
        .iter()
        .filter(|rule| !rule.is_conditional)
        .map(|rule| (rule.kind, rule.type_name))
        .collect();
    let overlaps = |rule: &RuleRef<'_>| {
        let Matched { kind, of_type, .. } = rule.matching;
        fully_matched_types.contains(&(&**kind, &**of_type))
            && share_provider(of_type, root, built_in.root())
    };

    let rules: Vec<RuleRef<'_>> = root.rules().filter(overlaps).collect();
    let first_rule = rules.first()?;
    let types: BTreeSet<&str> = rules.iter().map(|rule| &*rule.matching.of_type).collect();

    let name = built_in.name;
    let types = listed(&Vec::from_iter(types), "and");
    let message = format!("the built-in dialect `{name}` also matches {types}");
    let diagnostic = Diagnostic::new(NAME, first_rule.header, message).code(CODE).help(format!(
        "match other types, or exclude it with `rootform remove dialects {name} --embedded`"
    ));
    Some(FileDiagnostic { file: first_rule.file, diagnostic: as_of_release(diagnostic) })
}
