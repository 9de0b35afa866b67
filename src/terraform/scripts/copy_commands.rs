//! Finds the paths of the Terraform files that a script may copy, such as `../shared/*.tf` in
//! `cp ../shared/*.tf .`.

use std::cell::LazyCell;

/// Commands and functions that can put a file into another directory.
const COPY_COMMANDS: [&str; 14] = [
    "cat",
    "COPY",
    "Copy-Item",
    "copy",
    "copy2",
    "copyfile",
    "copyFileSync",
    "cp",
    "install",
    "ln",
    "mv",
    "rsync",
    "symlink",
    "xcopy",
];

/// The ends of the paths of files that can define or use names.
const MODULE_FILE_SUFFIXES: [&str; 5] = [".tf", ".tf*", ".tf.json", ".tofu", ".tofu.json"];

/// The ends of paths that stand for all files of a directory.
const WHOLE_DIRECTORY_SUFFIXES: [&str; 4] = ["/", "/.", "/*", "/*.*"];

/// Returns the paths of the Terraform files that a script may copy. If the script has a copy command
/// anywhere, every such path in it counts.
pub(super) fn copied_paths(text: &str) -> Vec<String> {
    let is_separator = |c: char| c.is_whitespace() || ";|&<>,=[]`".contains(c);
    // Join continued lines, and remove quotes.
    let text = text.replace("\\\r\n", " ").replace("\\\n", " ").replace(['"', '\''], "");

    let is_about_terraform = LazyCell::new(|| {
        let text = text.to_lowercase();
        ["terraform", "terragrunt", "tofu", "tf"]
            .iter()
            .any(|tool| text.split(|c: char| !c.is_alphabetic()).any(|word| word == *tool))
    });

    let mut paths = Vec::new();
    let mut has_command = false;
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        let words: Vec<&str> = line.split(is_separator).filter(|word| !word.is_empty()).collect();

        // A loop or a variable can name the file on a different line than the command.
        let files = words.iter().map(|word| without_call(word));
        let files = files.filter(|word| MODULE_FILE_SUFFIXES.iter().any(|end| word.ends_with(end)));
        paths.extend(files.map(str::to_owned));

        let Some(command_index) = (0..words.len()).find(|at| starts_copy(&words[*at..])) else {
            continue;
        };
        has_command = true;

        // A copy to `host:path` or to a URL puts nothing into a module.
        let [sources @ .., destination] = &words[command_index + 1..] else { continue };
        if is_remote(destination) {
            continue;
        }

        // `$SOURCE/` can be any directory, which only counts in a script that is about Terraform.
        let directories = sources.iter().filter_map(|source| files_of_directory(source));
        paths.extend(directories.filter(|files| names_directory(files) || *is_about_terraform));
    }

    if has_command { paths } else { Vec::new() }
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

/// Checks whether the first word is one such as `cp`, `@cp` or `shutil.copy(a.tf`.
fn starts_copy(words: &[&str]) -> bool {
    let word = words[0];
    let before_arguments = word.trim_start_matches(['$', '(']).split('(').next().unwrap_or(word);
    let name = before_arguments.rsplit(['.', '@', '/']).next().unwrap_or(word);

    // Most uses of `install` are those of package managers, which name no module.
    let names_code = |word: &&str| word.contains(".tf") || word.contains(['$', '*']);
    COPY_COMMANDS.contains(&name) && (name != "install" || words.iter().any(names_code))
}

/// Returns the path in a word such as `copy(a.tf)`. A variable such as `$(DIR)` stays.
fn without_call(word: &str) -> &str {
    let word = word.trim_end_matches([')', ':']);
    match word.rsplit_once('(') {
        Some((_, argument)) if !argument.contains(')') => argument,
        _ => word,
    }
}
