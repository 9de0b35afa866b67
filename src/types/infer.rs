//! State of the inference of one value, and inference of literals and objects.

use super::StepBudget;
use super::causes::{AnswerSettings, OperandCause};
use super::convert::{PathKey, convert};
use super::marks::Marks;
use super::scope::{Certainty, InferenceScope, TypeProblem};
use super::unify::common;
use super::value::{CollectionKind, ObjectField, Type};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::eval::number_literal;
use crate::messages::{invalid_index, wrong_type};
use crate::span::Span;
use hcl_edit::expr::{Expression, Object, ObjectKey, TraversalOperator};
use std::fmt::Display;
use std::rc::Rc;

/// Limit on the work for a value without a budget, as the total [weight](Type::weight) of the visited expressions.
/// Once this fuel is used up, loops are no longer evaluated element by element.
const MAX_FUEL: usize = 50_000;

/// Number of parts of a referenced value that cost one step, since its user may visit them. Building a part costs two.
const SHARING_DISCOUNT: usize = 16;

/// Function that converts a span in the parsed text to a span in the file.
pub(crate) type SpanMapper<'a> = &'a dyn Fn(Span) -> Span;

/// How an expression gets its value, which decides the cost of the value.
#[derive(Clone, Copy)]
pub(super) enum ValueCost {
    /// The expression builds the value.
    Built,
    /// The expression refers to an existing value, and shares its parts.
    Shared,
}

/// Whether a part of an expression is evaluated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reachability {
    Always,
    /// For some inputs.
    Sometimes,
    /// If the unknown result of a test such as `can(…)` allows it. The test may exist to prevent a failure.
    AfterTest,
    /// Never, or only inside of `try` or `can`, where a failure is intended.
    Guarded,
}

impl Reachability {
    /// Returns the reach of code that is evaluated if `condition` is true.
    pub(super) fn if_true(condition: &Type) -> Self {
        Self::if_equal(condition, true)
    }

    /// Returns the reach of code that is evaluated if `condition` is false.
    pub(super) fn if_false(condition: &Type) -> Self {
        Self::if_equal(condition, false)
    }

    fn if_equal(condition: &Type, expected: bool) -> Self {
        match condition.as_bool() {
            Some(value) if value != expected => Self::Guarded,
            // A known condition that is deferred counts as unknown, since the tool does not know it without inputs.
            Some(_) if !condition.marks().has(Marks::DEFERRED) => Self::Always,
            None if condition.marks().has(Marks::GUARD) => Self::AfterTest,
            _ => Self::Sometimes,
        }
    }
}

/// State of the inference of one value. Its methods are in one file for each kind of expression.
pub(super) struct Inference<'a> {
    pub(super) scope: &'a mut dyn InferenceScope,
    /// Text from which the expression was parsed.
    pub(super) text: &'a str,
    pub(super) span_in_file: SpanMapper<'a>,
    /// Variables of the enclosing loops.
    pub(super) loop_variables: Vec<(&'a str, Type)>,
    pub(super) problems: Vec<TypeProblem>,
    /// The spans of the arguments that are collections in place of primitive values. They fail for every input,
    /// so no test can prevent that.
    pub(super) misplaced_collections: Vec<Span>,
    /// Number of visited expressions that are not constant, and can therefore fail unnoticed.
    pub(super) non_constant_count: usize,
    /// Work that is left for this value; see [`MAX_FUEL`].
    pub(super) fuel: usize,
    /// Work that is left for the whole unit.
    pub(super) budget: Option<Rc<StepBudget>>,
    /// See [`InferenceScope::is_planning`].
    pub(super) is_planning: bool,
    /// See [`InferenceScope::answering`].
    pub(super) answering: Option<AnswerSettings>,
    /// The causes in the operands of the expressions that are being inferred.
    pub(super) operand_causes: Vec<OperandCause>,
}

impl<'a> Inference<'a> {
    pub(super) fn new(
        scope: &'a mut dyn InferenceScope,
        text: &'a str,
        span_in_file: SpanMapper<'a>,
    ) -> Self {
        let budget = scope.budget();
        let is_planning = scope.is_planning();
        Self {
            answering: scope.answering(),
            operand_causes: Vec::new(),
            scope,
            text,
            span_in_file,
            loop_variables: Vec::new(),
            problems: Vec::new(),
            misplaced_collections: Vec::new(),
            non_constant_count: 0,
            fuel: if budget.is_some() { usize::MAX } else { MAX_FUEL },
            budget,
            is_planning,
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

    /// Removes the marks that a known value no longer needs: a constant is not late, and in a plan
    /// a known value is not deferred.
    pub(super) fn drop_outdated_marks(&self, value: Type) -> Type {
        let is_known_in_plan = self.is_planning && (value.is_present() || value.is_null());
        let outdated =
            Marks::LATE.when(value.is_constant()) | Marks::DEFERRED.when(is_known_in_plan);
        value.unmarked(outdated)
    }

    /// Deducts the size of a value from the fuel and the budget. Returns the value, or the unknown
    /// type if it exceeds a limit.
    pub(super) fn charge(&mut self, value: Type, cost: ValueCost) -> Type {
        let weight = if value.exceeds_limits() { Type::MAX_WEIGHT } else { value.weight() };
        let steps = match cost {
            ValueCost::Built => 2 * weight,
            ValueCost::Shared => weight.div_ceil(SHARING_DISCOUNT),
        };

        self.fuel = self.fuel.saturating_sub(steps);
        if let Some(budget) = &self.budget {
            budget.spend_on_expression(steps);
        }

        let is_exhausted = self.budget.as_ref().is_some_and(|budget| budget.is_exhausted());
        if !is_exhausted && !value.exceeds_limits() {
            return value;
        }

        // The real value may be a condition that prevents a failure, so the unknown value counts as a guard.
        let unknown = Type::UNKNOWN.marked(Marks::GUARD);
        if is_exhausted {
            self.fuel = 0;
            return self.explain(unknown, &|| {
                "the values need more steps than their budget has".to_owned()
            });
        }

        self.scope.record_omission(UncheckedValues::TooLarge);
        self.explain(unknown, &|| UncheckedValues::TooLarge.to_string())
    }

    /// Returns the span of a node in the file.
    pub(super) fn span(&self, node: &impl hcl_edit::Span) -> Span {
        (self.span_in_file)(node.span().map(Span::from).unwrap_or_default())
    }

    /// Records that an expression fails, and returns the unknown type as its result.
    pub(super) fn fail(&mut self, certainty: Certainty, diagnostic: Diagnostic) -> Type {
        self.problems.push(TypeProblem::failure(certainty, diagnostic));
        Type::UNKNOWN
    }

    /// Records a mistake that is reported even where failures are intended, such as in `try`.
    pub(super) fn report(&mut self, certainty: Certainty, diagnostic: Diagnostic) {
        self.problems.push(TypeProblem { certainty, ..TypeProblem::mistake(diagnostic) });
    }

    /// Downgrades the problems from index `start` on, unless their code is always evaluated. They
    /// become [`Certainty::Possible`]. Guarded code only keeps problems with [`TypeProblem::is_reported_in_try`].
    pub(super) fn downgrade_problems(&mut self, start: usize, reach: Reachability) {
        if reach == Reachability::Always || self.problems.len() <= start {
            return;
        }

        for problem in self.problems.split_off(start) {
            let is_kept = match reach {
                Reachability::Always | Reachability::Sometimes => true,
                Reachability::AfterTest => {
                    self.misplaced_collections.contains(&problem.diagnostic.span)
                }
                Reachability::Guarded => false,
            };
            if is_kept || problem.is_reported_in_try {
                self.problems.push(TypeProblem { certainty: Certainty::Possible, ..problem });
            }
        }
    }

    /// Runs `visit`, and downgrades the problems that it finds according to `reach`.
    pub(super) fn with_reach<T>(
        &mut self,
        reach: Reachability,
        visit: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let start = self.problems.len();
        let result = visit(self);
        self.downgrade_problems(start, reach);
        result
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
        let reason = if mismatch.path.is_empty() || value.all_marks().has(Marks::HIDDEN) {
            mismatch.reason
        } else {
            format!("{} at `{}`", mismatch.reason, PathKey::format_path(&mismatch.path))
        };
        self.fail(certainty, wrong_type::mismatch_in_expression(span, subject, &reason))
    }

    /// Infers the type of `expr`, and converts it like [`Self::require`].
    pub(super) fn infer_and_convert(
        &mut self,
        expr: &'a Expression,
        target: &Type,
        subject: &dyn Display,
        certainty_if_unknown: Certainty,
    ) -> Type {
        let value = self.infer_expression(expr);
        self.require(&value, self.span(expr), target, subject, certainty_if_unknown)
    }

    /// Reads a number literal from the source, since the number in the tree can be less precise.
    fn infer_number(&self, expr: &Expression) -> Type {
        let source = hcl_edit::Span::span(expr).and_then(|range| self.text.get(range));
        match source.and_then(number_literal) {
            Some(number) => Type::number(number),
            None => Type::NUMBER,
        }
    }

    /// Infers an object literal. If a key is not constant, the result is a mapping.
    fn infer_object(&mut self, object: &'a Object) -> Type {
        let mut fields = Vec::with_capacity(object.len());
        let mut marks = Marks::NONE;
        let mut are_keys_known = true;

        for (key, value) in object {
            let computed;
            let name = match key {
                ObjectKey::Ident(name) => name.as_str(),
                // The parser reads the name in `{ null = 1 }` as a literal.
                ObjectKey::Expression(Expression::Null(_)) => "null",
                ObjectKey::Expression(expr) => {
                    computed = self.infer_computed_key(expr);
                    marks = marks | computed.marks();
                    are_keys_known &= computed.is_constant();
                    computed.as_str().unwrap_or_default()
                }
            };
            fields.push(ObjectField::new(name, self.infer_expression(value.expr())));
        }

        if are_keys_known {
            return Type::object(fields).marked(marks);
        }

        let element_type = common(fields.iter().map(|field| &field.value));
        Type::collection(CollectionKind::Mapping, element_type).marked(marks & Marks::LATE)
    }

    /// Infers a key that is an expression. Reports `{ var.name = 1 }`, which HCL rejects as ambiguous.
    fn infer_computed_key(&mut self, expr: &'a Expression) -> Type {
        let key = self.infer_and_convert(expr, &Type::STRING, &"an object key", Certainty::Always);
        if is_dotted_name(expr) {
            self.report(Certainty::Always, invalid_index::ambiguous_key(self.span(expr)));
            return Type::UNKNOWN;
        }
        key
    }
}

/// Checks whether `expr` is a name with attributes and without parentheses, such as `var.name`.
fn is_dotted_name(expr: &Expression) -> bool {
    let Expression::Traversal(path) = expr else { return false };
    path.expr.is_variable()
        && path.operators.iter().all(|step| matches!(step.value(), TraversalOperator::GetAttr(_)))
}
