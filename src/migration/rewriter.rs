//! Turns old items into the fragments of new ones, as a migration describes. All comments are kept.

use super::error::{Attempt, MigrationError, OrRefuse};
use super::fragment::Fragment;
use super::own::holds;
use super::setting::{Setting, comments_in, extent_with_comments, inside_of, name_of};
use crate::diagnostic::edit::{Edit, apply};
use crate::diagnostic::refusal::ItemProblem;
use crate::lint_files::migrations::{Body, Change, Destination, Item};
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::pass::ModuleContext;

/// A rewriter for the items of one file. Its methods refuse if a change does not cover an item as it is written.
#[derive(Clone)]
pub(super) struct Rewriter<'a> {
    /// The source of values in Terraform. In other languages, only literals are known.
    pub(super) module: Option<&'a ModuleContext<'a>>,
    pub(super) line_break: &'static str,
    text: &'a str,
    /// The edits that apply to all text that is copied, such as the new name of an iterator.
    edits: Vec<Edit>,
}

/// A change, for one attribute or type of blocks.
#[derive(Clone, Copy)]
pub(super) struct Rule<'a> {
    pub(super) change: &'a Change,
    /// Whether the old attribute had to be set, so that it is not `null`.
    pub(super) is_required: bool,
}

impl<'a> Rewriter<'a> {
    /// Creates a rewriter for the file of a node.
    pub(super) fn new(node: Node<'a>, module: Option<&'a ModuleContext<'a>>) -> Self {
        let text = node.document().text();
        Self { module, line_break: line_break(text), text, edits: Vec::new() }
    }

    /// Returns a rewriter that also applies `edits`. They take the place of earlier ones that they contain.
    pub(super) fn with_edits(&self, mut edits: Vec<Edit>) -> Self {
        let mut earlier = self.edits.clone();
        earlier.retain(|old| edits.iter().all(|new| !new.span.covers(old.span)));
        edits.extend(earlier);
        Self { edits, ..*self }
    }

    /// Returns the text at a span, with the edits in it.
    pub(super) fn source(&self, span: Span) -> Attempt<String> {
        let inside = self.edits.iter().filter(|edit| span.covers(edit.span));
        let shifted = inside.map(|Edit { span: Span { start, end }, text }| {
            Edit::replace(Span { start: start - span.start, end: end - span.start }, text)
        });
        apply(&self.text[span.range()], &shifted.collect::<Vec<_>>())
            .ok_or_else(MigrationError::overlap)
    }

    /// Rewrites an item, with the comments directly above and after it.
    pub(super) fn item(&self, node: Node<'_>, rule: Rule<'_>) -> Attempt<Vec<Fragment>> {
        self.item_from(extent_with_comments(node).start, node, rule)
    }

    /// Rewrites an item with its comments. Those before it begin at the offset `start`.
    fn item_from(&self, start: u32, node: Node<'_>, rule: Rule<'_>) -> Attempt<Vec<Fragment>> {
        let mut fragments = self.item_without_comments(node, rule)?;
        fragments.extend(rule.change.adds.iter().map(|source| Fragment::parse(source)));
        if fragments.is_empty() {
            fragments.push(Fragment::default());
        }

        // The comments and a blank line before the item go to its first fragment.
        let before = node.text(Span { start, end: node.extent().start });
        let leading_comments = before.trim_start();
        let whitespace = &before[..before.len() - leading_comments.len()];
        fragments[0].text.insert_str(0, leading_comments);
        fragments[0].follows_blank_line = whitespace.matches('\n').count() > 1;

        let after = Span { start: node.extent().end, end: extent_with_comments(node).end };
        fragments.last_mut().or_refuse(node)?.text += node.text(after);

        fragments.retain(|fragment| !fragment.text.is_empty());
        Ok(fragments)
    }

    fn item_without_comments(&self, node: Node<'_>, rule: Rule<'_>) -> Attempt<Vec<Fragment>> {
        let name = name_of(node);
        let paths = rule.change.paths(&name);
        let after_name = Span { start: node.name_span().end, end: node.extent().end };

        let fragments = match &rule.change.body {
            None if !node.is_block() => {
                // The `=`, with the spaces and comments around it.
                let separator = node.text(Span { end: node.value_span().start, ..after_name });
                let rest = format!("{separator}{}", self.value(node, rule)?);
                paths.iter().map(|path| Fragment::item(path, &rest)).collect()
            }
            _ if rule.change.value.is_some() => return Err(MigrationError::form_of(node)),
            None if node.is("dynamic") => match rule.change.to {
                Destination::SameName | Destination::Nowhere => {
                    let text = self.source(node.extent())?;
                    vec![Fragment { text, is_block: true, ..Fragment::item(&name, "") }]
                }
                _ => return Err(MigrationError::form_of(node)),
            },
            None => {
                let rest = self.source(after_name)?;
                paths
                    .iter()
                    .map(|path| Fragment { is_block: true, ..Fragment::item(path, &rest) })
                    .collect()
            }
            Some(body) => match paths[..] {
                [path] => vec![Fragment::block(path, self.body(node, body)?, self.line_break)],
                _ => self.body(node, body)?,
            },
        };

        if rule.change.to == Destination::Nowhere {
            let comments = comments_in(node, node.extent()).into_iter();
            return Ok(comments.map(|comment| Fragment::comments(comment.to_owned())).collect());
        }
        Ok(fragments)
    }

    /// Rewrites the contents of a block.
    pub(super) fn body(&self, block: Node<'_>, body: &Body) -> Attempt<Vec<Fragment>> {
        let is_written = |name: &String| block.items().find(name).is_some();
        if !body.needs_any.is_empty() && !body.needs_any.iter().any(is_written) {
            return Err(MigrationError::of(
                block,
                ItemProblem::LacksAllOf { names: body.needs_any.clone() },
            ));
        }

        let mut fragments = if body.variants.is_empty() {
            self.items(block, &body.items, &[])?
        } else {
            self.first_variant(block, body)?
        };

        // A default goes before the first block.
        for default in body.defaults.iter().map(|source| Fragment::parse(source)) {
            if fragments.iter().all(|fragment| !fragment.path.starts_with(&default.path)) {
                let is_attribute =
                    |fragment: &&Fragment| !fragment.is_block && fragment.parent().is_none();
                fragments.insert(fragments.iter().take_while(is_attribute).count(), default);
            }
        }
        Ok(fragments)
    }

    /// Rewrites the items in a block with the first variant that covers them.
    fn first_variant(&self, block: Node<'_>, body: &Body) -> Attempt<Vec<Fragment>> {
        let variants = body.variants.iter();
        let possible =
            variants.filter(|variant| holds(variant.condition.as_ref(), block, None, self.module));
        let mut attempts = possible.map(|variant| self.items(block, &body.items, &variant.items));
        if let Some(fragments) = attempts.find_map(Result::ok) {
            return Ok(fragments);
        }

        // An obstacle that no variant avoids tells the author what to change.
        let optional = body.variants.iter().flat_map(|variant| &variant.items);
        let lenient: Vec<_> = optional
            .map(|item| Item {
                name: item.name.clone(),
                is_required: false,
                change: Change::default(),
            })
            .collect();
        self.items(block, &body.items, &lenient)?;
        Err(MigrationError::of(block, ItemProblem::UnknownContents))
    }

    /// Rewrites the items in a block, each of which must be among the described ones.
    fn items(
        &self,
        block: Node<'_>,
        common: &[Item],
        of_variant: &[Item],
    ) -> Attempt<Vec<Fragment>> {
        let known: Vec<_> = common.iter().chain(of_variant).collect();
        let mut required = known.iter().filter(|item| item.is_required);
        if let Some(missing) = required.find(|item| !Setting::of(block, &item.name).is_written()) {
            return Err(MigrationError::of(
                block,
                ItemProblem::LacksItem { name: missing.name.clone() },
            ));
        }

        let mut rest = inside_of(block).or_refuse(block)?;
        let mut fragments = Vec::new();
        for node in block.items().iter() {
            let Item { change, is_required, .. } = known
                .iter()
                .find(|item| item.name == name_of(node))
                .ok_or_else(|| MigrationError::of(node, ItemProblem::NoNewPlace))?;
            fragments.extend(self.item_from(
                rest.start,
                node,
                Rule { change, is_required: *is_required },
            )?);
            rest.start = extent_with_comments(node).end;
        }

        let last_comments = block.text(rest).trim();
        if !last_comments.is_empty() {
            fragments.push(Fragment::comments(last_comments.to_owned()));
        }
        Ok(fragments)
    }
}
