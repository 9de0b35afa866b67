//! Expands wildcards such as `*.tf`, which Windows shells leave to the program.
//!
//! Only positional paths are expanded. PowerShell and Git Bash strip the quotes from `--exclude 'vendor/*'`, so the
//! raw command line can't tell a pattern from a list of paths.

use super::{Command, SchemaCommand};
use glob::MatchOptions;
use std::mem;
use std::path::{Path, PathBuf};

/// Replaces each wildcard in the positional paths of `command` with its matches.
pub(crate) fn expand_paths(command: &mut Command) {
    match command {
        Command::Check(args) => expand_list(&mut args.lint.files.paths),
        Command::Lint(args) => expand_list(&mut args.files.paths),
        Command::Fmt(args) => expand_list(&mut args.files.paths),
        Command::Environments(args) => expand_list(&mut args.files.paths),
        Command::Providers(args) => expand_list(&mut args.files.paths),
        Command::Upgrade(args) => expand_list(&mut args.arguments),
        Command::Migrate(args) => expand_list(&mut args.paths),
        Command::Graph(args) => expand_list(&mut args.paths),
        Command::Eval(args) => expand_single(&mut args.directory),
        Command::Schema(command) => match command {
            SchemaCommand::Check(args) => expand_list(&mut args.paths),
            SchemaCommand::Infer(args) => expand_list(&mut args.paths),
            SchemaCommand::Docs { path } | SchemaCommand::Bundle { path } => expand_single(path),
            SchemaCommand::Show { .. } => {}
        },
        Command::Explain(_)
        | Command::Lints(_)
        | Command::Init(_)
        | Command::Lsp { .. }
        | Command::Completions { .. }
        | Command::Man => {}
    }
}

/// Expands every path in a list. A pattern without matches stays, so that it's reported as missing.
fn expand_list(paths: &mut Vec<PathBuf>) {
    for path in mem::take(paths) {
        let matches = find_matches(&path);
        if matches.is_empty() {
            paths.push(path);
        } else {
            paths.extend(matches);
        }
    }
}

/// Expands an argument that takes one path, provided it has exactly one match.
fn expand_single(path: &mut PathBuf) {
    if let Ok([only]) = <[PathBuf; 1]>::try_from(find_matches(path)) {
        *path = only;
    }
}

/// Returns the paths that match `path`, or nothing if it isn't a pattern.
fn find_matches(path: &Path) -> Vec<PathBuf> {
    let Some(pattern) = path.to_str() else { return Vec::new() };

    // Brackets are valid in file names, so an existing `[old].tf` means that file.
    if !pattern.contains(['*', '?', '[']) || path.exists() {
        return Vec::new();
    }

    let options = MatchOptions { case_sensitive: false, ..MatchOptions::default() };
    match glob::glob_with(pattern, options) {
        Ok(matches) => matches.flatten().collect(),
        Err(_) => Vec::new(),
    }
}
