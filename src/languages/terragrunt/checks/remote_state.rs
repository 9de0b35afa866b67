//! Checks that the settings in `remote_state` fit their backend, and that they reach one.
//!
//! ```hcl
//! remote_state {
//!   backend = "s3"
//!   config = {
//!     bucket                 = "state" # goes to the backend
//!     skip_bucket_versioning = true    # stays with Terragrunt
//!   }
//! }
//! ```

use super::checked_unit;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::diagnostic::program::TerraformTool;
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terraform::deployment::FileGenerator;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::grammar::backend_settings::BackendSchema;
use crate::languages::terraform::model::{Module, ToolPins, UNKNOWN_NAME};
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terragrunt::model::evaluation::{
    ConfigFailure, UnitEvaluator, last_name, native_tree,
};
use crate::languages::terragrunt::model::objects::merged_parts;
use crate::languages::terragrunt::model::settings::literal_setting;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::missing_attribute;
use crate::schema::tool_deprecation::ToolDeprecation;
use crate::semantic::types::Type;
use crate::source::file_types::Role;
use crate::span::Name;
use crate::syntax::parse::keys;
use crate::version::{MinorRelease, VersionConstraint};
use std::collections::BTreeMap;
use std::path::Path;

/// Returns the keys of `config` that Terragrunt does not hand over to a backend.
fn own_keys(backend: &str) -> &'static [&'static str] {
    match backend {
        "s3" => &[
            "accesslogging_bucket_name",
            "accesslogging_bucket_tags",
            "accesslogging_target_object_partition_date_source",
            "accesslogging_target_prefix",
            "bucket_sse_algorithm",
            "bucket_sse_kms_key_id",
            "disable_aws_client_checksums",
            "disable_bucket_update",
            "dynamodb_table_tags",
            "enable_bucket_root_access",
            "enable_lock_table_ssencryption",
            "lock_table",
            "s3_bucket_tags",
            "skip_accesslogging_bucket_acl",
            "skip_accesslogging_bucket_enforced_tls",
            "skip_accesslogging_bucket_policy",
            "skip_accesslogging_bucket_public_access_blocking",
            "skip_accesslogging_bucket_ssencryption",
            "skip_bucket_accesslogging",
            "skip_bucket_enforced_tls",
            "skip_bucket_public_access_blocking",
            "skip_bucket_root_access",
            "skip_bucket_ssencryption",
            "skip_bucket_versioning",
        ],
        "gcs" => &[
            "enable_bucket_policy_only",
            "gcs_bucket_labels",
            "location",
            "project",
            "skip_bucket_creation",
            "skip_bucket_versioning",
        ],
        "azurerm" => &[
            "access_tier",
            "account_kind",
            "account_replication_type",
            "account_tier",
            "allow_blob_public_access",
            "assign_blob_data_role",
            "enable_soft_delete",
            "location",
            "minimum_tls_version",
            "msi_resource_id",
            "principal_id",
            "skip_container_creation",
            "skip_resource_group_creation",
            "skip_storage_account_creation",
            "skip_versioning",
            "soft_delete_retention_days",
            "tags",
        ],
        _ => &[],
    }
}

/// Checks the `config` of a `remote_state` block. There are no fixes, since Terragrunt reads these settings too.
pub(super) fn check_settings<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) {
    let files = checker.files;
    let path = block.path();
    let (Some(backend), Some(config)) = (block.attribute("backend"), block.attribute("config"))
    else {
        return;
    };
    let units = match checked_unit(checker).filter(|unit| unit.instance.is_some()) {
        Some(instance) => vec![instance],
        None => ConfigReaders::around(path, files).units_using(path, files),
    };

    // Each unit is only evaluated if the file alone does not show the keys.
    let is_known =
        |(backend, config): &(Type, Type)| backend.as_str().is_some() && config.fields().is_some();
    let mut values = vec![(checker.type_of(backend), checker.type_of(config))];
    if !is_known(&values[0]) && !units.is_empty() {
        values.clear();
        for unit in &units {
            let evaluator = UnitEvaluator::new(files);
            let in_unit = evaluator.config(path, UnitPlace::of(unit));
            values.push((
                in_unit.evaluate_attribute(backend.node),
                in_unit.evaluate_attribute(config.node),
            ));
        }
    }
    if !values.iter().all(is_known) {
        checker.omissions.add(OmissionKind::Values, UncheckedValues::RemoteState, None);
    }

    let mut key_spans = BTreeMap::new();
    if let Some(tree) = native_tree(config.node) {
        let written_keys = merged_parts(tree.expression()).into_iter().flat_map(keys);
        key_spans
            .extend(written_keys.map(|key| (key.name.to_owned(), tree.span_in_file(key.span))));
    }

    let mut diagnostics = BTreeMap::new();
    for (backend_type, settings) in &values {
        let Some(name) = backend_type.as_str() else { continue };
        let Some(schema) = BackendSchema::named(name) else {
            checker.report_invalid(backend, "the type of a backend, such as `s3`");
            return;
        };

        for setting in settings.names().into_iter().chain(key_spans.keys().map(String::as_str)) {
            if own_keys(name).contains(&setting) || diagnostics.contains_key(setting) {
                continue;
            }
            let key = Name {
                text: setting.into(),
                span: key_spans.get(setting).copied().unwrap_or(config.key().span),
            };
            let value = settings.field(setting).cloned().unwrap_or(Type::UNKNOWN);
            let diagnostic = schema.check_setting(&key, &value, own_keys(name)).or_else(|| {
                schema.check_deprecation(&key, &|deprecation| {
                    units.iter().any(|unit| warns_of(deprecation, unit, files))
                })
            });
            diagnostics.insert(setting, diagnostic);
        }
    }

    for mut diagnostic in diagnostics.into_values().flatten() {
        let is_unused =
            !units.is_empty() && units.iter().all(|unit| ignores_settings(unit, path, files));
        diagnostic.replace_fix_with_help();
        checker.report(config, diagnostic.likely_mistake_if(is_unused));
    }
}

/// Checks whether the settings in the file at `path` never reach the backend of a unit. Another `remote_state` can
/// replace them, and `if_exists = "skip"` can keep an earlier file.
fn ignores_settings(unit: &TerragruntUnit, path: &Path, files: Files<'_>) -> bool {
    let is_skipped = |generator: &FileGenerator| {
        generator.writes_backend && !UnitFiles::of(unit, files).has_effect(generator)
    };
    unit.remote_state_file.as_deref() != Some(path) || unit.generators.iter().any(is_skipped)
}

/// Checks whether the tool that a unit runs has a deprecation.
fn warns_of(deprecation: &ToolDeprecation, unit: &TerragruntUnit, files: Files<'_>) -> bool {
    let directories = [unit.home(), unit.module().unwrap_or(unit.home())];
    let modules = directories.map(|directory| files.get::<Module>(directory));
    let toolchains = modules.each_ref().map(|module| Toolchain::of(module, files));

    let pins = files.get::<ToolPins>(&unit.directory);

    // Without `terraform_binary`, Terragrunt prefers OpenTofu, so Terraform needs evidence.
    let runs_terraform = match literal_setting(&unit.merged, "terraform_binary", files) {
        Some(program) => last_name(&program).starts_with("terraform"),
        None => {
            !toolchains.iter().any(Toolchain::is_opentofu)
                && pins.for_tool(TerraformTool::Terraform).is_some()
        }
    };
    let tool = if runs_terraform { TerraformTool::Terraform } else { TerraformTool::OpenTofu };
    let Some(since) = deprecation.since.iter().find(|release| release.tool == tool.to_string())
    else {
        return false;
    };

    let release = MinorRelease::of(&since.version);
    let constraint = literal_setting(&unit.merged, "terraform_version_constraint", files);
    let allowed = constraint.and_then(|text| VersionConstraint::parse(&text).ok());
    let pinned =
        pins.for_tool(tool).and_then(|pin| pin.version.as_ref()).map(VersionConstraint::exactly);
    let is_older = allowed.iter().chain(&pinned).any(|versions| versions.is_before(release));
    !is_older && !toolchains.iter().any(|toolchain| toolchain.is_before(release))
}

/// Returns the failure of a `remote_state` without `generate`, if the `copy` has no `backend` block of its type.
pub(super) fn check_backend_block(
    unit: &TerragruntUnit,
    copy: UnitFiles<'_>,
) -> Option<ConfigFailure> {
    let files = copy.files;
    let file = unit.remote_state_file.as_ref()?;
    let parsed = files.get::<ParsedFile>(file);
    let block = parsed.valid_document()?.top_level().blocks("remote_state", 0).next()?;
    if unit.generators.iter().any(|generator| generator.writes_backend) {
        return None;
    }

    let evaluator = UnitEvaluator::new(files);
    let backend =
        evaluator.config(file, UnitPlace::of(unit)).evaluate_attribute(block.attribute("backend")?);
    let backend = backend.as_str().filter(|name| BackendSchema::named(name).is_some())?;

    // Terragrunt only searches the text, so comments and subdirectories count.
    let has_block = |text: &str| {
        let mut labels = text
            .split("backend")
            .skip(1)
            .map(|rest| rest.trim_start_matches(|c: char| c.is_whitespace() || "\":{".contains(c)));
        labels.any(|label| label.starts_with(backend) || label.starts_with(UNKNOWN_NAME))
    };
    let may_have_block = |path: &Path| {
        Role::of_file(path).is_configuration()
            && files.text(path).is_none_or(|text| has_block(&text))
            && !copy.lacks(path)
    };
    let is_generated = copy.generated_files().any(|source| {
        has_block(&source.text)
            || source.text.lines().any(|line| line.trim_start().starts_with(UNKNOWN_NAME))
    });

    let module = files.get::<Module>(copy.module);
    if is_generated || module.files.iter().any(|file| may_have_block(&file.path)) {
        return None;
    }
    if !module.has_primary_file() || module.may_hide(&["backend"]) {
        return None;
    }

    let is_copied = |path: &Path| path.starts_with(copy.module) || path.starts_with(unit.home());
    if files
        .tree(copy.module)
        .files()
        .any(|entry| is_copied(&entry.path) && may_have_block(&entry.path))
    {
        return None;
    }
    Some(ConfigFailure::new(
        file,
        missing_attribute::state_without_backend(block.header(), backend),
    ))
}
