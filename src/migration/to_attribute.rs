//! Rewrites blocks as the attribute that a schema has in their place: an object, or a list of objects. A
//! `dynamic` block becomes a `for` expression.
//!
//! ```hcl
//! set { name = "a" }
//! set { name = "b" }
//! ```
//!
//! These blocks become `set = [{ name = "a" }, { name = "b" }]`.
//!
//! A *setting* is all blocks with one name in a body. The `member` is the attribute in the provider's schema. The
//! *heading* of a block is the comments above it that a blank line separates from it.

use super::body_edits::replace_item;
use super::error::{MigrationError, MigrationResult, OrUnusualForm};
use super::item::extent_with_heading;
use super::item::{
    comments_in, extent_with_comments, has_comments_in_value, heading_of, setting_name,
    span_between_braces,
};
use super::iterator::IteratorVariables;
use super::rewriter::ItemRewriter;
use super::setting::BlockSetting;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::providers::{Flags, SchemaMember};
use crate::semantic::types::CollectionKind;
use crate::span::Span;
use crate::syntax::document::{DynamicNode, Node};
use crate::syntax::edit::Comments;
use crate::syntax::parse::unwrapped;
use std::collections::BTreeMap;

/// The form of the value that the blocks of a setting become.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValueForm {
    Object,
    List,
}

/// Checks whether a member takes objects, which cannot be written as blocks.
pub(super) fn takes_objects(member: &SchemaMember) -> bool {
    member.body().is_some() && !member.is(Flags::BLOCK | Flags::READ_ONLY)
}

/// Returns the form that the blocks of a setting have as the attribute `member`. Refuses if they cannot become
/// that attribute.
fn value_form(setting: &BlockSetting<'_>, member: &SchemaMember) -> MigrationResult<ValueForm> {
    let items = &setting.items;
    if !takes_objects(member) || !items.iter().any(|item| item.is_block()) {
        return Err(MigrationError::NoMigration);
    }

    let old_attribute = items.iter().copied().find(|item| !item.is_block());
    if let Some(attribute) = old_attribute.or(setting.parent.items().attribute(&member.name)) {
        return Err(MigrationError::for_item(attribute, ItemProblem::AlsoSetAsAttribute));
    }

    match *member.layers {
        [] => match items.get(1) {
            Some(&second) => Err(MigrationError::for_item(second, ItemProblem::RepeatedBlock)),
            None => Ok(ValueForm::Object),
        },
        [CollectionKind::List | CollectionKind::Set] => Ok(ValueForm::List),
        _ => Err(MigrationError::for_item(items[0], ItemProblem::NotObjects)),
    }
}

impl ItemRewriter<'_> {
    /// Returns the edits that replace the blocks of a setting with the attribute `member`.
    pub(super) fn to_attribute(
        &self,
        setting: &BlockSetting<'_>,
        member: &SchemaMember,
    ) -> MigrationResult<Vec<Edit>> {
        let Some((&first, later_blocks)) = setting.items.split_first() else {
            return Err(MigrationError::NoMigration);
        };
        let form = value_form(setting, member)?;
        let name = &member.name;

        // The expression for a single `dynamic` block is a list already.
        let needs_list =
            form == ValueForm::List && (!later_blocks.is_empty() || !first.is("dynamic"));
        let code = if needs_list {
            format!("{name} = {}", self.blocks_to_list(&setting.items, member)?)
        } else {
            let value = self.block_to_expression(first, member, form)?;
            self.with_block_comments(first, &format!("{name} = {value}"))
        };

        let extents = later_blocks.iter().map(|block| extent_with_heading(*block));
        let mut edits =
            first.document().remove_all(extents, Comments::TakeInside).or_unusual_form(first)?;
        edits.push(replace_item(first, &code).or_unusual_form(first)?);
        Ok(edits)
    }

    /// Returns the list for several blocks, in their order. If some are `dynamic`, the list is joined from parts:
    /// `concat([{ … }], [for item in var.items : { … }])`.
    fn blocks_to_list(
        &self,
        blocks: &[Node<'_>],
        member: &SchemaMember,
    ) -> MigrationResult<String> {
        let line_break = self.line_break;
        let first = blocks[0];

        if !blocks.iter().any(|block| block.is("dynamic")) {
            let elements = self.blocks_to_lines(blocks, first, member)?;
            return Ok(format!("[{line_break}{elements}]"));
        }

        let mut arguments = Vec::new();
        for group in blocks.chunk_by(|left, right| left.is("dynamic") == right.is("dynamic")) {
            let lines = self.blocks_to_lines(group, first, member)?;

            // Each `dynamic` block is a list already. Adjacent other blocks share one list.
            if group[0].is("dynamic") {
                arguments.push(lines);
            } else {
                arguments.push(format!("[{line_break}{lines}],{line_break}"));
            }
        }
        Ok(format!("concat({line_break}{})", arguments.concat()))
    }

    /// Returns the expression for each block, with its comments, a comma and a line break. The heading of the
    /// `first` block of the setting is left out, since it stays above the attribute.
    fn blocks_to_lines(
        &self,
        blocks: &[Node<'_>],
        first: Node<'_>,
        member: &SchemaMember,
    ) -> MigrationResult<String> {
        let mut lines = String::new();
        for &block in blocks {
            let heading = heading_of(block);
            if block.extent() != first.extent() && !heading.is_empty() {
                lines += self.line_break;
                lines += heading;
            }

            let element = self.block_to_expression(block, member, ValueForm::List)? + ",";
            lines += &self.with_block_comments(block, &element);
            lines += self.line_break;
        }
        Ok(lines)
    }

    /// Surrounds the new `code` for a block with those comments of the block that the code does not contain.
    fn with_block_comments(&self, block: Node<'_>, code: &str) -> String {
        let extent = extent_with_comments(block);
        let block_end = Span::at(block.extent().end as usize);

        let mut lines = Vec::new();
        let mut start = extent.start;
        for copied in copied_spans(block).into_iter().chain([block_end]) {
            lines.extend(comments_in(block, Span { start, end: copied.start }));
            start = copied.end;
        }
        lines.push(code);

        let trailing_comment = block.text(Span { start, end: extent.end });
        lines.join(self.line_break) + trailing_comment
    }

    /// Returns the object for a block. For a `dynamic` block, returns a value of the given `form`.
    fn block_to_expression(
        &self,
        block: Node<'_>,
        member: &SchemaMember,
        form: ValueForm,
    ) -> MigrationResult<String> {
        match block.dynamic_blocks().next() {
            Some(dynamic) => self.dynamic_to_expression(&dynamic, member, form),
            None => self.body_to_object(block, member),
        }
    }

    fn dynamic_to_expression(
        &self,
        dynamic: &DynamicNode<'_>,
        member: &SchemaMember,
        form: ValueForm,
    ) -> MigrationResult<String> {
        let line_break = self.line_break;
        let block = dynamic.block;

        let IteratorVariables { names, edits } = IteratorVariables::new(dynamic)?;
        let uses_iterator = !edits.is_empty();
        let content = block.items().find("content").or_unusual_form(block)?;
        let object = self.with_edits(edits).body_to_object(content, member)?;

        // `for_each = var.enabled ? [1] : []` needs no loop.
        let for_each = dynamic.for_each().or_unusual_form(block)?;
        if !uses_iterator && let Some(condition) = switch_condition(for_each) {
            let condition = self.source(condition)?;
            return Ok(match form {
                ValueForm::Object => format!("{condition} ? {object} : null"),
                ValueForm::List => {
                    format!("{condition} ? [{line_break}{object},{line_break}] : []")
                }
            });
        }

        let mut collection = self.source(for_each.value_span())?;
        if for_each.tree().or_unusual_form(for_each)?.expression().is_conditional() {
            collection = format!("({collection})");
        }

        let list = format!("[{line_break}for {names} in {collection} : {object}{line_break}]");
        Ok(match form {
            ValueForm::Object => format!("one({list})"),
            ValueForm::List => list,
        })
    }

    /// Returns the body of a block, with attributes in place of its nested blocks.
    fn body_to_object(&self, block: Node<'_>, member: &SchemaMember) -> MigrationResult<String> {
        let mut nested_members = BTreeMap::new();
        for item in block.items().iter() {
            // In an object, an unknown name is not an error, and would be dropped.
            let name = setting_name(item);
            let Some(item_member) = member.get(&name) else {
                return Err(MigrationError::for_item(item, ItemProblem::UnusualForm));
            };
            if item.is_block() {
                nested_members.insert(name, item_member);
            }
        }

        let mut edits = Vec::new();
        for (name, nested_member) in nested_members {
            edits.extend(self.to_attribute(&BlockSetting::new(block, &name), nested_member)?);
        }

        let body = span_between_braces(block).or_unusual_form(block)?;
        Ok(format!("{{{}}}", self.with_edits(edits).source(body)?))
    }
}

/// Returns the parts of a block that its expression copies with their comments.
fn copied_spans(block: Node<'_>) -> Vec<Span> {
    if !block.is("dynamic") {
        return vec![block.extent()];
    }

    block
        .items()
        .iter()
        .filter(|item| !item.is("iterator"))
        .map(|item| if item.is_block() { item.extent() } else { item.value_span() })
        .collect()
}

/// Returns the span of the condition in `CONDITION ? [1] : []`, which only turns a block on or off.
fn switch_condition(for_each: Node<'_>) -> Option<Span> {
    if has_comments_in_value(for_each) {
        return None;
    }

    let tree = for_each.tree()?;
    let conditional = unwrapped(tree.expression()).as_conditional()?;
    let if_true = conditional.true_expr.as_array()?;
    let if_false = conditional.false_expr.as_array()?;
    if if_true.len() != 1 || !if_false.is_empty() {
        return None;
    }

    let condition = tree.span_of(&conditional.cond_expr);
    if for_each.text(condition).contains('\n') {
        return None;
    }
    Some(condition)
}
