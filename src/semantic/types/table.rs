//! The types that inference has found for the expressions of a unit, for lints and editors.

use super::Type;
use super::unify::common;
use crate::id::{FileId, Id};
use crate::span::Span;
use std::sync::OnceLock;

/// The types of expressions, and of each traversal up to one of its steps.
///
/// Nothing may be recorded for a file after the first call of [`Self::get`] for that file: the
/// call builds an index, which is never updated.
#[derive(Default)]
pub(crate) struct TypeTable {
    files: Vec<FileTypes>,
}

/// The types in one file.
#[derive(Default)]
struct FileTypes {
    /// The spans and their types, in the order of inference.
    recorded: Vec<(Span, Type)>,
    /// The [`sort_key`] and the position of each entry in `recorded`, sorted. It is built on first
    /// use, since most files never need it.
    index: OnceLock<Vec<(u64, u32)>>,
}

impl TypeTable {
    /// Records the type of the expression at `span` in `file`.
    pub(crate) fn record(&mut self, file: FileId, span: Span, value: &Type) {
        if self.files.len() <= file.index() {
            self.files.resize_with(file.index() + 1, FileTypes::default);
        }

        // A traversal is observed twice in a row: after its last step, and as an expression.
        let recorded = &mut self.files[file].recorded;
        let is_repeated = recorded
            .last()
            .is_some_and(|(last_span, last_value)| *last_span == span && last_value == value);
        if !is_repeated {
            recorded.push((span, value.clone()));
        }
    }

    /// Returns the type of the expression at `span`. In a loop, this is the common type of all
    /// iterations.
    pub(crate) fn get(&self, file: FileId, span: Span) -> Option<Type> {
        let FileTypes { recorded, index } = self.files.get(file.index())?;
        let index = index.get_or_init(|| index_by_span(recorded));

        let wanted_key = sort_key(span);
        let start = index.partition_point(|(key, _)| *key < wanted_key);
        let types = index[start..]
            .iter()
            .take_while(|(key, _)| *key == wanted_key)
            .map(|(_, position)| &recorded[*position as usize].1);

        let first = types.clone().next()?;
        let are_equal = types.clone().all(|value| value == first);
        Some(if are_equal { first.clone() } else { common(types) })
    }

    /// Returns the smallest expression around an offset, with the last type recorded for it.
    pub(crate) fn innermost(&self, file: FileId, offset: usize) -> Option<(Span, &Type)> {
        let recorded = &self.files.get(file.index())?.recorded;
        let (span, value) = recorded
            .iter()
            .rev()
            .filter(|(span, _)| span.contains(offset))
            .min_by_key(|(span, _)| span.len())?;
        Some((*span, value))
    }
}

/// Returns the end of a span and then its start, backwards. Inference visits the parts of an expression before the
/// whole, so the types are recorded in long runs of this order.
fn sort_key(span: Span) -> u64 {
    u64::from(span.end) << u32::BITS | u64::from(!span.start)
}

/// Builds [`FileTypes::index`].
#[expect(
    clippy::stable_sort_primitive,
    reason = "it merges the runs, and the unstable sort does not"
)]
fn index_by_span(recorded: &[(Span, Type)]) -> Vec<(u64, u32)> {
    let mut index: Vec<_> = recorded.iter().map(|(span, _)| sort_key(*span)).zip(0..).collect();
    index.sort();
    index
}
