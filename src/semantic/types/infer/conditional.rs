//! Inference of conditionals: `condition ? a : b`.
//!
//! HCL converts both branches to one *unified* type, so a branch that is not taken still affects the result:
//!
//! ```hcl
//! a = true ? 1 : "b"   # "1"
//! b = var.on ? 1 : "b" # an unknown string
//! c = true ? 1 : ["b"] # fails, since no type fits both branches
//! ```
//!
//! The result also gets [`Marks`] from both branches. A value is *late* if it is only known after the apply, like
//! the `id` of a new resource. It is *deferred* if the tool needs all inputs to know its type.

use super::Inference;
use super::problems::Reachability;
use crate::messages::wrong_type;
use crate::semantic::types::assertion::is_assertion;
use crate::semantic::types::convert::convert;
use crate::semantic::types::scope::{Certainty, Witness};
use crate::semantic::types::unify::{is_same, unify};
use crate::semantic::types::value::alternatives::{MergedObjects, any_of};
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, Type, TypeShape};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{Conditional, Expression};

/// The values of both branches of a conditional or of an `if` directive.
#[derive(Clone, Copy)]
pub(super) struct BranchValues<'t> {
    pub(super) if_true: &'t Type,
    pub(super) if_false: &'t Type,
}

impl<'t> BranchValues<'t> {
    const fn both(self) -> [&'t Type; 2] {
        [self.if_true, self.if_false]
    }

    /// Returns the branch that `condition` selects, if the condition is known.
    fn taken(self, condition: &Type) -> Option<&'t Type> {
        let holds = condition.as_bool()?;
        Some(if holds { self.if_true } else { self.if_false })
    }

    /// Returns [`Marks::DEFERRED`] if any part of a branch is deferred.
    fn deferred_mark(self) -> Marks {
        (self.if_true.all_marks() | self.if_false.all_marks()) & Marks::DEFERRED
    }

    /// Returns the type to which HCL converts both branches, whichever is taken.
    fn unified_type(self) -> Option<Type> {
        if is_untyped_null(self.if_true) {
            return Some(self.if_false.erased());
        }
        if is_untyped_null(self.if_false) {
            return Some(self.if_true.erased());
        }
        unify(&self.both())
    }
}

/// The result of the inference of one branch.
struct InferredBranch {
    value: Type,
    /// Whether the branch fails but is not taken. The tool then does not convert the other branch to its type.
    is_ignored: bool,
}

impl<'a> Inference<'a> {
    pub(super) fn infer_conditional(&mut self, expr: &'a Conditional) -> Type {
        let condition = self.infer_or_choose_condition(&expr.cond_expr);
        let if_true = self.infer_branch(&expr.true_expr, Reachability::if_true(&condition));
        let if_false = self.infer_branch(&expr.false_expr, Reachability::if_false(&condition));

        if if_true.is_ignored {
            return self.result_of_only_branch(&condition, if_false.value, &expr.true_expr);
        }
        if if_false.is_ignored {
            return self.result_of_only_branch(&condition, if_true.value, &expr.false_expr);
        }

        let branches = BranchValues { if_true: &if_true.value, if_false: &if_false.value };
        match branches.unified_type() {
            Some(unified) => self.result_of_branches(&condition, branches, unified),
            None => self.fail_with_incompatible_branches(expr, branches),
        }
    }

    /// Infers the condition of a conditional, an `if` directive or a `for` expression.
    pub(super) fn infer_condition(&mut self, expr: &'a Expression) -> Type {
        self.infer_and_convert(expr, &Type::BOOL, "?", &"the condition", Certainty::Evaluated)
    }

    /// Like [`Self::infer_condition`], but lets the scope decide an unknown condition. A scope can
    /// [assume](crate::semantic::types::InferenceScope::witness) that `var.on` is true in order to check the code behind it, or
    /// [choose](crate::semantic::types::InferenceScope::choose) each branch in turn.
    pub(super) fn infer_or_choose_condition(&mut self, expr: &'a Expression) -> Type {
        let condition = self.infer_condition(expr);

        if !condition.is_constant()
            && let Some(holds) = self.assumed_value(expr)
        {
            return Type::bool(holds);
        }
        if condition.as_bool().is_none()
            && let Some(choice) = self.scope.choose(2)
        {
            // The first of the two branches is the one for `true`.
            return Type::bool(choice == 0);
        }
        condition
    }

    /// Returns the value that the scope assumes for a condition.
    fn assumed_value(&self, condition: &Expression) -> Option<bool> {
        let Witness::Assumptions(assumptions) = self.scope.witness() else { return None };
        let (_, holds) =
            assumptions.iter().find(|(assumed, _)| *assumed == Fingerprint::of(condition))?;
        Some(*holds)
    }

    /// Infers a branch, and downgrades its problems according to `reach`.
    fn infer_branch(&mut self, expr: &'a Expression, reach: Reachability) -> InferredBranch {
        let start = self.problems.len();
        let trace_start = self.start_trace();
        let value = self.infer_expression(expr).without_alternatives();

        let is_never_taken = reach == Reachability::Guarded;
        if is_never_taken {
            self.mark_as_not_taken(trace_start);
        }

        let problems = &self.problems[start..];
        let is_ignored = is_never_taken
            && if self.is_planning {
                value.is_unknown()
                    && problems.iter().any(|problem| problem.certainty == Certainty::Always)
            } else {
                // `local.on ? module.db[0].password : null` isn't sensitive if the module is off as well.
                value.all_marks().intersects(Marks::SENSITIVE) && self.scope.may_lack_instance(expr)
            };

        // A branch that is written to fail serves as an assertion about the inputs.
        let fails_on_purpose = reach == Reachability::Sometimes
            && !problems.is_empty()
            && is_assertion(expr, &|name| self.scope.local_definition(name));
        self.downgrade_problems(
            start,
            if fails_on_purpose { Reachability::Guarded } else { reach },
        );

        InferredBranch { value, is_ignored }
    }

    /// Returns the result of a conditional whose other branch has `failed` and is ignored.
    fn result_of_only_branch(&self, condition: &Type, taken: Type, failed: &Expression) -> Type {
        // `taken` keeps its own marks, so only the marks of the condition are added.
        let unmarked = BranchValues { if_true: &Type::UNKNOWN, if_false: &Type::UNKNOWN };
        let marks = self.marks_in_release(condition.marks(), condition, unmarked);
        convert_beside_failed_branch(taken, failed).marked(marks)
    }

    fn fail_with_incompatible_branches(
        &mut self,
        expr: &Conditional,
        branches: BranchValues<'_>,
    ) -> Type {
        let span = self.span(&expr.true_expr).to(self.span(&expr.false_expr));
        let marks = branches.if_true.all_marks() | branches.if_false.all_marks();
        let visible_types =
            if marks.intersects(Marks::HIDDEN) { None } else { Some(branches.both()) };

        let start = self.problems.len();
        self.fail(Certainty::of_marks(marks), wrong_type::branches(span, visible_types));
        let results = [(&expr.true_expr, branches.if_true), (&expr.false_expr, branches.if_false)];
        self.add_remedy(start, "?:", &results);
        Type::UNKNOWN
    }

    /// Returns the result of a conditional whose branches have the `unified` type.
    fn result_of_branches(
        &self,
        condition: &Type,
        branches: BranchValues<'_>,
        unified: Type,
    ) -> Type {
        let taken = branches.taken(condition);

        // The result has the marks of both branches, except for `LATE`, which has its own rule.
        let inherited = (branches.if_true.marks() | branches.if_false.marks() | unified.marks())
            .difference(Marks::LATE);
        let late = late_mark(branches, taken, Type::marks);
        let marks = condition.marks() | inherited | branches.deferred_mark() | late;
        let marks = self.marks_in_release(marks, condition, branches);

        let late_elements = late_mark(branches, taken, Type::all_marks);
        let unified = reset_late_marks(unified.unmarked(Marks::SENSITIVE), late_elements);

        match taken {
            Some(taken) => self.result_of_taken_branch(taken, branches, unified).marked(marks),
            None => self.result_of_either_branch(branches, unified, marks),
        }
    }

    /// Returns the value of a conditional whose condition is known.
    fn result_of_taken_branch(
        &self,
        taken: &Type,
        branches: BranchValues<'_>,
        unified: Type,
    ) -> Type {
        // A literal `null` has no type, so `true ? [1] : null` does not convert `[1]`.
        if !taken.is_null() && branches.both().into_iter().any(is_untyped_null) {
            return taken.clone();
        }
        // A string stays a string, whatever type the other branch has after an apply.
        if self.scope.is_after_apply() && taken.text().is_some() {
            return taken.clone();
        }
        convert_taken_branch(taken, unified).with_guarantee_of(&[taken])
    }

    /// Returns the value of a conditional whose condition is not known, with those of the `marks` that apply.
    fn result_of_either_branch(
        &self,
        branches: BranchValues<'_>,
        unified: Type,
        marks: Marks,
    ) -> Type {
        // In a plan, two objects of the same type keep the values on which they agree.
        if self.is_planning
            && matches!(branches.if_true.shape(), TypeShape::Object(_))
            && is_same(branches.if_true, branches.if_false)
        {
            return any_of(&branches.both(), MergedObjects::Alike).marked(marks);
        }

        // The unified type does not depend on the condition, so a deferred condition does not defer it.
        let marks = marks.difference(Marks::DEFERRED) | branches.deferred_mark();
        unified.with_guarantee_of(&branches.both()).marked(marks)
    }

    /// Adjusts the `marks` of a conditional to the release of the tool. If an
    /// [older release](crate::semantic::types::InferenceScope::marks_conditionals) does not make the result sensitive, it is hidden instead.
    pub(super) fn marks_in_release(
        &self,
        marks: Marks,
        condition: &Type,
        branches: BranchValues<'_>,
    ) -> Marks {
        let marks_in_every_release = match branches.taken(condition) {
            Some(taken) => taken.marks(),
            None => branches.if_true.marks() & branches.if_false.marks(),
        };

        let depends_on_release =
            marks.difference(marks_in_every_release).intersects(Marks::SENSITIVE);
        if depends_on_release && !self.scope.marks_conditionals(condition.as_bool().is_some()) {
            return marks.difference(Marks::SENSITIVE) | Marks::HIDDEN;
        }
        marks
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
    let is_kind_known = !unified.is_open() || unified.kind().is_some_and(CollectionKind::is_exact);
    match convert(taken, &unified) {
        Ok(converted) if is_kind_known => converted,
        _ => unified.marked(Marks::GUARD),
    }
}

/// Converts the branch that is taken if the other branch has `failed`.
///
/// Brackets and braces keep their length even if an item fails. If the lengths differ, the result is therefore
/// a list or a map, as in `true ? ["a"] : [local.empty[0], "b"]`.
fn convert_beside_failed_branch(taken: Type, failed: &Expression) -> Type {
    let (kind, failed_length) = match (unwrapped(failed), taken.shape()) {
        (Expression::Array(items), TypeShape::Tuple(_)) => (CollectionKind::List, items.len()),
        (Expression::Object(items), TypeShape::Object(_)) => (CollectionKind::Map, items.len()),
        _ => return taken,
    };
    if taken.length().is_none_or(|length| length == 0 || length == failed_length) {
        return taken;
    }
    convert(&taken, &Type::collection(kind, Type::UNKNOWN)).unwrap_or(taken)
}

/// Returns [`Marks::LATE`] if the result is late, given a function for the marks of a branch.
fn late_mark(
    branches: BranchValues<'_>,
    taken: Option<&Type>,
    marks_of: fn(&Type) -> Marks,
) -> Marks {
    if let Some(taken) = taken {
        return marks_of(taken) & Marks::LATE;
    }

    // If either branch can be taken, one branch must be late, and the other late or constant.
    let is_late = |branch: &Type| marks_of(branch).intersects(Marks::LATE);
    let has_late_branch = branches.both().into_iter().any(is_late);
    let is_late_or_constant = |branch: &Type| is_late(branch) || branch.is_constant();
    Marks::LATE.when(has_late_branch && branches.both().into_iter().all(is_late_or_constant))
}

/// Removes [`Marks::LATE`] from the unified type of the branches. The primitive elements of a sequence get
/// `element_marks` instead.
fn reset_late_marks(unified: Type, element_marks: Marks) -> Type {
    match unified.kind() {
        Some(kind) if !kind.is_keyed() => {
            // An object with a late attribute is not late itself. Its attributes keep their marks.
            let element = unified.element().unmarked(Marks::LATE);
            let marks = element_marks.when(element.is_primitive());
            Type::collection(kind, element.marked(marks))
        }
        _ => unified.unmarked(Marks::LATE),
    }
}

const fn is_untyped_null(value: &Type) -> bool {
    value.is_null() && value.is_unknown()
}
