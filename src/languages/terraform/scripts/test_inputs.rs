//! Finds the variables that scripts may pass to `terraform test`.

use super::path_pattern::ScriptPathPattern;
use super::script::{ascii_regex, join_continued_lines};
use super::{PathInScript, RepositoryScripts};
use crate::db::{Derived, Files, parent};
use crate::languages::terraform::model::FileDefinitions;
use crate::source::file_types::Role;
use foldhash::HashSet;
use regex::Regex;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, LazyLock};

/// The path for a file that a script does not name. It matches no variable file, so its variables are unknown.
const UNKNOWN_FILE: &str = "-";

/// `terraform test`, `$(TERRAFORM) -chdir=a test`, `TF_CLI_ARGS_test`, or an action such as `terraform-test`.
static TEST_COMMAND: LazyLock<Regex> = LazyLock::new(|| {
    ascii_regex(
        r#"(?i:terraform|tofu|\btf\w*)[-)}"', \t]+(?:-chdir[!-~]+ +)?test\b|TF_CLI_ARGS_test"#,
    )
});

/// The other commands that take a variable file.
static OTHER_COMMAND: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r"\s(?:apply|console|destroy|import|plan|refresh)\s|\btflint\s"));

/// `-var-file=PATH`, or the input `var_file: PATH` of an action.
static VAR_FILE_FLAG: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r#"var[-_]file[ \t=:,\\"']*(?<path>[\w./${}()%*-]*)"#));

/// The path of a variable file anywhere, as in `cp ci.tfvars tests/terraform.tfvars`.
static VARIABLE_FILE_PATH: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r"(?<path>[\w./${}()%*-]+\.tfvars)\b"));

/// Arguments that come from elsewhere, as in `terraform test "$@"`. They can name any file.
static FORWARDED_ARGUMENTS: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r#"\btest(?: +-[!-~]+)* +"?\$"#));

/// Checks whether the text of a script may run `terraform test`.
pub(super) fn runs_tests(text: &str) -> bool {
    text.contains("test") && TEST_COMMAND.is_match(text)
}

/// Returns the paths of the variable files in a script that runs tests, unless they are for another command.
pub(super) fn find_variable_files(text: &str) -> Vec<String> {
    let mut paths = BTreeSet::new();
    for line in join_continued_lines(text).lines() {
        if line.trim_start().starts_with('#') {
            continue;
        }

        // The file in `terraform plan -var-file=prod.tfvars` is not for tests.
        let is_test_command = TEST_COMMAND.is_match(line);
        if !is_test_command && OTHER_COMMAND.is_match(line) {
            continue;
        }

        let matches =
            VAR_FILE_FLAG.captures_iter(line).chain(VARIABLE_FILE_PATH.captures_iter(line));
        paths.extend(matches.map(|captures| captures["path"].to_owned()));

        if is_test_command && FORWARDED_ARGUMENTS.is_match(line) {
            paths.insert(UNKNOWN_FILE.to_owned());
        }
    }
    Vec::from_iter(paths)
}

/// Checks whether a script in the repository of `directory` may pass a variable to `terraform test`.
pub(crate) fn may_pass_to_tests(variable: &str, directory: &Path, files: Files<'_>) -> bool {
    if RepositoryScripts::around(directory, files).names_for_tests.may_pass(variable) {
        return true;
    }

    match &*files.get::<TestFileVariables>(&files.repository(directory)) {
        TestFileVariables::Known(names) => names.contains(variable),
        TestFileVariables::Unknown => true,
    }
}

/// The variables in the files that the scripts of a repository pass to tests.
#[derive(PartialEq, Eq)]
enum TestFileVariables {
    Known(HashSet<Box<str>>),
    /// One of the files cannot be found or read.
    Unknown,
}

impl Derived for TestFileVariables {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut names = HashSet::default();
        for path in &RepositoryScripts::around(root, files).files_for_tests {
            let variable_files = read_matching_files(path, root, files);

            // A file that is not in the repository may set any variable.
            if variable_files.is_empty() {
                return Self::Unknown;
            }
            if variable_files.iter().any(|file| file.is_broken()) {
                return Self::Unknown;
            }

            let values = variable_files.iter().flat_map(|file| &file.values);
            names.extend(values.map(|value| value.name.name.clone()));
        }
        Self::Known(names)
    }
}

/// Reads the variable files in the repository at `root` that a path in a script can stand for.
fn read_matching_files(
    path: &PathInScript,
    root: &Path,
    files: Files<'_>,
) -> Vec<Arc<FileDefinitions>> {
    let pattern = ScriptPathPattern::new(parent(&path.script), &path.path, files);
    files
        .tree(root)
        .files()
        .filter(|entry| Role::of_file(&entry.path) == Role::Values && pattern.matches(&entry.path))
        .map(|entry| files.get::<FileDefinitions>(&entry.path))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_are_found_in_all_spellings() {
        for text in [
            "terraform test",
            "tofu -chdir=\"$module\" test -verbose",
            "\t$(TERRAFORM) test",
            "\"${TF_BIN}\" test",
            "run(['terraform', 'test'])",
            "uses: dflook/terraform-test@v1",
        ] {
            assert!(runs_tests(text), "{text}");
        }
        assert!(!runs_tests("terraform plan -var-file=test.tfvars && go test"));
    }

    #[test]
    fn files_of_other_commands_are_left_out() {
        let text = "terraform plan -var-file=prod.tfvars\nterraform test \\\n  -var-file \"env/$1.tfvars\"";
        assert_eq!(find_variable_files(text), ["env/$1.tfvars"]);
    }
}
