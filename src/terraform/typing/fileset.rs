//! The result of `fileset`: the files in a directory that match a pattern.

use super::context::BlockSection;
use super::directories::{directory_of, split_path};
use super::evaluator::BlockEvaluator;
use crate::db::{AllEntries, EntryKind, Files};
use crate::diagnostic::omission::UncheckedValues;
use crate::types::{CollectionKind, Marks, Type, convert};
use globset::GlobBuilder;
use std::path::Path;

/// Maximum number of files and directories that are listed for one call.
const MAX_ENTRIES: usize = 20_000;

/// The steps of the budget for compiling a pattern, and for each file that is compared with it.
const STEPS_PER_PATTERN: usize = 2_000;
const STEPS_PER_FILE: usize = 16;

/// The parts of a pattern that Terraform may read differently: negated classes, escapes and empty alternatives.
const DOUBTFUL_SYNTAX: [&str; 6] = ["[!", "[^", "\\", "{,", ",,", ",}"];

/// Returns the names of the matching files. Lints get `None` if there are none, since a build probably creates them.
pub(super) fn evaluate_fileset(
    evaluator: &mut BlockEvaluator<'_>,
    directory: &Type,
    pattern: &Type,
) -> Option<Type> {
    let marks = directory.marks() | pattern.marks();
    if marks.has(Marks::CONFIDENTIAL)
        || evaluator.context.section == BlockSection::Test
        || evaluator.values.budget.is_exhausted()
    {
        return None;
    }

    let (gap, relative) = split_path(evaluator, directory)?;
    let start = directory_of(evaluator, gap)?;
    let directory = evaluator.facts.files.directory(&start, relative)?;
    let pattern = FilePattern::parse(pattern.as_str()?)?;

    let names = matching_files(evaluator, &directory, &pattern)?;
    if names.is_empty() && !evaluator.values.is_answering() {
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
    /// many, or if an entry is neither a file nor a directory.
    fn candidates(&self, directory: &Path, files: Files<'_>) -> Option<Vec<String>> {
        let Some(start) = files.directory(directory, self.prefix) else { return Some(Vec::new()) };
        let mut pending = vec![(start, self.prefix.to_owned(), self.depth)];
        let mut entries_left = MAX_ENTRIES;

        let mut paths = Vec::new();
        while let Some((directory, prefix, depth)) = pending.pop() {
            for (name, kind) in &files.get::<AllEntries>(&directory).0 {
                entries_left = entries_left.checked_sub(1)?;
                let path = format!("{prefix}{}", name.to_str()?);
                match kind {
                    EntryKind::File => paths.push(path),
                    EntryKind::Directory if depth == 1 => {}
                    // The content of `.git` is never read.
                    EntryKind::Directory if name != ".git" => {
                        pending.push((directory.join(name), path + "/", depth - 1));
                    }
                    EntryKind::Directory | EntryKind::Unreadable => return None,
                }
            }
        }
        Some(paths)
    }
}
