//! Decides whether the silence of a lint means that a file has no such mistake. Only then is a suppression
//! unused, or an entry of the baseline fixed.
//!
//! The silence is then *conclusive*. It is not if the check had to do without something, which is an *omission*. For
//! example, no lint can report a misspelled argument of a resource while the schema of its provider is missing.

use crate::db::{ParsedFile, parent};
use crate::diagnostic::omission::{OmissionKind, OmissionReason};
use crate::languages::terraform::analyzer::{
    may_concern_other_units, may_lack_values, spans_depending_on_inputs,
};
use crate::languages::terragrunt::VALUES_FILE;
use crate::lint::LintTrait;
use crate::lint::{Group, LintDeclaration, ReportedFor};
use crate::lints::{missing_required_version, unpinned_provider};
use crate::messages::{invalid_schema, legacy_file_name, unresolved_schema};
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::project::results::checked_file::CheckedFile;
use crate::source::file_types::{Family, LOCK_FILE, Role, Semantics};
use crate::span::{Span, overlapping};
use std::cell::OnceCell;
use std::path::Path;

/// How much of a file the last check has covered.
pub(crate) struct LintCoverage<'p> {
    file: &'p ProjectFile,
    project: &'p Project,
    /// See [`spans_depending_on_inputs`].
    input_spans: OnceCell<Vec<Span>>,
}

impl<'p> LintCoverage<'p> {
    pub(crate) const fn of(file: &'p ProjectFile, project: &'p Project) -> Self {
        Self { file, project, input_spans: OnceCell::new() }
    }

    /// Checks whether the lint `name` had all the information that it needs to find its mistakes in the file.
    pub(crate) fn is_conclusive(&self, name: &str) -> bool {
        let Some(checked) = self.reliable_check() else { return false };

        match LintDeclaration::named(name) {
            Some(lint) => self.is_built_in_lint_conclusive(lint, checked),
            // A custom lint has no declaration, and can read anything.
            None => !lacks_schema(checked) && self.omission_kinds(checked).is_empty(),
        }
    }

    /// Returns the last check of the file, unless it is not conclusive for any lint.
    fn reliable_check(&self) -> Option<&'p CheckedFile> {
        let Self { file, project, .. } = *self;

        // Until all files are checked, it is not known which of them are broken.
        if !project.files.were_checked {
            return None;
        }
        // The mistake may only occur in an environment that this run leaves out.
        if project.scope.has_one_environment {
            return None;
        }
        if project.files.broken.contains(&*file.key) {
            return None;
        }
        file.checked()
    }

    fn is_built_in_lint_conclusive(&self, lint: &LintDeclaration, checked: &CheckedFile) -> bool {
        if lacks_schema(checked) && is_about_structure(lint) {
            return false;
        }

        // Only another file can show that a plain HCL file is in a dialect or a policy pack.
        if lint.name == legacy_file_name::NAME && !self.project.files.broken.is_empty() {
            return false;
        }

        // A caller that cannot be read may be the root module that lacks a version constraint.
        let may_be_caller = |broken: &Path| self.may_concern_language(broken, Semantics::Terraform);
        if matches!(lint.name, missing_required_version::NAME | unpinned_provider::NAME)
            && self.project.files.broken.iter().any(|broken| may_be_caller(broken))
        {
            return false;
        }

        if !depends_on_unit(lint, checked) {
            return true;
        }
        !self.omission_kinds(checked).into_iter().any(|kind| can_hide_mistakes(kind, lint))
    }

    /// Checks whether a run with other flags may report the lint `name` in `span`, although this run does not.
    pub(crate) fn depends_on_inputs(&self, name: &str, span: Span) -> bool {
        let lint = LintDeclaration::named(name);

        match self.file.entry.file_type.semantics() {
            // `rf upgrade`
            Semantics::Terraform if lint.is_some_and(|it| it.has(LintTrait::HoldsUpgrades)) => true,
            // `--var`, `--var-file` and `--workspace`. A custom lint can read any value.
            Semantics::Terraform => {
                lint.is_none_or(LintDeclaration::may_read_values)
                    && !overlapping(self.input_spans(), span).is_empty()
            }
            // `--schema`
            Semantics::Unknown => lint.is_some_and(is_about_schema) && !self.has_schema(),
            _ => false,
        }
    }

    fn input_spans(&self) -> &[Span] {
        let files = self.project.workspace.files();
        self.input_spans.get_or_init(|| spans_depending_on_inputs(&self.file.key, files))
    }

    /// Checks whether the language, the configuration or the file itself says which schema applies.
    fn has_schema(&self) -> bool {
        let Self { file, project, .. } = self;
        let subject = file.subject(&project.workspace.schemas);
        if file.unit().is_some() || subject.has_given_schema() {
            return true;
        }

        let parsed = project.workspace.files().get::<ParsedFile>(&file.key);
        parsed.document().is_some_and(|document| subject.schema_link(document).is_some())
    }

    /// Returns the kinds of things that the check of the file and of its unit had to do without.
    fn omission_kinds(&self, checked: &CheckedFile) -> Vec<OmissionKind> {
        let Self { file, project, .. } = self;

        let mut kinds: Vec<_> =
            checked.file_check.omissions.iter().map(|omission| omission.kind).collect();
        if let Some(unit) = &checked.unit {
            kinds.extend(unit.omissions.iter().map(|omission| omission.kind));

            // Whether a definition is used can depend on a value, such as the path of a template.
            if unit
                .omissions
                .iter()
                .any(|omission| matches!(omission.reason, OmissionReason::BrokenFile { .. }))
            {
                kinds.push(OmissionKind::Names);
            }
        }

        let may_lack_names = !project.has_whole_units()
            || checked.lacks_unit()
            || checked.is_shared
            || self.needs_broken_file(checked);
        if may_lack_names {
            kinds.push(OmissionKind::Names);
        }

        let broken_files = &project.files.broken;
        let semantics = file.entry.file_type.semantics();
        let is_terraform = semantics == Semantics::Terraform;
        if is_terraform
            && may_lack_values(&file.key, !broken_files.is_empty(), project.workspace.files())
        {
            kinds.push(OmissionKind::Values);
        }

        // A unit cannot know of a caller that cannot be read.
        if broken_files.iter().any(|broken| self.may_concern_language(broken, semantics)) {
            kinds.push(if is_terraform { OmissionKind::Values } else { OmissionKind::Names });
        }
        kinds
    }

    /// Checks whether the unit of the file depends on a broken HCL file, which need not be a part of the run.
    fn needs_broken_file(&self, checked: &CheckedFile) -> bool {
        let Some(analyzer) = checked.file_check.analyzer else { return false };
        let Some(report) = &checked.unit else { return false };

        let files = self.project.workspace.files();
        let is_left_out = |path: &Path| {
            let mut optional = [LOCK_FILE, VALUES_FILE].into_iter().filter(|it| path.ends_with(it));
            optional.any(|name| files.file(parent(path), name).is_none())
        };
        analyzer.edges(&report.unit, files).iter().any(|edge| {
            edge.to.extension() == Some("hcl".as_ref())
                && !is_left_out(&edge.to)
                && files.get::<ParsedFile>(&edge.to).valid_document().is_none()
        })
    }

    /// Checks whether a broken file may be connected with other units of a language.
    fn may_concern_language(&self, broken: &Path, language: Semantics) -> bool {
        let files = self.project.workspace.files();

        // No other language reads Rootform, and a policy pack records the broken modules that it needs itself.
        match files.file_type(broken).semantics() {
            Semantics::Rootform => language == Semantics::Rootform,
            Semantics::Terraform => {
                // The environments of a module can load a variable file from any directory.
                let may_load_file = language == Semantics::Terraform
                    && Role::of_file(&self.file.key) == Role::Values;
                may_load_file
                    || (language != Semantics::Rootform && may_concern_other_units(broken, files))
            }
            _ => language != Semantics::Rootform,
        }
    }
}

/// Checks whether a file refers to a schema that is missing or invalid.
fn lacks_schema(checked: &CheckedFile) -> bool {
    let lints = [unresolved_schema::NAME, invalid_schema::NAME];
    let diagnostics = &checked.file_check.report.diagnostics;
    diagnostics.iter().any(|diagnostic| lints.contains(&diagnostic.lint))
}

/// Checks whether the check of the unit can report a lint in a file.
fn depends_on_unit(lint: &LintDeclaration, checked: &CheckedFile) -> bool {
    // Except in Rootform, inference reports the lints of single files too.
    let semantics = checked.file_check.report.file_type.semantics();
    let is_inferred =
        semantics != Semantics::Rootform && is_about_structure(lint) && lint.reported_for.is_some();
    lint.needs_unit() || is_inferred
}

/// Checks whether the schema of a plain HCL file can lead to the diagnostics of a lint.
fn is_about_schema(lint: &LintDeclaration) -> bool {
    is_about_structure(lint) && lint.languages.contains(&Family::WithSchema)
}

/// Checks whether a schema or a grammar can lead to the diagnostics of a lint.
const fn is_about_structure(lint: &LintDeclaration) -> bool {
    matches!(lint.group, Group::Correctness | Group::Schema | Group::Deprecated | Group::Limits)
}

/// Checks whether a lint that looks at whole units may miss something because of an omission.
fn can_hide_mistakes(omission: OmissionKind, lint: &LintDeclaration) -> bool {
    match omission {
        OmissionKind::File | OmissionKind::Names => true,
        OmissionKind::Format => false,
        _ if lint.has(LintTrait::ReadsOnlyNames) || lint.has(LintTrait::SelfContained) => false,
        OmissionKind::Rules if lint.passes.iter().any(|pass| pass.reads_dialect_schemas()) => true,
        OmissionKind::Rules | OmissionKind::Dialect => {
            lint.reported_for == Some(ReportedFor::Unit) || lint.has(LintTrait::NeedsAllDialects)
        }
        _ => true,
    }
}
