//! Reports the objects in `expect_failures` that certainly do not fail.
//!
//! ```hcl
//! run "rejects_port" {
//!   expect_failures = [var.port] # no validation rejects 443
//!
//!   variables {
//!     port = 443
//!   }
//! }
//! ```

use super::RunChecker;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::typing::ValueSite;
use crate::messages::failed_validation;
use crate::semantic::types::Type;

impl RunChecker<'_, '_> {
    pub(super) fn check_expected_failures(&self) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for (address, span) in self.run.expected_failures() {
            if let Some(reason) = self.reason_for_success(&address) {
                diagnostics.push(failed_validation::does_not_fail(span, &address, reason));
            }
        }
        diagnostics
    }

    /// Returns why no condition of the object at `address` can fail, if that is certain.
    fn reason_for_success(&self, address: &str) -> Option<&'static str> {
        let declaration = self.tested_module.symbol(address);

        if let Some(name) = address.strip_prefix("var.") {
            return match declaration {
                None if !self.tested_module.may_hide(&[name]) => {
                    Some("the module has no such variable")
                }
                Some(_) if self.passes_validations(name) => Some("no validation rejects its value"),
                _ => None,
            };
        }

        let resource = declaration?.resource()?;
        if resource.has_conditions { None } else { Some("it has no precondition or postcondition") }
    }

    /// Checks whether the value of a variable in this run certainly passes all of its validations.
    fn passes_validations(&self, name: &str) -> bool {
        let Some(input) = self.interface.variable(name) else { return false };

        let attribute = self.run.values().into_iter().find(|attribute| attribute.is(name));
        let value = if let Some(attribute) = attribute {
            let outcome =
                input.check_type(&ValueSite::of(attribute), &self.owner_typing.value_of(attribute));
            let Some(converted_value) = outcome.value else { return false };
            converted_value
        } else {
            Type::UNKNOWN
        };

        // With `nullable = false`, the default would be validated in place of `null`.
        !value.is_null() && input.is_certainly_valid(&value, self.step_budget)
    }
}
