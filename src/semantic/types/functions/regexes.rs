//! Rules of the functions that match regular expressions: `regex`, `regexall` and `replace`.

use super::patterns::{CachedPattern, GroupNames};
use super::rule::{CallFailure, RuleResult, invalid_argument, invalid_value, list_of};
use crate::semantic::types::value::partial::MAX_LENGTH;
use crate::semantic::types::value::{CollectionKind, ObjectField, Type};
use regex::Captures;

/// Maximum length in bytes of a text that is matched with a pattern.
const MAX_MATCHED_LENGTH: usize = 64 << 10;

pub(super) fn apply_regex(pattern: &Type, text: &Type) -> RuleResult {
    let Some(pattern) = pattern.as_str().map(CachedPattern::get) else { return Ok(None) };
    let Some(groups) = expect_groups(&pattern)? else { return Ok(None) };

    if let Some(text) = text.as_str()
        && let Some(regex) = pattern.regex()
    {
        return match regex.captures(text) {
            Some(captures) => Ok(Some(value_of_match(groups, &captures))),
            None => invalid_value(1, "the pattern does not match"),
        };
    }
    Ok(Some(type_of_match(groups)))
}

pub(super) fn apply_regex_all(pattern: &Type, text: &Type) -> RuleResult {
    let Some(pattern) = pattern.as_str().map(CachedPattern::get) else { return Ok(None) };
    let Some(groups) = expect_groups(&pattern)? else { return Ok(None) };

    if let Some(text) = text.as_str()
        && let Some(regex) = pattern.regex()
    {
        let matches = regex.captures_iter(text).map(|captures| value_of_match(groups, &captures));
        return Ok(Some(list_of(type_of_match(groups), matches)));
    }
    Ok(Some(Type::collection(CollectionKind::List, type_of_match(groups))))
}

/// Applies `replace` with a regular expression, as in `replace(var.name, "/[^a-z]/", "-")`.
pub(super) fn replace_matches(text: &Type, search: &Type, replacement: &Type) -> RuleResult {
    let pattern = CachedPattern::get(search_pattern(search).unwrap_or_default());
    if let Err(error) = &pattern.groups {
        return invalid_value(1, &error.to_string());
    }

    let (Some(text), Some(replacement)) = (text.as_str(), replacement.as_str()) else {
        return Ok(None);
    };
    if text.len().saturating_mul(replacement.len()) > MAX_LENGTH {
        return Ok(Some(Type::TOO_LARGE));
    }
    Ok(pattern.regex().map(|regex| Type::string(regex.replace_all(text, replacement))))
}

/// Returns the regular expression in the argument of `replace`, if that argument is between slashes.
pub(super) fn search_pattern(search: &Type) -> Option<&str> {
    search.as_str()?.strip_circumfix('/', '/')
}

/// Returns the pattern of a call and the text to match, if evaluating the call has to compile the pattern.
pub(super) fn pattern_to_match<'a>(
    rule: &str,
    arguments: &'a [Type],
) -> Option<(&'a str, &'a str)> {
    match (rule, arguments) {
        ("regex" | "regexall", [pattern, text]) => Some((pattern.as_str()?, text.as_str()?)),
        ("replace", [text, search, _]) => Some((search_pattern(search)?, text.as_str()?)),
        _ => None,
    }
}

/// Checks whether a call would match a pattern with a text that is longer than [`MAX_MATCHED_LENGTH`].
pub(super) fn is_text_too_long(rule: &str, arguments: &[Type]) -> bool {
    pattern_to_match(rule, arguments).is_some_and(|(_, text)| text.len() > MAX_MATCHED_LENGTH)
}

/// Returns the groups of the pattern in the first argument of a call, and fails if the pattern is invalid.
fn expect_groups(pattern: &CachedPattern) -> Result<Option<&GroupNames>, CallFailure> {
    let groups = match &pattern.groups {
        Ok(Some(groups)) => groups,
        // The `regex` crate rejects the pattern, but RE2, which the tool uses, may accept it.
        Ok(None) => return Ok(None),
        Err(error) => return invalid_argument(0, &error.to_string()),
    };

    if groups.unnamed > 0 && !groups.named.is_empty() {
        return invalid_argument(0, "named and unnamed groups cannot be mixed");
    }
    Ok(Some(groups))
}

/// Returns the type of a match. The groups decide it, even if the text is unknown.
fn type_of_match(groups: &GroupNames) -> Type {
    build_match(groups, &|_| Type::STRING).erased()
}

/// Returns the value of a match. A group that does not take part in the match is `null`.
fn value_of_match(groups: &GroupNames, captures: &Captures<'_>) -> Type {
    build_match(groups, &|number| match captures.get(number) {
        Some(group) => Type::string(group.as_str()),
        None => Type::STRING.null(),
    })
}

/// Builds a string if the pattern has no groups, an object for named groups, and a tuple for unnamed groups.
/// `group_value` returns the value of the group with a number, where 0 is the whole match.
fn build_match(groups: &GroupNames, group_value: &dyn Fn(usize) -> Type) -> Type {
    if groups.unnamed > 0 {
        return Type::tuple((1..=groups.unnamed).map(group_value));
    }
    if groups.named.is_empty() {
        return group_value(0);
    }

    let numbered_names = groups.named.iter().zip(1..);
    Type::object(
        numbered_names.map(|(name, number)| ObjectField::new(name.as_str(), group_value(number))),
    )
}
