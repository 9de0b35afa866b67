//! Links to other files: schemas, and the sources of local modules and units.

use super::session::{DocumentContext, Session};
use super::syntax::DocumentSyntax;
use crate::source::absolute;
use crate::span::Span;
use gen_lsp_types::{DocumentLink, DocumentLinkParams};
use std::path::{Path, PathBuf};

/// Returns the links of a document.
pub(super) fn links(
    session: &mut Session,
    params: &DocumentLinkParams,
) -> Option<Vec<DocumentLink>> {
    let document = session.document(&params.text_document)?;

    let links = find_links(&document).into_iter().map(|link| DocumentLink {
        range: document.positions.range(link.span),
        target: document.view.uri(&link.target),
        ..DocumentLink::default()
    });
    Some(links.collect())
}

/// Returns the file that the link at `offset` refers to.
pub(super) fn target_at(document: &DocumentContext<'_>, offset: usize) -> Option<PathBuf> {
    let link = find_links(document).into_iter().find(|link| link.span.reaches(offset))?;
    Some(link.target)
}

/// A text in a document that refers to an existing file.
struct FileLink {
    span: Span,
    target: PathBuf,
}

fn find_links(document: &DocumentContext<'_>) -> Vec<FileLink> {
    let DocumentContext { project, path, .. } = document;
    let Some(syntax) = DocumentSyntax::if_native(document) else { return Vec::new() };
    let mut links = Vec::new();

    if let Some((span, target)) = project.schema_link(path, syntax.document())
        && target.is_file()
    {
        links.push(FileLink { span, target });
    }

    // module "network" { source = "./modules/network" }
    let directory = path.parent().unwrap_or(path);
    let blocks = syntax.document().top_level().iter();
    let sources = blocks.filter_map(|block| block.attribute("source")?.literal());
    for source in sources.filter(|source| source.text.starts_with('.')) {
        let module = absolute(directory, Path::new(&*source.text));
        if let Some(target) = project.main_file(path, &module) {
            links.push(FileLink { span: source.span, target });
        }
    }
    links
}
