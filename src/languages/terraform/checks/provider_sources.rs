//! Reports a child module that relies on its caller for the `source` of a provider.
//!
//! ```hcl
//! # main.tf
//! terraform {
//!   required_providers {
//!     cloudflare = { source = "cloudflare/cloudflare" }
//!   }
//! }
//!
//! # dns/main.tf, for which Terraform looks for `hashicorp/cloudflare`
//! resource "cloudflare_dns_record" "www" {}
//! ```

use super::BuiltInChecks;
use crate::diagnostic::Location;
use crate::languages::terraform::model::{Module, callers, reachable_directories};
use crate::messages::invalid_address;
use foldhash::HashSet;

impl BuiltInChecks<'_> {
    /// Reports the first use of each provider without an entry in `required_providers`, if a caller gives it
    /// another source than the implied one.
    pub(super) fn check_inherited_sources(&mut self) {
        let module = self.module;
        if module.may_hide(&["required_providers"]) {
            return;
        }

        let mut seen_names = HashSet::default();
        for declaration in &module.declarations {
            let Some(name) = declaration.provider_name() else { continue };
            if !seen_names.insert(name) || name == "terraform" || has_entry(module, name) {
                continue;
            }

            if let Some((source, entry)) = self.other_source_in_callers(name) {
                let implied = module.requirements.address(name);
                let diagnostic = invalid_address::source_not_inherited(
                    declaration.header,
                    name,
                    &implied,
                    &source,
                    entry,
                );
                self.report(declaration.file, diagnostic);
            }
        }
    }

    /// Returns another source that a direct or indirect caller gives to the provider `name`, and its place.
    fn other_source_in_callers(&self, name: &str) -> Option<(String, Location)> {
        let files = self.files;
        let own_directory = &self.module.directory;
        let implied = self.module.requirements.address(name);

        for directory in reachable_directories(own_directory, |child| callers(child, files)) {
            if directory == *own_directory || files.is_excluded(&directory) {
                continue;
            }

            // The check of the call reports a provider that is passed with `providers`.
            let caller = files.get::<Module>(&directory);
            if caller.call_blocks().any(|block| block.call.may_pass(name)) {
                continue;
            }

            // With `google = { source = "hashicorp/google-beta" }`, the child gets a provider that exists too.
            let source = caller.requirements.address(name);
            if source == implied || source.rsplit('/').next() != Some(name) {
                continue;
            }

            for (_, file) in caller.configuration_files() {
                if let Some(entry) =
                    file.required_providers.iter().find(|entry| &*entry.name.name == name)
                {
                    return Some((
                        source,
                        Location { file: Some(files.get(&file.path)), span: entry.name.span },
                    ));
                }
            }
        }
        None
    }
}

/// Checks whether `required_providers` in a module lists the provider `name`. If the entry has no `source`,
/// `legacy-provider-requirement` reports it.
fn has_entry(module: &Module, name: &str) -> bool {
    let mut entries = module.configuration_files().flat_map(|(_, file)| &file.required_providers);
    entries.any(|entry| &*entry.name.name == name)
}
