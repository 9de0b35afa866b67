//! One set of inputs for a module.

use crate::db::{Files, parent};
use crate::span::Span;
use crate::terraform::typing::inputs::Given;
use std::path::{Path, PathBuf};

#[derive(Clone, Default)]
pub(super) struct Scenario {
    /// A value in a later layer replaces that in an earlier one.
    pub(super) layers: Vec<Layer>,
    pub(super) unset: Unset,
    /// The file of values or the Terragrunt unit with which the root module is run.
    pub(super) environment: Option<PathBuf>,
}

/// The values that one file gives.
#[derive(Clone)]
pub(super) struct Layer {
    pub(super) path: PathBuf,
    /// The address and the header of the call, if the values are its arguments.
    pub(super) call: Option<(Box<str>, Span)>,
    pub(super) given: Vec<Given>,
    /// Whether the values were converted and validated where they are written.
    pub(super) is_checked: bool,
}

/// The value of a variable that no layer sets.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Unset {
    /// Something that is not known may set it.
    #[default]
    Unknown,
    /// Its default, unless that is `null` or empty: in a root module, such a one is a placeholder.
    RealDefault,
    Default,
}

impl Scenario {
    /// Returns the value that a variable is given, with its layer.
    pub(super) fn given(&self, variable: usize) -> Option<(&Given, &Layer)> {
        self.layers.iter().rev().find_map(|layer| {
            Some((layer.given.iter().find(|given| given.variable == variable)?, layer))
        })
    }

    /// Checks whether both have the same values, wherever these are written.
    pub(super) fn has_same_inputs(&self, other: &Self) -> bool {
        let [own, others] = [self, other].map(|scenario| {
            let all = scenario.layers.iter().flat_map(|layer| &layer.given);
            all.map(|given| (given.variable, &given.value))
        });
        self.unset == other.unset && own.eq(others)
    }

    /// Returns what a person knows it by.
    pub(super) fn name(&self, files: Files<'_>) -> String {
        let shown = |path: &PathBuf| quoted_path(path, files);
        let environment = self.environment.as_ref().map(shown);
        match (self.layers.last(), environment) {
            (Some(Layer { path, call: Some((address, _)), .. }), environment) => {
                let with = environment.map(|environment| format!(" with {environment}"));
                format!("`{address}` in {}{}", shown(path), with.unwrap_or_default())
            }
            (_, Some(environment)) => environment,
            (Some(layer), None) => shown(&layer.path),
            (None, None) => "the defaults".to_owned(),
        }
    }
}

/// Returns a path in backticks, from the root of its repository.
pub(super) fn quoted_path(path: &Path, files: Files<'_>) -> String {
    let relative = path.strip_prefix(files.repository(parent(path))).unwrap_or(path);
    format!("`{}`", relative.display())
}
