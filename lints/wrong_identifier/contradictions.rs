//! Rootform links whose `via` leads elsewhere in the rest of their dialect. This needs no schema.
//!
//! ```hcl
//! to  = concept.pond
//! via = source.pond_id # shows what `pond_id` leads to
//!
//! to  = concept.meadow
//! via = source.pond_id # a copy in which one field wasn't changed
//! ```

use super::NAME;
use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::builtins;
use crate::languages::rootform::passes::link_names::{TargetWords, last_name, subject_of};
use crate::languages::rootform::passes::{RootContext, locate};
use crate::languages::rootform::root::{Emitted, Key, Root, RuleIndex, SpannedName, SymbolId};
use crate::languages::rootform::typing::SymbolKind;
use foldhash::{HashMap, HashSet};

/// A link whose `via` starts at `source`.
#[derive(Clone, Copy)]
pub(super) struct NamedLink<'a> {
    pub(super) file: FileId,
    pub(super) via: &'a SpannedName,
    /// The last name in `via`.
    name: &'a str,
    to: &'a Key,
}

/// A link whose target doesn't fit its name, and a link with the same name whose target does.
pub(super) struct Contradiction<'a> {
    pub(super) link: NamedLink<'a>,
    example: NamedLink<'a>,
}

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for contradiction in find_all(root) {
        let file = contradiction.link.file;
        out.push(UnitDiagnostic::new(file, contradiction.diagnose(context.texts)));
    }
}

pub(super) fn find_all(root: &Root) -> Vec<Contradiction<'_>> {
    // A rule that could not be parsed may make a target fit.
    if !root.names_are_known() {
        return Vec::new();
    }

    let named = root.emitted().filter_map(|Emitted { file, link, to, .. }| {
        let via = link.via.as_ref()?;
        Some(NamedLink { file, via, name: last_name(&via.name), to })
    });
    let mut links: Vec<_> = named.collect();
    links.sort_by_key(|link| link.name);

    let mut finder = ContradictionFinder { root, words: HashMap::default(), found: Vec::new() };
    for namesakes in links.chunk_by(|a, b| a.name == b.name) {
        finder.check_namesakes(namesakes);
    }
    finder.found
}

struct ContradictionFinder<'a> {
    root: &'a Root,
    /// The words of the targets so far. Many links can lead to a concept with many rules.
    words: HashMap<SymbolId<'a>, TargetWords<'a>>,
    found: Vec<Contradiction<'a>>,
}

impl<'a> ContradictionFinder<'a> {
    /// Checks all links that have the same last name.
    fn check_namesakes(&mut self, links: &[NamedLink<'a>]) {
        let root = self.root;

        // Fast path: most names always lead to the same target.
        if links.iter().all(|link| link.to.id() == links[0].to.id()) {
            return;
        }
        let Some(subject) = subject_of(links[0].name) else { return };
        let Some(&example) = links.iter().find(|link| self.fits(link.to, subject)) else { return };

        // Two different targets only share a rule if they are that rule and its concept.
        let mut direct_links: HashMap<_, usize> = HashMap::default();
        let mut concepts_of_rules = HashSet::default();
        for link in links {
            *direct_links.entry(root.symbol_id(link.to)).or_default() += 1;
            concepts_of_rules.extend(concept_of_rule(root, link.to));
        }

        for &link in links {
            let target = root.symbol_id(link.to);
            let is_confirmed = direct_links[&target] > 1
                || concepts_of_rules.contains(&target)
                || concept_of_rule(root, link.to).is_some_and(|it| direct_links.contains_key(&it));
            if !is_confirmed
                && !self.fits(link.to, subject)
                && !self.may_fit_elsewhere(link.to, subject)
            {
                self.found.push(Contradiction { link, example });
            }
        }
    }

    fn fits(&mut self, to: &'a Key, subject: &str) -> bool {
        let root = self.root;
        let words = self.words.entry(root.symbol_id(to));
        words.or_insert_with(|| words_of(to, root.rules_of(to))).fit(subject)
    }

    /// Checks whether `to` only has rules in other dialects, which fit `subject` or are unknown.
    fn may_fit_elsewhere(&self, to: &Key, subject: &str) -> bool {
        if self.root.names.is_own(to.owner()) {
            // An unknown name has its own error.
            return !self.root.names.may_define(to.kind, &to.name.name);
        }
        if to.owner() != Some(builtins::OWNER) {
            return true;
        }

        self.root.rules_of(to).is_empty()
            && BUILT_IN_DIALECTS
                .iter()
                .any(|dialect| words_of(to, dialect.root().rules_of(to)).fit(subject))
    }
}

fn words_of<'a>(to: &'a Key, rules: Vec<(FileId, &'a RuleIndex)>) -> TargetWords<'a> {
    let types = rules.into_iter().filter_map(|(_, rule)| Some(&*rule.matching.as_ref()?.of_type));
    TargetWords::new(&to.name.name, types)
}

/// Returns the concept of the rule that `to` names.
fn concept_of_rule<'a>(root: &'a Root, to: &Key) -> Option<SymbolId<'a>> {
    if to.kind != SymbolKind::Rule || !root.names.is_own(to.owner()) {
        return None;
    }
    Some(root.symbol_id(root.rule_named(&to.name.name)?.concept.as_ref()?))
}

impl Contradiction<'_> {
    fn diagnose(&self, texts: Texts<'_>) -> Diagnostic {
        let Self { link, example } = self;
        let [target, usual_target] =
            [link.to, example.to].map(|to| format!("{} `{}`", to.kind.word(), to.name.name));

        let message = format!(
            "`{}` leads to {usual_target} in another link, but to {target} here",
            link.name
        );
        let other_link = locate(example.file, example.via.span, link.file, texts);
        Diagnostic::new(NAME, link.via.span, message)
            .related_at(other_link, &format!("this link leads to {usual_target}"))
            .help(format!(
                "change `to` or `via`; if `{}` can name both, add `# rf-lint: allow({NAME})` above the link",
                link.name
            ))
    }
}
