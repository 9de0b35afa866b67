//! Finds the inputs that cause a mistake in a scenario, for notes such as "`size` is set here".

mod entries;
mod notes;
mod references;

use super::scenarios::scenario::Scenario;
use crate::db::Files;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::dependencies::cycles::DeclarationGraph;
use crate::languages::terraform::typing::reporter::MistakeCause;
use crate::semantic::types::{StepBudget, Type};
use crate::span::Span;
use foldhash::HashSet;

/// Maximum number of variables that are shown for one mistake.
const MAX_CAUSES: usize = 2;

/// The search for the causes of mistakes in one instance of a block.
pub(super) struct CauseFinder<'a> {
    pub(super) sources: &'a ModuleSources<'a>,
    pub(super) graph: &'a DeclarationGraph,
    pub(super) budget: &'a StepBudget,
    pub(super) files: Files<'a>,
    pub(super) scenario: &'a Scenario,
    /// Checks whether the declaration with an id is [refined](super#terms) in the scenario.
    pub(super) is_refined: &'a dyn Fn(DeclarationId) -> bool,
    /// See [`Typing::overlay_readers`](crate::languages::terraform::typing::Typing::overlay_readers).
    pub(super) overlay_readers: &'a HashSet<DeclarationId>,
    /// Whether the declaration handles a secret. Any of its inputs may then be secret, so the excerpts of
    /// other files are shown without values.
    pub(super) has_secret: bool,
    /// The keys of the instance with the mistake.
    pub(super) keys: &'a [Type],
}

impl CauseFinder<'_> {
    /// Returns the inputs from which the expression at `span` in `file` is computed.
    pub(super) fn find(&self, declaration: &Declaration, file: FileId, span: Span) -> MistakeCause {
        // Each mistake needs a search of the references, of which one block can have thousands.
        if self.budget.is_exhausted() {
            return MistakeCause::default();
        }

        let dependencies = self.declarations_behind(declaration, file, span);
        let variables = self.variables_to_show(&dependencies);
        let uses_workspace = !self.graph.workspace_uses(declaration.id).is_empty();

        let mut notes = self.notes_on_values(&variables, declaration, file, span);
        if let Some(call) =
            dependencies.iter().find(|dependency| dependency.symbol.kind == SymbolKind::Module)
        {
            notes.push(self.note_on_call(call, file));
        }
        if uses_workspace || !dependencies.is_empty() {
            notes.extend(self.note_on_environment());
        }

        let reads_overlay = dependencies
            .iter()
            .chain([&declaration])
            .any(|reader| self.overlay_readers.contains(&reader.id));
        if reads_overlay {
            notes.extend(self.note_on_overlay());
        }

        // The environment is only named if the mistake may be absent in another environment.
        let depends_on_environment = uses_workspace
            || reads_overlay
            || variables.iter().any(|variable| self.scenario.sets(variable.id))
            || (self.scenario.declared_environment.is_some() && !dependencies.is_empty());
        let environment = if depends_on_environment {
            self.scenario.failing_environment(&variables, uses_workspace, self.files)
        } else {
            None
        };

        MistakeCause {
            related_notes: notes,
            environment,
            input_files: self.scenario.input_files().cloned().collect(),
        }
    }

    /// Returns the variables among the `dependencies` of a mistake that explain it best.
    fn variables_to_show<'d>(&self, dependencies: &[&'d Declaration]) -> Vec<&'d Declaration> {
        let mut variables = dependencies.to_vec();
        variables.retain(|dependency| dependency.symbol.kind == SymbolKind::Variable);

        // A value that is written for this scenario explains more than a default, so the defaults come last.
        variables.sort_by_key(|variable| !self.scenario.sets(variable.id));
        variables.truncate(MAX_CAUSES);
        variables
    }
}
