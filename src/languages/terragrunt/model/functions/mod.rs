//! The functions that a configuration can call. A template only has those that Terragrunt takes from Terraform or
//! OpenTofu.

use crate::db::Files;
use crate::languages::table_checker::functions;
use crate::languages::terragrunt::TerragruntUnit;
use crate::semantic::types::{FunctionSignature, FunctionTable, TemplateFile};
use crate::syntax::parse::calls_any;
use crate::version::MinorRelease;
use std::sync::LazyLock;

/// The first release that takes its functions from OpenTofu, and not from Terraform 0.15.
const SWITCH_TO_OPENTOFU: MinorRelease = MinorRelease::new(1, 2);

const OF_TERRAFORM: &str = include_str!("terraform.txt");
const OF_OPENTOFU: &str = include_str!("opentofu.txt");

/// The functions in configurations and stacks.
pub(crate) static FUNCTIONS: LazyLock<FunctionTable> =
    LazyLock::new(|| functions(&[OF_TERRAFORM, OF_OPENTOFU, include_str!("terragrunt.txt")]));

static NEWER: LazyLock<FunctionTable> = LazyLock::new(|| functions(&[OF_TERRAFORM, OF_OPENTOFU]));
static OLDER: LazyLock<FunctionTable> = LazyLock::new(|| functions(&[OF_TERRAFORM]));

/// Returns the function with this `name` if only Terragrunt has it.
pub(crate) fn own_function(name: &str) -> Option<&'static FunctionSignature> {
    FUNCTIONS.get(name).filter(|_| NEWER.get(name).is_none())
}

/// Returns the functions in the templates of a unit. Without a pinned release, they are those of the newest release.
pub(crate) fn template_functions(
    unit: Option<&TerragruntUnit>,
    files: Files<'_>,
) -> &'static FunctionTable {
    if unit.is_some_and(|unit| unit.allowed_releases(files).is_before(SWITCH_TO_OPENTOFU)) {
        &OLDER
    } else {
        &NEWER
    }
}

/// Checks whether a `template` calls a function that only newer releases have, while the release is not known.
pub(crate) fn depends_on_release(
    template: &TemplateFile,
    unit: &TerragruntUnit,
    files: Files<'_>,
) -> bool {
    let is_newer = |name: &str| OLDER.get(name).is_none() && NEWER.get(name).is_some();
    let releases = unit.allowed_releases(files);

    template.tree().is_some_and(|tree| calls_any(tree.expression(), &is_newer))
        && !releases.is_before(SWITCH_TO_OPENTOFU)
        && !releases.is_at_least(SWITCH_TO_OPENTOFU)
}
