//! Finds the links whose `by` compares an identity attribute of a rule.

use crate::id::FileId;
use crate::languages::rootform::root::{Emitted, Root, RuleIndex, SymbolId};
use crate::languages::rootform::typing::SymbolKind;
use crate::span::Span;
use foldhash::HashMap;

/// The paths in the `by` of all links in a dialect.
pub(super) struct ComparedPaths<'a> {
    root: &'a Root,
    /// The file and the span of each path, by the target of its link and its steps.
    places: HashMap<(SymbolId<'a>, &'a str), Vec<(FileId, Span)>>,
}

impl<'a> ComparedPaths<'a> {
    pub(super) fn of(root: &'a Root) -> Self {
        let mut places: HashMap<_, Vec<_>> = HashMap::default();
        for Emitted { file, link, to, .. } in root.emitted() {
            for path in link.compared_paths() {
                places
                    .entry((root.symbol_id(to), &*path.name))
                    .or_default()
                    .push((file, path.span));
            }
        }
        Self { root, places }
    }

    /// Returns the file and the span of `path` in each link to `rule` or to its concept.
    pub(super) fn in_links_to(
        &self,
        rule: &'a RuleIndex,
        path: &'a str,
    ) -> impl Iterator<Item = (FileId, Span)> {
        let by_name = rule.name.as_ref().map(|name| (None, SymbolKind::Rule, &*name.name));
        let by_concept = rule.concept.as_ref().map(|concept| self.root.symbol_id(concept));

        let targets = by_name.into_iter().chain(by_concept);
        targets.filter_map(move |target| self.places.get(&(target, path))).flatten().copied()
    }
}
