//! The spellings that users know from rustfmt, clippy, ruff and tflint. Some work, and for the others an error names ours.

use crate::quoting::path_for_shell;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, Command, Error};
use std::ffi::OsString;
use std::path::Path;

const SEPARATOR: &str = "--";

/// The commands that take flags after the separator, like `cargo fmt` and `cargo clippy`.
const LIKE_CARGO: [&str; 3] = ["fmt", "lint", "check"];

/// Moves the flags after `--` in front of it. Otherwise `rf fmt . -- --check` would rewrite the files.
pub(crate) fn move_flags_before_separator(arguments: &mut Vec<OsString>, program: &Command) {
    let Some(command) = command_like_cargo(arguments, program) else { return };
    let Some(separator) = arguments.iter().position(|argument| argument == SEPARATOR) else {
        return;
    };
    // The paths of a change can be those of removed files, with any name.
    if arguments[..separator].iter().any(|argument| argument == "--affected") {
        return;
    }

    // A command has no arguments until it's built.
    let mut command = command.clone();
    command.build();

    let mut paths = vec![SEPARATOR.into()];
    let mut rest = arguments.split_off(separator).into_iter().skip(1);
    while let Some(argument) = rest.next() {
        if !is_flag(&argument) {
            paths.push(argument);
        } else if argument != SEPARATOR {
            let needs_value = needs_value(&argument.to_string_lossy(), &command);
            arguments.push(argument);
            if needs_value {
                arguments.extend(rest.next());
            }
        }
    }
    arguments.append(&mut paths);
}

/// Returns the command in the `arguments`, if it takes flags after the separator.
fn command_like_cargo<'c>(arguments: &[OsString], program: &'c Command) -> Option<&'c Command> {
    let command = program.find_subcommand(arguments.get(1)?)?;
    LIKE_CARGO.contains(&command.get_name()).then_some(command)
}

/// Checks whether an argument starts with a dash, and is not the name of a file.
fn is_flag(argument: &OsString) -> bool {
    let has_dash = matches!(argument.as_encoded_bytes(), [b'-', _, ..]);
    has_dash && Path::new(argument).symlink_metadata().is_err()
}

/// Checks whether the next argument is the value of `flag`: it is for `-D`, but not for `-Dwarnings`.
fn needs_value(flag: &str, command: &Command) -> bool {
    let options = || command.get_arguments().filter(|option| option.get_action().takes_values());

    if let Some(name) = flag.strip_prefix("--") {
        let has_alias = |option: &Arg| option.get_all_aliases().unwrap_or_default().contains(&name);
        return options().any(|option| option.get_long() == Some(name) || has_alias(option));
    }

    // Short flags can be combined. The rest of the argument after the first option is its value.
    let is_option = |letter| options().any(|option| option.get_short() == Some(letter));
    flag.split_once(is_option).is_some_and(|(_, value)| value.is_empty())
}

/// Adds the right spelling to an error about a command or a flag of another tool.
pub(crate) fn suggest_spelling(error: &mut Error, arguments: &[OsString], program: &Command) {
    let command = arguments.get(1).and_then(|name| program.find_subcommand(name));

    // Clap splits such a flag into letters, so its error would quote text that nobody typed.
    if error.use_stderr()
        && let Some((flag, tip)) = flag_with_one_dash(arguments, command)
    {
        *error = Error::new(ErrorKind::UnknownArgument).with_cmd(program);
        error.insert(ContextKind::InvalidArg, ContextValue::String(flag.to_owned()));
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        return;
    }

    let context = error.get(ContextKind::InvalidSubcommand).or(error.get(ContextKind::InvalidArg));
    let Some(unknown) = context.map(ToString::to_string) else { return };

    let tip = tip_for(command.map(Command::get_name), &unknown)
        .map(str::to_owned)
        .or_else(|| command.is_none().then(|| tip_for_path(&unknown, program)).flatten());
    if let Some(tip) = tip {
        error.remove(ContextKind::SuggestedSubcommand);
        // The usage line repeats the flag that clap would have suggested.
        if error.remove(ContextKind::SuggestedArg).is_some() {
            error.remove(ContextKind::Usage);
        }
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    } else if command_like_cargo(arguments, program).is_some() && is_flag(&unknown.into()) {
        // Clap would advise to write it after the separator, where it is a flag too.
        error.remove(ContextKind::Suggested);
    }
}

/// Returns the tip for a path in the place of the command, as in `rustfmt FILE`.
fn tip_for_path(unknown: &str, program: &Command) -> Option<String> {
    let is_path = Path::new(unknown).exists() || unknown.contains(['.', '/']);
    if !is_path || program.find_subcommand(unknown).is_some() {
        return None;
    }

    let path = path_for_shell(unknown);
    Some(format!("run `rf fmt {path}` to format it, or `rf lint {path}` to lint it"))
}

/// Finds a long flag spelled Terraform's way, like `-var-file=x`. Returns it without its value, and a tip.
fn flag_with_one_dash<'a>(
    arguments: &'a [OsString],
    command: Option<&Command>,
) -> Option<(&'a str, String)> {
    arguments.iter().take_while(|argument| *argument != SEPARATOR).find_map(|argument| {
        let flag = argument.to_str()?.split('=').next()?;
        let name = flag.strip_prefix('-')?;

        let mut own_flags = command.into_iter().flat_map(Command::get_arguments);
        let tip = if own_flags.any(|own| own.get_long() == Some(name)) {
            format!("use `--{name}`, with two dashes")
        } else {
            tip_for(command.map(Command::get_name), &format!("--{name}"))?.to_owned()
        };
        Some((flag, tip))
    })
}

/// Returns what to write instead of an `unknown` command or flag that another tool has, or about a missing flag.
fn tip_for(command: Option<&str>, unknown: &str) -> Option<&'static str> {
    let tip = match (command, unknown) {
        (None, "fix" | "--fix") => {
            "run `rf lint --fix` to apply fixes, or `rf check --fix` to also format"
        }
        (None, "--check") => "run `rf fmt --check`, or `rf check` to also lint",
        (None, "--diff") => "run `rf fmt --diff`",
        (None, "clippy") => "run `rf lint`",
        (None, "validate") => {
            "run `rf lint` to check the code, or `rf check` to check its formatting too"
        }
        (None, "console") => "run `rf eval EXPRESSION` to print a value",
        (None, "rules") | (None | Some("lint" | "check"), "--list") => {
            "run `rf lints` to list all lints"
        }
        (Some("fmt"), "-l") => "use `--check` to list the unformatted files",
        (None, "hook" | "hooks" | "install-hook" | "install-hooks" | "pre-commit") => {
            "`rf` does not install hooks; add `rf check` to pre-commit or a Git hook, as shown in `docs/hooks.md`"
        }
        (None, "version") => "run `rf --version`",
        (None, "config") => {
            "run `rf init` to create `rf-lint.toml`, or `rf lint --show-settings FILE` to see a file's settings"
        }
        (None, "clean") | (Some("fmt" | "lint" | "check"), "--no-cache") => {
            "omit this: `rf` keeps no cache"
        }
        (Some("fmt" | "lint" | "check"), "--line-length") => {
            "use `--config fmt.line-width=N`, which only applies with `--config fmt.style=full`"
        }
        (_, "--print-config") => "run `rf lint --show-settings FILE` to see a file's settings",
        (Some("fmt" | "lint" | "check"), "--per-file-ignores" | "--extend-per-file-ignores") => {
            "add an `[[overrides]]` table with `files` and `lints` to `rf-lint.toml`"
        }
        (Some("fmt" | "lint" | "check"), "--watch") => {
            "for diagnostics as you type, connect your editor to `rf lsp`"
        }
        (None, "server") => "run `rf lsp` to start the language server",
        (Some("lint" | "check" | "upgrade"), "-v" | "--verbose") => "use `--show-all`",
        (_, "--explain") | (None, "rule") => "run `rf explain NAME` to explain a lint",
        (Some("fmt"), "--dry-run") => {
            "use `--check` to list the files, or `--diff` to see the changes"
        }
        (None | Some("lint" | "check" | "upgrade" | "migrate"), "--dry-run") => {
            "use `--diff` to see the changes without writing them"
        }
        (Some("lint" | "check"), "--recursive" | "-r") => {
            "omit this flag: `rf` always checks subdirectories"
        }
        (_, "--chdir") => "pass the directory as an argument, as in `rf lint envs/prod`",
        (Some("lint" | "check" | "lints" | "eval" | "environments" | "providers"), "--json") => {
            "use `--format json`"
        }
        (None | Some("fmt"), "--json") => "run `rf check --format json`",
        (Some("lint" | "check"), "--no-color") => "use `--color never`",
        (Some("fmt" | "lint" | "check"), "--isolated") => "use `--no-config`",
        (Some("lint" | "check"), "--baseline") => {
            "omit this flag: `rf` finds `rf-baseline.jsonl` by itself; `--write-baseline` creates it"
        }
        (Some("lint" | "check"), "--init") => {
            "omit this step: `rf` has no plugins to install; `rf init` converts `.tflint.hcl`"
        }
        (Some("check"), "--check") => "omit this flag: `rf check` only changes files with `--fix`",
        (Some("lint"), "--check") => {
            "omit this flag: `rf lint` only changes files with `--fix`; to check their formatting too, run `rf check`"
        }
        (Some("fmt"), "--fix") => {
            "`rf fmt` writes files by default; `rf check --fix` also applies lint fixes"
        }
        (Some("lint" | "check"), "--exit-zero") => {
            "append `|| true` to ignore the exit code, or accept the current errors with `--write-baseline`"
        }
        (Some("fmt" | "lint" | "check"), "--allow-dirty" | "--allow-staged" | "--allow-no-vcs") => {
            "omit this flag: `rf` also changes files that are not committed"
        }
        (Some("lint" | "check"), "--add-noqa") => "use `--write-baseline`",
        (Some("lint"), "--canonical") => "run `rf fmt --canonical` or `rf check --canonical`",
        (Some("fmt"), "--emit") => "run `rf fmt - < FILE` to print the result, or use `--diff`",
        (Some("lint" | "check"), "--only") => "use `--select NAME`",
        (Some("lint" | "check"), "--enable-rule" | "--extend-select") => "use `-W NAME`",
        (Some("lint" | "check"), "--disable-rule") => "use `-A NAME`",
        // Clap names the group of flags that `--unsafe-fixes` requires.
        (Some("lint" | "check"), "<--fix|--diff>") => {
            "add `--fix` to apply the unsafe fixes, or `--diff` to preview them"
        }
        (Some("upgrade"), "<NAME=[OLD..]NEW|PATH>...") => {
            "name a provider and its new version, as in `rf upgrade aws=6`"
        }
        (Some("fmt"), "--format" | "--output-format" | "--message-format") => {
            "run `rf check --format FORMAT` to report unformatted files in another format"
        }
        _ => return None,
    };
    Some(tip)
}
