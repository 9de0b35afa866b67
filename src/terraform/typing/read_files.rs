//! Finds the files that functions such as `file` and `templatefile` read, and decides whether a file that
//! does not exist is reported as missing.

use super::context::Section;
use super::directories::{directory_of, split_path};
use super::evaluator::Evaluator;
use super::walk::Note;
use crate::db::{Derived, EntryKind, Files};
use crate::diagnostic::omission::UncheckedValues;
use crate::terraform::evaluation::request::Request;
use crate::terraform::model::{Module, SymbolKind, callers, reachable};
use crate::types::partial::ROOT_GAP;
use crate::types::{File, FileRequest, Marks, Type};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum size of a data file that a block passes on without decoding it, such as the description of an API.
const MAX_PASSED_SIZE: usize = 64 << 10;

/// Returns the file that a function such as `file` or `templatefile` reads from `path`, or `None` if
/// nothing is known about it.
pub(super) fn find_file(
    evaluator: &mut Evaluator<'_>,
    path: &Type,
    request: FileRequest,
) -> Option<File> {
    let (base, relative) = split_path(evaluator, path)?;
    if evaluator.context.section == Section::Test {
        return None;
    }

    // In a called module, a path without `path.module` starts in the directory of whichever root module
    // runs it. Without a scenario, that is not known, so the file cannot be read.
    let Some(directory) = &directory_of(evaluator, base) else {
        // A scenario only reports a missing file in a directory that is known to exist; see below.
        let is_missing = base == ROOT_GAP
            && !evaluator.walk.has_inputs()
            && is_missing_in_all_roots(evaluator, relative);
        return is_missing.then_some(File::Missing);
    };

    let Some(located) = evaluator.facts.files.locate(directory, relative) else {
        // A scenario only reports a missing file if its directory exists. Otherwise a build may create
        // the directory, or the module may be run from a different working directory.
        if evaluator.walk.has_inputs()
            && evaluator.values.causes.is_none()
            && evaluator.facts.files.directory(directory, relative.parent()?).is_none()
        {
            return None;
        }
        if evaluator.facts.files.is_in_missing_submodule(directory, relative) {
            evaluator.omit(UncheckedValues::MissingSubmodule);
            return None;
        }
        if is_created_later(evaluator, directory, relative) {
            if request != FileRequest::Existence {
                evaluator.omit(UncheckedValues::MissingIgnoredFile);
            }
            return None;
        }
        return Some(File::Missing);
    };

    let is_name_secret = path.marks().has(Marks::HIDDEN);
    let (path, EntryKind::File) = located else { return None };
    if let Some(owner) = evaluator.owner
        && request != FileRequest::Existence
        && !is_name_secret
    {
        evaluator.walk.note(Note::ReadFile(owner.id, &path));
    }

    let marks = Request::marks_of_file(&path, evaluator.facts.files);
    match request {
        FileRequest::Text => {
            let is_only_passed = evaluator.values.causes.is_none()
                && evaluator.owner.is_some_and(|owner| {
                    owner.symbol.kind != SymbolKind::Local
                        && !evaluator.facts.sources.text(owner.file)[owner.span.range()]
                            .contains("decode")
                });
            let text = evaluator.facts.files.text_up_to(
                &path,
                if is_only_passed { MAX_PASSED_SIZE } else { File::MAX_TEXT_SIZE },
            );
            if text.is_none() {
                evaluator.omit(UncheckedValues::UnreadableDataFile);
            } else if evaluator.facts.files.get::<IsBrokenJson>(&path).0 {
                evaluator.omit(UncheckedValues::InvalidJson);
            }
            text.map(|text| File::Text(text, marks))
        }
        FileRequest::Template => Some(File::Template(evaluator.facts.files.get(&path), marks)),
        FileRequest::Existence => None,
    }
}

/// Returns whether a file is missing in every root module that runs this module.
fn is_missing_in_all_roots(evaluator: &Evaluator<'_>, relative: &Path) -> bool {
    let files = evaluator.facts.files;
    let is_root = |directory: &PathBuf| {
        callers(directory, files).is_empty()
            || files.get::<Module>(directory).has_backend()
            || (evaluator.facts.module.is_deployed
                && *directory == evaluator.facts.module.directory)
    };
    let is_missing = |root: PathBuf| {
        files.locate(&root, relative).is_none() && !is_created_later(evaluator, &root, relative)
    };

    let users = reachable(&evaluator.facts.module.directory, |directory| callers(directory, files));
    users.filter(is_root).all(is_missing)
}

/// Checks whether a file that does not exist comes from a build, `terraform init` or a Git submodule.
fn is_created_later(evaluator: &Evaluator<'_>, directory: &Path, relative: &Path) -> bool {
    relative.iter().any(|name| name == ".terraform")
        || evaluator.facts.files.is_build_product(directory, relative)
        || evaluator.facts.files.is_in_missing_submodule(directory, relative)
}

/// Whether a file is named like JSON, but has a syntax error.
struct IsBrokenJson(bool);

impl Derived for IsBrokenJson {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let is_broken =
            |text: Arc<str>| serde_json::from_str::<serde::de::IgnoredAny>(&text).is_err();
        Self(
            path.extension() == Some("json".as_ref())
                && files.text_up_to(path, File::MAX_TEXT_SIZE).is_some_and(is_broken),
        )
    }
}
