//! Describes the environments of a root module or a Terragrunt unit for `rf environments`, without any value.

use super::guess::Guess;
use crate::db::Files;
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::evaluation::Purpose;
use crate::terraform::evaluation::planner::Planner;
use crate::terraform::evaluation::scenario::{Scenario, Unset, quoted_path};
use crate::terraform::evaluation::sources::scenario_of_unit;
use crate::terraform::evaluation::value_files::ValueReader;
use crate::terraform::model::{Declaration, Module, Sources, SymbolKind};
use crate::terraform::typing::Typing;
use crate::terraform::typing::legacy::is_untyped;
use serde::Serialize;
use std::path::Path;

#[derive(Default, Serialize)]
pub(crate) struct EnvironmentSummary {
    pub(crate) name: String,
    /// `declared`, `guessed` or `terragrunt`.
    pub(crate) origin: &'static str,
    /// In the order of loading.
    pub(crate) files: Vec<String>,
    pub(crate) unknown: Vec<Unknown>,
    /// The reason why it is not evaluated.
    pub(crate) skipped: Option<String>,
}

/// A variable without a known value, or `terraform.workspace`.
#[derive(Serialize)]
pub(crate) struct Unknown {
    pub(crate) name: String,
    pub(crate) reason: String,
}

/// Returns the environments of the root module or the Terragrunt unit in a directory. Others have none.
pub(crate) fn environments_in(directory: &Path, files: Files<'_>) -> Vec<EnvironmentSummary> {
    let mut all = Vec::new();
    let module = files.get::<Module>(directory);
    if module.configuration().next().is_some() {
        all.extend(of_module(&module, files));
    }

    let unit = orchestrator(files).deployment_in(directory, files);
    if !unit.configs.is_empty() {
        let name = directory.file_name().unwrap_or_default().to_string_lossy();
        all.push(
            of_unit(&unit, files)
                .unwrap_or_else(EnvironmentSummary::skipped)
                .named(&name, "terragrunt"),
        );
    }
    all
}

fn of_module(module: &Module, files: Files<'_>) -> Vec<EnvironmentSummary> {
    let directory = &module.directory;
    let typing = files.get::<Typing>(directory);
    let guess = Guess::of(module, files);
    let mut reader = ValueReader::new(&typing, files);
    let automatic = reader.read_automatic(&guess);
    let units = orchestrator(files).deployments_of(directory, files);

    let mut all = Vec::new();
    if let Some(declared) = reader.declared.clone() {
        for environment in &declared.present {
            let scenario = reader.declared_scenario(environment, &automatic);
            all.push(
                EnvironmentSummary::of(&scenario, &typing, files)
                    .named(&environment.name, "declared"),
            );
        }
        for (name, missing) in &declared.absent {
            let reason = format!("{} is missing", quoted_path(missing, files));
            all.push(EnvironmentSummary::skipped(&reason).named(name, "declared"));
        }
    } else if guess.is_root(module, files)
        && !units.iter().any(|unit| unit.modules.contains(directory))
    {
        for scenario in reader.scenarios(&guess, &automatic) {
            let file =
                scenario.environment.as_deref().and_then(|path| path.strip_prefix(directory).ok());
            let name = file.map_or("default".into(), Path::to_string_lossy);
            let name = name.trim_end_matches(".json").trim_end_matches(".tfvars");
            all.push(EnvironmentSummary::of(&scenario, &typing, files).named(name, "guessed"));
        }
    }
    all
}

fn of_unit(unit: &Deployment, files: Files<'_>) -> Result<EnvironmentSummary, &'static str> {
    let module = unit.modules.first().ok_or("it runs no known module of this repository")?;
    let inputs = orchestrator(files).inputs_of(unit, files)?;

    let typing = files.get::<Typing>(module);
    let mut reader = ValueReader::new(&typing, files);
    let automatic = reader.read_automatic(&Guess::of(&typing.interface.module, files));
    Ok(EnvironmentSummary::of(&scenario_of_unit(&inputs, &automatic, &reader), &typing, files))
}

impl EnvironmentSummary {
    fn of(scenario: &Scenario, typing: &Typing, files: Files<'_>) -> Self {
        let module = &typing.interface.module;
        if is_untyped(module, files) {
            return Self::skipped("the module is for Terraform 0.11");
        }

        let sources = Sources::new(module, files);
        let planner = Planner::new(typing, &sources, Purpose::Mistakes, files);
        let mut unknown = Vec::new();
        for variable in module.symbols(SymbolKind::Variable) {
            if let Some(reason) = why_unknown(variable, scenario, &planner) {
                unknown.push(Unknown { name: variable.symbol.name().to_owned(), reason });
            }
        }
        if typing.interface.graph.needs_workspace && scenario.workspace.is_none() {
            unknown.push(Unknown {
                name: "terraform.workspace".into(),
                reason: "not declared".into(),
            });
        }

        let layers = scenario.layers.iter().filter(|layer| !layer.is_inline());
        let mut paths: Vec<_> =
            layers.map(|layer| files.shown(&layer.path).display().to_string()).collect();
        paths.dedup();
        Self { files: paths, unknown, ..Self::default() }
    }

    fn skipped(reason: &str) -> Self {
        Self { skipped: Some(reason.to_owned()), ..Self::default() }
    }

    fn named(self, name: &str, origin: &'static str) -> Self {
        Self { name: name.to_owned(), origin, ..self }
    }
}

fn why_unknown(
    variable: &Declaration,
    scenario: &Scenario,
    planner: &Planner<'_>,
) -> Option<String> {
    let reason = match scenario.given(variable.id) {
        Some((given, _)) if given.value.is_present() || given.value.is_null() => return None,
        Some((given, layer)) if layer.is_inline() || !given.name_span.is_empty() => {
            "the value is invalid, computed, too large or a placeholder"
        }
        Some((_, layer)) if scenario.environment.as_ref() == Some(&layer.path) => {
            "the file is a sample, is broken, or may be combined with another"
        }
        Some((_, layer)) => {
            return Some(format!(
                "{} cannot be read",
                quoted_path(&layer.path, planner.facts.files)
            ));
        }
        None if scenario.unset == Unset::Unknown => "some keys of `inputs` are not known",
        None => match planner.typing.given.defaults.get(&variable.id) {
            Some(default) => planner.doubt_about_default(default, variable.symbol.name())?,
            None => "not set, and no default",
        },
    };
    Some(reason.to_owned())
}
