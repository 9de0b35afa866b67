//! Recognizes a command that copies files, such as `cp ../shared/*.tf .`.
//!
//! The language of the script is not known, so a command is only split into words.

use super::script::ascii_regex;
use regex::Regex;
use std::sync::LazyLock;

/// Commands that put a file into another directory, and the variables with which Makefiles name them.
const COPY_COMMANDS: [&str; 13] = [
    "COPY",
    "CP",
    "Copy-Item",
    "INSTALL",
    "LN",
    "RSYNC",
    "copy",
    "cp",
    "install",
    "ln",
    "mv",
    "rsync",
    "xcopy",
];

/// Functions that put a file into another directory.
const COPY_FUNCTIONS: [&str; 5] = ["copy", "copy2", "copyfile", "copyFileSync", "symlink"];

/// The words that can come before the name of a command, such as `RUN` in a Dockerfile and `-` in a YAML list.
const COMMAND_PREFIXES: [&str; 7] = ["-", "2", "RUN", "do", "run:", "sudo", "then"];

/// The ends of the paths of files that can define or use names.
const MODULE_FILE_SUFFIXES: [&str; 5] = [".tf", ".tf*", ".tf.json", ".tofu", ".tofu.json"];

/// Checks quickly whether a command may be a [`CopyCommand`] or name a Terraform file. Few lines of a script do.
pub(super) fn may_concern_module(command: &str) -> bool {
    static MARKER: LazyLock<Regex> = LazyLock::new(|| {
        let names = [&COPY_COMMANDS[..], &COPY_FUNCTIONS, &["cat"]].concat().join("|");
        ascii_regex(&format!(r"\.tf|\.tofu|\b(?:{names})\b"))
    });
    MARKER.is_match(command)
}

/// A command that may put a file into a module.
pub(super) struct CopyCommand<'a> {
    pub(super) sources: Vec<&'a str>,
    /// Whether a source may be a Terraform file that another part of the script names.
    pub(super) is_indirect: bool,
}

impl<'a> CopyCommand<'a> {
    /// Returns `None` if the command cannot put a file into a module.
    pub(super) fn parse(command: &'a str) -> Option<Self> {
        let words: Vec<&str> = split_words(command).collect();
        let program = program_name(words.first()?);

        // shutil.copy(source, target)
        if words.iter().any(|word| is_copy_function(word)) {
            return Some(Self { sources: words, is_indirect: true });
        }

        // `install` only copies if it is the program, unlike in `pip install`.
        let is_copy =
            |name| COPY_COMMANDS.contains(&name) && (name != "install" || name == program);
        let Some(position) = words.iter().position(|word| is_copy(program_name(word))) else {
            return Self::parse_redirection(command, program);
        };

        // A copy to `host:path` or to a URL puts nothing into a module.
        let [sources @ .., destination] = &words[position + 1..] else { return None };
        if is_remote(destination) {
            return None;
        }

        // `find . -name '*.tf' | xargs cp -t stack` or `cp $file stack`
        let is_indirect =
            program == "xargs" || sources.iter().any(|source| ends_with_variable(source));
        Some(Self { sources: sources.to_vec(), is_indirect })
    }

    /// Parses a command such as `cat a.tf >> $target` or `sed s/a/b/ a.tf > b.tf`.
    fn parse_redirection(command: &'a str, program: &str) -> Option<Self> {
        let (input, output) = command.split_once('>')?;
        let target = split_words(output).next()?;
        let may_write_module =
            is_module_file(target) || (program == "cat" && ends_with_variable(target));
        if !may_write_module {
            return None;
        }

        // The input of `cat > a.tf <<END` is a heredoc, and not a file.
        if command.contains("<<") {
            return None;
        }
        Some(Self { sources: Vec::new(), is_indirect: split_words(input).any(ends_with_variable) })
    }
}

/// Checks whether a variable at its end can turn a path into a Terraform file, as in `$file` but not `$dir/plan.json`.
fn ends_with_variable(path: &str) -> bool {
    let end = path.rsplit(['/', '.']).next().unwrap_or(path);
    end.contains(['$', '%', '{'])
}

/// Returns the name in a word such as `@cp`, `$(cp`, `/bin/cp` or `$(CP)`.
pub(super) fn program_name(word: &str) -> &str {
    let word = word.trim_end_matches([')', '}']);
    word.rsplit(['$', '(', '{', '@', '/']).next().unwrap_or(word)
}

/// Checks for a word such as `shutil.copy(a.tf`.
fn is_copy_function(word: &str) -> bool {
    let Some((callee, _)) = word.split_once('(') else { return false };
    COPY_FUNCTIONS.contains(&callee.rsplit('.').next().unwrap_or(callee))
}

/// Checks for a path such as `host:dir` or `s3://bucket`. The colons in `C:/work`, `${DIR:-work}` and `$env:DIR` do
/// not count.
fn is_remote(path: &str) -> bool {
    path.split_once(':').is_some_and(|(host, rest)| {
        host.len() > 1 && !rest.starts_with(['-', '?']) && host != "$env"
    })
}

/// Returns the words of a command, from the name of its program on.
pub(super) fn split_words(command: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| c.is_whitespace() || "<>,=[]`".contains(c);
    let words = command.split(is_separator).filter(|word| !word.is_empty());
    words.skip_while(|word| COMMAND_PREFIXES.contains(word))
}

pub(super) fn is_module_file(path: &str) -> bool {
    MODULE_FILE_SUFFIXES.iter().any(|suffix| path.ends_with(suffix))
}
