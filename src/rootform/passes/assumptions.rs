//! Assumptions of diagnostics in a Rootform source about its source root, mainly that the block
//! around them is allowed there.

use crate::analysis::Passes;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::rootform::model::{File, Manifest};
use crate::span::{Areas, Span};
use std::collections::HashMap;

/// Removes the `diagnostics` from the index `from` on that are in one of the `refused` blocks,
/// except for those of lints that check any HCL.
pub(super) fn keep_outside(
    refused: &[Span],
    from: usize,
    passes: &Passes,
    diagnostics: &mut Vec<Diagnostic>,
) {
    if refused.is_empty() {
        return;
    }

    let refused = Areas::of(refused.to_vec());
    let found = diagnostics.split_off(from);
    let stays = |found: &Diagnostic| {
        (passes.is_for_all_languages)(found.lint) || refused.around(found.span).is_none()
    };
    diagnostics.extend(found.into_iter().filter(stays));
}

/// Removes the `diagnostics` from the index `from` on whose assumptions are refuted by the file
/// itself, and adds the assumptions of the enclosing block to the others. Lints that check any HCL
/// do not depend on these.
pub(super) fn add_to_diagnostics(
    file: &File,
    from: usize,
    passes: &Passes,
    diagnostics: &mut Vec<Diagnostic>,
) {
    if diagnostics.len() == from {
        return;
    }

    let mut found = diagnostics.split_off(from);
    if file.dialects.iter().any(|dialect| dialect.is_reserved) {
        found.retain(|diagnostic| !diagnostic.assumptions.meet(Assumptions::BUILT_IN));
    }

    let blocks: HashMap<Span, Assumptions> = blocks(file).collect();
    let areas = Areas::of(blocks.keys().copied().collect());
    for diagnostic in
        found.iter_mut().filter(|diagnostic| !(passes.is_for_all_languages)(diagnostic.lint))
    {
        if let Some(block) = areas.around(diagnostic.span) {
            diagnostic.assumptions = diagnostic.assumptions.and(blocks[&block]);
        }
    }
    diagnostics.append(&mut found);
}

/// Returns the spans of the top-level blocks and their headers, with the assumptions of each.
fn blocks(file: &File) -> impl Iterator<Item = (Span, Assumptions)> {
    let manifests = |manifests: &'_ [Manifest], assumptions: Assumptions| {
        let assumptions = assumptions.and(Assumptions::FIRST_MANIFEST);
        manifests.iter().map(|m| (m.header, m.span, assumptions)).collect::<Vec<_>>()
    };
    let dialects = manifests(&file.dialects, Assumptions::IN_DIALECT);
    let packs = manifests(&file.packs, Assumptions::IN_PACK);
    let definitions = file.definitions.iter().map(|d| (d.header, d.span, Assumptions::IN_DIALECT));
    let rules = file.rules.iter().map(|r| (r.header, r.span, Assumptions::IN_DIALECT));
    let policies = file.policies.iter().map(|p| (p.header, p.span, Assumptions::IN_PACK));
    let all = dialects.into_iter().chain(packs).chain(definitions).chain(rules).chain(policies);
    all.flat_map(|(header, span, assumptions)| [(header, assumptions), (span, assumptions)])
}
