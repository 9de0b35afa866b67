//! A policy document as a JSON tree with source spans. Parts of it may be unknown.
//!
//! A string can be known only in part. Its text then has a *gap* in place of each unknown part: the control
//! character [`ANY`], or [`FIELD`] for one field of an ARN. For example, `"arn:aws:s3:::${var.bucket}/*"`
//! becomes `arn:aws:s3:::`, then [`ANY`], then `/*`.

use super::FIELD;
use crate::id::FileId;
use crate::span::Span;
use crate::terraform::nested_blocks::NestedBlock;
use crate::text::spelled;
use crate::types::{Marks, ObjectField, Type, convert, is_gap, known_parts};
use foldhash::HashSet;
use serde_json::Value as Json;

/// The gap that stands for any text.
pub(crate) const ANY: char = crate::types::UNKNOWN_GAP;

/// A value in a policy, with the place at which its mistakes are reported.
#[derive(Clone)]
pub(crate) struct PolicyPart {
    pub(crate) place: PolicyPlace,
    pub(crate) value: PolicyValue,
}

/// The position of a key or a value in the source.
#[derive(Clone, Copy)]
pub(crate) struct PolicyPlace {
    pub(crate) file: FileId,
    pub(crate) span: Span,
    /// Whether the value must not appear in a message.
    pub(crate) is_secret: bool,
    /// Whether a `dynamic` block generates the value, so that it may not exist.
    is_generated: bool,
}

/// The content of a [`PolicyPart`].
#[derive(Clone)]
pub(crate) enum PolicyValue {
    /// A value of which nothing is known. In a list, it stands for any number of elements.
    Unknown,
    Null,
    /// A string with gaps, a number or a boolean.
    Text(String),
    List(Vec<PolicyPart>),
    Object(Vec<PolicyEntry>),
}

/// A key of an object with its value.
#[derive(Clone)]
pub(crate) struct PolicyEntry {
    pub(crate) key: String,
    /// The position of the key.
    pub(crate) place: PolicyPlace,
    pub(crate) value: PolicyPart,
}

impl PolicyPlace {
    pub(super) const fn new(file: FileId, span: Span) -> Self {
        Self { file, span, is_secret: false, is_generated: false }
    }

    pub(super) const fn at(self, span: Span) -> Self {
        Self { span, ..self }
    }

    /// Returns `text` in backticks for a message, with `…` in place of each gap. If this place is secret,
    /// the whole text is replaced with `…`.
    pub(crate) fn quote(self, text: &str) -> String {
        if self.is_secret {
            return "`…`".to_owned();
        }

        let parts: Vec<&str> = known_parts(text).collect();
        format!("`{}`", spelled(&parts.join("…")))
    }
}

impl PolicyPart {
    pub(super) const fn unknown(place: PolicyPlace) -> Self {
        Self { place, value: PolicyValue::Unknown }
    }

    /// Converts the result of type inference. The value and everything nested in it are reported at `place`.
    pub(super) fn of_type(inferred: &Type, mut place: PolicyPlace) -> Self {
        place.is_secret |= inferred.marks().has(Marks::SECRET);

        let value = if inferred.is_null() {
            PolicyValue::Null
        } else if !inferred.is_present() {
            PolicyValue::Unknown
        } else if let Some(fields) = inferred.fields() {
            let entry = |field: &ObjectField| PolicyEntry {
                key: field.name.to_string(),
                place,
                value: Self::of_type(&field.value, place),
            };
            PolicyValue::Object(fields.iter().map(entry).collect())
        } else if let Some(items) = inferred.items() {
            PolicyValue::List(items.iter().map(|item| Self::of_type(item, place)).collect())
        } else if let Some(text) = text_with_gaps(inferred) {
            PolicyValue::Text(text)
        } else {
            PolicyValue::Unknown
        };
        Self { place, value }
    }

    /// Parses a policy that is given as a string. It is unknown if the string is not valid JSON.
    ///
    /// `evaluated` is the value of the string, which can have gaps. `hcl_source` is the expression as it is
    /// written at `place`, such as a heredoc. It is only used to find the spans of keys and strings.
    pub(super) fn of_json(evaluated: &str, hcl_source: &str, place: PolicyPlace) -> Self {
        let Ok(json) = serde_json::from_str(&escape_gaps(evaluated)) else {
            return Self::unknown(place);
        };

        let line_length = hcl_source.find(['\r', '\n']).unwrap_or(hcl_source.len());
        let first_line = place.at(Span::new(0, line_length).shifted(place.span.start));
        Self::of_parsed_json(&json, hcl_source, first_line)
    }

    /// Converts parsed JSON. A key or a string gets its own place if `hcl_source` contains it exactly once.
    /// Everything else is reported at the `first_line` of that source.
    fn of_parsed_json(json: &Json, hcl_source: &str, first_line: PolicyPlace) -> Self {
        let place_of = |text: &str| match find_unique_string(hcl_source, text) {
            Some(span) => first_line.at(span.shifted(first_line.span.start)),
            None => first_line,
        };
        let part = |json| Self::of_parsed_json(json, hcl_source, first_line);

        let value = match json {
            Json::Null => PolicyValue::Null,
            Json::String(text) if text.chars().eq([ANY]) => PolicyValue::Unknown,
            Json::String(text) => {
                return Self { place: place_of(text), value: PolicyValue::Text(text.clone()) };
            }
            Json::Array(items) => PolicyValue::List(items.iter().map(part).collect()),
            // A key with a gap could be any key, so no key is certainly missing.
            Json::Object(entries) if entries.keys().any(|key| key.contains(ANY)) => {
                PolicyValue::Unknown
            }
            Json::Object(entries) => {
                let entry = |(key, value): (&String, _)| PolicyEntry {
                    key: key.clone(),
                    place: place_of(key),
                    value: part(value),
                };
                PolicyValue::Object(entries.iter().map(entry).collect())
            }
            Json::Bool(_) | Json::Number(_) => PolicyValue::Text(json.to_string()),
        };
        Self { place: first_line, value }
    }

    /// Records the block that this part comes from. If that is a `dynamic` block, the part may not exist.
    pub(super) const fn in_block(mut self, block: &NestedBlock<'_>) -> Self {
        self.place.is_generated = block.is_dynamic;
        self
    }

    /// Removes the repeated texts of a list, as its conversion to a set does.
    pub(super) fn into_set(mut self) -> Self {
        if let PolicyValue::List(items) = &mut self.value {
            let mut seen = HashSet::default();
            items.retain(|item| item.text().is_none_or(|text| seen.insert(text.to_owned())));
        }
        self
    }

    /// Returns the entries of an object. Any other value has none.
    pub(crate) fn entries(&self) -> &[PolicyEntry] {
        if let PolicyValue::Object(entries) = &self.value { entries } else { &[] }
    }

    /// Returns the value of a key, unless it is `null`.
    pub(crate) fn get(&self, key: &str) -> Option<&Self> {
        let entry = self.entries().iter().find(|entry| entry.key == key)?;
        if entry.value.is_null() { None } else { Some(&entry.value) }
    }

    pub(super) const fn is_null(&self) -> bool {
        matches!(self.value, PolicyValue::Null)
    }

    /// Returns the elements of a list. Any other value stands for a list of itself.
    pub(crate) fn elements(&self) -> &[Self] {
        if let PolicyValue::List(items) = &self.value { items } else { std::slice::from_ref(self) }
    }

    /// Returns the text of a primitive value, which can have gaps.
    pub(crate) fn text(&self) -> Option<&str> {
        if let PolicyValue::Text(text) = &self.value { Some(text) } else { None }
    }

    /// Returns the text of a primitive value, unless it has gaps.
    pub(crate) fn constant(&self) -> Option<&str> {
        self.text().filter(|text| !text.contains([ANY, FIELD]))
    }

    /// Returns the number of characters of its JSON without white space. Unknown and generated parts
    /// count as empty.
    pub(crate) fn min_size(&self) -> usize {
        if self.place.is_generated {
            return 0;
        }

        match &self.value {
            PolicyValue::Unknown | PolicyValue::Null => 0,
            PolicyValue::Text(text) => quoted_size(text),
            // The provider writes a list of one element as that element.
            PolicyValue::List(items) if items.len() == 1 => items[0].min_size(),
            PolicyValue::List(items) => bracketed_size(items.iter().map(Self::min_size)),
            PolicyValue::Object(entries) => {
                bracketed_size(entries.iter().map(PolicyEntry::min_size))
            }
        }
    }
}

impl PolicyEntry {
    /// Returns the size of `"key":value`, or 0 if the value counts as empty.
    fn min_size(&self) -> usize {
        match self.value.min_size() {
            0 => 0,
            value_size => quoted_size(&self.key) + ":".len() + value_size,
        }
    }
}

/// Rewrites the gaps in `text` so that it can be parsed as JSON, which does not allow control characters.
///
/// A gap in a string becomes an escape sequence. Any other gap, as in `"Resource": ${local.arns}`, becomes a
/// string that consists only of [`ANY`].
fn escape_gaps(text: &str) -> String {
    let mut json = String::with_capacity(text.len());
    let mut is_in_string = false;
    let mut is_escaped = false;

    for character in text.chars() {
        match character {
            ANY if is_in_string => json.push_str("\\u0000"),
            FIELD if is_in_string => json.push_str("\\u0003"),
            ANY | FIELD => json.push_str("\"\\u0000\""),
            _ => json.push(character),
        }

        if character == '"' && !is_escaped {
            is_in_string = !is_in_string;
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    json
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

/// Returns the number of characters of a string with its quotes, without white space and gaps.
fn quoted_size(text: &str) -> usize {
    let is_counted = |c: &char| !c.is_whitespace() && ![ANY, FIELD].contains(c);
    2 + text.chars().filter(is_counted).count()
}

/// Returns the size of a list or an object from the `sizes` of its elements, or 0 if these are all 0.
fn bracketed_size(sizes: impl Iterator<Item = usize>) -> usize {
    // Each element is followed by a comma or by the closing bracket.
    let after_opening: usize = sizes.filter(|size| *size > 0).map(|size| size + 1).sum();
    if after_opening == 0 { 0 } else { 1 + after_opening }
}

/// Returns a primitive value as a text in which all gaps are [`ANY`] or [`FIELD`].
fn text_with_gaps(value: &Type) -> Option<String> {
    let string = convert(value, &Type::STRING).ok()?;
    let is_other_gap = |character: char| is_gap(character) && character != FIELD;
    Some(string.text()?.replace(is_other_gap, ANY.encode_utf8(&mut [0])))
}
