//! Linting a single text, without a project.

use super::checks::UntypedUnit;
use super::file_index;
use super::lint::Lint;
use crate::db::ParsedFile;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::redact::{SecretSource, hide};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::id::FileId;
use crate::languages::interface::{Analyzer, Options, UnitFile};
use crate::languages::rootform::root::FileIndex;
use crate::lint::{self, Directives, LintSet};
use crate::schema::find::Subject;
use crate::source::file_types::{Family, FileType, Semantics};
use crate::span::{Span, merged};
use std::path::Path;
use std::sync::Arc;

/// Lints single texts, without the other files of their units.
#[derive(Default)]
#[non_exhaustive]
#[deprecated(note = "use `project::Project::in_memory`, which also checks units")]
pub struct Linter {}

/// The diagnostics of one file, before suppressions are applied.
#[derive(Clone, Default, Debug)]
pub struct LintedFile {
    /// The diagnostics of all levels, in no particular order. Those of the source root can be added
    /// later.
    pub diagnostics: Vec<Diagnostic>,
    /// The suppressions in the text.
    pub directives: Directives,
    /// The index of a Rootform source, for the check of its source root.
    pub index: Option<Arc<FileIndex>>,
    /// The index of a Terraform file, for the check of its module.
    pub terraform: Option<Arc<file_index::FileIndex>>,
    /// The spans of sensitive values, in order.
    pub sensitive: Vec<Span>,
    /// Assumptions of diagnostics that are refuted by the source root.
    pub refuted: Assumptions,
}

impl LintedFile {
    /// Checks whether there is nothing to report, at any level.
    pub fn is_empty(&self) -> bool {
        self.diagnostics.is_empty() && self.directives.is_empty()
    }

    /// Adds diagnostics of the source root.
    pub fn add(&mut self, diagnostics: &[Diagnostic]) {
        let mut added = diagnostics.to_vec();
        hide(&mut added, &self.sensitive);
        lint::add_from_unit(&mut self.diagnostics, &added);
    }

    /// Applies the suppressions. Returns the diagnostics of the `wanted` lints that are not
    /// suppressed, and those about unused suppressions.
    ///
    /// `whole_root` is whether the diagnostics of the source root were added. Otherwise
    /// suppressions of lints that check roots are not reported as unused; see
    /// [`Directives::apply`].
    pub fn apply(self, wanted: impl Fn(&Lint) -> bool, whole_root: bool) -> Vec<Diagnostic> {
        let filter = lint::ReportFilter {
            directives: &self.directives,
            is_wanted: &|name| lint::find(name).is_none_or(&wanted),
            is_conclusive: &|name| {
                whole_root
                    || lint::LintDeclaration::named(name).is_some_and(|lint| !lint.needs_unit())
            },
            depends_on_inputs: &|_, _| false,
            refuted: self.refuted,
        };

        let diagnostics = self.diagnostics.into_iter().map(FullDiagnostic::from).collect();
        filter.apply(diagnostics).into_iter().map(FullDiagnostic::into_public).collect()
    }
}

impl Linter {
    /// Lints `text`, the text of a file of this type.
    ///
    /// If the text has syntax errors, its diagnostics have no fixes, because it is not certain what
    /// is a value and what is syntax.
    pub fn lint(&mut self, text: &str, file_type: FileType) -> LintedFile {
        self.lint_with(text, file_type, &Options::default())
    }

    /// Lints `text` with these options.
    pub fn lint_with(&mut self, text: &str, file_type: FileType, options: &Options) -> LintedFile {
        lint_parsed_file(&ParsedFile::new(text.into(), file_type), None, options, LintSet::ALL)
    }

    /// Lints `text`, the text of `subject`, and checks it against its schema. Lints that are not
    /// `wanted` may be skipped, but can still report diagnostics.
    pub fn lint_file(
        &mut self,
        text: &str,
        subject: &Subject<'_>,
        options: &Options,
        wanted: LintSet,
    ) -> LintedFile {
        let file = ParsedFile::new(text.into(), subject.file_type);
        let terraform = match file.file_type.semantics() {
            Semantics::Terraform => Some(file_index::FileIndex::of_file(&file, subject.path)),
            Semantics::Terragrunt => file.document().and_then(file_index::FileIndex::of_terragrunt),
            _ => None,
        };

        LintedFile {
            terraform: terraform.map(Arc::new),
            ..lint_parsed_file(&file, Some(subject), options, wanted)
        }
    }
}

/// Runs the lints that need no other file. The result has no index of a Terraform file.
fn lint_parsed_file(
    file: &ParsedFile,
    subject: Option<&Subject<'_>>,
    options: &Options,
    wanted: LintSet,
) -> LintedFile {
    let semantics = file.file_type.semantics();
    let analyzer: Option<&dyn Analyzer> = match semantics {
        Semantics::Rootform => Some(&crate::languages::rootform::analyzer::Rootform),
        Semantics::Terraform => Some(&crate::languages::terraform::analyzer::Terraform),
        _ => None,
    };
    let passes = wanted.passes(options.clone());
    let style = crate::config::FmtStyle::default();
    let rules =
        || crate::fmt::WrapperRules::of(&crate::fmt::FormatContext::new(file.file_type, &style));
    let (report, directives) = lint::check_file(file, subject, analyzer, &passes, &rules);
    let mut found = report.diagnostics;

    // The passes for units see a Terraform file as a unit of its own.
    if semantics == Semantics::Terraform
        && let Some(document) = file.valid_document()
    {
        let path = subject.map_or(Path::new(""), |subject| subject.path);
        let unit = [UnitFile { index: FileId::FIRST, path, document }];
        let findings = passes.run_on_unit(Family::Terraform, &unit, &UntypedUnit);
        found.extend(findings.into_iter().map(|finding| finding.diagnostic));
    }

    let mut diagnostics = Vec::new();
    let mut parentheses = lint::ParenthesisCheck::default();
    for mut diagnostic in found {
        parentheses.run(&mut diagnostic, &file.text, || file.valid_document());
        diagnostics.push(diagnostic.into_public());
    }

    let source = SecretSource { text: &file.text, secrets: &merged(report.sensitive.clone()) };
    for diagnostic in &mut diagnostics {
        source.hide_in(diagnostic);
    }

    // Each Rootform source has an index, even if it could not be read.
    let mut index = report.summary.and_then(|summary| summary.downcast().ok());
    if index.is_none() && semantics == Semantics::Rootform {
        index = Some(Arc::new(FileIndex::unread()));
    }

    LintedFile {
        diagnostics,
        directives,
        index,
        sensitive: report.sensitive,
        ..LintedFile::default()
    }
}
