//! The outline of a document, and the symbols of all folders.

use super::positions::PositionIndex;
use super::session::Session;
use super::syntax::DocumentSyntax;
use crate::languages::interface::symbols::Symbol;
use crate::project::FileOccurrences;
use crate::syntax::document::BodyItems;
use gen_lsp_types::{
    BaseSymbolInformation, DocumentSymbol, DocumentSymbolParams, DocumentSymbolResponse, Location,
    SymbolInformation, SymbolKind, Uri, WorkspaceSymbol, WorkspaceSymbolLocation,
    WorkspaceSymbolParams, WorkspaceSymbolResponse,
};

/// Maximum depth of the outline. Editors do not show more, and JSON can be nested very deeply.
const MAX_DEPTH: usize = 32;

/// Maximum number of items that are listed for one body.
const MAX_ITEMS: usize = 10_000;

/// Returns the attributes and blocks of a document. Items after a syntax error are included.
pub(super) fn outline(
    session: &mut Session,
    params: &DocumentSymbolParams,
) -> Option<DocumentSymbolResponse> {
    let document = session.document(&params.text_document)?;
    let syntax = DocumentSyntax::if_native(&document)?;

    let symbols = symbols_in_body(syntax.document().top_level(), &document.positions, 0);
    if document.view.client.nests_symbols {
        return Some(DocumentSymbolResponse::DocumentSymbolList(symbols));
    }

    let mut flat_list = Vec::new();
    flatten(symbols, None, &params.text_document.uri, &mut flat_list);
    Some(DocumentSymbolResponse::SymbolInformationList(flat_list))
}

/// Returns a symbol for each item of a block, or of the file. `depth` is the number of blocks around the items.
fn symbols_in_body(
    items: BodyItems<'_>,
    positions: &PositionIndex<'_>,
    depth: usize,
) -> Vec<DocumentSymbol> {
    let mut symbols = Vec::new();
    for item in items.iter().take(MAX_ITEMS) {
        let header = item.header();
        let words: Vec<&str> = item.text(header).split_whitespace().collect();
        let children = (item.is_block() && depth < MAX_DEPTH)
            .then(|| symbols_in_body(item.items(), positions, depth + 1));

        #[expect(deprecated, reason = "the field must be set")]
        symbols.push(DocumentSymbol {
            name: words.join(" "),
            detail: None,
            kind: if item.is_block() { SymbolKind::Class } else { SymbolKind::Property },
            tags: None,
            deprecated: None,
            range: positions.range(item.extent()),
            selection_range: positions.range(header),
            children,
        });
    }
    symbols
}

/// Appends `symbols` to `out`, each followed by its children.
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

/// Returns the symbols of all folders whose names contain the query.
pub(super) fn workspace_symbols(
    session: &mut Session,
    params: &WorkspaceSymbolParams,
) -> Option<WorkspaceSymbolResponse> {
    if session.folders.is_empty() {
        return None;
    }

    for folder in &mut session.folders {
        folder.project.mark_outdated_files();
    }

    let view = session.view();
    let mut symbols = Vec::new();
    for folder in &session.folders {
        for FileOccurrences { path, text, occurrences } in folder.project.definitions(&params.query)
        {
            let Some(uri) = view.uri(&path) else { continue };
            let positions = view.positions(&path, &text);

            for definition in occurrences {
                let location =
                    Location { uri: uri.clone(), range: positions.range(definition.name) };
                symbols.push(workspace_symbol(definition.symbol, location));
            }
        }
    }
    Some(WorkspaceSymbolResponse::WorkspaceSymbolList(symbols))
}

fn workspace_symbol(symbol: Symbol, location: Location) -> WorkspaceSymbol {
    WorkspaceSymbol {
        location: WorkspaceSymbolLocation::Location(location),
        data: None,
        base_symbol_information: BaseSymbolInformation {
            name: symbol.name,
            kind: SymbolKind::Class,
            tags: None,
            container_name: Some(symbol.kind.to_owned()),
        },
    }
}
