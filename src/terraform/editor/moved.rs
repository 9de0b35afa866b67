//! The `moved` block with which a renamed resource or module call keeps its state.

use crate::analysis::symbols::Rename;
use crate::db::{Files, ParsedFile};
use crate::edit::Edit;
use crate::span::Span;
use crate::symbol::Occurrence;
use crate::syntax::json::Value;
use crate::syntax::token::TokenKind;
use crate::terraform::model::{FileReferences, Role, SymbolKind};

fn is_in(spans: &[Span], found: &Occurrence) -> bool {
    spans.iter().any(|span| span.covers(found.name))
}

/// Adds the `moved` block, if the symbol has a state. Existing ones stay as they are, so that the new
/// one extends their chain.
pub(super) fn add(rename: &mut Rename<'_>, files: Files<'_>) -> Result<(), String> {
    let symbol = rename.symbol;
    if ![SymbolKind::Resource.noun(), SymbolKind::Module.noun()].contains(&symbol.kind) {
        return Ok(());
    }
    let prefix = symbol.type_name.as_deref().unwrap_or("module");
    let [from, to] = [&symbol.name, rename.name].map(|name| format!("{prefix}.{name}"));
    for (path, found) in rename.uses_of_new_name(files).all() {
        let known = files.get::<FileReferences>(path);
        if is_in(&known.moved, found) || is_in(&known.removed, found) {
            let reason = format!("`{to}` is an earlier address in the block");
            return Err(rename.refusal(&reason, path, found.name, files));
        }
    }
    for (path, found) in rename.uses.all() {
        let known = files.get::<FileReferences>(path);
        if is_in(&known.removed, found) {
            let reason = "its address is used by the `removed` block";
            return Err(rename.refusal(reason, path, found.name, files));
        }
        if let Some(block) =
            found.role.definition().filter(|_| Role::of_file(path) != Role::Override)
        {
            let file = files.get::<ParsedFile>(path);
            let edits = match &file.json {
                Some(tree) => in_json(&file.text, &tree.value, &from, &to),
                None => vec![after(&file, block, &from, &to)],
            };
            rename.edits.extend(edits.into_iter().map(|edit| (path.to_owned(), edit)));
        }
    }
    for (path, all) in &mut rename.uses.found {
        let known = files.get::<FileReferences>(path);
        all.retain(|found| !is_in(&known.moved, found));
    }
    Ok(())
}

/// Inserts the block at the end of the last line of `block`, after any comment.
fn after(file: &ParsedFile, block: Span, from: &str, to: &str) -> Edit {
    let mut tokens = file
        .native
        .iter()
        .flat_map(|reader| &reader.tokens)
        .filter(|token| token.span.start >= block.end);
    let last =
        tokens.find(|token| matches!(token.kind, TokenKind::Newline | TokenKind::LineComment));
    let before = &file.text[..last.map_or(file.text.len(), |token| token.span.end as usize)];
    let text = format!("\n\nmoved {{\n  from = {from}\n  to   = {to}\n}}");
    let text = if before.contains("\r\n") { text.replace('\n', "\r\n") } else { text };
    Edit::insert(before.trim_end_matches(['\r', '\n']).len(), text)
}

fn in_json(text: &str, root: &Value, from: &str, to: &str) -> Vec<Edit> {
    let block = format!("{{ \"from\": \"{from}\", \"to\": \"{to}\" }}");
    let append = |value: &Value, text| Edit::insert(value.span.end as usize, text);
    let Some(properties @ [.., last]) = root.as_object() else {
        let last = root.as_array().and_then(<[Value]>::last);
        return Vec::from_iter(
            last.map(|last| append(last, format!(", {{ \"moved\": {block} }}"))),
        );
    };
    let Some(known) = properties.iter().find(|known| known.name.value(text) == "moved") else {
        let before = &text[..last.name.span.start as usize];
        let space = &before[before.trim_end().len()..];
        return vec![append(&last.value, format!(",{space}\"moved\": [{block}]"))];
    };
    match (known.value.as_array(), known.value.as_object()) {
        (Some([.., last]), _) => vec![append(last, format!(", {block}"))],
        (_, Some(_)) => vec![
            Edit::insert(known.value.span.start as usize, "["),
            append(&known.value, format!(", {block}]")),
        ],
        _ => vec![Edit::replace(known.value.span, format!("[{block}]"))],
    }
}
