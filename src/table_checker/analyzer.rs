//! The analyzer of the languages that a [`Tool`] describes.
//!
//! A unit is identified by its first file, since a directory can have units of several languages.

use super::Tool;
use super::checker::Analysis;
use crate::analysis::editor::Editor;
use crate::analysis::{Analyzer, Edge, TypedUnit, UnitFile, UnitReport};
use crate::db::{Derived, Files, Listing, ParsedFile, Storage, parent};
use crate::diagnostic::full::UnitDiagnostic;
use crate::id::{FileId, Id};
use crate::languages::FileType;
use crate::lint_files::custom::{BlockSchema, CustomCheck, Recorded};
use crate::schema::{BodyId, Schema};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::types::{StepBudget, Type};
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Default)]
pub(crate) struct TableAnalyzer;

/// The tools of a workspace, which the engine sets as an option.
pub(crate) struct Tools {
    /// Those that need no analyzer of their own.
    pub(crate) standalone: &'static [&'static Tool],
    /// Returns the tool of a file that another analyzer hands to this one.
    pub(crate) of_other_file: fn(&Path) -> &'static Tool,
}

impl Tools {
    fn of(files: Files<'_>) -> &Self {
        files.option().expect("a project gives its workspace the tools")
    }

    fn standalone(&self, file_type: FileType) -> Option<&'static Tool> {
        self.standalone.iter().copied().find(|tool| tool.language == file_type.language.name)
    }
}

pub(super) fn tool_of(path: &Path, files: Files<'_>) -> &'static Tool {
    let tools = Tools::of(files);
    tools.standalone(files.file_type(path)).unwrap_or_else(|| (tools.of_other_file)(path))
}

/// The files of a directory.
#[derive(PartialEq, Eq)]
struct Members {
    by_language: HashMap<&'static str, Arc<[PathBuf]>>,
}

impl Derived for Members {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut all: HashMap<_, Vec<_>> = HashMap::default();
        let listing = files.get::<Listing>(directory);
        for entry in listing.entries.iter().filter(|entry| entry.file_type.is_some()) {
            let language = files.file_type(&entry.path).language.name;
            all.entry(language).or_default().push(entry.path.clone());
        }
        let by_language = all.into_iter().map(|(language, paths)| (language, paths.into()));
        Self { by_language: by_language.collect() }
    }
}

/// Returns the files next to `path` that its tool reads together, if it reads directories.
fn siblings(path: &Path, files: Files<'_>) -> Option<Arc<[PathBuf]>> {
    let tool = Some(tool_of(path, files)).filter(|tool| tool.reads_directory)?;
    files.get::<Members>(parent(path)).by_language.get(tool.language).cloned()
}

/// Returns the files of the unit of the file at `path`.
pub(super) fn members(path: &Path, files: Files<'_>) -> Arc<[PathBuf]> {
    let has_path = |all: &Arc<[PathBuf]>| {
        all.binary_search_by(|member| member.as_os_str().cmp(path.as_os_str())).is_ok()
    };
    siblings(path, files).filter(has_path).unwrap_or_else(|| [path.to_owned()].into())
}

/// Returns the unit that the file at `path` was a part of, if it has been removed.
fn former_unit(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    let siblings = siblings(path, files)?;
    siblings.first().filter(|_| files.locate(parent(path), path).is_none()).cloned()
}

impl Derived for Analysis {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(unit: &Path, files: Files<'_>) -> Self {
        Self::new(tool_of(unit, files), members(unit, files).to_vec(), files)
    }
}

/// Returns the analysis of the unit of the file at `path`, and the index of the file in it.
pub(super) fn analysis(path: &Path, files: Files<'_>) -> (Arc<Analysis>, FileId) {
    let analysis = files.get::<Analysis>(&members(path, files)[0]);
    let index = analysis.paths.iter().position(|member| member == path);
    (analysis, index.map(FileId::new).unwrap_or_default())
}

/// A unit as lints see it.
struct Unit<'a> {
    pub(crate) path: &'a Path,
    files: Files<'a>,
}

impl TypedUnit for Unit<'_> {
    fn type_at(&self, file: FileId, span: Span) -> Option<Type> {
        self.files.get::<Analysis>(self.path).types.get(file, span)
    }
}

/// Returns the files of a unit that have no syntax errors, and that the schema of `tool` describes.
fn valid_files<'a>(
    tool: &Tool,
    paths: &'a [PathBuf],
    parsed: &'a [Arc<ParsedFile>],
) -> Vec<UnitFile<'a>> {
    let valid = FileId::enumerate(paths.iter().zip(parsed)).filter_map(|(index, (path, file))| {
        let document = file.valid_document().filter(|_| tool.rules.describes(path, file))?;
        Some(UnitFile { index, path, document })
    });
    valid.collect()
}

impl Analyzer for TableAnalyzer {
    fn handles(&self, _: &Path, file_type: FileType, files: Files<'_>) -> bool {
        Tools::of(files).standalone(file_type).is_some()
    }

    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf> {
        if files.storage() == Storage::Excerpt && tool_of(path, files).reads_directory {
            return None;
        }
        Some(former_unit(path, files).unwrap_or_else(|| members(path, files)[0].clone()))
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        members(unit, files).to_vec()
    }

    fn edges(&self, _: &Path, _: Files<'_>) -> Vec<Edge> {
        Vec::new()
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        super::secrets::of_file(path, files)
    }

    fn grammar(&self, path: &Path, files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        let tool = tool_of(path, files);
        tool.rules.describes(path, &files.get(path)).then(|| tool.schema.root())
    }

    fn needs_newer_tool(&self, path: &Path, files: Files<'_>) -> bool {
        tool_of(path, files).rules.needs_newer_tool(&members(path, files), files)
    }

    fn editor(&self) -> &'static dyn Editor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let tool = tool_of(unit, files);
        let paths = members(unit, files);
        let passes = files.engine().passes(&mut paths.iter().map(PathBuf::as_path), files);

        let mut report = UnitReport::default();
        let mut found = Vec::new();
        if passes.need_analysis_of(tool.family) {
            let analysis = files.get::<Analysis>(unit);
            report.omissions.extend(&analysis.omissions);
            found.clone_from(&analysis.diagnostics);
        }

        let parsed: Vec<Arc<ParsedFile>> = paths.iter().map(|path| files.get(path)).collect();
        let valid = valid_files(tool, &paths, &parsed);
        found.extend(passes.run_on_unit(tool.family, &valid, &Unit { path: unit, files }));

        let budget =
            || StepBudget::for_size(parsed.iter().map(|file| file.text.len()).sum()).into();
        if let Some(custom) = CustomCheck::new(&passes.custom, tool.language, budget) {
            let analysis = files.get::<Analysis>(unit);
            let mut values =
                Recorded(|value: Node<'_>| analysis.types.get(value.file, value.value_span()));
            for (index, file) in FileId::enumerate(parsed.iter()) {
                let Some(document) = file.valid_document() else { continue };
                let schema = BlockSchema::of(self.grammar(&paths[index], files));
                let items = document.top_level_of_file(index);
                found.extend(custom.check_file(items, schema, &mut values));
            }
            custom.add_omission(&mut report.omissions);
        }

        for UnitDiagnostic { file, diagnostic } in found {
            report.add(&paths[file], diagnostic);
        }
        report
    }
}
