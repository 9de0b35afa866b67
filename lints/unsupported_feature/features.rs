//! The releases of Terraform that first accepted each feature.

use crate::version::Release;

/// The latest release in this file.
pub(super) const NEWEST: Release = Release::new(1, 15);

pub(super) const TERRAFORM_DATA: Release = Release::new(1, 4);
pub(super) const PROVIDER_FUNCTIONS: Release = Release::new(1, 8);
/// Validations that refer to more than their own variable.
pub(super) const OPEN_VALIDATIONS: Release = Release::new(1, 9);
/// `&&` and `||` ignore a failure in one operand if the other decides the result.
pub(super) const SHORT_CIRCUIT: Release = Release::new(1, 12);

/// Functions, and `optional` in types.
pub(super) const FUNCTIONS: [(Release, &str); 16] = [
    (Release::new(0, 13), "sum"),
    (Release::new(0, 14), "alltrue"),
    (Release::new(0, 14), "anytrue"),
    (Release::new(0, 14), "textdecodebase64"),
    (Release::new(0, 14), "textencodebase64"),
    (Release::new(0, 15), "one"),
    (Release::new(1, 3), "endswith"),
    (Release::new(1, 3), "optional"),
    (Release::new(1, 3), "startswith"),
    (Release::new(1, 3), "timecmp"),
    (Release::new(1, 5), "plantimestamp"),
    (Release::new(1, 5), "strcontains"),
    (Release::new(1, 8), "issensitive"),
    (Release::new(1, 9), "templatestring"),
    (Release::new(1, 10), "ephemeralasnull"),
    (Release::new(1, 15), "convert"),
];

/// Blocks and arguments, each after the types of the blocks around it.
pub(super) const ITEMS: [(Release, &[&str]); 28] = [
    (Release::new(0, 13), &["module", "count"]),
    (Release::new(0, 13), &["module", "depends_on"]),
    (Release::new(0, 13), &["module", "for_each"]),
    (Release::new(0, 14), &["variable", "sensitive"]),
    (Release::new(1, 1), &["moved"]),
    (Release::new(1, 1), &["terraform", "cloud"]),
    (Release::new(1, 1), &["variable", "nullable"]),
    (Release::new(1, 2), &["data", "lifecycle", "postcondition"]),
    (Release::new(1, 2), &["data", "lifecycle", "precondition"]),
    (Release::new(1, 2), &["output", "precondition"]),
    (Release::new(1, 2), &["resource", "lifecycle", "postcondition"]),
    (Release::new(1, 2), &["resource", "lifecycle", "precondition"]),
    (Release::new(1, 2), &["resource", "lifecycle", "replace_triggered_by"]),
    (Release::new(1, 5), &["check"]),
    (Release::new(1, 5), &["import"]),
    (Release::new(1, 7), &["import", "for_each"]),
    (Release::new(1, 7), &["removed"]),
    (Release::new(1, 9), &["removed", "provisioner"]),
    (Release::new(1, 10), &["ephemeral"]),
    (Release::new(1, 10), &["output", "ephemeral"]),
    (Release::new(1, 10), &["variable", "ephemeral"]),
    (Release::new(1, 12), &["import", "identity"]),
    (Release::new(1, 14), &["action"]),
    (Release::new(1, 14), &["resource", "lifecycle", "action_trigger"]),
    (Release::new(1, 15), &["output", "deprecated"]),
    (Release::new(1, 15), &["output", "type"]),
    (Release::new(1, 15), &["variable", "const"]),
    (Release::new(1, 15), &["variable", "deprecated"]),
];
