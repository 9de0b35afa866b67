//! Conversion of values to type constraints, by the rules of HCL.

use super::marks::Marks;
use super::partial::may_equal;
use super::set_order::set_elements;
use super::unify::{is_same, unify};
use super::value::{Collection, Field, Shape, Type};
use crate::text::counted;
use smol_str::SmolStr;
use std::fmt::Write as _;

/// Maximum number of mismatches reported for one value.
const MAX_MISMATCHES: usize = 20;

/// Step from a value to one of its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Key {
    Index(usize),
    Name(SmolStr),
    /// Each element.
    All,
}

impl Key {
    /// Returns a path as it is written in an expression, such as `[0].port`.
    pub(crate) fn written(path: &[Self]) -> String {
        let mut out = String::new();
        let is_plain = |c: char| c.is_alphanumeric() || c == '_' || c == '-';

        for key in path {
            // Writing to a string cannot fail.
            let _ = match key {
                Self::Index(at) => write!(out, "[{at}]"),
                Self::Name(name) if name.chars().all(is_plain) => write!(out, ".{name}"),
                Self::Name(name) => write!(out, "[{name:?}]"),
                Self::All => write!(out, "[*]"),
            };
        }
        out
    }
}

/// Part of a value that cannot be converted.
#[derive(Clone, Debug)]
pub(crate) struct Mismatch {
    pub(crate) path: Vec<Key>,
    /// Description such as "expected a number, found a list".
    pub(crate) reason: String,
    /// Name of the required attribute that the part does not have.
    pub(crate) missing: Option<SmolStr>,
    /// Whether the conversion fails for all inputs, and the tool knows that without them.
    pub(crate) is_certain: bool,
}

/// Converts `value` to `target`, or returns at least one mismatch.
pub(crate) fn convert(value: &Type, target: &Type) -> Result<Type, Vec<Mismatch>> {
    let mut conversion = Conversion { mismatches: Vec::new(), marks: Marks::NONE };
    let converted = conversion.convert_value(value, target);
    if conversion.mismatches.is_empty() { Ok(converted) } else { Err(conversion.mismatches) }
}

/// State of the conversion of one value.
struct Conversion {
    mismatches: Vec<Mismatch>,
    /// Marks of the current part and of the values around it.
    marks: Marks,
}

impl Conversion {
    /// Records a mismatch of the current part, and returns the unknown type as its result.
    fn fail(&mut self, reason: String, missing: Option<SmolStr>) -> Type {
        if self.mismatches.len() < MAX_MISMATCHES {
            let is_certain = !self.marks.has(Marks::DEFERRED);
            self.mismatches.push(Mismatch { path: Vec::new(), reason, missing, is_certain });
        }
        Type::UNKNOWN
    }

    /// Records a mismatch that names only the two types, and not the value.
    fn fail_with_types(&mut self, value: &Type, target: &Type) -> Type {
        self.fail(format!("expected {}, found {}", target.noun(), value.noun()), None)
    }

    /// Converts an element or attribute, and puts its `key` in front of the paths of its
    /// mismatches.
    fn convert_part(&mut self, key: impl Fn() -> Key, value: &Type, target: &Type) -> Type {
        let before = self.mismatches.len();
        let converted = self.convert_value(value, target);
        for mismatch in &mut self.mismatches[before..] {
            mismatch.path.insert(0, key());
        }
        converted
    }

    /// Converts `value` to `target`, and records the mismatches. The result keeps the marks of `value`.
    fn convert_value(&mut self, value: &Type, target: &Type) -> Type {
        if target.is_unknown() || (target.is_primitive() && is_same(value, target)) {
            return value.clone();
        }

        let outer = self.marks;
        self.marks = outer | value.marks();
        let converted = match target.shape() {
            _ if value.is_unknown() => target.erased(),
            _ if value.is_primitive() && target.is_primitive() => {
                self.convert_primitive(value, target)
            }
            Shape::Collection(kind, elements)
                if !value.is_primitive() && kind.is_keyed() == value.is_keyed() =>
            {
                self.convert_collection(value, *kind, &elements.of)
            }
            Shape::Tuple(types) => self.convert_tuple(value, types),
            Shape::Object(fields) if value.is_keyed() => self.convert_object(value, fields),
            _ => self.fail_with_types(value, target),
        };
        self.marks = outer;

        // A `null` stays `null`, and an unknown value stays unknown.
        let converted = if value.is_null() {
            converted.null()
        } else if value.is_present() {
            converted
        } else {
            converted.erased().with_guarantee_of(&[value])
        };
        converted.marked(value.marks()).due_to(value.cause)
    }

    /// Converts a primitive value to another primitive type.
    fn convert_primitive(&mut self, value: &Type, target: &Type) -> Type {
        // Numbers and booleans only convert to and from strings.
        if !is_same(value, &Type::STRING) && !is_same(target, &Type::STRING) {
            return self.fail_with_types(value, target);
        }

        if !value.is_constant() && !may_parse_as(value, target) {
            // The tool only finds out when it knows the whole string.
            self.marks = self.marks | Marks::DEFERRED;
            return self.fail_with_types(value, target);
        }

        let known = match value.to_value() {
            Some(known) if !known.is_null() => known,
            _ => return target.erased(),
        };
        let converted = match target.shape() {
            Shape::Bool(_) => known.to_bool(),
            Shape::Number(_) => known.to_number(),
            _ => known.to_string_value(),
        };

        match converted {
            Ok(converted) => Type::from(&converted),
            // The reason can quote the value, which must not be shown if it is secret.
            Err(_) if self.marks.has(Marks::SECRET) => self.fail_with_types(value, target),
            Err(reason) => self.fail(reason, None),
        }
    }

    /// Converts each known element of `value` to `of`, and returns a tuple or an object of them.
    fn convert_elements(&mut self, value: &Type, of: &Type) -> Type {
        let Some(fields) = value.fields() else {
            let items = value.parts().enumerate();
            return Type::tuple(
                items.map(|(at, item)| self.convert_part(|| Key::Index(at), item, of)),
            );
        };

        let key = |field: &Field| Key::Name(field.name.clone());
        Type::object(
            fields.iter().map(|field| field.with(self.convert_part(|| key(field), &field.of, of))),
        )
    }

    /// Converts `value` to a collection of this `kind` whose elements have the type `of`.
    fn convert_collection(&mut self, value: &Type, kind: Collection, of: &Type) -> Type {
        // A collection without known elements still has an element type to convert.
        if value.kind().is_some() && matches!(value.length(), None | Some(0)) {
            let element = self.convert_part(|| Key::All, &value.element(), of).erased();
            return match value.length() {
                Some(_) => Type::filled(kind, element, self.convert_elements(value, of)),
                None => Type::collection(kind, element),
            };
        }

        let before = self.mismatches.len();
        let mut content = self.convert_elements(value, of);
        let mut element = of.erased();
        if self.mismatches.len() > before {
            return Type::UNKNOWN;
        }

        // For a target such as `list(any)`, the elements decide their common type.
        if of.is_open() && content.length() != Some(0) {
            self.marks = self.marks | (content.all_marks() & Marks::DEFERRED);
            let parts: Vec<&Type> = content.parts().collect();
            let Some(unified) = unify(&parts) else {
                return self.fail("expected elements of the same type".to_owned(), None);
            };

            let are_same = parts.iter().all(|part| is_same(part, &unified));
            if !are_same && unified.is_open() {
                // The common type is partly unknown, so the converted elements are unknown too.
                return Type::collection(kind, unified);
            }
            if !are_same {
                content = self.convert_elements(&content, &unified);
            }
            element = unified;
        }

        match kind {
            Collection::Set => set_of(element, &content),
            _ => Type::filled(kind, element, content),
        }
    }

    /// Converts `value` to a tuple whose elements have these `types`.
    fn convert_tuple(&mut self, value: &Type, types: &[Type]) -> Type {
        match value.items() {
            Some(items) if items.len() == types.len() => {
                let pairs = items.iter().zip(types).enumerate();
                Type::tuple(
                    pairs.map(|(at, (item, of))| self.convert_part(|| Key::Index(at), item, of)),
                )
            }
            Some(items) => {
                let expected = counted(types.len(), "element");
                self.fail(format!("expected {expected}, found {}", items.len()), None)
            }
            // A sequence can turn out to be a tuple of the right length.
            None if value.kind() == Some(Collection::Sequence) => Type::tuple(types.to_vec()),
            None => self.fail(value.instead_of("a tuple"), None),
        }
    }

    /// Converts an object or a map. Attributes that the type does not declare are dropped.
    fn convert_object(&mut self, value: &Type, fields: &[Field]) -> Type {
        // If the keys of a map are unknown, any attribute can be one of its elements.
        let any_element = if value.fields().is_none() { Some(value.element()) } else { None };
        let convert =
            |field: &Field| field.with(self.convert_attribute(value, any_element.as_ref(), field));
        Type::object(fields.iter().map(convert))
    }

    /// Returns the attribute `field` of the converted `value`.
    fn convert_attribute(
        &mut self,
        value: &Type,
        any_element: Option<&Type>,
        field: &Field,
    ) -> Type {
        let key = || Key::Name(field.name.clone());
        let default = field.default.as_deref();

        if let Some(element) = any_element {
            return match default {
                // The map may not have this key, so its elements do not have to fit.
                Some(_) => field.of.erased(),
                None => self.convert_part(key, element, &field.of),
            };
        }

        match (value.field(&field.name), default) {
            (Some(given), Some(default)) if given.is_null() => default.clone(),
            (Some(given), _) => self.convert_part(key, given, &field.of),
            (None, Some(default)) => default.clone(),
            (None, None) => {
                let name = field.name.clone();
                self.fail(format!("missing attribute `{name}`"), Some(name))
            }
        }
    }
}

/// Returns the set of the items in the tuple `content`, which have the type `element`. The set takes
/// the marks of its elements.
fn set_of(element: Type, content: &Type) -> Type {
    // Unknown elements can be equal, so their number is unknown too.
    if content.is_constant()
        && let Some(items) = set_elements(content.parts().cloned().collect())
    {
        let items = items.into_iter().map(|item| item.unmarked(Marks::CONFIDENTIAL));
        return Type::filled(Collection::Set, element, Type::tuple(items))
            .marked(content.all_marks());
    }
    Type::collection(Collection::Set, element).marked(content.all_marks())
}

/// Checks whether the known parts of a value allow its conversion to the primitive type `target`.
fn may_parse_as(value: &Type, target: &Type) -> bool {
    match (target.shape(), value.as_partial()) {
        (Shape::Bool(_), Some(partial)) => {
            ["true", "false", "1", "0"].iter().any(|word| may_equal(partial, word))
        }
        (Shape::Number(_), _) => !value.is_word(),
        _ => true,
    }
}

/// Checks whether enough is known about a value to say that it is meant for the type `target`.
pub(crate) fn is_known_to_fit(value: &Type, target: &Type) -> bool {
    !value.is_unknown() && !target.is_unknown() && convert(value, target).is_ok()
}
