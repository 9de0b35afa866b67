//! The search of one script for names of variables, and for files that it copies.

use crate::db::{Derived, Files};
use crate::text::file_contains;
use foldhash::HashSet;
use regex::Regex;
use std::path::Path;
use std::sync::LazyLock;

/// Parts of words that show that a script has to do with Terraform.
const TERRAFORM_MARKERS: [&str; 7] =
    ["erraform", "ERRAFORM", "erragrunt", "tofu", "TF_VAR_", "-var", ".tf"];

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

/// Compiles a regular expression in which classes such as `\w` only match ASCII.
fn ascii_regex(source: &str) -> Regex {
    Regex::new(&format!("(?-u){source}")).expect("the pattern is valid")
}

/// `TF_VAR_name`, and what follows if the name is computed, as in `TF_VAR_$key` or `"TF_VAR_" + key`.
static ENVIRONMENT: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r#"TF_VAR_(?:([\w-]+)([${])?|([${%\\"']))"#));

/// `-var name=`, with any quotes in between, or the start of a computed name.
static ARGUMENT: LazyLock<Regex> = LazyLock::new(|| {
    ascii_regex(r#"\B-var[\s=,\\"']+(?:f["'])?(?:([\w-]+)\\?["']?=|[\w-]*([${%]))"#)
});

/// The name in `name = …`, `name: …` or `["name"] = …`.
static ASSIGNMENT: LazyLock<Regex> = LazyLock::new(|| ascii_regex(r#"([\w-]+)[\\"'\] \t]*[=:]"#));

/// `var.name`, `local.name` or `data.type.name`.
static ADDRESS: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r"\b(?:var|local|data\.[\w-]+)\.[\w-]+"));

/// The names in scripts that can be those of symbols.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Names {
    /// The names after `TF_VAR_` or `-var`.
    pub(super) passed: HashSet<Box<str>>,
    /// Whether a name after `TF_VAR_` is computed.
    pub(super) computes_environment: bool,
    /// Whether a name after `-var` is computed.
    pub(super) computes_arguments: bool,
    /// The names that get a value in any way, as in a test with Terratest or a generated `*.tfvars` file.
    pub(super) assigned: HashSet<Box<str>>,
    /// Addresses such as `var.name`.
    pub(super) addresses: HashSet<Box<str>>,
}

impl Names {
    pub(super) fn extend(&mut self, other: &Self) {
        self.passed.extend(other.passed.iter().cloned());
        self.computes_environment |= other.computes_environment;
        self.computes_arguments |= other.computes_arguments;
        self.assigned.extend(other.assigned.iter().cloned());
        self.addresses.extend(other.addresses.iter().cloned());
    }

    fn add_variables(&mut self, text: &str) {
        for found in ENVIRONMENT.captures_iter(text) {
            let name = found.get(1);
            let computed_suffix = found.get(2);
            match (name, computed_suffix) {
                (Some(name), None) => {
                    self.passed.insert(name.as_str().into());
                }
                _ => self.computes_environment = true,
            }
        }

        for found in ARGUMENT.captures_iter(text) {
            match found.get(1) {
                Some(name) => {
                    self.passed.insert(name.as_str().into());
                }
                None => self.computes_arguments = true,
            }
        }

        for found in ASSIGNMENT.find_iter(text) {
            let name = found.as_str().trim_end_matches(|c: char| !c.is_alphanumeric() && c != '_');
            self.assigned.insert(name.into());
        }
    }
}

/// The names and paths in one script.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Script {
    pub(super) names: Names,
    /// The paths of the files that it may copy, as they are written. They can have wildcards and variables.
    pub(super) copied: Vec<String>,
}

impl Derived for Script {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        files.script(path).map(|text| Self::search(&text)).unwrap_or_default()
    }
}

impl Script {
    fn search(text: &str) -> Self {
        let has_any = |parts: &[&str]| parts.iter().any(|part| file_contains(text, part));
        let mut script = Self::default();

        if has_any(&TERRAFORM_MARKERS) {
            script.names.add_variables(text);
        }
        if has_any(&["var.", "local.", "data."]) {
            let addresses = ADDRESS.find_iter(text).map(|found| found.as_str().into());
            script.names.addresses.extend(addresses);
        }
        if has_any(&[".tf", ".tofu", "cp ", "ln ", "rsync "]) {
            script.copied = copied_paths(text);
        }
        script
    }
}

/// Returns the paths of the Terraform files that a script may copy. If the script has a copy command
/// anywhere, every such path in it counts.
fn copied_paths(text: &str) -> Vec<String> {
    let is_separator = |c: char| c.is_whitespace() || ";|&<>,=[]`".contains(c);
    // Join continued lines, and remove quotes.
    let text = text.replace("\\\r\n", " ").replace("\\\n", " ").replace(['"', '\''], "");

    let mut paths = Vec::new();
    let mut has_command = false;
    for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
        let words: Vec<&str> = line.split(is_separator).filter(|word| !word.is_empty()).collect();

        // A loop or a variable can name the file on a different line than the command.
        let files = words.iter().map(|word| without_call(word));
        let files = files.filter(|word| MODULE_FILE_SUFFIXES.iter().any(|end| word.ends_with(end)));
        paths.extend(files.map(str::to_owned));

        let Some(command_index) = words.iter().position(|word| is_copy_command(word)) else {
            continue;
        };
        has_command = true;

        // The last argument is the destination.
        let [sources @ .., _] = &words[command_index + 1..] else { continue };
        for source in sources {
            if let Some(directory) =
                WHOLE_DIRECTORY_SUFFIXES.iter().find_map(|end| source.strip_suffix(end))
            {
                paths.push(format!("{directory}/*.tf"));
            }
        }
    }

    if has_command { paths } else { Vec::new() }
}

/// Checks for a word such as `cp`, `@cp` or `shutil.copy(a.tf`.
fn is_copy_command(word: &str) -> bool {
    let before_arguments = word.trim_start_matches(['$', '(']).split('(').next().unwrap_or(word);
    let name = before_arguments.rsplit(['.', '@', '/']).next().unwrap_or(word);
    COPY_COMMANDS.contains(&name)
}

/// Returns the path in a word such as `copy(a.tf)`. A variable such as `$(DIR)` stays.
fn without_call(word: &str) -> &str {
    let word = word.trim_end_matches([')', ':']);
    match word.rsplit_once('(') {
        Some((_, argument)) if !argument.contains(')') => argument,
        _ => word,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_are_found_in_all_spellings() {
        for text in [
            "export TF_VAR_size=1",
            "terraform plan -var size=1",
            "tofu plan --var=\"size=$1\"",
            "terraform plan -var \\\n  'size=1'",
            "run(['terraform', '-var', f'size={size}'])",
            "sh \"terraform plan -var \\\"size=1\\\"\"",
        ] {
            let Names { passed, computes_arguments, computes_environment, .. } =
                Script::search(text).names;
            assert_eq!(Vec::from_iter(passed), ["size".into()], "{text}");
            assert!(!computes_arguments && !computes_environment, "{text}");
        }
        for text in ["terraform plan -var-file=$stage.tfvars", "deploy --env-var size=1"] {
            let names = Script::search(text).names;
            assert!(names.passed.is_empty() && !names.computes_arguments, "{text}");
        }
    }

    #[test]
    fn computed_names_are_noticed() {
        assert!(Script::search("export TF_VAR_${key}=1").names.computes_environment);
        assert!(Script::search("env['TF_VAR_' + key] = 1").names.computes_environment);
        assert!(Script::search("terraform plan -var \"$key=1\"").names.computes_arguments);
    }

    #[test]
    fn sources_of_copies_are_found() {
        for (text, expected) in [
            ("cp \"$ROOT\"/sizes/a.tf pool/", &["$ROOT/sizes/a.tf"][..]),
            ("\t@cp -r $(SHARED)/common/. stack/", &["$(SHARED)/common/*.tf"]),
            ("for f in ../shared/*.tf; do\n  ln -s $f .\ndone", &["../shared/*.tf"]),
            ("shutil.copy('parts/a.tf', target)", &["parts/a.tf"]),
            ("terraform fmt main.tf\n# cp a.tf b", &[]),
        ] {
            assert_eq!(Script::search(text).copied, expected, "{text}");
        }
    }
}
