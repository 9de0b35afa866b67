//! Jobs that a script or Terraform joins from several files before Nomad reads them.
//!
//! Nomad itself reads one file, so nothing shows that the files are joined. A name that a *part* declares is therefore
//! still reported, but not as a mistake. A part is an HCL file without a job, in the job's directory or below.

use super::NOMAD;
use crate::db::{Derived, EntryKind, Files, Listing, ParsedFile, parent};
use crate::languages::table_checker::{TableChecker, TableItem, ToolNameKind};
use crate::messages::unknown_symbol;
use crate::semantic::types::{ResolvedSymbol, TypeProblem, ValueReference};
use crate::source::file_types::FileType;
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
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return };
        let items = document.top_level();
        if !is_plain_or_nomad(files.file_type(path)) || items.find("job").is_some() {
            return;
        }

        let mut add =
            |address| _ = self.by_address.entry(address).or_insert_with(|| path.to_owned());
        for block in items.iter().filter(|item| item.is_block()) {
            let names = || block.items().iter().map(Node::name);
            match (&*block.name(), &block.labels()[..]) {
                ("variable", [label]) => add(format!("var.{}", label.text)),
                ("variables", []) => names().for_each(|name| add(format!("var.{name}"))),
                ("locals", []) => names().for_each(|name| add(format!("local.{name}"))),
                _ => {}
            }
        }
    }
}

fn is_plain_or_nomad(file_type: FileType) -> bool {
    file_type == FileType::HCL || (file_type.language.name == NOMAD.language && !file_type.is_json)
}
