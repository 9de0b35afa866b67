//! Selects the diagnostics of one file that are reported, and decides which of their fixes are offered.

use super::coverage::LintCoverage;
use super::mentions::MentionCheck;
use super::superseded;
use crate::db::ParsedFile;
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Assumptions, Diagnostic, Level};
use crate::languages::interface::Loading;
use crate::lint::{DriverConfigCheck, LintTrait};
use crate::lint::{LintOverrides, ParenthesisCheck, ReportFilter, add_from_unit, is_syntax_error};
use crate::messages::{skipped_file, syntax_error};
use crate::project::file::skip::FileSkip;
use crate::project::file::{CheckState, FilePurpose, ProjectFile, prevents_loading};
use crate::project::results::checked_file::{CheckedFile, FileCheck, OtherRelease};
use crate::project::{FileDiagnostics, Project};
use crate::source::file_types::Language;
use crate::syntax::directives::MARK;
use std::cell::LazyCell;
use std::path::Path;
use std::sync::Arc;

impl ProjectFile {
    /// Returns the diagnostics, if there may be any. Secrets are not redacted yet, so the result must not
    /// be shown to the user.
    pub(crate) fn diagnostics(&self, project: &Project) -> Option<FileDiagnostics<'_>> {
        if let CheckState::Skipped(skip, _) = self.state {
            return self.skip_diagnostic(skip);
        }
        if !self.may_have_diagnostics() {
            return None;
        }
        let checked = self.checked()?;
        let FileCheck { report, settings, .. } = &*checked.file_check;

        let candidates = self.collect_diagnostics(checked, project);
        let mut diagnostics: Vec<_> = self
            .remove_unreported(candidates, checked, project)
            .into_iter()
            .map(|diagnostic| match settings.levels.of(&diagnostic) {
                // Nothing shows that anyone passes the file. Syntax errors have a fixed level otherwise.
                _ if self.purpose == FilePurpose::Ignored(Loading::OnRequest) => {
                    (Level::Warn, diagnostic.caution())
                }
                Level::Warn if diagnostic.is_overflow() => (Level::Deny, diagnostic),
                level => (level, diagnostic),
            })
            .collect();
        self.settle_fixes(&mut diagnostics, checked, project);

        Some(FileDiagnostics {
            path: &self.entry.path,
            text: &report.text,
            diagnostics,
            sensitive: &checked.secrets.hidden,
        })
    }

    /// Returns the diagnostics that the checks of the file and of its unit have found, and those of an upgrade.
    fn collect_diagnostics(&self, checked: &CheckedFile, project: &Project) -> Vec<Diagnostic> {
        let mut diagnostics: Vec<_> = checked.own_diagnostics().cloned().collect();
        add_from_unit(&mut diagnostics, &checked.from_unit);
        superseded::restore_outside_of_run(&mut diagnostics, project);
        diagnostics.extend_from_slice(&self.obstacles);

        // Another release of the tool may accept what our tables reject.
        let adjust = match checked.other_release {
            Some(OtherRelease::Newer) => for_newer_tool,
            Some(OtherRelease::OldTerraform) => for_older_terraform,
            None => return diagnostics,
        };
        diagnostics.into_iter().map(adjust).collect()
    }

    /// Applies the suppressions of the file and the selection of lints.
    fn remove_unreported(
        &self,
        diagnostics: Vec<Diagnostic>,
        checked: &CheckedFile,
        project: &Project,
    ) -> Vec<Diagnostic> {
        let FileCheck { directives, settings, .. } = &*checked.file_check;
        let coverage = LintCoverage::of(self, project);
        let overflows = diagnostics.iter().filter(|diagnostic| diagnostic.is_overflow());
        let overflowing_lints: Vec<&str> = overflows.map(|diagnostic| diagnostic.lint).collect();
        let filter = ReportFilter {
            directives,
            settings,
            is_wanted: &|name| settings.reports(name) || settings.unselected.contains(&name),
            is_conclusive: &|name| {
                coverage.is_conclusive(name) && !overflowing_lints.contains(&name)
            },
            depends_on_inputs: &|name, span| coverage.depends_on_inputs(name, span),
            refuted: checked.refuted,
        };
        let is_suppressed_elsewhere = |diagnostic: &Diagnostic| {
            let has_comments = |path: &Path| project.workspace.files().may_contain(path, MARK);
            let other_places = superseded::other_places(diagnostic, self, project, &has_comments);
            other_places.iter().any(superseded::OtherPlace::is_suppressed)
        };

        let mut diagnostics = filter.apply(diagnostics);
        if self.is_ignored() {
            diagnostics.retain(prevents_loading);
        }
        diagnostics.retain(|diagnostic| {
            !settings.unselected.contains(&diagnostic.lint) && !is_suppressed_elsewhere(diagnostic)
        });
        diagnostics
    }

    /// Withholds the fixes that must not be applied, explains each missing fix, and names the right program in the advice.
    fn settle_fixes(
        &self,
        diagnostics: &mut [(Level, Diagnostic)],
        checked: &CheckedFile,
        project: &Project,
    ) {
        let file_refusal = if self.state.is_broken() { Some(Refusal::SyntaxErrors) } else { None };

        // The syntax was freed after the check, and few fixes need it again.
        let report = &checked.file_check.report;
        let parsed = LazyCell::new(|| ParsedFile::new(Arc::clone(&report.text), report.file_type));

        let why_not_writable = LazyCell::new(|| self.why_not_writable(checked, project));

        let flags = project.workspace.files().option::<LintOverrides>();
        let repair = self
            .repair(project)
            .filter(|_| !flags.is_some_and(|flags| flags.leaves_out(syntax_error::NAME)));
        let mut parentheses = ParenthesisCheck::default();
        let driver_configs = LazyCell::new(|| parsed.valid_document().map(DriverConfigCheck::new));
        let mut mentions = MentionCheck::new(&self.key, project.workspace.files());
        for (level, diagnostic) in diagnostics {
            parentheses.run(diagnostic, &report.text, || parsed.valid_document());
            if diagnostic.fix.is_some()
                && report.file_type.language() == Language::Nomad
                && let Some(driver_configs) = &*driver_configs
            {
                driver_configs.run(diagnostic);
            }
            if let Some(repair) = repair.as_ref().filter(|_| is_syntax_error(diagnostic))
                && let Some(edits) = repair.edits_for(diagnostic)
            {
                diagnostic.set_repair(edits);
            }
            if !checked.file_check.settings.allows_fix(diagnostic, *level) {
                diagnostic.withhold_fix(Refusal::TurnedOff);
            }
            self.limit_fix(diagnostic, || why_not_writable.clone(), checked, project);
            mentions.run(diagnostic);

            if diagnostic.fix.is_none()
                && let Some(lint) = diagnostic.declaration()
            {
                let obstacle = file_refusal.clone().filter(|_| !is_syntax_error(diagnostic));
                lint.explain_missing_fix(diagnostic, obstacle);
            }
            if diagnostic.suggests_command() {
                diagnostic.set_program(project.program_of(self));
            }
        }
    }

    /// Returns the `skipped-file` diagnostic, if it is reported. An unformatted file has a result in any case.
    fn skip_diagnostic(&self, FileSkip { cause, level }: FileSkip) -> Option<FileDiagnostics<'_>> {
        let unformatted = self.checked_for_format();
        if !self.is_checked_as_a_whole() || (level == Level::Allow && unformatted.is_none()) {
            return None;
        }

        let skipped = (level != Level::Allow).then(|| (level, skipped_file::skipped(cause)));
        Some(FileDiagnostics {
            path: &self.entry.path,
            text: unformatted.map_or("", |checked| &checked.file_check.report.text),
            diagnostics: Vec::from_iter(skipped),
            sensitive: unformatted.map_or(&[], |checked| &checked.secrets.hidden),
        })
    }
}

/// Adjusts a diagnostic in a file that requires a newer release of its tool than our tables describe.
fn for_newer_tool(mut diagnostic: Diagnostic) -> Diagnostic {
    if !diagnostic.assumptions.intersects(Assumptions::KNOWN_RELEASE) {
        return diagnostic;
    }
    diagnostic.doubt();

    // A name that resembles no known one was probably added in that release.
    let is_about_name = diagnostic.lint_has(LintTrait::ReportsUnknownNames);
    let is_typo = diagnostic.assumptions.intersects(Assumptions::TYPO);
    diagnostic.advice_if(is_about_name && !is_typo)
}

/// Adjusts a diagnostic in a file that only Terraform 0.14 and earlier can run.
fn for_older_terraform(diagnostic: Diagnostic) -> Diagnostic {
    let still_works = diagnostic.assumptions.intersects(Assumptions::TERRAFORM_0_15);
    diagnostic.advice_if(still_works)
}
