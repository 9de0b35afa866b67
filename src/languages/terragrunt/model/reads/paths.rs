//! Evaluates the paths of the files that one configuration reads. A path can have unknown parts.

use crate::languages::terragrunt::model::evaluation::{
    UNKNOWN, UnitConfig, native_tree, unknown_texts,
};
use crate::languages::terragrunt::model::settings::may_be_true;
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::{first_argument, unwrapped};
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::Expression;

/// The function that reads another configuration.
pub(crate) const READ_CONFIG: &str = "read_terragrunt_config";

/// The function that reads a variable file.
pub(super) const READ_VARIABLES: &str = "read_tfvars_file";

/// A path that a call may get.
pub(super) struct ReadPath {
    pub(super) path: String,
    /// Whether `try` or `can` catches a failure of the call.
    pub(super) is_caught: bool,
}

/// Returns the paths that a configuration gives to `function`.
pub(super) fn paths_in_calls(
    function: &str,
    document: Document<'_>,
    config: UnitConfig<'_>,
) -> Vec<ReadPath> {
    // This search only saves the parsing of other values.
    let may_call = |item: &Node<'_>| item.has_name_in_code(function);

    let mut reads = Vec::new();
    let mut add = |paths: Vec<String>, is_caught| {
        reads.extend(paths.into_iter().map(|path| ReadPath { path, is_caught }));
    };

    let mut pending: Vec<_> = document.top_level().iter().filter(may_call).collect();
    while let Some(item) = pending.pop() {
        if item.is_block() {
            pending.extend(item.items().iter().filter(may_call));
        } else if let Some(tree) = native_tree(item) {
            visit_parts(tree.expression(), &mut |part, reach| {
                if let Some(path) = first_argument(part, function) {
                    add(possible_paths(path, &tree, config), reach.is_caught);
                }
            });
        } else {
            // The value cannot be inspected, so it may read any file.
            add(unknown_texts(), false);
        }
    }
    reads
}

/// Returns the argument `path` if an expression is `read_terragrunt_config(path, …)`.
pub(crate) fn read_config_path(expression: &Expression) -> Option<&Expression> {
    first_argument(expression, READ_CONFIG)
}

/// Returns the possible values of the expression `path`.
fn possible_paths(path: &Expression, tree: &ValueTree<'_>, config: UnitConfig<'_>) -> Vec<String> {
    let mut paths = Vec::new();
    let texts = config.texts(tree, path);

    // If the path depends on the environment, the defaults of `get_env` still select a likely file.
    if texts.iter().any(|text| text.contains(UNKNOWN)) {
        paths.extend(config.default_path(tree, path));
    }

    // `find_in_parent_folders("env.hcl")` can fail here and succeed where the unit is copied to. So it may
    // read any file with that name.
    if texts == [UNKNOWN]
        && let Some(argument) = first_argument(unwrapped(path), "find_in_parent_folders")
        && let Some(name) = unwrapped(argument).as_str()
    {
        paths.push(format!("{UNKNOWN}{name}"));
    } else {
        paths.extend(texts);
    }
    paths
}

/// Returns the paths of the includes whose values a configuration may see.
pub(super) fn exposed_paths(document: Document<'_>, config: UnitConfig<'_>) -> Vec<String> {
    document
        .top_level()
        .blocks("include", 0)
        .filter(|block| may_be_true(*block, "expose"))
        .flat_map(|block| config.required_texts(block, "path"))
        .collect()
}
