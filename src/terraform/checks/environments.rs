//! Compares the declared environments of a module with each other.

use super::BuiltInChecks;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::messages::missing_argument;
use crate::terraform::environments::declared::{
    DeclaredEnvironment, DeclaredEnvironments, ValueSource,
};
use crate::terraform::environments::guess::EnvironmentGuess;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::scripts::RepositoryScripts;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::slice;

impl BuiltInChecks<'_> {
    /// Reports a required variable that all declared environments but one set. If several lack it, its value
    /// probably comes from elsewhere, such as `TF_VAR_name`.
    pub(super) fn check_environments(&mut self) {
        let Self { module, files, .. } = *self;
        let Some(environments) = DeclaredEnvironments::of(module, files) else { return };
        if environments.present.len() < 2 {
            return;
        }

        let automatic_files: Vec<_> = EnvironmentGuess::of(module, files)
            .automatic
            .into_iter()
            .map(ValueSource::File)
            .collect();
        let Some(set_in_all) = variables_set_by(&automatic_files, files) else { return };

        let mut readable = Vec::new();
        for environment in &environments.present {
            if let Some(variables) = variables_set_by(&environment.sources, files) {
                readable.push((environment, variables));
            }
        }
        if readable.len() < 2 {
            return;
        }

        let interface = &self.queries.analysis().typing().interface;
        for variable in module.symbols(SymbolKind::Variable) {
            let name = variable.symbol.name();

            let mut lacking = readable.iter().filter(|(_, variables)| !variables.contains(name));
            let Some((environment, _)) = lacking.next() else { continue };
            if lacking.next().is_some() {
                continue;
            }

            let is_required = interface.variable(name).is_some_and(|input| !input.has_default);
            // A secret is often kept out of the files on purpose, for production only.
            if !is_required || interface.is_secret(variable.id) {
                continue;
            }
            if set_in_all.contains(name)
                || RepositoryScripts::around(&module.directory, files).passes(name)
            {
                continue;
            }

            self.report(variable.file, unset_in_one_environment(variable, environment));
        }
    }
}

fn unset_in_one_environment(
    variable: &Declaration,
    environment: &DeclaredEnvironment,
) -> FullDiagnostic {
    let name = variable.symbol.name();
    let message = format!("one environment does not set the required variable `{name}`");
    let warning = Diagnostic::new(missing_argument::NAME, variable.header, message)
        .label("the others do")
        .warning();

    let mut diagnostic = FullDiagnostic::from(warning);
    diagnostic.add_inputs(slice::from_ref(&environment.name), &BTreeSet::new());
    diagnostic
}

/// Returns the names of the variables that some sources set, or `None` if one of them cannot be read.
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
