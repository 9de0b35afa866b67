//! The edits that rename, convert, move, copy or remove a setting inside of its block.
//!
//! An *item* is an attribute or a block, and a *setting* is all items with one name in a block. A setting that only
//! gets a new name or value is edited where it stands. Any other setting is rewritten to *fragments*, the texts of
//! new items with the paths of their blocks. The fragment `filter.prefix` joins an existing block:
//!
//! ```hcl
//! prefix = "logs/" # moves into `filter`
//! filter {}
//! ```

use super::body_edits::{append_to_body, remove_items, replace_item};
use super::error::{MigrationError, MigrationResult, OrUnusualForm};
use super::fragment::{BodyFragment, formatted};
use super::item::name_span;
use super::iterator::rename_iterator;
use super::rewriter::{ItemRewriter, ItemRule};
use super::setting::{BlockSetting, SettingParent, check_not_set};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::languages::lint_files::migrations::{ItemChange, ItemDestination};
use crate::syntax::document::Node;
use crate::syntax::edit::Spacing;
use crate::text::listed;

impl ItemRewriter<'_> {
    /// Returns the edits for a setting that stays in its block.
    pub(super) fn rewrite_in_place(
        &self,
        setting: &BlockSetting<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<Edit>> {
        let Some(new_name) = rule.change.sibling(&setting.name) else {
            return self.restructure(setting, rule);
        };
        if !rule.change.content.is_empty() {
            return self.to_blocks(setting, new_name, rule.change);
        }
        if new_name != setting.name {
            check_not_set(setting.parent, new_name)?;
        }

        let mut edits = Vec::new();
        for &item in &setting.items {
            if item.is_block() {
                edits.extend(self.rename_block(item, new_name, rule)?);
            } else {
                edits.extend(self.rename_attribute(item, new_name, rule)?);
            }
        }
        Ok(edits)
    }

    /// Returns the edits for the name and the value of an attribute that keeps its place.
    fn rename_attribute(
        &self,
        attribute: Node<'_>,
        new_name: &str,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<Edit>> {
        let is_rule_for_blocks = rule.change.body.is_some();
        if is_rule_for_blocks {
            return Err(MigrationError::unusual_form(attribute));
        }

        let mut edits = vec![Edit::replace(name_span(attribute), new_name)];
        let new_value = self.new_value(attribute, rule)?;
        if new_value != attribute.text(attribute.value_span()) {
            edits.push(Edit::replace(attribute.value_span(), new_value));
        }
        Ok(edits)
    }

    /// Returns the edits for the type and the body of a block that keeps its place.
    fn rename_block(
        &self,
        block: Node<'_>,
        new_name: &str,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<Edit>> {
        let is_rule_for_attributes = rule.change.value.is_some();
        if is_rule_for_attributes {
            return Err(MigrationError::unusual_form(block));
        }
        let rename = Edit::replace(name_span(block), new_name);

        let Some(dynamic) = block.dynamic_blocks().next() else {
            if rule.change.body.is_none() {
                return Ok(vec![rename]);
            }
            let code = BodyFragment::join(self.rewrite_item(block, rule)?, self.line_break);
            return Ok(vec![replace_item(block, &code).or_unusual_form(block)?]);
        };

        // In `dynamic "rule" { … }`, the label is also the name of the iterator.
        let Some(body_change) = &rule.change.body else {
            let mut edits = vec![rename];
            edits.extend(rename_iterator(&dynamic, new_name)?);
            return Ok(edits);
        };

        let content = block.items().find("content").or_unusual_form(block)?;
        let rewriter = self.with_edits(rename_iterator(&dynamic, new_name)?);
        let fragments = rewriter.rewrite_body(content, body_change)?;

        let code = BodyFragment::block("content", fragments, self.line_break).text;
        let new_content = formatted(&code).and_then(|code| content.edit().replace(code));
        Ok(vec![rename, new_content.or_unusual_form(block)?])
    }

    /// Returns the edits for a setting that is removed, becomes several items, or moves into a nested block.
    fn restructure(
        &self,
        setting: &BlockSetting<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<Edit>> {
        let mut edits = Vec::new();
        let mut removed_items = Vec::new();
        let mut nested_fragments = Vec::new();

        for &item in &setting.items {
            let mut fragments = self.rewrite_item(item, rule)?;
            nested_fragments
                .extend(fragments.extract_if(.., |fragment| fragment.parent().is_some()));

            for fragment in &fragments {
                // A fragment with the old name takes the place of the old item.
                if fragment.path != [&*setting.name] {
                    check_room_for(setting.parent, fragment)?;
                }
            }

            if fragments.is_empty() {
                removed_items.push(item);
            } else {
                let code = BodyFragment::join(fragments, self.line_break);
                edits.push(replace_item(item, &code).or_unusual_form(item)?);
            }
        }

        let remaining_items = setting.parent.items().iter().count() - removed_items.len();
        edits.extend(
            remove_items(setting.parent.document(), &removed_items)
                .or_unusual_form(setting.parent.first_node())?,
        );
        edits.extend(self.insert_fragments(setting.parent, nested_fragments, remaining_items)?);
        Ok(edits)
    }

    /// Returns the edits that add fragments to a block that keeps `item_count` of its items. A fragment such as
    /// `filter.prefix` goes into the existing block `filter`, if there is one.
    fn insert_fragments(
        &self,
        block: SettingParent<'_>,
        mut fragments: Vec<BodyFragment>,
        item_count: usize,
    ) -> MigrationResult<Vec<Edit>> {
        let parent_types: Vec<String> =
            fragments.iter().filter_map(BodyFragment::parent).map(str::to_owned).collect();

        let mut edits = Vec::new();
        for parent_type in parent_types {
            match BlockSetting::new(block, &parent_type).items[..] {
                // The block is created below, when the remaining fragments are joined.
                [] => {}
                [parent] if parent.is_block() && !parent.is("dynamic") => {
                    let children = BodyFragment::take_children(&mut fragments, &parent_type);
                    let sibling_count = parent.items().iter().count();
                    edits.extend(self.insert_fragments(parent.into(), children, sibling_count)?);
                }
                [.., last] => {
                    return Err(MigrationError::for_item(last, ItemProblem::NotSingleBlock));
                }
            }
        }

        edits.extend(self.append_fragments(block, fragments, item_count)?);
        Ok(edits)
    }

    /// Returns the edits that add fragments after the `item_count` items of a block.
    fn append_fragments(
        &self,
        block: SettingParent<'_>,
        fragments: Vec<BodyFragment>,
        item_count: usize,
    ) -> MigrationResult<Vec<Edit>> {
        let Some(first) = fragments.first() else { return Ok(Vec::new()) };
        for fragment in &fragments {
            check_room_for(block, fragment)?;
        }

        let spacing = if first.becomes_block() && item_count > 0 {
            Spacing::BlankLine
        } else {
            Spacing::None
        };
        let code = BodyFragment::join(fragments, self.line_break);
        append_to_body(block, &code, spacing).or_unusual_form(block.first_node())
    }
}

/// Refuses if a block already has an item with the name of a fragment.
fn check_room_for(block: SettingParent<'_>, fragment: &BodyFragment) -> MigrationResult<()> {
    match fragment.path.first() {
        Some(name) => check_not_set(block, name),
        None => Ok(()),
    }
}

/// Returns the title of the fix for the setting `name`. The title shows no value, since that could be a secret.
pub(super) fn fix_title(name: &str, change: &ItemChange) -> String {
    if let Some(new_name) = change.sibling(name) {
        if new_name == name {
            return "convert the value".to_owned();
        }
        if change.keeps_value() {
            return format!("rename it to `{new_name}`");
        }
    }

    match &change.to {
        ItemDestination::Paths(paths) => format!("replace it with {}", listed(paths, "and")),
        ItemDestination::Parent => "move its contents out of the block".to_owned(),
        ItemDestination::SameName | ItemDestination::Nowhere => {
            if change.adds.is_empty() {
                "remove it".to_owned()
            } else {
                format!("write {}", listed(&change.adds, "and"))
            }
        }
    }
}
