//! Decides whether the help for an unknown item may say where to move the item.
//!
//! ```hcl
//! rule "dock" { type = "harbor_dock" } # belongs into the `match` block of this rule
//! policy "dock" { type = "harbor_dock" } # a policy has no such block
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::messages::{
    duplicate_block, invalid_label, missing_attribute, unknown_attribute, unknown_block,
};
use crate::schema::match_body::{Fault, FaultContext};
use crate::schema::{Block, Body, Item, Schema};
use std::ptr;

/// Rootform's codes for the lints that report faults in any language.
const CODES: [(&str, &str); 5] = [
    (duplicate_block::NAME, duplicate_block::CODE),
    (invalid_label::NAME, invalid_label::CODE),
    (missing_attribute::NAME, missing_attribute::CODE),
    (unknown_attribute::NAME, unknown_attribute::CODE),
    (unknown_block::NAME, unknown_block::CODE),
];

/// Returns the diagnostic for a fault, with its code.
pub(super) fn describe_fault(fault: &Fault<'_, 'static>, context: FaultContext<'_>) -> Diagnostic {
    let diagnostic = with_destination(fault, context);
    match CODES.iter().find(|(lint, _)| *lint == diagnostic.lint) {
        Some((_, code)) => diagnostic.code(code),
        None => diagnostic,
    }
}

/// Describes a fault. An unknown item is only sent to a place in its own top-level block, or to the top level or the
/// manifest of its source root.
fn with_destination(fault: &Fault<'_, 'static>, context: FaultContext<'_>) -> Diagnostic {
    let file = STRUCTURE.schema.body(STRUCTURE.file);
    let outermost =
        blocks(file).find(|block| contains_body(block, &|body| ptr::eq(body, context.body)));
    let (Some(outermost), Some((name, _))) = (outermost, fault.unknown_name()) else {
        return fault.diagnostic(context);
    };

    let name = &*name.text;
    let is_in_pack = belongs_in_pack(&outermost.block_type);
    let has_place = if matches!(fault, Fault::UnknownBlock(_)) {
        contains_body(outermost, &|body| body.block(name).is_some())
            || (file.block(name).is_some() && belongs_in_pack(name) == is_in_pack)
            || (name == "provider" && !is_in_pack)
    } else {
        contains_body(outermost, &|body| body.attribute(name).is_some())
    };
    if has_place {
        return fault.diagnostic(context);
    }

    // An empty schema has no other places.
    let diagnostic = fault.diagnostic(FaultContext { schema: &Schema::default(), ..context });
    if is_in_pack && matches!(name, "kind" | "match" | "type" | "where") {
        return diagnostic.help("a policy selects resources with `concept` or `rules` in its `target`, as in `rules = [aws.rule.subnet]`");
    }
    diagnostic
}

fn belongs_in_pack(block_type: &str) -> bool {
    matches!(block_type, "policy" | "policy_pack")
}

fn blocks(body: &Body) -> impl Iterator<Item = &Block> {
    body.items.iter().filter_map(|item| match item {
        Item::Block(block) => Some(block),
        Item::Attribute(_) => None,
    })
}

/// Checks whether `is_wanted` accepts the body of a block, or of a block inside of it.
fn contains_body(block: &Block, is_wanted: &dyn Fn(&Body) -> bool) -> bool {
    let body = STRUCTURE.schema.body(block.body);
    is_wanted(body) || blocks(body).any(|inner| contains_body(inner, is_wanted))
}
