//! Follows a provider configuration through module calls to the resources that use it.
//!
//! [`is_provider_used`](super::is_provider_used) runs for each `provider` block, so it ignores the `providers` of calls.
//! This search reads them, and is meant for a block that is known to have a mistake.

use crate::db::Files;
use crate::languages::terraform::model::{
    CallDetails, Declaration, Module, ModuleSources, SymbolKind, has_finite_calls,
};
use foldhash::HashSet;
use std::path::PathBuf;

/// Whether any resource uses a provider configuration.
pub(crate) enum ConfigurationUse {
    Unused,
    /// A child module that cannot be read gets the configuration.
    Possible,
    Certain,
}

/// Searches a module and its descendants for a resource that uses a `configuration`, such as `aws` or `aws.west`.
pub(crate) fn find_configuration_use(
    configuration: &str,
    module: &Module,
    files: Files<'_>,
) -> ConfigurationUse {
    if !has_finite_calls(&module.directory, files) {
        return ConfigurationUse::Possible;
    }

    let mut search = UseSearch { files, visited: HashSet::default(), has_unknown_child: false };
    if search.is_used_in(module, configuration) {
        ConfigurationUse::Certain
    } else if search.has_unknown_child {
        ConfigurationUse::Possible
    } else {
        ConfigurationUse::Unused
    }
}

/// The state of [`find_configuration_use`].
struct UseSearch<'a> {
    files: Files<'a>,
    /// The directory of each module so far, with the name that the configuration has there.
    visited: HashSet<(PathBuf, String)>,
    has_unknown_child: bool,
}

impl UseSearch<'_> {
    fn is_used_in(&mut self, module: &Module, configuration: &str) -> bool {
        if !self.visited.insert((module.directory.clone(), configuration.to_owned())) {
            return false;
        }

        let sources = ModuleSources::new(module, self.files);
        let uses_configuration =
            |resource: &Declaration| match sources.argument(resource, "provider") {
                Some(provider) => provider.word() == configuration,
                None => resource.provider_name() == Some(configuration),
            };
        let mut resources =
            module.declarations.iter().filter(|declaration| declaration.resource().is_some());

        resources.any(uses_configuration)
            || module
                .symbols(SymbolKind::Module)
                .any(|call| self.is_used_through(call, module, configuration))
    }

    fn is_used_through(
        &mut self,
        call: &Declaration,
        caller: &Module,
        configuration: &str,
    ) -> bool {
        let Some(details) = call.call() else { return false };
        let names = names_in_child(details, configuration);
        if names.is_empty() {
            return false;
        }

        let Some(child) = caller.child_module_of(call, self.files) else {
            self.has_unknown_child = true;
            return false;
        };

        // A child module that configures the provider itself does not inherit it.
        let is_configured_in_child = |name: &str| {
            let provider = child.symbol(&format!("provider.{name}"));
            provider
                .and_then(|provider| provider.provider())
                .is_some_and(|block| block.has_settings)
        };
        names.into_iter().any(|name| !is_configured_in_child(name) && self.is_used_in(&child, name))
    }
}

/// Returns the names under which a call passes a `configuration` on.
fn names_in_child<'a>(call: &'a CallDetails, configuration: &'a str) -> Vec<&'a str> {
    // Without `providers`, the child module inherits the configurations that have no alias.
    if call.providers.is_none() && !configuration.contains('.') {
        return vec![configuration];
    }

    let entries = call.passed_providers().iter();
    entries
        .filter(|entry| entry.caller_configuration == configuration)
        .map(|entry| &*entry.child_configuration)
        .collect()
}
