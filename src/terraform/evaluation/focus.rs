//! The parts of a declaration that are evaluated again in a scenario.

use super::declaration_values::ObservedValues;
use super::scenario::Scenario;
use crate::diagnostic::run_names::RunNames;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::terraform::typing::context::{Occasions, ValueContext};
use crate::terraform::typing::evaluator::EvaluationProblems;
use crate::terraform::typing::walk::{ModuleWalk, WalkEvent};
use crate::types::{Certainty, Marks, Type, TypeProblem};
use std::cell::OnceCell;
use std::path::PathBuf;
use std::sync::Arc;

/// The walk over one declaration in a scenario.
#[derive(Default)]
pub(super) struct Focus {
    /// The file index and the span of each reference to a [refined](super#terms) declaration, sorted.
    pub(super) references: Vec<(FileId, Span)>,
    /// Whether a secret was evaluated in the declaration. Its inputs may then be secret even without a mark.
    pub(super) has_secret: bool,
    /// The values in the current instance, if a lint may ask for them.
    pub(super) observed: Option<ObservedValues>,
    /// The data files and templates that were read, each with the declaration that reads it.
    pub(super) read_files: Vec<(DeclarationId, PathBuf)>,
    /// Whether each item is evaluated in each instance.
    pub(super) needs_all: bool,
    /// See [`Scenario::callers`].
    callers: Arc<[PathBuf]>,
    /// Whether a value depends on the `callers`, which can differ between scenarios with the same inputs.
    pub(super) depends_on_callers: bool,
}

impl Focus {
    /// Returns the focus on the items that contain one of the `references`.
    pub(super) fn on(mut references: Vec<(FileId, Span)>, scenario: &Scenario) -> Self {
        references.sort_unstable();
        Self { references, callers: Arc::clone(&scenario.callers), ..Self::default() }
    }

    /// Returns the focus for a declaration whose references do not matter.
    pub(super) fn empty(scenario: &Scenario) -> Self {
        Self::on(Vec::new(), scenario)
    }

    /// Returns the focus on all items of a declaration, whether the scenario affects them or not.
    pub(super) fn on_all(scenario: &Scenario, has_secret: bool) -> Self {
        Self { needs_all: true, has_secret, ..Self::empty(scenario) }
    }

    /// Makes the walk record the value of each expression, so that lints can ask for it.
    pub(super) fn observe_values(&mut self) {
        self.observed = Some(ObservedValues::default());
    }

    fn has_reference_in(&self, item: Node<'_>) -> bool {
        let extent = item.extent();
        let first_after_start = self
            .references
            .partition_point(|(file, span)| (*file, span.start) < (item.file, extent.start));

        self.references
            .get(first_after_start)
            .is_some_and(|(file, span)| *file == item.file && extent.covers(*span))
    }

    /// Takes the values in the instance that was just evaluated, and narrows the focus: for the next
    /// instance, only the items that use `each` or `count` are evaluated again.
    pub(super) fn finish_instance(&mut self) -> ObservedValues {
        self.references.clear();
        self.observed.as_mut().map(std::mem::take).unwrap_or_default()
    }
}

impl ModuleWalk for Focus {
    fn observe(&mut self, file: FileId, span: Span, value: &Type) {
        self.has_secret |= value.all_marks().has(Marks::CONFIDENTIAL);
        if let Some(observed) = &mut self.observed {
            observed.record(file, span, value);
        }
    }

    fn note(&mut self, note: WalkEvent<'_>) {
        match note {
            WalkEvent::Secret => self.has_secret = true,
            WalkEvent::ReadFile(reader, path) => self.read_files.push((reader, path.to_owned())),
            _ => {}
        }
    }

    /// Only an item that refers to a refined declaration or to an iterator can have a new value.
    fn needs(&self, item: Node<'_>, context: &ValueContext) -> bool {
        self.needs_all
            || self.has_reference_in(item)
            || (context.each.is_some() && item.has_name_in_code("each"))
            || (context.index.is_some() && item.has_name_in_code("count"))
            || context.iterators.iter().any(|iterator| item.has_name_in_code(&iterator.name))
    }

    /// A scenario only reports what makes its plan fail. Other problems were reported without the scenario, or
    /// may not happen in it.
    fn keeps(&self, problem: &TypeProblem, occasions: Occasions) -> bool {
        !problem.is_reported_in_try
            && problem.certainty >= Certainty::Evaluated
            && occasions.is_validated_without_guard()
    }

    fn is_at_secret(&self) -> bool {
        self.has_secret
    }

    fn has_inputs(&self) -> bool {
        true
    }

    fn read_callers(&mut self) -> &[PathBuf] {
        self.depends_on_callers = true;
        &self.callers
    }
}

/// The evaluation of one declaration in one scenario.
pub(super) struct DeclarationVisit<'a> {
    pub(super) declaration: &'a Declaration,
    pub(super) scenario: &'a Scenario,
    pub(super) focus: Focus,
    /// Whether the focus has any part of the declaration.
    pub(super) is_affected: bool,
    /// The context of the current instance.
    pub(super) instance: ValueContext,
    pub(super) problems: EvaluationProblems,
    /// See [`Self::runs`].
    runs: OnceCell<RunNames>,
}

impl<'a> DeclarationVisit<'a> {
    pub(super) fn new(declaration: &'a Declaration, scenario: &'a Scenario, focus: Focus) -> Self {
        let is_affected = focus.needs_all || !focus.references.is_empty();
        Self {
            declaration,
            scenario,
            focus,
            is_affected,
            instance: ValueContext::default(),
            problems: EvaluationProblems::default(),
            runs: OnceCell::new(),
        }
    }

    /// Returns the runs for which this evaluation holds. They grow with each later scenario that does not change
    /// the declaration.
    pub(super) fn runs(&self) -> Option<&RunNames> {
        let scenario_runs = self.scenario.runs.as_ref()?;
        Some(self.runs.get_or_init(|| scenario_runs.superset()))
    }

    /// Returns the [runs](Self::runs), if anything refers to them.
    pub(super) fn into_used_runs(self) -> Option<RunNames> {
        self.runs.into_inner()
    }

    /// Returns the values in the current instance.
    pub(super) fn finish_instance(&mut self) -> ObservedValues {
        self.focus.finish_instance().with_keys(self.instance.keys())
    }
}
