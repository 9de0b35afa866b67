//! Loading of `validation` blocks, and checks that their conditions can be true.
//!
//! ```hcl
//! validation {
//!   condition     = self % 2 == 0
//!   error_message = "The number must be even."
//! }
//! ```

use super::SchemaLoader;
use super::expression_text::ExpressionText;
use super::settings::ParsedSchemaFile;
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_schema;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::Validation;
use crate::schema::types::SchemaType;
use crate::semantic::eval::{Constant, Value, evaluate_with};
use crate::semantic::types::{FunctionSignature, STANDARD_FUNCTIONS};
use crate::span::Span;
use crate::syntax::document::Block;
use crate::syntax::parse::qualified_function_name;
use crate::syntax::reach::visit_parts;
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOperator, Expression, UnaryOperator};

impl SchemaLoader<'_> {
    /// Reads the condition and the message of a `validation` block. `self_type` is the type of the
    /// attribute. Returns `None` if the block is invalid.
    pub(super) fn read_validation<'t>(
        &mut self,
        file: ParsedSchemaFile<'t>,
        block: &Block<'t>,
        self_type: &SchemaType,
    ) -> Option<Validation> {
        let settings = file.settings(block.body, LANGUAGE.validation);
        let setting = settings.contents.attribute("condition")?;
        let message = settings.string("error_message")?.value;
        let span = setting.value.span();

        let source = file.expression_text(setting);
        let condition = source.as_ref().and_then(ExpressionText::parse);
        let (Some(source), Some(condition)) = (source, condition) else {
            self.report(file.index, invalid_schema::not_an_expression(span));
            return None;
        };

        match classify_names(&condition, &source) {
            NameVerdict::Valid => {}
            NameVerdict::Doubtful(diagnostic) => self.report(file.index, diagnostic),
            NameVerdict::Invalid(diagnostic) => {
                self.report(file.index, diagnostic);
                return None;
            }
        }

        let operands = OperandChecker { source: &source, self_type };
        if let Err(wrong_operand) = operands.check(&condition) {
            self.report(file.index, *wrong_operand);
            return None;
        }

        let origin = Some(file.origin(span));
        Some(Validation { condition, source: source.text.into_owned(), message, origin })
    }
}

/// What the variables and functions in a condition show about it.
enum NameVerdict {
    Valid,
    /// The condition is kept, but is reported.
    Doubtful(Diagnostic),
    /// The condition cannot be used.
    Invalid(Diagnostic),
}

fn classify_names(condition: &Expression, source: &ExpressionText<'_>) -> NameVerdict {
    let names = ConditionNames::of(condition);

    // condition = port > 0
    if let Some(variable) = names.first_unknown_variable() {
        let span = source.span_in_document(variable.span);
        return NameVerdict::Invalid(invalid_schema::unknown_variable(span, &variable.name));
    }

    // The condition can be valid in other programs, but it cannot be evaluated here.
    if let Some(function) = names.first_unsupported_function() {
        let span = source.span_in_document(function.span);
        return NameVerdict::Doubtful(invalid_schema::function_in_condition(span, &function.name));
    }

    if names.uses_self {
        return NameVerdict::Valid;
    }

    // Without `self`, the result is the same for every value.
    match check_constant_condition(condition, source) {
        Some(not_a_boolean) => NameVerdict::Invalid(not_a_boolean),
        None => NameVerdict::Doubtful(invalid_schema::without_self(source.value_span)),
    }
}

/// Checks that a condition which does not use `self` gives a boolean.
fn check_constant_condition(
    condition: &Expression,
    source: &ExpressionText<'_>,
) -> Option<Diagnostic> {
    let span = source.value_span;
    match evaluate_with(condition, &source.text, &[]) {
        Constant::NotConstant(_) => None,
        Constant::Known(value) => match value.into_bool() {
            Ok(Value::Bool(_)) => None,
            _ => Some(invalid_schema::not_a_condition(span, None)),
        },
        Constant::Error(error) => Some(invalid_schema::not_a_condition(span, Some(&error.reason))),
    }
}

/// The type that an operator requires.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OperandType {
    Number,
    Bool,
}

/// Search for an operand that is always evaluated and always has the wrong type for its operator,
/// such as `self` in `self > 0` for a list.
struct OperandChecker<'a> {
    source: &'a ExpressionText<'a>,
    self_type: &'a SchemaType,
}

impl OperandChecker<'_> {
    /// Returns a diagnostic for the first wrong operand in `expr`.
    fn check(&self, expr: &Expression) -> Result<(), Box<Diagnostic>> {
        match expr {
            Expression::Parenthesis(inner) => self.check(inner.inner()),
            Expression::UnaryOp(unary) => match unary.operator.value() {
                UnaryOperator::Neg => self.check_operand(&unary.expr, OperandType::Number),
                UnaryOperator::Not => self.check_operand(&unary.expr, OperandType::Bool),
            },
            Expression::BinaryOp(binary) => match binary.operator.value() {
                BinaryOperator::Eq | BinaryOperator::NotEq => {
                    self.check(&binary.lhs_expr)?;
                    self.check(&binary.rhs_expr)
                }
                // The right operand is not always evaluated.
                BinaryOperator::And | BinaryOperator::Or => {
                    self.check_operand(&binary.lhs_expr, OperandType::Bool)
                }
                _ => {
                    self.check_operand(&binary.lhs_expr, OperandType::Number)?;
                    self.check_operand(&binary.rhs_expr, OperandType::Number)
                }
            },
            Expression::Conditional(conditional) => {
                self.check_operand(&conditional.cond_expr, OperandType::Bool)
            }
            _ => Ok(()),
        }
    }

    fn check_operand(
        &self,
        operand: &Expression,
        expected: OperandType,
    ) -> Result<(), Box<Diagnostic>> {
        self.check(operand)?;

        let Some(reason) = self.conversion_error(operand, expected) else { return Ok(()) };
        let span = self.source.span_in_document(operand.span().map(Span::from));
        Err(invalid_schema::not_a_condition(span, Some(&reason)).into())
    }

    /// Returns why `operand` can never have the `expected` type, if it is `self` or a constant.
    fn conversion_error(&self, operand: &Expression, expected: OperandType) -> Option<String> {
        match operand {
            Expression::Parenthesis(inner) => self.conversion_error(inner.inner(), expected),
            Expression::Variable(name) if name.as_str() == "self" => {
                self.conversion_error_of_self(expected)
            }
            _ => self.conversion_error_of_constant(operand, expected),
        }
    }

    fn conversion_error_of_self(&self, expected: OperandType) -> Option<String> {
        let may_be_convertible = match self.self_type {
            SchemaType::Any | SchemaType::String => true,
            SchemaType::Number => expected == OperandType::Number,
            SchemaType::Bool => expected == OperandType::Bool,
            _ => false,
        };
        if may_be_convertible {
            return None;
        }

        let expected_noun = match expected {
            OperandType::Number => "a number",
            OperandType::Bool => "a boolean",
        };
        Some(format!("expected {expected_noun}, but `self` is {}", self.self_type.noun()))
    }

    fn conversion_error_of_constant(
        &self,
        operand: &Expression,
        expected: OperandType,
    ) -> Option<String> {
        if !ConditionNames::of(operand).is_empty() {
            return None;
        }

        let Constant::Known(value) = evaluate_with(operand, &self.source.text, &[]) else {
            return None;
        };
        match expected {
            OperandType::Number => value.into_number().err(),
            OperandType::Bool => value.into_bool().err(),
        }
    }
}

/// Names that a condition uses.
#[derive(Default)]
struct ConditionNames {
    /// The variables other than `self`.
    variables: Vec<NameInCondition>,
    functions: Vec<NameInCondition>,
    /// The variables that any `for` expression in the condition defines.
    loop_variables: Vec<String>,
    uses_self: bool,
}

struct NameInCondition {
    name: String,
    /// Span of the variable or the call, relative to the condition.
    span: Option<Span>,
}

impl ConditionNames {
    fn of(expr: &Expression) -> Self {
        let mut names = Self::default();
        visit_parts(expr, &mut |part, _| names.add(part));
        names
    }

    fn add(&mut self, part: &Expression) {
        let span = part.span().map(Span::from);
        match part {
            Expression::Variable(name) if name.as_str() == "self" => self.uses_self = true,
            Expression::Variable(name) => {
                self.variables.push(NameInCondition { name: name.as_str().to_owned(), span });
            }
            Expression::FuncCall(call) => {
                self.functions.push(NameInCondition { name: qualified_function_name(call), span });
            }
            Expression::ForExpr(for_expr) => {
                let variables = for_expr.intro.key_var.iter().chain([&for_expr.intro.value_var]);
                self.loop_variables.extend(variables.map(|name| name.as_str().to_owned()));
            }
            _ => {}
        }
    }

    /// Checks whether the expression uses neither variables nor functions.
    fn is_empty(&self) -> bool {
        !self.uses_self && self.variables.is_empty() && self.functions.is_empty()
    }

    fn first_unknown_variable(&self) -> Option<&NameInCondition> {
        self.variables.iter().find(|variable| !self.loop_variables.contains(&variable.name))
    }

    /// Returns the first function whose result `rf` cannot compute.
    fn first_unsupported_function(&self) -> Option<&NameInCondition> {
        self.functions.iter().find(|function| {
            !STANDARD_FUNCTIONS.get(&function.name).is_some_and(FunctionSignature::is_evaluated)
        })
    }
}
