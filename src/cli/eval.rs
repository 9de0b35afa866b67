//! `rf eval`: prints the value of an expression in each environment.

use super::args::{Color, TextOrJson};
use super::environment_flags::EnvironmentFlags;
use super::files::report_config_errors;
use super::output::Output;
use super::status::Status;
use crate::config::ConfigChoice;
use crate::diagnostic::Diagnostic;
use crate::lint::Level;
use crate::project::{Overrides, Project, RunOptions};
use crate::report::{self, LabeledSpan, logs};
use crate::terraform::environments::declared::Environment;
use crate::terraform::evaluation::question::{Answer, Subject, ask};
use crate::terraform::evaluation::runs::{MAX_RUNS, Run};
use crate::text::{on_one_line, quoted};
use crate::types::{Field, Type};
use clap::{ArgMatches, Args};
use indexmap::{IndexMap, IndexSet};
use serde::Serialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use std::hash::Hash;
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  rf eval local.name stacks/shop                  the value in each environment
  rf eval --environment prod aws_sqs_queue.jobs   the arguments of a resource
  rf eval --var stage=qa 'upper(local.name)'      the value for other inputs";

/// Maximum number of notes that are printed.
const MAX_NOTES: usize = 6;

#[derive(Args, Debug)]
pub(super) struct EvalArgs {
    /// A Terraform expression, such as `local.name`
    #[arg(allow_negative_numbers = true)]
    expression: String,

    /// A Terraform module or a Terragrunt unit
    #[arg(default_value = ".")]
    directory: PathBuf,

    /// Only this environment, as `rf environments` lists it, or only the calls from the root module at this path. --var and --var-file then add to it
    #[arg(long, value_name = "NAME")]
    environment: Option<String>,

    #[command(flatten)]
    inputs: EnvironmentFlags,

    /// Show the content of files, unless Git ignores them or they hold secrets
    #[arg(long)]
    show_files: bool,

    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    /// Use this configuration, instead of the nearest `rf-lint.toml`
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,

    /// When to use colors
    #[arg(long, value_name = "WHEN", default_value = "auto")]
    color: Color,
}

/// Runs the command.
pub(super) fn run(args: &EvalArgs, matches: &ArgMatches) -> Status {
    let mut output = Output::new(args.color);
    let status = evaluate(args, matches, &mut output).unwrap_or_else(|status| status);
    output.finish(status)
}

fn evaluate(args: &EvalArgs, matches: &ArgMatches, output: &mut Output) -> Result<Status, Status> {
    let project = open(args, matches, output)?;
    let (directory, files) = project.locate(&args.directory);
    let mut subject = Subject::at(&directory, files).map_err(|reason| {
        output.usage_error(&format!("cannot evaluate in `{}`: {reason}", args.directory.display()))
    })?;
    select(&mut subject.runs, args.environment.as_deref(), output)?;
    if subject.runs.len() > MAX_RUNS {
        subject.runs.truncate(MAX_RUNS);
        output.warning(&format!(
            "only the first {MAX_RUNS} calls and environments of the module are evaluated"
        ));
    }
    for name in args.inputs.variables().filter(|name| subject.lacks_variable(name)) {
        output
            .warning(&format!("`--var` has no effect, since the module has no variable `{name}`"));
    }

    let answers = ask(&args.expression, &subject, files).map_err(|mistakes| {
        for mistake in &mistakes {
            report_mistake(mistake, "", &args.expression, output);
        }
        Status::Diagnostics
    })?;
    let results: Vec<_> = subject.runs.iter().zip(&answers).collect();
    let is_valid = |(_, answer): &&(&Run, &Answer)| answer.mistakes.is_empty();

    match args.format {
        TextOrJson::Text => {
            let values = results
                .iter()
                .filter(is_valid)
                .map(|(run, answer)| (answer.value.formatted(), *run));
            print_values(&by_key(values), results.len(), output);
        }
        TextOrJson::Json => {
            let results = results.iter().map(|(run, answer)| Entry::new(run, answer)).collect();
            // This cannot fail, since all keys are strings.
            output.print(logs::json(
                serde_json::to_string_pretty(&Document { results }).unwrap_or_default() + "\n",
            ));
        }
    }
    report_notes_and_mistakes(&results, &args.expression, output);
    Ok(if results.iter().all(|result| is_valid(&result)) {
        Status::Success
    } else {
        Status::Diagnostics
    })
}

fn open(args: &EvalArgs, matches: &ArgMatches, output: &mut Output) -> Result<Project, Status> {
    let environment =
        args.inputs.environment(matches).map_err(|error| output.usage_error(&error))?;
    if !args.directory.is_dir() {
        return Err(
            output.usage_error(&format!("`{}` is not a directory", args.directory.display()))
        );
    }

    let config = args.config.clone().map_or(ConfigChoice::Nearest, ConfigChoice::File);
    let options = RunOptions {
        overrides: Overrides { config, ..Overrides::default() },
        ..RunOptions::default()
    };
    let mut project = Project::open_with(std::slice::from_ref(&args.directory), options)
        .map_err(|errors| report_config_errors(&errors, output))?;

    // The user has just typed these values, and asks for the result.
    let added =
        environment.map(|environment| Environment { has_secret_variables: false, ..environment });
    project.set_request(&args.directory, args.environment.clone(), added, args.show_files);
    Ok(project)
}

/// Keeps the runs in an environment.
fn select(
    runs: &mut Vec<Run>,
    environment: Option<&str>,
    output: &mut Output,
) -> Result<(), Status> {
    let Some(name) = environment else { return Ok(()) };

    if !runs.iter().any(|run| run.is_selected_by(name)) {
        let known: IndexSet<_> = runs.iter().map(|run| &run.environment).collect();
        let known = quoted(&Vec::from_iter(known));
        return Err(
            output.usage_error(&format!("unknown environment `{name}`; the module has {known}"))
        );
    }
    runs.retain(|run| run.is_selected_by(name));
    Ok(())
}

/// Returns the labels of the runs with each key.
fn by_key<'r, K: Hash + Eq>(pairs: impl Iterator<Item = (K, &'r Run)>) -> IndexMap<K, Vec<String>> {
    let mut labels: IndexMap<K, Vec<String>> = IndexMap::new();
    for (key, run) in pairs {
        labels.entry(key).or_default().push(on_one_line(run.label()));
    }
    labels
}

/// Prints each value with the labels of its runs: beside them if all is short, and otherwise below them.
fn print_values(values: &IndexMap<String, Vec<String>>, run_count: usize, output: &mut Output) {
    let width = values.values().map(|labels| labels.join(", ").chars().count()).max().unwrap_or(0);
    let is_table = width <= 60 && values.keys().all(|value| !value.contains('\n'));

    for (value, labels) in values {
        let text = match run_count {
            1 => value.clone(),
            _ if is_table => format!("{:width$}  {value}", labels.join(", ")),
            _ => format!("{}\n  {}", labels.join("\n"), value.replace('\n', "\n  ")),
        };
        text.lines().for_each(|line| output.print(logs::line(line) + "\n"));
    }
}

fn report_notes_and_mistakes(results: &[(&Run, &Answer)], expression: &str, output: &mut Output) {
    let only_in = |labels: &[String]| match labels {
        _ if labels.len() == results.len() => None,
        [first, rest @ ..] if rest.len() > 2 => {
            Some(format!("in {first} and {} others", rest.len()))
        }
        _ => Some(format!("in {}", labels.join(", "))),
    };

    let notes =
        results.iter().flat_map(|(run, answer)| answer.notes.iter().map(|note| (note, *run)));
    let notes = by_key(notes);
    for (&note, labels) in notes.iter().take(MAX_NOTES) {
        output
            .note(&only_in(labels).map_or_else(|| note.clone(), |runs| format!("{runs}, {note}")));
    }
    if notes.len() > MAX_NOTES {
        output.note("ask for a part of the value, or pass `--format json`, to see the other notes");
    }

    for MistakeInRuns { first, labels } in merge_mistakes(results) {
        report_mistake(first, &only_in(&labels).unwrap_or_default(), expression, output);
    }
}

/// A mistake with the labels of the runs that have it.
struct MistakeInRuns<'a> {
    first: &'a Diagnostic,
    labels: Vec<String>,
}

/// Merges the mistakes that would repeat the same message in the output.
fn merge_mistakes<'a>(results: &[(&Run, &'a Answer)]) -> impl Iterator<Item = MistakeInRuns<'a>> {
    let mut merged: IndexMap<&str, MistakeInRuns<'a>> = IndexMap::new();
    for (run, answer) in results {
        for mistake in &answer.mistakes {
            let entry = merged
                .entry(&mistake.message)
                .or_insert_with(|| MistakeInRuns { first: mistake, labels: Vec::new() });
            entry.labels.push(on_one_line(run.label()));
        }
    }
    merged.into_values()
}

fn report_mistake(mistake: &Diagnostic, label: &str, expression: &str, output: &mut Output) {
    let place = LabeledSpan { path: "<expression>", text: expression, span: mistake.span, label };
    let text = report::message_at(
        Level::Deny,
        &mistake.message,
        &place,
        mistake.help.as_deref(),
        output.error_style(),
    );
    output.print_error(&text);
}

#[derive(Serialize)]
struct Document<'a> {
    results: Vec<Entry<'a>>,
}

/// The result in one run, for `--format json`.
#[derive(Serialize)]
struct Entry<'a> {
    environment: &'a str,
    caller: Option<String>,
    value: Option<Box<RawValue>>,
    /// The paths of the parts that are `null` in `value` because they are not known.
    unknown: Vec<Vec<Value>>,
    /// The same for secrets.
    hidden: Vec<Vec<Value>>,
    notes: &'a [String],
    errors: Vec<&'a str>,
}

impl<'a> Entry<'a> {
    fn new(run: &'a Run, answer: &'a Answer) -> Self {
        let mut entry = Self {
            environment: &run.environment,
            caller: run.caller.as_ref().map(ToString::to_string),
            value: None,
            unknown: Vec::new(),
            hidden: Vec::new(),
            notes: &answer.notes,
            errors: answer.mistakes.iter().map(|mistake| &*mistake.message).collect(),
        };

        let value = if answer.mistakes.is_empty() { answer.value.clone() } else { Type::UNKNOWN };
        entry.value = RawValue::from_string(entry.encode(&value, &[])).ok();
        entry
    }

    /// Writes the `value` at a `path` as `jsonencode` does. The result is text, so that numbers keep all digits.
    fn encode(&mut self, value: &Type, path: &[Value]) -> String {
        if value.shows_parts() {
            let mut part = |step: Value, part: &Type| self.encode(part, &[path, &[step]].concat());
            let Some(fields) = value.fields() else {
                let items = value.parts().enumerate();
                let items: Vec<_> = items.map(|(index, item)| part(json!(index), item)).collect();
                return format!("[{}]", items.join(","));
            };

            let entry = |field: &Field| {
                format!("{}:{}", json!(*field.name), part(json!(*field.name), &field.of))
            };
            let entries: Vec<_> = fields.iter().map(entry).collect();
            return format!("{{{}}}", entries.join(","));
        }

        let written = value.written();
        if value.mask().is_some() {
            self.hidden.push(path.to_vec());
        } else if let Some(text) = value.as_str() {
            return json!(text).to_string();
        } else if value.text().is_none() && RawValue::from_string(written.clone()).is_ok() {
            return written;
        } else {
            self.unknown.push(path.to_vec());
        }
        "null".to_owned()
    }
}
