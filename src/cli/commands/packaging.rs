//! `rf completions` and `rf man`, for packages of the program.

use crate::cli::args::{Cli, Color};
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use clap::CommandFactory;
use clap_complete::Shell;

/// Prints the completion script for `shell`.
pub(crate) fn completions(shell: Shell) -> Status {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "rf", &mut script);
    print(&script)
}

/// Prints the manual pages of the program and of each command.
pub(crate) fn man() -> Status {
    let mut program = Cli::command();
    program.build();
    let commands = program.get_subcommands().filter(|command| command.get_name() != "help");

    let mut pages = Vec::new();
    for command in std::iter::once(&program).chain(commands) {
        // Rendering into memory does not fail.
        let _ = clap_mangen::Man::new(command.clone()).render(&mut pages);
    }
    print(&pages)
}

fn print(bytes: &[u8]) -> Status {
    let mut output = CommandOutput::new(Color::Never);
    output.print(bytes);
    output.finish(Status::Success)
}
