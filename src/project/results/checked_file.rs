//! The results of checking a file: on its own, and with its unit.
//!
//! A unit is a set of files that are checked together, such as a Terraform module. The results build on each other:
//!
//! 1. A [`FileCheck`] has what the file shows by itself, such as a syntax error.
//! 2. A [`SingleCheck`] adds the summary of the file that the check of its unit reads. It can be freed after that check.
//! 3. A [`CheckedFile`] adds the diagnostics from the unit, such as a `var.zone` that no file of the module declares.

use crate::db::{Derived, FileText, Files};
use crate::diagnostic::name_remedies::starts_interpolation;
use crate::diagnostic::omission::{Omissions, SkipCause};
use crate::diagnostic::overflow::within_limit;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::interface::{Analyzer, FileReport, UnitFileSummary, UnitReport};
use crate::languages::terraform::analyzer::runs_before;
use crate::languages::terraform::purpose::VariableFileTemplate;
use crate::languages::terraform::tool::old_releases::may_be_for_0_11;
use crate::languages::terraform::upgrade::UpgradeRun;
use crate::lint::settings::FileLintSettings;
use crate::lint::{Directives, is_error};
use crate::messages::invalid_reference;
use crate::messages::syntax_error;
use crate::project::not_hcl::SkipCandidate;
use crate::project::not_hcl::why_unread_is_skipped;
use crate::project::pinned::is_pinned;
use crate::project::secrets::FileSecrets;
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::version::MinorRelease;
use std::path::Path;
use std::sync::Arc;

/// The result of checking a file on its own.
pub(crate) struct FileCheck {
    pub(crate) report: Arc<FileReport>,
    /// The diagnostic for a file that is not formatted, if the run checks that.
    pub(crate) unformatted: Option<Box<Diagnostic>>,
    /// The checks of this file alone that could not run. The report of the unit has its own list.
    pub(crate) omissions: Omissions,
    /// Its suppression comments.
    pub(crate) directives: Arc<Directives>,
    pub(crate) settings: Arc<FileLintSettings>,
    /// Whether its syntax errors are merge conflicts.
    pub(super) has_conflict: bool,
    /// Whether its first comments say that a program writes it.
    pub(crate) is_generated: bool,
    /// Set if it seems to have placeholders that a program replaces.
    pub(crate) template: Option<VariableFileTemplate>,
    pub(crate) analyzer: Option<&'static dyn Analyzer>,
}

/// A [`FileCheck`] with the summary that its analyzer needs for the check of its unit.
pub(crate) struct SingleCheck {
    pub(crate) file_check: Arc<FileCheck>,
    pub(crate) summary: Option<UnitFileSummary>,
}

/// A file with all of its diagnostics.
pub(crate) struct CheckedFile {
    /// The result of checking the file on its own.
    pub(crate) file_check: Arc<FileCheck>,
    /// The errors that it has on its own, but whose advice depends on other files.
    from_findings: Vec<Diagnostic>,
    /// The report of the unit that it was checked with.
    pub(crate) unit: Option<Arc<UnitReport>>,
    /// The diagnostics of the check of its unit.
    pub(crate) from_unit: Vec<Diagnostic>,
    /// The assumptions that the check of the unit has refuted. Diagnostics that rely on them are dropped.
    pub(crate) refuted: Assumptions,
    /// Whether it has suppressions and several paths. A suppression that is unused in this unit may then be
    /// used in a different unit, so it is not reported.
    pub(crate) is_shared: bool,
    /// Whether it has diagnostics, or suppressions that may be reported.
    pub(crate) may_be_reported: bool,
    /// Its secrets, if it may be reported.
    pub(crate) secrets: FileSecrets,
    /// The reason to skip it and drop its diagnostics, if it is not HCL 2.
    pub(crate) skip_cause: Option<SkipCause>,
    pub(crate) fix_hazards: FixHazards,
    /// The release of its tool that it needs, if any of its diagnostics may not apply to that release.
    pub(crate) other_release: Option<OtherRelease>,
}

/// A release of a tool that the built-in tables don't describe.
#[derive(Clone, Copy)]
pub(crate) enum OtherRelease {
    /// One that is newer than the tables.
    Newer,
    /// Terraform 0.14 or earlier.
    OldTerraform,
}

/// The reasons why a change of a file may do harm. They are only searched for if the file may get a fix.
pub(crate) struct FixHazards {
    /// Whether the file may be written for Terraform 0.11, which would reject the fixed code.
    pub(crate) may_be_for_old_terraform: bool,
    /// Whether a hash pins its text.
    pub(crate) is_pinned: bool,
}

impl FixHazards {
    fn find(
        path: &Path,
        file_check: &FileCheck,
        diagnostics: &[&Diagnostic],
        files: Files<'_>,
    ) -> Self {
        let has_fix = has_fix(diagnostics);

        // An unused suppression gets a fix too, but it is only found when the diagnostics are filtered.
        let may_get_fix = has_fix || !file_check.directives.is_empty();
        Self {
            may_be_for_old_terraform: has_fix && may_be_for_0_11(path, &file_check.report, files),
            is_pinned: may_get_fix && is_pinned(path, &file_check.report.text, files),
        }
    }
}

impl CheckedFile {
    /// Returns the diagnostics that it would have in any unit.
    pub(crate) fn own_diagnostics(&self) -> impl Iterator<Item = &Diagnostic> {
        self.file_check.report.diagnostics.iter().chain(&self.from_findings)
    }

    /// Checks whether the file should belong to a unit, but none was found.
    pub(crate) fn lacks_unit(&self) -> bool {
        self.file_check.analyzer.is_some() && self.unit.is_none()
    }

    /// Returns the diagnostics that are not shown, since their mistakes are reported at better places.
    pub(crate) fn superseded(&self) -> impl Iterator<Item = Diagnostic> {
        self.from_unit.iter().filter(|diagnostic| diagnostic.is_superseded()).cloned()
    }
}

impl Derived for CheckedFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let single = files.get::<SingleCheck>(path);
        let file_check = Arc::clone(&single.file_check);
        let unit = check_unit(path, &file_check, files);

        let member = unit.as_ref().and_then(|report| report.member(path));
        let refuted = member.map_or(Assumptions::empty(), |member| member.refuted);
        let mut from_unit = within_limit(
            member.into_iter().flat_map(|member| &member.diagnostics),
            Diagnostic::clone,
        );

        // A file with a merge conflict contains two versions of its code, so only syntax errors are kept.
        if file_check.has_conflict {
            from_unit.retain(|diagnostic| diagnostic.lint == syntax_error::NAME);
        }

        let from_findings = diagnose_findings(path, &single, files);
        let all: Vec<&Diagnostic> =
            file_check.report.diagnostics.iter().chain(&from_findings).chain(&from_unit).collect();

        let has_suppressions = !file_check.directives.is_empty();
        let may_be_reported = !all.is_empty()
            || has_suppressions
            || (file_check.directives.has_tflint_comments()
                && file_check.settings.has_forbidding_setting())
            || file_check.unformatted.is_some()
            || files.option::<UpgradeRun>().is_some();
        let secrets = if may_be_reported {
            secrets_in_diagnostics(path, &file_check.report.text, files)
        } else {
            FileSecrets::default()
        };

        let is_shared = unit.is_some() && has_suppressions && files.aliases(path).len() > 1;
        let skip_cause = why_not_linted(path, &file_check, &all, files);
        let other_release = other_release(path, &file_check, &all, files);
        let fix_hazards = FixHazards::find(path, &file_check, &all, files);

        Self {
            file_check,
            from_findings,
            unit,
            from_unit,
            refuted,
            is_shared,
            may_be_reported,
            secrets,
            skip_cause,
            fix_hazards,
            other_release,
        }
    }
}

/// Returns the secrets that the diagnostics of a file have to redact.
fn secrets_in_diagnostics(path: &Path, text: &str, files: Files<'_>) -> FileSecrets {
    let mut secrets = FileSecrets::clone(&files.get(path));

    // Nobody has asked to see this file, and after a syntax error, part of a secret can look like a name.
    if !files.is_requested(path) && files.is_confidential(path) {
        secrets.hidden = vec![Span::new(0, text.len())];
    }
    secrets
}

/// Returns the report of the unit that the file at `path` belongs to, if it has one.
fn check_unit(path: &Path, file_check: &FileCheck, files: Files<'_>) -> Option<Arc<UnitReport>> {
    let analyzer = file_check.analyzer?;
    let unit = analyzer.unit_of(path, files)?;
    Some(analyzer.report(&unit, files))
}

/// Returns the diagnostics for the errors in a file whose advice depends on other files.
fn diagnose_findings(path: &Path, single: &SingleCheck, files: Files<'_>) -> Vec<Diagnostic> {
    match (single.file_check.analyzer, &single.summary) {
        (Some(analyzer), Some(summary)) if !single.file_check.has_conflict => {
            within_limit(analyzer.diagnose_findings(path, summary, files), |diagnostic| diagnostic)
        }
        _ => Vec::new(),
    }
}

fn has_fix(diagnostics: &[&Diagnostic]) -> bool {
    diagnostics.iter().any(|diagnostic| diagnostic.fix.is_some())
}

/// Returns the release that a file needs, if one of its diagnostics assumes another. Most files have no such diagnostic, so
/// their constraints are never looked up.
fn other_release(
    path: &Path,
    file_check: &FileCheck,
    diagnostics: &[&Diagnostic],
    files: Files<'_>,
) -> Option<OtherRelease> {
    let assumes =
        |assumption| diagnostics.iter().any(|found| found.assumptions.intersects(assumption));

    if assumes(Assumptions::KNOWN_RELEASE)
        && file_check.analyzer.is_some_and(|analyzer| analyzer.needs_newer_tool(path, files))
    {
        return Some(OtherRelease::Newer);
    }

    let is_old = assumes(Assumptions::TERRAFORM_0_15)
        && file_check.report.file_type.semantics() == Semantics::Terraform
        && runs_before(MinorRelease::new(0, 15), path, files);
    is_old.then_some(OtherRelease::OldTerraform)
}

/// Returns why the diagnostics of a file are dropped. The formatter decides for itself, since it doesn't run the lints.
fn why_not_linted(
    path: &Path,
    file_check: &FileCheck,
    diagnostics: &[&Diagnostic],
    files: Files<'_>,
) -> Option<SkipCause> {
    let FileReport { file_type, text, .. } = &*file_check.report;
    if text.is_empty()
        && let Some(fault) = files.get::<FileText>(path).fault
    {
        return why_unread_is_skipped(path, fault);
    }

    let errors: Vec<&Diagnostic> =
        diagnostics.iter().copied().filter(|diagnostic| is_error(diagnostic)).collect();

    // A file with errors can always be skipped. This decides whether its warnings are a reason too.
    let has_suspect_interpolations = match file_type.semantics() {
        // References are not checked here, so a template may have only warnings.
        Semantics::Unknown => !diagnostics.is_empty(),
        // Most variables of a template cause errors here. But one like `values` is valid in Terragrunt, and a module
        // for Terraform 0.11 may have only warnings too. Their fixes would break the file. A placeholder only gets a
        // warning without a fix where Terraform may not evaluate it.
        _ => {
            has_fix(diagnostics)
                || diagnostics.iter().any(|diagnostic| {
                    diagnostic.lint == invalid_reference::NAME
                        && starts_interpolation(text, diagnostic.span)
                })
        }
    };

    let candidate = SkipCandidate {
        path,
        file_type: *file_type,
        text,
        errors: &errors,
        has_suspect_interpolations,
    };
    if let Some(cause) = candidate.skip_cause(files) {
        return Some(cause);
    }

    if file_check.template == Some(VariableFileTemplate::Certain) {
        return Some(SkipCause::Placeholders);
    }
    None
}
