//! `rf eval`: prints the value of an expression in each environment.

use crate::cli::args::config_flag::ConfigFlag;
use crate::cli::args::environment_flags::EnvironmentFlags;
use crate::cli::args::{Color, TextOrJson};
use crate::cli::files;
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::config::ConfigFlags;
use crate::diagnostic::{Diagnostic, Level};
use crate::project::terraform::environments::DeclaredEnvironment;
use crate::project::terraform::evaluation::{
    EvalOptions, MAX_RUNS, ModuleEvaluator, RunResult, results_as_json,
};
use crate::project::{Overrides, Project};
use crate::report::{self, LabeledSpan, logs};
use crate::text::{PathText, on_one_line};
use clap::{ArgMatches, Args};
use indexmap::IndexMap;
use std::path::PathBuf;
use std::slice;

pub(crate) const EXAMPLES: &str = "\
Examples:
  rf eval local.name stacks/shop                  the value in each environment
  rf eval --environment prod aws_sqs_queue.jobs   a resource's arguments
  rf eval --var stage=qa 'upper(local.name)'      the value for other inputs";

/// Maximum number of notes that are printed.
const MAX_NOTES: usize = 6;

/// Maximum width of the labels that are printed beside their value.
const MAX_LABEL_WIDTH: usize = 60;

#[derive(Args, Debug)]
pub(crate) struct EvalArgs {
    /// A Terraform expression, such as `local.name`
    #[arg(allow_negative_numbers = true)]
    expression: String,

    /// A Terraform module or a Terragrunt unit
    #[arg(default_value = ".")]
    pub(in crate::cli) directory: PathBuf,

    /// Evaluate only this environment, or only calls from the root module at this path
    ///
    /// Run `rf environments` to see the names. --var and --var-file add inputs to the selected environment.
    #[arg(long, value_name = "NAME")]
    environment: Option<String>,

    #[command(flatten)]
    inputs: EnvironmentFlags,

    /// Show file contents, unless they're ignored by Git or hold secrets
    #[arg(long)]
    show_files: bool,

    /// Output format
    ///
    /// JSON has `results`, each with an `environment`, `caller`, `value`, `notes`, and `errors`. Unknown and redacted
    /// parts of a value are `null`, and their paths are listed in `unknown` and `hidden`.
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    #[command(flatten)]
    config: ConfigFlag,

    /// When to use colors
    #[arg(long, value_name = "WHEN", default_value = "auto")]
    color: Color,
}

/// Runs the command.
pub(crate) fn run(args: &EvalArgs, matches: &ArgMatches) -> Status {
    let mut output = CommandOutput::new(args.color);
    let (Ok(status) | Err(status)) = try_run(args, matches, &mut output);
    output.finish(status)
}

fn try_run(
    args: &EvalArgs,
    matches: &ArgMatches,
    output: &mut CommandOutput,
) -> Result<Status, Status> {
    let inputs = args.inputs.to_environment(matches).map_err(|error| output.usage_error(&error))?;
    let options = EvalOptions {
        directory: &args.directory,
        environment: args.environment.as_deref(),
        // The user has just typed these values, and asks for the result.
        inputs: inputs.map(|inputs| DeclaredEnvironment { has_secret_variables: false, ..inputs }),
        shows_files: args.show_files,
    };

    let mut project = open(args, output)?;
    let evaluator = project
        .module_evaluator(options)
        .map_err(|error| output.usage_error(&error.to_string()))?;
    warn_of_ignored_inputs(args, &evaluator, output);

    let results = match evaluator.evaluate(&args.expression) {
        Ok(results) => results,
        Err(mistakes) => {
            for mistake in &mistakes {
                report_mistake(mistake, "", &args.expression, output);
            }
            return Ok(Status::Diagnostics);
        }
    };

    match args.format {
        TextOrJson::Text => print_values(&results, output),
        TextOrJson::Json => output.print(logs::json(results_as_json(&results) + "\n")),
    }
    report_notes(&results, output);
    report_mistakes(&results, &args.expression, output);

    let is_valid = results.iter().all(RunResult::is_valid);
    Ok(if is_valid { Status::Success } else { Status::Diagnostics })
}

fn open(args: &EvalArgs, output: &mut CommandOutput) -> Result<Project, Status> {
    if !args.directory.is_dir() {
        let message = format!("`{}` is not a directory", args.directory.with_slashes());
        return Err(output.usage_error(&message));
    }

    let options = Overrides {
        config: args.config.choice(),
        config_flags: ConfigFlags { settings: args.config.settings(), ..ConfigFlags::default() },
        ..Overrides::default()
    };
    files::open_paths(slice::from_ref(&args.directory), options, output)
}

fn warn_of_ignored_inputs(
    args: &EvalArgs,
    evaluator: &ModuleEvaluator<'_>,
    output: &mut CommandOutput,
) {
    if evaluator.omits_runs {
        output.warning(&format!(
            "only the first {MAX_RUNS} calls and environments of the module are evaluated"
        ));
    }
    for name in args.inputs.variable_names().filter(|name| evaluator.lacks_variable(name)) {
        let message = format!("`--var` has no effect: the module has no variable `{name}`");
        output.warning(&message);
    }
}

/// Prints each distinct value with the labels of its runs: beside them if everything is short, and otherwise below
/// them. The value of the only run needs no label.
fn print_values(results: &[RunResult<'_>], output: &mut CommandOutput) {
    let mut labels_by_value: IndexMap<String, Vec<String>> = IndexMap::new();
    for result in results.iter().filter(|result| result.is_valid()) {
        labels_by_value.entry(result.formatted_value()).or_default().push(label_of(result));
    }

    let label_widths = labels_by_value.values().map(|labels| labels.join(", ").chars().count());
    let width = label_widths.max().unwrap_or(0);
    let has_multiline_value = labels_by_value.keys().any(|value| value.contains('\n'));
    let is_table = width <= MAX_LABEL_WIDTH && !has_multiline_value;

    for (value, labels) in labels_by_value {
        let text = if results.len() == 1 {
            value
        } else if is_table {
            format!("{:width$}  {value}", labels.join(", "))
        } else {
            format!("{}\n  {}", labels.join("\n"), value.replace('\n', "\n  "))
        };
        for line in text.lines() {
            output.print_line(line);
        }
    }
}

/// Prints each distinct note once, with the runs that have it.
fn report_notes(results: &[RunResult<'_>], output: &mut CommandOutput) {
    let mut labels_by_note: IndexMap<&str, Vec<String>> = IndexMap::new();
    for result in results {
        for note in result.notes() {
            labels_by_note.entry(note).or_default().push(label_of(result));
        }
    }

    for (note, labels) in labels_by_note.iter().take(MAX_NOTES) {
        match describe_runs(labels, results.len()) {
            Some(runs) => output.note(&format!("{runs}, {note}")),
            None => output.note(note),
        }
    }
    if labels_by_note.len() > MAX_NOTES {
        output
            .note("to see the remaining notes, evaluate part of the value or pass `--format json`");
    }
}

/// A mistake with the labels of the runs that have it.
struct MistakeInRuns<'a> {
    mistake: &'a Diagnostic,
    labels: Vec<String>,
}

/// Prints the mistakes of all runs. Mistakes that would repeat a message in the output are merged.
fn report_mistakes(results: &[RunResult<'_>], expression: &str, output: &mut CommandOutput) {
    let mut by_message: IndexMap<&str, MistakeInRuns<'_>> = IndexMap::new();
    for result in results {
        for mistake in result.mistakes() {
            let merged = by_message
                .entry(&mistake.message)
                .or_insert_with(|| MistakeInRuns { mistake, labels: Vec::new() });
            merged.labels.push(label_of(result));
        }
    }

    for MistakeInRuns { mistake, labels } in by_message.into_values() {
        let runs = describe_runs(&labels, results.len()).unwrap_or_default();
        report_mistake(mistake, &runs, expression, output);
    }
}

fn report_mistake(mistake: &Diagnostic, label: &str, expression: &str, output: &mut CommandOutput) {
    let excerpt = LabeledSpan { path: "<expression>", text: expression, span: mistake.span, label };
    let text = report::message_at(
        Level::Deny,
        &mistake.message,
        &excerpt,
        mistake.help.as_deref(),
        output.error_style(),
    );
    output.print_error(&text);
}

/// Returns a phrase such as `in dev, prod` for the runs with these `labels`, unless these are all runs.
fn describe_runs(labels: &[String], run_count: usize) -> Option<String> {
    if labels.len() == run_count {
        return None;
    }
    match labels {
        [first, rest @ ..] if rest.len() > 2 => {
            Some(format!("in {first} and {} others", rest.len()))
        }
        _ => Some(format!("in {}", labels.join(", "))),
    }
}

fn label_of(result: &RunResult<'_>) -> String {
    on_one_line(result.label())
}
