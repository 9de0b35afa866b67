//! Reading custom lints, which users define in `*.lint.hcl` files, and reporting errors in them.

use super::level::is_reserved;
use super::{LintDeclaration, is_error};
use crate::config::{Config, ConfigError, FILE_NAME, LintFile};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::{Diagnostic, Level};
use crate::languages::lint_files::custom::{CustomLint, LintFileReader, normalize_text};
use crate::languages::lint_files::migrations::{EarlierMigrations, Migration};
use crate::messages::invalid_label;
use crate::schema::built_in::BuiltIn;
use crate::schema::{BodyId, Schema};
use crate::source::file_types::FileType;
use crate::span::{Name, Span};
use crate::sync::lock;
use crate::syntax::document::{Document, Node};
use crate::text::is_ascii_name_part;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Mutex};

static GRAMMAR: BuiltIn = BuiltIn::new(include_str!("custom.schema.hcl"));

/// The end of the names of the files that have this grammar.
const EXTENSION: &str = ".lint.hcl";

/// Names that a custom lint cannot have, because reports use them besides the names of lints and groups.
const RESERVED: [&str; 3] = [CustomLint::GROUP, "unchecked-file", "unformatted-file"];

/// Returns the grammar of the file at `path`, if its name is that of a file with custom lints.
pub(crate) fn lint_file_grammar(path: &Path) -> Option<(&'static Schema, BodyId)> {
    let is_lint_file = path.as_os_str().as_encoded_bytes().ends_with(EXTENSION.as_bytes());
    if is_lint_file { Some(GRAMMAR.root()) } else { None }
}

/// Returns the errors in a `*.lint.hcl` file that is checked like any other file.
pub(super) fn check_lint_file(document: Document<'_>) -> Vec<Diagnostic> {
    CustomLints::default().add_document(document, LintSource::Shown)
}

/// Whether the page of a custom lint shows the source of its `lint` block.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LintSource {
    Shown,
    /// The file is outside of the repository, and so is not quoted.
    Hidden,
}

/// The custom lints and migrations of a configuration.
#[derive(Default)]
pub(crate) struct CustomLints {
    pub(crate) lints: Vec<Arc<CustomLint>>,
    pub(crate) migrations: Vec<Arc<Migration>>,
    pub(super) errors: Vec<ConfigError>,
    /// The names that are taken, including those of invalid `lint` blocks.
    lint_names: HashSet<String>,
    earlier_migrations: EarlierMigrations,
}

impl Derived for CustomLints {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::read(&files.config(path))
    }
}

impl CustomLints {
    /// Returns the cached custom lints of `config`.
    pub(crate) fn of(config: &Config, files: Files<'_>) -> Arc<Self> {
        if config.lint_files.is_empty() {
            Arc::default()
        } else {
            files.get(&config.directory.join(FILE_NAME))
        }
    }

    /// Reads the custom lints of `config`, without the cache.
    pub(crate) fn read(config: &Config) -> Self {
        let mut lints = Self::default();
        for file in &config.lint_files {
            lints.add_file(file);
        }
        lints
    }

    /// Adds the lints and the errors of a file.
    fn add_file(&mut self, file: &LintFile) {
        let LintFile { path, text, is_outside } = file;
        let parsed = ParsedFile::new(Arc::clone(text), FileType::HCL);

        let mut errors: Vec<_> =
            parsed.diagnostics.iter().filter(|found| is_error(found)).cloned().collect();
        if let Some(document) = parsed.valid_document() {
            let source = if *is_outside { LintSource::Hidden } else { LintSource::Shown };
            errors.extend(self.add_document(document, source));
        }

        // A CR alone does not end a line, so a comment in the first line would hide all lints.
        if let Some(offset) = text.find('\r')
            && !text.contains('\n')
        {
            let message = "lines must end with LF or CRLF, found CR";
            self.errors.push(ConfigError::new(path, text, Span::at(offset), message));
        }

        errors.sort_by_key(|error| error.span);
        self.errors.extend(errors.into_iter().map(|error| ConfigError {
            help: error.help.or(error.fix.map(|fix| fix.message)),
            ..ConfigError::new(path, text, error.span, error.message)
        }));
    }

    /// Adds the lints and the migrations in a document, and returns its errors.
    fn add_document(&mut self, document: Document<'_>, source: LintSource) -> Vec<Diagnostic> {
        let mut reader = LintFileReader { errors: GRAMMAR.check(document, &|_, _| {}) };

        for block in document.top_level().blocks("lint", 1) {
            let Some(mut lint) = reader.read_lint(block, &mut self.lint_names) else { continue };
            if source == LintSource::Hidden {
                lint.source = None;
            }
            self.lints.push(Arc::new(lint));
        }

        for block in document.top_level().blocks("migration", 1) {
            self.migrations
                .extend(reader.read_custom_migration(block, &mut self.earlier_migrations));
        }
        reader.errors
    }
}

impl LintFileReader {
    /// Reads a `lint` block, and adds its name to the `taken` names. The grammar reports what is missing.
    fn read_lint(&mut self, block: Node<'_>, taken: &mut HashSet<String>) -> Option<CustomLint> {
        let name = block.label()?;
        self.check_name(&name, taken);

        // All attributes are read before a missing attribute ends the function, to report all errors.
        let level = self.read_text(block, "level").and_then(|name| Level::from_name(&name));
        let blocks = self.read_blocks(block);
        let languages = self.read_languages(block);
        let message = self.read_text(block, "message");
        let help = self.read_text(block, "help");
        let condition = self.read_condition(block.attribute("condition")?)?;

        Some(CustomLint {
            name: intern(&name.text),
            level: level.unwrap_or(Level::Warn),
            blocks: blocks?,
            languages,
            condition,
            message: message?,
            help,
            source: Some(normalize_text(block.text(block.extent()))),
        })
    }

    /// Reports a name that is invalid or taken.
    fn check_name(&mut self, name: &Name<'_>, taken: &mut HashSet<String>) {
        let text = &*name.text;

        let reason = if text.is_empty() || !text.chars().all(is_ascii_name_part) {
            "expected letters, digits, `-` and `_`"
        } else if is_built_in_name(text) {
            "`rf` has a lint or a group with this name"
        } else if !taken.insert(text.to_owned()) {
            "another custom lint has this name"
        } else {
            return;
        };

        self.errors.push(invalid_label::invalid_name(name, "lint", reason));
    }
}

fn is_built_in_name(name: &str) -> bool {
    LintDeclaration::named(name).is_some() || is_reserved(name) || RESERVED.contains(&name)
}

/// Returns `name` as a `&'static str`, which diagnostics need. Each name is leaked only once.
fn intern(name: &str) -> &'static str {
    static NAMES: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());

    let mut names = lock(&NAMES);
    if let Some(interned) = names.get(name) {
        return interned;
    }

    let name: &str = String::leak(name.to_owned());
    names.insert(name);
    name
}
