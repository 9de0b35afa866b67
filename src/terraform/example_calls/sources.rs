//! Finds the module of the repository that the `source` of an example means.
//!
//! An example is written for readers outside of the repository, so its source is often a remote address of the
//! repository itself, or a path into the reader's own copy.

use crate::db::Files;
use crate::terraform::model::{Module, SourceKind, has_finite_calls};
use std::path::{Path, PathBuf};

/// Returns the module for a `source` in a Markdown file in `directory`.
pub(super) fn called_directory(
    source: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<PathBuf> {
    let without_query = source.split('?').next()?;
    let location = without_query.rsplit("://").next()?;
    let repository = files.repository(directory);
    let resolver = SourceResolver { source, location, directory, repository, files };

    if SourceKind::of(source) == SourceKind::Local || source.starts_with(['/', '<']) {
        resolver.resolve_path()
    } else {
        resolver.resolve_remote()
    }
}

/// The search for the module that one source means.
struct SourceResolver<'a> {
    source: &'a str,
    /// The source without its scheme and its query: `host/infra//net` for `https://host/infra//net?ref=v1`.
    location: &'a str,
    /// The directory of the Markdown file.
    directory: &'a Path,
    repository: PathBuf,
    files: Files<'a>,
}

/// How much of a remote address has to match the repository.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AddressMatch {
    OwnerAndName,
    /// The example is on a page of the module that it calls. Less evidence is needed there, so that a fork counts too.
    Name,
}

impl SourceResolver<'_> {
    /// Resolves a path from the Markdown file, or else from the root of the repository.
    fn resolve_path(&self) -> Option<PathBuf> {
        if let Some(module) = self.module_at(self.directory, self.source) {
            return Some(module);
        }
        if let Some(module) = self.module_at(&self.repository, self.source) {
            return Some(module);
        }

        // A path can start with the place of the reader's own copy, as `./vendor/infra/modules/net` does.
        splits(self.location)
            .find_map(|(_, subdirectory)| self.module_at(&self.repository, subdirectory))
    }

    /// Resolves a source such as `github.com/acme/infra//modules/net` or `acme/net/aws`.
    fn resolve_remote(&self) -> Option<PathBuf> {
        let remotes = self.files.remotes(&self.repository);
        if let Some((address, subdirectory)) = self.location.split_once("//") {
            return self.module_in_remote(address, subdirectory, &remotes);
        }

        // Without `//`, the address of the repository can end at any slash, or be the whole source.
        splits(self.location).chain([(self.location, ".")]).find_map(|(address, subdirectory)| {
            self.module_in_remote(address, subdirectory, &remotes)
        })
    }

    /// Returns the module in a `subdirectory` of the repository, if `address` means this repository.
    fn module_in_remote(
        &self,
        address: &str,
        subdirectory: &str,
        remotes: &[String],
    ) -> Option<PathBuf> {
        let directory = self.module_at(&self.repository, subdirectory)?;

        let is_on_page_of_module = directory != self.repository
            && self.directory.starts_with(&directory)
            && self.location.contains("//");
        let required =
            if is_on_page_of_module { AddressMatch::Name } else { AddressMatch::OwnerAndName };
        if !is_address_of(address, &self.repository, remotes, required) {
            return None;
        }

        // The example in a wrapper can show the module that the wrapper calls itself.
        let module = self.files.get::<Module>(&directory);
        let mut called_sources = module.declarations.iter().filter_map(|call| call.source());
        if called_sources.any(|source| *source.text == *self.source) {
            return None;
        }
        Some(directory)
    }

    /// Returns the directory at `path` from `start`, if it has a module that can be analyzed.
    fn module_at(&self, start: &Path, path: &str) -> Option<PathBuf> {
        let directory = self.files.directory(start, path)?;
        let is_module = self.files.get::<Module>(&directory).has_primary_file()
            && has_finite_calls(&directory, self.files);
        is_module.then_some(directory)
    }
}

/// Returns the parts before and after each slash that is followed by a name.
fn splits(location: &str) -> impl Iterator<Item = (&str, &str)> {
    location
        .match_indices('/')
        .map(|(slash, _)| (&location[..slash], &location[slash + 1..]))
        .filter(|(_, after)| after.starts_with(char::is_alphanumeric))
}

/// Checks whether a remote address means the repository with these `remotes`.
fn is_address_of(
    address: &str,
    repository: &Path,
    remotes: &[String],
    required: AddressMatch,
) -> bool {
    let candidates = RepositoryName::candidates(address);

    // A checkout can have any name, so its directory only counts if there is no remote with the real name.
    if remotes.is_empty() {
        return required == AddressMatch::Name
            || candidates.iter().any(|candidate| repository.ends_with(&candidate.name));
    }

    remotes.iter().any(|remote| {
        let remote = RepositoryName::from_url(remote);
        candidates.iter().any(|candidate| candidate.matches(&remote, required))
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

    fn matches(&self, other: &Self, required: AddressMatch) -> bool {
        self.name.eq_ignore_ascii_case(&other.name)
            && (required == AddressMatch::Name || self.owner.eq_ignore_ascii_case(&other.owner))
    }
}

/// Returns the last three segments of an address, starting with the last. A missing segment is empty.
fn last_segments(address: &str) -> [&str; 3] {
    let mut segments = address.trim_end_matches('/').trim_end_matches(".git").rsplit(['/', ':']);
    std::array::from_fn(|_| segments.next().unwrap_or_default())
}
