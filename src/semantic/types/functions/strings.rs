//! Rules of the functions on strings.

use super::format::{MAX_WIDTH, apply_format, apply_format_list};
use super::regexes::{apply_regex, apply_regex_all, replace_matches, search_pattern};
use super::rule::{Rule, RuleResult, RuleTable, expect_integer, invalid_value, list_of};
use crate::semantic::types::value::Type;
use crate::semantic::types::value::partial::{Concatenation, MAX_LENGTH, known_parts};
use foldhash::HashSet;
use unicode_segmentation::UnicodeSegmentation;

/// The case to which `lower`, `upper` or `title` converts a text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LetterCase {
    Lower,
    Upper,
    Title,
}

/// The rules of the functions on strings.
pub(super) const RULES: &RuleTable = &[
    ("format", Rule::OneOrMore(apply_format)),
    ("formatlist", Rule::OneOrMore(apply_format_list)),
    ("regex", Rule::Binary(apply_regex)),
    ("regexall", Rule::Binary(apply_regex_all)),
    ("join", Rule::OneOrMore(apply_join)),
    ("substr", Rule::Ternary(apply_substr)),
    ("indent", Rule::Binary(apply_indent)),
    ("replace", Rule::Ternary(apply_replace)),
    ("lower", Rule::Unary(|text| Ok(with_case(text, LetterCase::Lower, str::to_ascii_lowercase)))),
    ("upper", Rule::Unary(|text| Ok(with_case(text, LetterCase::Upper, str::to_ascii_uppercase)))),
    ("title", Rule::Text(|text| Ok(change_case(text, LetterCase::Title)))),
    (
        "strrev",
        Rule::Text(|text| Ok(Some(Type::string(characters(text).rev().collect::<String>())))),
    ),
    ("dirname", Rule::Text(|path| Ok(Some(Type::string(dirname(path)))))),
    ("basename", Rule::Text(|path| Ok(Some(Type::string(basename(path)))))),
    ("trimspace", Rule::Text(|text| Ok(Some(Type::string(text.trim()))))),
    ("chomp", Rule::Text(|text| Ok(Some(Type::string(text.trim_end_matches(['\r', '\n'])))))),
    ("trim", Rule::TwoTexts(|text, set| Ok(Some(trim(text, set))))),
    ("trimprefix", Rule::TwoTexts(|text, part| Ok(Some(Type::string(text.trim_prefix(part)))))),
    ("trimsuffix", Rule::TwoTexts(|text, part| Ok(Some(Type::string(text.trim_suffix(part)))))),
    ("startswith", Rule::Binary(|text, part| Ok(starts_with(text, part).map(Type::bool)))),
    ("endswith", Rule::Binary(|text, part| Ok(ends_with(text, part).map(Type::bool)))),
    ("strcontains", Rule::Binary(|text, part| Ok(contains(text, part).map(Type::bool)))),
    ("split", Rule::TwoTexts(|separator, text| Ok(Some(split(text, separator))))),
];

fn apply_join(separator: &Type, lists: &[Type]) -> RuleResult {
    if let Some(index) = lists.iter().position(|items| items.parts().any(Type::is_null)) {
        return invalid_value(index + 1, "the list contains `null`");
    }

    let Some(separator) = separator.as_str() else { return Ok(None) };
    let are_known = |items: &Type| items.is_present() && items.length().is_some();
    if !lists.iter().all(are_known) {
        return Ok(None);
    }

    let mut joined = Concatenation::default();
    for (index, part) in lists.iter().flat_map(Type::parts).enumerate() {
        if index > 0 {
            joined.push_str(separator);
        }
        joined.push(part);
    }
    Ok(Some(joined.finish()))
}

fn apply_substr(text: &Type, offset: &Type, length: &Type) -> RuleResult {
    let offset = expect_integer(1, offset)?;
    let length = expect_integer(2, length)?;
    let (Some(text), Some(offset), Some(length)) = (text.as_str(), offset, length) else {
        return Ok(None);
    };

    // A negative offset counts from the end.
    let Ok(distance) = usize::try_from(offset.unsigned_abs()) else { return Ok(None) };
    let start =
        if offset < 0 { characters(text).count().saturating_sub(distance) } else { distance };

    // A negative length selects the whole rest. With a negative offset, so does the length 0.
    let length = match usize::try_from(length) {
        Ok(length) if length > 0 || offset >= 0 => length,
        _ => usize::MAX,
    };

    let substring: String = characters(text).skip(start).take(length).collect();
    Ok(Some(Type::string(substring)))
}

fn apply_indent(spaces: &Type, text: &Type) -> RuleResult {
    let Some(spaces) = expect_integer(0, spaces)? else { return Ok(None) };
    let Ok(spaces) = usize::try_from(spaces) else { return Ok(None) };
    if spaces >= MAX_WIDTH {
        return Ok(Some(Type::TOO_LARGE));
    }

    let Some(text) = text.as_str() else { return Ok(None) };
    let line_start = format!("\n{}", " ".repeat(spaces));
    Ok(Some(replace(text, "\n", &line_start)))
}

fn apply_replace(text: &Type, search: &Type, replacement: &Type) -> RuleResult {
    if search_pattern(search).is_some() {
        return replace_matches(text, search, replacement);
    }

    let (Some(text), Some(old), Some(new)) = (text.as_str(), search.as_str(), replacement.as_str())
    else {
        return Ok(None);
    };
    Ok(Some(replace(text, old, new)))
}

fn trim(text: &str, set: &str) -> Type {
    let characters: HashSet<char> = set.chars().collect();
    Type::string(text.trim_matches(|character| characters.contains(&character)))
}

/// Evaluates `startswith`. Like its relatives below, it also takes a text that is known in part, such as
/// `"logs-${var.name}"`.
fn starts_with(text: &Type, prefix: &Type) -> Option<bool> {
    let prefix = prefix.as_str()?;
    let Some(partial) = text.as_partial() else { return Some(text.as_str()?.starts_with(prefix)) };

    match known_parts(partial).next()? {
        start if start.starts_with(prefix) => Some(true),
        // The unknown part that follows can contain the rest of the prefix.
        start if prefix.starts_with(start) => None,
        _ => Some(false),
    }
}

fn ends_with(text: &Type, suffix: &Type) -> Option<bool> {
    let suffix = suffix.as_str()?;
    let Some(partial) = text.as_partial() else { return Some(text.as_str()?.ends_with(suffix)) };

    match known_parts(partial).next_back()? {
        end if end.ends_with(suffix) => Some(true),
        end if suffix.ends_with(end) => None,
        _ => Some(false),
    }
}

fn contains(text: &Type, wanted: &Type) -> Option<bool> {
    let wanted = wanted.as_str()?;
    match text.as_partial() {
        Some(partial) => known_parts(partial).any(|part| part.contains(wanted)).then_some(true),
        None => Some(text.as_str()?.contains(wanted)),
    }
}

/// Evaluates `lower` or `upper`. `change_ascii` does the same faster, and leaves the gaps of a partial text intact.
fn with_case(text: &Type, case: LetterCase, change_ascii: fn(&str) -> String) -> Option<Type> {
    if let Some(partial) = text.as_partial() {
        return partial.is_ascii().then(|| Type::partial(&change_ascii(partial)));
    }

    let text = text.as_str()?;
    if text.is_ascii() { Some(Type::string(change_ascii(text))) } else { change_case(text, case) }
}

/// Changes the case as Go does, one character at a time. Returns `None` for the rare characters that Rust turns
/// into several.
fn change_case(text: &str, case: LetterCase) -> Option<Type> {
    let mut changed = String::with_capacity(text.len());
    let mut is_in_word = false;

    for character in text.chars() {
        match case {
            LetterCase::Lower => changed.extend(character.to_lowercase()),
            // Rust would turn it into `SS`.
            _ if character == 'ß' => changed.push(character),
            LetterCase::Title if is_in_word => changed.push(character),
            LetterCase::Title if has_own_title_case(character) => return None,
            LetterCase::Upper | LetterCase::Title => changed.extend(character.to_uppercase()),
        }
        is_in_word = is_word_character(character);
    }

    if changed.chars().count() != text.chars().count() {
        return None;
    }
    Some(Type::string(changed))
}

/// Checks whether a character is a digraph or a Georgian letter, whose title case is not its upper case.
const fn has_own_title_case(character: char) -> bool {
    matches!(character, 'Ǆ'..='ǌ' | 'Ǳ'..='ǳ' | 'ა'..='ჿ')
}

/// Checks whether a character continues a word for `title`. Beyond ASCII, only white space ends a word.
fn is_word_character(character: char) -> bool {
    if character.is_ascii() {
        character.is_ascii_alphanumeric() || character == '_'
    } else {
        !character.is_whitespace()
    }
}

/// Returns the directory of a path in its shortest form, as Go does on Unix.
fn dirname(path: &str) -> String {
    let is_absolute = path.starts_with('/');
    let (directory, _) = path.rsplit_once('/').unwrap_or_default();

    let mut names = Vec::new();
    for name in directory.split('/') {
        match name {
            "" | "." => {}
            // A relative path keeps each `..` at its start.
            ".." if is_absolute || names.last().is_some_and(|last| *last != "..") => {
                names.pop();
            }
            _ => names.push(name),
        }
    }

    let directory = names.join("/");
    if is_absolute {
        format!("/{directory}")
    } else if directory.is_empty() {
        ".".to_owned()
    } else {
        directory
    }
}

/// Returns the last name in a path, as Go does on Unix.
fn basename(path: &str) -> &str {
    if path.is_empty() {
        return ".";
    }
    path.rsplit('/').find(|name| !name.is_empty()).unwrap_or("/")
}

fn split(text: &str, separator: &str) -> Type {
    // For an empty separator, Rust adds an empty part before the first character and after the last.
    let parts = text.split(separator).filter(|part| !part.is_empty() || !separator.is_empty());
    list_of(Type::STRING, parts.take(Type::MAX_WEIGHT).map(Type::string))
}

fn replace(text: &str, old: &str, new: &str) -> Type {
    if text.matches(old).count().saturating_mul(new.len()) > MAX_LENGTH {
        Type::TOO_LARGE
    } else {
        Type::string(text.replace(old, new))
    }
}

/// Checks whether each byte of a text is one character for HCL, which counts grapheme clusters such
/// as `\r\n`.
pub(super) fn has_one_byte_per_character(text: &str) -> bool {
    text.is_ascii() && !text.contains('\r')
}

/// Returns the characters that HCL counts.
pub(super) fn characters(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.graphemes(true)
}
