//! Formats a text with everything that the project knows about its file. [`super::canonical`] decides whether it gets the
//! canonical form.

use crate::config::{Config, FmtStyle};
use crate::db::{Files, ParsedFile, Storage};
use crate::fmt::{
    FileSchema, FormatContext, Formatted, Formatter, HclVersion, VariableFile, WrapperAnalysis,
    WrapperRules,
};
use crate::lint::custom::lint_file_grammar;
use crate::project::Overrides;
use crate::project::analyzers::linted_type;
use crate::project::schema_users::with_subject;
use crate::schema::find::{SchemaFailure, UsableSchema};
use crate::source::file_types::{FileType, has_variable_file_name};
use crate::syntax::document::{Document, Node};
use crate::syntax::hcl1;
use crate::syntax::unwrap::has_wrapped_word;
use std::path::Path;

/// Returns the formatter's settings for the file at the absolute `path`.
pub(in crate::project) fn style_of(path: &Path, config: &Config, files: Files<'_>) -> FmtStyle {
    with_flag(config.style_for(path), files)
}

/// Applies `--canonical`, which wins over the configuration.
pub(in crate::project) fn with_flag(style: FmtStyle, files: Files<'_>) -> FmtStyle {
    let has_flag = files.option::<Overrides>().is_some_and(|options| options.canonical);
    if has_flag { style.with_canonical(true) } else { style }
}

/// Returns what the name of the file at `path` says about its being a variable file.
pub(super) fn variable_file_at(path: &Path, files: Files<'_>) -> VariableFile {
    if !has_variable_file_name(path) {
        return VariableFile::No;
    }

    // Standard input only gets such a name because it has no blocks.
    if files.storage() == Storage::Excerpt { VariableFile::Guessed } else { VariableFile::ByName }
}

/// A file with its settings. Every command formats through it, so that they all agree.
#[derive(Clone, Copy)]
pub(in crate::project) struct FileFormatter<'a> {
    /// The absolute path.
    pub(in crate::project) path: &'a Path,
    /// The type that its name implies.
    pub(in crate::project) file_type: FileType,
    pub(in crate::project) style: &'a FmtStyle,
    pub(in crate::project) files: Files<'a>,
}

impl<'a> FileFormatter<'a> {
    /// Formats the whole `text` of the file.
    pub(in crate::project) fn format(self, text: &str) -> Formatted {
        let mut formatter = Formatter::default();
        self.format_with(|context| formatter.format_in_context(text, &context))
    }

    /// Checks whether [`Self::format`] would leave `text` unchanged, which is much faster than formatting it.
    pub(in crate::project) fn is_formatted(self, text: &str) -> bool {
        let mut formatter = Formatter::default();
        let result = self.format_with(|context| {
            formatter
                .format_in_context(text, &FormatContext { stops_at_first_change: true, ..context })
        });
        result == Formatted::Unchanged
    }

    /// Formats a `text` with some of the file's top-level items.
    pub(in crate::project) fn format_excerpt(self, text: &str) -> Formatted {
        let mut formatter = Formatter::default();
        let signature = self.has_hcl1_signature().then_some(HclVersion::One);
        let has_placeholder = self.has_placeholder();
        self.format_with(|context| {
            let hcl_version = context.hcl_version.or(signature);
            formatter.format_in_context(
                text,
                &FormatContext { is_excerpt: true, hcl_version, has_placeholder, ..context },
            )
        })
    }

    /// Lets `format` run a formatter in the file's context.
    pub(crate) fn format_with(
        self,
        format: impl FnMut(FormatContext<'_>) -> Formatted,
    ) -> Formatted {
        self.format_and_explain(format).0
    }

    pub(super) fn has_hcl1_signature(self) -> bool {
        self.files.text(self.path).is_some_and(|text| hcl1::is_for_known_program(&text))
    }

    /// Checks for a wrapper like `"${stage}"`. With syntax errors, any wrapped word may be one.
    fn has_placeholder(self) -> bool {
        let file = self.files.get::<ParsedFile>(self.path);
        let Some(Document::Native { text, tokens, outline }) = file.valid_document() else {
            return has_wrapped_word(&file.text);
        };
        WrapperAnalysis::new(text, tokens, outline, WrapperRules::Unknown).has_bare_name()
    }

    pub(super) fn linted_type(self) -> FileType {
        linted_type(self.path, self.file_type, self.files)
    }

    /// Returns the rules by which the canonical form removes wrappers, whether or not the file gets that form.
    pub(in crate::project) fn wrapper_rules(self) -> WrapperRules {
        self.with_canonical_context(self.linted_type(), |context| WrapperRules::of(&context))
    }

    pub(super) fn context_by_name(self) -> FormatContext<'a> {
        FormatContext {
            variable_file: variable_file_at(self.path, self.files),
            ..FormatContext::new(self.file_type, self.style)
        }
    }

    /// Calls `work` with the context that also has the file's schema, and the `file_type` that its content shows.
    pub(super) fn with_canonical_context<T>(
        self,
        file_type: FileType,
        work: impl FnOnce(FormatContext<'_>) -> T,
    ) -> T {
        let schema = self.schema();
        let is_hcl2 = lint_file_grammar(self.path).is_some() || self.is_piped_attributes();
        work(FormatContext {
            schema: match &schema {
                Ok(None) => FileSchema::None,
                Ok(Some(usable)) => FileSchema::Loaded(usable.schema(), usable.root),
                Err(_) => FileSchema::Unusable,
            },
            file_type,
            hcl_version: is_hcl2.then_some(HclVersion::Two),
            ..self.context_by_name()
        })
    }

    /// Checks for standard input without a name or blocks, like `id = "${aws_vpc.main.id}"`. It's a piece of code that
    /// someone has selected, and `terraform fmt -` would unwrap it too.
    fn is_piped_attributes(self) -> bool {
        self.files.storage() == Storage::Excerpt
            && self
                .files
                .get::<ParsedFile>(self.path)
                .document()
                .is_some_and(|document| !document.top_level().iter().any(Node::is_block))
    }

    /// Returns why the file isn't sorted, if that's due to its schema.
    pub(crate) fn schema_failure(self) -> Option<SchemaFailure> {
        if !self.style.order || !self.may_be_canonical() {
            return None;
        }
        self.schema().err().filter(|_| self.canonical_exemption().is_none())
    }

    /// Returns the schema of a plain HCL file.
    fn schema(self) -> Result<Option<UsableSchema>, SchemaFailure> {
        if !self.file_type.is_uncertain() {
            return Ok(None);
        }

        // Most files have none, which saves the search for their language.
        let schema = self.selected_schema();
        if matches!(schema, Ok(None)) {
            return schema;
        }

        // A format with `job` or `target` blocks can look like Nomad or Bake, and still have its own schema.
        let linted_type = self.linted_type();
        let is_plain = linted_type == FileType::HCL
            || (self.file_type == FileType::HCL && linted_type != FileType::TERRAGRUNT);
        if is_plain { schema } else { Ok(None) }
    }

    fn selected_schema(self) -> Result<Option<UsableSchema>, SchemaFailure> {
        let Self { path, files, .. } = self;
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return Ok(None) };
        with_subject(path, &file, files, |subject| subject.usable_schema(document))
    }
}
