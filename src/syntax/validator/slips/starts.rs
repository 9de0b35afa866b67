//! Finds the offsets near an error at which a pattern may match.
//!
//! There are hundreds of rows, and dozens of tokens where each could start. Nearly all of these attempts would fail at
//! the pattern's first literal character, like the `?` in `TERM ?? TERM2`. Rows that open with the same hole therefore
//! share one search for the characters that can follow it.

use super::holes::Hole;
use super::table::{CharacterSet, SlipPlace, SlipRow};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashMap;
use std::ops::Range;

/// Maximum number of tokens between the start of a match and its error.
const MAX_DISTANCE: usize = 60;

/// The possible starts of matches for one error.
pub(super) struct MatchStarts<'t> {
    text: &'t str,
    tokens: &'t [Token],
    /// The positions of the tokens that are close enough to the error.
    nearby: Range<usize>,
    /// The starts for each place and opening hole that a row has needed so far.
    cache: HashMap<(SlipPlace, Option<Hole>), Vec<MatchStart>>,
}

struct MatchStart {
    offset: usize,
    /// The characters that follow the opening hole, for all of its lengths.
    next: CharacterSet,
}

impl<'t> MatchStarts<'t> {
    /// Prepares the search before the error at this offset.
    pub(super) fn new(text: &'t str, tokens: &'t [Token], error: usize) -> Self {
        let end = tokens.partition_point(|token| token.span.start as usize <= error);
        let nearby = end.saturating_sub(MAX_DISTANCE)..end;
        Self { text, tokens, nearby, cache: HashMap::default() }
    }

    /// Returns the offsets at which a row may match, in order.
    pub(super) fn for_row(&mut self, row: &SlipRow) -> Vec<usize> {
        let Self { text, tokens, ref nearby, ref mut cache } = *self;

        let starts = cache.entry((row.place, row.opening.hole)).or_insert_with(|| {
            nearby
                .clone()
                .filter(|&position| can_start(row.place, tokens[position], &tokens[..position]))
                .map(|position| MatchStart::new(text, &tokens[position..], row.opening.hole))
                .collect()
        });

        let suitable = starts.iter().filter(|start| start.next.overlaps(row.opening.next));
        suitable.map(|start| start.offset).collect()
    }
}

impl MatchStart {
    /// Describes the start at the first of the `tokens`, for patterns that open with `hole`.
    fn new(text: &str, tokens: &[Token], hole: Option<Hole>) -> Self {
        let offset = tokens[0].span.start as usize;
        let rest = &text[offset..];

        let lengths = hole.map_or(vec![0], |hole| hole.lengths(rest, tokens));
        let next = lengths.into_iter().map(|length| next_character(&rest[length..]));
        Self { offset, next: CharacterSet::of(next) }
    }
}

/// Returns the first character that isn't whitespace, or `\0` if there is none.
fn next_character(text: &str) -> char {
    text.trim_ascii_start().chars().next().unwrap_or_default()
}

/// Checks whether a match for `place` can start at a token, given the tokens `before` it.
fn can_start(place: SlipPlace, token: Token, before: &[Token]) -> bool {
    use TokenKind::{
        Colon, Comma, Dot, Equal, FatArrow, HeredocText, OpenBracket, OpenDirective,
        OpenInterpolation, OpenParen, Question, QuotedText,
    };

    match token.kind {
        OpenInterpolation | OpenDirective => return place == SlipPlace::Sequence,
        QuotedText | HeredocText => return false,
        kind if is_trivia(kind) || kind.closes_group() => return false,
        _ => {}
    }

    let previous = before.last();
    match place {
        SlipPlace::TopLevel => previous.is_none_or(|previous| {
            previous.kind.ends_line() && previous.span.end == token.span.start
        }),
        SlipPlace::Line => previous.is_none_or(|previous| previous.kind.ends_line()),
        SlipPlace::Value => {
            before.iter().rfind(|token| !is_trivia(token.kind)).is_some_and(|code| {
                matches!(
                    code.kind,
                    Equal
                        | OpenParen
                        | OpenBracket
                        | Comma
                        | Question
                        | Colon
                        | FatArrow
                        | OpenInterpolation
                )
            })
        }
        SlipPlace::Operand => previous.is_none_or(|previous| previous.kind != Dot),
        SlipPlace::Sequence => false,
    }
}
