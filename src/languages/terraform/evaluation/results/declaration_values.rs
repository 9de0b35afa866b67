//! The recorded values of the expressions in one declaration, for each of its instances in a scenario.

use crate::diagnostic::facts::InstancePath;
use crate::id::{FileId, ScenarioId};
use crate::languages::terraform::typing::analysis::context::ValueContext;
use crate::semantic::types::{Type, common_type};
use crate::span::Span;
use std::sync::OnceLock;

/// The values in a declaration in one scenario. They also hold in the following scenarios, until the
/// declaration is evaluated again.
pub(crate) struct DeclarationValues {
    pub(crate) scenario: ScenarioId,
    pub(crate) instances: InstanceValues,
    /// The values in a `count` or `for_each` that gives the block no instance.
    pub(crate) without_instance: ObservedValues,
    /// Whether a secret was evaluated in the declaration.
    pub(crate) has_secret: bool,
}

/// What the plan of a declaration has recorded about its instances.
pub(crate) enum InstanceValues {
    /// No instance was recorded, so each expression keeps the type that it has without a scenario.
    Skipped,
    /// The values in each instance. The list is empty for a block with `count = 0`.
    Evaluated(Vec<ObservedValues>),
}

impl DeclarationValues {
    /// Returns the number of instances that were evaluated, or `None` if the declaration was skipped.
    pub(crate) fn instance_count(&self) -> Option<usize> {
        match &self.instances {
            InstanceValues::Skipped => None,
            InstanceValues::Evaluated(instances) => Some(instances.len()),
        }
    }

    /// Returns the values of an expression in one instance. An expression in a loop or in a `dynamic` block has
    /// several values. The list is empty if the scenario does not affect the expression.
    pub(crate) fn values_at(&self, instance: usize, file: FileId, span: Span) -> Vec<&Type> {
        let found = self.evaluations_at(instance, file, span);
        let mut values: Vec<&Type> = found.map(|(observed, at)| observed.value_at(at)).collect();
        values.dedup();
        values
    }

    /// Like [`Self::values_at`], but has one value for each element of the `dynamic` blocks, with the path of that
    /// element in its instance.
    pub(crate) fn values_by_element(
        &self,
        instance: usize,
        file: FileId,
        span: Span,
    ) -> Vec<(&Type, InstancePath)> {
        let found = self.evaluations_at(instance, file, span);
        let mut values: Vec<_> =
            found.map(|(observed, at)| (observed.value_at(at), observed.element_at(at))).collect();
        values.dedup();
        values
    }

    /// Returns each evaluation of an expression in one instance, as a position in the values that have it.
    fn evaluations_at(
        &self,
        instance: usize,
        file: FileId,
        span: Span,
    ) -> impl Iterator<Item = (&ObservedValues, usize)> {
        let without_instance = (self.instance_count() == Some(0)).then_some(&self.without_instance);

        // An expression that does not depend on the instance key is only evaluated for the first instance.
        let candidates =
            [self.instance(instance), self.instance(0), without_instance].into_iter().flatten();
        candidates
            .map(move |observed| (observed, observed.find(file, span)))
            .find(|(_, positions)| !positions.is_empty())
            .into_iter()
            .flat_map(|(observed, positions)| positions.iter().map(move |at| (observed, *at)))
    }

    /// Returns what identifies an instance in a baseline. It is empty if the declaration is not repeated.
    pub(crate) fn path_of(&self, instance: usize) -> InstancePath {
        self.keys_of(instance).iter().map(|key| key.as_key(instance)).collect()
    }

    /// Returns what all values of an expression in one instance have in common, or `None` if the scenario does not
    /// affect the expression.
    pub(crate) fn common_value_at(
        &self,
        instance: usize,
        file: FileId,
        span: Span,
    ) -> Option<Type> {
        match self.values_at(instance, file, span)[..] {
            [] => None,
            [value] => Some(value.clone()),
            ref values => Some(common_type(values.iter().copied())),
        }
    }

    /// Returns the [keys](ObservedValues::keys) of an instance. An instance that was not evaluated has no keys.
    pub(super) fn keys_of(&self, instance: usize) -> &[Type] {
        match self.instance(instance) {
            Some(observed_values) => &observed_values.keys,
            None => &[],
        }
    }

    fn instance(&self, index: usize) -> Option<&ObservedValues> {
        match &self.instances {
            InstanceValues::Skipped => None,
            InstanceValues::Evaluated(instances) => instances.get(index),
        }
    }
}

/// The values of the expressions that were evaluated in one instance.
#[derive(Default)]
pub(crate) struct ObservedValues {
    /// The known keys that identify the instance: `["eu"]` for `aws_vpc.main["eu"]`, and no keys for a block that is
    /// not repeated.
    keys: Vec<Type>,
    /// The expressions, in the order of their evaluation.
    expressions: Vec<EvaluatedExpression>,
    /// The elements of `dynamic` blocks, each with the position in `expressions` from which on it applies.
    elements: Vec<(usize, InstancePath)>,
    /// The positions in `expressions`, sorted by file and span. It is lazy, since few instances are searched.
    sorted_positions: OnceLock<Vec<usize>>,
}

/// The result of one evaluation of an expression.
struct EvaluatedExpression {
    file: FileId,
    span: Span,
    value: Type,
}

impl EvaluatedExpression {
    const fn sort_key(&self) -> (FileId, Span) {
        (self.file, self.span)
    }

    fn is_at(&self, file: FileId, span: Span) -> bool {
        self.file == file && self.span == span
    }
}

impl ObservedValues {
    pub(crate) fn with_keys(self, keys: Vec<Type>) -> Self {
        Self { keys, ..self }
    }

    /// Records the elements of the `dynamic` blocks around the next expressions.
    pub(crate) fn enter(&mut self, context: &ValueContext) {
        // Fast path: most blocks have no `dynamic` block.
        if context.iterators.is_empty() && self.elements.is_empty() {
            return;
        }

        let path = context.element_path();
        if self.elements.last().is_none_or(|(_, previous)| *previous != path) {
            self.elements.push((self.expressions.len(), path));
        }
    }

    /// Adds the value of the expression at a span.
    pub(crate) fn record(&mut self, file: FileId, span: Span, value: &Type) {
        // Even one reference has several values, so a small list would have to grow again and again.
        if self.expressions.is_empty() {
            self.expressions.reserve(16);
        }

        // A traversal is observed twice in a row: after its last step, and as an expression.
        if let Some(previous) = self.expressions.last()
            && previous.is_at(file, span)
            && previous.value == *value
            && self.elements.last().is_none_or(|(start, _)| *start < self.expressions.len())
        {
            return;
        }
        self.expressions.push(EvaluatedExpression { file, span, value: value.clone() });
    }

    fn value_at(&self, position: usize) -> &Type {
        &self.expressions[position].value
    }

    fn element_at(&self, position: usize) -> InstancePath {
        let count = self.elements.partition_point(|(start, _)| *start <= position);
        self.elements[..count].last().map_or_default(|(_, path)| path.clone())
    }

    /// Returns the position of each evaluation of the expression at a span.
    fn find(&self, file: FileId, span: Span) -> &[usize] {
        let key_at = |position: &usize| self.expressions[*position].sort_key();
        let sorted_positions = self.sorted_positions.get_or_init(|| {
            let mut positions: Vec<usize> = (0..self.expressions.len()).collect();
            positions.sort_by_key(key_at);
            positions
        });

        let start = sorted_positions.partition_point(|position| key_at(position) < (file, span));
        let rest = &sorted_positions[start..];
        let count = rest.iter().take_while(|at| self.expressions[**at].is_at(file, span)).count();
        &rest[..count]
    }
}
