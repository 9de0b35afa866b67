//! What remains of the evaluation of a module after its syntax is freed.

use crate::db::{Derived, Files};
use crate::diagnostic::omission::{OmissionReason, Omissions};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{DeclarationId, FileId, Id};
use crate::languages::terraform::evaluation::ScenarioValues;
use crate::languages::terraform::evaluation::custom_lints::decisions::CustomDecisions;
use crate::languages::terraform::evaluation::planning::calls::CallScenario;
use crate::languages::terraform::evaluation::planning::instances::InstancePresence;
use crate::languages::terraform::evaluation::scenarios::variable_files::CheckedFiles;
use crate::languages::terraform::model::{Declaration, Module};
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::span::Span;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The part of the [`ScenarioValues`] of a module that is kept after its check: the mistakes, and the inputs that
/// it gives to other modules.
#[derive(Default)]
pub(crate) struct ScenarioResults {
    /// The mistakes that do not show without a scenario.
    pub(in crate::languages::terraform) findings: Vec<ValueFinding>,
    /// The diagnostics of custom lints in any scenario.
    pub(crate) custom_diagnostics: Vec<UnitDiagnostic>,
    pub(crate) custom_decisions: CustomDecisions,
    pub(crate) omissions: Omissions,
    /// The first reason why a file of the module or its inputs are not known, so that `calls` may lack values.
    pub(crate) input_gap: Option<OmissionReason>,
    /// The data files and templates that the module reads, each with the declaration that reads it.
    pub(crate) read_files: BTreeSet<(DeclarationId, PathBuf)>,
    /// The mistakes in the variable files of the module that are in other directories.
    pub(crate) checked_files: CheckedFiles,
    /// The different scenarios that the module gives to its local child modules.
    pub(crate) calls: Vec<CallScenario>,
    /// For each scenario, whether each declaration has instances. A scenario that only consists of the defaults of a
    /// root module is left out.
    pub(crate) presence: Vec<Box<[InstancePresence]>>,
}

impl ScenarioResults {
    /// Evaluates the module in `directory` in all its scenarios, unless the last result still holds.
    pub(crate) fn of(directory: &Path, files: Files<'_>) -> Arc<Self> {
        Arc::clone(&files.get::<CachedResults>(directory).results)
    }

    /// Checks whether the repository gives the module any inputs, through a call or a variable file.
    pub(crate) const fn has_inputs(&self) -> bool {
        !self.presence.is_empty()
    }

    /// Checks whether every scenario has an instance of `needed`, or certainly no instance of `user`. Returns
    /// `false` if the repository gives the module no inputs.
    pub(crate) fn has_instance_when_needed(
        &self,
        needed: &Declaration,
        user: &Declaration,
    ) -> bool {
        if !self.has_inputs() {
            return false;
        }

        self.presence.iter().all(|presence| {
            // A declaration that Terragrunt adds is not in the list.
            let is_present = presence.get(needed.id.index()) == Some(&InstancePresence::Present);
            is_present || presence.get(user.id.index()) == Some(&InstancePresence::Absent)
        })
    }

    /// Returns the mistakes in a variable file in another directory, if it is checked against the module.
    pub(crate) fn mistakes_in(&self, path: &Path) -> Option<&[Diagnostic]> {
        self.checked_files.get(path).map(Vec::as_slice)
    }

    /// Checks whether any variable file in another directory is checked against the module.
    pub(crate) fn has_external_files(&self) -> bool {
        !self.checked_files.is_empty()
    }

    /// Checks whether a mistake is reported at a span.
    pub(crate) fn has_mistake_at(&self, file: FileId, span: Span) -> bool {
        self.findings.iter().any(|finding| finding.overlaps(file, span))
    }
}

/// The [`ScenarioResults`] of a module, which outlive its plans.
struct CachedResults {
    results: Arc<ScenarioResults>,
}

impl Derived for CachedResults {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let results = Arc::clone(&files.get::<ScenarioValues>(directory).results);

        // The syntax and the plans of a module are freed after its check. A caller that was not requested
        // is never checked, so free them here.
        let module = files.get::<Module>(directory);
        if !module.files.iter().any(|file| files.is_requested(&file.path)) {
            module.release(files);
        }
        Self { results }
    }
}
