//! Members as they are shown to users.

use super::{DefinitionKind, Flags, MemberRules, ProviderSchema, SchemaMember};
use crate::quoting::code_span;
use crate::schema::Item;
use crate::schema::rules::{AttributeRules, BlockRules, Located};
use crate::schema::types::SchemaType;
use crate::semantic::eval::{Number, Value};
use crate::syntax::parse::expression;
use crate::text::listed_in_markdown;

impl ProviderSchema {
    /// Returns the `description` of a type or of a member of it, some `notes`, and the name of the schema with a link to
    /// the documentation.
    pub(crate) fn describe(
        &self,
        kind: DefinitionKind,
        type_name: &str,
        description: &str,
        notes: &str,
    ) -> String {
        let url = self.documentation(kind, type_name);
        let link = url.map_or_default(|url| format!(": [documentation]({url})"));
        let source = format!("{}{link}", code_span(&self.label.to_string()));

        let mut paragraphs = vec![description, notes, &source];
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs.join("\n\n")
    }
}

impl SchemaMember {
    /// Returns its flags and its rules as sentences, such as "Required. Length: 1 to 64 characters."
    pub(crate) fn notes(&self) -> String {
        let mut notes = Vec::new();

        if self.is(Flags::DEPRECATED) {
            notes.push(match &self.replacement {
                Some(replacement) => format!("Deprecated: use {} instead.", code_span(replacement)),
                None => "Deprecated.".to_owned(),
            });
        }

        if self.min > 0 {
            notes.push("Required.".to_owned());
        }
        if self.is(Flags::ATTRIBUTE) && !self.is(Flags::REQUIRED | Flags::READ_ONLY | Flags::FIELD)
        {
            notes.push("Optional.".to_owned());
            if self.is(Flags::COMPUTED) {
                notes.push("Computed if it is not set.".to_owned());
            }
        }

        for (flag, note) in [
            (Flags::READ_ONLY, "Read-only."),
            (Flags::WRITE_ONLY, "Write-only."),
            (Flags::SENSITIVE, "Sensitive."),
        ] {
            if self.is(flag) {
                notes.push(note.to_owned());
            }
        }

        if let Some(rules) = self.rules() {
            notes.extend(describe_rules(rules));
        }
        notes.join(" ")
    }

    /// Returns the members that can be set in its body, with their types and notes.
    pub(crate) fn described_items(&self) -> Vec<Item> {
        let Some(body) = self.body() else { return Vec::new() };
        let (schema, body_id) = body.schema();

        let mut items = Vec::new();
        for item in &schema.body(*body_id).items {
            let (_, name) = item.key();
            if let Some(member) = body.get(name)
                && !member.is(Flags::READ_ONLY)
            {
                items.push(member.describe(item.clone()));
            }
        }
        items
    }

    /// Adds its type and its notes to its `item` in a schema.
    fn describe(&self, mut item: Item) -> Item {
        let notes = self.notes();
        let description = if notes.is_empty() { None } else { Some(notes) };

        // The text of the deprecation is empty, since the description has the advice.
        let deprecated =
            self.is(Flags::DEPRECATED).then(|| Located { value: String::new(), origin: None });

        match &mut item {
            Item::Attribute(attribute) => {
                attribute.rules = Some(Box::new(AttributeRules {
                    of: self.schema_type().unwrap_or_default(),
                    description,
                    deprecated,
                    permitted: self.permitted_values(),
                    ..AttributeRules::default()
                }));
            }
            Item::Block(block) => {
                block.rules =
                    Some(Box::new(BlockRules { deprecated, description, ..BlockRules::default() }));
            }
        }
        item
    }

    /// Returns its type as a schema document would declare it.
    fn schema_type(&self) -> Option<SchemaType> {
        let type_expression = expression(&self.constraint().to_string())?;
        SchemaType::read(&type_expression).ok()
    }

    /// Returns the allowed values of an attribute with a primitive type.
    fn permitted_values(&self) -> Option<Located<Vec<Value>>> {
        let rules = self.rules()?;
        if rules.values.is_empty() || !self.layers.is_empty() {
            return None;
        }

        let values = rules.values.iter().filter_map(string_or_number).collect();
        Some(Located { value: values, origin: None })
    }
}

/// Returns what a provider demands of a value as sentences.
fn describe_rules(rules: &MemberRules) -> Vec<String> {
    let mut sentences = Vec::new();

    if let Some(limits) = rules.length.in_words() {
        let unit = if rules.in_bytes { "bytes" } else { "characters" };
        sentences.push(format!("Length: {limits} {unit}."));
    }
    if let Some(limits) = rules.range.in_words() {
        sentences.push(format!("Value: {limits}."));
    }
    if let Some(limits) = rules.count.in_words() {
        sentences.push(format!("Number: {limits}."));
    }

    if let Some(pattern) = &rules.pattern {
        sentences.push(format!("Matches {}.", code_span(pattern)));
    }
    if let Some(format) = rules.format {
        sentences.push(format!("Expects {}.", format.noun()));
    }

    if !rules.conflicts.is_empty() {
        sentences.push(format!("Conflicts with {}.", listed_in_markdown(&rules.conflicts, "and")));
    }
    if !rules.requires.is_empty() {
        sentences.push(format!("Requires {}.", listed_in_markdown(&rules.requires, "and")));
    }
    sentences
}

fn string_or_number(json: &serde_json::Value) -> Option<Value> {
    match json.as_str() {
        Some(text) => Some(Value::String(text.to_owned())),
        None => Number::parse(&json.to_string()).map(Value::Number),
    }
}
