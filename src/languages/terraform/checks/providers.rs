//! Reports undefined aliases of providers, and calls of functions of undeclared providers.

use super::BuiltInChecks;
use crate::diagnostic::Severity;
use crate::languages::terraform::constructs::provider_functions::{ProviderCall, provider_calls};
use crate::languages::terraform::grammar::is_provider_name;
use crate::languages::terraform::model::{Module, SymbolKind, callers};
use crate::messages::{unknown_function, unknown_symbol};
use crate::source::file_types::Role;
use crate::suggest::SuggestionBudget;
use foldhash::HashMap;

impl BuiltInChecks<'_> {
    /// Reports aliases that the module does not define, and that no caller passes.
    ///
    /// ```hcl
    /// resource "aws_vpc" "main" {
    ///   provider = aws.west # no `provider "aws"` block has `alias = "west"`
    /// }
    /// ```
    pub(super) fn check_aliases(&mut self) {
        let module = self.module;
        // An override file can replace the argument that has the reference, so the diagnostic is then only a warning.
        let max_severity = Severity::likely_mistake_if(
            module.files.iter().any(|file| file.role == Role::Override),
        );
        // Caches the search of the callers for each alias.
        let mut passed_by_alias = HashMap::default();
        let mut suggestion_budget = SuggestionBudget::default();

        for (file, reference) in self.queries.references().all() {
            let symbol = &reference.symbol;
            if symbol.kind != SymbolKind::Provider
                || !symbol.type_name().is_some_and(can_be_provider)
            {
                continue;
            }
            // A test has `provider` blocks of its own.
            if module.files[file].role == Role::Test {
                continue;
            }

            if module.symbol(&symbol.address).is_some() {
                continue;
            }
            let Some(severity_if_undefined) = module.severity_if_missing(symbol.name()) else {
                continue;
            };

            let alias = symbol.full_name();
            let is_passed = *passed_by_alias
                .entry(alias)
                .or_insert_with(|| self.may_be_passed_by_caller(alias));
            if is_passed {
                continue;
            }

            let fix = if suggestion_budget.spend()
                && let Some(intended) = module.suggest_symbol(symbol)
                && intended.kind == SymbolKind::Provider
            {
                Some((reference.name, intended.name()))
            } else {
                None
            };
            let diagnostic = unknown_symbol::provider_alias(reference.span, alias, fix);
            self.report(file, diagnostic.at_most(max_severity.min(severity_if_undefined)));
        }
    }

    /// Checks whether any call in a caller of the module may pass a provider as `alias`.
    fn may_be_passed_by_caller(&self, alias: &str) -> bool {
        callers(&self.module.directory, self.files).iter().any(|caller| {
            self.files.get::<Module>(caller).call_blocks().any(|block| block.call.may_pass(alias))
        })
    }

    /// Reports a call such as `provider::aws::arn_parse(arn)` if `required_providers` has no entry for `aws`.
    pub(super) fn check_provider_functions(&mut self) {
        let Some(severity) = self.module.severity_if_missing("required_providers") else { return };
        for (file, _) in self.module.configuration_files() {
            let Some(expressions) = self.sources.expressions(file) else { continue };

            for ProviderCall { provider, .. } in provider_calls(expressions) {
                let name = &*provider.text;
                if is_provider_name(name)
                    && !self.module.requirements.provider_addresses.contains_key(name)
                {
                    let diagnostic = unknown_function::undeclared_provider(provider.span, name);
                    self.report(file, diagnostic.at_most(severity));
                }
            }
        }
    }
}

/// Checks whether `name` can be the local name of a provider.
///
/// An invalid name has a diagnostic of its own. A resource can have an ordinary argument named `providers`,
/// whose references start with names such as `var`.
fn can_be_provider(name: &str) -> bool {
    is_provider_name(name) && !matches!(name, "var" | "local" | "each" | "data" | "module")
}
