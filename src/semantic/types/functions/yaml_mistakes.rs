//! The reasons for which Terraform certainly rejects a YAML text.
//!
//! Terraform's parser and the parser here disagree about some invalid texts, and most of all about tabs.

use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Span};
use std::ops::RangeInclusive;
use thiserror::Error;

/// The starts of the parser's messages for errors that Terraform has too. For most other errors, such as a wrong
/// indentation inside of brackets or quotes, Terraform is more lenient. These errors have no kind, only a message.
const CERTAIN_ERRORS: [&str; 13] = [
    "block sequence entries are not allowed in this context",
    "invalid trailing content after",
    "mapping values are not allowed in this context",
    "simple key expect",
    "unexpected character: `@",
    "unexpected character: ``",
    "while parsing a block collection, did not find expected '-' indicator",
    "while parsing a block mapping, did not find expected key",
    "while parsing a flow mapping",
    "while parsing a flow sequence",
    "while parsing a quoted scalar, found unknown escape character",
    "while parsing node, found unknown anchor",
    "while scanning a quoted scalar, found unexpected end of stream",
];

/// A reason for which Terraform rejects a text. The message never quotes the text, which can be secret.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum YamlMistake {
    #[error("expected valid YAML, found a syntax error in line {line}")]
    Syntax { line: usize },
    #[error("expected YAML that is indented with spaces, found a tab in line {line}")]
    Tab { line: usize },
    #[error("expected YAML without control characters, found one in line {line}")]
    ControlCharacter { line: usize },
    #[error("expected YAML without custom tags such as `!Ref`, found one in line {line}")]
    CustomTag { line: usize },
    #[error("expected strings as the keys of the YAML mapping that starts in line {line}")]
    InvalidKey { line: usize },
    #[error("expected one YAML document, found {count}")]
    DocumentCount { count: usize },
}

impl YamlMistake {
    /// Returns the mistake for an error of the parser, unless Terraform may accept the text.
    pub(super) fn of_syntax(error: &ScanError) -> Option<Self> {
        let is_certain = CERTAIN_ERRORS.iter().any(|start| error.info().starts_with(start));
        is_certain.then(|| Self::Syntax { line: error.marker().line() })
    }
}

/// Returns the first line whose indentation has a tab that Terraform rejects.
pub(super) fn find_misplaced_tab(text: &str) -> Option<usize> {
    if !text.lines().any(has_leading_tab) {
        return None;
    }

    // The parser rejects some tabs that Terraform accepts, so it gets a text with spaces in their place.
    let layout = TextLayout::of(&text.replace('\t', "        "));

    (1..=layout.known_line_count).zip(text.lines()).find_map(|(number, line)| {
        let is_misplaced = has_leading_tab(line) && !layout.allows_tab(number, line);
        is_misplaced.then_some(number)
    })
}

/// Checks whether a line has a tab in its indentation, or after the `-` of a list item.
fn has_leading_tab(line: &str) -> bool {
    let content = line.trim_start_matches(' ');
    content.starts_with('\t') || content.starts_with("-\t")
}

fn leading_spaces(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// Returns the first line with a character that YAML forbids everywhere.
pub(super) fn find_control_character(text: &str) -> Option<usize> {
    let is_forbidden = |byte: u8| byte.is_ascii_control() && !matches!(byte, b'\t' | b'\r');
    text.lines().position(|line| line.bytes().any(is_forbidden)).map(|index| index + 1)
}

/// A collection whose end the parser has not reached yet.
#[derive(Clone, Copy)]
enum OpenCollection {
    /// It starts with `[` or `{` in this line.
    Bracketed { line: usize },
    /// It starts in a line with this number of leading spaces.
    Indented { spaces: usize },
}

/// The further lines of a string without quotes. A tab can be a part of the string, after the spaces that indent it.
struct StringLines {
    lines: RangeInclusive<usize>,
    /// The indentation of the collection around the string.
    outer_spaces: usize,
}

/// The lines of a text that continue a value, so that their indentation may contain tabs.
#[derive(Default)]
struct TextLayout {
    /// The lines inside of brackets or quotes, where the indentation has no meaning.
    free_lines: Vec<RangeInclusive<usize>>,
    strings: Vec<StringLines>,
    /// The number of lines that the parser has understood.
    known_line_count: usize,
}

impl TextLayout {
    fn of(text: &str) -> Self {
        let lines: Vec<&str> = text.lines().collect();
        let mut layout = Self { known_line_count: lines.len(), ..Self::default() };
        let mut open_collections = Vec::new();
        let mut last_line = 0;

        for result in Parser::new_from_str(text) {
            match result {
                Ok((event, span)) => {
                    last_line = span.start.line();
                    layout.add_event(&event, span, &lines, &mut open_collections);
                }
                Err(error) => {
                    let is_certain = YamlMistake::of_syntax(&error).is_some();
                    let end = if is_certain { error.marker().line() } else { last_line };
                    layout.known_line_count = first_bracket(&open_collections).unwrap_or(end);
                    break;
                }
            }
        }
        layout
    }

    fn add_event(
        &mut self,
        event: &Event<'_>,
        span: Span,
        lines: &[&str],
        open_collections: &mut Vec<OpenCollection>,
    ) {
        let first_line = span.start.line();
        let last_line = span.end.line();

        match (event, open_collections.last().copied()) {
            (Event::SequenceStart(..) | Event::MappingStart(..), _) => {
                let line = lines.get(first_line - 1).copied().unwrap_or_default();
                open_collections.push(match line.chars().nth(span.start.col()) {
                    Some('[' | '{') => OpenCollection::Bracketed { line: first_line },
                    _ => OpenCollection::Indented { spaces: leading_spaces(line) },
                });
            }
            (Event::SequenceEnd | Event::MappingEnd, _) => {
                if let Some(OpenCollection::Bracketed { line }) = open_collections.pop() {
                    self.free_lines.push(line + 1..=first_line);
                }
            }

            (Event::Scalar(_, ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted, ..), _) => {
                self.free_lines.push(first_line + 1..=last_line);
            }
            // A string that is the whole document needs no indentation.
            (Event::Scalar(..), None) => self.free_lines.push(first_line + 1..=lines.len()),
            (Event::Scalar(_, style, ..), Some(OpenCollection::Indented { spaces })) => {
                // The span of a string after `|` or `>` starts in its first line, and includes blank lines at its end.
                // Other strings also take the white space up to the next text.
                let lines = if *style == ScalarStyle::Plain {
                    let blank_lines =
                        lines.iter().skip(last_line).take_while(|line| line.trim().is_empty());
                    first_line + 1..=last_line + blank_lines.count() + 1
                } else {
                    first_line..=last_line
                };
                self.strings.push(StringLines { lines, outer_spaces: spaces });
            }
            _ => {}
        }
    }

    /// Checks whether Terraform may accept the leading tab in the `line` with this `number`.
    fn allows_tab(&self, number: usize, line: &str) -> bool {
        let continues = |string: &StringLines| {
            string.lines.contains(&number) && leading_spaces(line) > string.outer_spaces
        };
        self.free_lines.iter().any(|lines| lines.contains(&number))
            || self.strings.iter().any(continues)
    }
}

/// Returns the line of the outermost bracket that is still open.
fn first_bracket(open_collections: &[OpenCollection]) -> Option<usize> {
    open_collections.iter().find_map(|collection| match collection {
        OpenCollection::Bracketed { line } => Some(*line),
        OpenCollection::Indented { .. } => None,
    })
}
