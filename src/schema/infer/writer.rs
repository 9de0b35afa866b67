//! Output of the contents of sample files as a schema document.

use super::{CommonType, SampleAttribute, SampleBlocks, SampleBody};
use crate::schema::bundle::META_SCHEMA;
use crate::syntax::escape::in_quotes;
use std::fmt::Write as _;

/// Writer of an inferred schema. In its methods, `indent` precedes the header of the written block.
pub(super) struct SampleWriter {
    pub(super) out: String,
    /// Whether an item is required if every sample of its parent contains it.
    pub(super) infers_required: bool,
}

impl SampleWriter {
    pub(super) fn write_document(mut self, root: &SampleBody) -> String {
        let _ = writeln!(self.out, "__schema = {}", in_quotes(META_SCHEMA));
        self.out.push_str("__id     = \"local://inferred\"\n\n");
        self.write_body(root, "");
        self.out
    }

    /// Writes a `body` block.
    fn write_body(&mut self, body: &SampleBody, indent: &str) {
        // A name that is used for both an attribute and a block cannot be declared, and neither can
        // a block type whose number of labels varies. Only an open body accepts such items.
        let attributes =
            body.attributes.iter().filter(|(name, _)| !body.blocks.contains_key(*name));
        let blocks: Vec<_> = body
            .blocks
            .iter()
            .filter(|(name, _)| !body.attributes.contains_key(*name))
            .filter(|(_, blocks)| blocks.label_count.is_some())
            .collect();
        let is_open = body.is_too_deep || blocks.len() < body.blocks.len();

        let _ = writeln!(self.out, "{indent}body {{");
        if is_open {
            let _ = writeln!(self.out, "{indent}  open = true\n");
        }

        let item_indent = format!("{indent}  ");
        let mut separator = "";
        for (name, attribute) in attributes {
            self.out.push_str(separator);
            self.write_attribute(name, attribute, body, &item_indent);
            separator = "\n";
        }
        for (block_type, blocks) in blocks {
            self.out.push_str(separator);
            self.write_block(block_type, blocks, body, &item_indent);
            separator = "\n";
        }

        let _ = writeln!(self.out, "{indent}}}");
    }

    /// Writes an `attribute` block.
    fn write_attribute(
        &mut self,
        name: &str,
        attribute: &SampleAttribute,
        parent: &SampleBody,
        indent: &str,
    ) {
        let mut settings = Vec::new();
        if let CommonType::Exactly(value_type) = &attribute.value_type {
            settings.push(format!("type = {value_type}"));
        }
        if self.infers_required && attribute.count == parent.body_count {
            settings.push("required = true".to_owned());
        }

        if settings.is_empty() {
            let _ = writeln!(self.out, "{indent}attribute {} {{}}", in_quotes(name));
            return;
        }

        let _ = writeln!(self.out, "{indent}attribute {} {{", in_quotes(name));
        self.write_settings(&settings, indent);
        let _ = writeln!(self.out, "{indent}}}");
    }

    /// Writes a `block_header` block.
    fn write_block(
        &mut self,
        block_type: &str,
        blocks: &SampleBlocks,
        parent: &SampleBody,
        indent: &str,
    ) {
        let mut settings = Vec::new();
        if let Some(label_count @ 1..) = blocks.label_count {
            settings.push(format!("label_names = [{}]", label_names(label_count)));
        }
        if self.infers_required && blocks.parent_count == parent.body_count {
            settings.push("required = true".to_owned());
        }

        let _ = writeln!(self.out, "{indent}block_header {} {{", in_quotes(block_type));
        if !settings.is_empty() {
            self.write_settings(&settings, indent);
            self.out.push('\n');
        }
        self.write_body(&blocks.body, &format!("{indent}  "));
        let _ = writeln!(self.out, "{indent}}}");
    }

    /// Writes the attributes of a block whose header has this `indent`.
    fn write_settings(&mut self, settings: &[String], indent: &str) {
        for setting in settings {
            let _ = writeln!(self.out, "{indent}  {setting}");
        }
    }
}

/// Returns `"name"` for one label, and `"label1", "label2"` for two.
fn label_names(count: usize) -> String {
    if count == 1 {
        return "\"name\"".to_owned();
    }

    let names: Vec<String> = (1..=count).map(|number| format!("\"label{number}\"")).collect();
    names.join(", ")
}
