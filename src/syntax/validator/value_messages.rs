//! Messages of syntax errors in values: operands, operators, brackets, `for` expressions.

use super::frame::FrameKind;
use super::messages::CONTINUATION_HELP;
use super::repair::tokens::TokenHelp;
use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::literal::is_trivia;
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
        let follows_equal = self.previous_kind() == Some(TokenKind::Equal);
        let help = match self.peek() {
            Some(TokenKind::Newline | TokenKind::LineComment) if follows_equal => {
                Some("start the value on this line; use `null` or `\"\"` for an empty value")
            }
            Some(TokenKind::Newline | TokenKind::LineComment) => {
                let next_code = self.position_after(self.position, is_trivia);
                let is_next_item = self.is_item_start(next_code)
                    || self.kind_at(next_code).is_none_or(TokenKind::closes);
                Some(if is_next_item {
                    "add the missing value, or remove the operator"
                } else {
                    CONTINUATION_HELP
                })
            }
            Some(TokenKind::Plus) if follows_equal => Some("remove the `+`"),
            Some(TokenKind::Comma) => Some("remove the comma or add the missing value"),
            Some(TokenKind::Equal) if follows_equal => Some("remove the second `=`"),
            Some(TokenKind::Less) if self.kind_at(self.position + 1) == Some(TokenKind::Less) => {
                Some("end the line after `<<EOT`, and put the closing `EOT` on a line of its own")
            }
            Some(kind) if kind.closes() => Some("add the missing value before it"),
            _ => None,
        };
        self.with_help(diagnostic, help)
    }

    /// Returns the error for an unknown character after a value.
    pub(super) fn expected_operator(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("an operator or the end of the value");
        self.with_help(diagnostic, None)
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
    pub(super) fn expected_closing_bracket(&mut self, help: Option<&str>) -> Box<Diagnostic> {
        let Some(next) = self.peek() else { return self.unclosed_bracket(self.innermost_start()) };

        let bracket = self.tokens[self.innermost_start()];
        let (open, close) = (bracket.text(self.text), closing_bracket(bracket.kind));
        let diagnostic = self.expected(&format!("`{close}`")).related(bracket.span, "opened here");
        if next.closes() {
            return Box::new(diagnostic.help(format!("close the `{open}` with `{close}`")));
        }
        self.with_help(diagnostic, help)
    }

    pub(super) fn expected_comma(&mut self, help: &str) -> Box<Diagnostic> {
        let diagnostic = self.expected("`,` before the next item");
        self.with_repair(diagnostic, Some(self.insert_comma(help)))
    }

    /// Returns the error for the `=` at this position, which follows an operand.
    pub(super) fn single_equal(&self, equal: usize) -> Diagnostic {
        let span = self.tokens[equal].span;
        let help = match self.innermost_kind() {
            _ if self.is_comparison(equal) => {
                TokenHelp::new("use `==` to compare values", Edit::replace(span, "=="))
            }
            Some(FrameKind::Tuple) => {
                "use `==` to compare values, or `{ key = value }` for an object".into()
            }
            Some(FrameKind::Call) => {
                "arguments have no names, so pass only the value; use `==` to compare values".into()
            }
            _ => "use `==` to compare values".into(),
        };
        self.add_help(plain_error(span, "expected `==`, found `=`"), Some(help))
    }

    pub(super) fn reversed_less_equal(&self, span: Span) -> Diagnostic {
        let help = TokenHelp::new("write `<=`", Edit::replace(span, "<="));
        self.add_help(unknown_operator(span, "=<"), Some(help))
    }

    pub(super) fn expected_key_separator(&mut self) -> Box<Diagnostic> {
        let help = match self.peek() {
            None => return self.unclosed_bracket(self.innermost_start()),
            Some(TokenKind::FatArrow) => {
                self.replace_token("write `key = value`; `=>` is only used in `for` expressions", "=")
            }
            Some(TokenKind::Comma | TokenKind::CloseBrace) => {
                "write `key = value`, or use `[…]` for a list".into()
            }
            Some(TokenKind::OpenBrace) => {
                self.replace_token("add `=` before the `{`; an object cannot contain blocks", "= {")
            }
            // dynamic "rule" {
            Some(_) if self.is_item_start(self.position - 1) => {
                "an object cannot contain blocks; write `key = { … }`, or `key = [for …]` to repeat it".into()
            }
            Some(_) => {
                "write `key = value` on one line, with quotes around a key that is not a name".into()
            }
        };

        let diagnostic = self.expected("`=` or `:` after the key");
        let diagnostic = self.label_open_brace(diagnostic);
        if !diagnostic.related.is_empty() && self.is_item_start(self.position - 1) {
            return Box::new(diagnostic.help("add the missing `}` before this line"));
        }
        self.with_repair(diagnostic, Some(help))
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
            Some(TokenKind::OpenBracket) => Some("remove the `.` before the index"),
            Some(TokenKind::OpenQuote) => Some("write `[\"…\"]` for a key in quotes"),
            Some(TokenKind::Unknown) => None,
            _ => Some("add the name of an attribute, or remove the `.`"),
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

pub(super) fn unknown_operator(span: Span, operator: &str) -> Diagnostic {
    error(span, format!("unknown operator `{operator}`"))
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
