//! The deprecations of Terragrunt that are in a value, so that the schema cannot describe them.
//!
//! ```hcl
//! include "root" {
//!   path = find_in_parent_folders() # searches for a root configuration named `terragrunt.hcl`
//! }
//!
//! remote_state {
//!   backend = "s3"
//!   config  = { lock_table = "locks" }
//! }
//! ```

use super::CHECKED_FILE;
use crate::db::{Files, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::table_checker::{AttributeCall, TableChecker, TableItem};
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::languages::terragrunt::model::unit::{UnitDependencies, UnitPlace};
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::deprecated_attribute;
use crate::source::file_types::UNIT_FILE;
use crate::version::{MinorRelease, Version};
use std::path::Path;
use std::sync::Arc;

/// The first release that warns about a root configuration with the name of a unit file.
const ROOT_NAME_DEPRECATION: MinorRelease = MinorRelease::new(0, 70);

/// The first release that neither grants the root user access to a bucket nor sets an ACL for its logs.
const BUCKET_GRANT_REMOVAL: MinorRelease = MinorRelease::new(1, 2);

/// The first release that warns about a `config_path` that names a file.
static FILE_PATH_DEPRECATION: Version = Version::new(1, 2, 1);

/// Reports a call of `find_in_parent_folders` that searches for `terragrunt.hcl`, which is its default.
pub(super) fn check_root_search(
    call: AttributeCall<'_, '_>,
    files: Files<'_>,
) -> Option<Diagnostic> {
    if call.function() != "find_in_parent_folders" {
        return None;
    }
    if call.expression.args.get(0).is_some_and(|name| name.as_str() != Some(UNIT_FILE)) {
        return None;
    }
    if allowed_releases_at(call.attribute.path(), files).is_before(ROOT_NAME_DEPRECATION) {
        return None;
    }
    // The search fails, and that error says to pass the new name.
    if is_root_renamed(parent(call.attribute.path()), files) {
        return None;
    }
    Some(deprecated_attribute::root_configuration_name(call.span))
}

/// Checks whether a `root.hcl` is above `directory`, and no `terragrunt.hcl` is.
pub(super) fn is_root_renamed(directory: &Path, files: Files<'_>) -> bool {
    let is_above = |name: &str| {
        files
            .ancestors(directory)
            .skip(1)
            .any(|parent| files.locate(parent, name.as_ref()).is_some())
    };
    is_above("root.hcl") && !is_above(UNIT_FILE)
}

/// Reports the deprecated keys in the `config` of a `remote_state` block for S3.
pub(super) fn check_remote_state<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) {
    let Some(backend) = block.attribute("backend") else { return };
    if checker.type_of(backend).as_str() != Some("s3") {
        return;
    }
    let Some(config) = block.attribute("config") else { return };
    let Some(entries) = config.node.entries() else { return };

    let files = checker.files;
    let may_grant_nothing =
        || !allowed_releases_at(block.path(), files).is_before(BUCKET_GRANT_REMOVAL);

    let has_new_name = entries.iter().any(|(key, _)| key.text == "dynamodb_table");
    for (key, _) in &entries {
        let advice = match &*key.text {
            "lock_table" => "use `dynamodb_table` instead",
            "skip_bucket_accesslogging" => {
                "leave out `accesslogging_bucket_name` to turn off logging"
            }
            "skip_bucket_root_access" if may_grant_nothing() => {
                "remove it once you use Terragrunt 1.2, which ignores it"
            }
            "skip_accesslogging_bucket_acl" if may_grant_nothing() => {
                "remove it once you use Terragrunt 1.2, which sets a bucket policy instead of an ACL"
            }
            _ => continue,
        };
        let mut diagnostic = deprecated_attribute::attribute(key.span, &key.text, advice);

        if key.text == "lock_table" && !has_new_name && !config.node.is_json() {
            let title = "replace it with `dynamodb_table`, and run `terragrunt init -reconfigure`";
            diagnostic = diagnostic
                .fix(Fix::unsafe_edits(title, [Edit::replace(key.span, "dynamodb_table")]));
        }
        checker.report(config, diagnostic.quoting_no_secret());
    }
}

/// Reports each `config_path` that names a file, like `"../db/terragrunt.hcl"`. `unit` is `None` for a shared file.
pub(super) fn check_config_paths(
    checker: &mut TableChecker<'_>,
    unit: Option<&Arc<TerragruntUnit>>,
) {
    let files = checker.files;
    let file = &checker.unit.paths[CHECKED_FILE];

    // Fast path: few shared files make it worth evaluating all their units.
    let mentions_file = |path: &TableItem<'_>| path.node.text(path.span()).contains(".hcl");
    let units = match unit {
        Some(unit) => vec![Arc::clone(unit)],
        None if checker.unit.select("dependency.config_path").iter().any(mentions_file) => {
            ConfigReaders::around(file, files).units_using(file, files)
        }
        None => return,
    };

    for unit in &units {
        for dependency in &files.get::<UnitDependencies>(&unit.directory).entries {
            if let Some((path, span)) = &dependency.path
                && Path::new(&path.text).extension().is_some()
                && dependency.label.is_some()
                && dependency.file == *file
                && UnitPlace::of(unit).file(&path.text, files).is_some()
                && !unit.allowed_releases(files).is_before_patch(&FILE_PATH_DEPRECATION)
            {
                checker.report_in(CHECKED_FILE, [deprecated_attribute::file_as_config_path(*span)]);
            }
        }
    }
}
