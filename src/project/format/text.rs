//! Formats a text in memory, for an editor or after fixes.

use crate::config::{FmtSettings, FmtStyle};
use crate::fmt::Formatted;
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::project::formatter::file_formatter::FileFormatter;
use std::path::Path;

impl Project {
    /// Returns the formatted `text`, which is all or a part of the text of the file at `path`.
    /// `settings` replace those of the configuration. Returns `None` if it is formatted already or
    /// has syntax errors.
    pub fn formatted_text(
        &self,
        path: &Path,
        text: &str,
        settings: Option<FmtSettings>,
    ) -> Option<String> {
        let file = self.file_at(path)?;
        let style = &settings.map_or_else(|| file.style.clone(), FmtStyle::from);
        self.changed_text(file, text, FileFormatter { style, ..self.formatter(file) }.format(text))
    }

    /// Like [`Self::formatted_text`], for some top-level items of the file. They keep their order, since `text` may
    /// lack comments that have to move with them.
    pub(crate) fn formatted_items(&self, path: &Path, text: &str) -> Option<String> {
        let file = self.file_at(path)?;
        self.changed_text(file, text, self.formatter(file).format_excerpt(text))
    }

    /// Returns the new text in the `result` of formatting `text`, unless the file has to be left alone.
    fn changed_text(&self, file: &ProjectFile, text: &str, result: Formatted) -> Option<String> {
        if self.skip_cause(file, text, &result).is_some() {
            return None;
        }
        match result {
            Formatted::Changed(text) => Some(text),
            _ => None,
        }
    }
}
