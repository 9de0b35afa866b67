//! The interface between the engine and the languages.
//!
//! A language implements [`Analyzer`]. Through [`Engine`], it gets the [`EnabledPasses`] of the enabled lints and
//! the other services of the higher layers. So it imports neither the lints nor the other languages.

pub(crate) mod cycles;
mod declared_resource;
mod edge;
pub(crate) mod editor;
mod options;
mod pass;
mod path_collector;
mod read_filter;
mod reads;
mod report;
pub(crate) mod symbols;
mod unit_pass;

pub(crate) use declared_resource::DeclaredResource;
pub(crate) use edge::{EdgeReason, UnitEdge};
pub(crate) use options::{LintOptions, Options};
pub(crate) use pass::{CountsErrors, EnabledPass, EnabledPasses, Pass, TextPass};
pub(crate) use path_collector::PathCollector;
pub(crate) use read_filter::ReadFilter;
pub(crate) use reads::{FileRead, Reads, Usage};
pub(crate) use report::{
    FileReport, Loading, MemberReport, UnitFileSummary, UnitReport, WithoutValues,
};
pub(crate) use unit_pass::{TypedUnit, UnitContext, UnitFile, UnitPass};

use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::OmissionReason;
use crate::providers::UsedProvider;
use crate::schema::{BodyId, Schema};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Document;
use std::any::Any;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use symbols::SymbolResolver;

/// The option of a workspace in which no lint is reported. An analyzer then finds secrets without checking their units.
pub(crate) struct FormatRun;

/// Groups the files of a language into units and checks them. A unit is identified by a path,
/// usually the path of its directory.
pub(crate) trait Analyzer: SymbolResolver + Any + Sync {
    /// Checks whether this analyzer is responsible for the file at `path`.
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool;

    /// Runs the checks of a file that do not depend on other files.
    fn check_file(&self, _file: &SingleFile<'_>, _report: &mut FileReport) {}

    /// Returns the diagnostics for the errors that [`Self::check_file`] has left in the `summary` of a file, because their
    /// advice depends on other files.
    fn diagnose_findings(
        &self,
        _path: &Path,
        _summary: &UnitFileSummary,
        _files: Files<'_>,
    ) -> Vec<Diagnostic> {
        Vec::new()
    }

    /// Returns the units that the check of a unit reads. They are queued right before it, and
    /// freed after the last unit that reads them.
    fn prerequisites(&self, _unit: &Path, _files: Files<'_>) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Caches what the check of a unit needs from one file, so that the files of a large unit can be read in parallel.
    fn preload(&self, _path: &Path, _files: Files<'_>) {}

    /// Returns the unit of a file. A symlink belongs to the unit in which the link is.
    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf>;

    /// Returns the files of a unit.
    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf>;

    /// Checks whether a member is not HCL, and is only checked with its unit.
    fn is_attachment(&self, _path: &Path) -> bool {
        false
    }

    /// Returns the edges to the units and files, of any language, whose changes can cause errors in a unit.
    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<UnitEdge>;

    /// Selects the candidates for [`Self::former_edges`] among the `changed` files, once for all units.
    fn possible_former_dependencies<'p>(&self, _changed: &[&'p Path]) -> Vec<&'p Path> {
        Vec::new()
    }

    /// Returns edges to those of the `candidates` that a unit may have depended on before the change. Their old
    /// text is not known, so [`Self::edges`] cannot find them.
    fn former_edges(
        &self,
        _unit: &Path,
        _candidates: &[&Path],
        _files: Files<'_>,
    ) -> Vec<UnitEdge> {
        Vec::new()
    }

    /// Adds the paths in the code that runs in the directory of `reads`.
    fn add_reads(&self, _reads: &mut Reads, _files: Files<'_>) {}

    /// Returns the other directories in which the code in the file at `path` runs, like the module of a test.
    fn run_directories(&self, _path: &Path, _files: Files<'_>) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Returns the directories that give the code in `directory` its inputs. Its relative paths may start in any of them.
    fn callers(&self, _directory: &Path, _files: Files<'_>) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Returns the schema of the language and the top level of the file at `path`, for editors.
    fn grammar(&self, _path: &Path, _files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        None
    }

    /// Returns the spans of the values in a file that its language keeps secret, in any order.
    fn secrets(&self, _path: &Path, _files: Files<'_>) -> Vec<Span> {
        Vec::new()
    }

    /// Returns the names of the variables, local values, and similar symbols with secrets that a file can refer to.
    fn names_of_secrets(&self, _path: &Path, _files: Files<'_>) -> Vec<String> {
        Vec::new()
    }

    /// Returns the providers that a unit uses.
    fn providers(&self, _unit: &Path, _files: Files<'_>) -> Vec<UsedProvider> {
        Vec::new()
    }

    /// Returns the resources with one of the `type_names` that a unit may deploy, or the reason why they are unknown.
    fn deployed_resources(
        &self,
        _unit: &Path,
        _type_names: &[&str],
        _files: Files<'_>,
    ) -> Result<Vec<DeclaredResource>, OmissionReason> {
        Ok(Vec::new())
    }

    /// Checks whether the file at `path` only works with releases that are newer than the tables of its language.
    fn needs_newer_tool(&self, _path: &Path, _files: Files<'_>) -> bool {
        false
    }

    /// Returns a lint that skips parts of a unit because of another error. Fixing that error may uncover its diagnostics.
    fn suspended_lint(&self, _unit: &Path, _files: Files<'_>) -> Option<&'static str> {
        None
    }

    /// Returns the handler of the editor requests that are specific to the language.
    fn editor(&self) -> &'static dyn editor::LanguageEditor {
        &editor::BasicEditor
    }

    /// Checks a unit as a whole. Call it through [`UnitReport::of`], which keeps the result.
    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport;

    /// Returns [`UnitReport::of`] for this analyzer.
    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport>;
}

/// A file that is checked without its unit.
pub(crate) struct SingleFile<'a> {
    pub(crate) document: Document<'a>,
    pub(crate) file_type: FileType,
    /// The errors after which items can be missing.
    pub(crate) syntax_errors: &'a [Diagnostic],
    /// The path of the file, if it is to be checked against the grammar of its language. It is `None` if the
    /// user has a schema for the file, which replaces the grammar, and after syntax errors.
    pub(crate) grammar_path: Option<&'a Path>,
    /// See [`ParsedFile::grammar_errors`].
    pub(crate) grammar_errors: &'a OnceLock<Vec<Diagnostic>>,
    pub(crate) passes: &'a EnabledPasses,
}

/// The services of the layers above the languages.
pub(crate) trait Engine: Sync {
    /// Returns the analyzer of the file at `path`, if it has one.
    fn analyzer(&self, path: &Path, files: Files<'_>) -> Option<&'static dyn Analyzer>;

    /// Returns the passes that are enabled for any of `paths`, with the options of the first path.
    fn passes(
        &self,
        paths: &mut dyn Iterator<Item = &Path>,
        files: Files<'_>,
    ) -> Arc<EnabledPasses>;

    /// Returns the result of checking the file at `path` without its unit.
    fn file_report(&self, path: &Path, files: Files<'_>) -> Arc<FileReport>;

    /// Returns the [`FileReport::summary`] of the file at `path`. It is freed with its unit.
    fn summary(&self, path: &Path, files: Files<'_>) -> Option<UnitFileSummary>;

    /// Checks whether the change that `--affected` is given may alter the inputs in the file at `path`.
    fn has_changed_inputs(&self, path: &Path, files: Files<'_>) -> bool;
}

impl Files<'_> {
    pub(crate) fn engine(self) -> &'static dyn Engine {
        *self.service()
    }

    /// Returns the type of a file. The file is only read if its name does not determine the type.
    pub(crate) fn file_type(self, path: &Path) -> FileType {
        match FileType::of(path) {
            uncertain if uncertain.is_uncertain() => self.get::<ParsedFile>(path).file_type,
            file_type => file_type,
        }
    }
}
