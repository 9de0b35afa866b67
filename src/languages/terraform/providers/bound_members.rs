//! The definitions in provider schemas that the names in a module are bound to.
//!
//! For example, `ami` in `resource "aws_instance" "web" { ami = "…" }` is bound to the member `ami` of the
//! definition `aws_instance`.

use super::SchemaFit;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::model::Declaration;
use crate::providers::{DefinitionKind, SchemaMember};
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashMap;
use std::sync::Arc;

/// The bindings of all resources and arguments of a module. They do not borrow the syntax.
#[derive(Clone, Default)]
pub(crate) struct SchemaBindings {
    /// The definition of each resource, `provider` block and argument, by the position of its name.
    pub(super) names: HashMap<NamePosition, MemberBinding>,
    /// The schema of each block. All arguments of a block share it.
    schema_fits: Vec<SchemaFit>,
    /// The schemas that lack the type of a resource, by the position of the name of the resource.
    pub(super) unknown_types: HashMap<NamePosition, SchemaFit>,
    /// The diagnostic of each resource whose type is deprecated, by the position of its name.
    pub(super) deprecated_types: HashMap<NamePosition, Box<Diagnostic>>,
}

impl SchemaBindings {
    /// Stores a [`SchemaFit`], and returns its index for [`MemberBinding::schema_fit_index`].
    pub(super) fn add_schema_fit(&mut self, schema_fit: &SchemaFit) -> usize {
        self.schema_fits.push(schema_fit.clone());
        self.schema_fits.len() - 1
    }

    /// Returns the definition that the name at a span is bound to.
    pub(super) fn get(&self, file: FileId, name: Span) -> Option<BoundMember<'_>> {
        let binding = self.names.get(&NamePosition::new(file, name))?;
        Some(BoundMember {
            schema_fit: &self.schema_fits[binding.schema_fit_index],
            member: &binding.member,
        })
    }

    /// Returns the definition of a resource or a `provider` block.
    pub(crate) fn declaration_member(&self, declaration: &Declaration) -> Option<BoundMember<'_>> {
        self.get(declaration.file, declaration.name)
    }

    /// Returns the schema that a declaration was checked against, even if it lacks the type.
    pub(crate) fn schema_fit(&self, declaration: &Declaration) -> Option<&SchemaFit> {
        match self.declaration_member(declaration) {
            Some(bound) => Some(bound.schema_fit),
            None => self.unknown_types.get(&NamePosition::new(declaration.file, declaration.name)),
        }
    }

    /// Like [`Self::declaration_member`], but returns `None` for a `provider` block.
    pub(crate) fn resource_member(&self, resource: &Declaration) -> Option<BoundMember<'_>> {
        if resource.resource().is_some() { self.declaration_member(resource) } else { None }
    }

    /// Returns the diagnostic for a `reference` to a resource whose type is deprecated. It's superseded by the
    /// diagnostic at the block.
    pub(crate) fn type_deprecation(
        &self,
        resource: &Declaration,
        reference: Span,
    ) -> Option<Diagnostic> {
        let position = NamePosition::new(resource.file, resource.name);
        let mut diagnostic = Diagnostic::clone(self.deprecated_types.get(&position)?);
        diagnostic.span = reference;
        Some(diagnostic.superseded())
    }

    /// Returns the definition of an argument at any depth of a resource or a `provider` block.
    pub(crate) fn argument_member(&self, argument: Node<'_>) -> Option<BoundMember<'_>> {
        self.get(argument.file, argument.name_span())
    }
}

/// The key of a binding: the start of a name, without its quotes.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct NamePosition {
    file: FileId,
    offset: u32,
}

impl NamePosition {
    pub(super) fn new(file: FileId, name: Span) -> Self {
        Self { file, offset: name.start }
    }
}

/// The definition of a resource or an argument in a schema.
#[derive(Clone)]
pub(super) struct MemberBinding {
    pub(super) member: Arc<SchemaMember>,
    /// The index in [`SchemaBindings::schema_fits`].
    pub(super) schema_fit_index: usize,
}

/// The definition of a resource or an argument, with the schema that it is from.
#[derive(Clone, Copy)]
pub(crate) struct BoundMember<'a> {
    pub(crate) schema_fit: &'a SchemaFit,
    pub(crate) member: &'a Arc<SchemaMember>,
}

impl BoundMember<'_> {
    /// Returns the schema of the identity of a managed resource, if its type has one.
    pub(crate) fn identity(self) -> Option<Arc<SchemaMember>> {
        if self.schema_fit.kind != DefinitionKind::Resource {
            return None;
        }
        self.schema_fit.provider.get(DefinitionKind::Identity, &self.member.name)
    }
}
