//! The blocks, brackets and attribute around the cursor. Values are read from their tokens, since they
//! are incomplete while they are written.

use super::session::DocumentContext;
use super::syntax::DocumentSyntax;
use crate::languages::interface::editor::{EditorCursor, LanguageEditor};
use crate::schema::Item;
use crate::semantic::types::FunctionSignature;
use crate::syntax::document::{BodyRef, Node, ValueRef};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashSet;
use std::mem;

/// A position in a document in native syntax, with the code around it.
pub(super) struct CursorContext<'a> {
    pub(super) document: &'a DocumentContext<'a>,
    pub(super) syntax: &'a DocumentSyntax<'a>,
    pub(super) editor: &'static dyn LanguageEditor,
    pub(super) cursor: EditorCursor<'a>,
    /// The innermost block, as an index of the outline.
    pub(super) block: Option<usize>,
    /// The body of the innermost block or of the file, followed by the brackets and quotes that are open in it.
    pub(super) groups: Vec<OpenGroup<'a>>,
}

impl<'a> CursorContext<'a> {
    pub(super) fn new(
        document: &'a DocumentContext<'a>,
        syntax: &'a DocumentSyntax<'a>,
        offset: usize,
    ) -> Self {
        let blocks = syntax.blocks_around(offset);
        let headers = blocks.iter().map(|&index| syntax.block_header(syntax.item(index))).collect();
        let (editor, cursor) = document.project.cursor(&document.path, offset, headers);

        let block = blocks.last().copied();
        let tokens = syntax.tokens_before(offset);
        let start = start_of_last_item(syntax, block, tokens.len());
        let groups = open_groups(syntax.text, tokens, start);

        Self { document, syntax, editor, cursor, block, groups }
    }

    /// Returns the name of the attribute in whose value the cursor is.
    pub(super) fn attribute(&self) -> Option<&'a str> {
        self.groups[0].current_key
    }

    /// Returns the index of the opening quote, if the cursor is in the text of a quoted string.
    pub(super) fn open_quote(&self) -> Option<usize> {
        let group = self.groups.last()?;
        if group.kind == GroupKind::Quotes { Some(group.start) } else { None }
    }

    /// Returns the attributes and blocks that the body at the cursor can contain.
    pub(super) fn declared_items(&self) -> Vec<Item> {
        let mut items = self.items_of_schema().unwrap_or_default();

        // The declarations of the editor are more precise, so they replace those of the schema.
        let editor_items = self.editor.items(&self.cursor);
        items.retain(|item| editor_items.iter().all(|other| other.key() != item.key()));
        items.extend(editor_items);

        let mut seen_keys = HashSet::default();
        items.retain(|item| {
            let (kind, name) = item.key();
            seen_keys.insert((kind, name.clone()))
        });
        items
    }

    fn items_of_schema(&self) -> Option<Vec<Item>> {
        let DocumentContext { project, path, .. } = self.document;
        let block_types = self.cursor.block_types();

        project.with_schema(path, self.syntax.document(), |schema, root| {
            let body = if block_types.is_empty() {
                root
            } else {
                schema.nested_block(root, block_types)?.body
            };
            Some(schema.all_items(body).into_iter().cloned().collect())
        })?
    }

    /// Returns the names of the iterators of the `dynamic` blocks whose `content` is around the cursor, from the outside
    /// to the inside.
    ///
    /// ```hcl
    /// dynamic "ingress" {
    ///   iterator = rule # without this, the iterator is `ingress`
    ///   content { … }
    /// }
    /// ```
    pub(super) fn iterators(&self) -> Vec<Token> {
        let Self { syntax, cursor, .. } = self;

        let mut names = Vec::new();
        for (index, [outer, inner]) in
            syntax.blocks_around(cursor.offset).into_iter().zip(cursor.blocks.array_windows())
        {
            if outer.block_type == "dynamic" && inner.block_type == "content" {
                let items = syntax.document().items_in(BodyRef::Native(Some(index)));
                let tokens = match items.attribute("iterator").and_then(Node::value) {
                    Some(ValueRef::Native(value)) => value,
                    _ => &syntax.tokens()[syntax.item(index).labels()],
                };
                names.extend(tokens.iter().find(|token| {
                    matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText)
                }));
            }
        }
        names
    }

    /// Returns the function that is called, if the token with the index `parenthesis` starts its arguments.
    pub(super) fn called_function(&self, parenthesis: usize) -> Option<&'static FunctionSignature> {
        let [before @ .., name, opening] = self.syntax.tokens().get(..=parenthesis)? else {
            return None;
        };
        if opening.kind != TokenKind::OpenParen {
            return None;
        }

        // A name with two namespaces, such as `provider::aws::arn_parse`, belongs to a plugin.
        if let [.., first_separator, _, second_separator] = before
            && first_separator.kind == TokenKind::DoubleColon
            && second_separator.kind == TokenKind::DoubleColon
        {
            return None;
        }

        self.editor.functions(&self.cursor)?.get(name.text(self.syntax.text))
    }
}

/// A body, a bracket or a string that is open at the cursor.
///
/// For `{ a = 1, b = |`, there is one comma, `a` is a finished key, and `b` is the current key.
pub(super) struct OpenGroup<'a> {
    /// The index of the opening token.
    pub(super) start: usize,
    pub(super) kind: GroupKind,
    /// The number of commas before the cursor.
    pub(super) commas: usize,
    /// The key whose value is being written.
    pub(super) current_key: Option<&'a str>,
    /// The keys whose values are complete.
    pub(super) finished_keys: Vec<&'a str>,
}

impl OpenGroup<'_> {
    fn new(start: usize, kind: GroupKind) -> Self {
        Self { start, kind, commas: 0, current_key: None, finished_keys: Vec::new() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum GroupKind {
    /// A body or an object.
    Braces,
    /// A tuple or an index.
    Brackets,
    Parentheses,
    Quotes,
    Heredoc,
    /// `${…}` or `%{…}`.
    TemplateSequence,
    /// Any group that starts with `for`.
    Loop,
}

impl GroupKind {
    /// Returns the kind of group that a token opens, if it opens a group.
    const fn opened_by(token: TokenKind) -> Option<Self> {
        match token {
            TokenKind::OpenBrace => Some(Self::Braces),
            TokenKind::OpenBracket => Some(Self::Brackets),
            TokenKind::OpenParen => Some(Self::Parentheses),
            TokenKind::OpenQuote => Some(Self::Quotes),
            TokenKind::OpenHeredoc => Some(Self::Heredoc),
            _ if token.opens() => Some(Self::TemplateSequence),
            _ => None,
        }
    }
}

/// Returns the index of the first token of the last item in a body that starts before the token `end`. Without
/// such an item, returns the start of the body.
///
/// Reading from there keeps the mistakes in earlier items out.
fn start_of_last_item(syntax: &DocumentSyntax<'_>, block: Option<usize>, end: usize) -> usize {
    if let Some(item) = syntax.body(block).take_while(|item| item.name < end).last() {
        return item.name;
    }

    match block.and_then(|block| syntax.item(block).brace) {
        Some(brace) => brace + 1,
        None => 0,
    }
}

/// Returns the groups that are open at the end of `tokens`, which are read from the index `start` on.
fn open_groups<'a>(text: &'a str, tokens: &[Token], start: usize) -> Vec<OpenGroup<'a>> {
    let mut outer_groups = Vec::new();
    let mut group = OpenGroup::new(start, GroupKind::Braces);
    let mut last_word = "";

    for (index, token) in tokens.iter().enumerate().skip(start) {
        if let Some(kind) = GroupKind::opened_by(token.kind) {
            outer_groups.push(mem::replace(&mut group, OpenGroup::new(index, kind)));
            continue;
        }

        match token.kind {
            TokenKind::Identifier
                if token.text(text) == "for" && is_empty_group(&tokens[group.start..index]) =>
            {
                group.kind = GroupKind::Loop;
            }
            TokenKind::Identifier | TokenKind::QuotedText => last_word = token.text(text),
            TokenKind::Equal | TokenKind::Colon => {
                group.current_key.get_or_insert(last_word);
            }
            TokenKind::Comma => {
                group.commas += 1;
                group.finished_keys.extend(group.current_key.take());
            }
            kind if kind.ends_line() => group.finished_keys.extend(group.current_key.take()),
            kind if kind.closes_group() => group = outer_groups.pop().unwrap_or(group),
            _ => {}
        }
    }

    outer_groups.push(group);
    outer_groups
}

/// Checks whether only comments and line breaks follow the opening token of a group.
fn is_empty_group(tokens: &[Token]) -> bool {
    tokens.iter().skip(1).all(|token| is_trivia(token.kind))
}
