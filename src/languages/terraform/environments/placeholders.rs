//! Recognizes the values that only stand for the real values, such as `"<your project>"` and `"CHANGE_ME"`.

use super::declared::find_file_users;
use crate::db::{Files, parent};
use crate::languages::terraform::purpose::is_example;
use crate::semantic::types::Type;
use crate::syntax::document::Node;
use std::path::Path;

/// The marks around a value that a person or a program replaces.
const PLACEHOLDER_MARKS: [(&str, &str); 6] =
    [("<", ">"), ("{{", "}}"), ("#{", "}"), ("__", "__"), ("@@", "@@"), ("%%", "%%")];

/// The starts of values that ask to be replaced, in lower case and without separators.
const PLACEHOLDER_WORDS: [&str; 8] =
    ["changeme", "fillme", "fixme", "placeholder", "replaceme", "replacewith", "xxx", "your"];

/// The parts of a text that show that it is HTML or XML, in lower case.
const SIGNS_OF_MARKUP: [&str; 9] = ["</", "/>", "<!", "<?", "<a ", "<br>", "<hr>", "<img ", "<p>"];

/// What the empty values in a file mean.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EmptyValues {
    /// The module is run with them.
    AreReal,
    /// They are there for the reader to fill in.
    AreBlanks,
}

impl EmptyValues {
    /// Decides what the empty values in a variable file with these `attributes` mean.
    pub(crate) fn in_file(path: &Path, attributes: &[Node<'_>], files: Files<'_>) -> Self {
        let is_empty =
            |attribute: &Node<'_>| attribute.literal().is_some_and(|string| string.text.is_empty());
        // A file with several variables that are all `""` is a form for users to fill in.
        let is_form = attributes.len() > 1 && attributes.iter().all(is_empty);
        if !is_form && !is_example(parent(path), files) {
            return Self::AreReal;
        }

        // A declared environment that loads the file shows that its values are used as they are.
        let is_declared = !find_file_users(path, files).is_empty();
        if is_declared { Self::AreReal } else { Self::AreBlanks }
    }
}

/// Replaces the placeholders in a value with unknown values.
pub(crate) fn without_placeholders(value: Type, empty_values: EmptyValues) -> Type {
    if !has_placeholder(&value, empty_values) {
        return value;
    }

    let replace_placeholders = |part: &Type| without_placeholders(part.clone(), empty_values);
    if let Some(fields @ [_, ..]) = value.fields() {
        Type::object(
            fields.iter().map(|field| field.with_value(replace_placeholders(&field.value))),
        )
    } else if let Some(items @ [_, ..]) = value.items() {
        Type::tuple(items.iter().map(replace_placeholders))
    } else {
        // A value without parts is the placeholder itself.
        Type::UNKNOWN
    }
}

/// Checks whether a value is a placeholder, or contains a placeholder at any depth.
fn has_placeholder(value: &Type, empty_values: EmptyValues) -> bool {
    let is_blank = empty_values == EmptyValues::AreBlanks
        && (value.as_str() == Some("") || value.length() == Some(0));

    is_blank
        || value.as_str().is_some_and(is_placeholder)
        || value.parts().any(|part| has_placeholder(part, empty_values))
}

/// Checks whether a string stands for the real value.
pub(crate) fn is_placeholder(text: &str) -> bool {
    // `$PROJECT`
    let is_shell_variable =
        text.strip_prefix('$').is_some_and(|name| name.starts_with(char::is_uppercase));
    let is_instruction = text == "TODO" || text.starts_with("REPLACE_");

    is_shell_variable
        || is_instruction
        || text.contains("***")
        || PLACEHOLDER_MARKS.iter().any(|(start, end)| has_marked_part(text, start, end))
        || PLACEHOLDER_WORDS.iter().any(|word| starts_with_word(text, word))
}

/// Checks for some text between the marks `start` and `end`, as in `arn:aws:iam::<account>:root`.
fn has_marked_part(text: &str, start: &str, end: &str) -> bool {
    // Most texts have no mark, and the search for one byte is much faster than `split_once`.
    if !text.as_bytes().contains(&start.as_bytes()[0]) {
        return false;
    }

    let Some((_, after_start)) = text.split_once(start) else { return false };
    let Some((inside, _)) = after_start.split_once(end) else { return false };
    if inside.is_empty() {
        return false;
    }

    // Unlike the other marks, angle brackets also occur in real values.
    let is_real_value = start == "<" && has_real_angle_brackets(text);
    !is_real_value
}

/// Checks for HTML or XML, or for a mailbox such as `Operations <ops@example.com>`.
fn has_real_angle_brackets(text: &str) -> bool {
    let lower_case = text.to_ascii_lowercase();
    if SIGNS_OF_MARKUP.iter().any(|sign| lower_case.contains(sign)) {
        return true;
    }

    let Some((name, rest)) = text.split_once('<') else { return false };
    let address = rest.split('>').next().unwrap_or(rest);
    !name.is_empty() && address.contains('@') && !address.contains(' ')
}

/// Checks whether a text starts with a `word`, apart from case and separators, as `CHANGE_ME` starts with `changeme`.
fn starts_with_word(text: &str, word: &str) -> bool {
    text.bytes()
        .filter(u8::is_ascii_alphanumeric)
        .map(|letter| letter.to_ascii_lowercase())
        .take(word.len())
        .eq(word.bytes())
}
