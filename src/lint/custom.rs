//! Reading custom lints from `*.lint.hcl`.

use super::{Declaration, Level, known_names};
use crate::analysis::custom::{BlockPattern, Condition, CustomLint};
use crate::config::{ConfigError, FILE_NAME, LintFile, LoadedConfig};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::eval::{Constant, Value, evaluate};
use crate::languages::{self, FileType};
use crate::messages::{invalid_label, invalid_value};
use crate::schema::built_in::BuiltIn;
use crate::schema::{BodyId, Schema};
use crate::span::{Name, Span};
use crate::syntax::document::{Document, Node};
use crate::terraform::typing::FUNCTIONS;
use crate::text::listed;
use crate::types::{Type, infer_constant};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

static GRAMMAR: BuiltIn = BuiltIn::new(include_str!("custom.schema.hcl"));

/// The end of the names of the files that have this grammar.
const EXTENSION: &str = ".lint.hcl";

/// Names that reports use besides those of lints and groups.
const RESERVED: [&str; 3] = [CustomLint::GROUP, "unchecked-file", "unformatted-file"];

/// Returns the grammar of the file at `path`, if its name is that of a file with custom lints.
pub(crate) fn grammar_of(path: &Path) -> Option<(&'static Schema, BodyId)> {
    path.as_os_str().as_encoded_bytes().ends_with(EXTENSION.as_bytes()).then(|| GRAMMAR.root())
}

/// The custom lints of a configuration.
#[derive(Default)]
pub(crate) struct CustomLints {
    pub(crate) all: Vec<Arc<CustomLint>>,
    pub(super) errors: Vec<ConfigError>,
}

impl Derived for CustomLints {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::read(&files.config(path))
    }
}

impl CustomLints {
    pub(crate) fn of(config: &LoadedConfig, files: Files<'_>) -> Arc<Self> {
        if config.lint_files.is_empty() {
            Arc::default()
        } else {
            files.get(&config.directory.join(FILE_NAME))
        }
    }

    pub(crate) fn read(config: &LoadedConfig) -> Self {
        let mut lints = Self::default();
        for LintFile { path, text, is_outside } in &config.lint_files {
            let parsed = ParsedFile::new(Arc::clone(text), FileType::HCL);
            let mut found: Vec<_> =
                parsed.diagnostics.iter().filter(|found| super::is_error(found)).cloned().collect();
            if let Some(document) = parsed.valid_document() {
                found.extend(lints.add(document, !is_outside));
            }
            // A comment in the first line would hide all lints.
            if let Some(at) = text.find('\r').filter(|_| !text.contains('\n')) {
                let message = "lines must end with LF or CRLF, found CR";
                lints.errors.push(ConfigError::new(path, text, Span::at(at), message));
            }
            found.sort_by_key(|found| found.span);
            lints.errors.extend(found.into_iter().map(|found| ConfigError {
                help: found.help.or(found.fix.map(|fix| fix.message)),
                ..ConfigError::new(path, text, found.span, found.message)
            }));
        }
        lints
    }

    /// Adds the lints in a file, and returns its mistakes. `is_quoted` says whether their pages show them.
    pub(super) fn add(&mut self, document: Document<'_>, is_quoted: bool) -> Vec<Diagnostic> {
        let mut reader = Reader { errors: GRAMMAR.check(document, &|_, _| {}) };
        for block in document.top_level().blocks("lint", 1) {
            let Some(mut lint) = reader.lint(block, &self.all) else { continue };
            lint.source.take_if(|_| !is_quoted);
            self.all.push(Arc::new(lint));
        }
        reader.errors
    }
}

struct Reader {
    errors: Vec<Diagnostic>,
}

impl Reader {
    /// Reads a block that follows the `earlier` lints. The grammar reports what is missing.
    fn lint(&mut self, block: Node<'_>, earlier: &[Arc<CustomLint>]) -> Option<CustomLint> {
        let name = block.label()?;
        self.check_name(&name, earlier);
        let level = self.text(block, "level").and_then(|name| Level::from_name(&name));
        let blocks =
            self.list(block, "blocks", "paths such as `resource.aws_*`", BlockPattern::parse);
        let known = languages::names();
        let language = |name: &str| known.contains(&name).then(|| name.to_owned());
        let languages = self.list(block, "languages", &listed(&known, "or"), language);
        let message = self.text(block, "message");
        let help = self.text(block, "help");
        let condition = self.condition(block.attribute("condition")?)?;
        Some(CustomLint {
            name: interned(&name.text),
            level: level.unwrap_or(Level::Warn),
            blocks: blocks?,
            languages,
            condition,
            message: message?,
            help,
            source: Some(block.text(block.extent()).replace('\r', "").trim_end().to_owned()),
        })
    }

    fn check_name(&mut self, name: &Name<'_>, earlier: &[Arc<CustomLint>]) {
        let text = &*name.text;
        let is_name_part = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
        let reason = if text.is_empty() || !text.chars().all(is_name_part) {
            "expected letters, digits, `-` and `_`"
        } else if Declaration::named(text).is_some()
            || known_names().chain(RESERVED).any(|known| known == text)
        {
            "`rf` has a lint or a group with this name"
        } else if earlier.iter().any(|lint| lint.name == text) {
            "another custom lint has this name"
        } else {
            return;
        };
        self.errors.push(invalid_label::invalid_name(name, "lint", reason));
    }

    fn condition(&mut self, attribute: Node<'_>) -> Option<Condition> {
        let Some(tree) = attribute.tree() else {
            self.reject(attribute, "a simpler expression");
            return None;
        };
        Some(Condition::new(&tree, &FUNCTIONS, &mut self.errors))
    }

    fn text(&mut self, block: Node<'_>, name: &str) -> Option<String> {
        let attribute = block.attribute(name)?;
        let value = attribute.tree().map(|tree| evaluate(tree.expression(), tree.source()));
        let Some(Constant::Known(Value::String(text))) = value else {
            self.reject(attribute, "a constant string");
            return None;
        };
        Some(text.replace('\r', "").trim_end().to_owned())
    }

    /// Returns the elements of a constant list of strings, if `parse` accepts all of them.
    fn list<T>(
        &mut self,
        block: Node<'_>,
        name: &str,
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<Vec<T>> {
        let attribute = block.attribute(name)?;
        let value = infer_constant(attribute).of;
        let parse_all = |items: &[Type]| items.iter().map(|item| parse(item.as_str()?)).collect();
        let parsed: Option<Vec<T>> = value.items().and_then(parse_all);
        if parsed.is_none() {
            self.reject(attribute, &format!("a list of {expected}"));
        }
        parsed
    }

    /// Reports a value, unless the grammar has.
    fn reject(&mut self, attribute: Node<'_>, expected: &str) {
        let span = attribute.value_span();
        if self.errors.iter().all(|error| !span.covers(error.span)) {
            self.errors.push(invalid_value::expected(span, &attribute.name(), expected));
        }
    }
}

/// Returns a name that lives as long as the program, as those in diagnostics have to.
fn interned(name: &str) -> &'static str {
    static NAMES: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    names.get(name).copied().unwrap_or_else(|| {
        let name: &str = String::leak(name.to_owned());
        names.insert(name);
        name
    })
}
