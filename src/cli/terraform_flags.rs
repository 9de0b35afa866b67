//! The flags of `terraform fmt`, which have one dash and therefore cannot be declared with clap.

use std::ffi::OsString;

/// The values of the flags that were given.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct TerraformFlags {
    pub(super) check: Option<bool>,
    pub(super) diff: Option<bool>,
    pub(super) list: Option<bool>,
    pub(super) write: Option<bool>,
    pub(super) no_color: Option<bool>,
}

impl TerraformFlags {
    /// Removes the flags from the arguments of the program, if the command is `fmt`.
    pub(super) fn take(arguments: &mut Vec<OsString>) -> Self {
        let mut flags = Self::default();
        let mut has_flags =
            arguments.get(1).is_some_and(|command| command == "fmt" || command == "format");
        arguments.retain(|argument| {
            has_flags &= argument != "--";
            !(has_flags && argument.to_str().is_some_and(|argument| flags.set(argument)))
        });
        flags
    }

    /// Records `argument` and returns `true` if it is one of the flags.
    fn set(&mut self, argument: &str) -> bool {
        let (name, value) = match argument.split_once('=') {
            None => (argument, Some(true)),
            Some((name, "true" | "True" | "TRUE" | "t" | "T" | "1")) => (name, Some(true)),
            Some((name, "false" | "False" | "FALSE" | "f" | "F" | "0")) => (name, Some(false)),
            Some(_) => return false,
        };

        match name {
            "-check" => self.check = value,
            "-diff" => self.diff = value,
            "-list" | "--list" => self.list = value,
            "-write" | "--write" => self.write = value,
            "-no-color" | "--no-color" => self.no_color = value,
            // Directories are always searched recursively, so `false` is rejected.
            "-recursive" | "--recursive" => return value == Some(true),
            _ => return false,
        }
        true
    }
}
