//! Finds the local values of a file that other files may use, so that they are not reported as unused.

use crate::db::{Derived, Files, ParsedFile};
use crate::syntax::document::Document;
use crate::syntax::selections::words;
use crate::syntax::token::TokenKind;
use crate::terragrunt::readers::own_unit;
use crate::terragrunt::{Readers, STACK_FILE};
use foldhash::HashSet;
use std::path::Path;

/// The local values of a file that other files may use.
pub(super) enum ExportedLocals {
    All,
    Named(HashSet<String>),
}

impl Derived for ExportedLocals {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let readers = Readers::around(path, files);

        // All local values count as used if the file may have readers that are not known. That is so if it is
        // a shared file without any known reader, if generated units read it, or if symlinks lead to it.
        let is_shared = own_unit(path, files).is_none() && !path.ends_with(STACK_FILE);
        if (is_shared && !readers.is_used(path))
            || readers.is_read_by_generated_units(path)
            || files.aliases(path).len() > 1
        {
            return Self::All;
        }

        let mut names = HashSet::default();
        for reader in readers.readers_of(path) {
            match &*files.get::<UsedImports>(reader) {
                UsedImports::Any => return Self::All,
                UsedImports::Named(selected) => names.extend(selected.iter().cloned()),
            }
        }
        Self::Named(names)
    }
}

impl ExportedLocals {
    pub(super) fn contains(&self, name: &str) -> bool {
        match self {
            Self::All => true,
            Self::Named(names) => names.contains(name),
        }
    }
}

/// The local values of other files that a file may use.
enum UsedImports {
    Any,
    /// The names after `.locals.`.
    Named(Vec<String>),
}

impl Derived for UsedImports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(Document::Native { text, tokens, .. }) = file.document() else { return Self::Any };

        let tokens = words(tokens);
        let mut names = Vec::new();
        for (index, window) in tokens.windows(2).enumerate() {
            let [before, word] = window else { continue };
            // The word can be selected as in `x.locals`, `x["locals"]` or `lookup(x, "locals")`.
            let may_select =
                matches!(before.kind, TokenKind::Dot | TokenKind::OpenBracket | TokenKind::Comma);
            if !may_select || word.text(text) != "locals" {
                continue;
            }

            match &tokens[index + window.len()..] {
                [dot, name, ..]
                    if dot.kind == TokenKind::Dot && name.kind == TokenKind::Identifier =>
                {
                    names.push(name.text(text).to_owned());
                }
                // The object is used as a whole, or with a key in brackets.
                _ => return Self::Any,
            }
        }
        Self::Named(names)
    }
}
