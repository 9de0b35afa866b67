//! The `*.tfvars` files of a root module.

use super::scenario::{Layer, Scenario, Unset};
use crate::db::{EntryKind, Files, Listing, ParsedFile};
use crate::languages::FileType;
use crate::span::Span;
use crate::terraform::model::{Role, SymbolKind};
use crate::terraform::typing::inputs::{Given, LoadOrder};
use crate::terraform::typing::{Interface, Typing};
use crate::types::{Type, infer_constant};
use std::path::{Path, PathBuf};

/// Maximum number of directories between a module and a file of values for it.
const MAX_DEPTH: usize = 3;

/// The directories whose files can be invalid on purpose.
const TEST_DIRECTORIES: [&str; 3] = ["tests", "testdata", "fixtures"];

/// The starts of the names of files that are used together with others, which can override them.
const SHARED_FILES: [&str; 5] = ["common", "base", "default", "global", "shared"];

pub(super) struct ValueFiles {
    /// Those that Terraform loads by itself, in that order.
    pub(super) automatic: Vec<Layer>,
    /// Those that `-var-file` selects.
    selected: Vec<Layer>,
}

impl ValueFiles {
    pub(super) fn of(typing: &Typing, files: Files<'_>) -> Self {
        let interface = &typing.interface;
        let module = &interface.module;
        let layer = |file: usize| {
            let source = &module.files[file];
            let given = typing.given.files.get(&file).cloned().unwrap_or_default();
            let given = if source.is_broken() { nothing_known(interface) } else { given };
            Layer { path: source.path.clone(), call: None, given, is_checked: true }
        };
        let own = (0..module.files.len()).filter(|file| module.files[*file].role == Role::Values);
        let (mut automatic, selected): (Vec<_>, Vec<_>) =
            own.partition(|file| LoadOrder::of(module, *file).is_some());
        automatic.sort_by_key(|file| LoadOrder::of(module, *file));
        let mut automatic: Vec<Layer> = automatic.into_iter().map(layer).collect();
        // A listing does not have hidden files.
        if let Some(path) = files.file(&module.directory, ".auto.tfvars") {
            automatic.push(Layer {
                path,
                call: None,
                given: nothing_known(interface),
                is_checked: true,
            });
        }
        let is_for_module =
            |file: &usize| belongs(layer(*file).given.len(), module.files[*file].values.len());
        let mut selected: Vec<Layer> =
            selected.into_iter().filter(is_for_module).map(layer).collect();
        let mut below = Vec::new();
        find_below(&module.directory, MAX_DEPTH, &mut below, files);
        selected.extend(below.into_iter().filter_map(|path| read(path, interface, files)));
        Self { automatic, selected }
    }

    /// Returns one scenario for each file that can be selected, or one without any.
    pub(super) fn scenarios(&self) -> impl Iterator<Item = Scenario> {
        let plain = Scenario {
            layers: self.automatic.clone(),
            unset: Unset::RealDefault,
            environment: None,
        };
        let alone = self.selected.is_empty().then(|| plain.clone());
        let are_all_shared = self.selected.iter().all(is_shared);
        let environments =
            self.selected.iter().filter(move |file| are_all_shared || !is_shared(file));
        alone.into_iter().chain(environments.map(move |file| {
            let layers =
                plain.layers.iter().cloned().chain(self.companions(file)).chain([file.clone()]);
            Scenario { layers: layers.collect(), environment: Some(file.path.clone()), ..plain }
        }))
    }

    /// Returns the files that may be selected together with `file`, as `common.tfvars` is with
    /// `live.tfvars`: their names say so, or they set none of its variables. Their values are unknown.
    fn companions<'a>(&'a self, file: &'a Layer) -> impl Iterator<Item = Layer> {
        let is_in_file =
            |given: &Given| file.given.iter().any(|own| own.variable == given.variable);
        let others = self.selected.iter().filter(move |other| {
            other.path != file.path && (is_shared(other) || !other.given.iter().any(is_in_file))
        });
        others.cloned().map(|mut other| {
            other.given.iter_mut().for_each(|given| given.value = Type::UNKNOWN);
            other
        })
    }
}

fn is_shared(file: &Layer) -> bool {
    let (_, stem) = Role::of(&file.path);
    SHARED_FILES.iter().any(|start| stem.starts_with(start))
}

/// Checks whether a file is meant for a module that has `known` of its `all` names as variables.
const fn belongs(known: usize, all: usize) -> bool {
    2 * known > all
}

/// Returns the values of a file that cannot be read, and so may set any variable.
fn nothing_known(interface: &Interface) -> Vec<Given> {
    let unknown = |variable| Given {
        variable,
        value: Type::UNKNOWN,
        name_span: Span::at(0),
        value_span: Span::at(0),
    };
    interface.module.symbols(SymbolKind::Variable).map(|variable| unknown(variable.id)).collect()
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

/// Reads a file outside of the directory of a module, if it is valid and meant for that.
fn read(path: PathBuf, interface: &Interface, files: Files<'_>) -> Option<Layer> {
    let file = files.get::<ParsedFile>(&path);
    let items = file.valid_document()?.top_level();
    let given = items.iter().filter_map(|attribute| {
        let variable = interface.find(SymbolKind::Variable, &attribute.name())?;
        Some(Given::new(variable, attribute, infer_constant(attribute).of))
    });
    let given: Vec<Given> = given.collect();
    belongs(given.len(), items.iter().count()).then_some(Layer {
        path,
        call: None,
        given,
        is_checked: false,
    })
}
