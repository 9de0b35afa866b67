//! The reasons for which Terraform certainly rejects a YAML text.
//!
//! Terraform's parser and the parser here disagree about some invalid texts, and most of all about tabs.

use saphyr_parser::{Event, Parser, ScalarStyle, ScanError};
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
    if !text.lines().any(|line| indentation(line).contains('\t')) {
        return None;
    }

    // The parser rejects some tabs that Terraform accepts, so it gets a text with spaces in their place.
    let layout = TextLayout::of(&text.replace('\t', "        "));

    (1..=layout.known_line_count).zip(text.lines()).find_map(|(number, line)| {
        let is_misplaced = indentation(line).contains('\t') && !layout.allows_tab(number, line);
        is_misplaced.then_some(number)
    })
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}

/// The lines of a text that continue a value, so that their indentation may contain tabs.
#[derive(Default)]
struct TextLayout {
    /// The lines inside of brackets or quotes, where the indentation has no meaning.
    free_lines: Vec<RangeInclusive<usize>>,
    /// The further lines of other strings. A tab can be a part of the string, after the spaces that indent it.
    string_lines: Vec<RangeInclusive<usize>>,
    /// The number of lines that the parser has understood.
    known_line_count: usize,
}

impl TextLayout {
    fn of(text: &str) -> Self {
        let lines: Vec<&str> = text.lines().collect();
        let mut layout = Self { known_line_count: lines.len(), ..Self::default() };

        // For each open collection, the line of its opening bracket, if it has brackets.
        let mut bracket_lines: Vec<Option<usize>> = Vec::new();
        let mut last_line = 0;

        for result in Parser::new_from_str(text) {
            let (event, span) = match result {
                Ok(event) => event,
                Err(error) => {
                    let is_certain = YamlMistake::of_syntax(&error).is_some();
                    let end = if is_certain { error.marker().line() } else { last_line };
                    let unclosed_bracket = bracket_lines.into_iter().flatten().next();
                    layout.known_line_count = unclosed_bracket.unwrap_or(end);
                    break;
                }
            };
            let (first_line, end_line) = (span.start.line(), span.end.line());
            last_line = first_line;

            match event {
                Event::SequenceStart(..) | Event::MappingStart(..) => {
                    let line = lines.get(first_line - 1).copied().unwrap_or_default();
                    let has_bracket = matches!(line.chars().nth(span.start.col()), Some('[' | '{'));
                    bracket_lines.push(has_bracket.then_some(first_line));
                }
                Event::SequenceEnd | Event::MappingEnd => {
                    if let Some(Some(opening_line)) = bracket_lines.pop() {
                        layout.free_lines.push(opening_line + 1..=first_line);
                    }
                }
                Event::Scalar(_, ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted, ..) => {
                    layout.free_lines.push(first_line + 1..=end_line);
                }
                // A string that is the whole document needs no indentation.
                Event::Scalar(..) if bracket_lines.is_empty() => {
                    layout.free_lines.push(first_line + 1..=lines.len());
                }
                Event::Scalar(_, ScalarStyle::Plain, ..) => {
                    // Terraform also takes the blank lines and the indentation after such a string as a part of it.
                    let following_lines = lines.iter().skip(end_line);
                    let blank_count =
                        following_lines.take_while(|line| line.trim().is_empty()).count();
                    let has_comment = lines
                        .get(end_line + blank_count)
                        .is_some_and(|line| line.trim_start().starts_with('#'));
                    let end = end_line + blank_count + usize::from(has_comment);
                    layout.string_lines.push(first_line + 1..=end);
                }
                Event::Scalar(..) => layout.string_lines.push(first_line..=end_line),
                _ => {}
            }
        }
        layout
    }

    fn allows_tab(&self, number: usize, line: &str) -> bool {
        let is_in =
            |ranges: &[RangeInclusive<usize>]| ranges.iter().any(|range| range.contains(&number));
        is_in(&self.free_lines) || (line.starts_with(' ') && is_in(&self.string_lines))
    }
}
