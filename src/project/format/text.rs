//! Formats a text in memory, for an editor or after fixes.

use crate::db::{FileText, ParsedFile};
use crate::fmt::Formatted;
use crate::fmt::canonical::Options;
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::project::formatter::file_formatter::FileFormatter;
use std::path::Path;

impl Project {
    /// Returns the formatted `text`, which is all or a part of the text of the file at `path`.
    /// `settings` replace those of the configuration. Returns `None` if it is formatted already or
    /// has syntax errors.
    pub(crate) fn formatted_text(
        &self,
        path: &Path,
        text: &str,
        settings: Option<Options>,
    ) -> Option<String> {
        let file = self.readable_file_at(path)?;
        let style = &settings.map_or_else(|| file.style.clone(), Options::style);
        self.changed_text(file, text, FileFormatter { style, ..self.formatter(file) }.format(text))
    }

    /// Like [`Self::formatted_text`], for some top-level items of the file. They keep their order, since `text` may
    /// lack comments that have to move with them.
    pub(crate) fn formatted_items(&self, path: &Path, text: &str) -> Option<String> {
        let file = self.readable_file_at(path)?;
        self.changed_text(file, text, self.formatter(file).format_excerpt(text))
    }

    /// Returns the file at `path`, unless its content was refused, for example because of its size.
    fn readable_file_at(&self, path: &Path) -> Option<&ProjectFile> {
        self.file_at(path)
            .filter(|file| self.workspace.files().get::<FileText>(&file.key).fault.is_none())
    }

    /// Returns the new text in the `result` of formatting `text`, unless the file has to be left alone.
    fn changed_text(&self, file: &ProjectFile, text: &str, result: Formatted) -> Option<String> {
        if self.skip_cause(file, text, &result).is_some() {
            return None;
        }
        match result {
            Formatted::Changed(text) if !self.has_errors_of_other_format(file) => Some(text),
            _ => None,
        }
    }

    /// Checks whether the syntax errors of a file make the formatter skip it. A part of it can still be valid.
    fn has_errors_of_other_format(&self, file: &ProjectFile) -> bool {
        let parsed = self.workspace.files().get::<ParsedFile>(&file.key);
        let errors: Vec<_> = parsed.errors().cloned().collect();
        if errors.is_empty() {
            return false;
        }

        let cause = self.skip_cause(file, &parsed.text, &Formatted::Invalid(errors));
        cause.is_some_and(|cause| self.try_skip(file, cause).is_some())
    }
}
