//! The result of `fileset`: the files in a directory that match a pattern.

use super::copied_files::{FilePresence, is_copied, presence_in_run};
use super::directories::{AnchoredPath, resolve_gap, split_path};
use super::read_files::find_replacement;
use crate::db::{AllEntries, EntryKind, Files};
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::deployment::overlay::Replacement;
use crate::languages::terraform::deployment::unit_files::is_hidden;
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::semantic::types::{CollectionKind, Marks, Type, convert};
use globset::GlobBuilder;
use std::path::{Path, PathBuf};

/// Maximum number of files and directories that are listed for one call.
const MAX_ENTRIES: usize = 20_000;

/// The steps of the budget that compiling a pattern costs.
const STEPS_PER_PATTERN: usize = 2_000;

/// The steps of the budget that comparing one file with a pattern costs.
const STEPS_PER_FILE: usize = 16;

/// The parts of a pattern that Terraform may read differently: negated classes, escapes and empty alternatives.
const DOUBTFUL_SYNTAX: [&str; 6] = ["[!", "[^", "\\", "{,", ",,", ",}"];

/// Returns the names of the matching files. Returns `None` if they are not known.
pub(crate) fn evaluate_fileset(
    evaluator: &mut BlockEvaluator<'_>,
    directory: &Type,
    pattern: &Type,
) -> Option<Type> {
    // The names of the files would show a part of a confidential argument.
    let marks = directory.marks() | pattern.marks();
    if marks.intersects(Marks::CONFIDENTIAL) {
        return None;
    }

    // Paths in test files are not resolved.
    if evaluator.context.section == BlockSection::Test {
        return None;
    }
    if evaluator.values.budget.is_exhausted() {
        return None;
    }

    let AnchoredPath { gap, relative } = split_path(evaluator, directory)?;
    let start = resolve_gap(evaluator, gap)?;
    let pattern = FilePattern::parse(pattern.as_str()?)?;

    // The files of a Terragrunt unit are added to the files of the module.
    let own_directory = evaluator.facts.files.directory(&start, relative);
    let mut names = match find_replacement(evaluator, &start, relative) {
        Some(Replacement::Copy(copied)) => matching_files(evaluator, &copied, &pattern)?,
        Some(Replacement::Unknown) => return None,
        None if own_directory.is_none() => return None,
        None => Vec::new(),
    };
    names.retain(|name| !is_hidden(name.as_ref()));

    if let Some(directory) = own_directory {
        for name in matching_files(evaluator, &directory, &pattern)? {
            match presence_in_run(evaluator, &start, &relative.join(&name)) {
                FilePresence::Present => names.push(name),
                FilePresence::NotCopied { .. } => {}
                FilePresence::Unknown => return None,
            }
        }
    }

    let matches_any_name = matches!(pattern.text.rsplit('/').next(), Some("*" | "**"));
    if matches_any_name
        && !names.is_empty()
        && is_copied(&evaluator.facts.module.directory, evaluator.facts.files)
    {
        evaluator.omit(UncheckedValues::ManifestInFileset);
    }

    // If no file matches, lints assume that a build creates the files.
    if names.is_empty() && !evaluator.values.is_for_question() {
        return None;
    }

    // The result is deferred, since a build can add files.
    let names = Type::tuple(names.into_iter().map(Type::string));
    let set = convert(&names, &Type::collection(CollectionKind::Set, Type::STRING)).ok()?;
    Some(set.marked(Marks::DEFERRED | (marks & Marks::ORIGIN)))
}

/// Returns the relative paths of the files in `directory` that match a pattern, and charges the budget for them.
fn matching_files(
    evaluator: &mut BlockEvaluator<'_>,
    directory: &Path,
    pattern: &FilePattern<'_>,
) -> Option<Vec<String>> {
    evaluator.values.budget.spend(STEPS_PER_PATTERN);
    let Some(mut paths) = pattern.candidates(directory, evaluator.facts.files) else {
        evaluator.omit(UncheckedValues::IncompleteFileset);
        return None;
    };
    evaluator.values.budget.spend(STEPS_PER_FILE * paths.len());

    let glob = GlobBuilder::new(pattern.text).literal_separator(true).build().ok()?;
    let matcher = glob.compile_matcher();
    paths.retain(|path| matcher.is_match(path));
    Some(paths)
}

/// A pattern such as `policies/*/*.json`.
struct FilePattern<'a> {
    text: &'a str,
    /// The directories before the first wildcard, such as `policies/`.
    prefix: &'a str,
    /// The number of levels below the prefix in which files can match.
    depth: usize,
}

impl<'a> FilePattern<'a> {
    /// Parses a pattern. Returns `None` for syntax that Terraform may read differently.
    fn parse(text: &'a str) -> Option<Self> {
        let text = text.trim_start_matches("./").trim_start_matches('/');
        if DOUBTFUL_SYNTAX.iter().any(|syntax| text.contains(syntax)) {
            return None;
        }

        // Terraform removes inner segments such as the `..` in `a/../b`.
        let mut segments = text.trim_start_matches("../").split('/');
        if segments.any(|segment| matches!(segment, "" | "." | "..")) {
            return None;
        }

        let wildcard = text.find(['*', '?', '{', '[']).unwrap_or(text.len());
        let prefix_length = text[..wildcard].rfind('/').map_or(0, |slash| slash + 1);
        let (prefix, rest) = text.split_at(prefix_length);
        let depth = if rest.contains("**") { usize::MAX } else { rest.split('/').count() };
        Some(Self { text, prefix, depth })
    }

    /// Returns the paths, relative to `directory`, of the files that may match. Returns `None` if there are too
    /// many entries, or if an entry cannot be read.
    fn candidates(&self, directory: &Path, files: Files<'_>) -> Option<Vec<String>> {
        let Some(start) = files.directory(directory, self.prefix) else { return Some(Vec::new()) };
        let mut pending = vec![PendingDirectory {
            directory: start,
            prefix: self.prefix.to_owned(),
            depth: self.depth,
        }];
        let mut entries_left = MAX_ENTRIES;

        let mut paths = Vec::new();
        while let Some(PendingDirectory { directory, prefix, depth }) = pending.pop() {
            let AllEntries(entries) = &*files.get::<AllEntries>(&directory);
            for (name, kind) in entries {
                entries_left = entries_left.checked_sub(1)?;
                let path = format!("{prefix}{}", name.to_str()?);
                match kind {
                    EntryKind::File => paths.push(path),
                    EntryKind::Directory if depth == 1 => {}
                    EntryKind::Directory if name != ".git" => {
                        pending.push(PendingDirectory {
                            directory: directory.join(name),
                            prefix: path + "/",
                            depth: depth - 1,
                        });
                    }
                    // The content of `.git` is never read, so the list would be incomplete.
                    EntryKind::Directory | EntryKind::Unreadable => return None,
                }
            }
        }
        Some(paths)
    }
}

/// A directory that [`FilePattern::candidates`] still has to list.
struct PendingDirectory {
    directory: PathBuf,
    /// The start of the relative paths of its entries, such as `policies/dev/`.
    prefix: String,
    /// The number of levels in which files can still match, including this directory.
    depth: usize,
}
