//! Turns old items into the fragments of new items, as a migration describes. All comments are kept.
//!
//! An *item* is an attribute or a block. A [*fragment*](BodyFragment) is the text of one new item, with the path
//! of blocks that it belongs in. With `to = "cpu_options.core_count"`, the attribute `cpu_core_count = 2` becomes
//! a fragment that is later joined with others:
//!
//! ```hcl
//! cpu_options {
//!   core_count = 2
//! }
//! ```
//!
//! A *variant* is one of several alternatives that a migration lists for the items in an old block.

use super::error::{MigrationError, MigrationResult, OrUnusualForm};
use super::fragment::BodyFragment;
use super::item::{
    comments_in, extent_with_comments, setting_name, span_after_name, span_between_braces,
};
use super::matching::condition_holds;
use super::setting::{BlockSetting, SettingParent};
use crate::diagnostic::edit::{Edit, apply_within};
use crate::diagnostic::refusal::ItemProblem;
use crate::languages::lint_files::migrations::{BodyChange, BodyItem, ItemChange, ItemDestination};
use crate::languages::terraform::pass::ModuleContext;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::edit::line_break;

/// A rewriter for the items of one file. Its methods refuse if a change does not cover an item as it is written.
#[derive(Clone)]
pub(super) struct ItemRewriter<'a> {
    /// The source of values in Terraform. In other languages, only literals are known.
    pub(super) module: Option<&'a ModuleContext<'a>>,
    pub(super) line_break: &'static str,
    text: &'a str,
    /// The edits that apply to all text that is copied, such as the new name of an iterator.
    edits: Vec<Edit>,
}

/// The change for one attribute or type of blocks, and what is known about the old item.
#[derive(Clone, Copy)]
pub(super) struct ItemRule<'a> {
    pub(super) change: &'a ItemChange,
    /// Whether the old attribute had to be set, so that it is not `null`.
    pub(super) is_required: bool,
}

impl<'a> ItemRule<'a> {
    /// Returns the rule for an item that may be `null`.
    pub(super) fn optional(change: &'a ItemChange) -> Self {
        Self { change, is_required: false }
    }
}

impl<'a> ItemRewriter<'a> {
    /// Creates a rewriter for the file that has this `parent`.
    pub(super) fn new(
        parent: impl Into<SettingParent<'a>>,
        module: Option<&'a ModuleContext<'a>>,
    ) -> Self {
        let text = parent.into().document().text();
        Self { module, line_break: line_break(text), text, edits: Vec::new() }
    }

    /// Returns a rewriter that also applies `edits`. They replace the earlier edits that they contain.
    pub(super) fn with_edits(&self, mut edits: Vec<Edit>) -> Self {
        let mut earlier_edits = self.edits.clone();
        earlier_edits.retain(|earlier| !edits.iter().any(|edit| edit.span.covers(earlier.span)));

        edits.extend(earlier_edits);
        Self { edits, ..*self }
    }

    /// Returns the text at a span, after the edits in that span.
    pub(super) fn source(&self, span: Span) -> MigrationResult<String> {
        apply_within(&self.text[span.range()], span, &self.edits)
            .ok_or_else(MigrationError::overlapping_edits)
    }

    /// Rewrites an item, with the comments directly above and after it.
    pub(super) fn rewrite_item(
        &self,
        item: Node<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<BodyFragment>> {
        self.rewrite_item_from(extent_with_comments(item).start, item, rule)
    }

    /// Rewrites an item with its comments. The comments before it begin at the offset `start`.
    fn rewrite_item_from(
        &self,
        start: u32,
        item: Node<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<BodyFragment>> {
        let mut fragments = self.rewrite_code(item, rule)?;
        fragments.extend(rule.change.adds.iter().map(|source| BodyFragment::parse(source)));

        let before = item.text(Span { start, end: item.extent().start });
        let after =
            item.text(Span { start: item.extent().end, end: extent_with_comments(item).end });
        Ok(with_surrounding_comments(before, fragments, after))
    }

    /// Rewrites an item without the comments around it.
    fn rewrite_code(
        &self,
        item: Node<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<BodyFragment>> {
        // An item that is removed is rewritten too, since that checks the conditions of the change.
        let fragments = if !item.is_block() && rule.change.body.is_none() {
            self.rewrite_attribute(item, rule)?
        } else {
            self.rewrite_block(item, rule.change)?
        };
        if rule.change.to != ItemDestination::Nowhere {
            return Ok(fragments);
        }

        let comments = comments_in(item, item.extent());
        Ok(comments.into_iter().map(|text| BodyFragment::comments(text.to_owned())).collect())
    }

    /// Returns an attribute with the new value for each new path.
    fn rewrite_attribute(
        &self,
        attribute: Node<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<Vec<BodyFragment>> {
        // The `=`, with the spaces and comments around it.
        let separator =
            Span { start: attribute.name_span().end, end: attribute.value_span().start };
        let after_name = attribute.text(separator).to_owned() + &self.new_value(attribute, rule)?;

        let name = setting_name(attribute);
        let paths = rule.change.paths(&name);
        Ok(paths.iter().map(|path| BodyFragment::item(path, &after_name)).collect())
    }

    fn rewrite_block(
        &self,
        block: Node<'_>,
        change: &ItemChange,
    ) -> MigrationResult<Vec<BodyFragment>> {
        let is_change_for_attributes = change.value.is_some();
        if is_change_for_attributes {
            return Err(MigrationError::unusual_form(block));
        }

        let name = setting_name(block);
        let paths = change.paths(&name);

        if let Some(body_change) = &change.body {
            let fragments = self.rewrite_body(block, body_change)?;
            return Ok(match paths[..] {
                [path] => vec![BodyFragment::block(path, fragments, self.line_break)],
                // The items take the place of their block.
                _ => fragments,
            });
        }

        if block.is("dynamic") {
            return Ok(vec![self.copy_dynamic_block(block, &name, change)?]);
        }

        let after_name = self.source(span_after_name(block))?;
        let copies = paths
            .iter()
            .map(|path| BodyFragment { is_block: true, ..BodyFragment::item(path, &after_name) });
        Ok(copies.collect())
    }

    /// Copies a `dynamic` block. Refuses to give it a new name, since its iterator may have the old `name` too.
    fn copy_dynamic_block(
        &self,
        block: Node<'_>,
        name: &str,
        change: &ItemChange,
    ) -> MigrationResult<BodyFragment> {
        if !matches!(change.to, ItemDestination::SameName | ItemDestination::Nowhere) {
            return Err(MigrationError::unusual_form(block));
        }

        let text = self.source(block.extent())?;
        Ok(BodyFragment { text, is_block: true, ..BodyFragment::item(name, "") })
    }

    /// Rewrites the contents of a block.
    pub(super) fn rewrite_body(
        &self,
        block: Node<'_>,
        change: &BodyChange,
    ) -> MigrationResult<Vec<BodyFragment>> {
        let has_needed_item = change.needs_any.is_empty()
            || change.needs_any.iter().any(|name| block.items().find(name).is_some());
        if !has_needed_item {
            let problem = ItemProblem::LacksAllOf { names: change.needs_any.clone() };
            return Err(MigrationError::for_item(block, problem));
        }

        let mut fragments = if change.variants.is_empty() {
            let variant_items = &[];
            self.rewrite_items(block, &change.items, variant_items)?
        } else {
            self.rewrite_with_variant(block, change)?
        };

        for source in &change.defaults {
            add_default(&mut fragments, BodyFragment::parse(source));
        }
        Ok(fragments)
    }

    /// Rewrites the items in a block with the first variant that covers them.
    fn rewrite_with_variant(
        &self,
        block: Node<'_>,
        change: &BodyChange,
    ) -> MigrationResult<Vec<BodyFragment>> {
        for variant in &change.variants {
            if condition_holds(variant.condition.as_ref(), block, None, self.module)
                && let Ok(fragments) = self.rewrite_items(block, &change.items, &variant.items)
            {
                return Ok(fragments);
            }
        }

        Err(self.why_no_variant_fits(block, change))
    }

    /// Returns the error for a block that no variant covers.
    fn why_no_variant_fits(&self, block: Node<'_>, change: &BodyChange) -> MigrationError {
        // An obstacle that no variant avoids tells the author what to change. To find such an obstacle, try
        // again with a variant that accepts the items of all variants as they are.
        let lenient_items: Vec<_> = change
            .variants
            .iter()
            .flat_map(|variant| &variant.items)
            .map(|item| BodyItem {
                name: item.name.clone(),
                is_required: false,
                change: ItemChange::default(),
            })
            .collect();

        match self.rewrite_items(block, &change.items, &lenient_items) {
            Err(obstacle) => obstacle,
            Ok(_) => MigrationError::for_item(block, ItemProblem::UnusualForm),
        }
    }

    /// Rewrites the items in a block. Refuses if the block has an item that is in neither list.
    fn rewrite_items(
        &self,
        block: Node<'_>,
        common_items: &[BodyItem],
        variant_items: &[BodyItem],
    ) -> MigrationResult<Vec<BodyFragment>> {
        let described_items = || common_items.iter().chain(variant_items);

        for described in described_items() {
            if described.is_required && !BlockSetting::new(block, &described.name).is_written() {
                let problem = ItemProblem::LacksItem { name: described.name.clone() };
                return Err(MigrationError::for_item(block, problem));
            }
        }

        let mut remaining = span_between_braces(block).or_unusual_form(block)?;
        let mut fragments = Vec::new();
        for item in block.items().iter() {
            let name = setting_name(item);
            let Some(described) = described_items().find(|described| described.name == name) else {
                return Err(MigrationError::for_item(item, ItemProblem::UnusualForm));
            };

            let rule = ItemRule { change: &described.change, is_required: described.is_required };
            fragments.extend(self.rewrite_item_from(remaining.start, item, rule)?);
            remaining.start = extent_with_comments(item).end;
        }

        let last_comments = block.text(remaining).trim();
        if !last_comments.is_empty() {
            fragments.push(BodyFragment::comments(last_comments.to_owned()));
        }
        Ok(fragments)
    }
}

/// Adds the text `before` an old item to the first of its `fragments`, and the text `after` it to the last.
fn with_surrounding_comments(
    before: &str,
    mut fragments: Vec<BodyFragment>,
    after: &str,
) -> Vec<BodyFragment> {
    // The comments around a removed item need a fragment too.
    if fragments.is_empty() {
        fragments.push(BodyFragment::default());
    }

    let leading_comments = before.trim_start();
    let whitespace = &before[..before.len() - leading_comments.len()];
    let first = &mut fragments[0];
    first.text.insert_str(0, leading_comments);
    first.follows_blank_line = whitespace.matches('\n').count() > 1;

    if let Some(last) = fragments.last_mut() {
        last.text += after;
    }

    // A removed item without comments leaves nothing.
    fragments.retain(|fragment| !fragment.text.is_empty());
    fragments
}

/// Adds a `default` before the first block, unless a fragment sets it already.
fn add_default(fragments: &mut Vec<BodyFragment>, default: BodyFragment) {
    if fragments.iter().any(|fragment| fragment.path.starts_with(&default.path)) {
        return;
    }

    let first_block = fragments.iter().position(BodyFragment::becomes_block);
    fragments.insert(first_block.unwrap_or(fragments.len()), default);
}
