//! The lint pass for Terraform modules, and the queries that its context offers to lints.
//!
//! Each answer is computed when a lint first needs it, and is then shared with the other lints.

mod analysis;
pub(crate) mod deprecations;
pub(crate) mod encoded_json;
mod equal_blocks;
mod fixes;
mod nulls;
pub(crate) mod policies;
mod scenario_mistakes;
mod settings;
mod values;

pub(crate) use super::typing::reporter::InstanceId;
pub(crate) use analysis::ModuleAnalysis;
pub(crate) use equal_blocks::{ArgumentKey, EqualPair, may_be_random};
pub(crate) use fixes::is_written_by_hand;
pub(crate) use nulls::IdleTry;
pub(crate) use values::{InstanceValue, ScenarioInstance};

use super::evaluation::ScenarioResults;
use super::model::{Declaration, Module, ModuleReferences, ModuleSources, SymbolKind};
use super::origins::{ValueOrigin, origins};
use super::typing::analysis::legacy;
use super::typing::reporter::ModuleReporter;
use super::typing::{ModuleInterface, Typing};
use crate::db::Files;
use crate::diagnostic::omission::Omissions;
use crate::diagnostic::{Diagnostic, Location, RelatedFile, Severity, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::interface::{LintOptions, Pass};
use crate::languages::lint_files::migrations::Migration;
use crate::languages::terraform::guards::GuardContext;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terraform::tool::old_releases::has_quoted_type;
use crate::providers::SchemaMember;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::first_argument;
use crate::syntax::reach::visit_parts;
use crate::version::MinorRelease;
use hcl_edit::expr::Expression;
use policies::ModulePolicies;
use std::cell::{Cell, RefCell};
use std::ops::Deref;
use std::path::Path;
use std::sync::Arc;

/// The function with which a lint checks a module.
pub(crate) struct ModulePass(pub(crate) fn(&ModuleContext<'_>));

impl Pass for ModulePass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// A function that adds fixes to the diagnostics of one lint; see [`ModuleContext::fix_with`].
pub(crate) type ModuleFixer = fn(&ModuleContext<'_>, &mut [&mut UnitDiagnostic]);

/// The facts about a module that are not in its model.
pub(crate) trait ModuleQueries {
    /// Returns the references in all files of the module.
    fn references(&self) -> &ModuleReferences;

    /// Returns the module that a call runs, if it is local or installed.
    fn child_module_of(&self, call: &Declaration) -> Option<Arc<Module>>;

    /// Checks whether each chain of calls from a root module to this module has a module that passes `test`. Searches
    /// the repository.
    ///
    /// This suits version constraints, since a constraint in any module of a chain applies to the whole chain.
    fn holds_on_all_call_chains(&self, test: &dyn Fn(&Module) -> bool) -> bool;

    /// Returns the modules that call this module. Searches the repository.
    fn callers(&self) -> Vec<Arc<Module>>;

    fn text(&self, file: FileId) -> Arc<str>;

    /// Returns a file in the form in which diagnostics in other files refer to it.
    fn as_related_file(&self, file: FileId) -> Arc<RelatedFile>;

    /// Returns the severity of a mistake in a value. It is lower for values that Terraform may never
    /// evaluate, such as those in a `dynamic` block without elements.
    fn severity_at(&self, file: FileId, span: Span) -> Severity;

    /// Returns the module in another directory that a variable file is checked against.
    fn module_of_values(&self, file: &ModuleFile) -> Option<Arc<Module>>;

    /// Returns the modules whose declared environments load a variable file.
    fn modules_that_load(&self, file: &ModuleFile) -> Vec<Arc<Module>>;

    /// Returns the places at which the module compares an expression with `null`.
    fn null_tests(&self, expression: &Expression) -> &[(FileId, Span)];

    /// Returns the types and the values of the module, which are computed on demand.
    fn analysis(&self) -> &ModuleAnalysis<'_>;
}

/// The module that a [`ModulePass`] checks, and the diagnostics that it has reported.
pub(crate) struct ModuleContext<'a> {
    pub(crate) module: &'a Module,
    /// The options of the lint.
    pub(crate) options: LintOptions<'a>,
    /// The migrations that the configuration defines.
    pub(crate) migrations: &'a [Arc<Migration>],
    /// The source of the answers that the context offers through `Deref`.
    queries: &'a dyn ModuleQueries,
    reporter: RefCell<ModuleReporter>,
    /// The code that the pass could not check.
    pub(crate) omissions: RefCell<Omissions>,
    /// The function that the pass has given to [`Self::fix_with`].
    fixer: Cell<Option<ModuleFixer>>,
}

impl<'a> Deref for ModuleContext<'a> {
    type Target = dyn ModuleQueries + 'a;

    fn deref(&self) -> &Self::Target {
        self.queries
    }
}

impl<'a> ModuleContext<'a> {
    pub(crate) fn new(
        module: &'a Module,
        queries: &'a dyn ModuleQueries,
        options: LintOptions<'a>,
    ) -> Self {
        Self {
            module,
            options,
            migrations: &[],
            queries,
            reporter: RefCell::default(),
            omissions: RefCell::default(),
            fixer: Cell::new(None),
        }
    }

    /// Returns the syntax of the module.
    pub(crate) fn sources(&self) -> &'a ModuleSources<'a> {
        self.queries.analysis().sources
    }

    pub(crate) fn files(&self) -> Files<'a> {
        self.queries.analysis().files
    }

    pub(crate) fn typing(&self) -> &'a Typing {
        self.queries.analysis().typing()
    }

    /// Returns the managed resources of one type, such as `aws_vpc`, apart from those that are not
    /// [reliable](Module::is_reliable).
    pub(crate) fn resources(
        &self,
        type_name: &'a str,
    ) -> impl Iterator<Item = &'a Declaration> + use<'a> {
        let module = self.module;
        module.symbols(SymbolKind::Resource).filter(move |resource| {
            resource.symbol.type_name() == Some(type_name) && module.is_reliable(resource)
        })
    }

    /// Returns an argument of a declaration, after override files are applied.
    pub(crate) fn argument(&self, declaration: &Declaration, name: &str) -> Option<Node<'a>> {
        self.sources().argument(declaration, name)
    }

    /// Calls `visit` with the place of the first argument of each call of a `function` in the configuration.
    pub(crate) fn visit_first_arguments(
        &self,
        function: &str,
        visit: &mut dyn FnMut(FileId, Span),
    ) {
        for (file, _) in self.module.configuration_files() {
            let Some(expressions) = self.sources().expressions(file) else { continue };

            expressions.visit_trees_with(&[function], |tree| {
                visit_parts(tree.expression(), &mut |part, _| {
                    if let Some(argument) = first_argument(part, function) {
                        visit(file, tree.span_of(argument));
                    }
                });
            });
        }
    }

    /// Returns the places at which the value of an attribute is written. May search the repository.
    pub(crate) fn origins(&self, attribute: Node<'_>) -> Vec<ValueOrigin> {
        origins(attribute, self.sources(), self.files())
    }

    /// Returns an attribute in the `lifecycle` block of a declaration, such as `ignore_changes`.
    pub(crate) fn lifecycle(&self, declaration: &Declaration, name: &str) -> Option<Node<'a>> {
        self.sources().lifecycle(declaration, name)
    }

    /// Returns the types of the variables of the module and of its child modules.
    pub(crate) fn interface(&self) -> &'a ModuleInterface {
        &self.typing().interface
    }

    /// Returns the provider's schema for a resource, if it is known.
    pub(crate) fn schema(&self, resource: &Declaration) -> Option<&'a SchemaMember> {
        self.typing().resource_schema(resource)
    }

    /// Returns the provider's schema for an argument, if it is known.
    pub(crate) fn schema_of_argument(&self, argument: Node<'_>) -> Option<&'a SchemaMember> {
        self.typing().argument_schema(argument)
    }

    /// Returns what is known about the value of an attribute whatever the inputs of the module are. See
    /// also [`Self::values_in_all_instances`].
    pub(crate) fn value_of(&self, attribute: Node<'_>) -> Type {
        self.typing().value_of(attribute)
    }

    /// Like [`Self::value_of`], for any expression in a value.
    pub(crate) fn type_at(&self, file: FileId, span: Span) -> Type {
        self.typing().types.get(file, span).unwrap_or(Type::UNKNOWN)
    }

    /// Returns the context for the conditions under which the code of the module runs.
    pub(crate) fn guards(&self) -> GuardContext<'_> {
        GuardContext { typing: self.typing(), sources: self.sources() }
    }

    /// Returns the policies of AWS IAM in the module.
    pub(crate) fn policies(&self) -> &'a ModulePolicies {
        self.queries.analysis().policies.get_or_init(|| ModulePolicies::of(self))
    }

    /// Returns the result of evaluating the module with the inputs that the repository gives it.
    pub(crate) fn scenarios(&self) -> Arc<ScenarioResults> {
        ScenarioResults::of(&self.module.directory, self.files())
    }

    /// Checks whether inference reports a mistake that overlaps a span, for all inputs or in a scenario.
    pub(crate) fn has_type_error_at(&self, file: FileId, span: Span) -> bool {
        self.typing().has_mistake_at(file, span) || self.scenarios().has_mistake_at(file, span)
    }

    /// Returns a place in `file` in the form in which a diagnostic in the file `reported_in` refers to it.
    pub(crate) fn location(&self, file: FileId, span: Span, reported_in: FileId) -> Location {
        let other_file = if file == reported_in { None } else { Some(self.as_related_file(file)) };
        Location { file: other_file, span }
    }

    /// Reports the first of several mistakes that one change fixes, with the others as its related places.
    pub(crate) fn report_together(&self, mistakes: Vec<UnitDiagnostic>) {
        self.reporter.borrow_mut().report_together(mistakes, |file| self.as_related_file(file));
    }

    /// Reports a fact about the whole module at the first of its `places`. See [`Diagnostic::at_first_of`].
    pub(crate) fn report_module_fact(
        &self,
        places: impl IntoIterator<Item = (FileId, Span)>,
        diagnostic: &Diagnostic,
    ) {
        self.reporter.borrow_mut().extend(diagnostic.at_first_of(places));
    }

    pub(crate) fn report(&self, file: FileId, diagnostic: Diagnostic) {
        self.reporter.borrow_mut().report(file, diagnostic);
    }

    /// Returns what the repository shows about the tool that runs the module, and about its version.
    pub(crate) fn toolchain(&self) -> &Toolchain<'_> {
        &self.queries.analysis().toolchain
    }

    /// Checks whether the module is written for Terraform before 1.0. Searches the repository.
    pub(crate) fn is_legacy(&self) -> bool {
        legacy::is_legacy(self.module, &self.typing().findings, self.files())
    }

    /// Checks whether the module asks for Terraform before 0.12.
    pub(crate) fn is_before_0_12(&self) -> bool {
        legacy::is_untyped(self.module, self.files())
    }

    /// Like [`Self::is_before_0_12`], but also for a module that only shows it by a type in quotes.
    pub(crate) fn may_be_for_0_11(&self) -> bool {
        self.is_before_0_12()
            || has_quoted_type(&self.module.directory, self.files())
            || self.toolchain().is_before(MinorRelease::new(0, 12))
    }

    /// Returns the template that inference has read for the path at `span`, unless that path depends on the inputs.
    pub(crate) fn template_at(&self, file: FileId, span: Span) -> Option<&'a Path> {
        let declaration = self.declaration_at(file, span)?;
        let value = self.type_at(file, span);
        let name = Path::new(value.as_path()?).file_name()?;

        let mut paths = self
            .typing()
            .read_files
            .iter()
            .filter(|(reader, path)| *reader == declaration.id && path.ends_with(name))
            .map(|(_, path)| path.as_path());

        // One declaration can read several files with the same name.
        let first_path = paths.next()?;
        paths.all(|path| path == first_path).then_some(first_path)
    }

    /// Registers `fixer`, which is called once all diagnostics of the lint are known, including any that the
    /// engine reports. Most fixers call [`Self::fix_each`].
    pub(crate) fn fix_with(&self, fixer: ModuleFixer) {
        self.fixer.set(Some(fixer));
    }

    /// Returns the function that the pass has given to [`Self::fix_with`].
    pub(super) fn fixer(&self) -> Option<ModuleFixer> {
        self.fixer.get()
    }

    pub(crate) fn into_diagnostics(self) -> Vec<UnitDiagnostic> {
        self.reporter.into_inner().into_diagnostics()
    }
}
