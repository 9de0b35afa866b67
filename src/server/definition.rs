//! Go to definition, from any part of a reference, from a link or from a path.

use super::cursor_context::CursorContext;
use super::links;
use super::loops::LoopScopes;
use super::navigation::{SymbolAtCursor, SymbolSearch};
use super::session::{DocumentContext, Session};
use super::syntax::DocumentSyntax;
use crate::languages::interface::editor::EditorTarget;
use crate::syntax::token::{Token, TokenKind};
use gen_lsp_types::{Definition, DefinitionParams, DefinitionResponse, Location, Range};
use std::iter;

/// Returns the definitions of the reference at a position, or the file that a link refers to.
pub(super) fn definition(
    session: &mut Session,
    params: &DefinitionParams,
) -> Option<DefinitionResponse> {
    let params = &params.text_document_position_params;
    let document = session.checked_document(&params.text_document)?;
    let syntax = DocumentSyntax::or_empty(&document);
    let cursor = document.positions.offset(params.position);

    let locations = iter::once(cursor)
        .chain(other_names_of_reference(&syntax, cursor))
        .find_map(|offset| definitions_at(&document, &syntax, offset))
        .or_else(|| files_at(&document, &syntax, cursor));

    // A built-in symbol has an empty list of definitions. Other code has no answer at all.
    if locations.is_none() {
        document.project.symbol_at(&document.path, document.text, cursor)?;
    }
    let locations = locations.unwrap_or_default();
    Some(DefinitionResponse::Definition(Definition::LocationList(locations)))
}

/// Returns the definitions of the name at `offset`, if there are any.
fn definitions_at(
    document: &DocumentContext<'_>,
    syntax: &DocumentSyntax<'_>,
    offset: usize,
) -> Option<Vec<Location>> {
    let symbol = SymbolAtCursor::find(document, offset, SymbolSearch::Definitions);
    let definitions = symbol.map_or_default(|symbol| symbol.definitions());
    if !definitions.is_empty() {
        return Some(definitions);
    }

    let context = CursorContext::new(document, syntax, offset);
    let target = iterator_at(&context).or_else(|| context.editor.definition(&context.cursor))?;
    let text = context.cursor.files.text(&target.path)?;
    let path = document.project.display_path(&target.path);
    Some(vec![Location {
        uri: document.view.uri(&path)?,
        range: document.view.positions(&path, &text).range(target.span),
    }])
}

/// Returns the place at which a `dynamic` block names the iterator at the cursor.
fn iterator_at(context: &CursorContext<'_>) -> Option<EditorTarget> {
    let CursorContext { syntax, cursor, .. } = context;
    let name = LoopScopes::at(syntax, cursor.offset).free_name_at(cursor.offset)?;
    let iterator =
        context.iterators().into_iter().rfind(|iterator| iterator.text(syntax.text) == name)?;
    Some(EditorTarget { path: cursor.path.clone(), span: iterator.span })
}

/// Returns the starts of the files that the link or the path at `offset` names.
fn files_at(
    document: &DocumentContext<'_>,
    syntax: &DocumentSyntax<'_>,
    offset: usize,
) -> Option<Vec<Location>> {
    let mut paths = Vec::from_iter(links::target_at(document, offset));
    if paths.is_empty() {
        let CursorContext { editor, cursor, .. } = CursorContext::new(document, syntax, offset);
        paths.extend(
            editor.files_at(&cursor).iter().map(|path| document.project.display_path(path)),
        );
    }

    let uris = paths.iter().filter_map(|path| document.view.uri(path));
    let locations: Vec<_> = uris.map(|uri| Location { uri, range: Range::default() }).collect();
    (!locations.is_empty()).then_some(locations)
}

/// Returns the offsets of the other names in the reference at `offset`, in the order in which they are tried.
///
/// The earlier names come first, the nearest at the start: `id` in `module.app.server.id` is a part of `server`.
/// The later names are for the start of a reference, such as `var` in `var.region`.
fn other_names_of_reference(syntax: &DocumentSyntax<'_>, offset: usize) -> Vec<usize> {
    let Some(name) = syntax.token_at(offset).filter(|token| token.kind == TokenKind::Identifier)
    else {
        return Vec::new();
    };
    let index = syntax.tokens_before(name.span.start as usize).len();
    let (before, after) = (&syntax.tokens()[..index], &syntax.tokens()[index + 1..]);

    let later_names = after.as_chunks().0.iter().map_while(|&[dot, name]| {
        (dot.kind == TokenKind::Dot && name.kind == TokenKind::Identifier).then_some(name)
    });
    let names = earlier_names(before).into_iter().chain(later_names);
    names.map(|name| name.span.start as usize).collect()
}

/// Returns the names of the unfinished reference at the end of `tokens`, from the last to the first. For
/// `a.b[0].`, these are `b` and `a`.
fn earlier_names(mut tokens: &[Token]) -> Vec<Token> {
    let mut names = Vec::new();
    while let [before @ .., dot] = tokens
        && dot.kind == TokenKind::Dot
        && let [rest @ .., step] = without_indexes(before)
    {
        match step.kind {
            TokenKind::Identifier => names.push(*step),
            // `.0` and `.*` select elements.
            TokenKind::Number | TokenKind::Star => {}
            _ => break,
        }
        tokens = rest;
    }
    names
}

/// Removes the indexes at the end of `tokens`, such as `[var.key][0]`.
fn without_indexes(mut tokens: &[Token]) -> &[Token] {
    let mut depth = 0_usize;
    while let [rest @ .., last] = tokens {
        match last.kind {
            TokenKind::CloseBracket => depth += 1,
            _ if depth == 0 => break,
            TokenKind::OpenBracket => depth -= 1,
            _ => {}
        }
        tokens = rest;
    }
    tokens
}
