//! The effective settings of a file, for `rf lint --show-settings`.

use super::discovery::discover::{self, FileEntry, LeavesOut, SearchBounds};
use super::discovery::unrelated::{is_foreign_json, is_shell_settings};
use super::discovery::{PathFilter, UncheckedReason, has_other_format};
use super::file::CheckState;
use super::formatter::canonical::decided_style_of;
use super::schema_users::with_subject;
use super::{Project, analyzers};
use crate::config::Config;
use crate::config::shown::ShownSetting;
use crate::db::{ParsedFile, parent};
use crate::diagnostic::Level;
use crate::diagnostic::omission::SkipCause;
use crate::lint::settings::FileLintSettings;
use crate::lints::CATALOG;
use crate::source::file_types::{Family, FileType, Language};
use crate::source::is_linked_worktree;
use std::path::{Path, PathBuf};

/// The effective settings of a file.
pub(crate) struct FileSettings {
    pub(crate) language: Language,
    /// Its configuration, followed by the configurations that this one extends.
    pub(crate) configurations: Vec<PathBuf>,
    pub(crate) skip_explanation: Option<UncheckedReason>,
    pub(crate) fmt: Vec<ShownSetting>,
    /// The settings of `[terraform]`. Only Terraform and Terragrunt have them.
    pub(crate) terraform: Vec<ShownSetting>,
    /// The lints for its language with their levels, sorted by name.
    pub(crate) levels: Vec<(&'static str, Level)>,
}

impl Project {
    /// Checks whether the run only has plain HCL without a schema, so that a check knows none of its names.
    pub(crate) fn lacks_schemas(&self) -> bool {
        let files = self.workspace.files();
        let mut requested = self.files.requested().peekable();
        requested.peek().is_some()
            && requested.all(|file| {
                if file.unit().is_some() || FileType::of(&file.key) != FileType::HCL {
                    return false;
                }

                let parsed = files.get::<ParsedFile>(&file.key);
                let Some(document) = parsed.valid_document() else { return false };
                with_subject(&file.key, &parsed, files, |subject| {
                    !subject.is_schema_document(&parsed.text)
                        && subject.schema_files(document).is_empty()
                })
            })
    }

    /// Checks the file at `path`, with which the project was opened, and returns its settings.
    pub(crate) fn settings_of(&mut self, path: &Path) -> FileSettings {
        self.check();

        let config = self.workspace.finder.for_file(path);
        let language = analyzers::language_of(&self.workspace.key(path), self.workspace.files());
        let levels = self.lint_levels(path, language, &config);
        let skipped = self.why_not_found(path).or_else(|| self.why_skipped(path));

        let fmt =
            decided_style_of(&self.workspace.key(path), &config, self.workspace.files()).shown();
        let terraform = match language {
            Language::Terraform | Language::Terragrunt => config.shown_terraform_settings(),
            _ => Vec::new(),
        };

        let configurations = config.path.iter().chain(&config.extended).cloned().collect();
        FileSettings { language, configurations, skip_explanation: skipped, fmt, terraform, levels }
    }

    /// Returns the built-in and custom lints for `language` with their levels in a file, sorted by name.
    fn lint_levels(
        &self,
        path: &Path,
        language: Language,
        config: &Config,
    ) -> Vec<(&'static str, Level)> {
        let includes_language =
            |family: &Family| family.includes(language) || *family == Family::WithSchema;
        let built_in_names = CATALOG
            .iter()
            .filter(|lint| lint.languages.iter().any(includes_language))
            .map(|lint| lint.name);
        let custom_names = self
            .custom_lints_of(path)
            .into_iter()
            .filter(|lint| lint.applies_to(language))
            .map(|lint| lint.name);

        let settings =
            FileLintSettings::of(&self.workspace.key(path), config, self.workspace.files());
        let mut levels = Vec::new();
        for name in built_in_names.chain(custom_names) {
            let level =
                if settings.reports(name) { settings.levels.level(name) } else { Level::Allow };
            levels.push((name, level));
        }
        levels.sort_unstable();
        levels
    }

    /// Returns why the last check has skipped the file at `path`, if it has.
    fn why_skipped(&self, path: &Path) -> Option<UncheckedReason> {
        match self.files[self.position(path)?].state {
            CheckState::Skipped(skip, _) => Some(UncheckedReason::Skipped(skip.cause)),
            // A guess doesn't apply to this run, which names the file. It does apply to a run on the directory.
            CheckState::Checked(ref checked) => {
                let cause =
                    checked.skip_cause.filter(|cause| !matches!(cause, SkipCause::Slips { .. }))?;
                Some(UncheckedReason::Skipped(cause))
            }
            CheckState::Unchecked | CheckState::Failed => None,
        }
    }

    /// Returns why a search does not find the file at `path`. The search starts in the current
    /// directory if the file is below it, or else in the directory of the file.
    fn why_not_found(&self, path: &Path) -> Option<UncheckedReason> {
        let finder = &self.workspace.finder;
        let absolute = finder.absolute(path);
        let relative = finder.relative(&absolute);
        let is_below_current_directory = relative.is_relative();
        let start = if is_below_current_directory {
            finder.absolute(Path::new("."))
        } else {
            parent(&absolute).to_owned()
        };

        if self.search_finds(&start, &absolute) {
            return None;
        }

        let entry =
            FileEntry { named: false, ..FileEntry::by_name(path.to_owned(), &self.workspace) };
        let reason = if let Some(reason) = PathFilter::here(finder).why_left_out(&absolute) {
            reason
        } else if absolute.ancestors().take_while(|path| *path != start).any(is_linked_worktree) {
            UncheckedReason::Worktree
        } else if absolute.strip_prefix(&start).is_ok_and(is_hidden) {
            UncheckedReason::Hidden
        } else if is_shell_settings(&entry, &self.workspace) {
            UncheckedReason::Skipped(SkipCause::ShellSettings)
        } else if has_other_format(&entry, &self.workspace) {
            if entry.file_type == FileType::LEGACY_ROOTFORM {
                UncheckedReason::Skipped(SkipCause::NotRootform)
            } else {
                UncheckedReason::OtherFormat
            }
        } else if is_foreign_json(&entry, &self.scope, &self.workspace) {
            UncheckedReason::ForeignJson
        } else if self.search_finds_with_ignored(&start, &absolute) {
            UncheckedReason::Ignored
        } else {
            UncheckedReason::UnknownName
        };
        Some(reason)
    }

    /// Checks whether a search of the directory `start` finds `file`. Both paths are absolute.
    fn search_finds(&self, start: &Path, file: &Path) -> bool {
        self.scope.discover(&[start.to_owned()], &self.workspace).contains(file)
    }

    /// Like [`Self::search_finds`], for a search that does not read ignore files.
    fn search_finds_with_ignored(&self, start: &Path, file: &Path) -> bool {
        let options = self.scope.search_options(LeavesOut::Excluded, &self.workspace);
        discover::discover(&[start.to_owned()], &options, SearchBounds::UNLIMITED).contains(file)
    }
}

/// Checks whether a name in `path` starts with a dot.
fn is_hidden(path: &Path) -> bool {
    path.iter().any(|name| name.as_encoded_bytes().starts_with(b"."))
}
