//! Finds the paths of the Terraform files that a script may copy, such as `../shared/*.tf` in
//! `cp ../shared/*.tf .`.

use super::script::join_continued_lines;
use std::cell::LazyCell;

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

/// The words that can come before the name of a command.
const COMMAND_PREFIXES: [&str; 7] = ["-", "2", "RUN", "do", "run:", "sudo", "then"];

/// The first words of text for people.
const TEXT_STARTS: [&str; 4] = ["description:", "echo", "name:", "printf"];

/// The keys with which a workflow selects the changes that it reacts to.
const FILTER_KEYS: [&str; 7] =
    ["changes:", "exclude:", "files:", "filters:", "paths-ignore:", "paths:", "when_modified:"];

/// The ends of the paths of files that can define or use names.
const MODULE_FILE_SUFFIXES: [&str; 5] = [".tf", ".tf*", ".tf.json", ".tofu", ".tofu.json"];

/// The ends of paths that stand for all files of a directory.
const WHOLE_DIRECTORY_SUFFIXES: [&str; 4] = ["/", "/.", "/*", "/*.*"];

/// Returns the paths of the Terraform files that a script may copy. These are the paths in its copy commands. If such
/// a command takes its source from elsewhere, as `cp $file .` does, all other paths count too.
pub(super) fn copied_paths(text: &str) -> Vec<String> {
    let text = join_continued_lines(text).replace(['"', '\''], "");
    let is_about_terraform = LazyCell::new(|| names_terraform(&text));

    let mut copied = Vec::new();
    let mut only_named = Vec::new();
    let mut has_indirect_source = false;
    for command in lines_of_code(&text).flat_map(|line| line.split([';', '|', '&'])) {
        if is_text_for_people(command) {
            continue;
        }

        let module_files = module_files_in(command);
        let Some(CopyCommand { sources, is_indirect }) = CopyCommand::parse(command) else {
            only_named.extend(module_files);
            continue;
        };

        copied.extend(module_files);
        has_indirect_source |= is_indirect;

        // `$SOURCE/` can be any directory, which only counts in a script that is about Terraform.
        let directories = sources.iter().filter_map(|source| files_of_directory(source));
        copied.extend(directories.filter(|files| names_directory(files) || *is_about_terraform));
    }

    if has_indirect_source {
        copied.extend(only_named);
    }
    copied
}

/// Checks whether a script has the name of Terraform or of a related tool as a word.
fn names_terraform(text: &str) -> bool {
    let text = text.to_lowercase();
    let mut words = text.split(|c: char| !c.is_alphabetic());
    words.any(|word| matches!(word, "terraform" | "terragrunt" | "tofu" | "tf"))
}

/// Returns the paths of the Terraform files that a command names.
fn module_files_in(command: &str) -> impl Iterator<Item = String> {
    // `find shared -name '*.tf'` searches any number of directories.
    let directory = if words_of(command).next() == Some("find") { "*/" } else { "" };

    words_of(command)
        .map(without_call)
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
    // The indentation of the key of the current filter.
    let mut filter_indentation = None;

    text.lines().filter(move |line| {
        let content = line.trim_start();
        let indentation = line.len() - content.len();
        let is_in_filter = filter_indentation.is_some_and(|key_indentation| {
            indentation > key_indentation
                || (indentation == key_indentation && content.starts_with("- "))
        });
        if is_in_filter || content.is_empty() || content.starts_with('#') {
            return false;
        }

        let starts_filter = FILTER_KEYS.iter().any(|key| content.starts_with(key));
        filter_indentation = starts_filter.then_some(indentation);
        !starts_filter
    })
}

/// Returns the words of a command, from the name of its program on.
fn words_of(command: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| c.is_whitespace() || "<>,=[]`".contains(c);
    let words = command.split(is_separator).filter(|word| !word.is_empty());
    words.skip_while(|word| COMMAND_PREFIXES.contains(word))
}

/// Checks for a command such as `echo "cp a.tf first"`, whose output is not redirected to a file.
fn is_text_for_people(command: &str) -> bool {
    let program = words_of(command).next().map(name_of_command);
    program.is_some_and(|program| TEXT_STARTS.contains(&program)) && !command.contains('>')
}

fn is_module_file(path: &str) -> bool {
    MODULE_FILE_SUFFIXES.iter().any(|suffix| path.ends_with(suffix))
}

/// A command that may put a file into a module.
struct CopyCommand<'a> {
    sources: Vec<&'a str>,
    /// Whether a source may be a Terraform file that another part of the script names.
    is_indirect: bool,
}

impl<'a> CopyCommand<'a> {
    fn parse(command: &'a str) -> Option<Self> {
        let words: Vec<&str> = words_of(command).collect();
        let program = name_of_command(words.first()?);

        // shutil.copy(source, target)
        if words.iter().any(|word| is_copy_function(word)) {
            return Some(Self { sources: words, is_indirect: true });
        }

        // `pip install` and `apt-get install` name no module.
        let is_copy =
            |name| COPY_COMMANDS.contains(&name) && (name != "install" || name == program);
        let Some(position) = words.iter().position(|word| is_copy(name_of_command(word))) else {
            return Self::parse_redirection(command, program);
        };

        // A copy to `host:path` or to a URL puts nothing into a module.
        let [sources @ .., destination] = &words[position + 1..] else { return None };
        if is_remote(destination) {
            return None;
        }

        let is_indirect =
            program == "xargs" || sources.iter().any(|source| ends_with_variable(source));
        Some(Self { sources: sources.to_vec(), is_indirect })
    }

    /// Parses a command such as `cat a.tf >> $target` or `sed s/a/b/ a.tf > b.tf`.
    fn parse_redirection(command: &'a str, program: &str) -> Option<Self> {
        let (input, output) = command.split_once('>')?;
        let target = words_of(output).next()?;
        let may_write_module =
            is_module_file(target) || (program == "cat" && ends_with_variable(target));

        // A heredoc is not a file.
        if !may_write_module || command.contains("<<") {
            return None;
        }
        Some(Self { sources: Vec::new(), is_indirect: words_of(input).any(ends_with_variable) })
    }
}

/// Checks whether a variable at its end can turn a path into a Terraform file, as in `$file` but not `$dir/plan.json`.
fn ends_with_variable(path: &str) -> bool {
    let end = path.rsplit(['/', '.']).next().unwrap_or(path);
    end.contains(['$', '%', '{'])
}

/// Returns the name in a word such as `@cp`, `$(cp`, `/bin/cp` or `$(CP)`.
fn name_of_command(word: &str) -> &str {
    let word = word.trim_end_matches([')', '}']);
    word.rsplit(['$', '(', '{', '@', '/']).next().unwrap_or(word)
}

/// Checks for a word such as `shutil.copy(a.tf`.
fn is_copy_function(word: &str) -> bool {
    let Some((callee, _)) = word.split_once('(') else { return false };
    COPY_FUNCTIONS.contains(&callee.rsplit('.').next().unwrap_or(callee))
}

/// Returns a pattern such as `shared/*.tf` for a path that stands for a whole directory, such as `shared/.`.
fn files_of_directory(path: &str) -> Option<String> {
    let directory = WHOLE_DIRECTORY_SUFFIXES.iter().find_map(|end| path.strip_suffix(end))?;
    Some(format!("{directory}/*.tf"))
}

/// Checks whether a pattern such as `shared/*.tf` has the name of its directory.
fn names_directory(pattern: &str) -> bool {
    pattern.rsplit('/').nth(1).is_some_and(|name| {
        name.contains(char::is_alphanumeric) && !name.contains(['$', '%', ')', '}'])
    })
}

/// Checks for a host or a scheme, unlike in `C:/work` and `${DIR:-work}`.
fn is_remote(path: &str) -> bool {
    path.split_once(':').is_some_and(|(host, rest)| {
        host.len() > 1 && !rest.starts_with(['-', '?']) && host != "$env"
    })
}

/// Returns the path in a word such as `copy(a.tf)`. A variable such as `$(DIR)` stays.
fn without_call(word: &str) -> &str {
    let word = word.trim_end_matches([')', ':']);
    match word.rsplit_once('(') {
        Some((_, argument)) if !argument.contains(')') => argument,
        _ => word,
    }
}
