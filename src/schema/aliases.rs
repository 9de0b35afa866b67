//! The old names of renamed items.
//!
//! ```hcl
//! attribute "address" { required = true }
//!
//! attribute "bind" {
//!   deprecated  = true
//!   replaced_by = "address"
//! }
//! ```
//!
//! `bind` is an *alias*: its `replaced_by` leads to a sibling that isn't deprecated, which has the *current name*. An alias
//! is treated as that sibling by the rules of their body. If it has no value rules or body, it inherits them.

use super::name_words::{suggest_different_units, suggest_opposites};
use super::rules::{AttributeRules, BodySource};
use super::{Body, Item};
use foldhash::HashMap;
use std::iter;

/// Maximum number of `replaced_by` links that are followed. It also ends a cycle.
pub(super) const MAX_LINKS: usize = 32;

impl Body {
    /// Returns the replacement of an `item`, then the replacement of that, and so on. The list is empty unless it ends
    /// with a current item, and each link is only a rename.
    pub(super) fn replacement_chain<'s>(&'s self, item: &'s Item) -> Vec<&'s Item> {
        let next = |item: &&'s Item| self.find(item.kind(), item.declared_rename()?);
        let chain: Vec<&Item> = iter::successors(next(&item), next).take(MAX_LINKS).collect();
        if chain.last().is_some_and(|last| last.is_deprecated()) { Vec::new() } else { chain }
    }

    /// Marks the aliases among the items, and gives them what they inherit.
    pub(super) fn resolve_aliases(&mut self) {
        let aliases = self.items.iter().enumerate();
        let aliases: Vec<(usize, Item)> =
            aliases.filter_map(|(index, item)| Some((index, self.as_alias(item)?))).collect();

        for (index, alias) in aliases {
            self.items[index] = alias;
        }
    }

    /// Returns the current name of the attribute, or else the block type, with this `name`.
    pub(super) fn current_name<'a>(&'a self, name: &'a str) -> &'a str {
        match self.attribute(name) {
            Some(attribute) => attribute.current_name(),
            None => self.block(name).map_or(name, |block| block.current_name()),
        }
    }

    /// Returns the resolved form of an `item`, if it's an alias.
    fn as_alias(&self, item: &Item) -> Option<Item> {
        let chain = self.replacement_chain(item);
        let alias_of = Some(chain.last()?.name().to_string());

        let mut alias = item.clone();
        let model = find_model(item, &chain);
        match &mut alias {
            Item::Attribute(attribute) => {
                let rules = attribute.rules.as_mut()?;
                rules.alias_of = alias_of;
                if let Some(model) = model.and_then(|it| it.as_attribute()?.rules.as_deref()) {
                    inherit_value_rules(rules, model);
                }
            }
            Item::Block(block) => {
                let rules = block.rules.as_mut()?;
                rules.alias_of = alias_of;
                if let Some(model) = model.and_then(Item::as_block) {
                    rules.body_source = BodySource::Inherited;
                    block.body = model.body;
                }
            }
        }
        Some(alias)
    }
}

/// Returns the item that an `alias` inherits from: the first in its `chain` of replacements that isn't bare.
fn find_model<'s>(alias: &'s Item, chain: &[&'s Item]) -> Option<&'s Item> {
    let mut model = None;
    for &new in chain {
        let old = model.unwrap_or(alias);
        if !is_bare(old) {
            break;
        }

        // A limit for seconds doesn't apply to milliseconds.
        let (old_name, new_name) = (old.name(), new.name());
        if suggest_different_units(old_name, new_name) || suggest_opposites(old_name, new_name) {
            return None;
        }
        model = Some(new);
    }
    model
}

/// Checks whether an attribute has no type or value rules, or a block has no body.
fn is_bare(item: &Item) -> bool {
    match item {
        Item::Attribute(attribute) => {
            attribute.rules.as_ref().is_some_and(|it| it.type_origin.is_none() && !it.has_limits())
        }
        Item::Block(block) => block.body_source() == BodySource::Omitted,
    }
}

fn inherit_value_rules(rules: &mut AttributeRules, model: &AttributeRules) {
    let written = rules.clone();
    let AttributeRules { of, type_origin, permitted, pattern, min, max, validations, .. } =
        model.clone();

    *rules = AttributeRules {
        of,
        type_origin,
        permitted,
        pattern,
        min,
        max,
        validations,
        // Messages would otherwise show the `enum` of a secret.
        sensitive: written.sensitive || model.sensitive,
        written: Some(Box::new(written.clone())),
        ..written
    };
}

/// The names that are deprecated in any body of a schema. Each is in a group with all names that its item can have.
#[derive(Default, Debug)]
pub(crate) struct RenamedNames {
    groups: Vec<Vec<String>>,
    /// The index of each name's group.
    positions: HashMap<String, usize>,
}

impl RenamedNames {
    pub(super) fn new(bodies: &[Body]) -> Self {
        let mut names = Self::default();
        for item in bodies.iter().flat_map(|body| &body.items).filter(|it| it.is_deprecated()) {
            let (old, current) = (names.add(item.name()), names.add(item.current_name()));
            names.merge(old, current);
        }
        names
    }

    /// Checks whether `name` is deprecated, or is the current name of an alias.
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.positions.contains_key(name)
    }

    /// Returns all names that the item with this `name` can have, or nothing if it has only one.
    pub(crate) fn synonyms(&self, name: &str) -> &[String] {
        let group = self.positions.get(name).map(|&position| self.groups[position].as_slice());
        group.filter(|group| group.len() > 1).unwrap_or_default()
    }

    pub(crate) fn has_aliases(&self) -> bool {
        self.groups.iter().any(|group| group.len() > 1)
    }

    /// Returns the index of the group with this `name`, which may be a new one.
    fn add(&mut self, name: &str) -> usize {
        *self.positions.entry(name.to_owned()).or_insert_with(|| {
            self.groups.push(vec![name.to_owned()]);
            self.groups.len() - 1
        })
    }

    fn merge(&mut self, from: usize, into: usize) {
        if from == into {
            return;
        }

        for name in std::mem::take(&mut self.groups[from]) {
            self.positions.insert(name.clone(), into);
            self.groups[into].push(name);
        }
    }
}
