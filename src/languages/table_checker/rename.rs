//! The reasons to refuse a rename.
//!
//! A rename only replaces the occurrences that the analysis has resolved. It is refused if the old or the new name
//! may occur anywhere else:
//!
//! ```hcl
//! a = var[local.key]        # an expression may depend on the name
//! b = "{{ user `region` }}" # a string may use it
//! ```
//!
//! [`check_unit`] looks at the *home* of the symbol, which is the unit that defines it. [`check_other_files`] looks
//! for the names in the rest of the repository, such as `PKR_VAR_region` in a script. A name is *bare* if it is
//! written without a root such as `var`, like the variables of Bake.

use super::checker::UnitAnalysis;
use super::names::NameDefinition;
use super::units::{members, tool_of};
use super::{ReferenceForm, ToolLanguage, ToolNameKind, VARIABLE};
use crate::db::{Files, ParsedFile, parent};
use crate::id::{FileId, Id};
use crate::languages::interface::symbols::{RenameError, Symbol, SymbolRename};
use crate::source::file_types::is_markdown;
use crate::span::Span;
use crate::syntax::token::TokenKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Words that have another meaning where a bare name can be.
const RESERVED: [&str; 9] =
    ["true", "false", "null", "for", "if", "in", "default", "target", "group"];

/// Refuses a rename that could change the meaning of the unit `home`.
pub(crate) fn check_unit(
    rename: &SymbolRename<'_>,
    home: &Path,
    files: Files<'_>,
) -> Result<(), RenameError> {
    let analysis = files.get::<UnitAnalysis>(home);
    let check = RenameCheck { rename, tool: tool_of(home, files), analysis: &analysis, files };

    check.check_definitions()?;
    check.check_mentions()?;
    check.check_texts()
}

/// A rename with one of the units that define its symbol.
struct RenameCheck<'a> {
    rename: &'a SymbolRename<'a>,
    tool: &'static ToolLanguage,
    analysis: &'a UnitAnalysis,
    files: Files<'a>,
}

impl RenameCheck<'_> {
    /// Refuses the rename if the old or the new name has a meaning of its own.
    fn check_definitions(&self) -> Result<(), RenameError> {
        for definition in self.definitions() {
            let mention = &definition.mention;
            if let Some(reason) = definition.rename_refusal {
                return self.refuse(reason, mention.file, mention.span);
            }
            if self.is_new_name_reserved(mention.kind) {
                let reason = "the new name has a meaning of its own";
                return self.refuse(reason, mention.file, mention.span);
            }
        }
        Ok(())
    }

    fn is_new_name_reserved(&self, kind: &ToolNameKind) -> bool {
        let new_name = self.rename.name;
        let is_built_in_function =
            kind.reference == ReferenceForm::Custom && self.tool.functions.get(new_name).is_some();
        has_bare_names(kind) && (is_built_in_function || RESERVED.contains(&new_name))
    }

    /// Refuses the rename if a use of the old name cannot be replaced, or if the new name is used.
    fn check_mentions(&self) -> Result<(), RenameError> {
        let UnitAnalysis { paths, names, .. } = self.analysis;
        let old = self.rename.symbol;
        let new = Symbol { name: self.rename.name.to_owned(), ..old.clone() };

        if let Some(computed) = names.computed.iter().find(|computed| computed.kind.is_kind_of(old))
        {
            let reason = "an expression may depend on the name";
            return self.refuse(reason, computed.file, computed.span);
        }

        for mention in names.mentions() {
            let symbol = mention.symbol();
            if symbol.has_same_name(&new) {
                return self.refuse("the new name is already used", mention.file, mention.span);
            }

            let text = self.files.text(&paths[mention.file]).unwrap_or_default();
            let is_written_out = text.get(mention.span.range()) == Some(&old.name);
            if symbol.has_same_name(old) && !is_written_out {
                return self.refuse("the name is computed", mention.file, mention.span);
            }
        }
        Ok(())
    }

    /// Refuses the rename if a file has the old or the new name in a place that the analysis does not resolve.
    fn check_texts(&self) -> Result<(), RenameError> {
        let old_name = &self.rename.symbol.name;
        let is_bare = self.definitions().any(|definition| has_bare_names(definition.mention.kind));

        for (index, path) in FileId::enumerate(self.analysis.paths.iter()) {
            let file = self.files.get::<ParsedFile>(path);

            // A parameter, a key of a matrix or the variable of a loop would hide a bare name.
            if is_bare && let Some(span) = find_word(&file, self.rename.name) {
                return self.refuse("the new name is already used", index, span);
            }

            let resolved_count = self.rename.uses.occurrences_by_path.get(path).map_or(0, Vec::len);
            if string_may_use(&file, old_name, resolved_count) {
                let span = word_spans(&file.text, old_name).last().unwrap_or_default();
                return self.refuse("a string may use it", index, span);
            }
        }
        Ok(())
    }

    /// Returns the definitions of the old name.
    fn definitions(&self) -> impl Iterator<Item = &NameDefinition> {
        let definitions = self.analysis.names.definitions.iter();
        definitions
            .filter(|definition| definition.mention.symbol().has_same_name(self.rename.symbol))
    }

    fn refuse(&self, reason: &str, file: FileId, span: Span) -> Result<(), RenameError> {
        Err(self.rename.refusal(reason, &self.analysis.paths[file], span, self.files))
    }
}

/// Checks whether the names of a kind can stand alone, without a root such as `var`.
fn has_bare_names(kind: &ToolNameKind) -> bool {
    let is_variable_with_root = *kind == VARIABLE && kind.root().is_some();
    kind.is_public && !is_variable_with_root
}

/// Checks whether a file may use `name` in a template that inference has not read. `resolved_count` is the
/// number of the occurrences that the rename replaces.
fn string_may_use(file: &ParsedFile, name: &str, resolved_count: usize) -> bool {
    // In JSON, any string can be a template, so each occurrence has to be among the resolved ones.
    if file.json.is_some() && word_spans(&file.text, name).count() > resolved_count {
        return true;
    }

    // A Go template is evaluated later: "{{ user `name` }}" or "{{ user \"name\" }}".
    let go_forms = [format!("`{name}`"), format!("user \\\"{name}\\\"")];
    file.text.contains("{{") && go_forms.iter().any(|form| file.text.contains(form))
}

/// Returns the first name or string in a file that is `word`.
pub(crate) fn find_word(file: &ParsedFile, word: &str) -> Option<Span> {
    let Some(reader) = &file.native else { return word_spans(&file.text, word).next() };

    reader
        .tokens
        .iter()
        .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
        .find(|token| token.text(&file.text) == word)
        .map(|token| token.span)
}

/// Returns the places of `word` in `text` that are not parts of longer names. The end of an environment variable
/// such as `PKR_VAR_word` counts too.
fn word_spans<'a>(text: &'a str, word: &'a str) -> impl Iterator<Item = Span> + 'a {
    let is_name_char = |c: char| c.is_alphanumeric() || c == '_';
    let is_whole_name = move |span: &Span| {
        let before = &text[..span.start as usize];
        let after = &text[span.end as usize..];
        let starts_name = !before.ends_with(is_name_char) || before.ends_with("_VAR_");
        starts_name && !after.starts_with(is_name_char)
    };

    text.match_indices(word)
        .map(|(start, matched)| Span::new(start, start + matched.len()))
        .filter(is_whole_name)
}

/// Refuses to rename a name that other files of the repository may set or request, such as variable files,
/// scripts and workflows.
pub(super) fn check_other_files(
    rename: &SymbolRename<'_>,
    home: &Path,
    files: Files<'_>,
) -> Result<(), RenameError> {
    let tool = tool_of(home, files);
    let unit_members = members(home, files);

    for (path, text) in files_that_may_use(rename, home, files) {
        // `check_unit` and the rename itself take care of these files.
        if unit_members.contains(&path) || rename.uses.occurrences_by_path.contains_key(&path) {
            continue;
        }

        let names = [&*rename.symbol.name, rename.name];
        let Some(span) = names.iter().find_map(|name| word_spans(&text, name).next()) else {
            continue;
        };

        let is_relevant = if files.file_type(&path).language() == tool.language {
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

/// Returns the paths and texts of the searched sources, of the other texts around `home`, and of its `.env` file.
fn files_that_may_use(
    rename: &SymbolRename<'_>,
    home: &Path,
    files: Files<'_>,
) -> impl Iterator<Item = (PathBuf, Arc<str>)> {
    let read = move |path: &Path| (path.to_owned(), files.text(path).unwrap_or_default());

    let sources = rename.searched.iter().map(move |path| read(path));
    let environment_file = files.file(parent(home), ".env").map(|path| read(&path));
    let scripts =
        files.other_texts(parent(home)).map(|source| (source.path, Arc::from(source.text)));
    sources.chain(scripts).chain(environment_file)
}

/// Checks whether a file in another language may pass names to `tool`.
fn may_pass_names(path: &Path, text: &str, tool: &ToolLanguage, symbol: &Symbol) -> bool {
    if is_markdown(path) {
        return false;
    }

    let file_name = path.file_name().unwrap_or_default().to_string_lossy();
    let extension = path.extension().unwrap_or_default().to_string_lossy();

    let is_named_like_variable_file = extension != "tf"
        && [".hcl", "var", ".env", "compose"].iter().any(|part| file_name.contains(part));
    let may_have_value_as_data =
        VARIABLE.is_kind_of(symbol) && matches!(&*extension, "yml" | "yaml" | "json");
    let may_run_tool = text.contains("_VAR_") || text.contains(tool.name);

    is_named_like_variable_file || may_have_value_as_data || may_run_tool
}
