//! Source roots: cross-file checks of the files in a directory.
//!
//! [`FileIndex::of`] records the names that a file defines and uses, and
//! [`Root::new`] combines the indexes of a root. [`Root::check`] and
//! [`Linked::check`] then resolve all references. The running time is linear in the number of
//! names.

mod counts;
mod dialect;
mod file_index;
mod group;
mod identities;
mod link;
mod look;
mod manifests;
mod pack;
mod queries;
mod rule_index;
mod symbol_table;
mod targets;
#[cfg(test)]
mod tests;

pub use file_index::{FileIndex, Key, SpannedName};
pub use group::Membership;
#[expect(deprecated)]
pub use group::group;
pub use link::{Linked, Locate};
pub use look::{Defined, Emitted, LinkTarget, RuleRef};
pub use pack::Total;
pub use rule_index::{Link, Matched, RuleIndex};
pub use symbol_table::Names;

use crate::diagnostic::{Diagnostic, FileDiagnostic, Location, RelatedFile, Texts};
use crate::sort;
use crate::span::Span;
use std::cell::OnceCell;
use std::sync::{Arc, OnceLock};

/// Kind of a source root.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RootKind {
    /// A dialect.
    Dialect,
    /// A policy pack.
    Pack,
}

impl RootKind {
    /// Returns the type of the block that the root must contain.
    pub const fn block_type(self) -> &'static str {
        match self {
            Self::Dialect => "dialect",
            Self::Pack => "policy_pack",
        }
    }
}

/// Source root: its files in order, and the names that they define.
#[derive(Debug)]
pub struct Root {
    /// Indexes of the files.
    pub files: Vec<Arc<FileIndex>>,
    /// Whether the root is a dialect or a policy pack.
    pub kind: RootKind,
    /// Names defined in the root.
    pub names: Names,
    /// Whether some names may be unknown because of syntax errors.
    pub incomplete: bool,
    /// Whether the root contains rules that could not be read.
    broken_rules: bool,
    is_resolved: OnceLock<bool>,
}

impl Root {
    /// Creates a root from the indexes of its files.
    ///
    /// Always pass the files in the same order, such as sorted by path: of two conflicting
    /// definitions, the second is reported.
    pub fn new(files: impl IntoIterator<Item = impl Into<Arc<FileIndex>>>) -> Self {
        let files: Vec<Arc<FileIndex>> = files.into_iter().map(Into::into).collect();
        let kind = manifests::kind(&files);
        let names = Names::of(&files, kind);
        let incomplete = files.iter().any(|file| file.incomplete);
        let broken_rules = files.iter().any(|file| file.has_broken("rule"));
        Self { files, kind, names, incomplete, broken_rules, is_resolved: OnceLock::new() }
    }

    /// Returns the diagnostics that require all files of the root.
    ///
    /// `manifest_expected` is true if the directory was explicitly named as a root, so that a
    /// missing manifest is an error.
    pub fn check(&self, manifest_expected: bool, texts: Texts) -> Vec<FileDiagnostic> {
        let read = self.files.iter().map(|_| OnceCell::new()).collect();
        let mut check = Check { root: self, texts, read, diagnostics: Vec::new() };
        check.manifests(manifest_expected);
        check.duplicates();
        match self.kind {
            RootKind::Dialect => {
                check.references();
                check.emissions();
                check.identities();
            }
            RootKind::Pack => check.totals(),
        }

        sort::by_key(&mut check.diagnostics, |it| {
            (it.file, it.diagnostic.span, it.diagnostic.lint)
        });
        check.diagnostics
    }
}

/// State of the check of one root.
struct Check<'a> {
    root: &'a Root,
    texts: Texts<'a>,
    /// Cached results of `texts`, so that diagnostics that refer to the same file share its text.
    read: Vec<OnceCell<Arc<RelatedFile>>>,
    diagnostics: Vec<FileDiagnostic>,
}

impl Check<'_> {
    fn push(&mut self, file: usize, diagnostic: Diagnostic) {
        self.diagnostics.push(FileDiagnostic { file, diagnostic });
    }

    /// Returns the location of a span in `other`, for use in a diagnostic in `file`.
    fn location(&self, file: usize, (other, span): (usize, Span)) -> Location {
        let text = || Arc::clone(self.read[other].get_or_init(|| (self.texts)(other)));
        Location { file: (other != file).then(text), span }
    }
}
