//! State of the inference of one value, and inference of literals and objects.

use super::StepBudget;
use super::convert::{Key, convert};
use super::marks::Marks;
use super::scope::{Certainty, Problem, Scope};
use super::unify::common;
use super::value::{Collection, Field, Type};
use crate::diagnostic::Diagnostic;
use crate::eval::number_literal;
use crate::messages::{invalid_index, wrong_type};
use crate::span::Span;
use hcl_edit::expr::{Expression, Object, ObjectKey, TraversalOperator};
use std::fmt::Display;
use std::rc::Rc;

/// Work for one value after which loops are no longer evaluated element by element: the total size
/// of the types of the visited expressions.
const FUEL: usize = 50_000;

/// Function that converts a span in the parsed text to one in the file.
pub(crate) type Place<'a> = &'a dyn Fn(Span) -> Span;

/// Whether a part of an expression is evaluated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reach {
    Always,
    /// For some inputs.
    Sometimes,
    /// Never, or a failure is intended.
    Guarded,
}

impl Reach {
    /// Returns the reach of code that is evaluated if `condition` has the value `when`.
    pub(super) fn under(condition: &Type, when: bool) -> Self {
        match condition.as_bool() {
            Some(value) if value != when => Self::Guarded,
            Some(_) if !condition.marks().has(Marks::DEFERRED) => Self::Always,
            None if condition.marks().has(Marks::GUARD) => Self::Guarded,
            _ => Self::Sometimes,
        }
    }
}

pub(super) struct Inference<'a> {
    pub(super) scope: &'a mut dyn Scope,
    /// Text from which the expression was parsed.
    pub(super) text: &'a str,
    pub(super) place: Place<'a>,
    /// Variables of the enclosing loops.
    pub(super) bound: Vec<(&'a str, Type)>,
    pub(super) problems: Vec<Problem>,
    /// Number of visited expressions that are not constant, and can therefore fail unnoticed.
    pub(super) unknowns: usize,
    pub(super) fuel: usize,
    pub(super) budget: Option<Rc<StepBudget>>,
    /// See [`Scope::is_planning`].
    pub(super) is_planning: bool,
}

impl<'a> Inference<'a> {
    pub(super) fn new(scope: &'a mut dyn Scope, text: &'a str, place: Place<'a>) -> Self {
        let budget = scope.budget();
        let is_planning = scope.is_planning();
        Self {
            scope,
            text,
            place,
            bound: Vec::new(),
            problems: Vec::new(),
            unknowns: 0,
            fuel: FUEL,
            budget,
            is_planning,
        }
    }

    /// Removes the marks that do not apply to what is known of a value.
    pub(super) fn settle(&self, value: Type) -> Type {
        let outdated = Marks::LATE.when(value.is_constant())
            | Marks::DEFERRED.when(self.is_planning && (value.is_present() || value.is_null()));
        value.unmarked(outdated)
    }

    /// Pays for a value. Returns it, or an unknown one if it exceeds a limit.
    pub(super) fn pay(&mut self, value: Type) -> Type {
        self.fuel = self.fuel.saturating_sub(value.weight());
        let Some(budget) = &self.budget else { return value.bounded() };
        budget.spend_on_value(&value);
        if !budget.is_exhausted() {
            return value.bounded();
        }
        self.fuel = 0;
        // As a condition, the real value may show that a failure is intended.
        Type::UNKNOWN.marked(Marks::GUARD)
    }

    pub(super) fn span(&self, node: &impl hcl_edit::Span) -> Span {
        (self.place)(node.span().map(Span::from).unwrap_or_default())
    }

    /// Records that an expression fails, and returns its type.
    pub(super) fn fail(&mut self, certainty: Certainty, diagnostic: Diagnostic) -> Type {
        self.problems.push(Problem { diagnostic, certainty, is_static: false });
        Type::UNKNOWN
    }

    /// Records a mistake that is never intended.
    pub(super) fn report(&mut self, certainty: Certainty, diagnostic: Diagnostic) {
        self.problems.push(Problem { diagnostic, certainty, is_static: true });
    }

    /// Adjusts the problems after the first `start` to the reach of the code that contains them.
    pub(super) fn limit(&mut self, start: usize, reach: Reach) {
        if reach != Reach::Always && self.problems.len() > start {
            let found = self.problems.split_off(start).into_iter();
            let kept = found.filter(|problem| problem.is_static || reach == Reach::Sometimes);
            self.problems
                .extend(kept.map(|problem| Problem { certainty: Certainty::Possible, ..problem }));
        }
    }

    /// Runs `visit` for code with the given reach.
    pub(super) fn within<T>(&mut self, reach: Reach, visit: impl FnOnce(&mut Self) -> T) -> T {
        let start = self.problems.len();
        let result = visit(self);
        self.limit(start, reach);
        result
    }

    /// Converts `value`, which must not be `null`, to `target`. `subject` names it in a message.
    /// `unknown` is the certainty of a mismatch if only the type of the value is known.
    pub(super) fn require(
        &mut self,
        (value, span): (&Type, Span),
        target: &Type,
        subject: &dyn Display,
        unknown: Certainty,
    ) -> Type {
        let (reason, certainty) = match convert(value, target) {
            Ok(converted) if !value.is_null() => return converted,
            Ok(_) => (value.instead_of(target.noun()), Certainty::of(value)),
            Err(mut mismatches) => {
                let mismatch = mismatches.swap_remove(0);
                let certainty = match mismatch.is_certain {
                    true if value.is_present() => Certainty::Always,
                    true => unknown,
                    false => Certainty::Possible,
                };
                match &mismatch.path[..] {
                    [] => (mismatch.reason, certainty),
                    _ if value.all_marks().has(Marks::HIDDEN) => (mismatch.reason, certainty),
                    path => (format!("{} at `{}`", mismatch.reason, Key::written(path)), certainty),
                }
            }
        };
        self.fail(certainty, wrong_type::in_expression(span, subject, &reason))
    }

    /// Infers the type of `expr`, and converts it like [`Self::require`].
    pub(super) fn converted(
        &mut self,
        expr: &'a Expression,
        target: &Type,
        subject: &dyn Display,
        unknown: Certainty,
    ) -> Type {
        let value = self.expression(expr);
        self.require((&value, self.span(expr)), target, subject, unknown)
    }

    pub(super) fn expression(&mut self, expr: &'a Expression) -> Type {
        let span = self.span(expr);
        let of = match expr {
            Expression::Null(_) => Type::NULL,
            Expression::Bool(value) => Type::bool(*value.value()),
            // The number in the tree can be less precise than the one in the source.
            Expression::Number(_) => hcl_edit::Span::span(expr)
                .and_then(|range| number_literal(self.text.get(range)?))
                .map_or(Type::NUMBER, Type::number),
            Expression::String(text) => Type::string(text.as_str()),
            Expression::Array(items) => Type::tuple(items.iter().map(|item| self.expression(item))),
            Expression::Object(object) => self.object(object),
            Expression::StringTemplate(template) => self.quoted(template),
            Expression::HeredocTemplate(heredoc) => self.heredoc(heredoc),
            Expression::Parenthesis(inner) => self.expression(inner.inner()),
            Expression::Variable(name) => self.reference(name.as_str(), span, &[]),
            Expression::Conditional(conditional) => self.conditional(conditional),
            Expression::FuncCall(call) => self.call(call, span),
            Expression::Traversal(traversal) => self.traversal(traversal),
            Expression::UnaryOp(operation) => self.unary(operation),
            Expression::BinaryOp(operation) => self.binary(operation),
            Expression::ForExpr(expr) => self.for_expression(expr),
        };
        let of = self.pay(self.settle(of));
        self.unknowns += usize::from(!of.is_constant());
        self.scope.observe(span, &of);
        of
    }

    fn object(&mut self, object: &'a Object) -> Type {
        let mut fields = Vec::with_capacity(object.len());
        let mut marks = Marks::NONE;
        let mut has_names = true;
        for (key, value) in object {
            let computed;
            let name = match key {
                ObjectKey::Ident(name) => name.as_str(),
                ObjectKey::Expression(Expression::Null(_)) => "null",
                ObjectKey::Expression(expr) => {
                    computed = self.key(expr);
                    marks = marks | computed.marks();
                    has_names &= computed.is_constant();
                    computed.as_str().unwrap_or_default()
                }
            };
            fields.push(Field::new(name, self.expression(value.expr())));
        }
        if has_names {
            return Type::object(fields).marked(marks);
        }
        Type::collection(Collection::Mapping, common(fields.iter().map(|field| &field.of)))
            .marked(marks & Marks::LATE)
    }

    fn key(&mut self, expr: &'a Expression) -> Type {
        let key = self.converted(expr, &Type::STRING, &"an object key", Certainty::Always);
        if let Expression::Traversal(path) = expr
            && path.expr.is_variable()
            && path
                .operators
                .iter()
                .all(|step| matches!(step.value(), TraversalOperator::GetAttr(_)))
        {
            self.report(Certainty::Always, invalid_index::ambiguous_key(self.span(expr)));
            return Type::UNKNOWN;
        }
        key
    }
}
