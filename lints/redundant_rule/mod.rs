//! `redundant-rule`: rule that only assigns a concept that is not used.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Root, RuleIndex};
use crate::rootform::typing::SymbolKind;
use foldhash::{HashMap, HashSet};

declare_lint! {
    name: "redundant-rule",
    group: Suspicious,
    summary: "rule that only assigns a concept that is not used",
    languages: [Rootform],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    if !root.names_are_known() || !root.all_rules().any(|(_, rule)| only_assigns(rule)) {
        return;
    }

    let mut use_counts: HashMap<(SymbolKind, &str), usize> = HashMap::default();
    for key in root.references().filter(|key| root.names.is_own(key.owner())) {
        *use_counts.entry((key.kind, &key.name.name)).or_default() += 1;
    }
    let member_types: HashSet<&str> = root.member_types().collect();

    for (file, rule) in root.all_rules().filter(|(_, rule)| only_assigns(rule)) {
        let (Some(name), Some(concept), Some(matching)) =
            (&rule.name, &rule.concept, &rule.matching)
        else {
            continue;
        };
        let name = &*name.name;
        let concept_name = &*concept.name.name;
        if !root.names.is_own(concept.owner())
            || !root.names.may_define(SymbolKind::Concept, concept_name)
        {
            continue;
        }

        // The rule itself is one use of the concept.
        let is_used = use_counts[&(SymbolKind::Concept, concept_name)] > 1
            || use_counts.contains_key(&(SymbolKind::Rule, name))
            || member_types.contains(&*matching.of_type)
            || (context.is_in_policy)(SymbolKind::Concept, concept_name)
            || (context.is_in_policy)(SymbolKind::Rule, name);
        if is_used {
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
