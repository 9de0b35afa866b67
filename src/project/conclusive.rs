//! Decides whether the silence of a lint means that a file has no such mistake. Only then is a suppression
//! unused, or an entry of the baseline fixed.

use super::Project;
use super::checked::CheckedFile;
use super::file::{File, State};
use super::not_hcl::Cause;
use crate::db::{ParsedFile, parent};
use crate::languages::Semantics;
use crate::lint::{Declaration, Group, ReportedFor, is_syntax_error};
use crate::messages::{invalid_schema, unresolved_schema};
use crate::omission::OmissionKind;
use crate::terraform::declared::Flags;
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Module, Role, SymbolKind, callers, local_calls, reachable};
use crate::text::find_word;
use std::path::Path;

impl Project {
    /// Checks whether the lint `name` had all that it needs for a file.
    pub(super) fn is_conclusive(&self, name: &str, file: &File) -> bool {
        // The command line describes only one of the environments.
        if self.workspace.files().option::<Flags>().is_some() {
            return false;
        }

        let Some(checked) = file.checked().filter(|_| !self.broken.contains(&*file.key)) else {
            return false;
        };
        let semantics = checked.linted.report.file_type.semantics();
        let own = &checked.linted.report.diagnostics;
        let lacks_schema = own
            .iter()
            .any(|found| [unresolved_schema::NAME, invalid_schema::NAME].contains(&found.lint));

        // A custom lint has no declaration, and can read anything.
        let Some(lint) = Declaration::named(name) else {
            return !lacks_schema && self.omitted(file, checked).is_empty();
        };
        let is_about_structure =
            matches!(lint.group, Group::Correctness | Group::Schema | Group::Deprecated);
        if lacks_schema && is_about_structure {
            return false;
        }

        // Except in Rootform, inference reports the lints of single files too.
        let is_inferred =
            semantics != Semantics::Rootform && is_about_structure && lint.reported_for.is_some();
        !(lint.needs_unit() || is_inferred)
            || !self.omitted(file, checked).into_iter().any(|kind| limits(kind, lint))
    }

    /// Records whether a file that was just checked has code that could not be read.
    pub(super) fn note_if_broken(&mut self, at: usize) {
        let file = &self.files[at];
        let is_broken = match &file.state {
            State::Checked(checked) => {
                checked.linted.report.diagnostics.iter().any(is_syntax_error)
            }
            State::Skipped(skip) => matches!(skip.cause, Cause::Encrypted(_) | Cause::LfsPointer),
            State::Unchecked | State::Failed => true,
        };
        if is_broken {
            self.broken.insert(file.key.to_path_buf());
        } else {
            self.broken.remove(&*file.key);
        }
    }

    /// Returns the kinds of things that the check of a file and of its unit had to do without.
    fn omitted(&self, file: &File, checked: &CheckedFile) -> Vec<OmissionKind> {
        let of_unit = checked.unit.iter().flat_map(|unit| unit.omissions.iter());
        let mut kinds: Vec<_> =
            checked.linted.omissions.iter().chain(of_unit).map(|omission| omission.kind).collect();

        if !self.has_whole_units()
            || checked.lacks_unit()
            || checked.is_shared
            || self.needs_broken_file(checked)
        {
            kinds.push(OmissionKind::Names);
        }

        if self.has_unknown_module_below(file) {
            kinds.push(OmissionKind::Values);
        }

        // A unit cannot know of a caller that cannot be read, and a test can run any module.
        let is_test = Role::of_file(&file.key) == Role::Test;
        let semantics = file.entry.file_type.semantics();
        if self
            .broken
            .iter()
            .any(|broken| is_test || self.may_concern_other_units(broken, semantics))
        {
            kinds.push(if semantics == Semantics::Terraform {
                OmissionKind::Values
            } else {
                OmissionKind::Names
            });
        }
        kinds
    }

    /// Checks whether a Terraform module gets outputs from one that is not known, through other calls.
    fn has_unknown_module_below(&self, file: &File) -> bool {
        let files = self.workspace.files();
        let is_terraform = file.entry.file_type.semantics() == Semantics::Terraform;
        let Some(unit) = file.unit().filter(|_| is_terraform) else { return false };
        reachable(unit, |caller| local_calls(caller, files)).skip(1).any(|directory| {
            let module = files.get::<Module>(&directory);
            !module.is_complete
                || module
                    .symbols(SymbolKind::Module)
                    .any(|call| module.called(call, files).is_none())
        })
    }

    /// Checks whether the unit of a file depends on a broken HCL file, which need not be a part of the run.
    fn needs_broken_file(&self, checked: &CheckedFile) -> bool {
        let (Some(analyzer), Some(report)) = (checked.linted.analyzer, &checked.unit) else {
            return false;
        };
        let files = self.workspace.files();

        let mut needed = analyzer.dependencies(&report.unit, files).into_iter();
        needed.any(|path| {
            path.extension() == Some("hcl".as_ref())
                && files.get::<ParsedFile>(&path).valid_document().is_none()
        })
    }

    /// Checks whether a broken file may be connected with other units of a language.
    fn may_concern_other_units(&self, broken: &Path, language: Semantics) -> bool {
        let files = self.workspace.files();
        match (files.file_type(broken).semantics(), language) {
            (Semantics::Rootform, Semantics::Rootform) => true,
            (Semantics::Rootform, _) | (_, Semantics::Rootform) => false,
            (Semantics::Terraform, _) if Role::of_file(broken) == Role::Values => false,
            (Semantics::Terraform, _) => {
                files.text(broken).is_none_or(|text| find_word(&text, "source").is_some())
                    || !callers(parent(broken), files).is_empty()
                    || !orchestrator(files).deployments_of(parent(broken), files).is_empty()
            }
            _ => true,
        }
    }
}

/// Checks whether a lint that looks at whole units may miss something because of an omission.
fn limits(omission: OmissionKind, lint: &Declaration) -> bool {
    match omission {
        OmissionKind::File | OmissionKind::Names => true,
        OmissionKind::Format => false,
        _ if lint.reads_only_names || lint.is_self_contained => false,
        // The passes of Rootform get neither schemas nor linked dialects.
        OmissionKind::Rules | OmissionKind::Dialect => lint.reported_for == Some(ReportedFor::Unit),
        _ => true,
    }
}
