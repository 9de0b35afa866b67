//! Keeps the results for the last valid text of a document, while the user types and the text has syntax errors.
//!
//! A file with a syntax error is not checked any further. But the blocks that the edit has not touched are as right or
//! wrong as before, so their diagnostics and hints only move. Their fixes are not kept, since they are for the old text.

use super::positions::{PositionEncoding, PositionIndex};
use super::text_edits::small_edits;
use crate::diagnostic::edit::Edit;
use crate::languages::interface::editor::EditorHint;
use crate::span::Span;
use gen_lsp_types::{Diagnostic, Range, Uri};

/// The results for a text without syntax errors.
pub(super) struct LastValid<T> {
    pub(super) text: String,
    /// The spans of its top-level attributes and blocks, in their order.
    pub(super) items: Vec<Span>,
    pub(super) results: Vec<T>,
}

impl<T> LastValid<T> {
    pub(super) const fn empty() -> Self {
        Self { text: String::new(), items: Vec::new(), results: Vec::new() }
    }

    fn change_to(&self, text: &str) -> TextChange<'_> {
        let edits = if self.text == text { Vec::new() } else { small_edits(&self.text, text) };
        TextChange { items: &self.items, edits }
    }
}

impl LastValid<Diagnostic> {
    /// Returns the diagnostics of the untouched blocks, at their places in the new `text` of the document at `uri`.
    pub(super) fn moved_to(
        &self,
        text: &str,
        uri: &Uri,
        encoding: PositionEncoding,
    ) -> Vec<Diagnostic> {
        if self.results.is_empty() {
            return Vec::new();
        }

        let change = self.change_to(text);
        let [old, new] = [&*self.text, text].map(|text| PositionIndex::new(text, encoding));
        let moved = |range: Range| Some(new.range(change.moved(old.span(range))?));

        let move_diagnostic = |diagnostic: &Diagnostic| {
            let mut diagnostic =
                Diagnostic { range: moved(diagnostic.range)?, ..diagnostic.clone() };
            if let Some(related) = &mut diagnostic.related_information {
                related.retain_mut(|related| {
                    let place = &mut related.location;
                    place.uri != *uri
                        || moved(place.range).map(|range| place.range = range).is_some()
                });
            }
            Some(diagnostic)
        };
        self.results.iter().filter_map(move_diagnostic).collect()
    }
}

impl LastValid<EditorHint> {
    /// Returns the hints of the untouched blocks, at their places in the new `text`.
    pub(super) fn moved_to(&self, text: &str) -> Vec<EditorHint> {
        if self.results.is_empty() {
            return Vec::new();
        }

        let change = self.change_to(text);
        let move_hint = |hint: &EditorHint| {
            let offset = change.moved(Span::at(hint.offset))?.start as usize;
            Some(EditorHint { offset, ..hint.clone() })
        };
        self.results.iter().filter_map(move_hint).collect()
    }
}

/// The difference between the last valid text and the current one.
struct TextChange<'a> {
    /// See [`LastValid::items`].
    items: &'a [Span],
    /// In the order of the old text.
    edits: Vec<Edit>,
}

impl TextChange<'_> {
    /// Returns the new place of a `span` in the old text, unless the item around it has changed.
    fn moved(&self, span: Span) -> Option<Span> {
        let index = self.items.partition_point(|item| item.end < span.end);
        let item = self.items.get(index).filter(|item| item.covers(span)).unwrap_or(&span);

        let mut start = span.start as usize;
        for Edit { span: replaced, text, .. } in &self.edits {
            if replaced.end <= item.start {
                start = start + text.len() - replaced.len();
            } else if replaced.start < item.end {
                return None;
            }
        }
        Some(Span::new(start, start + span.len()))
    }
}
