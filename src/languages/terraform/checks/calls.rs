//! Checks that `module` blocks fit the providers of the child modules that they call.
//!
//! ```hcl
//! module "replica" {
//!   source    = "./replica"
//!   providers = { aws.source = aws.west } # the name in the child module = the name in the caller
//! }
//! ```

use super::BuiltInChecks;
use crate::db::{Derived, Files};
use crate::diagnostic::Location;
use crate::languages::terraform::grammar::is_provider_name;
use crate::languages::terraform::model::{
    Declaration, Module, ProviderBlock, SymbolKind, child_directories, reachable_directories,
};
use crate::messages::{conflicting_attributes, invalid_address, unknown_symbol};
use std::path::Path;

impl BuiltInChecks<'_> {
    /// Checks each call whose child module is known.
    pub(super) fn check_calls(&mut self) {
        for call in self.module.symbols(SymbolKind::Module) {
            let file = &self.module.files[call.file];
            if !file.is_primary() {
                continue;
            }
            // A syntax error or an override file can hide arguments of the call, such as `providers`.
            if file.is_broken() || !call.overrides.is_empty() {
                continue;
            }
            let Some(child) = self.queries.child_module_of(call) else { continue };

            self.check_meta_arguments(call, &child);
            self.check_provider_types(call, &child);
            self.check_passed_aliases(call, &child);
            self.check_replaced_providers(call, &child);
        }
    }

    /// Reports a call that does not pass all `configuration_aliases` of the child module.
    fn check_passed_aliases(&mut self, call: &Declaration, child: &Module) {
        // A `provider` block in the child module can take the place of an alias that is not passed.
        if primary_providers(child).any(|(_, provider)| !provider.is_passed_by_caller) {
            return;
        }

        for (declaration, _) in primary_providers(child) {
            let alias = declaration.symbol.full_name();
            if !call.call().is_some_and(|details| details.may_pass(alias)) {
                self.report(call.file, unknown_symbol::provider_not_passed(call.header, alias));
            }
        }
    }

    /// Reports the entries of `providers` for which the child module has its own `provider` block.
    fn check_replaced_providers(&mut self, call: &Declaration, child: &Module) {
        let Some(details) = call.call() else { return };

        for entry in details.passed_providers() {
            let name = &entry.child_configuration;
            let Some(declaration) = child.find_by_names(SymbolKind::Provider, &[name]) else {
                continue;
            };
            let has_settings = declaration.provider().is_some_and(|provider| provider.has_settings);
            let file = &child.files[declaration.file];
            if !has_settings || !file.is_primary() {
                continue;
            }

            let block =
                Location { file: Some(self.files.get(&file.path)), span: declaration.header };
            let diagnostic = conflicting_attributes::replaced_provider(entry.span, name, block);
            self.report(call.file, diagnostic);
        }
    }

    /// Reports `count`, `for_each` and `depends_on` in the call of a module that configures a provider, or
    /// that calls such a module.
    fn check_meta_arguments(&mut self, call: &Declaration, child: &Module) {
        for item in self.sources.items(call) {
            let has_elements = || item.elements().is_some_and(|elements| !elements.is_empty());
            let is_forbidden = item.is("count")
                || item.is("for_each")
                || (item.is("depends_on") && has_elements());
            if !is_forbidden {
                continue;
            }

            if has_provider_with_settings(child) {
                self.report(call.file, conflicting_attributes::module_with_provider(&item.key()));
            } else if has_provider_below(&child.directory, self.files) {
                self.report(call.file, conflicting_attributes::provider_below(&item.key()));
            }
        }
    }

    /// Reports entries of `providers` whose two names stand for different providers, as in `{ aws = google }`.
    fn check_provider_types(&mut self, call: &Declaration, child: &Module) {
        // A missing file can have the `required_providers` that give a name its source.
        let Some(caller_severity) = self.module.severity_if_missing("required_providers") else {
            return;
        };
        let Some(child_severity) = child.severity_if_missing("required_providers") else { return };
        let severity = caller_severity.min(child_severity);

        let Some(details) = call.call() else { return };
        for entry in details.passed_providers() {
            let child_name = entry.name_in_child();
            let caller_name = entry.name_in_caller();
            if !is_provider_name(child_name) || !is_provider_name(caller_name) {
                continue;
            }

            let Some(expected) = child.requirements.known_address(child_name) else { continue };
            let Some(actual) = self.module.requirements.known_address(caller_name) else {
                continue;
            };
            if expected != actual {
                let diagnostic = invalid_address::other_provider(entry.span, &expected, &actual);
                self.report(call.file, diagnostic.at_most(severity));
            }
        }
    }
}

/// Returns the configurations of providers that the primary files of a module declare.
fn primary_providers(module: &Module) -> impl Iterator<Item = (&Declaration, &ProviderBlock)> {
    module
        .declarations
        .iter()
        .filter(|declaration| module.files[declaration.file].is_primary())
        .filter_map(|declaration| Some((declaration, declaration.provider()?)))
}

/// Checks whether a module has a `provider` block with settings.
fn has_provider_with_settings(module: &Module) -> bool {
    primary_providers(module).any(|(_, provider)| provider.has_settings)
}

/// Checks whether any direct or indirect child of the module in `directory` has a `provider` block with settings.
fn has_provider_below(directory: &Path, files: Files<'_>) -> bool {
    files.get::<ProviderBelow>(directory).exists
}

/// The cached result of [`has_provider_below`].
struct ProviderBelow {
    exists: bool,
}

impl Derived for ProviderBelow {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // `reachable` starts with `directory` itself, which is skipped.
        let mut descendants =
            reachable_directories(directory, |caller| child_directories(caller, files)).skip(1);
        Self { exists: descendants.any(|child| has_provider_with_settings(&files.get(&child))) }
    }
}
