//! Collects the arguments that the [command suggested](FormatAdvice) by a failed format check has to repeat.
//!
//! A `--config KEY=VALUE` outside `[fmt]` is never repeated, because its value can be a secret.

use crate::cli::args::FileArgs;
use crate::quoting::as_argument;
use crate::report::format_advice::{FormatAdvice, MAX_REPEATED_PATHS, SuggestedFiles};
use crate::text::PathText;
use std::path::Path;

/// Returns the advice for a run on `files`. With many paths, it says to run the command again with a `change`.
pub(super) fn format_advice(
    files: &FileArgs,
    canonical: bool,
    schema: Option<&Path>,
    change: &str,
) -> FormatAdvice {
    let mut flags = Vec::new();
    if canonical {
        flags.push("--canonical".to_owned());
    }
    if let Some(schema) = schema {
        push_option(&mut flags, "--schema", &schema.to_string_lossy());
    }
    if files.no_config {
        flags.push("--no-config".to_owned());
    }
    for argument in files.config.repeatable_arguments() {
        push_option(&mut flags, "--config", &argument.to_string_lossy());
    }

    let reads_stdin = files.stdin_filename.is_some() || files.paths == [Path::new("-")];
    let suggested_files = if reads_stdin || files.paths.len() > MAX_REPEATED_PATHS {
        SuggestedFiles::Described(format!("run this command again {change}"))
    } else {
        SuggestedFiles::Arguments(file_arguments(files))
    };

    FormatAdvice {
        flags,
        omits_settings: files.config.has_unrepeatable_format_setting(),
        files: suggested_files,
        has_lint_flags: false,
    }
}

/// Returns the arguments that select the files of a run.
fn file_arguments(files: &FileArgs) -> Vec<String> {
    let mut words = Vec::new();
    if files.no_ignore {
        words.push("--no-ignore".to_owned());
    }
    if files.force_exclude {
        words.push("--force-exclude".to_owned());
    }
    for glob in files.exclude.iter().flat_map(|globs| globs.as_written(Path::new(""))) {
        push_option(&mut words, "--exclude", glob.pattern);
    }

    words.extend(files.paths.iter().map(|path| as_argument(&path.with_slashes())));
    words
}

fn push_option(words: &mut Vec<String>, flag: &str, value: &str) {
    if value.starts_with('-') {
        words.push(format!("{flag}={value}"));
    } else {
        words.extend([flag.to_owned(), value.to_owned()]);
    }
}
