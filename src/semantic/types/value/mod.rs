//! The representation of types, which also holds the known parts of a value, and its constructors.
//!
//! A [`Type`] says what kind of value an expression has, and how much of that value is known:
//!
//! | Expression             | Shape                     | Known                         |
//! |------------------------|---------------------------|-------------------------------|
//! | `"web"`                | a string                  | everything: it is *constant*  |
//! | `["web", var.name]`    | a tuple                   | its outermost level           |
//! | `split(",", var.text)` | a collection of strings   | none of its elements          |
//! | `var.untyped`          | unknown                   | nothing                       |
//!
//! The *parts* of a value are its elements or attributes. Its [`Marks`] are flags such as "sensitive".

mod accessors;
pub(crate) mod alternatives;
pub(crate) mod constant;
mod display;
mod knowledge;
mod marking;
pub(crate) mod marks;
pub(crate) mod partial;
pub(crate) mod set_order;

use super::Marks;
use super::causes::CauseId;
use crate::semantic::eval::Number;
use crate::syntax::embedded_credentials::credentials_in;
use crate::text::compare_names;
use knowledge::Knowledge;
use smol_str::SmolStr;
use std::sync::Arc;
use unicode_normalization::{IsNormalized, UnicodeNormalization, is_nfc_quick};

/// Number of bytes of a string that add 1 to its [weight](Type::weight).
const BYTES_PER_PART: usize = 16;

/// Maximum nesting depth of an inferred type.
const MAX_DEPTH: u8 = 32;

/// Type of a value, with the parts of the value that are known. Clones share their parts.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Type {
    /// Number of parts, at all levels.
    weight: u32,
    /// Nesting depth, which is 0 for a primitive type.
    depth: u8,
    /// Whether it is or contains [`Self::TOO_LARGE`].
    is_too_large: bool,
    knowledge: Knowledge,
    /// Whether the type of any part is unknown.
    is_open: bool,
    /// Whether any part is only known not to be `null`, like an optional attribute with a default.
    has_guaranteed_part: bool,
    /// Marks of the value as a whole.
    marks: Marks,
    /// Marks of its parts, at all levels.
    inner_marks: Marks,
    /// Why the value is not known. It is only set if a user asks for the value.
    pub(super) cause: CauseId,
    /// This field is last, so that the derived `PartialEq` compares the cheap fields first.
    shape: TypeShape,
}

/// Kind of a collection. Unlike a tuple or an object, it has one type for all its elements.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum CollectionKind {
    List,
    Set,
    Map,
    /// A list, or a tuple of unknown length, such as the result of `[for …]`.
    Sequence,
    /// A map, or an object with unknown attributes, such as the result of `{ for … }`.
    Mapping,
}

impl CollectionKind {
    /// Checks whether the elements have names.
    pub(crate) const fn is_keyed(self) -> bool {
        matches!(self, Self::Map | Self::Mapping)
    }

    /// Checks whether this is certainly a list, a set or a map. Unlike a tuple or an object, such a
    /// collection has an element type even if it is empty.
    pub(crate) const fn is_exact(self) -> bool {
        matches!(self, Self::List | Self::Set | Self::Map)
    }
}

/// Elements of a [`CollectionKind`].
#[derive(PartialEq, Debug)]
pub(crate) struct CollectionElements {
    /// Type of each element.
    pub(crate) element_type: Type,
    /// The elements as a tuple or an object, if their number or their names are known.
    content: Option<Type>,
}

/// Attribute of an object, or element of a map.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct ObjectField {
    pub(crate) name: SmolStr,
    pub(crate) value: Type,
    /// In a type constraint, the value of an optional attribute that is not set.
    pub(crate) default: Option<Arc<Type>>,
}

impl ObjectField {
    pub(crate) fn new(name: impl Into<SmolStr>, value: Type) -> Self {
        Self { name: name.into(), value, default: None }
    }

    /// Returns a required attribute with the same name and another `value`.
    pub(crate) fn with_value(&self, value: Type) -> Self {
        Self::new(self.name.clone(), value)
    }
}

/// Structure of a type. A primitive type contains its value if that is known.
///
/// If the value is only known in part, a number contains its lower bound, and a string contains its text
/// with [gaps](partial): placeholders for the unknown parts, such as the end of `"logs-${var.name}"`.
#[derive(Clone, Debug)]
pub(crate) enum TypeShape {
    /// Any type.
    Unknown,
    Bool(Option<bool>),
    Number(Option<Arc<Number>>),
    String(Option<SmolStr>),
    Tuple(Arc<[Type]>),
    /// Attributes, sorted by name.
    Object(Arc<[ObjectField]>),
    Collection(CollectionKind, Arc<CollectionElements>),
}

impl PartialEq for TypeShape {
    /// Compares two shapes, and skips the parts that they share.
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Unknown, Self::Unknown) => true,
            (Self::Bool(a), Self::Bool(b)) => a == b,
            (Self::Number(a), Self::Number(b)) => a == b,
            (Self::String(a), Self::String(b)) => a == b,
            (Self::Tuple(a), Self::Tuple(b)) => Arc::ptr_eq(a, b) || a == b,
            (Self::Object(a), Self::Object(b)) => Arc::ptr_eq(a, b) || a == b,
            (Self::Collection(a_kind, a), Self::Collection(b_kind, b)) => {
                a_kind == b_kind && (Arc::ptr_eq(a, b) || a == b)
            }
            _ => false,
        }
    }
}

impl Type {
    pub(crate) const UNKNOWN: Self = Self::leaf(TypeShape::Unknown, Knowledge::None);
    pub(crate) const NULL: Self = Self::leaf(TypeShape::Unknown, Knowledge::Null);
    pub(crate) const BOOL: Self = Self::leaf(TypeShape::Bool(None), Knowledge::None);
    pub(crate) const NUMBER: Self = Self::leaf(TypeShape::Number(None), Knowledge::None);
    pub(crate) const STRING: Self = Self::leaf(TypeShape::String(None), Knowledge::None);

    /// Maximum [weight](Self::weight) of an inferred type.
    pub(super) const MAX_WEIGHT: usize = 300_000;

    /// The result of a function that does not build its value, since that would exceed the limits.
    pub(super) const TOO_LARGE: Self = {
        let mut unknown = Self::UNKNOWN;
        unknown.is_too_large = true;
        unknown
    };

    /// Returns a type with the size of a single part and without marks.
    const fn leaf(shape: TypeShape, knowledge: Knowledge) -> Self {
        let is_open = matches!(shape, TypeShape::Unknown);
        Self {
            shape,
            weight: 1,
            depth: 0,
            is_too_large: false,
            knowledge,
            is_open,
            has_guaranteed_part: false,
            marks: Marks::empty(),
            inner_marks: Marks::empty(),
            cause: CauseId::NONE,
        }
    }

    /// Returns a type whose size, marks and knowledge are computed from its `parts`.
    fn composite<'t>(shape: TypeShape, parts: impl Iterator<Item = &'t Self>) -> Self {
        let mut whole = Self::leaf(shape, Knowledge::Constant);
        for part in parts {
            whole.weight = whole.weight.saturating_add(part.weight);
            whole.depth = whole.depth.max(part.depth.saturating_add(1));
            whole.is_too_large |= part.is_too_large;
            whole.is_open |= part.is_open;
            whole.has_guaranteed_part |=
                part.has_guaranteed_part || part.knowledge == Knowledge::NotNull;
            whole.inner_marks |= part.all_marks();
            if !part.is_constant() {
                whole.knowledge = Knowledge::Partial;
            }
        }
        whole
    }

    pub(crate) const fn bool(value: bool) -> Self {
        Self::leaf(TypeShape::Bool(Some(value)), Knowledge::Constant)
    }

    pub(crate) fn number(value: Number) -> Self {
        Self::leaf(TypeShape::Number(Some(Arc::new(value))), Knowledge::Constant)
    }

    /// Returns a constant number, such as a length or an index.
    pub(crate) fn count(value: usize) -> Self {
        Self::number(Number::from(value as u64))
    }

    /// Returns a constant string, normalized to Unicode NFC. It's hidden if it has credentials, as a URL can.
    pub(crate) fn string(value: impl Into<SmolStr>) -> Self {
        let mut value: SmolStr = value.into();
        if !value.is_ascii() && may_not_be_normalized(&value) {
            value = value.nfc().collect::<String>().into();
        }

        // `{ for x in [var.a] : x => 1 }` can result in an object whose key is a placeholder for any text.
        // That key is not a constant when it is read back.
        let knowledge =
            if value == partial::UNKNOWN_TEXT { Knowledge::Partial } else { Knowledge::Constant };

        let weight = 1 + (value.len() / BYTES_PER_PART) as u32;
        let marks = Marks::HIDDEN.when(!credentials_in(&value).is_empty());
        Self { weight, marks, ..Self::leaf(TypeShape::String(Some(value)), knowledge) }
    }

    /// Returns a string that is known in part: `text` has [gaps](partial).
    pub(crate) fn partial(text: &str) -> Self {
        Self { knowledge: Knowledge::Partial, ..Self::string(text) }
    }

    /// Returns a number whose last digits may be different.
    pub(super) fn approximately(number: Number) -> Self {
        Self { knowledge: Knowledge::Approximate, ..Self::number(number) }
    }

    /// Returns a number that is not less than `lower_bound`.
    pub(super) fn at_least(lower_bound: usize) -> Self {
        Self { knowledge: Knowledge::Partial, ..Self::count(lower_bound) }
    }

    pub(crate) fn tuple(items: impl IntoIterator<Item = Self>) -> Self {
        let items: Arc<[Self]> = items.into_iter().collect();
        Self::composite(TypeShape::Tuple(Arc::clone(&items)), items.iter())
    }

    /// Returns an object. Of several attributes with the same name, the last one is kept. A string
    /// [named like a secret](Self::assigned_to) is hidden.
    pub(crate) fn object(fields: impl IntoIterator<Item = ObjectField>) -> Self {
        Self::object_of_list(fields.into_iter().collect())
    }

    /// The part of [`Self::object`] that does not depend on the type of the iterator.
    fn object_of_list(mut fields: Vec<ObjectField>) -> Self {
        let by_name = |a: &ObjectField, b: &ObjectField| compare_names(&a.name, &b.name);
        if !fields.is_sorted_by(|a, b| by_name(a, b).is_lt()) {
            // The sort is stable, and `dedup_by` keeps the first of equal names.
            fields.reverse();
            fields.sort_by(by_name);
            fields.dedup_by(|a, b| a.name == b.name);
        }
        Self::hide_named_secrets(&mut fields);
        Self::object_of_sorted(&fields.into())
    }

    /// Like [`Self::object`], for attributes that are sorted and have different names, as in another object.
    pub(super) fn object_of_sorted(fields: &Arc<[ObjectField]>) -> Self {
        Self::composite(
            TypeShape::Object(Arc::clone(fields)),
            fields.iter().map(|field| &field.value),
        )
    }

    /// Returns a collection whose elements are not known.
    pub(crate) fn collection(kind: CollectionKind, element_type: Self) -> Self {
        let elements = Arc::new(CollectionElements { element_type, content: None });
        let shape = TypeShape::Collection(kind, Arc::clone(&elements));
        let whole = Self::composite(shape, [&elements.element_type].into_iter());

        Self {
            knowledge: Knowledge::None,
            is_open: whole.is_open || !kind.is_exact(),
            marks: Marks::DEFERRED.when(!kind.is_exact()),
            // The collection can be empty, so it does not certainly contain a sensitive element.
            inner_marks: whole.inner_marks & Marks::LASTING,
            ..whole
        }
    }

    /// Returns a collection with the elements of the tuple or object `content`.
    pub(super) fn filled(kind: CollectionKind, element_type: Self, content: Self) -> Self {
        let Self { knowledge, has_guaranteed_part, marks, inner_marks, .. } = content;
        let weight = content.weight.saturating_add(element_type.weight);
        let depth = content.depth.max(element_type.depth.saturating_add(1));
        let is_too_large = content.is_too_large || element_type.is_too_large;
        let is_open = element_type.is_open;

        let elements = CollectionElements { element_type, content: Some(content) };
        let shape = TypeShape::Collection(kind, Arc::new(elements));
        Self {
            weight,
            depth,
            is_too_large,
            knowledge,
            is_open,
            has_guaranteed_part,
            marks,
            inner_marks,
            cause: CauseId::NONE,
            shape,
        }
    }

    /// Applies `change` to each known element or attribute. `change` must keep their types.
    pub(super) fn map_parts(&self, change: impl Fn(&Self) -> Self) -> Self {
        self.map_named_parts(|_, part| change(part))
    }

    /// Like [`Self::map_parts`], but `change` also gets the name of an attribute.
    fn map_named_parts(&self, change: impl Fn(Option<&str>, &Self) -> Self) -> Self {
        let shape = match &self.shape {
            TypeShape::Tuple(items) => {
                TypeShape::Tuple(items.iter().map(|item| change(None, item)).collect())
            }
            TypeShape::Object(fields) => TypeShape::Object(
                fields
                    .iter()
                    .map(|field| field.with_value(change(Some(&field.name), &field.value)))
                    .collect(),
            ),
            TypeShape::Collection(kind, elements) => {
                let content =
                    elements.content.as_ref().map(|content| content.map_named_parts(change));
                TypeShape::Collection(
                    *kind,
                    Arc::new(CollectionElements {
                        element_type: elements.element_type.clone(),
                        content,
                    }),
                )
            }
            other => other.clone(),
        };
        Self { shape, ..*self }
    }

    /// Returns the type, or the unknown type if it exceeds the limits of inference.
    pub(crate) fn bounded(self) -> Self {
        if self.exceeds_limits() { Self::UNKNOWN } else { self }
    }

    /// Checks whether the type is too large or too deeply nested to be inferred.
    pub(super) const fn exceeds_limits(&self) -> bool {
        self.is_too_large || self.weight() > Self::MAX_WEIGHT || self.depth > MAX_DEPTH
    }

    pub(crate) const fn shape(&self) -> &TypeShape {
        &self.shape
    }

    /// Returns the cost of visiting the type: 1 for itself and for each element or attribute at any level,
    /// and more for long strings.
    pub(super) const fn weight(&self) -> usize {
        self.weight as usize
    }
}

/// Checks whether NFC may change a text. Even a long text has few characters beyond ASCII, and only those
/// characters are looked up.
fn may_not_be_normalized(text: &str) -> bool {
    // Whole blocks of ASCII are skipped, which is faster than testing each byte.
    let blocks = text.as_bytes().chunks(128).filter(|block| !block.is_ascii());
    let beyond_ascii: Vec<u8> = blocks.flatten().copied().filter(|byte| !byte.is_ascii()).collect();
    is_nfc_quick(String::from_utf8_lossy(&beyond_ascii).chars()) != IsNormalized::Yes
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #![proptest_config(crate::properties::config())]

        #[test]
        fn strings_are_normalized(text in "(a{0,140}[eé\u{301}\u{323}\u{212b}\u{1100}\u{1161}]{1,3}){1,3}") {
            let expected: String = text.nfc().collect();
            let string = Type::string(text);
            prop_assert_eq!(string.as_str(), Some(&*expected));
        }
    }
}
