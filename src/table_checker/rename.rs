//! The reasons to refuse a rename.

use super::Tool;
use super::analyzer::{members, tool_of};
use super::checker::Analysis;
use crate::analysis::symbols::Rename;
use crate::db::{Files, ParsedFile, parent};
use crate::id::{FileId, Id};
use crate::languages::is_markdown;
use crate::span::Span;
use crate::symbol::Symbol;
use crate::syntax::token::TokenKind;
use std::path::Path;
use std::sync::Arc;

/// Words that have another meaning where a bare name can be.
const RESERVED: [&str; 9] =
    ["true", "false", "null", "for", "if", "in", "default", "target", "group"];

/// Refuses a rename that could change the meaning of the unit `home`.
pub(crate) fn check_unit(rename: &Rename<'_>, home: &Path, files: Files<'_>) -> Result<(), String> {
    let Analysis { paths, names, .. } = &*files.get(home);
    let old = rename.symbol;
    let new = Symbol { name: rename.name.to_owned(), ..old.clone() };
    let refuse =
        |reason: &str, file: FileId, span| Err(rename.refusal(reason, &paths[file], span, files));

    let mut is_bare = false;
    for definition in &names.definitions {
        let mention = &definition.mention;
        if !mention.symbol().has_same_name(old) {
            continue;
        }
        is_bare = mention.kind.is_public && mention.kind.root != Some("var");
        let is_function = mention.kind.root.is_none()
            && tool_of(home, files).functions.get(rename.name).is_some();
        if let Some(reason) = definition.fixed {
            return refuse(reason, mention.file, mention.span);
        } else if is_bare && (is_function || RESERVED.contains(&rename.name)) {
            return refuse("the new name has a meaning of its own", mention.file, mention.span);
        }
    }

    if let Some(place) = names.computed.iter().find(|place| place.noun == old.kind) {
        return refuse("an expression may depend on the name", place.file, place.span);
    }

    for mention in names.mentions() {
        let symbol = mention.symbol();
        let text = files.text(&paths[mention.file]).unwrap_or_default();
        if symbol.has_same_name(&new) {
            return refuse("the new name is already used", mention.file, mention.span);
        } else if symbol.has_same_name(old) && text.get(mention.span.range()) != Some(&old.name) {
            return refuse("the name is computed", mention.file, mention.span);
        }
    }

    for (index, path) in FileId::enumerate(paths.iter()) {
        let file = files.get::<ParsedFile>(path);
        // A parameter, a key of a matrix or the variable of a loop would hide a bare name.
        if is_bare && let Some(span) = find_word(&file, rename.name) {
            return refuse("the new name is already used", index, span);
        }
        let renamed = rename.uses.found.get(path).map_or(0, Vec::len);
        if string_may_use(&file, &old.name, renamed) {
            let span = words(&file.text, &old.name).last().unwrap_or_default();
            return refuse("a string may use it", index, span);
        }
    }
    Ok(())
}

/// Checks whether a file may use `name` in a template that is evaluated later, or in one in JSON that
/// was not read. `known` is the number of its known occurrences.
fn string_may_use(file: &ParsedFile, name: &str, known: usize) -> bool {
    let in_go_template = [format!("`{name}`"), format!("user \\\"{name}\\\"")];
    (file.json.is_some() && words(&file.text, name).count() > known)
        || (file.text.contains("{{") && in_go_template.iter().any(|form| file.text.contains(form)))
}

/// Returns the places of `word` in `text` that are not parts of longer names, except after `_VAR_`.
fn words<'a>(text: &'a str, word: &'a str) -> impl Iterator<Item = Span> + 'a {
    let is_name_part = |c: char| c.is_alphanumeric() || c == '_';
    text.match_indices(word).filter_map(move |(start, _)| {
        let end = start + word.len();
        let starts_name =
            !text[..start].ends_with(is_name_part) || text[..start].ends_with("_VAR_");
        (starts_name && !text[end..].starts_with(is_name_part)).then(|| Span::new(start, end))
    })
}

/// Returns the first name or string in a file that is `word`.
pub(crate) fn find_word(file: &ParsedFile, word: &str) -> Option<Span> {
    let Some(reader) = &file.native else { return words(&file.text, word).next() };
    let mut names = reader
        .tokens
        .iter()
        .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText));
    Some(names.find(|token| token.text(&file.text) == word)?.span)
}

/// Refuses to rename what other files of the repository may set or request by its name: files with
/// values, scripts and workflows.
pub(super) fn check_scripts(
    rename: &Rename<'_>,
    home: &Path,
    files: Files<'_>,
) -> Result<(), String> {
    let tool = tool_of(home, files);
    let own = members(home, files);
    let read = |path: &Path| (path.to_owned(), files.text(path).unwrap_or_default());
    let sources = rename.searched.iter().map(|path| read(path));
    let environment = files.file(parent(home), ".env").map(|path| read(&path));
    let scripts =
        files.other_texts(parent(home)).map(|source| (source.path, Arc::from(source.text)));

    for (path, text) in sources.chain(scripts).chain(environment) {
        if own.contains(&path) || rename.uses.found.contains_key(&path) {
            continue;
        }
        let names = [&*rename.symbol.name, rename.name];
        let Some(span) = names.iter().find_map(|name| words(&text, name).next()) else { continue };

        let is_relevant = if files.file_type(&path).language.name == tool.language {
            !tool.rules.is_separate(home, &path, &files.get(&path))
        } else {
            may_pass_names(&path, &text, tool, rename.symbol)
        };
        if is_relevant {
            let reason = "another file may use the old or the new name";
            return Err(rename.refusal(reason, &path, span, files));
        }
    }
    Ok(())
}

/// Checks whether a file in another language may give names to `tool`.
fn may_pass_names(path: &Path, text: &str, tool: &Tool, symbol: &Symbol) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let extension = path.extension().unwrap_or_default().to_string_lossy();
    let has_values = extension != "tf"
        && [".hcl", "var", ".env", "compose"].iter().any(|part| name.contains(part));
    let is_data = symbol.kind == "variable" && matches!(&*extension, "yml" | "yaml" | "json");
    !is_markdown(path)
        && (has_values || is_data || text.contains("_VAR_") || text.contains(tool.language))
}
