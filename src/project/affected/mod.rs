//! Finds the files that a change can break, by following the dependencies between units backwards.
//!
//! A unit is a set of files that are checked together, such as a Terraform module. The files are its members.

mod change;
mod settings;

pub(crate) use change::{ChangeIndex, RunChange, is_due_to_change};

use super::analyzers;
use super::discovery::discover::Discovered;
use super::discovery::error::Problem;
use super::discovery::scope::Subdirectories;
use super::file::{ChangeEffect, FileDiscovery, FilePurpose};
use super::formatter::canonical::decided_style_of;
use super::graph::UnitGraph;
use super::schema_users::{checked_files_below, with_subject};
use crate::db::{Files, ParsedFile, parent};
use crate::languages::interface::Analyzer;
use crate::languages::terraform::example_calls::ExampleCalls;
use crate::schema::find::may_be_schema;
use crate::source::file_types::{FileType, Semantics};
use foldhash::HashSet;
use settings::ChangedSettings;
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

/// The result of searching the repositories for affected files.
struct AffectedFiles<'a> {
    /// The paths of the files that are neither ignored nor excluded.
    paths: Vec<&'a PathBuf>,
    /// The problems of the search, with absolute paths.
    problems: Vec<Problem>,
}

impl FileDiscovery<'_> {
    /// Adds the files that the requested files can break, so that their errors are reported too: the other
    /// files of the same units, the files of dependent units, and the files that changed settings govern.
    pub(crate) fn add_affected(&mut self) {
        let broken_links = self.broken_links();
        if let Some(changed) = &mut self.scope.changed {
            changed.extend(broken_links.iter().cloned());
        }

        let files = self.workspace.files();
        let changed = self.changed_paths();
        let changed: Vec<&Path> = changed.iter().map(PathBuf::as_path).collect();
        let schema_users = users_of_schemas(&changed, files);

        let mut affected = files_affected_by(&changed, files);
        affected.extend(schema_users.iter().chain(&broken_links).cloned());

        // A file keeps the purpose with which it is added first. Files with changed settings report more than
        // dependent files, so they come first.
        self.add_governed_files();
        if affected.is_empty() {
            return;
        }

        let AffectedFiles { paths, problems } = self.search_for(&affected);
        for path in paths {
            let files = self.workspace.files();
            let is_reordered = schema_users.contains(path)
                && decided_style_of(path, &files.config(path), files).has_canonical_order();
            let effect =
                if is_reordered { ChangeEffect::Reordered } else { ChangeEffect::Dependent };
            self.add_found(files.shown_with_dots(path), FilePurpose::Affected(effect));
        }

        for Problem { path, kind } in problems {
            if broken_links.contains(&path) {
                let path = self.workspace.files().shown_with_dots(&path);
                self.files.add_problem_once(Problem { path, kind });
            }
        }
    }

    /// Adds the files that a changed configuration, baseline or ignore file applies to.
    fn add_governed_files(&mut self) {
        let files = self.workspace.files();
        let settings = ChangedSettings::among(self.scope.changed_files(), files);
        let repositories = settings.repositories(files);
        if repositories.is_empty() {
            return;
        }

        let discovered = self.scope.discover(&repositories, self.workspace);
        let mut governed = Vec::new();
        for entry in discovered.files {
            if let Some(effect) = settings.effect_on(&entry.path, files) {
                governed.push((files.shown_with_dots(&entry.path), effect));
            }
        }

        for (path, effect) in governed {
            self.add_found(path, FilePurpose::Affected(effect));
        }
    }

    /// Returns the symlinks whose targets the change has removed.
    fn broken_links(&self) -> Vec<PathBuf> {
        let files = self.workspace.files();
        let mut removed: Vec<PathBuf> =
            self.scope.changed_files().iter().filter(|path| !path.exists()).cloned().collect();

        let roots: BTreeSet<_> =
            removed.iter().map(|path| files.repository(parent(path))).collect();
        let mut links: Vec<_> = roots.iter().flat_map(|root| files.symlinks_below(root)).collect();
        links.retain(|(_, target)| !target.exists());

        // A link can lead to a directory of the removed file, or to another link.
        let mut broken = Vec::new();
        while let Some(path) = removed.pop() {
            for (link, _) in links.extract_if(.., |(_, target)| path.starts_with(target)) {
                removed.push(link.clone());
                broken.push(link);
            }
        }
        broken
    }

    /// Returns the paths of the files of the project. Files that were given but are removed, excluded or unreadable
    /// count as changed too.
    fn changed_paths(&self) -> Vec<PathBuf> {
        let mut changed: Vec<PathBuf> =
            self.files.iter().map(|file| file.key.to_path_buf()).collect();
        changed.extend_from_slice(self.scope.changed_files());
        changed.extend(self.files.problems.iter().map(|problem| self.workspace.key(&problem.path)));

        // Most files are both in the project and in the list of changes.
        let mut seen = HashSet::default();
        changed.retain(|path| seen.insert(path.clone()));
        changed
    }

    /// Searches the repositories for the files at `paths`, so that ignore files and `exclude` apply to them.
    fn search_for<'p>(&self, paths: &'p BTreeSet<PathBuf>) -> AffectedFiles<'p> {
        let files = self.workspace.files();
        let mut roots: Vec<_> = paths.iter().map(|path| files.repository(parent(path))).collect();
        roots.dedup();

        // Only the directories that lead to the paths are searched.
        let ancestors: HashSet<&OsStr> =
            paths.iter().flat_map(|path| path.ancestors()).map(Path::as_os_str).collect();
        let Discovered { files: found, problems, duplicates, .. } =
            self.scope.discover_in(&roots, Subdirectories::Only(&ancestors), self.workspace);
        let discovered_paths: HashSet<PathBuf> =
            found.into_iter().chain(duplicates).map(|entry| entry.path).collect();

        let paths = paths
            .iter()
            .filter(|path| discovered_paths.contains(*path) || is_included_attachment(path, files))
            .collect();
        AffectedFiles { paths, problems }
    }
}

/// Checks for an attachment, such as `.terraform.lock.hcl`, that is not excluded. A search never finds attachments, so
/// only `exclude` applies to them.
fn is_included_attachment(path: &Path, files: Files<'_>) -> bool {
    analyzers::analyzer_for(path, files).is_some_and(|analyzer| analyzer.is_attachment(path))
        && !files.is_excluded(path)
}

/// Returns the members of all units that the `changed` files can break:
///
/// - the units that contain or read a changed file,
/// - the units that depend on such a unit, directly or indirectly, such as the callers of a changed module,
/// - the units that get their inputs from a changed unit, such as the modules that it calls,
/// - the units that get the outputs of a changed unit as inputs, such as other modules of its callers,
/// - the configurations that a changed Terragrunt unit includes or reads,
/// - the configurations that fail for any of these units.
fn files_affected_by(changed: &[&Path], files: Files<'_>) -> BTreeSet<PathBuf> {
    let graph = UnitGraph::new(changed, files);

    let mut units = graph.units_affected_by(changed, files);
    units.extend(graph.receivers_of_outputs(changed, files));
    units.extend(graph.configurations_included_by(changed));
    units.extend(graph.transitive_dependents(graph.readers_of_any(changed, files)));
    units.extend(graph.configurations_failing_for(&units, files));

    let members = units.into_iter().flat_map(|unit| unit.members.iter().cloned());
    members.chain(documents_with_examples(changed, files)).collect()
}

/// Returns the Markdown files with an example of a module that has one of the `changed` files.
fn documents_with_examples(changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
    let includes_markdown = |path: &Path| files.config(path).settings.include.has_markdown;
    let Some(changed_file) = changed.iter().find(|path| includes_markdown(path)) else {
        return Vec::new();
    };
    let changed_modules: HashSet<&Path> = changed.iter().map(|path| parent(path)).collect();

    let mut documents = Vec::new();
    for (path, _) in files.entries_below(&files.repository(parent(changed_file))) {
        if FileType::of(&path) == FileType::MARKDOWN
            && ExampleCalls
                .edges(&path, files)
                .iter()
                .any(|edge| changed_modules.contains(&*edge.to))
        {
            documents.push(path);
        }
    }
    documents
}

/// Returns the files that are validated against a schema among the `changed` files.
fn users_of_schemas(changed: &[&Path], files: Files<'_>) -> HashSet<PathBuf> {
    let is_schema = |path: &&Path| {
        FileType::recognize(path).is_some_and(|file_type| {
            // A schema with a plain name is recognized by its text, which the change may have removed.
            let text = files.text(path).unwrap_or_default();
            let is_gone = file_type.semantics() == Semantics::Unknown && text.trim().is_empty();
            is_gone || may_be_schema(file_type, &text)
        })
    };
    let schemas: HashSet<&Path> = changed.iter().copied().filter(is_schema).collect();
    let repositories: BTreeSet<PathBuf> =
        schemas.iter().map(|schema| files.repository(parent(schema))).collect();
    let has_removed_schema = schemas.iter().any(|schema| files.text(schema).is_none());

    let paths = repositories.iter().flat_map(|root| checked_files_below(root, files));
    paths.filter(|path| uses_any_schema(path, &schemas, has_removed_schema, files)).collect()
}

/// Checks whether the file at `path` is validated against one of the `schemas`. If one of them was removed, any
/// unresolved import may be that one.
fn uses_any_schema(
    path: &Path,
    schemas: &HashSet<&Path>,
    has_removed_schema: bool,
    files: Files<'_>,
) -> bool {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return false };
    with_subject(path, &file, files, |subject| {
        // The path of a missing file still has its `..`.
        subject.schema_files(document).iter().any(|used| schemas.contains(&*files.absolute(used)))
            || (has_removed_schema && subject.has_unresolved_import(document))
    })
}
