//! Messages of syntax errors in values: operands, operators, brackets, `for` expressions.

use super::frame::FrameKind;
use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    pub(super) fn expected_value(&mut self) -> Box<Diagnostic> {
        // The text ends inside brackets.
        if self.peek().is_none()
            && let Some(frame) = self.stack.last()
            && self.tokens[frame.start].kind.opens()
        {
            return self.unclosed_bracket(frame.start);
        }

        let diagnostic = self.expected("a value");
        let help = match self.peek() {
            Some(TokenKind::Newline | TokenKind::LineComment) => {
                "start the value on this line, or put the expression in parentheses"
            }
            Some(TokenKind::Plus) => "remove the `+`",
            Some(TokenKind::Comma) => "remove the comma or add the missing value",
            Some(TokenKind::Dot) => "start the number with a digit, as in `0.5`",
            Some(TokenKind::EqualEqual | TokenKind::Equal) => {
                "use `=` to set a value and `==` to compare values"
            }
            Some(TokenKind::Less) => "write `<<EOT` and a line break to start a heredoc",
            Some(
                TokenKind::CloseBrace
                | TokenKind::CloseBracket
                | TokenKind::CloseParen
                | TokenKind::CloseSequence,
            ) => "add the missing value before it",
            _ => "write a number, string, name, list, object or function call",
        };
        self.with_help(diagnostic, help)
    }

    /// Returns the error for an unknown character after a value.
    pub(super) fn expected_operator(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("an operator or the end of the value");
        self.with_help(diagnostic, "remove the character")
    }

    /// Returns the error for the bracket or the template sequence at `start`, which is never closed.
    pub(super) fn unclosed_bracket(&self, start: usize) -> Box<Diagnostic> {
        let bracket = self.tokens[start];
        let diagnostic =
            error(bracket.span, format!("`{}` is never closed", bracket.text(self.text)))
                .quoting_no_secret()
                .help(format!("add the matching `{}`", closing_bracket(bracket.kind)));
        Box::new(self.label_inner_brace(diagnostic, start))
    }

    /// Returns the error for a token in the place where the innermost bracket has to be closed.
    pub(super) fn expected_closing_bracket(&mut self, help: &str) -> Box<Diagnostic> {
        if self.peek().is_none() {
            return self.unclosed_bracket(self.innermost_start());
        }

        let bracket = self.tokens[self.innermost_start()];
        let diagnostic = self.expected(&format!("`{}`", closing_bracket(bracket.kind)));
        self.with_help(diagnostic.related(bracket.span, "opened here"), help)
    }

    pub(super) fn expected_comma(&mut self, help: &str) -> Box<Diagnostic> {
        let diagnostic = self.expected("`,` before the next item");
        self.with_help(diagnostic, help)
    }

    pub(super) fn expected_key_separator(&mut self) -> Box<Diagnostic> {
        let help = match self.peek() {
            None => return self.unclosed_bracket(self.innermost_start()),
            Some(TokenKind::FatArrow) => {
                "write `key = value`; `=>` is only used in `for` expressions"
            }
            Some(TokenKind::Comma | TokenKind::CloseBrace) => {
                "write `key = value`, or use `[…]` for a list"
            }
            Some(_) => "write `key = value` on one line",
        };

        let diagnostic = self.expected("`=` or `:` after the key");
        let diagnostic = self.label_open_brace(diagnostic);
        self.with_help(diagnostic, help)
    }

    /// Returns the error for a missing part of a `for` expression or directive.
    pub(super) fn expected_in_for(&mut self, expected: &str) -> Box<Diagnostic> {
        let diagnostic = self.expected_quoting_source(expected);
        self.with_help(diagnostic, "write `[for v in list : v]` or `{ for k, v in map : k => v }`")
    }

    pub(super) fn expected_false_branch(&mut self, question_mark: usize) -> Box<Diagnostic> {
        let diagnostic = self
            .expected("`:` in the conditional expression")
            .related(self.tokens[question_mark].span, "started here");
        self.with_help(
            diagnostic,
            "write `condition ? value : value` on one line or in parentheses",
        )
    }

    pub(super) fn expected_attribute_name(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("a name after `.`");
        let help = match self.peek() {
            Some(TokenKind::OpenBracket) => "remove the `.` before the index",
            Some(TokenKind::OpenQuote) => "write `[\"…\"]` for a key in quotes",
            _ => "write the name of an attribute, as in `a.b`",
        };
        self.with_help(diagnostic, help)
    }

    pub(super) fn expected_function_name(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("a name after `::`");
        self.with_help(diagnostic, "write `namespace::name(…)` to call a function")
    }

    /// Returns the error for a name such as `provider::aws::arn_parse` that is not called.
    pub(super) fn expected_arguments(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("`(` after the name of a function");
        self.with_help(diagnostic, "write `namespace::name(…)` to call a function")
    }
}

pub(super) fn invalid_number(span: Span, number: &str) -> Diagnostic {
    error(span, format!("invalid number `{number}`"))
        .help("put quotes around it if it is a version or other text")
}

pub(super) fn exponent_out_of_range(span: Span) -> Diagnostic {
    plain_error(span, "the exponent of this number is out of range")
        .help("use an exponent from -2147483648 to 2147483646")
}

pub(super) fn single_equal(span: Span, innermost: Option<FrameKind>) -> Diagnostic {
    let help = match innermost {
        Some(FrameKind::Tuple) => "use `==` to compare values, or `{ key = value }` for an object",
        Some(FrameKind::Call) => "use `==` to compare values; arguments have no names",
        _ => "use `==` to compare values",
    };
    plain_error(span, "expected `==`, found `=`").help(help)
}

pub(super) fn unknown_operator(span: Span, operator: &str) -> Diagnostic {
    error(span, format!("unknown operator `{operator}`"))
}

pub(super) fn reversed_less_equal(span: Span) -> Diagnostic {
    unknown_operator(span, "=<").help("write `<=`")
}

pub(super) fn match_operator(span: Span) -> Diagnostic {
    unknown_operator(span, "=~")
        .help("use `==` to compare values, or a function to match a pattern")
}

pub(super) fn nested_splat(span: Span, first_star: Span) -> Diagnostic {
    plain_error(span, "`.*` cannot follow another `.*`")
        .related(first_star, "first splat")
        .help("write `[*]` instead")
}

/// Returns the error for the `index` in `list.0.1`.
pub(super) fn invalid_legacy_index(span: Span, index: &str) -> Diagnostic {
    error(span, format!("invalid index `.{index}`"))
        .help(format!("write `[{}]`", index.replace('.', "][")))
}

pub(super) fn arrow_in_tuple(span: Span) -> Diagnostic {
    plain_error(span, "`=>` is not allowed in a `for` expression in `[…]`")
        .help("use `{…}` to create an object")
}

/// Returns the text that closes a bracket or a template sequence.
fn closing_bracket(open: TokenKind) -> &'static str {
    match open {
        TokenKind::OpenParen => ")",
        TokenKind::OpenBracket => "]",
        _ => "}",
    }
}
