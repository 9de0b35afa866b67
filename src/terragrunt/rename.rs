//! Refuses to rename a local value or a block label of a configuration if a use of it may be missed.

use super::ConfigReaders;
use super::checks::{INCLUDE, may_be_read_by_atlantis};
use super::evaluation::{local_attributes, takes_include_label};
use super::reads::READ_CONFIG;
use crate::analysis::symbols::SymbolRename;
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::symbol::{Occurrence, Symbol};
use crate::syntax::document::Document;
use crate::syntax::reach::visit_parts;
use crate::syntax::token::{Token, TokenKind};
use crate::table_checker::{LOCAL, check_unit, find_word};
use std::borrow::Cow;
use std::path::Path;

/// Refuses to rename a symbol of the configuration at `home` if a use may be missed.
pub(super) fn check(
    rename: &SymbolRename<'_>,
    home: &Path,
    files: Files<'_>,
) -> Result<(), String> {
    check_unit(rename, home, files)?;

    let readers = ConfigReaders::around(home, files);
    for reader in readers.readers_of(home) {
        rename.check_syntax(reader, files)?;
        if let Some(span) = find_unresolved_use(rename, reader, files) {
            let reason = "a file that reads this one may use it";
            return Err(rename.refusal(reason, reader, span, files));
        }
    }

    if may_be_read_by_atlantis(&rename.symbol.name) || may_be_read_by_atlantis(rename.name) {
        return Err(rename.refusal("Atlantis may read it", home, Span::default(), files));
    }

    match RenamedKind::of(rename.symbol) {
        // Unlike blocks with labels, local values are not merged across an include.
        RenamedKind::LocalValue => Ok(()),
        RenamedKind::Include | RenamedKind::OtherBlock(_) => {
            check_label(rename, home, &readers, files)
        }
    }
}

/// The kind of the symbol that is renamed. A [`Symbol`] only has the noun for users.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RenamedKind {
    LocalValue,
    /// The label of an `include` block.
    Include,
    /// The label of a block of this type, such as `dependency`.
    OtherBlock(&'static str),
}

impl RenamedKind {
    fn of(symbol: &Symbol) -> Self {
        if symbol.kind == LOCAL.noun {
            Self::LocalValue
        } else if symbol.kind == INCLUDE.noun {
            Self::Include
        } else {
            Self::OtherBlock(symbol.kind)
        }
    }

    /// Returns the type of the block that defines the symbol. A configuration that is read has an attribute
    /// with this name, as in `local.env.locals`.
    const fn block_type(self) -> &'static str {
        match self {
            Self::LocalValue => "locals",
            Self::Include => "include",
            Self::OtherBlock(block_type) => block_type,
        }
    }
}

/// Refuses to rename the label of a block if it may be merged with a block of another file, or be given to
/// a function.
fn check_label(
    rename: &SymbolRename<'_>,
    home: &Path,
    readers: &ConfigReaders,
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

    let kind = RenamedKind::of(rename.symbol);
    for path in &unit.configs {
        let file = files.get::<ParsedFile>(path);
        let refusal = |span| rename.refusal("the label may be used", path, span, files);

        // An included file may refer to the block, or have a block that is merged with it.
        let words = [&rename.symbol.name, rename.name, kind.block_type()];
        if path != home
            && let Some(span) = words.iter().find_map(|word| find_word(&file, word))
        {
            return Err(refusal(span));
        }

        if kind == RenamedKind::Include
            && let Some(span) = find_call_with_label(&file)
        {
            return Err(refusal(span));
        }
    }
    Ok(())
}

/// Returns the first call that is given the label of an `include`, such as `path_relative_to_include("root")`.
/// If code that cannot be parsed may have such a call, returns the start of the file.
fn find_call_with_label(file: &ParsedFile) -> Option<Span> {
    // This search only skips the code that cannot have such a call.
    let may_call =
        |source: &str| source.contains("_include") || source.contains("get_parent_terragrunt_dir");
    if !may_call(&file.text) {
        return None;
    }
    let Some(document) = file.valid_document() else { return Some(Span::default()) };

    let mut first_call = None;
    let is_complete = document.visit_trees(may_call, |tree| {
        visit_parts(tree.expression(), &mut |part, _| {
            if let Some(call) = part.as_func_call()
                && takes_include_label(call)
                && !call.args.is_empty()
            {
                first_call.get_or_insert(tree.span_of(part));
            }
        });
    });

    if first_call.is_none() && !is_complete {
        return Some(Span::default());
    }
    first_call
}

/// Returns a place in the file `reader` that may depend on the old or the new name of a symbol of another
/// file, and that the rename does not change.
fn find_unresolved_use(rename: &SymbolRename<'_>, reader: &Path, files: Files<'_>) -> Option<Span> {
    let file = files.get::<ParsedFile>(reader);
    let Some(document @ Document::Native { text, tokens, .. }) = file.document() else {
        return Some(Span::default());
    };

    let renamed_uses =
        rename.uses.occurrences_by_path.get(reader).map(Vec::as_slice).unwrap_or_default();

    // The result of a call cannot be followed if other files can see it. In an included file, the same call
    // can also read a different file for each unit.
    let readers = ConfigReaders::around(reader, files);
    let is_shared = (readers.is_included(reader) && !renamed_uses.is_empty())
        || !readers.readers_of(reader).is_empty();

    let search = ReaderSearch {
        rename,
        section: RenamedKind::of(rename.symbol).block_type(),
        renamed_uses,
        config_locals: config_locals(document),
        is_shared,
    };

    let words: Vec<&str> = tokens.iter().map(|token| token.text(text)).collect();
    for (index, token) in tokens.iter().enumerate() {
        if token.kind == TokenKind::Identifier && search.may_use(&words[index..], &tokens[index..])
        {
            return Some(token.span);
        }
    }
    None
}

/// The search for uses of a symbol in one file that reads the configuration with its definition.
struct ReaderSearch<'a> {
    rename: &'a SymbolRename<'a>,
    /// The attribute of a read configuration that has the symbol, such as `locals` in `local.env.locals`.
    section: &'static str,
    /// The occurrences in the file that the rename changes.
    renamed_uses: &'a [Occurrence],
    config_locals: Vec<ConfigLocal<'a>>,
    /// Whether other files can see the configurations that the file reads.
    is_shared: bool,
}

impl ReaderSearch<'_> {
    /// Checks whether the code that starts with `tokens` may use the symbol without being renamed. `words`
    /// are the texts of the tokens.
    fn may_use(&self, words: &[&str], tokens: &[Token]) -> bool {
        /// The position of `name` among the tokens of `local.env.locals.name`.
        const NAME_OFFSET: usize = 6;

        match *words {
            // The result can only be followed if it is the whole value of a local.
            [READ_CONFIG, ..] => self.is_shared || !self.is_value_of_local(&tokens[0]),
            // The header of an `include` block.
            ["include", "\"", ..] => false,
            // A local value that is not a configuration.
            ["local", ".", name, ..] if !self.is_config_local(name) => false,
            // A different section, such as `local.env.inputs` if a local value is renamed.
            ["local" | "include", ".", _, ".", section, ..] if section != self.section => false,
            // A single name, as in `local.env.locals.name`. It is safe if the rename changes it too.
            ["local" | "include", ".", _, ".", _, ".", name, ..] if name != "*" => {
                let is_affected = name == self.rename.symbol.name || name == self.rename.name;
                is_affected && !self.is_renamed(&tokens[NAME_OFFSET])
            }
            // The configuration, or its section, is used as a whole.
            ["local" | "include", ..] => true,
            _ => false,
        }
    }

    fn is_config_local(&self, name: &str) -> bool {
        self.config_locals.iter().any(|local| local.name == name)
    }

    /// Checks whether the call with the name `function` is the whole value of a local value.
    fn is_value_of_local(&self, function: &Token) -> bool {
        self.config_locals.iter().any(|local| local.call_start == function.span.start)
    }

    fn is_renamed(&self, name: &Token) -> bool {
        self.renamed_uses.iter().any(|occurrence| occurrence.name == name.span)
    }
}

/// A local value that is a whole configuration, as in `env = read_terragrunt_config("env.hcl")`.
struct ConfigLocal<'t> {
    name: Cow<'t, str>,
    call_start: u32,
}

fn config_locals(document: Document<'_>) -> Vec<ConfigLocal<'_>> {
    let mut locals = Vec::new();
    for local in local_attributes(document) {
        if let Some(tree) = local.tree()
            && let Some(call) = tree.expression().as_func_call()
            && call.name.name.as_str() == READ_CONFIG
        {
            locals.push(ConfigLocal { name: local.name(), call_start: local.value_span().start });
        }
    }
    locals
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::FileType;

    fn has_call_with_label(text: &str) -> bool {
        find_call_with_label(&ParsedFile::new(text.into(), FileType::HCL)).is_some()
    }

    #[test]
    fn calls_with_a_label_are_found_in_any_spelling() {
        assert!(has_call_with_label("a = path_relative_to_include(\"root\")\n"));
        assert!(has_call_with_label("a = \"${get_parent_terragrunt_dir (\"root\")}/b\"\n"));
    }

    #[test]
    fn comments_and_empty_arguments_are_not_labels() {
        assert!(!has_call_with_label("# path_relative_to_include(\"root\")\na = 1\n"));
        assert!(!has_call_with_label("a = path_relative_to_include( )\n"));
    }
}
