//! Evaluation of literals, collections, conditionals and variables. Operators, traversals, `for`
//! expressions and templates are in separate modules.
//!
//! Evaluation continues after an error, as in HCL: all operands are evaluated, and a conditional
//! ignores errors in the branch that is not taken but still needs its type. Failed evaluations
//! therefore return a [`Broken`], with the first error and the type that the value would have.

use super::convert::{Unfit, string};
use super::number::Number;
use super::unify::{fits, unify};
use super::value::{Type, Value};
use super::{EvalError, NotConstant};
use crate::span::Span;
use crate::syntax::lexer::lex;
use hcl_edit::expr::{Conditional, Expression, Object, ObjectKey};
use std::collections::BTreeMap;

/// Maximum cost of an evaluation: the number of visited nodes plus the size of the created values.
const BUDGET: usize = 1 << 20;

/// Reason why an expression has no constant value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    NotConstant(NotConstant),
    Error(EvalError),
    /// The budget is exhausted. Conditionals do not ignore this error.
    OverBudget(EvalError),
}

/// First error in an expression, and the type that its value would have.
#[derive(Clone, Debug)]
pub(super) struct Broken {
    pub(super) fault: Fault,
    pub(super) of: Type,
}

pub(super) type Evaluated = Result<Value, Broken>;

impl Broken {
    /// Returns the same error with another type.
    pub(super) fn typed(self, of: Type) -> Self {
        Self { of, ..self }
    }
}

/// Returns an error with an unknown type.
pub(super) fn error(reason: impl Into<String>, span: Option<Span>) -> Broken {
    let fault = Fault::Error(EvalError { reason: reason.into(), span });
    Broken { fault, of: Type::Dynamic }
}

pub(super) fn span_of(node: &impl hcl_edit::Span) -> Option<Span> {
    node.span().map(Span::from)
}

/// State of an evaluation: the source text, the variables in scope, and the remaining budget.
pub(super) struct Evaluator<'a> {
    pub(super) text: &'a str,
    scope: Vec<(String, Evaluated)>,
    left: usize,
}

impl<'a> Evaluator<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, scope: Vec::new(), left: BUDGET }
    }

    /// Subtracts `cost` from the budget, and fails if the budget is exhausted.
    pub(super) fn pay(&mut self, cost: usize, span: Option<Span>) -> Result<(), Broken> {
        self.left = self.left.saturating_sub(cost);
        if self.left > 0 {
            return Ok(());
        }
        let reason = "the expression is too large to evaluate".to_owned();
        Err(Broken { fault: Fault::OverBudget(EvalError { reason, span }), of: Type::Dynamic })
    }

    pub(super) fn bind(&mut self, name: &str, value: Evaluated) {
        self.scope.push((name.to_owned(), value));
    }

    /// Removes the last `count` variables from the scope.
    pub(super) fn unbind(&mut self, count: usize) {
        self.scope.truncate(self.scope.len().saturating_sub(count));
    }

    pub(super) fn expression(&mut self, expr: &Expression) -> Evaluated {
        let span = span_of(expr);
        self.pay(1, span)?;
        match expr {
            Expression::Null(_) => Ok(Value::Null(Type::Dynamic)),
            Expression::Bool(value) => Ok(Value::Bool(*value.value())),
            Expression::Number(_) => {
                // The number in the tree can be less precise than the one in the source.
                span.and_then(|span| self.text.get(span.range()))
                    .and_then(number_literal)
                    .map(Value::Number)
                    .ok_or_else(|| error("the exponent of this number is too large", span))
            }
            Expression::String(text) => {
                self.pay(text.value().len(), span)?;
                Ok(string(text.value()))
            }
            Expression::Array(items) => {
                let items = items.iter().map(|item| self.expression(item)).collect();
                tuple(items)
            }
            Expression::Object(object) => self.object(object),
            Expression::StringTemplate(template) => self.quoted(template, span),
            Expression::HeredocTemplate(template) => self.heredoc(template),
            Expression::Parenthesis(inner) => self.expression(inner.inner()),
            Expression::Variable(name) => self.variable(name.as_str(), span),
            Expression::Conditional(conditional) => self.conditional(conditional),
            Expression::FuncCall(call) => {
                let mut name = String::new();
                for part in &call.name.namespace {
                    name.push_str(part.as_str());
                    name.push_str("::");
                }
                name.push_str(call.name.name.as_str());
                let fault = Fault::NotConstant(NotConstant { name, is_function: true, span });
                Err(Broken { fault, of: Type::Dynamic })
            }
            Expression::Traversal(traversal) => self.traversal(traversal),
            Expression::UnaryOp(operation) => self.unary(operation),
            Expression::BinaryOp(operation) => self.binary(operation),
            Expression::ForExpr(expr) => self.for_expression(expr),
        }
    }

    fn variable(&mut self, name: &str, span: Option<Span>) -> Evaluated {
        let found = self.scope.iter().rev().find(|(bound, _)| bound == name);
        let Some((_, value)) = found else {
            let name = name.to_owned();
            let fault = Fault::NotConstant(NotConstant { name, is_function: false, span });
            return Err(Broken { fault, of: Type::Dynamic });
        };
        // Every enclosing loop can double the size of the value, so check the budget before copying
        // it.
        let cost = weight_of(value);
        let copy = (cost < self.left).then(|| value.clone());
        self.pay(cost, span)?;
        copy.unwrap_or_else(|| Err(error("the expression is too large to evaluate", span)))
    }

    fn object(&mut self, object: &Object) -> Evaluated {
        let mut items = BTreeMap::new();
        let mut first = None;
        for (key, value) in object {
            let name = self.key(key);
            let value = self.expression(value.expr());
            let fault = name.as_ref().err().or(value.as_ref().err());
            first = first.or_else(|| fault.cloned());
            if let Ok(name) = name {
                items.insert(name, value);
            } else {
                // The type of an object is unknown if a key is invalid.
                let broken = first.unwrap_or_else(|| error("a key has no value", None));
                return Err(broken.typed(Type::Dynamic));
            }
        }
        match (record(items), first) {
            (Err(broken), Some(first)) => Err(first.typed(broken.of)),
            (Ok(_), Some(first)) => Err(first),
            (whole, None) => whole,
        }
    }

    fn key(&mut self, key: &ObjectKey) -> Result<String, Broken> {
        let expr = match key {
            ObjectKey::Ident(name) => return Ok(text_of(&string(name.as_str()))),
            ObjectKey::Expression(expr) => expr,
        };
        // As a key, `null` is a name like any other identifier.
        if expr.is_null() {
            return Ok("null".to_owned());
        }
        self.name(expr)
    }

    fn conditional(&mut self, expr: &Conditional) -> Evaluated {
        let condition = self.condition(&expr.cond_expr);
        let yes = self.expression(&expr.true_expr);
        let no = self.expression(&expr.false_expr);
        self.choose(condition, yes, no, span_of(expr))
    }

    /// Evaluates `expr` and converts its value with `convert`. Fails if the result is null.
    pub(super) fn converted(
        &mut self,
        expr: &Expression,
        convert: fn(Value) -> Result<Value, Unfit>,
    ) -> Evaluated {
        let span = span_of(expr);
        match convert(self.expression(expr)?) {
            Ok(value) if value.is_null() => Err(error("unexpected `null`", span)),
            converted => converted.map_err(|unfit| error(unfit, span)),
        }
    }

    pub(super) fn condition(&mut self, expr: &Expression) -> Result<bool, Broken> {
        self.converted(expr, Value::to_bool).map(|value| value == Value::Bool(true))
    }

    /// Evaluates `expr` as the key of an object.
    pub(super) fn name(&mut self, expr: &Expression) -> Result<String, Broken> {
        self.converted(expr, Value::to_string_value).map(|name| text_of(&name))
    }

    /// Returns the value of the selected branch, converted to the type that both branches unify to.
    pub(super) fn choose(
        &mut self,
        condition: Result<bool, Broken>,
        yes: Evaluated,
        no: Evaluated,
        span: Option<Span>,
    ) -> Evaluated {
        for broken in [condition.as_ref().err(), yes.as_ref().err(), no.as_ref().err()] {
            if let Some(broken @ Broken { fault: Fault::OverBudget(_), .. }) = broken {
                return Err(broken.clone());
            }
        }
        self.pay(weight_of(&yes) + weight_of(&no), span)?;
        let yes_type = type_of(&yes);
        let no_type = type_of(&no);
        let is_null = |branch: &Evaluated| matches!(branch, Ok(Value::Null(Type::Dynamic)));
        // If the type of one branch is unknown because of an error, the other is not converted. A
        // literal `null` takes the type of the other branch.
        let of = if [&yes, &no].iter().any(|b| b.is_err() && type_of(b) == Type::Dynamic) {
            Some(Type::Dynamic)
        } else if yes_type == no_type || is_null(&no) {
            Some(yes_type.clone())
        } else if is_null(&yes) {
            Some(no_type.clone())
        } else {
            unify(&[yes_type.clone(), no_type.clone()])
                .filter(|of| fits(&yes_type, of) && fits(&no_type, of))
        };
        let Some(of) = of else {
            let first = [condition.err(), yes.err(), no.err()].into_iter().flatten().next();
            let reason = "the branches of a conditional must have the same type";
            return Err(first.map_or_else(|| error(reason, span), |b| b.typed(Type::Dynamic)));
        };
        let holds = condition.map_err(|broken| broken.typed(of.clone()))?;
        let taken = if holds { yes } else { no };
        let settle =
            |broken: Broken| if of == Type::Dynamic { broken } else { broken.typed(of.clone()) };
        taken.map_err(settle)?.convert(&of).map_err(|unfit| {
            error(format!("the branches of this conditional do not fit together: {unfit}"), span)
        })
    }
}

/// Returns a tuple of the items, or the first error.
pub(super) fn tuple(items: Vec<Evaluated>) -> Evaluated {
    if let Some(broken) = items.iter().find_map(|item| item.as_ref().err()) {
        return Err(broken.clone().typed(Type::Tuple(items.iter().map(type_of).collect())));
    }
    Ok(Value::Tuple(items.into_iter().flatten().collect()))
}

/// Returns an object with the items, or the first error.
pub(super) fn record(items: BTreeMap<String, Evaluated>) -> Evaluated {
    if let Some(broken) = items.values().find_map(|item| item.as_ref().err()) {
        let of = items.iter().map(|(name, item)| (name.clone(), type_of(item))).collect();
        return Err(broken.clone().typed(Type::Object(of)));
    }
    let known = items.into_iter().filter_map(|(name, item)| Some((name, item.ok()?)));
    Ok(Value::Object(known.collect()))
}

/// Returns the text of a string value, or an empty string for other values.
pub(super) fn text_of(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        _ => String::new(),
    }
}

fn weight_of(evaluated: &Evaluated) -> usize {
    match evaluated {
        Ok(value) => value.weight(),
        Err(broken) => broken.of.weight(),
    }
}

pub(super) fn type_of(evaluated: &Evaluated) -> Type {
    match evaluated {
        Ok(value) => value.type_of(),
        Err(broken) => broken.of.clone(),
    }
}

/// Parses a number literal. The parser includes a leading minus sign, and anything between the sign
/// and the digits, in the literal.
pub(crate) fn number_literal(written: &str) -> Option<Number> {
    if !written.starts_with('-') {
        return Number::parse(written);
    }
    Number::parse(lex(written).last()?.text(written)).map(Number::negated)
}
