//! Refuses to rename a local value or a block label of a configuration if a use of it may be missed.

use super::Readers;
use super::evaluation::local_attributes;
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

/// The ends of the calls, up to the `(`, of the functions that can take the label of an `include`, such as
/// `path_relative_to_include("root")`.
const CALLS_WITH_INCLUDE_LABEL: [&str; 2] = ["_include(", "parent_terragrunt_dir("];

/// Refuses to rename a symbol of the configuration at `home` if a use may be missed.
pub(super) fn check(rename: &Rename<'_>, home: &Path, files: Files<'_>) -> Result<(), String> {
    check_unit(rename, home, files)?;

    let readers = Readers::around(home, files);
    for reader in readers.readers_of(home) {
        rename.check_syntax(reader, files)?;
        if let Some(span) = unresolved_use(rename, reader, files) {
            let reason = "a file that reads this one may use it";
            return Err(rename.refusal(reason, reader, span, files));
        }
    }

    let Symbol { kind, name, .. } = rename.symbol;
    if name.contains("atlantis") || rename.name.contains("atlantis") {
        return Err(rename.refusal("Atlantis may read it", home, Span::default(), files));
    }

    // Unlike blocks with labels, local values are not merged across an include.
    if *kind == LOCAL.noun { Ok(()) } else { check_label(rename, home, &readers, files) }
}

/// Refuses to rename the label of a block if it may be merged with a block of another file, or be given to
/// a function.
fn check_label(
    rename: &Rename<'_>,
    home: &Path,
    readers: &Readers,
    files: Files<'_>,
) -> Result<(), String> {
    let units = readers.units_using(home, files);
    let unit = match &units[..] {
        [unit] if unit.is_configured_by(home) && !unit.has_unknown_include => unit,
        _ => {
            let reason = "its blocks are merged with those of other files";
            return Err(rename.refusal(reason, home, Span::default(), files));
        }
    };

    let Symbol { kind, name, .. } = rename.symbol;
    for path in &unit.configs {
        let file = files.get::<ParsedFile>(path);

        // An included file may refer to the block, or have a block that is merged with it.
        let mut possible_use = None;
        if path != home {
            possible_use = [name, rename.name, kind].iter().find_map(|word| find_word(&file, word));
        }
        if possible_use.is_none() && *kind == "include" {
            possible_use = call_with_label(&file.text);
        }

        if let Some(span) = possible_use {
            return Err(rename.refusal("the label may be used", path, span, files));
        }
    }
    Ok(())
}

/// Returns the position of a call that is given the label of an `include`.
fn call_with_label(text: &str) -> Option<Span> {
    for call in CALLS_WITH_INCLUDE_LABEL {
        for (start, _) in text.match_indices(call) {
            let has_argument = !text[start + call.len()..].starts_with(')');
            if has_argument {
                return Some(Span::at(start));
            }
        }
    }
    None
}

/// A local value that is a whole configuration, as in `env = read_terragrunt_config("env.hcl")`.
struct ConfigLocal<'t> {
    name: Cow<'t, str>,
    /// The start of the call that reads it.
    start: u32,
}

fn config_locals(document: Document<'_>) -> Vec<ConfigLocal<'_>> {
    let mut found = Vec::new();
    for local in local_attributes(document) {
        if let Some(tree) = local.tree()
            && let Some(call) = tree.expression().as_func_call()
            && call.name.name.as_str() == READ_CONFIG
        {
            found.push(ConfigLocal { name: local.name(), start: local.value_span().start });
        }
    }
    found
}

/// Returns a place in the file at `path` that may depend on the old or the new name of a symbol of another
/// file, and that the rename does not change.
fn unresolved_use(rename: &Rename<'_>, path: &Path, files: Files<'_>) -> Option<Span> {
    /// The position of `name` among the tokens of `local.env.locals.name`.
    const NAME_OFFSET: usize = 6;

    let file = files.get::<ParsedFile>(path);
    let Some(document @ Document::Native { text, tokens, .. }) = file.document() else {
        return Some(Span::default());
    };

    // The attribute of a read configuration that has the symbol, as in `local.env.locals`.
    let section = if rename.symbol.kind == LOCAL.noun { "locals" } else { rename.symbol.kind };
    let resolved = rename.uses.found.get(path).map(Vec::as_slice).unwrap_or_default();
    let configs = config_locals(document);

    // The result of a call cannot be followed if other files can see it. In an included file, the same call
    // can also read a different file for each unit.
    let readers = Readers::around(path, files);
    let is_passed_on =
        (readers.is_included(path) && !resolved.is_empty()) || !readers.readers_of(path).is_empty();

    let words: Vec<&str> = tokens.iter().map(|token| token.text(text)).collect();
    for (index, token) in tokens.iter().enumerate() {
        if token.kind != TokenKind::Identifier {
            continue;
        }

        let may_use = match words[index..] {
            // The result can only be followed if it is the whole value of a local.
            [READ_CONFIG, ..] => {
                is_passed_on || configs.iter().all(|config| config.start != token.span.start)
            }
            // The header of an `include` block.
            ["include", "\"", ..] => false,
            // A local value that is not a configuration.
            ["local", ".", name, ..] if configs.iter().all(|config| config.name != name) => false,
            // A different section, such as `local.env.inputs` if a local value is renamed.
            ["local" | "include", ".", _, ".", other, ..] if other != section => false,
            // A single name, as in `local.env.locals.name`. It is safe if the rename changes it too.
            ["local" | "include", ".", _, ".", _, ".", name, ..] if name != "*" => {
                let span = tokens[index + NAME_OFFSET].span;
                [&*rename.symbol.name, rename.name].contains(&name)
                    && resolved.iter().all(|occurrence| occurrence.name != span)
            }
            // The configuration, or its section, is used as a whole.
            ["local" | "include", ..] => true,
            _ => false,
        };
        if may_use {
            return Some(token.span);
        }
    }
    None
}
