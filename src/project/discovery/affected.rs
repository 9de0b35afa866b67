//! Finds the files that a change can break, by following the dependencies between units backwards.
//!
//! A unit is a set of files that are checked together, such as a Terraform module. The files are its members.

use super::Discovery;
use crate::analysis::Analyzer;
use crate::config::FILE_NAME;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::languages::{FileType, Semantics};
use crate::lints::{dropped_attribute, missing_argument, unknown_argument};
use crate::project::check::results::CheckedFile;
use crate::project::file::{File, Purpose};
use crate::project::{Project, analyzers};
use crate::schema::find::Subject;
use crate::terraform::example_calls::ExampleCalls;
use crate::terraform::model::{Role, local_calls, reachable};
use crate::terraform::reporter::ENOUGH_RELATED;
use foldhash::{HashMap, HashSet};
use std::any::Any;
use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::ptr;

/// What `--affected` is given. It is an option of the run.
pub(crate) struct Change {
    /// The absolute paths of the files and directories.
    paths: HashSet<PathBuf>,
    /// The directories of the Terraform modules whose configuration has changed.
    modules: HashSet<PathBuf>,
}

impl Change {
    pub(crate) fn new(paths: HashSet<PathBuf>) -> Self {
        let configuration = paths.iter().filter(|path| Role::of_file(path).is_configuration());
        Self { modules: configuration.map(|path| parent(path).to_owned()).collect(), paths }
    }

    /// Checks whether the values that are written in the file at `path` may be different after the change.
    pub(crate) fn affects_inputs_in(&self, path: &Path, files: Files<'_>) -> bool {
        if path.ancestors().any(|path| self.paths.contains(path)) {
            return true;
        }

        // A value in a module can come from any of its files, and from the outputs of the modules that it calls.
        if Role::of_file(path).is_configuration() {
            let mut used = reachable(parent(path), |caller| local_calls(caller, files));
            return used.any(|module| self.modules.contains(&module));
        }

        // The inputs of a Terragrunt unit can come from the files that it reads.
        let Some(analyzer) = analyzers::of(path, files) else { return false };
        let Some(unit) = analyzer.unit_of(path, files) else { return false };
        analyzer.dependencies(&unit, files).iter().any(|path| self.paths.contains(path))
    }
}

impl Discovery<'_> {
    /// Adds the files that the requested files can break, so that their errors are reported too: the other
    /// files of the same units, and the files of dependent units.
    pub(crate) fn add_affected(&mut self) {
        let affected = self.affected_paths();
        if affected.is_empty() {
            return;
        }
        for path in self.unless_ignored(&affected) {
            self.add_found(path, Purpose::Affected);
        }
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
    /// and `exclude` apply.
    fn unless_ignored(&self, paths: &BTreeSet<PathBuf>) -> Vec<PathBuf> {
        let files = self.workspace.files();
        let mut roots: Vec<_> = paths.iter().map(|path| files.repository(parent(path))).collect();
        roots.dedup();

        // Only the directories that lead to the paths are searched.
        let on_the_way: HashSet<&OsStr> =
            paths.iter().flat_map(|path| path.ancestors()).map(Path::as_os_str).collect();
        let (discovered, links) = self.scope.discover_in(
            &roots,
            &|directory| on_the_way.contains(directory.as_os_str()),
            self.workspace,
        );
        let discovered: HashSet<_> =
            discovered.files.into_iter().chain(links).map(|entry| entry.path).collect();

        // A search never finds attachments, such as `.terraform.lock.hcl`, so only `exclude` applies to them.
        let is_attachment = |path: &Path| {
            analyzers::of(path, files).is_some_and(|analyzer| analyzer.is_attachment(path))
        };
        let found = paths.iter().filter(|path| {
            discovered.contains(*path) || (is_attachment(path) && !files.is_excluded(path))
        });
        found.map(|path| files.shown(path).to_owned()).collect()
    }
}

/// Checks whether a diagnostic in an affected file is caused by one of the given files.
pub(crate) fn is_due_to_change(diagnostic: &Diagnostic, file: &File, project: &Project) -> bool {
    has_cause_in_change(diagnostic, project)
        || has_input_from_change(diagnostic, file, project)
        || is_about_changed_module(diagnostic, file, project)
        || is_about_changed_data(diagnostic, file, project)
}

/// Checks whether a diagnostic is a mistake in a unit that reads a changed data file. It is only a warning because it
/// depends on the text of a file, and a value does not say from which file it comes.
fn is_about_changed_data(diagnostic: &Diagnostic, file: &File, project: &Project) -> bool {
    let files = project.workspace.files();
    let changed = project.scope.changed.iter().flatten().map(PathBuf::as_path);
    let data: Vec<&Path> = changed.filter(|path| may_be_read_as_data(path, files)).collect();
    diagnostic.mild && !data.is_empty() && files.readers::<CheckedFile>(&data).contains(&*file.key)
}

/// Checks whether a diagnostic refers to one of the given files, such as the input that it fails with.
fn has_cause_in_change(diagnostic: &Diagnostic, project: &Project) -> bool {
    let Project { workspace, scope, files, .. } = project;
    let related = diagnostic.related.iter().filter_map(|related| related.file.as_ref());

    related.flat_map(|file| workspace.files().aliases(&workspace.key(&file.path))).any(|path| {
        scope.changed.iter().flatten().any(|changed| *changed == path)
            || project.position(&path).is_some_and(|at| files[at].is_requested())
    })
}

/// Checks whether the change may compute a value behind a diagnostic. The report marks `tier = local.tier` in a
/// `module` block, but not the local value behind that.
fn has_input_from_change(diagnostic: &Diagnostic, file: &File, project: &Project) -> bool {
    let files = project.workspace.files();

    // A mistake that only some inputs reach also depends on its own module. And a report with many places may have
    // left out those of the change.
    let may_lack_places = diagnostic.related.len() >= ENOUGH_RELATED;
    if diagnostic.mild && (may_lack_places || files.engine().has_changed_inputs(&file.key, files)) {
        return true;
    }

    let related = diagnostic.related.iter().filter_map(|related| related.file.as_ref());
    related.map(|other| project.workspace.key(&other.path)).any(|path| {
        file.unit() != Some(parent(&path)) && files.engine().has_changed_inputs(&path, files)
    })
}

/// Checks whether a diagnostic says that a value does not fit the variables of a module, and `file` uses a
/// module with a given file. A removed variable has no place that the diagnostic could refer to.
fn is_about_changed_module(diagnostic: &Diagnostic, file: &File, project: &Project) -> bool {
    let lints = [dropped_attribute::NAME, missing_argument::NAME, unknown_argument::NAME];
    let files = project.workspace.files();
    let is_about_call =
        lints.contains(&diagnostic.lint) || file.entry.file_type == FileType::MARKDOWN;
    let Some(unit) = file.unit().filter(|_| is_about_call) else { return false };
    let Some(analyzer) = analyzers::of(&file.key, files) else { return false };

    let used = analyzer.dependencies(unit, files);
    project.files.requested().any(|other| used.iter().any(|module| module == parent(&other.key)))
}

/// Returns the members of all units that the `changed` files can break:
///
/// - the units that contain or read a changed file,
/// - the units that depend on those, directly or indirectly, such as the callers of a changed module,
/// - the units that get their inputs from a changed unit, such as the modules that it calls.
fn affected(changed: &[&Path], files: Files<'_>) -> BTreeSet<PathBuf> {
    let graph = Graph::new(changed, files);

    let mut units = graph.affected_by(changed, files);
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
                .dependencies(path, files)
                .iter()
                .any(|module| changed.iter().any(|file| parent(file) == module))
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

/// Checks whether a file may be read by units that do not list it as a member or dependency. This is the case
/// for a removed file, and for a file without a known language, such as a template or a lock file.
fn may_be_read_as_data(path: &Path, files: Files<'_>) -> bool {
    FileType::of(path).semantics() == Semantics::Unknown || files.file(parent(path), path).is_none()
}

/// A node of the [`Graph`].
pub(crate) struct Unit {
    pub(crate) path: PathBuf,
    pub(crate) members: Vec<PathBuf>,
    /// The units and files that it depends on.
    dependencies: Vec<PathBuf>,
}

/// All units in the repositories that contain the changed files, with their dependencies.
pub(crate) struct Graph {
    units: Vec<Unit>,
    /// Maps a path to the indexes of the units that have it as their own path, a member or a dependency. A
    /// `PathBuf` is slower to hash.
    dependents: HashMap<OsString, Vec<usize>>,
}

impl Graph {
    pub(crate) fn new(changed: &[&Path], files: Files<'_>) -> Self {
        let roots: BTreeSet<_> =
            changed.iter().map(|path| files.repository(parent(path))).collect();
        let trees: Vec<_> = roots.iter().map(|root| files.tree(root)).collect();
        let all = trees.iter().flat_map(|tree| tree.files()).map(|entry| &*entry.path);

        let mut seen = HashSet::default();
        let mut found = Vec::new();
        for path in all.chain(changed.iter().copied()) {
            let Some(analyzer) = analyzers::of(path, files) else { continue };
            let Some(unit) = analyzer.unit_of(path, files) else { continue };
            if seen.insert((Any::type_id(analyzer), unit.clone().into_os_string())) {
                found.push((analyzer, unit));
            }
        }

        let units = files.in_parallel(&found, |(analyzer, path)| Unit {
            path: path.clone(),
            members: analyzer.members(path, files),
            dependencies: analyzer.dependencies(path, files),
        });

        let mut dependents: HashMap<_, Vec<_>> = HashMap::default();
        for (at, Unit { path, members, dependencies }) in units.iter().enumerate() {
            for needed in members.iter().chain([path]).chain(dependencies) {
                dependents.entry(needed.into()).or_default().push(at);
            }
        }
        Self { units, dependents }
    }

    /// Returns the units that have one of the `changed` files, depend on those, or get their inputs from them. A
    /// unit can occur several times.
    pub(crate) fn affected_by(&self, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let mut paths: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
        paths.extend(
            changed.iter().filter_map(|path| analyzers::of(path, files)?.unit_of(path, files)),
        );

        let mut units = self.transitive_dependents(paths);
        units.extend(self.units_with_inputs_from(changed, files));
        units
    }

    /// Returns the paths of the units that read one of the `changed` files as data or as configuration.
    fn readers_of_all(&self, changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
        let mut paths = Vec::new();

        for path in changed {
            if path.ends_with(FILE_NAME) {
                let configured =
                    self.units.iter().filter(|unit| unit.path.starts_with(parent(path)));
                paths.extend(configured.map(|unit| unit.path.clone()));
            } else if may_be_read_as_data(path, files) {
                paths.extend(self.readers(path, files));
            }
        }

        // A configuration can extend a changed file, or take lints from it.
        for unit in &self.units {
            let Some(member) = unit.members.first() else { continue };
            let config = files.config(member);
            if config.inputs.iter().any(|input| changed.contains(&input.as_path())) {
                paths.push(unit.path.clone());
            }
        }
        paths
    }

    /// Returns the units that contain a `pending` path, or depend on such a path directly or indirectly.
    fn transitive_dependents(&self, mut pending: Vec<PathBuf>) -> Vec<&Unit> {
        let mut seen = HashSet::default();
        let mut units = Vec::new();
        while let Some(path) = pending.pop() {
            for &at in self.dependents.get(path.as_os_str()).into_iter().flatten() {
                if seen.insert(at) {
                    pending.push(self.units[at].path.clone());
                    units.push(&self.units[at]);
                }
            }
        }
        units
    }

    /// Returns the units that get values from the units of the `changed` files.
    fn units_with_inputs_from(&self, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let mut recipients = HashSet::default();
        let mut senders = HashSet::default();

        for path in changed {
            // A declared file of values can have any name and place.
            recipients.extend(
                analyzers::ALL
                    .iter()
                    .flat_map(|analyzer| analyzer.units_with_values_in(path, files)),
            );

            if let Some(analyzer) = analyzers::of(path, files)
                && let Some(sender) = analyzer.unit_of(path, files)
                && senders.insert((Any::type_id(analyzer), sender.clone()))
            {
                recipients.extend(analyzer.units_with_inputs_from(&sender, files));
            }
        }

        let named = recipients.iter().filter_map(|path| self.dependents.get(path.as_os_str()));
        let candidates = named.flatten().map(|at| &self.units[*at]);
        candidates.filter(|unit| recipients.contains(&unit.path)).collect()
    }

    /// Returns the units whose check reads the file at `path`, or looks for it.
    ///
    /// The only way to find out which files a check reads is to run it. To save time, this function only
    /// checks the [`Self::candidates`].
    fn readers(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        // Directories that were removed together with the file have changed too.
        let is_removed = |path: &&Path| files.locate(parent(path), path).is_none();
        let removed_directories = path.ancestors().skip(1).take_while(is_removed);
        let changed: Vec<&Path> = [path].into_iter().chain(removed_directories).collect();
        let candidates = self.candidates(path, &changed, files);

        // The results are not needed: the cache records what each check reads.
        for member in candidates.iter().flat_map(|unit| &unit.members) {
            files.get::<CheckedFile>(member);
        }

        let readers = files.readers::<CheckedFile>(&changed);
        let has_read = |unit: &&Unit| unit.members.iter().any(|member| readers.contains(member));
        candidates.into_iter().filter(has_read).map(|unit| unit.path.clone()).collect()
    }

    /// Returns the units that may read `file`. `changed` are its path and those of its removed directories.
    ///
    /// Any unit may read a data file, whose path is often computed. It only reads a source file if a member is
    /// in a directory above that, or mentions the last component of one of these paths, or if it is a
    /// dependency of such a unit.
    fn candidates(&self, file: &Path, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        if analyzers::of(file, files).is_none() {
            return self.units.iter().collect();
        }

        let names: Vec<&str> =
            changed.iter().filter_map(|path| path.file_name()?.to_str()).collect();
        let may_read = |member: &PathBuf| {
            file.starts_with(parent(member))
                || names.iter().any(|name| files.may_contain(member, name))
        };

        let by_path: HashMap<&Path, &Unit> =
            self.units.iter().map(|unit| (&*unit.path, unit)).collect();
        let mut pending: Vec<&Unit> =
            self.units.iter().filter(|unit| unit.members.iter().any(may_read)).collect();
        let mut seen = HashSet::default();
        let mut candidates = Vec::new();
        while let Some(unit) = pending.pop() {
            if seen.insert(ptr::from_ref(unit)) {
                pending.extend(unit.dependencies.iter().filter_map(|path| by_path.get(&**path)));
                candidates.push(unit);
            }
        }
        candidates
    }
}
