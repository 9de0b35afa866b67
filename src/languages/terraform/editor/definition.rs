//! "Go to definition" for the names that are not symbols of the repository: provider configurations, `each` and
//! `count`, the interface of a remote module, and the paths of files.

use super::module_of;
use super::module_symbol::ModuleSymbol;
use super::occurrences::occurrences;
use super::schema_hover::word_at;
use crate::db::Files;
use crate::languages::interface::editor::{EditorCursor, EditorTarget};
use crate::languages::interface::symbols::Symbol;
use crate::languages::terraform::constructs::needed_paths::{PathUsage, read_path};
use crate::languages::terraform::model::{
    ConstantScope, Declaration, FileDefinitions, FileReferences, Module, ModuleSources, SymbolKind,
    module_paths,
};
use crate::languages::terraform::purpose::running_roots::RootModules;
use crate::semantic::types::READING_FUNCTIONS;
use crate::source::file_types::Role;
use crate::span::Span;
use std::path::{Path, PathBuf};

pub(super) fn find_definition(cursor: &EditorCursor<'_>) -> Option<EditorTarget> {
    let module = module_of(cursor);
    provider_configuration(cursor, &module)
        .or_else(|| source_of_call(cursor, &module))
        .or_else(|| name_in_called_module(cursor, &module))
        .or_else(|| repetition_argument(cursor, &module))
}

/// Returns the file that the call at the cursor reads.
pub(super) fn find_read_file(cursor: &EditorCursor<'_>) -> Option<PathBuf> {
    let (module, files) = (module_of(cursor), cursor.files);
    let sources = ModuleSources::new(&module, files);

    cursor.file_of_call(&READING_FUNCTIONS, &mut |tree, call| {
        let (path, usage) = read_path(call, tree.source(), &mut ConstantScope::new(&sources))?;
        if usage == PathUsage::FileOfRoot
            && let Some(file) = RootModules::of(&module, files)
                .iter()
                .find_map(|root| files.file(&root.directory, &path))
        {
            return Some(file);
        }
        files.file(&module.directory, &path)
    })
}

/// Returns the start of the file that readers of the module in `directory` start with.
pub(crate) fn start_of_module(directory: &Path, files: Files<'_>) -> Option<EditorTarget> {
    Some(EditorTarget { path: main_file(directory, files)?, span: Span::default() })
}

/// Returns `main.tf`, or else the first configuration file of the module in `directory`.
pub(super) fn main_file(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let mut paths = module_paths(directory, files);
    paths.retain(|path| Role::of_file(path).is_configuration());

    let is_main = |path: &&PathBuf| matches!(Role::of(path), (_, "main"));
    paths.iter().find(is_main).or(paths.first()).cloned()
}

/// Returns the definition of a `symbol` in the module in `directory`.
pub(crate) fn definition_in_module(
    symbol: &Symbol,
    directory: &Path,
    files: Files<'_>,
) -> Option<EditorTarget> {
    let symbol = ModuleSymbol::from_symbol(symbol)?;
    let module = files.get::<Module>(directory);
    let declaration = module
        .declarations
        .iter()
        .find(|declaration| symbol.has_address_of(&declaration.symbol))?;
    Some(name_of(declaration, &module))
}

/// From `aws.west` in `provider = aws.west` or in `providers = { aws = aws.west }`.
fn provider_configuration(cursor: &EditorCursor<'_>, module: &Module) -> Option<EditorTarget> {
    let file = cursor.files.get::<FileReferences>(&cursor.path);
    let reference = file.references.iter().find(|reference| {
        reference.symbol.kind == SymbolKind::Provider && reference.span.reaches(cursor.offset)
    })?;
    Some(name_of(module.symbol(&reference.symbol.address)?, module))
}

/// From the `source` of a call.
fn source_of_call(cursor: &EditorCursor<'_>, module: &Module) -> Option<EditorTarget> {
    let call = declaration_around(cursor, module)?;
    if !call.source()?.span.reaches(cursor.offset) {
        return None;
    }
    start_of_module(&module.locate_call(call, cursor.files).ok()?.directory, cursor.files)
}

/// From an argument of a call, or from `id` in `module.network.id`.
fn name_in_called_module(cursor: &EditorCursor<'_>, module: &Module) -> Option<EditorTarget> {
    let EditorCursor { path, offset, files, .. } = cursor;
    let definitions = files.get::<FileDefinitions>(path);
    let occurrence = occurrences(&definitions, &files.get(path), module)
        .into_iter()
        .find(|occurrence| occurrence.name.reaches(*offset))?;

    let [call_name] = ModuleSymbol::from_symbol(&occurrence.symbol)?.call_path[..] else {
        return None;
    };
    let call = module.find_by_names(SymbolKind::Module, &[call_name])?;
    let child = module.locate_call(call, *files).ok()?;
    definition_in_module(&occurrence.symbol, &child.directory, *files)
}

/// From `each` to `for_each`, and from `count` in `count.index` to the argument `count`.
fn repetition_argument(cursor: &EditorCursor<'_>, module: &Module) -> Option<EditorTarget> {
    let text = cursor.files.text(&cursor.path)?;
    let word = word_at(&text, cursor.offset)?.range();
    let argument = match &text[word.clone()] {
        _ if text[..word.start].ends_with('.') => return None,
        "each" => "for_each",
        "count" => "count",
        _ => return None,
    };

    // An override file can replace the argument, so it is taken from the block at the cursor itself.
    let declaration = declaration_around(cursor, module)?;
    let sources = ModuleSources::new(module, cursor.files);
    let span = sources.node(declaration.file, declaration.node)?.attribute(argument)?.header();
    Some(EditorTarget { path: cursor.path.clone(), span })
}

fn declaration_around<'m>(
    cursor: &EditorCursor<'_>,
    module: &'m Module,
) -> Option<&'m Declaration> {
    module.declarations.iter().find(|declaration| {
        module.files[declaration.file].path == cursor.path
            && declaration.span.contains(cursor.offset)
    })
}

fn name_of(declaration: &Declaration, module: &Module) -> EditorTarget {
    EditorTarget { path: module.files[declaration.file].path.clone(), span: declaration.name }
}
