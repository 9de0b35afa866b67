//! The files of a module, and the calls between the modules of a repository.

use super::{Details, FileIndex, Gap, Index, Module, Role, gaps};
use crate::db::{Derived, Entry, EntryKind, Files, Listing, ParsedFile, Storage, parent};
use crate::languages::{FileType, Semantics};
use crate::terragrunt::Generated;
use foldhash::HashMap;
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

/// The files of the module in a directory.
#[derive(Clone)]
pub(crate) struct ModuleFiles {
    pub(crate) directory: PathBuf,
    /// The files in the order of their paths, then the tests in `tests`, then generated files.
    pub(crate) files: Vec<ModuleFile>,
    /// Further files that the module may have.
    pub(crate) gaps: Vec<Gap>,
    /// Whether it is one text without a path, so that nothing is known about the other files.
    is_excerpt: bool,
    /// Whether Terragrunt is known to run it.
    pub(crate) has_terragrunt_unit: bool,
}

/// A file of a module.
#[derive(Clone)]
pub(crate) struct ModuleFile {
    /// The path. For a generated file, it is that of the file that contains the text.
    pub(crate) path: PathBuf,
    pub(crate) parsed: Arc<ParsedFile>,
    pub(crate) index: Arc<Index>,
    /// Whether Terragrunt adds it to the module. Nothing is reported in such a file.
    pub(crate) is_generated: bool,
}

/// The files that were generated from one configuration of Terragrunt. Many units generate the same.
#[derive(Default)]
struct GeneratedFiles(Mutex<VecDeque<(PathBuf, ModuleFile)>>);

/// Maximum number of generated files that are kept for one configuration.
const MAX_GENERATED: usize = 32;

impl Derived for GeneratedFiles {
    fn derive(_: &Path, _: Files<'_>) -> Self {
        Self::default()
    }
}

impl ModuleFile {
    /// Returns the gap that a file with syntax errors leaves.
    fn gap(&self) -> Gap {
        let name = self.path.file_name().unwrap_or_default().to_string_lossy();
        let reason = if self.is_generated {
            format!("the contents of a file that `{name}` generates are not known")
        } else {
            format!("`{name}` cannot be read as HCL")
        };
        Gap { text: Some(Arc::clone(&self.parsed.text)), ..Gap::unknown(reason) }
    }

    /// Parses and indexes a file that Terragrunt generates.
    pub(crate) fn generated(
        Generated { origin, name, text }: &Generated,
        files: Files<'_>,
    ) -> Self {
        let known = files.get::<GeneratedFiles>(origin);
        let mut known = known.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, file)) =
            known.iter().find(|(other, file)| other == name && file.parsed.text == *text)
        {
            return file.clone();
        }
        let parsed = Arc::new(ParsedFile::new(Arc::clone(text), FileType::of(name)));
        let index = Arc::new(Index::new(&parsed, name));
        let file = Self { path: origin.clone(), parsed, index, is_generated: true };
        known.push_front((name.clone(), file.clone()));
        known.truncate(MAX_GENERATED);
        file
    }
}

fn terraform_files(listing: &Listing) -> impl Iterator<Item = &Path> {
    let is_terraform =
        |entry: &&Entry| entry.file_type.map(FileType::semantics) == Some(Semantics::Terraform);
    listing.entries.iter().filter(is_terraform).map(|entry| &*entry.path)
}

/// Returns the directory of the module that the file at `path` belongs to.
pub(crate) fn module_directory(path: &Path) -> &Path {
    let directory = parent(path);
    let is_test =
        directory.file_name().is_some_and(|name| name == "tests") && Role::of(path).0 == Role::Test;
    if is_test { parent(directory) } else { directory }
}

impl Derived for ModuleFiles {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let read = |path: PathBuf| ModuleFile {
            parsed: files.get(&path),
            index: files.get(&path),
            path,
            is_generated: false,
        };
        let is_excerpt = files.storage() == Storage::Excerpt;
        let gaps = if is_excerpt {
            vec![Gap::unknown("standard input has no path; set `--stdin-filename`")]
        } else if files.get::<Listing>(directory).is_unreadable {
            vec![Gap::unknown("the directory cannot be read")]
        } else {
            gaps::missing_files(directory, files)
        };
        Self {
            directory: directory.to_owned(),
            files: Self::paths(directory, files).into_iter().map(read).collect(),
            gaps,
            is_excerpt,
            has_terragrunt_unit: false,
        }
    }
}

impl ModuleFiles {
    /// Returns the paths of the files of the module in `directory`, without reading them.
    pub(crate) fn paths(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let own = files.get::<Listing>(directory);
        let tests =
            own.entry(&directory.join("tests")).filter(|tests| tests.kind == EntryKind::Directory);
        let tests = tests.map(|tests| files.get::<Listing>(&tests.path));
        let paths = [&own].into_iter().chain(&tests).flat_map(|listing| terraform_files(listing));
        paths
            .filter(|path| module_directory(path).as_os_str() == directory.as_os_str())
            .map(Path::to_owned)
            .collect()
    }

    /// Returns the symbols of the module.
    pub(crate) fn module(&self) -> Module<'_> {
        let mut module =
            Module::assemble(self.files.iter().map(|file| &file.index.names).collect());
        module.connections = self.files.iter().map(|file| &file.index.connections).collect();
        module.generated = self.files.iter().filter(|file| file.is_generated).count();
        module.is_complete &= !self.is_partial();
        module.is_excerpt = self.is_excerpt;
        let broken = self
            .files
            .iter()
            .filter(|file| file.index.names.incomplete && file.index.names.role.is_configuration());
        module.gaps = self.gaps.iter().cloned().chain(broken.map(ModuleFile::gap)).collect();
        module
    }

    /// Checks whether the module may have further files.
    pub(crate) fn is_partial(&self) -> bool {
        !self.gaps.iter().all(Gap::is_doubtful)
    }

    /// Returns the names in the files that are neither tests nor values.
    pub(crate) fn configuration(&self) -> impl Iterator<Item = &FileIndex> {
        self.files
            .iter()
            .map(|file| &file.index.names)
            .filter(|names| names.role.is_configuration())
    }

    /// Returns the local module that this one calls with `source`. For a caller with `*.tofu` files,
    /// `x.tofu` replaces `x.tf` in it.
    pub(crate) fn called(&self, source: &str, files: Files<'_>) -> Option<Arc<Self>> {
        let called = files.get::<Self>(&files.directory(&self.directory, source)?);
        if self.tofu_stems().next().is_none() || called.tofu_stems().next().is_none() {
            return Some(called);
        }
        let mut for_tofu = Self::clone(&called);
        for_tofu.files.retain(|file| {
            let names = &file.index.names;
            names.role != Role::Terraform || called.tofu_stems().all(|stem| *stem != *names.stem)
        });
        Some(Arc::new(for_tofu))
    }

    fn tofu_stems(&self) -> impl Iterator<Item = &str> {
        let names = self.files.iter().map(|file| &file.index.names);
        names.filter(|names| names.role == Role::OpenTofu).map(|names| &*names.stem)
    }
}

/// The directories of the local modules that the module in a directory calls.
#[derive(PartialEq, Eq)]
pub(crate) struct Calls(pub(crate) Vec<PathBuf>);

impl Derived for Calls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut called = Vec::new();
        let listing = files.get::<Listing>(directory);
        let may_call =
            |path: &&Path| files.may_contain(path, "\".") && files.may_contain(path, "module");
        for path in terraform_files(&listing).filter(may_call) {
            for definition in &files.get::<Index>(path).names.definitions {
                if let Details::Call(call) = &definition.details {
                    called
                        .extend(call.path().and_then(|source| files.directory(directory, source)));
                }
            }
        }
        called.sort();
        called.dedup();
        Self(called)
    }
}

/// The callers of all modules of a repository.
struct CallGraph(HashMap<PathBuf, Vec<PathBuf>>);

impl Derived for CallGraph {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut callers: HashMap<PathBuf, Vec<PathBuf>> = HashMap::default();
        for (directory, _) in &files.tree(root).directories {
            for called in &files.get::<Calls>(directory).0 {
                callers.entry(called.clone()).or_default().push(directory.clone());
            }
        }
        Self(callers)
    }
}

/// The directories of the modules that call the module in a directory. Searches the repository.
#[derive(PartialEq, Eq)]
pub(crate) struct Callers(pub(crate) Vec<PathBuf>);

impl Derived for Callers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let graph = files.get::<CallGraph>(&files.repository(directory));
        Self(graph.0.get(directory).cloned().unwrap_or_default())
    }
}
