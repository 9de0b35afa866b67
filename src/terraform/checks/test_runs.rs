//! Checks the `run` blocks of tests against the module that they run: their variables, expected failures and
//! providers.

use super::Checker;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::messages::{failed_validation, missing_argument, unknown_argument, unknown_symbol};
use crate::span::Span;
use crate::suggest::Budget;
use crate::syntax::document::Node;
use crate::syntax::selections::Selections;
use crate::terraform::address::Address;
use crate::terraform::model::{Module, SymbolKind, has_finite_calls};
use crate::terraform::scripts::Scripts;
use crate::terraform::test_run::{TestRun, is_of_own_module};
use crate::terraform::typing::{Interface, Typing, Written};
use crate::types::{StepBudget, Type};
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::rc::Rc;

impl Checker<'_> {
    pub(super) fn check_test_runs(&mut self) {
        let Self { module: owner, sources, files, .. } = *self;
        let budget = Rc::new(StepBudget::for_size(sources.size()));
        let mut searches = Budget::default();
        // A value at the top level of a file can be checked for several runs.
        let mut reported = HashSet::default();
        let mut shared_inputs = HashMap::default();

        for run in TestRun::all(sources) {
            let mut diagnostics = undefined_providers(run);
            let mut invalid_values = Vec::new();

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
                    interface: &Interface::of(&directory, files),
                    budget: &budget,
                    files,
                };
                let shared =
                    shared_inputs.entry((directory, run.block.file)).or_insert_with(|| {
                        SharedInputs {
                            unvalidated: run.shared_values().collect(),
                            unset: check.unset_in_file(),
                        }
                    });
                invalid_values = check.invalid_values(&mut shared.unvalidated);
                diagnostics.extend(check.impossible_failures());

                // A misspelled name is reported in place of the variable that it leaves without a value.
                let unknown = check.unknown_variables(&mut searches);
                if unknown.is_empty() {
                    diagnostics.extend(check.missing_variables(&shared.unset));
                }
                diagnostics.extend(unknown);
            }

            for diagnostic in
                invalid_values.into_iter().chain(diagnostics.into_iter().map(FullDiagnostic::from))
            {
                if reported.insert((run.block.file, diagnostic.span)) {
                    self.report(run.block.file, diagnostic);
                }
            }
        }
    }
}

/// What the runs of one file have in common if they run the same module. A file can have many of both, so
/// its values are not read again for each run.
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
    interface: &'a Interface,
    budget: &'a Rc<StepBudget>,
    files: Files<'a>,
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
            let name = attribute.name();
            let is_expected =
                expected.iter().any(|(address, _)| address.strip_prefix("var.") == Some(&name));
            let is_validated = if is_expected {
                !self.run.is_plan()
            } else {
                self.reaches_validation(&name, &expected, &targeted)
            };
            if is_validated {
                validated.insert(attribute.name_span());
            }

            let Some(input) = self.interface.variable(&name) else { continue };
            // Only the secrets of the module that a file belongs to are hidden in its excerpts.
            if self.interface.is_secret_variable(&name) && !is_of_own_module(self.run.block) {
                continue;
            }

            let (value, written) = (self.typing.value_of(attribute), Written::of(attribute));
            let mut checked = if is_validated {
                input.check(&written, &value, self.budget)
            } else {
                input.check_type(&written, &value)
            };

            let warnings = checked.take_warnings(self.module, self.files);
            let Some(diagnostic) = warnings.into_iter().next() else { continue };
            diagnostics.push(if is_expected && diagnostic.lint == failed_validation::NAME {
                diagnostic.map(|text| {
                    text.help("add `command = plan`, since an apply cannot expect this failure")
                })
            } else {
                diagnostic
            });
        }

        shared.retain(|value| !validated.contains(&value.name_span()));
        diagnostics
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
        let needed = self.needed_by([&*address].into_iter());
        (targeted.is_empty() || targeted.contains(&*address))
            && !expected.iter().any(|(failing, _)| needed.contains(&**failing))
    }

    /// Returns these addresses, and those of everything that they depend on.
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
        let check = |(address, span): (String, Span)| {
            let reason = self.reason_for_success(&address)?;
            Some(failed_validation::does_not_fail(span, &address, reason))
        };
        self.run.expected_failures().into_iter().filter_map(check).collect()
    }

    /// Returns why no condition of the object at `address` can fail, if that is certain.
    fn reason_for_success(&self, address: &str) -> Option<&'static str> {
        let Some(name) = address.strip_prefix("var.") else {
            let has_conditions = self.module.symbol(address)?.resource()?.has_conditions;
            return (!has_conditions).then_some("it has no precondition or postcondition");
        };
        if self.module.symbol(address).is_none() {
            return self.module.lacks(name).map(|_| "the module has no such variable");
        }

        let input = self.interface.variable(name)?;
        let attribute = self.run.values().into_iter().find(|attribute| attribute.is(name));
        let value = match attribute {
            Some(attribute) => {
                input.check_type(&Written::of(attribute), &self.typing.value_of(attribute)).value?
            }
            None => Type::UNKNOWN,
        };
        // With `nullable = false`, the default would be validated in place of `null`.
        let is_valid = !value.is_null() && input.is_certainly_valid(&value, self.budget);
        is_valid.then_some("no validation rejects its value")
    }

    /// Returns the diagnostics for values in the run that neither the module nor the test file uses.
    fn unknown_variables(&self, searches: &mut Budget) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for attribute in self.run.own_values() {
            let name = attribute.name();
            let is_used_by_test = || {
                Selections::with_name(attribute.document(), &name).may_have(|selection| {
                    selection.root_named("var").is_some() && selection.has_step(0, &name)
                })
            };
            if self.module.named(SymbolKind::Variable, &[&name]).is_some()
                || self.module.may_hide(&[&name])
                || is_used_by_test()
            {
                continue;
            }

            let unset = self.module.symbols(SymbolKind::Variable).map(|known| known.symbol.name());
            let unset = unset.filter(|known| !self.run.own_values().any(|value| value.is(known)));
            let suggestion = searches.similar_name(&name, unset);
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
        let mut set: HashSet<_> = self.run.shared_values().map(Node::name).collect();
        set.extend(in_files.map(|value| Cow::from(&*value.name.name)));

        let mut unset = Vec::new();
        for declaration in self.module.symbols(SymbolKind::Variable) {
            let name = declaration.symbol.name();
            let is_required = declaration.variable().is_some_and(|variable| !variable.has_default);
            // A secret is usually passed in the environment.
            if is_required && !set.contains(name) && !self.interface.is_secret_variable(name) {
                unset.push(name.to_owned());
            }
        }
        unset
    }

    /// Returns the diagnostic for those of the `unset` variables that nothing in the repository sets for the run.
    fn missing_variables(&self, unset: &[String]) -> Option<Diagnostic> {
        let own: HashSet<_> = self.run.own_values().map(Node::name).collect();
        let mut missing: Vec<&str> =
            unset.iter().map(String::as_str).filter(|name| !own.contains(*name)).collect();
        missing.retain(|name| !self.run.has_other_input(name, self.owner, self.files));
        if missing.is_empty() {
            return None;
        }

        let scripts = Scripts::around(&self.owner.directory, self.files);
        missing.retain(|name| !scripts.may_pass(name));
        let header = self.run.block.header();
        (!missing.is_empty())
            .then(|| missing_argument::missing(header, "variable", &missing).warning())
    }
}

/// Returns the diagnostics for the entries of `providers` that name no provider of the test file.
fn undefined_providers(run: TestRun<'_>) -> Vec<Diagnostic> {
    let text = run.block.document().text();
    let entries = run.block.attribute("providers").and_then(Node::entries).unwrap_or_default();
    let blocks =
        || run.top_level.blocks("provider", 1).chain(run.top_level.blocks("mock_provider", 1));

    let mut diagnostics = Vec::new();
    for (_, value) in entries {
        let Some(address) = Address::of(text, value) else { continue };
        let (Some(name), alias) = (address.name(0), address.name(1)) else { continue };

        if !blocks().any(|block| may_configure(block, name, alias)) {
            let full_name = [name].into_iter().chain(alias).collect::<Vec<_>>().join(".");
            diagnostics.push(unknown_symbol::provider_of_test(value.span(), &full_name));
        }
    }
    diagnostics
}

/// Checks whether a `provider` or `mock_provider` block may have this name and alias.
fn may_configure(block: Node<'_>, name: &str, alias: Option<&str>) -> bool {
    let has_alias = match block.attribute("alias") {
        Some(written) => written.literal().is_none_or(|written| Some(&*written.text) == alias),
        None => alias.is_none(),
    };
    has_alias && block.label().is_some_and(|label| label.text == name)
}
