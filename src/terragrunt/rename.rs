//! The reasons to refuse the rename of a local value or a label of a configuration.

use super::Readers;
use super::readers::READ_CONFIG;
use crate::analysis::symbols::Rename;
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::symbol::Symbol;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use crate::table_checker::{LOCAL, check_unit, find_word};
use std::borrow::Cow;
use std::path::Path;

/// The ends of the names of the functions that can take the label of an `include`.
const TAKE_INCLUDE_LABEL: [&str; 2] = ["_include(", "parent_terragrunt_dir("];

/// Refuses to rename a symbol of the configuration at `home` if a use may be missed.
pub(super) fn check(rename: &Rename<'_>, home: &Path, files: Files<'_>) -> Result<(), String> {
    check_unit(rename, home, files)?;
    let Symbol { kind, name, .. } = rename.symbol;
    let refuse = |reason, path: &Path, span| Err(rename.refusal(reason, path, span, files));
    let readers = Readers::around(home, files);
    for reader in readers.of(home) {
        rename.check_syntax(reader, files)?;
        if let Some(span) = unresolved_use(rename, reader, files) {
            return refuse("a file that reads this one may use it", reader, span);
        }
    }
    if name.contains("atlantis") || rename.name.contains("atlantis") {
        return refuse("Atlantis may read it", home, Span::default());
    } else if *kind == LOCAL.noun {
        return Ok(());
    }
    let units = readers.units(home, files);
    let unit = match &units[..] {
        [unit] if unit.is_configured_by(home) && !unit.has_unknown_include => unit,
        _ => {
            return refuse(
                "its blocks are merged with those of other files",
                home,
                Span::default(),
            );
        }
    };
    for path in &unit.configs {
        let file = files.get::<ParsedFile>(path);
        let in_included = [name, rename.name, kind]
            .iter()
            .find_map(|word| find_word(&file, word))
            .filter(|_| path != home);
        let in_call = call_with_label(&file.text).filter(|_| *kind == "include");
        if let Some(span) = in_included.or(in_call) {
            return refuse("the label may be used", path, span);
        }
    }
    Ok(())
}

/// Returns a call that is given the label of an `include`.
fn call_with_label(text: &str) -> Option<Span> {
    let mut calls = TAKE_INCLUDE_LABEL.iter().flat_map(|function| text.match_indices(function));
    let (start, _) =
        calls.find(|(start, function)| !text[start + function.len()..].starts_with(')'))?;
    Some(Span::at(start))
}

/// A local value that holds a whole configuration.
struct HeldConfig<'t> {
    name: Cow<'t, str>,
    /// The start of the call that reads it.
    start: u32,
}

fn held_configs(document: Document<'_>) -> Vec<HeldConfig<'_>> {
    let locals = document.top_level().blocks("locals", 0).flat_map(|block| block.items().iter());
    let held = locals.filter_map(|local| {
        let is_read = local.tree()?.expression().as_func_call()?.name.name.as_str() == READ_CONFIG;
        is_read.then(|| HeldConfig { name: local.name(), start: local.value_span().start })
    });
    held.collect()
}

/// Returns a place in the file at `path` that may depend on the old or the new name of a symbol of another
/// file, and that the rename does not change.
fn unresolved_use(rename: &Rename<'_>, path: &Path, files: Files<'_>) -> Option<Span> {
    let file = files.get::<ParsedFile>(path);
    let Some(document @ Document::Native { text, tokens, .. }) = file.document() else {
        return Some(Span::default());
    };
    let part = if rename.symbol.kind == LOCAL.noun { "locals" } else { rename.symbol.kind };
    let resolved = rename.uses.found.get(path).map_or(&[][..], Vec::as_slice);
    let held = held_configs(document);
    // In a shared file, a call can read another file for each unit.
    let readers = Readers::around(path, files);
    let is_passed_on =
        (readers.is_included(path) && !resolved.is_empty()) || !readers.of(path).is_empty();
    let words: Vec<&str> = tokens.iter().map(|token| token.text(text)).collect();
    let may_use = |index: &usize| match words[*index..] {
        [READ_CONFIG, ..] => {
            is_passed_on || held.iter().all(|config| config.start != tokens[*index].span.start)
        }
        ["include", "\"", ..] => false,
        ["local", ".", name, ..] if held.iter().all(|config| config.name != name) => false,
        ["local" | "include", ".", _, ".", other, ..] if other != part => false,
        ["local" | "include", ".", _, ".", _, ".", name, ..] if name != "*" => {
            let span = tokens[index + 6].span;
            [&*rename.symbol.name, rename.name].contains(&name)
                && resolved.iter().all(|occurrence| occurrence.name != span)
        }
        ["local" | "include", ..] => true,
        _ => false,
    };
    let mut names = (0..tokens.len()).filter(|index| tokens[*index].kind == TokenKind::Identifier);
    Some(tokens[names.find(may_use)?].span)
}
