//! Rules of the functions on strings.

use super::format::MAX_WIDTH;
use super::regexes::{
    apply_regex, apply_regex_all, is_text_too_long, replace_matches, search_pattern,
};
use super::rule::{RuleResult, constant_texts, expect_integer, invalid_value, list_of};
use crate::semantic::types::partial::{Concatenation, MAX_LENGTH, known_parts};
use crate::semantic::types::value::Type;
use foldhash::HashSet;
use unicode_segmentation::UnicodeSegmentation;

/// The case to which `lower`, `upper` or `title` converts a text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LetterCase {
    Lower,
    Upper,
    Title,
}

/// Applies the function named `rule`. Returns `Ok(None)` if its result is unknown, or it is not in this file.
pub(super) fn apply(rule: &str, arguments: &[Type]) -> RuleResult {
    if is_text_too_long(rule, arguments) {
        return Ok(Some(Type::TOO_LARGE));
    }

    match (rule, arguments) {
        ("regex", [pattern, text]) => apply_regex(pattern, text),
        ("regexall", [pattern, text]) => apply_regex_all(pattern, text),
        ("join", [separator, lists @ ..]) => apply_join(separator, lists),
        ("substr", [text, offset, length]) => apply_substr(text, offset, length),
        ("indent", [spaces, text]) => apply_indent(spaces, text),
        ("replace", [text, search, replacement]) if search_pattern(search).is_some() => {
            replace_matches(text, search, replacement)
        }
        (_, [text, others @ ..]) if text.as_partial().is_some() => {
            Ok(evaluate_partial(rule, text, others))
        }
        _ => Ok(constant_texts(arguments).and_then(|texts| evaluate_constant(rule, &texts))),
    }
}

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

/// Evaluates a function whose arguments are all constant strings.
fn evaluate_constant(rule: &str, texts: &[&str]) -> Option<Type> {
    let result = match (rule, texts) {
        ("lower", [text]) if text.is_ascii() => Type::string(text.to_ascii_lowercase()),
        ("upper", [text]) if text.is_ascii() => Type::string(text.to_ascii_uppercase()),
        ("lower", [text]) => change_case(text, LetterCase::Lower)?,
        ("upper", [text]) => change_case(text, LetterCase::Upper)?,
        ("title", [text]) => change_case(text, LetterCase::Title)?,
        ("strrev", [text]) => Type::string(characters(text).rev().collect::<String>()),
        ("dirname", [path]) => Type::string(dirname(path)),
        ("basename", [path]) => Type::string(basename(path)),
        ("trimspace", [text]) => Type::string(text.trim()),
        ("chomp", [text]) => Type::string(text.trim_end_matches(['\r', '\n'])),
        ("trim", [text, set]) => {
            let characters: HashSet<char> = set.chars().collect();
            Type::string(text.trim_matches(|character| characters.contains(&character)))
        }
        ("trimprefix", [text, part]) => Type::string(text.strip_prefix(part).unwrap_or(text)),
        ("trimsuffix", [text, part]) => Type::string(text.strip_suffix(part).unwrap_or(text)),
        ("startswith", [text, part]) => Type::bool(text.starts_with(part)),
        ("endswith", [text, part]) => Type::bool(text.ends_with(part)),
        ("strcontains", [text, part]) => Type::bool(text.contains(part)),
        ("split", [separator, text]) => split(text, separator),
        ("replace", [text, old, new]) => replace(text, old, new),
        _ => return None,
    };
    Some(result)
}

/// Evaluates a function whose first argument is known in part, such as `"logs-${var.name}"`.
fn evaluate_partial(rule: &str, text: &Type, others: &[Type]) -> Option<Type> {
    let text = text.as_partial()?;
    let mut parts = known_parts(text);

    match (rule, others.first().and_then(Type::as_str)) {
        ("lower", _) if text.is_ascii() => Some(Type::partial(&text.to_ascii_lowercase())),
        ("upper", _) if text.is_ascii() => Some(Type::partial(&text.to_ascii_uppercase())),
        ("startswith", Some(wanted)) => match parts.next()? {
            start if start.starts_with(wanted) => Some(Type::bool(true)),
            // The unknown part that follows can contain the rest of the prefix.
            start if wanted.starts_with(start) => None,
            _ => Some(Type::bool(false)),
        },
        ("endswith", Some(wanted)) => match parts.next_back()? {
            end if end.ends_with(wanted) => Some(Type::bool(true)),
            end if wanted.ends_with(end) => None,
            _ => Some(Type::bool(false)),
        },
        ("strcontains", Some(wanted)) if parts.any(|part| part.contains(wanted)) => {
            Some(Type::bool(true))
        }
        _ => None,
    }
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
