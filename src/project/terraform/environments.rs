//! The environments of root modules: listing them, and replacing them with the inputs on the command line.

pub(crate) use super::affected_roots::AffectedRoots;
pub(crate) use crate::languages::terraform::deployment::{DeclaredEnvironment, ValueSource};
pub(crate) use crate::languages::terraform::evaluation::UnknownInputReason;
pub(crate) use crate::languages::terraform::overview::EnvironmentSummary;
pub(crate) use crate::languages::terraform::overview::listing::EnvironmentOverview;

use crate::config::terraform::InlineVariable;
use crate::db::ParsedFile;
use crate::languages::terraform::environments::declared::FlagEnvironment;
use crate::project::Project;
use crate::source::file_types::FileType;
use crate::source::text::LineIndex;
use crate::source::{ReadErrorKind, Source};
use crate::text::PathText;
use std::path::{Path, PathBuf};

impl Project {
    /// Returns the environments of the root modules and Terragrunt units that the files belong to.
    pub(crate) fn environments(&self) -> EnvironmentOverview {
        let paths: Vec<&Path> = self.files.iter().map(|file| &*file.key).collect();
        EnvironmentOverview::of(
            &paths,
            &self.workspace.finder.loaded_configs(),
            self.workspace.files(),
        )
    }

    /// Returns the environments in the current repository whose plan a change of these files can alter.
    pub(crate) fn affected_environments(&self, changed: &[PathBuf]) -> AffectedRoots {
        let files = self.workspace.files();
        let current = self.workspace.key(Path::new("."));
        let repository = files.repository(&current);

        let to_key = |path: &PathBuf| {
            let from_top = repository.join(path);
            self.workspace.key(if self.starts_at_repository_root(path) { &from_top } else { path })
        };
        AffectedRoots::for_changed_files(changed.iter().map(to_key).collect(), &repository, files)
    }

    /// Replaces the environments of all root modules. Call it before the first check.
    pub(crate) fn set_environment(&mut self, environment: DeclaredEnvironment) {
        let flags = FlagEnvironment::new(environment, |path| self.workspace.key(path));
        self.workspace.set_option(flags.inputs());
        self.workspace.set_option(flags);
        self.scope.has_one_environment = true;
    }
}

/// Fails if a variable file cannot be read or has a syntax error. The file need not be among the checked files, so no
/// diagnostic may report that.
pub(crate) fn check_variable_file(path: &Path) -> Result<(), String> {
    let source = Source::read(path).map_err(|error| match error.kind {
        ReadErrorKind::NotRegular => {
            format!("{error}; save the values in a file, or pass them with `--var`")
        }
        _ => error.to_string(),
    })?;

    let file = ParsedFile::new(source.text.into(), FileType::of(path));
    let Some(error) = file.errors().next() else { return Ok(()) };

    // Only the line is named, since the message of a syntax error can quote a secret.
    let line = LineIndex::new(&file.text).position(error.span.start).line;
    Err(format!("`{}` has a syntax error in line {line}", path.with_slashes()))
}

/// Parses an assignment such as `stage=prod`, as the flag `-var` of Terraform takes it.
pub(crate) fn parse_variable(assignment: &str) -> Option<InlineVariable> {
    let (name, text) = assignment.split_once('=')?;
    if name.is_empty() || name.contains(char::is_whitespace) {
        return None;
    }
    Some(InlineVariable { name: name.to_owned(), text: text.to_owned(), is_expression: false })
}
