//! The scenarios that a module gets from the `module` blocks that call it.

use super::sources::ModuleScenarios;
use crate::db::{Derived, Files};
use crate::diagnostic::omission::{OmissionKind, OmissionReason, UncheckedInputs};
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::environments::declared::takes_inputs;
use crate::languages::terraform::evaluation::{EvaluationPurpose, ScenarioResults, ScenarioValues};
use crate::languages::terraform::model::{Module, callers, calls_directory, has_finite_calls};
use crate::languages::terraform::typing::Typing;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl ModuleScenarios {
    /// Adds the scenarios that `module` blocks pass to `module`. This evaluates the calling modules.
    pub(super) fn add_calls(
        &mut self,
        module: &Module,
        purpose: EvaluationPurpose,
        files: Files<'_>,
    ) {
        self.is_complete &= callers(&module.directory, files).len() <= MAX_EVALUATIONS;

        for caller in evaluated_callers(module, files) {
            if is_left_out(&caller, purpose, files) {
                continue;
            }

            let caller_results = match purpose {
                EvaluationPurpose::Mistakes
                | EvaluationPurpose::Outputs
                | EvaluationPurpose::Answer => ScenarioResults::of(&caller, files),
                // A proof needs all scenarios, so the remaining callers cannot help.
                EvaluationPurpose::Proof if !self.is_complete => return,
                EvaluationPurpose::Proof => {
                    let proof = files.get::<ProofScenarios>(&caller);
                    self.is_complete &= proof.is_exhaustive;
                    Arc::clone(&proof.results)
                }
            };
            if let Some(cause) = &caller_results.input_gap {
                self.add_incomplete_caller(&caller, cause, files);
            }

            for call in &caller_results.calls {
                if call.directory != module.directory {
                    continue;
                }
                if let Some(arguments) = call.scenario.layers.last()
                    && is_left_out(&arguments.path, purpose, files)
                {
                    continue;
                }
                self.add(&call.scenario, files);
            }
        }
    }

    /// Records that the inputs from `caller` are not known. One such caller stands for all others.
    fn add_incomplete_caller(&mut self, caller: &Path, cause: &OmissionReason, files: Files<'_>) {
        let is_about_caller = |reason: &OmissionReason| {
            matches!(reason, OmissionReason::Inputs(UncheckedInputs::IncompleteCaller { .. }))
        };
        if self.omissions.iter().any(|omission| is_about_caller(&omission.reason)) {
            return;
        }

        // In a chain of calls, name the module that has the cause.
        let reason = if is_about_caller(cause) {
            cause.clone()
        } else {
            let cause = Box::new(cause.clone());
            UncheckedInputs::IncompleteCaller { caller: files.shown_name(caller), cause }.into()
        };
        self.omissions.add(OmissionKind::Values, reason, None);
    }
}

/// Returns the modules whose calls give scenarios to `module`. Searches the repository.
pub(crate) fn evaluated_callers(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    let reads_overlay = || !files.get::<Typing>(&module.directory).overlay_readers.is_empty();
    if !takes_inputs(module, files) && !reads_overlay() {
        return Vec::new();
    }
    // In a cycle of calls, the scenarios of each module would wait for the other modules.
    if !has_finite_calls(&module.directory, files) {
        return Vec::new();
    }

    callers(&module.directory, files)
        .iter()
        .take(MAX_EVALUATIONS)
        // An override file can give the call a different `source`.
        .filter(|caller| calls_directory(caller, &module.directory, files))
        .cloned()
        .collect()
}

/// Checks whether the inputs that the caller or the unit at `path` gives are not evaluated. Users exclude code that is
/// broken on purpose, so excluded code must not cause diagnostics elsewhere. A fix still has to be right for
/// excluded code.
pub(crate) fn is_left_out(path: &Path, purpose: EvaluationPurpose, files: Files<'_>) -> bool {
    purpose == EvaluationPurpose::Mistakes && files.is_excluded(path)
}

/// The result of evaluating a caller with [`EvaluationPurpose::Proof`].
struct ProofScenarios {
    results: Arc<ScenarioResults>,
    is_exhaustive: bool,
}

impl Derived for ProofScenarios {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let values = ScenarioValues::new(directory, EvaluationPurpose::Proof, files);

        // The evaluation has loaded the syntax trees of the caller again. Its own check, which normally frees
        // them, is already over.
        files.get::<Module>(directory).release(files);
        Self { results: values.results, is_exhaustive: values.is_exhaustive }
    }
}
