//! The checks of units, with one [`Analyzer`] for each language. A new one only needs a line in
//! [`ALL`].

mod affected;
mod checked;
pub(crate) mod editor;
mod rootform;
pub(crate) mod skipped;
pub(crate) mod symbols;
mod terraform;
mod terragrunt;
mod tools;

pub(crate) use affected::affected;
pub(crate) use checked::{CheckedFile, Linted, UnitReport};
pub(crate) use rootform::{dialects, is_confined};
pub(crate) use tools::schema_documents;

use crate::db::{Derived, Files, ParsedFile};
use crate::languages::FileType;
use crate::schema::{BodyId, Schema};
use std::marker::PhantomData;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use symbols::Symbols;

static ALL: &[Registered] = &[
    register(&rootform::Rootform),
    register(&terraform::Terraform),
    register(&tools::Tools),
    register(&terragrunt::Terragrunt),
];

/// Groups the files of a language into units and checks them. A unit is identified by a path,
/// usually that of its directory.
pub(crate) trait Analyzer: Symbols + Sync {
    /// Checks whether it analyzes the file at `path`, which has this type.
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool;

    /// Computes what is kept of one file. Files are indexed in parallel, before units are checked.
    fn index(&self, _path: &Path, _files: Files<'_>) {}

    /// Checks whether units read the syntax of all their files, so that it is kept in memory.
    fn needs_syntax(&self) -> bool {
        true
    }

    /// Computes what other units read of a unit. This also happens in parallel, before the checks.
    fn build(&self, _unit: &Path, _files: Files<'_>) {}

    /// Returns the unit of a file. A symlink belongs to the unit in which the link is.
    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf>;

    /// Returns the files of a unit.
    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf>;

    /// Checks whether a member is not HCL, and is only checked with its unit.
    fn is_attachment(&self, _path: &Path) -> bool {
        false
    }

    /// Returns the other units and files, of any language, whose changes can cause errors in a unit.
    fn dependencies(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf>;

    /// Returns the schema of the language and the top level of the file at `path`, for editors.
    fn grammar(&self, _path: &Path, _files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        None
    }

    /// Returns the providers that a unit uses.
    fn providers(&self, _unit: &Path, _files: Files<'_>) -> Vec<crate::providers::Use> {
        Vec::new()
    }

    /// Returns what else editors can ask about a position.
    fn editor(&self) -> &'static dyn editor::Editor {
        &editor::Basic
    }

    /// Checks a unit as a whole.
    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport;
}

/// An analyzer with the cache of its results.
pub(crate) struct Registered {
    analyzer: &'static dyn Analyzer,
    report: fn(&Path, Files<'_>) -> Arc<UnitReport>,
}

struct Report<A>(Arc<UnitReport>, PhantomData<fn() -> A>);

impl<A: Analyzer + Default + 'static> Derived for Report<A> {
    fn derive(unit: &Path, files: Files<'_>) -> Self {
        Self(Arc::new(A::default().check(unit, files)), PhantomData)
    }
}

const fn register<A: Analyzer + Default>(analyzer: &'static A) -> Registered {
    Registered { analyzer, report: |unit, files| Arc::clone(&files.get::<Report<A>>(unit).0) }
}

impl Deref for Registered {
    type Target = dyn Analyzer;

    fn deref(&self) -> &Self::Target {
        self.analyzer
    }
}

/// Returns the analyzer of the file at `path`, if it has one.
pub(crate) fn of(path: &Path, files: Files<'_>) -> Option<&'static Registered> {
    of_type(path, file_type(path, files), files)
}

/// Returns the type of a file, which is only read if its name leaves a doubt.
fn file_type(path: &Path, files: Files<'_>) -> FileType {
    match FileType::of(path) {
        uncertain if uncertain.is_uncertain() => files.get::<ParsedFile>(path).file_type,
        file_type => file_type,
    }
}

fn of_type(path: &Path, file_type: FileType, files: Files<'_>) -> Option<&'static Registered> {
    ALL.iter().find(|analyzer| analyzer.handles(path, file_type, files))
}
