//! Decides whether an unused value may still have an effect by failing.
//!
//! Terraform evaluates every local value, and people use that to check inputs.

use crate::languages::terraform::model::{ReferencedAddress, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::typing::FUNCTIONS;
use crate::semantic::types::{FailureSearch, UnknownTypes};
use crate::syntax::document::Node;

/// Checks whether evaluating an attribute may fail for some inputs.
pub(super) fn may_fail(attribute: Node<'_>, context: &ModuleContext<'_>) -> bool {
    // If inference ran out of steps, even a value that is certainly `null` has an unknown type, and the
    // search below would miss it.
    if !context.typing().is_complete() {
        return true;
    }

    let Some(tree) = attribute.tree() else { return true };
    let search = FailureSearch {
        tree: &tree,
        functions: &FUNCTIONS,
        type_at: &|span| context.type_at(attribute.file, span),
        block_address_steps: &|traversal| {
            let address = ReferencedAddress::of_traversal(traversal)?;
            // Without a prefix, the root may be the iterator of a loop.
            let is_block = address.kind != SymbolKind::Resource
                || context.module.referenced(address).is_some();
            is_block.then_some(address.step_count)
        },
        unknown_types: UnknownTypes::Fit,
    };
    search.may_fail(tree.expression())
}
