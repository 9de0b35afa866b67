//! Inlay hints: the values that the known inputs give to arguments.

use super::options::Feature;
use super::session::Session;
use crate::analysis::editor::Hint;
use crate::span::Span;
use gen_lsp_types::{InlayHint, InlayHintParams, Label, MarkupContent, MarkupKind, Tooltip};
use lsp_server::Request;

pub(super) fn hints(session: &mut Session, params: &InlayHintParams) -> Option<Vec<InlayHint>> {
    let opened = session.checked(&params.text_document)?;
    let positions = &opened.positions;
    let range = Span::new(positions.offset(params.range.start), positions.offset(params.range.end));

    let (editor, cursor) = opened.project.cursor(&opened.path, 0, Vec::new());
    let hints = editor.hints(
        &cursor,
        range,
        opened.view.client.options.environment.as_deref().filter(|name| !name.is_empty()),
    );
    let convert = |Hint { offset, label, tooltip }| InlayHint {
        position: positions.range(Span::at(offset)).start,
        label: Label::String(label),
        tooltip: Some(Tooltip::MarkupContent(MarkupContent {
            kind: MarkupKind::Markdown,
            value: tooltip,
        })),
        padding_left: Some(true),
        padding_right: None,
        kind: None,
        text_edits: None,
        data: None,
    };
    Some(hints.into_iter().map(convert).collect())
}

/// Asks the editor to request the hints again after a change. By itself, it only does so for the edited document.
pub(super) fn refresh(session: &mut Session) {
    let edited = session.edited.take();
    let has_other_document = session.documents.keys().any(|path| Some(path) != edited.as_ref());
    if has_other_document
        && session.client.refreshes_hints
        && session.client.options.has(Feature::InlayHints)
    {
        session.hint_refreshes += 1;
        session.outbox.push(
            Request::new(
                session.hint_refreshes.into(),
                "workspace/inlayHint/refresh".to_owned(),
                (),
            )
            .into(),
        );
    }
}
