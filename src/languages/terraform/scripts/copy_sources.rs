//! Finds the paths of the Terraform files that a script may copy, such as `../shared/*.tf` in
//! `cp ../shared/*.tf .`.

use super::command::{CopyCommand, is_module_file, may_concern_module, program_name, split_words};
use super::script::join_continued_lines;
use crate::db::{Derived, Files};
use memchr::memchr2_iter;
use std::cell::LazyCell;
use std::path::Path;

/// The commands and the keys of workflows that are followed by a message for people, and not by code.
const MESSAGE_COMMANDS: [&str; 4] = ["description:", "echo", "name:", "printf"];

/// The keys with which a workflow selects the changes that it reacts to.
const FILTER_KEYS: [&str; 7] =
    ["changes:", "exclude:", "files:", "filters:", "paths-ignore:", "paths:", "when_modified:"];

/// The ends of paths that stand for all files of a directory.
const WHOLE_DIRECTORY_SUFFIXES: [&str; 4] = ["/", "/.", "/*", "/*.*"];

/// The paths of the files that a script may copy, as it writes them. They can have wildcards and variables.
#[derive(PartialEq, Eq)]
pub(super) struct CopySources(pub(super) Vec<String>);

impl Derived for CopySources {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self(files.script(path).map_or_default(|text| find_copy_sources(&text)))
    }
}

/// Returns the paths of the Terraform files that a script may copy. These are the paths in its copy commands. If such
/// a command takes its source from elsewhere, as `cp $file .` does, all other paths count too.
pub(super) fn find_copy_sources(text: &str) -> Vec<String> {
    let text = without_quotes(&join_continued_lines(text));
    let is_about_terraform = LazyCell::new(|| mentions_terraform(&text));

    let lines = lines_of_code(&text).filter(|line| may_concern_module(line));
    let commands = lines.flat_map(|line| line.split([';', '|', '&']));

    let mut copy_sources = Vec::new();
    let mut other_paths = Vec::new();
    let mut has_indirect_source = false;
    for command in commands {
        if !may_concern_module(command) || is_message(command) {
            continue;
        }

        let module_files = find_module_files(command);
        let Some(CopyCommand { sources, is_indirect }) = CopyCommand::parse(command) else {
            other_paths.extend(module_files);
            continue;
        };

        copy_sources.extend(module_files);
        has_indirect_source |= is_indirect;

        // `$SOURCE/` can be any directory, which only counts in a script that is about Terraform.
        for pattern in sources.iter().filter_map(|source| directory_pattern(source)) {
            if has_literal_directory(&pattern) || *is_about_terraform {
                copy_sources.push(pattern);
            }
        }
    }

    if has_indirect_source {
        copy_sources.extend(other_paths);
    }
    copy_sources
}

/// Removes all quotes. `str::replace` would decode every character, which is slow for long scripts.
fn without_quotes(text: &str) -> String {
    let mut unquoted = String::with_capacity(text.len());
    let mut start = 0;
    for quote in memchr2_iter(b'"', b'\'', text.as_bytes()) {
        unquoted.push_str(&text[start..quote]);
        start = quote + 1;
    }
    unquoted + &text[start..]
}

/// Checks whether a script has the name of Terraform or of a related tool as a word.
fn mentions_terraform(text: &str) -> bool {
    let text = text.to_lowercase();
    let mut words = text.split(|c: char| !c.is_alphabetic());
    words.any(|word| matches!(word, "terraform" | "terragrunt" | "tofu" | "tf"))
}

/// Returns the paths of the Terraform files that a command names.
fn find_module_files(command: &str) -> impl Iterator<Item = String> {
    // `find shared -name '*.tf'` searches any number of directories.
    let directory = if split_words(command).next() == Some("find") { "*/" } else { "" };

    split_words(command)
        .map(strip_function_call)
        .filter(|word| is_module_file(word))
        .map(move |path| format!("{directory}{path}"))
}

/// Returns the lines of a script without its comments, and without the filters of a workflow:
///
/// ```yaml
/// paths:
///   - "**/*.tf"
/// ```
fn lines_of_code(text: &str) -> impl Iterator<Item = &str> {
    // The indentation of the key of the filter that the previous line belongs to.
    let mut filter_indentation = None;

    text.lines().filter(move |line| {
        let content = line.trim_start();
        if content.is_empty() || content.starts_with('#') {
            return false;
        }

        // In YAML, the items of a list can have the same indentation as their key.
        let indentation = line.len() - content.len();
        if let Some(key_indentation) = filter_indentation
            && (indentation > key_indentation
                || (indentation == key_indentation && content.starts_with("- ")))
        {
            return false;
        }

        let starts_filter = FILTER_KEYS.iter().any(|key| content.starts_with(key));
        filter_indentation = starts_filter.then_some(indentation);
        !starts_filter
    })
}

/// Checks for a command such as `echo "cp a.tf first"`, whose output is not redirected to a file.
fn is_message(command: &str) -> bool {
    let program = split_words(command).next().map(program_name);
    program.is_some_and(|program| MESSAGE_COMMANDS.contains(&program)) && !command.contains('>')
}

/// Returns a pattern such as `shared/*.tf` for a path that stands for a whole directory, such as `shared/.`.
fn directory_pattern(path: &str) -> Option<String> {
    let directory = WHOLE_DIRECTORY_SUFFIXES.iter().find_map(|end| path.strip_suffix(end))?;
    Some(format!("{directory}/*.tf"))
}

/// Checks whether a pattern spells out its directory, as `shared/*.tf` does and `$SOURCE/*.tf` does not.
fn has_literal_directory(pattern: &str) -> bool {
    pattern.rsplit('/').nth(1).is_some_and(|name| {
        name.contains(char::is_alphanumeric) && !name.contains(['$', '%', ')', '}'])
    })
}

/// Returns the path in a word such as `copy(a.tf)`. A variable such as `$(DIR)` stays.
fn strip_function_call(word: &str) -> &str {
    let word = word.trim_end_matches([')', ':']);
    match word.rsplit_once('(') {
        Some((_, argument)) if !argument.contains(')') => argument,
        _ => word,
    }
}
