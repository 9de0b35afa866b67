//! The holes in the pattern of a slip: what each of them matches, and how it is written in the correction.

use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::check_value;
use crate::text::is_name_part;
use regex::Regex;
use std::sync::LazyLock;

/// Maximum length in bytes of a hole within a line.
const MAX_LINE_LENGTH: usize = 300;
/// Maximum length in bytes of a hole with several lines of text.
const MAX_LENGTH: usize = 3000;
/// Maximum number of tokens in a hole with code.
const MAX_TOKENS: usize = 200;

/// The first names of references in all languages. Resource types are recognized by their underscore.
const REFERENCE_ROOTS: &str = "concept context count data dependency each include local module path \
    relation rf rule self source terraform var";

/// The holes by their names in the table. A name comes before its own prefixes.
const HOLES: [(&str, Hole); 20] = [
    ("NAMES", Hole::LoopVariables),
    ("NAME", Hole::Name),
    ("NUMBER", Hole::Number),
    ("LABELS", Hole::Labels),
    ("REFERENCE", Hole::Reference),
    ("TERM", Hole::Term),
    ("OPERATION", Hole::Operation),
    ("EXPR", Hole::Expression),
    ("LIST", Hole::List),
    ("WORD", Hole::Word),
    ("PHRASE", Hole::Phrase),
    ("TEXT", Hole::Text),
    ("INNER", Hole::InnerQuotation),
    ("RAW", Hole::Raw),
    ("QUOTING", Hole::RawWithQuotes),
    ("FORMAT", Hole::Format),
    ("LINES", Hole::Lines),
    ("ITEMS", Hole::YamlItems),
    ("BODY", Hole::YamlText),
    ("CHOICE", Hole::Text),
];

/// Finds the names of holes, such as `EXPR` and `EXPR2`, in a row.
pub(super) static HOLE_NAMES: LazyLock<Regex> = LazyLock::new(|| {
    let names = HOLES.map(|(name, _)| name).join("|");
    Regex::new(&format!("(?:{names})[2-4]?")).expect("the pattern is valid")
});

/// A part of a pattern that stands for the user's code.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Hole {
    Name,
    /// `item` or `key, item`
    LoopVariables,
    /// Digits.
    Number,
    /// `"aws_instance" "web"`
    Labels,
    /// A term such as `var.zones[0]` or `aws_instance.web.id`.
    Reference,
    /// An expression without operators.
    Term,
    /// Terms that are compared, or joined by arithmetic.
    Operation,
    Expression,
    /// Expressions with commas between them.
    List,
    /// A string without spaces that lacks its quotes, such as `./main.tf` or `10.0.0.0/16`.
    Word,
    /// Several words.
    Phrase,
    /// A part of a line without double quotes.
    Text,
    /// The `hello` in `"echo "hello""`.
    InnerQuotation,
    /// The text of one string, whose backslashes are doubled in the correction.
    Raw,
    /// Like [`Self::Raw`], but it can have pairs of quotes, which are escaped too.
    RawWithQuotes,
    /// The text of a Python f-string, whose `{` become `${`.
    Format,
    /// Any text with balanced brackets.
    Lines,
    /// Lines that start with `- `, which become the elements of a list.
    YamlItems,
    /// The rest of the line after the `|` of YAML, with the indented lines below it.
    YamlText,
}

impl Hole {
    pub(super) fn named(name: &str) -> Option<Self> {
        let name = name.trim_end_matches(|c: char| c.is_ascii_digit());
        HOLES.iter().find(|(known, _)| *known == name).map(|(_, hole)| *hole)
    }

    /// Returns the lengths that the hole may have at the start of `rest`, with the preferred one first. `tokens` are
    /// the tokens of `rest`, or empty if it starts inside a token.
    pub(super) fn lengths(self, rest: &str, tokens: &[Token]) -> Vec<usize> {
        // A minified file is one long line, so the search for its end has to stop early.
        let line = &rest[..rest.floor_char_boundary(MAX_LINE_LENGTH)];
        let length_of =
            |is_part: fn(char) -> bool| line.find(|c| !is_part(c)).unwrap_or(line.len());
        let up_to =
            |length: usize| (0..=length).filter(|end| rest.is_char_boundary(*end)).collect();

        match self {
            Self::Name => vec![length_of(is_name_part)],
            Self::Number => vec![length_of(|c| c.is_ascii_digit())],
            Self::LoopVariables
            | Self::Labels
            | Self::Reference
            | Self::Term
            | Self::Operation
            | Self::Expression
            | Self::List => self.code_lengths(tokens),
            Self::Word => up_to(length_of(|c| !c.is_whitespace())),
            Self::Phrase
            | Self::Text
            | Self::InnerQuotation
            | Self::Raw
            | Self::RawWithQuotes
            | Self::Format => up_to(length_of(|c| !matches!(c, '\r' | '\n'))),
            Self::Lines => up_to(rest.len().min(MAX_LENGTH)),
            Self::YamlText => yaml_text_length(rest).into_iter().collect(),
            Self::YamlItems => {
                let lines = rest.split_inclusive('\n');
                let items = lines.take_while(|line| line.trim_start().starts_with("- "));
                vec![rest[..items.map(str::len).sum()].trim_end().len()]
            }
        }
    }

    /// Returns the lengths up to each token after which no bracket is open, starting with the longest.
    fn code_lengths(self, tokens: &[Token]) -> Vec<usize> {
        let Some(first) = tokens.first() else { return Vec::new() };

        let mut lengths = Vec::new();
        let mut depth = 0;
        for (position, token) in tokens.iter().enumerate().take(MAX_TOKENS) {
            let previous = tokens[..position].last();
            if depth == 0 && !self.continues_with(*token, previous) {
                break;
            }

            depth += i32::from(token.kind.opens_group()) - i32::from(token.kind.closes_group());
            if depth == 0 && !is_trivia(token.kind) {
                lengths.push(first.span.to(token.span).len());
            }
        }
        lengths.reverse();
        lengths
    }

    /// Checks whether a token outside brackets can be a part of the hole.
    fn continues_with(self, token: Token, previous: Option<&Token>) -> bool {
        use TokenKind::{
            AndAnd, Colon, Comma, Dot, Identifier, OpenBracket, OpenParen, OpenQuote, OrOr,
            Question,
        };

        match (self, token.kind) {
            (Self::List, kind) if kind.ends_line() => {
                previous.is_some_and(|last| last.kind == Comma)
            }
            (Self::List, kind) => !kind.closes_group(),
            (Self::LoopVariables, kind) => matches!(kind, Identifier | Comma),
            (Self::Labels, kind) => kind == OpenQuote,
            (_, kind) if kind.closes_group() || kind.ends_line() || kind == Comma => false,
            (Self::Expression, _) => true,
            (Self::Operation, kind) => !matches!(kind, AndAnd | OrOr | Question | Colon),
            (_, kind) => previous.is_none_or(|previous| {
                let is_step = previous.kind == Dot || matches!(kind, Dot | OpenBracket | OpenParen);
                is_step && previous.span.end == token.span.start
            }),
        }
    }

    /// Checks whether the hole can be `source`, which has one of its [lengths](Self::lengths) and these `tokens` of
    /// `text`.
    pub(super) fn accepts(self, source: &str, text: &str, tokens: &[Token]) -> bool {
        let is_expression = || check_value(text, tokens, &mut ()).is_empty();
        let is_balanced =
            |open, close| source.matches(open).count() == source.matches(close).count();

        match self {
            Self::Name => source.starts_with(|c: char| c.is_alphabetic() || c == '_'),
            // In `variable "name {`, the rest of the line is in the open label.
            Self::Labels => source.ends_with('"') && source.matches('"').count().is_multiple_of(2),
            Self::Number | Self::List | Self::YamlItems => !source.is_empty(),
            Self::YamlText => true,
            Self::LoopVariables => source.split(',').all(|name| !name.trim().contains(' ')),
            Self::Reference => starts_with_reference(source) && is_expression(),
            Self::Term | Self::Expression => is_expression(),
            Self::Operation => {
                Self::Term.code_lengths(tokens).first() != Some(&source.len()) && is_expression()
            }
            Self::Word => is_word(source),
            Self::Phrase => is_phrase(source),
            Self::Text | Self::Format => !source.contains('"') && is_balanced('{', '}'),
            // In `"a", "b"` and `"a"+"b"`, the quotes around it belong to two strings.
            Self::InnerQuotation => {
                source.starts_with(|c| is_name_part(c) || "${/.*%#@~".contains(c))
                    && source.contains(char::is_alphanumeric)
                    && !source.contains('"')
            }
            Self::Raw => !source.replace("\\\"", "").contains('"') && !has_meant_escape(source),
            Self::RawWithQuotes => {
                source.matches('"').count().is_multiple_of(2) && !has_meant_escape(source)
            }
            Self::Lines => is_balanced('{', '}') && is_balanced('[', ']') && is_balanced('(', ')'),
        }
    }

    /// Checks whether the hole becomes the text of a string.
    pub(super) const fn is_text(self) -> bool {
        matches!(self, Self::Text | Self::Word | Self::Raw | Self::RawWithQuotes | Self::Format)
    }

    /// Returns the text of the hole for the correction.
    pub(super) fn rewrite(self, source: &str) -> String {
        match self {
            Self::Word | Self::Raw | Self::RawWithQuotes => escaped(source),
            Self::Format => source.replace('{', "${"),
            Self::YamlItems => source.lines().map(yaml_element).collect::<Vec<_>>().join(", "),
            _ => source.to_owned(),
        }
    }
}

pub(in crate::syntax::validator) fn starts_with_reference(source: &str) -> bool {
    let Some((root, _)) = source.split_once('.') else { return false };
    let is_resource_type = root.contains('_') && root.chars().all(is_name_part);
    is_resource_type || REFERENCE_ROOTS.split(' ').any(|known| known == root)
}

/// Checks whether `source` reads as a string without its quotes, and not as a broken expression.
fn is_word(source: &str) -> bool {
    let punctuation = if source.contains("://") { "./:@~*%$+\\{}?=&#" } else { "./:@~*%$+\\{}" };
    source.chars().all(|c| is_name_part(c) || punctuation.contains(c))
        && source.contains(|c: char| c.is_alphanumeric() || matches!(c, '*' | '/'))
        && !source.ends_with(['.', ':', '+', '\\'])
        && !starts_with_reference(source)
        && ["{", "}"]
            .iter()
            .all(|brace| source.matches(brace).count() == source.matches("${").count())
}

fn is_phrase(source: &str) -> bool {
    let sentence = source.trim_end_matches(['.', '!']);
    let Some((first, others)) = sentence.split_once(' ') else { return false };

    // In `a * b c`, a single character is an operator.
    let is_later_word =
        |word: &str| is_word(word.trim_end_matches(',')) && !matches!(word, "*" | "/");
    let is_literal = first.parse::<f64>().is_ok() || matches!(first, "true" | "false");
    is_word(first) && !is_literal && others.split(' ').all(is_later_word)
}

/// Checks whether a backslash is meant as an escape, as in `\$`, `\'` or `\u00e`. Doubling it would be wrong.
fn has_meant_escape(source: &str) -> bool {
    source.split('\\').skip(1).any(|rest| match rest.as_bytes() {
        [b'$' | b'%' | b'\'' | b'/', ..] => true,
        [b'u' | b'U', digit, ..] => digit.is_ascii_digit(),
        _ => false,
    })
}

/// Escapes the quotes and backslashes in `source`, except for those that are escapes already. The `\t` in `C:\temp`
/// is not treated as one.
fn escaped(source: &str) -> String {
    let mut result = String::new();
    let mut rest = source;
    while let Some(start) = rest.find(['\\', '"']) {
        result.push_str(&rest[..start]);

        let is_escape = match &rest.as_bytes()[start..] {
            [b'\\', b'n' | b'r' | b't', next, ..] => !next.is_ascii_lowercase(),
            [b'\\', b'n' | b'r' | b't' | b'\\' | b'"', ..] => true,
            _ => false,
        };
        if !is_escape {
            result.push('\\');
        }

        let end = start + if is_escape { 2 } else { 1 };
        result.push_str(&rest[start..end]);
        rest = &rest[end..];
    }
    result + rest
}

/// Returns the length of a first line that has at most a `-` or `+`, and of the lines below it that are indented at
/// least like the second one.
fn yaml_text_length(rest: &str) -> Option<usize> {
    let (first_line, body) = rest.split_once('\n')?;
    if !matches!(first_line.trim(), "" | "-" | "+") {
        return None;
    }

    let indentation = &body[..body.len() - body.trim_start_matches([' ', '\t']).len()];
    let lines = body.split_inclusive('\n').take_while(|line| line.starts_with(indentation));
    let end = first_line.len() + 1 + lines.map(str::len).sum::<usize>();
    Some(rest[..end].trim_end().len())
}

/// Converts a line such as `- web` to an element of a list.
fn yaml_element(line: &str) -> String {
    let item = line.trim().trim_start_matches("- ");
    let needs_quotes = is_word(item) && item.parse::<f64>().is_err();
    if needs_quotes { format!("\"{item}\"") } else { item.to_owned() }
}
