//! The results of checking a file: on its own, and with its unit.
//!
//! A unit is a set of files that are checked together, such as a Terraform module.

use crate::analysis::{Analyzer, FileReport, Summary, UnitReport};
use crate::config::LoadedConfig;
use crate::db::{Derived, Files, ParsedFile, Text};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::{Omissions, SkipCause};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::{FileType, Semantics};
use crate::lint::settings::Settings;
use crate::lint::{Directives, check_file, is_error};
use crate::lint_files::custom::{BlockSchema, CustomCheck, Recorded};
use crate::messages::{interpolation_only, syntax_error};
use crate::migration;
use crate::project::RunOptions;
use crate::project::format::check_formatting;
use crate::project::not_hcl::{Candidate, may_be_for_0_11};
use crate::project::pinned::is_pinned;
use crate::project::secrets::Secrets;
use crate::rootform::analyzer::check_file_name;
use crate::schema::find::Subject;
use crate::schema::{BodyId, Schema};
use crate::syntax::document::Document;
use crate::syntax::generated::is_markdown_marked_as_generated;
use crate::terraform::purpose::Template;
use crate::terraform::upgrade::UpgradeRun;
use crate::types::StepBudget;
use std::path::Path;
use std::sync::Arc;

/// A file with the diagnostics that it has on its own.
pub(crate) struct Linted {
    pub(crate) report: Arc<FileReport>,
    /// The diagnostic for a file that is not formatted, if the run checks that.
    pub(crate) unformatted: Option<Box<FullDiagnostic>>,
    /// The checks of this file alone that could not run. The report of the unit has its own list.
    pub(crate) omissions: Omissions,
    pub(crate) directives: Arc<Directives>,
    pub(crate) settings: Arc<Settings>,
    /// Whether its syntax errors are merge conflicts.
    has_conflict: bool,
    /// Whether its first comments say that a program writes it.
    pub(crate) is_generated: bool,
    pub(crate) template: Option<Template>,
    pub(crate) analyzer: Option<&'static dyn Analyzer>,
}

/// A [`Linted`] file, with the summary that its analyzer needs for the check of its unit.
pub(crate) struct SingleCheck {
    pub(crate) linted: Arc<Linted>,
    pub(crate) summary: Option<Summary>,
}

impl Derived for SingleCheck {
    fn is_temporary(&self) -> bool {
        self.summary.is_some()
    }

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file_type = files.file_type(path);
        let config = &files.config(path);
        let analyzer = crate::project::analyzers::of_type(path, file_type, files);
        let settings = Settings::of(path, config, files);
        let check =
            |parsed: &ParsedFile| Self::new(path, parsed, analyzer, config, settings, files);

        // The check of a source root only needs the summary, so the syntax is not worth caching.
        if file_type.semantics() == Semantics::Rootform
            && let Some(text) = files.text(path)
        {
            return ParsedFile::read_once(text, file_type, check);
        }
        check(&files.get(path))
    }
}

impl SingleCheck {
    /// Runs the checks that need no other file: built-in lints, custom lints and the formatter.
    fn new(
        path: &Path,
        parsed: &ParsedFile,
        analyzer: Option<&'static dyn Analyzer>,
        config: &LoadedConfig,
        settings: Arc<Settings>,
        files: Files<'_>,
    ) -> Self {
        let subject = Subject {
            schemas: files.schemas(),
            path: files.shown(path),
            file_type: parsed.file_type,
            config,
        };

        // An attachment, such as `.terraform.lock.hcl`, is only checked with its unit.
        let is_attachment = analyzer.is_some_and(|analyzer| analyzer.is_attachment(path));
        let (mut report, directives) = if is_attachment {
            (FileReport::without_checks(parsed), Directives::default())
        } else {
            check_file(parsed, Some(&subject), analyzer, &settings.passes)
        };

        report.diagnostics.extend(check_file_name(path, parsed, files));

        // The quotes around a placeholder are those of the value that replaces it.
        let template = Template::of(path, parsed, files);
        if template.is_some() {
            report.diagnostics.retain(|found| found.lint != interpolation_only::NAME);
        }

        // Some analyzers run the custom lints themselves. For all other files, they run here.
        let language = parsed.file_type.language.name;
        let budget = || StepBudget::for_size(parsed.text.len()).into();
        let mut omissions = Omissions::default();
        // The other languages run the custom lints with the values that they infer.
        if !is_attachment
            && (analyzer.is_none() || parsed.file_type.semantics() == Semantics::Rootform)
            && let Some(custom) = CustomCheck::new(&settings.passes.custom, language, budget)
            && let Some(document) = parsed.valid_document()
        {
            let grammar = analyzer.and_then(|analyzer| analyzer.grammar(path, files));
            report.diagnostics.extend(run_custom_lints(&custom, document, &subject, grammar));
            custom.add_omission(&mut omissions);
        }

        // In Terraform, a migration needs the whole module.
        let migrations = &settings.passes.migrations;
        if !migrations.is_empty()
            && !is_attachment
            && parsed.file_type.semantics() != Semantics::Terraform
            && let Some(document) = parsed.valid_document()
        {
            let schema =
                BlockSchema::of(analyzer.and_then(|analyzer| analyzer.grammar(path, files)));
            migration::check_file(migrations, language, document, schema, &mut report);
        }

        let checks_format = files.option::<RunOptions>().is_some_and(|run| run.checks_format);
        let unformatted = if checks_format && !is_attachment {
            check_formatting(path, parsed, config.style_for(path), &mut omissions, files)
        } else {
            None
        };

        let summary = report.summary.take();
        let linted = Linted {
            report: Arc::new(report),
            unformatted,
            omissions,
            directives: directives.shared(),
            settings,
            has_conflict: parsed.has_conflict(),
            is_generated: is_marked_as_generated(parsed),
            template,
            analyzer,
        };
        Self { linted: Arc::new(linted), summary }
    }
}

fn is_marked_as_generated(file: &ParsedFile) -> bool {
    if file.file_type == FileType::MARKDOWN {
        return is_markdown_marked_as_generated(&file.text);
    }
    file.document().is_some_and(Document::is_marked_as_generated)
}

/// Runs custom lints on a file whose expressions are not evaluated, so that only literal values are known.
/// If the file has its own schema, that schema takes precedence over the `grammar` of its language.
fn run_custom_lints(
    custom: &CustomCheck<'_>,
    document: Document<'_>,
    subject: &Subject<'_>,
    grammar: Option<(&Schema, BodyId)>,
) -> impl Iterator<Item = Diagnostic> + use<> {
    let check = |grammar: Option<(&Schema, BodyId)>| {
        custom.check_file(document.top_level(), BlockSchema::of(grammar), &mut Recorded(|_| None))
    };
    let found = subject.with_schema(document, |schema, body| check(Some((schema, body))));
    found.unwrap_or_else(|| check(grammar)).into_iter().map(|found| found.diagnostic.into_public())
}

impl Linted {
    /// Checks whether the syntax of the file is kept after its own check.
    pub(crate) fn needs_syntax(&self) -> bool {
        self.report.file_type.semantics() != Semantics::Rootform
    }
}

/// A file with all of its diagnostics.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct CheckedFile {
    pub(crate) linted: Arc<Linted>,
    pub(crate) unit: Option<Arc<UnitReport>>,
    /// The diagnostics of the check of its unit.
    pub(crate) from_unit: Vec<FullDiagnostic>,
    /// The assumptions that the check of the unit has refuted. Diagnostics that rely on them are dropped.
    pub(crate) refuted: Assumptions,
    /// Whether it has suppressions and several paths. A suppression that is unused in this unit may then be
    /// used in a different unit, so it is not reported.
    pub(crate) is_shared: bool,
    /// Whether it has diagnostics, or suppressions that may be reported.
    pub(crate) may_be_reported: bool,
    /// Its secrets, if it may be reported.
    pub(crate) secrets: Secrets,
    /// The reason to skip it and drop its diagnostics, if it is not HCL 2.
    pub(crate) skip_cause: Option<SkipCause>,
    /// Whether it has fixes and may be written for Terraform 0.11, which would reject the fixed code.
    pub(crate) may_be_for_old_terraform: bool,
    /// Whether it has fixes and a hash pins its text.
    pub(crate) is_pinned: bool,
    /// Whether it has diagnostics from the tables of its language, and its tool is newer than these.
    pub(crate) needs_newer_tool: bool,
}

impl CheckedFile {
    /// Checks whether the file should belong to a unit, but none was found.
    pub(crate) fn lacks_unit(&self) -> bool {
        self.linted.analyzer.is_some() && self.unit.is_none()
    }

    pub(crate) fn superseded(&self) -> impl Iterator<Item = FullDiagnostic> {
        self.from_unit.iter().filter(|found| found.is_superseded()).cloned()
    }
}

impl Derived for CheckedFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let linted = Arc::clone(&files.get::<SingleCheck>(path).linted);
        let unit = linted
            .analyzer
            .and_then(|analyzer| Some(analyzer.report(&analyzer.unit_of(path, files)?, files)));

        let member = unit.as_ref().and_then(|report| report.member(path));
        let mut from_unit = member.map(|member| member.diagnostics.clone()).unwrap_or_default();
        // A file with a merge conflict contains two versions of its code, so only syntax errors are kept.
        if linted.has_conflict {
            from_unit.retain(|found| found.lint == syntax_error::NAME);
        }
        let refuted = member.map_or(Assumptions::NONE, |member| member.refuted);

        let may_be_reported = !linted.report.diagnostics.is_empty()
            || !linted.directives.is_empty()
            || linted.unformatted.is_some()
            || !from_unit.is_empty()
            || files.option::<UpgradeRun>().is_some();
        let secrets =
            if may_be_reported { Secrets::clone(&files.get(path)) } else { Secrets::default() };

        let is_shared =
            unit.is_some() && !linted.directives.is_empty() && files.aliases(path).len() > 1;
        let skip_cause = find_skip_cause(path, &linted.report, &from_unit, files)
            .or((linted.template == Some(Template::Certain)).then_some(SkipCause::Placeholders));

        let all =
            || linted.report.diagnostics.iter().chain(from_unit.iter().map(FullDiagnostic::text));
        let needs_newer_tool = all()
            .any(|found| found.assumptions.meet(Assumptions::KNOWN_RELEASE))
            && linted.analyzer.is_some_and(|analyzer| analyzer.needs_newer_tool(path, files));
        let has_fix = all().any(|found| found.fix.is_some());
        let may_be_for_old_terraform = has_fix && may_be_for_0_11(path, &linted.report, files);
        let is_pinned = (has_fix || !linted.directives.is_empty())
            && is_pinned(path, &linted.report.text, files);

        Self {
            linted,
            unit,
            from_unit,
            refuted,
            is_shared,
            may_be_reported,
            secrets,
            skip_cause,
            may_be_for_old_terraform,
            is_pinned,
            needs_newer_tool,
        }
    }
}

/// Returns why a file should be skipped, given all of its diagnostics.
fn find_skip_cause(
    path: &Path,
    report: &FileReport,
    from_unit: &[FullDiagnostic],
    files: Files<'_>,
) -> Option<SkipCause> {
    let FileReport { file_type, text, .. } = report;
    if text.is_empty() && files.get::<Text>(path).is_git_crypt {
        return Some(SkipCause::GIT_CRYPT);
    }

    let diagnostics =
        || report.diagnostics.iter().chain(from_unit.iter().map(FullDiagnostic::text));
    let errors: Vec<&Diagnostic> = diagnostics().filter(|found| is_error(found)).collect();

    // A file with errors can always be skipped. This decides whether its warnings are a reason too.
    let has_suspect_interpolations = match file_type.semantics() {
        // References are not checked here, so a template may have only warnings.
        Semantics::Unknown => diagnostics().next().is_some(),
        // The variables of a template cause errors here. But a module for Terraform 0.11 may have only
        // warnings, whose fixes would break it.
        Semantics::Terraform => diagnostics().any(|found| found.fix.is_some()),
        // Files of the other languages need an error.
        _ => false,
    };
    Candidate { path, file_type: *file_type, text, errors: &errors, has_suspect_interpolations }
        .cause(files)
}
