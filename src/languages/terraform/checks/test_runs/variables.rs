//! Checks that a run sets all required variables of its module, and no unknown variables.

use super::RunChecker;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::messages::{missing_argument, unknown_argument};
use crate::suggest::SuggestionBudget;
use crate::syntax::document::{Document, Node};
use crate::syntax::selections::Selections;
use foldhash::HashSet;
use std::borrow::Cow;

impl RunChecker<'_, '_> {
    /// Returns the diagnostics for unknown variables. If there are none, checks that the run sets the
    /// `unset_variables`, which come from [`Self::find_unset_variables`].
    pub(super) fn check_variable_names(
        &self,
        unset_variables: &[String],
        suggestion_budget: &mut SuggestionBudget,
    ) -> Vec<Diagnostic> {
        // A misspelled name is reported in place of the variable that it leaves without a value.
        let mut diagnostics = self.check_unknown_variables(suggestion_budget);
        if diagnostics.is_empty() {
            diagnostics.extend(self.check_missing_variables(unset_variables));
        }
        diagnostics
    }

    /// Returns the diagnostics for values in the run that neither the module nor the test file uses.
    fn check_unknown_variables(&self, suggestion_budget: &mut SuggestionBudget) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for attribute in self.run.own_values() {
            let name = attribute.name();
            let may_be_declared =
                self.tested_module.find_by_names(SymbolKind::Variable, &[&name]).is_some()
                    || self.tested_module.may_hide(&[&name]);
            if may_be_declared || may_use_variable(attribute.document(), &name) {
                continue;
            }

            let candidates = self
                .tested_module
                .symbols(SymbolKind::Variable)
                .map(|variable| variable.symbol.name())
                .filter(|candidate| !self.run.own_values().any(|value| value.is(candidate)));
            let suggestion = suggestion_budget.similar_name(&name, candidates);
            diagnostics.push(unknown_argument::ignored(attribute.name_span(), &name, suggestion));
        }
        diagnostics
    }

    /// Returns the required variables that neither the top level of the test file nor a variable file sets.
    pub(super) fn find_unset_variables(&self) -> Vec<String> {
        // The inputs of a deployed module often come from a wrapper around Terraform.
        if self.tested_module.has_backend() {
            return Vec::new();
        }

        let file_values = self.owner.files.iter().flat_map(|file| &file.values);
        let mut shared_names: HashSet<_> = self.run.shared_values().map(Node::name).collect();
        shared_names.extend(file_values.map(|value| Cow::from(&*value.name.name)));

        let mut unset_variables = Vec::new();
        for variable in self.tested_module.required_variables() {
            let name = variable.symbol.name();
            if shared_names.contains(name) {
                continue;
            }
            // A secret is usually passed in the environment.
            if !self.interface.is_secret_variable(name) {
                unset_variables.push(name.to_owned());
            }
        }
        unset_variables
    }

    /// Returns the diagnostic for the `unset_variables` that nothing in the repository sets for the run.
    fn check_missing_variables(&self, unset_variables: &[String]) -> Option<Diagnostic> {
        let own_names: HashSet<_> = self.run.own_values().map(Node::name).collect();
        let mut missing_names: Vec<&str> = unset_variables
            .iter()
            .map(String::as_str)
            .filter(|name| !own_names.contains(*name))
            .collect();
        missing_names.retain(|name| !self.run.has_other_input(name, self.owner, self.files));
        if missing_names.is_empty() {
            return None;
        }

        let scripts = RepositoryScripts::around(&self.owner.directory, self.files);
        missing_names.retain(|name| !scripts.may_pass(name));
        if missing_names.is_empty() {
            return None;
        }

        let header = self.run.block.header();
        Some(missing_argument::missing(header, "variable", &missing_names).likely_mistake())
    }
}

/// Checks whether a test file may refer to `var.NAME` itself, as in an assertion.
fn may_use_variable(test: Document<'_>, name: &str) -> bool {
    Selections::with_name(test, name)
        .may_have(|selection| selection.root_named("var").is_some() && selection.has_step(0, name))
}
