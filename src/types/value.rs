//! Representation of types and of the known parts of values.

use super::Marks;
use crate::eval::Number;
use std::sync::Arc;

/// Maximum number of parts of an inferred type. Every 16 bytes of a string count as one part.
const MAX_WEIGHT: u32 = 5_000;
/// Maximum nesting depth of an inferred type.
const MAX_DEPTH: u8 = 32;

/// Kind of a value whose type does not say which elements it has.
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

    /// Checks whether the value has an element type even if it is empty.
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
    pub(crate) name: Arc<str>,
    pub(crate) of: Type,
    /// In a type constraint, the value of an optional attribute that is not set.
    pub(crate) default: Option<Arc<Type>>,
}

impl Field {
    pub(crate) fn new(name: impl Into<Arc<str>>, of: Type) -> Self {
        Self { name: name.into(), of, default: None }
    }

    /// Returns a required attribute with the same name and another type.
    pub(crate) fn with(&self, of: Type) -> Self {
        Self::new(Arc::clone(&self.name), of)
    }
}

/// Structure of a type. Primitive types contain their value if it is known. Of a value that is known in
/// part, a string has the text with its [gaps](super::partial), and a number the least value.
#[derive(Clone, Debug)]
pub(crate) enum Shape {
    /// Any type.
    Unknown,
    Bool(Option<bool>),
    Number(Option<Arc<Number>>),
    String(Option<Arc<str>>),
    Tuple(Arc<[Type]>),
    /// Attributes, sorted by name.
    Object(Arc<[Field]>),
    Collection(Collection, Arc<Elements>),
}

impl PartialEq for Shape {
    /// Does not look into the parts that both share.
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
    Null,
    /// It is not `null`, and its outermost level is known.
    Partial,
    Constant,
}

/// Type of a value, with the parts of the value that are known. Clones share their parts.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Type {
    weight: u32,
    depth: u8,
    knowledge: Knowledge,
    is_open: bool,
    marks: Marks,
    inner_marks: Marks,
    /// It is compared last, since that takes longest.
    shape: Shape,
}

impl Type {
    pub(crate) const UNKNOWN: Self = Self::leaf(Shape::Unknown, Knowledge::None);
    pub(crate) const NULL: Self = Self::leaf(Shape::Unknown, Knowledge::Null);
    pub(crate) const BOOL: Self = Self::leaf(Shape::Bool(None), Knowledge::None);
    pub(crate) const NUMBER: Self = Self::leaf(Shape::Number(None), Knowledge::None);
    pub(crate) const STRING: Self = Self::leaf(Shape::String(None), Knowledge::None);

    const fn leaf(shape: Shape, knowledge: Knowledge) -> Self {
        let is_open = matches!(shape, Shape::Unknown);
        let marks = Marks::NONE;
        Self { shape, weight: 1, depth: 0, knowledge, is_open, marks, inner_marks: marks }
    }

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

    pub(crate) fn count(value: usize) -> Self {
        Self::number(Number::from(value as u64))
    }

    pub(crate) fn string(value: impl Into<Arc<str>>) -> Self {
        let mut value: Arc<str> = value.into();
        if !value.is_ascii() {
            let normalized = unicode_normalization::UnicodeNormalization::nfc(&*value);
            value = normalized.collect::<String>().into();
        }
        let weight = 1 + (value.len() / 16) as u32;
        Self { weight, ..Self::leaf(Shape::String(Some(value)), Knowledge::Constant) }
    }

    /// Returns a string that is known in part: `text` has [gaps](super::partial).
    pub(crate) fn partial(text: &str) -> Self {
        Self { knowledge: Knowledge::Partial, ..Self::string(text) }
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
        let mut fields: Vec<Field> = fields.into_iter().collect();
        if !fields.is_sorted_by(|a, b| a.name < b.name) {
            fields.reverse();
            fields.sort_by(|a, b| a.name.cmp(&b.name));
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
            // It can be empty, and then contains nothing secret.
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
        Self { weight, depth, knowledge, is_open, marks, inner_marks, shape }
    }

    /// Returns the value with each of its known elements or attributes changed, but not their types.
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

    /// Returns the type of an unknown value with the same parts, which can also be `null`.
    pub(crate) fn or_null(self) -> Self {
        match self.shape {
            Shape::Tuple(_) | Shape::Object(_) => Self { knowledge: Knowledge::None, ..self },
            _ => self.erased(),
        }
    }

    /// Returns `null` of this type.
    pub(crate) fn null(&self) -> Self {
        Self { knowledge: Knowledge::Null, ..self.erased() }
    }

    /// Returns the type without anything that is known about the value.
    pub(crate) fn erased(&self) -> Self {
        let bare = match &self.shape {
            Shape::Unknown => Self::UNKNOWN,
            Shape::Bool(_) => Self::BOOL,
            Shape::Number(_) => Self::NUMBER,
            Shape::String(_) => Self::STRING,
            _ if self.knowledge == Knowledge::None && self.inner_marks == Marks::NONE => {
                self.clone()
            }
            Shape::Tuple(items) => Self::tuple(items.iter().map(Self::erased)),
            Shape::Object(fields) => Self::object(fields.iter().map(|f| f.with(f.of.erased()))),
            Shape::Collection(kind, elements) => Self::collection(*kind, elements.of.erased()),
        };
        Self { knowledge: Knowledge::None, marks: self.marks & Marks::LASTING, ..bare }
    }

    /// Returns what is left of the type if the parts of the value can be any others: whether it is a
    /// string, a list or an object, for example.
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
            Shape::Collection(kind, all) if self.depth > 1 => {
                Self::collection(*kind, all.of.without_defaults())
            }
            _ => self.clone(),
        }
    }

    /// Returns the type, or an unknown one if it exceeds the limits of inference.
    pub(crate) fn bounded(self) -> Self {
        if self.weight <= MAX_WEIGHT && self.depth <= MAX_DEPTH { self } else { Self::UNKNOWN }
    }

    pub(crate) fn marked(mut self, marks: Marks) -> Self {
        self.marks = self.marks | marks;
        self
    }

    /// Returns the value with [`Marks::HIDDEN`] on all its known parts.
    pub(crate) fn hidden(&self) -> Self {
        if !self.is_present() {
            return self.clone();
        }
        let inner_marks = self.inner_marks | Marks::HIDDEN.when(self.parts().next().is_some());
        Self { inner_marks, ..self.map_parts(Self::hidden) }.marked(Marks::HIDDEN)
    }

    /// Removes marks from the value, but not from its parts.
    pub(crate) fn unmarked(mut self, marks: Marks) -> Self {
        self.marks = self.marks.without(marks);
        self
    }

    /// Returns the marks of the value as a whole.
    pub(crate) const fn marks(&self) -> Marks {
        self.marks
    }

    /// Returns the marks of the value and of all its parts.
    pub(crate) fn all_marks(&self) -> Marks {
        self.marks | self.inner_marks
    }

    pub(crate) const fn shape(&self) -> &Shape {
        &self.shape
    }

    /// Returns the number of parts, which is the cost of visiting them.
    pub(super) const fn weight(&self) -> usize {
        self.weight as usize
    }

    /// Checks whether the type is not known at all. This includes a literal `null`.
    pub(crate) const fn is_unknown(&self) -> bool {
        matches!(self.shape, Shape::Unknown)
    }

    /// Checks whether the type of any part is not known.
    pub(crate) const fn is_open(&self) -> bool {
        self.is_open
    }

    pub(crate) const fn is_primitive(&self) -> bool {
        matches!(self.shape, Shape::Bool(_) | Shape::Number(_) | Shape::String(_))
    }

    /// Checks whether the value is known to be `null`.
    pub(crate) const fn is_null(&self) -> bool {
        matches!(self.knowledge, Knowledge::Null)
    }

    /// Checks whether the outermost level of the value is known, and is not `null`.
    pub(crate) const fn is_present(&self) -> bool {
        matches!(self.knowledge, Knowledge::Partial | Knowledge::Constant)
    }

    /// Checks whether the whole value is known.
    pub(crate) const fn is_constant(&self) -> bool {
        matches!(self.knowledge, Knowledge::Null | Knowledge::Constant)
    }

    /// Checks whether this is an object or a map.
    pub(crate) fn is_keyed(&self) -> bool {
        matches!(self.shape, Shape::Object(_)) || self.kind().is_some_and(Collection::is_keyed)
    }

    /// Checks whether this is a tuple, a list or a set.
    pub(crate) fn is_sequence(&self) -> bool {
        matches!(self.shape, Shape::Tuple(_)) || self.kind().is_some_and(|kind| !kind.is_keyed())
    }

    pub(crate) const fn kind(&self) -> Option<Collection> {
        if let Shape::Collection(kind, _) = self.shape { Some(kind) } else { None }
    }

    pub(crate) const fn as_bool(&self) -> Option<bool> {
        if let Shape::Bool(value) = self.shape { value } else { None }
    }

    pub(crate) fn as_number(&self) -> Option<&Number> {
        self.least().filter(|_| self.is_constant())
    }

    /// Returns the least value that a number can have.
    pub(super) fn least(&self) -> Option<&Number> {
        if let Shape::Number(value) = &self.shape { value.as_deref() } else { None }
    }

    pub(crate) fn as_str(&self) -> Option<&str> {
        self.text().filter(|_| self.is_constant())
    }

    /// Returns the text of a constant string, or that of a [`Self::partial`] one with its gaps.
    pub(crate) fn text(&self) -> Option<&str> {
        if let Shape::String(value) = &self.shape { value.as_deref() } else { None }
    }

    /// Returns the elements of a tuple, a list or a set, if their number is known.
    pub(crate) fn items(&self) -> Option<&[Self]> {
        match &self.shape {
            Shape::Tuple(items) => Some(items),
            Shape::Collection(_, elements) => elements.content.as_ref()?.items(),
            _ => None,
        }
    }

    /// Returns the attributes of an object or the elements of a map, if their names are known.
    pub(crate) fn fields(&self) -> Option<&[Field]> {
        match &self.shape {
            Shape::Object(fields) => Some(fields),
            Shape::Collection(_, elements) => elements.content.as_ref()?.fields(),
            _ => None,
        }
    }

    pub(crate) fn field(&self, name: &str) -> Option<&Self> {
        let fields = self.fields()?;
        let at = fields.binary_search_by(|field| (*field.name).cmp(name)).ok()?;
        Some(&fields[at].of)
    }

    /// Returns the names of [`Self::fields`].
    pub(crate) fn names(&self) -> Vec<&str> {
        self.fields().unwrap_or_default().iter().map(|field| &*field.name).collect()
    }

    /// Returns the number of elements or attributes, if it is known.
    pub(crate) fn length(&self) -> Option<usize> {
        self.items().map(<[Self]>::len).or_else(|| self.fields().map(<[Field]>::len))
    }

    /// Returns the known elements or attributes.
    pub(crate) fn parts(&self) -> impl Iterator<Item = &Self> + Clone {
        let fields = self.fields().unwrap_or_default().iter().map(|field| &field.of);
        self.items().unwrap_or_default().iter().chain(fields)
    }

    /// Returns the type of an arbitrary element or attribute.
    pub(crate) fn element(&self) -> Self {
        match &self.shape {
            Shape::Collection(kind, elements) => {
                elements.of.clone().marked(Marks::DEFERRED.when(!kind.is_exact()))
            }
            _ => super::unify::common(self.parts()),
        }
    }

    /// Returns the type of the keys in an iteration over the value.
    pub(crate) fn key(&self) -> Self {
        match self.kind() {
            Some(Collection::Set) => self.element(),
            _ if self.is_keyed() => Self::STRING,
            _ if self.is_sequence() => Self::NUMBER,
            _ => Self::UNKNOWN,
        }
    }
}
