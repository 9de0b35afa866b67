//! The languages that a [`Tool`] describes.
//!
//! A unit is identified by its first file, since a directory can have units of several languages.

mod editor;
pub(crate) mod symbols;

use crate::analysis::editor::Editor;
use crate::analysis::{Analyzer, UnitReport};
use crate::db::{Derived, Files, Listing, ParsedFile, Storage, parent};
use crate::languages::FileType;
use crate::schema::{BodyId, Schema};
use crate::table_checker::{Analysis, Tool};

use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Default)]
pub(crate) struct Tools;

/// Returns the description of a file of this analyzer or that of Terragrunt.
fn tool_of(path: &Path, files: Files<'_>) -> &'static Tool {
    Tool::named(files.file_type(path).language.name)
        .unwrap_or_else(|| crate::terragrunt::checks::tool_of(path))
}

/// The files of a directory, by their language.
struct Members(foldhash::HashMap<&'static str, Arc<[PathBuf]>>);

impl Derived for Members {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(|old, new| old.0 == new.0);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut all: foldhash::HashMap<_, Vec<_>> = foldhash::HashMap::default();
        for entry in
            files.get::<Listing>(directory).entries.iter().filter(|it| it.file_type.is_some())
        {
            all.entry(files.file_type(&entry.path).language.name)
                .or_default()
                .push(entry.path.clone());
        }
        Self(all.into_iter().map(|(language, paths)| (language, paths.into())).collect())
    }
}

/// Returns the files of the unit of the file at `path`.
fn members(path: &Path, files: Files<'_>) -> Arc<[PathBuf]> {
    let tool = Some(tool_of(path, files)).filter(|tool| tool.reads_directory);
    let all =
        tool.and_then(|tool| files.get::<Members>(parent(path)).0.get(tool.language).cloned());
    let all =
        all.filter(|all| all.binary_search_by(|it| it.as_os_str().cmp(path.as_os_str())).is_ok());
    all.unwrap_or_else(|| [path.to_owned()].into())
}

/// Returns the unit that the file at `path` was a part of, if it has been removed.
fn former_unit(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    let tool = tool_of(path, files);
    if !tool.reads_directory || files.locate(parent(path), path).is_some() {
        return None;
    }
    files.get::<Members>(parent(path)).0.get(tool.language)?.first().cloned()
}

impl Derived for Analysis {
    fn derive(unit: &Path, files: Files<'_>) -> Self {
        tool_of(unit, files).analyze(members(unit, files).to_vec(), files)
    }
}

/// Returns the analysis of the unit of the file at `path`, and the index of the file in it.
fn analysis(path: &Path, files: Files<'_>) -> (Arc<Analysis>, usize) {
    let analysis = files.get::<Analysis>(&members(path, files)[0]);
    let file = analysis.paths.iter().position(|it| it == path).unwrap_or_default();
    (analysis, file)
}

impl Analyzer for Tools {
    fn handles(&self, _: &Path, file_type: FileType, _: Files<'_>) -> bool {
        Tool::named(file_type.language.name).is_some()
    }

    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf> {
        let is_whole = files.storage() != Storage::Excerpt || !tool_of(path, files).reads_directory;
        is_whole
            .then(|| former_unit(path, files).unwrap_or_else(|| members(path, files)[0].clone()))
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        members(unit, files).to_vec()
    }

    fn dependencies(&self, _: &Path, _: Files<'_>) -> Vec<PathBuf> {
        Vec::new()
    }

    fn grammar(&self, path: &Path, files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        let (tool, file) = (tool_of(path, files), files.get::<ParsedFile>(path));
        tool.rules.describes(path, &file).then(|| tool.schema.root())
    }

    fn editor(&self) -> &'static dyn Editor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let (analysis, mut report) = (files.get::<Analysis>(unit), UnitReport::default());
        report.omissions.extend(&analysis.omissions);
        for found in &analysis.diagnostics {
            report.add(&analysis.paths[found.file], found.diagnostic.clone());
        }
        report
    }
}

/// Returns the names and texts of the built-in schema documents.
pub(crate) fn schema_documents() -> Vec<(&'static str, &'static str)> {
    let tools = crate::table_checker::ALL
        .iter()
        .copied()
        .chain([&crate::terragrunt::checks::TERRAGRUNT, &crate::terragrunt::checks::STACK]);
    let terraform = [("terraform", "main.tf"), ("terraform-test", "main.tftest.hcl")].into_iter();
    let terraform = terraform.filter_map(|(name, file)| {
        Some((name, crate::terraform::grammar::of_file(file.as_ref())?.text))
    });
    terraform.chain(tools.map(|tool| (tool.language, tool.schema.text))).collect()
}
