//! Resolves and checks references to values in other files: `include.root.locals.x`, `local.env.locals.x`
//! and `values.x`.

use super::INCLUDE;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::messages::unknown_symbol;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::table_checker::{
    Checker, Item, LOCAL, Mention, failure, fits_step, named_step, unknown_name,
};
use crate::terragrunt::VALUES_FILE;
use crate::terragrunt::evaluation::{CertainText, local_attributes, tree_of};
use crate::terragrunt::readers::{READ_CONFIG, config_at, own_unit, runs_in_place};
use crate::types::{Field, Marks, Problem, Reference, Type, infer_constant};
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// Returns an object with an unknown attribute for each item.
fn object_of<'t>(items: impl Iterator<Item = Node<'t>>) -> Type {
    Type::object(items.map(|item| Field::new(item.name(), Type::UNKNOWN)))
}

/// The local values of a file.
struct Locals {
    /// An object with their names and [outlines](Type::outline), unless the file has syntax errors.
    object: Option<Type>,
}

impl Derived for Locals {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return Self { object: None } };

        let fields = local_attributes(document).map(|local| {
            Field::new(local.name(), infer_constant(local).of.outline().marked(Marks::DEFERRED))
        });
        Self { object: Some(Type::object(fields)) }
    }
}

/// The files that the own configuration of a unit certainly includes or reads.
#[derive(Default)]
struct Imports {
    /// The keys are references such as `include.root` and `local.env`.
    by_address: HashMap<String, PathBuf>,
}

impl Derived for Imports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        if own_unit(path, files).is_none() {
            return Self::default();
        }
        let Some(document) = file.document() else { return Self::default() };

        let unit = parent(path);
        let resolve_config = |tree: &ValueTree<'_>, expression: &Expression| {
            let value = CertainText::of(tree, expression, path, unit, files)?;
            config_at(unit, &value.text, files)
        };

        let mut by_address = HashMap::default();
        for block in document.top_level().blocks("include", 1) {
            if let Some(label) = block.label()
                && let Some(tree) = block.attribute("path").and_then(tree_of)
                && let Some(included) = resolve_config(&tree, tree.expression())
            {
                by_address.insert(format!("include.{}", label.text), included);
            }
        }

        for local in local_attributes(document).filter(|local| local.has_name_in_code(READ_CONFIG))
        {
            if let Some(tree) = tree_of(local)
                && let Expression::FuncCall(call) = unwrapped(tree.expression())
                && call.name.name.as_str() == READ_CONFIG
                && let Some(argument) = call.args.get(0)
                && let Some(read) = resolve_config(&tree, argument)
            {
                by_address.insert(format!("local.{}", local.name()), read);
            }
        }
        Self { by_address }
    }
}

/// A configuration that another one reads or includes.
pub(crate) struct ImportedConfig {
    path: PathBuf,
    /// An object with the names of its local values.
    pub(crate) locals: Type,
}

/// Returns the file that `root.name`, such as `include.root`, refers to in the unit file at `path`.
pub(crate) fn resolve_import(
    path: &Path,
    root: &str,
    name: &str,
    files: Files<'_>,
) -> Option<ImportedConfig> {
    let path = files.get::<Imports>(path).by_address.get(&format!("{root}.{name}"))?.clone();
    Some(ImportedConfig { locals: files.get::<Locals>(&path).object.clone()?, path })
}

/// Returns the `values` of the unit's configuration at `path` as an object, if a `terragrunt.values.hcl` next
/// to it defines them.
pub(super) fn read_values_file(path: &Path, files: Files<'_>) -> Option<Type> {
    let directory = &own_unit(path, files)?.directory;
    let file = files.get::<ParsedFile>(&files.file(directory, VALUES_FILE)?);
    let document = file.valid_document()?;
    if !runs_in_place(path, files) {
        return None;
    }

    Some(object_of(document.top_level().iter().filter(|item| !item.is_block())))
}

/// Checks a reference such as `include.root.locals.x`, and records it as a use of the local value `x` in the
/// other file. Returns the type of `x` if that is known, and the number of steps up to it.
pub(super) fn check_imported_local<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) -> Option<(Type, usize)> {
    /// The number of steps in `include.root.locals.x`.
    const STEPS: usize = 3;

    let import = named_step(reference, 0)?;
    if named_step(reference, 1)?.name != "locals" {
        return None;
    }
    let local = named_step(reference, 2)?;

    let imported = resolve_import(attribute.path(), reference.root, import.name, checker.files)?;
    let mention = Mention::new(&LOCAL, local.name, attribute, local.span);
    checker.names.add_imported(mention, imported.path.clone());

    // `runs_in_place` searches the repository, so it is skipped if there is no type to return.
    let local_type = imported.locals.field(local.name);
    if local_type.is_some_and(Type::is_unknown) || !runs_in_place(attribute.path(), checker.files) {
        return None;
    }
    if let Some(local_type) = local_type {
        return Some((local_type.clone(), STEPS));
    }

    let fields = imported.locals.fields().unwrap_or_default().iter();
    let fitting = fields.filter(|field| fits_step(&field.of, reference, STEPS));
    let suggestion = checker.searches.similar_name(local.name, fitting.map(|field| &*field.name));

    let label = format!("not defined in `{}`", checker.files.shown(&imported.path).display());
    let unknown = unknown_name(attribute, local.span, LOCAL.noun, local.name, suggestion);
    problems.push(failure(unknown.label(label)));
    None
}

/// Checks a reference that starts with `include`, like [`check_imported_local`].
pub(super) fn check_include<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) -> Option<(Type, usize)> {
    checker.resolve(&INCLUDE, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let id = checker.definition(&INCLUDE, label.name, attribute.file)?;
    let expose = checker.defining(id).attribute("expose");
    if expose.is_some_and(|expose| checker.type_of(expose).as_bool() != Some(false)) {
        return check_imported_local(checker, attribute, reference, problems);
    }

    let address = format!("include.{}", label.name);
    let help = "add `expose = true` to the `include` block";
    problems.push(failure(unknown_symbol::unavailable(reference.span_to(1), &address, help)));
    None
}
