//! Members as they are shown to users.

use super::{Member, flag};
use crate::eval::{Number, Value};
use crate::schema::Item;
use crate::schema::rules::{AttributeRules, BlockRules, Located};
use crate::schema::types::Type;
use crate::syntax::parse::expression;
use crate::text::listed;

impl Member {
    /// Returns its flags as sentences.
    pub(crate) fn notes(&self) -> String {
        let is_optional =
            self.is(flag::ATTRIBUTE) && !self.is(flag::REQUIRED | flag::READ_ONLY | flag::FIELD);
        let advice = self.replacement.as_ref().map(|name| format!(": use `{name}` instead"));
        let notes = [
            (self.is(flag::DEPRECATED), &*format!("Deprecated{}.", advice.unwrap_or_default())),
            (self.min > 0, "Required."),
            (is_optional, "Optional."),
            (is_optional && self.is(flag::COMPUTED), "Computed if it is not set."),
            (self.is(flag::READ_ONLY), "Read-only."),
            (self.is(flag::WRITE_ONLY), "Write-only."),
            (self.is(flag::SENSITIVE), "Sensitive."),
        ];

        let applying =
            notes.iter().filter(|(applies, _)| *applies).map(|(_, note)| (*note).to_owned());
        applying.chain(self.limits()).collect::<Vec<_>>().join(" ")
    }

    /// Returns what the provider demands of its value as sentences.
    fn limits(&self) -> Vec<String> {
        let Some(rules) = self.rules() else { return Vec::new() };
        let unit = if rules.in_bytes { "bytes" } else { "characters" };
        let limits = [
            rules.length.in_words().map(|limits| format!("Length: {limits} {unit}.")),
            rules.range.in_words().map(|limits| format!("Value: {limits}.")),
            rules.count.in_words().map(|limits| format!("Number: {limits}.")),
            rules.pattern.as_ref().map(|pattern| format!("Matches `{pattern}`.")),
            rules.format.map(|format| format!("Expects {}.", format.noun())),
            (!rules.conflicts.is_empty())
                .then(|| format!("Conflicts with {}.", listed(&rules.conflicts, "and"))),
            (!rules.requires.is_empty())
                .then(|| format!("Requires {}.", listed(&rules.requires, "and"))),
        ];
        limits.into_iter().flatten().collect()
    }

    /// Returns the allowed values of an attribute with a primitive type.
    fn permitted(&self) -> Option<Located<Vec<Value>>> {
        let value = |value: &serde_json::Value| match value.as_str() {
            Some(text) => Some(Value::String(text.to_owned())),
            None => Number::parse(&value.to_string()).map(Value::Number),
        };
        let rules =
            self.rules().filter(|rules| !rules.values.is_empty() && self.layers.is_empty())?;
        Some(Located { value: rules.values.iter().filter_map(value).collect(), origin: None })
    }

    /// Returns the members that can be set in its body, with their types and notes.
    pub(crate) fn described_items(&self) -> Vec<Item> {
        let Some((schema, id)) = self.body().map(super::member::Body::schema) else {
            return Vec::new();
        };

        let mut items = Vec::new();
        for item in &schema.body(*id).items {
            if let Some(member) =
                self.get(item.key().1).filter(|member| !member.is(flag::READ_ONLY))
            {
                items.push(member.describe(item.clone()));
            }
        }
        items
    }

    /// Adds its type and its notes to its `item` in a schema.
    fn describe(&self, mut item: Item) -> Item {
        let description = Some(self.notes()).filter(|notes| !notes.is_empty());
        // The description has the advice.
        let deprecated =
            self.is(flag::DEPRECATED).then(|| Located { value: String::new(), origin: None });
        match &mut item {
            Item::Attribute(attribute) => {
                let written = expression(&self.constraint().to_string());
                let of = written.and_then(|written| Type::read(&written).ok()).unwrap_or_default();
                let rules = AttributeRules {
                    of,
                    description,
                    deprecated,
                    permitted: self.permitted(),
                    ..AttributeRules::default()
                };
                attribute.rules = Some(Box::new(rules));
            }
            Item::Block(block) => {
                block.rules =
                    Some(Box::new(BlockRules { deprecated, description, ..BlockRules::default() }));
            }
        }
        item
    }
}
