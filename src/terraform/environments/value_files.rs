//! Classifies `*.tfvars` files. Besides the inputs of a module, they can be samples or backend settings.

use crate::db::{EntryKind, Files, Listing};
use crate::terraform::grammar::is_backend_setting;
use crate::terraform::model::{Module, Role, SymbolKind};
use std::path::{Path, PathBuf};

/// Words in the path of a file that users copy and fill in.
const SAMPLE_WORDS: [&str; 11] = [
    "dist",
    "example",
    "examples",
    "sample",
    "samples",
    "skel",
    "skeleton",
    "template",
    "templates",
    "tmpl",
    "tpl",
];

/// The marks around a value that a person or a program replaces.
const PLACEHOLDER_MARKS: [(&str, &str); 6] =
    [("<", ">"), ("{{", "}}"), ("#{", "}"), ("__", "__"), ("@@", "@@"), ("%%", "%%")];

/// The starts of values that ask to be replaced, in lower case and without separators.
const PLACEHOLDER_WORDS: [&str; 8] =
    ["changeme", "fillme", "fixme", "placeholder", "replaceme", "replacewith", "xxx", "your"];

/// The purpose of a `*.tfvars` file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// The module is run with its values.
    Inputs,
    /// It shows which variables users have to set. Its values are blanks or examples.
    Sample,
    /// It is for `init -backend-config`, so its names are not those of variables.
    BackendSettings,
}

impl Purpose {
    /// Returns the purpose of the file at `path`, which is in or below the directory of `module` and sets
    /// these `names`.
    pub(crate) fn of(path: &Path, names: &[&str], module: &Module) -> Self {
        // Terraform uses such a file as inputs, whatever its name and its contents suggest.
        if is_loaded_automatically(path) && path.parent() == Some(&module.directory) {
            return Self::Inputs;
        }

        let below = path.strip_prefix(&module.directory).unwrap_or(path);
        let below = below.to_string_lossy().to_lowercase();
        let words: Vec<&str> = below.split(|c: char| !c.is_alphabetic()).collect();

        if are_backend_settings(names, words.contains(&"backend"), module) {
            Self::BackendSettings
        } else if words.iter().any(|word| SAMPLE_WORDS.contains(word)) {
            Self::Sample
        } else {
            Self::Inputs
        }
    }
}

/// Checks whether a file that sets `names` configures a backend: most names are backend settings, and nothing
/// shows that they are inputs. A name such as `region` can be both a setting and a variable.
fn are_backend_settings(names: &[&str], is_named_backend: bool, module: &Module) -> bool {
    let is_variable = |name: &&str| module.named(SymbolKind::Variable, &[name]).is_some();
    let (settings, others): (Vec<&str>, Vec<&str>) =
        names.iter().partition(|name| is_backend_setting(name));
    if settings.len() <= others.len() || others.iter().any(is_variable) {
        return false;
    }

    // Settings that are not variables are evidence for a backend. A module without a `backend` block can
    // still get a generated one, but then two are needed: a single name may just be a stale input.
    let least_undeclared = if module.has_backend() { 1 } else { 2 };
    is_named_backend
        || settings.iter().filter(|name| !is_variable(name)).count() >= least_undeclared
}

/// Checks whether Terraform loads a file of values without `-var-file`, if it is next to the module.
pub(crate) fn is_loaded_automatically(path: &Path) -> bool {
    let (role, stem) = Role::of(path);
    role == Role::Values
        && (stem == "terraform" || stem.rsplit_once('.').is_some_and(|(_, last)| last == "auto"))
}

/// Returns the files such as `.local.auto.tfvars` in `directory`. Terraform loads them, but they are not
/// checked, and so are not files of the [`Module`].
pub(crate) fn hidden_value_files(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let listing = files.get::<Listing>(directory);
    let hidden = listing.hidden.iter().filter(|entry| entry.kind != EntryKind::Directory);
    hidden.map(|entry| entry.path.clone()).filter(|path| is_loaded_automatically(path)).collect()
}

/// Checks whether a string stands for the real value, as `<your project>` and `CHANGE_ME` do.
pub(crate) fn is_placeholder(text: &str) -> bool {
    let has_marks = |(start, end): &(&str, &str)| {
        let Some((_, rest)) = text.split_once(start) else { return false };
        rest.split_once(end).is_some_and(|(inside, _)| !inside.is_empty())
    };
    let is_shell_variable =
        text.strip_prefix('$').is_some_and(|name| name.starts_with(char::is_uppercase));
    let is_instruction = text == "TODO" || text.starts_with("REPLACE_");
    // Most texts have no mark, and `contains` is much faster than `split_once`.
    let mut marks = PLACEHOLDER_MARKS.iter().filter(|(start, _)| text.contains(start));
    if marks.any(has_marks) || is_shell_variable || is_instruction {
        return true;
    }

    let letters =
        || text.bytes().filter(u8::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase());
    PLACEHOLDER_WORDS.iter().any(|word| letters().take(word.len()).eq(word.bytes()))
}
