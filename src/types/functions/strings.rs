//! Rules of the functions on strings.

use super::patterns::{GroupNames, Pattern};
use super::rule::{Failure, Outcome, expect_integer, invalid, list};
use crate::types::partial::{Concatenation, MAX_LENGTH, known_parts};
use crate::types::value::{Collection, Field, Type};
use foldhash::HashSet;
use regex::Captures;

/// Maximum length in bytes of a text that is matched with a pattern.
const MAX_MATCHED_LENGTH: usize = 256;

/// Maximum length in bytes of a separator for which `join` is evaluated.
const MAX_SEPARATOR_LENGTH: usize = 16;

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("regex" | "regexall", [pattern, text]) => apply_regex(rule, pattern, text),
        ("join", [separator, lists @ ..]) => apply_join(separator, lists),
        ("substr", [text, offset, length]) => {
            Ok(evaluate_substr(text, expect_integer(1, offset)?, expect_integer(2, length)?)
                .map(Type::string))
        }
        ("indent", [spaces, _]) => expect_integer(0, spaces).map(|_| None),
        ("replace", [_, search, _]) if search_pattern(search).is_some() => {
            check_search_pattern(search)
        }
        (_, [text, rest @ ..]) if text.as_partial().is_some() => {
            Ok(evaluate_partial(rule, text, rest))
        }
        _ => {
            let texts: Option<Vec<&str>> = arguments.iter().map(Type::as_str).collect();
            Ok(texts.and_then(|texts| evaluate_constant(rule, &texts)))
        }
    }
}

/// Applies `join`. The limit on the separator bounds the size of the result.
fn apply_join(separator: &Type, lists: &[Type]) -> Outcome {
    if let Some(at) = lists.iter().position(|items| items.parts().any(Type::is_null)) {
        return invalid(at + 1, "the list contains `null`");
    }

    let Some(separator) = separator.as_str() else { return Ok(None) };
    let are_known = |items: &Type| items.is_present() && items.length().is_some();
    if separator.len() > MAX_SEPARATOR_LENGTH || !lists.iter().all(are_known) {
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

/// Checks the second argument of `replace`, which is a regular expression if it is between slashes.
fn check_search_pattern(search: &Type) -> Outcome {
    if let Some(source) = search_pattern(search)
        && let Err(reason) = &Pattern::get(source).groups
    {
        return invalid(1, reason);
    }
    Ok(None)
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

/// Evaluates a function whose arguments are all constant strings.
fn evaluate_constant(rule: &str, texts: &[&str]) -> Option<Type> {
    Some(match (rule, texts) {
        ("lower", [text]) if text.is_ascii() => Type::string(text.to_ascii_lowercase()),
        ("upper", [text]) if text.is_ascii() => Type::string(text.to_ascii_uppercase()),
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
        ("split", [separator, text]) if !separator.is_empty() => {
            list(Type::STRING, text.split(separator).map(Type::string))
        }
        ("replace", [text, old, new]) if text.len().saturating_mul(new.len()) <= MAX_LENGTH => {
            Type::string(text.replace(old, new))
        }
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
fn evaluate_substr(text: &Type, offset: Option<i64>, length: Option<i64>) -> Option<&str> {
    let text = text.as_str().filter(|text| has_one_byte_per_character(text))?;
    let offset = offset?;
    let length = length?;

    // A negative offset counts from the end.
    let distance = usize::try_from(offset.unsigned_abs()).ok()?;
    let start = match offset {
        0.. => distance.min(text.len()),
        // The result for a negative offset with the length 0 is left unknown.
        _ if length == 0 => return None,
        _ => text.len().checked_sub(distance)?,
    };

    // A length that is negative or too large selects the whole rest.
    let rest = &text[start..];
    match usize::try_from(length) {
        Ok(length) if length <= rest.len() => Some(&rest[..length]),
        _ => Some(rest),
    }
}

/// Applies `regex` or `regexall`.
fn apply_regex(rule: &str, pattern: &Type, text: &Type) -> Outcome {
    let Some(source) = pattern.as_str() else { return Ok(None) };
    let pattern = Pattern::get(source);
    let groups = match &pattern.groups {
        Ok(Some(groups)) => groups,
        // The `regex` crate rejects the pattern, but RE2, which the tool uses, may accept it.
        Ok(None) => return Ok(None),
        Err(reason) => return Err(Failure::Argument(0, reason.clone())),
    };
    if groups.unnamed > 0 && !groups.named.is_empty() {
        return Err(Failure::Argument(0, "named and unnamed groups cannot be mixed".into()));
    }

    // The groups decide the type of a match, even if the text is unknown.
    let of = value_of_match(groups, None).erased();
    let is_regexall = rule == "regexall";
    if let Some(text) = matchable_text(text)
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

/// Returns the pattern of a call of `regex` or `regexall`, if evaluating the call has to compile it.
pub(super) fn pattern_to_match<'a>(rule: &str, arguments: &'a [Type]) -> Option<&'a str> {
    let ("regex" | "regexall", [pattern, text]) = (rule, arguments) else { return None };
    matchable_text(text).and(pattern.as_str())
}

/// Returns a constant string if it is short enough to be matched with a pattern.
fn matchable_text(text: &Type) -> Option<&str> {
    text.as_str().filter(|text| text.len() <= MAX_MATCHED_LENGTH)
}
