//! The uses of instances by a constant index, with the conditions under which they are evaluated.

use crate::id::FileId;
use crate::languages::terraform::guards::{Guard, GuardSource};
use crate::languages::terraform::model::{Declaration, Module, ReferencedAddress, Repetition};
use crate::languages::terraform::pass::ModuleContext;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Traversal, TraversalOperator};

/// A reference to one instance by a constant index, such as `aws_vpc.main[0]`.
pub(super) struct InstanceUse<'a> {
    /// The resource or the module call with `count` that it refers to.
    pub(super) target: &'a Declaration,
    pub(super) index: u64,
    pub(super) file: FileId,
    /// The span of the address with the index.
    pub(super) span: Span,
    /// The conditions under which the reference is evaluated.
    pub(super) guard: Guard,
}

/// Returns the uses in a declaration, except for those whose conditions cannot be compared.
pub(super) fn uses_in<'a>(
    user: &Declaration,
    context: &'a ModuleContext<'a>,
) -> Vec<InstanceUse<'a>> {
    let mut instance_uses = Vec::new();
    for (attribute, attribute_guard) in context.guards().guarded_attributes(user, may_have_index) {
        if attribute_guard.is_partial {
            continue;
        }
        let Some(tree) = attribute.tree() else { continue };
        let source = GuardSource { file: attribute.file, tree: &tree };

        visit_parts(tree.expression(), &mut |part, reach| {
            let Some(traversal) = part.as_traversal() else { return };

            // `try` and `can` catch the failure, and no condition says whether a loop runs.
            if reach.is_caught || reach.is_in_loop {
                return;
            }

            if let Some(mut instance_use) = unguarded_use(traversal, source, context.module) {
                instance_use.guard = attribute_guard.for_part(source, reach, context.guards());
                instance_uses.push(instance_use);
            }
        });
    }
    instance_uses
}

/// Checks whether an item may have a constant index: a number after `[` or `.`. This only avoids parsing the item.
fn may_have_index(item: Node<'_>) -> bool {
    let text = item.text(item.extent());
    memchr::memchr2_iter(b'[', b'.', text.as_bytes()).any(|offset| {
        let after = text[offset + 1..].trim_start_matches([' ', '\t', '\r', '\n', '(']);
        // `/` and `#` start a comment, which a number could follow.
        after.starts_with(|next: char| next.is_ascii_digit() || next == '/' || next == '#')
    })
}

/// Returns a traversal as a use with an empty guard, if it selects an instance of a block with `count` by a constant
/// index.
fn unguarded_use<'a>(
    traversal: &Traversal,
    source: GuardSource<'_>,
    module: &'a Module,
) -> Option<InstanceUse<'a>> {
    let address = ReferencedAddress::of_traversal(traversal)?;
    let target = module.referenced(address)?;
    if target.repetition != Some(Repetition::Count) {
        return None;
    }

    // If the address is defined several times, a different definition may apply.
    if !target.alternatives.is_empty() {
        return None;
    }

    let index_step = traversal.operators.get(address.step_count)?;
    let index = match index_step.value() {
        TraversalOperator::Index(index) => unwrapped(index).as_number()?.as_u64()?,
        TraversalOperator::LegacyIndex(index) => *index.value(),
        _ => return None,
    };

    let span = source.span_of(&traversal.expr).to(source.span_of(index_step));
    Some(InstanceUse { target, index, file: source.file, span, guard: Guard::default() })
}
