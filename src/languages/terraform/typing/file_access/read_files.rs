//! Finds the files that functions such as `file` and `templatefile` read, and decides whether a file that
//! does not exist is reported as missing.

use super::copied_files::{FilePresence, presence_in_run, runs_after_script};
use super::directories::{AnchoredPath, resolve_gap, split_path};
use crate::db::{Derived, EntryKind, Files, parent};
use crate::diagnostic::omission::{FileProblem, UncheckedValues};
use crate::languages::terraform::deployment::overlay::{
    FileOverlay, Replacement, Replacements, may_exist_in_copy,
};
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::environments::test_run::TestRun;
use crate::languages::terraform::model::{
    Module, ModuleSources, SymbolKind, callers, reachable_directories,
};
use crate::languages::terraform::purpose::is_root;
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::semantic::types::partial::ROOT_GAP;
use crate::semantic::types::{
    FileLookup, FileRequest, Marks, TemplateFile, Type, is_data_file, may_be_key_file,
    unchecked_file,
};
use crate::source::path::absolute;
use serde::de::IgnoredAny;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum size of a data file that a block passes on without decoding it, such as the description of an API.
const MAX_PASSED_SIZE: usize = 64 << 10;

/// Returns the file that a function such as `file` or `templatefile` reads from `path`, or `None` if
/// nothing is known about it.
pub(crate) fn find_file(
    evaluator: &mut BlockEvaluator<'_>,
    path: &Type,
    request: FileRequest,
) -> Option<FileLookup> {
    let AnchoredPath { gap, relative } = split_path(evaluator, path)?;

    // Paths in test files are not resolved.
    if evaluator.context.section == BlockSection::Test {
        return None;
    }

    // In a called module, a path without `path.module` starts in the directory of whichever root module runs it.
    let Some(directory) = resolve_gap(evaluator, gap) else {
        // With inputs, a file is only reported if its directory is known to exist. See `classify_absent_file`.
        if gap != ROOT_GAP || evaluator.walk.has_inputs() {
            return None;
        }
        return find_in_roots(evaluator, path, relative, request);
    };

    let files = evaluator.facts.files;
    let entry = files.locate(&directory, relative);

    if entry.is_some() {
        match presence_in_run(evaluator, &directory, relative) {
            FilePresence::Present => {}
            FilePresence::NotCopied { wider_root } => {
                return Some(FileLookup::NotCopied { wider_root });
            }
            FilePresence::Unknown => return None,
        }
    }

    // The search for the files of units can be skipped if it cannot change the result.
    if request == FileRequest::Existence && entry.is_some() {
        return None;
    }
    let file = match (find_replacement(evaluator, &directory, relative), entry) {
        (Some(Replacement::Copy(copied)), _) => files.file(&directory, copied)?,
        (None, Some((file, EntryKind::File))) => file,
        (None, None) if gap == ROOT_GAP && exists_in_tests(&directory, relative, files) => {
            return None;
        }
        (None, None) => {
            return classify_absent_file(evaluator, path, &directory, relative, request);
        }
        (Some(Replacement::Unknown), _) => {
            // Without a unit, the file is looked up again for each unit.
            if request != FileRequest::Existence && evaluator.values.overlay != FileOverlay::Unknown
            {
                evaluator.omit(UncheckedValues::ReplacedFile);
            }
            return None;
        }
        (None, Some(_)) => return None,
    };
    if request == FileRequest::Existence {
        return None;
    }

    record_read(evaluator, path, &file);
    if files.has_other_encoding(&file) {
        return Some(FileLookup::NotUtf8);
    }

    let marks = EvalRequest::marks_of_file(&file, files);
    if request == FileRequest::Template {
        return Some(FileLookup::Template(read_template(evaluator, path, &file), marks));
    }

    let text = read_text(evaluator, path, &file)?;
    if !path.marks().intersects(Marks::HIDDEN) {
        evaluator.read_data_files.push(file);
    }
    Some(FileLookup::Text(text, marks))
}

/// Looks for a file in each root module that runs this module. Its contents stay unknown, because a root in another
/// repository would have its own file.
fn find_in_roots(
    evaluator: &mut BlockEvaluator<'_>,
    path: &Type,
    relative: &Path,
    request: FileRequest,
) -> Option<FileLookup> {
    let ModuleFacts { module, files, .. } = *evaluator.facts;
    let is_replaced =
        |root: &Path| !files.get::<Replacements>(&absolute(root, relative)).is_empty();
    let is_missing = |root: PathBuf| {
        files.locate(&root, relative).is_none()
            && why_created_later(&root, relative, files).is_none()
            && !files.is_in_missing_submodule(&root, relative)
            && !is_replaced(&root)
    };

    if root_directories(module, files).all(is_missing) {
        return Some(FileLookup::Missing);
    }
    if request != FileRequest::Template {
        return None;
    }

    // Excluded code must not cause diagnostics elsewhere.
    let found: BTreeSet<PathBuf> = root_directories(module, files)
        .filter(|root| !files.is_excluded(root) && !is_replaced(root))
        .filter_map(|root| files.file(&root, relative))
        .collect();

    let mut templates = Vec::new();
    for file in &found {
        record_read(evaluator, path, file);
        templates.push(read_template(evaluator, path, file));
    }
    Some(FileLookup::PossibleTemplates(templates))
}

/// Records that the current declaration reads a `file`, unless the `path` that names it is secret.
fn record_read(evaluator: &mut BlockEvaluator<'_>, path: &Type, file: &Path) {
    if let Some(owner) = evaluator.owner
        && !path.marks().intersects(Marks::HIDDEN)
    {
        evaluator.walk.on_event(WalkEvent::ReadFile(owner.id, file));
    }
}

/// Reads the template `file` that `path` names. Records an omission if it cannot be checked.
fn read_template(
    evaluator: &mut BlockEvaluator<'_>,
    path: &Type,
    file: &Path,
) -> Arc<TemplateFile> {
    let files = evaluator.facts.files;
    let template = files.get::<TemplateFile>(file);
    if template.is_unread() {
        let problem = files.why_unread(file, TemplateFile::MAX_SIZE);
        evaluator.omit(unchecked_file(path, problem.unwrap_or(FileProblem::UnparsedTemplate)));
    }
    template
}

/// Returns what the Terragrunt unit of the current run puts in place of a path, which is `relative` to `directory`.
pub(super) fn find_replacement(
    evaluator: &mut BlockEvaluator<'_>,
    directory: &Path,
    relative: &Path,
) -> Option<Replacement> {
    let replacements = evaluator.facts.files.get::<Replacements>(&absolute(directory, relative));
    if replacements.is_empty() {
        return None;
    }

    if let Some(owner) = evaluator.owner {
        evaluator.walk.on_event(WalkEvent::ReplacedFile(owner.id));
    }
    replacements.in_run(&evaluator.values.overlay)
}

/// Returns [`FileLookup::Missing`] for a file that does not exist, unless the file may exist when Terraform runs.
fn classify_absent_file(
    evaluator: &mut BlockEvaluator<'_>,
    path: &Type,
    directory: &Path,
    relative: &Path,
    request: FileRequest,
) -> Option<FileLookup> {
    let files = evaluator.facts.files;

    // The inputs of a unit often have a path that was meant to start at the unit. Keys, archives and the files of a
    // missing directory are not reported, since a build may create them.
    if evaluator.values.overlay != FileOverlay::Unknown {
        let may_be_built = request == FileRequest::Existence
            || may_be_key_file(&relative.file_name().unwrap_or_default().to_string_lossy())
            || files.directory(directory, parent(relative)).is_none();
        if may_be_built || relative.starts_with("..") {
            evaluator.omit(UncheckedValues::UncertainFileInCopy);
        }
    }

    // With inputs, lints only report a missing file if its directory exists. Otherwise a build may create
    // the directory, or the module may be run from a different working directory.
    if evaluator.walk.has_inputs()
        && !evaluator.values.is_for_question()
        && files.directory(directory, relative.parent()?).is_none()
    {
        return None;
    }

    if files.is_in_missing_submodule(directory, relative) {
        evaluator.omit(UncheckedValues::MissingSubmodule);
        return None;
    }

    if let Some(problem) = why_created_later(directory, relative, files) {
        if request != FileRequest::Existence {
            evaluator.omit(unchecked_file(path, problem));
        }
        return None;
    }

    if !evaluator.values.is_for_question() && runs_after_script(evaluator) {
        evaluator.omit(UncheckedValues::FilesAfterHook);
        return None;
    }
    if may_exist_in_copy(directory, relative, files) {
        evaluator.omit(UncheckedValues::ReplacedFile);
        return None;
    }
    Some(FileLookup::Missing)
}

/// Reads the data `file` that `path` names. Records an omission if its content cannot be checked.
fn read_text(evaluator: &mut BlockEvaluator<'_>, path: &Type, file: &Path) -> Option<Arc<str>> {
    let files = evaluator.facts.files;
    let is_passed_on = is_only_passed_on(evaluator);
    let max_size = if is_passed_on { MAX_PASSED_SIZE } else { FileLookup::MAX_TEXT_SIZE };

    let Some(text) = files.text_up_to(file, max_size) else {
        // Nothing would be checked in a long script that is only passed on.
        if !is_passed_on || is_data_file(&file.to_string_lossy()) {
            evaluator.omit(unchecked_file(path, files.why_unread(file, max_size)?));
        }
        return None;
    };
    if files.get::<JsonValidity>(file).is_broken {
        evaluator.omit(unchecked_file(path, FileProblem::InvalidJson));
    }
    Some(text)
}

/// Checks whether the current block passes on the files that it reads without decoding them, as in
/// `body = file("api.json")`. Such files are only read up to [`MAX_PASSED_SIZE`].
fn is_only_passed_on(evaluator: &BlockEvaluator<'_>) -> bool {
    let Some(owner) = evaluator.owner else { return false };

    // `rf eval` may have to show the text.
    if evaluator.values.is_for_question() {
        return false;
    }

    // Another block may decode a local value.
    if owner.symbol.kind == SymbolKind::Local {
        return false;
    }

    // The word is a part of `jsondecode`, `yamldecode` and `csvdecode`. Any other match only raises the limit.
    let source = &evaluator.facts.sources.text(owner.file)[owner.span.range()];
    !source.contains("decode")
}

/// Returns the directories of the root modules that run a `module`.
fn root_directories<'a>(module: &'a Module, files: Files<'a>) -> impl Iterator<Item = PathBuf> {
    // Only `module` knows whether Terragrunt runs it.
    let has_root = move |directory: &PathBuf| {
        if *directory == module.directory {
            is_root(module, files)
        } else {
            is_root(&files.get(directory), files)
        }
    };
    reachable_directories(&module.directory, move |directory| callers(directory, files))
        .filter(has_root)
}

/// Checks whether a test runs the module in `directory` from a directory above it that has the file.
fn exists_in_tests(directory: &Path, relative: &Path, files: Files<'_>) -> bool {
    let runs_module = |owner: &Path| {
        let module = files.get::<Module>(owner);
        let sources = ModuleSources::new(&module, files);
        let runs = TestRun::all(&sources);
        runs.iter()
            .any(|run| run.directory(&module, files).is_some_and(|tested| tested == directory))
    };
    files
        .ancestors(directory)
        .any(|owner| files.locate(owner, relative).is_some() && runs_module(owner))
}

/// Returns why a missing file may exist later: it comes from a build, a sample, or `terraform init`.
fn why_created_later(directory: &Path, relative: &Path, files: Files<'_>) -> Option<FileProblem> {
    if relative.iter().any(|name| name == ".terraform") {
        return Some(FileProblem::MissingAndIgnored);
    }
    files.why_created_locally(directory, relative)
}

/// The cached result of parsing a data file as JSON.
struct JsonValidity {
    /// Whether the file is named `*.json`, but has a syntax error.
    is_broken: bool,
}

impl Derived for JsonValidity {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        if path.extension() != Some("json".as_ref()) {
            return Self { is_broken: false };
        }

        let text = files.text_up_to(path, FileLookup::MAX_TEXT_SIZE);
        let is_broken = text.is_some_and(|text| serde_json::from_str::<IgnoredAny>(&text).is_err());
        Self { is_broken }
    }
}
