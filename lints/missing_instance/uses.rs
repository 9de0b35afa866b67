//! The uses of instances by a constant index, with the conditions under which they are evaluated.

use super::guard::{Guard, Source};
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

pub(super) struct Use<'a> {
    /// A resource or a call with `count`.
    pub(super) used: &'a Declaration,
    pub(super) index: u64,
    pub(super) file: usize,
    /// The span of the address with the index.
    pub(super) span: Span,
    pub(super) guard: Guard,
}

/// Checks, without parsing an item, whether it may have a constant index: a number after `[` or `.`.
fn may_have_index(item: Node<'_>) -> bool {
    let text = item.text(item.extent());
    memchr::memchr2_iter(b'[', b'.', text.as_bytes()).any(|at| {
        // A comment can come first.
        let after = text[at + 1..].trim_start_matches([' ', '\t', '\r', '\n', '(']);
        after.starts_with(|next: char| next.is_ascii_digit() || next == '/' || next == '#')
    })
}

/// Returns the uses in a declaration, except for those whose conditions cannot be compared.
pub(super) fn uses_in<'a>(user: &Declaration, context: &'a ModuleContext<'a>) -> Vec<Use<'a>> {
    let mut search = Search { context, found: Vec::new() };
    if !context.sources().nodes(user).any(|node| !node.is_json() && may_have_index(node)) {
        return search.found;
    }
    if user.symbol.kind == SymbolKind::Local {
        context
            .sources()
            .nodes(user)
            .last()
            .into_iter()
            .for_each(|local| search.item(local, &Guard::default(), 0));
    } else if user.variable().is_none() {
        search.repeated(&context.sources().items(user), &Guard::default(), 0);
    }
    search.found
}

struct Search<'a> {
    context: &'a ModuleContext<'a>,
    found: Vec<Use<'a>>,
}

impl Search<'_> {
    /// Searches the items of a block that `count`, `for_each` or `enabled` may leave out.
    fn repeated(&mut self, items: &[Node<'_>], outer: &Guard, depth: usize) -> Option<()> {
        let is_repetition = |item: &&Node<'_>| item.is("count") || item.is("for_each");
        let mut guard = outer.clone();
        for &repetition in items.iter().filter(is_repetition) {
            self.item(repetition, outer, depth);
            guard.extend(Guard::of_count(repetition, self.context)?);
        }
        let lifecycle = items.iter().find(|item| item.is("lifecycle"));
        if let Some(enabled) = lifecycle.and_then(|lifecycle| lifecycle.attribute("enabled")) {
            let tree = enabled.tree()?;
            guard = guard.and(
                Source { file: enabled.file, tree: &tree },
                tree.expression(),
                true,
                self.context,
            );
        }
        items
            .iter()
            .filter(|item| !is_repetition(item))
            .for_each(|item| self.item(*item, &guard, depth));
        Some(())
    }

    fn item(&mut self, item: Node<'_>, guard: &Guard, depth: usize) {
        if depth > MAX_DEPTH
            || item.is_json()
            || !may_have_index(item)
            || ADDRESS_LISTS.contains(&&*item.name())
        {
            return;
        }
        if !item.is_block() {
            if let Some(tree) = item.tree() {
                Value {
                    search: self,
                    source: Source { file: item.file, tree: &tree },
                    guard: guard.clone(),
                }
                .visit_expr(tree.expression());
            }
        } else if item.is("dynamic") {
            self.repeated(&item.items().iter().collect::<Vec<_>>(), guard, depth + 1);
        } else {
            item.items().iter().for_each(|inner| self.item(inner, guard, depth + 1));
        }
    }
}

/// The search in the value of one attribute.
struct Value<'s, 'a> {
    search: &'s mut Search<'a>,
    source: Source<'s>,
    guard: Guard,
}

impl Value<'_, '_> {
    /// Visits an expression that is only evaluated if `condition` has the value `holds`.
    fn visit_if(&mut self, expression: &Expression, condition: &Expression, holds: bool) {
        let inner = self.guard.and(self.source, condition, holds, self.search.context);
        let outer = std::mem::replace(&mut self.guard, inner);
        self.visit_expr(expression);
        self.guard = outer;
    }

    fn add_use(&mut self, traversal: &Traversal) -> Option<()> {
        let module = self.search.context.module;
        let name = |step: usize| match traversal.operators.get(step)?.value() {
            TraversalOperator::GetAttr(name) => Some(name.as_str()),
            _ => None,
        };
        let (used, address_steps) = match traversal.expr.as_variable()?.as_str() {
            "module" => (module.named(SymbolKind::Module, &[name(0)?]), 1),
            "data" => (module.named(SymbolKind::Data, &[name(0)?, name(1)?]), 2),
            type_name => (module.named(SymbolKind::Resource, &[type_name, name(0)?]), 1),
        };
        let step = traversal.operators.get(address_steps)?;
        let index = match step.value() {
            TraversalOperator::Index(index) => unwrapped(index).as_number()?.as_u64()?,
            TraversalOperator::LegacyIndex(index) => *index.value(),
            _ => return None,
        };
        let used = used.filter(|used| {
            used.repetition == Some(Repetition::Count) && used.alternatives.is_empty()
        })?;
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

impl Visit for Value<'_, '_> {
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
                // An operand that decides the result hides a failure of the other.
                let holds = *operation.operator.value() == BinaryOperator::And;
                self.visit_if(&operation.lhs_expr, &operation.rhs_expr, holds);
                self.visit_if(&operation.rhs_expr, &operation.lhs_expr, holds);
            }
            Expression::ForExpr(each) => self.visit_expr(&each.intro.collection_expr),
            Expression::FuncCall(call) if matches!(call.name.name.as_str(), "try" | "can") => {}
            Expression::Traversal(traversal) => {
                self.add_use(traversal);
                visit_expr(self, node);
            }
            _ => visit_expr(self, node),
        }
    }

    fn visit_directive(&mut self, _: &Directive) {}
}
