//! The mock outputs of a dependency, and the settings that decide when Terragrunt uses them.
//!
//! ```hcl
//! dependency "vpc" {
//!   config_path  = "../vpc"
//!   mock_outputs = { id = "vpc-1234" }
//!
//!   mock_outputs_allowed_terraform_commands = ["validate", "plan"]
//! }
//! ```

use crate::table_checker::{TableChecker, TableItem};
use crate::terragrunt::settings::MergeStrategy;
use crate::types::Type;

/// The `mock_outputs` of a `dependency` block.
pub(super) struct MockOutputs {
    pub(super) outputs: Option<Type>,
    /// Whether `apply` may still use them once the dependency has a state. By default, it does not.
    pub(super) may_apply_with_state: bool,
    /// Whether `skip_outputs` is true, so that the real outputs are never read.
    pub(super) skips_real_outputs: bool,
}

impl MockOutputs {
    pub(super) fn of<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) -> Self {
        let outputs = block.attribute("mock_outputs").map(|mocks| checker.type_of(mocks));

        let may_apply_with_state = block.children().any(|item| may_keep_mocks(checker, item))
            && allows_mocks(checker, block, "apply") != Some(false);

        let skips_real_outputs = block
            .attribute("skip_outputs")
            .is_some_and(|skip| checker.type_of(skip).as_bool() == Some(true));

        Self { outputs, may_apply_with_state, skips_real_outputs }
    }

    /// Checks whether there may be a mock for the output `name`.
    pub(super) fn may_have(&self, name: &str) -> bool {
        let Some(outputs) = &self.outputs else { return false };
        outputs.fields().is_none() || outputs.field(name).is_some()
    }
}

/// Checks whether an item of a `dependency` block may keep its mocks in use once there is a state, as
/// `skip_outputs = true` and `mock_outputs_merge_strategy_with_state = "shallow"` do.
fn may_keep_mocks<'a>(checker: &mut TableChecker<'a>, item: TableItem<'a>) -> bool {
    if item.name() != "skip_outputs" && !item.name().ends_with("with_state") {
        return false;
    }

    // A setting with its default changes nothing.
    let value = checker.type_of(item);
    value.as_bool() != Some(false) && MergeStrategy::from_value(&value) != MergeStrategy::NoMerge
}

/// Checks whether a `dependency` block allows a command of Terraform to use its mocks. Returns `None` if that
/// is not known.
pub(super) fn allows_mocks<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    command: &str,
) -> Option<bool> {
    let Some(attribute) = block.attribute("mock_outputs_allowed_terraform_commands") else {
        return Some(true);
    };
    let commands = checker.type_of(attribute);
    if !commands.is_constant() {
        return None;
    }

    // An empty list stands for all commands.
    let is_empty = commands.length().unwrap_or(0) == 0;
    Some(is_empty || commands.parts().any(|listed| listed.as_str() == Some(command)))
}
