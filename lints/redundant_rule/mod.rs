//! `redundant-rule`: rule that only assigns a concept that is not used.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Root, RuleIndex};
use crate::rootform::typing::SymbolKind;
use foldhash::{HashMap, HashMapExt};

declare_lint! {
    name: "redundant-rule",
    group: Suspicious,
    summary: "rule that only assigns a concept that is not used",
    languages: [Rootform],
    passes: [RootPass(check)],
}

fn check(root: &Root, _context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    if !root.names_are_known() || !root.all_rules().any(|(_, rule)| only_assigns(rule)) {
        return;
    }
    let mut uses: HashMap<&str, usize> = HashMap::new();
    for key in root.references() {
        if key.kind == SymbolKind::Concept && root.names.is_own(key.owner()) {
            *uses.entry(&key.name.name).or_default() += 1;
        }
    }
    for (file, rule) in root.all_rules().filter(|(_, rule)| only_assigns(rule)) {
        let (Some(name), Some(concept)) = (&rule.name, &rule.concept) else { continue };
        let name = &name.name;
        let concept_name = &concept.name.name;
        let is_defined = root.names.may_define(SymbolKind::Concept, concept_name);
        let is_own = root.names.is_own(concept.owner());
        if !is_own || !is_defined || uses.get(&**concept_name) != Some(&1) {
            continue;
        }
        let message = format!(
            "rule `{name}` only assigns the concept `{concept_name}`, which nothing refers to"
        );
        let diagnostic = Diagnostic::new(NAME, rule.header, message)
            .help("add a link to or from this rule, or remove the rule and the concept");
        out.push(FileDiagnostic { file, diagnostic });
    }
}

/// Checks whether a rule matches all resources of its type and only assigns their concept.
fn only_assigns(rule: &RuleIndex) -> bool {
    let is_whole_type =
        rule.matching.as_ref().is_some_and(|m| m.test.is_none() && &*m.kind == "resource");
    is_whole_type && rule.links.is_empty() && !rule.has_composition
}
