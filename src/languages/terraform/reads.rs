//! Collects the paths in the code, the inputs, and the tests of a module.

use super::deployment::ValueSource;
use super::environments::declared::DeclaredEnvironments;
use super::environments::guess::EnvironmentGuess;
use super::model::{ConstantScope, Module, ModuleSources, SymbolKind};
use crate::db::{Files, ParsedFile};
use crate::languages::interface::{PathCollector, Reads, Usage};
use crate::semantic::types::NoScope;
use crate::source::file_types::Role;
use crate::syntax::document::{Node, PlainText, ValueTree};
use crate::syntax::parse::first_argument;
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Adds the paths in all parts of the module in the directory of `reads`.
pub(super) fn add_module(reads: &mut Reads, files: Files<'_>) {
    let module = files.get::<Module>(&reads.directory);
    add_code(&module, reads, files);
    add_inputs(&module, reads, files);
    for test in module.files.iter().filter(|file| file.role == Role::Test) {
        add_file(&test.path, reads, files);
    }
}

/// Adds the paths in the expressions of a module.
pub(super) fn add_code(module: &Module, reads: &mut Reads, files: Files<'_>) {
    let sources = ModuleSources::new(module, files);
    let ids = module.configuration_files().map(|(file, _)| file);
    let searched: Vec<_> = ids.filter(|file| reads.may_matter(sources.text(*file))).collect();
    if searched.is_empty() {
        return;
    }

    let mut scope = ConstantScope::with_outputs(&sources, files);
    let mut collector = PathCollector::new(&mut scope, reads);

    if let Some(templates) = template_attributes(&sources) {
        collector.usage_of_texts = Usage::Rendered;
        for attribute in templates {
            collector.add_item(attribute);
        }

        // A text can also reach a template in ways that aren't followed, like through a variable.
        collector.usage_of_texts = Usage::MaybeRendered;
    }

    for block in searched.into_iter().flat_map(|file| sources.top_level(file)) {
        collector.add_item(block);
    }
}

/// Returns the attributes whose values `template_file` or `templatestring` render, unless the module has neither.
fn template_attributes<'a>(sources: &'a ModuleSources<'_>) -> Option<Vec<Node<'a>>> {
    let module = sources.module;
    let data = module
        .symbols(SymbolKind::Data)
        .filter(|data| data.symbol.type_name() == Some("template_file"));
    let mut attributes: Vec<_> =
        data.filter_map(|data| sources.argument(data, "template")).collect();
    let mut pending: Vec<_> =
        attributes.iter().filter_map(|it| it.tree()).flat_map(|tree| locals_in(&tree)).collect();

    let mut has_renderer = !attributes.is_empty();
    let candidates = module
        .configuration_files()
        .filter(|(file, _)| sources.text(*file).contains("templatestring"));
    for document in candidates.filter_map(|(file, _)| sources.valid_document(file)) {
        document.expressions(PlainText::None).visit_trees_with(&["templatestring"], |tree| {
            visit_parts(tree.expression(), &mut |part, _| {
                let Some(template) = first_argument(part, "templatestring") else { return };
                has_renderer = true;
                let code = document.text().get(tree.span_of(template).range());
                pending.extend(code.and_then(ValueTree::of_text).iter().flat_map(locals_in));
            });
        });
    }

    let mut visited = HashSet::default();
    while let Some(name) = pending.pop() {
        let Some(local) = module.find_by_names(SymbolKind::Local, &[&name]) else { continue };
        for attribute in sources.nodes(local).filter(|_| visited.insert(local.id)) {
            pending.extend(attribute.tree().iter().flat_map(locals_in));
            attributes.push(attribute);
        }
    }
    has_renderer.then_some(attributes)
}

/// Returns the names of the local values that an expression refers to.
fn locals_in(tree: &ValueTree<'_>) -> Vec<String> {
    let chains = selections(tree).into_iter().filter(|chain| chain.root_named("local").is_some());
    chains.filter_map(|chain| Some(chain.step(0)?.text.to_string())).collect()
}

/// Adds the paths in the inputs of a root. Returns the variable files that its environments load, whether they exist or not.
pub(super) fn add_inputs(module: &Module, reads: &mut Reads, files: Files<'_>) -> Vec<PathBuf> {
    let EnvironmentGuess { automatic: mut loaded_files, shared, selected, .. } =
        EnvironmentGuess::of(module, files);

    if let Some(environments) = DeclaredEnvironments::of(module, files) {
        loaded_files.extend(environments.absent.iter().map(|(_, missing)| missing.clone()));
        for source in environments.sources() {
            match source {
                ValueSource::Variable(inline) => reads.strings.extend([inline.text.clone()]),
                _ => loaded_files.extend(source.path().map(Path::to_owned)),
            }
        }
    } else {
        loaded_files.extend(selected.into_iter().map(|environment| environment.path));
        loaded_files.extend(shared);
    }

    for path in loaded_files.iter().filter_map(|path| files.file(&module.directory, path)) {
        add_file(&path, reads, files);
    }
    loaded_files
}

fn add_file(path: &Path, reads: &mut Reads, files: Files<'_>) {
    if !files.text(path).is_some_and(|text| reads.may_matter(&text)) {
        return;
    }

    let file = files.get::<ParsedFile>(path);
    for item in file.document().into_iter().flat_map(|document| document.top_level().iter()) {
        PathCollector::new(&mut NoScope, reads).add_item(item);
    }
}
