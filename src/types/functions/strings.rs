//! Rules of the functions on strings.

use super::format::MAX_WIDTH;
use super::patterns::{GroupNames, Pattern};
use super::rule::{Failure, Outcome, constant_texts, expect_integer, invalid, list};
use crate::types::partial::{Concatenation, MAX_LENGTH, known_parts};
use crate::types::value::{Collection, Field, Type};
use foldhash::HashSet;
use regex::Captures;
use unicode_segmentation::UnicodeSegmentation;

/// Maximum length in bytes of a text that is matched with a pattern.
const MAX_MATCHED_LENGTH: usize = 64 << 10;

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        _ if pattern_to_match(rule, arguments)
            .is_some_and(|(_, text)| text.len() > MAX_MATCHED_LENGTH) =>
        {
            Ok(Some(Type::TOO_LARGE))
        }
        ("regex" | "regexall", [pattern, text]) => apply_regex(rule, pattern, text),
        ("join", [separator, lists @ ..]) => apply_join(separator, lists),
        ("substr", [text, offset, length]) => {
            Ok(evaluate_substr(text, expect_integer(1, offset)?, expect_integer(2, length)?)
                .map(Type::string))
        }
        ("indent", [spaces, text]) => {
            Ok(match (expect_integer(0, spaces)?.map(usize::try_from), text.as_str()) {
                (Some(Ok(MAX_WIDTH..)), _) => Some(Type::TOO_LARGE),
                (Some(Ok(spaces)), Some(text)) => {
                    Some(replace(text, "\n", &format!("\n{}", " ".repeat(spaces))))
                }
                _ => None,
            })
        }
        ("replace", [text, search, new]) if search_pattern(search).is_some() => {
            replace_matches(text, search, new)
        }
        (_, [text, rest @ ..]) if text.as_partial().is_some() => {
            Ok(evaluate_partial(rule, text, rest))
        }
        _ => Ok(constant_texts(arguments).and_then(|texts| evaluate_constant(rule, &texts))),
    }
}

/// Applies `join`.
fn apply_join(separator: &Type, lists: &[Type]) -> Outcome {
    if let Some(at) = lists.iter().position(|items| items.parts().any(Type::is_null)) {
        return invalid(at + 1, "the list contains `null`");
    }

    let Some(separator) = separator.as_str() else { return Ok(None) };
    let are_known = |items: &Type| items.is_present() && items.length().is_some();
    if !lists.iter().all(are_known) {
        return Ok(None);
    }

    let mut joined = Concatenation::default();
    for (at, part) in lists.iter().flat_map(Type::parts).enumerate() {
        if at > 0 {
            joined.push_str(separator);
        }
        joined.push(part);
    }
    Ok(Some(joined.finish()))
}

fn replace(text: &str, old: &str, new: &str) -> Type {
    if text.matches(old).count().saturating_mul(new.len()) > MAX_LENGTH {
        Type::TOO_LARGE
    } else {
        Type::string(text.replace(old, new))
    }
}

/// Applies `replace` with a regular expression.
fn replace_matches(text: &Type, search: &Type, new: &Type) -> Outcome {
    let pattern = Pattern::get(search_pattern(search).unwrap_or_default());
    if let Err(error) = &pattern.groups {
        return invalid(1, &error.to_string());
    }

    let (Some(text), Some(new)) = (text.as_str(), new.as_str()) else { return Ok(None) };
    if text.len().saturating_mul(new.len()) > MAX_LENGTH {
        return Ok(Some(Type::TOO_LARGE));
    }
    Ok(pattern.regex().map(|regex| Type::string(regex.replace_all(text, new))))
}

/// Returns the regular expression in the argument of `replace`, if that is between slashes.
fn search_pattern(search: &Type) -> Option<&str> {
    search.as_str()?.strip_prefix('/')?.strip_suffix('/')
}

/// Returns whether each byte of a text is one character for HCL, which counts grapheme clusters such
/// as `\r\n`.
pub(super) fn has_one_byte_per_character(text: &str) -> bool {
    text.is_ascii() && !text.contains('\r')
}

/// Returns the characters that HCL counts.
pub(super) fn characters(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.graphemes(true)
}

/// Changes the case as Go does, one character at a time. Returns `None` for the rare ones that Rust turns into several.
fn with_case(text: &str, rule: &str) -> Option<Type> {
    let mut changed = String::with_capacity(text.len());
    let mut is_in_word = false;
    for c in text.chars() {
        match rule {
            "lower" => changed.extend(c.to_lowercase()),
            _ if c == 'ß' || (rule == "title" && is_in_word) => changed.push(c),
            // Digraphs and Georgian letters have a title case of their own.
            "title" if matches!(c, 'Ǆ'..='ǌ' | 'Ǳ'..='ǳ' | 'ა'..='ჿ') => return None,
            _ => changed.extend(c.to_uppercase()),
        }
        is_in_word = c.is_alphanumeric() || c == '_' || !(c.is_ascii() || c.is_whitespace());
    }
    (changed.chars().count() == text.chars().count()).then(|| Type::string(changed))
}

/// Returns the directory of a path in its shortest form, as Go does on Unix.
fn dirname(path: &str) -> String {
    let is_absolute = path.starts_with('/');
    let mut names = Vec::new();
    for name in path.rsplit_once('/').unwrap_or_default().0.split('/') {
        match name {
            "" | "." => {}
            ".." if is_absolute || names.last().is_some_and(|last| *last != "..") => {
                _ = names.pop();
            }
            _ => names.push(name),
        }
    }

    match names.join("/") {
        path if is_absolute => format!("/{path}"),
        path if path.is_empty() => ".".to_owned(),
        path => path,
    }
}

/// Evaluates a function whose arguments are all constant strings.
fn evaluate_constant(rule: &str, texts: &[&str]) -> Option<Type> {
    Some(match (rule, texts) {
        ("lower", [text]) if text.is_ascii() => Type::string(text.to_ascii_lowercase()),
        ("upper", [text]) if text.is_ascii() => Type::string(text.to_ascii_uppercase()),
        ("lower" | "upper" | "title", [text]) => with_case(text, rule)?,
        ("strrev", [text]) => Type::string(characters(text).rev().collect::<String>()),
        ("dirname", [path]) => Type::string(dirname(path)),
        ("basename", [""]) => Type::string("."),
        ("basename", [path]) => {
            Type::string(path.rsplit('/').find(|name| !name.is_empty()).unwrap_or("/"))
        }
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
        ("split", [separator, text]) => {
            let parts =
                text.split(separator).filter(|part| !part.is_empty() || !separator.is_empty());
            list(Type::STRING, parts.take(Type::MAX_WEIGHT).map(Type::string))
        }
        ("replace", [text, old, new]) => replace(text, old, new),
        _ => return None,
    })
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

/// Returns the result of `substr`, if it is known.
fn evaluate_substr(text: &Type, offset: Option<i64>, length: Option<i64>) -> Option<String> {
    let (text, offset, length) = (text.as_str()?, offset?, length?);

    // A negative offset counts from the end. A negative length selects the whole rest, and so does 0 in that case.
    let distance = usize::try_from(offset.unsigned_abs()).ok()?;
    let start =
        if offset < 0 { characters(text).count().saturating_sub(distance) } else { distance };
    let length = usize::try_from(length).ok().filter(|length| *length > 0 || offset >= 0);
    Some(characters(text).skip(start).take(length.unwrap_or(usize::MAX)).collect())
}

/// Applies `regex` or `regexall`.
fn apply_regex(rule: &str, pattern: &Type, text: &Type) -> Outcome {
    let Some(source) = pattern.as_str() else { return Ok(None) };
    let pattern = Pattern::get(source);
    let groups = match &pattern.groups {
        Ok(Some(groups)) => groups,
        // The `regex` crate rejects the pattern, but RE2, which the tool uses, may accept it.
        Ok(None) => return Ok(None),
        Err(error) => return Err(Failure::Argument(0, error.to_string())),
    };
    if groups.unnamed > 0 && !groups.named.is_empty() {
        return Err(Failure::Argument(0, "named and unnamed groups cannot be mixed".into()));
    }

    // The groups decide the type of a match, even if the text is unknown.
    let of = value_of_match(groups, None).erased();
    let is_regexall = rule == "regexall";
    if let Some(text) = text.as_str()
        && let Some(regex) = pattern.regex()
    {
        if is_regexall {
            let matches =
                regex.captures_iter(text).map(|found| value_of_match(groups, Some(&found)));
            return Ok(Some(list(of, matches)));
        }
        return match regex.captures(text) {
            Some(found) => Ok(Some(value_of_match(groups, Some(&found)))),
            None => invalid(1, "the pattern does not match"),
        };
    }

    Ok(Some(if is_regexall { Type::collection(Collection::List, of) } else { of }))
}

/// Returns the value of a match: a string if the pattern has no groups, an object for named groups,
/// and a tuple for unnamed ones. Without `found`, the strings in it are unknown.
fn value_of_match(groups: &GroupNames, found: Option<&Captures<'_>>) -> Type {
    let group = |at: usize| {
        let Some(found) = found else { return Type::STRING };
        match found.get(at) {
            Some(part) => Type::string(part.as_str()),
            None => Type::STRING.null(),
        }
    };

    if groups.unnamed > 0 {
        Type::tuple((1..=groups.unnamed).map(group))
    } else if groups.named.is_empty() {
        group(0)
    } else {
        Type::object(groups.named.iter().zip(1..).map(|(name, at)| Field::new(&**name, group(at))))
    }
}

/// Returns the pattern of a call and the text to match, if evaluating the call has to compile it.
pub(super) fn pattern_to_match<'a>(
    rule: &str,
    arguments: &'a [Type],
) -> Option<(&'a str, &'a str)> {
    match (rule, arguments) {
        ("regex" | "regexall", [pattern, text]) => pattern.as_str().zip(text.as_str()),
        ("replace", [text, search, _]) => search_pattern(search).zip(text.as_str()),
        _ => None,
    }
}
