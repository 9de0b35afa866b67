//! Editor support for Terraform files: completion, types, hover, symbols and renames.

mod inputs;
mod moved;
mod occurrences;
mod policies;
mod providers;
mod rename;
mod symbols;
mod values;

pub(crate) use inputs::inputs;
pub(crate) use occurrences::occurrences;
pub(crate) use rename::{UseSearch, Verdict};
pub(crate) use symbols::{follow, nearest_module, owning_module};

use super::analyzer::Terraform;
use super::deployed::with_added_files;
use super::grammar;
use super::model::{Module, Role, SymbolKind, module_directory, module_paths};
use super::typing::{self, Position};
use crate::analysis::editor::{Cursor, Editor, ForeignNames, Header, Hint, PluginFunction};
use crate::config::terraform::Tool;
use crate::db::Files;
use crate::id::{FileId, Id};
use crate::schema::Item;
use crate::span::Span;
use crate::terraform::tool::Toolchain;
use crate::terraform::tool::features::{self, Kind};
use crate::types::{Field, Functions, Type};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Keywords that a type constraint can contain.
const TYPE_KEYWORDS: [&str; 10] =
    ["string", "number", "bool", "any", "list", "set", "map", "object", "tuple", "optional"];

impl Editor for Terraform {
    fn items(&self, cursor: &Cursor<'_>) -> Vec<Item> {
        if let Some(items) = providers::items(cursor) {
            return items;
        }

        let Cursor { path, files, .. } = cursor;
        let label = cursor.blocks.last().and_then(|block| block.labels.first());

        // In `*.tfvars`, in the `variables` of a test, and in a call, the items are a module's variables.
        let module_with_variables = match (Role::of_file(path), &cursor.block_types()[..], label) {
            (Role::Values, [], _) | (Role::Test, [.., "variables"], _) => {
                owning_module(path, *files)
            }
            (_, ["module"], Some(name)) => {
                let module = module_of(cursor);
                module
                    .named(SymbolKind::Module, &[name])
                    .and_then(|call| module.target(call, *files).ok())
            }
            (_, [.., block_type], Some(label)) => {
                return items_by_label(block_type, label).unwrap_or_default();
            }
            _ => None,
        };

        let Some(directory) = module_with_variables else { return Vec::new() };
        inputs(&directory, *files).into_iter().map(Item::Attribute).collect()
    }

    fn labels(&self, cursor: &Cursor<'_>, header: &Header) -> Vec<String> {
        if let Some(labels) = providers::labels(cursor, header) {
            return labels;
        }

        match grammar::by_label(&header.block_type) {
            Some(bodies) if header.labels.is_empty() => {
                bodies.names().into_iter().map(str::to_owned).collect()
            }
            _ => Vec::new(),
        }
    }

    fn values(&self, cursor: &Cursor<'_>, attribute: &str) -> Option<Vec<String>> {
        use SymbolKind::{Data, Ephemeral, Module, Provider, Resource};

        if let Some(actions) = policies::actions(cursor, attribute) {
            return Some(actions);
        }

        // `None` allows any expression. An empty list offers nothing, for values that are literals.
        let words: &[&str] = match (&cursor.block_types()[..], attribute) {
            (["locals"], _) => return None,
            ([.., "module"], "source") => return cursor.directories(),
            ([], _) | (["variable"], "default") => &[],
            (["variable" | "output"], "type") => &TYPE_KEYWORDS,
            ([_], "depends_on") => {
                return other_addresses(cursor, &[Resource, Data, Ephemeral, Module]);
            }
            ([_], "provider" | "providers") => return other_addresses(cursor, &[Provider]),
            (["moved" | "import"], "to") => return other_addresses(cursor, &[Resource, Module]),
            ([_, "lifecycle"], "replace_triggered_by") => {
                return other_addresses(cursor, &[Resource]);
            }
            ([_, "lifecycle"], "ignore_changes") => {
                return Some(providers::ignore_changes_values(cursor));
            }
            (["variable"], _) | ([_, "lifecycle"], "create_before_destroy" | "prevent_destroy") => {
                &[]
            }
            ([.., block_type], _) => grammar::keywords(block_type, attribute)?,
        };
        Some(words.iter().map(ToString::to_string).collect())
    }

    fn roots(&self, cursor: &Cursor<'_>) -> Vec<&'static str> {
        let types = cursor.block_types();
        let mut roots = vec!["path", "terraform"];
        if let ["action" | "data" | "ephemeral" | "import" | "module" | "resource", ..] = types[..]
        {
            roots.extend(["count", "each"]);
        }
        if let [.., "connection" | "postcondition" | "provisioner"] = types[..] {
            roots.push("self");
        }
        roots
    }

    fn functions(&self, cursor: &Cursor<'_>) -> Option<&'static Functions> {
        (Role::of_file(&cursor.path) != Role::Values).then(|| &*typing::FUNCTIONS)
    }

    fn plugin_functions(&self, cursor: &Cursor<'_>) -> Vec<PluginFunction> {
        providers::functions(cursor)
    }

    fn type_at(&self, cursor: &Cursor<'_>) -> Option<(Span, Type)> {
        let module = module_of(cursor);
        typing::type_at(&module, cursor.files, cursor_position(cursor, &module)?)
    }

    fn type_of(&self, cursor: &Cursor<'_>, source: &str) -> Option<Type> {
        let module = module_of(cursor);
        let position = cursor_position(cursor, &module)?;
        let type_of = |source: &str| typing::type_of(&module, cursor.files, position, source);

        // These names are not values themselves, so their type is built from those of their attributes.
        let names: &[&str] = match source {
            "each" => &["key", "value"],
            "count" => &["index"],
            "path" => &["module", "root", "cwd"],
            "terraform" | "tofu" => &["workspace"],
            _ => return type_of(source),
        };

        let field = |name: &&str| Some(Field::new(*name, type_of(&format!("{source}.{name}"))?));
        Some(Type::object(names.iter().filter_map(field)))
    }

    fn values_of(&self, cursor: &Cursor<'_>, source: &str) -> Vec<Type> {
        values::of_symbol(cursor, source)
    }

    fn hints(&self, cursor: &Cursor<'_>, range: Span, environment: Option<&str>) -> Vec<Hint> {
        values::hints(cursor, range, environment)
    }

    fn foreign_names(&self, cursor: &Cursor<'_>) -> ForeignNames {
        let module = cursor.files.get::<Module>(module_directory(&cursor.path, cursor.files));
        let toolchain = Toolchain::of(&module, cursor.files);
        let tool = match toolchain.selected() {
            Some(pin) => pin.tool,
            None if toolchain.is_opentofu() => Tool::OpenTofu,
            None => return ForeignNames::default(),
        };

        let (kind, blocks) = match cursor.blocks.last() {
            Some(block) if block.block_type == "backend" => (Kind::Backend, block.labels.join(".")),
            _ if Role::of_file(&cursor.path) == Role::Test => {
                (Kind::Test, cursor.block_types().join("."))
            }
            _ => (Kind::Item, cursor.block_types().join(".")),
        };
        let names = |kind| {
            let rows = features::TABLE
                .iter()
                .filter(move |row| row.kind == kind && row.since.of(tool).is_none());
            rows.flat_map(|row| row.names.iter().copied())
        };
        let paths = names(kind).map(|path| path.rsplit_once('.').unwrap_or(("", path)));
        let items = paths.filter(|(outer, _)| *outer == blocks).map(|(_, name)| name).collect();
        ForeignNames { items, functions: names(Kind::Function).collect() }
    }

    fn hover(&self, cursor: &Cursor<'_>) -> Option<(String, Span)> {
        values::hover(cursor).or_else(|| providers::hover(cursor))
    }

    fn main_file(&self, directory: &Path, files: Files<'_>) -> Option<PathBuf> {
        let mut paths = module_paths(directory, files);
        paths.retain(|path| Role::of_file(path).is_configuration());

        let is_main = |path: &&PathBuf| matches!(Role::of(path), (_, "main"));
        paths.iter().find(is_main).or(paths.first()).cloned()
    }
}

/// Returns the items of a block whose label selects its body, such as `backend "s3"`.
fn items_by_label(block_type: &str, label: &str) -> Option<Vec<Item>> {
    let (schema, body) = grammar::by_label(block_type)?.named(label)?;
    Some(schema.body(body).items.clone())
}

fn module_of(cursor: &Cursor<'_>) -> Arc<Module> {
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

fn cursor_position(cursor: &Cursor<'_>, module: &Module) -> Option<Position> {
    let file = module.files.iter().position(|file| file.path == cursor.path)?;
    Some(Position { file: FileId::new(file), offset: cursor.offset })
}

/// Returns the addresses of the symbols of some kinds, except for the one around the cursor.
fn other_addresses(cursor: &Cursor<'_>, kinds: &[SymbolKind]) -> Option<Vec<String>> {
    let module = module_of(cursor);
    let Position { file, offset } = cursor_position(cursor, &module)?;

    let others = kinds
        .iter()
        .flat_map(|kind| module.symbols(*kind))
        .filter(|declaration| declaration.file != file || !declaration.span.contains(offset));

    // A provider is referred to without a prefix, as in `provider = aws.west`.
    let mut addresses: Vec<String> = others
        .map(|other| other.symbol.address.trim_start_matches("provider.").to_owned())
        .collect();
    addresses.sort();
    Some(addresses)
}
