//! Links to other files: schemas, and the sources of local modules and units.

use super::session::{Opened, Session};
use super::syntax::Syntax;
use crate::source::absolute;
use crate::span::Span;
use gen_lsp_types::{
    DocumentLink, DocumentLinkParams, Location, Range, TextDocumentPositionParams,
};
use std::path::{Path, PathBuf};

/// Returns the links of a document.
pub(super) fn links(
    session: &mut Session,
    params: &DocumentLinkParams,
) -> Option<Vec<DocumentLink>> {
    let opened = session.opened(&params.text_document)?;
    let link = |(span, path): (Span, PathBuf)| DocumentLink {
        range: opened.positions.range(span),
        target: opened.view.uri(&path),
        ..DocumentLink::default()
    };
    Some(find(&opened).into_iter().map(link).collect())
}

/// Returns the start of the file that the link at a position refers to.
pub(super) fn target_at(
    session: &mut Session,
    params: &TextDocumentPositionParams,
) -> Option<Location> {
    let opened = session.opened(&params.text_document)?;
    let offset = opened.positions.offset(params.position);
    let (_, path) = find(&opened).into_iter().find(|(span, _)| span.reaches(offset))?;
    Some(Location { uri: opened.view.uri(&path)?, range: Range::default() })
}

/// Returns the spans of the links with the existing files that they refer to.
fn find(opened: &Opened<'_>) -> Vec<(Span, PathBuf)> {
    let Some(syntax) = Syntax::if_native(opened) else { return Vec::new() };
    let schema = opened.project.schema_link(&opened.path, syntax.document());
    let mut links: Vec<_> = schema.into_iter().filter(|(_, path)| path.is_file()).collect();

    let directory = opened.path.parent().unwrap_or(&opened.path);
    let modules = syntax.items(None).filter(|index| syntax.item(*index).is_block());
    for module in modules {
        let Some((source, span)) = syntax.string(Some(module), "source") else { continue };
        if source.starts_with('.') {
            let module = absolute(directory, Path::new(&*source));
            links.extend(opened.project.main_file(&opened.path, &module).map(|path| (span, path)));
        }
    }
    links
}
