//! The types that inference has found for the expressions of a unit, for lints and editors.

use super::Type;
use super::unify::common;
use crate::span::Span;
use foldhash::{HashMap, HashMapExt};
use smallvec::SmallVec;
use std::sync::OnceLock;

/// The types of expressions, and of each traversal up to one of its steps.
#[derive(Default)]
pub(crate) struct TypeTable {
    recorded: Vec<Typed>,
    /// The positions in `recorded`. It is built on first use, since most units never need it.
    index: OnceLock<HashMap<Place, SmallVec<[usize; 1]>>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Place {
    file: u32,
    span: Span,
}

struct Typed {
    place: Place,
    of: Type,
}

impl TypeTable {
    pub(crate) fn record(&mut self, file: usize, span: Span, of: &Type) {
        self.recorded.push(Typed { place: Place { file: file as u32, span }, of: of.clone() });
    }

    /// Returns the position for [`Self::forget_since`].
    pub(crate) fn position(&self) -> usize {
        self.recorded.len()
    }

    /// Drops the types of a value that is going to be inferred again.
    pub(crate) fn forget_since(&mut self, position: usize) {
        self.recorded.truncate(position);
    }

    /// Returns the type of the expression at `span`. In a loop, it is what all rounds have in common.
    pub(crate) fn get(&self, file: usize, span: Span) -> Option<Type> {
        let index = self.index.get_or_init(|| {
            let mut index: HashMap<_, SmallVec<_>> = HashMap::with_capacity(self.recorded.len());
            for (position, typed) in self.recorded.iter().enumerate() {
                index.entry(typed.place).or_default().push(position);
            }
            index
        });
        let positions = index.get(&Place { file: file as u32, span })?;
        let types = || positions.iter().map(|position| &self.recorded[*position].of);
        let first = types().next()?;
        Some(if types().all(|of| of == first) { first.clone() } else { common(types()) })
    }

    /// Returns the smallest expression around an offset, with the type that it had last.
    pub(crate) fn innermost(&self, file: usize, offset: usize) -> Option<(Span, &Type)> {
        let is_around = |Typed { place, .. }: &&Typed| {
            place.file as usize == file && place.span.contains(offset)
        };
        let around = self.recorded.iter().rev().filter(is_around);
        let typed = around.min_by_key(|typed| typed.place.span.len())?;
        Some((typed.place.span, &typed.of))
    }
}
