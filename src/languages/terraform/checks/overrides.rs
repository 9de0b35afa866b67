//! Checks that each definition in an override file, such as `override.tf`, has a definition to override.

use super::BuiltInChecks;
use crate::messages::unknown_symbol;
use crate::source::file_types::Role;

impl BuiltInChecks<'_> {
    /// Reports definitions in override files that have nothing to override.
    pub(super) fn check_overrides(&mut self) {
        let module = self.module;

        for (file, definition) in module.definitions() {
            let symbol = &definition.symbol;
            if module.files[file].role != Role::Override || !module.has_nothing_to_override(symbol)
            {
                continue;
            }
            let Some(severity) = module.severity_if_missing(symbol.name()) else { continue };

            let diagnostic = unknown_symbol::nothing_to_override(
                definition.header,
                symbol.kind.noun(),
                symbol.full_name(),
            );
            self.report(file, diagnostic.at_most(severity));
        }
    }
}
