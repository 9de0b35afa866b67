//! Rewrites an attribute as blocks: one for each of its elements, or one with its whole value.
//!
//! The `content` of a built-in migration is the template of each block. Its placeholders are `each.key` and
//! `each.value` for an element, or `old` for the whole value:
//!
//! ```hcl
//! content = ["order = each.key", "compute_environment = each.value"]
//! content = ["name = \"vpc-id\"", "values = [old]"]
//! ```

use super::body_edits::replace_item;
use super::error::{MigrationError, MigrationResult, OrUnusualForm};
use super::item::{comments_in, extent_with_comments, has_comments_in_value};
use super::rewriter::ItemRewriter;
use super::setting::{BlockSetting, check_not_set};
use crate::diagnostic::edit::Edit;
use crate::languages::lint_files::migrations::ItemChange;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::edit::Comments;
use crate::syntax::parse::unwrapped;

/// The body of each new block, with placeholders. Only built-in migrations have one, so its text is not user code.
struct BlockTemplate {
    text: String,
}

impl BlockTemplate {
    /// Checks whether there is a block for each element, and not one for the whole value.
    fn is_for_each_element(&self) -> bool {
        self.text.contains("each.")
    }

    /// Checks whether it reads an attribute of the element, as in `each.value.name`.
    fn selects_from_element(&self) -> bool {
        self.text.contains("each.value.")
    }

    fn with_whole_value(&self, value: &str) -> String {
        self.text.replace("old", value)
    }

    fn with_element(&self, index: usize, element: &str) -> String {
        self.text.replace("each.key", &index.to_string()).replace("each.value", element)
    }

    /// Returns the `content` of a `dynamic` block whose iterator has this name.
    fn with_iterator(&self, name: &str) -> String {
        self.text.replace("each.", &format!("{name}."))
    }
}

impl ItemRewriter<'_> {
    /// Returns the edits that replace the attribute of a setting with blocks.
    pub(super) fn to_blocks(
        &self,
        setting: &BlockSetting<'_>,
        block_type: &str,
        change: &ItemChange,
    ) -> MigrationResult<Vec<Edit>> {
        let attribute = setting.items[0];
        let tree = attribute.tree().or_unusual_form(attribute)?;
        if tree.expression().is_heredoc_template() {
            return Err(MigrationError::unusual_form(attribute));
        }
        if let Some(need) = change.needs {
            self.check_need(attribute, need)?;
        }

        let template = BlockTemplate { text: change.content.join(self.line_break) };
        let blocks = if template.is_for_each_element() {
            check_not_set(setting.parent, block_type)?;

            if let Some(elements) = self.literal_elements(attribute, &tree, &template) {
                self.blocks_for_elements(block_type, &template, &elements)
            } else {
                let for_each = self.for_each_value(attribute, &tree, change)?;
                self.dynamic_block(block_type, &template, &for_each)
            }
        } else {
            let old_value = self.source(attribute.value_span())?;
            self.block_text(block_type, &template.with_whole_value(&old_value))
        };

        // An empty list becomes no block at all.
        let code = self.with_attribute_comments(attribute, &blocks);
        if code.is_empty() {
            return Ok(vec![
                attribute.edit().remove(Comments::TakeAlong).or_unusual_form(attribute)?,
            ]);
        }
        Ok(vec![replace_item(attribute, &code).or_unusual_form(attribute)?])
    }

    /// Returns the source text of each element of `[a, b]`, if each can be written into a block of its own.
    fn literal_elements(
        &self,
        attribute: Node<'_>,
        tree: &ValueTree<'_>,
        template: &BlockTemplate,
    ) -> Option<Vec<String>> {
        let elements = unwrapped(tree.expression()).as_array()?;

        if template.selects_from_element() || has_comments_in_value(attribute) {
            return None;
        }
        elements.iter().map(|element| self.source(tree.span_of(element)).ok()).collect()
    }

    fn blocks_for_elements(
        &self,
        block_type: &str,
        template: &BlockTemplate,
        elements: &[String],
    ) -> String {
        let mut blocks = Vec::new();
        for (index, element) in elements.iter().enumerate() {
            blocks.push(self.block_text(block_type, &template.with_element(index, element)));
        }
        blocks.join(&self.line_break.repeat(2))
    }

    /// Returns the `for_each` for the value of an attribute. Unlike an attribute, a `for_each` must not be `null`.
    fn for_each_value(
        &self,
        attribute: Node<'_>,
        tree: &ValueTree<'_>,
        change: &ItemChange,
    ) -> MigrationResult<String> {
        let mut collection = self.source(attribute.value_span())?;
        if !self.possible_values(attribute).iter().all(Type::is_never_null) {
            collection = format!("coalesce({collection}, [])");
        }

        let Some(conversion) = &change.value else { return Ok(collection) };
        conversion
            .substitute(tree.expression(), &collection, self.line_break)
            .or_unusual_form(attribute)
    }

    fn dynamic_block(&self, block_type: &str, template: &BlockTemplate, for_each: &str) -> String {
        // The iterator has the name of the block.
        let content = self.block_text("content", &template.with_iterator(block_type));

        let blank_line = self.line_break.repeat(2);
        let body = format!("for_each = {for_each}{blank_line}{content}");
        self.block_text(&format!("dynamic \"{block_type}\""), &body)
    }

    fn block_text(&self, header: &str, body: &str) -> String {
        let line_break = self.line_break;
        format!("{header} {{{line_break}{body}{line_break}}}")
    }

    /// Puts the comments around the value of an attribute above its new `code`.
    fn with_attribute_comments(&self, attribute: Node<'_>, code: &str) -> String {
        let extent = extent_with_comments(attribute);
        let value = attribute.value_span();

        let mut lines = comments_in(attribute, Span { start: extent.start, end: value.start });
        lines.extend(comments_in(attribute, Span { start: value.end, end: extent.end }));
        lines.push(code);
        lines.join(self.line_break)
    }
}
