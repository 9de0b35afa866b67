//! Formats a text with everything that the project knows about its file.

use crate::config::{Config, FmtStyle};
use crate::db::{Files, ParsedFile, Storage};
use crate::fmt::{FileSchema, FormatContext, Formatted, Formatter, VariableFile, WrapperRules};
use crate::project::Overrides;
use crate::project::analyzers::linted_type;
use crate::project::not_hcl::needs_its_quotes;
use crate::schema::find::{SchemaFailure, Subject, UsableSchema};
use crate::source::file_types::{FileType, has_variable_file_name};
use std::path::Path;

/// Returns the formatter's settings for the file at the absolute `path`. `--canonical` wins over the configuration.
pub(in crate::project) fn style_of(path: &Path, config: &Config, files: Files<'_>) -> FmtStyle {
    let style = config.style_for(path);
    if has_canonical_flag(files) { style.with_canonical(true) } else { style }
}

pub(in crate::project) fn has_canonical_flag(files: Files<'_>) -> bool {
    files.option::<Overrides>().is_some_and(|options| options.canonical)
}

/// Returns what the name of the file at `path` says about its being a variable file.
pub(super) fn variable_file_at(path: &Path, files: Files<'_>) -> VariableFile {
    if !has_variable_file_name(path) {
        return VariableFile::No;
    }

    // Standard input only gets such a name because it has no blocks.
    if files.storage() == Storage::Excerpt { VariableFile::Guessed } else { VariableFile::ByName }
}

/// Why a file doesn't get the canonical form.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::project) enum CanonicalExemption {
    /// Its generator would undo the change.
    Generated,
    /// The form could break it.
    NeedsItsQuotes,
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
        self.format_with(|context| {
            formatter.format_in_context(text, &FormatContext { is_excerpt: true, ..context })
        })
    }

    /// Lets `format` run a formatter in the file's context.
    pub(crate) fn format_with(
        self,
        format: impl FnMut(FormatContext<'_>) -> Formatted,
    ) -> Formatted {
        self.format_and_explain(format).0
    }

    /// Like [`Self::format_with`], but also returns why the result lacks changes of the canonical form.
    pub(in crate::project) fn format_and_explain(
        self,
        mut format: impl FnMut(FormatContext<'_>) -> Formatted,
    ) -> (Formatted, Option<CanonicalExemption>) {
        let by_name = self.context_by_name();

        // Only the canonical form depends on more than the file's name.
        if !self.style.canonical {
            return (format(by_name), None);
        }

        let result = self.with_canonical_context(&mut format);

        // This may search the repository, so it's only asked of files that would change.
        let is_changed = matches!(result, Formatted::Changed(_) | Formatted::Rejected(_));
        if is_changed && let Some(exemption) = self.canonical_exemption() {
            let style = self.style.clone().with_canonical(false);
            let plain = format(FormatContext { style: &style, ..by_name });
            let makes_difference = plain != result;
            return (plain, makes_difference.then_some(exemption));
        }
        (result, None)
    }

    /// Returns the rules by which the canonical form removes wrappers, whether or not the file gets that form.
    pub(in crate::project) fn wrapper_rules(self) -> WrapperRules {
        self.with_canonical_context(|context| WrapperRules::of(&context))
    }

    fn context_by_name(self) -> FormatContext<'a> {
        FormatContext {
            variable_file: variable_file_at(self.path, self.files),
            ..FormatContext::new(self.file_type, self.style)
        }
    }

    /// Calls `work` with the context that also has the file's schema, and the language that its content shows.
    fn with_canonical_context<T>(self, work: impl FnOnce(FormatContext<'_>) -> T) -> T {
        let schema = self.schema();
        work(FormatContext {
            schema: match &schema {
                Ok(None) => FileSchema::None,
                Ok(Some(usable)) => FileSchema::Loaded(usable.schema(), usable.root),
                Err(_) => FileSchema::Unusable,
            },
            file_type: linted_type(self.path, self.file_type, self.files),
            ..self.context_by_name()
        })
    }

    fn canonical_exemption(self) -> Option<CanonicalExemption> {
        let Self { path, file_type, files, .. } = self;

        // Fast path: most files start with a name, and so have no header to parse.
        let may_have_header =
            files.text(path).is_some_and(|text| !text.starts_with(char::is_alphabetic));
        if may_have_header && files.get::<ParsedFile>(path).is_marked_as_generated() {
            return Some(CanonicalExemption::Generated);
        }
        needs_its_quotes(path, file_type, files).then_some(CanonicalExemption::NeedsItsQuotes)
    }

    /// Returns why the file isn't sorted, if that's due to its schema.
    pub(crate) fn schema_failure(self) -> Option<SchemaFailure> {
        if !self.style.has_canonical_order() {
            return None;
        }
        self.schema().err().filter(|_| self.canonical_exemption().is_none())
    }

    /// Returns the schema of a plain HCL file.
    fn schema(self) -> Result<Option<UsableSchema>, SchemaFailure> {
        let Self { path, files, .. } = self;

        // A format with `job` or `target` blocks can look like Nomad or Bake, and still have its own schema.
        let linted_type = linted_type(self.path, self.file_type, self.files);
        let is_plain = linted_type == FileType::HCL
            || (self.file_type == FileType::HCL && linted_type != FileType::TERRAGRUNT);
        if !is_plain {
            return Ok(None);
        }

        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return Ok(None) };
        let config = &files.config(path);
        Subject {
            schemas: files.schemas(),
            path: files.shown(path),
            file_type: file.file_type,
            config,
        }
        .usable_schema(document)
    }
}
