//! Conversion of values to type constraints, by the rules of HCL.

use super::marks::Marks;
use super::partial::{known_parts, may_equal};
use super::set_order::set_elements;
use super::unify::{is_same, unify};
use super::value::{Collection, Field, Shape, Type};
use crate::suggest::similar_name;
use crate::text::counted;
use std::fmt::Write as _;
use std::sync::Arc;

/// Maximum number of mismatches reported for one value.
const MAX_MISMATCHES: usize = 20;

/// Step from a value to one of its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Key {
    Index(usize),
    Name(Arc<str>),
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
    pub(crate) missing: Option<Arc<str>>,
    /// Whether the conversion fails for all inputs, and the tool knows that without them.
    pub(crate) is_certain: bool,
}

/// Converts `value` to `target`, or returns at least one mismatch.
pub(crate) fn convert(value: &Type, target: &Type) -> Result<Type, Vec<Mismatch>> {
    let mut conversion = Conversion { mismatches: Vec::new(), marks: Marks::NONE };
    let converted = conversion.value(value, target);
    if conversion.mismatches.is_empty() { Ok(converted) } else { Err(conversion.mismatches) }
}

struct Conversion {
    mismatches: Vec<Mismatch>,
    /// Marks of the current part and of the values around it.
    marks: Marks,
}

impl Conversion {
    fn fail(&mut self, reason: String, missing: Option<Arc<str>>) -> Type {
        if self.mismatches.len() < MAX_MISMATCHES {
            let is_certain = !self.marks.has(Marks::DEFERRED);
            self.mismatches.push(Mismatch { path: Vec::new(), reason, missing, is_certain });
        }
        Type::UNKNOWN
    }

    fn part(&mut self, key: impl Fn() -> Key, value: &Type, target: &Type) -> Type {
        let before = self.mismatches.len();
        let converted = self.value(value, target);
        for mismatch in &mut self.mismatches[before..] {
            mismatch.path.insert(0, key());
        }
        converted
    }

    fn value(&mut self, value: &Type, target: &Type) -> Type {
        if target.is_unknown() || (target.is_primitive() && is_same(value, target)) {
            return value.clone();
        }
        let outer = self.marks;
        self.marks = outer | value.marks();
        let converted = match target.shape() {
            _ if value.is_unknown() => target.erased(),
            _ if value.is_primitive() && target.is_primitive() => self.primitive(value, target),
            Shape::Collection(kind, all)
                if !value.is_primitive() && kind.is_keyed() == value.is_keyed() =>
            {
                self.collection(value, *kind, &all.of)
            }
            Shape::Tuple(types) => self.tuple(value, types),
            Shape::Object(fields) if value.is_keyed() => self.object(value, fields),
            _ => self.fail(format!("expected {}, found {}", target.noun(), value.noun()), None),
        };
        self.marks = outer;
        match value {
            _ if value.is_null() => converted.null(),
            _ if value.is_present() => converted,
            _ => converted.erased(),
        }
        .marked(value.marks())
    }

    fn primitive(&mut self, value: &Type, target: &Type) -> Type {
        let general = || format!("expected {}, found {}", target.noun(), value.noun());
        if !is_same(value, &Type::STRING) && !is_same(target, &Type::STRING) {
            return self.fail(general(), None);
        }
        if value.as_partial().is_some_and(|text| !may_spell(text, target)) {
            // The tool only finds out when it knows the whole string.
            self.marks = self.marks | Marks::DEFERRED;
            return self.fail(general(), None);
        }
        let Some(known) = value.to_value().filter(|known| !known.is_null()) else {
            return target.erased();
        };
        let converted = match target.shape() {
            Shape::Bool(_) => known.to_bool(),
            Shape::Number(_) => known.to_number(),
            _ => known.to_string_value(),
        };
        match converted {
            Ok(converted) => Type::from(&converted),
            Err(_) if self.marks.has(Marks::SECRET) => self.fail(general(), None),
            Err(reason) => self.fail(reason, None),
        }
    }

    /// Converts each known element of `value` to `of`, and returns a tuple or an object of them.
    fn elements(&mut self, value: &Type, of: &Type) -> Type {
        let Some(fields) = value.fields() else {
            let items = value.parts().enumerate();
            return Type::tuple(items.map(|(at, item)| self.part(|| Key::Index(at), item, of)));
        };
        let key = |field: &Field| Key::Name(Arc::clone(&field.name));
        Type::object(fields.iter().map(|field| field.with(self.part(|| key(field), &field.of, of))))
    }

    fn collection(&mut self, value: &Type, kind: Collection, of: &Type) -> Type {
        if value.kind().is_some() && value.length().is_none_or(|length| length == 0) {
            let element = self.part(|| Key::All, &value.element(), of).erased();
            return match value.length() {
                Some(_) => Type::filled(kind, element, self.elements(value, of)),
                None => Type::collection(kind, element),
            };
        }
        let before = self.mismatches.len();
        let mut content = self.elements(value, of);
        let mut element = of.erased();
        if self.mismatches.len() > before {
            return Type::UNKNOWN;
        }
        if of.is_open() && content.length() != Some(0) {
            self.marks = self.marks | (content.all_marks() & Marks::DEFERRED);
            let parts: Vec<&Type> = content.parts().collect();
            let Some(unified) = unify(&parts) else {
                return self.fail("expected elements of the same type".to_owned(), None);
            };
            let are_same = parts.iter().all(|part| is_same(part, &unified));
            if !are_same && unified.is_open() {
                // It is not known what the elements are converted to.
                return Type::collection(kind, unified);
            }
            if !are_same {
                content = self.elements(&content, &unified);
            }
            element = unified;
        }
        if kind != Collection::Set {
            return Type::filled(kind, element, content);
        }
        // A set takes the marks of its elements, and unknown elements can be equal.
        if !content.is_constant() {
            return Type::collection(kind, element).marked(content.all_marks());
        }
        let Some(items) = set_elements(content.parts().cloned().collect()) else {
            return Type::collection(kind, element).marked(content.all_marks());
        };
        let items =
            items.into_iter().map(|item| item.unmarked(Marks::SENSITIVE | Marks::EPHEMERAL));
        Type::filled(kind, element, Type::tuple(items)).marked(content.all_marks())
    }

    fn tuple(&mut self, value: &Type, types: &[Type]) -> Type {
        match value.items() {
            Some(items) if items.len() == types.len() => {
                let pairs = items.iter().zip(types).enumerate();
                Type::tuple(pairs.map(|(at, (item, of))| self.part(|| Key::Index(at), item, of)))
            }
            Some(items) => {
                let expected = counted(types.len(), "element");
                self.fail(format!("expected {expected}, found {}", items.len()), None)
            }
            None if value.kind() == Some(Collection::Sequence) => Type::tuple(types.to_vec()),
            None => self.fail(value.instead_of("a tuple"), None),
        }
    }

    /// Converts an object or a map. Attributes that the type does not declare are dropped.
    fn object(&mut self, value: &Type, fields: &[Field]) -> Type {
        let element = value.fields().is_none().then(|| value.element());
        Type::object(fields.iter().map(|field| {
            let key = || Key::Name(Arc::clone(&field.name));
            field.with(match (value.field(&field.name), field.default.as_deref(), &element) {
                (_, Some(_), Some(_)) => field.of.erased(),
                (Some(given), Some(default), _) if given.is_null() => default.clone(),
                (Some(given), ..) | (None, None, Some(given)) => self.part(key, given, &field.of),
                (None, Some(default), None) => default.clone(),
                (None, None, None) => {
                    let name = Arc::clone(&field.name);
                    self.fail(format!("missing attribute `{name}`"), Some(name))
                }
            })
        }))
    }
}

/// Checks whether a string that is known in part can be converted to a number or a boolean.
fn may_spell(partial: &str, target: &Type) -> bool {
    match target.shape() {
        Shape::Bool(_) => ["true", "false", "1", "0"].iter().any(|word| may_equal(partial, word)),
        _ => known_parts(partial).flat_map(str::chars).all(|c| "0123456789+-.eEpPIinf".contains(c)),
    }
}

/// Returns the paths of the attributes that a conversion of `value` to `target` drops although their
/// name is similar to that of an optional attribute that is not set, each with that name.
pub(crate) fn misspelled_attributes(value: &Type, target: &Type) -> Vec<(Vec<Key>, String)> {
    let mut found = Vec::new();
    if target.is_primitive() || target.is_unknown() {
        return found;
    }
    for (at, part) in value.parts().enumerate() {
        let name = value.fields().map(|fields| &fields[at].name);
        let key = || name.map_or(Key::Index(at), |name| Key::Name(Arc::clone(name)));
        let of = match target.shape() {
            Shape::Collection(_, all) => Some(&all.of),
            Shape::Tuple(types) => types.get(at),
            _ => name.and_then(|name| target.field(name)),
        };
        if let Some(of) = of {
            for (mut path, suggestion) in misspelled_attributes(part, of) {
                path.insert(0, key());
                found.push((path, suggestion));
            }
        } else if let (Some(name), Some(fields)) = (name, target.fields()) {
            let is_unset =
                |field: &&Field| field.default.is_some() && value.field(&field.name).is_none();
            let unset: Vec<&str> =
                fields.iter().filter(is_unset).map(|field| &*field.name).collect();
            found.extend(
                similar_name(name, &unset).map(|suggestion| (vec![key()], suggestion.to_owned())),
            );
        }
        if found.len() >= MAX_MISMATCHES {
            break;
        }
    }
    found
}
