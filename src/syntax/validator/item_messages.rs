//! Messages of syntax errors in attributes and blocks.

use super::messages::CONTINUATION_HELP;
use super::repair::tokens::TokenHelp;
use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::Ident;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Returns the error for a token that cannot start an attribute or a block.
    pub(super) fn expected_item(&mut self) -> Box<Diagnostic> {
        if matches!(
            self.peek(),
            Some(TokenKind::CloseBrace | TokenKind::CloseBracket | TokenKind::CloseParen)
        ) {
            let message = format!("unexpected closing {}", self.describe_next_token());
            let diagnostic = error(self.next_span(), message);

            // The checker only notices a `}` that closes a block too early at the last one.
            let help = if self.peek() == Some(TokenKind::CloseBrace) {
                "remove it, or the `}` above that closes the block too early"
            } else {
                "remove it or add the opening bracket"
            };
            return Box::new(diagnostic.help(help));
        }

        let diagnostic = self.expected("an attribute or a block");
        if self.peek() == Some(TokenKind::OpenQuote) {
            return self.with_repair(diagnostic, self.help_for_quoted_name());
        }

        let help = match self.peek() {
            Some(TokenKind::OpenBrace) if self.position == 0 => {
                Some("remove the braces, or use the extension `.json` for a JSON file")
            }
            Some(
                TokenKind::Question
                | TokenKind::AndAnd
                | TokenKind::OrOr
                | TokenKind::Plus
                | TokenKind::Dot,
            ) => Some(CONTINUATION_HELP),
            Some(TokenKind::Comma) => Some("remove the comma"),
            _ => None,
        };
        self.with_help(diagnostic, help)
    }

    /// Returns the help for `"name" = 1` or `"name" {` in a body.
    fn help_for_quoted_name(&self) -> Option<TokenHelp<'static>> {
        let [open, name, close, next, ..] = self.tokens[self.position..] else { return None };
        if next.kind.ends_line() || next.kind == TokenKind::Comma {
            return None;
        }
        if Ident::try_new(name.text(self.text)).is_ok() {
            let edit = Edit::replace(open.span.to(close.span), name.text(self.text));
            let is_item = close.kind == TokenKind::CloseQuote
                && matches!(next.kind, TokenKind::Equal | TokenKind::OpenBrace);
            return Some(TokenHelp::new(
                "remove the quotes around the name",
                is_item.then_some(edit),
            ));
        }

        // tags {
        //   "kubernetes.io/role" = "elb"
        let brace = self.stack.last()?.start;
        let block_type = self.tokens[..brace].last()?;
        let may_be_object =
            block_type.kind == TokenKind::Identifier && block_type.text(self.text) != "locals";
        may_be_object.then_some(
            "add `=` before the `{` of this block; only an object can have quoted keys".into(),
        )
    }

    /// Returns the error for a name at `start` that is followed by neither `=` nor labels and `{`.
    pub(super) fn invalid_item_header(&mut self, start: usize) -> Box<Diagnostic> {
        let name = self.text_at(start);
        let labels = &self.tokens[start + 1..self.position];

        // `region "eu"` is either an attribute without its `=`, or a block without its body.
        let is_at_line_end = self.peek().is_none_or(TokenKind::ends_line);
        if is_at_line_end && has_one_string(labels) && !self.has_indented_body(start) {
            let diagnostic = self.expected_quoting_source(&format!("`=` or `{{` after `{name}`"));
            return Box::new(diagnostic.help(format!(
                "write `{name} = \"…\"` for an attribute or `{name} \"…\" {{ … }}` for a block"
            )));
        }

        if labels.iter().all(|token| token.kind.is_comment()) {
            self.expected_equal_or_brace(name)
        } else {
            self.expected_brace_after_labels(start)
        }
    }

    /// Returns the error for `name: 1` or `name.key = 1`.
    fn expected_equal_or_brace(&mut self, name: &str) -> Box<Diagnostic> {
        let diagnostic = self.expected_quoting_source(&format!("`=` or `{{` after `{name}`"));
        let attribute = format!("write `{name} = …`");
        let help = match self.peek() {
            Some(TokenKind::EqualEqual) => {
                return self.with_repair(diagnostic, Some(self.replace_token(&attribute, "=")));
            }
            Some(TokenKind::Colon | TokenKind::Number) => Some(attribute),
            None | Some(TokenKind::Newline | TokenKind::LineComment) => {
                Some(format!("write `{name} = …` for an attribute or `{name} {{ … }}` for a block"))
            }
            _ => None,
        };
        self.with_help(diagnostic, help.as_deref())
    }

    /// Returns the error for `name "label" = 1` or `name var.value`, where the name is at `start`.
    fn expected_brace_after_labels(&mut self, start: usize) -> Box<Diagnostic> {
        let name = self.text_at(start);
        let diagnostic = self.expected_quoting_source(&format!("`{{` to open block `{name}`"));

        let is_at_line_end = self.peek().is_none_or(TokenKind::ends_line);
        let has_one_word = self.position == start + 2;
        let help = if is_at_line_end && self.has_indented_body(start) {
            Some("add `{` at the end of this line".to_owned())
        } else if is_at_line_end && has_one_word {
            Some(format!("write `{name} = …`, with quotes around a string"))
        } else {
            None
        };
        self.with_help(diagnostic, help.as_deref())
    }

    /// Returns the error for `outer { inner {} }`.
    pub(super) fn invalid_one_line_block(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("one attribute, `}` or a line break after `{`");
        self.with_help(diagnostic, "put each attribute and nested block on its own line")
    }

    /// Returns the error for `block { a = 1, b = 2 }`.
    pub(super) fn expected_one_line_block_end(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("`}` after the attribute of a one-line block");
        self.with_help(diagnostic, "put each attribute and nested block on its own line")
    }

    pub(super) fn expected_line_break_after_block(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("a line break after the block");
        let help = match self.peek() {
            Some(TokenKind::Comma) => {
                return self.with_repair(diagnostic, Some(self.remove_token("remove the comma")));
            }
            Some(kind) if kind.closes() => Some("remove it, or move it to a line of its own"),
            Some(TokenKind::Identifier) if self.text_at(self.position) != "else" => {
                Some("start each block and attribute on a new line")
            }
            _ => None,
        };
        self.with_help(diagnostic, help)
    }

    pub(super) fn expected_line_break_after_attribute(&mut self) -> Box<Diagnostic> {
        let name = self.text_at(self.innermost_start());
        let diagnostic =
            self.expected_quoting_source(&format!("a line break after the value of `{name}`"));

        let help = match self.peek() {
            Some(TokenKind::Comma) if self.is_at_last_token_of_line() => {
                let help = "remove the comma; attributes are separated by newlines";
                return self.with_repair(diagnostic, Some(self.remove_token(help)));
            }
            Some(TokenKind::Comma) if self.is_assignment(self.position + 1) => {
                let help = self.break_line("start a new line instead of the comma");
                return self.with_repair(diagnostic, Some(help));
            }
            Some(TokenKind::CloseBrace) if self.stack.len() > 1 => {
                Some("move the `}` to a line of its own, or remove it if there is one already")
            }
            Some(kind) if kind.closes() => Some("remove it or add the opening bracket"),
            Some(_) if self.is_item_start(self.position) => {
                Some("start each block and attribute on a new line")
            }
            _ => None,
        };
        self.with_help(diagnostic, help)
    }

    pub(super) fn unclosed_block(&self, brace: usize) -> Diagnostic {
        let header = self.tokens[..brace].rsplit(can_precede_header).next().unwrap_or_default();
        let first_code = header.iter().find(|token| !token.kind.is_comment());
        let block_type = first_code.map_or("", |token| token.text(self.text));

        let span = self.tokens[brace].span;
        let diagnostic = error(span, format!("block `{block_type}` is never closed"))
            .about(span)
            .help("add the missing `}`");

        let diagnostic = self.label_inner_brace(diagnostic, brace);
        if !diagnostic.related.is_empty() {
            return diagnostic;
        }

        let diagnostic = match self.find_item_outside_of(brace) {
            Some(name) => {
                diagnostic.related(name.span, "the `}` is probably missing before this line")
            }
            None => diagnostic.related(Span::at(self.text.trim_end().len()), "the file ends here"),
        };
        diagnostic.help("add `}` where the block ends")
    }

    /// Returns the error for the `{` at the position `brace`, which is on a line below the header of its block.
    pub(super) fn misplaced_brace(&self, brace: usize, block_type: &str) -> Diagnostic {
        let span = self.tokens[brace].span;
        let gap = Span { start: self.tokens[self.position - 1].span.end, end: span.start };

        let help = TokenHelp::new("move it to the end of the line above", Edit::replace(gap, " "));
        self.add_help(
            error(span, format!("`{{` must be on the same line as `{block_type}`")),
            Some(help),
        )
    }

    pub(super) fn template_in_label(&self, quote: usize) -> Box<Diagnostic> {
        let span = self.tokens[quote].span.to(self.next_span());
        let diagnostic = plain_error(span, "a block label cannot contain a template")
            .help("use a fixed label; to create several blocks, use `for_each`");
        Box::new(diagnostic)
    }

    pub(super) fn unclosed_label(&self, quote: usize) -> Box<Diagnostic> {
        let diagnostic = plain_error(self.tokens[quote].span, "this label is never closed")
            .help("add the closing `\"`");
        Box::new(diagnostic)
    }
}

/// Checks whether `labels` start with a quoted string, and contain no second string.
fn has_one_string(labels: &[Token]) -> bool {
    let [first, rest @ ..] = labels else { return false };
    first.kind == TokenKind::OpenQuote
        && rest.iter().all(|token| token.kind != TokenKind::OpenQuote)
}

/// Checks whether the header of a block can start after a token.
fn can_precede_header(token: &Token) -> bool {
    token.kind.ends_line() || matches!(token.kind, TokenKind::OpenBrace | TokenKind::CloseBrace)
}
