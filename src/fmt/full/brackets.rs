//! The pairs of brackets in a value, with the positions of their items and punctuation. Those inside of
//! strings and heredocs are left out. All positions are indexes of tokens.

use super::lines::skip_template;
use crate::fmt::document::Document;
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// The brackets of a value, in the order in which they open.
#[derive(Default)]
pub(super) struct Brackets(Vec<Bracket>);

/// A pair of brackets.
pub(super) struct Bracket {
    pub(super) kind: Kind,
    pub(super) open: usize,
    pub(super) close: usize,
    /// What commas separate, or line breaks in an object. A `for` has no items.
    pub(super) items: Vec<Item>,
    /// Whether it contains a line break outside of inner brackets.
    pub(super) has_line_break: bool,
    /// Whether it is a list or an object that is written as JSON, which keeps its punctuation.
    pub(super) is_json: bool,
    /// Whether the `?` or `:` of a conditional comes directly before it.
    pub(super) starts_branch: bool,
    /// The index of the enclosing pair in [`Brackets`].
    parent: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    List,
    Object,
    Call,
    Index,
    Parentheses,
    For(Clauses),
}

/// The positions of the `:`, the `=>` and the `if` in `{ for a in b : c => d if e }`.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Clauses {
    pub(super) colon: usize,
    pub(super) arrow: Option<usize>,
    pub(super) filter: Option<usize>,
}

/// An element, an argument, a key with its value, or all that is in an index or in parentheses.
pub(super) struct Item {
    /// Its tokens, without a `...` or a comma after it.
    pub(super) tokens: Range<usize>,
    /// The `=` or `:` after the key in an object.
    pub(super) separator: Option<usize>,
    pub(super) comma: Option<usize>,
    /// The lines in which it starts and ends, counted from the start of the value.
    pub(super) first_line: usize,
    pub(super) last_line: usize,
}

impl Bracket {
    /// Returns the items that have a token in `tokens`.
    pub(super) fn items_in(&self, tokens: &Range<usize>) -> &[Item] {
        let first = self.items.partition_point(|item| item.tokens.end <= tokens.start);
        let end = self.items.partition_point(|item| item.tokens.start < tokens.end);
        &self.items[first..end]
    }
}

impl Item {
    /// Returns its tokens without a key.
    pub(super) fn value(&self) -> Range<usize> {
        match self.separator {
            Some(separator) => separator + 1..self.tokens.end,
            None => self.tokens.clone(),
        }
    }

    pub(super) fn spans_lines(&self) -> bool {
        self.first_line < self.last_line
    }

    pub(super) fn ends_in_heredoc(&self, tokens: &[Token]) -> bool {
        tokens[self.tokens.end - 1].kind == T::CloseHeredoc
    }

    /// Checks whether it starts like `"name" :`.
    fn has_json_key(&self, tokens: &[Token]) -> bool {
        let Some(separator) = self.separator else { return false };
        tokens[separator].kind == T::Colon
            && tokens[self.tokens.start].kind == T::OpenQuote
            && skip_template(tokens, self.tokens.start) == separator
    }
}

impl Brackets {
    /// Finds the brackets in the tokens of a `value`, which must be valid.
    pub(super) fn find(doc: &Document, value: Range<usize>) -> Self {
        // Most values have none.
        let is_opening =
            |token: &Token| matches!(token.kind, T::OpenBrace | T::OpenBracket | T::OpenParen);
        if !doc.tokens[value.clone()].iter().any(is_opening) {
            return Self::default();
        }

        let mut finder = Finder::default();
        let mut start = value.start;
        while start < value.end {
            let end = skip_template(doc.tokens, start);
            finder.read(doc, start..end);
            start = end;
        }

        let mut brackets = Self(finder.brackets);
        brackets.mark_json_lists();
        brackets
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Bracket> {
        self.0.iter()
    }

    /// Returns the pair that opens with this token.
    pub(super) fn opened_by(&self, token: usize) -> Option<&Bracket> {
        Some(&self.0[self.position(token)?])
    }

    /// Returns the innermost pair that opens before this token, and closes with or after it.
    pub(super) fn around(&self, token: usize) -> Option<&Bracket> {
        let mut bracket = self.0[..self.0.partition_point(|it| it.open < token)].last()?;
        while bracket.close < token {
            bracket = &self.0[bracket.parent?];
        }
        Some(bracket)
    }

    fn position(&self, open: usize) -> Option<usize> {
        self.0.binary_search_by_key(&open, |bracket| bracket.open).ok()
    }

    /// Returns the index of the pair that is the whole value of `item`, if it is of this kind.
    fn value_of(&self, item: &Item, kind: Kind) -> Option<usize> {
        let value = item.value();
        let index = self.position(value.start)?;
        let bracket = &self.0[index];
        (bracket.kind == kind && bracket.close + 1 == value.end).then_some(index)
    }

    /// Marks the lists that are values in JSON, at any depth of lists, and those that only contain JSON objects.
    fn mark_json_lists(&mut self) {
        if !self.0.iter().any(|bracket| bracket.is_json) {
            return;
        }

        // An enclosing pair comes first, so it is marked before its items are read.
        for index in 0..self.0.len() {
            if self.0[index].is_json {
                let items = self.0[index].items.iter();
                let lists: Vec<usize> =
                    items.filter_map(|item| self.value_of(item, Kind::List)).collect();
                for list in lists {
                    self.0[list].is_json = true;
                }
            }
        }

        for index in 0..self.0.len() {
            let is_json_object =
                |item| self.value_of(item, Kind::Object).is_some_and(|it| self.0[it].is_json);
            let Bracket { kind, items, .. } = &self.0[index];
            if *kind == Kind::List && !items.is_empty() && items.iter().all(is_json_object) {
                self.0[index].is_json = true;
            }
        }
    }
}

/// The state of [`Brackets::find`].
#[derive(Default)]
struct Finder {
    brackets: Vec<Bracket>,
    /// The pairs around the current token, from the outside to the inside.
    open: Vec<OpenBracket>,
    line: usize,
    previous: Previous,
}

/// A pair whose closing bracket has not been read yet.
struct OpenBracket {
    /// Its index in [`Finder::brackets`].
    index: usize,
    /// Whether the next token continues its last item.
    is_in_item: bool,
    /// The number of `?` directly inside of it that have no `:` yet.
    open_conditionals: usize,
}

/// The last token of code, which tells the list in `a ? [1]` from the index in `a[1]`.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Previous {
    /// The end of a name, a literal or a pair of brackets.
    Operand,
    /// The `?` or `:` of a conditional.
    ConditionalOperator,
    #[default]
    Other,
}

impl Finder {
    /// Reads one token, or all tokens of a string or a heredoc.
    fn read(&mut self, doc: &Document, tokens: Range<usize>) {
        let at = tokens.start;
        let kind = doc.tokens[at].kind;
        match kind {
            T::BlockComment | T::Ellipsis => {}
            T::Newline | T::LineComment => self.read_line_break(),
            T::Comma => self.end_item(Some(at)),
            T::OpenBrace | T::OpenBracket | T::OpenParen => {
                self.extend_item(tokens);
                self.open_bracket(doc, at);
            }
            T::CloseBrace | T::CloseBracket | T::CloseParen => {
                self.close_bracket(doc, at);
                self.extend_item(tokens);
            }
            _ => {
                self.extend_item(tokens);
                self.previous = self.read_inside_item(doc, at);
            }
        }
    }

    fn read_line_break(&mut self) {
        self.line += 1;

        let Some(open) = self.open.last() else { return };
        let bracket = &mut self.brackets[open.index];
        bracket.has_line_break = true;
        if bracket.kind == Kind::Object {
            self.end_item(None);
        }
    }

    /// Reads a token that neither opens, closes nor ends anything. Returns what it is to the next token.
    fn read_inside_item(&mut self, doc: &Document, at: usize) -> Previous {
        match doc.tokens[at].kind {
            // Two operands never follow each other, so this is the `in` or the `if` of a `for`.
            T::Identifier if self.previous == Previous::Operand => {
                if doc.tokens[at].text(doc.text) == "if"
                    && let Some(clauses) = self.clauses()
                {
                    clauses.filter = Some(at);
                }
                Previous::Other
            }
            // The keyword that starts a `for` is not an operand, unlike the name after it.
            T::Identifier if self.is_for_keyword(doc, at) => Previous::Other,
            T::Identifier | T::Number | T::OpenQuote | T::OpenHeredoc => Previous::Operand,
            // This is the splat in `a.*[0]`.
            T::Star if self.previous != Previous::Operand => Previous::Operand,
            T::Question => {
                if let Some(open) = self.open.last_mut() {
                    open.open_conditionals += 1;
                }
                Previous::ConditionalOperator
            }
            T::Colon | T::Equal => self.read_separator(at),
            T::FatArrow => {
                if let Some(clauses) = self.clauses() {
                    clauses.arrow = Some(at);
                }
                Previous::Other
            }
            _ => Previous::Other,
        }
    }

    /// Reads a `=` or a `:`, which belongs to a conditional, to the header of a `for`, or to a key.
    fn read_separator(&mut self, at: usize) -> Previous {
        let Some(open) = self.open.last_mut() else { return Previous::ConditionalOperator };
        if open.open_conditionals > 0 {
            open.open_conditionals -= 1;
            return Previous::ConditionalOperator;
        }

        let bracket = &mut self.brackets[open.index];
        if let Kind::For(clauses) = &mut bracket.kind {
            clauses.colon = at;
        } else if let Some(item) = bracket.items.last_mut() {
            item.separator = Some(at);
        }
        Previous::Other
    }

    /// Returns the clauses of the innermost pair, if it is a `for`.
    fn clauses(&mut self) -> Option<&mut Clauses> {
        match &mut self.brackets[self.open.last()?.index].kind {
            Kind::For(clauses) => Some(clauses),
            _ => None,
        }
    }

    fn is_for_keyword(&self, doc: &Document, at: usize) -> bool {
        let Some(open) = self.open.last() else { return false };
        let bracket = &self.brackets[open.index];
        matches!(bracket.kind, Kind::For(_)) && doc.next_code(bracket.open) == Some(at)
    }

    fn open_bracket(&mut self, doc: &Document, at: usize) {
        let follows_operand = self.previous == Previous::Operand;
        let starts_for =
            doc.next_code(at).is_some_and(|next| doc.tokens[next].text(doc.text) == "for");
        let kind = match doc.tokens[at].kind {
            T::OpenParen if follows_operand => Kind::Call,
            T::OpenParen => Kind::Parentheses,
            T::OpenBracket if follows_operand => Kind::Index,
            _ if starts_for => Kind::For(Clauses::default()),
            T::OpenBracket => Kind::List,
            _ => Kind::Object,
        };

        let index = self.brackets.len();
        self.brackets.push(Bracket {
            kind,
            open: at,
            close: at,
            items: Vec::new(),
            has_line_break: false,
            is_json: false,
            starts_branch: self.previous == Previous::ConditionalOperator,
            parent: self.open.last().map(|open| open.index),
        });
        self.open.push(OpenBracket { index, is_in_item: false, open_conditionals: 0 });
        self.previous = Previous::Other;
    }

    fn close_bracket(&mut self, doc: &Document, at: usize) {
        self.previous = Previous::Operand;

        let Some(open) = self.open.pop() else { return };
        let bracket = &mut self.brackets[open.index];
        bracket.close = at;
        bracket.is_json = !bracket.items.is_empty()
            && bracket.items.iter().all(|item| item.has_json_key(doc.tokens));
    }

    /// Adds `tokens` to the current item of the innermost pair, or starts an item with them.
    fn extend_item(&mut self, tokens: Range<usize>) {
        let Some(open) = self.open.last_mut() else { return };
        let bracket = &mut self.brackets[open.index];
        if matches!(bracket.kind, Kind::For(_)) {
            return;
        }

        if open.is_in_item
            && let Some(item) = bracket.items.last_mut()
        {
            item.tokens.end = tokens.end;
            item.last_line = self.line;
        } else {
            open.is_in_item = true;
            let line = self.line;
            bracket.items.push(Item {
                tokens,
                separator: None,
                comma: None,
                first_line: line,
                last_line: line,
            });
        }
    }

    fn end_item(&mut self, comma: Option<usize>) {
        self.previous = Previous::Other;

        let Some(open) = self.open.last_mut() else { return };
        if open.is_in_item
            && let Some(item) = self.brackets[open.index].items.last_mut()
        {
            item.comma = comma;
        }
        open.is_in_item = false;
    }
}
