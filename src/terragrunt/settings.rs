//! The settings of a unit that decide what its module gets: merge strategies and hooks.

use super::evaluation::UnitConfig;
use crate::db::{Files, ParsedFile};
use crate::syntax::document::Node;
use crate::types::{Type, constant_bool, infer_constant};
use std::path::Path;

/// The programs with which a hook can add files to the module.
const COPYING_PROGRAMS: [&str; 3] = ["cp", "ln", "rsync"];

/// The `merge_strategy` of an `include` block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MergeStrategy {
    /// The default: a value of the unit replaces the included value.
    Shallow,
    Deep,
    DeepMapOnly,
    NoMerge,
    /// A string that is not the name of a strategy.
    Invalid,
    /// Any value that is not a constant string.
    Unknown,
}

impl MergeStrategy {
    pub(super) fn from_value(value: &Type) -> Self {
        match value.as_str() {
            Some("shallow") => Self::Shallow,
            Some("deep") => Self::Deep,
            Some("deep_map_only") => Self::DeepMapOnly,
            Some("no_merge") => Self::NoMerge,
            Some(_) => Self::Invalid,
            None => Self::Unknown,
        }
    }

    fn of_include(block: Node<'_>) -> Self {
        match block.attribute("merge_strategy") {
            Some(attribute) => Self::from_value(&infer_constant(attribute).value),
            None => Self::Shallow,
        }
    }
}

/// Returns the strategy of each `include` in a configuration.
pub(super) fn merge_strategies(path: &Path, files: Files<'_>) -> Vec<MergeStrategy> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return Vec::new() };
    let items = document.top_level();

    // In JSON, it is not visible whether the block has a label, so it is read in both ways.
    let labeled_in_json = items.blocks("include", 1).filter(|block| block.is_json());
    items.blocks("include", 0).chain(labeled_in_json).map(MergeStrategy::of_include).collect()
}

/// Checks whether the configuration at `path` may have an `include` that is merged deeply.
pub(super) fn may_merge_deeply(path: &Path, files: Files<'_>) -> bool {
    merge_strategies(path, files).iter().any(|strategy| {
        matches!(
            strategy,
            MergeStrategy::Deep | MergeStrategy::DeepMapOnly | MergeStrategy::Unknown
        )
    })
}

/// Checks whether the configuration at `path` may have an `include` that is not merged at all.
pub(super) fn may_skip_merge(path: &Path, files: Files<'_>) -> bool {
    merge_strategies(path, files)
        .iter()
        .any(|strategy| matches!(strategy, MergeStrategy::NoMerge | MergeStrategy::Unknown))
}

/// Checks whether a block has a `bool` setting that may be true.
pub(super) fn may_be_on(block: Node<'_>, setting: &str) -> bool {
    block.attribute(setting).is_some_and(|attribute| constant_bool(attribute) != Some(false))
}

/// Checks whether a `terraform` block has a hook that may copy files into the module:
///
/// ```hcl
/// before_hook "providers" {
///   execute = ["cp", "../providers.tf", "."]
/// }
/// ```
pub(super) fn may_copy_files(block: Node<'_>, config: UnitConfig<'_>) -> bool {
    block
        .items()
        .iter()
        .filter(|item| item.name().ends_with("_hook"))
        .filter_map(|hook| hook.attribute("execute"))
        .any(|command| has_copying_program(&config.value_of(command)))
}

fn has_copying_program(command: &Type) -> bool {
    // All words are searched, since the program can be in a script, as in `["sh", "-c", "cp a b"]`.
    let is_separator = |c: char| c.is_whitespace() || "/&|;(".contains(c);
    command
        .parts()
        .filter_map(Type::text)
        .flat_map(|argument| argument.split(is_separator))
        .any(|word| COPYING_PROGRAMS.contains(&word))
}
