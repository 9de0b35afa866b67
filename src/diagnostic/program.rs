//! The program in the commands that `rf` suggests for a Terraform module.
//!
//! Finding a module's tool takes a search. So advice like "run `terraform get`" is kept as a [`CommandAdvice`], and the
//! program is only looked up once the advice is shown.

use std::borrow::Cow;

/// The executable of Terraform or OpenTofu.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) enum Program {
    #[default]
    Terraform,
    Tofu,
}

impl Program {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Terraform => "terraform",
            Self::Tofu => "tofu",
        }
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

    pub(crate) fn text(&self, program: Program) -> String {
        let Self { before, arguments, after } = self;
        format!("{before} `{} {arguments}`{after}", program.name())
    }
}
