//! Operations on single files that editors need: opening a file while the project is open, and getting its
//! diagnostics, fixes, formatted text, schema and symbols.

mod watch;

use super::analyzers::main_file;
use super::diagnostics::FixTexts;
use super::discovery::discover::FileEntry;
use super::file::{FileDiagnostics, Purpose, into_public};
use super::fix::fixer::Fixer;
use super::fix::{FixSelection, FixSource, format_fixed};
use super::{Project, analyzers};
use crate::analysis::Analyzer;
use crate::analysis::editor::{Basic, Cursor, Editor, Header};
use crate::analysis::symbols::{Rename, Uses, home, occurrences};
use crate::config::{FILE_NAME, FmtSettings, Style};
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Safety};
use crate::fmt::{Formatted, Formatter};
use crate::languages::{FileType, is_template};
use crate::lint::fix::apply_fixes;
use crate::lint::{custom, is_syntax_error, suppress_any};
use crate::schema::{BodyId, Schema};
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::syntax::document::Document;
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Project {
    /// Checks the file at `path` from now on as if it was requested, even if its name is not that
    /// of an HCL file or if it is ignored. Returns `false` if the configuration excludes it, or if
    /// it is JSON without an extension of HCL.
    pub fn open_file(&mut self, path: &Path) -> bool {
        let path = self.workspace.finder.absolute(path);
        if path.ends_with(FILE_NAME) || is_template(&path) || self.workspace.finder.excludes(&path)
        {
            return false;
        }

        if let Some(at) = self.position(&path) {
            self.files[at].purpose = Purpose::Requested;
            return true;
        }

        let entry = FileEntry::by_name(path, &self.workspace);
        let FileEntry { path, file_type, config, .. } = &entry;
        let is_included = || config.takes(config.for_globs(path));
        let is_known = || {
            FileType::recognize(path).is_some()
                || analyzers::of(&self.workspace.key(path), self.workspace.files()).is_some()
        };
        let needs_setting = file_type.is_json || *file_type == FileType::MARKDOWN;
        if (needs_setting && !is_known() && !is_included())
            || entry.has_invalid_config(&self.workspace)
        {
            return false;
        }

        self.discovery().add(entry, Purpose::Requested);
        self.mark_outdated_files();
        true
    }

    /// Returns the paths of the files that were checked since the last call.
    pub(crate) fn take_rechecked(&mut self) -> Vec<PathBuf> {
        mem::take(&mut self.files.rechecked)
            .into_iter()
            .map(|at| self.files[at].entry.path.clone())
            .collect()
    }

    /// Returns the diagnostics of the last check of the file at `path`, if there are any.
    pub fn file_diagnostics(&self, path: &Path) -> Option<FileDiagnostics<'_>> {
        let file = &self.files[self.position(path)?];
        self.reported_diagnostics(file, FixTexts::WithoutSecrets).map(into_public)
    }

    /// Like [`Self::file_diagnostics`], with the fixes that edit secrets, and with the environments in the messages.
    pub(crate) fn editor_diagnostics(&self, path: &Path) -> Option<FileDiagnostics<'_>> {
        let mut found =
            self.reported_diagnostics(&self.files[self.position(path)?], FixTexts::Exact)?;
        for (_, diagnostic) in &mut found.diagnostics {
            diagnostic.text_mut().message = diagnostic.message_with_environments();
        }
        Some(into_public(found))
    }

    /// Returns the formatted `text`, which is all or a part of the text of the file at `path`.
    /// `settings` replace those of the configuration. Returns `None` if it is formatted already or
    /// has syntax errors.
    pub fn formatted_text(
        &self,
        path: &Path,
        text: &str,
        settings: Option<FmtSettings>,
    ) -> Option<String> {
        let file = &self.files[self.position(path)?];
        let style = settings.map_or(file.style, Style::from);
        let result = Formatter::default().format_in_style(text, file.entry.file_type, style);
        let is_skipped = self.skip_cause(file, text, &result).is_some();
        match result {
            Formatted::Changed(text) if !is_skipped => Some(text),
            _ => None,
        }
    }

    /// Returns the text of the file at `path` with the fix of `diagnostic`, which is one of the
    /// last check. The text is formatted if it was before.
    pub fn with_fix(&self, path: &Path, diagnostic: &Diagnostic) -> Option<String> {
        let file = &self.files[self.position(path)?];
        let text = file.text()?;
        let fixed = apply_fixes(text, [diagnostic], Safety::Unsafe)?;
        Some(format_fixed(file, Some(text), fixed.text))
    }

    /// Returns the edit that suppresses `diagnostic`, which is one of the last check of the file at
    /// `path`, if it can be suppressed.
    pub fn suppression(&self, path: &Path, diagnostic: &Diagnostic) -> Option<Edit> {
        if is_syntax_error(diagnostic) {
            return None;
        }
        let file = &self.files[self.position(path)?];
        suppress_any(file.text()?, file.entry.file_type, diagnostic.lint, diagnostic.span)
    }

    /// Returns the text of the file at `path` after all fixes that are `allowed`, or only those of
    /// one `lint`. The project itself does not change. Returns `None` if there is nothing to fix.
    pub fn with_all_fixes(
        &mut self,
        path: &Path,
        lint: Option<&str>,
        allowed: Safety,
    ) -> Option<String> {
        let at = self.position(path)?;
        let path = self.files[at].entry.path.clone();
        let before = self.workspace.documents.get(&path);
        let rejected = self.files[at].rejected_fixes.clone();

        let fixes = Fixer::run(
            self,
            FixSelection {
                allowed,
                file: Some(at),
                source: lint.map_or(FixSource::All, FixSource::Lint),
            },
        );
        let after = fixes.changes.into_iter().next().map(|change| change.after.text);

        // Fixing has changed the text and the rejected fixes of the file, so both are restored.
        if after.is_some() {
            self.set_text(&path, before.as_deref());
        }
        self.files[at].rejected_fixes = rejected;
        after
    }

    /// Calls `read` with the schema of the file at `path`, if there is one, and its top level.
    /// `document` is the current text.
    pub fn with_schema<T>(
        &self,
        path: &Path,
        document: Document<'_>,
        read: impl FnOnce(&Schema, BodyId) -> T,
    ) -> Option<T> {
        let file = &self.files[self.position(path)?];

        // `read` can only be called once, with the schema of the file or else that of its language.
        let mut read = Some(read);
        let subject = file.subject(&self.workspace.schemas);
        let from_own_schema =
            subject.with_schema(document, |schema, body| Some(read.take()?(schema, body)));
        if let Some(result) = from_own_schema.flatten() {
            return Some(result);
        }

        let files = self.workspace.files();
        let language_grammar = || analyzers::of(&file.key, files)?.grammar(&file.key, files);
        let (schema, body) = custom::grammar_of(&file.key).or_else(language_grammar)?;
        Some(read?(schema, body))
    }

    /// Returns the editor support for the language of the file at `path`, and a cursor for its requests.
    pub(crate) fn cursor(
        &self,
        path: &Path,
        offset: usize,
        blocks: Vec<Header>,
    ) -> (&'static dyn Editor, Cursor<'_>) {
        let path = self.workspace.key(path);
        let files = self.workspace.files();
        let editor = analyzers::of(&path, files).map(Analyzer::editor);
        (editor.unwrap_or(&Basic), Cursor { path, offset, blocks, files })
    }

    /// Returns the main file of the unit in `directory`, such as `main.tf`, for a link from the file at
    /// `from`.
    pub(crate) fn main_file(&self, from: &Path, directory: &Path) -> Option<PathBuf> {
        main_file(&self.workspace.key(from), &self.workspace.key(directory), self.workspace.files())
    }

    /// Returns the path of the schema that the file at `path` refers to, and the span of the
    /// reference.
    pub fn schema_link(&self, path: &Path, document: Document<'_>) -> Option<(Span, PathBuf)> {
        let file = &self.files[self.position(path)?];
        let (span, schema) = file.subject(&self.workspace.schemas).schema_link(document)?;
        Some((span, self.workspace.finder.absolute(&schema)))
    }
}

/// The occurrences of a symbol in one file.
#[derive(Debug)]
pub struct FileOccurrences {
    /// The path of the file.
    pub path: PathBuf,
    /// Its text.
    pub text: String,
    /// The occurrences, in the order of the text.
    pub occurrences: Vec<Occurrence>,
}

/// The edits of a rename in one file.
pub(crate) struct FileEdits {
    pub(crate) path: PathBuf,
    pub(crate) text: Arc<str>,
    pub(crate) edits: Vec<Edit>,
}

impl Project {
    /// Returns all names that define or refer to a symbol in the file at `path`, whose text is
    /// `text`.
    pub fn symbols_in(&self, path: &Path, text: &str) -> Vec<Occurrence> {
        let path = &self.workspace.key(path);
        let files = self.workspace.files();
        let Some(analyzer) = analyzers::of(path, files) else { return Vec::new() };

        let mut file = files.get::<ParsedFile>(path);
        if *file.text != *text {
            file = Arc::new(ParsedFile::new(text.into(), file.file_type));
        }
        analyzer.occurrences(path, &file, files)
    }

    /// Returns the symbol at `offset` in the file at `path`, whose text is `text`.
    pub fn symbol_at(&self, path: &Path, text: &str, offset: usize) -> Option<Occurrence> {
        self.symbols_in(path, text).into_iter().find(|found| found.name.reaches(offset))
    }

    /// Returns the occurrences of a `symbol` in the file at `path`, whose text is `text`.
    pub fn occurrences_in(&self, path: &Path, text: &str, symbol: &Symbol) -> Vec<Occurrence> {
        let home_of =
            |symbol: &Symbol| home(&self.workspace.key(path), symbol, self.workspace.files());
        let own_home = home_of(symbol);

        // The home of a symbol is the unit that defines it. Symbols that are written differently are the
        // same if they have the same name and the same home.
        let is_same = |found: &Occurrence| {
            found.symbol == *symbol
                || (found.symbol.has_same_name(symbol)
                    && own_home.is_some()
                    && home_of(&found.symbol) == own_home)
        };
        self.symbols_in(path, text).into_iter().filter(is_same).collect()
    }

    /// Checks whether a `symbol` of the file at `path` can be renamed to `name`. Returns the reason
    /// if not.
    pub fn check_new_name(&self, path: &Path, symbol: &Symbol, name: &str) -> Result<(), String> {
        Rename::new(&self.workspace.key(path), symbol, name, self.workspace.files()).map(drop)
    }

    /// Returns the edits that rename a `symbol` of the file at `path`, or the reason why that could
    /// change what the configuration does.
    pub(crate) fn rename(
        &self,
        path: &Path,
        symbol: &Symbol,
        name: &str,
    ) -> Result<Vec<FileEdits>, String> {
        let files = self.workspace.files();
        let rename = Rename::new(&self.workspace.key(path), symbol, name, files)?;

        let mut all = Vec::new();
        for (path, edits) in rename.finish(files)? {
            let text = files.text(&path).unwrap_or_default();
            all.push(FileEdits { path: self.display_path(&path), text, edits });
        }
        Ok(all)
    }

    /// Returns all occurrences of a `symbol` of the file at `path`, in all files of the project.
    /// Returns `None` if it is not known which files define it, because it is built in or because
    /// several dialects have the same name.
    pub fn occurrences(&self, path: &Path, symbol: &Symbol) -> Option<Vec<FileOccurrences>> {
        Some(self.by_file(Uses::find(&self.workspace.key(path), symbol, self.workspace.files())?))
    }

    /// Like [`Self::occurrences`], but it is quicker and may leave out those that are not definitions.
    pub(crate) fn definitions_of(
        &self,
        path: &Path,
        symbol: &Symbol,
    ) -> Option<Vec<FileOccurrences>> {
        let key = self.workspace.key(path);
        Some(self.by_file(Uses::find_definitions(&key, symbol, self.workspace.files())?))
    }

    fn by_file(&self, uses: Uses) -> Vec<FileOccurrences> {
        let all = uses.by_file(self.workspace.files()).into_iter();
        all.filter_map(|(path, found)| self.in_file(&path, found)).collect()
    }

    /// Returns the definitions of all symbols whose names contain `query`, ignoring case.
    pub fn definitions(&self, query: &str) -> Vec<FileOccurrences> {
        let query = query.to_lowercase();
        let requested: Vec<_> = self.files.requested().collect();
        let found = self.map(&requested, |file| {
            let mut found = occurrences(&file.key, self.workspace.files());
            found.retain(|found| {
                matches!(found.role, Role::Definition(_))
                    && found.symbol.name.to_lowercase().contains(&query)
            });
            self.in_file(&file.key, found)
        });
        found.into_iter().flatten().collect()
    }

    /// Returns the references that an attribute can have in a block of this type in the file at
    /// `path`, such as `concept.subnet` or `var.region`.
    pub fn references_for(&self, path: &Path, block_type: &str, attribute: &str) -> Vec<String> {
        let path = &self.workspace.key(path);
        let files = self.workspace.files();
        let Some(analyzer) = analyzers::of(path, files) else { return Vec::new() };
        analyzer.references(path, block_type, attribute, files)
    }

    /// Combines `occurrences` with the text of their file. Returns `None` if there are none.
    fn in_file(&self, path: &Path, occurrences: Vec<Occurrence>) -> Option<FileOccurrences> {
        let text = self.workspace.files().text(path)?;
        if occurrences.is_empty() {
            return None;
        }
        Some(FileOccurrences { path: self.display_path(path), text: text.to_string(), occurrences })
    }

    /// Returns the path under which the user sees the file at `real`, a path without symlinks. If an editor
    /// has opened the file through a symlink, this is the path that the editor uses.
    fn display_path(&self, real: &Path) -> PathBuf {
        match self.opened_as.get(real) {
            Some(path) => path.clone(),
            None => self.workspace.files().shown(real).to_owned(),
        }
    }
}
