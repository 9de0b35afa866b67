//! Matches the patterns of slips against the code around an error, with backtracking.
//!
//! It compares text, since the lexer misreads foreign code such as `'#fff'` and `https://`. Tokens only show where a
//! match can start, and where an expression can end.

use super::holes::{HOLE_NAMES, Hole};
use super::starts::MatchStarts;
use super::table::{PatternPart, SlipPlace, SlipRow};
use crate::span::Span;
use crate::syntax::secret_names::is_named_like_secret;
use crate::syntax::token::{Token, TokenKind};
use crate::text::{is_name_part, skip_blanks};
use regex::Captures;

/// Maximum number of steps for one text, which bounds the time for any input.
const MAX_STEPS: usize = 1_000_000;
/// Number of bytes that can be checked in the time of one step.
const BYTES_PER_STEP: usize = 8;
/// Maximum length of the code that a help shows for one hole.
const MAX_SHOWN_LENGTH: usize = 60;

pub(super) struct SlipMatcher<'t> {
    pub(super) text: &'t str,
    pub(super) tokens: &'t [Token],
    /// The offset of the error, which each match has to reach.
    error: usize,
    starts: MatchStarts<'t>,
    /// The holes of the current attempt that are filled so far.
    holes: Vec<FilledHole<'t>>,
    steps_left: usize,
}

/// A match of the pattern of a row.
pub(super) struct SlipMatch<'t> {
    pub(super) row: &'static SlipRow,
    pub(super) span: Span,
    pub(super) holes: Vec<FilledHole<'t>>,
}

#[derive(Clone, Copy)]
pub(super) struct FilledHole<'t> {
    pub(super) hole: Hole,
    pub(super) name: &'static str,
    pub(super) source: &'t str,
    start: usize,
}

impl FilledHole<'_> {
    pub(super) fn span(self) -> Span {
        Span::new(self.start, self.start + self.source.len())
    }
}

impl<'t> SlipMatcher<'t> {
    pub(super) fn new(text: &'t str, tokens: &'t [Token]) -> Self {
        Self {
            text,
            tokens,
            error: 0,
            starts: MatchStarts::new(text, tokens, 0),
            holes: Vec::new(),
            steps_left: MAX_STEPS,
        }
    }

    /// Prepares the search around the error at this offset.
    pub(super) fn move_to(&mut self, error: usize) {
        self.error = error;
        self.starts = MatchStarts::new(self.text, self.tokens, error);
    }

    /// Returns the matches of a row that reach the error, starting with the most likely one.
    pub(super) fn find_all(&mut self, row: &'static SlipRow) -> Vec<SlipMatch<'t>> {
        let mut matches = Vec::new();
        for start in self.starts.for_row(row) {
            self.holes.clear();
            if let Some(end) = self.match_parts(&row.pattern, start, row.place) {
                matches.push(SlipMatch {
                    row,
                    span: Span::new(start, end),
                    holes: self.holes.clone(),
                });
            }
        }

        // In `['a', 'b']`, the quotes of `', '` are not a pair. Only an expression is better the longer it is.
        if matches!(row.pattern.first(), Some(PatternPart::Character(_))) {
            matches.reverse();
        }
        matches
    }

    /// Checks whether the lines of a match, up to its end, have a value for a name such as `password`. Without its
    /// quotes, that value looks like a reference, and would not be redacted. A URL with a user may have a password too.
    pub(super) fn reaches_secret(&self, span: Span) -> bool {
        if self.text[span.range()].split_once("://").is_some_and(|(_, rest)| rest.contains('@')) {
            return true;
        }

        let line_start = self.text[..span.start as usize].rfind('\n').unwrap_or(0);
        let (first, end) = (self.position_of(line_start as u32), self.position_of(span.end));

        self.tokens[first..end].array_windows().any(|[name, sign, _]| {
            matches!(sign.kind, TokenKind::Equal | TokenKind::Colon)
                && is_named_like_secret(name.text(self.text))
        })
    }

    /// Returns the position of the first token that starts at `offset` or later.
    pub(super) fn position_of(&self, offset: u32) -> usize {
        self.tokens.partition_point(|token| token.span.start < offset)
    }

    /// Returns the tokens before `span`, starting with the nearest.
    pub(super) fn tokens_before(&self, span: Span) -> impl Iterator<Item = Token> {
        self.tokens[..self.position_of(span.start)].iter().rev().copied()
    }

    /// Returns the text with a correction, unless there are too few steps left to check that text.
    pub(super) fn apply(&mut self, span: Span, correction: &str) -> Option<String> {
        self.steps_left = self.steps_left.checked_sub(self.text.len() / BYTES_PER_STEP)?;

        let mut text = self.text.to_owned();
        text.replace_range(span.range(), correction);
        Some(text)
    }

    /// Returns the end of the match if the remaining `parts` of a pattern match at `offset`.
    fn match_parts(
        &mut self,
        parts: &[PatternPart],
        offset: usize,
        place: SlipPlace,
    ) -> Option<usize> {
        self.steps_left = self.steps_left.checked_sub(1)?;
        let Some((part, later)) = parts.split_first() else {
            return self.can_end(offset, place).then_some(offset);
        };

        let text = self.text;
        let rest = &text[offset..];
        let end = match *part {
            PatternPart::Character(character) => text.len() - rest.strip_prefix(character)?.len(),
            PatternPart::Blanks | PatternPart::Whitespace if self.is_inside_name(offset) => {
                return None;
            }
            PatternPart::Blanks => skip_blanks(text, offset),
            PatternPart::Whitespace => text.len() - rest.trim_ascii_start().len(),
            PatternPart::Newline if text[skip_blanks(text, offset)..].starts_with(['\r', '\n']) => {
                text.len() - rest.trim_ascii_start().len()
            }
            PatternPart::LineEnd if ends_line(rest) => offset,
            PatternPart::Newline | PatternPart::LineEnd => return None,
            PatternPart::Choice(ref words) => {
                return words.iter().filter(|&word| rest.starts_with(word)).find_map(|word| {
                    let choice = FilledHole {
                        hole: Hole::Text,
                        name: "CHOICE",
                        source: word,
                        start: offset,
                    };
                    self.match_after(choice, later, place)
                });
            }
            PatternPart::Hole(hole, name) => {
                let Some(earlier) = self.holes.iter().find(|filled| filled.name == name) else {
                    let tokens = self.tokens_in(Span::new(offset, text.len()));
                    return hole.lengths(rest, tokens).into_iter().find_map(|length| {
                        let filled =
                            FilledHole { hole, name, source: &rest[..length], start: offset };
                        self.match_after(filled, later, place)
                    });
                };
                text.len() - rest.strip_prefix(earlier.source)?.len()
            }
        };
        self.match_parts(later, end, place)
    }

    /// Fills a hole, and matches the `later` parts.
    fn match_after(
        &mut self,
        filled: FilledHole<'t>,
        later: &[PatternPart],
        place: SlipPlace,
    ) -> Option<usize> {
        let earlier_holes = self.holes.len();
        self.holes.push(filled);

        // The later parts rule out most lengths, and do so faster than a check of the hole.
        let span = filled.span();
        let end = self.match_parts(later, span.end as usize, place);
        let end =
            end.filter(|_| filled.hole.accepts(filled.source, self.text, self.tokens_in(span)));
        if end.is_none() {
            self.holes.truncate(earlier_holes);
        }
        end
    }

    fn can_end(&self, end: usize, place: SlipPlace) -> bool {
        let next_token = skip_blanks(self.text, end);
        if next_token < self.error || self.is_inside_name(end) {
            return false;
        }

        let rest = &self.text[end..];
        place != SlipPlace::Value
            || ends_line(rest.trim_prefix(';'))
            || rest.starts_with(" :")
            || self.text[next_token..].starts_with([',', ')', ']', '}'])
    }

    fn is_inside_name(&self, offset: usize) -> bool {
        let (before, after) = self.text.split_at(offset);
        before.ends_with(|c| is_name_part(c) && c != '-') && after.starts_with(is_name_part)
    }

    /// Returns the tokens that start in `span`, or nothing if the span starts inside a token.
    fn tokens_in(&self, span: Span) -> &'t [Token] {
        let tokens = self.tokens;
        let Ok(first) = tokens.binary_search_by_key(&span.start, |token| token.span.start) else {
            return &[];
        };
        &tokens[first..self.position_of(span.end)]
    }
}

impl SlipMatch<'_> {
    /// Returns the code that replaces the match, if its row has a correction.
    pub(super) fn correction(&self) -> Option<String> {
        Some(self.fill(&self.row.correction?.replace('⏎', "\n"), |code| code))
    }

    pub(super) fn help(&self) -> String {
        self.fill(&self.help_with_holes(), |code| {
            let is_too_long = code.len() > MAX_SHOWN_LENGTH || code.contains('\n');
            if is_too_long { "…".to_owned() } else { code }
        })
    }

    /// Checks whether the help shows a part of the match.
    pub(super) fn quotes_source(&self) -> bool {
        HOLE_NAMES.is_match(&self.help_with_holes())
    }

    fn help_with_holes(&self) -> String {
        self.row.help.replace("FIXED", self.row.correction.unwrap_or_default())
    }

    /// Replaces the names of holes in `template` with their code, as `show` returns it.
    fn fill(&self, template: &str, show: fn(String) -> String) -> String {
        let code_of = |name: &Captures<'_>| {
            let filled = self.holes.iter().find(|filled| filled.name == &name[0]);
            filled.map_or_default(|filled| show(filled.hole.rewrite(filled.source)))
        };
        HOLE_NAMES.replace_all(template, code_of).into_owned()
    }
}

/// Checks whether the first line of `rest` is blank or a comment. Without a space, `//` is a part of a URL.
pub(super) fn ends_line(rest: &str) -> bool {
    let code = &rest[skip_blanks(rest, 0)..];
    let is_comment = code.len() < rest.len() && (code.starts_with('#') || code.starts_with("//"));
    is_comment || code.is_empty() || code.starts_with(['\r', '\n'])
}
