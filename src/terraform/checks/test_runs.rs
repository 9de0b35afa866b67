//! Checks the `run` blocks of tests against the module that they run: their variables, expected failures and
//! providers.

use super::BuiltInChecks;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::messages::{failed_validation, missing_argument, unknown_argument, unknown_symbol};
use crate::span::Span;
use crate::suggest::SuggestionBudget;
use crate::syntax::document::{Document, Node};
use crate::syntax::selections::Selections;
use crate::terraform::address::ObjectAddress;
use crate::terraform::model::{Module, SymbolKind, has_finite_calls};
use crate::terraform::scripts::RepositoryScripts;
use crate::terraform::test_run::{TestRun, is_of_own_module};
use crate::terraform::typing::{ModuleInterface, Typing, WrittenValue};
use crate::types::{StepBudget, Type};
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::iter;
use std::rc::Rc;

impl BuiltInChecks<'_> {
    /// Checks each `run` block in the tests of the module.
    pub(super) fn check_test_runs(&mut self) {
        let Self { module: owner, sources, files, .. } = *self;
        let budget = Rc::new(StepBudget::for_size(sources.size()));
        let mut suggestion_budget = SuggestionBudget::default();
        let mut shared_inputs = HashMap::default();
        // A value at the top level of a file can be checked for several runs.
        let mut reported = HashSet::default();

        for run in TestRun::all(sources) {
            let file = run.block.file;
            let mut invalid_values = Vec::new();
            let mut other_mistakes = undefined_providers(run);

            if let Some(directory) = run.directory(owner, files)
                && has_finite_calls(&directory, files)
                && let module = files.get::<Module>(&directory)
                && !module.may_be_overridden()
            {
                let check = RunCheck {
                    run,
                    owner,
                    typing: self.queries.analysis().typing(),
                    module: &module,
                    interface: &ModuleInterface::of(&directory, files),
                    budget: &budget,
                    files,
                };
                let shared =
                    shared_inputs.entry((directory, file)).or_insert_with(|| SharedInputs {
                        unvalidated: run.shared_values().collect(),
                        unset: check.unset_in_file(),
                    });

                invalid_values = check.invalid_values(&mut shared.unvalidated);
                other_mistakes.extend(check.impossible_failures());
                other_mistakes.extend(check.wrong_variables(&shared.unset, &mut suggestion_budget));
            }

            let other_mistakes = other_mistakes.into_iter().map(FullDiagnostic::from);
            for diagnostic in invalid_values.into_iter().chain(other_mistakes) {
                if reported.insert((file, diagnostic.span)) {
                    self.report(file, diagnostic);
                }
            }
        }
    }
}

/// What the runs of one file have in common if they run the same module. A file can have many runs and many values,
/// so its values are not read again for each run.
struct SharedInputs<'a> {
    /// The values at the top level that no run has validated yet.
    unvalidated: Vec<Node<'a>>,
    /// The required variables that each run has to set itself.
    unset: Vec<String>,
}

/// A run with the module that it runs. All of its diagnostics are warnings, since only `terraform test` fails.
struct RunCheck<'a> {
    run: TestRun<'a>,
    /// The module that the test file belongs to, and its types.
    owner: &'a Module,
    typing: &'a Typing,
    /// The module that is run, and its interface.
    module: &'a Module,
    interface: &'a ModuleInterface,
    budget: &'a Rc<StepBudget>,
    files: Files<'a>,
}

/// What a run expects of the validations of a variable.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValidationUse {
    /// Terraform does not get to the validations, or the run is a plan that expects them to fail.
    Ignored,
    /// The value has to pass them.
    Required,
    /// The run expects them to fail, but it is an apply, which cannot expect that.
    ExpectedInApply,
}

impl RunCheck<'_> {
    /// Returns the diagnostics for values of the wrong type, and for failed validations that are not expected.
    /// Removes the `shared` values that this run validates.
    fn invalid_values(&self, shared: &mut Vec<Node<'_>>) -> Vec<FullDiagnostic> {
        let expected = self.run.expected_failures();
        let targeted = self.needed_by(self.run.targets().iter().map(|(address, _)| &**address));
        let replaced: HashSet<_> = self.run.own_values().map(Node::name).collect();
        let inherited = shared.iter().copied().filter(|value| !replaced.contains(&value.name()));

        let mut diagnostics = Vec::new();
        let mut validated = HashSet::default();
        for attribute in self.run.own_values().chain(inherited) {
            let validation = self.validation_of(&attribute.name(), &expected, &targeted);
            if validation != ValidationUse::Ignored {
                validated.insert(attribute.name_span());
            }
            diagnostics.extend(self.check_value(attribute, validation));
        }

        shared.retain(|value| !validated.contains(&value.name_span()));
        diagnostics
    }

    /// Returns the first mistake in the value that an attribute gives to a variable.
    fn check_value(
        &self,
        attribute: Node<'_>,
        validation: ValidationUse,
    ) -> Option<FullDiagnostic> {
        let name = attribute.name();
        let input = self.interface.variable(&name)?;

        // Only the secrets of the module that a file belongs to are hidden in its excerpts.
        if self.interface.is_secret_variable(&name) && !is_of_own_module(self.run.block) {
            return None;
        }

        let value = self.typing.value_of(attribute);
        let written = WrittenValue::of(attribute);
        let mut checked = match validation {
            ValidationUse::Ignored => input.check_type(&written, &value),
            ValidationUse::Required | ValidationUse::ExpectedInApply => {
                input.check(&written, &value, self.budget)
            }
        };
        let diagnostic = checked.take_warnings(self.module, self.files).into_iter().next()?;

        if validation == ValidationUse::ExpectedInApply
            && diagnostic.lint == failed_validation::NAME
        {
            let help = "add `command = plan`, since an apply cannot expect this failure";
            return Some(diagnostic.map(|text| text.help(help)));
        }
        Some(diagnostic)
    }

    /// Decides whether the validations of a variable apply, given the `expected` failures and the `targeted` objects.
    fn validation_of(
        &self,
        name: &str,
        expected: &[(String, Span)],
        targeted: &HashSet<&str>,
    ) -> ValidationUse {
        // expect_failures = [var.name]
        let is_expected =
            expected.iter().any(|(address, _)| address.strip_prefix("var.") == Some(name));

        if is_expected && !self.run.is_plan() {
            ValidationUse::ExpectedInApply
        } else if !is_expected && self.reaches_validation(name, expected, targeted) {
            ValidationUse::Required
        } else {
            ValidationUse::Ignored
        }
    }

    /// Checks whether Terraform gets to the validations of a variable. It skips what depends on an `expected`
    /// failure, and what is not `targeted` if anything is.
    fn reaches_validation(
        &self,
        name: &str,
        expected: &[(String, Span)],
        targeted: &HashSet<&str>,
    ) -> bool {
        if expected.is_empty() && targeted.is_empty() {
            return true;
        }

        let address = format!("var.{name}");
        if !targeted.is_empty() && !targeted.contains(&*address) {
            return false;
        }

        let dependencies = self.needed_by(iter::once(&*address));
        !expected.iter().any(|(failing, _)| dependencies.contains(&**failing))
    }

    /// Returns these addresses, and the addresses of everything that they depend on.
    fn needed_by<'n>(&self, addresses: impl Iterator<Item = &'n str>) -> HashSet<&str> {
        let mut needed = HashSet::default();
        let mut pending: Vec<_> =
            addresses.filter_map(|address| self.module.symbol(address)).collect();
        while let Some(declaration) = pending.pop() {
            if needed.insert(&*declaration.symbol.address) {
                pending.extend(self.interface.referenced_by(declaration));
            }
        }
        needed
    }

    /// Returns the diagnostics for the objects in `expect_failures` that certainly do not fail.
    fn impossible_failures(&self) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for (address, span) in self.run.expected_failures() {
            if let Some(reason) = self.reason_for_success(&address) {
                diagnostics.push(failed_validation::does_not_fail(span, &address, reason));
            }
        }
        diagnostics
    }

    /// Returns why no condition of the object at `address` can fail, if that is certain.
    fn reason_for_success(&self, address: &str) -> Option<&'static str> {
        let declaration = self.module.symbol(address);

        let Some(name) = address.strip_prefix("var.") else {
            if declaration?.resource()?.has_conditions {
                return None;
            }
            return Some("it has no precondition or postcondition");
        };

        match declaration {
            None if !self.module.may_hide(&[name]) => Some("the module has no such variable"),
            Some(_) if self.passes_validations(name) => Some("no validation rejects its value"),
            _ => None,
        }
    }

    /// Checks whether the value of a variable in this run certainly passes all of its validations.
    fn passes_validations(&self, name: &str) -> bool {
        let Some(input) = self.interface.variable(name) else { return false };

        let attribute = self.run.values().into_iter().find(|attribute| attribute.is(name));
        let value = if let Some(attribute) = attribute {
            let checked =
                input.check_type(&WrittenValue::of(attribute), &self.typing.value_of(attribute));
            let Some(converted) = checked.value else { return false };
            converted
        } else {
            Type::UNKNOWN
        };

        // With `nullable = false`, the default would be validated in place of `null`.
        !value.is_null() && input.is_certainly_valid(&value, self.budget)
    }

    /// Returns the diagnostics for unknown variables, or else for the `unset` variables that the run does not set.
    fn wrong_variables(
        &self,
        unset: &[String],
        suggestion_budget: &mut SuggestionBudget,
    ) -> Vec<Diagnostic> {
        // A misspelled name is reported in place of the variable that it leaves without a value.
        let mut diagnostics = self.unknown_variables(suggestion_budget);
        if diagnostics.is_empty() {
            diagnostics.extend(self.missing_variables(unset));
        }
        diagnostics
    }

    /// Returns the diagnostics for values in the run that neither the module nor the test file uses.
    fn unknown_variables(&self, suggestion_budget: &mut SuggestionBudget) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for attribute in self.run.own_values() {
            let name = attribute.name();
            let may_be_declared = self.module.named(SymbolKind::Variable, &[&name]).is_some()
                || self.module.may_hide(&[&name]);
            if may_be_declared || may_use_variable(attribute.document(), &name) {
                continue;
            }

            let candidates = self
                .module
                .symbols(SymbolKind::Variable)
                .map(|variable| variable.symbol.name())
                .filter(|candidate| !self.run.own_values().any(|value| value.is(candidate)));
            let suggestion = suggestion_budget.similar_name(&name, candidates);
            diagnostics.push(unknown_argument::ignored(attribute.name_span(), &name, suggestion));
        }
        diagnostics
    }

    /// Returns the required variables that neither the top level of the test file nor a variable file sets.
    fn unset_in_file(&self) -> Vec<String> {
        // The inputs of a deployed module often come from a wrapper around Terraform.
        if self.module.has_backend() {
            return Vec::new();
        }

        let in_files = self.owner.files.iter().flat_map(|file| &file.values);
        let mut set_names: HashSet<_> = self.run.shared_values().map(Node::name).collect();
        set_names.extend(in_files.map(|value| Cow::from(&*value.name.name)));

        let mut unset = Vec::new();
        for declaration in self.module.symbols(SymbolKind::Variable) {
            let name = declaration.symbol.name();
            let is_required = declaration.variable().is_some_and(|variable| !variable.has_default);
            // A secret is usually passed in the environment.
            if is_required && !set_names.contains(name) && !self.interface.is_secret_variable(name)
            {
                unset.push(name.to_owned());
            }
        }
        unset
    }

    /// Returns the diagnostic for the `unset` variables that nothing in the repository sets for the run.
    fn missing_variables(&self, unset: &[String]) -> Option<Diagnostic> {
        let set_by_run: HashSet<_> = self.run.own_values().map(Node::name).collect();
        let mut missing: Vec<&str> =
            unset.iter().map(String::as_str).filter(|name| !set_by_run.contains(*name)).collect();
        missing.retain(|name| !self.run.has_other_input(name, self.owner, self.files));
        if missing.is_empty() {
            return None;
        }

        let scripts = RepositoryScripts::around(&self.owner.directory, self.files);
        missing.retain(|name| !scripts.may_pass(name));
        if missing.is_empty() {
            return None;
        }

        Some(missing_argument::missing(self.run.block.header(), "variable", &missing).warning())
    }
}

/// Checks whether a test file may refer to `var.NAME` itself, as in an assertion.
fn may_use_variable(test: Document<'_>, name: &str) -> bool {
    Selections::with_name(test, name)
        .may_have(|selection| selection.root_named("var").is_some() && selection.has_step(0, name))
}

/// Returns the diagnostics for the entries of `providers` that name no provider of the test file.
fn undefined_providers(run: TestRun<'_>) -> Vec<Diagnostic> {
    let text = run.block.document().text();
    let entries = run.block.attribute("providers").and_then(Node::entries).unwrap_or_default();
    let blocks =
        || run.top_level.blocks("provider", 1).chain(run.top_level.blocks("mock_provider", 1));

    let mut diagnostics = Vec::new();
    for (_, value) in entries {
        let Some(address) = ObjectAddress::of(text, value) else { continue };
        let Some(name) = address.name(0) else { continue };
        let alias = address.name(1);

        if !blocks().any(|block| may_configure(block, name, alias)) {
            let full_name = match alias {
                Some(alias) => format!("{name}.{alias}"),
                None => name.to_owned(),
            };
            diagnostics.push(unknown_symbol::provider_of_test(value.span(), &full_name));
        }
    }
    diagnostics
}

/// Checks whether a `provider` or `mock_provider` block may have this name and alias.
fn may_configure(block: Node<'_>, name: &str, alias: Option<&str>) -> bool {
    let has_alias = match block.attribute("alias") {
        Some(attribute) => attribute.literal().is_none_or(|literal| Some(&*literal.text) == alias),
        None => alias.is_none(),
    };
    has_alias && block.label().is_some_and(|label| label.text == name)
}
