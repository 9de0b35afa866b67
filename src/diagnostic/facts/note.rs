//! Background for a diagnostic that is neither its problem nor its remedy.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::program::CommandAdvice;
use crate::text::on_one_line;

/// The text of a note. It's shown even for a secret, so it must only quote names and versions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Note {
    Text(String),
    /// A text with a command of Terraform or OpenTofu.
    Command(CommandAdvice),
}

impl From<String> for Note {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<CommandAdvice> for Note {
    fn from(advice: CommandAdvice) -> Self {
        Self::Command(advice)
    }
}

impl Diagnostic {
    /// Sets the note, if there is one.
    #[must_use]
    pub(crate) fn with_note(mut self, note: Option<Note>) -> Self {
        if note.is_some() {
            self.facts.note = note;
        }
        self
    }

    pub(crate) fn note(&self) -> Option<String> {
        Some(on_one_line(match self.facts.note.as_ref()? {
            Note::Text(text) => text.clone(),
            Note::Command(advice) => advice.text(self.facts.terraform.program),
        }))
    }
}
