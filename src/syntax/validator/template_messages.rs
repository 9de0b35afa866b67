//! Messages of syntax errors in quoted strings and heredocs.

use super::frame::{Frame, FrameKind};
use super::template::ClosingDirective;
use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    pub(super) fn unclosed_string(&self, quote: usize) -> Diagnostic {
        plain_error(self.tokens[quote].span, "this string is never closed")
            .help("add the closing `\"`, or use a heredoc for several lines")
    }

    pub(super) fn unclosed_heredoc(&self, start: usize) -> Diagnostic {
        // `<<-EOT`, without its line break.
        let opening = self.text_at(start).trim_end();
        let span = Span::new(0, opening.len()).shifted(self.tokens[start].span.start);
        let marker = opening.trim_start_matches(['<', '-']);

        let last_line = self.text.rsplit('\n').next().unwrap_or_default();
        if last_line.trim() == marker {
            return error(
                span,
                format!("missing line break after the closing `{marker}` of this heredoc"),
            )
            .help("add a line break at the end of the file");
        }

        error(span, format!("heredoc `{marker}` is never closed"))
            .help(format!("add a line that contains only `{marker}`"))
    }

    /// Returns the error for the `body` of a directive that is still open at the end of its template.
    pub(super) fn unclosed_directive(&self, body: Frame) -> Diagnostic {
        let keyword = if body.kind == FrameKind::ForBody { "for" } else { "if" };
        let span = self.tokens[body.start].span;
        error(span, format!("template directive `{keyword}` is never closed"))
            .help(format!("add `%{{ end{keyword} }}` before the end of the template"))
    }

    pub(super) fn expected_directive_keyword(&mut self) -> Diagnostic {
        self.expected("`if`, `else`, `endif`, `for` or `endfor`")
            .help("write `%%{` for a literal `%{`")
    }

    /// Returns the error for `%{ else if a }`.
    pub(super) fn expected_directive_end(&mut self, directive: ClosingDirective) -> Diagnostic {
        let keyword = directive.keyword();
        self.expected_quoting_source(&format!("`}}` after `{keyword}`"))
            .help(format!("write `%{{ {keyword} }}`"))
    }

    /// Returns the error for `"${a b}"` or `"${a"`.
    pub(super) fn expected_sequence_end(&mut self) -> Box<Diagnostic> {
        let start = self.innermost_start();
        let help = match self.peek() {
            None => return self.unclosed_bracket(start),
            Some(TokenKind::OpenQuote) => "add `}` before the end of the string",
            Some(_) => "write one expression between `{` and `}`",
        };

        let diagnostic = self
            .expected("`}` after the expression")
            .related(self.tokens[start].span, "opened here");
        self.with_help(diagnostic, help)
    }
}

/// Returns the error for a directive that does not end the `innermost` frame.
pub(super) fn stray_directive(
    keyword: Span,
    directive: ClosingDirective,
    innermost: Option<FrameKind>,
) -> Diagnostic {
    use ClosingDirective::{Else, EndFor, EndIf};
    use FrameKind::{ElseBody, ForBody, IfBody};

    let help = match (directive, innermost) {
        (Else, Some(ElseBody)) => "remove it; an `if` can have only one `else`",
        (Else | EndIf, Some(ForBody)) => "close the `for` with `%{ endfor }` first",
        (Else | EndIf, _) => "remove it or add `%{ if … }` before it",
        (EndFor, Some(IfBody | ElseBody)) => "close the `if` with `%{ endif }` first",
        (EndFor, _) => "remove it or add `%{ for … }` before it",
    };
    error(keyword, format!("unexpected `{}`", directive.keyword())).help(help)
}

pub(super) fn invalid_heredoc_marker(span: Span, marker: &str) -> Diagnostic {
    error(span, "invalid heredoc marker")
        .help(format!("write `<<{marker}` without spaces or quotes, followed by a line break"))
}

pub(super) fn line_break_in_string(span: Span) -> Diagnostic {
    plain_error(span, "a quoted string cannot contain a line break")
        .help("write `\\n`, or use a heredoc for several lines")
}

pub(super) fn carriage_return_in_string(span: Span) -> Diagnostic {
    plain_error(span, "a quoted string cannot contain a carriage return").help("write `\\r`")
}

pub(super) fn carriage_return_in_heredoc(span: Span) -> Diagnostic {
    plain_error(span, "unexpected carriage return").help("end lines with LF or CRLF")
}

pub(super) fn invalid_escape(span: Span, escape: &str) -> Diagnostic {
    let help = match escape.chars().nth(1) {
        Some('u') => "write four hexadecimal digits, as in `\\u00e9`",
        Some('U') => "write eight hexadecimal digits, as in `\\U0001f600`",
        Some('$') => "write `$${` for a literal `${`",
        Some('%') => "write `%%{` for a literal `%{`",
        _ => "write `\\\\` for a backslash",
    };
    error(span, format!("invalid escape sequence `{escape}`")).help(help)
}
