//! Rewrites a setting, which is a deprecated argument or block of a resource, as its migration describes.
//! All comments are kept. The new text is not indented, since it is formatted afterwards.

use super::conversion::{converted, is_constant};
use super::end_with_comments;
use crate::providers::migrations::{Body, Content, Item};
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Node;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::pass::ModuleContext;

/// The text of an argument, a block or comments in a new body.
#[derive(Clone, Default)]
pub(super) struct Fragment {
    text: String,
    /// The new blocks to nest the text in: `filter.and` stands for `filter { and { … } }`.
    parents: &'static str,
    is_block: bool,
    follows_blank_line: bool,
}

impl Fragment {
    pub(super) fn line(text: &str) -> Self {
        Self { text: text.to_owned(), ..Self::default() }
    }

    /// Returns a block that contains `fragments`. Fragments with the same parent share one nested block.
    pub(super) fn block(header: &str, mut fragments: Vec<Self>, line_break: &str) -> Self {
        let mut text = format!("{header} {{");
        let mut is_first = true;
        let mut is_after_block = false;

        while !fragments.is_empty() {
            let fragment = Self::take_first(&mut fragments, line_break);
            let wants_blank_line =
                is_after_block || fragment.is_block || fragment.follows_blank_line;
            if wants_blank_line && !is_first {
                text += line_break;
            }
            text += line_break;
            text += fragment.text.trim();

            is_first = false;
            is_after_block = fragment.is_block;
        }

        Self { text: text + line_break + "}", is_block: true, ..Self::default() }
    }

    /// Removes and returns the first fragment. If it has a parent, removes all fragments with that parent
    /// instead, and returns them as one block.
    fn take_first(fragments: &mut Vec<Self>, line_break: &str) -> Self {
        let parent = fragments[0].outermost_parent();
        if parent.is_empty() {
            return fragments.remove(0);
        }

        let children = fragments
            .extract_if(.., |fragment| fragment.outermost_parent() == parent)
            .map(Self::without_outermost_parent)
            .collect();
        Self::block(parent, children, line_break)
    }

    /// Returns `filter` for the parents `filter.and`, and `""` if there are none.
    fn outermost_parent(&self) -> &'static str {
        match self.parents.split_once('.') {
            Some((outermost, _)) => outermost,
            None => self.parents,
        }
    }

    fn without_outermost_parent(self) -> Self {
        match self.parents.split_once('.') {
            Some((_, inner)) => self.inside(inner),
            None => self.inside(""),
        }
    }

    pub(super) fn inside(self, parents: &'static str) -> Self {
        Self { parents, ..self }
    }

    pub(super) fn after_blank_line(self) -> Self {
        Self { follows_blank_line: true, ..self }
    }

    pub(super) fn into_text(self) -> String {
        self.text
    }
}

/// A rewriter for the items of one file.
///
/// Its methods take a `node` as it is written, and the `rule` of the migration for it. They return `None` if
/// the rule does not cover the node.
pub(super) struct Rewriter<'a> {
    pub(super) context: &'a ModuleContext<'a>,
    pub(super) text: &'a str,
    pub(super) tokens: &'a [Token],
}

impl Rewriter<'_> {
    /// Rewrites an item of a resource, with the comments directly above and after it.
    pub(super) fn setting(&self, node: Node<'_>, rule: &Item) -> Option<Vec<Fragment>> {
        let first_token = self.tokens[with_comments(self.tokens, node.extent()).start];
        self.item(node, rule, first_token.span.start as usize)
    }

    /// Rewrites an argument, without the comments around it.
    pub(super) fn argument(&self, node: Node<'_>, rule: &Item) -> Option<String> {
        let Content::Value(conversion) = rule.content else { return None };
        let old_value = node.value()?.span();
        // The `=`, with the spaces and comments around it.
        let separator = node.text(Span { start: node.name_span().end, end: old_value.start });

        let name = rule.path.rsplit('.').next()?;
        let value = converted(node, conversion, self.context)?;
        Some(format!("{name}{separator}{value}"))
    }

    /// Rewrites an item with its comments. The comments before the item begin at the offset `start`.
    fn item(&self, node: Node<'_>, rule: &Item, start: usize) -> Option<Vec<Fragment>> {
        let mut fragments = self.item_without_comments(node, rule)?;
        if let Some((parents, _)) = rule.path.rsplit_once('.') {
            fragments[0].parents = parents;
        }

        // The comments and a blank line before the item go to its first fragment.
        let extent = node.extent().range();
        let before = &self.text[start..extent.start];
        let leading_comments = before.trim_start();
        let whitespace = &before[..before.len() - leading_comments.len()];
        let first = fragments.first_mut()?;
        first.text.insert_str(0, leading_comments);
        first.follows_blank_line = whitespace.matches('\n').count() > 1;

        let trailing_comments = &self.text[extent.end..self.end_of(node)];
        fragments.last_mut()?.text += trailing_comments;

        fragments.retain(|fragment| !fragment.text.is_empty());
        Some(fragments)
    }

    /// Rewrites an item, without the comments around it.
    fn item_without_comments(&self, node: Node<'_>, rule: &Item) -> Option<Vec<Fragment>> {
        match rule.content {
            Content::Value(_) => Some(vec![Fragment::line(&self.argument(node, rule)?)]),
            // This value has no effect, so the item is left out. The empty fragment carries its comments.
            Content::Neutral(literal) if is_constant(node, literal) => {
                Some(vec![Fragment::default()])
            }
            Content::Neutral(_) => None,
            // The contents of the block take its place.
            Content::Body(body) if rule.path.is_empty() => self.body(node, body),
            Content::Body(body) => {
                let name = rule.path.rsplit('.').next()?;
                Some(vec![Fragment::block(name, self.body(node, body)?, line_break(self.text))])
            }
        }
    }

    /// Returns the offset at which an item and the comments after it end.
    fn end_of(&self, node: Node<'_>) -> usize {
        end_with_comments(self.text, self.tokens, node.extent())
    }

    /// Rewrites the contents of a block.
    fn body(&self, block: Node<'_>, body: &Body) -> Option<Vec<Fragment>> {
        // Only a block without labels has its `{` directly after the name.
        let name_index =
            self.tokens.partition_point(|token| token.span.start < block.extent().start);
        let brace = self.tokens.get(name_index + 1)?;
        if brace.kind != TokenKind::OpenBrace {
            return None;
        }

        let is_written = |name: &&str| block.items().find(name).is_some();
        if !body.needs_any.is_empty() && !body.needs_any.iter().any(is_written) {
            return None;
        }

        // Variants are alternative lists of further rules. The first one that covers the block applies.
        let start = brace.span.end as usize;
        let mut fragments = if body.variants.is_empty() {
            self.items(block, body.items, start)?
        } else {
            let mut variants = body.variants.iter();
            variants
                .find_map(|variant| self.items(block, &[body.items, variant].concat(), start))?
        };

        // A default is source text, such as `filter {}`, that is added if the new block lacks this item.
        for default in body.defaults {
            let name = default.split(' ').next()?;
            if !produces_item(block, body, name) {
                insert_default(&mut fragments, default);
            }
        }
        Some(fragments)
    }

    /// Rewrites the items in a block, whose contents start at the offset `start`.
    fn items(&self, block: Node<'_>, rules: &[Item], mut start: usize) -> Option<Vec<Fragment>> {
        if rules.iter().any(|rule| rule.is_required && block.items().find(rule.name).is_none()) {
            return None;
        }

        let mut fragments = Vec::new();
        for node in block.items().iter() {
            let rule = rules.iter().find(|rule| node.is(rule.name))?;
            fragments.extend(self.item(node, rule, start)?);
            start = self.end_of(node);
        }

        let closing_brace = block.extent().end as usize - 1;
        let last_comments = self.text[start..closing_brace].trim();
        if !last_comments.is_empty() {
            fragments.push(Fragment::line(last_comments));
        }
        Some(fragments)
    }
}

/// Returns whether an item of the old `block` becomes the new item `name`, or moves into it.
fn produces_item(block: Node<'_>, body: &Body, name: &str) -> bool {
    block.items().iter().any(|node| {
        let mut rules = body.items.iter().chain(body.variants.iter().copied().flatten());
        rules.any(|rule| node.is(rule.name) && rule.path.split('.').next() == Some(name))
    })
}

/// Inserts a default, such as `filter {}`, before the first block.
fn insert_default(fragments: &mut Vec<Fragment>, default: &str) {
    let is_argument = |fragment: &&Fragment| !fragment.is_block && fragment.parents.is_empty();
    let position = fragments.iter().take_while(is_argument).count();

    let is_block = default.ends_with('}');
    fragments.insert(position, Fragment { is_block, ..Fragment::line(default) });
}
