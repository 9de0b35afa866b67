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

use super::module_symbol::kind_of;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::edit::Edit;
use crate::languages::interface::symbols::SymbolRename;
use crate::languages::interface::symbols::{Occurrence, RenameError};
use crate::languages::terraform::model::{FileReferences, SymbolKind};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::edit::{NewItems, Spacing, block_around};
use crate::syntax::json::Value;

/// The addresses in a new `moved` block.
struct MovedBlock {
    from: String,
    to: String,
}

impl MovedBlock {
    fn to_native(&self) -> NewItems {
        let block = block_around("moved", &format!("from = {}\nto   = {}", self.from, self.to));
        NewItems::new([block], Spacing::BlankLine)
    }
}

/// Adds a `moved` block after the definition, if the symbol is a resource or a module call. The uses in
/// existing `moved` blocks are taken out of the rename.
///
/// Fails if a `moved` or `removed` block already has the new address, or if a `removed` block has the old address.
pub(super) fn add_moved_block(
    rename: &mut SymbolRename<'_>,
    files: Files<'_>,
) -> Result<(), RenameError> {
    let symbol = rename.symbol;
    if !matches!(kind_of(symbol), Some(SymbolKind::Resource | SymbolKind::Module)) {
        return Ok(());
    }

    let prefix = symbol.type_name.as_deref().unwrap_or("module");
    let block = MovedBlock {
        from: format!("{prefix}.{}", symbol.name),
        to: format!("{prefix}.{}", rename.name),
    };
    check_earlier_addresses(rename, &block, files)?;

    for (path, occurrence) in rename.uses.all() {
        let Some(definition) = occurrence.role.definition() else { continue };

        // An override file cannot contain a `moved` block.
        if Role::of_file(path) == Role::Override {
            continue;
        }

        let file = files.get::<ParsedFile>(path);
        let edits = file.document().and_then(|document| match document {
            Document::Json { text, value } => Some(insert_in_json(text, value, &block)),
            Document::Native { .. } => document.edit(definition).insert_after(block.to_native()),
        });
        let Some(edits) = edits else {
            let reason = "there is no place for a `moved` block after its definition";
            return Err(rename.refusal(reason, path, occurrence.name, files));
        };
        rename.edits.extend(edits.into_iter().map(|edit| (path.to_owned(), edit)));
    }

    // Existing `moved` blocks keep the old name, so that the new block extends their chain.
    for (path, occurrences) in &mut rename.uses.occurrences_by_path {
        let references = files.get::<FileReferences>(path);
        occurrences.retain(|occurrence| !is_in_any_span(&references.moved_addresses, occurrence));
    }
    Ok(())
}

/// Refuses the rename if the new block would conflict with an existing `moved` or `removed` block.
fn check_earlier_addresses(
    rename: &SymbolRename<'_>,
    block: &MovedBlock,
    files: Files<'_>,
) -> Result<(), RenameError> {
    for (path, occurrence) in rename.uses_of_new_name(files).all() {
        let references = files.get::<FileReferences>(path);
        if is_in_any_span(&references.moved_addresses, occurrence)
            || is_in_any_span(&references.removed_addresses, occurrence)
        {
            let reason = format!("`{}` is an earlier address in the block", block.to);
            return Err(rename.refusal(&reason, path, occurrence.name, files));
        }
    }

    for (path, occurrence) in rename.uses.all() {
        let references = files.get::<FileReferences>(path);
        if is_in_any_span(&references.removed_addresses, occurrence) {
            let reason = "its address is used by the `removed` block";
            return Err(rename.refusal(reason, path, occurrence.name, files));
        }
    }
    Ok(())
}

fn is_in_any_span(spans: &[Span], occurrence: &Occurrence) -> bool {
    spans.iter().any(|span| span.covers(occurrence.name))
}

/// Returns the edits that add the block to a JSON file, whose `root` is an object or an array of them.
fn insert_in_json(text: &str, root: &Value, MovedBlock { from, to }: &MovedBlock) -> Vec<Edit> {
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
        // "moved": [{ … }]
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
