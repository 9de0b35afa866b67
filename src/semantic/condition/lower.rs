//! Translates a condition of HCL into the tree that the analysis reads.
//!
//! The analysis compares paths with integers, and knows nothing about `null`, fractions or conversions. So each
//! tested expression becomes a path, and each constant becomes an integer *code*. The codes keep all that a
//! comparison can tell about the constants: whether they are equal, and for numbers which one is greater.
//!
//! | HCL | Translation |
//! | --- | --- |
//! | `var.a != "dev" && var.a != null` | `a != 1 && a != 0` |
//! | `var.a > 0.5 && var.a < 1` | `a > 5 && a < 8` |
//! | `length(var.a) > 0` | `length(a) > 0` |

use super::expr::{Binary, Call, Expr, Kind, Operator, Traversal};
use super::form::UnsupportedForm;
use super::hcl::logical_operands;
use crate::semantic::eval::{Constant, Number, Value, evaluate};
use crate::semantic::types::{FunctionProperty, STANDARD_FUNCTIONS};
use crate::span::{Name, Span};
use crate::syntax::document::ValueTree;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{builtin_call, calls_any, unwrapped};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, UnaryOperator};
use indexmap::IndexSet;

/// The code of `null`. The codes of all other constants are greater.
const NULL_CODE: i64 = 0;

/// The distance between the codes of two numbers that follow each other.
///
/// The code after that of a number stands for its text: `"5"` is neither less nor greater than `5`, but it is not equal
/// to `5`. The remaining codes stand for the fractions between the two numbers.
const CODES_PER_NUMBER: i64 = 4;

/// The functions of other languages that are not standard functions, but have the same result for each call.
const ENVIRONMENT_FUNCTIONS: [&str; 2] = ["env", "get_env"];

/// Translates a `condition` in a `tree`. All spans of the result are positions in the file.
pub(crate) fn lower(tree: &ValueTree<'_>, condition: &Expression) -> Expr<'static> {
    let mut translator = ConditionTranslator {
        tree,
        subjects: IndexSet::default(),
        numbers: Vec::new(),
        other_constants: Vec::new(),
    };
    translator.collect_numbers(condition);
    translator.condition(condition)
}

/// Checks whether a translated expression is `x == null` or `x != null`.
pub(crate) fn is_null_test(expr: &Expr) -> bool {
    let Kind::Binary(comparison) = &expr.bare().kind else { return false };
    matches!(
        (&comparison.left.kind, &comparison.right.kind),
        (Kind::Traversal(_), Kind::Integer(NULL_CODE))
    )
}

/// Returns the operator of a comparison, `&&` or `||`.
pub(super) fn operator_of(operation: &BinaryOp) -> Option<Operator> {
    Some(match *operation.operator {
        BinaryOperator::Or => Operator::Or,
        BinaryOperator::And => Operator::And,
        BinaryOperator::Eq => Operator::Equal,
        BinaryOperator::NotEq => Operator::NotEqual,
        BinaryOperator::Less => Operator::Less,
        BinaryOperator::LessEq => Operator::LessEqual,
        BinaryOperator::Greater => Operator::Greater,
        BinaryOperator::GreaterEq => Operator::GreaterEqual,
        _ => return None,
    })
}

/// The way in which a condition reads an expression.
///
/// Each way gives the expression another path, since operators convert their operands: if `x` is `"true"`, then `x`
/// is true as a condition, but `x == true` is false.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum SubjectUse {
    /// `x == "a"`, `x != null` or `x == y`
    Value,
    /// `x > 1`, `x == 1` or `x < y`
    Number,
    /// `x` or `!x`
    Truth,
}

struct ConditionTranslator<'a> {
    tree: &'a ValueTree<'a>,
    /// The tested expressions. The index of each is the name of its path.
    subjects: IndexSet<(SubjectUse, Fingerprint), foldhash::fast::RandomState>,
    /// The numbers in all comparisons, in ascending order.
    numbers: Vec<Number>,
    /// The strings, bools and collections in the comparisons so far.
    other_constants: Vec<Value>,
}

impl ConditionTranslator<'_> {
    fn collect_numbers(&mut self, condition: &Expression) {
        let condition = unwrapped(condition);
        if let [Some(first), second] = logical_operands(condition) {
            self.collect_numbers(first);
            if let Some(second) = second {
                self.collect_numbers(second);
            }
            return;
        }

        let Some(comparison) = condition.as_binary_op() else { return };
        for operand in [&comparison.lhs_expr, &comparison.rhs_expr] {
            if let Some(Value::Number(number)) = self.constant(operand)
                && let Err(position) = self.numbers.binary_search(&number)
            {
                self.numbers.insert(position, number);
            }
        }
    }

    fn condition(&mut self, condition: &Expression) -> Expr<'static> {
        let kind = match (evaluate(condition, self.tree.source()), condition) {
            (_, Expression::Parenthesis(inner)) => {
                Kind::Paren(Box::new(self.condition(inner.inner())))
            }
            (Constant::Known(Value::Bool(value)), _) => Kind::Bool(value),
            (Constant::Known(_) | Constant::Error(_), _) => {
                Kind::Rejected(UnsupportedForm::Malformed)
            }
            (_, Expression::UnaryOp(operation)) if *operation.operator == UnaryOperator::Not => {
                Kind::Not(Box::new(self.condition(&operation.expr)))
            }
            (_, Expression::BinaryOp(operation)) => self.operation(operation),
            _ => return self.subject(condition, SubjectUse::Truth),
        };
        Expr { span: self.span(condition), kind }
    }

    fn operation(&mut self, operation: &BinaryOp) -> Kind<'static> {
        let Some(operator) = operator_of(operation) else {
            return Kind::Rejected(UnsupportedForm::Arithmetic);
        };
        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = operation;

        let (left, operator, right) = if operator.is_logical() {
            (self.condition(left), operator, self.condition(right))
        } else if let Some(constant) = self.constant(right) {
            let (subject, code) = self.compare_with_constant(left, operator, constant);
            (subject, operator, Expr { span: self.span(right), kind: code })
        } else if let Some(constant) = self.constant(left) {
            let (subject, code) = self.compare_with_constant(right, operator.mirrored(), constant);
            (subject, operator.mirrored(), Expr { span: self.span(left), kind: code })
        } else {
            let usage = if operator.is_ordering() { SubjectUse::Number } else { SubjectUse::Value };
            (self.subject(left, usage), operator, self.subject(right, usage))
        };

        let operator_span = self.span(&operation.operator);
        Kind::Binary(Box::new(Binary { operator, operator_span, left, right }))
    }

    /// Translates both operands of `subject operator constant`.
    fn compare_with_constant(
        &mut self,
        subject: &Expression,
        operator: Operator,
        constant: Value,
    ) -> (Expr<'static>, Kind<'static>) {
        let Value::Number(number) = constant else {
            // `x > "5"` converts the string. It is too rare to be worth a code.
            let code = if operator.is_ordering() {
                Kind::Rejected(UnsupportedForm::Malformed)
            } else {
                Kind::Integer(self.code_of_other(constant))
            };
            return (self.subject(subject, SubjectUse::Value), code);
        };

        // A length is a whole number that is not negative, just as in Rootform.
        if let Some(integer) = as_integer(&number)
            && let Some(length) = self.length(subject)
        {
            return (length, Kind::Integer(integer));
        }

        let mut code = self.code_of_number(&number);
        // These two comparisons put the text of the number on the same side as the number.
        if matches!(operator, Operator::LessEqual | Operator::Greater) {
            code += 1;
        }
        (self.subject(subject, SubjectUse::Number), Kind::Integer(code))
    }

    fn code_of_number(&self, number: &Number) -> i64 {
        let smaller_count = self.numbers.partition_point(|other| other < number);
        code_at(smaller_count) * CODES_PER_NUMBER
    }

    fn code_of_other(&mut self, constant: Value) -> i64 {
        if matches!(constant, Value::Null(_)) {
            return NULL_CODE;
        }
        if let Some(index) = self.other_constants.iter().position(|other| *other == constant) {
            return code_at(index);
        }

        self.other_constants.push(constant);
        code_at(self.other_constants.len() - 1)
    }

    /// Translates `length(x)`. Returns `None` for any other expression.
    fn length(&mut self, expression: &Expression) -> Option<Expr<'static>> {
        builtin_call(unwrapped(expression), "length")?;

        let span = self.span(expression);
        let name = Name { text: "length".into(), span };
        let arguments = vec![self.subject(expression, SubjectUse::Value)];
        Some(Expr { span, kind: Kind::Call(Call { name, arguments, expanded: None }) })
    }

    /// Returns the path that stands for a tested expression.
    fn subject(&mut self, expression: &Expression, usage: SubjectUse) -> Expr<'static> {
        let span = self.span(expression);

        // A rejected form is not the same as any other expression, which is right for `uuid() == uuid()`.
        if calls_any(expression, &may_vary) {
            return Expr { span, kind: Kind::Rejected(UnsupportedForm::Malformed) };
        }

        let fingerprint = Fingerprint::exact(expression, self.tree.source());
        let (index, _) = self.subjects.insert_full((usage, fingerprint));
        let root = Name { text: index.to_string().into(), span };
        Expr { span, kind: Kind::Traversal(Traversal { root, steps: Vec::new() }) }
    }

    fn constant(&self, expression: &Expression) -> Option<Value> {
        match evaluate(expression, self.tree.source()) {
            Constant::Known(value) => Some(value),
            Constant::NotConstant(_) | Constant::Error(_) => None,
        }
    }

    fn span(&self, node: &impl hcl_edit::Span) -> Span {
        self.tree.span_of(node)
    }
}

/// Returns the code for the constant with this index in its list.
fn code_at(index: usize) -> i64 {
    NULL_CODE + 1 + i64::from(index as u32)
}

/// Returns a whole number that is far from the limits of `i64`.
fn as_integer(number: &Number) -> Option<i64> {
    let integer: i32 = number.text()?.parse().ok()?;
    Some(integer.into())
}

/// Checks whether two calls of a function with the same arguments may have different results.
fn may_vary(function: &str) -> bool {
    match STANDARD_FUNCTIONS.get(function) {
        Some(signature) => signature.is(FunctionProperty::Impure),
        None => !ENVIRONMENT_FUNCTIONS.contains(&function),
    }
}
