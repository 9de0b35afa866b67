//! Which configurations include or read which others.
//!
//! A reader of a file can see its values, through `read_terragrunt_config` or an exposed `include`.
//! [`Reads`] has the files that one unit reads, and [`Readers`] is the reverse index for a repository.
//! [`runs_in_place`] uses it to decide whether a configuration is evaluated in its own directory.

use super::components::Component;
use super::evaluation::{Config, Evaluator, Texts, UNKNOWN, tree_of, unknown_texts};
use super::settings::may_be_on;
use super::unit::config_in;
use super::{STACK_FILE, Stacks, Unit, Units};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::Selections;
use crate::types::UNKNOWN_GAP;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The function that reads another configuration.
pub(super) const READ_CONFIG: &str = "read_terragrunt_config";

/// The files whose values the unit or stack in a directory can see.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Reads {
    pub(super) known: Vec<Read>,
    unresolved: Vec<UnresolvedRead>,
    /// The configurations of the units that the stack generates.
    pub(super) generated_configs: Vec<PathBuf>,
    /// The files that the generated units of the stack read. Not all of their readers are known.
    pub(super) read_by_generated_units: Vec<PathBuf>,
}

/// A file, and a configuration that reads it.
#[derive(PartialEq, Eq)]
pub(super) struct Read {
    pub(super) file: PathBuf,
    reader: PathBuf,
}

/// A read of a file that was not found.
#[derive(PartialEq, Eq)]
struct UnresolvedRead {
    /// The known end of the file name. Any file whose path ends with it may be the one that is read.
    end_of_name: String,
    reader: PathBuf,
}

/// A configuration, and the directory of the unit for which it is evaluated.
struct UnitConfig {
    file: PathBuf,
    unit: PathBuf,
}

/// Returns the name in `find_in_parent_folders("NAME")`.
fn searched_name(path: &Expression) -> Option<&str> {
    let call = unwrapped(path).as_func_call()?;
    if call.name.name.as_str() != "find_in_parent_folders" {
        return None;
    }
    unwrapped(call.args.get(0)?).as_str()
}

/// Adds the possible values of the first argument of a call to `paths`.
fn add_argument(path: &Expression, tree: &ValueTree<'_>, config: Config<'_>, paths: &mut Texts) {
    let texts = config.texts(tree, path);
    // If the path depends on the environment, the defaults of `get_env` still select a likely file.
    if texts.iter().any(|text| text.contains(UNKNOWN)) {
        paths.extend(config.default_path(tree, path));
    }

    // A search that fails here can succeed where the unit is copied to.
    match searched_name(path) {
        Some(name) if texts == [UNKNOWN] => paths.push(format!("{UNKNOWN}{name}")),
        _ => paths.extend(texts),
    }
}

/// Returns the paths that a configuration gives to [`READ_CONFIG`].
fn paths_in_read_calls(document: Document<'_>, config: Config<'_>) -> Texts {
    let may_call = |item: &Node<'_>| item.has_name_in_code(READ_CONFIG);

    let mut paths = Vec::new();
    let mut pending: Vec<_> = document.top_level().iter().filter(may_call).collect();
    while let Some(item) = pending.pop() {
        if item.is_block() {
            pending.extend(item.items().iter().filter(may_call));
        } else if let Some(tree) = tree_of(item) {
            visit_parts(tree.expression(), &mut |part, _| {
                if let Some(call) = part.as_func_call()
                    && call.name.name.as_str() == READ_CONFIG
                    && let Some(path) = call.args.get(0)
                {
                    add_argument(path, &tree, config, &mut paths);
                }
            });
        } else {
            paths.extend(unknown_texts());
        }
    }
    paths
}

/// Returns the names that a file selects from a section of other configurations, such as `a` in `.locals.a`.
/// Returns `None` if it may use any name.
pub(super) fn names_read_from(
    section: &str,
    reader: &Path,
    files: Files<'_>,
) -> Option<Vec<String>> {
    let file = files.get::<ParsedFile>(reader);
    let selections = Selections::with_name(file.valid_document()?, section);
    if !selections.is_complete {
        return None;
    }

    // Without a name, the object is used as a whole or with a computed key.
    let names = selections.found.iter().flat_map(|selection| selection.steps_after(section));
    names.map(|name| Some(name?.text.to_string())).collect()
}

/// Returns the paths of the includes whose values a configuration may see.
fn exposed_paths(document: Document<'_>, config: Config<'_>) -> Texts {
    let mut paths = Vec::new();
    for block in document.top_level().blocks("include", 0) {
        if !may_be_on(block, "expose") {
            continue;
        }

        match block.attribute("path") {
            Some(path) => paths.extend(config.texts_of(path)),
            None => paths.extend(unknown_texts()),
        }
    }
    paths
}

impl Derived for Reads {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut paths = files.get::<Unit>(directory).configs.clone();
        let stack = files.file(directory, STACK_FILE);
        paths.extend(stack.clone());

        let configs = paths.into_iter().map(|file| UnitConfig { file, unit: directory.to_owned() });
        let mut reads = Self::collect(configs.collect(), files);

        if let Some(stack) = stack {
            let generated = generated_configs(&stack, files);
            reads.generated_configs = generated.iter().map(|config| config.file.clone()).collect();

            let known = Self::collect(generated, files).known;
            reads.read_by_generated_units = known.into_iter().map(|read| read.file).collect();
        }
        reads
    }
}

/// Returns the configurations of the units that a stack generates, as far as they are in the repository.
fn generated_configs(stack: &Path, files: Files<'_>) -> Vec<UnitConfig> {
    let parsed = files.get::<ParsedFile>(stack);

    // By convention, every unit includes the nearest `root.hcl`, even a unit with a remote source.
    let root =
        files.ancestors(parent(stack)).find_map(|directory| files.file(directory, "root.hcl"));

    let Some(document) = parsed.document() else { return Vec::new() };
    let mut unit_configs = Vec::new();
    for component in Component::all(stack, document) {
        let unit = component.destination(files);
        let configs = component.configuration(files).into_iter().chain(root.clone());
        unit_configs.extend(configs.map(|file| UnitConfig { file, unit: unit.clone() }));
    }
    unit_configs
}

impl Reads {
    /// Returns the files that the `pending` configurations read, directly or through other files.
    fn collect(mut pending: Vec<UnitConfig>, files: Files<'_>) -> Self {
        let mut reads = Self::default();
        let mut visited = HashSet::default();
        let evaluator = Evaluator::new(files);

        while let Some(UnitConfig { file, unit }) = pending.pop() {
            let parsed = files.get::<ParsedFile>(&file);
            let Some(document) = parsed.document() else { continue };
            let config = evaluator.config(&file, &unit);

            for path in paths_in_read_calls(document, config) {
                if let Some(found) = reads.record(&path, config)
                    && visited.insert(found.clone())
                {
                    // A file that is read is evaluated in its own directory.
                    pending.push(UnitConfig { unit: parent(&found).to_owned(), file: found });
                }
            }

            for path in exposed_paths(document, config) {
                reads.record(&path, config);
            }
        }
        reads
    }

    /// Records that the file of `config` reads `path`. Returns the configuration there, if it is found.
    fn record(&mut self, path: &str, config: Config<'_>) -> Option<PathBuf> {
        let reader = config.file.to_owned();
        let found = config_at(config.unit, path, config.files);
        if let Some(file) = &found {
            self.known.push(Read { file: file.clone(), reader });
        } else {
            // The known end of the name follows the last `/`, or the last unknown part.
            let end_of_name = path.rsplit(['/', UNKNOWN_GAP]).next().unwrap_or_default().to_owned();
            self.unresolved.push(UnresolvedRead { end_of_name, reader });
        }
        found
    }
}

/// Returns the file at `path`, or the configuration of the unit if `path` is a directory.
pub(super) fn config_at(from: &Path, path: &str, files: Files<'_>) -> Option<PathBuf> {
    if path.contains(UNKNOWN) {
        return None;
    }
    files.file(from, path).or_else(|| config_in(&files.directory(from, path)?, files))
}

/// For each configuration of a repository, the units that include it and the files that read it.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Readers {
    /// The directories of the units that include a file.
    includers: HashMap<PathBuf, Vec<PathBuf>>,
    /// The readers of a file.
    known: HashMap<PathBuf, BTreeSet<PathBuf>>,
    /// The readers of files that were not found, by the ends of their names.
    unresolved: HashMap<String, BTreeSet<PathBuf>>,
    /// See [`Reads::read_by_generated_units`].
    read_by_generated_units: HashSet<PathBuf>,
}

impl Derived for Readers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let units = files.get::<Units>(root);
        let tree = files.tree(root);
        let mut index = Self::default();

        for unit in &units.all {
            for file in &unit.configs[1..] {
                index.includers.entry(file.clone()).or_default().push(unit.directory.clone());
            }
        }

        let stack_files = tree.files().filter(|entry| entry.path.ends_with(STACK_FILE));
        let stacks = stack_files.map(|entry| parent(&entry.path));
        for directory in units.all.iter().map(|unit| &*unit.directory).chain(stacks) {
            let reads = files.get::<Reads>(directory);
            for Read { file, reader } in &reads.known {
                index.known.entry(file.clone()).or_default().insert(reader.clone());
            }
            for UnresolvedRead { end_of_name, reader } in &reads.unresolved {
                index.unresolved.entry(end_of_name.clone()).or_default().insert(reader.clone());
            }
            index.read_by_generated_units.extend(reads.read_by_generated_units.iter().cloned());
        }
        index
    }
}

impl Readers {
    /// Returns the index for the repository of the file at `path`.
    pub(crate) fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }

    pub(super) fn is_included(&self, path: &Path) -> bool {
        self.includers.contains_key(path)
    }

    /// Returns whether a unit or a stack includes or reads the file at `path`.
    pub(crate) fn is_used(&self, path: &Path) -> bool {
        self.is_included(path)
            || self.known.contains_key(path)
            || self.is_read_by_generated_units(path)
    }

    pub(super) fn is_read_by_generated_units(&self, path: &Path) -> bool {
        self.read_by_generated_units.contains(path)
    }

    /// Returns the units that include the file at `path`, or else the unit whose own configuration it is.
    pub(super) fn units_using(&self, path: &Path, files: Files<'_>) -> Vec<Arc<Unit>> {
        match self.includers.get(path) {
            Some(directories) => directories.iter().map(|directory| files.get(directory)).collect(),
            None => Vec::from_iter(own_unit(path, files)),
        }
    }

    /// Returns the files that may see the values of the file at `path`, also through others.
    pub(super) fn readers_of<'a>(&'a self, path: &'a Path) -> BTreeSet<&'a Path> {
        let mut found = BTreeSet::new();
        let mut pending = vec![path];

        while let Some(path) = pending.pop() {
            let bytes = path.as_os_str().as_encoded_bytes();
            let possible = self
                .unresolved
                .iter()
                .filter(|(end_of_name, _)| bytes.ends_with(end_of_name.as_bytes()))
                .map(|(_, readers)| readers);

            for reader in possible.chain(self.known.get(path)).flatten() {
                if found.insert(reader.as_path()) {
                    pending.push(reader);
                }
            }
        }
        found
    }
}

/// Returns the unit whose own configuration is at `path`.
pub(super) fn own_unit(path: &Path, files: Files<'_>) -> Option<Arc<Unit>> {
    path.ends_with("terragrunt.hcl").then(|| files.get(parent(path)))
}

/// Checks whether a file refers to `values`, which a stack gives to a unit.
fn uses_values(file: &ParsedFile) -> bool {
    let Some(document) = file.document() else { return false };

    let selections = Selections::with_name(document, "values").found;
    selections.iter().any(|it| it.root_named("values").is_some() && !it.steps.is_empty())
}

/// Checks whether the file at `path` is copied or linked to the directory in which it is run.
pub(super) fn is_template(path: &Path, files: Files<'_>) -> bool {
    let directory = parent(path);
    let has_sibling = |name| files.file(directory, name).is_some();

    let needs_values_from_stack =
        uses_values(&files.get(path)) && !has_sibling("terragrunt.values.hcl");
    needs_values_from_stack
        || has_sibling("terragrunt.autoinclude.hcl")
        || has_sibling("boilerplate.yml")
        || Stacks::may_copy(directory, files)
        || files.is_target_of_links(path)
}

/// Checks whether a configuration is run in its own directory: it is neither included nor a template.
/// Searches the repository.
pub(super) fn runs_in_place(path: &Path, files: Files<'_>) -> bool {
    !Readers::around(path, files).is_included(path) && !is_template(path, files)
}
