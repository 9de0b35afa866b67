//! The command line: arguments, terminal output, and one module per command. The commands use
//! [`crate::project`].

mod args;
mod checkout;
mod diff;
mod environment_flags;
mod environments;
mod eval;
mod explain;
mod files;
mod fmt;
mod graph;
mod habits;
mod init;
mod lint;
mod lints;
mod lsp;
mod migrate;
mod output;
mod packaging;
mod progress;
mod providers;
mod reports;
mod save_schemas;
mod schema;
mod settings;
mod statistics;
mod status;
mod summary;
mod table;
mod terraform_flags;
mod tflint;
mod upgrade;

pub use status::Status;

use args::{Cli, Color, Command};
use clap::{CommandFactory, FromArgMatches};
use output::Output;
use std::ffi::OsString;

/// Runs the program with these arguments. The first is the name of the program.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> Status {
    let mut program = Cli::command();
    let mut arguments = arguments.into_iter().collect();
    habits::move_flags_before_separator(&mut arguments, &program);
    let terraform = terraform_flags::TerraformFlags::take(&mut arguments);

    let parsed = program
        .try_get_matches_from_mut(&arguments)
        .and_then(|matches| Ok((Cli::from_arg_matches(&matches)?, matches)));
    let (cli, matches) = match parsed {
        Ok(parsed) => parsed,
        Err(mut error) => {
            habits::suggest_spelling(&mut error, &arguments, &program);

            // Help and version are not errors.
            let status = if error.use_stderr() { Status::Usage } else { Status::Success };
            return match error.print() {
                // If standard error cannot be written to, the error cannot be reported.
                Ok(()) => status,
                Err(_) if error.use_stderr() => status,
                Err(failure) => Output::new(Color::Auto).unwritten(status, &failure),
            };
        }
    };

    let own_matches = matches.subcommand().map_or(&matches, |(_, own)| own);
    match &cli.command {
        Command::Fmt(args) => fmt::run(args, terraform, &arguments),
        Command::Lint(args) => lint::run(args, own_matches, false),
        Command::Check(args) => lint::run(args, own_matches, true),
        Command::Eval(args) => eval::run(args, own_matches),
        Command::Environments(args) => environments::run(args),
        Command::Explain(args) => explain::run(args),
        Command::Lints(args) => lints::run(args),
        Command::Providers(args) => providers::run(args),
        Command::Graph(args) => graph::run(args),
        Command::Upgrade(args) => upgrade::run(args),
        Command::Migrate(args) => migrate::run(args),
        Command::Schema(args) => schema::run(args),
        Command::Init(args) => init::run(args),
        Command::Lsp { .. } => lsp::run(),
        Command::Completions { shell } => packaging::completions(*shell),
        Command::Man => packaging::man(),
    }
}
