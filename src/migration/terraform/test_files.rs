//! Finds the tests that run a module, and the files of mocks that they load.

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::refusal::{MigrationRefusal, TestProblem};
use crate::languages::terraform::model::{
    FileReferences, Module, callers, module_directory, reachable_directories,
};
use crate::migration::error::MigrationError;
use crate::source::file_types::{FileType, Role, Semantics};
use crate::text::PathText;
use foldhash::HashSet;
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A test or a file of mocks whose mocks may apply to the module.
pub(super) struct MockFile {
    pub(super) path: PathBuf,
    pub(super) parsed: Arc<ParsedFile>,
    /// Whether the file is a test of the module itself, and runs no other module.
    pub(super) is_exclusive: bool,
}

impl MockFile {
    /// Returns the error for a `problem` in this file. The error has no span, since the file may belong to another
    /// module.
    pub(super) fn error(&self, problem: TestProblem) -> MigrationError {
        let file_name = self.path.file_name().unwrap_or_default().with_slashes();
        MigrationError::new(MigrationRefusal::Test { file_name, problem })
    }
}

/// Returns the tests of a module and of its callers, with the files of mocks that they load.
pub(super) fn find_mock_files(module: &Module, files: Files<'_>) -> Vec<MockFile> {
    let tests = files.get::<RepositoryTests>(&files.repository(&module.directory));
    let module_and_callers = LazyCell::new(|| {
        reachable_directories(&module.directory, |child| callers(child, files))
            .collect::<HashSet<_>>()
    });

    let mut is_exclusive_by_path = BTreeMap::new();
    for path in &tests.paths {
        // A test runs the nearest module at or above its own directory.
        let directory = module_directory(path, files);
        let Some(root) = files
            .ancestors(directory)
            .find(|ancestor| files.get::<Module>(ancestor).has_primary_file())
        else {
            continue;
        };

        // A `run` block can run another module: `module { source = "./setup" }`.
        let other_runs = &files.get::<FileReferences>(path).runs;
        let runs_module = module_and_callers.contains(root)
            || other_runs
                .iter()
                .filter_map(|run| files.directory(root, &*run.source))
                .any(|source| module_and_callers.contains(&source));
        if !runs_module {
            continue;
        }

        let is_exclusive = directory == module.directory && other_runs.is_empty();
        is_exclusive_by_path.insert(path, is_exclusive);

        // mock_provider "aws" { source = "./mocks" }
        for source in mock_sources(&files.get(path)) {
            let Some((source, _)) = files.locate(root, Path::new(&source)) else { continue };
            for mock_path in tests.paths_at(&source) {
                is_exclusive_by_path.entry(mock_path).or_insert(false);
            }
        }
    }

    is_exclusive_by_path
        .into_iter()
        .map(|(path, is_exclusive)| MockFile {
            path: path.clone(),
            parsed: files.get(path),
            is_exclusive,
        })
        .collect()
}

/// Returns the `source` of each `mock_provider` in a test.
fn mock_sources(test: &ParsedFile) -> Vec<String> {
    let Some(document) = test.valid_document() else { return Vec::new() };

    document
        .top_level()
        .blocks("mock_provider", 1)
        .filter_map(|provider| provider.attribute("source")?.literal())
        .map(|source| source.text.into_owned())
        .collect()
}

/// All tests and files of mocks in a repository.
#[derive(PartialEq, Eq)]
struct RepositoryTests {
    paths: Vec<PathBuf>,
}

impl RepositoryTests {
    /// Returns the files that a `source` loads, which is a file or a directory.
    fn paths_at(&self, source: &Path) -> Vec<&PathBuf> {
        self.paths.iter().filter(|path| *path == source || parent(path) == source).collect()
    }
}

impl Derived for RepositoryTests {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let paths = files
            .tree(repository)
            .files()
            .filter(|entry| entry.file_type.map(FileType::semantics) == Some(Semantics::Terraform))
            .filter(|entry| Role::of_file(&entry.path) == Role::Test)
            .map(|entry| entry.path.clone())
            .collect();
        Self { paths }
    }
}
