//! `yamlencode`. No crate writes the same text as Terraform, which quotes all keys and folds long strings.

use super::encodings::scalar;
use crate::types::Type;

/// The column after which a string is folded at the next space.
const WIDTH: usize = 80;

/// Maximum length of a key that is written in the usual form.
const MAX_KEY: usize = 128;

/// Returns `None` if the value is not known, or needs a rare form, such as the escape of a control character.
pub(super) fn encode(value: &Type) -> Option<String> {
    let mut writer = Writer::default();
    writer.value(value.is_constant().then_some(value)?, if is_block(value) { 0 } else { 2 })?;

    // A document that is one word needs a marker at its end.
    Some(writer.text + if scalar(value).is_some() { "\n...\n" } else { "\n" })
}

fn is_block(value: &Type) -> bool {
    !value.is_null() && value.length() > Some(0)
}

#[derive(Default)]
struct Writer {
    text: String,
    column: usize,
}

impl Writer {
    fn push(&mut self, text: &str) {
        self.text += text;
        self.column += text.chars().count();
    }

    fn new_line(&mut self, indent: usize) {
        self.text.extend(["\n", &" ".repeat(indent)]);
        self.column = indent;
    }

    /// Writes a value whose further lines have this `indent`.
    fn value(&mut self, value: &Type, indent: usize) -> Option<()> {
        match value.as_str() {
            Some(text) => return self.string(text, Some(indent)),
            None if is_block(value) => return self.block(value, indent),
            None if value.is_null() || value.is_primitive() => self.push(&scalar(value)?),
            None => self.push(if value.is_keyed() { "{}" } else { "[]" }),
        }
        Some(())
    }

    fn block(&mut self, value: &Type, indent: usize) -> Option<()> {
        for (at, part) in value.parts().enumerate() {
            if at > 0 {
                self.new_line(indent);
            }
            let Some(key) = value.fields().map(|fields| &fields[at].name) else {
                self.push("- ");
                self.value(part, indent + 2)?;
                continue;
            };

            let is_simple = key.len() <= MAX_KEY && !key.contains('\n');
            self.string(is_simple.then_some(key)?, None)?;
            self.push(":");
            let inner = if is_block(part) && part.is_sequence() { indent } else { indent + 2 };
            if is_block(part) {
                self.new_line(inner);
            } else {
                self.push(" ");
            }
            self.value(part, inner)?;
        }
        Some(())
    }

    /// Writes a string. A key has no `indent`, and is not folded.
    fn string(&mut self, text: &str, indent: Option<usize>) -> Option<()> {
        let is_usual = |c| matches!(c, '\t' | '\n' | '\r' | ' '..='~' | '\u{a1}'..='\u{2027}' | '\u{2030}'..='\u{d7ff}');
        if !text.chars().all(is_usual) || text.ends_with("\n\n") || text.starts_with('\n') {
            return None;
        }

        let needs_quotes =
            text.contains(['\t', '\r']) || text.contains(" \n") || text.ends_with(' ');
        if text.contains('\n') && !needs_quotes {
            self.push(if text.starts_with(' ') { "|2" } else { "|" });
            self.push(if text.ends_with('\n') { "" } else { "-" });
            for line in text.lines() {
                self.new_line(if line.is_empty() { 0 } else { indent? });
                self.push(line);
            }
            return Some(());
        }

        let quoted = serde_json::to_string(text).ok()?;
        let words: Vec<_> = quoted.split(' ').collect();
        self.push(words[0]);
        for (before, word) in words.iter().zip(&words[1..]) {
            match indent
                .filter(|_| self.column > WIDTH && !["", "\""].contains(before) && *word != "\"")
            {
                Some(indent) => {
                    self.new_line(indent);
                    self.push(if word.is_empty() { "\\" } else { "" });
                }
                None => self.push(" "),
            }
            self.push(word);
        }
        Some(())
    }
}
