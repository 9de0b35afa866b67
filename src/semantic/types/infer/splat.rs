//! Inference of splats, such as `var.subnets[*].id`.

use super::Inference;
use super::traversal::StepChain;
use crate::semantic::types::scope::{StepAccess, TraversalStep};
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, Type};
use crate::span::Span;

/// Returns how many of the `next` steps a splat applies to each element: all for `[*]`, and only
/// attributes and legacy indexes for `.*`.
pub(super) fn steps_inside_splat(splat: StepAccess<'_>, next: &[TraversalStep<'_>]) -> usize {
    if matches!(splat, StepAccess::Splat) {
        return next.len();
    }
    next.iter()
        .take_while(|step| {
            matches!(step.access, StepAccess::Attribute(_) | StepAccess::LegacyIndex(_))
        })
        .count()
}

impl<'a> Inference<'a> {
    /// Infers a splat, which applies `chain` to each element of `value`.
    pub(super) fn infer_splat(
        &mut self,
        value: &Type,
        span: Span,
        chain: StepChain<'_, 'a>,
    ) -> Type {
        if value.is_null() {
            return self.splat_arbitrary_element(value, span, chain);
        }

        match value.items() {
            Some(items) if !items.is_empty() => self.splat_known_items(value, items, span, chain),
            // A value that is not a sequence counts as a sequence of one element.
            None if !value.is_sequence() && value.is_present() => {
                self.splat_known_items(value, std::slice::from_ref(value), span, chain)
            }
            _ => self.splat_arbitrary_element(value, span, chain),
        }
    }

    /// Applies the steps of a splat to each of the known `items` of `value`.
    fn splat_known_items(
        &mut self,
        value: &Type,
        items: &[Type],
        span: Span,
        chain: StepChain<'_, 'a>,
    ) -> Type {
        let start = self.problems.len();
        let inherited = value.marks() & Marks::INHERITED;

        let mut parts = Vec::with_capacity(items.len());
        for item in items {
            parts.push(self.apply_steps(item.clone().marked(inherited), span, chain));
            self.work.burn_fuel(1 + chain.steps.len());

            // Stopping at the first problem avoids reporting it again for each element.
            if self.problems.len() > start || !self.work.has_fuel() {
                return Type::UNKNOWN;
            }
        }

        match value.kind() {
            Some(CollectionKind::List | CollectionKind::Set) => {
                Type::filled(CollectionKind::List, parts[0].erased(), Type::tuple(parts))
            }
            _ if value.is_present() => Type::tuple(parts),
            _ => Type::tuple(parts).erased(),
        }
    }

    /// Applies the steps of a splat to an arbitrary element, if `value` is unknown, empty or `null`.
    fn splat_arbitrary_element(
        &mut self,
        value: &Type,
        span: Span,
        chain: StepChain<'_, 'a>,
    ) -> Type {
        let element = if value.is_null() {
            Type::UNKNOWN
        } else if value.is_sequence() {
            value.element().marked(value.marks() & Marks::INHERITED)
        } else {
            value.clone()
        };

        let start = self.problems.len();
        let part = self.apply_steps(element, span, chain).erased();
        if self.problems.len() > start {
            return Type::UNKNOWN;
        }

        // If the value is known, it is empty or `null`, since `splat_known_items` handles all others.
        match value.kind() {
            Some(CollectionKind::List | CollectionKind::Set) if value.is_present() => {
                Type::filled(CollectionKind::List, part, Type::tuple([]))
            }
            Some(CollectionKind::List | CollectionKind::Set) => {
                Type::collection(CollectionKind::List, part)
            }
            _ if value.is_constant() => Type::tuple([]),
            _ => Type::collection(CollectionKind::Sequence, part),
        }
    }
}
