//! Finds *wrappers*, which are the `"${` and `}"` around an expression, and removes them without losing a comment. Both
//! the formatter and `interpolation-only` use this module.

mod finder;
mod readers;

pub(crate) use finder::{Wrapper, WrapperRole, find_wrappers};
pub(crate) use readers::{
    EVALUATED_ROOTS, RUNTIME_ROOTS, has_waypoint_reference, is_evidently_hcl2,
};

use super::lexer::lex;
use super::literal::{breaks_line, span_of, wrapped};
use super::token::{Token, TokenKind};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::text::is_name_part;

/// Position of a value, which determines how it can span lines.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ValuePosition {
    /// The value of a Rootform attribute, at the end of its line.
    EndOfLine,
    /// The same, with a comment or a brace after it.
    WithinLine,
    /// In a list or in parentheses, where line breaks are allowed.
    InBrackets,
    /// Next to an operator or a step, where the expression [needs parentheses](super::precedence::needs_parentheses).
    Grouped,
    /// Anywhere else.
    Other,
    /// In a Rootform constant that the formatter evaluates and replaces with a literal.
    InConstant,
}

/// Returns the expression inside of all wrappers: `a` for `"${"${a}"}"`.
pub(crate) fn innermost(mut tokens: &[Token]) -> &[Token] {
    while let Some(inner) = wrapped(tokens) {
        tokens = inner;
    }
    tokens
}

/// Checks whether a text has a string that starts like `"${word}`.
pub(crate) fn has_wrapped_word(text: &str) -> bool {
    // Fast path: nearly all interpolations start with a reference or a call.
    let is_longer = |rest: &str| rest.trim_start_matches(is_name_part).starts_with(['.', '(']);
    !text.split("\"${").skip(1).all(is_longer) && wrapped_words(&lex(text)).next().is_some()
}

/// Returns the span of each word that [`has_wrapped_word`] looks for.
pub(crate) fn wrapped_words(tokens: &[Token]) -> impl Iterator<Item = Span> {
    use TokenKind::{CloseSequence, Identifier, OpenInterpolation, OpenQuote};

    tokens.array_windows::<4>().filter_map(|window| {
        let kinds = window.each_ref().map(|token| token.kind);
        (kinds == [OpenQuote, OpenInterpolation, Identifier, CloseSequence])
            .then_some(window[2].span)
    })
}

/// Checks whether the expression in a wrapper starts on a later line than its `"${`.
pub(crate) fn starts_below_delimiter(wrapper: &[Token]) -> bool {
    let start = innermost(wrapper).first().map_or(0, |first| first.span.start);
    wrapper.iter().take_while(|token| token.span.start < start).any(|token| token.kind.ends_line())
}

/// Returns the edits that turn the key in `{ "${var.key}" = 1 }` into `(var.key)`.
pub(crate) fn parenthesize_key(wrapper: &[Token]) -> Option<[Edit; 2]> {
    let [open_quote, opening, .., closing, close_quote] = wrapper else { return None };
    Some([
        Edit::replace(open_quote.span.to(opening.span), "("),
        Edit::replace(closing.span.to(close_quote.span), ")"),
    ])
}

/// Returns what is left of a wrapper without its outermost delimiters and the newlines next to them. This is all that
/// `terraform fmt` removes, so the result may need parentheses.
pub(crate) fn without_delimiters(wrapper: &[Token]) -> Option<Span> {
    let [_quote, _open, inside @ .., _close, _closing_quote] = wrapper else { return None };

    let is_kept = |token: &Token| token.kind != TokenKind::Newline;
    let first = inside.iter().position(is_kept)?;
    let mut last = inside.iter().rposition(is_kept)?;
    // The line break after a heredoc belongs to the heredoc.
    if inside[last].kind == TokenKind::CloseHeredoc {
        last += 1;
    }
    Some(inside[first].span.to(inside.get(last)?.span))
}

/// Returns the edits that remove the wrappers and keep their comments in place, as the formatter
/// does. Returns `None` for an expression that ends with a heredoc, and for line comments at
/// [`ValuePosition::InConstant`].
pub(crate) fn remove_wrappers(
    text: &str,
    wrapper: &[Token],
    position: ValuePosition,
) -> Option<Vec<Edit>> {
    let expression = innermost(wrapper);
    if expression.last()?.kind == TokenKind::CloseHeredoc {
        return None;
    }

    let expression_span = span_of(expression);
    let KeptParts { spans: mut kept_spans, line_comments } =
        KeptParts::of(wrapper, expression_span);
    if position == ValuePosition::InConstant && !line_comments.is_empty() {
        return None;
    }

    // If the value ends its line, a single line comment after the expression can stay without parentheses.
    // The line break of the comment is dropped, since the line has one already.
    let is_multiline = breaks_line(expression);
    let last = kept_spans.last_mut()?;
    let has_trailing_comment =
        !is_multiline && position == ValuePosition::EndOfLine && line_comments == [*last];
    if has_trailing_comment {
        let length = text.get(last.range())?.trim_end_matches(['\r', '\n']).len();
        last.end = last.start + length as u32;
    }

    // Outside of brackets, a line break would end the value.
    let has_line_break = is_multiline || !line_comments.is_empty();
    let needs_parentheses = position == ValuePosition::Grouped
        || (has_line_break && !has_trailing_comment && position != ValuePosition::InBrackets);

    // Replace the text before, between and after the parts that stay.
    let whole = span_of(wrapper);
    let before = Span { start: whole.start, end: kept_spans[0].start };
    let after = Span { start: kept_spans.last()?.end, end: whole.end };

    let keeps_shape = matches!(position, ValuePosition::EndOfLine | ValuePosition::WithinLine)
        && starts_below_delimiter(wrapper);
    let (opening, closing) = if !needs_parentheses {
        (String::new(), String::new())
    } else if keeps_shape {
        parentheses_on_own_lines(text, before, after)
    } else {
        let opening = if kept_spans[0] == expression_span { "(" } else { "( " };
        (opening.to_owned(), format!("{})", indent_after_comment(text, after).unwrap_or("")))
    };

    let mut edits = vec![Edit::replace(before, opening)];
    edits.extend(kept_spans.array_windows().map(|&[a, b]| replace_gap(text, a, b)));
    edits.push(Edit::replace(after, closing));
    Some(edits)
}

/// Returns the replacements for the text `before` and `after` the kept parts of a wrapper, if its lines stay as they are.
fn parentheses_on_own_lines(text: &str, before: Span, after: Span) -> (String, String) {
    let line_break = if text[before.to(after).range()].contains("\r\n") { "\r\n" } else { "\n" };
    let opening = match text[before.range()].rsplit_once('\n') {
        Some((_, line)) => format!("({line_break}{}", indent_of(line)),
        None => "( ".to_owned(),
    };

    let first_line = text[..before.start as usize].rsplit('\n').next().unwrap_or_default();
    let follows_comment = text[..after.start as usize].ends_with('\n');
    let last_break = if follows_comment { "" } else { line_break };
    (opening, format!("{last_break}{})", indent_of(first_line)))
}

/// The parts of a wrapper that stay: its expression, and the comments around the expression.
struct KeptParts {
    /// All parts, in the order of the source.
    spans: Vec<Span>,
    line_comments: Vec<Span>,
}

impl KeptParts {
    fn of(wrapper: &[Token], expression: Span) -> Self {
        let mut spans = vec![expression];
        let mut line_comments = Vec::new();

        for token in wrapper {
            if !token.kind.is_comment() || expression.covers(token.span) {
                continue;
            }
            spans.push(token.span);
            if token.kind == TokenKind::LineComment {
                line_comments.push(token.span);
            }
        }

        spans.sort();
        Self { spans, line_comments }
    }
}

/// Returns the edit that leaves only whitespace between two parts that stay.
fn replace_gap(text: &str, previous: Span, next: Span) -> Edit {
    let gap = Span { start: previous.end, end: next.start };
    Edit::replace(gap, indent_after_comment(text, gap).unwrap_or(" "))
}

/// Returns the indentation of the last line in `gap`, if `gap` follows a line comment.
fn indent_after_comment(text: &str, gap: Span) -> Option<&str> {
    if !text.get(..gap.start as usize)?.ends_with('\n') {
        return None;
    }

    text.get(gap.range())?.rsplit('\n').next().map(indent_of)
}

fn indent_of(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}
