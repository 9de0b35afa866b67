//! Advice that ends in a command, which stays data until it's known whether that is `terraform` or `tofu`.

use super::Note;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::program::{CommandAdvice, TerraformTool};
use crate::diagnostic::refusal::Refusal;
use crate::text::on_one_line;

impl Diagnostic {
    /// Replaces the help with one that ends in the command with these `arguments`. [`Self::set_program`] writes it out,
    /// unless the diagnostic has got another help or a fix by then.
    #[must_use]
    pub(crate) fn help_with_command(
        mut self,
        before: impl Into<String>,
        arguments: &'static str,
    ) -> Self {
        self.help = None;
        self.facts.terraform.pending_help = Some(CommandAdvice::new(before.into(), arguments, ""));
        self
    }

    /// Checks whether its advice has a command that depends on the [`TerraformTool`].
    pub(crate) fn suggests_command(&self) -> bool {
        self.facts.terraform.pending_help.is_some()
            || matches!(self.facts.note, Some(Note::Command(_)))
            || self.refusal().and_then(Refusal::command).is_some()
    }

    pub(crate) fn set_program(&mut self, program: TerraformTool) {
        self.facts.terraform.program = program;
        self.write_pending_help();
    }

    pub(super) fn write_pending_help(&mut self) {
        if let Some(advice) = &self.facts.terraform.pending_help
            && self.help.is_none()
            && self.fix.is_none()
        {
            self.help = Some(on_one_line(advice.text(self.facts.terraform.program)));
        }
    }
}
