//! The table of `rf lint --statistics`.

use crate::cli::output::table::Align;
use crate::cli::output::{CommandOutput, table};
use crate::diagnostic::Level;
use crate::report::{Counts, ReportedFile};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// Numbers of diagnostics of each lint.
#[derive(Default)]
pub(super) struct Statistics {
    lints: BTreeMap<&'static str, Counts>,
    /// The paths of the files with errors, and of the files with warnings.
    paths: BTreeMap<Level, BTreeSet<String>>,
}

impl Statistics {
    /// Counts the diagnostics of one file.
    pub(super) fn add(&mut self, report: &ReportedFile<'_>) {
        for (level, diagnostic) in report.diagnostics() {
            *self.lints.entry(diagnostic.lint).or_default() +=
                Counts::for_diagnostic(*level, diagnostic);
            self.paths.entry(*level).or_default().insert(report.path.to_owned());
        }
    }

    /// Lists the files with diagnostics at a `level` that makes the run fail, since the table shows no places.
    pub(super) fn name_files_with(&self, level: Level, output: &mut CommandOutput) {
        if let Some(paths) = self.paths.get(&level) {
            output.note(&format!("the {}s are in these files:", level.word()));
            output.list_paths(&Vec::from_iter(paths));
        }
    }

    /// Returns the table, with the most frequent lint first; empty if there are no diagnostics.
    pub(super) fn table(&self) -> String {
        if self.lints.is_empty() {
            return String::new();
        }

        let mut lints: Vec<_> = self.lints.iter().collect();
        lints.sort_by_key(|(_, counts)| Reverse(counts.errors + counts.warnings));
        let mut rows =
            vec![["lint", "count", "safe fixes", "unsafe fixes", "level"].map(str::to_owned)];
        for (lint, &Counts { errors, warnings, fixable, unsafely_fixable }) in lints {
            let level = match (errors, warnings) {
                (0, _) => Level::Warn.word().to_owned(),
                (_, 0) => Level::Deny.word().to_owned(),
                _ => Counts { errors, warnings, ..Counts::default() }.to_string(),
            };
            let [count, safe, others] =
                [errors + warnings, fixable, unsafely_fixable].map(|number| number.to_string());
            rows.push([(*lint).to_owned(), count, safe, others, level]);
        }

        let aligns = [Align::Left, Align::Right, Align::Right, Align::Right, Align::Left];
        table::lines(&rows, aligns, None).join("\n") + "\n"
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::Diagnostic;
    use crate::diagnostic::edit::{Edit, Fix};
    use crate::span::Span;

    #[test]
    fn statistics_are_sorted_by_count_and_name() {
        let fix = Fix::safe("x", [Edit::delete(Span::new(0, 1))]);
        let find = |lint| Diagnostic::new(lint, Span::at(0), "x");
        let diagnostics = [find("b"), find("c").fix(fix.clone()), find("a"), find("c").fix(fix)];
        let report = ReportedFile::new(
            "a",
            "b",
            diagnostics.map(|diagnostic| (Level::Warn, diagnostic)).to_vec(),
        );
        let mut statistics = Statistics::default();
        assert_eq!(statistics.table(), "");
        statistics.add(&report);
        assert_eq!(
            statistics.table(),
            "lint  count  safe fixes  unsafe fixes  level\n\
             c         2           2             0  warning\n\
             a         1           0             0  warning\n\
             b         1           0             0  warning\n"
        );
    }
}
