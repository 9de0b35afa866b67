//! Requests about the symbol at a position: definition, references, highlights and renaming.

use super::dispatch::Failure;
use super::loops::Loops;
use super::session::{Opened, Session, View};
use super::syntax::Syntax;
use super::{links, sync};
use crate::diagnostic::edit::Edit;
use crate::project::{FileEdits, FileOccurrences, Project};
use crate::symbol::{Occurrence, Role, Symbol};
use gen_lsp_types::{
    Definition, DefinitionParams, DefinitionResponse, DocumentHighlight, DocumentHighlightKind,
    DocumentHighlightParams, Location, PrepareRenameParams, PrepareRenamePlaceholder,
    PrepareRenameResult, Range, ReferenceParams, RenameParams, TextDocumentPositionParams,
    WorkspaceEdit,
};
use std::path::Path;

/// A symbol at a position, with its occurrences.
struct SymbolAtCursor<'s> {
    view: View<'s>,
    /// The occurrence at the position.
    here: Occurrence,
    range: Range,
    /// Its occurrences, or `None` if it is not known which files define it.
    files: Option<Vec<FileOccurrences>>,
}

/// Returns the symbol at a position, with the occurrences that `search` finds in the project.
fn find<'s>(
    session: &'s mut Session,
    params: &TextDocumentPositionParams,
    search: fn(&Project, &Path, &Symbol) -> Option<Vec<FileOccurrences>>,
) -> Option<SymbolAtCursor<'s>> {
    let opened = session.checked(&params.text_document)?;
    let offset = opened.positions.offset(params.position);
    let (here, files) = if let Some(occurrences) = loop_variable(&opened, offset) {
        let here = occurrences.iter().find(|found| found.name.reaches(offset))?.clone();
        let file = FileOccurrences {
            path: opened.path.clone(),
            text: opened.text.to_owned(),
            occurrences,
        };
        (here, Some(vec![file]))
    } else {
        let here = opened.project.symbol_at(&opened.path, opened.text, offset)?;
        let files = search(opened.project, &opened.path, &here.symbol);
        (here, files)
    };
    Some(SymbolAtCursor {
        range: opened.positions.range(here.name),
        files,
        here,
        view: opened.view,
    })
}

/// Returns the occurrences of the variable of a loop whose name is at `offset`.
fn loop_variable(opened: &Opened<'_>, offset: usize) -> Option<Vec<Occurrence>> {
    Loops::at(&Syntax::of(opened), offset).occurrences(offset)
}

impl SymbolAtCursor<'_> {
    /// Returns the locations of the occurrences that `is_wanted` accepts.
    fn locations(&self, is_wanted: impl Fn(Role) -> bool) -> Vec<Location> {
        let mut locations = Vec::new();
        for FileOccurrences { path, text, occurrences } in self.files.iter().flatten() {
            let Some(uri) = self.view.uri(path) else { continue };
            let positions = self.view.positions(text);
            let wanted = occurrences.iter().filter(|found| is_wanted(found.role));
            locations.extend(
                wanted
                    .map(|found| Location { uri: uri.clone(), range: positions.range(found.name) }),
            );
        }
        locations
    }

    /// Returns the definitions, or else the places that introduce the symbol.
    fn definitions(&self) -> Vec<Location> {
        let definitions = self.locations(|role| matches!(role, Role::Definition(_)));
        if definitions.is_empty() {
            return self.locations(|role| matches!(role, Role::Introduction(_)));
        }
        definitions
    }
}

/// Returns the definitions of a symbol, or the file that a link refers to.
pub(super) fn definition(
    session: &mut Session,
    params: &DefinitionParams,
) -> Option<DefinitionResponse> {
    let params = &params.text_document_position_params;
    let locations = match find(session, params, Project::definitions_of) {
        Some(found) => found.definitions(),
        None => vec![links::target_at(session, params)?],
    };
    Some(DefinitionResponse::Definition(Definition::LocationList(locations)))
}

/// Returns all places that refer to a symbol.
pub(super) fn references(session: &mut Session, params: &ReferenceParams) -> Option<Vec<Location>> {
    let found = find(session, &params.text_document_position_params, Project::occurrences)?;
    let with_definitions = params.context.include_declaration;
    Some(found.locations(|role| with_definitions || !matches!(role, Role::Definition(_))))
}

/// Returns the occurrences of a symbol in the same document.
pub(super) fn highlights(
    session: &mut Session,
    params: &DocumentHighlightParams,
) -> Option<Vec<DocumentHighlight>> {
    let params = &params.text_document_position_params;
    let opened = session.checked(&params.text_document)?;
    let offset = opened.positions.offset(params.position);

    let of_symbol = || {
        let symbol = opened.project.symbol_at(&opened.path, opened.text, offset)?.symbol;
        Some(opened.project.occurrences_in(&opened.path, opened.text, &symbol))
    };
    let found = loop_variable(&opened, offset).or_else(of_symbol)?.into_iter();

    let highlight = |found: Occurrence| DocumentHighlight {
        range: opened.positions.range(found.name),
        kind: Some(match found.role {
            Role::Definition(_) => DocumentHighlightKind::Write,
            _ => DocumentHighlightKind::Read,
        }),
    };
    Some(found.map(highlight).collect())
}

/// Returns the name that can be replaced at a position.
pub(super) fn prepare_rename(
    session: &mut Session,
    params: &PrepareRenameParams,
) -> Result<Option<PrepareRenameResult>, Failure> {
    let Some(found) = find(session, &params.text_document_position_params, Project::definitions_of)
    else {
        return Ok(None);
    };
    check_definition(&found)?;
    let placeholder = found.here.symbol.name;
    let result = PrepareRenamePlaceholder { range: found.range, placeholder };
    Ok(Some(PrepareRenameResult::PrepareRenamePlaceholder(result)))
}

/// Renames a symbol in all files.
pub(super) fn rename(
    session: &mut Session,
    params: &RenameParams,
) -> Result<Option<WorkspaceEdit>, Failure> {
    let at = &params.text_document_position_params;
    // Edits for an outdated text would damage the file.
    sync::poll(session);
    let Some(opened) = session.checked(&at.text_document) else { return Ok(None) };
    let offset = opened.positions.offset(at.position);
    let view = opened.view;
    let all = edits_of_rename(&opened, offset, &params.new_name).map_err(Failure::new)?;
    if all.is_empty() {
        return Ok(None);
    }

    let mut changes = std::collections::HashMap::new();
    for FileEdits { path, text, edits } in all {
        let uri = view
            .uri(&path)
            .ok_or_else(|| Failure::new(format!("cannot edit `{}`", path.display())))?;
        let positions = view.positions(&text);
        changes.insert(uri, edits.iter().map(|edit| positions.edit(edit)).collect());
    }
    Ok(Some(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() }))
}

/// Returns the edits that give the name at `offset` a `new_name`, or why that is refused.
fn edits_of_rename(
    opened: &Opened<'_>,
    offset: usize,
    new_name: &str,
) -> Result<Vec<FileEdits>, String> {
    let Opened { project, path, text, .. } = opened;
    let syntax = Syntax::of(opened);
    let loops = Loops::at(&syntax, offset);
    let Some(all) = loops.occurrences(offset) else {
        let here =
            project.symbol_at(path, text, offset).ok_or("there is no symbol at this position")?;
        let is_same = here.symbol.name == new_name;
        return if is_same { Ok(Vec::new()) } else { project.rename(path, &here.symbol, new_name) };
    };

    let Occurrence { symbol, name: definition, .. } = &all[0];
    if symbol.name == new_name {
        return Ok(Vec::new());
    }
    if syntax.has_errors {
        return Err(format!(
            "cannot rename `{}`: there is a syntax error in the file",
            symbol.name
        ));
    }

    loops.check_new_name(*definition, new_name)?;
    let edits = all.iter().map(|found| Edit::replace(found.name, new_name)).collect();
    Ok(vec![FileEdits { path: path.clone(), text: (*text).into(), edits }])
}

/// Checks that the files define the symbol, so that all of its occurrences are known.
fn check_definition(found: &SymbolAtCursor<'_>) -> Result<(), Failure> {
    let mut occurrences = found.files.iter().flatten().flat_map(|file| &file.occurrences);
    if occurrences.any(|found| found.role.definition().is_some()) {
        return Ok(());
    }
    let symbol = &found.here.symbol;
    Err(Failure::new(format!(
        "the {} `{}` is not defined in these files",
        symbol.kind, symbol.name
    )))
}
