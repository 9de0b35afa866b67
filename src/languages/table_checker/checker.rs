//! The state and the order of the checks of a unit.
//!
//! A unit is the set of files that a tool reads together, such as the `*.pkr.hcl` files of a directory. Its
//! [`TableChecker`] checks the structure, then infers each value, and finally runs the checks that need all uses of
//! the names. [`UnitAnalysis`] keeps the result.

use super::dependencies::DefinitionGraph;
use super::inference::UnitInference;
use super::placeholders::is_about_placeholder;
use super::structure::has_user_schema;
use super::units::{members, tool_of};
use super::{NameMention, NamePattern, NameTable, TableItem, ToolLanguage, UnitItems};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::omission::{
    BrokenFile, OmissionKind, OmissionReason, Omissions, UncheckedValues,
};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::messages::wrong_type;
use crate::schema::built_in::mark_release_dependent;
use crate::semantic::types::TypeTable;
use crate::span::Span;
use crate::suggest::SuggestionBudget;
use foldhash::HashMap;
use std::iter::zip;
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The names, types and diagnostics of the files that a tool reads together.
pub(super) struct UnitAnalysis {
    pub(super) paths: Vec<PathBuf>,
    pub(super) names: NameTable,
    pub(super) types: TypeTable,
    pub(super) diagnostics: Vec<UnitDiagnostic>,
    pub(super) omissions: Omissions,
}

impl UnitAnalysis {
    /// Returns the analysis of the unit of the file at `path`, and the index of the file in the unit.
    pub(super) fn containing(path: &Path, files: Files<'_>) -> (Arc<Self>, FileId) {
        // A unit is identified by the path of its first file.
        let analysis = files.get::<Self>(&members(path, files)[0]);
        let index = analysis.paths.iter().position(|member| member == path);
        (analysis, index.map_or_default(FileId::new))
    }
}

impl Derived for UnitAnalysis {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(unit: &Path, files: Files<'_>) -> Self {
        Self::in_directory(unit, parent(unit), files)
    }
}

impl UnitAnalysis {
    /// Checks a unit as if its files were in `directory`.
    pub(super) fn in_directory(unit: &Path, directory: &Path, files: Files<'_>) -> Self {
        let tool = tool_of(unit, files);
        let paths = members(unit, files).to_vec();
        let parsed: Vec<Arc<ParsedFile>> = paths.iter().map(|path| files.get(path)).collect();
        let items = UnitItems::new(tool, &paths, &parsed);

        let mut checker = TableChecker::new(tool, &items, directory, files);
        checker.run();
        let diagnostics = checker.take_diagnostics();

        let TableChecker { names, inference, mut omissions, .. } = checker;
        if inference.step_budget.is_exhausted() {
            omissions.add(OmissionKind::Values, UncheckedValues::TooManySteps, None);
        }
        if !items.is_complete {
            let broken =
                paths.iter().zip(&parsed).find(|(_, file)| file.valid_document().is_none());
            let reason = match broken {
                Some((path, file)) => BrokenFile::new(path, file.unreadable_cause).into(),
                None => OmissionReason::BrokenUnit,
            };
            omissions.add(OmissionKind::Names, reason, None);
        }

        Self { paths, names, types: inference.expression_types, diagnostics, omissions }
    }
}

/// The state of the check of one unit.
pub(crate) struct TableChecker<'a> {
    pub(crate) tool: &'static ToolLanguage,
    pub(crate) unit: &'a UnitItems<'a>,
    /// The directory in which the tool evaluates the files. It differs from their own directory for a copy.
    pub(crate) directory: &'a Path,
    pub(crate) files: Files<'a>,
    /// For each file, whether a schema of the user replaces the built-in schema.
    pub(super) has_user_schema: Vec<bool>,

    pub(crate) names: NameTable,
    /// The patterns of the definitions whose names are computed, once they are needed.
    pub(crate) name_patterns: Option<Vec<NamePattern>>,
    /// The names that misspelled references probably mean. They are not reported as unused.
    pub(crate) intended_names: Vec<NameMention>,
    pub(super) dependencies: DefinitionGraph,
    /// Limits the searches for similar names.
    pub(crate) similar_name_budget: SuggestionBudget,

    pub(super) inference: UnitInference,

    /// The diagnostics so far, before the [`DiagnosticFilter`](super::DiagnosticFilter) of the language.
    pub(crate) diagnostics: Vec<UnitDiagnostic>,
    pub(crate) omissions: Omissions,
}

impl<'a> TableChecker<'a> {
    fn new(
        tool: &'static ToolLanguage,
        unit: &'a UnitItems<'a>,
        directory: &'a Path,
        files: Files<'a>,
    ) -> Self {
        let names = NameTable::new(tool, unit);
        let dependencies = DefinitionGraph::new(&names);
        let has_user_schema = zip(unit.paths, unit.parsed)
            .map(|(path, file)| has_user_schema(path, file, files))
            .collect();

        Self {
            tool,
            unit,
            directory,
            files,
            has_user_schema,
            names,
            name_patterns: None,
            intended_names: Vec::new(),
            dependencies,
            similar_name_budget: SuggestionBudget::default(),
            inference: UnitInference::new(unit),
            diagnostics: Vec::new(),
            omissions: Omissions::default(),
        }
    }

    fn run(&mut self) {
        self.check_structure();
        self.check_deprecations();

        for item in self.unit.all() {
            self.check_value(item);
        }
        for id in 0..self.names.definitions.len() {
            self.names.definitions[id].value_type = self.type_of_definition(id);
        }

        // Inference has now recorded the uses of names, and the rules can record more.
        self.tool.rules.check(self);
        self.check_cycles();
        if self.unit.is_complete {
            self.check_unused();
        }
    }

    /// Returns the diagnostics that pass the filter of the language, without duplicates.
    fn take_diagnostics(&mut self) -> Vec<UnitDiagnostic> {
        if self.diagnostics.is_empty() {
            return Vec::new();
        }

        let filter = self.tool.rules.diagnostic_filter(self);
        let is_valid: Vec<bool> =
            self.unit.parsed.iter().map(|file| file.valid_document().is_some()).collect();

        let mut positions: HashMap<DuplicateKey, usize> = HashMap::default();
        let mut reported: Vec<UnitDiagnostic> = Vec::new();
        for UnitDiagnostic { file, diagnostic } in mem::take(&mut self.diagnostics) {
            if !is_valid[file] || is_about_placeholder(&diagnostic, &self.unit.parsed[file].text) {
                continue;
            }

            let item = self.unit.item_around(file, diagnostic.span);
            let Some(diagnostic) = filter(item, diagnostic) else { continue };

            // The body of a loop is visited for each element, which repeats its diagnostics.
            let key = DuplicateKey::new(file, &diagnostic);
            let position = *positions.entry(key).or_insert(reported.len());
            if let Some(first) = reported.get_mut(position) {
                first.diagnostic.add_failing_instances(&diagnostic);
            } else {
                let diagnostic = mark_release_dependent(diagnostic);
                reported.push(UnitDiagnostic { file, diagnostic });
            }
        }
        reported
    }

    /// Reports a diagnostic in the file of `item`.
    pub(crate) fn report(&mut self, item: TableItem<'_>, diagnostic: Diagnostic) {
        self.report_in(item.file, [diagnostic]);
    }

    pub(crate) fn report_in(
        &mut self,
        file: FileId,
        diagnostics: impl IntoIterator<Item = Diagnostic>,
    ) {
        for diagnostic in diagnostics {
            self.diagnostics.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}

/// The parts in which two diagnostics agree if one of them is a duplicate.
#[derive(PartialEq, Eq, Hash)]
enum DuplicateKey {
    /// The schema and inference both find a constant of the wrong type, but describe it in different words.
    WrongType {
        file: FileId,
        span: Span,
    },
    Other {
        file: FileId,
        span: Span,
        message: String,
    },
}

impl DuplicateKey {
    fn new(file: FileId, diagnostic: &Diagnostic) -> Self {
        let span = diagnostic.span;
        if diagnostic.lint == wrong_type::NAME {
            return Self::WrongType { file, span };
        }
        Self::Other { file, span, message: diagnostic.message.clone() }
    }
}
