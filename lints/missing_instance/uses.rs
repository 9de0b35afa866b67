//! The uses of instances by a constant index, with the conditions under which they are evaluated.

use super::guard::{Guard, Source};
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::terraform::pass::ModuleContext;
use hcl_edit::expr::{BinaryOperator, Expression, Traversal, TraversalOperator};
use hcl_edit::template::Directive;
use hcl_edit::visit::{Visit, visit_expr};

/// Maximum depth of nested blocks that are searched.
const MAX_DEPTH: usize = 32;

/// The items that name instances without needing them.
const ADDRESS_LISTS: [&str; 3] = ["depends_on", "replace_triggered_by", "ignore_changes"];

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
    let mut search = Search { context, found: Vec::new() };
    if !context.sources().nodes(user).any(|node| !node.is_json() && may_have_index(node)) {
        return search.found;
    }

    let unconditional = Guard::default();
    if user.symbol.kind == SymbolKind::Local {
        // The last definition overrides the others.
        if let Some(local) = context.sources().nodes(user).last() {
            search.visit_item(local, &unconditional, 0);
        }
    } else if user.variable().is_none() {
        search.visit_optional_block(&context.sources().items(user), &unconditional, 0);
    }
    search.found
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

/// The search for uses in the blocks and attributes of one declaration.
struct Search<'a> {
    context: &'a ModuleContext<'a>,
    found: Vec<Use<'a>>,
}

impl Search<'_> {
    /// Searches the items of a block that `count`, `for_each` or `enabled` may leave out. Gives up, and
    /// returns `None`, if the condition under which the block exists is not known.
    fn visit_optional_block(
        &mut self,
        items: &[Node<'_>],
        outer: &Guard,
        depth: usize,
    ) -> Option<()> {
        let is_repetition = |item: &&Node<'_>| item.is("count") || item.is("for_each");
        let mut guard = outer.clone();
        for &repetition in items.iter().filter(is_repetition) {
            // `count` and `for_each` themselves are evaluated even if they give no instances.
            self.visit_item(repetition, outer, depth);
            guard.extend(Guard::of_count(repetition, self.context)?);
        }

        if let Some(lifecycle) = items.iter().find(|item| item.is("lifecycle"))
            && let Some(enabled) = lifecycle.attribute("enabled")
        {
            let tree = enabled.tree()?;
            let source = Source { file: enabled.file, tree: &tree };
            guard = guard.and(source, tree.expression(), true, self.context);
        }

        for &item in items.iter().filter(|item| !is_repetition(item)) {
            self.visit_item(item, &guard, depth);
        }
        Some(())
    }

    /// Searches an attribute or a nested block that is evaluated under the conditions of `guard`.
    fn visit_item(&mut self, item: Node<'_>, guard: &Guard, depth: usize) {
        if depth > MAX_DEPTH
            || item.is_json()
            || !may_have_index(item)
            || ADDRESS_LISTS.contains(&&*item.name())
        {
            return;
        }

        if !item.is_block() {
            let Some(tree) = item.tree() else { return };
            let source = Source { file: item.file, tree: &tree };
            let mut visitor = ValueSearch { search: self, source, guard: guard.clone() };
            visitor.visit_expr(tree.expression());
        } else if item.is("dynamic") {
            let items: Vec<_> = item.items().iter().collect();
            self.visit_optional_block(&items, guard, depth + 1);
        } else {
            for inner in item.items().iter() {
                self.visit_item(inner, guard, depth + 1);
            }
        }
    }
}

/// The search in the value of one attribute.
struct ValueSearch<'s, 'a> {
    search: &'s mut Search<'a>,
    source: Source<'s>,
    /// The conditions under which the current expression is evaluated.
    guard: Guard,
}

impl ValueSearch<'_, '_> {
    /// Visits an expression that is only evaluated if `condition` has the value `holds`.
    fn visit_if(&mut self, expression: &Expression, condition: &Expression, holds: bool) {
        let inner = self.guard.and(self.source, condition, holds, self.search.context);
        let outer = std::mem::replace(&mut self.guard, inner);
        self.visit_expr(expression);
        self.guard = outer;
    }

    /// Records a traversal if it selects an instance of a block with `count` by a constant index.
    fn add_use(&mut self, traversal: &Traversal) -> Option<()> {
        let module = self.search.context.module;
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

        let span = self.source.span_of(&traversal.expr).to(self.source.span_of(step));
        self.search.found.push(Use {
            used,
            index,
            file: self.source.file,
            span,
            guard: self.guard.clone(),
        });
        Some(())
    }
}

impl Visit for ValueSearch<'_, '_> {
    fn visit_expr(&mut self, node: &Expression) {
        match node {
            Expression::Conditional(choice) => {
                self.visit_expr(&choice.cond_expr);
                self.visit_if(&choice.true_expr, &choice.cond_expr, true);
                self.visit_if(&choice.false_expr, &choice.cond_expr, false);
            }
            Expression::BinaryOp(operation)
                if matches!(
                    operation.operator.value(),
                    BinaryOperator::And | BinaryOperator::Or
                ) =>
            {
                // In `a && b`, a failure of either operand is ignored if the other one is false. In `a || b`,
                // it is ignored if the other one is true.
                let holds = *operation.operator.value() == BinaryOperator::And;
                self.visit_if(&operation.lhs_expr, &operation.rhs_expr, holds);
                self.visit_if(&operation.rhs_expr, &operation.lhs_expr, holds);
            }
            // The rest is only evaluated if the collection has elements, which a guard cannot express.
            Expression::ForExpr(each) => self.visit_expr(&each.intro.collection_expr),
            // These functions catch the failure.
            Expression::FuncCall(call) if matches!(call.name.name.as_str(), "try" | "can") => {}
            Expression::Traversal(traversal) => {
                self.add_use(traversal);
                visit_expr(self, node);
            }
            _ => visit_expr(self, node),
        }
    }

    /// Skips `%{ if }` and `%{ for }` in templates, whose conditions are not tracked.
    fn visit_directive(&mut self, _: &Directive) {}
}
