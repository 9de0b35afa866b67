//! The flags, settings, custom lints and migrations that apply to nothing. They are probably misspelled, and would
//! silently leave unchecked what they are meant for.

use super::unmatched_patterns::UnmatchedPatterns;
use crate::config::Config;
use crate::config::terraform::GeneratedFileGlob;
use crate::db::{EntryKind, Storage, parent};
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason, UnusedSetting};
use crate::languages::terraform::environments::declared::find_unmatched_names;
use crate::lint::{CanceledEntry, canceled_entries};
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::source::file_types::{FileType, Semantics};
use crate::text::PathText;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns an omission for each unused setting, with the path of its configuration, or `.` if that is not known.
pub(super) fn find_unused_settings(project: &Project) -> Vec<(PathBuf, Omission)> {
    let configs = project.workspace.finder.loaded_configs();
    let mut units: Vec<&Path> = project.files.iter().filter_map(ProjectFile::unit).collect();
    units.dedup();

    let mut reasons = find_unmatched_names(&configs, &units, project.workspace.files());
    for config in &configs {
        reasons.extend(unmatched_globs(config, project));
    }
    for config in &configs {
        reasons.extend(canceled_lints(config));
    }
    reasons.extend(unmatched_generated_files(&configs, project));

    let unmatched = UnmatchedPatterns::find(&configs, project);
    reasons.extend(unmatched.reasons.into_iter().map(|reason| (PathBuf::from("."), reason)));

    // Several configurations can contain the same table or the same lint.
    reasons.sort_by_key(|(path, reason)| (path.clone(), reason.to_string()));
    reasons.dedup();

    let mut omissions: Vec<_> = reasons
        .into_iter()
        .map(|(path, reason)| (path, Omission::new(OmissionKind::Setting, reason)))
        .collect();

    if !unmatched.lints.is_empty() {
        let omission = Omission {
            names: Arc::new(Vec::from_iter(unmatched.lints)),
            ..Omission::new(OmissionKind::CustomLint, OmissionReason::UnmatchedCustomLint)
        };
        omissions.push((PathBuf::from("."), omission));
    }
    omissions
}

/// Returns a reason for each entry of a lint that a later entry in the same table replaces.
fn canceled_lints(config: &Config) -> Vec<(PathBuf, OmissionReason)> {
    let mut reasons = Vec::new();
    for table in &config.settings.lint_tables {
        for CanceledEntry { name, part, group } in canceled_entries(&table.entries) {
            let setting = UnusedSetting::CanceledEntry {
                name: name.to_owned(),
                part,
                group: group.to_owned(),
            };
            reasons.push((table.source.clone(), setting.into()));
        }
    }
    reasons
}

/// Returns a reason for each entry of `generated-files` that applies to no module, inside or outside the run.
fn unmatched_generated_files(
    configs: &[Arc<Config>],
    project: &Project,
) -> Vec<(PathBuf, OmissionReason)> {
    // Standard input without a path has no repository to search.
    if project.workspace.files().storage() == Storage::Excerpt {
        return Vec::new();
    }

    // Configurations that extend the same file share its entries.
    let mut seen = HashSet::default();

    let mut reasons = Vec::new();
    for config in configs {
        let Some(source) = &config.path else { continue };

        for glob in config.settings.terraform.generated_files.iter().flatten() {
            if !seen.insert((glob.base(), &glob.pattern)) || applies_to_module(glob, project) {
                continue;
            }

            let wider = glob.at_any_depth();
            let suggestion = applies_to_module(&wider, project).then_some(wider.pattern);
            let setting = UnusedSetting::GeneratedOutsideModules { glob: glob.pattern.clone() };
            reasons.push((source.clone(), OmissionReason::Setting { setting, suggestion }));
        }
    }
    reasons
}

/// Checks whether a `glob` is for a directory with Terraform files.
fn applies_to_module(glob: &GeneratedFileGlob, project: &Project) -> bool {
    let applies_to = |path: &Path, file_type: FileType| {
        file_type.semantics() == Semantics::Terraform && glob.directories.matches(parent(path))
    };

    // The files of the run usually have a match, which saves a search of the repository.
    project.files.iter().any(|file| applies_to(&file.key, file.entry.file_type))
        || project.workspace.files().tree(glob.base()).files().any(|entry| {
            entry.file_type.is_some_and(|file_type| applies_to(&entry.path, file_type))
        })
}

/// Returns a reason for each glob of a table that matches no file, if the run has all files of the configuration.
fn unmatched_globs(config: &Config, project: &Project) -> Vec<(PathBuf, OmissionReason)> {
    let Some(source) = &config.path else { return Vec::new() };
    if config.globs_of_tables().next().is_none() {
        return Vec::new();
    }

    let files = project.workspace.files();
    let directory = files.real_path(&config.directory);
    if !project.scope.is_searched(&directory) {
        return Vec::new();
    }

    // The files of the run usually match all globs, which saves a listing of the directory.
    let mut paths: Vec<&Path> = project.files.iter().map(|file| &*file.key).collect();
    if globs_without_match(config, &directory, &paths).is_empty() {
        return Vec::new();
    }

    // A glob can be for files that only this run leaves out.
    let entries = files.entries_below(&directory);
    for (path, kind) in &entries {
        if *kind != EntryKind::Directory {
            paths.push(path);
        }
    }

    globs_without_match(config, &directory, &paths)
        .into_iter()
        .map(|setting| (source.clone(), setting.into()))
        .collect()
}

/// Returns the globs of the configuration in `directory` that match none of the absolute `paths`.
fn globs_without_match(config: &Config, directory: &Path, paths: &[&Path]) -> Vec<UnusedSetting> {
    let mut relative_paths: Vec<String> = paths
        .iter()
        .filter_map(|path| path.strip_prefix(directory).ok())
        .map(PathText::with_slashes)
        .collect();
    relative_paths.sort_unstable();

    let mut unmatched = Vec::new();
    for (table, globs) in config.globs_of_tables() {
        for glob in globs.unmatched(&relative_paths) {
            unmatched.push(UnusedSetting::UnmatchedGlob { glob: glob.to_owned(), table });
        }
    }
    unmatched
}
