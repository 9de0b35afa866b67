//! Refuses to rename a local value or a block label of a configuration if a use of it may be missed.

mod labels;
mod readers;

use super::ConfigReaders;
use super::checks::{INCLUDE, may_be_read_by_atlantis};
use crate::db::Files;
use crate::languages::interface::symbols::SymbolRename;
use crate::languages::interface::symbols::{RenameError, Symbol};
use crate::languages::table_checker::{LOCAL, check_unit};
use crate::span::Span;
use labels::check_label;
use readers::find_unresolved_use;
use std::path::Path;

/// Refuses to rename a symbol if a use may be missed. `home` is the configuration that defines it.
pub(super) fn check(
    rename: &SymbolRename<'_>,
    home: &Path,
    files: Files<'_>,
) -> Result<(), RenameError> {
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
