//! Source roots: cross-file checks of the files in a directory.
//!
//! [`FileIndex::of`] records the names that a file defines and uses, and
//! [`Root::new`] combines the indexes of a root. [`Root::check`] and
//! [`Linked::check`] then resolve all references. The running time is linear in the number of
//! names.

mod answers;
mod built_in;
mod count_tests;
mod duplicates;
mod file_index;
mod finding;
mod key;
mod link;
mod lookups;
mod manifests;
mod pack_limits;
mod pack_size;
mod policy_index;
mod queries;
mod references;
mod rule_index;
mod symbol_table;
mod unknown_dialects;
mod unreachable_counts;

#[cfg(test)]
mod tests;

pub(crate) use answers::{AnsweredQueries, RuleMatch};
pub(crate) use count_tests::{CountSubject, CountTest};
pub(crate) use file_index::FileIndex;
pub(crate) use finding::Finding;
pub(crate) use key::{Key, SpannedName, SymbolId};
pub(crate) use link::{Linked, Locate, ProjectChoices};
pub(crate) use lookups::{Emitted, LinkTarget, RuleRef};
pub(crate) use policy_index::PolicyIndex;
pub(crate) use queries::{LinkQuery, QualifiedName, TargetedRule, targeted_rules};
pub(crate) use rule_index::{Link, Matched, RuleIndex};
pub(crate) use symbol_table::Names;

use crate::diagnostic::{Diagnostic, Location, RelatedFile, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::span::Span;
use std::cell::OnceCell;
use std::sync::{Arc, OnceLock};

/// Kind of a source root.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum RootKind {
    /// A dialect.
    Dialect,
    /// A policy pack.
    Pack,
}

impl RootKind {
    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Dialect => "dialect",
            Self::Pack => "policy pack",
        }
    }

    /// Returns the type of the block that the root must contain.
    pub(crate) const fn block_type(self) -> &'static str {
        match self {
            Self::Dialect => "dialect",
            Self::Pack => "policy_pack",
        }
    }
}

/// Source root: its files in order, and the names that they define.
#[derive(Debug)]
pub(crate) struct Root {
    /// Indexes of the files.
    pub(crate) files: Vec<Arc<FileIndex>>,
    /// Whether the root is a dialect or a policy pack.
    pub(crate) kind: RootKind,
    /// Names defined in the root.
    pub(crate) names: Names,
    /// Whether some names may be unknown because of syntax errors.
    pub(crate) incomplete: bool,
    /// Whether the root contains rules that could not be read.
    has_broken_rules: bool,
    /// The cached result of [`Root::is_resolved`].
    is_resolved: OnceLock<bool>,
}

impl Root {
    /// Creates a root from the indexes of its files.
    ///
    /// Always pass the files in the same order, such as sorted by path: of two conflicting
    /// definitions, the second is reported.
    pub(crate) fn new(files: impl IntoIterator<Item = impl Into<Arc<FileIndex>>>) -> Self {
        let files: Vec<Arc<FileIndex>> = files.into_iter().map(Into::into).collect();
        let kind = RootKind::of(&files);

        Self {
            kind,
            names: Names::of(&files, kind),
            incomplete: files.iter().any(|file| file.incomplete),
            has_broken_rules: files.iter().any(|file| file.has_broken("rule")),
            is_resolved: OnceLock::new(),
            files,
        }
    }

    /// Returns the diagnostics that require all files of the root.
    ///
    /// `manifest_expected` is true if the directory was explicitly named as a root, so that a
    /// missing manifest is an error.
    pub(crate) fn check(&self, manifest_expected: bool, texts: Texts) -> Vec<UnitDiagnostic> {
        let mut checker = RootChecker {
            root: self,
            texts,
            cached_texts: self.files.iter().map(|_| OnceCell::new()).collect(),
            diagnostics: Vec::new(),
        };

        checker.check_block_types();
        if manifest_expected {
            checker.check_has_manifest();
        }
        checker.check_unique_names();

        match self.kind {
            RootKind::Dialect => {
                checker.check_references();
                checker.check_unique_emissions();
            }
            RootKind::Pack => checker.check_totals(),
        }

        let mut diagnostics = checker.diagnostics;
        diagnostics.sort_by_key(|UnitDiagnostic { file, diagnostic }| {
            (*file, diagnostic.span, diagnostic.lint)
        });
        diagnostics
    }
}

/// A span in one of the files of a root.
#[derive(Clone, Copy)]
pub(crate) struct FileSpan {
    pub(crate) file: FileId,
    pub(crate) span: Span,
}

/// State of the check of one root.
struct RootChecker<'a> {
    root: &'a Root,
    texts: Texts<'a>,
    /// The results of `texts`, so that diagnostics that refer to the same file share its text.
    cached_texts: Vec<OnceCell<Arc<RelatedFile>>>,
    diagnostics: Vec<UnitDiagnostic>,
}

impl RootChecker<'_> {
    fn push(&mut self, file: FileId, diagnostic: Diagnostic) {
        self.diagnostics.push(UnitDiagnostic { file, diagnostic });
    }

    /// Returns the location of `target`, for use in a diagnostic in `file`.
    fn location(&self, file: FileId, target: FileSpan) -> Location {
        if target.file == file {
            return Location { file: None, span: target.span };
        }

        let text = self.cached_texts[target.file].get_or_init(|| (self.texts)(target.file));
        Location { file: Some(Arc::clone(text)), span: target.span }
    }
}
