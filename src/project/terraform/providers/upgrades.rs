//! Compares the providers that an upgrade names with the providers that the project uses.

use crate::lints::changed_default;
use crate::project::Project;
use crate::project::terraform::upgrade::UpgradeOutcome;
use crate::providers::{ProviderUpgrade, schema_address};
use std::collections::BTreeSet;

/// The addresses of the providers for which an upgrade has probably not done what the user wanted.
pub(crate) struct MissedProviders {
    /// The upgrade names them, but no module uses them.
    pub(crate) unused: Vec<String>,
    /// A module uses them, but the upgrade only names another variant, such as `google` for `google-beta`.
    pub(crate) variants: Vec<String>,
}

impl Project {
    /// Returns the upgrades that [`Self::load_providers`] has got, with their complete names and versions.
    pub(crate) fn upgrades(&self) -> &[ProviderUpgrade] {
        crate::languages::terraform::upgrade::upgrades(self.workspace.files())
    }

    /// Returns the first upgrade of a provider that an earlier upgrade names too.
    pub(crate) fn repeated_upgrade(&self) -> Option<&ProviderUpgrade> {
        let mut addresses = BTreeSet::new();
        self.upgrades().iter().find(|upgrade| !addresses.insert(&upgrade.address))
    }

    /// Compares the providers that the upgrades name with the providers that the modules use.
    pub(crate) fn missed_providers(&self, outcome: &UpgradeOutcome) -> MissedProviders {
        let used_addresses: BTreeSet<String> =
            self.provider_uses().into_iter().map(|(_, provider)| provider.address).collect();
        let named_addresses: BTreeSet<String> =
            self.upgrades().iter().map(|upgrade| upgrade.address.clone()).collect();

        let is_unused = |address: &&String| !outcome.is_provider_used(address);
        let is_variant = |address: &&String| {
            named_addresses.iter().any(|other| schema_address(other) == schema_address(address))
        };
        MissedProviders {
            unused: named_addresses
                .difference(&used_addresses)
                .filter(is_unused)
                .cloned()
                .collect(),
            variants: used_addresses
                .difference(&named_addresses)
                .filter(is_variant)
                .cloned()
                .collect(),
        }
    }

    /// Returns the arguments that a later upgrade needs to report the remaining changed defaults again. They name the
    /// old versions, which the raised constraints no longer show.
    pub(crate) fn arguments_to_recheck_defaults(&self, outcome: &UpgradeOutcome) -> Vec<String> {
        let has_changed_default = outcome
            .leftover_diagnostics(self)
            .iter()
            .flat_map(|file| &file.diagnostics)
            .any(|(_, diagnostic)| diagnostic.lint == changed_default::NAME);
        if has_changed_default {
            outcome.repeat_arguments(self.workspace.files())
        } else {
            Vec::new()
        }
    }
}
