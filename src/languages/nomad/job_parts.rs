//! Jobs that a script or Terraform joins from several files before Nomad reads them.
//!
//! Nomad itself reads one file, so nothing shows that the files are joined. A name that a *part* declares is therefore
//! still reported, but not as a mistake. A part is an HCL file without a job, in the job's directory or below.

use crate::db::{Derived, EntryKind, Files, Listing, ParsedFile, parent};
use crate::languages::table_checker::{DiagnosticFilter, TableChecker, TableItem, ToolNameKind};
use crate::messages::{too_few_blocks, unknown_symbol, unused_definition};
use crate::semantic::types::{ResolvedSymbol, TypeProblem, ValueReference};
use crate::source::file_types::{FileType, Language};
use crate::syntax::document::Node;
use crate::text::PathText;
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Resolves `var.NAME` or `local.NAME`, whichever the `kind` is.
pub(super) fn resolve<'a>(
    checker: &mut TableChecker<'a>,
    kind: &'static ToolNameKind,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> ResolvedSymbol {
    let earlier_count = problems.len();
    let symbol = checker.resolve(kind, attribute, reference, problems);

    if let Some(problem) = problems.get_mut(earlier_count)
        && let Some(name) = reference.name(0)
    {
        let parts = checker.files.get::<JobParts>(parent(attribute.path()));
        if let Some(part) = parts.by_address.get(&format!("{}.{name}", reference.root)) {
            let part = checker.files.shown(part).with_slashes();
            problem.diagnostic = unknown_symbol::in_part_of_job(problem.diagnostic.clone(), &part);
        }
    }
    symbol
}

/// Returns the filter for the file of a `checker`. A part needs no job, and shares its names with the job that uses it.
pub(super) fn filter<'a>(checker: &TableChecker<'a>) -> DiagnosticFilter<'a> {
    let is_part = !checker.unit.has("job")
        && checker.unit.paths.iter().any(|path| is_used_by_job(path, checker.files));

    Box::new(move |_, diagnostic| match diagnostic.lint {
        too_few_blocks::NAME | unused_definition::NAME if is_part => None,
        unknown_symbol::NAME if is_part => Some(diagnostic.caution()),
        _ => Some(diagnostic),
    })
}

/// Checks whether the file at `path` is a part, and a job in its directory or above lacks one of its names.
fn is_used_by_job(path: &Path, files: Files<'_>) -> bool {
    let Some(FileNames { has_job: false, addresses }) = FileNames::of(path, files) else {
        return false;
    };

    let lacks_name = |job: &Path| {
        let Some(FileNames { has_job: true, addresses: own }) = FileNames::of(job, files) else {
            return false;
        };
        addresses.iter().any(|address| !own.contains(address) && files.may_contain(job, address))
    };
    files.ancestors(parent(path)).any(|directory| {
        let entries = &files.get::<Listing>(directory).entries;
        entries
            .iter()
            .any(|entry| entry.file_type.is_some_and(is_plain_or_nomad) && lacks_name(&entry.path))
    })
}

/// The parts in a directory and below it.
#[derive(Default, PartialEq, Eq)]
struct JobParts {
    /// The first part that declares each name, like `var.region`.
    by_address: HashMap<String, PathBuf>,
}

impl Derived for JobParts {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut parts = Self::default();
        parts.add_directory(directory, files);
        parts
    }
}

impl JobParts {
    fn add_directory(&mut self, directory: &Path, files: Files<'_>) {
        for entry in &files.get::<Listing>(directory).entries {
            if entry.kind == EntryKind::Directory && entry.target.is_none() {
                self.add_directory(&entry.path, files);
            } else if entry.file_type.is_some_and(is_plain_or_nomad) {
                self.add_file(&entry.path, files);
            }
        }
    }

    fn add_file(&mut self, path: &Path, files: Files<'_>) {
        if let Some(FileNames { has_job: false, addresses }) = FileNames::of(path, files) {
            for address in addresses {
                self.by_address.entry(address).or_insert_with(|| path.to_owned());
            }
        }
    }
}

/// The declarations in a job or in a part.
struct FileNames {
    has_job: bool,
    /// Names like `var.region`.
    addresses: Vec<String>,
}

impl FileNames {
    /// Returns `None` for a file that's broken or belongs to another tool.
    fn of(path: &Path, files: Files<'_>) -> Option<Self> {
        let file = files.get::<ParsedFile>(path);
        let items = file.valid_document()?.top_level();
        if !is_plain_or_nomad(files.file_type(path)) {
            return None;
        }

        let mut addresses = Vec::new();
        for block in items.iter().filter(|item| item.is_block()) {
            let names = || block.items().iter().map(Node::name);
            match (&*block.name(), &block.labels()[..]) {
                ("variable", [label]) => addresses.push(format!("var.{}", label.text)),
                ("variables", []) => addresses.extend(names().map(|name| format!("var.{name}"))),
                ("locals", []) => addresses.extend(names().map(|name| format!("local.{name}"))),
                _ => {}
            }
        }
        Some(Self { has_job: items.find("job").is_some(), addresses })
    }
}

fn is_plain_or_nomad(file_type: FileType) -> bool {
    file_type == FileType::HCL || (file_type.language() == Language::Nomad && !file_type.is_json)
}
