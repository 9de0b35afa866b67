//! Finds the dependencies of a unit, and checks references such as `dependency.vpc.outputs.id`.

use super::DEPENDENCY;
use super::inputs::UnitModule;
use super::leniency::requires_1_0;
use super::paths::listed_paths;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{unknown_attribute, unknown_symbol};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::table_checker::{
    Checker, Item, NamedStep, failure, fits_step, named_step, unknown_name,
};
use crate::terragrunt::Unit;
use crate::terragrunt::evaluation::{CertainText, tree_of};
use crate::terragrunt::readers::{config_at, own_unit, runs_in_place};
use crate::terragrunt::settings::{may_merge_deeply, may_skip_merge};
use crate::types::{Marks, Problem, Reference, Type};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The units that the unit in a directory certainly depends on.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Dependencies {
    pub(crate) all: Vec<Dependency>,
}

/// A unit that a `dependency` or `dependencies` block names.
#[derive(PartialEq, Eq)]
pub(crate) struct Dependency {
    pub(crate) directory: PathBuf,
    /// The label of the block. A `dependencies` block has none.
    label: Option<String>,
    /// The header of the block, if it is in the unit's own configuration.
    pub(super) header: Option<Span>,
}

impl Derived for Dependencies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<Unit>(directory);
        let Some((own_config, included)) = unit.configs.split_first() else {
            return Self::default();
        };

        // Of the blocks with the same label, the first in this order applies: the unit overrides what it
        // includes, and a later file or block an earlier one.
        let mut labels = HashSet::default();
        let mut all = Vec::new();
        for file in [own_config].into_iter().chain(included.iter().rev()) {
            if file != own_config && may_skip_merge(own_config, files) {
                continue;
            }

            let parsed = files.get::<ParsedFile>(file);
            let Some(items) = parsed.document().map(Document::top_level) else {
                continue;
            };
            let blocks: Vec<_> =
                items.blocks("dependencies", 0).chain(items.blocks("dependency", 1)).collect();

            for block in blocks.into_iter().rev() {
                let label = block.label().map(|label| label.text.into_owned());
                let is_enabled =
                    block.attribute("enabled").is_none_or(|enabled| enabled.word() == "true");
                // A disabled block still overrides the others with its label.
                let is_overridden = !labels.insert(label.clone());
                if is_overridden || !is_enabled {
                    continue;
                }

                let header = (file == own_config).then(|| block.header());
                let dependency = |directory| Dependency { directory, label: label.clone(), header };
                all.extend(
                    resolve_units(block, file, directory, files).into_iter().map(dependency),
                );
            }
        }
        Self { all }
    }
}

/// Returns the directories of the units that a block in `file` certainly names, when it is evaluated for the
/// unit in the directory `unit`.
fn resolve_units(block: Node<'_>, file: &Path, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut directories = Vec::new();
    for name in ["paths", "config_path"] {
        let Some(tree) = block.attribute(name).and_then(tree_of) else { continue };
        for path in listed_paths(tree.expression()) {
            if let Some(path) = CertainText::of(&tree, path, file, unit, files)
                && let Some(config) = config_at(unit, &path.text, files)
                && config.ends_with("terragrunt.hcl")
            {
                directories.push(parent(&config).to_owned());
            }
        }
    }
    directories
}

/// Returns the outputs of a dependency of the configuration at `path` as an object, if all are known.
pub(crate) fn dependency_outputs(path: &Path, label: &str, files: Files<'_>) -> Option<Type> {
    let dependencies = files.get::<Dependencies>(&own_unit(path, files)?.directory);
    let dependency =
        dependencies.all.iter().find(|dependency| dependency.label.as_deref() == Some(label))?;
    files.get::<UnitModule>(&dependency.directory).outputs.clone()
}

/// The number of steps in `dependency.vpc.outputs.id`.
const OUTPUT_STEPS: usize = 3;

/// Checks a reference such as `dependency.vpc.outputs.id`. Returns the type of the output if that is known,
/// and the number of steps up to it.
pub(super) fn check_reference<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) -> Option<(Type, usize)> {
    checker.resolve(&DEPENDENCY, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let part = named_step(reference, 1)?;
    let block = checker.defining(checker.definition(&DEPENDENCY, label.name, attribute.file)?);

    let mistake = match (part.name, named_step(reference, 2)) {
        ("outputs", Some(output)) => {
            match check_output(checker, attribute, block, reference, output)? {
                Ok(output_type) => return Some((output_type, OUTPUT_STEPS)),
                Err(unknown) => Some(unknown),
            }
        }
        ("outputs", None) => None,
        ("inputs", _) => {
            let help = "Terragrunt 1.0 cannot read the inputs of a dependency; use an output";
            let severity = Severity::error_if(requires_1_0(attribute.path(), checker.files));
            Some(unknown_symbol::unavailable(part.span, "inputs", help).at_most(severity))
        }
        // An `expansion` repeats the block, so this step can be the key of an instance.
        _ if !block.select("expansion").is_empty() => None,
        _ => Some(unknown_attribute::of_object(part.span, part.name, &["outputs"])),
    };
    problems.extend(mistake.map(failure));
    None
}

/// The `mock_outputs` of a `dependency` block, and the settings that decide when they apply.
struct Mocks {
    outputs: Option<Type>,
    /// Whether they may still apply once the dependency has a state. By default, they do not.
    may_apply_with_state: bool,
    /// Whether `skip_outputs` is true, so that the real outputs are never read.
    skips_real_outputs: bool,
}

impl Mocks {
    fn of<'a>(checker: &mut Checker<'a>, block: Item<'a>) -> Self {
        let outputs = block.attribute("mock_outputs").map(|mocks| checker.type_of(mocks));
        let may_apply_with_state = block
            .children()
            .any(|item| item.name() == "skip_outputs" || item.name().ends_with("with_state"));
        let skips_real_outputs = block
            .attribute("skip_outputs")
            .is_some_and(|skip| checker.type_of(skip).as_bool() == Some(true));
        Self { outputs, may_apply_with_state, skips_real_outputs }
    }

    fn may_have(&self, name: &str) -> bool {
        let Some(outputs) = &self.outputs else { return false };
        outputs.fields().is_none() || outputs.field(name).is_some()
    }
}

/// Checks the name of an output of the dependency that `block` defines, and returns its type. Returns
/// `None` if the outputs are not known.
fn check_output<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    block: Item<'a>,
    reference: &Reference<'_>,
    output: NamedStep<'_>,
) -> Option<Result<Type, Diagnostic>> {
    let path = attribute.path();
    let mocks = Mocks::of(checker, block);
    let may_be_mocked = mocks.may_have(output.name);

    // The mocks may provide the output even if the module does not.
    if may_be_mocked && mocks.may_apply_with_state {
        return None;
    }

    // Another file may change the block: through a deep merge, or because it includes this file.
    if may_merge_deeply(path, checker.files) || own_unit(path, checker.files).is_none() {
        return None;
    }

    let has_only_mocks = mocks.skips_real_outputs;
    let outputs = match mocks.outputs {
        Some(mocked) if has_only_mocks => mocked,
        _ => dependency_outputs(path, block.label()?, checker.files)?,
    };

    // `runs_in_place` searches the repository, so it is skipped if there is no type to return.
    let output_type = outputs.field(output.name);
    if output_type.is_some_and(Type::is_unknown) || !runs_in_place(path, checker.files) {
        return None;
    }

    // The state can come from a different version of the module, so mistakes with the type are warnings.
    if let Some(output_type) = output_type {
        return Some(Ok(output_type.outline().marked(Marks::DEFERRED)));
    }

    let fields = outputs.fields().unwrap_or_default().iter();
    let fitting = fields.filter(|field| fits_step(&field.of, reference, OUTPUT_STEPS));
    let suggestion = checker.searches.similar_name(output.name, fitting.map(|field| &*field.name));

    // The state can still have an output that the module no longer has. So an unknown name is only an error
    // if the state is never read, or if the name looks like a typo and no mock provides it.
    let severity = Severity::error_if(has_only_mocks || (suggestion.is_some() && !may_be_mocked));
    let noun = if has_only_mocks { "mock output" } else { "output" };
    Some(Err(unknown_name(attribute, output.span, noun, output.name, suggestion).at_most(severity)))
}
