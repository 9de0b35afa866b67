//! Modules that `terragrunt init` has downloaded.
//!
//! Terragrunt names the directories of its cache after SHA-1 hashes:
//!
//! ```text
//! .terragrunt-cache/HASH(directory of the unit)/HASH(URL of the repository)/
//!   .terragrunt-source-version   HASH(ref=v1.2.0)
//!   modules/app/main.tf
//! ```

use crate::db::{AllEntries, Files};
use crate::diagnostic::omission::UnknownTarget;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::model::SourceParts;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use sha1::{Digest, Sha1};
use std::path::{Path, PathBuf};

pub(super) const CACHE_DIRECTORY: &str = ".terragrunt-cache";

const VERSION_FILE: &str = ".terragrunt-source-version";

/// The hosts whose sources need no `git::`, and can name a directory without `//`.
const SHORT_HOSTS: [&str; 3] = ["github.com/", "gitlab.com/", "bitbucket.org/"];

/// The characters that Go escapes in a query.
const ESCAPED_IN_QUERY: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Returns the module in the cache of the unit in `directory`, if the cache has the version that `source` names.
pub(super) fn find(
    source: &str,
    directory: &Path,
    files: Files<'_>,
) -> Result<PathBuf, UnknownTarget> {
    let cache = files.directory(directory, CACHE_DIRECTORY).ok_or(UnknownTarget::NotCached)?;
    let parts = SourceParts::split(source);
    let source = CachedSource::new(parts);
    let version = hash(&normalize_query(parts));

    // The first hash is not compared, since it changes if the repository is moved, or if CI restores the cache.
    let AllEntries(entries) = &*files.get::<AllEntries>(&cache);
    for (name, url) in
        entries.keys().flat_map(|name| source.urls.iter().map(move |url| (name, url)))
    {
        let Some(download) = files.directory(&cache, Path::new(name).join(hash(url))) else {
            continue;
        };

        let cached_version = files.file(&download, VERSION_FILE).and_then(|path| files.text(&path));
        if cached_version.is_none_or(|cached| cached.trim() != version) {
            continue;
        }

        if let Some(module) = files.directory(&download, source.subdirectory)
            && files.get::<Module>(&module).has_primary_file()
        {
            return Ok(module);
        }
    }
    Err(UnknownTarget::NotCached)
}

/// The parts of a `source` that Terragrunt hashes.
struct CachedSource<'a> {
    /// The URLs that Terragrunt may make of the repository. They differ between its releases, but all name the same
    /// repository, so a hash that matches any of them is proof enough.
    urls: Vec<String>,
    subdirectory: &'a str,
}

impl<'a> CachedSource<'a> {
    fn new(parts: SourceParts<'a>) -> Self {
        let (repository, subdirectory) = split_subdirectory(parts);

        // `git@example.com:acme/modules` and `github.com/acme/modules` are short for URLs.
        let unforced = repository.trim_prefix("git::");
        let url = match unforced.split_once(':') {
            Some((_, rest)) if rest.starts_with("//") => unforced.to_owned(),
            Some((user_and_host, path)) => {
                format!("ssh://{user_and_host}/{}", path.trim_start_matches('/'))
            }
            None if unforced.starts_with('/') => format!("file://{unforced}"),
            None => format!("https://{unforced}"),
        };

        let urls = vec![repository.to_owned(), format!("git::{url}"), format!("git::{url}.git")];
        Self { urls, subdirectory: subdirectory.trim_start_matches('/') }
    }
}

/// Returns the repository and the directory in it.
fn split_subdirectory(SourceParts { package, subdirectory, .. }: SourceParts<'_>) -> (&str, &str) {
    if subdirectory.is_none()
        && SHORT_HOSTS.iter().any(|host| package.starts_with(host))
        && let Some((third_slash, _)) = package.match_indices('/').nth(2)
    {
        return package.split_at(third_slash);
    }
    (package, subdirectory.unwrap_or_default())
}

/// Returns a query as Go encodes it: sorted by its keys, and with all special characters escaped.
fn normalize_query(parts: SourceParts<'_>) -> String {
    let escape = |text: &str| {
        let decoded = percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned();
        utf8_percent_encode(&decoded, ESCAPED_IN_QUERY).to_string().replace("%20", "+")
    };

    let mut pairs: Vec<_> = parts.parameters().collect();
    pairs.sort_by_key(|(key, _)| *key);

    let encoded: Vec<String> =
        pairs.iter().map(|(key, value)| format!("{}={}", escape(key), escape(value))).collect();
    encoded.join("&")
}

fn hash(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(Sha1::digest(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_sources_have_the_urls_that_terragrunt_makes() {
        for (source, url, subdirectory) in [
            ("github.com/acme/infra//app?ref=v1", "git::https://github.com/acme/infra.git", "app"),
            (
                "github.com/acme/infra/modules/app",
                "git::https://github.com/acme/infra.git",
                "modules/app",
            ),
            (
                "https://github.com/acme/infra.git//app",
                "git::https://github.com/acme/infra.git",
                "app",
            ),
            (
                "git@github.com:acme/infra.git//app",
                "git::ssh://git@github.com/acme/infra.git",
                "app",
            ),
            (
                "git::git@example.com:acme/infra.git",
                "git::ssh://git@example.com/acme/infra.git",
                "",
            ),
            ("git::file:///srv/infra//app", "git::file:///srv/infra", "app"),
            ("tfr:///acme/vpc/aws//.?version=1.0.0", "tfr:///acme/vpc/aws", "."),
        ] {
            let parsed = CachedSource::new(SourceParts::split(source));
            assert!(
                parsed.urls.iter().any(|candidate| candidate == url),
                "{source}: {:?}",
                parsed.urls
            );
            assert_eq!(parsed.subdirectory, subdirectory, "{source}");
        }
    }

    #[test]
    fn a_query_is_sorted_and_escaped() {
        assert_eq!(
            normalize_query(SourceParts::split("a?ref=app/v1.0&depth=1")),
            "depth=1&ref=app%2Fv1.0"
        );
        assert_eq!(normalize_query(SourceParts::split("a")), "");
    }
}
