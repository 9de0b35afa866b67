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

/// Returns the paths that a configuration gives to [`READ_CONFIG`].
pub(super) fn paths_in_read_calls(document: Document<'_>, config: UnitConfig<'_>) -> Vec<String> {
    // This search only saves the parsing of other values.
    let may_call = |item: &Node<'_>| item.has_name_in_code(READ_CONFIG);

    let mut paths = Vec::new();
    let mut pending: Vec<_> = document.top_level().iter().filter(may_call).collect();
    while let Some(item) = pending.pop() {
        if item.is_block() {
            pending.extend(item.items().iter().filter(may_call));
        } else if let Some(tree) = native_tree(item) {
            visit_parts(tree.expression(), &mut |part, _| {
                if let Some(path) = read_config_path(part) {
                    add_possible_paths(path, &tree, config, &mut paths);
                }
            });
        } else {
            // The value cannot be inspected, so it may read any file.
            paths.extend(unknown_texts());
        }
    }
    paths
}

/// Returns the argument `path` if an expression is `read_terragrunt_config(path, …)`.
pub(crate) fn read_config_path(expression: &Expression) -> Option<&Expression> {
    first_argument(expression, READ_CONFIG)
}

/// Adds the possible values of the expression `path` to `paths`.
fn add_possible_paths(
    path: &Expression,
    tree: &ValueTree<'_>,
    config: UnitConfig<'_>,
    paths: &mut Vec<String>,
) {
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
