//! The promises of the places where `rf` stops a change: suppressions and CI. The hook has its own module.

use super::repository::{Report, Repository};
use crate::helpers::program::run_with_summary;
use crate::helpers::tokens::{Token, code_tokens, is_valid};
use regex::Regex;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::LazyLock;

/// A run of one property, with its fault if it does not hold.
pub(super) type Outcome = Option<String>;

/// Where a run writes its diagnostics, whatever its output is.
const REPORT: &str = ".git/report.json";

/// Commands that print less than `rf lint` does, or that fail for other causes than errors.
const FAILING_COMMANDS: [&str; 5] = [
    "check --diff",
    "lint --diff --format json --quiet",
    "check --statistics --max-warnings 0",
    "check --fix --exit-non-zero-on-fix --format concise",
    "lint --deny-unchecked --format gitlab",
];

/// Adds a suppression to each line in the middle of a value that has a diagnostic. It must hide the diagnostics of that
/// line, and no others.
pub(super) fn line_suppressions(repository: &Repository, original: &Report) -> Vec<Outcome> {
    let mut trials = BTreeSet::new();
    for found in original.diagnostics.iter().filter(|found| found.lint != "syntax-error") {
        let Some(text) = repository.files.get(&found.path) else { continue };
        let lines = middle_lines_around(found.span.start.line, &found.path, text);

        // Its own line, and the nearest other line.
        let own = lines.iter().find(|line| **line == found.span.start.line);
        let others = lines.iter().filter(|line| **line != found.span.start.line);
        let nearest = others.min_by_key(|line| line.abs_diff(found.span.start.line));
        trials.extend(own.into_iter().chain(nearest).map(|line| (&found.path, *line, &found.lint)));
    }

    let mut outcomes = Vec::new();
    for (path, line, lint) in trials {
        let varied = repository.with_comment(path, line, &format!("# rf-lint: allow({lint})"));

        let mut expected = places(original);
        expected.retain(|place| *place != (path.as_str(), line, lint.as_str()));
        let report = varied.lint(&[]);
        let found = places(&report);
        outcomes.push((found != expected).then(|| {
            format!("`allow({lint})` in {path}:{line} leaves {found:?}, expected {expected:?}")
        }));
    }
    outcomes
}

/// Returns the path, the line and the lint of each diagnostic that is not about a suppression.
fn places(report: &Report) -> Vec<(&str, usize, &str)> {
    let all = report.diagnostics.iter().filter(|found| found.lint != "unused-allow");
    all.map(|found| (&*found.path, found.span.start.line, &*found.lint)).collect()
}

/// Returns those lines of the attribute around `line` in which no value starts or ends that has several lines.
fn middle_lines_around(line: usize, path: &str, text: &str) -> Vec<usize> {
    let Some(tokens) = read_native(path, text) else { return Vec::new() };
    let line_of = |token: &Token| text[..token.range.start].matches('\n').count() + 1;

    let Some(attribute) = attributes(&tokens)
        .into_iter()
        .find(|tokens| (line_of(&tokens[0])..=line_of(&tokens[tokens.len() - 1])).contains(&line))
    else {
        return Vec::new();
    };

    let mut lines = Vec::new();
    for tokens in attribute.split_inclusive(Token::ends_line).skip(1) {
        let [first, .., last] = tokens else { continue };
        let depths: Vec<i32> = tokens
            .iter()
            .scan(0, |depth, token| {
                *depth += token.nesting();
                Some(*depth)
            })
            .collect();

        let is_balanced = depths.iter().all(|depth| *depth >= 0) && depths.last() == Some(&0);
        let is_one_line = line_of(first) == line_of(last) && last.ends_line();
        if is_balanced && is_one_line {
            lines.push(line_of(first));
        }
    }
    lines
}

/// Returns the tokens of each attribute in a valid file, from its name to the end of its value.
fn attributes<'a, 't>(mut tokens: &'a [Token<'t>]) -> Vec<&'a [Token<'t>]> {
    let mut attributes = Vec::new();
    while let Some(equals) = tokens.iter().position(|token| token.text == "=") {
        let mut depth = 0;
        let length = tokens[equals..].iter().position(|token| {
            depth += token.nesting();
            depth < 0 || (depth == 0 && token.ends_line())
        });

        let end = length.map_or(tokens.len(), |length| equals + length);
        attributes.push(&tokens[equals - 1..end]);
        tokens = &tokens[end..];
    }
    attributes
}

/// Returns the tokens of a file, if it is valid HCL in native syntax.
fn read_native<'t>(path: &str, text: &'t str) -> Option<Vec<Token<'t>>> {
    let extension = Path::new(path).extension()?.to_str()?;
    let is_native = matches!(extension, "hcl" | "nomad" | "rf" | "tf" | "tfvars" | "tofu");
    (is_native && is_valid(text)).then(|| code_tokens(text))
}

/// Applies the safe fixes, also that of an unused suppression which shares its comment. All other words of all comments
/// must stay.
pub(super) fn kept_comments(repository: &Repository) -> Vec<Outcome> {
    const SHARED: &str = "\n# rf-lint: allow(byte-order-mark) old # trivy:ignore:AVD-AWS-0009\n";

    let mut varied = repository.clone();
    for (path, text) in &mut varied.files {
        if read_native(path, text).is_some() {
            text.push_str(SHARED);
        }
    }
    let Some(fixed) = varied.after_if_valid(&["lint", "--fix"]) else { return Vec::new() };

    let mut outcomes = Vec::new();
    for (path, before) in varied.files.iter().filter(|(path, text)| fixed.files[*path] != **text) {
        let [before, after] = [before, &fixed.files[path]].map(|text| comment_words(path, text));
        outcomes
            .push((before != after).then(|| format!("the comments of {path} became {after:?}")));
    }
    outcomes
}

/// Returns the sorted words in the comments of a file, without our own directives and their reasons.
fn comment_words(path: &str, text: &str) -> Vec<String> {
    static DIRECTIVE: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"rf-lint:.*?(#\D|checkov:|\n|$)").expect("a valid pattern"));

    let tokens = read_native(path, text).unwrap_or_default();
    let mut words = Vec::new();
    for comment in tokens.iter().filter(|token| token.is_comment()) {
        let comment = DIRECTIVE.replace_all(comment.text, "$1");
        let all = comment.split(|c: char| c.is_whitespace() || "#/*".contains(c));
        words.extend(all.filter(|word| !word.is_empty()).map(str::to_owned));
    }
    words.sort();
    words
}

/// Runs the [`FAILING_COMMANDS`]. One that exits with 1 must name the file of each cause.
pub(super) fn named_causes(repository: &Repository) -> Vec<Outcome> {
    let mut outcomes = Vec::new();
    for command in FAILING_COMMANDS {
        let dir = repository.write();
        let report_flag = format!("--report=json={REPORT}");
        let args: Vec<&str> = command.split(' ').chain([&*report_flag]).collect();
        let run = run_with_summary(&dir.path(""), &args);
        if run.status != Some(1) {
            continue;
        }

        let report: Report = serde_json::from_str(&dir.read(REPORT)).expect("a valid report");
        let mut causes: Vec<&str> = report.errors().map(|error| &*error.path).collect();
        if command.contains("--max-warnings") {
            causes.extend(report.diagnostics.iter().map(|found| &*found.path));
        }
        if command.contains("--deny-unchecked") {
            causes.extend(report.unchecked_paths());
        }
        let changed = repository.files.iter().filter(|(path, text)| dir.read(path) != **text);
        causes.extend(changed.map(|(path, _)| path.as_str()));

        let output = run.out + &run.err;
        let unnamed = causes.into_iter().find(|path| !output.contains(path));
        outcomes
            .push(unnamed.map(|path| format!("`rf {command}` does not name {path}:\n{output}")));
    }
    outcomes
}

/// Checks that a run without a path has the same diagnostics and exit code as a run on `.`.
pub(super) fn default_path(repository: &Repository) -> Vec<Option<String>> {
    let dir = repository.write();
    let implicit = dir.rf(&["check", "--format", "json"]);
    let explicit = dir.rf(&["check", "--format", "json", "."]);

    let differs = (implicit.status, &implicit.out) != (explicit.status, &explicit.out);
    vec![differs.then(|| format!("without a path: {}with `.`: {}", implicit.out, explicit.out))]
}
