//! Adds a `moved` block to the rename of a resource or module call, so that it keeps its state.
//!
//! ```hcl
//! resource "aws_vpc" "new" {}
//!
//! moved {
//!   from = aws_vpc.old
//!   to   = aws_vpc.new
//! }
//! ```

use crate::analysis::symbols::SymbolRename;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::symbol::Occurrence;
use crate::syntax::json::Value;
use crate::syntax::token::TokenKind;
use crate::terraform::model::{FileReferences, Role, SymbolKind};

/// Adds a `moved` block after the definition, if the symbol is a resource or a module call. The uses in
/// existing `moved` blocks are taken out of the rename.
///
/// Fails if a `moved` or `removed` block already has the new address, or if a `removed` block has the old address.
pub(super) fn add(rename: &mut SymbolRename<'_>, files: Files<'_>) -> Result<(), String> {
    let symbol = rename.symbol;
    if ![SymbolKind::Resource.noun(), SymbolKind::Module.noun()].contains(&symbol.kind) {
        return Ok(());
    }

    let prefix = symbol.type_name.as_deref().unwrap_or("module");
    let from = format!("{prefix}.{}", symbol.name);
    let to = format!("{prefix}.{}", rename.name);

    for (path, occurrence) in rename.uses_of_new_name(files).all() {
        let references = files.get::<FileReferences>(path);
        if is_in(&references.moved, occurrence) || is_in(&references.removed, occurrence) {
            let reason = format!("`{to}` is an earlier address in the block");
            return Err(rename.refusal(&reason, path, occurrence.name, files));
        }
    }

    for (path, occurrence) in rename.uses.all() {
        let references = files.get::<FileReferences>(path);
        if is_in(&references.removed, occurrence) {
            let reason = "its address is used by the `removed` block";
            return Err(rename.refusal(reason, path, occurrence.name, files));
        }

        // An override file cannot contain a `moved` block.
        if let Some(definition) = occurrence.role.definition()
            && Role::of_file(path) != Role::Override
        {
            let file = files.get::<ParsedFile>(path);
            let edits = match &file.json {
                Some(tree) => insert_in_json(&file.text, &tree.value, &from, &to),
                None => vec![insert_after(&file, definition, &from, &to)],
            };
            rename.edits.extend(edits.into_iter().map(|edit| (path.to_owned(), edit)));
        }
    }

    // Existing `moved` blocks keep the old name, so that the new block extends their chain.
    for (path, occurrences) in &mut rename.uses.occurrences_by_path {
        let references = files.get::<FileReferences>(path);
        occurrences.retain(|occurrence| !is_in(&references.moved, occurrence));
    }
    Ok(())
}

fn is_in(spans: &[Span], occurrence: &Occurrence) -> bool {
    spans.iter().any(|span| span.covers(occurrence.name))
}

/// Returns the edit that inserts the block at the end of the last line of `definition`, after any
/// comment.
fn insert_after(file: &ParsedFile, definition: Span, from: &str, to: &str) -> Edit {
    let line_end = file
        .native
        .iter()
        .flat_map(|reader| &reader.tokens)
        .filter(|token| token.span.start >= definition.end)
        .find(|token| matches!(token.kind, TokenKind::Newline | TokenKind::LineComment));
    let end = match line_end {
        Some(token) => token.span.end as usize,
        None => file.text.len(),
    };
    let before = &file.text[..end];

    let mut block = format!("\n\nmoved {{\n  from = {from}\n  to   = {to}\n}}");
    if before.contains("\r\n") {
        block = block.replace('\n', "\r\n");
    }
    Edit::insert(before.trim_end_matches(['\r', '\n']).len(), block)
}

/// Returns the edits that add the block to a JSON file, whose `root` is an object or an array of them.
fn insert_in_json(text: &str, root: &Value, from: &str, to: &str) -> Vec<Edit> {
    let block = format!("{{ \"from\": \"{from}\", \"to\": \"{to}\" }}");
    let append = |value: &Value, text| Edit::insert(value.span.end as usize, text);

    let Some(properties @ [.., last]) = root.as_object() else {
        // [{ "resource": … }]
        return match root.as_array() {
            Some([.., last]) => vec![append(last, format!(", {{ \"moved\": {block} }}"))],
            _ => Vec::new(),
        };
    };

    let Some(moved) = properties.iter().find(|property| property.name.value(text) == "moved")
    else {
        // The new property gets the line break and the indentation of the last property.
        let before = &text[..last.name.span.start as usize];
        let space = &before[before.trim_end().len()..];
        return vec![append(&last.value, format!(",{space}\"moved\": [{block}]"))];
    };

    let existing = &moved.value;
    if let Some([.., last]) = existing.as_array() {
        vec![append(last, format!(", {block}"))]
    } else if existing.as_object().is_some() {
        // A single block becomes an array of two.
        let open_array = Edit::insert(existing.span.start as usize, "[");
        vec![open_array, append(existing, format!(", {block}]"))]
    } else {
        // An empty array, or a value that is not a block, is replaced.
        vec![Edit::replace(existing.span, format!("[{block}]"))]
    }
}
