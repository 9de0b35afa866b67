//! Modules that `terraform get` has installed.
//!
//! Each root module has a manifest of all calls below it. The key of a call is the path of the names of
//! the calls that lead to it, such as `app.network`:
//!
//! ```json
//! {
//!   "Key": "app.network",
//!   "Source": "registry.terraform.io/example/network/aws",
//!   "Version": "2.1.0",
//!   "Dir": ".terraform/modules/app.network"
//! }
//! ```

use crate::db::{AllEntries, Derived, Files, Listing, SMALL_FILE};
use crate::diagnostic::omission::UnknownTarget;
use crate::languages::terraform::model::{
    ModuleDirectories, ModuleSource, callers, reachable_directories,
};
use crate::source::absolute;
use crate::version::{Version, VersionConstraint};
use foldhash::HashMap;
use serde::Deserialize;
use std::path::{Path, PathBuf};

pub(super) const DEFAULT_DATA_DIRECTORY: &str = ".terraform";

/// Maximum size of `modules.json` in bytes.
const MAX_MANIFEST_SIZE: usize = 16 * SMALL_FILE;

/// The value of `TF_DATA_DIR`, as an option of a workspace. It can be relative to each root module.
pub(crate) struct DataDirectory(pub(crate) PathBuf);

/// A call of a module that is not local.
pub(super) struct RemoteCall<'a> {
    pub(super) name: &'a str,
    pub(super) source: &'a ModuleSource,
    pub(super) version: Option<VersionConstraint>,
}

impl RemoteCall<'_> {
    /// Returns the directory that was installed for this call, which is in the module in `caller`.
    pub(super) fn installed_directory(
        &self,
        caller: &Path,
        files: Files<'_>,
    ) -> Result<PathBuf, UnknownTarget> {
        // The caller's own manifest comes first, since finding other roots searches the repository.
        let own_manifest = files.get::<ModuleManifest>(caller);
        if let Some(directory) = self.find_in_manifest(&own_manifest, caller, files) {
            return Ok(directory);
        }

        let mut is_lost = own_manifest.is_lost;
        for root in files.get::<InstallingRoots>(caller).roots.iter() {
            let manifest = files.get::<ModuleManifest>(root);
            if let Some(directory) = self.find_in_manifest(&manifest, caller, files) {
                return Ok(directory);
            }
            is_lost |= manifest.is_lost;
        }

        Err(if is_lost { UnknownTarget::MissingManifest } else { UnknownTarget::NotInstalled })
    }

    fn find_in_manifest(
        &self,
        manifest: &ModuleManifest,
        caller: &Path,
        files: Files<'_>,
    ) -> Option<PathBuf> {
        manifest
            .records_of_call(caller, self.name)
            .filter(|record| self.accepts(record))
            .find_map(|record| files.directory(&manifest.data_directory, &record.dir))
    }

    /// Checks whether an installed module still has the source and a version that the call asks for.
    fn accepts(&self, record: &ManifestRecord) -> bool {
        if !self.source.is_recorded_as(&record.source) {
            return false;
        }

        let Some(constraint) = &self.version else { return true };
        Version::parse(&record.version).is_some_and(|version| constraint.allows(&version))
    }
}

/// The content of `modules.json`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct ManifestFile {
    modules: Vec<ManifestRecord>,
}

/// An entry of `modules.json`: one call, and the directory of its module.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct ManifestRecord {
    key: String,
    source: String,
    #[serde(default)]
    version: String,
    dir: PathBuf,
}

/// The manifest of the root module in a directory. It is empty if there is none.
#[derive(Default)]
struct ModuleManifest {
    data_directory: PathBuf,
    /// The records by their keys, with absolute directories.
    records: HashMap<String, ManifestRecord>,
    /// For the directory of each module, the keys of the calls that lead to it.
    keys: HashMap<PathBuf, Vec<String>>,
    /// Whether modules were downloaded, but there is no manifest for them.
    is_lost: bool,
}

impl Derived for ModuleManifest {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        // Most modules were never initialized. The listing, which is cached, shows this without reading a file.
        let default_directory = absolute(root, DEFAULT_DATA_DIRECTORY.as_ref());
        if files.option::<DataDirectory>().is_none()
            && files.get::<Listing>(root).any_entry(&default_directory).is_none()
        {
            return Self::default();
        }

        let directories: Vec<PathBuf> =
            data_directories(files).map(|path| absolute(root, path)).collect();
        let manifest =
            directories.iter().find_map(|directory| Self::read(root, directory.clone(), files));
        manifest.unwrap_or_else(|| Self {
            is_lost: directories.iter().any(|directory| has_downloads_only(directory, files)),
            ..Self::default()
        })
    }
}

/// Checks whether `terraform get` has recorded any module for the root module in `directory`.
pub(crate) fn has_installed_modules(directory: &Path, files: Files<'_>) -> bool {
    !files.get::<ModuleManifest>(directory).records.is_empty()
}

/// Checks whether a data directory has downloaded modules, but no `modules.json`.
fn has_downloads_only(data_directory: &Path, files: Files<'_>) -> bool {
    let Some(modules) = files.directory(data_directory, "modules") else { return false };
    let AllEntries(entries) = &*files.get::<AllEntries>(&modules);
    !entries.is_empty() && files.file(&modules, "modules.json").is_none()
}

impl ModuleManifest {
    fn read(root: &Path, data_directory: PathBuf, files: Files<'_>) -> Option<Self> {
        let path = files.file(&data_directory, "modules/modules.json")?;
        let text = files.text_up_to(&path, MAX_MANIFEST_SIZE)?;
        let file: ManifestFile = serde_json::from_str(&text).ok()?;

        // The root module has the empty key.
        let mut manifest = Self { data_directory, ..Self::default() };
        manifest.keys.insert(root.to_owned(), vec![String::new()]);

        for mut record in file.modules.into_iter().filter(|record| !record.key.is_empty()) {
            record.dir = absolute(root, &record.dir);
            manifest.keys.entry(record.dir.clone()).or_default().push(record.key.clone());
            manifest.records.insert(record.key.clone(), record);
        }
        Some(manifest)
    }

    /// Returns the records of the call `name` in the module in `directory`. There is one record for each chain of calls
    /// that leads to that module.
    fn records_of_call<'a>(
        &'a self,
        directory: &Path,
        name: &'a str,
    ) -> impl Iterator<Item = &'a ManifestRecord> {
        self.keys.get(directory).into_iter().flatten().filter_map(move |caller_key| {
            let separator = if caller_key.is_empty() { "" } else { "." };
            self.records.get(&format!("{caller_key}{separator}{name}"))
        })
    }
}

/// The other root modules whose manifests may list the calls in a module. Searches the repository.
#[derive(PartialEq, Eq)]
struct InstallingRoots {
    roots: ModuleDirectories,
}

impl Derived for InstallingRoots {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let roots = match find_enclosing_root(directory, files) {
            Some(root) => vec![root],
            // All direct and indirect callers. `reachable` starts with the module itself, which is skipped.
            None => {
                reachable_directories(directory, |module| callers(module, files)).skip(1).collect()
            }
        };

        let has_modules = |root: &PathBuf| {
            let manifest = files.get::<ModuleManifest>(root);
            manifest.is_lost || !manifest.records.is_empty()
        };
        Self { roots: roots.into_iter().filter(has_modules).collect() }
    }
}

/// Returns the root module whose data directory contains `directory`, such as `app` for
/// `app/.terraform/modules/network`.
fn find_enclosing_root(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    for data_path in data_directories(files) {
        let suffix: PathBuf =
            data_path.components().skip_while(|part| part.as_os_str() == ".").collect();

        // Fast path: few modules are in a data directory.
        if suffix.file_name().is_some_and(|last| directory.iter().all(|name| name != last)) {
            continue;
        }

        if let Some(data_directory) =
            directory.ancestors().find(|ancestor| ancestor.ends_with(&suffix))
            && let Some(root) = data_directory.ancestors().nth(suffix.components().count())
        {
            return Some(root.to_owned());
        }
    }
    None
}

/// Returns the data directories in which a root module may have its modules.
fn data_directories(files: Files<'_>) -> impl Iterator<Item = &Path> {
    let configured_directory =
        files.option::<DataDirectory>().map(|DataDirectory(path)| path.as_path());
    configured_directory.into_iter().chain([Path::new(DEFAULT_DATA_DIRECTORY)])
}
