//! What an evaluation reads: the [`ModuleFacts`] of a module, and the [`ModuleValues`] of one scenario.

use super::ModuleInterface;
use crate::db::Files;
use crate::id::{DeclarationId, FileId};
use crate::syntax::fingerprint::Fingerprint;
use crate::terraform::evaluation::request::EvalRequest;
use crate::terraform::model::{
    Declaration, Module, ModuleSources, SymbolKind, ToolFlavor, callers,
};
use crate::terraform::providers::SchemaBindings;
use crate::types::{CauseTable, Certainty, CollectionKind, StepBudget, Type};
use foldhash::{HashMap, HashSet};
use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;

/// The facts about a module that depend on no value, and do not change while it is evaluated.
#[derive(Clone, Copy)]
pub(crate) struct ModuleFacts<'m> {
    pub(crate) module: &'m Module,
    pub(crate) sources: &'m ModuleSources<'m>,
    pub(crate) files: Files<'m>,
    /// The schemas of the resources and their arguments.
    pub(super) matches: &'m SchemaBindings,
    /// For each declaration of a call, the interface of the called module if that is known.
    pub(crate) called: &'m [Option<Arc<ModuleInterface>>],
    /// For each file, whether all its values are secret.
    pub(super) is_confidential: &'m [bool],
    /// The variables and local values that are secret.
    pub(super) secrets: &'m HashSet<DeclarationId>,
}

impl<'m> ModuleFacts<'m> {
    /// Returns the address of a declaration for a note of `rf eval`.
    pub(crate) fn name_of(&self, declaration: &Declaration) -> String {
        EvalRequest::qualified(&declaration.symbol.address, &self.module.directory, self.files)
    }

    /// Checks whether another module calls this module. Searches the repository.
    pub(super) fn has_callers(&self) -> bool {
        !callers(&self.module.directory, self.files).is_empty()
    }

    /// Returns the declaration that names refer to in a file, unless they are ambiguous.
    pub(super) fn resolve(
        &self,
        file: FileId,
        kind: SymbolKind,
        names: &[&str],
    ) -> Option<&'m Declaration> {
        let first = self.module.named(kind, names)?;
        self.module.resolve(first, ToolFlavor::of(&self.module.files[file]))
    }
}

/// The values of a module in one scenario, or for all inputs.
pub(crate) struct ModuleValues {
    /// For each declaration, its value once it is evaluated.
    pub(crate) by_declaration: Vec<Option<Type>>,
    /// The reasons why values are unknown. They are only collected if a user asks for a value, as with `rf eval`.
    /// The value of a resource then has its written arguments, and not only its instance keys.
    pub(crate) causes: Option<Arc<CauseTable>>,
    /// Values by their addresses. For the question of a user, they take precedence over the values of the module.
    pub(crate) in_question: HashMap<String, Type>,
    /// See [`crate::types::Scope::witness`].
    pub(crate) witness: Option<Vec<(Fingerprint, bool)>>,
    /// The value of `terraform.workspace`, if it is declared.
    pub(crate) workspace: Option<Arc<str>>,
    /// The steps that are left for computing values.
    pub(crate) budget: Rc<StepBudget>,
    /// Whether any value got its type from a schema that may not match the provider version in use.
    pub(super) has_guess: Cell<bool>,
}

impl ModuleValues {
    pub(crate) fn new(of: Vec<Option<Type>>, budget: Rc<StepBudget>) -> Self {
        Self {
            by_declaration: of,
            causes: None,
            witness: None,
            in_question: HashMap::default(),
            workspace: None,
            budget,
            has_guess: Cell::new(false),
        }
    }

    /// Checks whether the values answer the question of a user. Otherwise they are computed for lints.
    pub(super) const fn is_answering(&self) -> bool {
        self.causes.is_some()
    }

    /// Returns how certain a type error with `value` is. The type may come from the schema of a
    /// provider version that is not in use.
    pub(super) fn certainty(&self, value: &Type) -> Certainty {
        // The origin of a type is not tracked. After any guess, a type can come from a schema unless its
        // value is known, or it is a collection that is not certainly a list, a set or a map.
        let is_guess = self.has_guess.get()
            && !value.is_present()
            && value.kind().is_none_or(CollectionKind::is_exact);
        if is_guess { Certainty::of(value) } else { Certainty::Always }
    }
}
