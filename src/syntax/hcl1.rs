//! The grammar of HCL 1, which Vault, Consul and the agent of Nomad still read.
//!
//! It has no expressions. Unlike HCL 2, it allows quoted names, commas after items, several items in
//! a line, and blocks in objects:
//!
//! ```hcl
//! "listener" "tcp" { address = "127.0.0.1:8200", tls_disable = 1 }
//! ```

use super::lexer::lex;
use super::literal::is_trivia;
use super::token::{Token, TokenKind};
use crate::span::Span;

/// Maximum nesting depth of a text that is recognized.
const MAX_DEPTH: usize = 64;

/// Checks whether `text` is valid HCL 1, and that explains the `errors` that it has as HCL 2.
pub(crate) fn explains(text: &str, errors: &[Span]) -> bool {
    !errors.is_empty() && check_document(text, errors).is_ok()
}

/// Checks whether an `error` in HCL 2 is a slip that HCL 1 happens to accept: a stray comma, two attributes in a line,
/// or a `{` or a value in the line below its name. Several items in a one-line block are usual in HCL 1.
pub(crate) fn is_typical_slip(text: &str, error: Span) -> bool {
    use TokenKind::{Comma, Equal, Identifier, OpenBrace};

    let tokens = lex(text);
    let (before, rest) =
        tokens.split_at(tokens.partition_point(|token| token.span.end <= error.start));
    let is_slip = match rest {
        [Token { kind: Comma | OpenBrace, .. }, ..]
        | [Token { kind: Identifier, .. }, Token { kind: Equal, .. }, ..] => true,
        [next, ..] => next.kind.ends_line() && before.last().is_some_and(|last| last.kind == Equal),
        [] => false,
    };
    is_slip && !is_in_one_line_block(&tokens, before.len())
}

/// Checks whether code follows the innermost `{` around a token in its line.
fn is_in_one_line_block(tokens: &[Token], position: usize) -> bool {
    let mut depth = 0;
    let brace = tokens[..position].iter().rposition(|token| {
        depth += token.kind.nesting();
        depth > 0
    });

    let Some(brace) = brace else { return false };
    let next = tokens[brace + 1..].iter().find(|token| token.kind != TokenKind::BlockComment);
    next.is_some_and(|next| !next.kind.ends_line())
}

/// Checks whether `text` is valid HCL 1.
pub(crate) fn is_valid(text: &str) -> bool {
    check_document(text, &[]).is_ok()
}

fn check_document(text: &str, hcl2_errors: &[Span]) -> Result<(), NotHcl1> {
    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind));

    let mut checker = Hcl1Checker { text, hcl2_errors, rest: &tokens, depth: 0 };
    checker.check_items()?;
    if checker.rest.is_empty() { Ok(()) } else { Err(NotHcl1) }
}

/// The error for a text that is not recognized as HCL 1.
struct NotHcl1;

/// A recursive descent parser that builds no tree.
struct Hcl1Checker<'a> {
    text: &'a str,
    /// The spans of the syntax errors that the text has as HCL 2.
    hcl2_errors: &'a [Span],
    /// The tokens that have not been read yet, without comments and line breaks.
    rest: &'a [Token],
    /// The number of open braces and brackets.
    depth: usize,
}

impl Hcl1Checker<'_> {
    /// Checks the items of the document, of a block or of an object.
    fn check_items(&mut self) -> Result<(), NotHcl1> {
        while !matches!(self.peek(), None | Some(TokenKind::CloseBrace)) {
            self.check_item()?;
            self.eat(TokenKind::Comma);
        }
        Ok(())
    }

    /// Checks `name = value` or `name "label" { … }`.
    fn check_item(&mut self) -> Result<(), NotHcl1> {
        let mut header = self.check_name()?;
        if self.eat(TokenKind::Equal) {
            return self.check_value();
        }

        while self.peek() != Some(TokenKind::OpenBrace) {
            header = header.to(self.check_name()?);
        }

        // An attribute without its `=` would otherwise count as a part of the next block.
        if self.spans_lines(header) {
            return Err(NotHcl1);
        }
        self.check_value()
    }

    /// Checks `"name"` or `dotted.name`, and returns its span.
    fn check_name(&mut self) -> Result<Span, NotHcl1> {
        if self.peek() == Some(TokenKind::OpenQuote) {
            return self.check_quoted_string();
        }

        let mut name = self.expect(TokenKind::Identifier)?.span;
        while self.eat(TokenKind::Dot) {
            name = name.to(self.expect(TokenKind::Identifier)?.span);
        }
        Ok(name)
    }

    fn check_value(&mut self) -> Result<(), NotHcl1> {
        match self.peek().ok_or(NotHcl1)? {
            TokenKind::OpenQuote => {
                self.check_quoted_string()?;
            }
            TokenKind::OpenHeredoc => {
                self.check_template(TokenKind::OpenHeredoc, TokenKind::CloseHeredoc)?;
            }
            TokenKind::OpenBrace => {
                self.open_bracket()?;
                self.check_items()?;
                self.close_bracket(TokenKind::CloseBrace)?;
            }
            TokenKind::OpenBracket => {
                self.open_bracket()?;
                self.check_elements()?;
                self.close_bracket(TokenKind::CloseBracket)?;
            }
            TokenKind::Identifier => {
                let word = self.bump()?.text(self.text);
                if !matches!(word, "true" | "false") {
                    return Err(NotHcl1);
                }
            }
            _ => {
                self.eat(TokenKind::Minus);
                self.expect(TokenKind::Number)?;
            }
        }
        Ok(())
    }

    fn check_elements(&mut self) -> Result<(), NotHcl1> {
        while self.peek() != Some(TokenKind::CloseBracket) {
            self.check_value()?;
            if !self.eat(TokenKind::Comma) {
                break;
            }
        }
        Ok(())
    }

    fn check_quoted_string(&mut self) -> Result<Span, NotHcl1> {
        let span = self.check_template(TokenKind::OpenQuote, TokenKind::CloseQuote)?;
        if self.spans_lines(span) { Err(NotHcl1) } else { Ok(span) }
    }

    /// Checks a string or a heredoc with the strings in its interpolations, and returns its span.
    fn check_template(&mut self, open: TokenKind, close: TokenKind) -> Result<Span, NotHcl1> {
        let mut span = self.expect(open)?.span;
        let mut open_templates = 1_usize;
        while open_templates > 0 {
            let token = self.bump()?;
            if token.kind == open {
                open_templates += 1;
            } else if token.kind == close {
                open_templates -= 1;
            }
            span = span.to(token.span);
        }

        // HCL 1 does not read interpolations, so it would accept any typo in them.
        let has_error =
            self.hcl2_errors.iter().any(|error| span.start < error.start && error.start < span.end);
        if has_error { Err(NotHcl1) } else { Ok(span) }
    }

    fn open_bracket(&mut self) -> Result<(), NotHcl1> {
        self.bump()?;
        self.depth += 1;
        if self.depth > MAX_DEPTH { Err(NotHcl1) } else { Ok(()) }
    }

    fn close_bracket(&mut self, close: TokenKind) -> Result<(), NotHcl1> {
        self.expect(close)?;
        self.depth -= 1;
        Ok(())
    }

    fn spans_lines(&self, span: Span) -> bool {
        self.text[span.range()].contains('\n')
    }

    fn peek(&self) -> Option<TokenKind> {
        self.rest.first().map(|token| token.kind)
    }

    /// Consumes the next token, and fails at the end of the text.
    fn bump(&mut self) -> Result<Token, NotHcl1> {
        let (token, rest) = self.rest.split_first().ok_or(NotHcl1)?;
        self.rest = rest;
        Ok(*token)
    }

    /// Consumes the next token if it is of this kind, and fails otherwise.
    fn expect(&mut self, kind: TokenKind) -> Result<Token, NotHcl1> {
        if self.peek() == Some(kind) { self.bump() } else { Err(NotHcl1) }
    }

    /// Consumes the next token if it is of this kind.
    fn eat(&mut self, kind: TokenKind) -> bool {
        self.expect(kind).is_ok()
    }
}
