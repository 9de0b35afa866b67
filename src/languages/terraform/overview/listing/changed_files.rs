//! Decides which environments of a root a changed file affects.
//!
//! A change to `main.tf` affects all environments, but a change to `prod.tfvars` usually affects only `prod`.

use crate::languages::terraform::overview::EnvironmentSummary;
use serde::{Serialize, Serializer};
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

/// A changed file that affects a root.
#[derive(Clone, Serialize)]
pub(crate) struct AffectingFile {
    pub(crate) file: String,
    pub(crate) reason: FileUse,
    #[serde(rename = "certain")]
    pub(crate) is_certain: bool,
    /// The paths under which the root loads the file as a variable file. Empty if the root has any other use for it.
    #[serde(skip)]
    pub(crate) variable_file_paths: Vec<String>,
    /// The variables that the file sets, if it is a variable file.
    #[serde(skip)]
    pub(crate) variables: Arc<BTreeSet<String>>,
}

impl AffectingFile {
    /// Checks whether the file affects an `environment`, which is one of the `siblings` in a root.
    pub(super) fn affects(
        &self,
        environment: &EnvironmentSummary,
        siblings: &[EnvironmentSummary],
    ) -> bool {
        // Only variable files differ between the environments of a root.
        if !self.is_only_variable_file() {
            return true;
        }

        // An environment that lacks a required variable may load any file that sets the variable.
        if environment.missing_variables.iter().any(|name| self.variables.contains(name)) {
            return true;
        }
        self.variable_file_paths.iter().any(|path| may_load(environment, path, siblings))
    }

    const fn is_only_variable_file(&self) -> bool {
        !self.variable_file_paths.is_empty()
    }
}

/// Checks whether an `environment`, which is one of the `siblings` in a root, may load the variable file at `path`.
fn may_load(
    environment: &EnvironmentSummary,
    path: &String,
    siblings: &[EnvironmentSummary],
) -> bool {
    if environment.files.contains(path) {
        return true;
    }

    // A file that no environment lists is shared by all environments.
    let mut owners = siblings.iter().filter(|sibling| sibling.files.contains(path)).peekable();
    if owners.peek().is_none() {
        return true;
    }
    owners.any(|owner| owner.may_be_layer_of(environment))
}

/// What a root does with a changed file. Its text continues a sentence whose subject is the root.
#[derive(Clone, Copy)]
pub(crate) enum FileUse {
    Runs,
    MayRun,
    Reads,
    MayRead,
    /// No code leads to the file, but it is near the root.
    MayUse,
}

impl fmt::Display for FileUse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Runs => "runs",
            Self::MayRun => "may run",
            Self::Reads => "reads",
            Self::MayRead => "may read",
            Self::MayUse => "may use",
        })
    }
}

impl Serialize for FileUse {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
