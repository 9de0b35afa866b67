//! Checks the `run` blocks of tests against the module that they run.
//!
//! ```hcl
//! variables {
//!   region = "eu-west-1" # a shared value, which applies to all runs in the file
//! }
//!
//! run "rejects_port" {
//!   command         = plan
//!   expect_failures = [var.port]
//!
//!   variables {
//!     port = 0
//!   }
//! }
//! ```

mod expected_failures;
mod providers;
mod values;
mod variables;

use super::BuiltInChecks;
use crate::db::Files;
use crate::languages::terraform::environments::test_run::TestRun;
use crate::languages::terraform::model::{Module, has_finite_calls};
use crate::languages::terraform::typing::{ModuleInterface, Typing};
use crate::semantic::types::StepBudget;
use crate::suggest::SuggestionBudget;
use crate::syntax::document::Node;
use foldhash::{HashMap, HashSet};
use providers::find_undefined_providers;
use std::rc::Rc;

impl BuiltInChecks<'_> {
    /// Checks each `run` block in the tests of the module.
    pub(super) fn check_test_runs(&mut self) {
        let Self { module: owner, sources, files, .. } = *self;
        let step_budget = Rc::new(StepBudget::for_size(sources.size()));
        let mut suggestion_budget = SuggestionBudget::default();
        let mut shared_inputs = HashMap::default();
        // Several runs can find the same mistake in a shared value.
        let mut reported_spans = HashSet::default();

        for run in TestRun::all(sources) {
            let file = run.block.file;
            let mut value_diagnostics = Vec::new();
            let mut other_diagnostics = find_undefined_providers(run);

            if let Some(directory) = run.directory(owner, files)
                && has_finite_calls(&directory, files)
                && let tested_module = files.get::<Module>(&directory)
                && !tested_module.may_be_overridden()
            {
                let checker = RunChecker {
                    run,
                    owner,
                    owner_typing: self.queries.analysis().typing(),
                    tested_module: &tested_module,
                    interface: &ModuleInterface::of(&directory, files),
                    step_budget: &step_budget,
                    files,
                };
                let shared = shared_inputs
                    .entry((directory, file))
                    .or_insert_with(|| checker.shared_inputs());

                value_diagnostics = checker.check_values(&mut shared.unvalidated_values);
                other_diagnostics.extend(checker.check_expected_failures());
                other_diagnostics.extend(
                    checker.check_variable_names(&shared.unset_variables, &mut suggestion_budget),
                );
            }

            let other_diagnostics = other_diagnostics;
            for diagnostic in value_diagnostics.into_iter().chain(other_diagnostics) {
                if reported_spans.insert((file, diagnostic.span)) {
                    self.report(file, diagnostic);
                }
            }
        }
    }
}

/// The inputs that the runs of one file have in common if they run the same module. A file can have many runs and
/// many shared values, so the values are not read again for each run.
struct SharedInputs<'a> {
    /// The shared values that no run has validated yet.
    unvalidated_values: Vec<Node<'a>>,
    /// The required variables that each run has to set itself.
    unset_variables: Vec<String>,
}

/// A run with the module that it runs. All of its diagnostics are warnings, since only `terraform test` fails.
struct RunChecker<'a, 't> {
    run: TestRun<'t>,
    /// The module that the test file belongs to.
    owner: &'a Module,
    /// The types in the owner, which include the types of the values in the test file.
    owner_typing: &'a Typing,
    /// The module that is run. It is the owner, unless the run has a `module` block.
    tested_module: &'a Module,
    /// The interface of the tested module.
    interface: &'a ModuleInterface,
    step_budget: &'a Rc<StepBudget>,
    files: Files<'a>,
}

impl<'t> RunChecker<'_, 't> {
    fn shared_inputs(&self) -> SharedInputs<'t> {
        SharedInputs {
            unvalidated_values: self.run.shared_values().collect(),
            unset_variables: self.find_unset_variables(),
        }
    }
}
