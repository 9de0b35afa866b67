//! Lays out new items in native syntax. They get lines of their own, except in an object that is written on one line.

use super::layout::{
    body_start, indent_at, kind_at, line_break, offset_after, reindent, starts_line, tokens_in,
};
use super::{NewItems, Position, Spacing};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::comments;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{breaks_line, group, is_trivia};
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// New items, and the file that gets them.
pub(super) struct NativeInserter<'t> {
    pub(super) text: &'t str,
    pub(super) tokens: &'t [Token],
    pub(super) new: NewItems,
}

/// The indexes of the braces of a block or an object.
#[derive(Clone, Copy)]
struct Braces {
    open: usize,
    close: usize,
}

/// The side of the existing code on which the new items go.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Before,
    After,
}

impl NativeInserter<'_> {
    /// Inserts between the braces that end the `parent` item.
    pub(super) fn inside(&self, parent: Range<usize>, position: Position) -> Option<Vec<Edit>> {
        let tokens = self.tokens;
        let open = parent.clone().find(|&index| tokens[index].kind == TokenKind::OpenBrace)?;
        let braces @ Braces { close, .. } = self.braces_at(open)?;
        if close + 1 != parent.end {
            return None;
        }

        let is_code = |index: &usize| {
            !is_trivia(tokens[*index].kind) && tokens[*index].kind != TokenKind::Comma
        };
        let code = (open + 1..close).find(is_code).zip((open + 1..close).rfind(is_code));
        let first_line_end = self.line_end_at(open + 1);
        let indent = match code {
            Some((first, _)) if first_line_end.is_some() => self.indent_of(first).to_owned(),
            _ => self.indent_inside(braces),
        };

        match (position, code, first_line_end) {
            (Position::End, ..) if starts_line(tokens, close) => {
                Some(self.lines_at(close, &indent, code.map(|_| Side::After)))
            }
            (Position::Last | Position::End, Some((first, last)), _) => {
                self.after(first..last + 1, &indent)
            }
            (.., Some(line_end)) => {
                Some(self.lines_at(line_end + 1, &indent, code.map(|_| Side::Before)))
            }
            (_, Some((first, _)), None) => self.before(first),
            (_, None, None) if close != open + 1 => None,
            (_, None, None) => Some(self.fill(braces)),
        }
    }

    /// Inserts before the item that starts with the token `first`.
    pub(super) fn before(&self, first: usize) -> Option<Vec<Edit>> {
        let first_comment = comments::above(self.tokens, first);
        if starts_line(self.tokens, first_comment) {
            return Some(self.lines_at(first_comment, self.indent_of(first), Some(Side::Before)));
        }

        let braces = self.braces_around(first)?;
        if let Some(code) = self.on_same_line(braces) {
            let start = self.tokens[first_comment].span.start as usize;
            return Some(vec![Edit::insert(start, format!("{code}, "))]);
        }
        (first == braces.open + 1).then(|| self.spread(braces, Side::Before))?
    }

    /// Inserts after the `item` with these tokens, whose line has this `indent`.
    pub(super) fn after(&self, item: Range<usize>, indent: &str) -> Option<Vec<Edit>> {
        let next = item.end + usize::from(kind_at(self.tokens, item.end) == Some(TokenKind::Comma));
        if let Some(line_end) = self.line_end_at(next) {
            return Some(self.lines_at(line_end + 1, indent, Some(Side::After)));
        }
        if self.tokens[next..].iter().all(|token| token.kind.is_comment()) {
            return Some(vec![self.at_end_of_file()]);
        }

        let braces = self.braces_around(item.start)?;
        if let Some(code) = self.on_same_line(braces) {
            let end = self.tokens[item.end - 1].span.end as usize;
            return Some(vec![Edit::insert(end, format!(", {code}"))]);
        }
        (next == braces.close).then(|| self.spread(braces, Side::After))?
    }

    pub(super) fn at_end_of_file(&self) -> Edit {
        let has_code = self.tokens.iter().any(|token| token.kind != TokenKind::Newline);
        self.lines_at(self.tokens.len(), "", has_code.then_some(Side::After)).remove(0)
    }

    /// Replaces the item with this `extent`.
    pub(super) fn replace(&self, extent: Span) -> Option<Edit> {
        let code = self.in_place_of(extent)?;
        let (comment, removal) = self.lift_comment(tokens_in(self.tokens, extent).end);

        if let Some(removal) = removal
            && !self.text[extent.range()].contains('\n')
            && let Some(first_line) =
                code.lines().next().filter(|line| line.ends_with(['{', '[', '(']))
            && !takes_rest_of_line(first_line)
        {
            let rest = code[first_line.len()..].trim_end();
            return Some(Edit::replace(
                extent.to(removal.span),
                format!("{first_line}{comment}{rest}"),
            ));
        }
        Some(Edit::replace(extent, code))
    }

    /// Returns the code that takes the place of the item with this `extent`.
    fn in_place_of(&self, extent: Span) -> Option<String> {
        let first = tokens_in(self.tokens, extent).start;
        let indent = self.indent_of(first);
        if starts_line(self.tokens, comments::above(self.tokens, first)) {
            let mut code = self.joined(indent);

            // The comment beside the old item moves down if nothing can follow the new one.
            let rest_of_line = self.text[extent.end as usize..].lines().next().unwrap_or_default();
            if !rest_of_line.trim().is_empty() && takes_rest_of_line(&code) {
                code.extend([line_break(self.text), indent]);
            }
            return Some(code);
        }

        // A block on one line only has room for a single attribute.
        let is_object = self.is_object(self.braces_around(first)?);
        let fits = self.new.items.iter().all(|item| is_plain_attribute(item))
            && (is_object || self.new.items.len() == 1);
        let next_line = format!("{}{indent}", line_break(self.text));
        let items: Vec<_> =
            self.new.items.iter().map(|item| reindent(item, "", &next_line)).collect();
        fits.then(|| items.join(", "))
    }

    /// Inserts whole lines before the token `next`, which starts its line. `side` says where they are in relation to
    /// their neighbor, if they have one.
    fn lines_at(&self, next: usize, indent: &str, side: Option<Side>) -> Vec<Edit> {
        let offset = offset_after(self.text, &self.tokens[..next]);

        // The last line of a file may lack its line break.
        let is_open = next > 0 && !self.text[..offset].ends_with('\n');
        let line_break = if is_open { line_break(self.text) } else { "" };
        vec![Edit::insert(offset, format!("{line_break}{}", self.lines(indent, side)))]
    }

    /// Fills the empty `{}`.
    fn fill(&self, braces: Braces) -> Vec<Edit> {
        let gap = self.gap_before(braces.close);
        if let Some(code) = self.on_same_line(braces) {
            return vec![Edit::replace(gap, format!(" {code} "))];
        }

        let (comment, removal) = self.lift_comment(braces.close + 1);
        let lines = self.lines(&self.indent_inside(braces), None);
        let code =
            format!("{comment}{}{lines}{}", line_break(self.text), self.indent_of(braces.open));
        [Edit::replace(gap, code)].into_iter().chain(removal).collect()
    }

    /// Returns the text and the removal of the line comment at the token `next`, if there is one. When its line is spread
    /// over several, it has to stay on the first: a `tflint-ignore` after the closing brace would cover nothing.
    fn lift_comment(&self, next: usize) -> (&str, Option<Edit>) {
        let Some(comment) = self.tokens.get(next).filter(|it| it.kind == TokenKind::LineComment)
        else {
            return ("", None);
        };

        let start = self.tokens[next - 1].span.end as usize;
        let text = self.text[start..comment.span.end as usize].trim_end_matches(['\r', '\n']);
        (text, Some(Edit::delete(Span::new(start, start + text.len()))))
    }

    /// Gives the braces of `{ a = 1 }` lines of their own, and adds the new items on one `side`.
    fn spread(&self, braces: Braces, side: Side) -> Option<Vec<Edit>> {
        let Braces { open, close } = braces;
        if is_trivia(self.tokens[open + 1].kind) || is_trivia(self.tokens[close - 1].kind) {
            return None;
        }

        let (outer, inner) = (self.indent_of(open), self.indent_inside(braces));
        let lines = self.lines(&inner, Some(side));
        let (above, below) = if side == Side::Before { (&*lines, "") } else { ("", &*lines) };
        let line_break = line_break(self.text);
        let is_one_line =
            !self.text[self.tokens[open].span.to(self.tokens[close].span).range()].contains('\n');
        let (comment, removal) =
            if is_one_line { self.lift_comment(close + 1) } else { ("", None) };
        let edits = [
            Edit::replace(
                self.gap_before(open + 1),
                format!("{comment}{line_break}{above}{inner}"),
            ),
            Edit::replace(self.gap_before(close), format!("{line_break}{below}{outer}")),
        ];
        Some(edits.into_iter().chain(removal).collect())
    }

    /// Returns the new items as whole lines.
    fn lines(&self, indent: &str, side: Option<Side>) -> String {
        let line_break = line_break(self.text);
        let blank_line = |is_there| {
            if is_there && self.new.spacing == Spacing::BlankLine { line_break } else { "" }
        };

        let (above, below) =
            (blank_line(side == Some(Side::After)), blank_line(side == Some(Side::Before)));
        format!("{above}{indent}{}{line_break}{below}", self.joined(indent))
    }

    /// Returns the new items below each other, without the first indentation and the last line break.
    fn joined(&self, indent: &str) -> String {
        let separator = if self.new.spacing == Spacing::BlankLine { "\n\n" } else { "\n" };
        reindent(&self.new.items.join(separator), "", &format!("{}{indent}", line_break(self.text)))
    }

    /// Returns the new items with commas between them, if they can share a line in these `braces`.
    fn on_same_line(&self, braces: Braces) -> Option<String> {
        let fits = |item: &String| !item.contains('\n') && is_plain_attribute(item);
        (self.is_object(braces) && self.new.items.iter().all(fits))
            .then(|| self.new.items.join(", "))
    }

    fn is_object(&self, braces: Braces) -> bool {
        let previous = self.tokens[..braces.open].iter().rfind(|token| !is_trivia(token.kind));
        !previous.is_some_and(|it| matches!(it.kind, TokenKind::Identifier | TokenKind::CloseQuote))
    }

    fn braces_at(&self, open: usize) -> Option<Braces> {
        let length = group(&self.tokens[open..])?;
        (self.tokens[open].kind == TokenKind::OpenBrace)
            .then_some(Braces { open, close: open + length - 1 })
    }

    fn braces_around(&self, inner: usize) -> Option<Braces> {
        self.braces_at(body_start(self.tokens, inner).checked_sub(1)?)
    }

    /// Returns the token that ends the line, if only comments come before it from the token `first` on.
    fn line_end_at(&self, first: usize) -> Option<usize> {
        let index = (first..self.tokens.len())
            .find(|&index| self.tokens[index].kind != TokenKind::BlockComment)?;
        self.tokens[index].kind.ends_line().then_some(index)
    }

    fn gap_before(&self, index: usize) -> Span {
        Span { start: self.tokens[index - 1].span.end, end: self.tokens[index].span.start }
    }

    fn indent_of(&self, index: usize) -> &str {
        indent_at(self.text, self.tokens[index].span.start)
    }

    fn indent_inside(&self, braces: Braces) -> String {
        let outer = self.indent_of(braces.open);
        format!("{outer}{}", if outer.ends_with('\t') { "\t" } else { "  " })
    }
}

/// Checks whether `code` ends with a heredoc or a line comment.
fn takes_rest_of_line(code: &str) -> bool {
    let tokens = lex(&format!("{code}\n"));
    let last = tokens.iter().rfind(|token| token.kind != TokenKind::Newline);
    last.is_some_and(|last| matches!(last.kind, TokenKind::CloseHeredoc | TokenKind::LineComment))
}

/// Checks whether `code` is one attribute that other code can follow on its last line.
fn is_plain_attribute(code: &str) -> bool {
    let tokens = lex(&format!("{code}\n"));
    let [code @ .., last] = &tokens[..] else { return false };

    let after_key = group(code).unwrap_or_default();
    matches!(kind_at(code, after_key), Some(TokenKind::Equal | TokenKind::Colon))
        && last.kind == TokenKind::Newline
        && code.last().is_some_and(|token| token.kind != TokenKind::CloseHeredoc)
        && !breaks_line(code)
}
