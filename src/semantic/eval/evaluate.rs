//! Evaluation of literals, collections and variables. Conditionals, operators, traversals, `for`
//! expressions and templates are in separate modules.
//!
//! A failure keeps the type that the value would have had, since HCL still unifies that type with the other branch of
//! a conditional. So an invalid part, as in `[1, 0 / 0]`, does not stop the evaluation of the other parts.

use super::convert::{Unfit, string};
use super::failure::{
    EvalFailure, EvalResult, FailureCause, collect_object, collect_tuple, error, weight_of,
};
use super::number::Number;
use super::value::{ConstantType, Value};
use super::{EvalError, NotConstant};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::parse::qualified_function_name;
use hcl_edit::expr::{Expression, Object, ObjectKey};
use std::collections::BTreeMap;

/// Maximum cost of an evaluation: the number of visited nodes plus the size of the created values.
const BUDGET: usize = 1 << 20;

/// State of the evaluation of one expression.
pub(super) struct ConstantEvaluator<'a> {
    /// The text from which the expression was parsed.
    pub(super) text: &'a str,
    /// The variables in scope, with the innermost last.
    scope: Vec<BoundVariable>,
    remaining_budget: usize,
}

/// A variable in scope. The variable of a loop has a failure if its element has one.
struct BoundVariable {
    name: String,
    value: EvalResult,
}

impl<'a> ConstantEvaluator<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, scope: Vec::new(), remaining_budget: BUDGET }
    }

    pub(super) fn evaluate(&mut self, expr: &Expression) -> EvalResult {
        let span = span_of(expr);
        self.spend(1, span)?;

        match expr {
            Expression::Null(_) => Ok(Value::Null(ConstantType::Dynamic)),
            Expression::Bool(value) => Ok(Value::Bool(*value.value())),
            Expression::Number(_) => self.number_in_source(span),
            Expression::String(text) => {
                self.spend(text.value().len(), span)?;
                Ok(string(text.value()))
            }
            Expression::Array(elements) => {
                collect_tuple(elements.iter().map(|element| self.evaluate(element)).collect())
            }
            Expression::Object(object) => self.evaluate_object(object),
            Expression::StringTemplate(template) => self.evaluate_quoted_template(template, span),
            Expression::HeredocTemplate(template) => self.evaluate_heredoc(template),
            Expression::Parenthesis(inner) => self.evaluate(inner.inner()),
            Expression::Variable(name) => self.evaluate_variable(name.as_str(), span),
            Expression::Conditional(conditional) => self.evaluate_conditional(conditional),
            Expression::FuncCall(call) => {
                let function =
                    NotConstant { name: qualified_function_name(call), is_function: true, span };
                Err(EvalFailure::new(FailureCause::NotConstant(function)))
            }
            Expression::Traversal(traversal) => self.evaluate_traversal(traversal),
            Expression::UnaryOp(operation) => self.evaluate_unary(operation),
            Expression::BinaryOp(operation) => self.evaluate_binary(operation),
            Expression::ForExpr(expr) => self.evaluate_for(expr),
        }
    }

    /// Reads a number from the text, since the number in the tree can be less precise.
    fn number_in_source(&self, span: Option<Span>) -> EvalResult {
        let source = span.and_then(|span| self.text.get(span.range()));
        match source.and_then(number_literal) {
            Some(number) => Ok(Value::Number(number)),
            None => Err(error("the exponent of this number is too large", span)),
        }
    }

    fn evaluate_variable(&mut self, name: &str, span: Option<Span>) -> EvalResult {
        let Some(index) = self.scope.iter().rposition(|binding| binding.name == name) else {
            let variable = NotConstant { name: name.to_owned(), is_function: false, span };
            return Err(EvalFailure::new(FailureCause::NotConstant(variable)));
        };

        // Every enclosing loop can double the size of the value, so check the budget before copying it.
        self.spend(weight_of(&self.scope[index].value), span)?;
        self.scope[index].value.clone()
    }

    fn evaluate_object(&mut self, object: &Object) -> EvalResult {
        let mut attributes = BTreeMap::new();
        // The first failure in the source, whereas `attributes` is sorted by name.
        let mut first_failure = None;

        for (key, value) in object {
            let name = self.evaluate_key(key);
            let value = self.evaluate(value.expr());

            let name = match name {
                Ok(name) => name,
                // The type of an object is unknown if a key is invalid.
                Err(failure) => {
                    return Err(first_failure.unwrap_or(failure).with_type(ConstantType::Dynamic));
                }
            };
            if let Err(failure) = &value {
                first_failure.get_or_insert_with(|| failure.clone());
            }
            attributes.insert(name, value);
        }

        let object = collect_object(attributes);
        let Some(first_failure) = first_failure else { return object };
        match object {
            Err(failure) => Err(first_failure.with_type(failure.value_type)),
            // A repeated key has replaced the invalid value, as in `{ a = 0 / 0, a = 1 }`.
            Ok(_) => Err(first_failure),
        }
    }

    fn evaluate_key(&mut self, key: &ObjectKey) -> EvalResult<String> {
        match key {
            ObjectKey::Ident(name) => Ok(text_of(&string(name.as_str()))),
            // As a key, `null` is a name like any other identifier.
            ObjectKey::Expression(expr) if expr.is_null() => Ok("null".to_owned()),
            ObjectKey::Expression(expr) => self.evaluate_computed_key(expr),
        }
    }

    /// Evaluates `expr` as the key of an object.
    pub(super) fn evaluate_computed_key(&mut self, expr: &Expression) -> EvalResult<String> {
        let key = self.evaluate_and_convert(expr, Value::into_string_value)?;
        Ok(text_of(&key))
    }

    /// Evaluates `expr` as a Boolean.
    pub(super) fn evaluate_condition(&mut self, expr: &Expression) -> EvalResult<bool> {
        Ok(self.evaluate_and_convert(expr, Value::into_bool)? == Value::Bool(true))
    }

    /// Evaluates `expr` and converts its value with `convert`. Fails if the result is null.
    pub(super) fn evaluate_and_convert(
        &mut self,
        expr: &Expression,
        convert: fn(Value) -> Result<Value, Unfit>,
    ) -> EvalResult {
        let span = span_of(expr);
        let value = convert(self.evaluate(expr)?).map_err(|reason| error(reason, span))?;
        if value.is_null() {
            return Err(error("unexpected `null`", span));
        }
        Ok(value)
    }

    /// Subtracts `cost` from the budget, and fails if the budget is exhausted.
    pub(super) fn spend(&mut self, cost: usize, span: Option<Span>) -> EvalResult<()> {
        self.remaining_budget = self.remaining_budget.saturating_sub(cost);
        if self.remaining_budget > 0 {
            return Ok(());
        }

        let reason = "the expression is too large to evaluate".to_owned();
        Err(EvalFailure::new(FailureCause::OverBudget(EvalError { reason, span })))
    }

    /// Adds a variable to the scope.
    pub(super) fn bind(&mut self, name: &str, value: EvalResult) {
        self.scope.push(BoundVariable { name: name.to_owned(), value });
    }

    /// Calls `body`, and then removes the variables that it has added to the scope.
    pub(super) fn in_new_scope<T>(&mut self, body: impl FnOnce(&mut Self) -> T) -> T {
        let outer_length = self.scope.len();
        let result = body(self);
        self.scope.truncate(outer_length);
        result
    }
}

/// Parses a number literal. The parser includes a leading minus sign, and anything between the sign
/// and the digits, in the literal.
pub(crate) fn number_literal(source: &str) -> Option<Number> {
    if !source.starts_with('-') {
        return Number::parse(source);
    }

    let digits = lex(source).last()?.text(source);
    Number::parse(digits).map(Number::negated)
}

pub(super) fn span_of(node: &impl hcl_edit::Span) -> Option<Span> {
    node.span().map(Span::from)
}

/// Returns the text of a string value, or an empty string for other values.
pub(super) fn text_of(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        _ => String::new(),
    }
}
