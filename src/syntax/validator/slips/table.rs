//! Reads `slips.txt`, whose first lines describe its format.

use super::conditions::RepairCondition;
use super::holes::{HOLE_NAMES, Hole};
use crate::syntax::validator::Vocabulary;
use regex::Regex;
use std::sync::LazyLock;

/// All rows, in the order in which they are tried.
pub(super) static ROWS: LazyLock<Vec<SlipRow>> = LazyLock::new(|| parse(include_str!("slips.txt")));

/// The parts of a pattern: a hole, a choice of words, or any other character.
static PART: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = format!("{}|[a-zA-Z0-9_]+(?:[|][a-zA-Z0-9_]+)+|.", HOLE_NAMES.as_str());
    Regex::new(&pattern).expect("the pattern is valid")
});

/// A slip with its remedy.
pub(super) struct SlipRow {
    pub(super) place: SlipPlace,
    /// Whether the remedy uses a function, a loop or a block that Rootform lacks.
    needs_full_vocabulary: bool,
    pub(super) pattern: Vec<PatternPart>,
    pub(super) opening: PatternOpening,
    /// The code that replaces a match.
    pub(super) correction: Option<&'static str>,
    pub(super) help: &'static str,
    /// `None` if the row has no correction.
    pub(super) mark: Option<RepairMark>,
}

/// Whether the correction of a row is a repair.
#[derive(Clone)]
pub(super) enum RepairMark {
    Fixes(Vec<RepairCondition>),
    NoFix,
}

impl RepairMark {
    fn parse(line: &str) -> Option<Self> {
        let (head, _) = line.split_once(": ")?;
        Some(match head {
            "  no fix" => Self::NoFix,
            "  fixes" => Self::Fixes(Vec::new()),
            _ => {
                let conditions = head.strip_prefix("  fixes if ")?.split(", ");
                Self::Fixes(conditions.map(RepairCondition::named).collect())
            }
        })
    }
}

/// Where a match can start and end.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum SlipPlace {
    /// It starts a line without indentation.
    TopLevel,
    /// It starts a line.
    Line,
    /// It is a whole value, argument or element.
    Value,
    /// It is any part of an expression.
    Operand,
    /// It starts at the `${` or `%{` in a template.
    Sequence,
}

pub(super) enum PatternPart {
    Character(char),
    /// Any number of spaces and tabs.
    Blanks,
    /// Any number of spaces, tabs and newlines.
    Whitespace,
    /// At least one newline, with the blanks around it.
    Newline,
    /// Nothing, if only a comment follows on the line.
    LineEnd,
    /// One of the words in `a|b|c`.
    Choice(Vec<&'static str>),
    /// A hole with its name, such as `EXPR2`.
    Hole(Hole, &'static str),
}

impl SlipRow {
    pub(super) fn applies_to(&self, vocabulary: Vocabulary) -> bool {
        vocabulary == Vocabulary::Full || !self.needs_full_vocabulary
    }
}

/// How a pattern begins.
pub(super) struct PatternOpening {
    /// The hole at the very start, if there is one.
    pub(super) hole: Option<Hole>,
    /// The characters that can come next, ignoring whitespace.
    pub(super) next: CharacterSet,
}

impl PatternOpening {
    fn of(pattern: &[PatternPart]) -> Self {
        use PatternPart::{Blanks, Character, Choice, Newline, Whitespace};

        let (hole, rest) = match pattern {
            [PatternPart::Hole(hole, _), rest @ ..] => (Some(*hole), rest),
            _ => (None, pattern),
        };
        let next = match rest.iter().find(|part| !matches!(part, Blanks | Whitespace | Newline)) {
            Some(Character(character)) => CharacterSet::of([*character]),
            Some(Choice(words)) => {
                CharacterSet::of(words.iter().filter_map(|word| word.chars().next()))
            }
            _ => CharacterSet::ALL,
        };
        Self { hole, next }
    }
}

/// An approximate set of characters: those beyond ASCII share their bits with others.
#[derive(Clone, Copy)]
pub(super) struct CharacterSet(u128);

impl CharacterSet {
    const ALL: Self = Self(u128::MAX);

    pub(super) fn of(characters: impl IntoIterator<Item = char>) -> Self {
        let bit = |character: char| 1 << (u32::from(character) % u128::BITS);
        Self(characters.into_iter().fold(0, |bits, character| bits | bit(character)))
    }

    pub(super) fn overlaps(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

fn parse(table: &'static str) -> Vec<SlipRow> {
    let mut rows: Vec<SlipRow> = Vec::new();
    let mut place = SlipPlace::Line;
    let mut needs_full_vocabulary = false;

    for paragraph in table.split("\n\n") {
        let help = paragraph.lines().find_map(|line| line.strip_prefix("    "));
        let mut first_unmarked = rows.len();

        for line in paragraph.lines() {
            if let Some(mark) = RepairMark::parse(line) {
                for row in &mut rows[first_unmarked..] {
                    row.mark = row.correction.map(|_| mark.clone());
                }
                first_unmarked = rows.len();
            }
            if line.starts_with(['#', ' ']) {
                continue;
            }
            if let Some(heading) = line.strip_prefix("== ") {
                let name = heading.trim_end_matches(", not in Rootform");
                place = parse_place(name);
                needs_full_vocabulary = name != heading;
                continue;
            }

            let (pattern, correction) = match line.split_once(" → ") {
                Some((pattern, correction)) => (pattern.trim_end(), Some(correction)),
                None => (line, None),
            };
            let pattern = parse_pattern(pattern, place);
            rows.push(SlipRow {
                place,
                needs_full_vocabulary,
                opening: PatternOpening::of(&pattern),
                pattern,
                correction,
                help: help.unwrap_or("write `FIXED`"),
                mark: None,
            });
        }
    }
    rows
}

fn parse_place(name: &str) -> SlipPlace {
    match name {
        "top level" => SlipPlace::TopLevel,
        "line" => SlipPlace::Line,
        "value" => SlipPlace::Value,
        "operand" => SlipPlace::Operand,
        "sequence" => SlipPlace::Sequence,
        _ => unreachable!("unknown place `{name}` in the table of slips"),
    }
}

fn parse_pattern(pattern: &'static str, place: SlipPlace) -> Vec<PatternPart> {
    let is_line = matches!(place, SlipPlace::TopLevel | SlipPlace::Line);

    let mut parts = Vec::new();
    for part in PART.find_iter(pattern) {
        let before = &pattern[..part.start()];
        let is_in_braces = before.matches('{').count() > before.matches('}').count();

        parts.push(match part.as_str() {
            " " if is_line && !is_in_braces => PatternPart::Blanks,
            " " => PatternPart::Whitespace,
            "⏎" if part.end() == pattern.len() => PatternPart::LineEnd,
            "⏎" => PatternPart::Newline,
            text => match (Hole::named(text), text.parse()) {
                (Some(hole), _) => PatternPart::Hole(hole, text),
                (None, Ok(character)) => PatternPart::Character(character),
                (None, Err(_)) => PatternPart::Choice(text.split('|').collect()),
            },
        });
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_correction_is_a_repair_or_has_a_reason() {
        for row in ROWS.iter() {
            let Some(correction) = row.correction else { continue };
            assert!(row.mark.is_some(), "add `fixes:` or `no fix:` below `{correction}`");
        }
    }
}
