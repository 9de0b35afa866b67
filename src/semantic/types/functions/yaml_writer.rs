//! Encoding of YAML for `yamlencode`.
//!
//! No crate writes the same text as Terraform, which quotes all keys and folds long strings:
//!
//! ```yaml
//! "name": "web"
//! "ports":
//! - 80
//! "script": |
//!   echo started
//! ```

use super::json_writer::scalar_text;
use crate::semantic::types::Type;

/// The column after which a string is folded at the next space.
const FOLD_COLUMN: usize = 80;

/// Maximum length of a key that is written in the usual form.
const MAX_KEY_LENGTH: usize = 128;

/// Number of spaces for each level of nesting.
const INDENT: usize = 2;

/// The error for a value that needs a rare form, such as the escape of a control character.
struct RareForm;

/// Returns the result of `yamlencode`, or `None` if the value is not known or needs a [`RareForm`].
pub(super) fn encode(value: &Type) -> Option<String> {
    if !value.is_constant() {
        return None;
    }

    let mut writer = YamlWriter::default();
    let indent = if is_block(value) { 0 } else { INDENT };
    writer.write_value(value, indent).ok()?;

    // A document that is one word needs a marker at its end.
    let end = if scalar_text(value).is_some() { "\n...\n" } else { "\n" };
    Some(writer.text + end)
}

#[derive(Default)]
struct YamlWriter {
    text: String,
    /// Number of characters in the current line.
    column: usize,
}

impl YamlWriter {
    /// Writes a value whose further lines have this `indent`.
    fn write_value(&mut self, value: &Type, indent: usize) -> Result<(), RareForm> {
        if let Some(text) = value.as_str() {
            return self.write_string(text, indent);
        }
        if is_block(value) {
            return self.write_block(value, indent);
        }

        if value.is_null() || value.is_primitive() {
            self.push(&scalar_text(value).ok_or(RareForm)?);
        } else if value.is_keyed() {
            self.push("{}");
        } else {
            self.push("[]");
        }
        Ok(())
    }

    /// Writes each element or attribute on a line of its own.
    fn write_block(&mut self, value: &Type, indent: usize) -> Result<(), RareForm> {
        for (index, part) in value.parts().enumerate() {
            if index > 0 {
                self.new_line(indent);
            }

            if let Some(fields) = value.fields() {
                self.write_entry(&fields[index].name, part, indent)?;
            } else {
                self.push("- ");
                self.write_value(part, indent + INDENT)?;
            }
        }
        Ok(())
    }

    /// Writes `"key": value`. A key is never folded.
    fn write_entry(&mut self, key: &str, value: &Type, indent: usize) -> Result<(), RareForm> {
        if key.len() > MAX_KEY_LENGTH || key.contains('\n') || !is_usual_text(key) {
            return Err(RareForm);
        }
        self.push(&quote(key)?);
        self.push(":");

        if !is_block(value) {
            self.push(" ");
            return self.write_value(value, indent + INDENT);
        }

        // The dashes of a sequence are in the column of its key.
        let block_indent = if value.is_sequence() { indent } else { indent + INDENT };
        self.new_line(block_indent);
        self.write_block(value, block_indent)
    }

    fn write_string(&mut self, text: &str, indent: usize) -> Result<(), RareForm> {
        if !is_usual_text(text) {
            return Err(RareForm);
        }

        let needs_quotes =
            text.contains(['\t', '\r']) || text.contains(" \n") || text.ends_with(' ');
        if text.contains('\n') && !needs_quotes {
            self.write_block_scalar(text, indent);
        } else {
            self.write_folded(&quote(text)?, indent);
        }
        Ok(())
    }

    /// Writes the lines of a text as they are, after a header such as `|` or `|2-`.
    fn write_block_scalar(&mut self, text: &str, indent: usize) {
        self.push("|");
        // The indentation has to be stated if the first line does not show it.
        if text.starts_with(' ') {
            self.push("2");
        }
        // A dash says that the last line break is not a part of the text.
        if !text.ends_with('\n') {
            self.push("-");
        }

        for line in text.lines() {
            self.new_line(if line.is_empty() { 0 } else { indent });
            self.push(line);
        }
    }

    /// Writes a string in quotes, and replaces the first space after the [`FOLD_COLUMN`] by a line break.
    fn write_folded(&mut self, quoted: &str, indent: usize) {
        // Two spaces in a row have an empty word between them.
        let mut words = quoted.split(' ');
        let mut previous = words.next().unwrap_or_default();
        self.push(previous);

        for word in words {
            let is_next_to_quote = previous == "\"" || word == "\"";
            let can_fold = !previous.is_empty() && !is_next_to_quote;

            if can_fold && self.column > FOLD_COLUMN {
                self.new_line(indent);
                // A space at the start of a line has to be escaped.
                if word.is_empty() {
                    self.push("\\");
                }
            } else {
                self.push(" ");
            }

            self.push(word);
            previous = word;
        }
    }

    fn push(&mut self, text: &str) {
        self.text += text;
        self.column += text.chars().count();
    }

    fn new_line(&mut self, indent: usize) {
        self.text.push('\n');
        self.text.extend(std::iter::repeat_n(' ', indent));
        self.column = indent;
    }
}

/// Checks whether a value is a collection with at least one element.
fn is_block(value: &Type) -> bool {
    !value.is_null() && value.length().is_some_and(|length| length > 0)
}

/// Checks whether a text has no unusual characters, and no empty line at its start or end.
fn is_usual_text(text: &str) -> bool {
    text.chars().all(is_usual_character) && !text.starts_with('\n') && !text.ends_with("\n\n")
}

const fn is_usual_character(character: char) -> bool {
    matches!(
        character,
        '\t' | '\n' | '\r' | ' '..='~' | '\u{a1}'..='\u{2027}' | '\u{2030}'..='\u{d7ff}'
    )
}

/// Puts a [usual text](is_usual_text) in quotes. Its escapes are the same as in JSON.
fn quote(text: &str) -> Result<String, RareForm> {
    serde_json::to_string(text).map_err(|_| RareForm)
}
