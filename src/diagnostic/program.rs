//! The program that runs a Terraform module, and the commands that `rf` suggests for it.
//!
//! Finding a module's tool takes a search. So advice like "run `terraform get`" is kept as a [`CommandAdvice`], and the
//! program is only looked up once the advice is shown.

use std::borrow::Cow;
use std::fmt;

/// A program that runs Terraform modules.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) enum TerraformTool {
    #[default]
    Terraform,
    OpenTofu,
}

impl TerraformTool {
    /// Returns the name of its executable.
    pub(crate) const fn command(self) -> &'static str {
        match self {
            Self::Terraform => "terraform",
            Self::OpenTofu => "tofu",
        }
    }
}

impl fmt::Display for TerraformTool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Terraform => "Terraform",
            Self::OpenTofu => "OpenTofu",
        })
    }
}

/// Advice with a command that both programs have.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct CommandAdvice {
    before: Cow<'static, str>,
    arguments: &'static str,
    after: &'static str,
}

impl CommandAdvice {
    /// The arguments that save the schemas of a root module's providers.
    pub(crate) const SAVE_SCHEMAS: &str = "providers schema -json | rf providers --save -";

    /// Creates the advice that has the command with these `arguments` between two texts.
    pub(crate) fn new(
        before: impl Into<Cow<'static, str>>,
        arguments: &'static str,
        after: &'static str,
    ) -> Self {
        Self { before: before.into(), arguments, after }
    }

    pub(crate) fn text(&self, program: TerraformTool) -> String {
        let Self { before, arguments, after } = self;
        format!("{before} `{} {arguments}`{after}", program.command())
    }
}
