//! The representation of types, which also holds the known parts of a value, and its constructors.

mod accessors;
mod marking;

use super::Marks;
use super::causes::CauseId;
use crate::eval::Number;
use crate::sort;
use crate::text::compare_names;
use smol_str::SmolStr;
use std::sync::Arc;
use unicode_normalization::{IsNormalized, UnicodeNormalization, is_nfc_quick};

/// Number of bytes of a string that add 1 to its [weight](Type::weight).
const BYTES_PER_PART: usize = 16;
/// Maximum nesting depth of an inferred type.
const MAX_DEPTH: u8 = 32;

/// Kind of a collection. Unlike a tuple or an object, it has one type for all its elements.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Collection {
    List,
    Set,
    Map,
    /// A list, or a tuple of unknown length, such as the result of `[for …]`.
    Sequence,
    /// A map, or an object with unknown attributes, such as the result of `{ for … }`.
    Mapping,
}

impl Collection {
    /// Checks whether the elements have names.
    pub(crate) const fn is_keyed(self) -> bool {
        matches!(self, Self::Map | Self::Mapping)
    }

    /// Returns whether this is certainly a list, a set or a map. Unlike a tuple or an object, these
    /// have an element type even if they are empty.
    pub(crate) const fn is_exact(self) -> bool {
        matches!(self, Self::List | Self::Set | Self::Map)
    }
}

/// Elements of a [`Collection`].
#[derive(PartialEq, Debug)]
pub(crate) struct Elements {
    /// Type of each element.
    pub(crate) of: Type,
    /// The elements as a tuple or an object, if their number or their names are known.
    content: Option<Type>,
}

/// Attribute of an object, or element of a map.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Field {
    pub(crate) name: SmolStr,
    pub(crate) of: Type,
    /// In a type constraint, the value of an optional attribute that is not set.
    pub(crate) default: Option<Arc<Type>>,
}

impl Field {
    pub(crate) fn new(name: impl Into<SmolStr>, of: Type) -> Self {
        Self { name: name.into(), of, default: None }
    }

    /// Returns a required attribute with the same name and the type `of`.
    pub(crate) fn with(&self, of: Type) -> Self {
        Self::new(self.name.clone(), of)
    }
}

/// Structure of a type. A primitive type contains its value if that is known.
///
/// If the value is only known in part, a number contains its lower bound, and a string contains its text
/// with [gaps](super::partial): placeholders for the unknown parts, such as the end of `"logs-${var.name}"`.
#[derive(Clone, Debug)]
pub(crate) enum Shape {
    /// Any type.
    Unknown,
    Bool(Option<bool>),
    Number(Option<Arc<Number>>),
    String(Option<SmolStr>),
    Tuple(Arc<[Type]>),
    /// Attributes, sorted by name.
    Object(Arc<[Field]>),
    Collection(Collection, Arc<Elements>),
}

impl PartialEq for Shape {
    /// Compares two shapes, and skips the parts that they share.
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Unknown, Self::Unknown) => true,
            (Self::Bool(a), Self::Bool(b)) => a == b,
            (Self::Number(a), Self::Number(b)) => a == b,
            (Self::String(a), Self::String(b)) => a == b,
            (Self::Tuple(a), Self::Tuple(b)) => Arc::ptr_eq(a, b) || a == b,
            (Self::Object(a), Self::Object(b)) => Arc::ptr_eq(a, b) || a == b,
            (Self::Collection(x, a), Self::Collection(y, b)) => {
                x == y && (Arc::ptr_eq(a, b) || a == b)
            }
            _ => false,
        }
    }
}

/// How much of a value is known besides its type.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Knowledge {
    /// Nothing: it can be `null`.
    None,
    /// Only that it is not `null`, like the result of `merge`.
    NotNull,
    /// Only that it is neither `null` nor an empty string, like the result of `jsonencode`.
    NotEmpty,
    /// Only that it is a string that does not convert to a number, like any one of `["east", "west"]`.
    Word,
    /// It is a number between two integers, of which only the last digits are not known.
    Approximate,
    /// It is `null`.
    Null,
    /// It is not `null`, and its outermost level is known, as in `[var.name]` or `"logs-${var.name}"`.
    Partial,
    /// It is not `null`, and all its parts are known.
    Constant,
}

/// Type of a value, with the parts of the value that are known. Clones share their parts.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Type {
    /// Number of parts, at all levels.
    weight: u32,
    /// Nesting depth, which is 0 for a primitive type.
    depth: u8,
    knowledge: Knowledge,
    /// Whether the type of any part is unknown.
    is_open: bool,
    /// Marks of the value as a whole.
    marks: Marks,
    /// Marks of its parts, at all levels.
    inner_marks: Marks,
    pub(super) cause: CauseId,
    /// This field is last, so that the derived `PartialEq` compares the cheap fields first.
    shape: Shape,
}

/// Checks whether NFC may change a text. Even a long one has few characters beyond ASCII, and only these are looked up.
fn may_not_be_normalized(text: &str) -> bool {
    let blocks = text.as_bytes().chunks(128).filter(|block| !block.is_ascii());
    let beyond_ascii: Vec<u8> = blocks.flatten().copied().filter(|byte| !byte.is_ascii()).collect();
    is_nfc_quick(String::from_utf8_lossy(&beyond_ascii).chars()) != IsNormalized::Yes
}

impl Type {
    pub(crate) const UNKNOWN: Self = Self::leaf(Shape::Unknown, Knowledge::None);
    pub(crate) const NULL: Self = Self::leaf(Shape::Unknown, Knowledge::Null);
    pub(crate) const BOOL: Self = Self::leaf(Shape::Bool(None), Knowledge::None);
    pub(crate) const NUMBER: Self = Self::leaf(Shape::Number(None), Knowledge::None);
    pub(crate) const STRING: Self = Self::leaf(Shape::String(None), Knowledge::None);

    /// Maximum [weight](Self::weight) of an inferred type.
    pub(super) const MAX_WEIGHT: usize = 300_000;

    /// The result of a function that does not build its value, since that would exceed the limits.
    pub(super) const TOO_LARGE: Self = {
        let mut unknown = Self::UNKNOWN;
        unknown.depth = u8::MAX;
        unknown
    };

    /// Returns a type with the size of a single part and without marks.
    const fn leaf(shape: Shape, knowledge: Knowledge) -> Self {
        let is_open = matches!(shape, Shape::Unknown);
        let marks = Marks::NONE;
        Self {
            shape,
            weight: 1,
            depth: 0,
            knowledge,
            is_open,
            marks,
            inner_marks: marks,
            cause: CauseId::NONE,
        }
    }

    /// Returns a type whose size, marks and knowledge are computed from its `parts`.
    fn composite<'t>(shape: Shape, parts: impl Iterator<Item = &'t Self>) -> Self {
        let mut whole = Self::leaf(shape, Knowledge::Constant);
        for part in parts {
            whole.weight = whole.weight.saturating_add(part.weight);
            whole.depth = whole.depth.max(part.depth.saturating_add(1));
            whole.is_open |= part.is_open;
            whole.inner_marks = whole.inner_marks | part.all_marks();
            if !part.is_constant() {
                whole.knowledge = Knowledge::Partial;
            }
        }
        whole
    }

    pub(crate) const fn bool(value: bool) -> Self {
        Self::leaf(Shape::Bool(Some(value)), Knowledge::Constant)
    }

    pub(crate) fn number(value: Number) -> Self {
        Self::leaf(Shape::Number(Some(Arc::new(value))), Knowledge::Constant)
    }

    /// Returns a constant number, such as a length or an index.
    pub(crate) fn count(value: usize) -> Self {
        Self::number(Number::from(value as u64))
    }

    /// Returns a constant string, normalized to Unicode NFC.
    pub(crate) fn string(value: impl Into<SmolStr>) -> Self {
        let mut value: SmolStr = value.into();
        if !value.is_ascii() && may_not_be_normalized(&value) {
            value = value.nfc().collect::<String>().into();
        }

        let weight = 1 + (value.len() / BYTES_PER_PART) as u32;
        // The key of the element of a witness is a gap.
        let knowledge = if value == super::partial::UNKNOWN_TEXT {
            Knowledge::Partial
        } else {
            Knowledge::Constant
        };
        Self { weight, ..Self::leaf(Shape::String(Some(value)), knowledge) }
    }

    /// Returns a string that is known in part: `text` has [gaps](super::partial).
    pub(crate) fn partial(text: &str) -> Self {
        Self { knowledge: Knowledge::Partial, ..Self::string(text) }
    }

    /// Returns a number whose last digits may be different.
    pub(super) fn about(number: Number) -> Self {
        Self { knowledge: Knowledge::Approximate, ..Self::number(number) }
    }

    /// Returns a number that is not less than `least`.
    pub(super) fn at_least(least: usize) -> Self {
        Self { knowledge: Knowledge::Partial, ..Self::count(least) }
    }

    pub(crate) fn tuple(items: impl IntoIterator<Item = Self>) -> Self {
        let items: Arc<[Self]> = items.into_iter().collect();
        Self::composite(Shape::Tuple(Arc::clone(&items)), items.iter())
    }

    /// Returns an object. Of several attributes with the same name, the last one is kept.
    pub(crate) fn object(fields: impl IntoIterator<Item = Field>) -> Self {
        Self::object_of_list(fields.into_iter().collect())
    }

    fn object_of_list(mut fields: Vec<Field>) -> Self {
        let by_name = |a: &Field, b: &Field| compare_names(&a.name, &b.name);
        if !fields.is_sorted_by(|a, b| by_name(a, b).is_lt()) {
            // The sort is stable, and `dedup_by` keeps the first of equal names.
            fields.reverse();
            sort::by(&mut fields, by_name);
            fields.dedup_by(|a, b| a.name == b.name);
        }

        let fields: Arc<[Field]> = fields.into();
        Self::composite(Shape::Object(Arc::clone(&fields)), fields.iter().map(|field| &field.of))
    }

    /// Returns a collection whose elements are not known.
    pub(crate) fn collection(kind: Collection, of: Self) -> Self {
        let elements = Arc::new(Elements { of, content: None });
        let shape = Shape::Collection(kind, Arc::clone(&elements));
        let whole = Self::composite(shape, [&elements.of].into_iter());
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
    pub(super) fn filled(kind: Collection, of: Self, content: Self) -> Self {
        let Self { knowledge, marks, inner_marks, .. } = content;
        let weight = content.weight.saturating_add(of.weight);
        let is_open = of.is_open;
        let depth = content.depth.max(of.depth.saturating_add(1));
        let shape = Shape::Collection(kind, Arc::new(Elements { of, content: Some(content) }));
        Self { weight, depth, knowledge, is_open, marks, inner_marks, cause: CauseId::NONE, shape }
    }

    /// Applies `change` to each known element or attribute. `change` must keep their types.
    pub(super) fn map_parts(&self, change: impl Fn(&Self) -> Self) -> Self {
        let shape = match &self.shape {
            Shape::Tuple(items) => Shape::Tuple(items.iter().map(change).collect()),
            Shape::Object(fields) => {
                Shape::Object(fields.iter().map(|field| field.with(change(&field.of))).collect())
            }
            Shape::Collection(kind, elements) => {
                let content = elements.content.as_ref().map(|content| content.map_parts(change));
                Shape::Collection(*kind, Arc::new(Elements { of: elements.of.clone(), content }))
            }
            other => other.clone(),
        };
        Self { shape, ..*self }
    }

    /// Returns the type of a value that can also be `null`. A tuple or an object keeps what is
    /// known of its parts; any other type is [erased](Self::erased).
    pub(crate) fn or_null(self) -> Self {
        match self.shape {
            Shape::Tuple(_) | Shape::Object(_) => Self { knowledge: Knowledge::None, ..self },
            _ => self.erased(),
        }
    }

    /// Returns the value with the fact that it is not `null`, unless more is known of it.
    pub(crate) fn not_null(mut self) -> Self {
        if self.knowledge == Knowledge::None {
            self.knowledge = Knowledge::NotNull;
        }
        self
    }

    /// Like [`Self::not_null`], for a value that is not an empty string either.
    pub(crate) fn not_empty(mut self) -> Self {
        if matches!(self.knowledge, Knowledge::None | Knowledge::NotNull) {
            self.knowledge = Knowledge::NotEmpty;
        }
        self
    }

    /// Returns an unknown string that does not convert to a number.
    pub(super) const fn word() -> Self {
        Self::leaf(Shape::String(None), Knowledge::Word)
    }

    /// Marks the value as not `null`, or as not empty, if all of `sources` are. The caller knows that the
    /// value is one of the `sources`, such as the branches of a conditional.
    pub(super) fn with_guarantee_of(self, sources: &[&Self]) -> Self {
        if sources.iter().all(|source| source.is_never_empty()) {
            self.not_empty()
        } else if sources.iter().all(|source| source.is_never_null()) {
            self.not_null()
        } else {
            self
        }
    }

    /// Returns `null` of this type.
    pub(crate) fn null(&self) -> Self {
        Self { knowledge: Knowledge::Null, ..self.erased() }
    }

    /// Returns the type without its value: `tuple([string])` for `["a"]`.
    pub(crate) fn erased(&self) -> Self {
        let bare = match &self.shape {
            Shape::Unknown => Self::UNKNOWN,
            Shape::Bool(_) => Self::BOOL,
            Shape::Number(_) => Self::NUMBER,
            Shape::String(_) => Self::STRING,
            // Nothing has to be removed, so the parts can be shared.
            _ if self.knowledge == Knowledge::None && self.inner_marks == Marks::NONE => {
                self.clone()
            }
            Shape::Tuple(items) => Self::tuple(items.iter().map(Self::erased)),
            Shape::Object(fields) => Self::object(fields.iter().map(|f| f.with(f.of.erased()))),
            Shape::Collection(kind, elements) => Self::collection(*kind, elements.of.erased()),
        };

        Self {
            knowledge: Knowledge::None,
            marks: self.marks & Marks::LASTING,
            cause: CauseId::NONE,
            ..bare
        }
    }

    /// Returns only the outermost kind of the type: a primitive type, or a sequence or a mapping
    /// with unknown elements.
    pub(crate) fn outline(&self) -> Self {
        match self {
            _ if self.is_primitive() => self.erased(),
            _ if self.is_keyed() => Self::collection(Collection::Mapping, Self::UNKNOWN),
            _ if self.is_sequence() => Self::collection(Collection::Sequence, Self::UNKNOWN),
            _ => Self::UNKNOWN,
        }
    }

    /// Returns the type of the values that a type constraint accepts, after their conversion.
    pub(crate) fn without_defaults(&self) -> Self {
        match &self.shape {
            Shape::Tuple(items) => Self::tuple(items.iter().map(Self::without_defaults)).or_null(),
            Shape::Object(fields) => {
                Self::object(fields.iter().map(|field| field.with(field.of.without_defaults())))
                    .or_null()
            }
            // Primitive elements have no attributes with defaults.
            Shape::Collection(kind, elements) if self.depth > 1 => {
                Self::collection(*kind, elements.of.without_defaults())
            }
            _ => self.clone(),
        }
    }

    /// Returns the type, or an unknown one if it exceeds the limits of inference.
    pub(crate) fn bounded(self) -> Self {
        if self.exceeds_limits() { Self::UNKNOWN } else { self }
    }

    pub(super) const fn exceeds_limits(&self) -> bool {
        self.weight() > Self::MAX_WEIGHT || self.depth > MAX_DEPTH
    }

    pub(crate) const fn shape(&self) -> &Shape {
        &self.shape
    }

    /// Returns the cost of visiting the type: 1 for itself and for each element or attribute at any level,
    /// and more for long strings.
    pub(super) const fn weight(&self) -> usize {
        self.weight as usize
    }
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
