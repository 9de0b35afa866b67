//! The answers to what passes ask about a module. Each is computed when it is first needed.

use super::deployed::with_added_files;
use crate::analysis::{Resource, TypedUnit};
use crate::db::Files;
use crate::diagnostic::{RelatedFile, Severity};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{
    Argument, Declaration, Module, References, Sources, SymbolKind, callers, reachable,
};
use crate::terraform::pass::{Analysis, ModuleQueries};
use crate::types::{Marks, Type};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, TraversalOperator};
use std::cell::{OnceCell, RefCell};
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub(super) struct Queries<'a> {
    module: &'a Arc<Module>,
    sources: &'a Sources<'a>,
    files: Files<'a>,
    analysis: &'a Analysis<'a>,
    references: OnceCell<References>,
    roots: OnceCell<Vec<Arc<Module>>>,
    /// By the id of the call.
    called: RefCell<HashMap<usize, Option<Arc<Module>>>>,
    /// By the id of the variable.
    nullable: RefCell<HashMap<usize, bool>>,
}

impl<'a> Queries<'a> {
    pub(super) fn new(analysis: &'a Analysis<'a>) -> Self {
        Self {
            module: analysis.module,
            sources: analysis.sources,
            files: analysis.files,
            analysis,
            references: OnceCell::new(),
            roots: OnceCell::new(),
            called: RefCell::default(),
            nullable: RefCell::default(),
        }
    }

    /// Checks whether a variable is `null` by default, the module tests it for that, or it is given
    /// something that is not a written list or object.
    fn may_be_null(&self, variable: &Declaration) -> bool {
        let items = self.sources.items(variable);
        let written = |name: &str| items.iter().find(|item| item.is(name)).map(|item| item.word());
        if written("nullable") == Some("false") {
            return false;
        }
        let name = variable.symbol.name();
        let tests = ["==", "!="].map(|operator| format!("var.{name} {operator} null"));
        let has_test =
            |file: usize| tests.iter().any(|test| self.sources.text(file).contains(test));
        let may_pass_null =
            |argument: &Argument| *argument.name.name == *name && !argument.is_collection;
        let caller_may_pass_null = |caller: &Module| {
            caller.call_blocks().flat_map(|block| &block.call.arguments).any(may_pass_null)
        };
        written("default").is_some_and(|default| !default.starts_with(['[', '{']))
            || (0..self.module.files.len()).any(has_test)
            || self.module.files.iter().flat_map(|file| &file.values).any(may_pass_null)
            || callers(&self.module.directory, self.files)
                .iter()
                .any(|caller| caller_may_pass_null(&self.files.get(caller)))
    }
}

/// Returns the root modules that run the module in `directory`, with the files that Terragrunt adds to them.
fn roots_of(directory: &Path, files: Files<'_>) -> Vec<Arc<Module>> {
    let as_root = |directory: &PathBuf| {
        let module = files.get::<Module>(directory);
        if let Some(whole) = with_added_files(&module, files).filter(|whole| whole.is_deployed) {
            return Some(Arc::new(whole));
        }
        (module.has_backend() || callers(directory, files).is_empty()).then_some(module)
    };
    reachable(directory, |called| callers(called, files)).iter().filter_map(as_root).collect()
}

impl ModuleQueries for Queries<'_> {
    fn references(&self) -> &References {
        self.references.get_or_init(|| References::of(self.module, self.files))
    }

    fn called(&self, call: &Declaration) -> Option<Arc<Module>> {
        let mut called = self.called.borrow_mut();
        called.entry(call.id).or_insert_with(|| self.module.called(call, self.files)).clone()
    }

    fn all_roots(&self, test: &dyn Fn(&Module) -> bool) -> bool {
        let roots = self.roots.get_or_init(|| roots_of(&self.module.directory, self.files));
        !roots.is_empty() && roots.iter().all(|root| test(root))
    }

    fn text(&self, file: usize) -> Arc<str> {
        Arc::clone(&self.sources.parsed(file).text)
    }

    fn related(&self, file: usize) -> Arc<RelatedFile> {
        let source = &self.module.files[file];
        if source.is_own() {
            return self.files.get(&source.path);
        }
        Arc::new(RelatedFile::new(self.files.shown(&source.path), self.sources.text(file)))
    }

    fn severity_at(&self, file: usize, span: Span) -> Severity {
        self.analysis.typing().severity_at(file, span)
    }

    fn analysis(&self) -> &Analysis<'_> {
        self.analysis
    }
}

impl TypedUnit for Queries<'_> {
    fn type_at(&self, file: usize, span: Span) -> Option<Type> {
        // An override file that is not there yet can change any type.
        let marks = Marks::DEFERRED.when(!self.module.is_complete);
        Some(self.analysis.typing().types.get(file, span)?.marked(marks))
    }

    fn resources(&self, type_name: &str) -> Vec<Resource<'_>> {
        let is_wanted = |declaration: &&Declaration| {
            declaration.symbol.kind == SymbolKind::Resource
                && declaration.symbol.type_name() == Some(type_name)
                && self.module.is_reliable(declaration)
        };
        let resource = |declaration: &Declaration| {
            let block: Node<'_> = self.sources.nodes(declaration).next()?;
            let schema = self.analysis.typing().schemas[declaration.id].clone();
            Some(Resource { block, items: self.sources.items(declaration), schema })
        };
        self.module.declarations.iter().filter(is_wanted).filter_map(resource).collect()
    }

    fn is_never_null(&self, expression: &Expression) -> bool {
        if let Expression::Traversal(traversal) = expression
            && traversal.expr.as_variable().is_some_and(|root| root.as_str() == "var")
            && let [step] = &traversal.operators[..]
            && let TraversalOperator::GetAttr(name) = step.value()
            && let Some(variable) = self.module.named(SymbolKind::Variable, &[name])
        {
            return !*self
                .nullable
                .borrow_mut()
                .entry(variable.id)
                .or_insert_with(|| self.may_be_null(variable));
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::{UnitContext, UnitFile, UnitPass};
    use crate::diagnostic::Diagnostic;
    use crate::project::{Overrides, Project};

    const MODULE: &str = r#"
        variable "zones" { type = list(string) }
        resource "aws_vpc" "main" { cidr_block = "10.${1 + 1}.0.0/16" }
        output "first" { value = var.zones[0] }
    "#;

    /// Reports what it finds out about the module.
    fn describe(context: &UnitContext<'_>) {
        let say = |node: Node<'_>, fact: String| {
            context.report(node.file, Diagnostic::new("", node.header(), fact));
        };
        for network in context.resources("aws_vpc") {
            let range = context.value_of(network.attribute("cidr_block").unwrap());
            say(network.block, range.as_str().unwrap().to_owned());
            say(network.block, network.schema.unwrap().get("tags").unwrap().value().to_string());
        }
        for output in context.blocks("output", 1) {
            say(output, context.value_of(output.attribute("value").unwrap()).to_string());
        }
    }

    #[test]
    fn a_pass_gets_blocks_values_types_and_schemas() {
        let directory = std::path::absolute("/memory").unwrap();
        let path = &*directory.join("main.tf");
        let project =
            Project::in_memory([(path.into(), MODULE.into())], Overrides::default()).unwrap();
        let files = project.workspace().files();
        let module = files.get::<Module>(&directory);
        let sources = Sources::new(&module, files);
        let file = UnitFile { index: 0, path, document: sources.valid_document(0).unwrap() };
        let analysis = Analysis::new(&module, &sources, files);
        let queries = Queries::new(&analysis);
        let found = UnitPass(describe).run(&[file], &queries);
        let facts: Vec<_> = found.iter().map(|found| &found.diagnostic.message).collect();
        assert_eq!(facts, ["10.2.0.0/16", "map(string)", "string"]);
    }
}
