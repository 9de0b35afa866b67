//! `rf graph`: draws a Rootform dialect.

use crate::cli::args::Color;
use crate::cli::files;
use crate::cli::output::CommandOutput;
use crate::cli::output::problems::report_problems;
use crate::cli::output::progress::with_progress;
use crate::cli::status::Status;
use crate::project::rootform::dialect_graph::DialectGraphError;
use crate::project::{Overrides, Project};
use crate::suggest::did_you_mean;
use crate::text::{PathText, quoted};
use clap::{Args, ValueEnum};
use std::path::PathBuf;

pub(crate) const EXAMPLES: &str = "\
Examples:
  rf graph dialects/aws | dot -Tsvg > aws.svg    draw a dialect with Graphviz
  rf graph --rule subnet dialects/aws            draw a rule and its neighbors
  rf graph --format mermaid dialects/aws         print a diagram for Markdown";

#[derive(Args, Debug)]
pub(crate) struct GraphArgs {
    /// The dialect's directory or files [default: the current directory]
    ///
    /// Each box is a concept with the rules that assign it, or a rule without a concept. Arrows are
    /// relations, contexts (dashed) and contributions (bold). Concepts without a rule and arrows that
    /// never reach their target are red.
    #[arg(value_name = "PATH")]
    pub(in crate::cli) paths: Vec<PathBuf>,

    /// Only draw this rule and its neighbors
    #[arg(long, value_name = "NAME")]
    pub(super) rule: Option<String>,

    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "dot")]
    pub(super) format: GraphFormat,

    /// When to use colors in messages [default: auto]
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    pub(super) color: Color,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
pub(super) enum GraphFormat {
    /// Graphviz DOT
    Dot,
    /// A diagram that GitHub and GitLab render in Markdown
    Mermaid,
}

/// Runs the command.
pub(crate) fn run(args: &GraphArgs) -> Status {
    let mut output = CommandOutput::new(args.color);
    let status = match files::open_paths(&args.paths, Overrides::default(), &mut output) {
        Ok(mut project) => print_graph(&mut project, args, &mut output),
        Err(status) => status,
    };
    output.finish(status)
}

fn print_graph(project: &mut Project, args: &GraphArgs, output: &mut CommandOutput) -> Status {
    with_progress(project, Project::check);
    let status = report_problems(project.problems(), output);

    let graph = match project.dialect_graph(args.rule.as_deref()) {
        Ok(graph) => graph,
        Err(error) => {
            output.error(&error_message(&error));
            return match error {
                DialectGraphError::UnknownRule { .. } => Status::Usage,
                _ => status.max(Status::Usage),
            };
        }
    };
    if graph.may_be_incomplete {
        output.warning("the dialect has errors, so parts of it may be missing; run `rf lint`");
    }

    let text = match args.format {
        GraphFormat::Dot => graph.to_dot(),
        GraphFormat::Mermaid => graph.to_mermaid(),
    };
    output.print_content(text.as_bytes());
    status
}

fn error_message(error: &DialectGraphError) -> String {
    match error {
        DialectGraphError::NoDialect => "no Rootform dialect found".to_owned(),
        DialectGraphError::SeveralDialects { directories } => {
            let directories: Vec<_> =
                directories.iter().map(|path| path.to_slash_lossy()).collect();
            format!("found several dialects; choose one of {}", quoted(&directories))
        }
        DialectGraphError::UnknownRule { name, suggestion: Some(suggestion) } => {
            format!("unknown rule `{name}`; {}", did_you_mean(suggestion))
        }
        DialectGraphError::UnknownRule { name, suggestion: None } => {
            format!("unknown rule `{name}`")
        }
    }
}
