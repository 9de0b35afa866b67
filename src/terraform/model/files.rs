//! The files of a module. They are in its directory, or Terragrunt copies or generates them.

use super::{FileDefinitions, FileReferences, ModuleGap, Role};
use crate::db::{Derived, EntryKind, Files, Listing, ListingEntry, ParsedFile, parent};
use crate::diagnostic::omission::GapReason;
use crate::languages::{FileType, Semantics};
use crate::path::{is_hidden, is_same_path};
use crate::terraform::deployment::GeneratedSource;
use std::collections::VecDeque;
use std::iter;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

/// Maximum number of generated files that are kept for one configuration of Terragrunt.
const MAX_GENERATED: usize = 32;

/// A file of a module, with what it defines.
#[derive(Clone)]
pub(crate) struct ModuleFile {
    /// The path. A generated file has the path of the Terragrunt configuration that contains its text.
    pub(crate) path: PathBuf,
    pub(crate) origin: FileOrigin,
    /// Whether OpenTofu skips it, as it skips `main.tf` if there is a `main.tofu`.
    pub(crate) is_replaced: bool,
    contents: Arc<FileDefinitions>,
}

/// The origin of a file of a module. Diagnostics are only reported in the module's own files.
#[derive(Clone)]
pub(crate) enum FileOrigin {
    Own,
    /// Terragrunt copies it from the directory of a unit.
    Copied,
    Generated(Arc<ParsedGeneratedFile>),
}

/// The runs of a module that certainly read one of its files, from the fewest to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum FileAudience {
    /// Only some runs: a Terragrunt unit adds the file, or OpenTofu reads a `*.tofu` file in its place.
    Some,
    /// All runs with OpenTofu.
    OpenTofu,
    All,
}

/// A file that only exists as a text in a configuration of Terragrunt.
pub(crate) struct ParsedGeneratedFile {
    name: PathBuf,
    parsed: Arc<ParsedFile>,
    definitions: Arc<FileDefinitions>,
    references: Arc<FileReferences>,
}

/// The files that were last generated from one configuration. Many units generate identical files.
#[derive(Default)]
struct RecentlyGenerated(Mutex<VecDeque<Arc<ParsedGeneratedFile>>>);

impl Derived for RecentlyGenerated {
    fn derive(_: &Path, _: Files<'_>) -> Self {
        Self::default()
    }
}

impl RecentlyGenerated {
    /// Returns the parsed form of a generated file, from the cache if possible.
    fn get_or_parse(
        &self,
        GeneratedSource { name, text, .. }: &GeneratedSource,
    ) -> Arc<ParsedGeneratedFile> {
        let mut recent = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(file) =
            recent.iter().find(|file| file.name == *name && file.parsed.text == *text)
        {
            return Arc::clone(file);
        }

        let parsed = Arc::new(ParsedFile::new(Arc::clone(text), FileType::of(name)));
        let file = Arc::new(ParsedGeneratedFile {
            name: name.clone(),
            definitions: Arc::new(FileDefinitions::of_file(&parsed, name)),
            references: Arc::new(FileReferences::new(parsed.document(), name)),
            parsed,
        });

        recent.push_front(Arc::clone(&file));
        recent.truncate(MAX_GENERATED);
        file
    }
}

impl Deref for ModuleFile {
    type Target = FileDefinitions;

    fn deref(&self) -> &FileDefinitions {
        &self.contents
    }
}

impl ModuleFile {
    pub(crate) fn own(path: PathBuf, contents: Arc<FileDefinitions>) -> Self {
        Self { path, origin: FileOrigin::Own, is_replaced: false, contents }
    }

    pub(crate) fn generated(generated: &GeneratedSource, files: Files<'_>) -> Self {
        let file = files.get::<RecentlyGenerated>(&generated.origin).get_or_parse(generated);
        let contents = Arc::clone(&file.definitions);
        Self {
            origin: FileOrigin::Generated(file),
            ..Self::own(generated.origin.clone(), contents)
        }
    }

    /// Returns the file as a part of another module, into which it is copied.
    pub(crate) fn copied(&self) -> Self {
        Self { origin: FileOrigin::Copied, ..self.clone() }
    }

    pub(crate) fn is_own(&self) -> bool {
        matches!(self.origin, FileOrigin::Own)
    }

    /// Checks whether it is configuration that is neither an override nor replaced.
    pub(crate) fn is_primary(&self) -> bool {
        matches!(self.role, Role::Terraform | Role::OpenTofu) && !self.is_replaced
    }

    pub(crate) fn audience(&self) -> FileAudience {
        if !self.is_own() || self.is_replaced {
            FileAudience::Some
        } else if self.role == Role::OpenTofu {
            FileAudience::OpenTofu
        } else {
            FileAudience::All
        }
    }

    pub(crate) fn is_json(&self) -> bool {
        self.path.extension().is_some_and(|extension| extension == "json")
    }

    pub(crate) fn name(&self) -> String {
        self.path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    }

    pub(crate) fn text(&self, files: Files<'_>) -> Arc<str> {
        match &self.origin {
            FileOrigin::Generated(file) => Arc::clone(&file.parsed.text),
            FileOrigin::Own | FileOrigin::Copied => files.text(&self.path).unwrap_or_default(),
        }
    }

    pub(super) fn parsed(&self, files: Files<'_>) -> Arc<ParsedFile> {
        match &self.origin {
            FileOrigin::Generated(file) => Arc::clone(&file.parsed),
            FileOrigin::Own | FileOrigin::Copied => files.get(&self.path),
        }
    }

    pub(super) fn references(&self, files: Files<'_>) -> Arc<FileReferences> {
        match &self.origin {
            FileOrigin::Generated(file) => Arc::clone(&file.references),
            FileOrigin::Own | FileOrigin::Copied => files.get(&self.path),
        }
    }

    /// Returns a [`ModuleGap`] for the definitions that may be missing, if this is a broken configuration file.
    pub(super) fn gap(&self) -> Option<ModuleGap> {
        let text = self.broken_text.as_ref()?;
        if !self.role.is_configuration() {
            return None;
        }

        let reason = if self.is_own() {
            GapReason::BrokenFile { name: self.name() }
        } else {
            GapReason::UnknownGeneratedFile { generator: self.name() }
        };
        // The text of a file that is encrypted as a whole, or kept in Git LFS, has no code.
        let is_unreadable = self.is_own() && !text.contains(['{', '}']);
        Some(ModuleGap { text: Some(Arc::clone(text)), is_unreadable, ..ModuleGap::file(reason) })
    }
}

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

/// Returns the directory of the module that the file at `path` belongs to. For a test in `tests` or in `tests/unit`,
/// that is the directory above `tests`.
pub(crate) fn module_directory<'p>(path: &'p Path, files: Files<'_>) -> &'p Path {
    let directory = parent(path);
    if Role::of_file(path) != Role::Test {
        return directory;
    }

    let above = parent(directory);
    if directory.ends_with("tests") {
        above
    } else if above.ends_with("tests") && is_run_from_above(path, files) {
        parent(above)
    } else {
        directory
    }
}

/// Checks whether a test such as `tests/unit/a.tftest.hcl` can only be meant for `terraform test -test-directory`.
fn is_run_from_above(path: &Path, files: Files<'_>) -> bool {
    let directory = parent(path);
    let tests = parent(directory);

    !defines_more_than_providers(directory, files)
        && !defines_more_than_providers(tests, files)
        && has_configuration(parent(tests), files)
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
    let test_listings = list_test_directories(directory, &listing, files);

    // The directories of tests can be modules too. Only their tests belong to the module above them.
    iter::once(&listing)
        .chain(&test_listings)
        .flat_map(|listing| terraform_files(listing))
        .filter(|path| is_same_path(module_directory(path, files), directory))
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
    let Some(tests) = listing.entry(&directory.join("tests")).filter(is_directory) else {
        return Vec::new();
    };

    let tests = files.get::<Listing>(&tests.path);
    let suites = tests.entries.iter().filter(is_directory).map(|entry| files.get(&entry.path));
    iter::once(Arc::clone(&tests)).chain(suites).collect()
}

/// Checks whether `directory` has a file such as `main.tf`, and not only variable files or tests.
pub(crate) fn has_configuration(directory: &Path, files: Files<'_>) -> bool {
    files.get::<HasConfiguration>(directory).0
}

/// The result of [`has_configuration`], which is needed for each of possibly many variable files.
#[derive(PartialEq, Eq)]
struct HasConfiguration(bool);

impl Derived for HasConfiguration {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        Self(terraform_files(&listing).any(|path| Role::of_file(path).is_configuration()))
    }
}
