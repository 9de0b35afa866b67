//! Guards: the conditions under which an instance exists, or under which an expression is evaluated.
//!
//! A guard is a set of the operands of `&&`, so that two guards can be compared. For example, the guard of
//! `count = var.public && !var.legacy ? 1 : 0` has the operands `var.public` and `!var.legacy`.
//!
//! Local values are replaced by their expressions. Operands that are known to hold are left out.

mod blocks;
mod builder;
mod operand;

pub(crate) use blocks::GuardContext;

use super::typing::Typing;
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::reach::ExpressionReach;
use builder::GuardBuilder;
use hcl_edit::expr::Expression;
use operand::{GuardOperand, InputRequirement};
use std::fmt;

/// Conditions that all hold.
#[derive(Clone, Default)]
pub(crate) struct Guard {
    operands: Vec<GuardOperand>,
    /// Each condition and each of its parts, with the value that it must have. For `!var.legacy`, these are
    /// `!var.legacy` with `true` and `var.legacy` with `false`.
    pub(crate) decided_conditions: Vec<(Fingerprint, bool)>,
    /// The operands of the tests for presence that hold, such as `x` in `x != ""` or in `length(x) > 0`.
    pub(crate) tested_values: Vec<Fingerprint>,
    /// Whether the code also needs something that no operand expresses, such as an element in a collection.
    pub(crate) is_partial: bool,
}

/// The value of the attribute in which a condition is written.
#[derive(Clone, Copy)]
pub(crate) struct GuardSource<'t> {
    pub(crate) file: FileId,
    pub(crate) tree: &'t ValueTree<'t>,
}

impl GuardSource<'_> {
    pub(crate) fn span_of(self, part: &impl hcl_edit::Span) -> Span {
        self.tree.span_of(part)
    }
}

impl Guard {
    /// Returns the condition under which `count` or `for_each` gives instances. It is partial unless it has a form
    /// such as `condition ? 1 : 0`.
    pub(crate) fn from_repetition(attribute: Node<'_>, context: GuardContext<'_>) -> Self {
        let tree = match attribute.tree() {
            Some(tree) if !attribute.is_json() => tree,
            _ => return Self { is_partial: true, ..Self::default() },
        };
        let source = GuardSource { file: attribute.file, tree: &tree };

        let mut builder = GuardBuilder::new(Self::default(), context);
        builder.add_repetition(source, tree.expression());
        builder.finish()
    }

    /// Returns a copy of this guard that also requires `condition` to have the value `holds`.
    pub(crate) fn with_condition(
        &self,
        source: GuardSource<'_>,
        condition: &Expression,
        holds: bool,
        context: GuardContext<'_>,
    ) -> Self {
        let mut builder = GuardBuilder::new(self.clone(), context);
        builder.add_condition(source, condition, holds);
        builder.finish()
    }

    /// Returns the guard of a part of a value, given that this is the guard of the whole value.
    ///
    /// In `var.on ? a : b`, the part `b` also needs `!var.on`.
    pub(crate) fn for_part(
        &self,
        source: GuardSource<'_>,
        reach: ExpressionReach<'_>,
        context: GuardContext<'_>,
    ) -> Self {
        let innermost_first: Vec<_> = reach.conditions().collect();

        let mut guard = self.clone();
        for (condition, holds) in innermost_first.into_iter().rev() {
            guard = guard.with_condition(source, condition, holds, context);
        }
        guard
    }

    /// Adds the conditions of another guard.
    pub(crate) fn extend(&mut self, other: Self) {
        self.operands.extend(other.operands);
        self.decided_conditions.extend(other.decided_conditions);
        self.is_partial |= other.is_partial;
    }

    /// Returns the operands that do not follow from `other`: `a && b` without `a` is `b`.
    ///
    /// Returns `None` if no operand remains. Also returns `None` if `other` has an operand that this guard
    /// lacks, since that operand could imply the remaining operands in a way that is not visible here.
    pub(crate) fn without(mut self, other: &Self) -> Option<Self> {
        if !other.operands.iter().all(|operand| self.operands.contains(operand)) {
            return None;
        }

        self.operands.retain(|operand| !other.implies(operand));
        if self.is_empty() { None } else { Some(self) }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.operands.is_empty()
    }

    /// Returns what each operand requires of the variables of the module.
    pub(crate) fn requirements(
        &self,
        typing: &Typing,
    ) -> impl Iterator<Item = InputRequirement<'_>> {
        self.operands.iter().map(|operand| operand.requirement(typing))
    }

    /// Returns the value that a condition has under this guard, if the guard decides it.
    pub(crate) fn value_of(&self, condition: &Fingerprint) -> Option<bool> {
        let (_, holds) =
            self.decided_conditions.iter().find(|(fingerprint, _)| fingerprint == condition)?;
        Some(*holds)
    }

    /// Checks whether the guard can never hold, as `a && !a`.
    pub(crate) fn is_contradictory(&self) -> bool {
        self.operands.iter().any(|operand| self.denies(operand))
    }

    /// Checks whether two guards can never hold together, as `a && b` and `!a`.
    pub(crate) fn excludes(&self, other: &Self) -> bool {
        // If `other` contradicts itself, its code never runs.
        self.operands.iter().any(|operand| other.denies(operand)) && !other.is_contradictory()
    }

    /// Checks whether the guard has the negation of an operand.
    fn denies(&self, operand: &GuardOperand) -> bool {
        self.operands.iter().any(|other| other.is_opposite_of(operand))
    }

    /// Checks whether an operand holds whenever the guard does. For example, `a && c` implies both `a` and `a || b`.
    fn implies(&self, operand: &GuardOperand) -> bool {
        let is_implied =
            |alternative: &Self| alternative.operands.iter().all(|part| self.implies(part));
        self.operands.contains(operand) || operand.alternatives.iter().any(is_implied)
    }
}

impl fmt::Display for Guard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, operand) in self.operands.iter().enumerate() {
            if index > 0 {
                f.write_str(" && ")?;
            }
            write!(f, "{operand}")?;
        }
        Ok(())
    }
}
