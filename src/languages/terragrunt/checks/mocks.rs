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

use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terragrunt::merge_strategy::MergeStrategy;
use crate::semantic::types::Type;

/// The `mock_outputs` of a `dependency` block.
pub(super) struct MockOutputs {
    /// The value of the attribute, if the block has it.
    pub(super) outputs: Option<Type>,
    /// Whether `apply` may still use the mocks once the dependency has a state. By default, it does not.
    pub(super) may_apply_with_state: bool,
    /// Whether `skip_outputs` is true, so that the real outputs are never read.
    pub(super) skips_real_outputs: bool,
}

impl MockOutputs {
    pub(super) fn of<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) -> Self {
        let outputs = block.attribute("mock_outputs").map(|mocks| checker.type_of(mocks));

        let may_apply_with_state = block.children().any(|item| may_keep_mocks(checker, item))
            && mock_permission(checker, block, "apply") != MockPermission::Denied;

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
    let is_relevant = item.name() == "skip_outputs" || item.name().ends_with("with_state");
    if !is_relevant {
        return false;
    }

    // The defaults, which are `false` and `"no_merge"`, change nothing.
    let value = checker.type_of(item);
    value.as_bool() != Some(false) && MergeStrategy::from_value(&value) != MergeStrategy::NoMerge
}

/// Whether a command of Terraform is allowed to use the mocks of a dependency.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MockPermission {
    Allowed,
    Denied,
    /// The list of allowed commands is not a constant.
    Unknown,
}

/// Looks up a command such as `plan` in the allowed commands of a `dependency` block.
pub(super) fn mock_permission<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    command: &str,
) -> MockPermission {
    let Some(attribute) = block.attribute("mock_outputs_allowed_terraform_commands") else {
        return MockPermission::Allowed;
    };
    let commands = checker.type_of(attribute);
    if !commands.is_constant() {
        return MockPermission::Unknown;
    }

    // An empty list stands for all commands.
    let is_empty = commands.length().unwrap_or(0) == 0;
    if is_empty || commands.parts().any(|element| element.as_str() == Some(command)) {
        MockPermission::Allowed
    } else {
        MockPermission::Denied
    }
}
