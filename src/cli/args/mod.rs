//! The commands and their shared flags, with their help. The larger commands define their own in [`super::commands`].

pub(super) mod config_flag;
pub(super) mod environment_flags;
pub(super) mod habits;
pub(super) mod terraform_flags;
#[cfg(windows)]
pub(super) mod wildcards;

use super::commands::lint::LintArgs;
use super::commands::{environments, eval, graph, migrate, providers, upgrade};
use crate::config::{Globs, Located};
use crate::report::Format;
use crate::source::file_types::Language;
use crate::span::Span;
use clap::{Args, Parser, Subcommand, ValueEnum};
use config_flag::ConfigFlag;
use std::path::PathBuf;

const STATUSES: &str = "\
Exit codes:
  0  no errors (warnings are allowed)
  1  errors, or a failed check
  2  invalid arguments or configuration
  4  a file was unreadable or unwritable; other files were still processed";

const EVERYDAY_COMMANDS: &str = "\
Everyday commands:
  rf fmt         format all HCL files in this directory
  rf lint --fix  apply safe fixes, and report what's left
  rf check       lint and check formatting without changing anything, for CI and hooks";

const FURTHER_READING: &str = "\
Run `rf help COMMAND` for details. The manual is in the `docs` directory of the source code,
and `docs/hooks.md` shows how to set up a pre-commit hook.";

const CHECK_EXAMPLES: &str = "\
Examples:
  rf check                  report diagnostics and unformatted files
  rf check -D mistakes      also fail on likely mistakes, for hooks and CI
  rf check --fix            apply safe fixes, then format
  rf check --diff           show what --fix would change
  rf check --format github  annotate a pull request";

const FMT_EXAMPLES: &str = "\
Examples:
  rf fmt                           format all HCL files in this directory
  rf fmt --check                   list unformatted files, for CI
  rf fmt --canonical               simplify and sort in every language
  rf fmt --diff modules/           show what would change
  rf fmt main.tf job.nomad         format two files
  rf fmt --stdin-filename x.tf -   format standard input

The `terraform fmt` flags also work: -check, -diff, -recursive, -list=false, -write=false, and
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

const SKIP_COMMENT: &str = "\
To leave an attribute or block as it is, write `# rf-fmt: skip` above it.";

const ALLOW_COMMENT: &str = "\
To silence a lint for one attribute or block, write `# rf-lint: allow(NAME)` above it.";

const SCHEMA_EXAMPLES: &str = "\
Examples:
  rf schema check service.schema.hcl                report errors in a schema
  rf schema docs service.schema.hcl > SERVICE.md    generate its documentation
  rf schema infer config/*.hcl > config.schema.hcl  generate a schema from these files
  rf schema bundle service.schema.hcl               inline its imports";

const LSP_OPTIONS: &str = "\
Initialization options:
  diagnosticMode  \"openFilesOnly\" (default) or \"workspace\"
  config          a configuration file to use instead of the nearest rf-lint.toml
  diagnostics, formatting, codeActions, hover, completion, definition, references, rename,
  highlight, symbols, folding, selectionRanges, semanticTokens, links, signatureHelp, inlayHints
                  set to `false` to turn the feature off
  environment     show inlay hints for this environment only";

/// A formatter and linter for Terraform, OpenTofu, Terragrunt, Nomad, Packer, Docker Bake, Rootform, and other HCL.
#[derive(Parser, Debug)]
#[command(name = "rf", bin_name = "rf", version, max_term_width = 100)]
#[command(help_template = format!(
    "{{about}}\n\n{EVERYDAY_COMMANDS}\n\n{{usage-heading}} {{usage}}\n\n{{all-args}}{{after-help}}"
))]
#[command(after_help = format!("{STATUSES}\n\n{FURTHER_READING}"))]
pub(super) struct Cli {
    /// The command to run
    #[command(subcommand)]
    pub(super) command: Command,
}

// Only the command that runs gets its arguments built. The doc comment of an `Args` struct would then replace the
// command's description, so those structs have plain comments.
#[derive(Subcommand, Debug)]
#[command(defer = true)]
pub(super) enum Command {
    /// Lint HCL files and check their formatting, or fix and format them with --fix
    #[command(after_help = STATUSES, after_long_help = format!("{CHECK_EXAMPLES}\n\n{STATUSES}"))]
    Check(CheckArgs),
    /// Format HCL files
    ///
    /// Plain HCL, schemas, Bake, and Rootform get the canonical form. It unwraps `"${var.x}"`, turns `(3)` and
    /// `true ? "a" : "b"` into literals, and puts a block's attributes above its nested blocks. Outside Rootform, it
    /// only computes a constant whose result is a string, so `60 * 60` stays. It doesn't respell numbers, and sorts neither
    /// names nor the top level. `rf lint` reports the constant conditionals whose result isn't a string.
    ///
    /// Terraform comes out as from `terraform fmt`, and other languages only get their whitespace fixed, unless you
    /// pass --canonical.
    #[command(after_help = format!("{SKIP_COMMENT}\n\n{STATUSES}"))]
    #[command(after_long_help = format!("{FMT_EXAMPLES}\n\n{SKIP_COMMENT}\n\n{STATUSES}"))]
    #[command(visible_alias = "format")]
    Fmt(FmtArgs),
    /// Lint HCL files, or fix them with --fix
    #[command(after_help = format!("{ALLOW_COMMENT}\n\n{STATUSES}"))]
    #[command(after_long_help = format!("{LINT_EXAMPLES}\n\n{ALLOW_COMMENT}\n\n{STATUSES}"))]
    Lint(LintArgs),
    /// Explain a lint or a diagnostic code
    Explain(ExplainArgs),
    /// List all lints
    Lints(LintsArgs),
    /// Print the value of a Terraform expression in each environment
    #[command(after_help = STATUSES, after_long_help = format!("{}\n\n{STATUSES}", eval::EXAMPLES))]
    Eval(eval::EvalArgs),
    /// List each Terraform root module's environments and unknown variables
    Environments(environments::EnvironmentsArgs),
    /// List the Terraform providers in use and the schemas they're checked against
    Providers(providers::ProvidersArgs),
    /// Migrate Terraform modules to a new provider version
    #[command(after_help = STATUSES, after_long_help = format!("{}\n\n{STATUSES}", upgrade::EXAMPLES))]
    Upgrade(upgrade::UpgradeArgs),
    /// Migrate Rootform files written before language version 0.1.0
    #[command(after_help = STATUSES, after_long_help = format!("{}\n\n{STATUSES}", migrate::EXAMPLES))]
    Migrate(migrate::MigrateArgs),
    /// Draw a Rootform dialect
    #[command(after_long_help = graph::EXAMPLES)]
    Graph(graph::GraphArgs),
    /// Check, document, infer, or bundle schemas
    #[command(after_long_help = format!("{SCHEMA_EXAMPLES}\n\n{STATUSES}"))]
    #[command(subcommand)]
    Schema(SchemaCommand),
    /// Create an rf-lint.toml with the main settings and their defaults
    ///
    /// If a parent directory already has a configuration, the new file just extends it.
    Init(InitArgs),
    /// Start the language server for editors
    ///
    /// The server speaks LSP over stdin and stdout, and is normally started by your editor.
    /// See "Editors" in the manual for setup instructions.
    #[command(after_long_help = LSP_OPTIONS)]
    Lsp {
        /// Communicate over stdin and stdout (the default)
        #[arg(long)]
        stdio: bool,
    },
    /// Print a shell completion script
    Completions {
        /// The shell to generate completions for
        shell: clap_complete::Shell,
    },
    /// Print the man page
    Man,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
pub(super) enum TextOrJson {
    Text,
    Json,
}

// Arguments that select files and their configuration.
#[derive(Args, Debug)]
pub(super) struct FileArgs {
    /// Files and directories, or `-` for standard input [default: the current directory]
    ///
    /// Directories are searched for Terraform, OpenTofu, Terragrunt, Nomad, Packer, Docker Bake, and
    /// Rootform files, other `*.hcl` files, and anything in `include`. A file passed directly is
    /// treated as HCL unless its name or `#!` line says otherwise.
    #[arg(value_name = "PATH", help_heading = None)]
    pub(super) paths: Vec<PathBuf>,

    /// File name for standard input [default: guessed from the blocks in the text]
    ///
    /// The name determines the language and configuration. With this flag, `-` is optional.
    #[arg(long, value_name = "NAME")]
    pub(super) stdin_filename: Option<PathBuf>,

    /// Include files ignored by `.gitignore`, `.ignore`, or Git's excludes
    ///
    /// `rf lint` always reads the ignored files that a tool loads, but only reports their syntax errors.
    #[arg(long)]
    pub(super) no_ignore: bool,

    /// Skip these files and directories, in addition to `exclude` (repeatable)
    ///
    /// The glob is relative to the current directory. Use `**/test` to match at any depth.
    #[arg(long, value_name = "GLOB", value_parser = parse_exclude_glob)]
    pub(super) exclude: Vec<Globs>,

    /// Apply `exclude` even to files passed on the command line
    ///
    /// Also skips tool-managed directories like `.terraform` and `.rootform`. If the name given for
    /// standard input is excluded, the input is passed through unchanged.
    #[arg(long)]
    pub(super) force_exclude: bool,

    #[command(flatten)]
    pub(super) config: ConfigFlag,

    /// Ignore all configuration files
    #[arg(long)]
    pub(super) no_config: bool,

    /// When to use colors [default: auto]
    ///
    /// `auto` uses colors on a terminal, unless `NO_COLOR` is set. `CLICOLOR_FORCE` turns them on anywhere.
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    pub(super) color: Color,

    #[command(flatten)]
    pub(super) jobs: JobsFlag,
}

// The limit on threads that all commands for many files share.
#[derive(Args, Clone, Copy, Debug)]
pub(super) struct JobsFlag {
    /// Number of threads [default: one per CPU]
    #[arg(
        short = 'j',
        long = "jobs",
        value_name = "N",
        value_parser = parse_count,
        default_value_t = 0,
        hide_default_value = true
    )]
    pub(super) threads: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
pub(super) enum Color {
    Auto,
    Always,
    Never,
}

// The switch that `rf fmt` and `rf check` share.
#[derive(Args, Debug)]
pub(super) struct CanonicalFlag {
    /// Unwrap `"${…}"`, write constants as literals, and order attributes in every language
    ///
    /// `"${var.name}"` becomes `var.name`, `true ? "a" : "b"` becomes `"a"`, and attributes move above
    /// nested blocks. Plain HCL, schemas, Bake, and Rootform get this form without the flag. To make it
    /// permanent for the others, set `canonical = true` under `[fmt]` in rf-lint.toml.
    #[arg(long = "canonical", id = "canonical", help_heading = None)]
    pub(super) is_set: bool,
}

#[derive(Args, Debug)]
pub(super) struct CheckArgs {
    #[command(flatten)]
    pub(super) canonical: CanonicalFlag,

    #[command(flatten)]
    pub(super) lint: LintArgs,
}

#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub(super) struct FmtArgs {
    /// List unformatted files without changing them, and exit with 1 if there are any
    #[arg(long)]
    pub(super) check: bool,

    /// Print a diff instead of writing files, and exit with 1 if it isn't empty
    #[arg(long)]
    pub(super) diff: bool,

    #[command(flatten)]
    pub(super) canonical: CanonicalFlag,

    /// Order the attributes of plain HCL files as this schema declares them
    ///
    /// By default, the schema comes from the configuration or the file itself.
    #[arg(long, value_name = "FILE")]
    pub(super) schema: Option<PathBuf>,

    /// Exit with 1 if any file was changed
    #[arg(long)]
    pub(super) exit_non_zero_on_format: bool,

    /// Don't print the names of changed files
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
    /// Write only the recommended settings: `canonical`, `mistakes`, and `complete`
    #[arg(long, conflicts_with = "schema")]
    pub(super) recommended: bool,

    /// Print the JSON Schema for rf-lint.toml instead of creating a file
    #[arg(long)]
    pub(super) schema: bool,
}

#[derive(Subcommand, Debug)]
pub(super) enum SchemaCommand {
    /// Print a language's built-in schema
    Show {
        /// The language, such as `nomad` or `terragrunt`
        language: String,
    },
    /// Report errors in schema documents
    Check(SchemaCheckArgs),
    /// Generate Markdown documentation for a schema
    Docs {
        /// The schema file
        #[arg(value_name = "FILE")]
        path: PathBuf,
    },
    /// Generate a schema from existing files
    ///
    /// An attribute is given a type when all files agree on it. A body is left open if the files
    /// disagree on whether a name is an attribute or a block, or on its number of labels.
    Infer(SchemaInferArgs),
    /// Combine a schema and its imports into one document
    ///
    /// The result accepts the same files. Comments are dropped.
    Bundle {
        /// The schema file
        #[arg(value_name = "FILE")]
        path: PathBuf,
    },
}

#[derive(Args, Debug)]
pub(super) struct SchemaCheckArgs {
    /// The schema files
    #[arg(value_name = "FILE", required = true)]
    pub(super) paths: Vec<PathBuf>,

    /// Use the latest draft, 2026-09, for all schemas
    #[arg(long)]
    pub(super) strict_schemas: bool,

    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    pub(super) format: Format,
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
    /// A lint (`duplicate-attribute`), a group (`style`), a Rootform code (`HCL_PARSE`), or `mistakes`
    pub(super) name: String,
}

#[derive(Args, Debug)]
pub(super) struct LintsArgs {
    /// Only list lints for this language
    #[arg(long, value_name = "NAME", value_parser = Language::names())]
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

pub(super) fn parse_count(text: &str) -> Result<usize, &'static str> {
    text.parse().map_err(|_| "expected a whole number")
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn help_of_a_command_has_the_description_from_the_list_of_commands() {
        let list = Cli::command();
        let mut built = Cli::command();
        built.build();

        for listed in list.get_subcommands() {
            let command = built.find_subcommand(listed.get_name()).unwrap();
            assert_eq!(command.get_about(), listed.get_about());
            assert_eq!(command.get_long_about(), listed.get_long_about());
        }
    }
}
