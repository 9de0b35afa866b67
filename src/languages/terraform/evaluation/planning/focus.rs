//! The parts of a declaration that are evaluated again in a scenario.
//!
//! ```hcl
//! resource "aws_ebs_volume" "data" {
//!   size = var.size # in the focus, if the scenario sets `size`
//!   type = "gp3"    # skipped, since no scenario can change it
//! }
//! ```

use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::evaluation::results::declaration_values::ObservedValues;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::typing::analysis::context::{Occasions, ValueContext};
use crate::languages::terraform::typing::analysis::walk::{ModuleWalk, WalkEvent};
use crate::semantic::types::{Certainty, Marks, Type, TypeProblem};
use crate::span::Span;
use crate::syntax::document::Node;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

/// The walk over one declaration in a scenario. It selects the items to evaluate, and records what they read.
#[derive(Default)]
pub(crate) struct Focus {
    /// The file and the span of each reference to a [refined](super#terms) declaration, sorted.
    pub(crate) references: Vec<(FileId, Span)>,
    /// Whether a secret was evaluated in the declaration. Its inputs may then be secret even without a mark.
    pub(crate) has_secret: bool,
    /// The values in the current instance, if a lint may ask for them.
    observed_values: Option<ObservedValues>,
    /// The data files and templates that the module has read so far, each with the declaration that reads it.
    pub(crate) read_files: BTreeSet<(DeclarationId, PathBuf)>,
    /// Whether each item is evaluated in each instance.
    pub(super) covers_all_items: bool,
    /// See [`Scenario::callers`].
    callers: Arc<[PathBuf]>,
    /// Whether a value depends on the `callers` or on the files of a unit. Both can differ between scenarios
    /// with the same inputs.
    pub(super) depends_on_callers: bool,
}

impl Focus {
    /// Returns the focus on the items that contain one of the `references`.
    pub(super) fn on(mut references: Vec<(FileId, Span)>, scenario: &Scenario) -> Self {
        references.sort_unstable();
        Self { references, callers: Arc::clone(&scenario.callers), ..Self::default() }
    }

    /// Returns the focus for a declaration whose references do not matter.
    pub(crate) fn empty(scenario: &Scenario) -> Self {
        Self::on(Vec::new(), scenario)
    }

    /// Returns the focus on all items of a declaration, whether the scenario affects them or not.
    pub(crate) fn on_all(scenario: &Scenario, has_secret: bool) -> Self {
        Self { covers_all_items: true, has_secret, ..Self::empty(scenario) }
    }

    /// Makes the walk record the value of each expression, so that lints can ask for it.
    pub(super) fn observe_values(&mut self) {
        self.observed_values = Some(ObservedValues::default());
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

    /// Narrows the focus for the next instance, in which only the items that use `each` or `count` are evaluated again.
    pub(super) fn narrow(&mut self) {
        self.references.clear();
    }

    /// Takes the values in the instance that was just evaluated.
    pub(super) fn take_values(&mut self) -> ObservedValues {
        self.observed_values.as_mut().map_or_default(std::mem::take)
    }
}

impl ModuleWalk for Focus {
    fn observe(&mut self, file: FileId, span: Span, value: &Type) {
        self.has_secret |= value.all_marks().intersects(Marks::CONFIDENTIAL);
        if let Some(observed_values) = &mut self.observed_values {
            observed_values.record(file, span, value);
        }
    }

    fn on_event(&mut self, event: WalkEvent<'_>) {
        match event {
            WalkEvent::Attribute { context, .. } => {
                if let Some(observed_values) = &mut self.observed_values {
                    observed_values.enter(context);
                }
            }
            WalkEvent::Secret => self.has_secret = true,
            WalkEvent::ReadFile(reader, path) => {
                self.read_files.insert((reader, path.to_owned()));
            }
            WalkEvent::ReplacedFile(_) => self.depends_on_callers = true,
            _ => {}
        }
    }

    fn read_files(&self) -> Vec<PathBuf> {
        self.read_files.iter().map(|(_, path)| path.clone()).collect()
    }

    /// Only an item that refers to a refined declaration or to an iterator can have a new value.
    fn needs_item(&self, item: Node<'_>, context: &ValueContext) -> bool {
        self.covers_all_items
            || self.has_reference_in(item)
            || (context.each.is_some() && item.has_name_in_code("each"))
            || (context.count_index.is_some() && item.has_name_in_code("count"))
            || context.iterators.iter().any(|iterator| item.has_name_in_code(&iterator.name))
    }

    /// A scenario only reports what makes its plan fail. Any other problem was already reported without a
    /// scenario, or may not happen with these inputs.
    fn keeps_problem(&self, problem: &TypeProblem, occasions: Occasions) -> bool {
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
