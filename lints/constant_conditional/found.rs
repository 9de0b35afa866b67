//! Finds conditionals with constant conditions in an expression.

use crate::eval::{Constant, Type, Value, evaluate};
use crate::syntax::reach::{visit_for_template_expr, visit_parts};
use hcl_edit::expr::{BinaryOperator, Conditional as Node, Expression, ObjectKey, UnaryOperator};
use hcl_edit::template::{ForTemplateExpr, IfDirective};
use hcl_edit::visit::{Visit, visit_conditional, visit_expr, visit_if_directive, visit_object_key};
use std::ops::Range;

/// Conditional with a constant condition. Its ranges are relative to the parsed text.
#[derive(Clone, Debug)]
pub(super) struct Conditional {
    /// Range of the whole conditional.
    pub(super) whole: Range<usize>,
    /// Range of the condition.
    pub(super) condition: Range<usize>,
    /// Range of the branch that is always taken. `None` for an `if` in a template.
    pub(super) branch: Option<Range<usize>>,
    /// Value of the condition.
    pub(super) value: bool,
    /// Whether the branch alone has the same value, type, sensitivity and errors.
    pub(super) is_equivalent: bool,
}

/// Visitor that collects the conditionals of an expression.
pub(super) struct Conditionals<'t> {
    text: &'t str,
    found: Vec<Conditional>,
    /// Whether this is in an object key, where a name is literal and a reference is an error.
    is_in_key: bool,
}

impl Conditionals<'_> {
    /// Returns the conditionals with constant conditions in an expression that was parsed from
    /// `text`. Outer conditionals come before those in the branch that they take.
    pub(super) fn in_expression(expr: &Expression, text: &str) -> Vec<Conditional> {
        let mut conditionals = Conditionals { text, found: Vec::new(), is_in_key: false };
        conditionals.visit_expr(expr);
        conditionals.found
    }

    /// Returns the range of a node without surrounding whitespace.
    fn range(&self, node: &impl hcl_edit::Span) -> Option<Range<usize>> {
        let range = node.span()?;
        let text = self.text.get(range.clone())?;
        let start = range.start + (text.len() - text.trim_start().len());
        Some(start..(range.start + text.trim_end().len()).max(start))
    }

    /// Returns the value of a condition if it is the same for all inputs.
    fn truth(&self, expr: &Expression) -> Option<bool> {
        use BinaryOperator::{And, Or};
        match bare(expr) {
            Expression::UnaryOp(not)
                if *not.operator.value() == UnaryOperator::Not && has_names(expr) =>
            {
                self.truth(&not.expr).map(|value| !value)
            }
            Expression::BinaryOp(both)
                if matches!(both.operator.value(), And | Or) && has_names(expr) =>
            {
                let decisive = Some(*both.operator.value() == Or);
                let sides = [self.truth(&both.lhs_expr), self.truth(&both.rhs_expr)];
                if sides.contains(&decisive) { decisive } else { sides[0].and(sides[1]) }
            }
            _ => match evaluate(expr, self.text) {
                Constant::Known(Value::Bool(value)) => Some(value),
                _ => None,
            },
        }
    }

    fn known(&self, node: &Node) -> Option<(Conditional, bool)> {
        let value = self.truth(&node.cond_expr)?;
        let (branch, other) = if value {
            (&node.true_expr, &node.false_expr)
        } else {
            (&node.false_expr, &node.true_expr)
        };
        let conditional = Conditional {
            whole: self.range(node)?,
            condition: self.range(&node.cond_expr)?,
            branch: Some(self.range(branch)?),
            value,
            is_equivalent: !self.is_in_key && self.is_equivalent(node, branch, other),
        };
        Some((conditional, value))
    }

    /// Checks whether `node` is the same as its `branch` without the `other` one.
    fn is_equivalent(&self, node: &Node, branch: &Expression, other: &Expression) -> bool {
        // A reference gives its type and sensitivity to the result, and is a dependency, even in a
        // branch that is not taken.
        if has_names(&node.cond_expr) || has_names(other) {
            return false;
        }
        let value = |expr: &Expression| match evaluate(expr, self.text) {
            Constant::Known(value) => Some(value),
            Constant::NotConstant(_) | Constant::Error(_) => None,
        };
        match value(other) {
            None => false,
            Some(Value::Null(Type::Dynamic)) => true,
            Some(Value::Bool(_) | Value::Number(_) | Value::String(_)) if is_string(branch) => true,
            Some(_) if has_names(branch) => false,
            Some(_) => value(branch).is_some_and(|kept| value(&node.clone().into()) == Some(kept)),
        }
    }
}

/// Checks whether an expression contains a variable or a function call.
fn has_names(expr: &Expression) -> bool {
    let mut has_name = false;
    visit_parts(expr, &mut |part, _| has_name |= part.is_variable() || part.is_func_call());
    has_name
}

/// Returns the expression without surrounding parentheses.
fn bare(expr: &Expression) -> &Expression {
    match expr {
        Expression::Parenthesis(inner) => bare(inner.inner()),
        expr => expr,
    }
}

/// Checks whether an expression is always a string, whatever it interpolates.
fn is_string(expr: &Expression) -> bool {
    match bare(expr) {
        Expression::String(_) => true,
        Expression::StringTemplate(template) => template.as_single_element().is_none(),
        Expression::HeredocTemplate(heredoc) => heredoc.template.as_single_element().is_none(),
        _ => false,
    }
}

impl Visit for Conditionals<'_> {
    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        visit_for_template_expr(self, node);
    }

    fn visit_object_key(&mut self, key: &ObjectKey) {
        let is_bare = matches!(
            key,
            ObjectKey::Expression(Expression::Conditional(_) | Expression::Traversal(_))
        );
        let outer = std::mem::replace(&mut self.is_in_key, is_bare);
        visit_object_key(self, key);
        self.is_in_key = outer;
    }

    fn visit_if_directive(&mut self, node: &IfDirective) {
        let expr = &node.if_expr.cond_expr;
        if let Some((value, condition)) = self.truth(expr).zip(self.range(expr)) {
            let whole = condition.clone();
            self.found.push(Conditional {
                whole,
                condition,
                branch: None,
                value,
                is_equivalent: false,
            });
        }
        visit_if_directive(self, node);
    }

    fn visit_conditional(&mut self, node: &Node) {
        let Some((conditional, value)) = self.known(node) else {
            visit_conditional(self, node);
            return;
        };
        self.found.push(conditional);
        visit_expr(self, if value { &node.true_expr } else { &node.false_expr });
    }
}
