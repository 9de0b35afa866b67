//! The program in the commands that `rf` suggests for a Terraform module.
//!
//! Helps and reasons are written for Terraform, like "run `terraform get`". Finding a module's tool takes a search, so
//! they are adapted on their way out, and only if they have such a command.

/// The starts of the commands that OpenTofu has too. Other text can start with the same word, like Terragrunt's
/// `terraform { … }` block.
const COMMANDS: [&str; 7] = [
    "`terraform fmt",
    "`terraform get",
    "`terraform init",
    "`terraform plan",
    "`terraform providers",
    "`terraform test",
    "`terraform validate",
];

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

    /// Checks whether a `text` has a command that depends on the program.
    pub(crate) fn is_named_in(text: &str) -> bool {
        COMMANDS.iter().any(|command| text.contains(command))
    }

    /// Writes the commands in a `text` for this program.
    pub(crate) fn adapt(self, text: String) -> String {
        match self {
            Self::Terraform => text,
            Self::Tofu => COMMANDS.iter().fold(text, |text, command| {
                text.replace(command, &command.replace("terraform", "tofu"))
            }),
        }
    }
}
