//! The command line. It parses the arguments (`args`) and runs one of the `commands`, which builds its own text and prints
//! it with the streams, tables, and diffs in `output`.
//!
//! The work of a command is done by [`crate::project`]. The command line never imports a language or a provider.

mod args;
mod commands;
mod files;
mod hints;
mod output;
mod status;

use args::terraform_flags::TerraformFlags;
use args::{Cli, Color, Command, config_flag, habits};
use clap::{ArgMatches, CommandFactory, FromArgMatches};
use commands::lint::LintCommand;
use commands::{
    environments, eval, explain, fmt, graph, init, lint, lints, lsp, migrate, packaging, providers,
    schema, upgrade,
};
use output::CommandOutput;
use status::Status;
use std::ffi::OsString;
use std::process::ExitCode;

/// Runs the program with these arguments. The first is the name of the program.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    run_command(arguments.into_iter().collect()).into()
}

fn run_command(mut arguments: Vec<OsString>) -> Status {
    let mut program = Cli::command();
    habits::move_flags_before_separator(&mut arguments, &program);
    let terraform_flags = TerraformFlags::take(&mut arguments);

    let (cli, matches) = match parse(&mut program, &arguments) {
        Ok(parsed) => parsed,
        Err(mut error) => {
            habits::suggest_spelling(&mut error, &arguments, &program);
            return print_clap_error(&error);
        }
    };

    // Only the matches know in which order the flags were given.
    let matches = match matches.subcommand() {
        Some((_, command_matches)) => command_matches,
        None => &matches,
    };

    match &cli.command {
        Command::Fmt(args) => fmt::run(args, terraform_flags),
        Command::Lint(args) => lint::run(LintCommand::Lint, args, matches),
        Command::Check(args) => {
            lint::run(LintCommand::Check { canonical: args.canonical.is_set }, &args.lint, matches)
        }
        Command::Eval(args) => eval::run(args, matches),
        Command::Environments(args) => environments::run(args),
        Command::Explain(args) => explain::run(args),
        Command::Lints(args) => lints::run(args),
        Command::Providers(args) => providers::run(args),
        Command::Graph(args) => graph::run(args),
        Command::Upgrade(args) => upgrade::run(args),
        Command::Migrate(args) => migrate::run(args),
        Command::Schema(command) => schema::run(command),
        Command::Init(args) => init::run(args),
        Command::Lsp { .. } => lsp::run(),
        Command::Completions { shell } => packaging::completions(*shell),
        Command::Man => packaging::man(),
    }
}

fn parse(
    program: &mut clap::Command,
    arguments: &[OsString],
) -> Result<(Cli, ArgMatches), clap::Error> {
    let matches = program.try_get_matches_from_mut(arguments)?;
    if let Some((_, command_matches)) = matches.subcommand() {
        config_flag::check_conflicts(command_matches)?;
    }

    #[cfg_attr(not(windows), expect(unused_mut))]
    let mut cli = Cli::from_arg_matches(&matches)?;

    #[cfg(windows)]
    args::wildcards::expand_paths(&mut cli.command);
    Ok((cli, matches))
}

/// Prints an error in the arguments, or the help or the version, which clap also returns as errors.
fn print_clap_error(error: &clap::Error) -> Status {
    if error.use_stderr() {
        // If standard error cannot be written to, the error cannot be reported.
        let _ = error.print();
        return Status::Usage;
    }

    match error.print() {
        Ok(()) => Status::Success,
        Err(failure) => {
            CommandOutput::new(Color::Auto).report_write_failure(Status::Success, &failure)
        }
    }
}
