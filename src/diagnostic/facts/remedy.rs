//! How a diagnostic without a fix is resolved: by the formatter, or only by a person.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::Refusal;
use crate::text::on_one_line;
use std::sync::Arc;

/// The reason why a diagnostic has no fix.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Remedy {
    /// The formatter resolves the diagnostic.
    Formatting,
    /// Like `Formatting`, in a file that this run must not write.
    FormattingElsewhere,
    /// A fix was refused, and a note says why.
    Refused(Arc<Refusal>),
    /// A fix was refused, and only the JSON output says why.
    QuietlyRefused(Arc<Refusal>),
}

/// The first lines that formatting would change, without their secrets and the text of their strings.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct FormatPreview {
    /// The number of the first line, from 1.
    pub(crate) first_line: usize,
    /// That line, which takes the place of the source in the diagnostic's excerpt.
    pub(crate) first_difference: String,
    /// The lines before and after formatting. Both are empty if they wouldn't explain the change.
    pub(crate) removed: Vec<String>,
    pub(crate) added: Vec<String>,
    /// Whether the old lines have `…` for the text of a string.
    pub(crate) hides_strings: bool,
}

impl FormatPreview {
    pub(crate) const fn has_lines(&self) -> bool {
        !self.removed.is_empty() || !self.added.is_empty()
    }
}

impl Diagnostic {
    /// Removes the fix, if there is one, and says why.
    pub(crate) fn withhold_fix(&mut self, refusal: impl Into<Refusal>) {
        if self.fix.is_some() {
            self.refuse_fix(refusal);
        }
    }

    /// Records why there is no fix, for a [note](Self::fix_note).
    pub(crate) fn refuse_fix(&mut self, refusal: impl Into<Refusal>) {
        self.set_remedy(Remedy::Refused(Arc::new(refusal.into())));
    }

    /// Like [`Self::refuse_fix`], without showing a note.
    pub(crate) fn refuse_fix_quietly(&mut self, refusal: Refusal) {
        self.set_remedy(Remedy::QuietlyRefused(Arc::new(refusal)));
    }

    /// A diagnostic has either a fix or a remedy, so the title of its fix becomes the help.
    fn set_remedy(&mut self, remedy: Remedy) {
        self.replace_fix_with_help();
        self.facts.remedy = Some(remedy);
    }

    pub(in crate::diagnostic) fn remove_remedy(&mut self) {
        // Writing to the facts would allocate them.
        if self.facts.remedy.is_some() {
            self.facts.remedy = None;
        }
    }

    /// Checks whether the reason why there is no fix is meant for people.
    pub(crate) fn explains_missing_fix(&self) -> bool {
        matches!(self.facts.remedy, Some(Remedy::Refused(_)))
    }

    /// Returns the note that says why there is no fix, unless it would tell the user nothing.
    pub(super) fn missing_fix_note(&self) -> Option<String> {
        if !self.explains_missing_fix() || !self.refusal()?.is_worth_a_note() {
            return None;
        }
        Some(on_one_line(format!("no automatic fix: {}", self.why_no_fix()?)))
    }

    /// Returns the text of its [refusal](Self::refusal).
    pub(crate) fn why_no_fix(&self) -> Option<String> {
        let refusal = self.refusal()?;
        Some(match refusal.command() {
            Some(command) => format!("{refusal}; {}", command.text(self.facts.terraform.program)),
            None => refusal.to_string(),
        })
    }

    /// Returns the note that says why the fix is missing or unsafe, if there is a reason to name.
    pub fn fix_note(&self) -> Option<String> {
        match &self.fix {
            Some(fix) => Some(on_one_line(format!("unsafe because {}", fix.why_unsafe.as_ref()?))),
            None => self.missing_fix_note(),
        }
    }

    /// Returns the reason why there is no fix, whether or not a note has it.
    pub(crate) fn refusal(&self) -> Option<&Refusal> {
        match self.facts.remedy.as_ref()? {
            Remedy::Refused(refusal) | Remedy::QuietlyRefused(refusal) => Some(refusal),
            Remedy::Formatting | Remedy::FormattingElsewhere => None,
        }
    }

    /// Records that formatting the file resolves it.
    #[must_use]
    pub(crate) fn fixed_by_formatting(mut self) -> Self {
        self.set_remedy(Remedy::Formatting);
        self
    }

    /// Records that formatting the file resolves it, but only in a run on other paths.
    #[must_use]
    pub(crate) fn fixed_by_formatting_elsewhere(mut self) -> Self {
        self.set_remedy(Remedy::FormattingElsewhere);
        self
    }

    pub(crate) fn is_fixed_by_formatting(&self) -> bool {
        matches!(self.facts.remedy, Some(Remedy::Formatting | Remedy::FormattingElsewhere))
    }

    /// Checks whether `--fix` would resolve it by formatting its file.
    pub(crate) fn is_formatted_by_fix(&self) -> bool {
        self.facts.remedy == Some(Remedy::Formatting)
    }

    pub(crate) fn format_preview(&self) -> Option<&FormatPreview> {
        self.facts.format_preview.as_deref()
    }

    #[must_use]
    pub(crate) fn with_format_preview(mut self, preview: FormatPreview) -> Self {
        self.facts.format_preview = Some(Arc::new(preview));
        self
    }
}
