//! Loading of `validation` blocks, and checks that their conditions can be true.

use super::Loader;
use super::reading::Reading;
use crate::diagnostic::Diagnostic;
use crate::eval::{Constant, EvalError, Value, evaluate_with};
use crate::messages::invalid_schema;
use crate::schema::evaluate::ExpressionText;
use crate::schema::match_body::check;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{Located, Validation};
use crate::schema::types::Type;
use crate::span::Span;
use crate::syntax::document::Block as Written;
use crate::syntax::reach::visit_parts;
use crate::types::{STANDARD_FUNCTIONS, Signature};
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOperator, Expression, UnaryOperator};

impl Loader<'_> {
    /// Reads the condition and the message of a `validation` block. `of` is the type of the
    /// attribute.
    pub(super) fn validation<'t>(
        &mut self,
        reading: &Reading<'t>,
        block: &Written<'t>,
        of: &Type,
    ) -> Option<Validation> {
        let language = &*LANGUAGE;
        let found = check(reading.document, block.body, &language.schema, language.validation);
        let attribute = found.attribute("condition")?;
        let Located { value: message, .. } = reading.text(&found, "error_message")?;

        let span = attribute.value.span();
        let source = ExpressionText::of(reading.document.text(), attribute.value);
        let tree = source.as_ref().and_then(ExpressionText::tree);
        let Some((source, condition)) = source.zip(tree) else {
            self.fault(reading.file, invalid_schema::not_an_expression(span));
            return None;
        };

        let names = Names::of(&condition);
        if let Some((name, part)) = names.unknown_variable() {
            self.fault(reading.file, invalid_schema::unknown_variable(source.place(part), name));
            return None;
        }

        let is_evaluated =
            |name: &str| STANDARD_FUNCTIONS.get(name).is_some_and(Signature::is_evaluated);
        if let Some((name, part)) = names.functions.iter().find(|(name, _)| !is_evaluated(name)) {
            // The condition can be valid in other programs, but it cannot be evaluated here.
            let diagnostic = invalid_schema::function_in_condition(source.place(*part), name);
            self.fault(reading.file, diagnostic);
        } else if !names.uses_self {
            if let Some(diagnostic) = check_constant(&condition, &source.text, span) {
                self.fault(reading.file, diagnostic);
                return None;
            }
            self.fault(reading.file, invalid_schema::without_self(span));
        }

        if let Some((reason, part)) = mismatch(&condition, &source.text, of) {
            let diagnostic = invalid_schema::not_a_condition(source.place(part), Some(&reason));
            self.fault(reading.file, diagnostic);
            return None;
        }

        let origin = Some(reading.origin(span));
        Some(Validation { condition, source: source.text.into_owned(), message, origin })
    }
}

/// Checks that a condition which does not use `self` gives a boolean. `source` is its text.
fn check_constant(condition: &Expression, source: &str, span: Span) -> Option<Diagnostic> {
    match evaluate_with(condition, source, &[]) {
        Constant::Known(value) if !is_bool(&value) => {
            Some(invalid_schema::not_a_condition(span, None))
        }
        Constant::Error(EvalError { reason, .. }) => {
            Some(invalid_schema::not_a_condition(span, Some(&reason)))
        }
        Constant::Known(_) | Constant::NotConstant(_) => None,
    }
}

fn is_bool(value: &Value) -> bool {
    matches!(value.clone().to_bool(), Ok(Value::Bool(_)))
}

/// The type that an operator requires.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Operand {
    Number,
    Bool,
}

/// Finds an operand that is always evaluated and always has the wrong type for its operator.
/// Returns the reason and the span of the operand.
fn mismatch(expr: &Expression, source: &str, of: &Type) -> Option<(String, Option<Span>)> {
    let operand = |expr: &Expression, expected: Operand| {
        let inside = mismatch(expr, source, of);
        inside.or_else(|| Some((unfit(expr, source, of, expected)?, expr.span().map(Span::from))))
    };

    match expr {
        Expression::Parenthesis(inner) => mismatch(inner.inner(), source, of),
        Expression::UnaryOp(unary) => match unary.operator.value() {
            UnaryOperator::Neg => operand(&unary.expr, Operand::Number),
            UnaryOperator::Not => operand(&unary.expr, Operand::Bool),
        },
        Expression::BinaryOp(binary) => match binary.operator.value() {
            BinaryOperator::Eq | BinaryOperator::NotEq => {
                let sides = [&binary.lhs_expr, &binary.rhs_expr];
                sides.into_iter().find_map(|side| mismatch(side, source, of))
            }
            // The right operand is not always evaluated.
            BinaryOperator::And | BinaryOperator::Or => operand(&binary.lhs_expr, Operand::Bool),
            _ => operand(&binary.lhs_expr, Operand::Number)
                .or_else(|| operand(&binary.rhs_expr, Operand::Number)),
        },
        Expression::Conditional(conditional) => operand(&conditional.cond_expr, Operand::Bool),
        _ => None,
    }
}

/// Returns why `expr` can never have the `expected` type.
fn unfit(mut expr: &Expression, source: &str, of: &Type, expected: Operand) -> Option<String> {
    while let Expression::Parenthesis(inner) = expr {
        expr = inner.inner();
    }

    if let Expression::Variable(name) = expr
        && name.as_str() == "self"
    {
        let never = match of {
            Type::Any | Type::String => false,
            Type::Number => expected != Operand::Number,
            Type::Bool => expected != Operand::Bool,
            _ => true,
        };
        let expected = if expected == Operand::Number { "a number" } else { "a boolean" };
        return never.then(|| format!("expected {expected}, but `self` is {}", of.noun()));
    }

    let names = Names::of(expr);
    if names.uses_self || !names.variables.is_empty() || !names.functions.is_empty() {
        return None;
    }
    match evaluate_with(expr, source, &[]) {
        Constant::Known(value) if expected == Operand::Number => value.to_number().err(),
        Constant::Known(value) => value.to_bool().err(),
        Constant::NotConstant(_) | Constant::Error(_) => None,
    }
}

/// Names that a condition uses.
#[derive(Default)]
struct Names {
    variables: Vec<(String, Option<Span>)>,
    functions: Vec<(String, Option<Span>)>,
    /// Variables of all `for` expressions in the condition.
    bound: Vec<String>,
    uses_self: bool,
}

impl Names {
    fn of(expr: &Expression) -> Self {
        let mut names = Self::default();
        visit_parts(expr, &mut |part, _| names.add(part));
        names
    }

    fn add(&mut self, part: &Expression) {
        let span = part.span().map(Span::from);
        match part {
            Expression::Variable(name) if name.as_str() == "self" => self.uses_self = true,
            Expression::Variable(name) => self.variables.push((name.as_str().to_owned(), span)),
            Expression::FuncCall(call) => {
                let parts = call.name.namespace.iter().chain([&call.name.name]);
                let parts: Vec<&str> = parts.map(|part| part.as_str()).collect();
                self.functions.push((parts.join("::"), span));
            }
            Expression::ForExpr(each) => {
                let variables = each.intro.key_var.iter().chain([&each.intro.value_var]);
                self.bound.extend(variables.map(|name| name.as_str().to_owned()));
            }
            _ => {}
        }
    }

    /// Returns the first undefined variable.
    fn unknown_variable(&self) -> Option<(&str, Option<Span>)> {
        let unbound = |(name, _): &&(String, _)| !self.bound.contains(name);
        self.variables.iter().find(unbound).map(|(name, span)| (name.as_str(), *span))
    }
}
