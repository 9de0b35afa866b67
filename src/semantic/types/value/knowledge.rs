//! How much of a value is known, and the methods that add or remove such knowledge.

use super::{CollectionKind, ObjectField, Type, TypeShape};
use crate::semantic::types::Marks;
use crate::semantic::types::causes::CauseId;

/// How much of a value is known besides its type.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Knowledge {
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

impl Type {
    /// Returns the type of a value that can also be `null`. A tuple or an object keeps what is
    /// known of its parts; any other type is [erased](Self::erased).
    pub(crate) fn or_null(self) -> Self {
        match self.shape {
            TypeShape::Tuple(_) | TypeShape::Object(_) => {
                Self { knowledge: Knowledge::None, ..self }
            }
            _ => self.erased(),
        }
    }

    /// Records that the value is not `null`, unless more is already known about it.
    pub(crate) fn not_null(mut self) -> Self {
        if self.knowledge == Knowledge::None {
            self.knowledge = Knowledge::NotNull;
        }
        self
    }

    /// Checks whether any part is only known not to be `null`.
    pub(in crate::semantic::types) const fn has_guaranteed_part(&self) -> bool {
        self.has_guaranteed_part
    }

    /// Like [`Self::not_null`], for a value that is not an empty string either.
    pub(crate) fn not_empty(mut self) -> Self {
        if matches!(self.knowledge, Knowledge::None | Knowledge::NotNull) {
            self.knowledge = Knowledge::NotEmpty;
        }
        self
    }

    /// Returns an unknown string that does not convert to a number.
    pub(in crate::semantic::types) const fn word() -> Self {
        Self::leaf(TypeShape::String(None), Knowledge::Word)
    }

    /// Marks the value as not `null`, or as not empty, if all of `sources` are. The caller knows that the
    /// value is one of the `sources`, such as the branches of a conditional.
    pub(in crate::semantic::types) fn with_guarantee_of(self, sources: &[&Self]) -> Self {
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
            TypeShape::Unknown => Self::UNKNOWN,
            TypeShape::Bool(_) => Self::BOOL,
            TypeShape::Number(_) => Self::NUMBER,
            TypeShape::String(_) => Self::STRING,
            // Nothing has to be removed, so the parts can be shared.
            _ if self.knowledge == Knowledge::None
                && !self.has_guaranteed_part
                && self.inner_marks == Marks::empty() =>
            {
                self.clone()
            }
            TypeShape::Tuple(items) => Self::tuple(items.iter().map(Self::erased)),
            TypeShape::Object(fields) => Self::object_of_sorted(
                &fields.iter().map(|field| field.with_value(field.value.erased())).collect(),
            ),
            TypeShape::Collection(kind, elements) => {
                Self::collection(*kind, elements.element_type.erased())
            }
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
        if self.is_primitive() {
            self.erased()
        } else if self.is_keyed() {
            Self::collection(CollectionKind::Mapping, Self::UNKNOWN)
        } else if self.is_sequence() {
            Self::collection(CollectionKind::Sequence, Self::UNKNOWN)
        } else {
            Self::UNKNOWN
        }
    }

    /// Returns the type of the values that a type constraint accepts, after their conversion.
    pub(crate) fn without_defaults(&self) -> Self {
        match &self.shape {
            TypeShape::Tuple(items) => {
                Self::tuple(items.iter().map(Self::without_defaults)).or_null()
            }
            TypeShape::Object(fields) => {
                let to_required = |field: &ObjectField| {
                    // The default also replaces an explicit `null`.
                    let value = field.value.without_defaults();
                    let has_default =
                        field.default.as_ref().is_some_and(|it| it.as_bool().is_some());
                    field.with_value(if has_default { value.not_null() } else { value })
                };
                Self::object_of_sorted(&fields.iter().map(to_required).collect()).or_null()
            }
            // Primitive elements have no attributes with defaults.
            TypeShape::Collection(kind, elements) if self.depth > 1 => {
                Self::collection(*kind, elements.element_type.without_defaults())
            }
            _ => self.clone(),
        }
    }
}
