//! The interface of a module: its variables, its outputs, and the dependencies between them. Callers are
//! checked against it, so it stays in the cache when the other types of the module are freed.

use crate::db::{Derived, Files};
use crate::id::DeclarationId;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::grammar::RESERVED_VARIABLE_NAMES;
use crate::languages::terraform::model::{Declaration, Module, SymbolKind, ToolFlavor};
use crate::languages::terraform::providers::{BoundMember, SchemaBindings, SchemaFit};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::dependencies::cycles::DeclarationGraph;
use crate::languages::terraform::typing::inputs::requirements::VariableInput;
use crate::languages::terraform::typing::references::instance_types::open_object;
use crate::languages::terraform::typing::secrets::Secrecy;
use crate::providers::{SchemaMember, is_misspelled};
use crate::semantic::types::{Marks, ObjectField, Type};
use crate::text::find_word;
use foldhash::HashMap;
use std::path::Path;
use std::sync::{Arc, OnceLock};

/// The variables and outputs of a module, with their types.
pub(crate) struct ModuleInterface {
    pub(crate) module: Arc<Module>,
    pub(crate) graph: DeclarationGraph,
    /// For each declaration, the requirements for its value if it is a variable.
    pub(crate) inputs: Vec<Option<Box<VariableInput>>>,
    /// For each declaration, its value if it is an output.
    pub(crate) outputs: Vec<Option<Type>>,
    /// The ids of the outputs that have a sensitive value, but no `sensitive = true`. Callers only see them
    /// as sensitive in a plan.
    pub(crate) unmarked_sensitive_outputs: Vec<DeclarationId>,
    /// The resources whose deprecated attributes other code may read without naming the resource.
    pub(crate) passed_resources: Vec<PassedResource>,
    /// The ids of the variables and local values that are [secret](crate::languages::terraform::typing::secrets).
    pub(crate) secrets: HashMap<DeclarationId, Secrecy>,
    /// The cached result of [`Self::instance`].
    instance: OnceLock<Type>,
}

/// A resource with deprecated attributes that is used as a whole, as in `value = aws_s3_bucket.site`.
pub(crate) struct PassedResource {
    pub(crate) id: DeclarationId,
    /// The definition of the type of the resource.
    pub(crate) definition: Arc<SchemaMember>,
    pub(crate) schema_fit: SchemaFit,
}

impl PassedResource {
    /// Returns `None` if the schema of the resource is not known.
    pub(crate) fn new(resource: &Declaration, schemas: &SchemaBindings) -> Option<Self> {
        let BoundMember { schema_fit, member } = schemas.resource_member(resource)?;
        Some(Self {
            id: resource.id,
            definition: Arc::clone(member),
            schema_fit: schema_fit.clone(),
        })
    }
}

/// The cache entry for the interface of a module, which outlives its temporary [`Typing`].
struct CachedInterface {
    interface: Arc<ModuleInterface>,
}

impl Derived for CachedInterface {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let interface = Arc::clone(&files.get::<Typing>(directory).interface);

        // The syntax and the types of a module are freed after its check. A module that was not requested,
        // such as an installed module, is never checked, so free them here.
        if !interface.module.files.iter().any(|file| files.is_requested(&file.path)) {
            interface.module.release(files);
        }
        Self { interface }
    }
}

impl ModuleInterface {
    /// Returns the interface of the module in `directory`, which must not lead to an endless chain of calls.
    pub(crate) fn of(directory: &Path, files: Files<'_>) -> Arc<Self> {
        Arc::clone(&files.get::<CachedInterface>(directory).interface)
    }

    pub(crate) fn new(
        module: Arc<Module>,
        inputs: Vec<Option<Box<VariableInput>>>,
        values: &[Option<Type>],
        unmarked_sensitive_outputs: Vec<DeclarationId>,
        passed_resources: Vec<PassedResource>,
        graph: DeclarationGraph,
        secrets: HashMap<DeclarationId, Secrecy>,
    ) -> Self {
        let mut outputs = Vec::with_capacity(values.len());
        for (declaration, value) in module.declarations.iter().zip(values) {
            let is_output = declaration.symbol.kind == SymbolKind::Output;
            outputs.push(if is_output { value.clone() } else { None });
        }

        Self {
            module,
            graph,
            inputs,
            outputs,
            unmarked_sensitive_outputs,
            passed_resources,
            secrets,
            instance: OnceLock::new(),
        }
    }

    /// Returns the id of a variable or an output.
    ///
    /// A module can declare a name once for Terraform and once for OpenTofu, as in `main.tf` and `main.tofu`.
    /// Returns `None` if the two declarations have different types.
    pub(crate) fn find_declaration(&self, kind: SymbolKind, name: &str) -> Option<DeclarationId> {
        let first = self.module.find_by_names(kind, &[name])?;
        let tofu_declaration = self.module.select_declaration(first, ToolFlavor::OpenTofu)?;
        if !self.module.is_reliable(tofu_declaration) {
            return None;
        }

        if let Some(terraform_declaration) =
            self.module.select_declaration(first, ToolFlavor::Terraform)
            && terraform_declaration.id != tofu_declaration.id
            && self.declared_type(terraform_declaration.id)
                != self.declared_type(tofu_declaration.id)
        {
            return None;
        }
        Some(tofu_declaration.id)
    }

    /// Returns the type constraint of a variable, or the type of an output.
    fn declared_type(&self, id: DeclarationId) -> Option<&Type> {
        match self.input(id) {
            Some(input) => Some(&input.constraint),
            None => self.outputs[id].as_ref(),
        }
    }

    pub(crate) fn directory(&self) -> &Path {
        &self.module.directory
    }

    pub(crate) fn input(&self, id: DeclarationId) -> Option<&VariableInput> {
        self.inputs[id].as_deref()
    }

    /// Checks whether a variable or a local value is secret.
    pub(crate) fn is_secret(&self, id: DeclarationId) -> bool {
        self.secrets.contains_key(&id)
    }

    /// Hides the secret parts of a `value` for a variable or a local value. All their values pass through here, whether
    /// they come from a default, a file, a call, or a Terragrunt unit.
    pub(crate) fn hide_if_secret(&self, id: DeclarationId, value: Type) -> Type {
        if let Some(secrecy) = self.secrets.get(&id) {
            return secrecy.hide(&value);
        }
        value.assigned_to(self.module.declarations[id].symbol.name())
    }

    /// Like [`Self::hide_if_secret`], for the variable `name`, which may not be declared.
    pub(crate) fn hide_secret_input(&self, name: &str, value: Type) -> Type {
        match self.secrecy_of_variable(name) {
            Some(secrecy) => secrecy.hide(&value),
            None => value.assigned_to(name),
        }
    }

    /// Checks whether the values for the variable `name` are secret.
    pub(crate) fn is_secret_variable(&self, name: &str) -> bool {
        let Some(first) = self.module.find_by_names(SymbolKind::Variable, &[name]) else {
            // A file that can't be read may declare any variable as sensitive.
            if self.module.unreadable_file().is_some() {
                return !RESERVED_VARIABLE_NAMES.contains(&name);
            }

            // A syntax error can hide a whole declaration.
            let files = self.module.configuration_files();
            let mut broken_texts = files.filter_map(|(_, file)| file.broken_text.as_deref());
            return broken_texts.any(|text| find_word(text, name).is_some());
        };
        self.is_secret(first.id) || first.alternatives.iter().any(|id| self.is_secret(*id))
    }

    /// Returns how much of the values for the variable `name` is hidden, if it's secret.
    pub(crate) fn secrecy_of_variable(&self, name: &str) -> Option<Secrecy> {
        if !self.is_secret_variable(name) {
            return None;
        }

        let variable = self.module.find_by_names(SymbolKind::Variable, &[name]);
        let only_declaration = variable.filter(|variable| variable.alternatives.is_empty());
        let secrecy = only_declaration.and_then(|variable| self.secrets.get(&variable.id));
        Some(secrecy.cloned().unwrap_or(Secrecy::Whole))
    }

    /// Checks whether `name` is the name of a secret variable, or a misspelling of such a name.
    pub(crate) fn may_mean_secret_variable(&self, name: &str) -> bool {
        if self.is_secret_variable(name) {
            return true;
        }
        if self.module.find_by_names(SymbolKind::Variable, &[name]).is_some() {
            return false;
        }

        self.secrets
            .keys()
            .any(|id| is_misspelled(name, self.module.declarations[*id].symbol.name()))
    }

    /// Returns the requirements of the variable `name`.
    pub(crate) fn variable(&self, name: &str) -> Option<&VariableInput> {
        self.input(self.find_declaration(SymbolKind::Variable, name)?)
    }

    /// Returns the type constraint of a variable.
    pub(crate) fn variable_type(&self, name: &str) -> Option<&Type> {
        Some(&self.variable(name)?.constraint)
    }

    /// Returns what is known about the value of an output for all inputs.
    pub(crate) fn output_type(&self, name: &str) -> Option<&Type> {
        self.outputs[self.find_declaration(SymbolKind::Output, name)?].as_ref()
    }

    /// Returns the interface of the module that a call runs, if it is local or installed.
    pub(crate) fn called_interface(&self, call: &Declaration) -> Option<&Self> {
        self.graph.called_interfaces[call.id].as_deref()
    }

    /// Returns the type of one instance of the module: the object with its outputs.
    pub(crate) fn instance(&self) -> Type {
        // A part of the module that cannot be read may declare more outputs.
        if self.module.may_hide(&["output"]) {
            return open_object();
        }

        let instance = self.instance.get_or_init(|| {
            let fields = self.module.symbols(SymbolKind::Output).map(|output| {
                let name = output.symbol.name();
                // Terraform only learns the type of an output in a plan, so mistakes with it are warnings.
                ObjectField::new(name, self.output_type_for_callers(name).marked(Marks::DEFERRED))
            });

            // OpenTofu can disable a call, whose value is then `null`.
            Type::object(fields).or_null()
        });
        instance.clone()
    }

    /// Returns the type of an output without its value.
    fn output_type_for_callers(&self, name: &str) -> Type {
        let Some(value) = self.output_type(name) else { return Type::UNKNOWN };
        let erased = value.erased().marked(value.marks());

        // Terraform can compare `"db://${aws_db_instance.a.id}"` with `""` before the apply. The known prefix is
        // erased here, so the output must not count as late.
        if value.has_known_prefix() { erased.unmarked(Marks::LATE) } else { erased }
    }
}

/// Checks whether the workspace can matter for the values of a module. The expression of `rf eval` can read the
/// workspace even if the module does not.
pub(crate) fn may_read_workspace(interface: &ModuleInterface, files: Files<'_>) -> bool {
    interface.graph.needs_workspace || files.option::<EvalRequest>().is_some()
}
