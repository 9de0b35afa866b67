//! Conversion of values to type constraints, by the rules of HCL.
//!
//! ```hcl
//! # to list(number)
//! ["1", 2]  # [1, 2]
//! ["1", []] # a mismatch at `[1]`: expected a number, found a list
//! ```
//!
//! A value that is not known is converted by its type alone. The parameter `marks` of the methods has the marks of
//! the current part and of all values around it. They decide whether a mismatch is certain, and whether its reason
//! may quote the value.

use super::unify::{is_alike, is_same, unify};
use super::value::marks::Marks;
use super::value::partial::may_equal;
use super::value::set_order::set_elements;
use super::value::{CollectionKind, ObjectField, Type, TypeShape};
use crate::text::{counted, is_name_part};
use smol_str::SmolStr;
use std::fmt::Write as _;

/// Maximum number of mismatches reported for one value.
const MAX_MISMATCHES: usize = 20;

/// Step from a value to one of its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum PathKey {
    Index(usize),
    Name(SmolStr),
    /// Each element.
    All,
}

impl PathKey {
    /// Returns the names in a path and the `missing` attribute at its end, as the subject of a diagnostic.
    pub(crate) fn subject(path: &[Self], missing: Option<&str>) -> Option<String> {
        let names = path.iter().filter_map(|key| match key {
            Self::Name(name) => Some(name.as_str()),
            Self::Index(_) | Self::All => None,
        });
        let names: Vec<&str> = names.chain(missing).collect();
        (!names.is_empty()).then(|| names.join("."))
    }

    /// Checks whether a `path` in a `value` has a key of a secret, which no message may show.
    pub(crate) fn has_secret_key(path: &[Self], value: &Type) -> bool {
        let [key, rest @ ..] = path else { return false };
        if value.marks().intersects(Marks::SECRET) {
            return true;
        }

        let part = match key {
            Self::Index(index) => value.items().and_then(|items| items.get(*index)),
            Self::Name(name) => value.field(name),
            Self::All => None,
        };
        match part {
            Some(part) => Self::has_secret_key(rest, part),
            None => value.all_marks().intersects(Marks::SECRET),
        }
    }

    /// Returns a path as it is written in an expression, such as `[0].port`.
    pub(crate) fn format_path(path: &[Self]) -> String {
        let mut text = String::new();

        for key in path {
            // Writing to a string cannot fail.
            let _ = match key {
                Self::Index(index) => write!(text, "[{index}]"),
                Self::Name(name) if name.chars().all(is_name_part) => write!(text, ".{name}"),
                Self::Name(name) => write!(text, "[{name:?}]"),
                Self::All => write!(text, "[*]"),
            };
        }
        text
    }
}

/// Part of a value that cannot be converted.
#[derive(Clone, Debug)]
pub(crate) struct TypeMismatch {
    pub(crate) path: Vec<PathKey>,
    /// Description such as "expected a number, found a list".
    pub(crate) reason: String,
    /// Name of the required attribute that the part does not have.
    pub(crate) missing: Option<SmolStr>,
    /// Whether the conversion fails for all inputs, and the tool knows that without them.
    pub(crate) is_certain: bool,
}

/// Converts `value` to `target`, or returns at least one mismatch.
pub(crate) fn convert(value: &Type, target: &Type) -> Result<Type, Vec<TypeMismatch>> {
    if needs_no_conversion(value, target) {
        return Ok(value.clone());
    }

    let mut conversion = ValueConversion { mismatches: Vec::new() };
    let converted = conversion.convert_value(value, target, Marks::empty());
    if conversion.mismatches.is_empty() { Ok(converted) } else { Err(conversion.mismatches) }
}

/// Checks whether `target` accepts any value, or is the primitive type that `value` has.
fn needs_no_conversion(value: &Type, target: &Type) -> bool {
    target.is_unknown() || (target.is_primitive() && is_alike(value, target))
}

/// Checks whether enough is known about a value to say that it is meant for the type `target`.
pub(crate) fn is_known_to_fit(value: &Type, target: &Type) -> bool {
    !value.is_unknown() && !target.is_unknown() && convert(value, target).is_ok()
}

/// Collects the mismatches in the conversion of one value.
struct ValueConversion {
    mismatches: Vec<TypeMismatch>,
}

impl ValueConversion {
    /// Converts `value` to `target`, and records the mismatches. The result keeps the marks of `value`.
    fn convert_value(&mut self, value: &Type, target: &Type, outer_marks: Marks) -> Type {
        if needs_no_conversion(value, target) {
            return value.clone();
        }

        let converted = self.convert_shape(value, target, outer_marks | value.marks());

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

    /// Selects the conversion by the shapes of `value` and `target`.
    fn convert_shape(&mut self, value: &Type, target: &Type, marks: Marks) -> Type {
        if value.is_unknown() {
            return target.erased();
        }
        if value.is_primitive() && target.is_primitive() {
            return self.convert_primitive(value, target, marks);
        }

        match target.shape() {
            TypeShape::Collection(kind, elements)
                if !value.is_primitive() && kind.is_keyed() == value.is_keyed() =>
            {
                self.convert_collection(value, *kind, &elements.element_type, marks)
            }
            TypeShape::Tuple(item_types) => self.convert_tuple(value, item_types, marks),
            TypeShape::Object(fields) if value.is_keyed() => {
                self.convert_object(value, fields, marks)
            }
            _ => self.fail_with_types(value, target, marks),
        }
    }

    /// Converts a primitive value to another primitive type.
    fn convert_primitive(&mut self, value: &Type, target: &Type, marks: Marks) -> Type {
        // Numbers and booleans only convert to and from strings.
        if !is_same(value, &Type::STRING) && !is_same(target, &Type::STRING) {
            return self.fail_with_types(value, target, marks);
        }

        if !value.is_constant() && !may_parse_as(value, target) {
            // The tool only finds out when it knows the whole string.
            return self.fail_with_types(value, target, marks | Marks::DEFERRED);
        }

        let constant = match value.to_value() {
            Some(constant) if !constant.is_null() => constant,
            _ => return target.erased(),
        };
        let converted = match target.shape() {
            TypeShape::Bool(_) => constant.into_bool(),
            TypeShape::Number(_) => constant.into_number(),
            _ => constant.into_string_value(),
        };

        match converted {
            Ok(converted) => Type::from(&converted),
            // The reason can quote the value, which must not be shown if it is secret.
            Err(_) if marks.intersects(Marks::SECRET) => self.fail_with_types(value, target, marks),
            Err(reason) => self.fail(reason, marks),
        }
    }

    /// Converts `value` to a collection of this `kind` whose elements have the type `element_type`.
    fn convert_collection(
        &mut self,
        value: &Type,
        kind: CollectionKind,
        element_type: &Type,
        marks: Marks,
    ) -> Type {
        // A collection without known elements still has an element type to convert.
        if value.kind().is_some() && matches!(value.length(), None | Some(0)) {
            let element =
                self.convert_part(|| PathKey::All, &value.element(), element_type, marks).erased();
            return match value.length() {
                Some(_) => {
                    Type::filled(kind, element, self.convert_elements(value, element_type, marks))
                }
                None => Type::collection(kind, element),
            };
        }

        let start = self.mismatches.len();
        let content = self.convert_elements(value, element_type, marks);
        if self.mismatches.len() > start {
            return Type::UNKNOWN;
        }

        if element_type.is_open() && content.length() != Some(0) {
            return self.unify_elements(kind, content, marks);
        }
        collection_of(kind, element_type.erased(), content)
    }

    /// Builds a collection for a target such as `list(any)`, in which the elements decide their common type.
    fn unify_elements(&mut self, kind: CollectionKind, content: Type, marks: Marks) -> Type {
        // The common type of deferred elements can still change.
        let marks = marks | (content.all_marks() & Marks::DEFERRED);

        let elements: Vec<&Type> = content.parts().collect();
        let Some(unified) = unify(&elements) else {
            return self.fail("expected elements of the same type".to_owned(), marks);
        };
        if elements.iter().all(|element| is_same(element, &unified)) {
            return collection_of(kind, unified, content);
        }

        // If the common type is partly unknown, the converted elements are unknown too.
        if unified.is_open() {
            return Type::collection(kind, unified);
        }

        let content = self.convert_elements(&content, &unified, marks);
        collection_of(kind, unified, content)
    }

    /// Converts each known element of `value` to `element_type`, and returns a tuple or an object of them.
    fn convert_elements(&mut self, value: &Type, element_type: &Type, marks: Marks) -> Type {
        if let Some(fields) = value.fields() {
            let converted = fields.iter().map(|field| {
                let key = || PathKey::Name(field.name.clone());
                field.with_value(self.convert_part(key, &field.value, element_type, marks))
            });
            return Type::object(converted);
        }

        let converted = value.parts().enumerate().map(|(index, item)| {
            self.convert_part(|| PathKey::Index(index), item, element_type, marks)
        });
        Type::tuple(converted)
    }

    /// Converts `value` to a tuple whose elements have the types `item_types`.
    fn convert_tuple(&mut self, value: &Type, item_types: &[Type], marks: Marks) -> Type {
        let Some(items) = value.items() else {
            // A sequence can turn out to be a tuple of the right length.
            if value.kind() == Some(CollectionKind::Sequence) {
                return Type::tuple(item_types.to_vec());
            }
            return self.fail(value.instead_of("a tuple"), marks);
        };

        if items.len() != item_types.len() {
            let expected = counted(item_types.len(), "element");
            return self.fail(format!("expected {expected}, found {}", items.len()), marks);
        }

        let converted = items.iter().enumerate().map(|(index, item)| {
            self.convert_part(|| PathKey::Index(index), item, &item_types[index], marks)
        });
        Type::tuple(converted)
    }

    /// Converts an object or a map. Attributes that the type does not declare are dropped.
    fn convert_object(&mut self, value: &Type, fields: &[ObjectField], marks: Marks) -> Type {
        // If the keys of a map are unknown, any attribute can be one of its elements.
        let any_element = if value.fields().is_none() { Some(value.element()) } else { None };

        let converted = fields.iter().map(|field| match &any_element {
            // The map may not have the key of an optional attribute, so its elements do not have to fit.
            Some(_) if field.default.is_some() => field.with_value(field.value.erased()),
            Some(element) => self.convert_attribute(Some(element), field, marks),
            None => self.convert_attribute(value.field(&field.name), field, marks),
        });
        Type::object(converted)
    }

    /// Converts the `given` value of a declared attribute. The default replaces a value that is missing or `null`.
    fn convert_attribute(
        &mut self,
        given: Option<&Type>,
        declared: &ObjectField,
        marks: Marks,
    ) -> ObjectField {
        if let Some(default) = declared.default.as_deref()
            && given.is_none_or(Type::is_null)
        {
            return declared.with_value(default.clone());
        }

        let name = &declared.name;
        let Some(given) = given else {
            self.record(format!("missing attribute `{name}`"), Some(name.clone()), marks);
            return declared.with_value(Type::UNKNOWN);
        };
        let key = || PathKey::Name(name.clone());
        declared.with_value(self.convert_part(key, given, &declared.value, marks))
    }

    /// Converts an element or attribute, and puts its `key` in front of the paths of its mismatches.
    fn convert_part(
        &mut self,
        key: impl Fn() -> PathKey,
        value: &Type,
        target: &Type,
        marks: Marks,
    ) -> Type {
        let start = self.mismatches.len();
        let converted = self.convert_value(value, target, marks);
        for mismatch in &mut self.mismatches[start..] {
            mismatch.path.insert(0, key());
        }
        converted
    }

    /// Records a mismatch that names only the two types, and not the value.
    fn fail_with_types(&mut self, value: &Type, target: &Type, marks: Marks) -> Type {
        self.fail(format!("expected {}, found {}", target.noun(), value.noun()), marks)
    }

    /// Records a mismatch of the current part, and returns the unknown type as its result.
    fn fail(&mut self, reason: String, marks: Marks) -> Type {
        self.record(reason, None, marks);
        Type::UNKNOWN
    }

    fn record(&mut self, reason: String, missing: Option<SmolStr>, marks: Marks) {
        if self.mismatches.len() < MAX_MISMATCHES {
            let is_certain = !marks.intersects(Marks::DEFERRED);
            self.mismatches.push(TypeMismatch { path: Vec::new(), reason, missing, is_certain });
        }
    }
}

/// Returns the collection of the converted elements in the tuple or object `content`.
fn collection_of(kind: CollectionKind, element_type: Type, content: Type) -> Type {
    match kind {
        CollectionKind::Set => set_of(element_type, &content),
        _ => Type::filled(kind, element_type, content),
    }
}

/// Returns the set of the items in the tuple `content`. The set takes the marks of its elements.
fn set_of(element_type: Type, content: &Type) -> Type {
    // Unknown elements can be equal, so their number is unknown too.
    if content.is_constant()
        && let Some(items) = set_elements(content.parts().cloned().collect())
    {
        let items = items.into_iter().map(|item| item.unmarked(Marks::CONFIDENTIAL));
        return Type::filled(CollectionKind::Set, element_type, Type::tuple(items))
            .marked(content.all_marks());
    }
    Type::collection(CollectionKind::Set, element_type).marked(content.all_marks())
}

/// Checks whether the known parts of a value allow its conversion to the primitive type `target`.
fn may_parse_as(value: &Type, target: &Type) -> bool {
    match (target.shape(), value.as_partial()) {
        (TypeShape::Bool(_), Some(partial)) => {
            ["true", "false", "1", "0"].iter().any(|word| may_equal(partial, word))
        }
        (TypeShape::Number(_), _) => !value.is_word(),
        _ => true,
    }
}
