//! Paths and URLs, without access to the file system.
//!
//! Some functions compare paths as text, because `std` parses their components, which is slow. Each says how many of the
//! instructions it saves in the repository of `benches/repository.py`.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::ffi::OsStr;
use std::iter::repeat_n;
use std::ops::Deref;
use std::path::{Component, Path, PathBuf, is_separator};
use std::sync::Arc;

/// A path whose copies share their memory. It is compared as text, which is faster than by components.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct SharedPath(Arc<OsStr>);

impl From<&Path> for SharedPath {
    fn from(path: &Path) -> Self {
        Self(path.as_os_str().into())
    }
}

impl Deref for SharedPath {
    type Target = Path;

    fn deref(&self) -> &Path {
        Path::new(&self.0)
    }
}

impl Borrow<OsStr> for SharedPath {
    fn borrow(&self) -> &OsStr {
        &self.0
    }
}

/// Checks whether the last part of a path starts with a dot.
pub(crate) fn is_hidden(path: impl AsRef<Path>) -> bool {
    file_name(path.as_ref()).is_some_and(|name| name.as_encoded_bytes().starts_with(b"."))
}

/// Checks whether the last part of a path is one of the `names`.
pub(crate) fn is_named_any(path: &Path, names: &[&str]) -> bool {
    file_name(path).is_some_and(|last| names.iter().any(|name| last == *name))
}

/// Returns the current directory, which is empty if it is not known. A browser has none, so its files are
/// in a fixed directory.
pub(crate) fn current_directory() -> PathBuf {
    if cfg!(target_family = "wasm") {
        return PathBuf::from("/project");
    }
    std::env::current_dir().unwrap_or_default()
}

/// Returns `path` as an absolute path, which is empty if the [`current_directory`] is not known.
pub(crate) fn in_current_directory(path: &Path) -> PathBuf {
    if cfg!(target_family = "wasm") {
        return absolute(&current_directory(), path);
    }
    std::path::absolute(path).unwrap_or_default()
}

/// Returns `path`, which is relative to the directory `current`, as an absolute path without `.`
/// and `..`. Symlinks are not resolved.
///
/// The fast paths save 4% of `rf fmt --check`.
pub(crate) fn absolute(current: &Path, path: &Path) -> PathBuf {
    // Paths are compared as text, so both separators of Windows have to become the same.
    if !cfg!(windows) && is_plain(path) {
        // `join` allocates twice.
        let mut joined =
            PathBuf::with_capacity(current.as_os_str().len() + path.as_os_str().len() + 1);
        joined.extend([current, path]);
        return joined;
    }

    let mut absolute = PathBuf::with_capacity(current.as_os_str().len() + 64);

    // Parsing components is slow, and `current` usually has most of them.
    let joined;
    let rest = if !cfg!(windows) && is_plain(current) {
        absolute.push(current);
        path
    } else {
        joined = current.join(path);
        &joined
    };

    push_without_dots(&mut absolute, rest);
    absolute
}

/// Turns `a/./b/../c` into `a/c`, without asking the file system. A relative path keeps each `..` that leaves its start.
pub(crate) fn normalize(path: &Path) -> PathBuf {
    let mut normalized = PathBuf::new();
    let steps_above_start = push_without_dots(&mut normalized, path);
    if normalized.has_root() {
        return normalized;
    }
    repeat_n(Component::ParentDir, steps_above_start).chain(normalized.components()).collect()
}

/// Appends `path` to `start`, and resolves `.` and `..` on the way. Returns how many `..` found no name to remove.
fn push_without_dots(start: &mut PathBuf, path: &Path) -> usize {
    let mut steps_above_start = 0;
    for component in path.components() {
        match component {
            Component::CurDir => {}
            Component::ParentDir => steps_above_start += usize::from(!start.pop()),
            other => start.push(other),
        }
    }
    steps_above_start
}

/// Checks quickly whether a path has no empty, `.` and `..` components. It also rejects a name that only ends with
/// a dot.
fn is_plain(path: &Path) -> bool {
    let bytes = path.as_os_str().as_encoded_bytes();

    // Unlike `any`, `fold` has no early exit, so the compiler can test many bytes at once.
    let has_unusual_directory = (1..bytes.len()).fold(false, |found, end| {
        found | matches!((bytes[end - 1], bytes[end]), (b'.' | b'/', b'/'))
    });

    !has_unusual_directory && ends_with_plain_name(bytes)
}

/// Checks whether the last component of a path is certainly not empty, `.` or `..`.
fn ends_with_plain_name(path: &[u8]) -> bool {
    !matches!(path.last(), None | Some(b'/' | b'.'))
}

/// Returns the parent and the name of most paths. Saves 7% of `rf lint`.
#[cfg(unix)]
pub(crate) fn split_plain(path: &Path) -> Option<(&Path, &OsStr)> {
    use std::os::unix::ffi::OsStrExt;

    let bytes = path.as_os_str().as_bytes();
    let slash = memchr::memrchr(b'/', bytes)?;
    let parent = &bytes[..slash];
    let name = &bytes[slash + 1..];

    if !ends_with_plain_name(parent) || !ends_with_plain_name(name) {
        return None;
    }
    Some((Path::new(OsStr::from_bytes(parent)), OsStr::from_bytes(name)))
}

#[cfg(not(unix))]
pub(crate) fn split_plain(path: &Path) -> Option<(&Path, &OsStr)> {
    Some((path.parent()?, path.file_name()?))
}

/// Like [`Path::strip_prefix`], and saves 2% of `rf fmt --check`.
pub(crate) fn strip_directory<'p>(path: &'p Path, directory: &Path) -> Option<&'p Path> {
    #[cfg(unix)]
    {
        use std::os::unix::ffi::OsStrExt;

        let rest = path.as_os_str().as_bytes().strip_prefix(directory.as_os_str().as_bytes());
        if let Some([b'/', relative @ ..]) = rest
            && !directory.is_empty()
            && !matches!(relative, [b'/' | b'.', ..])
            && ends_with_plain_name(relative)
        {
            return Some(Path::new(OsStr::from_bytes(relative)));
        }
    }
    path.strip_prefix(directory).ok()
}

/// Like [`Path::starts_with`] for two [`absolute`] paths, and saves 2% of `rf lint`.
pub(crate) fn is_within(path: &Path, directory: &Path) -> bool {
    let is_boundary = |byte: Option<&u8>| byte.is_none_or(|byte| is_separator((*byte).into()));

    let start = directory.as_os_str().as_encoded_bytes();
    match path.as_os_str().as_encoded_bytes().strip_prefix(start) {
        Some(rest) => is_boundary(rest.first()) || is_boundary(start.last()),
        // The letter of a drive can be in either case.
        None => cfg!(windows) && path.starts_with(directory),
    }
}

/// Like `==` for two [`absolute`] paths, which parses both if they differ.
pub(crate) fn is_same_path(a: &Path, b: &Path) -> bool {
    a.as_os_str().len() == b.as_os_str().len() && is_within(a, b)
}

/// Compares paths byte by byte, with separators before all other bytes. This keeps the files of a
/// directory together, before the files of directories whose names start with its name. Saves 7% of `rf fmt --check`.
pub(crate) fn by_path(a: &Path, b: &Path) -> Ordering {
    let a = a.as_os_str().as_encoded_bytes();
    let b = b.as_os_str().as_encoded_bytes();
    let rank = |byte: u8| if is_separator(byte.into()) { 0 } else { u16::from(byte) + 1 };

    // Paths often have a long common start, which is skipped 8 bytes at a time.
    let (a_chunks, _) = a.as_chunks::<8>();
    let (b_chunks, _) = b.as_chunks::<8>();
    let skipped = 8 * a_chunks.iter().zip(b_chunks).take_while(|(a, b)| a == b).count();

    let first_difference = a[skipped..].iter().zip(&b[skipped..]).find(|(a, b)| a != b);
    match first_difference {
        Some((&a, &b)) => rank(a).cmp(&rank(b)),
        None => a.len().cmp(&b.len()),
    }
}

/// Like [`Path::file_name`], and saves 2% of `rf fmt --check`.
pub(crate) fn file_name(path: &Path) -> Option<&OsStr> {
    match split_plain(path) {
        Some((_, name)) => Some(name),
        None => path.file_name(),
    }
}

/// Checks whether the name of a file is a URL and not a path.
pub(crate) fn is_url(name: &str) -> bool {
    let Some((scheme, _)) = name.split_once("://") else { return false };
    !scheme.is_empty() && scheme.chars().all(|c| c.is_ascii_alphanumeric() || c == '+')
}

/// Returns the path that leads from the directory `from` to `to`. Both must be absolute.
pub(crate) fn relative_path(from: &Path, to: &Path) -> PathBuf {
    let common = from.components().zip(to.components()).take_while(|(a, b)| a == b).count();
    let up = from.components().skip(common).map(|_| Component::ParentDir);

    let path: PathBuf = up.chain(to.components().skip(common)).collect();
    if path.is_empty() { ".".into() } else { path }
}

/// Returns a path without symlinks, or the path itself if it can't be resolved.
pub(crate) fn canonical_path(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_names_are_compared() {
        let paths = ["", "/", "/a", "/a/b", "/ab", "/a/bc", "/b"].map(Path::new);
        for path in paths {
            for directory in paths {
                assert_eq!(is_within(path, directory), path.starts_with(directory));
            }
        }
    }

    #[test]
    fn stripping_a_directory_agrees_with_the_standard_library() {
        let paths = [
            "", ".", "/", "./a", "./.a", "/a", "/a/", "/a/b", "/a//b", "/a/./b", "/a/b/.",
            "/a/b//c", "/ab/c",
        ];
        for path in paths.map(Path::new) {
            for directory in paths.map(Path::new) {
                let expected = path.strip_prefix(directory).ok().map(Path::as_os_str);
                assert_eq!(strip_directory(path, directory).map(Path::as_os_str), expected);
            }
        }
    }

    #[test]
    fn dots_are_resolved_as_far_as_the_names_allow() {
        for (path, expected) in [
            ("a/./b/../c", "a/c"),
            ("a/../../b", "../b"),
            ("../..", "../.."),
            ("/../a", "/a"),
            ("a/..", ""),
        ] {
            assert_eq!(normalize(Path::new(path)), Path::new(expected), "{path}");
        }
    }

    #[test]
    fn plain_path_is_not_changed() {
        for path in ["a", "a/b.hcl", "/a/.b/c..d"] {
            assert!(is_plain(Path::new(path)), "{path}");
        }
        for path in ["", ".", "..", "./a", "a/./b", "a/../b", "a//b", "a/", "a/.", "a/.."] {
            assert!(!is_plain(Path::new(path)), "{path}");
        }
    }
}
