//! Queries about which declarations of a module depend on which other declarations.

use super::cycles::DependencyEdge;
use crate::id::{DeclarationId, FileId, Id};
use crate::languages::interface::cycles::dependencies_first;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::typing::ModuleInterface;
use crate::span::Span;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::Path;

impl ModuleInterface {
    /// Returns the declarations that `owner` refers to.
    pub(crate) fn referenced_declarations(
        &self,
        owner: &Declaration,
    ) -> impl Iterator<Item = &Declaration> {
        self.graph.references(owner.id).iter().map(|edge| &self.module.declarations[edge.target()])
    }

    /// Like [`Self::referenced_declarations`], with the place of each reference.
    pub(crate) fn references_in(
        &self,
        owner: &Declaration,
    ) -> impl Iterator<Item = (&Declaration, FileId, Span)> {
        self.graph
            .references(owner.id)
            .iter()
            .map(|edge| (&self.module.declarations[edge.target()], edge.file, edge.span))
    }

    /// Returns for each declaration whether it uses a variable or the workspace, directly or not.
    pub(crate) fn input_readers(&self) -> Vec<bool> {
        let Self { module, graph, .. } = self;
        let count = module.declarations.len();
        let dependencies_of = |id| graph.references(id).iter().map(DependencyEdge::target);
        let order = dependencies_first(count, DeclarationId::all(count), dependencies_of);

        // In a cycle, a declaration can be visited before its dependency, so all declarations count as readers.
        let mut is_reader = vec![order.has_cycle; count];
        for id in order.vertices {
            let reads_input = module.declarations[id].symbol.kind == SymbolKind::Variable
                || self.needs_workspace(id);
            is_reader[id] |= reads_input || dependencies_of(id).any(|other| is_reader[other]);
        }
        is_reader
    }

    /// Checks whether a declaration, or the module that it calls, reads `terraform.workspace`.
    pub(crate) fn needs_workspace(&self, id: DeclarationId) -> bool {
        let child_module = self.graph.called_interfaces[id].as_ref();
        !self.graph.workspace_uses(id).is_empty()
            || child_module.is_some_and(|child| child.graph.needs_workspace)
    }

    /// Checks whether a new reference from `owner` to `target` could create a cycle.
    pub(crate) fn may_close_cycle(&self, owner: &Declaration, target: &Declaration) -> bool {
        // Resources and module calls depend on their providers without referring to them.
        let needs_provider =
            |id: DeclarationId| !self.module.declarations[id].symbol.kind.is_named_value();

        let mut needed = self.graph.needed_by(target.id).into_iter().chain([target.id]);
        needed.any(|id| id == owner.id || (owner.provider().is_some() && needs_provider(id)))
    }

    /// Returns the declarations that an output depends on, directly or not.
    pub(crate) fn output_dependencies(
        &self,
        name: &str,
    ) -> impl Iterator<Item = &Declaration> + use<'_> {
        let dependencies = match self.find_declaration(SymbolKind::Output, name) {
            Some(output) => self.graph.needed_by(output),
            None => BTreeSet::new(),
        };
        dependencies.into_iter().map(|id| &self.module.declarations[id])
    }

    /// Returns the directories of the called modules that receive outputs of the modules in the directories
    /// `sources`, directly or not.
    ///
    /// ```hcl
    /// module "app" {
    ///   source = "./app" # a receiver, if `sources` has the directory of `module.db`
    ///   url    = module.db.url
    /// }
    /// ```
    pub(crate) fn receivers_of_outputs(&self, sources: &HashSet<&Path>) -> HashSet<&Path> {
        let called_directory =
            |id: DeclarationId| self.graph.called_interfaces[id].as_deref().map(Self::directory);
        let calls_source =
            |id| called_directory(id).is_some_and(|directory| sources.contains(directory));

        let mut receivers = HashSet::default();
        for call in self.module.symbols(SymbolKind::Module) {
            if let Some(directory) = called_directory(call.id)
                && !receivers.contains(directory)
                && self.graph.needed_by(call.id).into_iter().any(calls_source)
            {
                receivers.insert(directory);
            }
        }
        receivers
    }

    /// Returns the variables that the expression at a span in `owner` refers to, also through local values.
    pub(crate) fn variables_at(
        &self,
        owner: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&Declaration> {
        let mut declarations = self.declarations_at(owner, file, span);
        declarations.retain(|declaration| declaration.symbol.kind == SymbolKind::Variable);
        declarations
    }

    /// Returns the other declarations whose blocks refer to a `variable`, also through local values.
    pub(crate) fn users_of(&self, variable: &Declaration) -> BTreeSet<DeclarationId> {
        // A *carrier* is the variable, or a local value that refers to a carrier. Local values can be in any order,
        // so the search repeats until it finds no more.
        let mut carriers = HashSet::from_iter([variable.id]);
        let mut other_locals: Vec<_> = self.module.symbols(SymbolKind::Local).collect();
        loop {
            let count = other_locals.len();
            other_locals.retain(|local| {
                let is_carrier =
                    self.referenced_declarations(local).any(|it| carriers.contains(&it.id));
                carriers.extend(is_carrier.then_some(local.id));
                !is_carrier
            });
            if other_locals.len() == count {
                break;
            }
        }

        let is_user = |user: &&Declaration| {
            self.references_in(user).any(|(target, file, span)| {
                carriers.contains(&target.id) && file == user.file && user.span.covers(span)
            })
        };
        let users = self.module.declarations.iter().filter(is_user);
        users.map(|user| user.id).filter(|id| *id != variable.id).collect()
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

    /// Checks whether the expression at a span in `owner` refers to any declaration.
    pub(crate) fn has_reference_at(&self, owner: &Declaration, file: FileId, span: Span) -> bool {
        let edges = self.graph.references(owner.id);
        edges.iter().any(|edge| edge.file == file && span.covers(edge.span))
    }

    /// Like [`Self::variables_at`], but returns declarations of all kinds.
    pub(crate) fn declarations_at(
        &self,
        owner: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&Declaration> {
        let mut pending: Vec<&Declaration> = self
            .graph
            .references(owner.id)
            .iter()
            .filter(|edge| edge.file == file && span.covers(edge.span))
            .map(|edge| &self.module.declarations[edge.target()])
            .collect();

        let mut visited = HashSet::default();
        let mut declarations = Vec::new();
        while let Some(declaration) = pending.pop() {
            if !visited.insert(declaration.id) {
                continue;
            }
            if declaration.symbol.kind == SymbolKind::Local {
                pending.extend(self.referenced_declarations(declaration));
            }
            declarations.push(declaration);
        }
        declarations
    }
}
