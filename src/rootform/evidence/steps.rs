//! Following the steps of a path through the schema of a type.

use super::Scalar;
use crate::providers::{Leaf, Member, flag, is_misspelled};
use crate::types::{Collection, Field, Shape, Type};
use std::ops::Range;

/// The value at a path.
#[derive(Clone, Copy)]
pub(super) struct Place<'m> {
    pub(super) member: &'m Member,
    /// The collections of `member` that the path has not entered.
    pub(super) layers: &'m [Collection],
    pub(super) is_sensitive: bool,
}

/// Step that the value before it does not have.
pub(super) struct Fault<'m> {
    pub(super) before: Place<'m>,
    /// Range of the name, or of the index with its brackets.
    pub(super) step: Range<usize>,
    pub(super) is_index: bool,
}

impl Fault<'_> {
    /// Checks whether the step in `path` is a name that is close to an attribute of the object before it.
    pub(super) fn is_misspelling(&self, path: &str) -> bool {
        let Some(name) = path.get(self.step.clone()) else { return false };

        let is_attribute = !self.is_index && self.before.layers.is_empty();
        is_attribute
            && self.before.member.members().iter().any(|known| is_misspelled(name, &known.name))
    }
}

impl Scalar {
    pub(super) const fn noun(self) -> &'static str {
        match self {
            Self::String => "string",
            Self::Number => "number",
            Self::Bool => "boolean",
        }
    }
}

impl Place<'_> {
    /// Returns the type inside all collections, unless it is an object or dynamic.
    pub(super) fn leaf(self) -> Option<Scalar> {
        let Leaf::Value(of) = &self.member.leaf else { return None };
        match of.shape() {
            Shape::String(_) => Some(Scalar::String),
            Shape::Number(_) => Some(Scalar::Number),
            Shape::Bool(_) => Some(Scalar::Bool),
            _ => None,
        }
    }

    pub(super) fn scalar(self) -> Option<Scalar> {
        self.leaf().filter(|_| self.layers.is_empty())
    }

    pub(super) fn is_dynamic(self) -> bool {
        self.layers.is_empty() && self.member.body().is_none() && self.leaf().is_none()
    }

    /// Returns the element of a list or a set.
    pub(super) fn element(self) -> Option<Self> {
        let (first, layers) = self.layers.split_first()?;
        (!first.is_keyed()).then_some(Self { layers, ..self })
    }

    /// Returns its type, such as "list of strings".
    pub(super) fn noun(self) -> String {
        let other = if self.member.body().is_some() { "object" } else { "value" };
        let layers = self.layers.iter().map(|layer| match layer {
            Collection::Set => "set",
            keyed if keyed.is_keyed() => "map",
            _ => "list",
        });
        let nouns = layers.chain([self.leaf().map_or(other, Scalar::noun)]).map(str::to_owned);
        nouns.reduce(|outer, inner| format!("{outer} of {inner}s")).unwrap_or_default()
    }
}

/// Returns the value at a path such as `a[0].b`.
pub(super) fn follow<'m>(start: &'m Member, path: &str) -> Result<Place<'m>, Fault<'m>> {
    let mut place = Place { member: start, layers: &[], is_sensitive: false };
    let mut at = 0;
    for part in path.split(['.', '[']) {
        let index = part.strip_suffix(']');
        let step = at - usize::from(index.is_some() && at > 0)..at + part.len();
        at += part.len() + 1;

        let next = match (index, place.layers) {
            _ if part.is_empty() || place.is_dynamic() => continue,
            (Some(index), _) => {
                let is_below = |max| index.parse::<usize>().is_ok_and(|index| index < max);
                place.element().filter(|_| place.member.max.is_none_or(is_below))
            }
            (None, [first, layers @ ..]) => first.is_keyed().then_some(Place { layers, ..place }),
            (None, []) => place.member.get(part).map(|member| Place {
                member,
                layers: &member.layers,
                is_sensitive: place.is_sensitive || member.is(flag::SENSITIVE),
            }),
        };
        place = next.ok_or(Fault { before: place, step, is_index: index.is_some() })?;
    }
    Ok(place)
}

/// Returns the type of the object at a path, which can be empty.
pub(crate) fn type_at(start: &Member, path: &str) -> Option<Type> {
    let place = follow(start, path).ok().filter(|place| place.layers.is_empty())?;
    let members = place.member.body()?.members.iter();
    Some(Type::object(members.map(|member| Field::new(&*member.name, member.value()))))
}
