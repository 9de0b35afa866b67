//! Types and completion in Terraform files.

mod moved;
mod providers;
mod rename;
mod symbols;

use crate::terraform::analyzer::Terraform;

use crate::analysis::editor::{Cursor, Editor, Header};
use crate::db::Files;
use crate::eval;
use crate::schema::evaluate::value_of;
use crate::schema::rules::AttributeRules;
use crate::schema::{
    Attribute, Item, Value, {self},
};
use crate::span::Span;
use crate::syntax::document::{Block, Document};
use crate::syntax::parse::expression;
use crate::terraform::editor::symbols::{follow, owning_module};
use crate::terraform::{ModuleFiles, Role, SymbolKind, grammar, module_directory, typing};
use crate::text::shorten;
use crate::types::{Field, Functions, Type, constraint};
use std::path::{Path, PathBuf};
use std::sync::Arc;

const TYPES: [&str; 10] =
    ["string", "number", "bool", "any", "list", "set", "map", "object", "tuple", "optional"];

impl Editor for Terraform {
    fn items(&self, cursor: &Cursor<'_>) -> Vec<Item> {
        if let Some(items) = providers::items(cursor) {
            return items;
        }
        let Cursor { path, files, .. } = cursor;
        let label = cursor.blocks.last().and_then(|block| block.labels.first());
        let directory = match (Role::of(path).0, &cursor.block_types()[..], label) {
            (Role::Values, [], _) | (Role::Test, [.., "variables"], _) => {
                owning_module(path, *files)
            }
            (_, ["module"], Some(name)) => follow(module_directory(path), name, *files),
            (_, [.., block_type], Some(label)) => {
                let body = grammar::by_label(block_type).and_then(|bodies| bodies.named(label));
                return body
                    .map(|(schema, body)| schema.body(body).items.clone())
                    .unwrap_or_default();
            }
            _ => None,
        };
        directory.map(|directory| inputs(&directory, *files)).unwrap_or_default()
    }

    fn labels(&self, cursor: &Cursor<'_>, header: &Header) -> Vec<String> {
        if let Some(labels) = providers::labels(cursor, header) {
            return labels;
        }
        let bodies = grammar::by_label(&header.block_type).filter(|_| header.labels.is_empty());
        bodies.iter().flat_map(|bodies| bodies.names()).map(str::to_owned).collect()
    }

    fn values(&self, cursor: &Cursor<'_>, attribute: &str) -> Option<Vec<String>> {
        use SymbolKind::{Data, Ephemeral, Module, Provider, Resource};
        let words: &[&str] = match (&cursor.block_types()[..], attribute) {
            (["locals"], _) => return None,
            ([], _) | (["variable"], "default") => &[],
            (["variable" | "output"], "type") => &TYPES,
            ([_], "depends_on") => return addresses(cursor, &[Resource, Data, Ephemeral, Module]),
            ([_], "provider" | "providers") => return addresses(cursor, &[Provider]),
            (["moved" | "import"], "to") => return addresses(cursor, &[Resource, Module]),
            ([_, "lifecycle"], "replace_triggered_by") => return addresses(cursor, &[Resource]),
            ([_, "lifecycle"], "ignore_changes") => return Some(providers::ignorable(cursor)),
            (["variable"], _) | ([_, "lifecycle"], "create_before_destroy" | "prevent_destroy") => {
                &[]
            }
            ([.., block_type], _) => grammar::keywords(block_type, attribute)?,
        };
        Some(words.iter().map(ToString::to_string).collect())
    }

    fn functions(&self, cursor: &Cursor<'_>) -> Option<&'static Functions> {
        (Role::of(&cursor.path).0 != Role::Values).then(|| &*typing::FUNCTIONS)
    }

    fn type_at(&self, cursor: &Cursor<'_>) -> Option<(Span, Type)> {
        let (module, position) = locate(cursor)?;
        typing::type_at(&module, cursor.files, position)
    }

    fn type_of(&self, cursor: &Cursor<'_>, source: &str) -> Option<Type> {
        let (module, position) = locate(cursor)?;
        let type_of = |source: &str| typing::type_of(&module, cursor.files, position, source);
        // These names are not values themselves.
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

    fn hover(&self, cursor: &Cursor<'_>) -> Option<(String, Span)> {
        providers::hover(cursor)
    }

    fn main_file(&self, directory: &Path, files: Files<'_>) -> Option<PathBuf> {
        let paths = ModuleFiles::paths(directory, files).into_iter();
        paths
            .filter(|path| Role::of(path).0.is_configuration())
            .min_by_key(|path| Role::of(path).1 != "main")
    }
}

/// Returns the module of the cursor, the index of its file, and its offset.
fn locate(cursor: &Cursor<'_>) -> Option<(Arc<ModuleFiles>, (usize, u32))> {
    let module = cursor.files.get::<ModuleFiles>(module_directory(&cursor.path));
    let file = module.files.iter().position(|file| file.path == cursor.path)?;
    Some((module, (file, cursor.offset as u32)))
}

/// Returns the addresses of the symbols of some kinds, except for the one around the cursor.
fn addresses(cursor: &Cursor<'_>, kinds: &[SymbolKind]) -> Option<Vec<String>> {
    let (unit, (file, _)) = locate(cursor)?;
    let module = unit.module();
    let symbols = kinds.iter().flat_map(|kind| module.symbols(*kind));
    let mut addresses: Vec<String> = symbols
        .filter(|it| it.file != file || !it.first.span.range().contains(&cursor.offset))
        .map(|it| it.first.symbol.address.trim_start_matches("provider.").to_owned())
        .collect();
    addresses.sort();
    Some(addresses)
}

/// Returns the variables of the module in `directory`, as the attributes that set them.
pub(crate) fn inputs(directory: &Path, files: Files<'_>) -> Vec<Item> {
    let (unit, (schema, root)) = (files.get::<ModuleFiles>(directory), grammar::MODULE.root());
    let own = unit
        .files
        .iter()
        .filter(|file| matches!(file.index.names.role, Role::Terraform | Role::OpenTofu));
    let mut items = Vec::new();
    for document in own.filter_map(|file| file.parsed.document()) {
        let variables = document.top_level_blocks("variable", schema, root);
        items.extend(variables.iter().filter_map(|block| input(document, block)));
    }
    items
}

fn input<'t>(document: Document<'t>, variable: &Block<'t>) -> Option<Item> {
    let (text, mut rules) = (document.text(), AttributeRules::default());
    for (name, value) in document.values(variable.body) {
        let written = &text[value.span().range()];
        match &*name.text {
            "type" => rules.of = declared_type(written.trim_matches('"')).unwrap_or_default(),
            "default" => rules.default = Some(shorten(written)),
            "sensitive" => rules.sensitive = written != "false",
            "description" => {
                if let Some(eval::Value::String(description)) = value_of(text, value) {
                    rules.description = Some(description);
                }
            }
            _ => {}
        }
    }
    let (name, required) =
        (variable.labels.first()?.text.to_string().into(), rules.default.is_none());
    Some(Item::Attribute(Attribute {
        name,
        required,
        value: Value::Any,
        rules: Some(Box::new(rules)),
    }))
}

fn declared_type(source: &str) -> Option<schema::types::Type> {
    // Printing it removes the defaults of optional attributes, which schemas do not have.
    let of = constraint(&expression(source)?, source, &|span| span, &mut Vec::new());
    schema::types::Type::read(&expression(&of.to_string())?).ok()
}
