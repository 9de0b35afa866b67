//! The interface of a module: its variables, its outputs, and the dependencies between them. Callers are
//! checked against it, so it stays in the cache when the other types of the module are freed.

use super::Typing;
use super::cycles::DeclarationGraph;
use super::input::VariableInput;
use super::resources::open_object;
use crate::db::{Derived, Files};
use crate::id::{DeclarationId, FileId};
use crate::providers::is_misspelled;
use crate::span::Span;
use crate::terraform::model::{Declaration, Module, SymbolKind, ToolFlavor};
use crate::types::{Marks, ObjectField, Type};
use foldhash::HashSet;
use std::path::Path;
use std::sync::{Arc, OnceLock};

/// The variables and outputs of a module, with their types.
pub(crate) struct ModuleInterface {
    pub(crate) module: Arc<Module>,
    pub(crate) graph: DeclarationGraph,
    /// By the id of the declaration of a variable.
    pub(super) inputs: Vec<Option<Box<VariableInput>>>,
    /// By the id of the declaration of an output.
    pub(crate) outputs: Vec<Option<Type>>,
    /// The ids of the outputs that have a sensitive value, but no `sensitive = true`. Callers only see them
    /// as sensitive in a plan.
    pub(crate) unmarked_sensitive_outputs: Vec<DeclarationId>,
    /// The ids of the variables and local values that are [secret](super::secrets).
    pub(super) secrets: HashSet<DeclarationId>,
    /// The cached result of [`Self::instance`].
    instance: OnceLock<Type>,
}

/// The cache entry for the interface of a module, which outlives its temporary [`Typing`].
struct CachedInterface(Arc<ModuleInterface>);

impl Derived for CachedInterface {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let interface = Arc::clone(&files.get::<Typing>(directory).interface);
        // The syntax and the types of a module are freed after its check. A module that was not requested,
        // such as an installed one, is never checked, so free them here.
        if !interface.module.files.iter().any(|file| files.is_requested(&file.path)) {
            interface.module.release(files);
        }
        Self(interface)
    }
}

impl ModuleInterface {
    /// Returns the interface of the module in `directory`, whose calls have to be finite.
    pub(crate) fn of(directory: &Path, files: Files<'_>) -> Arc<Self> {
        Arc::clone(&files.get::<CachedInterface>(directory).0)
    }

    pub(super) fn new(
        module: Arc<Module>,
        inputs: Vec<Option<Box<VariableInput>>>,
        values: &[Option<Type>],
        unmarked_sensitive_outputs: Vec<DeclarationId>,
        graph: DeclarationGraph,
        secrets: HashSet<DeclarationId>,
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
            secrets,
            instance: OnceLock::new(),
        }
    }

    /// Returns the id of a variable or an output, if Terraform and OpenTofu agree on its type.
    pub(crate) fn find(&self, kind: SymbolKind, name: &str) -> Option<DeclarationId> {
        let first = self.module.named(kind, &[name])?;
        let for_tofu = self.module.resolve(first, ToolFlavor::OpenTofu)?;
        if !self.module.is_reliable(for_tofu) {
            return None;
        }

        if let Some(for_terraform) = self.module.resolve(first, ToolFlavor::Terraform)
            && for_terraform.id != for_tofu.id
            && self.type_by_id(for_terraform.id) != self.type_by_id(for_tofu.id)
        {
            return None;
        }
        Some(for_tofu.id)
    }

    /// Returns the type constraint of a variable, or the type of an output.
    fn type_by_id(&self, id: DeclarationId) -> Option<&Type> {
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
        self.secrets.contains(&id)
    }

    /// Checks whether the values for the variable with a name are secret.
    pub(crate) fn is_secret_variable(&self, name: &str) -> bool {
        let Some(first) = self.module.named(SymbolKind::Variable, &[name]) else { return false };
        self.is_secret(first.id) || first.alternatives.iter().any(|id| self.is_secret(*id))
    }

    /// Checks whether `name` is the name of a secret variable, or a misspelling of such a name.
    pub(crate) fn may_mean_secret_variable(&self, name: &str) -> bool {
        if self.module.named(SymbolKind::Variable, &[name]).is_some() {
            return self.is_secret_variable(name);
        }

        self.secrets
            .iter()
            .any(|id| is_misspelled(name, self.module.declarations[*id].symbol.name()))
    }

    /// Returns the requirements of the variable with a name.
    pub(crate) fn variable(&self, name: &str) -> Option<&VariableInput> {
        self.input(self.find(SymbolKind::Variable, name)?)
    }

    /// Returns the type constraint of a variable.
    pub(crate) fn variable_type(&self, name: &str) -> Option<&Type> {
        Some(&self.variable(name)?.constraint)
    }

    pub(crate) fn output_type(&self, name: &str) -> Option<&Type> {
        self.outputs[self.find(SymbolKind::Output, name)?].as_ref()
    }

    /// Returns the interface of the module that a call runs, if it is local or installed.
    pub(crate) fn called(&self, call: &Declaration) -> Option<&Self> {
        self.graph.called[call.id].as_deref()
    }

    /// Returns the declarations that `user` refers to.
    pub(crate) fn referenced_by(&self, user: &Declaration) -> impl Iterator<Item = &Declaration> {
        self.graph.references(user.id).iter().map(|edge| &self.module.declarations[edge.target()])
    }

    /// Like [`Self::referenced_by`], with the place of each reference.
    pub(crate) fn references_in(
        &self,
        user: &Declaration,
    ) -> impl Iterator<Item = (&Declaration, FileId, Span)> {
        self.graph
            .references(user.id)
            .iter()
            .map(|edge| (&self.module.declarations[edge.target()], edge.file, edge.span))
    }

    /// Returns the declarations that an output depends on, directly or not.
    pub(crate) fn needed_by_output(
        &self,
        name: &str,
    ) -> impl Iterator<Item = &Declaration> + use<'_> {
        let needed = self.find(SymbolKind::Output, name).map(|id| self.graph.needed_by(id));
        needed.into_iter().flatten().map(|id| &self.module.declarations[id])
    }

    /// Returns the directories of the called modules whose arguments depend on a call of one of the `sources`.
    pub(crate) fn receivers_of_outputs(&self, sources: &HashSet<&Path>) -> HashSet<&Path> {
        let called_by = |id: DeclarationId| self.graph.called[id].as_deref().map(Self::directory);
        let calls_source = |id| called_by(id).is_some_and(|called| sources.contains(called));

        let mut receivers = HashSet::default();
        for call in self.module.symbols(SymbolKind::Module) {
            if let Some(called) = called_by(call.id)
                && !receivers.contains(called)
                && self.graph.needed_by(call.id).into_iter().any(calls_source)
            {
                receivers.insert(called);
            }
        }
        receivers
    }

    /// Returns the variables that the expression at a span in `user` refers to, also through local values.
    pub(crate) fn variables_at(
        &self,
        user: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&Declaration> {
        let mut declarations = self.declarations_at(user, file, span);
        declarations.retain(|declaration| declaration.symbol.kind == SymbolKind::Variable);
        declarations
    }

    /// Returns the variables that the `count` or `for_each` of a block refers to, also through local values.
    pub(crate) fn variables_in_repetition(&self, block: &Declaration) -> Vec<&Declaration> {
        self.graph
            .references(block.id)
            .iter()
            .filter(|edge| edge.is_in_repetition())
            .flat_map(|edge| self.variables_at(block, edge.file, edge.span))
            .collect()
    }

    /// Like [`Self::variables_at`], but returns declarations of all kinds.
    pub(crate) fn declarations_at(
        &self,
        user: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&Declaration> {
        let mut pending: Vec<&Declaration> = self
            .graph
            .references(user.id)
            .iter()
            .filter(|edge| edge.file == file && span.covers(edge.span))
            .map(|edge| &self.module.declarations[edge.target()])
            .collect();

        let mut seen = HashSet::default();
        let mut declarations = Vec::new();
        while let Some(declaration) = pending.pop() {
            if !seen.insert(declaration.id) {
                continue;
            }
            if declaration.symbol.kind == SymbolKind::Local {
                pending.extend(self.referenced_by(declaration));
            }
            declarations.push(declaration);
        }
        declarations
    }

    /// Returns the type of one instance of the module: the object with its outputs.
    pub(crate) fn instance(&self) -> Type {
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
