//! The `*.tfvars` files of a root module.

use super::scenario::{Layer, Scenario, Unset};
use crate::db::{EntryKind, Files, Listing, ParsedFile};
use crate::languages::FileType;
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

/// The starts of the names of files that are used together with others, which can override them.
const SHARED_FILES: [&str; 5] = ["common", "base", "default", "global", "shared"];

#[derive(Default)]
pub(super) struct ValueFiles {
    /// Those that Terraform loads by itself, in that order.
    pub(super) automatic: Vec<Layer>,
    /// Those that `-var-file` selects.
    selected: Vec<Layer>,
    /// Those that users fill in. Their values are unknown.
    samples: Vec<Layer>,
}

impl ValueFiles {
    pub(super) fn of(typing: &Typing, files: Files<'_>) -> Self {
        let interface = &typing.interface;
        let module = &interface.module;
        let mut all = Self::default();

        for (index, file) in module.files.iter().enumerate() {
            if file.role != Role::Values {
                continue;
            }
            let given = if file.is_broken() {
                nothing_known(interface)
            } else {
                typing.given.files.get(&index).cloned().unwrap_or_default()
            };
            let layer = Layer::of_checked(file.path.clone(), given);
            if is_loaded_automatically(&file.path) {
                all.automatic.push(layer);
            } else {
                all.add_selectable(layer, file.values.len(), module.purpose_of(file));
            }
        }

        for path in hidden_value_files(&module.directory, files) {
            let given = match files.get::<ParsedFile>(&path).valid_document() {
                Some(document) => given_in(document, interface),
                None => nothing_known(interface),
            };
            all.automatic.push(Layer::new(path, given, files));
        }
        all.automatic.sort_by(|a, b| load_order(&a.path).cmp(&load_order(&b.path)));

        let mut below = Vec::new();
        find_below(&module.directory, MAX_DEPTH, &mut below, files);
        for path in below {
            let file = files.get::<ParsedFile>(&path);
            let Some(document) = file.valid_document() else { continue };
            let names: Vec<_> = document.top_level().iter().map(Node::name).collect();
            let names: Vec<&str> = names.iter().map(|name| &**name).collect();

            let purpose = Purpose::of(&path, &names, module);
            let layer = Layer::new(path, given_in(document, interface), files);
            all.add_selectable(layer, names.len(), purpose);
        }

        // A sample only stands for the real files if the repository has none of them.
        if all.selected.iter().all(is_shared) {
            all.selected.append(&mut all.samples);
        }
        all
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

    /// Returns one scenario for each file that can be selected, or one without any.
    pub(super) fn scenarios(&self) -> impl Iterator<Item = Scenario> {
        let plain = Scenario {
            layers: self.automatic.clone(),
            unset: Unset::RealDefault,
            environment: None,
        };
        let alone = self.selected.is_empty().then(|| plain.clone());

        let (shared, own): (Vec<&Layer>, Vec<&Layer>) =
            self.selected.iter().partition(|file| is_shared(file));
        let environments = if own.is_empty() { shared.clone() } else { own.clone() };
        let with_file = move |file: &Layer| {
            let mut scenario = Scenario { environment: Some(file.path.clone()), ..plain.clone() };
            scenario.layers.extend(companions(file, &shared, &own));
            scenario.layers.push(file.clone());
            scenario
        };
        alone.into_iter().chain(environments.into_iter().map(with_file))
    }
}

/// Returns one layer for all files that may be selected together with `file`, as `common.tfvars` is with
/// `live.tfvars`: they are `shared`, or set none of its variables. Their values are unknown.
fn companions(file: &Layer, shared: &[&Layer], others: &[&Layer]) -> Option<Layer> {
    let mut variables: HashSet<usize> = file.given.iter().map(|given| given.variable).collect();
    let is_disjoint =
        |other: &&&Layer| other.given.iter().all(|given| !variables.contains(&given.variable));
    let companions: Vec<&&Layer> = shared.iter().chain(others.iter().filter(is_disjoint)).collect();

    let mut given = Vec::new();
    for Given { variable, .. } in companions.iter().flat_map(|other| other.given.iter()) {
        if variables.insert(*variable) {
            given.push(Given::unknown(*variable));
        }
    }
    Some(Layer::of_checked(companions.first()?.path.clone(), given))
}

fn is_shared(file: &Layer) -> bool {
    let (_, stem) = Role::of(&file.path);
    SHARED_FILES.iter().any(|start| stem.starts_with(start))
}

/// Returns the values of a file that cannot be read, and so may set any variable.
fn nothing_known(interface: &Interface) -> Vec<Given> {
    let variables = interface.module.symbols(SymbolKind::Variable);
    variables.map(|variable| Given::unknown(variable.id)).collect()
}

/// Returns the values in a file that is not checked with the module.
fn given_in(document: Document<'_>, interface: &Interface) -> Vec<Given> {
    let given = document.top_level().iter().filter_map(|attribute| {
        let variable = interface.find(SymbolKind::Variable, &attribute.name())?;
        let value = without_placeholders(infer_constant(attribute).of);
        Some(Given::new(variable, attribute, value))
    });
    given.collect()
}

/// Collects the files of values in the subdirectories that have no other HCL files.
fn find_below(directory: &Path, depth: usize, found: &mut Vec<PathBuf>, files: Files<'_>) {
    for entry in &files.get::<Listing>(directory).entries {
        let is_searched = entry.kind == EntryKind::Directory
            && entry.target.is_none()
            && !TEST_DIRECTORIES.iter().any(|name| entry.path.ends_with(name));
        if !is_searched {
            continue;
        }
        let listing = files.get::<Listing>(&entry.path);
        let of_tools = listing
            .entries
            .iter()
            .filter(|file| file.file_type.is_some_and(|of| of != FileType::HCL));
        let paths: Vec<&PathBuf> = of_tools.map(|file| &file.path).collect();
        if listing.is_foreign || paths.iter().any(|path| Role::of_file(path) != Role::Values) {
            continue;
        }
        found.extend(paths.into_iter().cloned());
        if depth > 1 {
            find_below(&entry.path, depth - 1, found, files);
        }
    }
}
