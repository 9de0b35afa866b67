//! Finds the rules of a loaded schema that no file can satisfy, and the defaults that break their own rules.

use super::Loader;
use crate::diagnostic::Diagnostic;
use crate::eval::{Constant, evaluate};
use crate::messages::contradictory_schema::{impossible, invalid_default};
use crate::schema::rules::{LabelRule, Origin};
use crate::schema::validate::broken_rule;
use crate::schema::{Attribute, Block, Body, BodyId, Item, Schema};
use crate::syntax::parse::expression;
use std::collections::HashSet;

impl Loader<'_> {
    pub(super) fn report_contradictions(&mut self) {
        let mut found: Vec<(Origin, Diagnostic)> = Vec::new();
        for body in self.schema.all_bodies() {
            for item in &body.items {
                found.extend(match item {
                    Item::Attribute(attribute) => of_attribute(attribute, body),
                    Item::Block(block) => of_block(block, body, &self.schema),
                });
            }
        }

        // Each variant has a copy of the items around it.
        let mut seen = HashSet::new();
        for (origin, diagnostic) in
            found.into_iter().filter(|(origin, _)| seen.insert((origin.file, origin.span)))
        {
            self.fault(origin.file, diagnostic);
        }
    }
}

fn of_attribute(attribute: &Attribute, body: &Body) -> Option<(Origin, Diagnostic)> {
    let (name, rules) = (&*attribute.name, attribute.rules.as_deref()?);
    let origin = rules.origin?;

    let default =
        rules.default.as_deref().and_then(|text| match evaluate(&expression(text)?, text) {
            Constant::Known(value) if !value.is_null() => rules.of.fit(value).ok(),
            _ => None,
        });
    if let Some(rule) = default.and_then(|value| broken_rule(rules, &value)) {
        return Some((origin, invalid_default(origin.span, name, rule)));
    }

    let is_required = |other: &str| {
        let mut siblings = body.items.iter().filter_map(Item::as_attribute);
        siblings.any(|sibling| sibling.required && sibling.name == other)
    };
    let is_needed = |other: &str| {
        (attribute.required && is_required(other))
            || rules.required_with.iter().any(|needed| needed.value == other)
    };
    let mut groups = body.groups.iter().filter(|group| group.exactly_one && group.names[0] == name);
    let permitted = rules.permitted.as_ref().map_or(&[][..], |permitted| &permitted.value);

    let reason = if !permitted.is_empty()
        && permitted.iter().all(|value| !value.is_null() && broken_rule(rules, value).is_some())
    {
        "each value of its `enum` breaks another rule".to_owned()
    } else if let Some(other) =
        rules.conflicts_with.iter().find(|other| other.value != name && is_needed(&other.value))
    {
        format!("it conflicts with `{}`, which has to be set with it", other.value)
    } else if groups.any(|group| group.names.iter().filter(|other| is_required(other)).count() > 1)
    {
        "`exactly_one_of` has several attributes that are required".to_owned()
    } else {
        return None;
    };
    Some((origin, impossible(origin.span, name, &reason)))
}

fn of_block(block: &Block, parent: &Body, schema: &Schema) -> Option<(Origin, Diagnostic)> {
    let rules = block.rules.as_deref()?;
    let origin = rules.origin?;

    let counts: Vec<_> = rules.labels.iter().map(count_of_labels).collect();
    let combinations =
        counts.iter().try_fold(1_usize, |product, count| product.checked_mul((*count)?));
    let reason = if counts.contains(&Some(0)) {
        "no value of the `enum` of a label matches its `pattern`"
    } else if rules.unique_labels.is_some() && combinations.is_some_and(|count| count < block.min) {
        "it needs more blocks than there are different labels"
    } else if block.min > 0 && requires(block.body, parent, schema) {
        "each of these blocks has to contain another one"
    } else {
        return None;
    };
    Some((origin, impossible(origin.span, &block.block_type, reason)))
}

/// Returns the number of values that a label can have, if it is limited.
fn count_of_labels(label: &LabelRule) -> Option<usize> {
    let permitted = label.permitted.as_ref().filter(|permitted| !permitted.value.is_empty())?;
    let matches =
        |text: &&String| label.pattern.as_ref().is_none_or(|pattern| pattern.value.is_match(text));
    Some(permitted.value.iter().filter(matches).count())
}

/// Checks whether the body `start` is the `wanted` one, or has to contain it. A variant can replace a required block.
fn requires(start: BodyId, wanted: &Body, schema: &Schema) -> bool {
    let mut seen = HashSet::from([start]);
    let mut pending = vec![start];
    while let Some(body) = pending.pop().map(|id| schema.body(id)) {
        if body.variants.is_empty() {
            if std::ptr::eq(body, wanted) {
                return true;
            }
            let required =
                body.items.iter().filter_map(Item::as_block).filter(|block| block.min > 0);
            pending.extend(required.map(|block| block.body).filter(|id| seen.insert(*id)));
        }
    }
    false
}
