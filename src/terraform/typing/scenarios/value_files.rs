//! The `*.tfvars` files of a root module.

use super::scenario::{Layer, Scenario, Unset};
use crate::db::{EntryKind, Files, Listing, ParsedFile};
use crate::languages::FileType;
use crate::omission::Omissions;
use crate::syntax::document::{Document, Node};
use crate::terraform::model::{
    Purpose, Role, SymbolKind, hidden_value_files, is_loaded_automatically,
};
use crate::terraform::typing::inputs::{Given, load_order, without_placeholders};
use crate::terraform::typing::{Interface, Typing};
use crate::types::infer_constant;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Maximum number of directories between a module and a file of values for it.
const MAX_DEPTH: usize = 3;

/// The directories whose files can be invalid on purpose.
const TEST_DIRECTORIES: [&str; 3] = ["tests", "testdata", "fixtures"];

/// The first words in the names of files that are used together with others, which can override them.
const SHARED_FILES: [&str; 5] = ["common", "base", "default", "global", "shared"];

/// The files of values of a module, by the way in which they are used.
#[derive(Default)]
pub(super) struct ValueFiles {
    /// The files that Terraform loads by itself, such as `terraform.tfvars`, in the order of loading.
    pub(super) automatic: Vec<Layer>,
    /// The files that `-var-file` selects, such as `prod.tfvars`.
    selected: Vec<Layer>,
    /// The example files that users copy and fill in. Their values are unknown.
    samples: Vec<Layer>,
    /// Whether the `samples` have taken the place of `selected`.
    has_only_samples: bool,
    pub(super) omissions: Omissions,
}

impl ValueFiles {
    pub(super) fn of(typing: &Typing, files: Files<'_>) -> Self {
        let mut value_files = Self::default();
        value_files.add_files_of_module(typing);
        value_files.add_hidden_files(&typing.interface, files);
        value_files.add_files_below(&typing.interface, files);
        value_files.automatic.sort_by(|a, b| load_order(&a.path).cmp(&load_order(&b.path)));

        // Samples are only used if the repository has no real file for an environment.
        if value_files.selected.iter().all(|file| value_files.is_shared(file)) {
            value_files.has_only_samples = value_files.selected.is_empty();
            value_files.selected.append(&mut value_files.samples);
        }
        value_files
    }

    /// Adds the files in the directory of the module, whose values were checked with it.
    fn add_files_of_module(&mut self, typing: &Typing) {
        let module = &typing.interface.module;
        for (index, file) in module.files.iter().enumerate() {
            if file.role != Role::Values {
                continue;
            }

            let given = if file.is_broken() {
                unknown_values(&typing.interface)
            } else {
                typing.given.files.get(&index).cloned().unwrap_or_default()
            };
            let layer = Layer::of_checked(file.path.clone(), given);

            if is_loaded_automatically(&file.path) {
                self.automatic.push(layer);
            } else {
                self.add_selectable(layer, file.values.len(), module.purpose_of(file));
            }
        }
    }

    /// Adds files such as `.local.auto.tfvars`. Terraform loads them, although a search skips them.
    fn add_hidden_files(&mut self, interface: &Interface, files: Files<'_>) {
        for path in hidden_value_files(&interface.module.directory, files) {
            let given = match files.get::<ParsedFile>(&path).valid_document() {
                Some(document) => read_values(document, interface),
                None => {
                    self.omissions.add_unreadable(&path);
                    unknown_values(interface)
                }
            };
            self.automatic.push(Layer::new(path, given, files));
        }
    }

    /// Adds the files in subdirectories such as `environments`.
    fn add_files_below(&mut self, interface: &Interface, files: Files<'_>) {
        let mut paths = Vec::new();
        collect_files_below(&interface.module.directory, MAX_DEPTH, &mut paths, files);

        for path in paths {
            let file = files.get::<ParsedFile>(&path);
            let Some(document) = file.valid_document() else {
                self.omissions.add_unreadable(&path);
                continue;
            };
            let names: Vec<_> = document.top_level().iter().map(Node::name).collect();
            let names: Vec<&str> = names.iter().map(|name| &**name).collect();

            let purpose = Purpose::of(&path, &names, &interface.module);
            let layer = Layer::new(path, read_values(document, interface), files);
            self.add_selectable(layer, names.len(), purpose);
        }
    }

    /// Adds a file that sets `name_count` names, unless most of them are not variables of the module.
    fn add_selectable(&mut self, layer: Layer, name_count: usize, purpose: Purpose) {
        if 2 * layer.given.len() <= name_count {
            return;
        }
        match purpose {
            Purpose::Inputs => self.selected.push(layer),
            Purpose::Sample => self.samples.push(layer.with_unknown_values()),
            Purpose::BackendSettings => {}
        }
    }

    /// Checks whether the module has a file with real inputs.
    pub(super) fn has_inputs(&self) -> bool {
        !self.automatic.is_empty() || (!self.selected.is_empty() && !self.has_only_samples)
    }

    /// Checks whether a file is used together with others, as `common.tfvars` is. A name such as
    /// `shared-services.tfvars` is ambiguous: if the file sets the same variables as the file of an
    /// environment, it counts as an environment too.
    fn is_shared(&self, file: &Layer) -> bool {
        let variables =
            |layer: &Layer| layer.given.iter().map(|given| given.variable).collect::<Vec<_>>();
        let is_alike =
            |other: &Layer| shared_name(other).is_none() && variables(other) == variables(file);

        match shared_name(file) {
            Some(SharedName::Whole) => true,
            Some(SharedName::Start) => !self.selected.iter().any(is_alike),
            None => false,
        }
    }

    /// Returns a scenario for each environment, such as `prod.tfvars`. If no file can be selected, returns a
    /// single scenario with the automatic files.
    pub(super) fn scenarios(&self) -> impl Iterator<Item = Scenario> {
        let base = Scenario {
            layers: self.automatic.clone(),
            unset: Unset::RealDefault,
            ..Scenario::default()
        };
        let without_selection = self.selected.is_empty().then(|| base.clone());

        let (shared, unshared): (Vec<&Layer>, Vec<&Layer>) =
            self.selected.iter().partition(|file| self.is_shared(file));
        // If there are only shared files, each of them counts as an environment.
        let environments = if unshared.is_empty() { shared.clone() } else { unshared.clone() };
        let with_file = move |file: &Layer| {
            let mut scenario = Scenario { environment: Some(file.path.clone()), ..base.clone() };
            scenario.layers.extend(companion_layer(file, &shared, &unshared));
            scenario.layers.push(file.clone());
            scenario
        };
        without_selection.into_iter().chain(environments.into_iter().map(with_file))
    }
}

/// Returns one layer for all files that may be selected together with `file`, as `common.tfvars` is with
/// `live.tfvars`. These are the `shared` files, and the `unshared` ones that set none of its variables.
///
/// It is not known whether they are really selected, so the variables that only they set have unknown values.
fn companion_layer(file: &Layer, shared: &[&Layer], unshared: &[&Layer]) -> Option<Layer> {
    let mut variables: HashSet<usize> = file.given.iter().map(|given| given.variable).collect();

    let mut companions = shared.to_vec();
    for &other in unshared {
        if other.given.iter().all(|given| !variables.contains(&given.variable)) {
            companions.push(other);
        }
    }

    let mut given = Vec::new();
    for Given { variable, .. } in companions.iter().flat_map(|other| other.given.iter()) {
        if variables.insert(*variable) {
            given.push(Given::unknown(*variable));
        }
    }
    Some(Layer::of_checked(companions.first()?.path.clone(), given))
}

/// The part of the name of a file that is one of [`SHARED_FILES`].
enum SharedName {
    /// As in `common.tfvars` or `defaults.tfvars`.
    Whole,
    /// As in `common-tags.tfvars` or `shared-services.tfvars`.
    Start,
}

fn shared_name(file: &Layer) -> Option<SharedName> {
    let (_, stem) = Role::of(&file.path);
    match SHARED_FILES.iter().find_map(|word| stem.strip_prefix(word))? {
        "" | "s" => Some(SharedName::Whole),
        _ => Some(SharedName::Start),
    }
}

/// Returns the values of a file that cannot be read, and so may set any variable.
fn unknown_values(interface: &Interface) -> Vec<Given> {
    let variables = interface.module.symbols(SymbolKind::Variable);
    variables.map(|variable| Given::unknown(variable.id)).collect()
}

/// Returns the values in a file that is not checked with the module.
fn read_values(document: Document<'_>, interface: &Interface) -> Vec<Given> {
    let given = document.top_level().iter().filter_map(|attribute| {
        let variable = interface.find(SymbolKind::Variable, &attribute.name())?;
        let value = without_placeholders(infer_constant(attribute).of);
        Some(Given::new(variable, attribute, value))
    });
    given.collect()
}

/// Collects the files of values up to `depth` levels below `directory`. Skips a subdirectory that has other
/// files of a tool, such as `main.tf`, since its values are meant for those files.
fn collect_files_below(directory: &Path, depth: usize, found: &mut Vec<PathBuf>, files: Files<'_>) {
    for entry in &files.get::<Listing>(directory).entries {
        let is_searched = entry.kind == EntryKind::Directory
            && entry.target.is_none()
            && !TEST_DIRECTORIES.iter().any(|name| entry.path.ends_with(name));
        if !is_searched {
            continue;
        }

        let listing = files.get::<Listing>(&entry.path);
        let tool_files = listing
            .entries
            .iter()
            .filter(|file| file.file_type.is_some_and(|file_type| file_type != FileType::HCL));
        let paths: Vec<&PathBuf> = tool_files.map(|file| &file.path).collect();
        if listing.is_foreign || paths.iter().any(|path| Role::of_file(path) != Role::Values) {
            continue;
        }

        found.extend(paths.into_iter().cloned());
        if depth > 1 {
            collect_files_below(&entry.path, depth - 1, found, files);
        }
    }
}
