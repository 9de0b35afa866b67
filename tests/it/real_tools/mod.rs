//! Comparisons with the programs whose files `rf` reads. These tests are ignored by default, and
//! fail if a program is not on `PATH`. `.ci/run long-tests` installs the programs and runs them.

mod cases;
#[cfg(unix)]
mod ci_job;
mod deprecations;
mod embedded_files;
mod full_style;
mod installed;
mod migrations;
mod releases;
mod rename;
mod safe_fixes;
mod tools;
mod typed_variables;
mod types;

use crate::helpers::program::{Run, TestDir, clean_command, finish};
use std::process::{Command, Stdio};

/// Name of a program on `PATH`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tool(pub(crate) &'static str);

pub(crate) const TERRAFORM: Tool = Tool("terraform");
pub(crate) const TOFU: Tool = Tool("tofu");

impl Tool {
    /// Runs the program in `dir` with `input` on standard input.
    pub(crate) fn run(self, dir: &TestDir, args: &[&str], input: &str) -> Run {
        finish(&mut self.command(dir, args), input.as_bytes())
    }

    /// Returns the command that runs the program in `dir`, without checks for updates.
    fn command(self, dir: &TestDir, args: &[&str]) -> Command {
        let mut command = clean_command(self.0);
        command.args(args).current_dir(dir.path(""));
        command.env("HOME", dir.path(".git")).env("CHECKPOINT_DISABLE", "1");
        command.env("TF_IN_AUTOMATION", "1").env("TF_INPUT", "0");
        // No command may reach a daemon or a cluster of the user.
        let nowhere = format!("unix://{}", dir.path(".git/none.sock").display());
        command.env("DOCKER_HOST", &nowhere).env("NOMAD_ADDR", &nowhere);
        command.env("DOCKER_CONFIG", dir.path(".git"));
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }
}
