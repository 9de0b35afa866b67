//! Finds the files that show how to use a module: READMEs, and samples such as `terraform.tfvars.example`.

use super::values::is_sample_name;
use crate::db::{AllEntries, Derived, Files, Listing, parent};
use crate::languages::terraform::model::Role;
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

/// Checks whether a directory has a file such as `main.tf`, without parsing any file.
pub(super) fn is_module(directory: &Path, files: Files<'_>) -> bool {
    let listing = files.get::<Listing>(directory);
    listing
        .entries
        .iter()
        .any(|entry| entry.file_type.is_some() && Role::of_file(&entry.path).is_configuration())
}
