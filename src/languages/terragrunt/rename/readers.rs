//! Looks for uses of a renamed symbol in the files that read its configuration.
//!
//! The rename changes `local.env.locals.stage`. It cannot follow `merge(local.env.locals, { … })`, which
//! uses all local values at once.

use super::RenamedKind;
use crate::db::{Files, ParsedFile};
use crate::languages::interface::symbols::{Occurrence, SymbolRename};
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::model::evaluation::local_attributes;
use crate::languages::terragrunt::model::reads::READ_CONFIG;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::parse::builtin_call;
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;
use std::path::Path;

/// Returns the first code in the file `reader` that may use the old or the new name, and that the rename
/// does not change. If the file cannot be searched, returns its start.
pub(super) fn find_unresolved_use(
    rename: &SymbolRename<'_>,
    reader: &Path,
    files: Files<'_>,
) -> Option<Span> {
    let file = files.get::<ParsedFile>(reader);
    let Some(document @ Document::Native { text, tokens, .. }) = file.document() else {
        return Some(Span::default());
    };

    let renamed_uses = rename.uses.occurrences_by_path.get(reader).map_or_default(Vec::as_slice);

    // In an included file, the same call of `read_terragrunt_config` can read a different file for each unit.
    let readers = ConfigReaders::around(reader, files);
    let may_vary_by_unit = readers.is_included(reader) && !renamed_uses.is_empty();

    // The result of such a call also cannot be followed into the files that read `reader` in turn.
    let is_shared = may_vary_by_unit || !readers.readers_of(reader).is_empty();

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
    /// The offset of the call in the file.
    call_start: u32,
}

fn config_locals(document: Document<'_>) -> Vec<ConfigLocal<'_>> {
    let mut locals = Vec::new();
    for local in local_attributes(document) {
        if let Some(tree) = local.tree()
            && builtin_call(tree.expression(), READ_CONFIG).is_some()
        {
            locals.push(ConfigLocal { name: local.name(), call_start: local.value_span().start });
        }
    }
    locals
}
