//! Rules of the functions on strings.

use super::patterns::{GroupNames, Pattern};
use super::rule::{Failure, Outcome, invalid, list, whole};
use crate::types::partial::{MAX_LENGTH, known_parts};
use crate::types::value::{Collection, Field, Type};
use foldhash::HashSet;
use regex::Captures;

/// Maximum length in bytes of a text that is matched with a pattern.
const MAX_MATCHED: usize = 256;

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("regex" | "regexall", [pattern, text]) => regex(pattern, text, rule == "regexall"),
        ("join", [separator, lists @ ..]) => {
            if let Some(at) = lists.iter().position(|items| items.parts().any(Type::is_null)) {
                return invalid(at + 1, "the list contains `null`");
            }
            let separator = separator.as_str().filter(|text| text.len() <= 16);
            Ok(separator.filter(|_| lists.iter().all(Type::is_constant)).map(|separator| {
                let parts = lists.iter().flat_map(Type::parts).filter_map(Type::as_str);
                Type::string(parts.collect::<Vec<_>>().join(separator))
            }))
        }
        ("substr", [text, offset, length]) => {
            Ok(substring(text, whole(1, offset)?, whole(2, length)?).map(Type::string))
        }
        ("indent", [spaces, _]) => whole(0, spaces).map(|_| None),
        ("replace", [_, search, _])
            if search.as_str().is_some_and(|text| text.starts_with('/')) =>
        {
            let source = search.as_str().and_then(|text| text[1..].strip_suffix('/'));
            match source.map(Pattern::get).as_ref().map(|pattern| &pattern.groups) {
                Some(Err(reason)) => invalid(1, reason),
                _ => Ok(None),
            }
        }
        (_, [text, rest @ ..]) if text.as_partial().is_some() => {
            Ok(evaluate_partly(rule, text, rest))
        }
        _ => {
            let texts: Option<Vec<&str>> = arguments.iter().map(Type::as_str).collect();
            Ok(texts.and_then(|texts| evaluate(rule, &texts)))
        }
    }
}

fn evaluate(rule: &str, texts: &[&str]) -> Option<Type> {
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

/// Evaluates a function whose first argument is known in part.
fn evaluate_partly(rule: &str, text: &Type, others: &[Type]) -> Option<Type> {
    let text = text.as_partial()?;
    let mut parts = known_parts(text);
    // A known end decides, unless what is searched for goes on in the gap.
    let decided =
        |is_found: bool, goes_on: bool| (is_found || !goes_on).then(|| Type::bool(is_found));
    match (rule, others.first().and_then(Type::as_str)) {
        ("lower", _) if text.is_ascii() => Some(Type::partial(&text.to_ascii_lowercase())),
        ("upper", _) if text.is_ascii() => Some(Type::partial(&text.to_ascii_uppercase())),
        ("startswith", Some(wanted)) => parts
            .next()
            .and_then(|start| decided(start.starts_with(wanted), wanted.starts_with(start))),
        ("endswith", Some(wanted)) => {
            parts.next_back().and_then(|end| decided(end.ends_with(wanted), wanted.ends_with(end)))
        }
        ("strcontains", Some(wanted)) => decided(parts.any(|part| part.contains(wanted)), true),
        _ => None,
    }
}

fn substring(text: &Type, offset: Option<i64>, length: Option<i64>) -> Option<&str> {
    let text = text.as_str().filter(|text| text.is_ascii() && !text.contains('\r'))?;
    let distance = usize::try_from(offset?.unsigned_abs()).ok()?;
    let start = match offset? {
        0.. => distance.min(text.len()),
        _ if length? == 0 => return None,
        _ => text.len().checked_sub(distance)?,
    };
    let rest = &text[start..];
    Some(usize::try_from(length?).ok().and_then(|length| rest.get(..length)).unwrap_or(rest))
}

fn regex(pattern: &Type, text: &Type, is_all: bool) -> Outcome {
    let Some(source) = pattern.as_str() else { return Ok(None) };
    let pattern = Pattern::get(source);
    let groups = pattern.groups.as_ref().map_err(|reason| Failure::Argument(0, reason.clone()))?;
    let Some(&GroupNames { ref named, unnamed }) = groups.as_ref() else { return Ok(None) };
    if unnamed > 0 && !named.is_empty() {
        return Err(Failure::Argument(0, "named and unnamed groups cannot be mixed".into()));
    }
    let result = |found: Option<Captures<'_>>| {
        let group = |at: usize| match found.as_ref().map(|found| found.get(at)) {
            Some(Some(part)) => Type::string(part.as_str()),
            Some(None) => Type::STRING.null(),
            None => Type::STRING,
        };
        match (unnamed, &named[..]) {
            (0, []) => group(0),
            (0, _) => {
                Type::object(named.iter().zip(1..).map(|(name, at)| Field::new(&**name, group(at))))
            }
            _ => Type::tuple((1..=unnamed).map(group)),
        }
    };
    let of = result(None).erased();
    Ok(Some(match short_text(text).and_then(|text| Some((text, pattern.regex()?))) {
        None if is_all => Type::collection(Collection::List, of),
        None => of,
        Some((text, regex)) if is_all => list(of, regex.captures_iter(text).map(Some).map(result)),
        Some((text, regex)) => match regex.captures(text) {
            None => return invalid(1, "the pattern does not match"),
            found => result(found),
        },
    }))
}

/// Returns the pattern that a call is going to match a text with.
pub(super) fn pattern_to_match<'a>(rule: &str, arguments: &'a [Type]) -> Option<&'a str> {
    let ("regex" | "regexall", [pattern, text]) = (rule, arguments) else { return None };
    short_text(text).and(pattern.as_str())
}

fn short_text(text: &Type) -> Option<&str> {
    text.as_str().filter(|text| text.len() <= MAX_MATCHED)
}
