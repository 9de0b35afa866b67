//! Finds the pairs of brackets in a value in one pass over its tokens, without parsing it.

use super::{BracketItem, BracketKind, BracketPair, ForClauses};
use crate::fmt::document::TokenDocument;
use crate::fmt::full::lines::skip_template;
use crate::syntax::token::TokenKind;
use std::ops::Range;

/// Returns the pairs in the tokens of a valid `value`, in the order in which they open.
pub(super) fn scan(doc: &TokenDocument, value: Range<usize>) -> Vec<BracketPair> {
    let mut scanner = BracketScanner::default();
    let mut start = value.start;
    while start < value.end {
        let end = skip_template(doc.tokens, start);
        scanner.read(doc, start..end);
        start = end;
    }
    scanner.brackets
}

/// The state of [`scan`].
#[derive(Default)]
struct BracketScanner {
    brackets: Vec<BracketPair>,
    /// The pairs around the current token, from the outside to the inside.
    unclosed: Vec<UnclosedPair>,
    /// The current line, counted from the start of the value.
    line: usize,
    previous: PreviousToken,
}

/// A pair whose closing bracket has not been read yet.
struct UnclosedPair {
    /// Its index in [`BracketScanner::brackets`].
    index: usize,
    /// Whether the next token continues its last item.
    is_in_item: bool,
    /// The number of `?` directly inside of it that have no `:` yet.
    open_conditionals: usize,
}

/// The last token of code, which tells the list in `a ? [1]` from the index in `a[1]`.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum PreviousToken {
    /// The end of a name, a literal or a pair of brackets.
    Operand,
    /// The `?` or `:` of a conditional.
    ConditionalOperator,
    #[default]
    Other,
}

impl BracketScanner {
    /// Reads one token, or all tokens of a string or a heredoc.
    fn read(&mut self, doc: &TokenDocument, tokens: Range<usize>) {
        let token = tokens.start;
        match doc.tokens[token].kind {
            TokenKind::BlockComment | TokenKind::Ellipsis => {}
            TokenKind::Newline | TokenKind::LineComment => self.read_line_break(),
            TokenKind::Comma => self.end_item(Some(token)),
            TokenKind::OpenBrace | TokenKind::OpenBracket | TokenKind::OpenParen => {
                self.extend_item(tokens);
                self.open_bracket(doc, token);
            }
            TokenKind::CloseBrace | TokenKind::CloseBracket | TokenKind::CloseParen => {
                self.close_bracket(doc, token);
                self.extend_item(tokens);
            }
            _ => {
                self.extend_item(tokens);
                self.previous = self.read_inside_item(doc, token);
            }
        }
    }

    fn read_line_break(&mut self) {
        self.line += 1;

        let Some(pair) = self.unclosed.last() else { return };
        let bracket = &mut self.brackets[pair.index];
        bracket.has_line_break = true;
        if bracket.kind == BracketKind::Object {
            self.end_item(None);
        }
    }

    /// Reads a token that neither opens, closes nor ends anything. Returns its role for the next token.
    fn read_inside_item(&mut self, doc: &TokenDocument, token: usize) -> PreviousToken {
        match doc.tokens[token].kind {
            // Two operands never follow each other, so this is the `in` or the `if` of a `for`.
            TokenKind::Identifier if self.previous == PreviousToken::Operand => {
                if doc.tokens[token].text(doc.text) == "if"
                    && let Some(clauses) = self.clauses()
                {
                    clauses.filter = Some(token);
                }
                PreviousToken::Other
            }
            // The keyword that starts a `for` is not an operand, unlike the name after it.
            TokenKind::Identifier if self.is_for_keyword(doc, token) => PreviousToken::Other,
            TokenKind::Identifier
            | TokenKind::Number
            | TokenKind::OpenQuote
            | TokenKind::OpenHeredoc => PreviousToken::Operand,
            // This is the splat in `a.*[0]`.
            TokenKind::Star if self.previous != PreviousToken::Operand => PreviousToken::Operand,
            TokenKind::Question => {
                if let Some(pair) = self.unclosed.last_mut() {
                    pair.open_conditionals += 1;
                }
                PreviousToken::ConditionalOperator
            }
            TokenKind::Colon | TokenKind::Equal => self.read_separator(token),
            TokenKind::FatArrow => {
                if let Some(clauses) = self.clauses() {
                    clauses.arrow = Some(token);
                }
                PreviousToken::Other
            }
            _ => PreviousToken::Other,
        }
    }

    /// Reads a `=` or a `:`, which belongs to a conditional, to the header of a `for`, or to a key.
    fn read_separator(&mut self, token: usize) -> PreviousToken {
        let Some(pair) = self.unclosed.last_mut() else {
            return PreviousToken::ConditionalOperator;
        };
        if pair.open_conditionals > 0 {
            pair.open_conditionals -= 1;
            return PreviousToken::ConditionalOperator;
        }

        let bracket = &mut self.brackets[pair.index];
        if let BracketKind::For(clauses) = &mut bracket.kind {
            clauses.colon = token;
        } else if let Some(item) = bracket.items.last_mut() {
            item.separator = Some(token);
        }
        PreviousToken::Other
    }

    /// Returns the clauses of the innermost pair, if it is a `for`.
    fn clauses(&mut self) -> Option<&mut ForClauses> {
        match &mut self.brackets[self.unclosed.last()?.index].kind {
            BracketKind::For(clauses) => Some(clauses),
            _ => None,
        }
    }

    /// Checks whether `token` is the first word in the brackets of a `for`.
    fn is_for_keyword(&self, doc: &TokenDocument, token: usize) -> bool {
        let Some(pair) = self.unclosed.last() else { return false };
        let bracket = &self.brackets[pair.index];
        matches!(bracket.kind, BracketKind::For(_)) && doc.next_code(bracket.open) == Some(token)
    }

    fn open_bracket(&mut self, doc: &TokenDocument, token: usize) {
        let follows_operand = self.previous == PreviousToken::Operand;
        let starts_for =
            doc.next_code(token).is_some_and(|next| doc.tokens[next].text(doc.text) == "for");
        let kind = match doc.tokens[token].kind {
            TokenKind::OpenParen if follows_operand => BracketKind::Call,
            TokenKind::OpenParen => BracketKind::Parentheses,
            TokenKind::OpenBracket if follows_operand => BracketKind::Index,
            _ if starts_for => BracketKind::For(ForClauses::default()),
            TokenKind::OpenBracket => BracketKind::List,
            _ => BracketKind::Object,
        };

        let index = self.brackets.len();
        self.brackets.push(BracketPair {
            kind,
            open: token,
            close: token,
            items: Vec::new(),
            has_line_break: false,
            is_json: false,
            starts_branch: self.previous == PreviousToken::ConditionalOperator,
            parent: self.unclosed.last().map(|pair| pair.index),
        });
        self.unclosed.push(UnclosedPair { index, is_in_item: false, open_conditionals: 0 });
        self.previous = PreviousToken::Other;
    }

    fn close_bracket(&mut self, doc: &TokenDocument, token: usize) {
        self.previous = PreviousToken::Operand;

        let Some(pair) = self.unclosed.pop() else { return };
        let bracket = &mut self.brackets[pair.index];
        bracket.close = token;
        bracket.is_json = !bracket.items.is_empty()
            && bracket.items.iter().all(|item| item.has_json_key(doc.tokens));
    }

    /// Adds `tokens` to the current item of the innermost pair, or starts an item with them.
    fn extend_item(&mut self, tokens: Range<usize>) {
        let Some(pair) = self.unclosed.last_mut() else { return };
        let bracket = &mut self.brackets[pair.index];
        if matches!(bracket.kind, BracketKind::For(_)) {
            return;
        }

        if pair.is_in_item
            && let Some(item) = bracket.items.last_mut()
        {
            item.tokens.end = tokens.end;
            item.last_line = self.line;
        } else {
            pair.is_in_item = true;
            bracket.items.push(BracketItem {
                tokens,
                separator: None,
                comma: None,
                first_line: self.line,
                last_line: self.line,
            });
        }
    }

    /// Ends the current item of the innermost pair, at a `comma` or a line break.
    fn end_item(&mut self, comma: Option<usize>) {
        self.previous = PreviousToken::Other;

        let Some(pair) = self.unclosed.last_mut() else { return };
        if pair.is_in_item
            && let Some(item) = self.brackets[pair.index].items.last_mut()
        {
            item.comma = comma;
        }
        pair.is_in_item = false;
    }
}
