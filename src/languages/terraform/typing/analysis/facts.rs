//! What an evaluation reads: the [`ModuleFacts`] of a module, and its [`ModuleValues`].

use crate::db::Files;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::deployment::overlay::FileOverlay;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, SymbolKind, ToolFlavor, has_callers,
};
use crate::languages::terraform::providers::SchemaBindings;
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::secrets::Secrecy;
use crate::semantic::types::{CauseTable, Certainty, CollectionKind, StepBudget, Type, Witness};
use foldhash::HashMap;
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
    pub(crate) schemas: &'m SchemaBindings,
    /// For each declaration of a call, the interface of the called module if that is known.
    pub(crate) called_interfaces: &'m [Option<Arc<ModuleInterface>>],
    /// For each file, whether all its values are secret.
    pub(crate) confidential_files: &'m [bool],
    /// The variables and local values that are secret.
    pub(crate) secrets: &'m HashMap<DeclarationId, Secrecy>,
}

impl<'m> ModuleFacts<'m> {
    /// Returns the address of a declaration for a note of `rf eval`.
    pub(crate) fn name_of(&self, declaration: &Declaration) -> String {
        EvalRequest::qualify_address(
            &declaration.symbol.address,
            &self.module.directory,
            self.files,
        )
    }

    /// Checks whether another module calls this module. This is slow, since it searches the repository.
    pub(crate) fn has_callers(&self) -> bool {
        has_callers(&self.module.directory, self.files)
    }

    /// Returns the declaration that an address such as `["aws_vpc", "main"]` refers to in a file, unless the
    /// address is ambiguous.
    pub(crate) fn resolve(
        &self,
        file: FileId,
        kind: SymbolKind,
        names: &[&str],
    ) -> Option<&'m Declaration> {
        let first = self.module.find_by_names(kind, names)?;
        self.module.select_declaration(first, ToolFlavor::of(&self.module.files[file]))
    }
}

/// The values of a module, either for all inputs or in a scenario.
pub(crate) struct ModuleValues {
    /// For each declaration, its value once it is evaluated.
    pub(crate) by_declaration: Vec<Option<Type>>,
    /// The reasons why values are unknown. They are only collected if a user asks for a value, as with `rf eval`.
    /// In this case, the value of a resource also has the arguments of its block, and not only its instance keys.
    pub(crate) causes: Option<Arc<CauseTable>>,
    /// Values by their addresses, such as `var.region`, that replace the values of the module in references.
    pub(crate) replaced_values: HashMap<String, Type>,
    pub(crate) witness: Witness,
    /// The value of `terraform.workspace`, if it is declared.
    pub(crate) workspace: Option<Arc<str>>,
    /// The files that a Terragrunt unit lays over the root module.
    pub(crate) overlay: FileOverlay,
    /// The steps that are left for computing values.
    pub(crate) budget: Rc<StepBudget>,
    /// Whether any value got its type from a schema that may not match the provider version in use.
    pub(crate) has_guess: Cell<bool>,
}

impl ModuleValues {
    pub(crate) fn new(by_declaration: Vec<Option<Type>>, budget: Rc<StepBudget>) -> Self {
        Self {
            by_declaration,
            causes: None,
            witness: Witness::None,
            replaced_values: HashMap::default(),
            workspace: None,
            overlay: FileOverlay::Unknown,
            budget,
            has_guess: Cell::new(false),
        }
    }

    /// Checks whether the values are for a user who asks for them, as with `rf eval`. Otherwise they are
    /// computed for lints.
    pub(crate) const fn is_for_question(&self) -> bool {
        self.causes.is_some()
    }

    /// Returns how certain a type error with `value` is. The type may come from the schema of a
    /// provider version that is not in use.
    pub(crate) fn certainty(&self, value: &Type) -> Certainty {
        if !self.has_guess.get() {
            return Certainty::Always;
        }

        // The origin of a type is not tracked, so its form has to tell. A schema only gives unknown values, and
        // each of its collections is exactly a list, a set or a map.
        let may_come_from_schema =
            !value.is_present() && value.kind().is_none_or(CollectionKind::is_exact);
        if may_come_from_schema { Certainty::of(value) } else { Certainty::Always }
    }
}
