//! Reports the settings that are newer than every release of Terragrunt that may read them.
//!
//! ```hcl
//! terragrunt_version_constraint = "= 1.0.6"
//!
//! generate "provider" {
//!   hcl_fmt = false # needs Terragrunt 1.0.8
//! }
//! ```

use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::messages::unknown_attribute;
use crate::version::Version;

/// The settings that were added after 1.0: the block, the attribute, and the first release that parses it.
static NEW_SETTINGS: [(&str, &str, Version); 6] = [
    ("generate", "hcl_fmt", Version::new(1, 0, 8)),
    ("generate", "mutable", Version::new(1, 1, 3)),
    ("terraform", "mutable", Version::new(1, 0, 5)),
    ("terraform", "no_dot_terragrunt_cache", Version::new(1, 2, 2)),
    ("terraform", "update_source_with_cas", Version::new(1, 0, 3)),
    ("terraform", "version", Version::new(1, 1, 1)),
];

/// Checks the attributes of a top-level `block`.
pub(super) fn check(checker: &mut TableChecker<'_>, block: TableItem<'_>) {
    for (block_type, name, first_release) in &NEW_SETTINGS {
        if block.name() == *block_type
            && let Some(setting) = block.attribute(name)
            && allowed_releases_at(block.path(), checker.files).is_before_patch(first_release)
        {
            let diagnostic =
                unknown_attribute::too_new_for_terragrunt(setting.key(), block_type, first_release);
            checker.report_structure(setting, diagnostic);
        }
    }
}
