//! `rf check --fix`: alternates between fixing and formatting the files in memory.

use crate::diagnostic::edit::Safety;
use crate::project::file::{FilePurpose, ProjectFile};
use crate::project::formatter::check::FormattingFollows;
use crate::project::{Change, Fixes, Project, Text};
use crate::source::path::by_path;
use foldhash::HashSet;
use std::path::PathBuf;

/// Maximum number of times that formatting and fixing alternate.
const MAX_ALTERNATIONS: usize = 10;

impl Project {
    /// Like [`Self::fix`], but also formats the files if the run checks that. Returns the paths of those files too.
    pub(crate) fn fix_and_format(&mut self, allowed: Safety) -> (Fixes, HashSet<PathBuf>) {
        self.workspace.set_option(FormattingFollows(true));
        let mut fixes = self.fix(allowed);
        let formatted_paths = self.format_after_fixes(&mut fixes, allowed);

        self.workspace.set_option(FormattingFollows(false));
        self.check();
        (fixes, formatted_paths)
    }

    /// Formats, in memory, the files that the last check has reported as unformatted, and adds the
    /// changes to `fixes`. Returns the paths of these files.
    fn format_after_fixes(&mut self, fixes: &mut Fixes, allowed: Safety) -> HashSet<PathBuf> {
        let mut paths = HashSet::default();
        for _ in 0..MAX_ALTERNATIONS {
            let changes = self.formatting_changes();
            if changes.is_empty() {
                break;
            }

            for change in &changes {
                self.set_document(&change.path, Some(&change.after.text));
                paths.insert(change.path.clone());
            }
            merge_changes(&mut fixes.changes, changes);

            // Formatting can make further fixes possible, for example by unquoting `type = "string"`, or by removing
            // what a comment has suppressed.
            let further = self.fix(allowed);
            merge_changes(&mut fixes.changes, further.changes);
            for (path, lints) in further.undone {
                fixes.undone.entry(path).or_default().extend(lints);
            }
        }

        // Formatting has moved the secrets, and the check has found their new spans.
        for change in &mut fixes.changes {
            change.after.sensitive = self.secrets_at(&change.path);
        }
        paths
    }

    /// Returns the changes that format the requested files which the last check has reported as unformatted.
    fn formatting_changes(&self) -> Vec<Change> {
        let unformatted: Vec<&ProjectFile> = self
            .files
            .iter()
            .filter(|file| {
                file.purpose == FilePurpose::Requested && file.unformatted(self).is_some()
            })
            .collect();

        let changes = self.map_in_parallel(&unformatted, |file| self.formatting_change(file));
        changes.into_iter().flatten().collect()
    }

    /// Returns the change that formats a file. The spans of the secrets in its new text are still missing.
    fn formatting_change(&self, file: &ProjectFile) -> Option<Change> {
        let text = &*file.checked_for_format()?.file_check.report.text;
        let formatted = self.formatted_text(&file.entry.path, text, None)?;

        let mut change = Change {
            path: file.entry.path.clone(),
            fixes: 0,
            before: Text { text: text.to_owned(), sensitive: Vec::new() },
            after: Text { text: formatted, sensitive: Vec::new() },
        };
        change.before.sensitive = self.carry_secrets_through(&change);
        Some(change)
    }
}

/// Adds `later` changes to `changes`, in the order of the paths. Two changes of one file are combined.
fn merge_changes(changes: &mut Vec<Change>, later: Vec<Change>) {
    changes.extend(later);

    // The sort is stable, so the changes of a file stay in their order.
    changes.sort_by(|a, b| by_path(&a.path, &b.path));
    changes.dedup_by(|second, first| {
        let is_same_file = second.path == first.path;
        if is_same_file {
            first.after = second.after.clone();
            first.fixes += second.fixes;
        }
        is_same_file
    });
}
