//! Inlay hints: the values that the known inputs give to arguments.

use super::last_valid::LastValid;
use super::markup::DocsFormat;
use super::options::ServerFeature;
use super::positions::PositionIndex;
use super::session::{OpenDocument, Session};
use crate::languages::interface::editor::EditorHint;
use crate::span::Span;
use gen_lsp_types::{InlayHint, InlayHintParams, Label, Tooltip};
use lsp_server::Request;
use std::path::PathBuf;

/// Returns the hints in a range of a document.
pub(super) fn hints(session: &mut Session, params: &InlayHintParams) -> Option<Vec<InlayHint>> {
    let document = session.checked_document(&params.text_document)?;
    let positions = &document.positions;
    let range = Span::new(positions.offset(params.range.start), positions.offset(params.range.end));

    let options = &document.view.client.options;
    let environment = options.environment.as_deref().filter(|name| !name.is_empty());

    let path = document.path.clone();
    let current = document.project.items_if_valid(&path).map(|items| {
        let (editor, cursor) = document.project.cursor(&path, 0, Vec::new());
        let results = editor.hints(&cursor, range, environment);
        LastValid { text: document.text.to_owned(), items, results }
    });

    let OpenDocument { text, last_hints, .. } = session.documents.get_mut(&path)?;
    if let Some(mut current) = current {
        // The editor may have asked for other parts of the same text before.
        if last_hints.text == current.text {
            current
                .results
                .extend(last_hints.results.drain(..).filter(|hint| !range.reaches(hint.offset)));
        }
        *last_hints = current;
    }

    let positions = PositionIndex::new(text, session.client.encoding);
    let hints = last_hints.moved_to(text).into_iter().filter(|hint| range.reaches(hint.offset));
    Some(hints.map(|hint| convert(hint, &positions, session.client.hover_format)).collect())
}

fn convert(hint: EditorHint, positions: &PositionIndex<'_>, format: DocsFormat) -> InlayHint {
    let tooltip = format.convert(hint.tooltip);
    InlayHint {
        position: positions.position(hint.offset),
        label: Label::String(hint.label),
        tooltip: Some(Tooltip::MarkupContent(tooltip)),
        padding_left: Some(true),
        padding_right: None,
        kind: None,
        text_edits: None,
        data: None,
    }
}

/// The state that [`refresh`] keeps between changes.
#[derive(Default)]
pub(super) struct HintRefresh {
    /// The document that was edited last, until the open documents are checked.
    pub(super) edited_document: Option<PathBuf>,
    last_request_id: i32,
}

/// Asks the editor to request the hints again after a change.
pub(super) fn refresh(session: &mut Session) {
    let edited_document = session.hint_refresh.edited_document.take();

    let client = &session.client;
    if !client.refreshes_hints || !client.options.is_enabled(ServerFeature::InlayHints) {
        return;
    }

    // The editor refreshes the hints of the edited document by itself.
    if session.documents.keys().all(|path| Some(path) == edited_document.as_ref()) {
        return;
    }

    session.hint_refresh.last_request_id += 1;
    let id = session.hint_refresh.last_request_id;
    let method = "workspace/inlayHint/refresh".to_owned();
    session.outbox.push(Request::new(id.into(), method, ()).into());
}
