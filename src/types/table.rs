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
    files: Vec<FileTypes>,
}

#[derive(Default)]
struct FileTypes {
    recorded: Vec<(Span, Type)>,
    /// The positions in `recorded`. It is built on first use, since most files never need it.
    index: OnceLock<HashMap<Span, SmallVec<[u32; 2]>>>,
}

impl TypeTable {
    pub(crate) fn record(&mut self, file: usize, span: Span, of: &Type) {
        if self.files.len() <= file {
            self.files.resize_with(file + 1, FileTypes::default);
        }
        let recorded = &mut self.files[file].recorded;
        // A traversal is also its last step.
        if recorded.last().is_none_or(|(last, earlier)| *last != span || earlier != of) {
            recorded.push((span, of.clone()));
        }
    }

    /// Returns the position for [`Self::forget_since`].
    pub(crate) fn position(&self, file: usize) -> usize {
        self.files.get(file).map_or(0, |types| types.recorded.len())
    }

    /// Drops the types of a value that is going to be inferred again.
    pub(crate) fn forget_since(&mut self, file: usize, position: usize) {
        if let Some(types) = self.files.get_mut(file) {
            types.recorded.truncate(position);
        }
    }

    /// Returns the type of the expression at `span`. In a loop, it is what all rounds have in common.
    pub(crate) fn get(&self, file: usize, span: Span) -> Option<Type> {
        let FileTypes { recorded, index } = self.files.get(file)?;
        let index = index.get_or_init(|| {
            let mut index: HashMap<_, SmallVec<_>> = HashMap::with_capacity(recorded.len());
            for ((span, _), position) in recorded.iter().zip(0..) {
                index.entry(*span).or_default().push(position);
            }
            index
        });
        let positions = index.get(&span)?;
        let types = || positions.iter().map(|position| &recorded[*position as usize].1);
        let first = types().next()?;
        Some(if types().all(|of| of == first) { first.clone() } else { common(types()) })
    }

    /// Returns the smallest expression around an offset, with the type that it had last.
    pub(crate) fn innermost(&self, file: usize, offset: usize) -> Option<(Span, &Type)> {
        let around =
            self.files.get(file)?.recorded.iter().rev().filter(|(span, _)| span.contains(offset));
        around.min_by_key(|(span, _)| span.len()).map(|(span, of)| (*span, of))
    }
}
