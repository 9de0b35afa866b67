//! Editor support for Terragrunt. [`TableAnalyzer`] answers most requests. This file adds the names that
//! come from other files: the variables and outputs of modules, imported local values, and `values`.

mod paths;
mod stack_values;

use super::checks::{ImportKind, resolve_import};
use super::model::dependency_outputs::dependency_module;
use super::model::stacks::{ReadValues, StackComponent, StackIndex};
use super::model::unit::{UnitPlace, find_unit_file, unit_evaluating};
use super::symbols::{find_interface_uses, find_uses_with_copies};
use super::{STACK, STACK_FILE, TERRAGRUNT, Terragrunt, TerragruntUnit, rename};
use crate::db::{Files, ParsedFile, parent};
use crate::languages::interface::editor::{EditorCursor, EditorTarget, LanguageEditor};
use crate::languages::interface::symbols::{
    Occurrence, RenameError, Symbol, SymbolRename, SymbolResolver,
};
use crate::languages::table_checker::{TableAnalyzer, uniform_object};
use crate::languages::terraform;
use crate::schema::types::Field;
use crate::schema::{self, Item};
use crate::semantic::types::{FunctionTable, Type};
use crate::span::Span;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl SymbolResolver for Terragrunt {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        let mut occurrences = TableAnalyzer.occurrences(path, file, files);

        // `find_interface_uses` reads the stored file, so its spans only fit if `file` is the stored file.
        let unit = files.get::<TerragruntUnit>(parent(path));
        if unit.is_configured_by(path) && Arc::ptr_eq(file, &files.get(path)) {
            occurrences.extend(find_interface_uses(&unit, path, files).occurrences);
            occurrences.sort_by_key(|occurrence| occurrence.name);
        }
        occurrences
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        TableAnalyzer.home(path, symbol, files)
    }

    fn references(
        &self,
        path: &Path,
        block_type: &str,
        attribute: &str,
        files: Files<'_>,
    ) -> Vec<String> {
        TableAnalyzer.references(path, block_type, attribute, files)
    }

    fn complete_rename(
        &self,
        rename: &mut SymbolRename<'_>,
        files: Files<'_>,
    ) -> Result<(), RenameError> {
        rename.uses.homes.iter().try_for_each(|home| rename::check(rename, home, files))
    }
}

impl LanguageEditor for Terragrunt {
    fn items(&self, cursor: &EditorCursor<'_>) -> Vec<Item> {
        Vec::from_iter(inputs_attribute(cursor).or_else(|| values_attribute(cursor)))
    }

    fn object_keys(&self, cursor: &EditorCursor<'_>, attribute: &str) -> Option<Vec<Field>> {
        let [block] = &cursor.blocks[..] else { return None };
        if block.block_type != "dependency" || attribute != "mock_outputs" {
            return None;
        }

        let module = dependency_module(&*unit_at(cursor)?, block.labels.first()?, cursor.files)?;
        let outputs = module.outputs.as_ref()?.fields()?.iter();
        Some(
            outputs
                .map(|output| Field::optional(&output.name, schema::types::SchemaType::Any))
                .collect(),
        )
    }

    fn values(&self, cursor: &EditorCursor<'_>, attribute: &str) -> Option<Vec<String>> {
        match (&cursor.block_types()[..], attribute) {
            (["terraform" | "unit" | "stack"], "source")
            | (["dependency"], "config_path")
            | (["dependencies"], "paths") => cursor.directories(),
            _ => None,
        }
    }

    fn functions(&self, cursor: &EditorCursor<'_>) -> Option<&'static FunctionTable> {
        TableAnalyzer.functions(cursor)
    }

    fn type_at(&self, cursor: &EditorCursor<'_>) -> Option<(Span, Type)> {
        TableAnalyzer.type_at(cursor)
    }

    fn type_of(&self, cursor: &EditorCursor<'_>, source: &str) -> Option<Type> {
        type_of_reference(cursor, source).or_else(|| TableAnalyzer.type_of(cursor, source))
    }

    fn hover(&self, cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
        stack_values::hover(cursor)
    }

    fn definition(&self, cursor: &EditorCursor<'_>) -> Option<EditorTarget> {
        stack_values::definition(cursor).or_else(|| {
            let unit = unit_at(cursor)?;
            module_of_source(cursor, &unit).or_else(|| definition_in_copy(cursor, &unit))
        })
    }

    fn files_at(&self, cursor: &EditorCursor<'_>) -> Vec<PathBuf> {
        paths::find_files(cursor)
    }

    fn main_file(&self, directory: &Path, files: Files<'_>) -> Option<PathBuf> {
        files.file(directory, STACK_FILE).or_else(|| find_unit_file(directory, files))
    }
}

/// Returns the start of the unit's module, if the cursor is in its `source`.
fn module_of_source(cursor: &EditorCursor<'_>, unit: &TerragruntUnit) -> Option<EditorTarget> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let block = file.document()?.top_level().blocks("terraform", 0).next()?;
    if !block.attribute("source")?.value_span().reaches(cursor.offset) {
        return None;
    }

    let module = unit.locate_module(cursor.files).ok()?;
    terraform::editor::start_of_module(&module.directory, cursor.files)
}

/// Returns the variable or the output of a remote module that the input or the reference at the cursor names.
fn definition_in_copy(cursor: &EditorCursor<'_>, unit: &TerragruntUnit) -> Option<EditorTarget> {
    let uses = find_uses_with_copies(unit, &cursor.path, cursor.files);
    let Occurrence { symbol, .. } =
        uses.occurrences.iter().find(|occurrence| occurrence.name.reaches(cursor.offset))?;

    let module = Path::new(symbol.owner.as_ref()?);
    terraform::editor::definition_in_module(symbol, module, cursor.files)
}

/// Returns the attribute `inputs`. Its type has the variables of the unit's module.
fn inputs_attribute(cursor: &EditorCursor<'_>) -> Option<Item> {
    let unit = cursor.files.get::<TerragruntUnit>(parent(&cursor.path));
    let module = &unit.locate_module(cursor.files).ok()?.directory;
    let is_top_level = cursor.blocks.is_empty();
    if !is_top_level || !unit.is_configured_by(&cursor.path) {
        return None;
    }

    let variables = terraform::editor::variables_as_attributes(module, cursor.files);
    let fields = variables.into_iter().filter_map(|variable| {
        Some(Field {
            name: variable.name.into_owned(),
            of: variable.rules?.of,
            optional: !variable.required,
        })
    });

    let mut inputs = TERRAGRUNT.top_level().attribute("inputs")?.clone();
    inputs.rules.as_mut()?.of = schema::types::SchemaType::Object(fields.collect());
    Some(Item::Attribute(inputs))
}

/// Returns the attribute `values` of the `unit` or `stack` block at the cursor. Its type has the names that
/// the source of the block reads.
fn values_attribute(cursor: &EditorCursor<'_>) -> Option<Item> {
    let EditorCursor { path, files, .. } = cursor;
    let [header] = &cursor.blocks[..] else { return None };

    // The cursor is in the last block that starts before it.
    let file = files.get::<ParsedFile>(path);
    let component = StackComponent::all(path, file.document()?)
        .filter(|component| (component.block.header().start as usize) < cursor.offset)
        .max_by_key(|component| component.block.header())?;

    let read_values =
        ReadValues::of(&component.configuration(UnitPlace::at(parent(path)), *files)?, *files);
    let field = |name: &String| Field {
        name: name.clone(),
        of: schema::types::SchemaType::default(),
        optional: !read_values.required.contains(name),
    };

    let block = STACK.top_level().block(&header.block_type)?;
    let mut values = STACK.body(block.body).attribute("values")?.clone();
    values.rules.as_mut()?.of =
        schema::types::SchemaType::Object(read_values.names.iter().map(field).collect());
    Some(Item::Attribute(values))
}

/// Returns the type of a reference that the tables do not describe, such as `dependency.vpc.outputs`.
fn type_of_reference(cursor: &EditorCursor<'_>, source: &str) -> Option<Type> {
    let steps: Vec<&str> = source.split('.').collect();
    match steps[..] {
        ["values", ref rest @ ..] => Some(stack_values::names_after(cursor, rest)),
        ["dependency", _] => Some(uniform_object(&["outputs"], &Type::UNKNOWN)),
        ["feature", _] => Some(uniform_object(&["value"], &Type::UNKNOWN)),
        ["dependency", label, "outputs"] => {
            let unit = unit_at(cursor)?;
            dependency_module(&unit, label, cursor.files)?.outputs.clone()
        }
        ["include", name, ref rest @ ..] => type_in_import(cursor, ImportKind::Include, name, rest),
        ["local", name, ref rest @ ..] => type_in_import(cursor, ImportKind::Local, name, rest),
        _ => None,
    }
}

/// Returns the type of an imported configuration such as `include.root`, after the given `steps`.
fn type_in_import(
    cursor: &EditorCursor<'_>,
    kind: ImportKind,
    name: &str,
    steps: &[&str],
) -> Option<Type> {
    let config = resolve_import(&*unit_at(cursor)?, kind, name, cursor.files)?;
    match steps {
        [] => Some(uniform_object(&["inputs", "locals"], &Type::UNKNOWN)),
        ["locals"] => Some(config.locals),
        _ => None,
    }
}

/// Returns the unit of the file at the cursor. If stacks copy the file, their first instance stands for all.
fn unit_at(
    &EditorCursor { ref path, files, .. }: &EditorCursor<'_>,
) -> Option<Arc<TerragruntUnit>> {
    let stacks = StackIndex::around(path, files);
    let directory =
        stacks.instances_of(path).first().map_or(parent(path), |instance| &instance.directory);
    unit_evaluating(path, directory, files)
}
