//! Passes that read the model of a module: its declarations, references and calls.
//!
//! A lint that needs values or types is a [`crate::analysis::UnitPass`].

use super::model::{Declaration, Module, References};
use crate::analysis::{LintOptions, Pass};
use crate::diagnostic::{Diagnostic, FileDiagnostic, RelatedFile, Severity};
use crate::span::Span;
use std::cell::RefCell;
use std::ops::Deref;
use std::sync::Arc;

/// Checks a module.
pub(crate) struct ModulePass(pub(crate) fn(&ModuleContext<'_>));

impl Pass for ModulePass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// What is only computed for a module if a pass asks for it.
pub(crate) trait ModuleQueries {
    fn references(&self) -> &References;

    /// Returns the module that a call runs, if it is local or installed.
    fn called(&self, call: &Declaration) -> Option<Arc<Module>>;

    /// Checks whether root modules run the module, directly or not, and all of them pass a `test`. A root
    /// module runs itself. Searches the repository.
    fn all_roots(&self, test: &dyn Fn(&Module) -> bool) -> bool;

    fn text(&self, file: usize) -> Arc<str>;

    /// Returns a file, for a diagnostic in another one that refers to it.
    fn related(&self, file: usize) -> Arc<RelatedFile>;

    /// Returns the severity of a mistake in a value. Terraform may never look at some, such as those
    /// in a `dynamic` block without elements.
    fn severity_at(&self, file: usize, span: Span) -> Severity;
}

/// What a [`ModulePass`] can ask, and where it reports.
pub(crate) struct ModuleContext<'a> {
    pub(crate) module: &'a Module,
    /// The options of the lint.
    pub(crate) options: LintOptions<'a>,
    queries: &'a dyn ModuleQueries,
    found: RefCell<Vec<FileDiagnostic>>,
}

impl<'a> Deref for ModuleContext<'a> {
    type Target = dyn ModuleQueries + 'a;

    fn deref(&self) -> &Self::Target {
        self.queries
    }
}

impl ModuleContext<'_> {
    pub(crate) fn report(&self, file: usize, diagnostic: Diagnostic) {
        self.found.borrow_mut().push(FileDiagnostic { file, diagnostic });
    }
}

impl ModulePass {
    pub(crate) fn run(
        &self,
        module: &Module,
        queries: &dyn ModuleQueries,
        options: LintOptions<'_>,
    ) -> Vec<FileDiagnostic> {
        let context = ModuleContext { module, options, queries, found: RefCell::default() };
        (self.0)(&context);
        context.found.into_inner()
    }
}
