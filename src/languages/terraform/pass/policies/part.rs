//! A policy document as a JSON tree with source spans. Parts of it may be unknown.
//!
//! A string can be known only in part. Its text then has a *gap* in place of each unknown part: the control
//! character [`ANY`], or [`FIELD`] for one field of an ARN. For example, `"arn:aws:s3:::${var.bucket}/*"`
//! becomes `arn:aws:s3:::`, then [`ANY`], then `/*`.

use super::FIELD;
use crate::diagnostic::facts::InstanceKey;
use crate::id::FileId;
use crate::languages::terraform::constructs::nested_blocks::NestedBlock;
use crate::semantic::types::{Marks, ObjectField, Type, convert, is_gap, known_parts};
use crate::span::Span;
use crate::text::spelled;
use foldhash::HashSet;
use foldhash::fast::FixedState;
use std::hash::BuildHasher;

/// The gap that stands for any text.
pub(crate) const ANY: char = crate::semantic::types::UNKNOWN_GAP;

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
    /// Tells apart the parts of a computed value, which share their span.
    part: u64,
    /// Whether the value must not appear in a message.
    pub(crate) is_secret: bool,
    /// Whether a `dynamic` block generates the value, so that it may not exist.
    pub(crate) is_generated: bool,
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
        Self { file, span, part: 0, is_secret: false, is_generated: false }
    }

    /// Returns the place of the element or entry at a `position`.
    pub(super) fn nested(self, position: usize) -> Self {
        Self { part: FixedState::default().hash_one((self.part, position)), ..self }
    }

    /// Returns how a baseline counts a mistake at this place.
    pub(crate) const fn instance_key(self) -> InstanceKey {
        InstanceKey::Unnamed(self.part as usize)
    }

    /// Returns this place with another span in the same file.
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
    pub(super) fn from_inferred(inferred: &Type, mut place: PolicyPlace) -> Self {
        place.is_secret |= inferred.marks().intersects(Marks::SECRET);

        let value = if inferred.is_null() {
            PolicyValue::Null
        } else if !inferred.is_present() {
            PolicyValue::Unknown
        } else if let Some(fields) = inferred.fields() {
            let to_entry = |(position, field): (usize, &ObjectField)| PolicyEntry {
                key: field.name.to_string(),
                place: place.nested(position),
                value: Self::from_inferred(&field.value, place.nested(position)),
            };
            PolicyValue::Object(fields.iter().enumerate().map(to_entry).collect())
        } else if let Some(items) = inferred.items() {
            let to_part = |(position, item)| Self::from_inferred(item, place.nested(position));
            PolicyValue::List(items.iter().enumerate().map(to_part).collect())
        } else if let Some(text) = text_with_gaps(inferred) {
            PolicyValue::Text(text)
        } else {
            PolicyValue::Unknown
        };
        Self { place, value }
    }

    /// Records that the part may not exist, if the `block` that it comes from is a `dynamic` block.
    pub(super) const fn mark_if_dynamic(mut self, block: &NestedBlock<'_>) -> Self {
        self.place.is_generated = block.is_dynamic;
        self
    }

    /// Removes the repeated texts of a list, as its conversion to a set does.
    pub(super) fn into_set(mut self) -> Self {
        if let PolicyValue::List(items) = &mut self.value {
            let mut seen_texts = HashSet::default();
            items.retain(|item| item.text().is_none_or(|text| seen_texts.insert(text.to_owned())));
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
}

/// Returns a primitive value as a text in which all gaps are [`ANY`] or [`FIELD`].
fn text_with_gaps(value: &Type) -> Option<String> {
    let string = convert(value, &Type::STRING).ok()?;
    let is_other_gap = |character: char| is_gap(character) && character != FIELD;
    Some(string.text()?.replace(is_other_gap, ANY.encode_utf8(&mut [0])))
}
