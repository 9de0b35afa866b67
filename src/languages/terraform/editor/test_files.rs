//! Completion in test files, whose references lead into the module that a `run` block runs.

use crate::db::ParsedFile;
use crate::id::FileId;
use crate::languages::interface::editor::EditorCursor;
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::environments::test_run::directory_of_run;
use crate::languages::terraform::model::{Module, SymbolKind};
use crate::languages::terraform::typing::{self, ModulePosition};
use crate::semantic::types::{ObjectField, Type};
use crate::syntax::document::Node;
use std::sync::Arc;

/// Returns the type of `source`. For the start of an address, such as `output`, it has the names that can follow.
pub(super) fn type_of(cursor: &EditorCursor<'_>, source: &str) -> Option<Type> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let started_runs: Vec<Node<'_>> = file
        .document()?
        .top_level()
        .blocks("run", 1)
        .filter(|run| (run.header().start as usize) < cursor.offset)
        .collect();

    // The last of these runs may be the one that is being written.
    let is_in_run = cursor.blocks.first().is_some_and(|block| block.block_type == "run");
    let (current_run, earlier_runs) = match started_runs.split_last() {
        Some((last, earlier)) if is_in_run => (Some(*last), earlier),
        _ => (None, &started_runs[..]),
    };

    match source.split('.').collect::<Vec<_>>()[..] {
        ["run"] => {
            let labels = earlier_runs.iter().filter_map(|run| run.label());
            Some(Type::object(labels.map(|label| ObjectField::new(label.text, Type::UNKNOWN))))
        }
        ["run", label] => {
            let run =
                earlier_runs.iter().find(|run| run.label().is_some_and(|own| own.text == label))?;
            names_after("output", &*tested_module(cursor, Some(*run))?)
        }
        _ => {
            let module = tested_module(cursor, current_run)?;
            names_after(source, &module).or_else(|| {
                let first_file = module.configuration_files().next();
                let position = ModulePosition {
                    file: first_file.map_or(FileId::FIRST, |(file, _)| file),
                    offset: 0,
                };
                typing::type_of_source(&module, cursor.files, position, source)
            })
        }
    }
}

/// Returns the module that a `run` block runs, or else the module that the file belongs to.
fn tested_module(cursor: &EditorCursor<'_>, run: Option<Node<'_>>) -> Option<Arc<Module>> {
    let owner = cursor.files.get::<Module>(&owning_module(&cursor.path, cursor.files)?);
    match run {
        Some(run) => Some(cursor.files.get(&directory_of_run(run, &owner, cursor.files)?)),
        None => Some(owner),
    }
}

/// Returns an object with the names that follow `start` in the addresses of a module, if there are any.
fn names_after(start: &str, module: &Module) -> Option<Type> {
    let declarations = module
        .declarations
        .iter()
        .filter(|declaration| declaration.symbol.kind != SymbolKind::Provider);
    let fields: Vec<_> = declarations
        .filter_map(|declaration| {
            declaration.symbol.address.strip_prefix(start)?.strip_prefix('.')?.split('.').next()
        })
        .map(|name| ObjectField::new(name, Type::UNKNOWN))
        .collect();
    if fields.is_empty() { None } else { Some(Type::object(fields)) }
}
