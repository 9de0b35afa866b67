//! Paths for tools that expect them relative to the root of a repository, with `/` as the separator
//! or as a URI.

use crate::source::path::normalize;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::path::{Component, Path, PathBuf};

/// The directory that paths of a run are relative to, and the directory that paths for other tools are
/// relative to.
///
/// By default neither is known, and relative paths are not changed.
#[derive(Clone, Default, Debug)]
pub(crate) struct Root {
    /// The directory that the shown paths are relative to.
    working_directory: PathBuf,
    /// The directory that paths for other tools are relative to.
    base: PathBuf,
    /// The sorted roots of repositories, which replace `base` for the files in them.
    repositories: Vec<PathBuf>,
}

/// A path as a percent-encoded URI reference.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct EncodedUri {
    pub(super) text: String,
    /// Whether it is relative to the root.
    pub(super) is_relative: bool,
}

/// The file in which a diagnostic is shown.
pub(super) struct ReviewedPath {
    pub(super) file: String,
    /// The text to append to a message, which names the symlink if there is one.
    pub(super) suffix: String,
}

impl Root {
    /// Creates a root for paths that are relative to `here`. Other tools expect paths relative to
    /// `root`. Both must be absolute. If `here` is not inside of `root`, `here` is used for both.
    pub(crate) fn new(here: PathBuf, root: PathBuf) -> Self {
        let base = if here.starts_with(&root) { root } else { here.clone() };
        Self { working_directory: here, base, repositories: Vec::new() }
    }

    /// Makes the paths in these directories relative to the innermost directory.
    pub(crate) fn with_repositories(mut self, mut repositories: Vec<PathBuf>) -> Self {
        repositories.sort();
        self.repositories = repositories;
        self
    }

    /// Returns `shown` relative to the root if it is inside of it. Other paths are only normalized.
    pub(super) fn path(&self, shown: &str) -> String {
        let path = self.relative_to_root(shown).unwrap_or_else(|| normalize(Path::new(shown)));
        join_with_slashes(&path)
    }

    /// Returns the path for a tool that shows diagnostics in a pull request, where only the target of a symlink has lines.
    pub(super) fn reviewed_path(&self, shown: &str) -> ReviewedPath {
        let path = self.path(shown);
        match self.link_target(shown) {
            Some(target) => ReviewedPath {
                file: join_with_slashes(&target),
                suffix: format!(" (through the link `{path}`)"),
            },
            None => ReviewedPath { file: path, suffix: String::new() },
        }
    }

    /// Like [`Self::path`], with `.` for the root itself.
    pub(super) fn directory_or_file(&self, shown: &str) -> String {
        let path = self.path(shown);
        if path.is_empty() { ".".to_owned() } else { path }
    }

    /// Returns `shown` as a URI: relative to the root if it is inside of it, otherwise a `file` URI
    /// if its absolute path is known.
    pub(super) fn uri(&self, shown: &str) -> EncodedUri {
        if let Some(path) = self.link_target(shown).or_else(|| self.relative_to_root(shown)) {
            return EncodedUri {
                text: percent_encode(&join_with_slashes(&path)),
                is_relative: true,
            };
        }

        let path = normalize(&self.working_directory.join(shown));
        let text = percent_encode(&join_with_slashes(&path));
        if !path.has_root() {
            return EncodedUri { text, is_relative: true };
        }

        // A path on Windows starts with its drive.
        let slash = if text.starts_with('/') { "" } else { "/" };
        EncodedUri { text: format!("file://{slash}{text}"), is_relative: false }
    }

    /// Returns the target of a symlink, relative to the root. GitHub cannot show a result in a link.
    fn link_target(&self, shown: &str) -> Option<PathBuf> {
        let path = self.working_directory.join(shown);
        if !path.is_absolute() || !path.is_symlink() {
            return None;
        }

        let target = path.canonicalize().ok()?;
        self.relative_to_root(target.to_str()?)
    }

    /// Returns `shown` relative to its repository, or else to `base`. Returns `None` if it is outside of both.
    fn relative_to_root(&self, shown: &str) -> Option<PathBuf> {
        let path = normalize(&self.working_directory.join(shown));
        let repository = self.repositories.iter().rfind(|repository| path.starts_with(repository));
        let root = repository.unwrap_or(&self.base);

        // An empty root is not known, and every path would be inside of it.
        if root.is_empty() {
            return None;
        }
        path.strip_prefix(root).ok().map(Path::to_owned)
    }
}

/// Joins the components of `path` with `/`, on every system.
fn join_with_slashes(path: &Path) -> String {
    let mut out = String::new();
    for component in path.components() {
        if component == Component::RootDir {
            out.push('/');
            continue;
        }
        if !out.is_empty() && !out.ends_with('/') {
            out.push('/');
        }
        out.push_str(&component.as_os_str().to_string_lossy());
    }
    out
}

/// Percent-encodes every byte of `path` except for `/` and the unreserved characters of RFC 3986.
fn percent_encode(path: &str) -> String {
    const ESCAPED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'/');
    utf8_percent_encode(path, ESCAPED).to_string()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn root() -> Root {
        Root::new("/repo/infra".into(), "/repo".into())
    }

    #[test]
    fn paths_below_the_root_are_relative_to_it() {
        for (shown, path) in [
            ("a.hcl", "infra/a.hcl"),
            ("./b/./c.hcl", "infra/b/c.hcl"),
            ("../a.hcl", "a.hcl"),
            ("/repo/x/../a.hcl", "a.hcl"),
            ("/etc/a.hcl", "/etc/a.hcl"),
            ("../../a.hcl", "../../a.hcl"),
        ] {
            assert_eq!(root().path(shown), path, "{shown}");
        }
    }

    #[test]
    fn unrelated_root_is_ignored() {
        assert_eq!(Root::new("/repo".into(), "/rep".into()).path("/repo/a.hcl"), "a.hcl");
    }

    #[test]
    fn path_without_a_root_is_normalized() {
        assert_eq!(Root::default().path("./a/../b.hcl"), "b.hcl");
        assert_eq!(Root::default().path("../b.hcl"), "../b.hcl");
        let uri = Root::default().uri("b c.hcl");
        assert_eq!((uri.text.as_str(), uri.is_relative), ("b%20c.hcl", true));
        assert_eq!(Root::default().uri("/b").text, "file:///b");
    }

    #[test]
    fn uris_are_encoded_and_absolute_outside_the_root() {
        for (shown, uri) in [
            ("a b#c?é%:.hcl", "infra/a%20b%23c%3F%C3%A9%25%3A.hcl"),
            ("../../a b.hcl", "file:///a%20b.hcl"),
            ("/../etc/a.hcl", "file:///etc/a.hcl"),
        ] {
            assert_eq!(root().uri(shown).text, uri, "{shown}");
            assert_eq!(root().uri(shown).is_relative, !uri.starts_with("file:"));
        }
    }
}
