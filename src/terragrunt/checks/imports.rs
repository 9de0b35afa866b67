//! Resolves and checks references to values in other files: `include.root.locals.x`, `local.env.locals.x`
//! and `values.x`.

use super::INCLUDE;
use super::references::{ResolvedStart, fitting_names};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::messages::unknown_symbol;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::table_checker::{
    LOCAL, NameMention, TableChecker, TableItem, failure, named_step, unknown_name,
};
use crate::terragrunt::VALUES_FILE;
use crate::terragrunt::evaluation::{CertainText, local_attributes, tree_of};
use crate::terragrunt::placement::runs_in_place;
use crate::terragrunt::reads::{READ_CONFIG, config_at, read_config_path};
use crate::terragrunt::unit::own_unit;
use crate::types::{Marks, ObjectField, Type, TypeProblem, ValueReference, infer_constant};
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// Checks a reference that starts with `include`. Its block has to exist, and to be exposed.
pub(super) fn check_include<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedStart> {
    checker.resolve(&INCLUDE, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let block = checker.defining_item(checker.definition(&INCLUDE, label.name, attribute.file)?);
    if let Some(expose) = block.attribute("expose")
        && checker.type_of(expose).as_bool() != Some(false)
    {
        return check_imported_local(checker, attribute, reference, problems);
    }

    let address = format!("include.{}", label.name);
    let help = "add `expose = true` to the `include` block";
    problems.push(failure(unknown_symbol::unavailable(reference.span_to(1), &address, help)));
    None
}

/// Checks a reference such as `include.root.locals.x`, and records it as a use of the local value `x` in the
/// other file. Returns the type of `x` if that is known, and the number of steps up to it.
pub(super) fn check_imported_local<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedStart> {
    /// The number of steps in `include.root.locals.x`.
    const STEPS: usize = 3;

    let import = named_step(reference, 0)?;
    if named_step(reference, 1)?.name != "locals" {
        return None;
    }
    let local = named_step(reference, 2)?;

    let imported = resolve_import(attribute.path(), reference.root, import.name, checker.files)?;
    let mention = NameMention::new(&LOCAL, local.name, attribute, local.span);
    checker.names.add_imported(mention, imported.path.clone());

    // `runs_in_place` searches the repository, so it is skipped if there is no type to return.
    let local_type = imported.locals.field(local.name);
    if local_type.is_some_and(Type::is_unknown) || !runs_in_place(attribute.path(), checker.files) {
        return None;
    }
    if let Some(local_type) = local_type {
        return Some((local_type.clone(), STEPS));
    }

    let candidates = fitting_names(&imported.locals, reference, STEPS);
    let suggestion = checker.similar_name_budget.similar_name(local.name, candidates);

    let label = format!("not defined in `{}`", checker.files.shown(&imported.path).display());
    let unknown = unknown_name(attribute, local.span, LOCAL.noun, local.name, suggestion);
    problems.push(failure(unknown.label(label)));
    None
}

/// A configuration that another configuration reads or includes.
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
    let imports = files.get::<ConfigImports>(path);
    let imported_path = imports.by_address.get(&format!("{root}.{name}"))?;
    let locals = files.get::<LocalOutlines>(imported_path).object.clone()?;
    Some(ImportedConfig { path: imported_path.clone(), locals })
}

/// The files that the own configuration of a unit certainly includes or reads.
#[derive(Default)]
struct ConfigImports {
    /// The keys are references such as `include.root` and `local.env`.
    by_address: HashMap<String, PathBuf>,
}

impl Derived for ConfigImports {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        if own_unit(path, files).is_none() {
            return Self::default();
        }
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return Self::default() };

        let unit = parent(path);
        let resolve_config = |tree: &ValueTree<'_>, expression: &Expression| {
            let value = CertainText::evaluate(tree, expression, path, unit, files)?;
            config_at(unit, &value.text, files)
        };

        // `include "root" { path = "../root.hcl" }`
        let mut by_address = HashMap::default();
        for block in document.top_level().blocks("include", 1) {
            if let Some(label) = block.label()
                && let Some(tree) = block.attribute("path").and_then(tree_of)
                && let Some(included) = resolve_config(&tree, tree.expression())
            {
                by_address.insert(format!("include.{}", label.text), included);
            }
        }

        // `env = read_terragrunt_config("env.hcl")`
        // The search for the name of the function only saves the parsing of other values.
        for local in local_attributes(document) {
            if local.has_name_in_code(READ_CONFIG)
                && let Some(tree) = tree_of(local)
                && let Some(argument) = read_config_path(unwrapped(tree.expression()))
                && let Some(read_file) = resolve_config(&tree, argument)
            {
                by_address.insert(format!("local.{}", local.name()), read_file);
            }
        }
        Self { by_address }
    }
}

/// The local values of a file.
struct LocalOutlines {
    /// An object with their names and [outlines](Type::outline), unless the file has syntax errors.
    object: Option<Type>,
}

impl Derived for LocalOutlines {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return Self { object: None } };

        let fields = local_attributes(document).map(|local| {
            ObjectField::new(
                local.name(),
                infer_constant(local).value.outline().marked(Marks::DEFERRED),
            )
        });
        Self { object: Some(Type::object(fields)) }
    }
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

    let attributes = document.top_level().iter().filter(|item| !item.is_block());
    Some(Type::object(
        attributes.map(|attribute| ObjectField::new(attribute.name(), Type::UNKNOWN)),
    ))
}
