//! The blocks, brackets and attribute around a position. Values are read from their tokens, since they
//! are incomplete while they are written.

use super::session::Opened;
use super::syntax::Syntax;
use crate::analysis::editor::{Cursor, Editor, Header};
use crate::schema::Item;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind as T};
use crate::types::Signature;

/// A position in a document in native syntax.
pub(super) struct Place<'a> {
    pub(super) opened: &'a Opened<'a>,
    pub(super) syntax: &'a Syntax<'a>,
    pub(super) editor: &'static dyn Editor,
    pub(super) cursor: Cursor<'a>,
    /// The innermost block, as an index of the outline.
    pub(super) block: Option<usize>,
    /// The body of that block, then the brackets and quotes that are open in it.
    pub(super) levels: Vec<Level<'a>>,
}

/// The part of a body or a pair of brackets that is before a position.
pub(super) struct Level<'a> {
    /// The index of the opening token.
    pub(super) start: usize,
    /// Its kind, or `Identifier` for the brackets of a `for` expression.
    pub(super) kind: T,
    pub(super) commas: usize,
    /// The name whose value is being written.
    pub(super) key: Option<&'a str>,
    /// The names whose values are complete.
    pub(super) earlier: Vec<&'a str>,
}

impl Level<'_> {
    fn new(start: usize, kind: T) -> Self {
        Self { start, kind, commas: 0, key: None, earlier: Vec::new() }
    }
}

/// Reads the type and the labels of a block from their tokens.
pub(super) fn header(text: &str, tokens: &[Token]) -> Header {
    let words = tokens.iter().filter(|token| matches!(token.kind, T::Identifier | T::QuotedText));
    let mut words = words.map(|token| token.text(text).to_owned());
    Header { block_type: words.next().unwrap_or_default(), labels: words.collect() }
}

impl<'a> Place<'a> {
    pub(super) fn new(opened: &'a Opened<'a>, syntax: &'a Syntax<'a>, offset: usize) -> Self {
        let tokens = syntax.tokens();
        let blocks = syntax.blocks_around(offset);
        let around = blocks.iter().map(|index| syntax.item(*index));
        let headers = around.map(|item| header(syntax.text, &tokens[item.name..item.labels().end]));
        let (editor, cursor) = opened.project.cursor(&opened.path, offset, headers.collect());
        let block = blocks.last().copied();

        let before = syntax.before(offset);
        // Starting at the last item keeps earlier mistakes out.
        let names = syntax.items(block).map(|index| syntax.item(index).name);
        let last = names.take_while(|at| *at < before.len()).last();
        let start = last.or_else(|| Some(syntax.item(block?).brace? + 1)).unwrap_or(0);
        Self { opened, syntax, editor, cursor, block, levels: levels(syntax.text, before, start) }
    }

    /// Returns the name of the attribute in whose value the position is.
    pub(super) fn attribute(&self) -> Option<&'a str> {
        self.levels[0].key
    }

    /// Returns the attributes and blocks that the body can contain.
    pub(super) fn declared(&self) -> Vec<Item> {
        let Opened { project, path, .. } = self.opened;
        let types = self.cursor.block_types();
        let own = project.with_schema(path, self.syntax.document(), |schema, root| {
            let body = if types.is_empty() { root } else { schema.nested_block(root, types)?.body };
            Some(schema.all_items(body).into_iter().cloned().collect::<Vec<_>>())
        });
        let mut items = own.flatten().unwrap_or_default();

        let precise = self.editor.items(&self.cursor);
        items.retain(|item| precise.iter().all(|other| other.key() != item.key()));
        items.extend(precise);
        let mut seen = foldhash::HashSet::default();
        items.retain(|item| seen.insert((item.key().0, item.key().1.clone())));
        items
    }

    /// Returns the function that is called with the parenthesis at the index `open`.
    pub(super) fn function(&self, open: usize) -> Option<&'static Signature> {
        let [before @ .., name, open] = self.syntax.tokens().get(..=open)? else { return None };
        // A name with two namespaces belongs to a plugin.
        let is_foreign =
            matches!(before, [.., a, _, b] if a.kind == T::DoubleColon && b.kind == a.kind);
        if open.kind != T::OpenParen || is_foreign {
            return None;
        }
        self.editor.functions(&self.cursor)?.get(name.text(self.syntax.text))
    }
}

/// Returns the levels that are open at the end of `tokens`, which are read from the index `start` on.
fn levels<'a>(text: &'a str, tokens: &[Token], start: usize) -> Vec<Level<'a>> {
    let mut outer = Vec::new();
    let mut level = Level::new(start, T::OpenBrace);
    let mut word = "";
    for (at, token) in tokens.iter().enumerate().skip(start) {
        let is_first = || tokens[level.start..at].iter().skip(1).all(|token| is_trivia(token.kind));
        match token.kind {
            T::Identifier if token.text(text) == "for" && is_first() => level.kind = T::Identifier,
            T::Identifier | T::QuotedText => word = token.text(text),
            T::Equal | T::Colon => level.key = level.key.or(Some(word)),
            kind if kind == T::Comma || kind.ends_line() => {
                level.commas += usize::from(kind == T::Comma);
                level.earlier.extend(level.key.take());
            }
            kind if kind.opens_group() => {
                outer.push(std::mem::replace(&mut level, Level::new(at, kind)));
            }
            kind if kind.closes_group() => level = outer.pop().unwrap_or(level),
            _ => {}
        }
    }
    outer.push(level);
    outer
}
