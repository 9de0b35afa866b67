//! The formatter: canonical form, then layout, and checks that nothing was lost. The optional `full` style
//! also adds line breaks.

// `pipeline` runs the steps, and `plan` says which of them apply to a file.

pub mod canonical;
mod checks;
mod document;
mod full;
mod gap;
pub(crate) mod json;
pub(crate) mod layout;
mod markdown;
mod markers;
mod pipeline;
mod plan;
pub(crate) mod skip;

pub(crate) use canonical::order::BlockTypes;
pub(crate) use canonical::rootform::first_unknown_block as first_unknown_rootform_block;
pub(crate) use canonical::unneeded_wrappers::{WrapperAnalysis, WrapperRules};
pub(crate) use markers::range_markers;
pub(crate) use plan::{FileSchema, FormatContext, HclVersion, VariableFile};

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::source::file_types::{FileType, Form};
use crate::syntax::native::Reader;
use canonical::{Options, Rejection};
use checks::check_same_tokens;
use document::TokenDocument;
use plan::FormatPlan;

/// Maximum number of times that the steps change a text.
const MAX_CHANGES: usize = 48;

/// A formatter that reuses its buffers from one text to the next.
#[derive(Default)]
pub struct Formatter {
    reader: Reader,
    scratch: layout::Scratch,
}

/// Result of formatting a text.
#[derive(PartialEq, Eq, Debug)]
pub enum Formatted {
    /// The text is formatted already.
    Unchanged,
    /// The formatted text.
    Changed(String),
    /// The text has syntax errors.
    Invalid(Vec<Diagnostic>),
    /// The formatted text did not pass a check.
    Rejected(Rejection),
}

impl Formatter {
    /// Formats the `text` of a file of this type.
    pub fn format(&mut self, text: &str, file_type: FileType, options: Options) -> Formatted {
        self.format_in_context(text, &FormatContext::new(file_type, &options.style()))
    }

    /// Like [`Self::format`], with all settings.
    pub(crate) fn format_in_context(&mut self, text: &str, context: &FormatContext) -> Formatted {
        let file_type = context.file_type;
        if file_type == FileType::MARKDOWN {
            return markdown::format(text, context.style, self);
        }
        if file_type.is_json {
            return format_json(text, context);
        }

        let mut errors = self.reader.read(text);
        if skip::skips_file(text, &self.reader.tokens) {
            return Formatted::Unchanged;
        }

        if errors.is_empty() {
            errors = self.reader.duplicate_attributes(text);
        }
        if !errors.is_empty() {
            return Formatted::Invalid(errors);
        }

        self.format_valid(text, context)
    }

    /// Formats a `text` without errors, and reuses the tokens of a `reader` that has read it already.
    pub(crate) fn format_with_reader(
        &mut self,
        text: &str,
        reader: &Reader,
        context: &FormatContext,
    ) -> Formatted {
        if skip::skips_file(text, &reader.tokens) {
            return Formatted::Unchanged;
        }

        self.reader.tokens.clone_from(&reader.tokens);
        self.reader.outline = reader.outline.copy();
        self.format_valid(text, context)
    }

    /// Formats a `text` without errors, which must be the last text that `self.reader` has read.
    fn format_valid(&mut self, text: &str, context: &FormatContext) -> Formatted {
        let plan = FormatPlan::new(context);
        let result = pipeline::format(text, &mut self.reader, plan, &mut self.scratch);
        Formatted::from_result(result.map_err(|rejection| self.root_cause(text, rejection)))
    }

    /// Returns the reason to report for a `rejection` of `text`. If the layout alone joins tokens of the text, the
    /// rejection is caused by the text, and not by a bug.
    fn root_cause(&mut self, text: &str, rejection: Rejection) -> Rejection {
        self.reader.read(text);
        let doc = TokenDocument::new(text, &self.reader);
        let laid_out = skip::lay_out_unskipped(&doc, None, &mut self.scratch).unwrap_or_default();
        laid_out.and_then(|laid_out| check_same_tokens(&doc, &laid_out).err()).unwrap_or(rejection)
    }
}

impl Formatted {
    fn from_result(result: Result<Option<String>, Rejection>) -> Self {
        match result {
            Ok(None) => Self::Unchanged,
            Ok(Some(formatted)) => Self::Changed(formatted),
            Err(rejection) => Self::Rejected(rejection),
        }
    }
}

fn format_json(text: &str, context: &FormatContext) -> Formatted {
    let FormatContext { file_type, style, .. } = *context;
    if !file_type.kind.formats_json {
        return Formatted::Unchanged;
    }

    let laid_out = match json::format(text) {
        Formatted::Unchanged => None,
        Formatted::Changed(laid_out) => Some(laid_out),
        failure => return failure,
    };
    if context.is_layout_only
        || !style.has_canonical_json()
        || file_type.kind.form != Form::Rootform
    {
        return Formatted::from_result(Ok(laid_out));
    }

    let canonical = canonical::json::format(laid_out.as_deref().unwrap_or(text), style);
    Formatted::from_result(canonical.map(|canonical| canonical.or(laid_out)))
}

/// Applies `edits` to `text`. Returns `None` if there are no edits, or if they overlap.
fn apply_if_any(text: &str, edits: &[Edit]) -> Option<String> {
    if edits.is_empty() { None } else { apply(text, edits) }
}
