//! Checks test files such as `main.tftest.hcl`. Only `terraform test` evaluates them, and the references
//! in them have unknown types.

use super::checker::Checker;
use super::context::{Occasions, Section};
use crate::messages::unknown_symbol;
use crate::suggest::similar_name;
use crate::types::{Certainty, Problem, Reference};

impl Checker<'_> {
    /// Checks the calls and operators in a test, and the attributes of the resources of this module.
    pub(super) fn check_test_file(&mut self, file: usize) {
        self.context.section = Section::Test;
        self.context.limit(Occasions::ForSomeInputs);

        for item in self.sources.top_level(file).filter(|item| !item.is("variable")) {
            self.context.is_in_own_run =
                item.is("run") && !item.is_json() && item.items().find("module").is_none();
            self.check_item(item);
        }
    }

    /// Returns the problem of a reference in a test: an unknown `run` block, or an unknown attribute of a
    /// resource.
    pub(super) fn problem_in_test(&self, reference: &Reference<'_>) -> Option<Problem> {
        if reference.root != "run" {
            // A `run` block with a `module` block refers to the resources of that module.
            if !self.context.is_in_own_run {
                return None;
            }
            return self.unknown_attribute_in(reference);
        }

        let name = reference.name(0)?;
        let runs = self.sources.valid_document(self.file)?.top_level().blocks("run", 1);
        let labels: Vec<_> = runs.filter_map(|run| Some(run.label()?.text)).collect();
        if labels.iter().any(|label| label == name) {
            return None;
        }

        let labels: Vec<&str> = labels.iter().map(AsRef::as_ref).collect();
        let diagnostic =
            unknown_symbol::run(reference.steps[0].span, name, similar_name(name, &labels));
        Some(Problem { diagnostic, certainty: Certainty::Possible, is_reported_in_try: false })
    }
}
