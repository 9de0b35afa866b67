//! Answers the queries of lints about a module. Each answer is computed when it is first needed.

use crate::db::Files;
use crate::diagnostic::{RelatedFile, Severity};
use crate::id::{DeclarationId, FileId};
use crate::languages::interface::TypedUnit;
use crate::languages::terraform::environments::declared::find_file_users;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleFile, ModuleReferences, ModuleSources, callers,
};
use crate::languages::terraform::pass::{ModuleAnalysis, ModuleQueries};
use crate::languages::terraform::purpose::running_roots::RootModules;
use crate::semantic::types::{Marks, Type};
use crate::span::Span;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::reach::{null_test, visit_parts};
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::cell::{OnceCell, RefCell};
use std::sync::Arc;

/// The implementation of [`ModuleQueries`] for one check of a module.
pub(super) struct CachedQueries<'a> {
    module: &'a Arc<Module>,
    sources: &'a ModuleSources<'a>,
    files: Files<'a>,
    analysis: &'a ModuleAnalysis<'a>,
    roots: RootModules<'a>,
    /// The module that each `module` block calls, if it can be found.
    child_modules: RefCell<HashMap<DeclarationId, Option<Arc<Module>>>>,
    /// The expressions that the module compares with `null`, each with the places where it does.
    null_test_operands: OnceCell<HashMap<Fingerprint, Vec<(FileId, Span)>>>,
}

impl<'a> CachedQueries<'a> {
    pub(super) fn new(analysis: &'a ModuleAnalysis<'a>) -> Self {
        Self {
            module: analysis.module,
            sources: analysis.sources,
            files: analysis.files,
            analysis,
            roots: RootModules::of(analysis.module, analysis.files),
            child_modules: RefCell::default(),
            null_test_operands: OnceCell::new(),
        }
    }

    /// Returns the operands of all comparisons such as `var.a == null` in the module.
    fn find_null_tests(&self) -> HashMap<Fingerprint, Vec<(FileId, Span)>> {
        // This search only avoids parsing the values that cannot have such a comparison.
        let may_have_test = |source: &str| source.contains("null");

        let mut operands = HashMap::<_, Vec<_>>::default();
        for file in self.module.file_ids() {
            let Some(expressions) = self.sources.expressions(file) else { continue };
            expressions.visit_trees(may_have_test, |tree| {
                visit_parts(tree.expression(), &mut |part, _| {
                    if let Some((operand, _)) = null_test(part) {
                        operands
                            .entry(Fingerprint::of(operand))
                            .or_default()
                            .push((file, tree.span_of(operand)));
                    }
                });
            });
        }
        operands
    }
}

impl ModuleQueries for CachedQueries<'_> {
    fn references(&self) -> &ModuleReferences {
        self.analysis.references()
    }

    fn child_module_of(&self, call: &Declaration) -> Option<Arc<Module>> {
        let mut child_modules = self.child_modules.borrow_mut();
        child_modules
            .entry(call.id)
            .or_insert_with(|| self.module.child_module_of(call, self.files))
            .clone()
    }

    fn holds_on_all_call_chains(&self, test: &dyn Fn(&Module) -> bool) -> bool {
        self.roots.holds_on_all_chains(test)
    }

    fn callers(&self) -> Vec<Arc<Module>> {
        let directories = callers(&self.module.directory, self.files);
        directories.iter().map(|caller| self.files.get(caller)).collect()
    }

    fn text(&self, file: FileId) -> Arc<str> {
        Arc::clone(&self.sources.parsed(file).text)
    }

    fn as_related_file(&self, file: FileId) -> Arc<RelatedFile> {
        let module_file = &self.module.files[file];
        if module_file.is_own() {
            return self.files.get(&module_file.path);
        }

        // The file is added by Terragrunt, so its text is taken from the module.
        Arc::new(RelatedFile::new(self.files.shown(&module_file.path), self.sources.text(file)))
    }

    fn severity_at(&self, file: FileId, span: Span) -> Severity {
        self.analysis.typing().severity_at(file, span)
    }

    fn module_of_values(&self, file: &ModuleFile) -> Option<Arc<Module>> {
        if let Some(directory) = self.analysis.module_of_values(file) {
            return Some(self.files.get(directory));
        }
        if self.module.has_primary_file() && !self.module.has_only_settings() {
            return None;
        }

        // The file is not next to any module, so it is for the first module whose environments load it.
        let users = find_file_users(&file.path, self.files);
        Some(self.files.get(users.first()?))
    }

    fn modules_that_load(&self, file: &ModuleFile) -> Vec<Arc<Module>> {
        find_file_users(&file.path, self.files).iter().map(|user| self.files.get(user)).collect()
    }

    fn null_tests(&self, expression: &Expression) -> &[(FileId, Span)] {
        let operands = self.null_test_operands.get_or_init(|| self.find_null_tests());
        operands.get(&Fingerprint::of(expression)).map_or_default(Vec::as_slice)
    }

    fn analysis(&self) -> &ModuleAnalysis<'_> {
        self.analysis
    }
}

impl TypedUnit for CachedQueries<'_> {
    fn type_at(&self, file: FileId, span: Span) -> Option<Type> {
        // An override file that is not there yet can change any type.
        let marks = Marks::DEFERRED.when(self.module.may_be_overridden());
        Some(self.analysis.typing().types.get(file, span)?.marked(marks))
    }

    fn is_single_instance(&self, address: &str) -> Option<bool> {
        if let Some(declaration) = self.module.symbol(address) {
            return Some(declaration.resource().is_some() && declaration.repetition.is_none());
        }

        let mut undefined = self.references().undefined_references(self.module);
        // An undefined name may be defined in any way in a file that is missing.
        if undefined.any(|(_, reference)| *reference.symbol.address == *address) {
            return None;
        }

        // The address is not a reference, so it starts with the variable of a loop.
        Some(false)
    }

    fn may_expect_null(&self, file: FileId, span: Span, expression: &Expression) -> bool {
        self.analysis.may_expect_null(file, span, expression, &[])
    }

    fn is_never_null_in_known_runs(
        &self,
        file: FileId,
        span: Span,
        expression: &Expression,
    ) -> bool {
        let Some(values) = self.analysis.possible_values_at(file, span) else { return false };

        // A module that compares the expression with `null` expects that value.
        values.iter().all(Type::is_never_null) && self.null_tests(expression).is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::Diagnostic;
    use crate::languages::interface::Options;
    use crate::languages::terraform::pass::ModuleContext;
    use crate::project::{Overrides, Project};

    const NAME: &str = "open-network";

    fn check(context: &ModuleContext<'_>) {
        for network in context.resources("aws_vpc") {
            let Some(range) = context.argument(network, "cidr_block") else { continue };

            for value in context.values_in_all_instances(range) {
                if value.as_str() == Some("0.0.0.0/0") {
                    let message = "this network contains all addresses";
                    context.report_value(&value, Diagnostic::new(NAME, value.span, message));
                }
            }
        }
    }

    #[test]
    fn the_example_of_the_guide_finds_a_value_in_a_variable_file() {
        let words = |text: &str| text.split_whitespace().collect::<String>();
        let guide = include_str!("../../../../CONTRIBUTING.md");
        let example = guide
            .split("```")
            .find_map(|code| Some(&code[code.find("fn check(context: &ModuleContext")?..]))
            .unwrap();
        assert!(words(include_str!("queries.rs")).contains(&words(example)));

        let directory = std::path::absolute("/memory").unwrap();
        let main =
            "variable \"range\" {}\nresource \"aws_vpc\" \"a\" {\n  cidr_block = var.range\n}\n";
        let texts = [
            ("main.tf", main),
            ("dev.tfvars", "range = \"10.0.0.0/16\"\n"),
            ("live.tfvars", "range = \"0.0.0.0/0\"\n"),
        ];
        let texts = texts.map(|(name, text)| (directory.join(name), text.into()));
        let project = Project::in_memory(texts, Overrides::default()).unwrap();

        let files = project.workspace().files();
        let module = files.get::<Module>(&directory);
        let sources = ModuleSources::new(&module, files);
        let analysis = ModuleAnalysis::new(&module, &sources, files);
        let queries = CachedQueries::new(&analysis);
        let options = Options::default();
        let context = ModuleContext::new(&module, &queries, options.of_lint(NAME, &[]));
        check(&context);

        let [reported] = &context.into_diagnostics()[..] else { panic!("one diagnostic") };
        let cause = &reported.diagnostic.related[0];
        assert_eq!(cause.message, "`range` is set here");
        assert!(cause.file.as_ref().unwrap().path.ends_with("live.tfvars"));
    }
}
