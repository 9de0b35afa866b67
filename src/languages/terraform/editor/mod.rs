//! Editor support for Terraform files: completion, types, hover, symbols and renames.

mod definition;
mod foreign_names;
mod inputs;
mod module_symbol;
mod moved;
mod occurrences;
mod policies;
mod providers;
mod rename;
mod resource_schema;
mod schema_hover;
mod symbols;
mod test_files;
mod value_list;
mod values;

use super::environments::owner::owning_module;
pub(crate) use definition::{definition_in_module, start_of_module};
pub(crate) use inputs::variables_as_attributes;
pub(crate) use module_symbol::kind_of;
pub(crate) use occurrences::occurrences;
pub(crate) use rename::{RenameVerdict, UseSearch};
pub(crate) use value_list::ValueList;

use super::analyzer::Terraform;
use super::deployment::deployed::with_added_files;
use super::grammar;
use super::model::{Module, SymbolKind, module_directory};
use super::typing::{self, ModulePosition};
use crate::db::Files;
use crate::id::{FileId, Id};
use crate::languages::interface::editor::{
    CursorBlock, EditorCursor, EditorHint, EditorTarget, ForeignNames, LanguageEditor,
    PluginFunction,
};
use crate::schema::Item;
use crate::schema::types::Field;
use crate::semantic::types::{FunctionTable, ObjectField, Type};
use crate::source::file_types::Role;
use crate::span::Span;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Keywords that a type constraint can contain.
const TYPE_KEYWORDS: [&str; 10] =
    ["string", "number", "bool", "any", "list", "set", "map", "object", "tuple", "optional"];

impl LanguageEditor for Terraform {
    fn items(&self, cursor: &EditorCursor<'_>) -> Vec<Item> {
        if let Some(items) = providers::complete_items(cursor) {
            return items;
        }

        let EditorCursor { path, files, .. } = cursor;
        let label = cursor.blocks.last().and_then(|block| block.labels.first());

        // In `*.tfvars`, in the `variables` of a test, and in a call, the items are a module's variables.
        let module_with_variables = match (Role::of_file(path), &cursor.block_types()[..], label) {
            (Role::Values, [], _) | (Role::Test, [.., "variables"], _) => {
                owning_module(path, *files)
            }
            (_, ["module"], Some(name)) => {
                let module = module_of(cursor);
                let call = module.find_by_names(SymbolKind::Module, &[name]);
                call.and_then(|call| Some(module.locate_call(call, *files).ok()?.directory))
            }
            (_, [.., block_type], Some(label)) => {
                return items_by_label(block_type, label).unwrap_or_default();
            }
            _ => None,
        };

        let Some(directory) = module_with_variables else { return Vec::new() };
        variables_as_attributes(&directory, *files).into_iter().map(Item::Attribute).collect()
    }

    fn item_descriptions(&self, cursor: &EditorCursor<'_>) -> HashMap<String, String> {
        providers::item_descriptions(cursor).unwrap_or_default()
    }

    fn object_keys(&self, cursor: &EditorCursor<'_>, _: &str) -> Option<Vec<Field>> {
        use crate::schema::types::SchemaType::{Any, String};

        (cursor.block_types() == ["terraform", "required_providers"]).then(|| {
            let keys = [("source", String), ("version", String), ("configuration_aliases", Any)];
            keys.map(|(name, of)| Field::optional(name, of)).into()
        })
    }

    fn labels(&self, cursor: &EditorCursor<'_>, header: &CursorBlock) -> Vec<String> {
        if let Some(labels) = providers::complete_label(cursor, header) {
            return labels;
        }

        match grammar::schemas_by_label(&header.block_type) {
            Some(bodies) if header.labels.is_empty() => to_strings(&bodies.block_types()),
            _ => Vec::new(),
        }
    }

    fn values(&self, cursor: &EditorCursor<'_>, attribute: &str) -> Option<Vec<String>> {
        use SymbolKind::{Data, Ephemeral, Module, Provider, Resource};

        if let Some(actions) = policies::complete_action(cursor, attribute) {
            return Some(actions);
        }

        // For an attribute that only takes a literal, neither references nor functions are offered.
        let no_completions = Some(Vec::new());

        // With `None`, the editor offers any expression.
        match (&cursor.block_types()[..], attribute) {
            (["locals"], _) => None,
            ([.., "module"], "source") => cursor.directories(),
            ([], _) | (["variable"], "default") => no_completions,
            (["variable" | "output"], "type") => Some(to_strings(&TYPE_KEYWORDS)),
            ([_], "depends_on") => {
                addresses_of_other_symbols(cursor, &[Resource, Data, Ephemeral, Module])
            }
            ([_], "provider" | "providers") => addresses_of_other_symbols(cursor, &[Provider]),
            (["moved" | "import"], "to") => addresses_of_other_symbols(cursor, &[Resource, Module]),
            ([_, "lifecycle"], "replace_triggered_by") => {
                addresses_of_other_symbols(cursor, &[Resource])
            }
            ([_, "lifecycle"], "ignore_changes") => Some(providers::ignore_changes_values(cursor)),
            (["variable"], _) | ([_, "lifecycle"], "create_before_destroy" | "prevent_destroy") => {
                no_completions
            }
            ([.., block_type], _) => grammar::keywords(block_type, attribute).map(to_strings),
        }
    }

    fn roots(&self, cursor: &EditorCursor<'_>) -> Vec<&'static str> {
        let block_types = cursor.block_types();
        let mut roots = vec!["path", "terraform"];
        if let ["action" | "data" | "ephemeral" | "import" | "module" | "resource", ..] =
            block_types[..]
        {
            roots.extend(["count", "each"]);
        }
        if let [.., "connection" | "postcondition" | "provisioner"] = block_types[..] {
            roots.push("self");
        }
        if Role::of_file(&cursor.path) == Role::Test {
            roots.extend(["output", "run"]);
        }
        roots
    }

    fn functions(&self, cursor: &EditorCursor<'_>) -> Option<&'static FunctionTable> {
        // A variable file cannot call functions.
        if Role::of_file(&cursor.path) == Role::Values {
            return None;
        }
        Some(&typing::FUNCTIONS)
    }

    fn plugin_functions(&self, cursor: &EditorCursor<'_>) -> Vec<PluginFunction> {
        providers::provider_functions(cursor)
    }

    fn type_at(&self, cursor: &EditorCursor<'_>) -> Option<(Span, Type)> {
        let module = module_of(cursor);
        typing::type_at_position(&module, cursor.files, cursor_position(cursor, &module)?)
    }

    fn type_of(&self, cursor: &EditorCursor<'_>, source: &str) -> Option<Type> {
        if Role::of_file(&cursor.path) == Role::Test {
            return test_files::type_of(cursor, source);
        }

        let module = module_of(cursor);
        let position = cursor_position(cursor, &module)?;
        let type_of =
            |source: &str| typing::type_of_source(&module, cursor.files, position, source);

        // These names are not values themselves, so their type is built from the types of their attributes.
        let names: &[&str] = match source {
            "each" => &["key", "value"],
            "count" => &["index"],
            "path" => &["module", "root", "cwd"],
            "terraform" | "tofu" => &["workspace"],
            _ => return type_of(source),
        };

        let mut fields = Vec::new();
        for name in names {
            if let Some(field_type) = type_of(&format!("{source}.{name}")) {
                fields.push(ObjectField::new(*name, field_type));
            }
        }
        Some(Type::object(fields))
    }

    fn values_of(&self, cursor: &EditorCursor<'_>, source: &str) -> Vec<Type> {
        values::symbol_values(cursor, source)
    }

    fn hints(
        &self,
        cursor: &EditorCursor<'_>,
        range: Span,
        environment: Option<&str>,
    ) -> Vec<EditorHint> {
        values::hints(cursor, range, environment)
    }

    fn foreign_names(&self, cursor: &EditorCursor<'_>) -> ForeignNames {
        foreign_names::find_foreign_names(cursor)
    }

    fn hover(&self, cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
        match (schema_hover::hover(cursor), values::hover(cursor)) {
            (Some((description, _)), Some((values, span))) => {
                Some((format!("{values}\n\n{description}"), span))
            }
            (description, values) => values.or(description),
        }
    }

    fn definition(&self, cursor: &EditorCursor<'_>) -> Option<EditorTarget> {
        definition::find_definition(cursor)
    }

    fn files_at(&self, cursor: &EditorCursor<'_>) -> Vec<PathBuf> {
        Vec::from_iter(definition::find_read_file(cursor))
    }

    fn main_file(&self, directory: &Path, files: Files<'_>) -> Option<PathBuf> {
        definition::main_file(directory, files)
    }
}

/// Returns the items of a block whose label selects its body, such as `backend "s3"`.
fn items_by_label(block_type: &str, label: &str) -> Option<Vec<Item>> {
    let (schema, body) = grammar::schemas_by_label(block_type)?.block_body(label)?;
    Some(schema.body(body).items.clone())
}

fn to_strings(words: &[&str]) -> Vec<String> {
    words.iter().map(ToString::to_string).collect()
}

/// Returns the module of the file with the cursor, with the files that Terragrunt adds to it.
fn module_of(cursor: &EditorCursor<'_>) -> Arc<Module> {
    module_with_added_files(&cursor.path, cursor.files)
}

/// Returns the module of the file at `path`, with the files that Terragrunt adds to it.
fn module_with_added_files(path: &Path, files: Files<'_>) -> Arc<Module> {
    let module = files.get::<Module>(module_directory(path, files));
    match with_added_files(&module, files) {
        Some(extended) => Arc::new(extended),
        None => module,
    }
}

fn cursor_position(cursor: &EditorCursor<'_>, module: &Module) -> Option<ModulePosition> {
    let file = module.files.iter().position(|file| file.path == cursor.path)?;
    Some(ModulePosition { file: FileId::new(file), offset: cursor.offset })
}

/// Returns the addresses of the symbols of some kinds, except for the symbol around the cursor.
fn addresses_of_other_symbols(
    cursor: &EditorCursor<'_>,
    kinds: &[SymbolKind],
) -> Option<Vec<String>> {
    let module = module_of(cursor);
    let ModulePosition { file, offset } = cursor_position(cursor, &module)?;

    let declarations = kinds
        .iter()
        .flat_map(|kind| module.symbols(*kind))
        .filter(|declaration| declaration.file != file || !declaration.span.contains(offset));

    // A provider is referred to without a prefix, as in `provider = aws.west`.
    let mut addresses: Vec<String> = declarations
        .map(|declaration| declaration.symbol.address.trim_start_matches("provider.").to_owned())
        .collect();
    addresses.sort();
    Some(addresses)
}
