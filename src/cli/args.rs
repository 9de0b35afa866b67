//! The arguments of every command, with their help.

use super::lint::LintArgs;
use super::{environments, eval, graph, migrate, providers, upgrade};
use crate::config::{Globs, Located};
use crate::report::OutputFormat;
use crate::source::file_types;
use crate::span::Span;
use clap::{Args, Parser, Subcommand, ValueEnum};
use std::path::PathBuf;

const STATUSES: &str = "\
Exit statuses:
  0  no errors; there may be warnings
  1  an error, or a check that failed
  2  invalid arguments or configuration
  4  a file could not be read or written; other files were still processed";

const CHECK_EXAMPLES: &str = "\
Examples:
  rf check                  report diagnostics and files that are not formatted
  rf check -D mistakes      also fail on likely mistakes, for hooks and CI
  rf check --fix            apply safe fixes, and then format
  rf check --diff           show what --fix would change
  rf check --format github  annotate a pull request";

const FMT_EXAMPLES: &str = "\
Examples:
  rf fmt                           format all HCL files in this directory
  rf fmt --check                   list files that are not formatted, for CI
  rf fmt --diff modules/           show what would change
  rf fmt main.tf job.nomad         format two files
  rf fmt --stdin-filename x.tf -   format standard input

The flags of `terraform fmt` work too: -check, -diff, -recursive, -list=false, -write=false and
-no-color. Unlike --diff, -diff also writes the files.";

const LINT_EXAMPLES: &str = "\
Examples:
  rf lint                              check all HCL files in this directory
  rf lint -D mistakes                  fail on likely mistakes, for hooks and CI
  rf lint -D warnings                  fail on every warning
  rf lint -A style -W pedantic         set the levels of two groups
  rf lint --fix                        apply safe fixes
  rf lint --diff --unsafe-fixes        show what all fixes would change
  rf lint --select suspicious,style    run only these groups
  rf lint --format concise main.tf     print one line per diagnostic
  rf lint --format json | jq .summary
  rf lint --report sarif=rf.sarif      also write a report for code scanning";

const SCHEMA_EXAMPLES: &str = "\
Examples:
  rf schema check service.schema.hcl                report errors in a schema
  rf schema docs service.schema.hcl > SERVICE.md    write its reference
  rf schema infer config/*.hcl > config.schema.hcl  write a schema for these files
  rf schema bundle service.schema.hcl               include its imports";

const LSP_OPTIONS: &str = "\
Initialization options:
  diagnosticMode  \"openFilesOnly\" (default) or \"workspace\"
  config          configuration of all files, instead of the nearest rf-lint.toml
  diagnostics, formatting, codeActions, hover, completion, definition, references, rename,
  highlight, symbols, folding, selectionRanges, semanticTokens, links, signatureHelp, inlayHints
                  `false` switches the feature off
  environment     the only environment whose values inlay hints show";

/// A formatter and linter for HCL.
#[derive(Parser, Debug)]
#[command(name = "rf", bin_name = "rf", version, after_help = STATUSES, max_term_width = 100)]
pub(super) struct Cli {
    /// The command to run
    #[command(subcommand)]
    pub(super) command: Command,
}

#[derive(Subcommand, Debug)]
pub(super) enum Command {
    /// Check the format of HCL files and lint them; with --fix, fix and then format them
    #[command(after_help = STATUSES, after_long_help = format!("{CHECK_EXAMPLES}\n\n{STATUSES}"))]
    Check(LintArgs),
    /// Format HCL files
    #[command(after_help = STATUSES, after_long_help = format!("{FMT_EXAMPLES}\n\n{STATUSES}"))]
    #[command(visible_alias = "format")]
    Fmt(FmtArgs),
    /// Check HCL files, and fix problems with --fix
    #[command(after_help = STATUSES, after_long_help = format!("{LINT_EXAMPLES}\n\n{STATUSES}"))]
    Lint(LintArgs),
    /// Explain a lint or a diagnostic code
    Explain(ExplainArgs),
    /// List all lints
    Lints(LintsArgs),
    /// Print the value of a Terraform expression in each environment
    #[command(after_help = STATUSES, after_long_help = format!("{}\n\n{STATUSES}", eval::EXAMPLES))]
    Eval(eval::EvalArgs),
    /// List the environments of Terraform root modules, and the variables that stay unknown
    Environments(environments::EnvironmentsArgs),
    /// List the Terraform providers in use, and the schemas that check them
    Providers(providers::ProvidersArgs),
    /// Update Terraform modules for a new version of a provider
    #[command(after_help = STATUSES, after_long_help = format!("{}\n\n{STATUSES}", upgrade::EXAMPLES))]
    Upgrade(upgrade::UpgradeArgs),
    /// Update Rootform files from before language 0.1.0
    #[command(after_help = STATUSES, after_long_help = format!("{}\n\n{STATUSES}", migrate::EXAMPLES))]
    Migrate(migrate::MigrateArgs),
    /// Draw a Rootform dialect
    #[command(after_long_help = graph::EXAMPLES)]
    Graph(graph::GraphArgs),
    /// Check, document, infer or bundle schemas
    #[command(after_long_help = format!("{SCHEMA_EXAMPLES}\n\n{STATUSES}"))]
    Schema(SchemaArgs),
    /// Create an rf-lint.toml with all settings and their defaults
    ///
    /// Below another configuration, the new file only extends that configuration.
    Init(InitArgs),
    /// Start the language server for editors
    ///
    /// The server speaks the Language Server Protocol on standard input and output. Editors start it;
    /// docs/editors.md contains their settings.
    #[command(after_long_help = LSP_OPTIONS)]
    Lsp {
        /// Use standard input and output, which is the default
        #[arg(long)]
        stdio: bool,
    },
    /// Print a completion script for a shell
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
    /// Print the manual page
    Man,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
pub(super) enum TextOrJson {
    Text,
    Json,
}

/// Arguments that select files and their configuration.
#[derive(Args, Debug)]
pub(super) struct FileArgs {
    /// Files and directories; `-` is standard input [default: the current directory]
    ///
    /// In directories, the files of Terraform, OpenTofu, Terragrunt, Nomad, Packer, Docker Bake and
    /// Rootform are processed, all other `*.hcl` files, and files that the configuration includes.
    /// A file that is named is skipped if its name or its `#!` line shows another format.
    #[arg(value_name = "PATH", help_heading = None)]
    pub(super) paths: Vec<PathBuf>,

    /// File name for standard input [default: guessed from the blocks in the text]
    ///
    /// The name determines the language and the configuration. `-` can be omitted.
    #[arg(long, value_name = "NAME")]
    pub(super) stdin_filename: Option<PathBuf>,

    /// Include files that are ignored by `.gitignore`, `.ignore` or git's excludes
    ///
    /// `rf lint` always reads ignored and excluded files that belong to the source root of a Rootform
    /// file, but reports nothing in them.
    #[arg(long)]
    pub(super) no_ignore: bool,

    /// Skip these files and directories, in addition to `exclude`; can be repeated
    ///
    /// The glob is relative to the current directory, as in `examples` or `**/test`.
    #[arg(long, value_name = "GLOB", value_parser = parse_exclude_glob)]
    pub(super) exclude: Vec<Globs>,

    /// Apply `exclude` also to files that are named on the command line
    ///
    /// Files in the directories of tools, such as `.terraform` and `.rootform`, are skipped too. If
    /// the name of standard input is excluded, the text is returned unchanged.
    #[arg(long)]
    pub(super) force_exclude: bool,

    /// Use this configuration for all files, instead of the nearest `rf-lint.toml`
    #[arg(long, value_name = "FILE", conflicts_with = "no_config")]
    pub(super) config: Option<PathBuf>,

    /// Use no configuration
    #[arg(long)]
    pub(super) no_config: bool,

    /// When to use colors [default: auto]
    ///
    /// `auto` uses colors on a terminal, unless `NO_COLOR` is set.
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    pub(super) color: Color,

    /// Number of threads [default: one per CPU]
    #[arg(
        short = 'j',
        long = "jobs",
        value_name = "N",
        default_value_t = 0,
        hide_default_value = true
    )]
    pub(super) jobs: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
pub(super) enum Color {
    Auto,
    Always,
    Never,
}

#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(super) struct FmtArgs {
    /// Write nothing; list files that are not formatted, and exit with status 1 if there are any
    #[arg(long)]
    pub(super) check: bool,

    /// Write nothing; print a unified diff, and exit with status 1 if there are changes
    #[arg(long)]
    pub(super) diff: bool,

    /// Exit with status 1 if a file was changed
    #[arg(long)]
    pub(super) exit_non_zero_on_format: bool,

    /// Do not print the names of changed files
    #[arg(short, long)]
    pub(super) quiet: bool,

    /// As in `cargo fmt --all`; subdirectories are always included
    #[arg(long, hide = true)]
    all: bool,

    #[command(flatten)]
    pub(super) files: FileArgs,
}

#[derive(Args, Debug)]
pub(super) struct InitArgs {
    /// Print the JSON Schema of rf-lint.toml, for editors, and write no file
    #[arg(long)]
    pub(super) schema: bool,
}

#[derive(Args, Debug)]
pub(super) struct SchemaArgs {
    /// The command to run
    #[command(subcommand)]
    pub(super) command: SchemaCommand,
}

#[derive(Subcommand, Debug)]
pub(super) enum SchemaCommand {
    /// Print the built-in schema of a language
    Show {
        /// The language, such as `nomad` or `terragrunt`
        language: String,
    },
    /// Report errors in schema documents
    Check(SchemaCheckArgs),
    /// Write the reference of a schema as Markdown
    Docs {
        /// The document
        #[arg(value_name = "FILE")]
        path: PathBuf,
    },
    /// Write a schema that all given files match
    ///
    /// Attributes get a type if it is the same in all files. Bodies stay open if the files disagree on
    /// what a name is or on the number of labels.
    Infer(SchemaInferArgs),
    /// Combine a schema and its imports in one document
    ///
    /// The result accepts the same files. Comments are not included.
    Bundle {
        /// The document
        #[arg(value_name = "FILE")]
        path: PathBuf,
    },
}

#[derive(Args, Debug)]
pub(super) struct SchemaCheckArgs {
    /// The schema documents
    #[arg(value_name = "FILE", required = true)]
    pub(super) paths: Vec<PathBuf>,

    /// Use the latest draft, 2026-09, for all schemas
    #[arg(long)]
    pub(super) strict_schemas: bool,

    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    pub(super) format: OutputFormat,
}

#[derive(Args, Debug)]
pub(super) struct SchemaInferArgs {
    /// The files, in native syntax or JSON
    #[arg(value_name = "FILE", required = true)]
    pub(super) paths: Vec<PathBuf>,

    /// Make attributes and blocks required if they are always present
    #[arg(long)]
    pub(super) required: bool,
}

#[derive(Args, Debug)]
pub(super) struct ExplainArgs {
    /// A lint such as `duplicate-attribute`, a group such as `style`, `mistakes`, or a code such as `HCL_PARSE`
    pub(super) name: String,
}

#[derive(Args, Debug)]
pub(super) struct LintsArgs {
    /// Only list the lints that check this language
    #[arg(long, value_name = "NAME", value_parser = file_types::names())]
    pub(super) language: Option<String>,

    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    pub(super) format: TableFormat,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
pub(super) enum TableFormat {
    /// A list for each group
    Text,
    /// A table for a README
    Markdown,
    /// A JSON array
    Json,
}

/// Parses a value of `--exclude`.
pub(super) fn parse_exclude_glob(pattern: &str) -> Result<Globs, String> {
    let located = Located { value: pattern.to_owned(), span: Span::default() };
    Globs::for_exclusion_flag(vec![located]).map_err(|mut faults| faults.swap_remove(0).value)
}
