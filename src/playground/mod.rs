//! The engine of the playground on the documentation site. Each request contains all files, so that a
//! restart loses nothing. `docs/site/playground/src/protocol.d.mts` has the same types.

mod exports;
mod offsets;

use crate::config::ConfigError;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Diagnostic, Level};
use crate::lint::Declaration;
use crate::project::{FileDiagnostics, FormatMode, FormatOutcome, Project, RunOptions};
use crate::sort;
use offsets::Offsets;
use serde::{Deserialize, Serialize};
use similar::TextDiff;
use std::path::{Path, PathBuf};

#[derive(Deserialize)]
struct Request {
    files: Vec<File>,
    action: Action,
}

#[derive(Serialize, Deserialize)]
struct File {
    name: PathBuf,
    text: String,
}

#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum Action {
    Check,
    Format,
    FixAll {
        is_unsafe: bool,
    },
    /// Applies the fix of the problem with this index in the result of a check.
    Fix {
        problem: usize,
    },
}

#[derive(Serialize, Default)]
#[serde(rename_all = "camelCase")]
struct Answer {
    /// The files that the action has changed. The other fields describe the files before it.
    changes: Vec<File>,
    problems: Vec<Problem>,
    /// The files that were checked.
    sources: Vec<Source>,
    /// Sentences about what was not checked.
    omissions: Vec<String>,
}

#[derive(Serialize)]
struct Source {
    name: PathBuf,
    /// The changes of the formatter as a unified diff, or `None` if the file cannot be formatted.
    diff: Option<String>,
}

/// A diagnostic, or an error in the configuration.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Problem {
    file: PathBuf,
    /// The start and the end, in UTF-16 code units.
    from: u32,
    to: u32,
    line: u32,
    level: &'static str,
    lint: Option<&'static str>,
    /// Whether the lint is built in, and so has a page.
    has_page: bool,
    message: String,
    help: Option<String>,
    fix: Option<QuickFix>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct QuickFix {
    title: String,
    is_unsafe: bool,
}

impl Problem {
    fn new(file: &Path, offsets: &Offsets<'_>, level: Level, found: &Diagnostic) -> Self {
        Self {
            file: file.to_owned(),
            from: offsets.in_utf16(found.span.start),
            to: offsets.in_utf16(found.span.end),
            line: offsets.line(found.span.start),
            level: level.word(),
            lint: Some(found.lint),
            has_page: Declaration::named(found.lint).is_some(),
            message: found.message.clone(),
            help: found.help.clone(),
            fix: found.fix.as_ref().map(|fix| QuickFix {
                title: fix.message.clone(),
                is_unsafe: fix.safety == Safety::Unsafe,
            }),
        }
    }

    fn in_config(error: ConfigError) -> Self {
        let offsets = Offsets::new(&error.text);
        let span = error.span.unwrap_or_default();
        Self {
            file: error.path,
            from: offsets.in_utf16(span.start),
            to: offsets.in_utf16(span.end),
            line: offsets.line(span.start),
            level: Level::Deny.word(),
            lint: None,
            has_page: false,
            message: error.message,
            help: error.help,
            fix: None,
        }
    }
}

fn answer(Request { files, action }: &Request) -> Answer {
    let texts: Vec<_> = files.iter().map(|file| (file.name.clone(), &*file.text)).collect();
    let mut project = match Project::in_directory(&texts, RunOptions::default()) {
        Ok(project) => project,
        Err(errors) => {
            return Answer {
                problems: errors.into_iter().map(Problem::in_config).collect(),
                omissions: vec!["all files: the configuration has errors".to_owned()],
                ..Answer::default()
            };
        }
    };
    // A check adds files that `rf fmt` leaves alone, such as `presentation.json`.
    let formatted = project.format(FormatMode::Diff);
    let formatted_count = project.paths().count();
    project.check();
    let source = |(index, path): (usize, &Path)| Source {
        name: path.to_owned(),
        diff: diff(path, &formatted).filter(|_| index < formatted_count),
    };
    Answer {
        problems: problems(&project),
        sources: project.paths().enumerate().map(source).collect(),
        omissions: omissions(&project),
        changes: changes(&mut project, action, formatted),
    }
}

/// Returns the diagnostics in the order of their files and positions.
fn diagnostics(project: &Project) -> impl Iterator<Item = FileDiagnostics<'_>> {
    project.diagnostics().map(|mut file| {
        sort::by_key(&mut file.diagnostics, |(_, found)| found.span.start);
        file
    })
}

fn problems(project: &Project) -> Vec<Problem> {
    let mut problems = Vec::new();
    for FileDiagnostics { path, text, diagnostics, .. } in diagnostics(project) {
        let offsets = Offsets::new(text);
        let problem =
            |(level, found): &(Level, Diagnostic)| Problem::new(path, &offsets, *level, found);
        problems.extend(diagnostics.iter().map(problem));
    }
    problems
}

/// Returns the diff of a file, which is empty if it is formatted, and `None` if it cannot be.
fn diff(file: &Path, formatted: &[FormatOutcome]) -> Option<String> {
    for outcome in formatted {
        match outcome {
            FormatOutcome::Diff(change) if change.path == file => {
                let diff = TextDiff::from_lines(&change.before.text, &change.after.text);
                return Some(diff.unified_diff().to_string());
            }
            FormatOutcome::Invalid { path, .. }
            | FormatOutcome::Skipped(path, _)
            | FormatOutcome::Rejected(path, _)
                if path == file =>
            {
                return None;
            }
            _ => {}
        }
    }
    Some(String::new())
}

fn omissions(project: &Project) -> Vec<String> {
    let mut sentences = Vec::new();
    for (path, omission) in project.omissions() {
        let place = if path == Path::new(".") {
            "this directory".to_owned()
        } else {
            format!("`{}`", path.display())
        };
        let names = match &omission.names[..] {
            [] => String::new(),
            names => format!(" (`{}`)", names.join("`, `")),
        };
        sentences.push(format!("{place}{names}: {}", omission.reason));
    }
    sentences
}

fn changes(project: &mut Project, action: &Action, formatted: Vec<FormatOutcome>) -> Vec<File> {
    let changes = match *action {
        Action::Check => Vec::new(),
        Action::Fix { problem } => return Vec::from_iter(with_fix(project, problem)),
        Action::FixAll { is_unsafe } => {
            project.fix(if is_unsafe { Safety::Unsafe } else { Safety::Safe }).changes
        }
        Action::Format => {
            let change = |outcome| match outcome {
                FormatOutcome::Diff(change) => Some(change),
                _ => None,
            };
            formatted.into_iter().filter_map(change).collect()
        }
    };
    changes.into_iter().map(|change| File { name: change.path, text: change.after.text }).collect()
}

/// Returns the file of the diagnostic with this index, after its fix.
fn with_fix(project: &Project, index: usize) -> Option<File> {
    let mut all = diagnostics(project)
        .flat_map(|file| file.diagnostics.into_iter().map(move |(_, found)| (file.path, found)));
    let (path, found) = all.nth(index)?;
    Some(File { name: path.to_owned(), text: project.with_fix(path, &found)? })
}
