//! Finds the files that a change can break, by following the dependencies between units backwards.
//!
//! A unit is a set of files that are checked together, such as a Terraform module. The files are its members.

mod change;
mod settings;

pub(crate) use change::{Change, is_due_to_change};

use super::Discovery;
use super::discover::Discovered;
use super::error::Problem;
use super::unrelated::is_foreign_json;
use crate::analysis::Analyzer;
use crate::db::{Files, ParsedFile, parent};
use crate::languages::{FileType, Semantics};
use crate::project::analyzers;
use crate::project::file::{Effect, Purpose};
use crate::project::graph::Dependents;
use crate::schema::find::Subject;
use crate::terraform::example_calls::ExampleCalls;
use foldhash::HashSet;
use settings::ChangedSettings;
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

impl Discovery<'_> {
    /// Adds the files that the requested files can break, so that their errors are reported too: the other
    /// files of the same units, the files of dependent units, and the files that changed settings govern.
    pub(crate) fn add_affected(&mut self) {
        let broken_links = self.broken_links();
        if let Some(changed) = &mut self.scope.changed {
            changed.extend(broken_links.iter().cloned());
        }

        let mut affected = self.affected_paths();
        affected.extend(broken_links.iter().cloned());

        // A file keeps the purpose with which it is added first, and these files report more.
        self.add_governed_files();
        if affected.is_empty() {
            return;
        }

        let (found, problems) = self.unless_ignored(&affected);
        for path in found {
            self.add_found(path, Purpose::Affected(Effect::Dependent));
        }
        for Problem { path, kind } in problems {
            let shown = self.workspace.files().shown(&path).to_owned();
            let is_known = self.files.problems.iter().any(|known| known.path == shown);
            if broken_links.contains(&path) && !is_known {
                self.files.problems.push(Problem { path: shown, kind });
            }
        }
    }

    /// Adds the files that a changed configuration, baseline or ignore file applies to.
    fn add_governed_files(&mut self) {
        let files = self.workspace.files();
        let settings =
            ChangedSettings::among(self.scope.changed.as_deref().unwrap_or_default(), files);
        let repositories = settings.repositories(files);
        if repositories.is_empty() {
            return;
        }

        let (discovered, _) = self.scope.discover(&repositories, self.workspace);
        let mut governed = Vec::new();
        for entry in discovered.files {
            if let Some(effect) = settings.effect_on(&entry.path, files)
                && !is_foreign_json(&entry, self.scope, self.workspace)
            {
                governed.push((files.shown(&entry.path).to_owned(), effect));
            }
        }

        for (path, effect) in governed {
            self.add_found(path, Purpose::Affected(effect));
        }
    }

    /// Returns the symlinks whose targets the change has removed.
    fn broken_links(&self) -> Vec<PathBuf> {
        let files = self.workspace.files();
        let mut removed: Vec<PathBuf> =
            self.scope.changed.iter().flatten().filter(|path| !path.exists()).cloned().collect();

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

    /// Returns the paths of the files that the files of the project can break. Files that were given but are
    /// removed, excluded or unreadable count as changed too.
    fn affected_paths(&self) -> BTreeSet<PathBuf> {
        let unreadable: Vec<_> =
            self.files.problems.iter().map(|problem| self.workspace.key(&problem.path)).collect();

        let mut changed: Vec<&Path> = self.files.iter().map(|file| &*file.key).collect();
        changed
            .extend(self.scope.changed.iter().flatten().chain(&unreadable).map(PathBuf::as_path));
        affected(&changed, self.workspace.files())
    }

    /// Returns those of the `paths` that a search of their repository finds, as they are shown. So ignore files
    /// and `exclude` apply. Also returns the problems of that search.
    fn unless_ignored(&self, paths: &BTreeSet<PathBuf>) -> (Vec<PathBuf>, Vec<Problem>) {
        let files = self.workspace.files();
        let mut roots: Vec<_> = paths.iter().map(|path| files.repository(parent(path))).collect();
        roots.dedup();

        // Only the directories that lead to the paths are searched.
        let on_the_way: HashSet<&OsStr> =
            paths.iter().flat_map(|path| path.ancestors()).map(Path::as_os_str).collect();
        let (Discovered { files: entries, problems, .. }, links) = self.scope.discover_in(
            &roots,
            &|directory| on_the_way.contains(directory.as_os_str()),
            self.workspace,
        );
        let discovered: HashSet<_> =
            entries.into_iter().chain(links).map(|entry| entry.path).collect();

        // A search never finds attachments, such as `.terraform.lock.hcl`, so only `exclude` applies to them.
        let is_attachment = |path: &Path| {
            analyzers::of(path, files).is_some_and(|analyzer| analyzer.is_attachment(path))
        };
        let found = paths.iter().filter(|path| {
            discovered.contains(*path) || (is_attachment(path) && !files.is_excluded(path))
        });
        (found.map(|path| files.shown(path).to_owned()).collect(), problems)
    }
}

/// Returns the members of all units that the `changed` files can break:
///
/// - the units that contain or read a changed file,
/// - the units that depend on those, directly or indirectly, such as the callers of a changed module,
/// - the units that get their inputs from a changed unit, such as the modules that it calls,
/// - the units that get the outputs of a changed unit as inputs, such as other modules of its callers,
/// - the configurations that a changed Terragrunt unit includes or reads.
fn affected(changed: &[&Path], files: Files<'_>) -> BTreeSet<PathBuf> {
    let graph = Dependents::new(changed, files);

    let mut units = graph.affected_by(changed, files);
    units.extend(graph.receivers_of_outputs(changed, files));
    units.extend(graph.included_by(changed));
    units.extend(graph.transitive_dependents(graph.readers_of_all(changed, files)));

    let members = units.into_iter().flat_map(|unit| unit.members.iter().cloned());
    let users = changed.iter().flat_map(|path| users_of_schema(path, files));
    members.chain(users).chain(with_examples_of(changed, files)).collect()
}

/// Returns the Markdown files with an example of a module that has one of the `changed` files.
fn with_examples_of(changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
    let Some(first) = changed.iter().find(|path| files.config(path).settings.include.has_markdown)
    else {
        return Vec::new();
    };

    let paths =
        files.entries_below(&files.repository(parent(first))).into_iter().map(|(path, _)| path);
    let has_example = |path: &PathBuf| {
        FileType::of(path) == FileType::MARKDOWN
            && ExampleCalls
                .edges(path, files)
                .iter()
                .any(|edge| changed.iter().any(|file| parent(file) == edge.to))
    };
    paths.filter(has_example).collect()
}

/// Returns the files that are validated against the file at `path`, if that is a schema.
fn users_of_schema(path: &Path, files: Files<'_>) -> Vec<PathBuf> {
    if FileType::of(path).semantics() != Semantics::Schema {
        return Vec::new();
    }

    let uses_schema = |user: &&PathBuf| {
        let (file, config) = (files.get::<ParsedFile>(user), files.config(user));
        let subject = Subject {
            schemas: files.schemas(),
            path: files.shown(user),
            file_type: file.file_type,
            config: &config,
        };
        file.valid_document().is_some_and(|document| subject.uses(document, path))
    };
    let tree = files.tree(parent(path));
    tree.files().map(|entry| &entry.path).filter(uses_schema).cloned().collect()
}
