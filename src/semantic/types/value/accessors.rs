//! Read access to a [`Type`]: its kind, its known value, and its elements or attributes.
//!
//! Four questions sound alike. The first two are about the type, and the last two about the value:
//!
//! | Expression                   | `is_unknown` | `is_open` | `is_present` | `is_constant` |
//! |------------------------------|--------------|-----------|--------------|---------------|
//! | `var.untyped`                | yes          | yes       |              |               |
//! | `null`                       | yes          | yes       |              | yes           |
//! | `[var.untyped]`              |              | yes       | yes          |               |
//! | `var.name` of type `string`  |              |           |              |               |
//! | `"logs-${var.name}"`         |              |           | yes          |               |
//! | `"logs"`                     |              |           | yes          | yes           |

use super::marks::Marks;
use super::{CollectionKind, Knowledge, ObjectField, Type, TypeShape};
use crate::diagnostic::facts::InstanceKey;
use crate::semantic::eval::Number;
use crate::semantic::types::known_parts;
use crate::semantic::types::unify::common;
use crate::text::compare_names;

/// The characters that a number in a string can have: digits, signs, the point, exponents and `Inf`.
const NUMBER_CHARACTERS: &str = "0123456789+-.eEpPIinf";

impl Type {
    /// Checks whether the type is not known at all. This includes a literal `null`.
    pub(crate) const fn is_unknown(&self) -> bool {
        matches!(self.shape, TypeShape::Unknown)
    }

    /// Checks whether the type of any part is not known.
    pub(crate) const fn is_open(&self) -> bool {
        self.is_open
    }

    pub(crate) const fn is_primitive(&self) -> bool {
        matches!(self.shape, TypeShape::Bool(_) | TypeShape::Number(_) | TypeShape::String(_))
    }

    /// Checks whether the value is known to be `null`.
    pub(crate) const fn is_null(&self) -> bool {
        matches!(self.knowledge, Knowledge::Null)
    }

    /// Checks whether the outermost level of the value is known, and is not `null`.
    pub(crate) const fn is_present(&self) -> bool {
        matches!(self.knowledge, Knowledge::Partial | Knowledge::Constant)
    }

    /// Checks whether the value is known not to be `null`, even if nothing else is.
    pub(crate) const fn is_never_null(&self) -> bool {
        !matches!(self.knowledge, Knowledge::None | Knowledge::Null)
    }

    /// Checks whether the value is known to be a string with more than white space.
    pub(crate) fn is_never_empty(&self) -> bool {
        match self.text() {
            Some(text) => known_parts(text).any(|part| !part.trim().is_empty()),
            None => self.knowledge == Knowledge::NotEmpty,
        }
    }

    /// Checks whether the value is known to be a string that does not convert to a number.
    pub(in crate::semantic::types) fn is_word(&self) -> bool {
        match self.text() {
            Some(text) => {
                known_parts(text).flat_map(str::chars).any(|c| !NUMBER_CHARACTERS.contains(c))
            }
            None => self.knowledge == Knowledge::Word,
        }
    }

    /// Checks whether the whole value is known.
    pub(crate) const fn is_constant(&self) -> bool {
        matches!(self.knowledge, Knowledge::Null | Knowledge::Constant)
    }

    /// Checks whether this is an object or a map.
    pub(crate) fn is_keyed(&self) -> bool {
        matches!(self.shape, TypeShape::Object(_))
            || self.kind().is_some_and(CollectionKind::is_keyed)
    }

    /// Checks whether this is a tuple, a list or a set.
    pub(crate) fn is_sequence(&self) -> bool {
        matches!(self.shape, TypeShape::Tuple(_))
            || self.kind().is_some_and(|kind| !kind.is_keyed())
    }

    /// Checks whether this is a tuple or a list, whose elements have indexes.
    pub(crate) fn is_list_or_tuple(&self) -> bool {
        self.is_sequence() && self.kind() != Some(CollectionKind::Set)
    }

    /// Returns the kind of a collection, or `None` for any other type, including tuples and
    /// objects.
    pub(crate) const fn kind(&self) -> Option<CollectionKind> {
        if let TypeShape::Collection(kind, _) = self.shape { Some(kind) } else { None }
    }

    pub(crate) const fn as_bool(&self) -> Option<bool> {
        if let TypeShape::Bool(value) = self.shape { value } else { None }
    }

    /// Returns the value of a constant number.
    pub(crate) fn as_number(&self) -> Option<&Number> {
        if self.is_constant() { self.lower_bound() } else { None }
    }

    /// Returns a number that is exact enough to be rounded to an integer.
    pub(in crate::semantic::types) fn approximation(&self) -> Option<&Number> {
        // A partly known number only has a lower bound.
        if self.knowledge == Knowledge::Partial {
            return None;
        }
        self.lower_bound()
    }

    /// Returns the lower bound of a number, which for a constant is its value.
    pub(in crate::semantic::types) fn lower_bound(&self) -> Option<&Number> {
        if let TypeShape::Number(value) = &self.shape { value.as_deref() } else { None }
    }

    /// Returns the text of a constant string.
    pub(crate) fn as_str(&self) -> Option<&str> {
        if self.is_constant() { self.text() } else { None }
    }

    /// Returns the text of a constant string, or of a [partly known](Self::partial) string with its gaps.
    pub(crate) fn text(&self) -> Option<&str> {
        if let TypeShape::String(value) = &self.shape { value.as_deref() } else { None }
    }

    /// Returns the elements of a tuple, a list or a set, if their number is known.
    pub(crate) fn items(&self) -> Option<&[Self]> {
        match &self.shape {
            TypeShape::Tuple(items) => Some(items),
            TypeShape::Collection(_, elements) => elements.content.as_ref()?.items(),
            _ => None,
        }
    }

    /// Returns the attributes of an object or the elements of a map, if their names are known.
    pub(crate) fn fields(&self) -> Option<&[ObjectField]> {
        match &self.shape {
            TypeShape::Object(fields) => Some(fields),
            TypeShape::Collection(_, elements) => elements.content.as_ref()?.fields(),
            _ => None,
        }
    }

    /// Returns the attribute or map element with this name, if it is known to exist.
    pub(crate) fn field(&self, name: &str) -> Option<&Self> {
        let fields = self.fields()?;
        let index = fields.binary_search_by(|field| compare_names(&field.name, name)).ok()?;
        Some(&fields[index].value)
    }

    /// Returns the names of [`Self::fields`].
    pub(crate) fn names(&self) -> Vec<&str> {
        self.fields().unwrap_or_default().iter().map(|field| &*field.name).collect()
    }

    /// Returns the number of elements or attributes, if it is known.
    pub(crate) fn length(&self) -> Option<usize> {
        self.items().map(<[Self]>::len).or_else(|| self.fields().map(<[ObjectField]>::len))
    }

    /// Returns the known elements or attributes.
    pub(crate) fn parts(&self) -> impl Iterator<Item = &Self> + Clone {
        let fields = self.fields().unwrap_or_default().iter().map(|field| &field.value);
        self.items().unwrap_or_default().iter().chain(fields)
    }

    /// Like [`Self::parts`], with the key that a loop gives each of them.
    pub(crate) fn keyed_parts(&self) -> impl Iterator<Item = (Self, &Self)> {
        self.parts().enumerate().map(|(index, part)| {
            let key = match self.fields() {
                Some(fields) => Self::string(fields[index].name.clone()),
                None if self.kind() == Some(CollectionKind::Set) => part.clone(),
                None => Self::count(index),
            };
            (key, part)
        })
    }

    /// Returns how a baseline identifies the instance with this key, which is at a `position` among its siblings.
    pub(crate) fn as_key(&self, position: usize) -> InstanceKey {
        match self.as_str() {
            Some(name) if !self.marks().intersects(Marks::SECRET) => {
                InstanceKey::Named(name.into())
            }
            _ => InstanceKey::Unnamed(position),
        }
    }

    /// Returns the type of an arbitrary element or attribute.
    pub(crate) fn element(&self) -> Self {
        match &self.shape {
            TypeShape::Collection(kind, elements) => {
                elements.element_type.clone().marked(Marks::DEFERRED.when(!kind.is_exact()))
            }
            _ => common(self.parts()),
        }
    }

    /// Returns the type of the keys in an iteration over the value.
    pub(crate) fn key(&self) -> Self {
        if self.kind() == Some(CollectionKind::Set) {
            self.element()
        } else if self.is_keyed() {
            Self::STRING
        } else if self.is_sequence() {
            Self::NUMBER
        } else {
            Self::UNKNOWN
        }
    }
}
