//! Requests about the symbol at a position: references, highlights and renaming.
//!
//! The project knows all symbols except the variables of loops, such as `user` in
//! `[for user in var.users : user.name]`. Each request therefore asks [`LoopScopes`] first.

use super::dispatch::RequestError;
use super::loops::LoopScopes;
use super::session::{DocumentContext, Session, SessionView};
use super::sync;
use super::syntax::DocumentSyntax;
use crate::diagnostic::edit::{Edit, apply};
use crate::languages::interface::symbols::{Occurrence, RenameError, Role, Symbol};
use crate::project::{FileEdits, FileOccurrences};
use crate::text::PathText;
use gen_lsp_types::{
    DocumentHighlight, DocumentHighlightKind, DocumentHighlightParams, Location,
    PrepareRenameParams, PrepareRenamePlaceholder, PrepareRenameResult, Range, ReferenceParams,
    RenameParams, WorkspaceEdit,
};
use std::collections::HashMap;

/// Returns all places that refer to a symbol.
pub(super) fn references(session: &mut Session, params: &ReferenceParams) -> Option<Vec<Location>> {
    let includes_definitions = params.context.include_declaration;
    let params = &params.text_document_position_params;
    let document = session.checked_document(&params.text_document)?;
    let offset = document.positions.offset(params.position);

    let symbol = SymbolAtCursor::find(&document, offset, SymbolSearch::AllOccurrences)?;
    Some(symbol.locations(|role| includes_definitions || !matches!(role, Role::Definition(_))))
}

/// Returns the occurrences of a symbol in the same document.
pub(super) fn highlights(
    session: &mut Session,
    params: &DocumentHighlightParams,
) -> Option<Vec<DocumentHighlight>> {
    let params = &params.text_document_position_params;
    let document = session.checked_document(&params.text_document)?;
    let offset = document.positions.offset(params.position);

    let occurrences = if let Some(occurrences) = loop_variable_occurrences(&document, offset) {
        occurrences
    } else {
        let symbol = document.project.symbol_at(&document.path, document.text, offset)?.symbol;
        document.project.occurrences_in(&document.path, document.text, &symbol)
    };

    let highlights = occurrences.iter().map(|occurrence| DocumentHighlight {
        range: document.positions.range(occurrence.name),
        kind: Some(match occurrence.role {
            Role::Definition(_) => DocumentHighlightKind::Write,
            Role::Introduction(_) | Role::Reference => DocumentHighlightKind::Read,
        }),
    });
    Some(highlights.collect())
}

/// Returns the name that can be replaced at a position.
pub(super) fn prepare_rename(
    session: &mut Session,
    params: &PrepareRenameParams,
) -> Result<Option<PrepareRenameResult>, RequestError> {
    let params = &params.text_document_position_params;
    let Some(document) = session.checked_document(&params.text_document) else { return Ok(None) };
    let offset = document.positions.offset(params.position);
    let Some(target) = SymbolAtCursor::find(&document, offset, SymbolSearch::Definitions) else {
        return Ok(None);
    };

    // Without its definition, not all occurrences of the symbol are known.
    if !target.is_defined() {
        let Symbol { kind, name, .. } = target.symbol;
        let message = format!("the {kind} `{name}` is not defined in these files");
        return Err(RequestError::failed(message));
    }

    let result = PrepareRenamePlaceholder { range: target.range, placeholder: target.symbol.name };
    Ok(Some(PrepareRenameResult::PrepareRenamePlaceholder(result)))
}

/// Renames a symbol in all files.
pub(super) fn rename(
    session: &mut Session,
    params: &RenameParams,
) -> Result<Option<WorkspaceEdit>, RequestError> {
    // Edits for an outdated text would damage the file.
    sync::poll(session);

    let cursor = &params.text_document_position_params;
    let Some(document) = session.checked_document(&cursor.text_document) else { return Ok(None) };
    let offset = document.positions.offset(cursor.position);

    let files = rename_edits(&document, offset, &params.new_name)
        .map_err(|error| RequestError::failed(error.to_string()))?;
    if files.is_empty() {
        return Ok(None);
    }

    let mut changes = HashMap::new();
    for FileEdits { path, text, edits } in files {
        let Some(uri) = document.view.uri(&path) else {
            return Err(RequestError::failed(format!("cannot edit `{}`", path.with_slashes())));
        };
        let positions = document.view.positions(&path, &text);

        // A name of another length can break the alignment. If it does not, each edit stays a whole name.
        let formatted = document.project.with_edits(&path, &text, &edits);
        let text_edits =
            match formatted.filter(|formatted| apply(&text, &edits).as_ref() != Some(formatted)) {
                Some(formatted) => positions.edits_to(&formatted),
                None => edits.iter().map(|edit| positions.edit(edit)).collect(),
            };
        changes.insert(uri, text_edits);
    }
    Ok(Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() }))
}

/// Returns the edits that rename the symbol at `offset`, or the reason why the rename is refused.
fn rename_edits(
    document: &DocumentContext<'_>,
    offset: usize,
    new_name: &str,
) -> Result<Vec<FileEdits>, RenameError> {
    let DocumentContext { project, path, text, .. } = document;

    let syntax = DocumentSyntax::or_empty(document);
    let loops = LoopScopes::at(&syntax, offset);
    if let Some(occurrences) = loops.occurrences(offset) {
        let edits = rename_loop_variable(&syntax, &loops, &occurrences, new_name)?;
        if edits.is_empty() {
            return Ok(Vec::new());
        }
        return Ok(vec![FileEdits { path: path.clone(), text: (*text).into(), edits }]);
    }

    let Some(Occurrence { symbol, .. }) = project.symbol_at(path, text, offset) else {
        return Err(RenameError::NoSymbol);
    };
    if symbol.name == new_name {
        return Ok(Vec::new());
    }
    project.rename(path, &symbol, new_name)
}

/// Returns the edits for the `occurrences` of a loop variable, of which the first is its definition.
fn rename_loop_variable(
    syntax: &DocumentSyntax<'_>,
    loops: &LoopScopes<'_>,
    occurrences: &[Occurrence],
    new_name: &str,
) -> Result<Vec<Edit>, RenameError> {
    let definition = &occurrences[0];
    let old_name = &definition.symbol.name;
    if old_name == new_name {
        return Ok(Vec::new());
    }
    if syntax.has_errors {
        return Err(RenameError::SyntaxError(old_name.clone()));
    }
    loops.check_new_name(definition.name, new_name)?;

    Ok(occurrences.iter().map(|occurrence| Edit::replace(occurrence.name, new_name)).collect())
}

/// Returns the occurrences of the loop variable whose name is at `offset`.
fn loop_variable_occurrences(
    document: &DocumentContext<'_>,
    offset: usize,
) -> Option<Vec<Occurrence>> {
    LoopScopes::at(&DocumentSyntax::or_empty(document), offset).occurrences(offset)
}

/// What a request needs to know about a symbol from the files of the project.
#[derive(Clone, Copy)]
pub(super) enum SymbolSearch {
    Definitions,
    AllOccurrences,
}

/// A symbol at a position, with its occurrences.
pub(super) struct SymbolAtCursor<'s> {
    symbol: Symbol,
    /// The range of the name at the position.
    range: Range,
    /// The files with occurrences. There are none if it is not known which files define the symbol.
    files: Vec<FileOccurrences>,
    view: SessionView<'s>,
}

impl<'s> SymbolAtCursor<'s> {
    /// Returns the symbol at `offset`, with the occurrences that `search` finds in the project.
    pub(super) fn find(
        document: &DocumentContext<'s>,
        offset: usize,
        search: SymbolSearch,
    ) -> Option<Self> {
        let DocumentContext { path, text, positions, project, .. } = document;
        let view = document.view;

        if let Some(occurrences) = loop_variable_occurrences(document, offset) {
            let Occurrence { symbol, name, .. } =
                occurrences.iter().find(|occurrence| occurrence.name.reaches(offset))?.clone();
            let files =
                vec![FileOccurrences { path: path.clone(), text: (*text).to_owned(), occurrences }];
            return Some(Self { symbol, range: positions.range(name), files, view });
        }

        let Occurrence { symbol, name, .. } = project.symbol_at(path, text, offset)?;
        let files = match search {
            SymbolSearch::Definitions => project.definitions_of(path, &symbol),
            SymbolSearch::AllOccurrences => project.occurrences(path, &symbol),
        };
        Some(Self { symbol, range: positions.range(name), files: files.unwrap_or_default(), view })
    }

    /// Returns the locations of the occurrences that `is_wanted` accepts.
    fn locations(&self, is_wanted: impl Fn(Role) -> bool) -> Vec<Location> {
        let mut locations = Vec::new();
        for FileOccurrences { path, text, occurrences } in &self.files {
            let Some(uri) = self.view.uri(path) else { continue };
            let positions = self.view.positions(path, text);

            for occurrence in occurrences.iter().filter(|occurrence| is_wanted(occurrence.role)) {
                let range = positions.range(occurrence.name);
                locations.push(Location { uri: uri.clone(), range });
            }
        }
        locations
    }

    /// Returns the definitions, or else the places that introduce the symbol.
    pub(super) fn definitions(&self) -> Vec<Location> {
        let definitions = self.locations(|role| matches!(role, Role::Definition(_)));
        if definitions.is_empty() {
            return self.locations(|role| matches!(role, Role::Introduction(_)));
        }
        definitions
    }

    fn is_defined(&self) -> bool {
        let mut occurrences = self.files.iter().flat_map(|file| &file.occurrences);
        occurrences.any(|occurrence| occurrence.role.definition().is_some())
    }
}
