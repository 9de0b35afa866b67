//! Checks that `module` blocks fit the providers of the modules that they call.

use super::Checker;
use crate::messages::{conflicting_attributes, unknown_symbol};
use crate::terraform::model::{Declaration, Module, SymbolKind};

impl Checker<'_> {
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
                self.check_providers(call, &called);
            }
        }
    }

    /// Reports a call that does not pass all `configuration_aliases` of the `called` module, or that has
    /// meta-arguments which the `provider` blocks of that module forbid.
    fn check_providers(&mut self, call: &Declaration, called: &Module) {
        let providers = || {
            called
                .declarations
                .iter()
                .filter(|declaration| called.files[declaration.file].is_primary())
                .filter_map(|declaration| Some((declaration, declaration.provider()?)))
        };

        if providers().any(|(_, provider)| provider.has_settings) {
            self.reject_meta_arguments(call);
        }

        // The aliases are only checked if the called module has no `provider` block, since such a block can
        // take the place of an alias that is not passed.
        if !providers().all(|(_, provider)| provider.is_passed) {
            return;
        }
        for (declaration, _) in providers() {
            let alias = declaration.symbol.full_name();
            if !call.call().is_some_and(|call| call.may_pass(alias)) {
                self.report(call.file, unknown_symbol::provider_not_passed(call.header, alias));
            }
        }
    }

    /// Reports `count`, `for_each` and `depends_on` in the call of a module that configures a provider.
    fn reject_meta_arguments(&mut self, call: &Declaration) {
        for item in self.sources.items(call) {
            let has_elements = || item.elements().is_some_and(|elements| !elements.is_empty());
            if item.is("count") || item.is("for_each") || (item.is("depends_on") && has_elements())
            {
                self.report(call.file, conflicting_attributes::module_with_provider(&item.key()));
            }
        }
    }
}
