//! The new text of a setting, with all its comments. The formatter indents it afterwards.

use super::conversion::converted;
use crate::providers::migrations::{Body, Content, Item};
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Node;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::pass::ModuleContext;

/// An item or comments in a new body.
#[derive(Clone, Default)]
pub(super) struct Piece {
    text: String,
    /// The new blocks around it, as in `filter.and`.
    parents: &'static str,
    is_block: bool,
    follows_blank_line: bool,
}

impl Piece {
    pub(super) fn line(text: &str) -> Self {
        Self { text: text.to_owned(), ..Self::default() }
    }

    /// Returns a block with these pieces, of which those with the same parents share them.
    pub(super) fn block(header: &str, mut pieces: Vec<Self>, line_break: &str) -> Self {
        let mut text = format!("{header} {{");
        let mut is_after_block = None;
        while !pieces.is_empty() {
            let piece = Self::take_first(&mut pieces, line_break);
            if is_after_block
                .is_some_and(|is_after| is_after || piece.is_block || piece.follows_blank_line)
            {
                text += line_break;
            }
            text += line_break;
            text += piece.text.trim();
            is_after_block = Some(piece.is_block);
        }
        Self { text: text + line_break + "}", is_block: true, ..Self::default() }
    }

    /// Removes the first piece. If it has a parent, returns that with all pieces in it.
    fn take_first(pieces: &mut Vec<Self>, line_break: &str) -> Self {
        let split = |piece: &Self| piece.parents.split_once('.').unwrap_or((piece.parents, ""));
        let (parent, _) = split(&pieces[0]);
        if parent.is_empty() {
            return pieces.remove(0);
        }
        let inside = pieces.extract_if(.., |piece| split(piece).0 == parent);
        let inside = inside.map(|piece| Self { parents: split(&piece).1, ..piece }).collect();
        Self::block(parent, inside, line_break)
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

/// Rewrites items of one file. Each method returns `None` if the migration does not describe them.
pub(super) struct Rewriter<'a> {
    pub(super) context: &'a ModuleContext<'a>,
    pub(super) text: &'a str,
    pub(super) tokens: &'a [Token],
}

impl Rewriter<'_> {
    /// Rewrites an item of a resource, with the comments directly above and after it.
    pub(super) fn setting(&self, node: Node<'_>, item: &Item) -> Option<Vec<Piece>> {
        let first = self.tokens[with_comments(self.tokens, node.extent()).start];
        self.item(node, item, first.span.start as usize)
    }

    /// Rewrites an argument, without the comments around it.
    pub(super) fn argument(&self, node: Node<'_>, item: &Item) -> Option<String> {
        let Content::Value(conversion) = item.content else { return None };
        let value = node.value()?.span();
        let name = item.path.rsplit('.').next()?;
        let between = Span { start: node.name_span().end, end: value.start };
        let converted = converted(node, conversion, self.context)?;
        Some(format!("{name}{}{converted}", node.text(between)))
    }

    /// Rewrites an item with the text from the offset `start` on, and the comments after it.
    fn item(&self, node: Node<'_>, item: &Item, start: usize) -> Option<Vec<Piece>> {
        let extent = node.extent().range();
        let above = &self.text[start..extent.start];
        let beside = &self.text[extent.end..self.end_of(node)];
        let mut pieces = match item.content {
            Content::Value(_) => vec![Piece::line(&self.argument(node, item)?)],
            Content::Neutral(literal) => {
                (node.word() == literal).then(|| vec![Piece::default()])?
            }
            Content::Body(body) if item.path.is_empty() => self.body(node, body)?,
            Content::Body(body) => {
                let name = item.path.rsplit('.').next()?;
                vec![Piece::block(name, self.body(node, body)?, line_break(self.text))]
            }
        };
        if let Some((parents, _)) = item.path.rsplit_once('.') {
            pieces[0].parents = parents;
        }
        let first = pieces.first_mut()?;
        first.text.insert_str(0, above.trim_start());
        let space = &above[..above.len() - above.trim_start().len()];
        first.follows_blank_line = space.matches('\n').count() > 1;
        pieces.last_mut()?.text += beside;
        pieces.retain(|piece| !piece.text.is_empty());
        Some(pieces)
    }

    /// Returns the end of an item and the comments after it, before the line break.
    fn end_of(&self, node: Node<'_>) -> usize {
        let last = self.tokens[with_comments(self.tokens, node.extent()).end - 1];
        self.text[..last.span.end as usize].trim_end_matches(['\r', '\n']).len()
    }

    /// Rewrites the contents of a block.
    fn body(&self, block: Node<'_>, body: &Body) -> Option<Vec<Piece>> {
        let name = self.tokens.partition_point(|token| token.span.start < block.extent().start);
        let brace = self.tokens.get(name + 1).filter(|token| token.kind == TokenKind::OpenBrace)?;
        let has = |name: &&str| block.items().find(name).is_some();
        if !body.needs_any.is_empty() && !body.needs_any.iter().any(has) {
            return None;
        }
        let variants = if body.variants.is_empty() { &[&[][..]] } else { body.variants };
        let mut pieces = variants.iter().find_map(|variant| {
            self.items(block, &[body.items, variant].concat(), brace.span.end as usize)
        })?;
        for default in body.defaults {
            let name = default.split(' ').next()?;
            let is_written = |node: Node<'_>| {
                let all = body.items.iter().chain(body.variants.iter().copied().flatten());
                all.filter(|item| node.is(item.name))
                    .any(|item| item.path.split('.').next() == Some(name))
            };
            if !block.items().iter().any(is_written) {
                let is_block = default.ends_with('}');
                let arguments =
                    pieces.iter().take_while(|piece| !piece.is_block && piece.parents.is_empty());
                pieces.insert(arguments.count(), Piece { is_block, ..Piece::line(default) });
            }
        }
        Some(pieces)
    }

    /// Rewrites the items in a block, whose contents start at the offset `start`.
    fn items(&self, block: Node<'_>, known: &[Item], mut start: usize) -> Option<Vec<Piece>> {
        if known.iter().any(|item| item.is_required && block.items().find(item.name).is_none()) {
            return None;
        }
        let mut pieces = Vec::new();
        for node in block.items().iter() {
            pieces.extend(self.item(node, known.iter().find(|item| node.is(item.name))?, start)?);
            start = self.end_of(node);
        }
        let last_comments = self.text[start..block.extent().end as usize - 1].trim();
        pieces.extend((!last_comments.is_empty()).then(|| Piece::line(last_comments)));
        Some(pieces)
    }
}
