//! The recorded values of the expressions in one declaration, for each of its instances in a scenario.

use crate::id::{FileId, ScenarioId};
use crate::semantic::types::{Type, common_type};
use crate::span::Span;
use std::sync::OnceLock;

/// The values in a declaration in one scenario. They also hold in the following scenarios, until the
/// declaration is evaluated again.
pub(crate) struct DeclarationValues {
    pub(crate) scenario: ScenarioId,
    pub(crate) instances: InstanceValues,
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
        // An expression that does not depend on the instance key is only evaluated for the first instance.
        for observed_values in [self.instance(instance), self.instance(0)].into_iter().flatten() {
            let mut values: Vec<&Type> = observed_values.find(file, span).collect();
            values.dedup();
            if !values.is_empty() {
                return values;
            }
        }
        Vec::new()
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
        {
            return;
        }
        self.expressions.push(EvaluatedExpression { file, span, value: value.clone() });
    }

    /// Returns the value of each evaluation of the expression at a span.
    fn find(&self, file: FileId, span: Span) -> impl Iterator<Item = &Type> {
        let key_at = |position: &usize| self.expressions[*position].sort_key();
        let sorted_positions = self.sorted_positions.get_or_init(|| {
            let mut positions: Vec<usize> = (0..self.expressions.len()).collect();
            positions.sort_by_key(key_at);
            positions
        });

        let start = sorted_positions.partition_point(|position| key_at(position) < (file, span));
        sorted_positions[start..]
            .iter()
            .map(|position| &self.expressions[*position])
            .take_while(move |expression| expression.is_at(file, span))
            .map(|expression| &expression.value)
    }
}
