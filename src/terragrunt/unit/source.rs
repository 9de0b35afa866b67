//! The `source` of a unit or of a block in a stack, which may be remote or only partly known.

use crate::source::absolute;
use crate::syntax::document::{Node, ValueTree};
use crate::terraform::model::Module;
use crate::terragrunt::evaluation::{PossibleTexts, UNKNOWN, UnitConfig, tree_of, unknown_texts};
use std::path::{Path, PathBuf};

/// Returns the possible values of a `source` attribute.
pub(crate) fn evaluate_source(source: Node<'_>, config: UnitConfig<'_>) -> PossibleTexts {
    // A JSON string without escapes is also a template in native syntax.
    let tree = tree_of(source).or_else(|| ValueTree::of_text(source.text(source.value_span())));
    let Some(tree) = tree else { return unknown_texts() };

    // With `null`, the unit runs its own files. If it has none, it does nothing.
    if config.files.get::<Module>(config.unit).has_primary_file() {
        config.texts(&tree, tree.expression())
    } else {
        config.texts_unless_null(&tree)
    }
}

/// The path in a `source`, such as `modules/vpc` in `git::https://example.com/infra.git//modules/vpc?ref=v1`.
pub(crate) struct SourcePath<'a> {
    pub(crate) is_remote: bool,
    /// The local path, or the path in the remote repository.
    pub(crate) path: &'a str,
}

impl<'a> SourcePath<'a> {
    /// Parses a `source`. Returns `None` for the root of a remote repository.
    pub(crate) fn parse(source: &'a str) -> Option<Self> {
        let without_query = source.split('?').next().unwrap_or(source);
        let source = without_query.trim_start_matches("git::").trim_start_matches("file://");

        // A remote address starts with a scheme or a host, such as `https:` or `github.com`.
        let first_name = source.split('/').next().unwrap_or_default();
        let is_remote = !Path::new(source).has_root()
            && !first_name.starts_with('.')
            && first_name.contains([':', '.']);
        if !is_remote {
            return Some(Self { is_remote, path: source });
        }

        // The path follows the first `//` after the scheme.
        let address = source.split_once("://").map_or(source, |(_, address)| address);
        let (_, path) = address.split_once("//")?;
        Some(Self { is_remote, path })
    }
}

/// A pattern for the directories that a source may name: the paths that have both a prefix and a suffix.
/// Either can be empty.
#[derive(PartialEq, Eq)]
pub(super) struct ModulePattern {
    prefix: PathBuf,
    suffix: PathBuf,
}

impl ModulePattern {
    /// Returns the pattern that selects one absolute path.
    pub(super) fn exact(path: PathBuf) -> Self {
        Self { prefix: path.clone(), suffix: path }
    }

    /// Returns the pattern for a path with unknown parts, such as `../modules/${unknown}/vpc`, or `None` if
    /// the whole path is known.
    pub(super) fn partly_unknown(base: &Path, path: &str) -> Option<Self> {
        let (before, _) = path.split_once(UNKNOWN)?;
        let (_, after) = path.rsplit_once(UNKNOWN)?;

        let prefix = match before.rsplit_once('/') {
            Some((known_start, _)) => absolute(base, known_start.as_ref()),
            None => PathBuf::new(),
        };

        // A `..` can remove the names before it, and the first name is only known in part.
        let known_end = after.rsplit("..").next().unwrap_or_default();
        let suffix =
            known_end.split('/').skip(1).filter(|name| !matches!(*name, "" | ".")).collect();

        Some(Self { prefix, suffix })
    }

    pub(super) fn matches(&self, path: &Path) -> bool {
        path.starts_with(&self.prefix) && path.ends_with(&self.suffix)
    }
}
