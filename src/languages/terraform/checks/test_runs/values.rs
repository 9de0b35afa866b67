//! Checks the values that a run gives to variables against the types and the validations of the variables.

use super::RunChecker;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::environments::test_run::runs_own_module;
use crate::languages::terraform::typing::ValueSite;
use crate::messages::failed_validation;
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashSet;
use std::iter;

/// The way in which the validations of a variable apply in a run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValidationMode {
    /// Terraform does not evaluate the variable, or the run is a plan that expects the validations to fail.
    Ignored,
    /// The value has to pass the validations.
    Required,
    /// The run expects the validations to fail, but only a plan can expect this failure, and the run is an apply.
    ExpectedInApply,
}

/// The arguments of a run that decide which validations apply.
struct RunScope<'a> {
    /// The addresses in `expect_failures`.
    expected_failures: Vec<(String, Span)>,
    /// The addresses in the `target` of `plan_options`, with all of their dependencies.
    targets: HashSet<&'a str>,
}

impl RunScope<'_> {
    /// Checks whether `plan_options` limits the run to some objects.
    fn has_targets(&self) -> bool {
        !self.targets.is_empty()
    }

    fn failing_addresses(&self) -> impl Iterator<Item = &str> {
        self.expected_failures.iter().map(|(address, _)| address.as_str())
    }
}

impl RunChecker<'_, '_> {
    /// Returns the diagnostics for values of the wrong type, and for failed validations that are not expected.
    ///
    /// A shared value only has to be validated once, so this removes the values that it validates from `shared_values`.
    pub(super) fn check_values(&self, shared_values: &mut Vec<Node<'_>>) -> Vec<Diagnostic> {
        let scope = self.scope();

        // A value in the run replaces the shared value with the same name.
        let own_names: HashSet<_> = self.run.own_values().map(Node::name).collect();
        let inherited_values =
            shared_values.iter().copied().filter(|value| !own_names.contains(&value.name()));

        let mut diagnostics = Vec::new();
        let mut validated_spans = HashSet::default();
        for attribute in self.run.own_values().chain(inherited_values) {
            let mode = self.validation_mode(&attribute.name(), &scope);
            if mode != ValidationMode::Ignored {
                validated_spans.insert(attribute.name_span());
            }
            diagnostics.extend(self.find_mistake_in_value(attribute, mode));
        }

        shared_values.retain(|value| !validated_spans.contains(&value.name_span()));
        diagnostics
    }

    fn scope(&self) -> RunScope<'_> {
        let expected_failures = self.run.expected_failures();
        let direct_targets = self.run.targets();
        let targets = self.with_dependencies(direct_targets.iter().map(|(address, _)| &**address));
        RunScope { expected_failures, targets }
    }

    /// Returns the first mistake in the value that an attribute gives to a variable.
    fn find_mistake_in_value(
        &self,
        attribute: Node<'_>,
        mode: ValidationMode,
    ) -> Option<Diagnostic> {
        let name = attribute.name();
        let input = self.interface.variable(&name)?;

        // A diagnostic would show the secret, because excerpts of a test file only hide the secrets of its owner.
        if self.interface.is_secret_variable(&name) && !runs_own_module(self.run.block) {
            return None;
        }

        let value = self.owner_typing.value_of(attribute);
        let source = ValueSite::of(attribute);
        let mut outcome = match mode {
            ValidationMode::Ignored => input.check_type(&source, &value),
            ValidationMode::Required | ValidationMode::ExpectedInApply => {
                input.check(&source, &value, self.step_budget)
            }
        };
        let diagnostic =
            outcome.take_warnings(self.tested_module, self.files).into_iter().next()?;

        if mode == ValidationMode::ExpectedInApply && diagnostic.lint == failed_validation::NAME {
            let help = "add `command = plan`, since an apply cannot expect this failure";
            return Some(diagnostic.help(help));
        }
        Some(diagnostic)
    }

    /// Decides whether the validations of the variable `name` apply in this run.
    fn validation_mode(&self, name: &str, scope: &RunScope<'_>) -> ValidationMode {
        // expect_failures = [var.name]
        let is_failure_expected =
            scope.failing_addresses().any(|address| address.strip_prefix("var.") == Some(name));

        if is_failure_expected && !self.run.is_plan() {
            ValidationMode::ExpectedInApply
        } else if !is_failure_expected && self.is_evaluated(name, scope) {
            ValidationMode::Required
        } else {
            ValidationMode::Ignored
        }
    }

    /// Checks whether Terraform evaluates the variable `name` in this run.
    fn is_evaluated(&self, name: &str, scope: &RunScope<'_>) -> bool {
        if scope.expected_failures.is_empty() && !scope.has_targets() {
            return true;
        }

        // Terraform skips the objects that no target needs.
        let address = format!("var.{name}");
        if scope.has_targets() && !scope.targets.contains(&*address) {
            return false;
        }

        // Terraform also skips the objects that depend on an expected failure.
        let dependencies = self.with_dependencies(iter::once(&*address));
        !scope.failing_addresses().any(|failing_address| dependencies.contains(failing_address))
    }

    /// Returns `addresses`, and the addresses of everything that they depend on.
    fn with_dependencies<'n>(&self, addresses: impl Iterator<Item = &'n str>) -> HashSet<&str> {
        let mut dependencies = HashSet::default();
        let mut pending: Vec<_> =
            addresses.filter_map(|address| self.tested_module.symbol(address)).collect();
        while let Some(declaration) = pending.pop() {
            if dependencies.insert(&*declaration.symbol.address) {
                pending.extend(self.interface.referenced_declarations(declaration));
            }
        }
        dependencies
    }
}
