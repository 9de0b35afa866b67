//! Finds the files whose values a unit file can refer to, and the names that these files define.

use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terragrunt::model::evaluation::{CertainText, local_attributes, native_tree};
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::reads::{READ_CONFIG, read_config_path};
use crate::languages::terragrunt::model::unit::{UnitPlace, unit_configured_by};
use crate::languages::terragrunt::{TerragruntUnit, VALUES_FILE};
use crate::semantic::types::{Marks, ObjectField, Type, infer_constant};
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// The way in which a unit file gives a name to another configuration.
#[derive(Clone, Copy)]
pub(crate) enum ImportKind {
    /// `include "root" { path = "../root.hcl" }`, which is used as `include.root`.
    Include,
    /// `env = read_terragrunt_config("env.hcl")`, which is used as `local.env`.
    Local,
}

/// A configuration that another configuration reads or includes.
pub(crate) struct ImportedConfig {
    pub(super) path: PathBuf,
    /// An object with the names of its local values.
    pub(crate) locals: Type,
}

/// Returns the configuration that a unit imports under this name.
pub(crate) fn resolve_import(
    unit: &TerragruntUnit,
    kind: ImportKind,
    name: &str,
    files: Files<'_>,
) -> Option<ImportedConfig> {
    let imports = files.get::<ConfigImports>(&unit.directory);
    let imported_path = match kind {
        ImportKind::Include => imports.paths_by_include.get(name)?,
        ImportKind::Local => imports.paths_by_local.get(name)?,
    };

    let locals = files.get::<LocalOutlines>(imported_path).object.clone()?;
    Some(ImportedConfig { path: imported_path.clone(), locals })
}

/// The files that the unit in a directory certainly includes or reads.
#[derive(Default)]
struct ConfigImports {
    /// The included files, by the labels of their blocks.
    paths_by_include: HashMap<String, PathBuf>,
    /// The files that are read, by the names of the local values that hold them.
    paths_by_local: HashMap<String, PathBuf>,
}

impl Derived for ConfigImports {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let Some(path) = unit.configs.first() else { return Self::default() };
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return Self::default() };

        let place = UnitPlace::of(&unit);
        let resolve_config = |tree: &ValueTree<'_>, expression: &Expression| {
            let value = CertainText::evaluate(tree, expression, path, place, files)?;
            place.config_at(&value.text, files)
        };

        let mut imports = Self::default();
        for block in document.top_level().blocks("include", 1) {
            if let Some(label) = block.label()
                && let Some(tree) = block.attribute("path").and_then(native_tree)
                && let Some(included) = resolve_config(&tree, tree.expression())
            {
                imports.paths_by_include.insert(label.text.into_owned(), included);
            }
        }

        // The search for the name of the function only saves the parsing of other values.
        for local in local_attributes(document) {
            if local.has_name_in_code(READ_CONFIG)
                && let Some(tree) = native_tree(local)
                && let Some(argument) = read_config_path(unwrapped(tree.expression()))
                && let Some(read_file) = resolve_config(&tree, argument)
            {
                imports.paths_by_local.insert(local.name().into_owned(), read_file);
            }
        }
        imports
    }
}

/// The names of the local values of a file, and the outermost kinds of their types.
struct LocalOutlines {
    /// An object with their names and [outlines](Type::outline), unless the file has syntax errors.
    object: Option<Type>,
}

impl Derived for LocalOutlines {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return Self { object: None } };

        let fields = local_attributes(document).map(|local| {
            let outline = infer_constant(local).value.outline();
            ObjectField::new(local.name(), outline.marked(Marks::DEFERRED))
        });
        Self { object: Some(Type::object(fields)) }
    }
}

/// Returns the object `values` for the unit file at `path`, if a `terragrunt.values.hcl` next to the file
/// defines it.
pub(super) fn read_values_file(path: &Path, files: Files<'_>) -> Option<Type> {
    let unit = unit_configured_by(path, files)?;
    let file = files.get::<ParsedFile>(&files.file(&unit.directory, VALUES_FILE)?);
    let document = file.valid_document()?;

    // In another directory, the unit gets different values.
    if !is_run(&unit, files) {
        return None;
    }

    let attributes = document.top_level().iter().filter(|item| !item.is_block());
    let fields = attributes.map(|attribute| ObjectField::new(attribute.name(), Type::UNKNOWN));
    Some(Type::object(fields))
}
