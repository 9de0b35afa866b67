//! Assumptions of diagnostics in a Rootform source about its source root, mainly that the block
//! around them is allowed there.

use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::interface::EnabledPasses;
use crate::languages::rootform::model::File;
use crate::span::{Areas, Span};
use std::collections::HashMap;

/// Removes the diagnostics in `diagnostics[start..]` that are in one of the `refused` blocks, except for
/// diagnostics of lints that check any HCL.
pub(super) fn remove_in_refused_blocks(
    refused: &[Span],
    start: usize,
    passes: &EnabledPasses,
    diagnostics: &mut Vec<Diagnostic>,
) {
    if refused.is_empty() {
        return;
    }

    let refused = Areas::of(refused.to_vec());
    let mut new_diagnostics = diagnostics.split_off(start);
    new_diagnostics.retain(|diagnostic| {
        (passes.is_for_all_languages)(diagnostic.lint) || refused.around(diagnostic.span).is_none()
    });
    diagnostics.append(&mut new_diagnostics);
}

/// Removes the diagnostics whose assumptions the file itself refutes, and adds the
/// assumptions of the enclosing block to the other diagnostics.
pub(super) fn apply_assumptions(
    file: &File,
    passes: &EnabledPasses,
    diagnostics: &mut Vec<Diagnostic>,
) {
    if diagnostics.is_empty() {
        return;
    }

    // With `dialect "rf" {}`, the owner `rf` in a reference may not mean the built-in symbols.
    if file.dialects.iter().any(|dialect| dialect.is_reserved) {
        diagnostics.retain(|diagnostic| !diagnostic.assumptions.intersects(Assumptions::BUILT_IN));
    }

    let assumptions_by_span = block_assumptions(file);
    let blocks = Areas::of(assumptions_by_span.keys().copied().collect());
    for diagnostic in diagnostics {
        // Lints that check any HCL do not depend on whether the block is allowed.
        if !(passes.is_for_all_languages)(diagnostic.lint)
            && let Some(block) = blocks.around(diagnostic.span)
        {
            diagnostic.assumptions |= assumptions_by_span[&block];
        }
    }
}

/// Returns the assumptions of the top-level blocks, by the spans of the blocks and of their headers.
fn block_assumptions(file: &File) -> HashMap<Span, Assumptions> {
    let mut by_span = HashMap::new();
    let mut add = |header: Span, block: Span, assumptions: Assumptions| {
        by_span.insert(header, assumptions);
        by_span.insert(block, assumptions);
    };

    for dialect in &file.dialects {
        add(dialect.header, dialect.span, Assumptions::IN_DIALECT | Assumptions::FIRST_MANIFEST);
    }
    for pack in &file.packs {
        add(pack.header, pack.span, Assumptions::IN_PACK | Assumptions::FIRST_MANIFEST);
    }
    for definition in &file.definitions {
        add(definition.header, definition.span, Assumptions::IN_DIALECT);
    }
    for rule in &file.rules {
        add(rule.header, rule.span, Assumptions::IN_DIALECT);
    }
    for policy in &file.policies {
        add(policy.header, policy.span, Assumptions::IN_PACK);
    }
    by_span
}
