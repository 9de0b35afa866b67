//! The settings of a unit that decide what its module gets: merge strategies, hooks and extra arguments.

use super::evaluation::{Config, Evaluator, UNKNOWN};
use crate::db::{Files, ParsedFile};
use crate::syntax::document::Node;
use crate::terraform::deployment::Deployment;
use crate::types::{Type, constant_bool, infer_constant};
use std::collections::BTreeSet;
use std::path::Path;

/// The programs with which a hook can add files to the module.
const COPYING_PROGRAMS: [&str; 3] = ["cp", "ln", "rsync"];

/// Checks whether the configuration at `path` may have an `include` with `merge_strategy = "deep"`.
pub(super) fn may_merge_deeply(path: &Path, files: Files<'_>) -> bool {
    may_have_strategy(path, &["deep", "deep_map_only"], files)
}

/// Like [`may_merge_deeply`], for an `include` that is not merged at all.
pub(super) fn may_skip_merge(path: &Path, files: Files<'_>) -> bool {
    may_have_strategy(path, &["no_merge"], files)
}

fn may_have_strategy(path: &Path, strategies: &[&str], files: Files<'_>) -> bool {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return false };

    // In JSON, it is not visible whether the block has a label.
    let items = document.top_level();
    let includes = items.blocks("include", 0).chain(items.blocks("include", 1));
    includes.filter_map(|include| include.attribute("merge_strategy")).any(|strategy| {
        infer_constant(strategy).of.as_str().is_none_or(|name| strategies.contains(&name))
    })
}

/// Checks whether a block has a `bool` setting that may be true.
pub(super) fn may_be_on(block: Node<'_>, setting: &str) -> bool {
    block.attribute(setting).is_some_and(|attribute| constant_bool(attribute) != Some(false))
}

/// Checks whether a `terraform` block has a hook that may copy files into the module.
pub(super) fn may_copy_files(block: Node<'_>, config: Config<'_>) -> bool {
    let hooks = block.items().iter().filter(|item| item.name().ends_with("_hook"));
    hooks.filter_map(|hook| hook.attribute("execute")).any(|command| {
        // All words are searched, since the program can be in a script, as in `["sh", "-c", "cp a b"]`.
        let command = config.value_of(command);
        let is_separator = |c: char| c.is_whitespace() || "/&|;(".contains(c);
        let mut words =
            command.parts().filter_map(Type::text).flat_map(|part| part.split(is_separator));
        words.any(|word| COPYING_PROGRAMS.contains(&word))
    })
}

/// The variables that the `extra_arguments` of a unit set. They take precedence over its `inputs`.
#[derive(Default)]
pub(super) struct ExtraArguments {
    /// Whether they pass a file of values, or something that is not known.
    pub(super) may_set_any: bool,
    /// The variables that are set with `TF_VAR_`.
    pub(super) names: BTreeSet<String>,
}

impl ExtraArguments {
    pub(super) fn of(unit: &Deployment, files: Files<'_>) -> Self {
        let mut arguments = Self::default();
        let evaluator = Evaluator::new(files);

        for path in &unit.configs {
            let file = files.get::<ParsedFile>(path);
            let Some(document) = file.document() else { continue };
            for terraform in document.top_level().blocks("terraform", 0) {
                for block in terraform.items().blocks("extra_arguments", 1) {
                    arguments.add(block, evaluator.config(path, &unit.directory));
                }
            }
        }
        arguments
    }

    pub(super) fn may_set(&self, variable: &str) -> bool {
        self.may_set_any || self.names.contains(variable)
    }

    fn add(&mut self, block: Node<'_>, config: Config<'_>) {
        for item in block.items().iter() {
            match &*item.name() {
                "required_var_files" | "optional_var_files" => self.may_set_any = true,
                "arguments" => self.may_set_any |= may_have_var_flag(&config.value_of(item)),
                "env_vars" => self.add_environment(&config.value_of(item)),
                _ => {}
            }
        }
    }

    fn add_environment(&mut self, variables: &Type) {
        self.may_set_any |= !variables.is_present();
        for name in variables.names() {
            self.names.extend(name.strip_prefix("TF_VAR_").map(str::to_owned));
        }
    }
}

/// Checks whether a list of arguments may have `-var` or `-var-file`.
fn may_have_var_flag(arguments: &Type) -> bool {
    let may_be_flag = |argument: &Type| match argument.text() {
        Some(text) => text.trim_start_matches('-').starts_with("var") || text.starts_with(UNKNOWN),
        None => true,
    };
    !arguments.is_present() || arguments.parts().any(may_be_flag)
}
