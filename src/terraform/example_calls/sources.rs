//! Finds the module of the repository that the `source` of an example means.

use crate::db::Files;
use crate::terraform::model::{Declaration, Module, SourceKind, has_finite_calls};
use std::path::{Path, PathBuf};

/// Returns the module for a `source` in a Markdown file in `directory`.
pub(super) fn called_directory(
    source: &str,
    directory: &Path,
    files: Files<'_>,
) -> Option<PathBuf> {
    let repository = files.repository(directory);
    let module = |from: &Path, path: &str| {
        files.directory(from, path).filter(|found| {
            files.get::<Module>(found).has_primary_file() && has_finite_calls(found, files)
        })
    };

    // A path can start with the place of the reader's own copy, as `./vendor/infra/modules/net` does.
    let location = source.split('?').next()?.rsplit("://").next()?;
    let splits = location.match_indices('/').map(|(at, _)| (&location[..at], &location[at + 1..]));
    let mut splits = splits.filter(|(_, below)| below.starts_with(char::is_alphanumeric));
    if SourceKind::of(source) == SourceKind::Local || source.starts_with(['/', '<']) {
        let by_end = || splits.find_map(|(_, below)| module(&repository, below));
        return module(directory, source).or_else(|| module(&repository, source)).or_else(by_end);
    }

    let remotes = files.remotes(&repository);
    let named_by = |(address, below): (&str, &str)| {
        let found = module(&repository, below)?;
        let is_own_page =
            found != repository && directory.starts_with(&found) && location.contains("//");
        let is_own = is_address_of(address, &repository, &remotes, is_own_page);

        // A wrapper can show the module that it calls itself.
        let has_source = |call: &Declaration| call.source().is_some_and(|own| *own.text == *source);
        let is_wrapped = files.get::<Module>(&found).declarations.iter().any(has_source);
        (is_own && !is_wrapped).then_some(found)
    };
    match location.split_once("//") {
        Some(split) => named_by(split),
        None => splits.chain([(location, ".")]).find_map(named_by),
    }
}

/// Checks whether a remote address means the repository with these `remotes`. On the page of the module that it
/// leads to, less evidence is needed, so that a fork counts too.
fn is_address_of(address: &str, repository: &Path, remotes: &[String], is_own_page: bool) -> bool {
    let [last, second, third] = last_names(address);
    // A registry has `OWNER/NAME/PROVIDER` for the repository `OWNER/terraform-PROVIDER-NAME`.
    let in_registry = format!("terraform-{last}-{second}");
    let forms = [(second, last), (third, in_registry)];

    // A checkout can have any name, but its remote has the real one.
    if remotes.is_empty() {
        return is_own_page || forms.iter().any(|(_, name)| repository.ends_with(name));
    }
    remotes.iter().map(|remote| last_names(remote)).any(|[own_name, own_owner, _]| {
        forms.iter().any(|(owner, name)| {
            own_name.eq_ignore_ascii_case(name)
                && (is_own_page || own_owner.eq_ignore_ascii_case(owner))
        })
    })
}

/// Returns the last names in an address, from its end.
fn last_names(address: &str) -> [String; 3] {
    let mut names = address.trim_end_matches('/').trim_end_matches(".git").rsplit(['/', ':']);
    std::array::from_fn(|_| names.next().unwrap_or_default().to_owned())
}
