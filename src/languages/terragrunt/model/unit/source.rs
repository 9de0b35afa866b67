//! The `source` of a unit or of a block in a stack, which may be remote or only partly known.

use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::model::{Module, SourceParts};
use crate::languages::terragrunt::model::evaluation::{
    PossibleTexts, UNKNOWN, UnitConfig, native_tree, unknown_texts,
};
use crate::syntax::document::{Node, ValueTree};
use std::path::Path;

/// Returns the possible values of a `source` attribute.
pub(crate) fn evaluate_source(source: Node<'_>, config: UnitConfig<'_>) -> PossibleTexts {
    // A JSON string without escapes is also a template in native syntax.
    let tree = native_tree(source).or_else(|| ValueTree::of_text(source.text(source.value_span())));
    let Some(tree) = tree else { return unknown_texts() };

    // With `source = null`, the unit runs its own Terraform files. A unit without such files does nothing
    // then, so that branch is left out.
    let home = config.place.instance.map_or(config.place.directory, StackInstance::source);
    if config.files.get::<Module>(home).has_primary_file() {
        config.texts(&tree, tree.expression())
    } else {
        config.texts_unless_null(&tree)
    }
}

/// The path of the module in a `source`.
#[derive(Clone, Copy)]
pub(crate) enum SourcePath<'a> {
    /// A path on this machine, such as `../modules/vpc`.
    Local(&'a str),
    /// A path in a remote repository, such as `vpc` in `git::https://example.com/infra.git//vpc?ref=v1`.
    Remote(&'a str),
}

impl<'a> SourcePath<'a> {
    /// Parses a `source`. Returns `None` for the root of a remote repository.
    pub(crate) fn parse(source: &'a str) -> Option<Self> {
        let parts = SourceParts::split(source);
        let source = parts.location.trim_start_matches("git::").trim_start_matches("file://");

        // A remote address starts with a scheme or a host, such as `https:` or `github.com`.
        let first_name = source.split('/').next().unwrap_or_default();
        let is_remote = !Path::new(source).has_root()
            && !first_name.starts_with('.')
            && first_name.contains([':', '.']);
        if is_remote { parts.subdirectory.map(Self::Remote) } else { Some(Self::Local(source)) }
    }
}

/// Checks whether a `source` certainly names something that Terragrunt downloads, such as a Git repository.
pub(crate) fn is_remote_source(source: &str) -> bool {
    let location = SourceParts::split(source).location;
    let is_path = matches!(SourcePath::parse(source), Some(SourcePath::Local(_)))
        && !location.starts_with("git::");
    !is_path && !location.contains(UNKNOWN)
}

/// Checks whether a `source` is a path without a query such as `?ref=v1`. It needs no `./`.
pub(crate) fn is_local_source(source: &str) -> bool {
    matches!(SourcePath::parse(source), Some(SourcePath::Local(path)) if path == source)
}
