//! Operations that editors need: files that are opened while the project is open, results for
//! single files, and changes on the disk.

use super::analyzers::main_file;
use super::discover::FileEntry;
use super::file::{FileDiagnostics, Purpose};
use super::fix::{FixSelection, format_fixed};
use super::open::directory_of;
use super::{Overrides, Project, analyzers};
use crate::analysis::Analyzer;
use crate::analysis::editor::{Basic, Cursor, Editor, Header};
use crate::config::{ConfigChoice, ConfigError, ConfigFinder, FILE_NAME, FmtSettings, Style};
use crate::db::{Stamps, Tree, parent};
use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Safety};
use crate::fmt::{Formatted, Formatter};
use crate::languages::{FileType, is_template};
use crate::lint::fix::apply_fixes;
use crate::lint::{custom, is_syntax_error, suppress_any};
use crate::schema::{BodyId, Schema};
use crate::span::Span;
use crate::syntax::document::Document;
use std::mem;
use std::path::{Path, PathBuf};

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

        let entry = self.named_entry(path);
        let FileEntry { path, file_type, config, .. } = &entry;
        let is_included = || config.takes(config.for_globs(path));
        let is_known = || {
            FileType::recognize(path).is_some()
                || analyzers::of(&self.key(path), self.workspace.files()).is_some()
        };
        let is_plain_json = file_type.is_json && !is_known() && !is_included();
        if is_plain_json || self.has_invalid_config(&entry) {
            return false;
        }

        self.add(entry, Purpose::Requested);
        self.mark_outdated_files();
        true
    }

    /// Opens a folder or a single file of an editor. Files whose configuration has errors are left out;
    /// see [`Project::config_errors`].
    pub(crate) fn open_folder(path: &Path, overrides: Overrides) -> Self {
        let mut project = Self::empty(&[path.to_owned()], overrides.into());
        project.workspace.boundaries = vec![directory_of(path.to_owned())];
        project.workspace.stamps = Some(Stamps::default());
        project.search_paths();
        project.watch_inputs();
        project.read_baselines(false);
        project
    }

    /// Makes the workspace watch the searched directories and all configuration files, so that new files and
    /// changed configurations are detected from now on.
    fn watch_inputs(&self) {
        let files = self.workspace.files();
        // Reading the tree of a directory is enough to have it watched.
        for directory in &self.searched {
            files.get::<Tree>(&directory.real);
        }

        for directory in self.workspace.boundaries.iter().flat_map(|folder| folder.ancestors()) {
            files.watch(&directory.join(FILE_NAME));
        }
        if let ConfigChoice::File(path) = &self.options.overrides.config {
            files.watch(path);
        }
        for config in self.workspace.finder.all() {
            for path in &config.inputs {
                files.watch(path);
            }
        }
    }

    /// Checks whether a configuration extends the file at the absolute `path`, or takes lints from it.
    pub(crate) fn is_configured_by(&self, path: &Path) -> bool {
        self.workspace
            .finder
            .all()
            .iter()
            .any(|config| config.inputs.iter().any(|input| input == path))
    }

    /// Checks whether a change of the file or directory at `path` can change a result. A path that is
    /// new or removed also changes the listing of its directory.
    pub(crate) fn may_depend_on(&self, path: &Path, is_new_or_removed: bool) -> bool {
        let is_read = |path: &Path| {
            self.workspace.is_watched(path)
                || (is_new_or_removed && self.workspace.is_watched_directory(parent(path)))
        };
        is_read(path) || is_read(&self.key(path)) || self.workspace.schemas.may_depend_on(path)
    }

    /// Returns the files and directories of a folder that have changed on the disk since the last call.
    pub(crate) fn changed_on_disk(&self) -> Vec<PathBuf> {
        let files = self.workspace.files();
        for schema in self.workspace.schemas.loaded_paths() {
            files.watch(&schema);
        }
        self.workspace.poll()
    }

    /// Finds the files and their configurations again, after changes of the files at `changed`.
    /// Results that cannot have changed are kept.
    ///
    /// If a configuration has errors, they are returned and the project stays as it is.
    pub fn reload(&mut self, changed: &[PathBuf]) -> Result<(), Vec<ConfigError>> {
        // A trial search with a new finder reads all configurations without changing the project.
        let trial_finder = self.new_finder();
        let original_finder = mem::replace(&mut self.workspace.finder, trial_finder);
        self.discover(&self.paths);
        let result = self.check_config();
        self.workspace.finder = original_finder;
        result?;

        self.refresh(changed);
        Ok(())
    }

    fn new_finder(&self) -> ConfigFinder {
        self.options.finder(&self.workspace.documents)
    }

    /// Like [`Project::reload`], but leaves out the files whose configuration has errors.
    pub(crate) fn refresh(&mut self, changed: &[PathBuf]) {
        let has_changed_input = changed.iter().any(|path| self.is_configured_by(path));
        let changed: Vec<PathBuf> = changed.iter().map(|path| self.key(path)).collect();
        self.workspace.renew_stamps(&changed);

        let affects_all = |path: &PathBuf| {
            path.ends_with(FILE_NAME)
                || self.options.overrides.config == ConfigChoice::File(path.clone())
                || self.workspace.schemas.may_depend_on(path)
        };
        if has_changed_input || changed.iter().any(affects_all) {
            self.workspace.outdate_all();
        }

        self.workspace.finder = self.new_finder();
        self.workspace.changed_on_disk(&changed);
        self.take_files();

        // The search reads from the workspace, so outdated values are dropped before it. Adding the files
        // that it finds changes the workspace again.
        self.mark_outdated_files();
        self.search_paths();
        self.mark_outdated_files();

        // Only a project from `open_folder` has stamps, and watches the disk.
        if self.workspace.stamps.is_some() {
            self.watch_inputs();
            self.read_baselines(false);
        }
    }

    /// Returns the paths of the files that were checked since the last call.
    pub(crate) fn take_rechecked(&mut self) -> Vec<PathBuf> {
        mem::take(&mut self.rechecked)
            .into_iter()
            .map(|at| self.files[at].entry.path.clone())
            .collect()
    }

    /// Returns the diagnostics of the last check of the file at `path`, if there are any.
    pub fn file_diagnostics(&self, path: &Path) -> Option<FileDiagnostics<'_>> {
        let file = &self.files[self.position(path)?];
        self.reported_diagnostics(file)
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

        let fixes =
            self.fix_selected(FixSelection { allowed, file: Some(at), lint, is_migration: false });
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
        let path = self.key(path);
        let files = self.workspace.files();
        let editor = analyzers::of(&path, files).map(Analyzer::editor);
        (editor.unwrap_or(&Basic), Cursor { path, offset, blocks, files })
    }

    /// Returns the main file of the unit in `directory`, such as `main.tf`, for a link from the file at
    /// `from`.
    pub(crate) fn main_file(&self, from: &Path, directory: &Path) -> Option<PathBuf> {
        main_file(&self.key(from), &self.key(directory), self.workspace.files())
    }

    /// Returns the path of the schema that the file at `path` refers to, and the span of the
    /// reference.
    pub fn schema_link(&self, path: &Path, document: Document<'_>) -> Option<(Span, PathBuf)> {
        let file = &self.files[self.position(path)?];
        let (span, schema) = file.subject(&self.workspace.schemas).schema_link(document)?;
        Some((span, self.workspace.finder.absolute(&schema)))
    }
}
