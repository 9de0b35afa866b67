//! Finds the module of the repository that the `source` of an example means.
//!
//! An example is written for readers outside of the repository, so its source is often a remote address of the
//! repository itself, or a path into the reader's own copy.

use crate::db::Files;
use crate::languages::terraform::model::{Module, SourceKind, SourceParts, has_finite_calls};
use std::path::{Path, PathBuf};

/// Returns the directory of the module that a `source` in a Markdown file in `directory` means.
pub(super) fn resolve_source(source: &str, directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let parts = SourceParts::split(source);
    let location = parts.location.rsplit("://").next()?;
    let repository = files.repository(directory);
    let resolver = SourceResolver { source, parts, location, directory, repository, files };

    // `./modules/net`, `/modules/net` or `<path to this repository>/modules/net`
    if SourceKind::of(source) == SourceKind::Local || source.starts_with(['/', '<']) {
        resolver.resolve_path()
    } else {
        resolver.resolve_remote()
    }
}

/// The search for the module that one source means.
struct SourceResolver<'a> {
    source: &'a str,
    parts: SourceParts<'a>,
    /// The source without its scheme and its query: `host/infra//net` for `https://host/infra//net?ref=v1`.
    location: &'a str,
    /// The directory of the Markdown file.
    directory: &'a Path,
    repository: PathBuf,
    files: Files<'a>,
}

/// How much of a remote address has to match the repository.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MatchStrictness {
    /// Both parts of `acme/infra` have to match.
    OwnerAndName,
    /// Only `infra` has to match, so that a fork counts too. This is enough if the example is in the directory of the
    /// module that it calls.
    Name,
}

impl SourceResolver<'_> {
    /// Resolves a path from the Markdown file, or else from the root of the repository.
    fn resolve_path(&self) -> Option<PathBuf> {
        if let Some(module) = self.find_module(self.directory, self.source) {
            return Some(module);
        }
        if let Some(module) = self.find_module(&self.repository, self.source) {
            return Some(module);
        }

        // A path can start with the place of the reader's own copy, as `./vendor/infra/modules/net` does.
        splits_at_slashes(self.location)
            .find_map(|(_, subdirectory)| self.find_module(&self.repository, subdirectory))
    }

    /// Resolves a source such as `github.com/acme/infra//modules/net` or `acme/net/aws`.
    fn resolve_remote(&self) -> Option<PathBuf> {
        let remotes = self.files.remotes(&self.repository);
        if let Some(subdirectory) = self.parts.subdirectory {
            return self.resolve_address(self.parts.package, subdirectory, &remotes);
        }

        // Without `//`, the address of the repository can end at any slash, or be the whole source.
        splits_at_slashes(self.location).chain([(self.location, ".")]).find_map(
            |(address, subdirectory)| self.resolve_address(address, subdirectory, &remotes),
        )
    }

    /// Returns the module in a `subdirectory` of the repository, if `address` means this repository.
    fn resolve_address(
        &self,
        address: &str,
        subdirectory: &str,
        remotes: &[String],
    ) -> Option<PathBuf> {
        let directory = self.find_module(&self.repository, subdirectory)?;

        let is_on_page_of_module = directory != self.repository
            && self.directory.starts_with(&directory)
            && self.parts.subdirectory.is_some();
        let strictness = if is_on_page_of_module {
            MatchStrictness::Name
        } else {
            MatchStrictness::OwnerAndName
        };
        if !means_repository(address, &self.repository, remotes, strictness) {
            return None;
        }

        // If the module itself calls this source, it wraps a remote module, and the example shows that remote module.
        let module = self.files.get::<Module>(&directory);
        let mut child_sources = module.declarations.iter().filter_map(|call| call.source());
        if child_sources.any(|source| *source.text == *self.source) {
            return None;
        }
        Some(directory)
    }

    /// Returns the directory at `path` from `start`, if it has a module that can be analyzed.
    fn find_module(&self, start: &Path, path: &str) -> Option<PathBuf> {
        let directory = self.files.directory(start, path)?;
        let is_module = self.files.get::<Module>(&directory).has_primary_file()
            && has_finite_calls(&directory, self.files);
        if is_module { Some(directory) } else { None }
    }
}

/// Returns each way to split a location at a slash before a name: `a/b/c` gives `(a, b/c)` and `(a/b, c)`.
fn splits_at_slashes(location: &str) -> impl Iterator<Item = (&str, &str)> {
    location
        .match_indices('/')
        .map(|(slash, _)| (&location[..slash], &location[slash + 1..]))
        .filter(|(_, after)| after.starts_with(char::is_alphanumeric))
}

/// Checks whether a remote address means the repository with these `remotes`.
fn means_repository(
    address: &str,
    repository: &Path,
    remotes: &[String],
    strictness: MatchStrictness,
) -> bool {
    let candidates = RepositoryName::candidates(address);

    // A checkout can have any name, so its directory only counts if there is no remote with the real name.
    if remotes.is_empty() {
        return strictness == MatchStrictness::Name
            || candidates.iter().any(|candidate| repository.ends_with(&candidate.name));
    }

    remotes.iter().any(|remote| {
        let remote = RepositoryName::from_url(remote);
        candidates.iter().any(|candidate| candidate.matches(&remote, strictness))
    })
}

/// The `OWNER/NAME` of a repository.
struct RepositoryName {
    owner: String,
    name: String,
}

impl RepositoryName {
    /// Reads the end of an address such as `git@host:OWNER/NAME.git`.
    fn from_url(address: &str) -> Self {
        let [name, owner, _] = last_segments(address);
        Self { owner: owner.to_owned(), name: name.to_owned() }
    }

    /// Returns the repositories that an address can mean, as a URL and as an address in a registry.
    fn candidates(address: &str) -> [Self; 2] {
        // A registry has `OWNER/NAME/PROVIDER` for the repository `OWNER/terraform-PROVIDER-NAME`.
        let [provider, name, owner] = last_segments(address);
        let in_registry =
            Self { owner: owner.to_owned(), name: format!("terraform-{provider}-{name}") };
        [Self::from_url(address), in_registry]
    }

    fn matches(&self, other: &Self, strictness: MatchStrictness) -> bool {
        self.name.eq_ignore_ascii_case(&other.name)
            && (strictness == MatchStrictness::Name
                || self.owner.eq_ignore_ascii_case(&other.owner))
    }
}

/// Returns the last three segments of an address, starting with the last. A missing segment is empty.
fn last_segments(address: &str) -> [&str; 3] {
    let mut segments = address.trim_end_matches('/').trim_end_matches(".git").rsplit(['/', ':']);
    std::array::from_fn(|_| segments.next().unwrap_or_default())
}
