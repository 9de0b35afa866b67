//! One way to run a root module, as a user or a Terragrunt unit declares it.

use crate::config::terraform::InlineVariable;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Location;
use crate::diagnostic::omission::FileUnavailability;
use crate::source::file_types::is_loaded_automatically;
use std::path::{Path, PathBuf};

/// One way to run a root module.
#[derive(Default)]
pub(crate) struct DeclaredEnvironment {
    /// The name that diagnostics show, such as `prod`.
    pub(crate) name: String,
    /// The place of the name in a configuration. `None` for the command line.
    pub(crate) location: Option<Location>,
    /// The variable files and the inline values. A later source takes precedence.
    pub(crate) sources: Vec<ValueSource>,
    /// The value of `terraform.workspace`, if it is declared.
    pub(crate) workspace: Option<String>,
    /// Whether the values of [`ValueSource::Variable`] are secret.
    pub(crate) has_secret_variables: bool,
}

/// Something that gives values to variables in a [`DeclaredEnvironment`].
pub(crate) enum ValueSource {
    /// A variable file, as in `--var-file prod.tfvars`.
    File(PathBuf),
    /// A file that is not available here, and so may set any variable.
    Unavailable { path: PathBuf, cause: FileUnavailability },
    /// A single value, as in `--var size=2`.
    Variable(InlineVariable),
}

impl DeclaredEnvironment {
    /// Returns the sources that take precedence over a file, or `None` if the environment does not load the file.
    pub(crate) fn sources_after(&self, path: &Path) -> Option<&[ValueSource]> {
        match self.sources.iter().rposition(|source| source.path() == Some(path)) {
            Some(position) => Some(&self.sources[position + 1..]),
            // Terraform loads `terraform.tfvars` before all sources that are declared.
            None if is_loaded_automatically(path) => Some(&self.sources),
            None => None,
        }
    }
}

impl ValueSource {
    pub(crate) fn path(&self) -> Option<&Path> {
        match self {
            Self::File(path) | Self::Unavailable { path, .. } => Some(path),
            Self::Variable(_) => None,
        }
    }

    /// Checks whether the source may set a variable. A file that cannot be read may set any variable.
    pub(crate) fn may_set(&self, variable: &str, files: Files<'_>) -> bool {
        match self {
            Self::File(path) => {
                let file = files.get::<ParsedFile>(path);
                file.valid_document()
                    .is_none_or(|document| document.top_level().find(variable).is_some())
            }
            Self::Unavailable { .. } => true,
            Self::Variable(inline) => inline.name == variable,
        }
    }
}
