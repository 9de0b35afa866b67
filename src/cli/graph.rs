//! `rf graph`: draws a Rootform dialect.

use super::args::Color;
use super::files::{report_config_errors, report_problems, with_progress};
use super::output::Output;
use super::status::Status;
use crate::project::{Overrides, Project};
use crate::rootform::graph::{Graph, dot, mermaid};
use crate::rootform::root::Root;
use crate::rootform::typing::SymbolKind;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::quoted;
use clap::{Args, ValueEnum};
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  rf graph dialects/aws | dot -Tsvg > aws.svg    draw a dialect with Graphviz
  rf graph --rule subnet dialects/aws            draw a rule and its neighbours
  rf graph --format mermaid dialects/aws         print a diagram for Markdown";

#[derive(Args, Debug)]
pub(super) struct GraphArgs {
    /// The directory of the dialect, or files of it [default: the current directory]
    ///
    /// Each box is a concept with the rules that assign it, or a rule without a concept. Arrows are
    /// relations, contexts (dashed) and contributions (bold). Concepts without a rule and arrows that
    /// never reach their target are red.
    #[arg(value_name = "PATH")]
    pub(super) paths: Vec<PathBuf>,

    /// Only draw this rule and its neighbours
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
    /// The language of Graphviz
    Dot,
    /// A diagram that GitHub and GitLab show in Markdown
    Mermaid,
}

/// Runs the command.
pub(super) fn run(args: &GraphArgs) -> Status {
    let mut output = Output::new(args.color);
    let status = match Project::open(&args.paths, Overrides::default()) {
        Ok(mut project) => graph(&mut project, args, &mut output),
        Err(errors) => report_config_errors(&errors, &mut output),
    };
    output.finish(status)
}

fn graph(project: &mut Project, args: &GraphArgs, output: &mut Output) -> Status {
    with_progress(project, Project::check);
    let status = report_problems(project.problems(), output);

    let dialects = project.dialect_roots();
    let [(_, root)] = dialects.as_slice() else {
        let directories: Vec<_> =
            dialects.iter().map(|(path, _)| path.display().to_string()).collect();
        output.error(&if directories.is_empty() {
            "no Rootform dialect found".to_owned()
        } else {
            format!("found several dialects; choose one of {}", quoted(&directories))
        });
        return status.max(Status::Usage);
    };

    let Some(graph) = Graph::new(root, args.rule.as_deref()) else {
        return output.usage_error(&unknown_rule(args.rule.as_deref().unwrap_or_default(), root));
    };
    if !root.is_whole() {
        output.warning("the dialect has errors, so parts of it may be missing; run `rf lint`");
    }

    let text = match args.format {
        GraphFormat::Dot => dot(&graph),
        GraphFormat::Mermaid => mermaid(&graph),
    };
    output.print_content(text.as_bytes());
    status
}

fn unknown_rule(name: &str, root: &Root) -> String {
    match similar_name(name, &root.names.of_kind(SymbolKind::Rule)) {
        Some(suggestion) => format!("unknown rule `{name}`; {}", did_you_mean(suggestion)),
        None => format!("unknown rule `{name}`"),
    }
}
