//! Finds mistakes in code that no scenario reaches.
//!
//! A witness sets just enough for that code to run, and leaves all other inputs unknown. So what fails with it, fails
//! whenever it is turned on.

use super::calls::Call;
use super::optional_inputs::{example, optional_names};
use super::outputs::needed_declarations;
use super::planner::Planner;
use super::scenario::{Layer, Scenario};
use super::{Purpose, ScenarioResults};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::id::{DeclarationId, FileId};
use crate::messages::{
    conflicting_attributes, failed_validation, invalid_value, missing_instance, out_of_bounds,
    pattern_mismatch, value_not_permitted,
};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::terraform::guards::{Guard, Guards, Source};
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::nested_blocks::attributes_in;
use crate::terraform::reporter::Finding;
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::{FUNCTIONS, broken_rules};
use crate::text::find_word;
use crate::types::{Property, StepBudget, Type, convert, is_assertion};
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The lints of the rules that a constant in a branch can break.
const RULES: [&str; 5] = [
    conflicting_attributes::NAME,
    invalid_value::NAME,
    out_of_bounds::NAME,
    pattern_mismatch::NAME,
    value_not_permitted::NAME,
];

/// Variables with their values.
type Inputs = Vec<(DeclarationId, Type)>;

/// Adds the mistakes that have a witness. `known` has the inputs of each scenario, which need none.
pub(super) fn check(
    guards: Guards<'_>,
    known: &[Inputs],
    has_repeated_call: bool,
    results: &mut ScenarioResults,
    files: Files<'_>,
) {
    let module = guards.sources.module;
    let budget = Rc::new(StepBudget::for_size(guards.sources.size()));
    let mut search = Search { guards, known, results, budget, files };

    for declaration in &module.declarations {
        search.check_conditions(declaration);
    }
    // The `count` or `for_each` of a call can be the test that protects an attribute.
    for variable in module.symbols(SymbolKind::Variable).filter(|_| !has_repeated_call) {
        search.check_optional_attributes(variable);
    }
    if search.budget.is_exhausted() {
        results.omissions.add(OmissionKind::Values, UncheckedValues::WitnessBudget, None);
    }
}

struct Search<'a> {
    guards: Guards<'a>,
    known: &'a [Inputs],
    results: &'a mut ScenarioResults,
    budget: Rc<StepBudget>,
    files: Files<'a>,
}

fn has_conditional(item: Node<'_>) -> bool {
    memchr::memchr(b'?', item.text(item.extent()).as_bytes()).is_some()
}

/// Checks for an index such as `[1]`.
fn has_index(text: &str) -> bool {
    text.split('[').skip(1).any(|index| index.starts_with(|c| matches!(c, '1'..='9')))
}

/// Code that may fail if a condition has the value `holds`.
struct Suspect<'e> {
    code: Span,
    condition: &'e Expression,
    holds: bool,
}

/// Returns the conditions under which the call at `code` gets a literal that its function may reject.
fn calls_with_literal_branch(part: &Expression, code: Span) -> Vec<Suspect<'_>> {
    let may_fail =
        |name: &str| !FUNCTIONS.is(name, Property::Total) && !FUNCTIONS.is(name, Property::Passing);
    let Some(call) = part.as_func_call().filter(|call| may_fail(&call.name.name)) else {
        return Vec::new();
    };

    let mut found = Vec::new();
    for choice in call.args.iter().filter_map(|argument| unwrapped(argument).as_conditional()) {
        let branches = [(&choice.true_expr, true), (&choice.false_expr, false)].into_iter();
        // Text with spaces is the message of a call that is written to fail.
        let literals = branches.filter(|(branch, _)| {
            branch.is_number() || branch.as_str().is_some_and(|text| !text.contains(' '))
        });
        found.extend(literals.map(|(_, holds)| Suspect {
            code,
            condition: &choice.cond_expr,
            holds,
        }));
    }
    found
}

impl Search<'_> {
    /// Turns on a block, and each branch in it that a known condition can make fail.
    fn check_conditions(&mut self, declaration: &Declaration) {
        let guards = self.guards;
        let has_run = self.results.presence.iter().any(|all| all[declaration.id] == Some(true));
        if declaration.repetition.is_some()
            && !has_run
            && !self.guards.typing.interface.variables_in_repetition(declaration).is_empty()
        {
            let guard = guards.of_block(&guards.sources.items(declaration));
            self.check_guard(declaration, &guard, declaration.span);
        }

        // Guards are costly, and few blocks have a branch that needs one.
        let is_wanted =
            |item: Node<'_>| has_conditional(item) && !item.is("count") && !item.is("for_each");
        let mut has_suspect = false;
        let blocks = guards.sources.nodes(declaration).filter(|block| has_conditional(*block));
        for attribute in attributes_in(blocks).filter(|attribute| is_wanted(*attribute)) {
            let Some(tree) = attribute.tree() else { continue };
            visit_parts(tree.expression(), &mut |part, _| {
                has_suspect |= !self.suspects(declaration, attribute, &tree, part).is_empty();
            });
        }
        if !has_suspect {
            return;
        }

        for (attribute, guard) in guards.attributes(declaration, is_wanted) {
            let Some(tree) = attribute.tree() else { continue };
            let source = Source { file: attribute.file, tree: &tree };

            visit_parts(tree.expression(), &mut |part, reach| {
                if reach.is_caught || reach.is_in_loop {
                    return;
                }
                for suspect in self.suspects(declaration, attribute, &tree, part) {
                    let around = guard.at(source, reach, guards);
                    let guard = around.and(source, suspect.condition, suspect.holds, guards);
                    self.check_guard(declaration, &guard, suspect.code);
                }
            });
        }
    }

    /// Returns the code in a part of an argument that may fail with one value of a condition.
    fn suspects<'e>(
        &self,
        block: &Declaration,
        argument: Node<'_>,
        tree: &ValueTree<'_>,
        part: &'e Expression,
    ) -> Vec<Suspect<'e>> {
        let Some(choice) = part.as_conditional() else {
            return calls_with_literal_branch(part, tree.span_of(part));
        };

        let is_optional = choice.true_expr.is_null() || choice.false_expr.is_null();
        let mut found = Vec::new();
        for (branch, holds) in [(&choice.true_expr, true), (&choice.false_expr, false)] {
            let code = tree.span_of(branch);
            // Whether the first instance exists is the subject of `missing-instance`.
            let selects = has_index(argument.text(code))
                || (argument.text(code).contains("[var.") && !branch.is_array());
            if selects || self.may_break_rule(block, argument, code, is_optional) {
                found.push(Suspect { code, condition: &choice.cond_expr, holds });
            }
        }
        found
    }

    /// Checks whether a branch is a constant that its argument may reject, or that can conflict with another argument.
    fn may_break_rule(
        &self,
        block: &Declaration,
        argument: Node<'_>,
        branch: Span,
        is_optional: bool,
    ) -> bool {
        let typing = self.guards.typing;
        let Some((member, fit)) = typing.argument(argument).zip(typing.schema_fit(block)) else {
            return false;
        };
        let member = member.newest.as_deref().unwrap_or(member);
        let inferred = member.rules().and_then(|_| typing.types.get(argument.file, branch));
        inferred.filter(Type::is_present).is_some_and(|value| {
            let broken = broken_rules(argument, &value, member, fit, &|| None);
            is_optional || broken.has_doubt || !broken.problems.is_empty()
        })
    }

    /// Evaluates the code at a span under its guard, if some inputs certainly fulfill that.
    fn check_guard(&mut self, declaration: &Declaration, guard: &Guard, code: Span) -> Option<()> {
        let typing = self.guards.typing;
        let interface = &typing.interface;
        let (mut inputs, mut changes, mut assumed) = (Inputs::new(), Vec::new(), Vec::new());
        for requirement in guard.requirements(typing) {
            let Some((name, value)) = requirement.input else {
                assumed.push(requirement.place);
                continue;
            };
            let variable = interface.find(SymbolKind::Variable, name)?;
            let input = interface.input(variable)?;
            let value = convert(&value, &input.constraint).ok()?;

            let is_repeated = inputs.iter().any(|(other, _)| *other == variable);
            if value.is_null() || is_repeated || !input.is_certainly_valid(&value, &self.budget) {
                return None;
            }
            changes.push(format!("`{name} = {}`", value.written()));
            inputs.push((variable, value));
        }

        // Two conditions can exclude each other in ways that do not show.
        let is_known = assumed.is_empty()
            && self.known.iter().any(|known| inputs.iter().all(|input| known.contains(input)));
        // An assumption gives no new value to a whole block, only instances.
        let is_futile = !assumed.is_empty()
            && code == declaration.span
            && !has_index(&self.guards.sources.text(declaration.file)[code.range()]);
        if is_known || is_futile || assumed.len() > 1 || guard.is_contradictory() {
            return None;
        }

        let change = if assumed.is_empty() {
            format!("with {}", changes.join(" and "))
        } else {
            format!("if `{guard}`")
        };
        let mut found = self.evaluate(&[declaration.id].into(), &inputs, guard, &change);
        self.results.omissions.extend(&found.omissions);
        found.findings.retain(|finding| {
            let is_in = |span: Span| {
                finding.file == declaration.file && span.covers(finding.diagnostic.span)
            };
            let text = || &self.guards.sources.text(finding.file)[finding.diagnostic.span.range()];
            let is_first_instance =
                finding.diagnostic.lint == missing_instance::NAME && text().ends_with("[0]");
            (is_in(code) && !is_first_instance)
                || (is_in(declaration.span) && RULES.contains(&finding.diagnostic.lint))
        });
        if found.findings.is_empty() && found.calls.is_empty() {
            return None;
        }

        let behind: Vec<_> = assumed.iter().flat_map(|place| self.variables_at(*place)).collect();
        let has_validation = behind
            .iter()
            .any(|id| interface.input(*id).is_some_and(|input| !input.validations.is_empty()));
        let variables: Vec<_> = inputs.iter().map(|(id, _)| *id).chain(behind).collect();
        let in_repetition = || interface.variables_in_repetition(declaration);
        let selects_instances =
            variables.is_empty() || in_repetition().iter().any(|used| variables.contains(&used.id));
        if has_validation
            || (guard.is_partial && selects_instances && code != declaration.span)
            || self.are_restricted(&variables)
        {
            return None;
        }

        let is_own = |call: &Call| {
            assumed.is_empty()
                && call.scenario.call_site().is_some_and(|site| site.id == declaration.id)
        };
        self.results.calls.extend(found.calls.into_iter().filter(is_own));
        self.report(found.findings);
        Some(())
    }

    /// Leaves out each `optional` attribute of a variable that has no default.
    fn check_optional_attributes(&mut self, variable: &Declaration) -> Option<()> {
        let Guards { typing, sources } = self.guards;
        let declared = &typing.interface.input(variable.id)?.constraint;
        let names = Some(optional_names(declared)).filter(|names| !names.is_empty())?;

        let is_user = |user: &&Declaration| {
            let variables = || typing.interface.variables_at(user, user.file, user.span);
            user.id != variable.id && variables().iter().any(|used| used.id == variable.id)
        };
        let users =
            sources.module.declarations.iter().filter(is_user).map(|user| user.id).collect();
        let failures = |search: &Self, names: &[&str], is_omitted| {
            let change = format!("with `{}` left out in `{}`", names[0], variable.symbol.address);
            let inputs = vec![(variable.id, example(declared, names, is_omitted))];
            search.evaluate(&users, &inputs, &Guard::default(), &change).findings
        };

        // If the shortest valid input passes, each attribute that fails alone is protected by a test of another.
        if failures(self, &names, true).is_empty() || self.are_restricted(&[variable.id]) {
            return None;
        }
        let items = sources.items(variable);
        for name in names.iter().filter(|name| {
            !items.iter().any(|item| {
                item.is("validation") && find_word(item.text(item.extent()), name).is_some()
            })
        }) {
            let mut found = failures(self, &[name], true);
            if !found.is_empty() {
                let anyway = failures(self, &[name], false);
                found.retain(|Finding { file, diagnostic, .. }| {
                    !anyway.iter().any(|other| other.overlaps(*file, diagnostic.span))
                });
                self.report(found);
            }
        }
        Some(())
    }

    fn evaluate(
        &self,
        wanted: &BTreeSet<DeclarationId>,
        inputs: &Inputs,
        guard: &Guard,
        change: &str,
    ) -> ScenarioResults {
        let Guards { typing, sources } = self.guards;
        let mut results = ScenarioResults::default();
        self.budget.spend(sources.module.declarations.len());
        if self.budget.is_exhausted() {
            return results;
        }

        let order = needed_declarations(&typing.interface, wanted, false);
        let mut planner =
            Planner::with_order(typing, sources, Purpose::Mistakes, order, self.files);
        planner.values.budget = Rc::clone(&self.budget);
        planner.output_budget = Rc::new(StepBudget::with_steps(0));
        planner.needs_all = guard.requirements(typing).any(|required| required.input.is_none());
        planner.values.witness = Some(guard.decided.clone());

        let layer = |(id, value): &(_, Type)| {
            Layer::inline(Given { value: value.clone(), ..Given::unknown(*id) })
        };
        planner.run(&Scenario {
            layers: inputs.iter().map(layer).collect(),
            is_test: true,
            witness: Some(change.into()),
            ..Scenario::default()
        });
        planner.finish(&mut results);
        results
    }

    fn variables_at(&self, (file, span): (FileId, Span)) -> impl Iterator<Item = DeclarationId> {
        let interface = &self.guards.typing.interface;
        let declarations = interface.module.declarations.iter();
        let around = declarations.filter(move |user| user.file == file && user.span.covers(span));
        let variables = around.flat_map(move |user| interface.variables_at(user, file, span));
        variables.map(|variable| variable.id)
    }

    /// Checks whether one of the variables is secret, or is used by code that may reject the witness: a precondition, the
    /// validation of another variable, or a branch that is written to fail.
    fn are_restricted(&self, variables: &[DeclarationId]) -> bool {
        let Guards { typing, sources } = self.guards;
        let may_be_test =
            |item: &Node<'_>| has_conditional(*item) || item.has_name_in_code("condition");
        let mut tests = Vec::new();
        for declaration in &sources.module.declarations {
            if declaration.variable().is_some() {
                let is_other = !variables.contains(&declaration.id);
                tests.extend(is_other.then_some((declaration.file, declaration.span)));
                continue;
            }

            let blocks = sources.nodes(declaration).filter(may_be_test);
            for attribute in attributes_in(blocks).filter(may_be_test) {
                let mut is_test = attribute.is("condition");
                attribute.tree().inspect(|tree| {
                    visit_parts(tree.expression(), &mut |part, _| is_test |= is_assertion(part));
                });
                tests.extend(is_test.then_some((attribute.file, attribute.value_span())));
            }
        }
        let mut tested = tests.into_iter().flat_map(|place| self.variables_at(place));
        variables.iter().any(|id| typing.interface.is_secret(*id))
            || tested.any(|id| variables.contains(&id))
    }

    fn report(&mut self, findings: Vec<Finding>) {
        for finding in findings {
            // A precondition in the guarded code is there to reject the witness.
            if finding.diagnostic.lint != failed_validation::NAME
                && !self.results.has_mistake_at(finding.file, finding.diagnostic.span)
            {
                self.results.findings.push(finding);
            }
        }
    }
}
