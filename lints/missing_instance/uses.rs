//! The uses of instances by a constant index, with the conditions under which they are evaluated.

use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::terraform::guards::{Guard, Source};
use crate::terraform::model::{Declaration, Module, Repetition, SymbolKind};
use crate::terraform::pass::ModuleContext;
use hcl_edit::expr::{Traversal, TraversalOperator};

/// A reference to one instance by a constant index, such as `aws_vpc.main[0]`.
pub(super) struct Use<'a> {
    /// A resource or a module call with `count`.
    pub(super) used: &'a Declaration,
    pub(super) index: u64,
    pub(super) file: FileId,
    /// The span of the address with the index.
    pub(super) span: Span,
    /// The conditions under which the reference is evaluated.
    pub(super) guard: Guard,
}

/// Returns the uses in a declaration, except for those whose conditions cannot be compared.
pub(super) fn uses_in<'a>(user: &Declaration, context: &'a ModuleContext<'a>) -> Vec<Use<'a>> {
    let mut found = Vec::new();
    for (attribute, guard) in context.guards().attributes(user, may_have_index) {
        let Some(tree) = attribute.tree().filter(|_| !guard.is_partial) else { continue };
        let source = Source { file: attribute.file, tree: &tree };
        visit_parts(tree.expression(), &mut |part, reach| {
            let traversal = part.as_traversal().filter(|_| !reach.is_caught && !reach.is_in_loop);
            let indexed = traversal.and_then(|traversal| use_in(traversal, source, context.module));
            found.extend(indexed.map(|indexed| Use {
                guard: guard.at(source, reach, context.guards()),
                ..indexed
            }));
        });
    }
    found
}

/// Checks, without parsing an item, whether it may have a constant index: a number after `[` or `.`.
fn may_have_index(item: Node<'_>) -> bool {
    let text = item.text(item.extent());
    memchr::memchr2_iter(b'[', b'.', text.as_bytes()).any(|at| {
        let after = text[at + 1..].trim_start_matches([' ', '\t', '\r', '\n', '(']);
        // `/` and `#` start a comment, which a number could follow.
        after.starts_with(|next: char| next.is_ascii_digit() || next == '/' || next == '#')
    })
}

/// Returns the use in a traversal, if it selects an instance of a block with `count` by a constant index.
fn use_in<'a>(traversal: &Traversal, source: Source<'_>, module: &'a Module) -> Option<Use<'a>> {
    let name = |step: usize| match traversal.operators.get(step)?.value() {
        TraversalOperator::GetAttr(name) => Some(name.as_str()),
        _ => None,
    };

    // `address_steps` is the number of names between the root and the index.
    let (used, address_steps) = match traversal.expr.as_variable()?.as_str() {
        "module" => (module.named(SymbolKind::Module, &[name(0)?]), 1),
        "data" => (module.named(SymbolKind::Data, &[name(0)?, name(1)?]), 2),
        "ephemeral" => (module.named(SymbolKind::Ephemeral, &[name(0)?, name(1)?]), 2),
        type_name => (module.named(SymbolKind::Resource, &[type_name, name(0)?]), 1),
    };

    let step = traversal.operators.get(address_steps)?;
    let index = match step.value() {
        TraversalOperator::Index(index) => unwrapped(index).as_number()?.as_u64()?,
        TraversalOperator::LegacyIndex(index) => *index.value(),
        _ => return None,
    };

    let used = used?;
    // If the address is defined several times, a different definition may apply.
    if used.repetition != Some(Repetition::Count) || !used.alternatives.is_empty() {
        return None;
    }

    let span = source.span_of(&traversal.expr).to(source.span_of(step));
    Some(Use { used, index, file: source.file, span, guard: Guard::default() })
}
