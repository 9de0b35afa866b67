//! A policy as a tree of JSON with places and unknown parts, however it is written.

use crate::span::Span;
use crate::text::spelled;
use crate::types::{Marks, Type, convert, known_parts};
use foldhash::HashSet;
use serde_json::Value as Json;

/// The gap in a text for a part of which nothing is known.
pub(crate) const ANY: char = '\0';

/// The gap for one field of an ARN, such as the region. It has no `:`.
pub(crate) const FIELD: char = '\u{1}';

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

    /// Returns what is known of a value that is not written out at `place`.
    pub(super) fn of_type(of: &Type, place: Place) -> Self {
        let place = Place { is_secret: place.is_secret || of.marks().has(Marks::SECRET), ..place };
        let value = match (of.fields(), of.items()) {
            _ if of.is_null() => Value::Null,
            _ if !of.is_present() => Value::Unknown,
            (Some(fields), _) => {
                let entries = fields.iter().map(|field| Entry {
                    key: field.name.to_string(),
                    place,
                    value: Self::of_type(&field.of, place),
                });
                Value::Object(entries.collect())
            }
            (_, Some(items)) => {
                Value::List(items.iter().map(|item| Self::of_type(item, place)).collect())
            }
            _ => {
                let text = convert(of, &Type::STRING).ok();
                let parts = text
                    .as_ref()
                    .and_then(Type::text)
                    .map(|text| known_parts(text).collect::<Vec<_>>());
                parts.map_or(Value::Unknown, |parts| {
                    Value::Text(parts.join(ANY.encode_utf8(&mut [0])))
                })
            }
        };
        Self { place, value }
    }

    /// Parses a text with gaps, whose `source` is at `place`.
    pub(super) fn of_json(text: &str, source: &str, place: Place) -> Self {
        let mut json = String::with_capacity(text.len());
        let mut is_in_string = false;
        let mut is_escaped = false;
        for character in text.chars() {
            match character {
                ANY if is_in_string => json.push_str("\\u0000"),
                FIELD if is_in_string => json.push_str("\\u0001"),
                ANY | FIELD => json.push_str("\"\\u0000\""),
                _ => json.push(character),
            }
            is_in_string ^= character == '"' && !is_escaped;
            is_escaped = character == '\\' && !is_escaped;
        }
        let first_line = Span::new(0, source.find(['\r', '\n']).unwrap_or(source.len()));
        let whole = place.at(first_line.shifted(place.span.start));
        serde_json::from_str(&json)
            .map_or(Self::unknown(place), |json| Self::of_parsed(&json, source, whole))
    }

    /// `whole` is the first line of the `source`, which stands for the parts that cannot be found in it.
    fn of_parsed(json: &Json, source: &str, whole: Place) -> Self {
        let place_of = |text: &str| {
            let start = known_parts(text).next().unwrap_or_default();
            let quoted = ["\"", start, if start.len() == text.len() { "\"" } else { "" }].concat();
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
        let size = |text: &str| {
            2 + text.chars().filter(|c| !c.is_whitespace() && ![ANY, FIELD].contains(c)).count()
        };
        let joined = |sizes: &mut dyn Iterator<Item = usize>| {
            let total: usize = sizes.filter(|size| *size > 0).map(|size| size + 1).sum();
            total + usize::from(total > 0)
        };
        match &self.value {
            _ if self.place.is_generated => 0,
            Value::Unknown | Value::Null => 0,
            Value::Text(text) => size(text),
            // The provider writes a list of one element as that element.
            Value::List(items) if items.len() == 1 => items[0].least_size(),
            Value::List(items) => joined(&mut items.iter().map(Self::least_size)),
            Value::Object(entries) => {
                let entry = |entry: &Entry| {
                    Some(entry.value.least_size())
                        .filter(|size| *size > 0)
                        .map_or(0, |value| size(&entry.key) + 1 + value)
                };
                joined(&mut entries.iter().map(entry))
            }
        }
    }
}
