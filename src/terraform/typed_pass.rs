//! Passes that read the syntax of the declarations of a module, together with their types.

use super::model::{Declaration, Module, References, Sources};
use super::pass::ModuleQueries;
use super::policies::Policies;
use super::typing::{Interface, Scenarios, Typing};
use crate::analysis::{LintOptions, Pass};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic, Location};
use crate::providers::Member;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::types::{Type, infer_constant};
use std::cell::{OnceCell, RefCell};
use std::sync::Arc;

/// Checks a module after its types are inferred.
pub(crate) struct TypedPass(pub(crate) fn(&TypedContext<'_>));

impl Pass for TypedPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// What a [`TypedPass`] can ask, and where it reports.
pub(crate) struct TypedContext<'a> {
    pub(crate) module: &'a Module,
    pub(crate) sources: &'a Sources<'a>,
    pub(crate) references: &'a References,
    pub(super) typing: &'a Typing,
    pub(super) queries: &'a dyn ModuleQueries,
    pub(super) files: Files<'a>,
    /// The options of the lint.
    pub(crate) options: LintOptions<'a>,
    pub(super) policies: &'a OnceCell<Policies>,
    pub(super) found: RefCell<Vec<FileDiagnostic>>,
}

impl TypedContext<'_> {
    /// Returns the types of the variables, also of those in called modules.
    pub(crate) fn interface(&self) -> &Interface {
        &self.typing.interface
    }

    /// Returns the definition of a resource by its provider, if that is known.
    pub(crate) fn schema(&self, resource: &Declaration) -> Option<&Member> {
        self.typing.schemas[resource.id].as_deref()
    }

    /// Returns the attributes by which the cloud tells the objects of a type of resources apart.
    pub(crate) fn identity(&self, resource: &Declaration) -> Option<Arc<Member>> {
        self.typing.identity(resource)
    }

    /// Returns the type of the value of an attribute, with the parts of the value that are known.
    pub(crate) fn value_of(&self, attribute: Node<'_>) -> Type {
        // Inference skips literals that are certainly valid.
        let inferred = self.typing.types.get(attribute.file, attribute.value_span());
        inferred.unwrap_or_else(|| infer_constant(attribute).of)
    }

    /// Like [`Self::value_of`], for any expression in a value.
    pub(crate) fn type_at(&self, file: usize, span: Span) -> Type {
        self.typing.types.get(file, span).unwrap_or(Type::UNKNOWN)
    }

    /// Returns the definition of an argument by its provider, if that is known.
    pub(crate) fn schema_of_argument(&self, argument: Node<'_>) -> Option<&Member> {
        self.typing.argument(argument)
    }

    pub(crate) fn policies(&self) -> &Policies {
        self.policies.get_or_init(|| Policies::of(self))
    }

    /// Returns the result of evaluating the module with the inputs that the repository gives it.
    pub(crate) fn scenarios(&self) -> Arc<Scenarios> {
        self.files.get(&self.module.directory)
    }

    /// Returns a place for a diagnostic in the file `reported_in` to refer to.
    pub(crate) fn location(&self, file: usize, span: Span, reported_in: usize) -> Location {
        Location { file: (file != reported_in).then(|| self.queries.related(file)), span }
    }

    pub(crate) fn report(&self, file: usize, diagnostic: Diagnostic) {
        self.found.borrow_mut().push(FileDiagnostic { file, diagnostic });
    }
}
