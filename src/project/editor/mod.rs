//! Operations on single files that editors need: opening a file while the project is open, and getting its
//! diagnostics, fixes and schema.

mod causes;
mod symbols;
mod watch;

pub(crate) use causes::CausedDiagnostic;
pub(crate) use symbols::FileEdits;
pub(crate) use symbols::FileOccurrences;

use super::diagnostics::FixTexts;
use super::discovery::discover::FileEntry;
use super::discovery::{PathFilter, UncheckedReason, has_other_format};
use super::file::{FileDiagnostics, FilePurpose};
use super::fix::fixer::ProjectFixer;
use super::fix::{FixFormatting, FixSelection, FixSource, format_fixed};
use super::formatter::file_formatter::{FileFormatter, style_of};
use super::{Project, analyzers};
use crate::config::FILE_NAME;
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Safety, apply};
use crate::diagnostic::facts::PathBase;
use crate::languages::interface::Analyzer;
use crate::languages::interface::editor::{BasicEditor, CursorBlock, EditorCursor, LanguageEditor};
use crate::lint::fix::apply_fixes;
use crate::lint::{custom, is_syntax_error, suppress};
use crate::schema::{BodyId, Schema};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use std::mem;
use std::path::{Path, PathBuf};

impl Project {
    /// Checks the file at `path` from now on as if it was requested, even if its name is not that
    /// of an HCL file or if it is ignored. Returns `false` if it is left out, as with `--force-exclude`, or if it
    /// has another format.
    pub(crate) fn open_file(&mut self, path: &Path) -> bool {
        let path = self.workspace.finder.absolute(path);
        if path.ends_with(FILE_NAME) || self.why_left_out(&path).is_some() {
            return false;
        }

        if let Some(index) = self.position(&path) {
            self.files[index].purpose = FilePurpose::Requested;
            return true;
        }

        let entry = FileEntry::by_name(path, &self.workspace);
        if self.is_unrelated_document(&entry) || entry.has_invalid_config(&self.workspace) {
            return false;
        }

        self.discovery().add(entry, FilePurpose::Requested);
        self.mark_outdated_files();
        true
    }

    /// Returns why an editor must leave the file at the absolute `path` alone.
    fn why_left_out(&self, path: &Path) -> Option<UncheckedReason> {
        // The current directory of a server is arbitrary. It's the folder that the user has chosen.
        let finder = &self.workspace.finder;
        let folder = self.scope.searched_directories.first();
        let start = folder.map_or_default(|folder| finder.absolute(&folder.given));
        PathFilter::new(finder, &start).why_left_out(path)
    }

    /// Checks for a file in another format. Any other name is taken for HCL, since the user has told the editor so.
    fn is_unrelated_document(&self, entry: &FileEntry) -> bool {
        let FileEntry { path, file_type, config, .. } = entry;
        if !file_type.is_json || FileType::recognize(path).is_some() {
            return has_other_format(entry, &self.workspace);
        }

        // An editor can pass on all JSON files, so one needs a language or has to be included.
        let has_language =
            analyzers::analyzer_for(&self.workspace.key(path), self.workspace.files()).is_some();
        let is_included =
            config.takes(config.for_globs(path)) && !has_other_format(entry, &self.workspace);
        !has_language && !is_included
    }

    /// Returns the paths of the files that were checked since the last call.
    pub(crate) fn take_rechecked_paths(&mut self) -> Vec<PathBuf> {
        mem::take(&mut self.files.rechecked)
            .into_iter()
            .map(|index| self.files[index].entry.path.clone())
            .collect()
    }

    /// Returns the diagnostics of the last check of the file at `path`, if there are any. Unlike in a report, fixes may
    /// edit secrets, and messages name the environments.
    pub(crate) fn editor_diagnostics(&self, path: &Path) -> Option<FileDiagnostics<'_>> {
        let file = self.file_at(path)?;
        let mut results = self.reported_diagnostics(file, FixTexts::Exact)?;
        for (_, diagnostic) in &mut results.diagnostics {
            diagnostic.message = diagnostic.message_with_environments(PathBase::Repository);
            diagnostic.describe_fix_in_other_files();
        }
        Some(results)
    }

    /// Returns the spans of the top-level items in the file at `path`, unless it has syntax errors.
    pub(crate) fn items_if_valid(&self, path: &Path) -> Option<Vec<Span>> {
        let file = self.workspace.files().get::<ParsedFile>(&self.workspace.key(path));
        Some(file.valid_document()?.top_level().iter().map(Node::extent).collect())
    }

    /// Returns the text of the file at `path` with the fix of `diagnostic`, which is one of the
    /// last check. The text is formatted if it was before.
    pub(crate) fn with_fix(&self, path: &Path, diagnostic: &Diagnostic) -> Option<String> {
        let file = self.file_at(path)?;
        let text = file.text()?;
        let fixed = apply_fixes(text, [diagnostic], Safety::Unsafe)?;
        let formatting = FixFormatting::IfFormatted { original: text };
        Some(format_fixed(self.formatter(file), formatting, fixed.text))
    }

    /// Returns the `text` of the file at `path` after some edits. It is formatted if it was before.
    pub(crate) fn with_edits(&self, path: &Path, text: &str, edits: &[Edit]) -> Option<String> {
        // A rename also changes files outside of the folder that the editor has opened.
        let key = self.workspace.key(path);
        let style;
        let formatter = if let Some(file) = self.file_at(path) {
            self.formatter(file)
        } else {
            let files = self.workspace.files();
            style = style_of(&key, &self.workspace.finder.for_file(path), files);
            FileFormatter { path: &key, file_type: FileType::of(path), style: &style, files }
        };

        let formatting = FixFormatting::IfFormatted { original: text };
        Some(format_fixed(formatter, formatting, apply(text, edits)?))
    }

    /// Checks whether a comment can suppress a `diagnostic` of the file at `path`.
    pub(crate) fn can_suppress(&self, path: &Path, diagnostic: &Diagnostic) -> bool {
        let checked = self.file_at(path).and_then(|file| file.checked());
        !is_syntax_error(diagnostic)
            && checked.is_none_or(|checked| !checked.file_check.settings.levels.forbids(diagnostic))
    }

    /// Returns the edit that suppresses `diagnostic`, which is one of the last check of the file at
    /// `path`, if it can be suppressed.
    pub(crate) fn suppression(&self, path: &Path, diagnostic: &Diagnostic) -> Option<Edit> {
        if !self.can_suppress(path, diagnostic) {
            return None;
        }
        let file = self.file_at(path)?;
        suppress(file.text()?, file.entry.file_type, diagnostic.lint, diagnostic.span)
    }

    /// Returns the text of the file at `path` after all fixes that are `allowed`, or only those of
    /// one `lint`. The project itself does not change. Returns `None` if there is nothing to fix.
    pub(crate) fn with_all_fixes(
        &mut self,
        path: &Path,
        lint: Option<&str>,
        allowed: Safety,
    ) -> Option<String> {
        let index = self.position(path)?;
        let path = self.files[index].entry.path.clone();
        let original_text = self.workspace.documents.get(&path);
        let rejected_fixes = self.files[index].rejected_fixes.clone();

        let source = lint.map_or(FixSource::All, FixSource::Lint);
        let fixes = ProjectFixer::run(self, FixSelection { allowed, file: Some(index), source });
        let fixed_text = fixes.changes.into_iter().next().map(|change| change.after.text);

        // Fixing has changed the text and the rejected fixes of the file, so both are restored.
        if fixed_text.is_some() {
            self.set_text(&path, original_text.as_deref());
        }
        self.files[index].rejected_fixes = rejected_fixes;
        fixed_text
    }

    /// Calls `read` with the schema of the file at `path`, if there is one, and its top level.
    /// `document` is the current text.
    pub(crate) fn with_schema<T>(
        &self,
        path: &Path,
        document: Document<'_>,
        read: impl FnOnce(&Schema, BodyId) -> T,
    ) -> Option<T> {
        let file = self.file_at(path)?;

        // `read` can only be called once: with the schema of the file, or else with the grammar of its language.
        let mut read = Some(read);
        let subject = file.subject(&self.workspace.schemas);
        let from_own_schema =
            subject.with_schema(document, |schema, body| Some(read.take()?(schema, body)));
        if let Some(result) = from_own_schema.flatten() {
            return Some(result);
        }

        let files = self.workspace.files();
        let language_grammar =
            || analyzers::analyzer_for(&file.key, files)?.grammar(&file.key, files);
        let (schema, body) = custom::lint_file_grammar(&file.key).or_else(language_grammar)?;
        Some(read?(schema, body))
    }

    /// Returns the editor support for the language of the file at `path`, and a cursor for its requests.
    pub(crate) fn cursor(
        &self,
        path: &Path,
        offset: usize,
        blocks: Vec<CursorBlock>,
    ) -> (&'static dyn LanguageEditor, EditorCursor<'_>) {
        let path = self.workspace.key(path);
        let files = self.workspace.files();
        let editor = analyzers::analyzer_for(&path, files).map(Analyzer::editor);
        (editor.unwrap_or(&BasicEditor), EditorCursor { path, offset, blocks, files })
    }

    /// Returns the main file of the unit in `directory`, such as `main.tf`, for a link from the file at
    /// `from`.
    pub(crate) fn main_file(&self, from: &Path, directory: &Path) -> Option<PathBuf> {
        let from = self.workspace.key(from);
        let directory = self.workspace.key(directory);
        analyzers::main_file(&from, &directory, self.workspace.files())
    }

    /// Returns the path of the schema that the file at `path` refers to, and the span of the
    /// reference.
    pub(crate) fn schema_link(
        &self,
        path: &Path,
        document: Document<'_>,
    ) -> Option<(Span, PathBuf)> {
        let file = self.file_at(path)?;
        let (span, schema) = file.subject(&self.workspace.schemas).schema_link(document)?;
        Some((span, self.workspace.finder.absolute(&schema)))
    }
}
