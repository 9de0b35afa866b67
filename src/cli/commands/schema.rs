//! `rf schema`: checks schema documents, writes their reference, infers one from samples, and
//! bundles one with its imports.

use crate::cli::args::{Color, SchemaCheckArgs, SchemaCommand, SchemaInferArgs};
use crate::cli::output::CommandOutput;
use crate::cli::output::problems::{report_config_warnings, report_open_error, unreadable_entry};
use crate::cli::status::Status;
use crate::diagnostic::{Diagnostic, Level};
use crate::lint::Levels;
use crate::project::OpenError;
use crate::project::schemas::{InferError, SchemaDocument, infer_schema, schema_documents};
use crate::report::{Counts, Format, ReportedFile, Reporter};
use crate::source::Source;
use crate::span::Span;
use crate::text::{PathText, counted, listed};
use std::path::Path;

/// Runs the command.
pub(crate) fn run(command: &SchemaCommand) -> Status {
    let mut output = CommandOutput::new(Color::Auto);
    let status = match command {
        SchemaCommand::Show { language } => show(language, &mut output),
        SchemaCommand::Check(args) => check(args, &mut output),
        SchemaCommand::Docs { path } => convert(path, SchemaDocument::to_markdown, &mut output),
        SchemaCommand::Bundle { path } => convert(path, SchemaDocument::to_bundle, &mut output),
        SchemaCommand::Infer(args) => infer(args, &mut output),
    };
    output.finish(status)
}

/// Prints the built-in schema of a language.
fn show(language: &str, output: &mut CommandOutput) -> Status {
    let documents = schema_documents();
    if let Some((_, text)) = documents.iter().find(|(name, _)| *name == language) {
        output.print(text);
        return Status::Success;
    }

    let names: Vec<_> = documents.iter().map(|(name, _)| *name).collect();
    let expected = listed(&names, "or");
    output.usage_error(&format!("no built-in schema for `{language}`: expected {expected}"))
}

/// Reports the errors in schema documents.
fn check(args: &SchemaCheckArgs, output: &mut CommandOutput) -> Status {
    let mut reporter = Reporter::new(args.format, output.style);
    output.print(reporter.begin().as_bytes());

    let mut status = Status::Success;
    let mut counts = Counts::default();
    let mut unreadable_count = 0;
    let mut config_warnings = Vec::new();
    for path in &args.paths {
        match SchemaDocument::open(path, args.strict_schemas) {
            Ok(document) => {
                // Most documents share their configuration.
                if document.config_warnings != config_warnings {
                    config_warnings.clone_from(&document.config_warnings);
                    report_config_warnings(&config_warnings, output);
                }
                counts += print_diagnostics(path, &document, &mut reporter, output);
            }
            Err(error) => {
                status = status.max(report_open_error(&error, output));

                // An invalid configuration ends the run.
                let OpenError::Read(problem) = error else { return status };
                unreadable_count += 1;

                // In the text format, the same message is on standard error already.
                if args.format != Format::Text {
                    output.print(reporter.file(&unreadable_entry(&problem, Level::Deny).report()));
                }
            }
        }
    }
    output.print(reporter.end(&Counts { errors: counts.errors + unreadable_count, ..counts }));

    // Empty counts read "no problems found", which is only true if all documents were read.
    if counts != Counts::default() || status == Status::Success {
        let schemas = counted(args.paths.len() - unreadable_count, "schema");
        output.print_error(&format!("checked {schemas}: {counts}\n"));
    }
    if counts.errors > 0 { status.max(Status::Diagnostics) } else { status }
}

/// Prints the diagnostics of the `document` at `path` with their default levels, and counts them.
fn print_diagnostics(
    path: &Path,
    document: &SchemaDocument,
    reporter: &mut Reporter,
    output: &mut CommandOutput,
) -> Counts {
    let levels = Levels::default();
    let diagnostics = document.errors().into_iter().map(|error| (levels.of(&error), error));

    let path = path.with_slashes();
    let report = ReportedFile::new(&path, &document.source.text, diagnostics.collect())
        .hiding(document.loaded.secrets());
    output.print(reporter.file(&report));
    report.counts()
}

/// Prints the schema at `path` in another form. `render` returns `None` if the schema has errors.
fn convert(
    path: &Path,
    render: fn(&SchemaDocument) -> Option<String>,
    output: &mut CommandOutput,
) -> Status {
    let document = match SchemaDocument::open(path, false) {
        Ok(document) => document,
        Err(error) => return report_open_error(&error, output),
    };
    report_config_warnings(&document.config_warnings, output);

    let Some(text) = render(&document) else {
        report_errors(&document.source, document.errors(), document.loaded.secrets(), output);
        output.error(&format!("`{}` has errors, nothing was printed", path.with_slashes()));
        return Status::Diagnostics;
    };
    output.print_content(text.as_bytes());
    Status::Success
}

/// Prints a schema that all samples match.
fn infer(args: &SchemaInferArgs, output: &mut CommandOutput) -> Status {
    match infer_schema(&args.paths, args.required) {
        Ok(schema) => {
            output.print_content(schema.as_bytes());
            Status::Success
        }
        Err(InferError::Read(problem)) => report_open_error(&problem.into(), output),
        Err(InferError::Syntax(source, errors)) => {
            report_errors(&source, errors, &[], output);
            Status::Diagnostics
        }
    }
}

/// Prints the `errors` of a file to standard error, without its `secrets`.
fn report_errors(
    source: &Source,
    errors: Vec<Diagnostic>,
    secrets: &[Span],
    output: &mut CommandOutput,
) {
    let path = source.path.with_slashes();
    let errors = errors.into_iter().map(|error| (Level::Deny, error)).collect();
    let report = ReportedFile::new(&path, &source.text, errors).hiding(secrets);
    output.print_error(&Reporter::new(Format::Text, output.error_style()).file(&report));
}
