//! `rf schema`: checks schema documents, writes their reference, infers one from samples, and
//! bundles one with its imports.

use super::args::{Color, SchemaArgs, SchemaCommand};
use super::files::{report_open_error, unchecked};
use super::output::Output;
use super::status::Status;
use crate::diagnostic::Diagnostic;
use crate::lint::{Level, Levels};
use crate::messages::unresolved_schema;
use crate::project::OpenError;
use crate::project::schemas::{
    InferError, SchemaDocument, format_schema, infer_schema, schema_documents,
};
use crate::report::{Counts, FileReport, Format, OutputFormat, Reporter};
use crate::schema::{bundle, docs};
use crate::source::Source;
use crate::text::{counted, listed};
use std::path::{Path, PathBuf};

/// Runs the command.
pub(super) fn run(args: &SchemaArgs) -> Status {
    let mut output = Output::new(Color::Auto);
    let status = match &args.command {
        SchemaCommand::Check { paths, strict_schemas, format } => {
            check(paths, *strict_schemas, *format, &mut output)
        }
        SchemaCommand::Docs { path } => {
            print(path, &mut output, |SchemaDocument { loaded, .. }| {
                let title = loaded.schema.files.first().map(|file| title(&file.path));
                Some(docs::markdown(&loaded.schema, loaded.root?, &title.unwrap_or_default()))
            })
        }
        SchemaCommand::Bundle { path } => {
            print(path, &mut output, |SchemaDocument { loaded, .. }| {
                let text = bundle::bundle(&loaded.schema, loaded.root?, loaded.id.as_deref());
                Some(format_schema(text))
            })
        }
        SchemaCommand::Show { language } => show(language, &mut output),
        SchemaCommand::Infer { paths, required } => infer(paths, *required, &mut output),
    };
    output.finish(status)
}

fn show(language: &str, output: &mut Output) -> Status {
    let all = schema_documents();
    if let Some((_, text)) = all.iter().find(|(name, _)| *name == language) {
        output.print(text);
        return Status::Success;
    }

    let names: Vec<_> = all.iter().map(|(name, _)| *name).collect();
    let expected = listed(&names, "or");
    output.usage_error(&format!("no built-in schema for `{language}`: expected {expected}"))
}

/// Returns the name of a schema, without its extensions.
fn title(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let name = name.strip_suffix(".json").unwrap_or(&name);
    let name = name.strip_suffix(".hcl").unwrap_or(name);
    name.strip_suffix(".schema").unwrap_or(name).to_owned()
}

fn check(paths: &[PathBuf], strict: bool, format: OutputFormat, output: &mut Output) -> Status {
    let mut reporter = Reporter::of(format, output.style);
    let mut counts = Counts::default();
    let mut unread = 0;
    let mut status = Status::Success;
    output.print(reporter.begin().as_bytes());

    let levels = Levels::default();
    for path in paths {
        let document = match SchemaDocument::open(path, strict) {
            Ok(document) => document,
            Err(error) => {
                status = status.max(report_open_error(&error, output));
                let OpenError::Read(problem) = error else { return status };
                unread += 1;
                if format != OutputFormat::Text {
                    output.print(reporter.file(&unchecked(&problem, Level::Deny).report()));
                }
                continue;
            }
        };
        let errors = document.errors().into_iter().map(|error| (levels.of(&error), error));
        let path = path.display().to_string();
        let report = FileReport::new(&path, &document.source.text, errors.collect())
            .hiding(document.loaded.secrets());
        output.print(reporter.file(&report));
        counts += report.counts();
    }

    output.print(reporter.end(&Counts { errors: counts.errors + unread, ..counts }));
    if counts != Counts::default() || status == Status::Success {
        output.print_error(&format!(
            "checked {}: {counts}\n",
            counted(paths.len() - unread, "schema")
        ));
    }
    if counts.errors > 0 { status.max(Status::Diagnostics) } else { status }
}

/// Prints the result of `write` for a valid schema. `write` returns `None` if the schema has no
/// body.
fn print(
    path: &Path,
    output: &mut Output,
    write: impl FnOnce(&SchemaDocument) -> Option<String>,
) -> Status {
    let document = match SchemaDocument::open(path, false) {
        Ok(document) => document,
        Err(error) => return report_open_error(&error, output),
    };

    let loaded = &document.loaded;
    let broken = loaded.errors().next().is_some();
    let missing = loaded.faults.iter().any(|(_, fault)| fault.lint == unresolved_schema::NAME);
    let text = if broken || missing { None } else { write(&document) };
    if let Some(text) = text {
        output.print_content(text.as_bytes());
        return Status::Success;
    }

    report_errors(&document.source, document.errors(), loaded.secrets(), output);
    output.error(&format!("`{}` has errors, nothing was printed", path.display()));
    Status::Diagnostics
}

fn infer(paths: &[PathBuf], required: bool, output: &mut Output) -> Status {
    match infer_schema(paths, required) {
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

fn report_errors(
    source: &Source,
    errors: Vec<Diagnostic>,
    sensitive: &[crate::span::Span],
    output: &mut Output,
) {
    let path = source.path.display().to_string();
    let errors = errors.into_iter().map(|error| (Level::Deny, error)).collect();
    let report = FileReport::new(&path, &source.text, errors).hiding(sensitive);
    output.print_error(&Reporter::new(Format::Text, output.error_style()).file(&report));
}
