//! Fixing the files of a project. Fixes are applied in memory until none remains, and then written.

use super::file::File;
use super::{Problem, Project};
use crate::analysis::CountsErrors;
use crate::edit::Safety;
use crate::fmt::{Formatted, Formatter};
use crate::lint::fix::apply_fixes;
use crate::source::text::strip_bom;
use crate::span::Span;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};

/// Maximum number of rounds of applying fixes and checking the files again.
const MAX_ROUNDS: usize = 100;

/// Result of fixing a project.
#[derive(Default, Debug)]
pub struct Fixes {
    /// The changed files, in the order of their paths.
    pub changes: Vec<Change>,
    /// Lints whose fixes caused errors and were undone, by file.
    pub undone: BTreeMap<PathBuf, BTreeSet<&'static str>>,
}

/// A changed file.
#[derive(Debug)]
pub struct Change {
    /// The path, as it is shown.
    pub path: PathBuf,
    /// The number of applied fixes.
    pub fixes: usize,
    /// The text before.
    pub before: Text,
    /// The text after.
    pub after: Text,
}

/// A text with the spans of its sensitive values.
#[derive(Clone, Debug)]
pub struct Text {
    /// The text.
    pub text: String,
    /// The spans, in order.
    pub sensitive: Vec<Span>,
}

/// The fixes to apply.
#[derive(Clone, Copy)]
pub(super) struct Selected<'a> {
    pub(super) allowed: Safety,
    /// The index of the only file to fix.
    pub(super) file: Option<usize>,
    /// The only lint whose fixes are applied.
    pub(super) lint: Option<&'a str>,
    /// Whether fixes are kept if they cause errors, and changed files are always formatted. The
    /// syntax of early versions is an error that can hide others.
    pub(super) is_migration: bool,
}

/// The fixes of one round in a file.
struct Round {
    /// The index of the file.
    file: usize,
    before: Text,
    after: String,
    lints: BTreeMap<(&'static str, Safety), usize>,
}

impl Project {
    /// Applies fixes in memory until none remains that is allowed.
    ///
    /// After each round, the files and their source roots are checked again. If a file or its root
    /// has more errors than before, the round is undone in that file.
    pub fn fix(&mut self, allowed: Safety) -> Fixes {
        self.fix_selected(Selected { allowed, file: None, lint: None, is_migration: false })
    }

    pub(super) fn fix_selected(&mut self, selected: Selected<'_>) -> Fixes {
        let mut originals: BTreeMap<usize, (Text, usize)> = BTreeMap::new();
        let mut undone: BTreeMap<PathBuf, BTreeSet<&'static str>> = BTreeMap::new();
        self.count_errors();
        self.check();
        for _ in 0..MAX_ROUNDS {
            let rounds = self.next_round(selected);
            if rounds.is_empty() {
                break;
            }
            let before = Errors::of(&self.files);
            for round in &rounds {
                self.change(round.file, &round.after);
            }
            self.check();
            let worse = before.worse(&Errors::of(&self.files), &rounds, &self.files);
            if !originals.is_empty() {
                // These fixes may only be right because of those in other files before them.
                let units = rounds.iter().filter_map(|round| self.files[round.file].unit());
                self.interdependent.extend(units.map(Path::to_owned));
            }
            for (round, is_worse) in rounds.into_iter().zip(&worse) {
                let Round { file, before, lints, .. } = round;
                if *is_worse && !selected.is_migration {
                    self.change(file, &before.text);
                    let lints = suspects(&lints);
                    undone.entry(self.files[file].entry.path.clone()).or_default().extend(&lints);
                    self.files[file].rejected_fixes.extend(lints);
                } else {
                    originals.entry(file).or_insert((before, 0)).1 += lints.values().sum::<usize>();
                }
            }
            if worse.contains(&true) && !selected.is_migration {
                self.check();
            }
        }
        let change = |(file, (before, fixes)): (usize, (Text, usize))| {
            let path = self.files[file].entry.path.clone();
            let text = self.workspace.documents.get(&path)?.to_string();
            let sensitive = self.secrets(&self.files[file]);
            let is_changed = text != before.text;
            is_changed.then_some(Change { path, fixes, before, after: Text { text, sensitive } })
        };
        Fixes { changes: originals.into_iter().filter_map(change).collect(), undone }
    }

    /// Makes checks look for errors even if their lints are off.
    fn count_errors(&mut self) {
        if self.workspace.files().option::<CountsErrors>().is_none() {
            self.workspace.set_option(CountsErrors { is_set: true });
            self.workspace.outdate::<CountsErrors>(Path::new(""));
        }
    }

    fn change(&mut self, file: usize, text: &str) {
        let path = self.files[file].entry.path.clone();
        self.set_document(&path, Some(text));
    }

    /// Returns the files in which fixes can be applied, with their new texts.
    fn next_round(&self, selected: Selected<'_>) -> Vec<Round> {
        let Selected { allowed, file: only, lint, is_migration } = selected;
        let next = |at: usize, file: &File| {
            let found = file.diagnostics(self.has_whole_units())?;
            let found = found.diagnostics.iter().map(|(_, diagnostic)| diagnostic);
            let found = found.filter(|found| lint.is_none_or(|lint| lint == found.lint));
            let text = file.text()?;
            let fixed = apply_fixes(text, found, allowed)?;
            let before = Text { text: text.to_owned(), sensitive: self.secrets(file) };
            let after = formatted(file, (!is_migration).then_some(text), fixed.text);
            (after != text).then_some(Round { file: at, before, after, lints: fixed.lints })
        };
        let wanted: Vec<usize> = only.map_or(0..self.files.len(), |only| only..only + 1).collect();
        // After a panic, the file stays as it is and its diagnostics are reported.
        let rounds = self.map(&wanted, |&at| {
            Problem::catch(&self.files[at].key, || next(at, &self.files[at])).ok()?
        });
        rounds.into_iter().flatten().collect()
    }
}

/// Formats `after` if `before`, the text of `file`, is formatted or not given.
pub(super) fn formatted(file: &File, before: Option<&str>, after: String) -> String {
    let mut formatter = Formatter::default();
    let mut format = |text: &str| formatter.format_in_style(text, file.entry.file_type, file.style);
    match format(&after) {
        Formatted::Changed(text)
            if before.is_none_or(|text| format(strip_bom(text)) == Formatted::Unchanged) =>
        {
            text
        }
        _ => after,
    }
}

/// Returns the lints whose fixes are not applied again after a round that caused errors: those of
/// unsafe fixes or, if there are none, all.
fn suspects(lints: &BTreeMap<(&'static str, Safety), usize>) -> BTreeSet<&'static str> {
    let names = |safety: &[Safety]| -> BTreeSet<_> {
        let fixes = lints.keys().filter(|(_, of)| safety.contains(of));
        fixes.map(|(lint, _)| *lint).collect()
    };
    let found = names(&[Safety::Unsafe]);
    if found.is_empty() { names(&[Safety::Safe]) } else { found }
}

type CountsByRoot = HashMap<(PathBuf, &'static str), usize>;

/// Returns the roots that have more diagnostics of any lint `after` a round of fixes.
fn with_more<'a>(before: &CountsByRoot, after: &'a CountsByRoot) -> HashSet<&'a Path> {
    let more = after.iter().filter(|(key, count)| Some(*count) > before.get(key));
    more.map(|((root, _), _)| root.as_path()).collect()
}

/// Numbers of errors, for finding out whether fixes caused any.
struct Errors {
    /// The errors that each file has on its own.
    files: Vec<usize>,
    /// The errors that depend on the whole source root, by root and lint.
    roots: CountsByRoot,
    /// The warnings about wrong types, by root and lint. A similar name can have another type.
    type_warnings: CountsByRoot,
}

impl Errors {
    fn of(files: &[File]) -> Self {
        let mut roots = HashMap::new();
        let mut type_warnings = HashMap::new();
        for file in files {
            if let Some(root) = file.unit() {
                for lint in file.type_warnings() {
                    *type_warnings.entry((root.to_owned(), lint)).or_default() += 1;
                }
            }
            for error in file.unit_errors() {
                *roots
                    .entry((file.unit().unwrap_or(&file.key).to_owned(), error.lint))
                    .or_default() += 1;
            }
        }
        Self {
            files: files.iter().map(|file| file.errors().count()).collect(),
            roots,
            type_warnings,
        }
    }

    /// Checks for each of `rounds` whether it has to be undone. `after` are the errors after them.
    fn worse(&self, after: &Self, rounds: &[Round], files: &[File]) -> Vec<bool> {
        let worse = with_more(&self.roots, &after.roots);
        let with_wrong_types = with_more(&self.type_warnings, &after.type_warnings);
        let has_wrong_guess = |round: &Round| {
            round.lints.keys().any(|(_, safety)| *safety == Safety::Unsafe)
                && files[round.file].unit().is_some_and(|root| with_wrong_types.contains(root))
        };
        let is_worse = |round: &Round| {
            files[round.file].checked().is_none()
                || has_wrong_guess(round)
                || after.files[round.file] > self.files[round.file]
                || files[round.file].unit().is_some_and(|root| worse.contains(&root))
        };
        rounds.iter().map(is_worse).collect()
    }
}
