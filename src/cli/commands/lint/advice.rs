//! The table in which a terminal counts the advice of a long run, so that the mistakes stand out.
//!
//! ```text
//! counted only, with the first place of each lint:
//!     66  warning[untyped-variable]  network/variables.tf:19
//!     12  error[unformatted-file]    app/main.tf:4
//! ```

use crate::cli::output::table;
use crate::cli::output::table::Align;
use crate::diagnostic::Level;
use crate::report::{ReportedFile, logs, order};
use crate::source::text::LineIndex;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The advice and the unformatted files of a run, by lint.
#[derive(Default)]
pub(super) struct AdviceTable {
    rows: BTreeMap<&'static str, AdviceRow>,
}

struct AdviceRow {
    level: Level,
    count: usize,
    /// The path and the line of the first diagnostic.
    first_place: String,
}

impl AdviceTable {
    /// Moves the advice and the unformatted files from the `reports` into a table.
    pub(super) fn take_from(reports: &mut [ReportedFile<'_>]) -> Self {
        let mut table = Self::default();
        for report in reports {
            let ReportedFile { path, text, .. } = *report;

            report.retain(|level, diagnostic| {
                if !order::is_advice(level, diagnostic) && !diagnostic.is_fixed_by_formatting() {
                    return true;
                }

                let row = table.rows.entry(diagnostic.lint).or_insert_with(|| {
                    let line = LineIndex::new(text).position(diagnostic.span.start).line;
                    AdviceRow { level, count: 0, first_place: format!("{path}:{line}") }
                });
                row.count += 1;
                false
            });
        }
        table
    }

    /// Returns the number of diagnostics in the table.
    pub(super) fn count(&self) -> usize {
        self.rows.values().map(|row| row.count).sum()
    }

    /// Returns the table, with the most frequent lint first. It is empty if there is no advice.
    pub(super) fn render(&self, has_baseline: bool) -> String {
        if self.rows.is_empty() {
            return String::new();
        }

        let mut rows = Vec::from_iter(&self.rows);
        rows.sort_by_key(|(_, row)| Reverse(row.count));
        let mut cells = Vec::new();
        for (lint, AdviceRow { level, count, first_place }) in rows {
            cells.push([
                format!("{count:6}"),
                format!("{}[{lint}]", level.word()),
                logs::line(first_place),
            ]);
        }

        let mut lines = vec!["not shown in full (count, lint, first location):".to_owned()];
        lines.extend(table::lines(&cells, [Align::Right, Align::Left, Align::Left], None));

        // A baseline does not hide unformatted files, which are the only errors in the table. If there already is one,
        // these diagnostics are new, and updating it would hide them.
        if !has_baseline && self.rows.values().any(|row| row.level == Level::Warn) {
            let help =
                "help: to report only new problems from now on, run `rf lint --write-baseline`";
            lines.push(help.to_owned());
        }
        lines.join("\n") + "\n\n"
    }
}
