//! The purpose of a file of values, and the values that only stand for the real ones.

use super::is_example;
use crate::db::{Files, ParsedFile, parent};
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use crate::terraform::editor::nearest_module;
use crate::terraform::environments::declared::users_of;
use crate::terraform::environments::value_files::is_loaded_automatically;
use crate::terraform::grammar::{is_backend_setting, non_constant};
use crate::terraform::model::{FileDefinitions, Module, SymbolKind};
use crate::types::Type;
use std::path::Path;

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

        if are_backend_settings(names, has_word(path, &module.directory, &["backend"]), module) {
            Self::BackendSettings
        } else if has_word(path, &module.directory, &SAMPLE_WORDS) {
            Self::Sample
        } else {
            Self::Inputs
        }
    }
}

/// Checks whether a file of values is for `init -backend-config`, and so has no variables.
pub(crate) fn has_backend_settings(path: &Path, files: Files<'_>) -> bool {
    let file = files.get::<FileDefinitions>(path);
    let names: Vec<&str> = file.values.iter().map(|value| &*value.name.name).collect();
    let own = || file.stem.contains("backend").then(|| parent(path).to_owned());
    let module = nearest_module(path, files).or_else(own);
    module.is_some_and(|module| {
        Purpose::of(path, &names, &files.get(&module)) == Purpose::BackendSettings
    })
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

/// Checks whether one of the `words` is in the part of `path` below a directory.
fn has_word(path: &Path, directory: &Path, words: &[&str]) -> bool {
    let below = path.strip_prefix(directory).unwrap_or(path).to_string_lossy().to_lowercase();
    below.split(|c: char| !c.is_alphabetic()).any(|word| words.contains(&word))
}

/// Checks for a name such as `prod.tfvars` or `a.pkrvars.hcl`.
pub(crate) fn is_variables_file(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.split('.').any(|part| matches!(part, "tfvars" | "pkrvars"))
}

/// Checks for a name such as `terraform.tfvars.sample`, in lower case. Terraform cannot read such a file.
pub(crate) fn is_sample_name(name: &str) -> bool {
    name.contains("tfvars") && !name.ends_with("tfvars") && !name.ends_with("tfvars.json")
}

/// A file of values with a string such as `"${PROJECT}"`. It cannot refer to anything, so a program has to replace that.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Template {
    /// Its path says so too.
    Certain,
    /// The reference may also be a mistake.
    Possible,
}

impl Template {
    pub(crate) fn of(path: &Path, file: &ParsedFile, files: Files<'_>) -> Option<Self> {
        let has_placeholder = |attribute: Node<'_>| {
            let Some(value @ ValueRef::Native(tokens)) = attribute.value() else { return false };
            tokens.iter().any(|token| token.kind == TokenKind::OpenInterpolation)
                && non_constant(attribute.document(), "", value).is_some()
        };
        if !is_variables_file(path)
            || !file.valid_document()?.top_level().iter().any(has_placeholder)
        {
            return None;
        }

        let is_named_so = has_word(path, &files.repository(parent(path)), &SAMPLE_WORDS);
        Some(if is_named_so { Self::Certain } else { Self::Possible })
    }
}

/// What the empty values in a file mean.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EmptyValues {
    AreReal,
    /// They are there for the reader to fill in.
    AreBlanks,
}

impl EmptyValues {
    /// They are blanks in an example, and in a form that has nothing else, unless an environment declares the file.
    pub(crate) fn in_file(path: &Path, attributes: &[Node<'_>], files: Files<'_>) -> Self {
        let is_empty =
            |attribute: &Node<'_>| attribute.literal().is_some_and(|string| string.text.is_empty());
        let is_form = attributes.len() > 1 && attributes.iter().all(is_empty);

        let are_blanks =
            (is_form || is_example(parent(path), files)) && users_of(path, files).is_empty();
        if are_blanks { Self::AreBlanks } else { Self::AreReal }
    }
}

/// Replaces the placeholders in a value, such as `"CHANGE_ME"`, with unknown values.
pub(crate) fn without_placeholders(value: Type, empty: EmptyValues) -> Type {
    fn has_placeholder(value: &Type, empty: EmptyValues) -> bool {
        let is_blank = empty == EmptyValues::AreBlanks
            && (value.as_str() == Some("") || value.length() == Some(0));
        is_blank
            || value.as_str().is_some_and(is_placeholder)
            || value.parts().any(|part| has_placeholder(part, empty))
    }

    if !has_placeholder(&value, empty) {
        return value;
    }

    let part = |part: &Type| without_placeholders(part.clone(), empty);
    match (value.fields(), value.items()) {
        (Some(fields @ [_, ..]), _) => {
            Type::object(fields.iter().map(|field| field.with(part(&field.of))))
        }
        (_, Some(items @ [_, ..])) => Type::tuple(items.iter().map(part)),
        _ => Type::UNKNOWN,
    }
}

/// Checks for HTML or XML, or for a mailbox such as `Operations <ops@example.com>`.
fn has_real_angle_brackets(text: &str) -> bool {
    const SIGNS_OF_MARKUP: [&str; 9] =
        ["</", "/>", "<!", "<?", "<a ", "<br>", "<hr>", "<img ", "<p>"];

    let lower_case = text.to_ascii_lowercase();
    if SIGNS_OF_MARKUP.iter().any(|sign| lower_case.contains(sign)) {
        return true;
    }

    let Some((name, rest)) = text.split_once('<') else { return false };
    let address = rest.split('>').next().unwrap_or(rest);
    !name.is_empty() && address.contains('@') && !address.contains(' ')
}

/// Checks whether a string stands for the real value, as `<your project>` and `CHANGE_ME` do.
pub(crate) fn is_placeholder(text: &str) -> bool {
    let has_marks = |(start, end): &(&str, &str)| {
        let Some((_, rest)) = text.split_once(start) else { return false };
        let has_end = rest.split_once(end).is_some_and(|(inside, _)| !inside.is_empty());
        has_end && !(*start == "<" && has_real_angle_brackets(text))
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
