//! Conditions as sets of the operands of `&&`, with local values expanded.

use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::ModuleContext;
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOperator, Expression, TraversalOperator, UnaryOperator};
use std::fmt;

/// Maximum number of local values that are expanded for one condition.
const MAX_EXPANSIONS: usize = 32;

/// Conditions that all hold.
#[derive(Clone, Default)]
pub(super) struct Guard {
    operands: Vec<Operand>,
}

/// A condition that is not split further.
#[derive(Clone, PartialEq, Eq)]
struct Operand {
    /// Its source with single spaces. For `a == b`, that of `a`.
    source: String,
    /// For `a == b`, the source of `b`.
    compared: Option<String>,
    holds: bool,
}

impl Guard {
    pub(super) fn is_empty(&self) -> bool {
        self.operands.is_empty()
    }

    /// Returns the condition under which `count` or `for_each` gives instances, if it has one of the
    /// forms that say so.
    pub(super) fn of_count(attribute: Node<'_>, context: &ModuleContext<'_>) -> Option<Self> {
        let tree = attribute.tree().filter(|_| !attribute.is_json())?;
        let mut reader = Reader { guard: Self::default(), expansions: MAX_EXPANSIONS, context };
        reader.repetition(&tree, tree.expression())?;
        Some(reader.guard)
    }

    /// Returns it together with the condition that `condition` has the value `holds`.
    pub(super) fn and(
        &self,
        tree: &ValueTree<'_>,
        condition: &Expression,
        holds: bool,
        context: &ModuleContext<'_>,
    ) -> Self {
        let mut reader = Reader { guard: self.clone(), expansions: MAX_EXPANSIONS, context };
        reader.condition(tree, condition, holds);
        reader.guard
    }

    pub(super) fn extend(&mut self, other: Self) {
        self.operands.extend(other.operands);
    }

    /// Returns the operands that `other` lacks, if it has only some of them and no others.
    pub(super) fn without(mut self, other: &Self) -> Option<Self> {
        let is_comparable = other.operands.iter().all(|operand| self.operands.contains(operand));
        self.operands.retain(|operand| !other.operands.contains(operand));
        (is_comparable && !self.is_empty()).then_some(self)
    }
}

impl fmt::Display for Guard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, Operand { source, compared, holds }) in self.operands.iter().enumerate() {
            f.write_str(if index == 0 { "" } else { " && " })?;
            let is_compound = source.contains(' ');
            match (compared, holds) {
                (Some(compared), true) => write!(f, "{source} == {compared}"),
                (Some(compared), false) => write!(f, "{source} != {compared}"),
                (None, true) if !source.contains("||") => f.write_str(source),
                (None, true) => write!(f, "({source})"),
                (None, false) if is_compound => write!(f, "!({source})"),
                (None, false) => write!(f, "!{source}"),
            }?;
        }
        Ok(())
    }
}

/// Returns whether a value of `count` or `for_each` is empty, if it is written out.
fn is_written_empty(value: &Expression) -> Option<bool> {
    match unwrapped(value) {
        Expression::Number(count) => Some(count.as_u64()? == 0),
        Expression::Array(items) => Some(items.is_empty()),
        Expression::Object(items) => Some(items.is_empty()),
        Expression::FuncCall(call) if call.name.name.as_str() == "toset" => {
            is_written_empty(call.args.get(0)?)
        }
        _ => None,
    }
}

struct Reader<'a> {
    guard: Guard,
    /// The number of local values that may still be expanded.
    expansions: usize,
    context: &'a ModuleContext<'a>,
}

impl<'a> Reader<'a> {
    /// Returns the tree of the local value that an expression consists of.
    fn local(&mut self, expression: &Expression) -> Option<ValueTree<'a>> {
        let traversal = expression.as_traversal()?;
        let [step] = &traversal.operators[..] else { return None };
        let TraversalOperator::GetAttr(name) = step.value() else { return None };
        traversal.expr.as_variable().filter(|root| root.as_str() == "local")?;
        self.expansions = self.expansions.checked_sub(1)?;
        let local = self.context.module.named(SymbolKind::Local, &[name])?;
        self.context.sources().nodes(local).last().filter(|attribute| !attribute.is_json())?.tree()
    }

    fn repetition(&mut self, tree: &ValueTree<'_>, value: &Expression) -> Option<()> {
        let value = unwrapped(value);
        if let Some(local) = self.local(value) {
            return self.repetition(&local, local.expression());
        }
        let Expression::Conditional(choice) = value else {
            return (!is_written_empty(value)?).then_some(());
        };
        let (holds, taken) =
            match (is_written_empty(&choice.true_expr), is_written_empty(&choice.false_expr)) {
                (_, Some(true)) => (true, &choice.true_expr),
                (Some(true), _) => (false, &choice.false_expr),
                _ => return None,
            };
        self.condition(tree, &choice.cond_expr, holds);
        self.repetition(tree, taken)
    }

    fn condition(&mut self, tree: &ValueTree<'_>, condition: &Expression, holds: bool) {
        let condition = unwrapped(condition);
        if let Some(local) = self.local(condition) {
            return self.condition(&local, local.expression(), holds);
        }
        let source = |part: &Expression| {
            let written =
                part.span().and_then(|range| tree.source().get(range)).unwrap_or_default();
            written.split_whitespace().collect::<Vec<_>>().join(" ")
        };
        let whole = || Operand { source: source(condition), compared: None, holds };
        let operand = match condition {
            Expression::Bool(value) if *value.value() == holds => return,
            Expression::UnaryOp(not) if *not.operator.value() == UnaryOperator::Not => {
                return self.condition(tree, &not.expr, !holds);
            }
            Expression::BinaryOp(operation) => match (*operation.operator.value(), holds) {
                (BinaryOperator::And, true) | (BinaryOperator::Or, false) => {
                    self.condition(tree, &operation.lhs_expr, holds);
                    return self.condition(tree, &operation.rhs_expr, holds);
                }
                (operator @ (BinaryOperator::Eq | BinaryOperator::NotEq), _) => {
                    let holds = holds == (operator == BinaryOperator::Eq);
                    if let Some(value) = operation.rhs_expr.as_bool() {
                        return self.condition(tree, &operation.lhs_expr, holds == value);
                    }
                    Operand {
                        source: source(&operation.lhs_expr),
                        compared: Some(source(&operation.rhs_expr)),
                        holds,
                    }
                }
                _ => whole(),
            },
            _ => whole(),
        };
        if !self.guard.operands.contains(&operand) {
            self.guard.operands.push(operand);
        }
    }
}
