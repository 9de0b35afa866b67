//! Follows the steps of a path through the schema of a type.

use super::ScalarType;
use crate::providers::{Flags, MemberLeaf, SchemaMember, is_misspelled};
use crate::semantic::types::{CollectionKind, ObjectField, Type, TypeShape};
use std::ops::Range;

/// Returns the value at a path such as `a[0].b`. A dynamic value accepts any further steps.
pub(super) fn follow<'m>(
    start: &'m SchemaMember,
    path: &str,
) -> Result<ValueAtPath<'m>, InvalidStep<'m>> {
    let mut value =
        ValueAtPath { member: start, layers: &[], is_sensitive: false, is_read_only: false };
    let mut offset = 0;

    // The parts of `a[0].b` are `a`, `0]` and `b`.
    for part in path.split(['.', '[']) {
        let range = offset..offset + part.len();
        offset = range.end + 1;
        if part.is_empty() || value.is_dynamic() {
            continue;
        }

        value = if let Some(index) = part.strip_suffix(']') {
            let with_bracket = range.start.saturating_sub(1)..range.end;
            value.at_index(index).ok_or(InvalidStep {
                before: value,
                range: with_bracket,
                kind: PathStepKind::Index,
            })?
        } else {
            value.at_name(part).ok_or(InvalidStep {
                before: value,
                range,
                kind: PathStepKind::Name,
            })?
        };
    }
    Ok(value)
}

/// Returns the type of the object at a path. The path can be empty.
pub(crate) fn type_at(start: &SchemaMember, path: &str) -> Option<Type> {
    let value = follow(start, path).ok()?;
    if !value.layers.is_empty() {
        return None;
    }

    let members = &value.member.body()?.members;
    Some(Type::object(members.iter().map(|member| ObjectField::new(&*member.name, member.value()))))
}

/// Returns the last attribute or block on a path.
pub(crate) fn member_at<'m>(start: &'m SchemaMember, path: &str) -> Option<&'m SchemaMember> {
    Some(follow(start, path).ok()?.member)
}

/// The value at a path.
#[derive(Clone, Copy)]
pub(super) struct ValueAtPath<'m> {
    /// The last attribute or block on the path.
    pub(super) member: &'m SchemaMember,
    /// The collections of `member` that the path has not entered.
    layers: &'m [CollectionKind],
    /// Whether any member on the path is sensitive.
    pub(super) is_sensitive: bool,
    /// Whether any member on the path is set by the provider alone.
    pub(super) is_read_only: bool,
}

impl<'m> ValueAtPath<'m> {
    pub(super) fn scalar_type(self) -> Option<ScalarType> {
        if self.layers.is_empty() { self.innermost_scalar_type() } else { None }
    }

    /// Checks whether it's a string that no export has, and that is named like a secret. Bindings don't say what is
    /// sensitive.
    pub(super) fn is_guessed_secret(self) -> bool {
        self.member.is_guessed_secret() && self.scalar_type() == Some(ScalarType::String)
    }

    pub(super) fn is_object(self) -> bool {
        self.layers.is_empty() && self.member.body().is_some()
    }

    pub(super) fn is_dynamic(self) -> bool {
        self.layers.is_empty()
            && self.member.body().is_none()
            && self.innermost_scalar_type().is_none()
    }

    /// Returns the element of a list or a set.
    pub(super) fn element(self) -> Option<Self> {
        match self.layers {
            [outer, layers @ ..] if !outer.is_keyed() => Some(Self { layers, ..self }),
            _ => None,
        }
    }

    /// Returns the attributes that `name` can be a misspelling of.
    pub(super) fn attributes_similar_to(self, name: &str) -> impl Iterator<Item = &'m str> {
        let attributes = self.member.members().iter().map(|member| &*member.name);
        attributes.filter(|attribute| is_misspelled(name, attribute))
    }

    /// Returns the type in words, such as "list of strings".
    pub(super) fn noun(self) -> String {
        let innermost = match self.innermost_scalar_type() {
            Some(scalar) => scalar.noun(),
            None if self.member.body().is_some() => "object",
            None => "value",
        };

        let collections = self.layers.iter().map(|layer| match layer {
            CollectionKind::Set => "set",
            _ if layer.is_keyed() => "map",
            _ => "list",
        });
        let nouns = collections.chain([innermost]).map(str::to_owned);
        nouns.reduce(|outer, inner| format!("{outer} of {inner}s")).unwrap_or_default()
    }

    /// Returns the value after the step `[index]`.
    fn at_index(self, index: &str) -> Option<Self> {
        if let Some(max_length) = self.member.max
            && index.parse::<usize>().ok()? >= max_length
        {
            return None;
        }
        self.element()
    }

    /// Returns the value after the step `.name`: an attribute of an object, or an element of a map.
    fn at_name(self, name: &str) -> Option<Self> {
        match self.layers {
            [] => {
                let member = self.member.get(name)?;
                let is_sensitive = self.is_sensitive || member.is(Flags::SENSITIVE);
                let is_read_only =
                    self.is_read_only || member.is(Flags::READ_ONLY | Flags::ADDED_BY_SDK);
                Some(Self { member, layers: &member.layers, is_sensitive, is_read_only })
            }
            [outer, layers @ ..] if outer.is_keyed() => Some(Self { layers, ..self }),
            _ => None,
        }
    }

    /// Returns the type inside all collections, unless it is an object or dynamic.
    fn innermost_scalar_type(self) -> Option<ScalarType> {
        let MemberLeaf::Value(value_type) = &self.member.leaf else { return None };
        match value_type.shape() {
            TypeShape::String(_) => Some(ScalarType::String),
            TypeShape::Number(_) => Some(ScalarType::Number),
            TypeShape::Bool(_) => Some(ScalarType::Bool),
            _ => None,
        }
    }
}

/// A step that the value before it does not have.
pub(super) struct InvalidStep<'m> {
    pub(super) before: ValueAtPath<'m>,
    /// The range in the path of the name, or of the index with its brackets.
    pub(super) range: Range<usize>,
    pub(super) kind: PathStepKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PathStepKind {
    /// `.name`
    Name,
    /// `[0]`
    Index,
}

/// The reason why a step is invalid.
#[derive(Clone, Copy)]
pub(super) enum StepFault {
    /// `metadata[1]`, for a list with at most one element.
    IndexBeyondMax,
    /// `id[0]`, for a value that is neither a list nor a set.
    NeedlessIndex,
    /// `metadata.name`, for a list or a set, which needs `[0]` before the dot.
    MissingIndex,
    /// `id.name`, for a value that is not an object.
    NoAttributes,
    /// `metadata[0].nmae`, for an object without this attribute.
    UnknownAttribute,
}

impl<'m> InvalidStep<'m> {
    /// Returns the attribute that only differs from the last step of `path` by a suffix, such as `vcn_id` for
    /// `source.vcn`, or `role` for `source.role_arn`.
    pub(super) fn with_other_suffix(&self, path: &str) -> Option<&'m str> {
        const SUFFIXES: [&str; 5] = ["_id", "_ids", "_arn", "_arns", "_name"];

        if !matches!(self.fault(), StepFault::UnknownAttribute) || self.range.end < path.len() {
            return None;
        }
        let name = path.get(self.range.clone())?;

        let parent = self.before.member;
        let longer = SUFFIXES.iter().filter_map(|suffix| parent.get(&format!("{name}{suffix}")));
        let shorter = SUFFIXES.iter().filter_map(|suffix| parent.get(name.strip_suffix(suffix)?));

        // A block like `network` can't stand in for a `network_id`.
        let member = longer.chain(shorter).find(|member| member.body().is_none())?;
        Some(&member.name)
    }

    pub(super) fn fault(&self) -> StepFault {
        let follows_list_or_set = self.before.element().is_some();
        match self.kind {
            PathStepKind::Index if follows_list_or_set => StepFault::IndexBeyondMax,
            PathStepKind::Index => StepFault::NeedlessIndex,
            PathStepKind::Name if follows_list_or_set => StepFault::MissingIndex,
            PathStepKind::Name if self.before.is_object() => StepFault::UnknownAttribute,
            PathStepKind::Name => StepFault::NoAttributes,
        }
    }

    /// Checks whether the step in `path` is a name that is close to an attribute of the object before it.
    pub(super) fn is_misspelling(&self, path: &str) -> bool {
        if self.kind == PathStepKind::Index || !self.before.layers.is_empty() {
            return false;
        }

        let Some(name) = path.get(self.range.clone()) else { return false };
        self.before.attributes_similar_to(name).next().is_some()
    }
}
