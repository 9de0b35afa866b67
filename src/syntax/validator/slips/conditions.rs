//! The conditions under which the correction of a slip has no plausible rival.

use super::holes::{Hole, starts_with_reference};
use super::matcher::{FilledHole, SlipMatch, SlipMatcher};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::misquoted::lone_words;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::repair::{RepairContext, ValueKind};
use crate::text::is_name_part;

/// The words and characters that end an operand of `and`, `or`, or `not`, besides those that HCL has.
const LOOSE_WORDS: [&str; 12] =
    ["and", "or", "not", "AND", "OR", "NOT", "&", "|", "if", "then", "else", ";"];

/// A condition in `fixes if …`, where its name is in lower case.
#[derive(Clone, Copy)]
pub(super) enum RepairCondition {
    /// The code has no bare word, which may be a string or a variable of a shell.
    Defined,
    /// No operator before the match competes for its first term.
    First,
    /// The loop has one name, and its collection is a list or a set. For a map, Python gives the keys.
    List,
    /// The operands may be booleans, and `not` applies to a single term.
    Logical,
    /// The loop has two names.
    Pairs,
    /// The text is [unescaped](Self::Unescaped), and has nothing that a template would replace.
    Plain,
    /// The text in backticks doesn't read as a command, whose output a shell would insert.
    Prose,
    /// Each element of a YAML list is a string in double quotes, without a comment after it.
    Quoted,
    /// Each backslash starts something of a regular expression, like `\d` or `\.`, and no escape like `\t` or `\e`.
    Regex,
    /// The first term is a list or a set. Strings have methods with the same names.
    Sequence,
    /// The word after `${…}` is text, and not the rest of a calculation like `-1`.
    Suffix,
    /// The text has no backslash, and no quote like the one that ends it.
    Unescaped,
    /// The first argument doesn't start with `/`, which can make `replace` read it as a regular expression.
    Verbatim,
    /// The unquoted text has no code, comment, placeholder, or editor command in it.
    Word,
}

impl RepairCondition {
    pub(super) fn named(name: &str) -> Self {
        match name {
            "defined" => Self::Defined,
            "first" => Self::First,
            "list" => Self::List,
            "logical" => Self::Logical,
            "pairs" => Self::Pairs,
            "plain" => Self::Plain,
            "prose" => Self::Prose,
            "quoted" => Self::Quoted,
            "regex" => Self::Regex,
            "sequence" => Self::Sequence,
            "suffix" => Self::Suffix,
            "unescaped" => Self::Unescaped,
            "verbatim" => Self::Verbatim,
            "word" => Self::Word,
            _ => unreachable!("unknown condition `{name}` in the table of slips"),
        }
    }

    pub(super) fn holds(
        self,
        found: &SlipMatch<'_>,
        matcher: &SlipMatcher<'_>,
        context: &dyn RepairContext,
    ) -> bool {
        let holes = || found.holes.iter().copied();
        let mut texts = holes().filter(|filled| filled.hole.is_text()).map(|filled| filled.source);
        let mut code = holes().filter(|filled| {
            matches!(filled.hole, Hole::Reference | Hole::Term | Hole::Expression | Hole::List)
        });
        // The names of a loop, and its collection.
        let mut loop_header = holes().skip_while(|filled| filled.hole != Hole::LoopVariables);
        let has_two_names = loop_header.next().is_some_and(|names| names.source.contains(','));

        match self {
            Self::Defined => {
                code.all(|filled| lone_words(&lex(filled.source), filled.source).is_empty())
            }
            Self::First => {
                let previous =
                    matcher.tokens_before(found.span).find(|token| !is_trivia(token.kind));
                previous.is_none_or(|token| {
                    (ends_operand(token, matcher.text) && !is_negation(token, matcher.text))
                        || token.kind.opens_group()
                })
            }
            Self::List => {
                let collection = loop_header.next().map(|filled| context.kind_of(filled.source));
                !has_two_names && collection == Some(ValueKind::Sequence)
            }
            Self::Logical => code.all(|term| is_logical_operand(term, matcher, context)),
            Self::Pairs => has_two_names,
            Self::Plain => {
                texts.all(|text| {
                    !text.contains("${") && !text.contains("{{") && !text.ends_with('$')
                }) && Self::Unescaped.holds(found, matcher, context)
            }
            Self::Prose => texts.all(|text| {
                let starts_like_command = text.split_once(' ').is_some_and(|(word, _)| {
                    word.starts_with(|c: char| c.is_lowercase() || matches!(c, '.' | '/'))
                        && !word.contains("${")
                });
                !starts_like_command && !text.replace("${", "").contains('$')
            }),
            Self::Quoted => {
                let lists = holes().filter(|filled| filled.hole == Hole::YamlItems);
                lists
                    .flat_map(|list| list.source.lines())
                    .map(str::trim)
                    .all(|line| line.starts_with("- \"") && line.ends_with('"'))
            }
            Self::Regex => texts.all(|text| {
                let is_of_regex =
                    |rest: &str| rest.starts_with(|c| "dDsSwW.+*?^|()[]{}-".contains(c));
                text.replace("\\\\", "").split('\\').skip(1).all(is_of_regex)
            }),
            Self::Sequence => {
                code.next().is_some_and(|term| context.kind_of(term.source) == ValueKind::Sequence)
            }
            Self::Suffix => {
                texts.all(|word| word.contains(char::is_alphabetic) && is_only_text(word))
            }
            Self::Unescaped => {
                let quote = matcher.text[found.span.range()].chars().next_back().unwrap_or('"');
                let is_ambiguous = |c| c == '\\' || (c == quote && !is_name_part(c));
                texts.all(|text| !text.contains(is_ambiguous) && !text.contains("%{"))
            }
            Self::Verbatim => code.skip(1).all(|arguments| !arguments.source.starts_with("\"/")),
            Self::Word => texts.all(is_only_text),
        }
    }
}

/// Checks whether an unquoted `word` can only be meant as the text that it shows.
fn is_only_text(word: &str) -> bool {
    let has_comment = word.replace("://", "").contains("//") || word.contains("*/");
    let mut parts = word.split(['/', '*', '%', '+', ':']);
    let has_reference = parts
        .any(|part| starts_with_reference(part.trim_start_matches(|c: char| !c.is_alphabetic())));

    // A path can have a file like `init_db.sh`, which reads as a reference to a resource.
    let is_path = word.starts_with("./") || word.starts_with("../") || word.contains("://");
    !word.contains(['$', '\\', '{'])
        && !has_comment
        && !has_placeholder(word)
        && !has_editor_command(word)
        && (is_path || !has_reference)
}

/// Checks for `@NAME@` or `%NAME%`, which another program replaces, possibly with a number or a list.
fn has_placeholder(word: &str) -> bool {
    let is_name = |part: &str| {
        part.starts_with(|c: char| c.is_alphabetic() || c == '_')
            && part.chars().all(|c| is_name_part(c) || c == '.')
    };
    ['@', '%'].into_iter().any(|mark| {
        let before_last_mark = word.rsplit_once(mark).map_or("", |(before, _)| before);
        before_last_mark.split(mark).skip(1).any(is_name)
    })
}

/// Checks for a Vim command that was typed into the text, as in `80:w`.
fn has_editor_command(word: &str) -> bool {
    let command = word.rsplit_once(':').map(|(_, command)| command);
    matches!(command, Some("w" | "wa" | "wq" | "wqa" | "q" | "qa" | "x"))
}

/// Checks the whole operand of `and`, `or`, or `not` that `term` is a part of.
fn is_logical_operand(
    term: FilledHole<'_>,
    matcher: &SlipMatcher<'_>,
    context: &dyn RepairContext,
) -> bool {
    let text = matcher.text;
    let after = matcher.tokens.iter().copied().skip(matcher.position_of(term.span().end));
    let start = rest_of_operand(matcher.tokens_before(term.span()), -1, text);
    let end = rest_of_operand(after, 1, text);
    let operand = start.unwrap_or_else(|| term.span()).to(end.unwrap_or_else(|| term.span()));

    let is_negated =
        matcher.tokens_before(operand).next().is_some_and(|token| is_negation(token, text));
    (!is_negated || operand == term.span())
        && matches!(context.kind_of(&text[operand.range()]), ValueKind::Bool | ValueKind::Unknown)
}

/// Returns the last of the `tokens` that still belongs to an operand. They run forward if `direction` is 1, and
/// backward if it's -1.
fn rest_of_operand(
    tokens: impl Iterator<Item = Token>,
    direction: i32,
    text: &str,
) -> Option<Span> {
    let mut depth = 0;
    let inside = tokens.take_while(|token| {
        depth += direction
            * (i32::from(token.kind.opens_group()) - i32::from(token.kind.closes_group()));
        depth > 0 || (depth == 0 && !ends_operand(*token, text))
    });
    inside.last().map(|token| token.span)
}

/// Checks whether a token binds more loosely than a comparison.
fn ends_operand(token: Token, text: &str) -> bool {
    use TokenKind::{AndAnd, Colon, Comma, Equal, FatArrow, OrOr, Question};

    matches!(token.kind, AndAnd | OrOr | Question | Colon | Comma | Equal | FatArrow)
        || token.kind.ends_line()
        || LOOSE_WORDS.contains(&token.text(text))
}

fn is_negation(token: Token, text: &str) -> bool {
    token.text(text).eq_ignore_ascii_case("not")
}
