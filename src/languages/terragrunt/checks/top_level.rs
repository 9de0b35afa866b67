//! Checks the items at the top level of a configuration, as far as the schema cannot describe them.

use super::{CHECKED_FILE, deprecations, include_label, new_settings, remote_state};
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::languages::table_checker::TableChecker;
use crate::languages::terragrunt::model::experiments::{EXPERIMENTAL_BLOCKS, FIRST_RELEASE};
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::{unknown_block, unlabeled_include};
use crate::semantic::types::Type;

/// Checks the values of the items, and reports nested includes. `unit` is `None` unless the file is a unit
/// file.
pub(super) fn check(checker: &mut TableChecker<'_>, unit: Option<&TerragruntUnit>) {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];

    for item in checker.unit.top_level() {
        if include_label::is_missing(item) {
            let diagnostic = unlabeled_include::missing_label(item.node.header());
            checker.report_structure(item, diagnostic.fix_if_any(include_label::fix(item)));
        }

        new_settings::check(checker, item);

        match item.name() {
            "remote_state" if item.node.is_block() => {
                deprecations::check_remote_state(checker, item);
                remote_state::check_settings(checker, item);
            }
            "remote_state" => {
                checker.expect_kind(item, Type::is_keyed, "an object");
                checker.omissions.add(OmissionKind::Values, UncheckedValues::RemoteState, None);
            }
            "inputs" | "generate" => {
                checker.expect_kind(item, Type::is_keyed, "an object");
            }
            "terraform_version_constraint" | "terragrunt_version_constraint" => {
                checker.expect_versions(item);
            }
            "include" if unit.is_none() && ConfigReaders::around(path, files).is_included(path) => {
                // Terragrunt allows only one level of includes.
                let diagnostic = unknown_block::not_allowed(item.key(), "an included file");
                checker.report(item, diagnostic);
            }
            name if item.is_block && EXPERIMENTAL_BLOCKS.contains(&name) => {
                if allowed_releases_at(path, files).is_before(FIRST_RELEASE) {
                    checker.report(item, unknown_block::too_new_for_terragrunt(item.key()));
                } else {
                    let reason = UncheckedValues::ExperimentalBlock;
                    checker.omissions.add(OmissionKind::Values, reason, [name.to_owned()]);
                }
            }
            _ => {}
        }
    }
}
