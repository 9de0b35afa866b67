//! The recorded values of the expressions in one declaration, for each of its instances in a scenario.

use crate::id::{FileId, ScenarioId};
use crate::sort;
use crate::span::Span;
use crate::types::{Type, common_type};
use std::sync::OnceLock;

/// The values in a declaration in one scenario. They also hold in the following scenarios, until the
/// declaration is evaluated again.
pub(crate) struct DeclarationValues {
    pub(crate) scenario: ScenarioId,
    /// The values in each instance. `None` if the types without a scenario apply.
    pub(super) instances: Option<Vec<ObservedValues>>,
    /// Whether a secret was evaluated in the declaration.
    pub(super) has_secret: bool,
}

impl DeclarationValues {
    /// Returns the number of instances that were evaluated, or `None` if the declaration was skipped.
    pub(crate) fn instance_count(&self) -> Option<usize> {
        self.instances.as_ref().map(Vec::len)
    }

    /// Returns the different values of an expression in one instance. There are none if it has the same
    /// value as without a scenario.
    pub(crate) fn values_at(&self, instance: usize, file: FileId, span: Span) -> Vec<&Type> {
        let instances = self.instances.as_deref().unwrap_or_default();

        // An expression that does not depend on the instance key is only evaluated for the first instance.
        for observed in [instances.get(instance), instances.first()].into_iter().flatten() {
            let mut values: Vec<&Type> = observed.get(file, span).collect();
            values.dedup();
            if !values.is_empty() {
                return values;
            }
        }
        Vec::new()
    }

    /// Like [`Self::values_at`], but returns what several values have in common.
    pub(crate) fn value_at(&self, instance: usize, file: FileId, span: Span) -> Option<Type> {
        match self.values_at(instance, file, span)[..] {
            [] => None,
            [value] => Some(value.clone()),
            ref values => Some(common_type(values.iter().copied())),
        }
    }

    /// Returns the key of an instance, if it has one and was evaluated.
    pub(super) fn keys_of(&self, instance: usize) -> &[Type] {
        let instances = self.instances.as_deref().unwrap_or_default();
        instances.get(instance).map_or(&[], |observed| &observed.keys)
    }
}

/// The values of the expressions that were evaluated in one instance.
#[derive(Default)]
pub(super) struct ObservedValues {
    /// The key of the instance, if it has one.
    keys: Vec<Type>,
    /// The place and the value of each expression, in the order of evaluation.
    values: Vec<((FileId, Span), Type)>,
    /// The positions in `values`, sorted by file and span. It is lazy, since few instances are searched.
    sorted: OnceLock<Vec<usize>>,
}

impl ObservedValues {
    pub(super) fn with_keys(self, keys: Vec<Type>) -> Self {
        Self { keys, ..self }
    }

    pub(super) fn record(&mut self, file: FileId, span: Span, value: &Type) {
        // Even one reference has several values, so a small list would have to grow again and again.
        if self.values.is_empty() {
            self.values.reserve(16);
        }

        // A traversal is observed twice in a row: after its last step, and as an expression.
        if let Some((last_place, last_value)) = self.values.last()
            && *last_place == (file, span)
            && last_value == value
        {
            return;
        }
        self.values.push(((file, span), value.clone()));
    }

    /// Returns the values of an expression. It has several values in a loop or in a `dynamic` block.
    fn get(&self, file: FileId, span: Span) -> impl Iterator<Item = &Type> {
        let place_at = |position: &usize| self.values[*position].0;
        let sorted = self.sorted.get_or_init(|| {
            let mut positions: Vec<usize> = (0..self.values.len()).collect();
            sort::by_key(&mut positions, place_at);
            positions
        });

        let start = sorted.partition_point(|position| place_at(position) < (file, span));
        sorted[start..]
            .iter()
            .take_while(move |position| place_at(position) == (file, span))
            .map(|position| &self.values[*position].1)
    }
}
