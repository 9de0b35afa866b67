//! Bundling of a schema and its imports into one document of the latest draft.
//!
//! The bundle is generated from the loaded schema, not from the text of the documents, so that it
//! accepts exactly the same files. Bodies that several blocks share are written once and referenced
//! afterwards. Bodies that are implicitly open in an early draft are marked as open. Comments are
//! not preserved.

mod shared_bodies;
mod writer;

use super::rules::{AttributeRules, BlockRules, Group, LabelRule, Located, Validation, Variant};
use super::types::SchemaType;
use super::{Attribute, Block, Body, BodyId, Item, Schema};
use crate::semantic::eval::{Number, Value};
use crate::syntax::escape::in_quotes;
use crate::syntax::lexer::lex;
use crate::syntax::literal::breaks_line;
use shared_bodies::shared_body_ids;
use std::collections::{HashMap, HashSet};
use writer::BlockWriter;

/// Value of `__schema` in generated documents.
pub(crate) const META_SCHEMA: &str = "https://raw.githubusercontent.com/avestura/hcl-schema/refs/heads/main/schema/draft/2026-09/.schema.hcl";

/// Returns `schema` with the body `root` as the text of a single document with the given `id`.
pub(crate) fn bundle(schema: &Schema, root: BodyId, id: Option<&str>) -> String {
    let mut bundler = SchemaBundler {
        schema,
        shared_ids: shared_body_ids(schema, root),
        written_bodies: HashSet::from([root]),
        out: BlockWriter::new(),
    };

    bundler.out.set("__schema", &in_quotes(META_SCHEMA));
    // hcl-schema requires an ID.
    bundler.out.set("__id", &in_quotes(id.unwrap_or("local://bundle")));
    bundler.write_body(root);

    bundler.out.finish()
}

/// Writer of a loaded schema as a schema document.
struct SchemaBundler<'s> {
    schema: &'s Schema,
    /// The IDs of the bodies that several blocks use.
    shared_ids: HashMap<BodyId, String>,
    /// The shared bodies that later blocks refer to with `ref`.
    written_bodies: HashSet<BodyId>,
    out: BlockWriter,
}

impl SchemaBundler<'_> {
    /// Writes a `body` block.
    fn write_body(&mut self, id: BodyId) {
        let body = self.schema.body(id);

        self.out.open("body");
        if body.open {
            self.out.set("open", "true");
        }
        for item in &body.items {
            match item {
                Item::Attribute(attribute) => self.write_attribute(attribute, body),
                Item::Block(block) => self.write_block(block),
            }
        }
        if !body.variants.is_empty() {
            self.write_variants(&body.variants);
        }
        self.out.close();
    }

    /// Writes a `one_of` block.
    fn write_variants(&mut self, variants: &[Variant]) {
        self.out.open("one_of");
        for variant in variants {
            self.out.open(&format!("variant {}", in_quotes(&variant.name)));
            self.write_description(variant.description.as_deref());
            self.write_body(variant.body);
            self.out.close();
        }
        self.out.close();
    }

    /// Writes an `attribute` block.
    fn write_attribute(&mut self, attribute: &Attribute, parent: &Body) {
        self.out.open(&format!("attribute {}", in_quotes(&attribute.name)));

        if let Some(rules) = attribute.rules.as_deref().map(AttributeRules::as_written) {
            // `type = any` keeps an alias from inheriting a type.
            let overrides_type = rules.type_origin.is_some() && rules.replacement.is_some();
            if rules.of != SchemaType::Any || overrides_type {
                self.out.set("type", &rules.of.to_string());
            }
            if attribute.required {
                self.out.set("required", "true");
            }
            self.write_attribute_rules(rules);
            if let Some(replacement) = &rules.replacement {
                self.out.set("replaced_by", &in_quotes(&replacement.name));
                for (setting, value) in &replacement.further_changes {
                    self.out.set(setting, &in_quotes(value));
                }
            }

            for group in parent.groups.iter().filter(|group| group.is_declared_by(&attribute.name))
            {
                self.write_group(group);
            }
            for validation in &rules.validations {
                self.write_validation(validation);
            }
        }

        self.out.close();
    }

    fn write_attribute_rules(&mut self, rules: &AttributeRules) {
        if let Some(default) = &rules.default {
            self.out.set("default", default);
        }
        self.write_description(rules.description.as_deref());
        if rules.sensitive {
            self.out.set("sensitive", "true");
        }
        self.write_deprecation(rules.deprecated.as_ref());

        if let Some(permitted) = &rules.permitted {
            self.out.set("enum", &list_literal(&permitted.value));
        }
        if let Some(pattern) = &rules.pattern {
            self.out.set("pattern", &in_quotes(&pattern.value.source));
        }
        if let Some(min) = &rules.min {
            self.out.set("min", &number_literal(&min.value));
        }
        if let Some(max) = &rules.max {
            self.out.set("max", &number_literal(&max.value));
        }

        self.write_siblings("conflicts_with", &rules.conflicts_with);
        self.write_siblings("required_with", &rules.required_with);
    }

    fn write_siblings(&mut self, setting: &str, siblings: &[Located<String>]) {
        if !siblings.is_empty() {
            self.out.set(setting, &string_list(siblings.iter().map(|sibling| &sibling.value)));
        }
    }

    /// Writes a group as a setting of its first attribute.
    fn write_group(&mut self, group: &Group) {
        let setting = if group.exactly_one { "exactly_one_of" } else { "at_least_one_of" };

        // A group with a single name refers to the attribute itself.
        let names = if group.names.len() > 1 { &group.names[1..] } else { &group.names };
        self.out.set(setting, &string_list(names.iter()));
    }

    fn write_validation(&mut self, validation: &Validation) {
        let source = &validation.source;

        self.out.open("validation");
        if breaks_line(&lex(source)) {
            self.out.set("condition", &format!("({source}\n)"));
        } else {
            self.out.set("condition", source);
        }
        self.out.set("error_message", &in_quotes(&validation.message));
        self.out.close();
    }

    /// Writes a `block_header` block.
    fn write_block(&mut self, block: &Block) {
        self.out.open(&format!("block_header {}", in_quotes(&block.block_type)));

        if block.min > 0 {
            self.out.set("min_items", &block.min.to_string());
        }
        if let Some(max) = block.max {
            self.out.set("max_items", &max.to_string());
        }
        if let Some(rules) = &block.rules {
            self.write_block_rules(rules);
        }
        if !block.inherits_body() {
            self.write_body_or_reference(block.body);
        }

        self.out.close();
    }

    /// Writes the body of a block. A shared body gets an `id`, and later blocks get a `ref` to it.
    fn write_body_or_reference(&mut self, body: BodyId) {
        if let Some(id) = self.shared_ids.get(&body) {
            let is_first_use = self.written_bodies.insert(body);
            if !is_first_use {
                self.out.set("ref", &format!("block_header.{id}"));
                return;
            }
            self.out.set("id", &in_quotes(id));
        }

        self.write_body(body);
    }

    fn write_block_rules(&mut self, rules: &BlockRules) {
        if rules.unique_labels.is_some() {
            self.out.set("unique_labels", "true");
        }
        self.write_deprecation(rules.deprecated.as_ref());
        if let Some(replacement) = &rules.replacement {
            self.out.set("replaced_by", &in_quotes(&replacement.value));
        }
        self.write_description(rules.description.as_deref());

        if rules.labels.iter().any(needs_label_block) {
            for label in &rules.labels {
                self.write_label(label);
            }
        } else if !rules.labels.is_empty() {
            self.out.set("label_names", &string_list(rules.labels.iter().map(|label| &label.name)));
        }
    }

    fn write_label(&mut self, label: &LabelRule) {
        self.out.open(&format!("label {}", in_quotes(&label.name)));
        if let Some(pattern) = &label.pattern {
            self.out.set("pattern", &in_quotes(&pattern.value.source));
        }
        if let Some(permitted) = &label.permitted {
            self.out.set("enum", &string_list(permitted.value.iter()));
        }
        self.write_description(label.description.as_deref());
        self.out.close();
    }

    fn write_description(&mut self, description: Option<&str>) {
        if let Some(description) = description {
            self.out.set("description", &in_quotes(description));
        }
    }

    fn write_deprecation(&mut self, message: Option<&Located<String>>) {
        let Some(message) = message else { return };

        // For hcl-schema, an empty text means that nothing is deprecated.
        if message.value.is_empty() {
            self.out.set("deprecated", "true");
        } else {
            self.out.set("deprecated", &in_quotes(&message.value));
        }
    }
}

/// Checks whether a label has rules that `label_names` cannot express.
fn needs_label_block(label: &LabelRule) -> bool {
    label.pattern.is_some() || label.permitted.is_some() || label.description.is_some()
}

/// Formats a value as an HCL expression.
pub(crate) fn literal(value: &Value) -> String {
    match value {
        Value::Null(_) => "null".to_owned(),
        Value::Bool(value) => value.to_string(),
        // HCL has no literal for infinity.
        Value::Number(number) if number.is_infinite() => {
            if number.is_negative() { "-1 / 0" } else { "1 / 0" }.to_owned()
        }
        Value::Number(number) => number_literal(number),
        Value::String(text) => in_quotes(text),
        Value::Tuple(elements) | Value::List(_, elements) => list_literal(elements),
        Value::Object(entries) | Value::Map(_, entries) => {
            let entries: Vec<String> = entries
                .iter()
                .map(|(key, value)| format!("{} = {}", in_quotes(key), literal(value)))
                .collect();
            format!("{{ {} }}", entries.join(", "))
        }
    }
}

/// Formats a number as an HCL expression. A number that hcl-edit cannot parse is written as
/// `0 + "…"`.
fn number_literal(number: &Number) -> String {
    let text = number.text().unwrap_or_default();
    let is_parsable = text.parse::<f64>().is_ok_and(f64::is_finite);
    if is_parsable { text } else { format!("0 + {}", in_quotes(&text)) }
}

fn list_literal(elements: &[Value]) -> String {
    let elements: Vec<String> = elements.iter().map(literal).collect();
    format!("[{}]", elements.join(", "))
}

fn string_list<'a>(strings: impl Iterator<Item = &'a String>) -> String {
    let elements: Vec<String> = strings.map(|string| in_quotes(string)).collect();
    format!("[{}]", elements.join(", "))
}
