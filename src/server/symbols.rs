//! The outline of a document, and the symbols of all folders.

use super::session::Session;
use super::syntax::Syntax;
use crate::project::FileOccurrences;
use gen_lsp_types::{
    BaseSymbolInformation, DocumentSymbol, DocumentSymbolParams, DocumentSymbolResponse, Location,
    SymbolInformation, SymbolKind, Uri, WorkspaceSymbol, WorkspaceSymbolLocation,
    WorkspaceSymbolParams, WorkspaceSymbolResponse,
};

/// Maximum depth of the outline. Editors do not show more, and JSON can be nested very deeply.
const MAX_DEPTH: usize = 32;

/// Maximum number of items that are listed for one body.
const MAX_ITEMS: usize = 10_000;

/// Returns the attributes and blocks of a document. Those after a syntax error are included.
pub(super) fn outline(
    session: &mut Session,
    params: &DocumentSymbolParams,
) -> Option<DocumentSymbolResponse> {
    let opened = session.opened(&params.text_document)?;
    let syntax = Syntax::if_native(&opened)?;
    let range = |span| opened.positions.range(span);
    let symbols = items(&syntax, None, &range, 0);
    if opened.view.client.nests_symbols {
        return Some(DocumentSymbolResponse::DocumentSymbolList(symbols));
    }

    let mut list = Vec::new();
    flatten(symbols, None, &params.text_document.uri, &mut list);
    Some(DocumentSymbolResponse::SymbolInformationList(list))
}

/// Appends `symbols`, each followed by its children.
fn flatten(
    symbols: Vec<DocumentSymbol>,
    parent: Option<&str>,
    uri: &Uri,
    out: &mut Vec<SymbolInformation>,
) {
    for DocumentSymbol { name, kind, range, children, .. } in symbols {
        let container_name = parent.map(str::to_owned);
        let base = BaseSymbolInformation { name: name.clone(), kind, tags: None, container_name };
        out.push(SymbolInformation::new(None, Location { uri: uri.clone(), range }, base));
        flatten(children.unwrap_or_default(), Some(&name), uri, out);
    }
}

fn items(
    syntax: &Syntax<'_>,
    block: Option<usize>,
    range: &dyn Fn(crate::span::Span) -> gen_lsp_types::Range,
    depth: usize,
) -> Vec<DocumentSymbol> {
    let symbol = |index: usize| {
        let item = syntax.item(index);
        let header = syntax.header(item);
        let children = (item.is_block() && depth < MAX_DEPTH)
            .then(|| items(syntax, Some(index), range, depth + 1));
        #[expect(deprecated, reason = "the field must be set")]
        DocumentSymbol {
            name: syntax.text[header.range()].split_whitespace().collect::<Vec<_>>().join(" "),
            detail: None,
            kind: if item.is_block() { SymbolKind::Class } else { SymbolKind::Property },
            tags: None,
            deprecated: None,
            range: range(syntax.span(item)),
            selection_range: range(header),
            children,
        }
    };
    syntax.items(block).take(MAX_ITEMS).map(symbol).collect()
}

/// Returns the symbols of all folders whose names contain the query.
pub(super) fn workspace(
    session: &mut Session,
    params: &WorkspaceSymbolParams,
) -> Option<WorkspaceSymbolResponse> {
    if session.folders.is_empty() {
        return None;
    }

    let mut symbols = Vec::new();
    for project in session.folders.iter_mut().map(|folder| &mut folder.project) {
        project.mark_outdated_files();
    }
    for project in session.folders.iter().map(|folder| &folder.project) {
        for FileOccurrences { path, text, occurrences } in project.definitions(&params.query) {
            let view = session.view();
            let Some(uri) = view.uri(&path) else { continue };
            let positions = view.positions(&text);
            symbols.extend(occurrences.into_iter().map(|found| WorkspaceSymbol {
                location: WorkspaceSymbolLocation::Location(Location {
                    uri: uri.clone(),
                    range: positions.range(found.name),
                }),
                data: None,
                base_symbol_information: BaseSymbolInformation {
                    name: found.symbol.name,
                    kind: SymbolKind::Class,
                    tags: None,
                    container_name: Some(found.symbol.kind.to_owned()),
                },
            }));
        }
    }
    Some(WorkspaceSymbolResponse::WorkspaceSymbolList(symbols))
}
