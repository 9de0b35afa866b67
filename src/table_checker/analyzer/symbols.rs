//! Symbols for editors, and the reasons to refuse a rename.

use crate::analysis::symbols::{Rename, Symbols};
use crate::db::{Files, ParsedFile, Storage, parent};
use crate::source::Source;
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::syntax::token::TokenKind;
use crate::table_checker::analyzer::{Tools, analysis, members, tool_of};
use crate::table_checker::{Analysis, Mention};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum size of a script that is searched for a name.
const MAX_SCRIPT: u64 = 1 << 20;

/// Words that have another meaning where a bare name can be.
const RESERVED: [&str; 9] =
    ["true", "false", "null", "for", "if", "in", "default", "target", "group"];

fn symbol(mention: &Mention) -> Symbol {
    let (type_name, name) = mention
        .name
        .rsplit_once('.')
        .map_or((None, &*mention.name), |it| (Some(it.0.to_owned()), it.1));
    Symbol { kind: mention.kind.noun, type_name, name: name.to_owned(), owner: None }
}

impl Symbols for Tools {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        let (analysis, index) = analysis(path, files);
        let names = &analysis.names;
        let definitions =
            names.definitions.iter().map(|it| (&it.at, Role::Definition(it.extent), None));
        let uses = names.uses.iter().map(|it| (it, Role::Reference, None));
        let imported = names
            .imported
            .iter()
            .map(|(it, home)| (it, Role::Reference, Some(home.to_string_lossy().into_owned())));
        let own = definitions
            .chain(uses)
            .chain(imported)
            .filter(|it| it.0.file == index && Arc::ptr_eq(file, &files.get(path)));
        let mut all: Vec<_> = own
            .map(|(at, role, owner)| Occurrence {
                symbol: Symbol { owner, ..symbol(at) },
                name: at.span,
                role,
            })
            .collect();
        all.retain(|it| file.text.get(it.name.range()) == Some(&it.symbol.name));
        all.sort_by_key(|it| it.name);
        all.dedup();
        all
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        Some(symbol.owner.as_ref().map_or_else(|| members(path, files)[0].clone(), PathBuf::from))
    }

    fn references(&self, path: &Path, _: &str, _: &str, files: Files<'_>) -> Vec<String> {
        let names = &analysis(path, files).0.names;
        let mut all: Vec<_> = names
            .definitions
            .iter()
            .filter(|it| it.at.kind.root.is_some())
            .map(|it| it.at.address())
            .collect();
        all.sort();
        all.dedup();
        all
    }

    fn complete_rename(&self, rename: &mut Rename<'_>, files: Files<'_>) -> Result<(), String> {
        for home in &rename.uses.homes {
            check_unit(rename, home, files)?;
            let mut kinds = tool_of(home, files).kinds.iter();
            if kinds.any(|kind| kind.noun == rename.symbol.kind && kind.is_public) {
                check_scripts(rename, home, files)?;
            }
        }
        Ok(())
    }
}

/// Refuses a rename that could change the meaning of the unit `home`.
pub(crate) fn check_unit(rename: &Rename<'_>, home: &Path, files: Files<'_>) -> Result<(), String> {
    let (Analysis { paths, names, .. }, old) = (&*files.get::<Analysis>(home), rename.symbol);
    let refuse =
        |reason: &str, file: usize, span| Err(rename.refusal(reason, &paths[file], span, files));
    let new = Symbol { name: rename.name.to_owned(), ..old.clone() };
    let mut is_bare = false;
    for it in names.definitions.iter().filter(|it| symbol(&it.at).has_same_name(old)) {
        is_bare = it.at.kind.is_public && it.at.kind.root != Some("var");
        let is_function =
            it.at.kind.root.is_none() && tool_of(home, files).functions.get(rename.name).is_some();
        let is_taken = is_bare && (is_function || RESERVED.contains(&rename.name));
        if let Some(reason) =
            it.fixed.or(is_taken.then_some("the new name has a meaning of its own"))
        {
            return refuse(reason, it.at.file, it.at.span);
        }
    }
    if let Some((_, file, span)) = names.computed.iter().find(|it| it.0 == old.kind) {
        return refuse("an expression may depend on the name", *file, *span);
    }
    for it in names.uses.iter().chain(names.definitions.iter().map(|it| &it.at)) {
        let text = files.text(&paths[it.file]).unwrap_or_default();
        if symbol(it).has_same_name(&new) {
            return refuse("the new name is already used", it.file, it.span);
        } else if symbol(it).has_same_name(old) && text.get(it.span.range()) != Some(&old.name) {
            return refuse("the name is computed", it.file, it.span);
        }
    }
    for (index, path) in paths.iter().enumerate() {
        let file = files.get::<ParsedFile>(path);
        // A parameter, a key of a matrix or the variable of a loop would hide a bare name.
        if let Some(span) = find_word(&file, rename.name).filter(|_| is_bare) {
            return refuse("the new name is already used", index, span);
        }
        // Templates in strings are evaluated later, and those in JSON may not have been read.
        let renamed = rename.uses.found.get(path).map_or(0, Vec::len);
        let quoted = [format!("`{}`", old.name), format!("user \\\"{}\\\"", old.name)];
        if (file.json.is_some() && words(&file.text, &old.name).count() > renamed)
            || (file.text.contains("{{") && quoted.iter().any(|it| file.text.contains(it)))
        {
            return refuse(
                "a string may use it",
                index,
                words(&file.text, &old.name).last().unwrap_or_default(),
            );
        }
    }
    Ok(())
}

/// Returns the places of `word` in `text` that are not parts of longer names, except after `_VAR_`.
fn words<'a>(text: &'a str, word: &'a str) -> impl Iterator<Item = Span> + 'a {
    let is_name = |c: char| c.is_alphanumeric() || c == '_';
    let found = text.match_indices(word).map(|(at, _)| (at, at + word.len()));
    found
        .filter(move |&(start, end)| {
            (!text[..start].ends_with(is_name) || text[..start].ends_with("_VAR_"))
                && !text[end..].starts_with(is_name)
        })
        .map(|(start, end)| Span::new(start, end))
}

/// Returns the first name or string in a file that is `word`.
pub(crate) fn find_word(file: &ParsedFile, word: &str) -> Option<Span> {
    let Some(reader) = &file.native else { return words(&file.text, word).next() };
    let mut names = reader
        .tokens
        .iter()
        .filter(|it| matches!(it.kind, TokenKind::Identifier | TokenKind::QuotedText));
    names.find(|it| it.text(&file.text) == word).map(|it| it.span)
}

/// Refuses to rename what other files of the repository may set or request by its name: files with
/// values, scripts and workflows. They are not sources, so they are read from the disk.
fn check_scripts(rename: &Rename<'_>, home: &Path, files: Files<'_>) -> Result<(), String> {
    let (tool, own) = (tool_of(home, files), members(home, files));
    let mut paths = rename.searched.clone();
    if files.storage() == Storage::Disk {
        let mut walk = ignore::WalkBuilder::new(files.repository(parent(home)));
        walk.hidden(false)
            .max_filesize(Some(MAX_SCRIPT))
            .filter_entry(|it| it.file_name() != ".git");
        let found =
            walk.build().flatten().filter(|it| it.file_type().is_some_and(|kind| kind.is_file()));
        paths.extend(
            found
                .map(ignore::DirEntry::into_path)
                .filter(|it| crate::languages::FileType::recognize(it).is_none()),
        );
        paths.extend(files.file(parent(home), ".env"));
    }
    for (at, path) in paths
        .iter()
        .enumerate()
        .filter(|(_, it)| !own.contains(it) && !rename.uses.found.contains_key(*it))
    {
        let text = if at < rename.searched.len() {
            files.text(path)
        } else {
            Source::read(path).ok().map(|it| it.text.into())
        }
        .unwrap_or_default();
        let Some(span) =
            [&*rename.symbol.name, rename.name].iter().find_map(|name| words(&text, name).next())
        else {
            continue;
        };
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_source = files.file_type(path).language.name == tool.language;
        let is_relevant = if is_source {
            !tool.rules.is_separate(home, path, &files.get(path))
        } else {
            [".hcl", "var", ".env", "compose"].iter().any(|part| name.contains(part))
                && path.extension().is_none_or(|it| it != "tf")
                || text.contains("_VAR_")
                || text.contains(tool.language)
                || path.extension().is_some_and(|it| it == "yml" || it == "yaml" || it == "json")
                    && rename.symbol.kind == "variable"
        };
        if is_relevant && path.extension().is_none_or(|it| it != "md") {
            return Err(rename.refusal(
                "another file may use the old or the new name",
                path,
                span,
                files,
            ));
        }
    }
    Ok(())
}
