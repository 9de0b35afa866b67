//! Runs a case, and compares the results with what it expects.

use super::marker::Place;
use super::{Case, Command, Failure, File, Marker, Variant};
use crate::helpers::catalog::lint_named;
use crate::helpers::program::{Run, TestDir, run_with_summary};
use serde::Deserialize;
use serde::de::IgnoredAny;
use similar::TextDiff;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;

/// Where `rf` writes the diagnostics, so that its output stays that of the command in the case.
const REPORT: &str = ".git/report.json";

/// What `rf` says if it has left out a file or a part of the code.
const SIGNS_OF_GAPS: [&str; 3] = ["not checked: ", "no HCL files", "skipped `"];

#[derive(Deserialize)]
struct Report {
    diagnostics: Vec<Diagnostic>,
}

#[derive(Deserialize)]
struct Diagnostic {
    path: String,
    span: Span,
    level: String,
    lint: String,
    group: Option<String>,
    message: String,
    no_fix: Option<String>,
    fix: Option<IgnoredAny>,
}

#[derive(Deserialize)]
struct Span {
    start: Position,
}

#[derive(Deserialize)]
struct Position {
    line: usize,
}

impl Case {
    /// Runs all variants. The error shows the case and its failures.
    pub(crate) fn run(&self) -> Result<(), String> {
        let mut failures = String::new();
        for variant in &self.variants {
            for Failure { line, message } in variant.run() {
                writeln!(failures, "{}:{line}: {message}", self.document).unwrap();
                if self.variants.len() > 1 {
                    writeln!(failures, "  in the variant at line {}", variant.line).unwrap();
                }
            }
        }
        if failures.is_empty() {
            return Ok(());
        }

        let mut shown = String::new();
        for line in &self.source {
            writeln!(shown, "{:4} | {}", line.number, line.text).unwrap();
        }
        Err(format!(
            "{shown}\n{failures}\nrun it alone: cargo test --test cases -- {:?}",
            self.name
        ))
    }
}

impl Variant {
    /// Runs the commands in a new repository, and returns what is not as expected.
    pub(crate) fn run(&self) -> Vec<Failure> {
        let dir = self.write();
        let mut failures = Vec::new();
        let all_files = self.files.values().chain(self.afterwards.values());
        let mut unchecked: Vec<&Marker> = all_files.flat_map(|file| &file.markers).collect();

        for command in &self.commands {
            let (run, diagnostics) = command.run(&dir);
            failures.extend(command.compare_output(&run, &diagnostics));
            if self.has_to_show_reach {
                failures.extend(command.check_reach(&run));
            }

            if command.only_reports() {
                let files = self.current_files(&dir);
                failures.extend(self.compare_markers(&files, diagnostics, command));
                for checked in files.values().flat_map(|file| &file.markers) {
                    unchecked.retain(|marker| marker.comment.number != checked.comment.number);
                }
            }
        }

        for marker in unchecked {
            failures.push(Failure::new(marker.comment.number, "no command checks this marker"));
        }
        failures.extend(self.compare_files(&dir));
        failures
    }

    /// Checks whether the variant would also pass if `rf` did nothing at all.
    pub(super) fn only_expects_absences(&self) -> bool {
        self.files.values().all(|file| file.markers.is_empty())
            && self.afterwards.is_empty()
            && self.removed.is_empty()
            && self
                .commands
                .iter()
                .all(|command| command.present.is_empty() && !command.is_complete)
    }

    /// Returns the blocks that describe the files as they are now.
    fn current_files(&self, dir: &TestDir) -> BTreeMap<&String, &File> {
        let changed = self.afterwards.iter().filter(|(path, file)| {
            fs::read_to_string(dir.path(path)).is_ok_and(|text| text == file.text)
        });
        self.files.iter().chain(changed).collect()
    }

    fn compare_markers(
        &self,
        files: &BTreeMap<&String, &File>,
        diagnostics: Vec<Diagnostic>,
        command: &Command,
    ) -> Vec<Failure> {
        let mut markers = Vec::new();
        for (&path, file) in files {
            markers.extend(file.markers.iter().map(|marker| (path, marker)));
        }

        let mut failures = Vec::new();
        for found in diagnostics {
            let path = self.links.get(&found.path).unwrap_or(&found.path);
            let file = files.get(path);
            let index = found.span.start.line - 1;
            let code = file.and_then(|file| file.text.lines().nth(index)).unwrap_or_default();

            let marked = markers.iter().position(|(marked_path, marker)| {
                let is_here = match &marker.place {
                    Place::Line(marked_index) => *marked_path == path && *marked_index == index,
                    Place::Code(part) => code.contains(part),
                };
                is_here && found.is_described_by(marker)
            });

            if let Some(position) = marked {
                markers.remove(position);
            } else if found.needs_marker(command) {
                let line = file.and_then(|file| file.origins.get(index)).unwrap_or(&self.line);
                let Diagnostic { level, lint, message, .. } = found;
                failures.push(Failure::new(
                    *line,
                    format!("not marked in `{path}`: # {level}[{lint}]: {message}"),
                ));
            }
        }

        for (_, Marker { comment, .. }) in markers {
            failures.push(Failure::new(comment.number, format!("not reported: {}", comment.text)));
        }
        failures
    }

    /// Checks that the files have their expected texts, and that no other file of the case has changed.
    fn compare_files(&self, dir: &TestDir) -> Vec<Failure> {
        let expected: BTreeMap<_, _> = self.files.iter().chain(&self.afterwards).collect();

        let mut failures = Vec::new();
        for (path, file) in expected {
            let line = *file.origins.first().unwrap_or(&self.line);
            match fs::read_to_string(dir.path(path)) {
                Ok(_) if self.removed.contains(path) => {
                    failures.push(Failure::new(line, format!("`{path}` still exists")));
                }
                Err(_) if self.removed.contains(path) => {}
                Ok(text) if text == file.text => {}
                Ok(text) => {
                    let diff = TextDiff::from_lines(&file.text, &text).unified_diff().to_string();
                    failures
                        .push(Failure::new(line, format!("`{path}` has another text:\n{diff}")));
                }
                Err(error) => failures.push(Failure::new(line, format!("`{path}`: {error}"))),
            }
        }
        failures
    }
}

impl Command {
    fn has_diagnostics(&self) -> bool {
        matches!(self.args[0].as_str(), "lint" | "check")
            && self.args.iter().all(|arg| arg != "--show-settings")
    }

    /// Checks whether the diagnostics are those of the files as they are before the command.
    fn only_reports(&self) -> bool {
        let changes = ["--fix", "--diff", "--write-baseline"];
        self.has_diagnostics() && !self.args.iter().any(|arg| changes.contains(&arg.as_str()))
    }

    fn run(&self, dir: &TestDir) -> (Run, Vec<Diagnostic>) {
        let report_flag = format!("--report=json={REPORT}");
        let mut args: Vec<&str> = self.args.iter().map(String::as_str).collect();
        if self.has_diagnostics() {
            args.push(&report_flag);
        }
        let run = run_with_summary(&dir.path(""), &args);

        // A run that ends before the check has no report, and an exit status that says so.
        if !self.has_diagnostics() || run.status == Some(2) {
            return (run, Vec::new());
        }
        let report: Report = serde_json::from_str(&dir.read(REPORT)).expect("a valid report");
        (run, report.diagnostics)
    }

    /// Checks that a run has reached the code about which it is expected to be silent.
    fn check_reach(&self, run: &Run) -> Option<Failure> {
        let has_checked =
            self.args[0] == "fmt" || (self.has_diagnostics() && run.err.contains("checked "));
        let gap = run.err.lines().find(|line| SIGNS_OF_GAPS.iter().any(|sign| line.contains(sign)));
        if has_checked && gap.is_none() {
            return None;
        }

        let advice = "this case only expects an absence; also expect a part of the output";
        Some(Failure::new(self.line, format!("{advice}:\n{}{}", run.out, run.err)))
    }

    fn compare_output(&self, run: &Run, diagnostics: &[Diagnostic]) -> Option<Failure> {
        let output = format!("{}{}", run.out, run.err);
        let has_errors = diagnostics.iter().any(|found| found.level == "error");
        let expected = self.status.unwrap_or(has_errors.into());
        let status = run.status.expect("no signal is sent");

        let problem = if status != expected {
            format!("expected the exit status {expected}, found {status}")
        } else if let Some(found) = diagnostics.iter().find(|found| found.lacks_reason()) {
            format!("`{}` has neither a fix nor a reason", found.lint)
        } else if let Some(text) = self.present.iter().find(|text| !output.contains(*text)) {
            format!("the output lacks {text:?}")
        } else if self.present.is_empty() && has_warning_without_diagnostic(run, diagnostics) {
            "the run has a warning; expect its line of the output".to_owned()
        } else if self.is_complete
            && output.lines().filter(|line| !line.trim().is_empty()).ne(&self.present)
        {
            "the output has other lines, or another order".to_owned()
        } else {
            let text = self.absent.iter().find(|text| output.contains(*text))?;
            format!("the output contains {text:?}")
        };
        Some(Failure::new(self.line, format!("{problem}:\n{output}")))
    }
}

/// Checks whether standard error has a warning that no marker can describe.
fn has_warning_without_diagnostic(run: &Run, diagnostics: &[Diagnostic]) -> bool {
    let lists_skipped_files = diagnostics.iter().any(|found| found.lint == "skipped-file");
    let mut warnings = run.err.lines().filter_map(|line| line.strip_prefix("warning: "));
    warnings.any(|warning| !(lists_skipped_files && warning.starts_with("skipped ")))
}

impl Diagnostic {
    fn lacks_reason(&self) -> bool {
        let can_fix = lint_named(&self.lint).is_some_and(|lint| !lint.fix.is_empty());
        can_fix && self.fix.is_none() && self.no_fix.is_none()
    }

    fn is_described_by(&self, marker: &Marker) -> bool {
        self.level == marker.level
            && self.lint == marker.lint
            && self.message.contains(&marker.message)
            && marker.has_fix.is_none_or(|has_fix| has_fix == self.fix.is_some())
    }

    /// Short examples would be full of advice, so that needs no marker unless the command asks for it.
    fn needs_marker(&self, command: &Command) -> bool {
        let group = self.group.as_deref().unwrap_or_default();
        // A case only has a suppression if it is about that.
        let is_advice = (matches!(group, "style" | "pedantic") && self.lint != "unused-allow")
            || self.lint == "unused-definition";
        let mut names = command.args.iter().flat_map(|arg| arg.split([',', '=']));

        self.level == "error" || !is_advice || names.any(|name| name == self.lint || name == group)
    }
}
