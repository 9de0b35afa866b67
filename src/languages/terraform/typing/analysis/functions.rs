//! The built-in functions, in the variants that releases of Terraform have.

use crate::semantic::types::{FunctionTable, STANDARD_TABLE};
use std::sync::LazyLock;

pub(crate) use crate::semantic::types::STANDARD_FUNCTIONS as FUNCTIONS;

/// The [`FUNCTIONS`] with a `contains` that rejects `null`, as before Terraform 1.16 and OpenTofu 1.13.
pub(crate) static OLDER_FUNCTIONS: LazyLock<FunctionTable> = LazyLock::new(|| {
    FunctionTable::new(&[STANDARD_TABLE, "contains(list: any, value: any) -> bool"])
});

/// The [`FUNCTIONS`] with `defaults`, which an experiment added until Terraform 1.3.
pub(super) static EXPERIMENTAL_FUNCTIONS: LazyLock<FunctionTable> = LazyLock::new(|| {
    FunctionTable::new(&[STANDARD_TABLE, "defaults(value: any?, defaults: any) -> any"])
});
