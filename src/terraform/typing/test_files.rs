//! Checks test files such as `main.tftest.hcl`. Only `terraform test` evaluates them, and the references
//! in them have unknown types.

use super::checker::Checker;
use super::context::{Occasions, Section};
use crate::diagnostic::Diagnostic;
use crate::messages::{reference_cycle, unknown_symbol};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Items;
use crate::terraform::model::SymbolKind;
use crate::terraform::test_run::{TestRun, is_of_own_module};
use crate::types::{Certainty, Problem, Reference};

impl Checker<'_> {
    /// Checks the calls and operators in a test, and the attributes of the resources of this module.
    pub(super) fn check_test_file(&mut self, file: usize) {
        self.context.section = Section::Test;
        self.context.limit(Occasions::ForSomeInputs);

        for item in self.sources.top_level(file).filter(|item| !item.is("variable")) {
            self.context.is_in_own_run = item.is("run") && is_of_own_module(item);
            self.check_item(item);
        }
    }

    /// Records the values that tests give to secret variables as secrets.
    pub(super) fn add_secrets_of_tests(&mut self) {
        for attribute in TestRun::all(self.sources).into_iter().flat_map(TestRun::values) {
            if let Some(variable) = self.module.named(SymbolKind::Variable, &[&attribute.name()])
                && self.secrets.declarations.contains(&variable.id)
            {
                self.secrets.spans.push((attribute.file, attribute.value_span()));
            }
        }
    }

    /// Returns the problem of a reference in a test: a `run` block that is unknown or comes later, or an
    /// unknown output or attribute.
    pub(super) fn problem_in_test(&self, reference: &Reference<'_>) -> Option<Problem> {
        let diagnostic = match reference.root {
            "run" => self.check_run_reference(reference)?,
            // A `run` block with a `module` block refers to the objects of that module.
            _ if !self.context.is_in_own_run => return None,
            "output" => self.check_output_name(reference, 0)?,
            _ => return self.unknown_attribute_in(reference),
        };
        Some(Problem { diagnostic, certainty: Certainty::Possible, is_reported_in_try: false })
    }

    /// Checks a reference such as `run.setup.id`.
    fn check_run_reference(&self, reference: &Reference<'_>) -> Option<Diagnostic> {
        let name = reference.name(0)?;
        let top_level = self.sources.valid_document(self.file)?.top_level();
        let runs = || top_level.blocks("run", 1);

        let Some(run) = runs().find(|run| run.label().is_some_and(|label| label.text == name))
        else {
            let labels: Vec<_> = runs().filter_map(|run| Some(run.label()?.text)).collect();
            let labels: Vec<&str> = labels.iter().map(AsRef::as_ref).collect();
            let span = reference.steps[0].span;
            return Some(unknown_name(span, "run", name, &labels));
        };

        // A reference outside of the runs, as in a `provider` block, is evaluated when it is needed.
        let is_unfinished = !run.is_json()
            && reference.span.start < run.extent().end
            && runs().any(|around| around.extent().covers(reference.span));
        if is_unfinished && (run.extent().covers(reference.span) || !may_be_parallel(top_level)) {
            return Some(reference_cycle::unfinished_run(reference.span_to(1), name));
        }

        if is_of_own_module(run) { self.check_output_name(reference, 1) } else { None }
    }

    /// Checks that a step of a reference is the name of an output of this module.
    fn check_output_name(&self, reference: &Reference<'_>, step: usize) -> Option<Diagnostic> {
        let name = reference.name(step)?;
        if !self.module.is_complete || self.module.named(SymbolKind::Output, &[name]).is_some() {
            return None;
        }

        let outputs = self.module.symbols(SymbolKind::Output);
        let names: Vec<&str> = outputs.map(|output| output.symbol.name()).collect();
        let span = reference.steps[step].span;
        Some(unknown_name(span, "output", name, &names))
    }
}

fn unknown_name(span: Span, noun: &str, name: &str, known: &[&str]) -> Diagnostic {
    let can_replace = true;
    unknown_symbol::unknown(span, noun, name, similar_name(name, known), can_replace)
}

/// Checks whether a test file sets `parallel`. Its runs are then ordered by their references.
fn may_be_parallel(top_level: Items<'_>) -> bool {
    top_level.iter().any(|block| block.attribute("parallel").is_some())
}
