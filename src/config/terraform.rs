//! The settings that say how Terraform modules are run. Each replaces a guess.

use super::globs::DirectoryGlobs;
use super::{Globs, Located};
use crate::diagnostic::program::TerraformTool;
use crate::diagnostic::{Location, RelatedFile};
use crate::span::Span;
use crate::text::PathText;
use crate::version::Version;
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::Arc;

/// The placeholder for the name of an environment.
pub(crate) const NAME_PLACEHOLDER: &str = "{name}";

/// The placeholders that [`EnvironmentTable::expand`] replaces.
pub(super) const PLACEHOLDERS: [&str; 3] = [NAME_PLACEHOLDER, "{module}", "{directory}"];

/// The keys of `[terraform]` that are not about the schemas of providers.
#[derive(Clone, Default)]
pub(crate) struct TerraformSettings {
    /// In the order of the files, starting with the extended one.
    pub(crate) environments: Vec<Arc<EnvironmentTable>>,
    pub(crate) tool: Option<ToolPin>,
    /// `None` if they are guessed.
    pub(crate) generated_files: Option<Vec<GeneratedFileGlob>>,
    /// `[terraform.source-map]`. The entries of an extended configuration come first.
    pub(crate) source_map: Vec<SourceMapping>,
}

/// An entry of the source map: the directory that has the code of a remote source.
#[derive(Clone, Debug)]
pub(crate) struct SourceMapping {
    pub(crate) source: String,
    pub(crate) directory: PathBuf,
}

impl FromStr for SourceMapping {
    type Err = &'static str;

    /// Parses the value of `--source-map`.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        // A source can have a query, as in `github.com/acme/modules?ref=v1=../modules`.
        let split = if text.contains('?') { text.rsplit_once('=') } else { text.split_once('=') };
        match split {
            Some((source, directory)) if !source.is_empty() && !directory.is_empty() => {
                Ok(Self { source: source.to_owned(), directory: directory.into() })
            }
            _ => Err("expected `SOURCE=DIR`, such as `github.com/acme/modules=../modules`"),
        }
    }
}

/// The choice of a tool, in a configuration or a version file.
#[derive(Clone)]
pub(crate) struct ToolPin {
    pub(crate) tool: TerraformTool,
    pub(crate) version: Option<Version>,
    pub(crate) location: Location,
}

/// An entry of `generated-files`.
#[derive(Clone)]
pub(crate) struct GeneratedFileGlob {
    /// The glob as it is written.
    pub(crate) pattern: String,
    pub(crate) directories: DirectoryGlobs,
    /// The part of the glob after its last `/`.
    pub(crate) name: String,
    pub(crate) name_glob: Globs,
}

impl GeneratedFileGlob {
    /// Splits a valid glob like `stacks/*/shared.tf`, which starts at `base`, into its directories and its file name.
    pub(super) fn new(base: &Path, pattern: &str, span: Span) -> Self {
        let (directories, name) = pattern.rsplit_once('/').unwrap_or((".", pattern));
        let as_patterns = |part: &str| vec![Located { value: part.to_owned(), span }];
        Self {
            pattern: pattern.to_owned(),
            directories: DirectoryGlobs::new(base, as_patterns(directories)),
            name: name.to_owned(),
            name_glob: Globs::new(as_patterns(name)).unwrap_or_default(),
        }
    }

    /// Returns the directory at which the glob starts.
    pub(crate) fn base(&self) -> &Path {
        &self.directories.base
    }

    /// Returns this glob with `**/` in front.
    pub(crate) fn at_any_depth(&self) -> Self {
        let pattern = format!("**/{}", self.pattern.trim_start_matches("./"));
        Self::new(self.base(), &pattern, Span::default())
    }

    /// Checks whether the file at `path` has the listed name, whatever its directory.
    pub(crate) fn matches_name_of(&self, path: &Path) -> bool {
        path.file_name().is_some_and(|name| self.name_glob.matches(name.as_ref()))
    }
}

/// One `[[terraform.environments]]`. Its texts still have their placeholders.
pub(crate) struct EnvironmentTable {
    /// The configuration that contains it, with the values of `variables` hidden.
    pub(crate) source: Arc<RelatedFile>,
    pub(crate) span: Span,
    pub(crate) modules: DirectoryGlobs,
    pub(crate) names: Vec<Located<String>>,
    pub(crate) var_files: Vec<Located<String>>,
    pub(crate) workspace: Option<String>,
    pub(crate) variables: Vec<InlineVariable>,
}

/// An entry of `variables`, or a `--var`.
#[derive(Clone)]
pub(crate) struct InlineVariable {
    pub(crate) name: String,
    pub(crate) text: String,
    /// Whether the text is HCL. Otherwise that depends on the type of the variable, as for `-var`.
    pub(crate) is_expression: bool,
}

impl EnvironmentTable {
    /// Returns the directory at which its paths start.
    pub(crate) fn directory(&self) -> &Path {
        &self.modules.base
    }

    /// Replaces the placeholders in a text, for the environment `name` of a module.
    pub(crate) fn expand(&self, text: &str, module: &Path, name: &str) -> String {
        let relative = module.trim_prefix(self.directory());
        let relative = relative.with_slashes();
        let module_path = if relative.is_empty() { "." } else { &relative };
        let directory_name = module.file_name().unwrap_or_default().to_string_lossy();

        text.replace("{module}", module_path)
            .replace("{directory}", &directory_name)
            .replace(NAME_PLACEHOLDER, name)
    }
}

pub(crate) fn has_placeholder(text: &str) -> bool {
    PLACEHOLDERS.iter().any(|placeholder| text.contains(placeholder))
}
