//! `redundant-rule`: rule that only assigns a concept that is not used.
//!
//! ```hcl
//! rule "license" {
//!   match {
//!     type = "example_license"
//!   }
//!
//!   as = concept.license # no link or policy refers to the concept or the rule
//! }
//! ```

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::{Root, RuleIndex};
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;
use foldhash::{HashMap, HashSet};

declare_lint! {
    name: "redundant-rule",
    group: Suspicious,
    severity: Advice,
    summary: "rule that only assigns an unused concept",
    languages: [Rootform],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // Source that could not be parsed may refer to the rule.
    if !root.names_are_known() {
        return;
    }

    // Fast path: the references only need to be counted if some rule may be redundant.
    if !root.all_rules().any(|(_, rule)| only_assigns_concept(rule)) {
        return;
    }

    let use_counts = count_uses(root);
    let member_types: HashSet<&str> = root.member_types().collect();

    for (file, rule) in root.all_rules().filter(|(_, rule)| only_assigns_concept(rule)) {
        let Some(name) = &rule.name else { continue };
        let Some(concept) = &rule.concept else { continue };
        let Some(matching) = &rule.matching else { continue };

        let name = &*name.name;
        let concept_name = &*concept.name.name;
        let is_concept_of_dialect = root.names.is_own(concept.owner())
            && root.names.may_define(SymbolKind::Concept, concept_name);
        if !is_concept_of_dialect {
            continue;
        }

        // The rule itself is one use of the concept. Policies come last, since they need a search of the repository.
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
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}

/// Counts the references in a dialect to each of its own symbols.
fn count_uses(root: &Root) -> HashMap<(SymbolKind, &str), usize> {
    let mut counts = HashMap::default();
    for reference in root.references().filter(|reference| root.names.is_own(reference.owner())) {
        *counts.entry((reference.kind, &*reference.name.name)).or_default() += 1;
    }
    counts
}

/// Checks whether a rule matches all resources of its type, and has no links and no composition.
fn only_assigns_concept(rule: &RuleIndex) -> bool {
    let Some(matching) = &rule.matching else { return false };

    let matches_whole_type = matching.test.is_none() && &*matching.kind == "resource";
    matches_whole_type && rule.links.is_empty() && !rule.has_composition
}
