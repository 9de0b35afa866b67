//! Checks that `module` blocks fit the providers of the modules that they call.

use super::BuiltInChecks;
use crate::db::{Derived, Files};
use crate::diagnostic::Location;
use crate::messages::{conflicting_attributes, invalid_address, unknown_symbol};
use crate::terraform::grammar::is_provider_name;
use crate::terraform::model::{
    Declaration, Module, ProviderBlock, SymbolKind, called_directories, reachable,
};
use std::path::Path;

impl BuiltInChecks<'_> {
    /// Checks the calls against the providers of the called modules.
    pub(super) fn check_calls(&mut self) {
        for call in self.module.symbols(SymbolKind::Module) {
            let file = &self.module.files[call.file];
            // An override file or a syntax error can hide arguments of the call, such as `providers`.
            if file.is_primary()
                && !file.is_broken()
                && call.overrides.is_empty()
                && let Some(called) = self.queries.called(call)
            {
                self.check_meta_arguments(call, &called);
                self.check_provider_types(call, &called);
                self.check_passed_aliases(call, &called);
                self.check_replaced_providers(call, &called);
            }
        }
    }

    /// Reports a call that does not pass all `configuration_aliases` of the `called` module.
    fn check_passed_aliases(&mut self, call: &Declaration, called: &Module) {
        // The aliases are only checked if the called module has no `provider` block, since such a block can
        // take the place of an alias that is not passed.
        if primary_providers(called).any(|(_, provider)| !provider.is_passed) {
            return;
        }

        for (declaration, _) in primary_providers(called) {
            let alias = declaration.symbol.full_name();
            if !call.call().is_some_and(|call| call.may_pass(alias)) {
                self.report(call.file, unknown_symbol::provider_not_passed(call.header, alias));
            }
        }
    }

    /// Reports the entries of `providers` for a configuration that the `called` module has itself.
    fn check_replaced_providers(&mut self, call: &Declaration, called: &Module) {
        let Some(details) = call.call() else { return };

        for passed in details.passed_providers() {
            let name = &passed.in_module;
            let Some(declaration) = called.named(SymbolKind::Provider, &[name]) else { continue };
            let has_settings = declaration.provider().is_some_and(|provider| provider.has_settings);
            let file = &called.files[declaration.file];
            if !has_settings || !file.is_primary() {
                continue;
            }

            let block =
                Location { file: Some(self.files.get(&file.path)), span: declaration.header };
            let diagnostic = conflicting_attributes::replaced_provider(passed.span, name, block);
            self.report(call.file, diagnostic);
        }
    }

    /// Reports `count`, `for_each` and `depends_on` in the call of a module that configures a provider, or
    /// that calls such a module.
    fn check_meta_arguments(&mut self, call: &Declaration, called: &Module) {
        for item in self.sources.items(call) {
            let has_elements = || item.elements().is_some_and(|elements| !elements.is_empty());
            let is_forbidden = item.is("count")
                || item.is("for_each")
                || (item.is("depends_on") && has_elements());
            if !is_forbidden {
                continue;
            }

            if configures_provider(called) {
                self.report(call.file, conflicting_attributes::module_with_provider(&item.key()));
            } else if self.files.get::<HasProviderBelow>(&called.directory).0 {
                self.report(call.file, conflicting_attributes::provider_below(&item.key()));
            }
        }
    }

    /// Reports entries of `providers` whose two names stand for different providers, as in `{ aws = google }`.
    fn check_provider_types(&mut self, call: &Declaration, called: &Module) {
        // A missing file can have the `required_providers` that give a name its source.
        let Some(caller_limit) = self.module.lacks("required_providers") else { return };
        let Some(child_limit) = called.lacks("required_providers") else { return };
        let severity = caller_limit.min(child_limit);

        let Some(details) = call.call() else { return };
        for passed in details.passed_providers() {
            let names = [passed.name_in_module(), passed.name_in_caller()];
            if !names.into_iter().all(is_provider_name) {
                continue;
            }

            // The address is empty if the source is not known.
            let expected = called.requirements.address(passed.name_in_module());
            let actual = self.module.requirements.address(passed.name_in_caller());
            if expected != actual && !expected.is_empty() && !actual.is_empty() {
                let diagnostic = invalid_address::other_provider(passed.span, &expected, &actual);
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
fn configures_provider(module: &Module) -> bool {
    primary_providers(module).any(|(_, provider)| provider.has_settings)
}

/// Whether any direct or indirect child of the module in a directory configures a provider.
struct HasProviderBelow(bool);

impl Derived for HasProviderBelow {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // The search starts with `directory` itself.
        let mut below = reachable(directory, |caller| called_directories(caller, files)).skip(1);
        Self(below.any(|called| configures_provider(&files.get(&called))))
    }
}
