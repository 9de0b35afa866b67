//! Declarations: the definitions of a module, after override files are applied.
//!
//! An address can have several declarations. `main.tf` and `main.tofu` can both declare `var.region`, and the
//! [`ToolFlavor`] then decides which declaration applies.

use super::Module;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{ModuleFile, Symbol, SymbolKind, WrittenDefinition};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::NodeId;
use std::iter;
use std::ops::Deref;
use std::sync::Arc;

/// A definition, with the changes that override files make to it.
#[derive(Clone)]
pub(crate) struct Declaration {
    /// Its index in [`Module::declarations`].
    pub(crate) id: DeclarationId,
    /// The index of its file.
    pub(crate) file: FileId,
    /// The spans in the definition refer to `file`, except in details that come from an override file.
    pub(super) definition: Arc<WrittenDefinition>,
    pub(crate) overrides: Vec<OverrideDefinition>,
    /// The id of the first declaration of the address, which may equal `id`.
    pub(crate) first_of_address: DeclarationId,
    /// The ids of the later declarations of the address. Only the first declaration has this list. An alternative
    /// is a duplicate, or replaces the first declaration for OpenTofu or in a Terragrunt unit.
    pub(crate) alternatives: Vec<DeclarationId>,
}

impl Deref for Declaration {
    type Target = WrittenDefinition;

    fn deref(&self) -> &WrittenDefinition {
        &self.definition
    }
}

/// A definition in an override file.
#[derive(Clone)]
pub(crate) struct OverrideDefinition {
    pub(crate) file: FileId,
    pub(crate) node: Option<NodeId>,
    /// The span of the whole block or attribute.
    pub(crate) span: Span,
}

/// The program that reads a module.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ToolFlavor {
    Terraform,
    OpenTofu,
}

impl ToolFlavor {
    /// Returns the program whose view of the module applies to `file`. If both programs read the file, this
    /// is OpenTofu: their views only differ if there are `*.tofu` files, and then OpenTofu is certainly used.
    pub(crate) fn of(file: &ModuleFile) -> Self {
        if file.is_replaced { Self::Terraform } else { Self::OpenTofu }
    }

    fn reads(self, file: &ModuleFile) -> bool {
        match self {
            Self::Terraform => file.role != Role::OpenTofu,
            Self::OpenTofu => !file.is_replaced,
        }
    }
}

impl Module {
    /// Returns the declaration that `flavor` reads among `first` and its alternatives, or `None` if it
    /// reads none or several.
    #[inline]
    pub(crate) fn select_declaration<'a>(
        &'a self,
        first: &'a Declaration,
        flavor: ToolFlavor,
    ) -> Option<&'a Declaration> {
        if first.alternatives.is_empty() {
            return Some(first);
        }

        let mut candidates = iter::once(&first.id)
            .chain(&first.alternatives)
            .map(|id| &self.declarations[*id])
            .filter(|declaration| flavor.reads(&self.files[declaration.file]));

        let candidate = candidates.next()?;
        let is_ambiguous = candidates.next().is_some();
        if is_ambiguous { None } else { Some(candidate) }
    }

    /// Checks whether a declaration comes from an override file, and so found nothing to override.
    pub(crate) fn lacks_base(&self, declaration: &Declaration) -> bool {
        self.files[declaration.file].role == Role::Override
    }

    /// Checks whether Terraform rejects the definition of `symbol` in an override file, since no other file has it.
    pub(crate) fn has_nothing_to_override(&self, symbol: &Symbol) -> bool {
        // The configuration of a provider without an alias exists even if it has no block.
        let is_implied = symbol.kind == SymbolKind::Provider && symbol.type_name().is_none();
        !is_implied && self.symbol(&symbol.address).is_some_and(|first| self.lacks_base(first))
    }

    /// Checks whether all of a declaration is known: it is not an override of an unknown definition, and no syntax
    /// error can hide a part of it.
    pub(crate) fn is_reliable(&self, declaration: &Declaration) -> bool {
        !self.lacks_base(declaration)
            && !self.files[declaration.file].is_broken()
            && !self.has_broken_override
    }

    /// Returns the declarations that conflict with the first declaration of their address.
    pub(crate) fn duplicates(&self) -> impl Iterator<Item = &Declaration> {
        self.declarations.iter().filter(|declaration| self.is_duplicate(declaration))
    }

    fn is_duplicate(&self, declaration: &Declaration) -> bool {
        let first = &self.declarations[declaration.first_of_address];
        if declaration.id == first.id {
            return false;
        }
        if !self.can_conflict(first) || !self.can_conflict(declaration) {
            return false;
        }

        // A broken file can be a template that only contains the first definition under a condition.
        first.file == declaration.file || !self.files[first.file].is_broken()
    }

    /// Checks whether a second declaration of the same address would be an error.
    fn can_conflict(&self, declaration: &Declaration) -> bool {
        let file = &self.files[declaration.file];
        file.is_own()
            && !file.is_replaced
            && declaration.provider().is_none_or(|provider| !provider.is_passed_by_caller)
    }
}
