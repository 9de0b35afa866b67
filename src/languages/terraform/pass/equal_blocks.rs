//! Finds blocks, or instances of one block, that exist together and have equal arguments.
//!
//! ```hcl
//! resource "aws_s3_bucket" "logs" {
//!   bucket = local.name
//! }
//!
//! resource "aws_s3_bucket" "backups" {
//!   bucket = local.name # equal to the argument above, even if the value is not known
//! }
//! ```

use super::{ModuleContext, ScenarioInstance};
use crate::id::ScenarioId;
use crate::languages::terraform::model::Declaration;
use crate::semantic::eval::Number;
use crate::semantic::types::{FunctionProperty, STANDARD_FUNCTIONS, Type, convert};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::calls_any;
use crate::syntax::selections::selections;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::hash::Hash;

/// Maximum number of earlier blocks with the same key that a block is compared with.
const MAX_COMPARISONS: usize = 16;

/// An argument in the form in which it is compared. Equal keys mean equal values.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum ArgumentKey {
    /// The argument is not written, is `null`, or is empty.
    Unset,
    /// The value is a constant, which is compared as a string.
    Value(String),
    /// The value is not known, and is the same in all instances.
    Expression(Fingerprint),
    /// The value depends on the instance, so it can only be compared in blocks with the same `repetition`.
    PerInstance { expression: Fingerprint, repetition: Fingerprint },
}

/// Two instances with equal keys. `first` comes earlier in the list of blocks, or belongs to the same block.
pub(crate) struct EqualPair<'a> {
    pub(crate) first: ScenarioInstance<'a>,
    pub(crate) second: ScenarioInstance<'a>,
}

impl<'a> ModuleContext<'a> {
    /// Returns the form in which an argument of an instance is compared, or `None` if it cannot be.
    pub(crate) fn argument_key(
        &self,
        instance: &ScenarioInstance<'_>,
        name: &str,
    ) -> Option<ArgumentKey> {
        let Some(argument) = self.argument(instance.declaration, name) else {
            return Some(ArgumentKey::Unset);
        };

        let value = instance.value_of(argument);
        if value.is_null() || value.as_str() == Some("") {
            return Some(ArgumentKey::Unset);
        }
        if value.is_constant()
            && let Ok(text) = convert(&value, &Type::STRING)
            && let Some(text) = text.as_str()
        {
            return Some(ArgumentKey::Value(text.to_owned()));
        }

        self.expression_key(instance, argument)
    }

    /// Returns the key of an argument whose value is not known, so that only its expression can be compared.
    fn expression_key(
        &self,
        instance: &ScenarioInstance<'_>,
        argument: Node<'_>,
    ) -> Option<ArgumentKey> {
        // Two calls of `uuid()` are equal expressions with different values.
        if may_be_random(argument) {
            return None;
        }

        let tree = template_tree(argument)?;
        let expression = Fingerprint::of(tree.expression());
        if instance.declaration.repetition.is_none() || !refers_to_instance(argument, &tree) {
            return Some(ArgumentKey::Expression(expression));
        }

        // In a scenario, each instance has its own `each.key` or `count.index`, so equal expressions can have
        // different values.
        if instance.id.scenario.is_some() {
            return None;
        }
        let repetition = self.repetition_fingerprint(instance.declaration)?;
        Some(ArgumentKey::PerInstance { expression, repetition })
    }

    /// Returns the instances of `blocks` that exist together with an earlier instance that has the same key: first
    /// for all inputs, and then in each scenario. Instances without a key are skipped.
    pub(crate) fn equal_pairs<K: Eq + Hash>(
        &self,
        blocks: &[&'a Declaration],
        key_of: impl Fn(&ScenarioInstance<'a>) -> Option<K>,
    ) -> Vec<EqualPair<'a>> {
        let blocks: Vec<&Declaration> =
            blocks.iter().copied().filter(|block| !self.may_be_disabled(block)).collect();

        let instances = blocks.iter().map(|block| self.for_all_inputs(block)).collect();
        let mut pairs = self.equal_pairs_among(instances, &key_of);

        let scenarios: BTreeSet<ScenarioId> =
            blocks.iter().flat_map(|block| self.scenarios_of(block)).collect();
        for scenario in scenarios {
            let instances =
                blocks.iter().flat_map(|block| self.instances_in(block, scenario)).collect();
            pairs.extend(self.equal_pairs_among(instances, &key_of));
        }
        pairs
    }

    /// Pairs each of the `instances` with the first earlier instance that has its key and exists together with it.
    fn equal_pairs_among<K: Eq + Hash>(
        &self,
        instances: Vec<ScenarioInstance<'a>>,
        key_of: &impl Fn(&ScenarioInstance<'a>) -> Option<K>,
    ) -> Vec<EqualPair<'a>> {
        if instances.len() < 2 {
            return Vec::new();
        }

        let mut pairs = Vec::new();
        let mut instances_by_key: HashMap<K, Vec<ScenarioInstance<'a>>> = HashMap::default();
        for second in instances {
            let Some(key) = key_of(&second) else { continue };
            let earlier_instances = instances_by_key.entry(key).or_default();

            let mut candidates = earlier_instances.iter().take(MAX_COMPARISONS);
            if let Some(&first) = candidates.find(|first| self.exist_together(first, &second)) {
                pairs.push(EqualPair { first, second });
            }
            earlier_instances.push(second);
        }
        pairs
    }

    /// Checks whether a block never has an instance, or has OpenTofu's `enabled`.
    pub(crate) fn may_be_disabled(&self, block: &Declaration) -> bool {
        let is_empty = |repetition: Node<'_>| {
            let value = self.value_of(repetition);
            value.length() == Some(0) || value.as_number().is_some_and(Number::is_zero)
        };
        self.repetition(block).is_some_and(is_empty) || self.lifecycle(block, "enabled").is_some()
    }

    /// Checks whether one of two instances exists whenever the other does.
    fn exist_together(&self, first: &ScenarioInstance<'_>, second: &ScenarioInstance<'_>) -> bool {
        // A scenario only has the instances that exist in it.
        if first.id.scenario.is_some() {
            return true;
        }

        // A block without `count` and `for_each` always exists.
        if first.declaration.repetition.is_none() || second.declaration.repetition.is_none() {
            return true;
        }

        // Blocks with the same `count` or `for_each` have the same instances.
        let repetition = self.repetition_fingerprint(first.declaration);
        repetition.is_some() && repetition == self.repetition_fingerprint(second.declaration)
    }

    /// Returns the `count` or the `for_each` of a block.
    pub(crate) fn repetition(&self, block: &Declaration) -> Option<Node<'a>> {
        self.argument(block, block.repetition?.argument())
    }

    fn repetition_fingerprint(&self, block: &Declaration) -> Option<Fingerprint> {
        let tree = template_tree(self.repetition(block)?)?;
        Some(Fingerprint::of(tree.expression()))
    }
}

/// Checks whether an attribute may have a different value each time that it is evaluated, as `uuid()` has.
pub(crate) fn may_be_random(attribute: Node<'_>) -> bool {
    // This only saves parsing a value that cannot have a call.
    if !attribute.text(attribute.value_span()).contains('(') {
        return false;
    }

    let Some(tree) = template_tree(attribute) else { return true };
    calls_any(tree.expression(), &|name| STANDARD_FUNCTIONS.is(name, FunctionProperty::Impure))
}

/// Checks whether an attribute refers to `each` or `count`.
fn refers_to_instance(attribute: Node<'_>, tree: &ValueTree<'_>) -> bool {
    ["each", "count"].into_iter().any(|root| {
        attribute.has_name_in_code(root)
            && selections(tree).iter().any(|selection| selection.root_named(root).is_some())
    })
}

/// Returns the tree of the value of an attribute. A string in JSON is read as a template.
fn template_tree(attribute: Node<'_>) -> Option<ValueTree<'_>> {
    attribute.document().template_tree(attribute.value()?)
}
