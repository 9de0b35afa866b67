//! Decides which files on disk belong to which module.
//!
//! ```text
//! network/main.tf
//! network/tests/a.tftest.hcl       # belongs to `network`
//! network/tests/unit/b.tftest.hcl  # belongs to `network`, unless it can run in `unit`
//! network/tests/setup/main.tf      # a module of its own
//! ```

use super::backends::is_backend_setting;
use super::{FileDefinitions, FileReferences};
use crate::db::{Derived, EntryKind, Files, Listing, ListingEntry, ParsedFile, parent};
use crate::source::file_types::{FileType, Role, Semantics};
use crate::source::path::is_hidden;
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Checks for a file such as `.old.tf`, which Terraform does not read. It does read hidden variable files.
pub(crate) fn is_hidden_code(path: &Path) -> bool {
    is_hidden(path) && Role::of_file(path) != Role::Values
}

/// Returns the paths of the configuration, test and `*.tfvars` files in a directory.
pub(super) fn terraform_files(listing: &Listing) -> impl Iterator<Item = &Path> {
    let is_terraform = |entry: &&ListingEntry| {
        entry.file_type.map(FileType::semantics) == Some(Semantics::Terraform)
            && !is_hidden_code(&entry.path)
    };
    listing.entries.iter().filter(is_terraform).map(|entry| &*entry.path)
}

/// Checks whether the file at `path` only has the settings of a backend, and is the only `*.tf` file in its directory.
/// People pass such a file to `terraform init -backend-config`, so it is not a module.
pub(crate) fn is_lone_backend_file(path: &Path, files: Files<'_>) -> bool {
    files.get::<LoneBackendFile>(parent(path)).0.as_deref() == Some(path)
}

/// The file in a directory for which [`is_lone_backend_file`] holds.
#[derive(PartialEq, Eq)]
struct LoneBackendFile(Option<PathBuf>);

impl Derived for LoneBackendFile {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        let mut code_files =
            terraform_files(&listing).filter(|path| Role::of_file(path).is_configuration());
        let (Some(path), None) = (code_files.next(), code_files.next()) else { return Self(None) };

        // The settings have no block, so this search only saves the parsing of other files.
        let first_sign = files.text(path).and_then(|text| {
            let code = text.lines().filter(|line| !line.trim_start().starts_with(['#', '/', '*']));
            code.flat_map(str::chars).find(|sign| matches!(sign, '=' | '{'))
        });
        if first_sign != Some('=') {
            return Self(None);
        }

        let file = files.get::<ParsedFile>(path);
        let has_only_settings = file.valid_document().is_some_and(|document| {
            document
                .top_level()
                .iter()
                .all(|item| !item.is_block() && is_backend_setting(&item.name()))
        });
        Self(has_only_settings.then(|| path.to_owned()))
    }
}

/// Returns the directory of the module that the file at `path` belongs to. For a test in `tests` or in `tests/unit`,
/// that is the directory above `tests`.
pub(crate) fn module_directory<'p>(path: &'p Path, files: Files<'_>) -> &'p Path {
    let directory = parent(path);
    if Role::of_file(path) != Role::Test {
        return directory;
    }

    let parent_directory = parent(directory);
    if directory.ends_with("tests") {
        parent_directory
    } else if parent_directory.ends_with("tests") && needs_test_directory_flag(path, files) {
        parent(parent_directory)
    } else {
        directory
    }
}

/// Checks whether a test such as `tests/unit/a.tftest.hcl` can only be meant for `terraform test -test-directory`.
fn needs_test_directory_flag(path: &Path, files: Files<'_>) -> bool {
    let directory = parent(path);
    let tests_directory = parent(directory);

    !defines_more_than_providers(directory, files)
        && !defines_more_than_providers(tests_directory, files)
        && has_configuration(parent(tests_directory), files)
        && !can_run_in_place(path, files)
}

/// Checks whether `directory` is a module in its own right. Tests often have a file that only sets up the
/// providers, and such a file does not count.
fn defines_more_than_providers(directory: &Path, files: Files<'_>) -> bool {
    for path in terraform_files(&files.get::<Listing>(directory)) {
        if !Role::of_file(path).is_configuration() {
            continue;
        }

        let file = files.get::<FileDefinitions>(path);
        if file.is_broken()
            || file.definitions.iter().any(|definition| definition.provider().is_none())
        {
            return true;
        }
    }
    false
}

/// Checks whether a `run` block in a test names a module relative to the directory of the test. The test can then
/// run in that directory, even if the directory is not a module.
fn can_run_in_place(test: &Path, files: Files<'_>) -> bool {
    let directory = parent(test);
    let references = files.get::<FileReferences>(test);
    references.runs.iter().any(|run| files.directory(directory, &*run.source).is_some())
}

/// Returns the paths of the files of the module in `directory`.
pub(crate) fn module_paths(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let listing = files.get::<Listing>(directory);
    let LoneBackendFile(backend_file) = &*files.get(directory);
    let test_listings = list_test_directories(directory, &listing, files);

    // The directories of tests can be modules too. Only their tests belong to the module above them.
    iter::once(&listing)
        .chain(&test_listings)
        .flat_map(|listing| terraform_files(listing))
        .filter(|path| module_directory(path, files) == directory)
        .filter(|path| backend_file.as_deref() != Some(path))
        .map(Path::to_owned)
        .collect()
}

/// Returns the listing of `tests` in `directory`, followed by the listings of its subdirectories.
fn list_test_directories(
    directory: &Path,
    listing: &Listing,
    files: Files<'_>,
) -> Vec<Arc<Listing>> {
    let is_directory = |entry: &&ListingEntry| entry.kind == EntryKind::Directory;
    let Some(tests_entry) = listing.entry(&directory.join("tests")).filter(is_directory) else {
        return Vec::new();
    };

    let tests_listing = files.get::<Listing>(&tests_entry.path);
    let suite_listings =
        tests_listing.entries.iter().filter(is_directory).map(|entry| files.get(&entry.path));
    iter::once(Arc::clone(&tests_listing)).chain(suite_listings).collect()
}

/// Checks whether `directory` has a file such as `main.tf`, and not only variable files or tests.
pub(crate) fn has_configuration(directory: &Path, files: Files<'_>) -> bool {
    files.get::<ConfigurationPresence>(directory).exists
}

/// The cached result of [`has_configuration`], which is needed for each of possibly many variable files.
#[derive(PartialEq, Eq)]
struct ConfigurationPresence {
    exists: bool,
}

impl Derived for ConfigurationPresence {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        Self {
            exists: terraform_files(&listing).any(|path| {
                Role::of_file(path).is_configuration() && !is_lone_backend_file(path, files)
            }),
        }
    }
}
