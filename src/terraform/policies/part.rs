//! A policy as a tree of JSON with places and unknown parts, however it is written.

use crate::span::Span;
use crate::terraform::identifiers::FIELD;
use crate::text::spelled;
use crate::types::{Field, Marks, Type, convert, known_parts};
use foldhash::HashSet;
use serde_json::Value as Json;

/// The gap in a text for a part of which nothing is known.
pub(crate) const ANY: char = '\0';

/// A value in a policy, with the place at which its mistakes are reported.
#[derive(Clone)]
pub(crate) struct Part {
    pub(crate) place: Place,
    pub(crate) value: Value,
}

#[derive(Clone, Copy)]
pub(crate) struct Place {
    pub(crate) file: usize,
    pub(crate) span: Span,
    /// Whether what is there must not appear in a message.
    pub(crate) is_secret: bool,
    /// Whether a `dynamic` block generates what is there, so that it may not exist.
    is_generated: bool,
}

#[derive(Clone)]
pub(crate) enum Value {
    /// In a list, it stands for any number of elements.
    Unknown,
    Null,
    /// A string with gaps, a number or a boolean.
    Text(String),
    List(Vec<Part>),
    Object(Vec<Entry>),
}

#[derive(Clone)]
pub(crate) struct Entry {
    pub(crate) key: String,
    pub(crate) place: Place,
    pub(crate) value: Part,
}

impl Place {
    pub(super) const fn new(file: usize, span: Span) -> Self {
        Self { file, span, is_secret: false, is_generated: false }
    }

    pub(super) const fn at(self, span: Span) -> Self {
        Self { span, ..self }
    }

    /// Returns a text that is written here in backticks, for a message.
    pub(crate) fn quote(self, text: &str) -> String {
        let parts: Vec<&str> = known_parts(text).collect();
        format!("`{}`", if self.is_secret { "…".to_owned() } else { spelled(&parts.join("…")) })
    }
}

impl Part {
    pub(super) const fn unknown(place: Place) -> Self {
        Self { place, value: Value::Unknown }
    }

    /// Returns what is known of a value. All its parts have the same `place`.
    pub(super) fn of_type(of: &Type, mut place: Place) -> Self {
        place.is_secret |= of.marks().has(Marks::SECRET);

        let value = if of.is_null() {
            Value::Null
        } else if !of.is_present() {
            Value::Unknown
        } else if let Some(fields) = of.fields() {
            let entry = |field: &Field| Entry {
                key: field.name.to_string(),
                place,
                value: Self::of_type(&field.of, place),
            };
            Value::Object(fields.iter().map(entry).collect())
        } else if let Some(items) = of.items() {
            Value::List(items.iter().map(|item| Self::of_type(item, place)).collect())
        } else {
            text_with_gaps(of).map_or(Value::Unknown, Value::Text)
        };
        Self { place, value }
    }

    /// Parses a text with gaps, whose `source` is at `place`.
    pub(super) fn of_json(text: &str, source: &str, place: Place) -> Self {
        // A gap becomes an escape in a string, and elsewhere a string of its own.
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
            is_in_string ^= character == '"' && !is_escaped;
            is_escaped = character == '\\' && !is_escaped;
        }

        let first_line = Span::new(0, source.find(['\r', '\n']).unwrap_or(source.len()));
        let whole = place.at(first_line.shifted(place.span.start));
        match serde_json::from_str(&json) {
            Ok(json) => Self::of_parsed(&json, source, whole),
            Err(_) => Self::unknown(place),
        }
    }

    /// Converts parsed JSON. A string gets its own place if `source` has it exactly once. Everything else
    /// gets `whole`, the first line of the source.
    fn of_parsed(json: &Json, source: &str, whole: Place) -> Self {
        let place_of = |text: &str| {
            let start = known_parts(text).next().unwrap_or_default();
            let closing = if start.len() == text.len() { "\"" } else { "" };
            let quoted = ["\"", start, closing].concat();

            let mut found = memchr::memmem::find_iter(source.as_bytes(), &quoted);
            let (Some(at), None) = (found.next(), found.next()) else { return whole };
            whole.at(Span::new(at, at + quoted.len()).shifted(whole.span.start))
        };

        let part = |json| Self::of_parsed(json, source, whole);
        let value = match json {
            Json::Null => Value::Null,
            Json::String(text) if text.chars().eq([ANY]) => Value::Unknown,
            Json::String(text) => {
                return Self { place: place_of(text), value: Value::Text(text.clone()) };
            }
            Json::Array(items) => Value::List(items.iter().map(part).collect()),
            Json::Object(entries) if entries.keys().any(|key| key.contains(ANY)) => Value::Unknown,
            Json::Object(entries) => {
                let entry = |(key, value): (&String, _)| Entry {
                    key: key.clone(),
                    place: place_of(key),
                    value: part(value),
                };
                Value::Object(entries.iter().map(entry).collect())
            }
            other => Value::Text(other.to_string()),
        };
        Self { place: whole, value }
    }

    pub(super) const fn generated_if(mut self, is_generated: bool) -> Self {
        self.place.is_generated = is_generated;
        self
    }

    /// Removes the repeated texts of a list, as its conversion to a set does.
    pub(super) fn into_set(mut self) -> Self {
        if let Value::List(items) = &mut self.value {
            let mut seen = HashSet::default();
            items.retain(|item| item.text().is_none_or(|text| seen.insert(text.to_owned())));
        }
        self
    }

    pub(crate) fn entries(&self) -> &[Entry] {
        if let Value::Object(entries) = &self.value { entries } else { &[] }
    }

    /// Returns the value of a key, unless it is `null`.
    pub(crate) fn get(&self, key: &str) -> Option<&Self> {
        let entry = self.entries().iter().find(|entry| entry.key == key)?;
        Some(&entry.value).filter(|part| !matches!(part.value, Value::Null))
    }

    /// Returns the elements of a list. Any other value stands for a list of itself.
    pub(crate) fn elements(&self) -> &[Self] {
        if let Value::List(items) = &self.value { items } else { std::slice::from_ref(self) }
    }

    /// Returns its text with gaps.
    pub(crate) fn text(&self) -> Option<&str> {
        if let Value::Text(text) = &self.value { Some(text) } else { None }
    }

    /// Returns its text if that has no gaps.
    pub(crate) fn constant(&self) -> Option<&str> {
        self.text().filter(|text| !text.contains([ANY, FIELD]))
    }

    /// Returns the number of characters of its JSON without white space. Unknown and generated parts
    /// count as empty.
    pub(crate) fn least_size(&self) -> usize {
        if self.place.is_generated {
            return 0;
        }

        match &self.value {
            Value::Unknown | Value::Null => 0,
            Value::Text(text) => quoted_size(text),
            // The provider writes a list of one element as that element.
            Value::List(items) if items.len() == 1 => items[0].least_size(),
            Value::List(items) => bracketed_size(items.iter().map(Self::least_size)),
            Value::Object(entries) => {
                bracketed_size(entries.iter().map(|entry| match entry.value.least_size() {
                    0 => 0,
                    value => quoted_size(&entry.key) + ":".len() + value,
                }))
            }
        }
    }
}

fn quoted_size(text: &str) -> usize {
    let is_counted = |c: &char| !c.is_whitespace() && ![ANY, FIELD].contains(c);
    2 + text.chars().filter(is_counted).count()
}

/// Returns the size of a list or an object from those of its elements. It is 0 if none has any.
fn bracketed_size(sizes: impl Iterator<Item = usize>) -> usize {
    // Each element is followed by a comma or by the closing bracket.
    let after_opening: usize = sizes.filter(|size| *size > 0).map(|size| size + 1).sum();
    if after_opening == 0 { 0 } else { 1 + after_opening }
}

/// Returns a primitive value as a text in which all gaps are [`ANY`] or [`FIELD`].
fn text_with_gaps(value: &Type) -> Option<String> {
    let string = convert(value, &Type::STRING).ok()?;

    // The gaps in between stand for directories, such as `path.module`.
    let is_directory = |character: char| ANY < character && character < FIELD;
    Some(string.text()?.replace(is_directory, ANY.encode_utf8(&mut [0])))
}
