//! Loading of the labels of a block type, from `label_names` and from `label` blocks.
//!
//! ```hcl
//! label_names = ["protocol", "name"]
//!
//! label "protocol" { enum = ["http", "https"] }
//! label "name" { pattern = "^[a-z]+$" }
//! ```

use super::SchemaLoader;
use super::settings::{ParsedSchemaFile, SchemaSettings};
use crate::messages::invalid_schema;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::LabelRule;
use crate::syntax::document::Block;
use std::collections::HashSet;

impl SchemaLoader<'_> {
    /// Returns the rules for the labels in a `block_header` block. If both `label_names` and `label`
    /// blocks are given, their numbers must match.
    pub(super) fn read_labels(&mut self, settings: &SchemaSettings<'_>) -> Vec<LabelRule> {
        let mut rules = self.read_label_blocks(settings);

        let Some(label_names) = settings.strings("label_names") else { return rules };
        let span = label_names.span();
        let names = label_names.value;
        if names.is_empty() {
            return rules;
        }

        if names.len() != rules.len() {
            if !rules.is_empty() {
                let diagnostic = invalid_schema::label_count(span, names.len(), rules.len());
                self.report(settings.file.index, diagnostic);
            }
            return names.into_iter().map(LabelRule::unconstrained).collect();
        }

        // Use the order of `label_names` if both contain the same names.
        if names.iter().all(|name| rules.iter().any(|rule| rule.name == *name)) {
            rules.sort_by_key(|rule| names.iter().position(|name| *name == rule.name));
        }
        rules
    }

    fn read_label_blocks(&mut self, settings: &SchemaSettings<'_>) -> Vec<LabelRule> {
        let file = settings.file;
        let rules: Vec<LabelRule> =
            settings.contents.blocks("label").map(|block| self.read_label(file, block)).collect();

        let mut names = HashSet::new();
        for (rule, block) in rules.iter().zip(settings.contents.blocks("label")) {
            if !names.insert(&rule.name) {
                let diagnostic = invalid_schema::duplicate(block.header, "label", &rule.name, None);
                self.report(file.index, diagnostic);
            }
        }
        rules
    }

    fn read_label<'t>(&mut self, file: ParsedSchemaFile<'t>, block: &Block<'t>) -> LabelRule {
        let settings = file.settings(block.body, LANGUAGE.label);
        let name = block.labels.first().map_or_default(|label| label.text.to_string());
        let pattern =
            settings.string("pattern").and_then(|source| self.compile_pattern(file.index, source));

        let permitted = settings.strings("enum");
        if let Some(permitted) = &permitted
            && permitted.value.is_empty()
        {
            self.report(file.index, invalid_schema::empty_enum(permitted.span()));
        }

        LabelRule { name, pattern, permitted, description: settings.description() }
    }
}
