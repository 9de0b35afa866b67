//! Rootform contexts that are in another dimension than all the others to their target. This needs no schema.
//!
//! ```hcl
//! context "home" { to = concept.barn … }
//! context "home" { to = concept.barn … }
//! context "supply" { to = concept.barn … } # a copy that kept the label of a link to a well
//! ```

use super::NAME;
use super::links::how_to_allow;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::builtins;
use crate::languages::rootform::model::EmissionKind;
use crate::languages::rootform::passes::{RootContext, locate};
use crate::languages::rootform::root::{Emitted, Root, SymbolId};
use crate::languages::rootform::typing::SymbolKind;
use std::ptr;

/// A `context` link.
#[derive(Clone, Copy)]
struct ContextLink<'a> {
    target: SymbolId<'a>,
    /// Its label, or the symbol in its `as`.
    dimension: SymbolId<'a>,
    emitted: Emitted<'a>,
}

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // A rule that could not be parsed may have a second link in the dimension.
    if !root.names_are_known() {
        return;
    }

    let mut links: Vec<_> = root.emitted().filter_map(|it| ContextLink::of(it, root)).collect();
    links.sort_by_key(|link| (link.target, link.dimension));

    let mut dimensions: Vec<_> = links.iter().map(|link| link.dimension).collect();
    dimensions.sort_unstable();

    // A dimension of its own shows that the author meant to set the link apart.
    let may_be_copied = |dimension: SymbolId<'_>| {
        let first = dimensions.partition_point(|other| *other < dimension);
        dimension.0 == Some(builtins::OWNER) || dimensions.get(first + 1) == Some(&dimension)
    };

    for to_target in links.chunk_by(|a, b| a.target == b.target) {
        if let Some((outlier, usual)) = find_outlier(to_target)
            && may_be_copied(outlier.dimension)
        {
            out.push(UnitDiagnostic::new(outlier.emitted.file, outlier.diagnose(usual, context)));
        }
    }
}

/// Returns the only one of the `links` to a target that is in its dimension, with several others that share another.
fn find_outlier<'l, 'a>(
    links: &'l [ContextLink<'a>],
) -> Option<(&'l ContextLink<'a>, &'l [ContextLink<'a>])> {
    let groups: Vec<_> = links.chunk_by(|a, b| a.dimension == b.dimension).collect();
    let ([[outlier], usual @ [_, _, ..]] | [usual @ [_, _, ..], [outlier]]) = groups[..] else {
        return None;
    };

    // A rule with a link in both dimensions hasn't mixed them up.
    let has_both = usual.iter().any(|link| ptr::eq(link.emitted.rule, outlier.emitted.rule));
    (!has_both).then_some((outlier, usual))
}

impl<'a> ContextLink<'a> {
    fn of(emitted: Emitted<'a>, root: &Root) -> Option<Self> {
        let link = emitted.link;
        if link.kind != EmissionKind::Context {
            return None;
        }

        let dimension = match &link.label {
            Some(label) => (None, SymbolKind::Context, &**label),
            None => root.symbol_id(link.symbol.as_ref()?),
        };
        Some(Self { target: root.symbol_id(emitted.to), dimension, emitted })
    }

    /// Returns a reference to its dimension, such as `rf.context.network`.
    fn dimension_name(&self) -> String {
        let (owner, _, name) = self.dimension;
        format!("{}context.{name}", owner.map_or_default(|owner| format!("{owner}.")))
    }

    fn diagnose(&self, usual: &[Self], context: &RootContext<'_>) -> Diagnostic {
        let Emitted { file, link, to, .. } = self.emitted;
        let example = &usual[0];
        let [dimension, usual_dimension] = [self, example].map(Self::dimension_name);

        let message = format!(
            "the other links to {} `{}` are in `{usual_dimension}`, but this one is in `{dimension}`",
            to.kind.word(),
            to.name.name
        );
        let other_link =
            locate(example.emitted.file, example.emitted.link.header, file, context.texts);
        Diagnostic::new(NAME, link.header, message)
            .related_at(other_link, &format!("this link is in `{usual_dimension}`"))
            .help(format!(
                "change its context or its `to`; if it's deliberate, {}",
                how_to_allow(file, context.texts)
            ))
            .caution()
    }
}
