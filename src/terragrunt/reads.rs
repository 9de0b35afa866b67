//! The configurations whose values a unit or a stack can see.
//!
//! ```hcl
//! locals {
//!   env = read_terragrunt_config("env.hcl")
//! }
//!
//! include "root" {
//!   path   = find_in_parent_folders("root.hcl")
//!   expose = true
//! }
//! ```
//!
//! [`super::readers`] has the reverse index for a whole repository.

use super::components::StackComponent;
use super::evaluation::{UNKNOWN, UnitConfig, UnitEvaluator, tree_of, unknown_texts};
use super::settings::may_be_on;
use super::stacks::nearest_root_config;
use super::unit::config_in;
use super::{STACK_FILE, TerragruntUnit};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::Selections;
use crate::types::UNKNOWN_GAP;
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// The function that reads another configuration.
pub(super) const READ_CONFIG: &str = "read_terragrunt_config";

/// The files whose values the unit or stack in a directory can see.
#[derive(Default, PartialEq, Eq)]
pub(super) struct UnitReads {
    pub(super) resolved: Vec<ResolvedRead>,
    pub(super) unresolved: Vec<UnresolvedRead>,
    /// The configurations of the units that the stack generates.
    pub(super) generated_configs: Vec<PathBuf>,
    /// The files that the generated units of the stack read. Not all of their readers are known.
    pub(super) read_by_generated_units: Vec<PathBuf>,
}

/// A file, and a configuration that reads it.
#[derive(PartialEq, Eq)]
pub(super) struct ResolvedRead {
    pub(super) file: PathBuf,
    pub(super) reader: PathBuf,
}

/// A read of a file that was not found.
#[derive(PartialEq, Eq)]
pub(super) struct UnresolvedRead {
    /// The known end of the file name. Any file whose path ends with it may be read.
    pub(super) end_of_name: String,
    pub(super) reader: PathBuf,
}

/// A configuration whose reads are not recorded yet.
struct PendingConfig {
    file: PathBuf,
    /// The directory in which it is evaluated.
    unit: PathBuf,
}

impl Derived for UnitReads {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let stack = files.file(directory, STACK_FILE);

        let own_configs = unit
            .configs
            .iter()
            .chain(&stack)
            .map(|file| PendingConfig { file: file.clone(), unit: directory.to_owned() });
        let mut reads = Self::collect(own_configs.collect(), files);

        if let Some(stack) = stack {
            let generated = generated_configs(&stack, files);
            reads.generated_configs = generated.iter().map(|config| config.file.clone()).collect();

            let resolved = Self::collect(generated, files).resolved;
            reads.read_by_generated_units = resolved.into_iter().map(|read| read.file).collect();
        }
        reads
    }
}

impl UnitReads {
    /// Returns the files that the `pending` configurations read, directly or through other files.
    fn collect(mut pending: Vec<PendingConfig>, files: Files<'_>) -> Self {
        let mut reads = Self::default();
        let mut visited = HashSet::default();
        let evaluator = UnitEvaluator::new(files);

        while let Some(PendingConfig { file, unit }) = pending.pop() {
            let parsed = files.get::<ParsedFile>(&file);
            let Some(document) = parsed.document() else { continue };
            let config = evaluator.config(&file, &unit);

            for path in paths_in_read_calls(document, config) {
                if let Some(target) = reads.record(&path, config)
                    && visited.insert(target.clone())
                {
                    // A file that is read is evaluated in its own directory.
                    pending.push(PendingConfig { unit: parent(&target).to_owned(), file: target });
                }
            }

            for path in exposed_paths(document, config) {
                reads.record(&path, config);
            }
        }
        reads
    }

    /// Records that the file of `config` reads `path`. Returns the configuration there, if it is found.
    fn record(&mut self, path: &str, config: UnitConfig<'_>) -> Option<PathBuf> {
        let reader = config.file.to_owned();

        let Some(target) = config_at(config.unit, path, config.files) else {
            // The known end of the name follows the last `/`, or the last unknown part.
            let end_of_name = path.rsplit(['/', UNKNOWN_GAP]).next().unwrap_or_default().to_owned();
            self.unresolved.push(UnresolvedRead { end_of_name, reader });
            return None;
        };
        self.resolved.push(ResolvedRead { file: target.clone(), reader });
        Some(target)
    }
}

/// Returns the configurations of the units that a stack generates, as far as they are in the repository.
fn generated_configs(stack: &Path, files: Files<'_>) -> Vec<PendingConfig> {
    let parsed = files.get::<ParsedFile>(stack);
    let Some(document) = parsed.document() else { return Vec::new() };
    let root_config = nearest_root_config(parent(stack), files);

    let mut configs = Vec::new();
    for component in StackComponent::all(stack, document) {
        let unit = component.destination(files);
        for file in component.configuration(files).into_iter().chain(root_config.clone()) {
            configs.push(PendingConfig { file, unit: unit.clone() });
        }
    }
    configs
}

/// Returns the paths that a configuration gives to [`READ_CONFIG`].
fn paths_in_read_calls(document: Document<'_>, config: UnitConfig<'_>) -> Vec<String> {
    // This search only saves the parsing of other values.
    let may_call = |item: &Node<'_>| item.has_name_in_code(READ_CONFIG);

    let mut paths = Vec::new();
    let mut pending: Vec<_> = document.top_level().iter().filter(may_call).collect();
    while let Some(item) = pending.pop() {
        if item.is_block() {
            pending.extend(item.items().iter().filter(may_call));
        } else if let Some(tree) = tree_of(item) {
            visit_parts(tree.expression(), &mut |part, _| {
                if let Some(path) = read_config_path(part) {
                    add_possible_paths(path, &tree, config, &mut paths);
                }
            });
        } else {
            paths.extend(unknown_texts());
        }
    }
    paths
}

/// Returns the argument `path` if an expression is `read_terragrunt_config(path, …)`.
pub(super) fn read_config_path(expression: &Expression) -> Option<&Expression> {
    first_argument_of(READ_CONFIG, expression)
}

fn first_argument_of<'e>(function: &str, expression: &'e Expression) -> Option<&'e Expression> {
    let call = expression.as_func_call()?;
    if call.name.name.as_str() != function {
        return None;
    }
    call.args.get(0)
}

/// Adds the possible values of the expression `path` to `paths`.
fn add_possible_paths(
    path: &Expression,
    tree: &ValueTree<'_>,
    config: UnitConfig<'_>,
    paths: &mut Vec<String>,
) {
    let texts = config.texts(tree, path);

    // If the path depends on the environment, the defaults of `get_env` still select a likely file.
    if texts.iter().any(|text| text.contains(UNKNOWN)) {
        paths.extend(config.default_path(tree, path));
    }

    // A search that fails here can succeed where the unit is copied to.
    if texts == [UNKNOWN]
        && let Some(argument) = first_argument_of("find_in_parent_folders", unwrapped(path))
        && let Some(name) = unwrapped(argument).as_str()
    {
        paths.push(format!("{UNKNOWN}{name}"));
    } else {
        paths.extend(texts);
    }
}

/// Returns the paths of the includes whose values a configuration may see.
fn exposed_paths(document: Document<'_>, config: UnitConfig<'_>) -> Vec<String> {
    document
        .top_level()
        .blocks("include", 0)
        .filter(|block| may_be_on(*block, "expose"))
        .flat_map(|block| config.required_texts(block, "path"))
        .collect()
}

/// Returns the file at `path`, or the configuration of the unit if `path` is a directory.
pub(super) fn config_at(from: &Path, path: &str, files: Files<'_>) -> Option<PathBuf> {
    if path.contains(UNKNOWN) {
        return None;
    }
    files.file(from, path).or_else(|| config_in(&files.directory(from, path)?, files))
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

    let mut names = Vec::new();
    for step in selections.chains.iter().flat_map(|selection| selection.steps_after(section)) {
        // Without a name, the section is used as a whole or with a computed key.
        names.push(step?.text.to_string());
    }
    Some(names)
}
