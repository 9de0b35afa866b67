//! Reports a required variable that all declared environments of a module set, except for one.
//!
//! For example, `dev.tfvars` and `test.tfvars` set `region`, and `prod.tfvars` does not. If several environments
//! lack a variable, its value probably comes from elsewhere, such as `TF_VAR_region`.

use super::BuiltInChecks;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::{EnvironmentKind, FailingEnvironment};
use crate::languages::terraform::deployment::{DeclaredEnvironment, ValueSource};
use crate::languages::terraform::environments::declared::DeclaredEnvironments;
use crate::languages::terraform::environments::guess::EnvironmentGuess;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::messages::missing_argument;
use foldhash::HashSet;
use std::collections::BTreeSet;

/// An environment whose sources of values can all be read.
struct ReadableEnvironment<'a> {
    environment: &'a DeclaredEnvironment,
    /// The names of the variables that the environment sets.
    variables: HashSet<String>,
}

impl BuiltInChecks<'_> {
    pub(super) fn check_environments(&mut self) {
        let Self { module, files, .. } = *self;
        let Some(environments) = DeclaredEnvironments::of(module, files) else { return };
        if environments.present.len() < 2 {
            return;
        }

        // Terraform loads files such as `terraform.tfvars` in every environment.
        let automatic_files: Vec<_> = EnvironmentGuess::of(module, files)
            .automatic
            .into_iter()
            .map(ValueSource::File)
            .collect();
        let Some(automatic_variables) = variables_set_by(&automatic_files, files) else { return };

        let mut readable_environments = Vec::new();
        for environment in &environments.present {
            if let Some(variables) = variables_set_by(&environment.sources, files) {
                readable_environments.push(ReadableEnvironment { environment, variables });
            }
        }
        if readable_environments.len() < 2 {
            return;
        }

        let interface = &self.queries.analysis().typing().interface;
        for variable in module.symbols(SymbolKind::Variable) {
            let name = variable.symbol.name();
            let Some(environment) = only_environment_without(name, &readable_environments) else {
                continue;
            };

            let is_required = interface.variable(name).is_some_and(|input| !input.has_default);
            if !is_required || automatic_variables.contains(name) {
                continue;
            }
            // A secret is often kept out of the files on purpose, for production only.
            if interface.is_secret(variable.id) {
                continue;
            }
            // A script in the repository can supply the value.
            if RepositoryScripts::around(&module.directory, files).passes(name) {
                continue;
            }

            self.report(variable.file, missing_variable_diagnostic(variable, environment));
        }
    }
}

/// Returns the environment that does not set a variable, if there is exactly one such environment.
fn only_environment_without<'a>(
    variable: &str,
    environments: &[ReadableEnvironment<'a>],
) -> Option<&'a DeclaredEnvironment> {
    let mut candidates =
        environments.iter().filter(|candidate| !candidate.variables.contains(variable));
    let first = candidates.next()?;
    if candidates.next().is_some() {
        return None;
    }
    Some(first.environment)
}

fn missing_variable_diagnostic(
    variable: &Declaration,
    environment: &DeclaredEnvironment,
) -> Diagnostic {
    let name = variable.symbol.name();
    let message = format!("one environment does not set the required variable `{name}`");
    let warning = Diagnostic::new(missing_argument::NAME, variable.header, message)
        .label("the others do")
        .likely_mistake();

    let mut diagnostic = warning;
    let failing = FailingEnvironment::named(environment.name.clone(), EnvironmentKind::Declared);
    diagnostic.add_inputs(&[failing], &BTreeSet::new());
    diagnostic
}

/// Returns the names of the variables that `sources` set, or `None` if a source cannot be read.
fn variables_set_by(sources: &[ValueSource], files: Files<'_>) -> Option<HashSet<String>> {
    let mut names = HashSet::default();
    for source in sources {
        match source {
            ValueSource::File(path) => {
                let file = files.get::<ParsedFile>(path);
                let attributes = file.valid_document()?.top_level();
                names.extend(attributes.iter().map(|attribute| attribute.name().into_owned()));
            }
            ValueSource::Variable(inline) => {
                names.insert(inline.name.clone());
            }
            ValueSource::Unavailable { .. } => return None,
        }
    }
    Some(names)
}
