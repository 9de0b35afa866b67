//! Turns the blocks of a stack into instances, as `terragrunt stack generate` would.

use super::written_values::written_values;
use super::{GENERATED_DIRECTORY, StackComponent, is_generated};
use crate::db::{Derived, EntryKind, Files, ParsedFile, parent};
use crate::diagnostic::omission::{OmissionReason, UncheckedCall};
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::model::copies::find_mapped_directory;
use crate::languages::terraform::model::module_paths;
use crate::languages::terraform::typing::unit_inputs::through_json;
use crate::languages::terragrunt::model::evaluation::{
    AttributeEvaluator, CertainText, PossibleTexts, UnitEvaluator, values_in_file,
};
use crate::languages::terragrunt::model::settings::may_be_true;
use crate::languages::terragrunt::model::unit::{UnitPlace, is_local_source, is_remote_source};
use crate::languages::terragrunt::{STACK_FILE, VALUES_FILE};
use crate::semantic::types::Type;
use crate::source::absolute;
use crate::span::Span;
use foldhash::HashSet;
use indexmap::IndexMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of blocks that one stack expands to, with its nested stacks.
pub(crate) const MAX_INSTANCES: usize = 10_000;

/// Maximum number of stacks that are nested in each other.
const MAX_DEPTH: usize = 32;

/// Everything that the stack in a directory generates.
#[derive(Default, PartialEq)]
pub(crate) struct StackExpansion {
    /// The units and the nested stacks, by their generated directories.
    pub(crate) instances: IndexMap<PathBuf, Arc<StackInstance>>,
    pub(crate) unexpanded: Vec<UnexpandedBlock>,
    /// The reason why the expansion was given up, with the header of the stack's own block that leads to it.
    pub(crate) fault: Option<(ExpansionFault, Span)>,
    /// The directories that get copies of which nothing is known.
    unknown_directories: HashSet<PathBuf>,
    /// The generated directories, and all directories above them.
    directories: HashSet<PathBuf>,
}

/// A block that does not become an instance.
#[derive(PartialEq)]
pub(crate) struct UnexpandedBlock {
    /// See [`StackInstance::labels`].
    pub(crate) labels: String,
    pub(crate) reason: OmissionReason,
    /// The file with the block.
    pub(crate) stack_file: PathBuf,
    /// The possible values of its `source`.
    pub(crate) sources: PossibleTexts,
    /// The configuration in its source, if that is known.
    pub(crate) config: Option<PathBuf>,
    /// The generated directory. The name `unit` stands for an unknown `path`, which keeps the usual depth.
    pub(crate) directory: PathBuf,
}

/// Reason why a stack has no end.
#[derive(PartialEq)]
pub(crate) enum ExpansionFault {
    /// Each of these stack files copies the next one, and the last one copies the first.
    Cycle(Vec<PathBuf>),
    /// There are more than [`MAX_INSTANCES`].
    TooManyInstances,
}

impl Derived for StackExpansion {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut expansion = Self::default();
        let Err(fault) = expansion.add_stack(&directory.join(STACK_FILE), None, files) else {
            return expansion;
        };

        // The sources still have to be known as copied, or they would be checked in their own directories.
        let mut configs = HashSet::default();
        let instances =
            expansion.instances.values().filter(|instance| configs.insert(&instance.config));
        let unexpanded = instances.map(|instance| UnexpandedBlock {
            labels: instance.labels.clone(),
            reason: UncheckedCall::EndlessStack.into(),
            stack_file: instance.stack_file.clone(),
            sources: Vec::new(),
            config: Some(instance.config.clone()),
            directory: instance.directory.clone(),
        });
        Self {
            unexpanded: unexpanded.collect(),
            fault: Some(fault),
            unknown_directories: HashSet::from_iter([directory.to_owned()]),
            ..Self::default()
        }
    }
}

impl StackExpansion {
    /// Returns the instances of `unit` blocks.
    pub(crate) fn units(&self) -> impl Iterator<Item = &Arc<StackInstance>> {
        self.instances.values().filter(|instance| !instance.config.ends_with(STACK_FILE))
    }

    /// Checks whether the stack may create something at an absolute `path`.
    pub(super) fn may_create(&self, path: &Path, files: Files<'_>) -> bool {
        let is_copied_by = |instance: &StackInstance| {
            let Some(original) = instance.original_of(path) else { return false };
            path.ends_with(VALUES_FILE)
                || files.locate(instance.source(), &original).is_some()
                || (!is_generated(&original) && files.is_ignored_or_excluded(&original))
        };

        self.directories.contains(path)
            || path.ancestors().any(|directory| {
                self.unknown_directories.contains(directory)
                    || self.instances.get(directory).is_some_and(|instance| is_copied_by(instance))
            })
    }

    /// Adds the blocks in a stack `file`, which runs as the instance `stack`, or else in its own directory.
    fn add_stack(
        &mut self,
        file: &Path,
        stack: Option<&Arc<StackInstance>>,
        files: Files<'_>,
    ) -> Result<(), (ExpansionFault, Span)> {
        let place =
            stack.map_or(UnitPlace::at(parent(file)), |stack| UnitPlace::of_instance(stack));
        let parsed = files.get::<ParsedFile>(file);
        let doubt = doubt_about_stack(&parsed);
        if doubt.is_some() {
            self.unknown_directories.insert(place.directory.to_owned());
        }
        let Some(document) = parsed.document() else { return Ok(()) };

        let evaluator = UnitEvaluator::for_size(parsed.text.len(), files);
        let mut attributes = AttributeEvaluator::new(evaluator.config(file, place));
        for component in StackComponent::all(file, document) {
            let header = component.block.header();
            if self.instances.len() + self.unexpanded.len() == MAX_INSTANCES {
                return Err((ExpansionFault::TooManyInstances, header));
            }

            let reader = BlockReader {
                component,
                stack,
                attributes: &mut attributes,
                is_file_valid: parsed.valid_document().is_some(),
            };
            let Some(instance) = self.add_block(reader, files) else { continue };
            if component.block.is("stack") {
                if let Some(cycle) = find_cycle(&instance) {
                    return Err((ExpansionFault::Cycle(cycle), header));
                }
                self.add_stack(&instance.config, Some(&instance), files)
                    .map_err(|(fault, _)| (fault, header))?;
            }
        }
        Ok(())
    }

    /// Adds a block as an instance, or else with the reason why it is not expanded.
    fn add_block(
        &mut self,
        mut reader: BlockReader<'_, '_>,
        files: Files<'_>,
    ) -> Option<Arc<StackInstance>> {
        let BlockReader { component, stack, .. } = reader;
        let block = component.block;
        let label = block.label()?.text;
        let labels = stack.map_or(label.to_string(), |stack| format!("{}.{label}", stack.labels));

        let (directory, has_known_path) = reader.destination();
        self.directories.extend(directory.ancestors().map(Path::to_owned));

        let source = reader.source(files);
        let config = source.as_ref().ok().map(|(config, _)| config.clone());
        let source = if !has_known_path {
            Err(UncheckedCall::ComputedPath.into())
        } else if self.instances.contains_key(&directory)
            || has_committed_copy(&directory, component, files)
        {
            Err(UncheckedCall::OccupiedPath.into())
        } else if let Some(reason) = reader.obstacle(config.as_deref(), files) {
            Err(reason.into())
        } else {
            source
        };

        let stack_file = component.stack.to_owned();
        let (config, is_mapped) = match source {
            Ok(source) => source,
            Err(reason) => {
                let unknown_directory =
                    if has_known_path { &directory } else { parent(&directory) };
                self.unknown_directories.insert(unknown_directory.to_owned());

                let sources = reader.attributes.config.required_texts(block, "source");
                self.unexpanded.push(UnexpandedBlock {
                    labels,
                    reason,
                    stack_file,
                    sources,
                    config,
                    directory,
                });
                return None;
            }
        };

        let values = match reader.values(&config, &directory, files) {
            Some(values) if values.is_keyed() => through_json(&values),
            Some(_) => Type::UNKNOWN,
            None => Type::object([]),
        };
        let instance = Arc::new(StackInstance {
            directory: directory.clone(),
            config,
            is_mapped: is_mapped || stack.is_some_and(|stack| stack.is_mapped),
            values,
            written_values: written_values(component, stack.map(Arc::as_ref)),
            stack_file,
            header: block.header(),
            extent: block.extent(),
            labels,
            parent: stack.cloned(),
        });
        self.instances.insert(directory, Arc::clone(&instance));
        Some(instance)
    }
}

/// Returns the reason why a stack file may have further blocks.
pub(crate) fn doubt_about_stack(file: &ParsedFile) -> Option<UncheckedCall> {
    let Some(document) = file.valid_document() else { return Some(UncheckedCall::BrokenStack) };
    document.top_level().find("include").map(|_| UncheckedCall::StackSetting { name: "include" })
}

/// Checks whether the repository has code where a block is generated. A configuration there is checked in its place,
/// and Terraform files there would join those of the copy.
fn has_committed_copy(directory: &Path, component: StackComponent<'_>, files: Files<'_>) -> bool {
    if is_generated(directory) {
        return false;
    }

    let mut paths = files
        .file(directory, component.file_name())
        .into_iter()
        .chain(module_paths(directory, files));
    paths.any(|path| !files.is_ignored(&path, EntryKind::File))
}

/// Returns the stack files that copy each other, if the instance of a stack is nested in itself without an end.
fn find_cycle(instance: &StackInstance) -> Option<Vec<PathBuf>> {
    // With other values, the same stack can select other sources, and so come to an end.
    let is_repeated =
        |outer: &StackInstance| outer.config == instance.config && outer.values == instance.values;
    if !instance.chain().skip(1).any(is_repeated) && instance.chain().count() < MAX_DEPTH {
        return None;
    }

    let length = instance.stack_files().position(|file| *file == instance.config)? + 1;
    let mut cycle: Vec<PathBuf> = instance.stack_files().take(length).cloned().collect();
    cycle.reverse();
    Some(cycle)
}

/// Evaluates the attributes of one block.
struct BlockReader<'r, 'a> {
    component: StackComponent<'r>,
    /// The instance that has the block.
    stack: Option<&'r Arc<StackInstance>>,
    attributes: &'r mut AttributeEvaluator<'a>,
    is_file_valid: bool,
}

impl BlockReader<'_, '_> {
    fn evaluate(&mut self, name: &str) -> Option<Type> {
        Some(self.attributes.evaluate(self.component.block.attribute(name)?))
    }

    /// Returns the values that the copy of `config` finds at its `destination`. The `values` of the block replace a file
    /// in the source, and that replaces a file that is committed at the destination.
    fn values(&mut self, config: &Path, destination: &Path, files: Files<'_>) -> Option<Type> {
        let place = self.attributes.config.place;
        let at_destination = || {
            let file = place.file(destination.join(VALUES_FILE), files)?;
            let is_committed = !is_generated(&file) && !files.is_ignored(&file, EntryKind::File);
            if is_committed { values_in_file(parent(&file), files) } else { None }
        };

        self.evaluate("values")
            .or_else(|| values_in_file(parent(config), files))
            .or_else(at_destination)
    }

    /// Returns the value of a `bool` attribute, or `None` if it is not known.
    fn flag(&mut self, name: &str, default: bool) -> Option<bool> {
        self.evaluate(name).map_or(Some(default), |value| value.as_bool())
    }

    /// Returns the generated directory, and whether it is certain. See [`UnexpandedBlock::directory`].
    fn destination(&mut self) -> (PathBuf, bool) {
        let stack_directory = self.attributes.config.place.directory;
        let start = match self.flag("no_dot_terragrunt_stack", false) {
            Some(true) => stack_directory.to_owned(),
            Some(false) => stack_directory.join(GENERATED_DIRECTORY),
            None => return (stack_directory.join("unit"), false),
        };

        let path = self.evaluate("path").as_ref().and_then(CertainText::of);
        match path.map(|path| absolute(&start, path.text.as_ref())) {
            Some(directory) if parent(&directory).starts_with(stack_directory) => (directory, true),
            _ => (start.join("unit"), false),
        }
    }

    /// Returns the configuration that the block copies, and whether the source map has given it.
    fn source(&mut self, files: Files<'_>) -> Result<(PathBuf, bool), OmissionReason> {
        let place = self.attributes.config.place;
        let source = self.evaluate("source").unwrap_or(Type::UNKNOWN);

        // The version may be unknown, as in `?ref=${get_env("VERSION")}`. The source map ignores it anyway.
        let remote_source = source.text().filter(|source| is_remote_source(source));
        let directory = if let Some(source) = remote_source {
            find_mapped_directory(source, place.directory, files)
                .ok_or(UncheckedCall::RemoteUnit)??
        } else {
            let source = CertainText::of(&source).filter(|source| is_local_source(&source.text));
            let source = source.ok_or(UncheckedCall::ComputedSource)?;
            place.directory_at(source.text, files).ok_or(UncheckedCall::UnknownSourceOfStack)?
        };

        let name = self.component.file_name();
        files.file(&directory, name).ok_or(UncheckedCall::UnknownSourceOfStack)?;
        Ok((directory.join(name), remote_source.is_some()))
    }

    /// Returns what keeps the block from being a plain copy of `config`.
    fn obstacle(&mut self, config: Option<&Path>, files: Files<'_>) -> Option<UncheckedCall> {
        const CAS: &str = "update_source_with_cas";
        if !self.is_file_valid {
            return Some(UncheckedCall::BrokenStack);
        }

        let items = self.component.block.items();
        let has_autoinclude_file =
            |config| files.file(parent(config), "terragrunt.autoinclude.hcl").is_some();
        let updates_module_source = |config| {
            let file = files.get::<ParsedFile>(config);
            file.document().is_some_and(|unit| {
                unit.top_level().blocks("terraform", 0).any(|block| may_be_true(block, CAS))
            })
        };

        let name = if items.find("autoinclude").is_some()
            || config.is_some_and(has_autoinclude_file)
        {
            "autoinclude"
        } else if items.find("expansion").is_some() {
            "expansion"
        } else if self.flag(CAS, false) != Some(false) || config.is_some_and(updates_module_source)
        {
            CAS
        } else if self.flag("enabled", true) != Some(true) {
            "enabled"
        } else {
            return None;
        };
        Some(UncheckedCall::StackSetting { name })
    }
}
