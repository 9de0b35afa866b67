//! The analyzer of the languages that a [`ToolLanguage`] describes.

use super::checker::UnitAnalysis;
use super::units::{ToolRegistry, former_unit, members, tool_of};
use super::{ToolLanguage, secrets};
use crate::db::{Files, ParsedFile, Storage};
use crate::diagnostic::omission::Omissions;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::interface::editor::LanguageEditor;
use crate::languages::interface::{
    Analyzer, EnabledPasses, Reads, TypedUnit, UnitEdge, UnitFile, UnitReport,
};
use crate::languages::lint_files::custom::{BlockSchema, CustomCheck, RecordedValues};
use crate::schema::{BodyId, Schema};
use crate::semantic::types::{StepBudget, Type};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The analyzer that checks a unit with the tables of its [`ToolLanguage`].
#[derive(Default)]
pub(crate) struct TableAnalyzer;

impl TableAnalyzer {
    /// Returns the mistakes that a copy of the file at `path` has in `directory`, and that the original does not have.
    pub(crate) fn further_mistakes_in(
        directory: &Path,
        path: &Path,
        files: Files<'_>,
    ) -> Vec<Diagnostic> {
        let original = files.get::<UnitAnalysis>(path);
        let known: HashSet<_> = original
            .diagnostics
            .iter()
            .map(|known| (known.diagnostic.lint, known.diagnostic.span))
            .collect();

        let in_copy = UnitAnalysis::in_directory(path, directory, files).diagnostics.into_iter();
        in_copy
            .map(|mistake| mistake.diagnostic)
            .filter(|mistake| !known.contains(&(mistake.lint, mistake.span)))
            .collect()
    }

    /// Checks whether the tables and rules of a language report something at a span of the file at `path`.
    pub(crate) fn has_mistake_at(path: &Path, span: Span, files: Files<'_>) -> bool {
        let (analysis, file) = UnitAnalysis::containing(path, files);
        analysis
            .diagnostics
            .iter()
            .any(|mistake| mistake.file == file && mistake.diagnostic.span.overlaps(span))
    }
}

impl Analyzer for TableAnalyzer {
    fn handles(&self, _: &Path, file_type: FileType, files: Files<'_>) -> bool {
        ToolRegistry::of(files).for_file_type(file_type).is_some()
    }

    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf> {
        if files.storage() == Storage::Excerpt && tool_of(path, files).reads_directory {
            return None;
        }
        Some(former_unit(path, files).unwrap_or_else(|| members(path, files)[0].clone()))
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        members(unit, files).to_vec()
    }

    fn edges(&self, _: &Path, _: Files<'_>) -> Vec<UnitEdge> {
        Vec::new()
    }

    fn add_reads(&self, reads: &mut Reads, files: Files<'_>) {
        super::reads::add_directory(reads, files);
    }

    /// These tools are often run from the root of the repository, with the path of a file.
    fn callers(&self, directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
        vec![files.repository(directory)]
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        secrets::secret_spans(path, files)
    }

    fn names_of_secrets(&self, path: &Path, files: Files<'_>) -> Vec<String> {
        Vec::from_iter(secrets::sensitive_names(path, files))
    }

    fn grammar(&self, path: &Path, files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        let tool = tool_of(path, files);
        if !tool.rules.describes(path, &files.get(path)) {
            return None;
        }
        Some(tool.schema.root())
    }

    fn needs_newer_tool(&self, path: &Path, files: Files<'_>) -> bool {
        tool_of(path, files).rules.needs_newer_tool(&members(path, files), files)
    }

    fn editor(&self) -> &'static dyn LanguageEditor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let tool = tool_of(unit, files);
        let paths = members(unit, files);
        let passes = files.engine().passes(&mut paths.iter().map(PathBuf::as_path), files);

        let mut report = UnitReport::default();
        report.add_loaded(paths.iter().filter(|path| tool.rules.loads_automatically(path)), files);

        let mut diagnostics = Vec::new();
        if passes.need_analysis_of(tool.family) {
            let analysis = files.get::<UnitAnalysis>(unit);
            report.omissions.extend(&analysis.omissions);
            diagnostics.clone_from(&analysis.diagnostics);
        }

        let parsed: Vec<Arc<ParsedFile>> = paths.iter().map(|path| files.get(path)).collect();
        let linted = LintedUnit { tool, path: unit, paths: &paths, parsed: &parsed, files };
        diagnostics.extend(passes.run_on_unit(tool.family, &linted.valid_files(), &linted));
        diagnostics.extend(linted.run_custom_lints(&passes, &mut report.omissions));

        for UnitDiagnostic { file, diagnostic } in diagnostics {
            report.add(&paths[file], diagnostic);
        }
        report
    }
}

/// A unit as lints see it. It is only analyzed if a lint asks for a type.
struct LintedUnit<'a> {
    tool: &'static ToolLanguage,
    /// The path that identifies the unit.
    path: &'a Path,
    /// The paths of its files, in the order of `parsed`.
    paths: &'a [PathBuf],
    parsed: &'a [Arc<ParsedFile>],
    files: Files<'a>,
}

impl<'a> LintedUnit<'a> {
    /// Returns the files that have no syntax errors, and that the schema of the tool describes.
    fn valid_files(&self) -> Vec<UnitFile<'a>> {
        let mut valid_files = Vec::new();
        for (index, (path, file)) in FileId::enumerate(self.paths.iter().zip(self.parsed)) {
            if let Some(document) = file.valid_document()
                && self.tool.rules.describes(path, file)
            {
                valid_files.push(UnitFile { index, path, document });
            }
        }
        valid_files
    }

    fn run_custom_lints(
        &self,
        passes: &EnabledPasses,
        omissions: &mut Omissions,
    ) -> Vec<UnitDiagnostic> {
        let budget = || {
            let size = self.parsed.iter().map(|file| file.text.len()).sum();
            StepBudget::for_size(size).into()
        };
        let Some(check) = CustomCheck::new(&passes.custom, self.tool.language, budget) else {
            return Vec::new();
        };

        let analysis = self.files.get::<UnitAnalysis>(self.path);
        let mut values =
            RecordedValues(|value: Node<'_>| analysis.types.get(value.file, value.value_span()));

        let mut diagnostics = Vec::new();
        for (index, file) in FileId::enumerate(self.parsed.iter()) {
            let Some(document) = file.valid_document() else { continue };
            let schema = BlockSchema::of(TableAnalyzer.grammar(&self.paths[index], self.files));
            let items = document.top_level_of_file(index);
            diagnostics.extend(check.check_file(items, schema, &mut values, omissions));
        }

        check.add_omission(omissions);
        diagnostics
    }
}

impl TypedUnit for LintedUnit<'_> {
    fn type_at(&self, file: FileId, span: Span) -> Option<Type> {
        self.files.get::<UnitAnalysis>(self.path).types.get(file, span)
    }

    fn has_function(&self, name: &str) -> bool {
        self.tool.functions.get(name).is_some()
    }
}
