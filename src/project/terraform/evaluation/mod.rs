//! The engine of `rf eval`: evaluates an expression in each run of a module.
//!
//! A run is one way in which the module gets its inputs: an environment, a Terragrunt unit, or a call.

mod json;

pub(crate) use crate::languages::terraform::evaluation::scenarios::runs::MAX_RUNS;
pub(crate) use json::results_as_json;

use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::deployment::DeclaredEnvironment;
use crate::languages::terraform::environments::declared::FlagEnvironment;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::evaluation::questions::question::{
    QuestionSubject, RunAnswer, answer_question,
};
use crate::languages::terraform::evaluation::scenarios::runs::ModuleRun;
use crate::project::Project;
use crate::text::{PathText, quoted};
use indexmap::IndexSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use thiserror::Error;

/// The module in which expressions are evaluated, and the inputs that it gets.
pub(crate) struct EvalOptions<'a> {
    /// The directory of a module or of a Terragrunt unit.
    pub(crate) directory: &'a Path,
    /// The name of the only environment to evaluate, or the path of the only root module.
    pub(crate) environment: Option<&'a str>,
    /// Inputs that are added to the selected environment. If none is selected, they replace all environments.
    pub(crate) inputs: Option<DeclaredEnvironment>,
    /// Whether values may show the content of files.
    pub(crate) shows_files: bool,
}

/// Reason why no expression can be evaluated.
#[derive(Debug, Error)]
pub(crate) enum EvalSetupError {
    #[error("cannot evaluate in `{}`: {reason}", directory.with_slashes())]
    UnusableModule { directory: PathBuf, reason: String },
    #[error("unknown environment `{name}`; the module has {}", quoted(available))]
    UnknownEnvironment { name: String, available: Vec<String> },
}

impl Project {
    /// Prepares a module for the evaluation of expressions.
    pub(crate) fn module_evaluator(
        &mut self,
        options: EvalOptions<'_>,
    ) -> Result<ModuleEvaluator<'_>, EvalSetupError> {
        let EvalOptions { directory, environment, .. } = options;
        self.set_eval_options(options);

        let files = self.workspace.files();
        let mut module =
            QuestionSubject::at(&self.workspace.key(directory), files).map_err(|reason| {
                EvalSetupError::UnusableModule { directory: directory.to_owned(), reason }
            })?;
        if let Some(name) = environment {
            select_runs(&mut module.runs, name)?;
        }

        let omits_runs = module.runs.len() > MAX_RUNS;
        module.runs.truncate(MAX_RUNS);
        Ok(ModuleEvaluator { module, files, omits_runs })
    }

    fn set_eval_options(&mut self, options: EvalOptions<'_>) {
        let mut request = EvalRequest {
            directory: self.workspace.key(options.directory),
            environment: options.environment.map(str::to_owned),
            flag_inputs: None,
            shows_files: options.shows_files,
        };

        if let Some(inputs) = options.inputs {
            let flags = FlagEnvironment::new(inputs, |path| self.workspace.key(path));
            request.flag_inputs = Some(Arc::clone(&flags.0.present[0]));
            if options.environment.is_none() {
                self.workspace.set_option(flags.inputs());
                self.workspace.set_option(flags);
            }
        }
        self.workspace.set_option(request);
    }
}

/// Keeps the runs in the environment or the root module with this `name`.
fn select_runs(runs: &mut Vec<ModuleRun>, name: &str) -> Result<(), EvalSetupError> {
    // The name can be a path, which a shell on Windows completes with `\`.
    let name = &Path::new(name).with_slashes();
    if !runs.iter().any(|run| run.is_selected_by(name)) {
        let environments: IndexSet<_> = runs.iter().map(|run| &run.environment).collect();
        return Err(EvalSetupError::UnknownEnvironment {
            name: name.to_owned(),
            available: environments.into_iter().cloned().collect(),
        });
    }

    runs.retain(|run| run.is_selected_by(name));
    Ok(())
}

/// A module with its selected runs.
pub(crate) struct ModuleEvaluator<'p> {
    module: QuestionSubject,
    files: Files<'p>,
    /// Whether the module has more than [`MAX_RUNS`] runs, of which only the first are evaluated.
    pub(crate) omits_runs: bool,
}

impl ModuleEvaluator<'_> {
    /// Checks whether the module is only run as a root module, and has no variable with this name.
    pub(crate) fn lacks_variable(&self, name: &str) -> bool {
        self.module.lacks_variable(name)
    }

    /// Returns the result of an expression in each run, or the mistakes that do not depend on a run.
    pub(crate) fn evaluate(&self, expression: &str) -> Result<Vec<RunResult<'_>>, Vec<Diagnostic>> {
        let answers = answer_question(expression, &self.module, self.files)?;
        let results = self.module.runs.iter().zip(answers);
        Ok(results.map(|(run, answer)| RunResult { run, answer }).collect())
    }
}

/// The result of an expression in one run.
pub(crate) struct RunResult<'a> {
    run: &'a ModuleRun,
    answer: RunAnswer,
}

impl RunResult<'_> {
    /// Returns the name of the run, such as `prod (shop: module.queue)`.
    pub(crate) fn label(&self) -> String {
        self.run.label()
    }

    pub(crate) fn is_valid(&self) -> bool {
        self.answer.mistakes.is_empty()
    }

    /// Returns the value as formatted HCL, without its secrets.
    pub(crate) fn formatted_value(&self) -> String {
        self.answer.value.formatted()
    }

    /// Returns the mistakes in the expression. Their spans are in its text.
    pub(crate) fn mistakes(&self) -> &[Diagnostic] {
        &self.answer.mistakes
    }

    /// Returns the reasons why parts of the value are unknown.
    pub(crate) fn notes(&self) -> &[String] {
        &self.answer.notes
    }
}
