//! Finds the files that show how to use a module: READMEs, and samples such as `terraform.tfvars.example`.

use super::values::{is_sample_name, name_of_copy};
use crate::db::{AllEntries, Derived, EntryKind, Files, Listing, ParsedFile, parent};
use crate::source::file_types::{FileType, Role, is_loaded_automatically};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The start of the name of a README, in lower case.
const README: &str = "readme";

/// The READMEs and the samples in a directory. They are cached, since all modules below the directory need them.
#[derive(PartialEq, Eq)]
pub(super) struct ExampleFiles {
    pub(super) entries: Vec<ExampleFile>,
}

#[derive(PartialEq, Eq)]
pub(super) struct ExampleFile {
    pub(super) path: PathBuf,
    pub(super) kind: ExampleFileKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ExampleFileKind {
    Readme,
    /// A file such as `terraform.tfvars.example`.
    Sample,
}

impl Derived for ExampleFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut example_files = Vec::new();
        let AllEntries(entries) = &*files.get::<AllEntries>(directory);
        for name in entries.keys() {
            let lower_case = name.to_string_lossy().to_lowercase();
            let kind = if lower_case.starts_with(README) {
                ExampleFileKind::Readme
            } else if is_sample_name(&lower_case) {
                ExampleFileKind::Sample
            } else {
                continue;
            };

            if let Some(path) = files.file(directory, name) {
                example_files.push(ExampleFile { path, kind });
            }
        }
        Self { entries: example_files }
    }
}

/// The samples of a repository that are in no module and below none, such as `config/prod.tfvars.example`.
#[derive(PartialEq, Eq)]
pub(super) struct LooseSamples {
    pub(super) paths: Vec<PathBuf>,
}

impl Derived for LooseSamples {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let is_loose_sample = |path: &&PathBuf| {
            path.file_name().and_then(|name| name.to_str()).is_some_and(is_sample_name)
                && !files.ancestors(parent(path)).any(|above| is_module(above, files))
        };

        let tree = files.tree(root);
        Self { paths: tree.with_derived_names.iter().filter(is_loose_sample).cloned().collect() }
    }
}

/// A committed sample of a variable file that Terraform would load, but that's missing because Git ignores it.
pub(crate) struct IgnoredFileSample {
    pub(crate) path: PathBuf,
    /// The path of the missing file.
    pub(crate) copy: PathBuf,
    /// The variables that the sample sets.
    pub(crate) variables: HashSet<String>,
}

impl IgnoredFileSample {
    pub(crate) fn all_in(directory: &Path, files: Files<'_>) -> Vec<Self> {
        let AllEntries(entries) = &*files.get::<AllEntries>(directory);
        entries.keys().filter_map(|name| Self::read(directory, name.to_str()?, files)).collect()
    }

    fn read(directory: &Path, name: &str, files: Files<'_>) -> Option<Self> {
        let copy = directory.join(name_of_copy(name)?);
        let path = files.file(directory, name)?;
        if !is_loaded_automatically(&copy)
            || files.file(directory, &copy).is_some()
            || !files.is_ignored(&copy, EntryKind::File)
            || files.is_ignored(&path, EntryKind::File)
        {
            return None;
        }

        let file = ParsedFile::new(files.text(&path)?, FileType::of(&copy));
        let items = file.document()?.top_level();
        let variables = items.iter().map(|item| item.name().into_owned()).collect();
        Some(Self { path, copy, variables })
    }
}

/// Checks whether a directory has a file such as `main.tf`, without parsing any file.
pub(super) fn is_module(directory: &Path, files: Files<'_>) -> bool {
    let listing = files.get::<Listing>(directory);
    listing
        .entries
        .iter()
        .any(|entry| entry.file_type.is_some() && Role::of_file(&entry.path).is_configuration())
}
