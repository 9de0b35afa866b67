//! The state of the inference of one value, and the steps that all kinds of expressions share.
//!
//! [`Inference::infer_expression`] visits `"${var.name}-${1 + 2}"` from the inside to the outside. It computes the
//! [`Type`] of each expression, charges the [work] for that type, and shows the type to the scope.
//! What is wrong on the way is collected as [problems].

mod conditional;
pub(super) mod false_elements;
mod helps;
mod index;
mod iteration;
mod literals;
mod loops;
pub(crate) mod operators;
pub(crate) mod problems;
mod splat;
mod template;
mod traversal;
pub(crate) mod work;

use super::causes::{AnswerSettings, OperandCause};
use super::convert::{PathKey, convert};
use super::scope::{Certainty, InferenceScope, TypeProblem};
use super::value::Type;
use super::value::marks::Marks;
use crate::messages::wrong_type;
use crate::span::Span;
use hcl_edit::expr::Expression;
use helps::SkippedElement;
use std::fmt::Display;
use work::{ValueCost, WorkAllowance};

/// Function that converts a span in the parsed text to a span in the file.
pub(crate) type SpanMapper<'a> = &'a dyn Fn(Span) -> Span;

/// State of the inference of one value. Its methods are in one file for each kind of expression.
pub(super) struct Inference<'a> {
    pub(super) scope: &'a mut dyn InferenceScope,
    /// Text from which the expression was parsed.
    pub(super) text: &'a str,
    pub(super) span_in_file: SpanMapper<'a>,

    /// Whether the tool has all inputs; see [`InferenceScope::is_planning`].
    pub(super) is_planning: bool,
    /// The settings for a user who asks for the value; see [`InferenceScope::answering`].
    pub(super) answering: Option<AnswerSettings>,

    /// Variables of the enclosing loops, with the innermost last.
    pub(super) loop_variables: Vec<(&'a str, Type)>,
    pub(super) work: WorkAllowance,

    pub(super) problems: Vec<TypeProblem>,
    /// The spans of the arguments that are collections in place of primitive values, as in `lower(["a"])`. They
    /// fail for every input, so no test can prevent that.
    pub(super) misplaced_collections: Vec<Span>,
    /// The references that take a name for a key of a map whose elements have an attribute of that name.
    pub(super) skipped_elements: Vec<SkippedElement<'a>>,
    /// Number of visited expressions that are not constant, and can therefore fail unnoticed.
    pub(super) non_constant_count: usize,
    /// Whether the expression is in `try` or `can`, whose failures are common and need no help.
    pub(super) is_guarded: bool,
    /// The causes in the operands of the expressions that are being inferred.
    pub(super) operand_causes: Vec<OperandCause>,
}

impl<'a> Inference<'a> {
    pub(super) fn new(
        scope: &'a mut dyn InferenceScope,
        text: &'a str,
        span_in_file: SpanMapper<'a>,
    ) -> Self {
        Self {
            work: WorkAllowance::new(scope.budget()),
            is_planning: scope.is_planning(),
            answering: scope.answering(),
            scope,
            text,
            span_in_file,
            loop_variables: Vec::new(),
            problems: Vec::new(),
            misplaced_collections: Vec::new(),
            skipped_elements: Vec::new(),
            non_constant_count: 0,
            is_guarded: false,
            operand_causes: Vec::new(),
        }
    }

    /// Infers the type of an expression, and passes it to [`InferenceScope::observe`].
    pub(super) fn infer_expression(&mut self, expr: &'a Expression) -> Type {
        let span = self.span(expr);
        let start = self.start_trace();

        let value = match expr {
            Expression::Null(_) => Type::NULL,
            Expression::Bool(value) => Type::bool(*value.value()),
            Expression::Number(_) => self.infer_number(expr),
            Expression::String(text) => Type::string(text.as_str()),
            Expression::Array(items) => {
                Type::tuple(items.iter().map(|item| self.infer_expression(item)))
            }
            Expression::Object(object) => self.infer_object(object),
            Expression::StringTemplate(template) => self.infer_quoted_template(template),
            Expression::HeredocTemplate(heredoc) => self.infer_heredoc(heredoc),
            Expression::Parenthesis(inner) => self.infer_expression(inner.inner()),
            Expression::Variable(name) => self.infer_reference(name.as_str(), span, &[]),
            Expression::Conditional(conditional) => self.infer_conditional(conditional),
            Expression::FuncCall(call) => self.infer_call(call, span),
            Expression::Traversal(traversal) => self.infer_traversal(traversal),
            Expression::UnaryOp(operation) => self.infer_unary(operation),
            Expression::BinaryOp(operation) => self.infer_binary(operation),
            Expression::ForExpr(expr) => self.infer_for_expression(expr),
        };

        let is_reference = expr.is_variable() || expr.is_traversal();
        let cost = if is_reference { ValueCost::Shared } else { ValueCost::Built };
        let value = self.charge(self.drop_outdated_marks(value), cost);
        let value = self.trace(value, start, expr.as_func_call());

        if !value.is_constant() {
            self.non_constant_count += 1;
        }
        self.scope.observe(span, &value);
        value
    }

    /// Removes the marks that a known value no longer needs. A constant does not have to wait for the apply
    /// ([`Marks::LATE`]), and in a plan, a known value does not have to wait for inputs ([`Marks::DEFERRED`]).
    pub(super) fn drop_outdated_marks(&self, value: Type) -> Type {
        let is_known_in_plan = self.is_planning && (value.is_present() || value.is_null());
        let outdated =
            Marks::LATE.when(value.is_constant()) | Marks::DEFERRED.when(is_known_in_plan);
        value.unmarked(outdated)
    }

    /// Returns the span of a node in the file.
    pub(super) fn span(&self, node: &impl hcl_edit::Span) -> Span {
        (self.span_in_file)(node.span().map_or_default(Span::from))
    }

    /// Converts `value`, which must not be `null`, to `target`. `subject` names it in a message.
    /// `certainty_if_unknown` applies to a mismatch if only the type of the value is known.
    pub(super) fn require(
        &mut self,
        value: &Type,
        span: Span,
        target: &Type,
        subject: &dyn Display,
        certainty_if_unknown: Certainty,
    ) -> Type {
        let mismatch = match convert(value, target) {
            Ok(converted) if !value.is_null() => return converted,
            Ok(_) => {
                let reason = value.instead_of(target.noun());
                let diagnostic = wrong_type::mismatch_in_expression(span, subject, &reason);
                return self.fail(Certainty::of(value), diagnostic);
            }
            Err(mut mismatches) => mismatches.swap_remove(0),
        };

        // The mismatch of a deferred value is never certain, since the tool does not know its type yet.
        let certainty = if !mismatch.is_certain {
            Certainty::Possible
        } else if value.is_present() {
            Certainty::Always
        } else {
            certainty_if_unknown
        };

        // The path would show the keys of a hidden value.
        let reason = if mismatch.path.is_empty() || value.all_marks().intersects(Marks::HIDDEN) {
            mismatch.reason
        } else {
            format!("{} at `{}`", mismatch.reason, PathKey::format_path(&mismatch.path))
        };
        self.fail(certainty, wrong_type::mismatch_in_expression(span, subject, &reason))
    }

    /// Infers the type of `expr`, and converts it like [`Self::require`]. `operation` selects the
    /// [remedies](super::remedies) for a mismatch.
    pub(super) fn infer_and_convert(
        &mut self,
        expr: &'a Expression,
        target: &Type,
        operation: &str,
        subject: &dyn Display,
        certainty_if_unknown: Certainty,
    ) -> Type {
        let value = self.infer_expression(expr);

        let start = self.problems.len();
        let converted =
            self.require(&value, self.span(expr), target, subject, certainty_if_unknown);
        self.add_remedy(start, operation, &[(expr, &value)]);
        converted
    }
}
