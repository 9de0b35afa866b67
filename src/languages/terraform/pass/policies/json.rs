//! Parses a policy that is written as a string, such as a heredoc.
//!
//! The string can have *gaps* in place of interpolations whose values are not known; see [`super::part`].

use super::FIELD;
use super::part::{ANY, PolicyEntry, PolicyPart, PolicyPlace, PolicyValue};
use crate::languages::terraform::pass::encoded_json::fill_gaps;
use crate::semantic::types::known_parts;
use crate::span::Span;
use serde_json::Value as Json;

impl PolicyPart {
    /// Parses a policy that is given as a string. It is unknown if the string is not valid JSON.
    ///
    /// `json_text` is the value of the string, which can have gaps. `hcl_source` is the expression as it is
    /// written at `place`, such as a heredoc. It is only used to find the spans of keys and strings.
    pub(super) fn parse_json(json_text: &str, hcl_source: &str, place: PolicyPlace) -> Self {
        let Ok(json) = serde_json::from_str(&escape_gaps(json_text)) else {
            return Self::unknown(place);
        };

        let line_length = hcl_source.find(['\r', '\n']).unwrap_or(hcl_source.len());
        let first_line = place.at(Span::new(0, line_length).shifted(place.span.start));
        Self::from_json(&json, hcl_source, first_line)
    }

    /// Converts parsed JSON. A key or a string gets its own place if `hcl_source` contains it exactly once.
    /// Everything else is reported at the `first_line` of that source.
    fn from_json(json: &Json, hcl_source: &str, first_line: PolicyPlace) -> Self {
        let place_of = |text: &str| match find_unique_string(hcl_source, text) {
            Some(span) => first_line.at(span.shifted(first_line.span.start)),
            None => first_line,
        };
        let to_part =
            |(position, json)| Self::from_json(json, hcl_source, first_line.nested(position));

        let value = match json {
            Json::Null => PolicyValue::Null,
            // A gap outside of a string, as in `"Resource": ${local.arns}`, can be any JSON.
            Json::String(text) if text.chars().eq([ANY]) => PolicyValue::Unknown,
            Json::String(text) => {
                return Self { place: place_of(text), value: PolicyValue::Text(text.clone()) };
            }
            Json::Array(items) => {
                PolicyValue::List(items.iter().enumerate().map(to_part).collect())
            }
            // A key with a gap could be any key, so no key is certainly missing.
            Json::Object(entries) if entries.keys().any(|key| key.contains(ANY)) => {
                PolicyValue::Unknown
            }
            Json::Object(entries) => {
                let to_entry = |(position, (key, value)): (_, (&String, _))| PolicyEntry {
                    key: key.clone(),
                    place: place_of(key).nested(position),
                    value: to_part((position, value)),
                };
                PolicyValue::Object(entries.iter().enumerate().map(to_entry).collect())
            }
            Json::Bool(_) | Json::Number(_) => PolicyValue::Text(json.to_string()),
        };
        Self { place: first_line, value }
    }
}

/// Rewrites the gaps in `text` so that it can be parsed as JSON. A gap outside a string becomes a string that consists
/// only of [`ANY`].
fn escape_gaps(text: &str) -> String {
    let escape = |gap| if gap == FIELD { "\\u0003" } else { "\\u0000" };
    fill_gaps(text, escape, "\"\\u0000\"")
}

/// Returns the span of the JSON string with the value `text` in `hcl_source`, if it occurs exactly once.
fn find_unique_string(hcl_source: &str, text: &str) -> Option<Span> {
    // In place of a gap, the source has an interpolation whose spelling is not known here. A text with a gap
    // is therefore only searched for up to that gap, without the closing quote.
    let known_start = known_parts(text).next().unwrap_or_default();
    let closing_quote = if known_start.len() == text.len() { "\"" } else { "" };
    let quoted = ["\"", known_start, closing_quote].concat();

    let mut occurrences = memchr::memmem::find_iter(hcl_source.as_bytes(), &quoted);
    let start = occurrences.next()?;
    if occurrences.next().is_some() {
        return None;
    }
    Some(Span::new(start, start + quoted.len()))
}
