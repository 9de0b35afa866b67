//! Finds the rules of a loaded schema that no file can satisfy, and the defaults that break their own rules.

use super::SchemaLoader;
use crate::diagnostic::Diagnostic;
use crate::messages::contradictory_schema::{impossible, invalid_default};
use crate::schema::evaluate::evaluate_source;
use crate::schema::rules::{AttributeRules, BlockRules, LabelRule, Origin};
use crate::schema::validate::broken_rule;
use crate::schema::{Attribute, Block, Body, BodyId, Item, Schema};
use std::collections::HashSet;

/// A diagnostic about the declaration at `origin`.
struct Contradiction {
    origin: Origin,
    diagnostic: Diagnostic,
}

impl SchemaLoader<'_> {
    pub(super) fn report_contradictions(&mut self) {
        let mut contradictions = Vec::new();
        for body in self.schema.all_bodies() {
            contradictions.extend(body.items.iter().filter_map(|item| match item {
                Item::Attribute(attribute) => check_attribute(attribute, body),
                Item::Block(block) => check_block(block, body, &self.schema),
            }));
        }

        // Each variant has a copy of the items around it.
        let mut reported = HashSet::new();
        for Contradiction { origin, diagnostic } in contradictions {
            if reported.insert((origin.file, origin.span)) {
                self.report(origin.file, diagnostic);
            }
        }
    }
}

fn check_attribute(attribute: &Attribute, parent: &Body) -> Option<Contradiction> {
    let rules = attribute.rules.as_deref()?;
    let origin = rules.origin?;
    let name = &*attribute.name;

    let diagnostic = if let Some(rule) = rule_broken_by_default(rules) {
        invalid_default(origin.span, name, rule)
    } else if has_only_invalid_enum_values(rules) {
        impossible(origin.span, name, "each value of its `enum` breaks another rule")
    } else if let Some(sibling) = unavoidable_conflict(attribute, rules, parent) {
        let reason = format!("it conflicts with `{sibling}`, which has to be set with it");
        impossible(origin.span, name, &reason)
    } else if declares_overfull_group(name, parent) {
        impossible(origin.span, name, "`exactly_one_of` has several attributes that are required")
    } else {
        return None;
    };
    Some(Contradiction { origin, diagnostic })
}

/// Returns the name of a rule that the default breaks, as with `default = 0` and `min = 1`.
fn rule_broken_by_default(rules: &AttributeRules) -> Option<&'static str> {
    let default = evaluate_source(rules.default.as_deref()?)?;
    if default.is_null() {
        return None;
    }

    // A default of the wrong type has already been reported.
    let converted = rules.of.fit(default).ok()?;
    broken_rule(rules, &converted)
}

/// Checks for rules such as `enum = [1, 2]` with `min = 3`.
fn has_only_invalid_enum_values(rules: &AttributeRules) -> bool {
    let Some(permitted) = &rules.permitted else { return false };

    !permitted.value.is_empty()
        && permitted
            .value
            .iter()
            .all(|value| !value.is_null() && broken_rule(rules, value).is_some())
}

/// Returns a sibling in `conflicts_with` that is also in `required_with`, or that is required as
/// the attribute itself is.
fn unavoidable_conflict<'r>(
    attribute: &Attribute,
    rules: &'r AttributeRules,
    parent: &Body,
) -> Option<&'r str> {
    for conflict in &rules.conflicts_with {
        let sibling = conflict.value.as_str();
        if sibling == attribute.name {
            continue;
        }

        let are_both_required = attribute.required && is_required(sibling, parent);
        let is_companion = rules.required_with.iter().any(|companion| companion.value == sibling);
        if are_both_required || is_companion {
            return Some(sibling);
        }
    }
    None
}

/// Checks whether an attribute has an `exactly_one_of` with several required attributes.
fn declares_overfull_group(attribute: &str, parent: &Body) -> bool {
    for group in &parent.groups {
        if group.exactly_one && group.is_declared_by(attribute) {
            let required_count =
                group.names.iter().filter(|name| is_required(name, parent)).count();
            if required_count > 1 {
                return true;
            }
        }
    }
    false
}

fn is_required(attribute: &str, parent: &Body) -> bool {
    parent.attribute(attribute).is_some_and(|declared| declared.required)
}

fn check_block(block: &Block, parent: &Body, schema: &Schema) -> Option<Contradiction> {
    let rules = block.rules.as_deref()?;
    let origin = rules.origin?;

    let reason = if rules.labels.iter().any(|label| valid_value_count(label) == Some(0)) {
        "no value of the `enum` of a label matches its `pattern`"
    } else if rules.unique_labels.is_some()
        && label_combinations(rules).is_some_and(|count| count < block.min)
    {
        "it needs more blocks than there are different labels"
    } else if block.min > 0 && must_contain(block.body, parent, schema) {
        "each of these blocks has to contain another one"
    } else {
        return None;
    };
    Some(Contradiction { origin, diagnostic: impossible(origin.span, &block.block_type, reason) })
}

/// Returns the number of values that a label can have, if it is limited.
fn valid_value_count(label: &LabelRule) -> Option<usize> {
    let permitted = &label.permitted.as_ref()?.value;
    if permitted.is_empty() {
        return None;
    }

    match &label.pattern {
        Some(pattern) => {
            Some(permitted.iter().filter(|value| pattern.value.is_match(value)).count())
        }
        None => Some(permitted.len()),
    }
}

/// Returns the number of different lists of labels that blocks can have, if it is limited.
fn label_combinations(rules: &BlockRules) -> Option<usize> {
    let mut combinations = 1_usize;
    for label in &rules.labels {
        combinations = combinations.checked_mul(valid_value_count(label)?)?;
    }
    Some(combinations)
}

/// Checks whether the body `start` is `target`, or contains it through required blocks.
fn must_contain(start: BodyId, target: &Body, schema: &Schema) -> bool {
    let mut seen = HashSet::from([start]);
    let mut pending = vec![start];

    while let Some(id) = pending.pop() {
        let body = schema.body(id);

        // A variant can replace a required block.
        if !body.variants.is_empty() {
            continue;
        }
        if std::ptr::eq(body, target) {
            return true;
        }

        for block in body.blocks() {
            if block.min > 0 && seen.insert(block.body) {
                pending.push(block.body);
            }
        }
    }
    false
}
