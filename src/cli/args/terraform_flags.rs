//! The flags of `terraform fmt`, which have one dash and therefore cannot be declared with clap.

use std::ffi::OsString;
use std::mem;

/// The values of the flags that were given.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct TerraformFlags {
    pub(crate) check: Option<bool>,
    pub(crate) diff: Option<bool>,
    pub(crate) list: Option<bool>,
    pub(crate) write: Option<bool>,
    pub(crate) no_color: Option<bool>,
}

impl TerraformFlags {
    /// Removes the flags from the arguments of the program, if the command is `fmt`.
    pub(crate) fn take(arguments: &mut Vec<OsString>) -> Self {
        let mut flags = Self::default();
        let is_fmt =
            arguments.get(1).is_some_and(|command| command == "fmt" || command == "format");
        if !is_fmt {
            return flags;
        }

        // After `--`, all arguments are paths.
        let separator = arguments.iter().position(|argument| argument == "--");
        let mut paths = arguments.split_off(separator.unwrap_or(arguments.len()));

        for argument in mem::take(arguments) {
            let is_taken = argument.to_str().is_some_and(|argument| flags.set(argument));
            if !is_taken {
                arguments.push(argument);
            }
        }
        arguments.append(&mut paths);
        flags
    }

    /// Records `argument` and returns `true` if it is one of the flags.
    fn set(&mut self, argument: &str) -> bool {
        // These are the values that Go accepts for a boolean flag.
        let (name, value) = match argument.split_once('=') {
            None => (argument, true),
            Some((name, "true" | "True" | "TRUE" | "t" | "T" | "1")) => (name, true),
            Some((name, "false" | "False" | "FALSE" | "f" | "F" | "0")) => (name, false),
            Some(_) => return false,
        };

        match name {
            "-check" => self.check = Some(value),
            "-diff" => self.diff = Some(value),
            "-list" | "--list" => self.list = Some(value),
            "-write" | "--write" => self.write = Some(value),
            "-no-color" | "--no-color" => self.no_color = Some(value),
            // Directories are always searched recursively, so `false` is rejected.
            "-recursive" | "--recursive" => return value,
            _ => return false,
        }
        true
    }
}
