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

use super::dependencies::MergedBlock;
use crate::db::{Files, ParsedFile};
use crate::languages::terragrunt::model::deep_merge::merge_deeply;
use crate::languages::terragrunt::model::merge_strategy::MergeStrategy;
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::version::MinorRelease;
use std::path::{Path, PathBuf};

/// The settings that merge the mocks with the state. The first is deprecated.
const MERGE_SETTINGS: [&str; 2] =
    ["mock_outputs_merge_with_state", "mock_outputs_merge_strategy_with_state"];

/// The release from which a unit overrides these settings in a deep merge.
const MERGE_OF_SETTINGS: MinorRelease = MinorRelease::new(1, 3);

/// The merged `mock_outputs` of a dependency.
#[derive(PartialEq)]
pub(crate) struct MockOutputs {
    /// The value of the attribute, if any block has it.
    pub(crate) outputs: Option<Type>,
    /// The files and the spans of the attributes, in the order of precedence.
    locations: Vec<(PathBuf, Span)>,
    /// Whether `apply` may still use the mocks once the dependency has a state. By default, it does not.
    pub(crate) may_apply_with_state: bool,
    /// Whether `plan` is allowed to use the mocks, if that is known.
    pub(crate) is_allowed_in_plan: Option<bool>,
    /// Whether `skip_outputs` is true, so that the real outputs are never read.
    pub(crate) skips_real_outputs: bool,
}

impl MockOutputs {
    pub(super) fn of(block: &MergedBlock<'_>) -> Self {
        let merged =
            |name| block.values(name).reduce(|child, parent| merge_deeply(&parent, &child));
        let commands = merged("mock_outputs_allowed_terraform_commands");
        let skip = block.values("skip_outputs").next();

        // The defaults, which are `false` and `"no_merge"`, change nothing.
        let merge_settings = MERGE_SETTINGS.iter().filter_map(|name| merge_setting(block, name));
        let may_keep_mocks = merge_settings.chain(skip.clone()).any(|value| {
            value.as_bool() != Some(false)
                && MergeStrategy::from_value(&value) != MergeStrategy::NoMerge
        });

        let locations = block.parts.iter().filter_map(|part| {
            Some((part.config.file.to_owned(), part.node.attribute("mock_outputs")?.value_span()))
        });
        Self {
            outputs: merged("mock_outputs"),
            locations: locations.collect(),
            may_apply_with_state: may_keep_mocks
                && allows(commands.as_ref(), "apply") != Some(false),
            is_allowed_in_plan: allows(commands.as_ref(), "plan"),
            skips_real_outputs: skip.is_some_and(|skip| skip.as_bool() == Some(true)),
        }
    }

    /// Checks whether there may be a mock for the output `name`.
    pub(crate) fn may_have(&self, name: &str) -> bool {
        let Some(outputs) = &self.outputs else { return false };
        outputs.fields().is_none() || outputs.field(name).is_some()
    }

    /// Returns the file and the span of the mock for the output `name`, if its key is written out.
    pub(crate) fn locate(&self, name: &str, files: Files<'_>) -> Option<(&Path, Span)> {
        self.locations.iter().find_map(|(path, span)| {
            let file = files.get::<ParsedFile>(path);
            let entries = file.document()?.attribute_at(*span)?.entries()?;
            let (_, value) = entries.into_iter().find(|(key, _)| key.text == name)?;
            Some((path.as_path(), value.span()))
        })
    }
}

/// Returns one of the [`MERGE_SETTINGS`]. Before Terragrunt 1.3, a deep merge only keeps that of the included block.
fn merge_setting(block: &MergedBlock<'_>, name: &str) -> Option<Type> {
    let (included, overriding) = block.parts.split_last()?;
    let overriding_value = overriding.iter().find_map(|part| {
        let value = part.value(name)?;
        let releases = allowed_releases_at(part.config.file, part.config.files);
        releases.is_at_least(MERGE_OF_SETTINGS).then_some(value)
    });
    overriding_value.or_else(|| included.value(name))
}

/// Looks up a command such as `plan` in the `commands` that may use mocks. Returns `None` if these are not known.
fn allows(commands: Option<&Type>, command: &str) -> Option<bool> {
    let Some(commands) = commands else { return Some(true) };
    if !commands.is_constant() {
        return None;
    }

    // An empty list stands for all commands.
    let is_empty = commands.length().unwrap_or(0) == 0;
    Some(is_empty || commands.parts().any(|element| element.as_str() == Some(command)))
}
