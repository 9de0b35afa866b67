//! Messages of syntax errors in quoted strings and heredocs.

use super::frame::{Frame, FrameKind};
use super::template::ClosingDirective;
use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::token::TokenKind;
use crate::text::find_word;

/// Markers that are so common that one of them is often written for another.
const USUAL_MARKERS: [&str; 4] = ["END", "EOF", "EOL", "EOT"];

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
            .help("add a newline at the end of the file");
        }

        let diagnostic = error(span, format!("heredoc `{marker}` is never closed")).about(span);
        match self.find_meant_end(start, marker) {
            Some((line, help)) => diagnostic.related(line, "probably meant to close it").help(help),
            None => diagnostic.help(format!("add a line that contains only `{marker}`")),
        }
    }

    /// Returns the first line that nearly closes the heredoc at `start`, with the help for it.
    fn find_meant_end(&self, start: usize, marker: &str) -> Option<(Span, String)> {
        let outer_frame = self.stack.iter().rfind(|frame| frame.start < start);
        let is_element = outer_frame
            .is_some_and(|frame| matches!(frame.kind, FrameKind::Tuple | FrameKind::Call));

        let mut line_start = self.tokens[start].span.end as usize;
        for line in self.text[line_start..].split_inclusive('\n') {
            if let Some(help) = help_for_closing_line(line.trim(), marker, is_element) {
                let indentation = line.len() - line.trim_start().len();
                return Some((
                    Span::new(line_start + indentation, line_start + line.trim_end().len()),
                    help,
                ));
            }
            line_start += line.len();
        }
        None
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
            Some(TokenKind::OpenQuote) => Some("add `}` after the expression"),
            Some(TokenKind::Colon) => Some("write `$${` if this text is for another program"),
            Some(_) => None,
        };

        let diagnostic = self
            .expected("`}` after the expression")
            .related(self.tokens[start].span, "opened here");
        self.with_help(diagnostic, help)
    }
}

/// Returns the help for a `line` that is meant to close a heredoc with this `marker`. If the heredoc `is_element` of
/// a list or a call, the comma after it is needed.
fn help_for_closing_line(line: &str, marker: &str, is_element: bool) -> Option<String> {
    if line.eq_ignore_ascii_case(marker) || USUAL_MARKERS.contains(&line) {
        return Some(format!("write `{marker}` on the closing line"));
    }

    let word = find_word(line, marker)?;
    let (before, after) = (&line[..word.start], &line[word.end..]);
    let is_code = after.contains([')', ']', '}', ':']) || (is_element && after.contains(','));

    if before.is_empty() && is_code {
        Some(format!("move the code after the closing `{marker}` to the next line"))
    } else if before.is_empty() {
        Some(format!("remove the text after the closing `{marker}`"))
    } else if after.is_empty() && !before.contains("<<") {
        Some(format!("put the closing `{marker}` on a line of its own"))
    } else {
        None
    }
}

/// Returns the error for the `opening` of `${#list}`.
pub(super) fn comment_in_interpolation(opening: Span) -> Diagnostic {
    plain_error(opening, "`${` is never closed, because the rest of the line is a comment")
        .help("write `$${` if this text is for another program")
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
        .help(format!("write `<<{marker}` without spaces or quotes, followed by a newline"))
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

/// Returns the error for an `escape`, which `rest` follows in its string.
pub(super) fn invalid_escape(span: Span, escape: &str, rest: &str) -> Diagnostic {
    let has_digits = escape.contains(|c: char| c.is_ascii_digit());
    let help = match escape.chars().nth(1) {
        None => "remove the backslash and join the lines, or use a heredoc",
        Some('u') if has_digits => "write four hexadecimal digits, as in `\\u00e9`",
        Some('U') if has_digits => "write eight hexadecimal digits, as in `\\U0001f600`",
        Some('$') if rest.starts_with('{') => "write `$${` for a literal `${`",
        Some('%') if rest.starts_with('{') => "write `%%{` for a literal `%{`",
        Some('$' | '%' | '\'' | '/') => {
            "remove the backslash, or write `\\\\` to keep it in the string"
        }
        _ => "write `\\\\` for a backslash",
    };
    error(span, format!("invalid escape sequence `{escape}`")).help(help)
}
