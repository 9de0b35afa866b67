//! Inference of conditionals: `condition ? a : b`.

use super::alternatives::any_of;
use super::convert::convert;
use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::scope::Certainty;
use super::unify::{is_same, unify};
use super::value::{Collection, Shape, Type};
use crate::messages::wrong_type;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::unwrapped;
use hcl_edit::Decorated;
use hcl_edit::expr::{Conditional, Expression, TraversalOperator};
use hcl_edit::template::Element;

impl<'a> Inference<'a> {
    /// Infers the condition of a conditional, an `if` directive or a `for` expression.
    pub(super) fn infer_condition(&mut self, expr: &'a Expression) -> Type {
        self.infer_and_convert(expr, &Type::BOOL, &"the condition", Certainty::Evaluated)
    }

    /// Like [`Self::infer_condition`], but lets the scope [choose](super::Scope::choose) an unknown value.
    pub(super) fn infer_or_choose_condition(&mut self, expr: &'a Expression) -> Type {
        let condition = self.infer_condition(expr);
        if let Some(decided) = self.scope.witness().filter(|_| !condition.is_constant())
            && let Some((_, holds)) =
                decided.iter().find(|(other, _)| *other == Fingerprint::of(expr))
        {
            return Type::bool(*holds);
        }
        if condition.as_bool().is_none()
            && let Some(choice) = self.scope.choose(2)
        {
            return Type::bool(choice == 0);
        }
        condition
    }

    pub(super) fn infer_conditional(&mut self, expr: &'a Conditional) -> Type {
        let condition = self.infer_or_choose_condition(&expr.cond_expr);
        let yes = self.infer_branch(&expr.true_expr, &condition, true);
        let no = self.infer_branch(&expr.false_expr, &condition, false);
        let (yes, no) = match (yes, no) {
            (Some(yes), Some(no)) => (yes, no),
            // One branch fails but is not taken, so the result is the other branch.
            (yes, no) => {
                let marks =
                    self.marks_in_release(condition.marks(), &condition, [&Type::UNKNOWN; 2]);
                let failed = if yes.is_none() { &expr.true_expr } else { &expr.false_expr };
                let taken = yes.or(no).unwrap_or(Type::UNKNOWN);
                return beside_failed_branch(taken, failed).marked(marks);
            }
        };

        // HCL converts both branches to one type, whichever is taken.
        let unified = match (&yes, &no) {
            (null, other) | (other, null) if is_untyped_null(null) => Some(other.erased()),
            _ => unify(&[&yes, &no]),
        };
        let Some(unified) = unified else {
            let span = self.span(&expr.true_expr).to(self.span(&expr.false_expr));
            let branch_marks = yes.all_marks() | no.all_marks();
            let visible_types = (!branch_marks.has(Marks::HIDDEN)).then_some([&yes, &no]);
            let diagnostic = wrong_type::branches(span, visible_types);
            return self.fail(Certainty::of_marks(branch_marks), diagnostic);
        };

        self.result_of_branches(&condition, &yes, &no, unified)
    }

    /// Returns the result of a conditional whose branches have the `unified` type.
    fn result_of_branches(&self, condition: &Type, yes: &Type, no: &Type, unified: Type) -> Type {
        let taken = condition.as_bool().map(|value| if value { yes } else { no });

        // The result has the marks of both branches, except for `LATE`, which has its own rule.
        let is_late = is_late_result([yes, no], taken, Type::marks);
        let has_late_element = is_late_result([yes, no], taken, Type::all_marks);
        let deferred = (yes.all_marks() | no.all_marks()) & Marks::DEFERRED;
        let inherited = (yes.marks() | no.marks() | unified.marks()).without(Marks::LATE);
        let marks = condition.marks() | inherited | deferred | Marks::LATE.when(is_late);
        let marks = self.marks_in_release(marks, condition, [yes, no]);
        let unified = reset_late_marks(unified.unmarked(Marks::SENSITIVE), has_late_element);

        if let Some(taken) = taken {
            // A literal `null` has no type, so `true ? [1] : null` does not convert `[1]`.
            if !taken.is_null() && (is_untyped_null(yes) || is_untyped_null(no)) {
                return taken.clone().marked(marks);
            }
            // A string stays a string, whatever type the other branch has after an apply.
            if self.scope.is_after_apply() && taken.text().is_some() {
                return taken.clone().marked(marks);
            }
            return convert_taken_branch(taken, unified).with_guarantee_of(&[taken]).marked(marks);
        }

        // In a plan, two objects of the same type keep the values on which they agree.
        if self.is_planning && matches!(yes.shape(), Shape::Object(_)) && is_same(yes, no) {
            return any_of(&[yes, no], false).marked(marks);
        }

        // The unified type does not depend on the condition, so a deferred condition does not defer it.
        unified.with_guarantee_of(&[yes, no]).marked(marks.without(Marks::DEFERRED) | deferred)
    }

    /// Returns the `marks` of a conditional as the release in use has them. What it does not mark stays hidden.
    pub(super) fn marks_in_release(
        &self,
        marks: Marks,
        condition: &Type,
        [yes, no]: [&Type; 2],
    ) -> Marks {
        let of_result = match condition.as_bool() {
            Some(true) => yes.marks(),
            Some(false) => no.marks(),
            None => yes.marks() & no.marks(),
        };

        let depends_on_release = marks.without(of_result).has(Marks::SENSITIVE);
        if depends_on_release && !self.scope.marks_conditionals(condition.as_bool().is_some()) {
            return marks.without(Marks::SENSITIVE) | Marks::HIDDEN;
        }
        marks
    }

    /// Infers the branch that is taken if `condition` has the value `when`. Returns `None` if it is
    /// not taken and fails: the tool then does not convert the other branch to its type.
    fn infer_branch(&mut self, expr: &'a Expression, condition: &Type, when: bool) -> Option<Type> {
        let start = self.problems.len();
        let checkpoint = self.checkpoint();
        let value = self.infer_expression(expr).without_alternatives();
        if condition.as_bool() == Some(!when) {
            self.mark_as_not_taken(checkpoint);
        }

        let is_ignored = self.is_planning
            && condition.as_bool() == Some(!when)
            && value.is_unknown()
            && self.problems[start..].iter().any(|problem| problem.certainty == Certainty::Always);

        let reach = match Reach::under(condition, when) {
            Reach::Sometimes if self.problems.len() > start && is_assertion(expr) => Reach::Guarded,
            reach => reach,
        };
        self.downgrade_problems(start, reach);

        if is_ignored { None } else { Some(value) }
    }
}

/// Converts the branch that is taken to the `unified` type of both branches. If the converted value
/// cannot be known, returns that type with [`Marks::GUARD`].
fn convert_taken_branch(taken: &Type, unified: Type) -> Type {
    // If a part of the target type is unknown, only `null` and empty values have a known conversion.
    if unified.is_open() && !taken.is_null() && taken.length() != Some(0) {
        return unified.marked(Marks::GUARD);
    }

    // An empty value stays empty, but an unknown type can change its kind.
    let is_kind_known = !unified.is_open() || unified.kind().is_some_and(Collection::is_exact);
    match convert(taken, &unified) {
        Ok(converted) if is_kind_known => converted,
        _ => unified.marked(Marks::GUARD),
    }
}

/// Removes [`Marks::LATE`] from the unified type of the branches. The primitive elements of a
/// sequence get it if `has_late_element` is set.
fn reset_late_marks(unified: Type, has_late_element: bool) -> Type {
    match unified.kind() {
        Some(kind) if !kind.is_keyed() => {
            // An object with a late attribute is not late itself. Its attributes keep their marks.
            let element = unified.element().unmarked(Marks::LATE);
            let is_late = has_late_element && element.is_primitive();
            Type::collection(kind, element.marked(Marks::LATE.when(is_late)))
        }
        _ => unified.unmarked(Marks::LATE),
    }
}

/// Returns whether the result is [late](Marks::LATE), given a function for the `marks` of a branch.
/// If it is unknown which branch is `taken`, one must be late, and the other late or constant.
fn is_late_result(branches: [&Type; 2], taken: Option<&Type>, marks: fn(&Type) -> Marks) -> bool {
    let is_late = |branch: &Type| marks(branch).has(Marks::LATE);
    match taken {
        Some(taken) => is_late(taken),
        None => {
            branches.into_iter().any(is_late)
                && branches.into_iter().all(|branch| is_late(branch) || branch.is_constant())
        }
    }
}

const fn is_untyped_null(value: &Type) -> bool {
    value.is_null() && value.is_unknown()
}

/// Returns whether a branch fails on purpose to show an error message, as `tobool("no such zone")` does. A space
/// distinguishes such a message from a mistyped value or path, and there is nothing else to compute a result from.
pub(crate) fn is_assertion(expr: &Expression) -> bool {
    /// The functions that have no use for a sentence.
    const FAILING: [&str; 12] = [
        "element", "file", "index", "one", "lookup", "parseint", "regex", "tobool", "tolist",
        "tomap", "tonumber", "toset",
    ];

    let is_message = |operand: &Expression| match unwrapped(operand) {
        Expression::String(text) => text.trim().contains(' '),
        Expression::StringTemplate(template) => {
            template.iter().filter_map(Element::as_literal).any(|text| text.trim().contains(' '))
        }
        _ => false,
    };
    let is_filler = |operand: &Expression| match unwrapped(operand) {
        Expression::Array(items) => items.is_empty(),
        Expression::Object(items) => items.is_empty(),
        other => other.is_str() || other.is_number(),
    };

    let operands: Vec<&Expression> = match unwrapped(expr) {
        Expression::FuncCall(call) if FAILING.contains(&call.name.name.as_str()) => {
            call.args.iter().collect()
        }
        Expression::Traversal(traversal) => match traversal.operators.first().map(Decorated::value)
        {
            Some(TraversalOperator::Index(key)) => vec![&traversal.expr, key],
            _ => return false,
        },
        _ => return false,
    };
    operands.iter().any(|operand| is_message(operand))
        && operands.iter().all(|operand| is_message(operand) || is_filler(operand))
}

/// Returns the result of a conditional whose other branch has `failed`. Brackets and braces keep their length even if an
/// item fails, so with another length the result becomes a list or a map.
fn beside_failed_branch(taken: Type, failed: &Expression) -> Type {
    let (kind, length) = match (unwrapped(failed), taken.shape()) {
        (Expression::Array(items), Shape::Tuple(_)) => (Collection::List, items.len()),
        (Expression::Object(items), Shape::Object(_)) => (Collection::Map, items.len()),
        _ => return taken,
    };
    if taken.length().is_none_or(|own| own == 0 || own == length) {
        return taken;
    }
    convert(&taken, &Type::collection(kind, Type::UNKNOWN)).unwrap_or(taken)
}
