//! Messages of syntax errors in bodies and templates. Those of errors in values are in
//! `value_messages`.

use super::{Checker, Events, Frame, Open};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::token::TokenKind as T;

pub(super) fn too_many_errors(span: Span) -> Diagnostic {
    plain_error(span, "too many errors; the rest of the file was not checked")
        .help("check that this is an HCL file")
}

pub(super) fn bad_number(span: Span, text: &str) -> Diagnostic {
    error(span, format!("invalid number `{text}`"))
        .help("put quotes around it if it is a version or other text")
}

pub(super) fn exponent_out_of_range(span: Span) -> Diagnostic {
    plain_error(span, "the exponent of this number is out of range")
        .help("use an exponent from -2147483648 to 2147483646")
}

pub(super) fn single_equal(span: Span, inside: Option<Frame>) -> Diagnostic {
    plain_error(span, "expected `==`, found `=`").help(match inside {
        Some(Frame::Tuple) => "use `==` to compare values, or `{ key = value }` for an object",
        Some(Frame::Call) => "use `==` to compare values; arguments have no names",
        _ => "use `==` to compare values",
    })
}

pub(super) fn no_operator(span: Span, written: &str) -> Diagnostic {
    let help = if written == "=<" {
        "write `<=`"
    } else {
        "use `==` to compare values, or a function to match a pattern"
    };
    error(span, format!("unknown operator `{written}`")).help(help)
}

pub(super) fn nested_splat(span: Span, first: Span) -> Diagnostic {
    plain_error(span, "`.*` cannot follow another `.*`")
        .related(first, "first splat")
        .help("write `[*]` instead")
}

pub(super) fn legacy_index(span: Span, text: &str) -> Diagnostic {
    error(span, format!("invalid index `.{text}`"))
        .help(format!("write `[{}]`", text.replace('.', "][")))
}

pub(super) fn arrow_in_tuple(span: Span) -> Diagnostic {
    plain_error(span, "`=>` is not allowed in a `for` expression in `[…]`")
        .help("use `{…}` to create an object")
}

pub(super) fn line_break_in_string(span: Span, text: &str) -> Diagnostic {
    if text.starts_with('\r') && !text.starts_with("\r\n") {
        return plain_error(span, "a quoted string cannot contain a carriage return")
            .help("write `\\r`");
    }
    plain_error(span, "a quoted string cannot contain a line break")
        .help("write `\\n`, or use a heredoc for several lines")
}

pub(super) fn carriage_return(span: Span) -> Diagnostic {
    plain_error(span, "unexpected carriage return").help("end lines with LF or CRLF")
}

pub(super) fn bad_escape(span: Span, text: &str) -> Diagnostic {
    error(span, format!("invalid escape sequence `{text}`")).help(match text {
        _ if text.starts_with("\\u") => "write four hexadecimal digits, as in `\\u00e9`",
        _ if text.starts_with("\\U") => "write eight hexadecimal digits, as in `\\U0001f600`",
        "\\$" => "write `$${` for a literal `${`",
        "\\%" => "write `%%{` for a literal `%{`",
        _ => "write `\\\\` for a backslash",
    })
}

impl<E: Events> Checker<'_, E> {
    /// Describes the next token.
    pub(super) fn found(&mut self) -> String {
        let Some(kind) = self.peek() else { return "the end of the file".to_owned() };
        match kind {
            T::Newline | T::LineComment => "the end of the line".to_owned(),
            T::OpenQuote => "a quoted string".to_owned(),
            T::OpenHeredoc => "a heredoc".to_owned(),
            T::QuotedText | T::HeredocText => "template text".to_owned(),
            T::CloseQuote => "the end of the string".to_owned(),
            T::CloseHeredoc => "the end of the heredoc".to_owned(),
            _ => {
                let text = self.tokens[self.at].text(self.text);
                match text.chars().next() {
                    Some(c) if c.is_control() || (!c.is_ascii() && !c.is_alphanumeric()) => {
                        format!("the character U+{:04X}", u32::from(c))
                    }
                    _ => {
                        let short: String = text.chars().take(40).collect();
                        format!("`{short}`")
                    }
                }
            }
        }
    }

    /// Returns an error at the next token: `expected X, found Y`. `what` only describes syntax.
    pub(super) fn expected(&mut self, what: &str) -> Diagnostic {
        let finds_delimiter = matches!(
            self.peek(),
            None | Some(
                T::Newline
                    | T::LineComment
                    | T::OpenQuote
                    | T::CloseQuote
                    | T::OpenHeredoc
                    | T::CloseHeredoc
                    | T::OpenBrace
                    | T::CloseBrace
                    | T::OpenBracket
                    | T::CloseBracket
                    | T::CloseParen
                    | T::Comma
            )
        );
        let diagnostic = self.expected_near_word(what);
        if finds_delimiter { diagnostic.quoting_no_secret() } else { diagnostic }
    }

    /// Like [`Self::expected`], if `what` quotes a word of the source, which can be a part of a secret.
    fn expected_near_word(&mut self, what: &str) -> Diagnostic {
        let found = self.found();
        error(self.place(), format!("expected {what}, found {found}"))
    }

    /// Returns the span of the next token, or only its start if it is a line comment or a line
    /// break.
    pub(super) fn place(&mut self) -> Span {
        let at_line_end = matches!(self.peek(), Some(T::Newline | T::LineComment));
        let here = self.here();
        if at_line_end { Span { end: here.start, ..here } } else { here }
    }

    /// Adds a help for syntax of another language if the next token looks like it, and `help`
    /// otherwise.
    pub(super) fn with_foreign_help(
        &mut self,
        diagnostic: Diagnostic,
        help: &str,
    ) -> Box<Diagnostic> {
        let foreign = self.foreign();
        Box::new(diagnostic.help(foreign.unwrap_or(help)))
    }

    pub(super) fn not_an_item(&mut self) -> Box<Diagnostic> {
        match self.peek() {
            Some(T::CloseBrace | T::CloseBracket | T::CloseParen) => {
                let message = format!("unexpected closing {}", self.found());
                Box::new(error(self.here(), message).help("remove it or add the opening bracket"))
            }
            Some(T::OpenQuote) => {
                let diagnostic = self.expected("an attribute or a block");
                Box::new(diagnostic.help("remove the quotes around the name"))
            }
            Some(T::OpenBrace) if self.at == 0 => {
                let diagnostic = self.expected("an attribute or a block");
                Box::new(
                    diagnostic
                        .help("remove the braces, or use the extension `.json` for a JSON file"),
                )
            }
            _ => {
                let diagnostic = self.expected("an attribute or a block");
                self.with_foreign_help(diagnostic, "write `name = value` or `type \"label\" { … }`")
            }
        }
    }

    /// Returns the error for a name at token `name` that starts neither an attribute nor a block.
    pub(super) fn not_a_block_header(&mut self, name: usize) -> Box<Diagnostic> {
        let word = self.tokens[name].text(self.text).to_owned();
        let header = &self.tokens[name + 1..self.at];
        let has_labels = header.iter().any(|t| !t.kind.is_comment());
        let kind = self.peek();

        // A single string after the name is either the label of a block whose body follows, or a
        // value.
        let has_one_string = header.first().is_some_and(|t| t.kind == T::OpenQuote)
            && header.iter().filter(|t| t.kind == T::OpenQuote).count() == 1;
        if has_one_string && kind.is_none_or(T::ends_line) && !self.body_follows(name) {
            let diagnostic = self.expected_near_word(&format!("`=` or `{{` after `{word}`"));
            return Box::new(diagnostic.help(format!(
                "write `{word} = \"…\"` for an attribute or `{word} \"…\" {{ … }}` for a block"
            )));
        }

        if has_labels {
            let diagnostic = self.expected_near_word(&format!("`{{` to open block `{word}`"));
            let help = match kind {
                Some(T::Newline | T::LineComment) => {
                    "put `{` on the same line as the block type".to_owned()
                }
                Some(T::Equal) => format!("write `{word} = …`; an attribute has no labels"),
                Some(kind)
                    if kind.is_binary_operator()
                        || matches!(kind, T::Dot | T::OpenBracket | T::OpenParen) =>
                {
                    format!("write `{word} = …` for an attribute")
                }
                _ => format!("write `{word} \"label\" {{ … }}`"),
            };
            return self.with_foreign_help(diagnostic, &help);
        }

        let diagnostic = self.expected_near_word(&format!("`=` or `{{` after `{word}`"));
        let help = match kind {
            Some(T::Colon | T::EqualEqual) => format!("write `{word} = …`"),
            Some(T::Dot | T::OpenBracket) => {
                "use a single name; attributes of objects cannot be set".to_owned()
            }
            _ => format!("write `{word} = …` for an attribute or `{word} {{ … }}` for a block"),
        };
        self.with_foreign_help(diagnostic, &help)
    }

    pub(super) fn not_a_one_line_block(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("one attribute, `}` or a line break after `{`");
        self.with_foreign_help(diagnostic, "write each item of the block on its own line")
    }

    pub(super) fn more_in_one_line_block(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("`}` after the attribute of a one-line block");
        self.with_foreign_help(diagnostic, "write each item of the block on its own line")
    }

    pub(super) fn no_line_break_after_block(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("a line break after the block");
        self.with_foreign_help(diagnostic, "start each block and attribute on a new line")
    }

    pub(super) fn no_line_break_after_attribute(&mut self) -> Box<Diagnostic> {
        let open = self.stack.last().map_or(0, |o| o.token);
        let name = self.tokens[open].text(self.text).to_owned();
        let diagnostic =
            self.expected_near_word(&format!("a line break after the value of `{name}`"));
        let help = match self.peek() {
            Some(T::Comma) => "remove the comma; attributes are separated by line breaks",
            Some(T::CloseBrace | T::CloseBracket | T::CloseParen) => {
                "remove it or add the opening bracket"
            }
            Some(T::Colon) => "write `condition ? value : value` for a conditional",
            Some(T::OpenQuote | T::Identifier | T::Number) => {
                "add an operator between the values, or start a new line"
            }
            _ => "start each block and attribute on a new line",
        };
        self.with_foreign_help(diagnostic, help)
    }

    pub(super) fn unclosed_block(&mut self, brace: usize) -> Box<Diagnostic> {
        let line_start = self.tokens[..brace]
            .iter()
            .rposition(|t| t.kind.ends_line() || matches!(t.kind, T::OpenBrace | T::CloseBrace))
            .map_or(0, |n| n + 1);
        let header = self.tokens[line_start..brace].iter().find(|t| !t.kind.is_comment());
        let word = header.map_or("", |t| t.text(self.text)).to_owned();

        Box::new(
            error(self.tokens[brace].span, format!("block `{word}` is never closed"))
                .related(Span::at(self.text.trim_end().len()), "the file ends here")
                .help("add `}` where the block ends"),
        )
    }

    pub(super) fn template_in_label(&mut self, quote: usize) -> Box<Diagnostic> {
        let span = self.tokens[quote].span.to(self.here());
        Box::new(
            plain_error(span, "a block label cannot contain a template")
                .help("write plain text, with `$${` for a literal `${` and `%%{` for `%{`"),
        )
    }

    pub(super) fn unclosed_string(&mut self, quote: usize) -> Box<Diagnostic> {
        Box::new(
            plain_error(self.tokens[quote].span, "this string is never closed")
                .help("add the closing `\"`, or use a heredoc for several lines"),
        )
    }

    pub(super) fn unclosed_label(&mut self, quote: usize) -> Box<Diagnostic> {
        Box::new(
            plain_error(self.tokens[quote].span, "this label is never closed")
                .help("add the closing `\"`"),
        )
    }

    pub(super) fn unclosed_heredoc(&mut self, token: usize) -> Box<Diagnostic> {
        let open = self.tokens[token];
        let text = open.text(self.text).trim_end().to_owned();
        let marker = text.trim_start_matches(['<', '-']).to_owned();
        let span = Span { start: open.span.start, end: open.span.start + text.len() as u32 };
        Box::new(
            error(span, format!("heredoc `{marker}` is never closed"))
                .help(format!("add a line that contains only `{marker}`")),
        )
    }

    pub(super) fn unclosed_directive(&mut self, open: Open) -> Box<Diagnostic> {
        let (word, end) =
            if open.frame == Frame::For { ("for", "endfor") } else { ("if", "endif") };
        let span = self.tokens[open.token].span;
        Box::new(
            error(span, format!("template directive `{word}` is never closed"))
                .help(format!("add `%{{ {end} }}` before the end of the template")),
        )
    }

    pub(super) fn stray_directive(&mut self, word: &str, inside: Option<Frame>) -> Box<Diagnostic> {
        let help = match (word, inside) {
            ("else", Some(Frame::Else)) => "remove it; an `if` can have only one `else`",
            ("else" | "endif", Some(Frame::For)) => "close the `for` with `%{ endfor }` first",
            ("endfor", Some(Frame::If | Frame::Else)) => "close the `if` with `%{ endif }` first",
            ("endfor", _) => "remove it or add `%{ for … }` before it",
            _ => "remove it or add `%{ if … }` before it",
        };
        Box::new(error(self.here(), format!("unexpected `{word}`")).help(help))
    }

    pub(super) fn unknown_directive(&mut self) -> Box<Diagnostic> {
        let diagnostic = self.expected("`if`, `else`, `endif`, `for` or `endfor`");
        Box::new(diagnostic.help("write `%%{` for a literal `%{`"))
    }

    pub(super) fn more_in_directive(&mut self, word: &str) -> Box<Diagnostic> {
        let diagnostic = self.expected_near_word(&format!("`}}` after `{word}`"));
        Box::new(diagnostic.help(format!("write `%{{ {word} }}`")))
    }
}
