//! Evaluates the blocks and branches that no real inputs turn on.
//!
//! ```hcl
//! retention_in_days = var.is_audited ? 360 : 7
//! ```
//!
//! 1. The branch `360` is a *suspect*: a quick test shows that it may fail.
//! 2. Its *guard* is the condition under which it runs, `var.is_audited`.
//! 3. The *witness* is the made-up input that fulfills the guard, `is_audited = true`.
//! 4. The block is evaluated with the witness, and the findings that are due to the branch are reported.
//!
//! All scenarios have been evaluated before.

use super::guard_witness::GuardWitness;
use super::indexes::IndexScanner;
use super::suspects::SuspectFinder;
use super::{VariableAssignment, WitnessSearch, may_have_conditional};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::evaluation::ScenarioResults;
use crate::languages::terraform::evaluation::planning::instances::InstancePresence;
use crate::languages::terraform::evaluation::planning::variables::has_validations;
use crate::languages::terraform::guards::{Guard, GuardSource};
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::{
    conflicting_attributes, invalid_value, missing_instance, out_of_bounds, pattern_mismatch,
    value_not_permitted,
};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::reach::visit_parts;

/// The lints of the rules that a constant in a branch can break.
const RULE_LINTS: [&str; 5] = [
    conflicting_attributes::NAME,
    invalid_value::NAME,
    out_of_bounds::NAME,
    pattern_mismatch::NAME,
    value_not_permitted::NAME,
];

/// The code that a witness turns on: a whole block, or a branch in a declaration.
#[derive(Clone, Copy)]
struct GuardedCode<'a> {
    declaration: &'a Declaration,
    span: Span,
}

impl GuardedCode<'_> {
    fn is_whole_block(self) -> bool {
        self.span == self.declaration.span
    }
}

impl WitnessSearch<'_> {
    /// Turns on a block with `count` or `for_each` that no scenario gives an instance.
    pub(super) fn check_repetition(&mut self, declaration: &Declaration) {
        if declaration.repetition.is_none() {
            return;
        }

        // A scenario has already evaluated the block.
        let scenarios = &self.results.presence;
        if scenarios.iter().any(|presence| presence[declaration.id] == InstancePresence::Present) {
            return;
        }

        // No input can turn the block on.
        if self.guards.typing.interface.variables_in_repetition(declaration).is_empty() {
            return;
        }

        let guard = self.guards.block_guard(&self.guards.sources.items(declaration));
        self.check_guarded_code(GuardedCode { declaration, span: declaration.span }, &guard);
    }

    /// Takes each branch in a declaration that may fail.
    pub(super) fn check_branches(&mut self, declaration: &Declaration) {
        // Guards are costly, and few blocks have a branch that needs a guard.
        if !self.has_suspect(declaration) {
            return;
        }

        let guards = self.guards;
        for (argument, argument_guard) in guards.guarded_attributes(declaration, may_have_branch) {
            let Some(tree) = argument.tree() else { continue };
            let source = GuardSource { file: argument.file, tree: &tree };
            let finder =
                SuspectFinder { typing: guards.typing, block: declaration, argument, tree: &tree };

            visit_parts(tree.expression(), &mut |part, reach| {
                // `try` and `can` catch a failure, and a loop may have no element.
                if reach.is_caught || reach.is_in_loop {
                    return;
                }

                for suspect in finder.suspects_at(part) {
                    let part_guard = argument_guard.for_part(source, reach, guards);
                    let guard =
                        part_guard.with_condition(source, suspect.condition, suspect.holds, guards);
                    self.check_guarded_code(
                        GuardedCode { declaration, span: suspect.span },
                        &guard,
                    );
                }
            });
        }
    }

    /// Checks whether a declaration has any [branch that may fail](super::suspects).
    fn has_suspect(&self, declaration: &Declaration) -> bool {
        let typing = self.guards.typing;
        let blocks =
            self.guards.sources.nodes(declaration).filter(|block| may_have_conditional(*block));

        let mut has_suspect = false;
        for argument in attributes_in(blocks).filter(|argument| may_have_branch(*argument)) {
            let Some(tree) = argument.tree() else { continue };
            let finder = SuspectFinder { typing, block: declaration, argument, tree: &tree };

            visit_parts(tree.expression(), &mut |part, _| {
                has_suspect |= !finder.suspects_at(part).is_empty();
            });
        }
        has_suspect
    }

    /// Reports the findings in the `code`, if a witness fulfills its guard.
    fn check_guarded_code(&mut self, code: GuardedCode<'_>, guard: &Guard) {
        let Some(witness) = GuardWitness::find(guard, self.guards.typing, &self.budget) else {
            return;
        };
        if !self.can_show_new_finding(&witness, code) {
            return;
        }

        let outcome = self.evaluate_with_witness(code, guard, &witness);
        self.results.omissions.extend(&outcome.omissions);

        // This only saves the search for code that rules out the witness.
        if outcome.findings.is_empty() && outcome.calls.is_empty() {
            return;
        }
        if !self.may_be_ruled_out(&witness, guard, code) {
            self.results.calls.extend(outcome.calls);
            self.report(outcome.findings);
        }
    }

    /// Checks whether a witness can show anything in the `code` that the scenarios have not shown.
    fn can_show_new_finding(&self, witness: &GuardWitness, code: GuardedCode<'_>) -> bool {
        match witness {
            GuardWitness::Exact { assignments } => {
                let covers_witness = |constants: &Vec<VariableAssignment>| {
                    assignments.iter().all(|assignment| constants.contains(assignment))
                };
                !self.covered_inputs.iter().any(covers_witness)
            }
            // An assumption gives a whole block instances, but no new values. So only an index such as `[1]` can newly
            // fail.
            GuardWitness::Assuming { .. } if code.is_whole_block() => {
                self.scan_indexes(code.declaration.file, code.span).has_later_index()
            }
            GuardWitness::Assuming { .. } => true,
        }
    }

    /// Evaluates the declaration of the `code`. Only keeps the findings and the calls that are due to the code.
    fn evaluate_with_witness(
        &self,
        code: GuardedCode<'_>,
        guard: &Guard,
        witness: &GuardWitness,
    ) -> ScenarioResults {
        let id = code.declaration.id;
        let message_suffix = witness.describe(guard, self.guards.typing);
        let mut outcome =
            self.evaluate(&[id].into(), witness.assignments(), guard, &message_suffix);

        outcome.findings.retain(|finding| self.is_due_to_code(finding, code));
        match witness {
            GuardWitness::Exact { .. } => {
                outcome
                    .calls
                    .retain(|call| call.scenario.call_site().is_some_and(|site| site.id == id));
            }
            // A child module would only get the values of the witness, and not its assumption.
            GuardWitness::Assuming { .. } => outcome.calls.clear(),
        }
        outcome
    }

    /// Checks whether a finding is in the `code`, or is about a rule of the block that the code can break.
    fn is_due_to_code(&self, finding: &ValueFinding, code: GuardedCode<'_>) -> bool {
        if finding.file != code.declaration.file {
            return false;
        }

        let lint = finding.diagnostic.lint;
        let span = finding.diagnostic.span;
        if RULE_LINTS.contains(&lint) && code.declaration.span.covers(span) {
            return true;
        }

        // Whether the first instance exists is the subject of `missing-instance` itself.
        if lint == missing_instance::NAME
            && self.scan_indexes(finding.file, span).ends_with_first_index()
        {
            return false;
        }
        code.span.covers(span)
    }

    /// Checks whether other code of the module may keep a witness from ever reaching the `code`.
    fn may_be_ruled_out(
        &self,
        witness: &GuardWitness,
        guard: &Guard,
        code: GuardedCode<'_>,
    ) -> bool {
        let interface = &self.guards.typing.interface;

        // A validation may reject all values for which an assumed condition holds.
        let mut variables = Vec::new();
        if let GuardWitness::Assuming { condition: (file, span), .. } = *witness {
            variables.extend(self.variables_at(file, span));
        }
        if variables.iter().any(|id| has_validations(*id, interface)) {
            return true;
        }
        variables.extend(witness.assignments().iter().map(|assignment| assignment.variable));

        // A partial guard lacks the condition under which the block has instances, such as an element in `for_each`.
        // The block may have no instance whenever the branch is taken.
        if guard.is_partial
            && !code.is_whole_block()
            && self.may_select_instances(&variables, code.declaration)
        {
            return true;
        }
        self.are_restricted(&variables)
    }

    /// Checks whether the `variables` behind a condition may also decide which instances a block has.
    fn may_select_instances(&self, variables: &[DeclarationId], block: &Declaration) -> bool {
        // Nothing shows that a condition without variables is independent of the instances.
        if variables.is_empty() {
            return true;
        }

        let repetition_variables = self.guards.typing.interface.variables_in_repetition(block);
        repetition_variables.iter().any(|variable| variables.contains(&variable.id))
    }

    /// Returns a scanner for the indexes, such as `[1]`, in the `code`.
    fn scan_indexes(&self, file: FileId, code: Span) -> IndexScanner<'_> {
        match self.guards.sources.valid_document(file) {
            Some(document) => IndexScanner::new(document, code),
            None => IndexScanner::default(),
        }
    }
}

/// Checks whether an item may have a conditional, other than in `count` or `for_each`.
fn may_have_branch(item: Node<'_>) -> bool {
    may_have_conditional(item) && !item.is("count") && !item.is("for_each")
}
