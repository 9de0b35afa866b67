//! The functions that a template can call. They are only those that Terragrunt takes from Terraform or OpenTofu.

use crate::db::Files;
use crate::table_checker::functions;
use crate::terraform::deployment::Deployment;
use crate::terragrunt::settings::{is_at_least, is_before};
use crate::types::FunctionTable;
use crate::version::MinorRelease;
use std::sync::LazyLock;

/// The first release that takes its functions from OpenTofu, and not from Terraform 0.15.
const SWITCH_TO_OPENTOFU: MinorRelease = MinorRelease::new(1, 2);

pub(super) const OF_TERRAFORM: &str = include_str!("terraform_functions.txt");
pub(super) const OF_OPENTOFU: &str = include_str!("opentofu_functions.txt");

static NEWER: LazyLock<FunctionTable> = LazyLock::new(|| functions(&[OF_TERRAFORM, OF_OPENTOFU]));
static OLDER: LazyLock<FunctionTable> = LazyLock::new(|| functions(&[OF_TERRAFORM]));

/// Returns the functions in the templates of a unit. Without a pinned release, they are those of the newest release.
pub(crate) fn template_functions(
    unit: Option<&Deployment>,
    files: Files<'_>,
) -> &'static FunctionTable {
    if unit.is_some_and(|unit| is_before(SWITCH_TO_OPENTOFU, unit, files)) {
        &OLDER
    } else {
        &NEWER
    }
}

/// Checks whether a `template` may call a function that only newer releases have, while the release is not known.
pub(crate) fn depends_on_release(template: &str, unit: &Deployment, files: Files<'_>) -> bool {
    let is_separator = |c: char| !c.is_ascii_alphanumeric();
    let mut names = template
        .match_indices('(')
        .filter_map(|(end, _)| template[..end].rsplit(is_separator).next());

    names.any(|name| OLDER.get(name).is_none() && NEWER.get(name).is_some())
        && !is_before(SWITCH_TO_OPENTOFU, unit, files)
        && !is_at_least(SWITCH_TO_OPENTOFU, unit, files)
}
