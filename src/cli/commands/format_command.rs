//! The command that a failed format check suggests. It has to give the same result as the check.
//!
//! A `--config KEY=VALUE` outside `[fmt]` is never repeated, because its value can be a secret.

use crate::cli::args::FileArgs;
use crate::report::unformatted::RepeatedArguments;
use std::ffi::{OsStr, OsString};
use std::path::{MAIN_SEPARATOR, Path};

/// Returns the flags of `rf check` that `rf fmt` and `rf check --fix` need to format the same way.
pub(super) fn flags_of_check(
    files: &FileArgs,
    canonical: bool,
    schema: Option<&Path>,
) -> RepeatedArguments {
    let mut words: Vec<&OsStr> = Vec::new();
    if canonical {
        words.push("--canonical".as_ref());
    }
    if let Some(schema) = schema {
        words.extend(["--schema".as_ref(), schema.as_os_str()]);
    }
    if files.no_config {
        words.push("--no-config".as_ref());
    }
    if files.no_ignore {
        words.push("--no-ignore".as_ref());
    }
    for argument in files.config.repeatable_arguments() {
        words.extend(["--config".as_ref(), argument.as_os_str()]);
    }
    repeated(&words, files)
}

/// Returns the `arguments` of `rf fmt` after the command, without the flags that keep it from writing.
pub(super) fn arguments_of_fmt(files: &FileArgs, arguments: &[OsString]) -> RepeatedArguments {
    let is_repeatable = |value: &[u8]| {
        files
            .config
            .repeatable_arguments()
            .any(|known| known.as_os_str().as_encoded_bytes() == value)
    };

    let mut words: Vec<&OsStr> = Vec::new();
    for argument in arguments.iter().skip(2) {
        let bytes = argument.as_encoded_bytes();
        if words.last().is_some_and(|flag| *flag == "--config") && !is_repeatable(bytes) {
            words.pop();
            continue;
        }

        let is_private =
            bytes.strip_prefix(b"--config=").is_some_and(|value| !is_repeatable(value));
        if !is_private && argument != "--check" && argument != "--diff" {
            words.push(argument);
        }
    }

    words.pop_if(|last| *last == "--");
    repeated(&words, files)
}

fn repeated(words: &[&OsStr], files: &FileArgs) -> RepeatedArguments {
    RepeatedArguments {
        words: words.iter().map(|word| quote_for_shell(&word.to_string_lossy())).collect(),
        omits_settings: files.config.has_unrepeatable_format_setting(),
    }
}

fn quote_for_shell(word: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "-_./=:,".contains(c) || c == MAIN_SEPARATOR;
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}
