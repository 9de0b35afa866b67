//! The engine of the playground on the documentation site. Each request contains all files, so that a
//! restart loses nothing. `docs/site/playground/src/protocol.d.mts` has the same types, without the prefix
//! `Playground`.

mod exports;
mod offsets;

use crate::config::ConfigError;
use crate::diagnostic::edit::{OtherFileEdits, Safety};
use crate::diagnostic::{Diagnostic, Level};
use crate::lint::LintDeclaration;
use crate::project::{
    Change, FileDiagnostics, FormatFailure, FormatMode, FormatOutcome, Overrides, Project,
};
use crate::text::PathText;
use offsets::Utf16Offsets;
use serde::{Deserialize, Serialize};
use similar::TextDiff;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Checks the files of a request, and carries out its action.
fn answer(request: &PlaygroundRequest) -> PlaygroundAnswer {
    let texts: Vec<_> = request.files.iter().map(|file| (file.name.clone(), &*file.text)).collect();
    let mut project = match Project::in_directory(&texts, Overrides::default()) {
        Ok(project) => project,
        Err(errors) => {
            return PlaygroundAnswer {
                problems: errors.into_iter().map(PlaygroundProblem::from_config_error).collect(),
                omissions: vec!["all files: the configuration has errors".to_owned()],
                ..PlaygroundAnswer::default()
            };
        }
    };

    // Format first, since a check appends files that `rf fmt` leaves alone, such as `presentation.json`.
    let outcomes = project.format(FormatMode::Diff);
    let formattable: Vec<PathBuf> = project
        .entries_to_format()
        .filter(|entry| !entry.file_type.is_json || entry.file_type.kind.formats_json)
        .map(|entry| entry.path.clone())
        .collect();
    let mut hints: BTreeMap<PathBuf, String> = project
        .playground_hints()
        .map(|(path, hint)| (path.to_owned(), hint.to_string()))
        .collect();
    project.check();

    let with_flag = Overrides { canonical: true, ..Overrides::default() };
    let canonical_outcomes = Project::in_directory(&texts, with_flag)
        .map(|project| project.format(FormatMode::Diff))
        .unwrap_or_default();

    let problems = problems(&project);
    let mut sources = Vec::new();
    for path in project.paths() {
        let form = if formattable.iter().any(|formattable| formattable == path) {
            canonical_form(path, &outcomes, &canonical_outcomes)
        } else {
            PlaygroundForm::Exempt
        };
        sources.push(PlaygroundSource { name: path.to_owned(), form, hint: hints.remove(path) });
    }
    let omissions = omissions(&project);

    // The action comes last, since it can change the project.
    let mut summary = Vec::new();
    let changes = run_action(&mut project, &request.action, outcomes, &mut summary);
    PlaygroundAnswer { changes, summary, problems, sources, omissions }
}

fn problems(project: &Project) -> Vec<PlaygroundProblem> {
    let mut problems = Vec::new();
    for file in reported_file(project) {
        let offsets = Utf16Offsets::new(file.text);
        for (level, diagnostic) in &file.diagnostics {
            problems.push(PlaygroundProblem::new(file.path, &offsets, *level, diagnostic));
        }
    }
    problems
}

/// Returns the diagnostics in the order of their files and positions.
fn reported_file(project: &Project) -> impl Iterator<Item = FileDiagnostics<'_>> {
    project.reported().map(|mut file| {
        file.diagnostics.sort_by_key(|(_, diagnostic)| diagnostic.span.start);
        file
    })
}

/// Returns a file's canonical form, given the outcomes of formatting without and with `--canonical`.
fn canonical_form(
    file: &Path,
    outcomes: &[FormatOutcome],
    canonical_outcomes: &[FormatOutcome],
) -> PlaygroundForm {
    let configured = match format_change(file, outcomes) {
        Ok(change) => change,
        Err(reason) => return PlaygroundForm::Failed { reason },
    };
    let canonical = format_change(file, canonical_outcomes).unwrap_or(configured);

    let diff = canonical.map(|Change { before, after, .. }| {
        TextDiff::from_lines(&before.text, &after.text).unified_diff().to_string()
    });
    let [configured, canonical] =
        [configured, canonical].map(|change| change.map(|change| &change.after.text));
    PlaygroundForm::Diff { diff: diff.unwrap_or_default(), needs_setting: configured != canonical }
}

/// Returns the formatter's change to a file, if any, or why the file cannot be formatted.
fn format_change<'o>(
    file: &Path,
    outcomes: &'o [FormatOutcome],
) -> Result<Option<&'o Change>, String> {
    for outcome in outcomes {
        match outcome {
            FormatOutcome::Diff(change) if change.path == file => return Ok(Some(change)),
            FormatOutcome::Skipped(skipped) if skipped.path == file => {
                return Err(format!("the file {}", skipped.skip.cause));
            }
            FormatOutcome::Failed(FormatFailure::Rejected(path, rejection)) if path == file => {
                return Err(rejection.to_string());
            }
            FormatOutcome::Failed(FormatFailure::Invalid { path, text, errors })
                if path == file =>
            {
                let first = &errors[0];
                let line = Utf16Offsets::new(&text.text).line(first.span.start);
                return Err(format!("line {line} has an error: {}", first.message));
            }
            _ => {}
        }
    }
    Ok(None)
}

/// Returns a sentence for each part of the project that was not checked.
fn omissions(project: &Project) -> Vec<String> {
    let mut sentences = Vec::new();
    for (path, omission) in project.omissions() {
        let place = if path == Path::new(".") {
            "this directory".to_owned()
        } else {
            format!("`{}`", path.with_slashes())
        };
        let names = match &omission.names[..] {
            [] => String::new(),
            names => format!(" (`{}`)", names.join("`, `")),
        };
        sentences.push(format!("{place}{names}: {}", omission.explanation()));
    }
    sentences
}

/// Carries out an action, and returns the files that it changes. Fixing everything also fills the `summary`.
fn run_action(
    project: &mut Project,
    action: &PlaygroundAction,
    format_outcomes: Vec<FormatOutcome>,
    summary: &mut Vec<String>,
) -> Vec<PlaygroundFile> {
    let changes = match *action {
        PlaygroundAction::Check => return Vec::new(),
        PlaygroundAction::Fix { problem } => {
            return fix_problem(project, problem).unwrap_or_default();
        }
        PlaygroundAction::FixAll { is_unsafe } => {
            let allowed = if is_unsafe { Safety::Unsafe } else { Safety::Safe };
            let fixes = project.fix(allowed);
            summary.extend(fixes.changes.iter().map(|it| project.describe_change(&it.path, false)));
            summary.extend(project.describe_reverted_fixes(&fixes));
            fixes.changes
        }
        PlaygroundAction::Format => format_outcomes
            .into_iter()
            .filter_map(|outcome| match outcome {
                FormatOutcome::Diff(change) => Some(change),
                _ => None,
            })
            .collect(),
    };

    changes
        .into_iter()
        .map(|change| PlaygroundFile { name: change.path, text: change.after.text })
        .collect()
}

/// Returns the files that the fix of the problem with this index changes.
fn fix_problem(project: &Project, mut index: usize) -> Option<Vec<PlaygroundFile>> {
    for file in reported_file(project) {
        if let Some((_, diagnostic)) = file.diagnostics.get(index) {
            let mut changes = Vec::new();
            if !diagnostic.fix.as_ref()?.edits.is_empty() {
                let text = project.with_fix(file.path, diagnostic)?;
                changes.push(PlaygroundFile { name: file.path.to_owned(), text });
            }
            for OtherFileEdits { file, edits } in diagnostic.other_edits().iter().map(Arc::as_ref) {
                let text = project.with_edits(&file.path, &file.text, edits)?;
                changes.push(PlaygroundFile { name: file.path.clone(), text });
            }
            return Some(changes);
        }
        index -= file.diagnostics.len();
    }
    None
}

#[derive(Deserialize)]
struct PlaygroundRequest {
    files: Vec<PlaygroundFile>,
    action: PlaygroundAction,
}

#[derive(Serialize, Deserialize)]
struct PlaygroundFile {
    name: PathBuf,
    text: String,
}

/// The work to do after the check, which each request starts with.
#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum PlaygroundAction {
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
struct PlaygroundAnswer {
    /// The files that the action has changed.
    changes: Vec<PlaygroundFile>,
    /// The lines that `rf lint --fix` prints about those changes. The remaining fields describe the files before them.
    summary: Vec<String>,
    problems: Vec<PlaygroundProblem>,
    sources: Vec<PlaygroundSource>,
    /// Sentences about what was not checked.
    omissions: Vec<String>,
}

/// A file that was checked.
#[derive(Serialize)]
struct PlaygroundSource {
    name: PathBuf,
    form: PlaygroundForm,
    /// The note of `rf fmt` on why it leaves a part of the file alone, like a wrapper.
    hint: Option<String>,
}

/// A file's canonical form, or why it has none.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum PlaygroundForm {
    Diff {
        /// The changes as a unified diff, which is empty if there are none.
        diff: String,
        /// Whether the formatter only makes all of these changes with `canonical = true`.
        needs_setting: bool,
    },
    /// The formatter never changes this kind of file, like `*.tf.json`.
    Exempt,
    Failed {
        reason: String,
    },
}

/// A diagnostic, or an error in the configuration.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PlaygroundProblem {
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

impl PlaygroundProblem {
    fn new(file: &Path, offsets: &Utf16Offsets<'_>, level: Level, diagnostic: &Diagnostic) -> Self {
        // The button also applies a fix in another file, so its help needs no command.
        let shown = match diagnostic.fix {
            Some(_) => diagnostic.clone().without_facts(),
            None => diagnostic.clone().with_note_in_help(),
        };

        Self {
            file: file.to_owned(),
            from: offsets.in_utf16(diagnostic.span.start),
            to: offsets.in_utf16(diagnostic.span.end),
            line: offsets.line(diagnostic.span.start),
            level: level.word(),
            lint: Some(diagnostic.lint),
            has_page: diagnostic.declaration().is_some(),
            message: diagnostic.message.clone(),
            help: shown.help,
            fix: diagnostic.fix.as_ref().map(|fix| QuickFix {
                title: fix.message.clone(),
                is_unsafe: fix.safety == Safety::Unsafe,
            }),
        }
    }

    fn from_config_error(error: ConfigError) -> Self {
        let offsets = Utf16Offsets::new(&error.text);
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
