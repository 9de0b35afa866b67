//! The formatter: canonical form, then layout, and checks that nothing was lost. The optional `full` style
//! also adds line breaks.

pub mod canonical;
mod document;
mod full;
mod gap;
pub mod json;
pub mod layout;
mod markdown;
pub(crate) mod skip;

use crate::config::FmtStyle;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::source::file_types::{FileType, Form};
use crate::syntax::lexer::lex;
use crate::syntax::native::Reader;
use crate::syntax::token::Token;
use canonical::{Options, Rejection, terraform};
use document::TokenDocument;
use full::KeptContents;
use std::borrow::Cow;

/// Maximum number of steps that change a text.
const MAX_ROUNDS: usize = 16;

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
    /// Formats the `text` of a file of this type. The options apply to Rootform files.
    pub fn format(&mut self, text: &str, file_type: FileType, options: Options) -> Formatted {
        self.format_in_style(text, file_type, options.into())
    }

    /// Like [`Self::format`], with all settings.
    pub(crate) fn format_in_style(
        &mut self,
        text: &str,
        file_type: FileType,
        style: FmtStyle,
    ) -> Formatted {
        if file_type == FileType::MARKDOWN {
            return markdown::format(text, style, self);
        }
        if file_type.is_json {
            return format_json(text, file_type, style);
        }

        let mut errors = self.reader.read(text);
        if skip::skips_file(text, &self.reader.tokens) {
            return Formatted::Unchanged;
        }

        let form = file_type.language.form;
        if errors.is_empty() && form != Form::Rootform {
            errors = self.reader.duplicate_attributes(text);
        }
        if !errors.is_empty() {
            return Formatted::Invalid(errors);
        }

        self.format_valid(text, form, style)
    }

    /// Formats a `text` without errors, and reuses the tokens of a `reader` that has read it already.
    pub(crate) fn format_with_reader(
        &mut self,
        text: &str,
        reader: &Reader,
        form: Form,
        style: FmtStyle,
    ) -> Formatted {
        if skip::skips_file(text, &reader.tokens) {
            return Formatted::Unchanged;
        }

        self.reader.tokens.clone_from(&reader.tokens);
        self.reader.outline = reader.outline.copy();
        self.format_valid(text, form, style)
    }

    /// Formats a `text` without errors, which must be the last text that `self.reader` has read.
    fn format_valid(&mut self, text: &str, form: Form, style: FmtStyle) -> Formatted {
        let result = match form {
            Form::Rootform => {
                canonical::format_in_style(text, &mut self.reader, style, &mut self.scratch)
            }
            Form::Terraform | Form::Layout if style.is_full => self.format_full(text, form, style),
            Form::Terraform | Form::Layout => self.format_standard(text, form, style),
        };
        Formatted::from_result(result.map_err(|rejection| self.root_cause(text, rejection)))
    }

    /// Applies the standard style, and then the steps of the full style until none changes the text.
    fn format_full(
        &mut self,
        text: &str,
        form: Form,
        style: FmtStyle,
    ) -> Result<Option<String>, Rejection> {
        let mut current = Cow::Borrowed(text);
        for _ in 0..MAX_ROUNDS {
            // The steps measure lines, so they need the layout.
            if let Some(standard) = self.format_standard(&current, form, style)? {
                read_result(&mut self.reader, &standard)?;
                current = Cow::Owned(standard);
            }

            let doc = TokenDocument::new(&current, &self.reader);
            let Some(next) = full::step(&doc, style.line_width) else {
                return Ok(if current == text { None } else { Some(current.into_owned()) });
            };

            let contents = KeptContents::new(&current, &self.reader);
            read_result(&mut self.reader, &next)?;
            contents.check(&KeptContents::new(&next, &self.reader))?;
            current = Cow::Owned(next);
        }
        Err(Rejection::Unstable)
    }

    /// Applies what `terraform fmt` does to files of this form, and then the settings for sorting.
    fn format_standard(
        &mut self,
        text: &str,
        form: Form,
        style: FmtStyle,
    ) -> Result<Option<String>, Rejection> {
        let mut edited = None;
        if form == Form::Terraform {
            edited = terraform::format(text, &mut self.reader)?;

            if style.terraform_order {
                let current = edited.as_deref().unwrap_or(text);
                edited = terraform::sort_items(current, &mut self.reader)?.or(edited);
            }
            if !style.sort_attributes.is_empty() {
                let current = edited.as_deref().unwrap_or(text);
                edited =
                    terraform::sort_attributes(current, &mut self.reader, style.sort_attributes)?
                        .or(edited);
            }
            if !style.sort_blocks.is_empty() {
                let current = edited.as_deref().unwrap_or(text);
                edited = terraform::sort_blocks(current, &mut self.reader, style.sort_blocks)?
                    .or(edited);
            }
        }

        let laid_out = self.lay_out(edited.as_deref().unwrap_or(text))?;
        Ok(laid_out.or(edited))
    }

    /// Applies the layout to the last text that `self.reader` has read, and checks that no token has changed.
    fn lay_out(&mut self, text: &str) -> Result<Option<String>, Rejection> {
        let doc = TokenDocument::new(text, &self.reader);
        let Some(laid_out) = skip::lay_out_unskipped(&doc, &mut self.scratch) else {
            return Ok(None);
        };

        check_same_tokens(&doc, &laid_out)?;
        Ok(Some(laid_out))
    }

    /// Returns the reason to report for a `rejection` of `text`. If the layout alone joins tokens of the text, the
    /// rejection is caused by the text, and not by a bug.
    fn root_cause(&mut self, text: &str, rejection: Rejection) -> Rejection {
        self.reader.read(text);
        self.lay_out(text).err().unwrap_or(rejection)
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

fn format_json(text: &str, file_type: FileType, style: FmtStyle) -> Formatted {
    let language = file_type.language;
    if !language.formats_json {
        return Formatted::Unchanged;
    }

    let laid_out = match json::format(text) {
        Ok(laid_out) => laid_out,
        Err(errors) => return Formatted::Invalid(errors),
    };
    if !style.canonical_json || language.form != Form::Rootform {
        return Formatted::from_result(Ok(laid_out));
    }

    let canonical = canonical::json::format(laid_out.as_deref().unwrap_or(text), style);
    Formatted::from_result(canonical.map(|canonical| canonical.or(laid_out)))
}

/// Applies `edits` to `text`. Returns `None` if there are no edits, or if they overlap.
fn apply_if_any(text: &str, edits: &[Edit]) -> Option<String> {
    if edits.is_empty() { None } else { apply(text, edits) }
}

/// Reads the result of a step, and rejects it if it has syntax errors.
fn read_result(reader: &mut Reader, text: &str) -> Result<(), Rejection> {
    if reader.read(text).is_empty() { Ok(()) } else { Err(Rejection::Syntax) }
}

/// Checks that `laid_out` has the same tokens as `original`. Removing spaces can join two tokens: `a.1 .5`.
fn check_same_tokens(original: &TokenDocument, laid_out: &str) -> Result<(), Rejection> {
    let new_tokens = lex(laid_out);
    let is_same = |(old, new): &(&Token, &Token)| {
        old.kind == new.kind && old.text(original.text) == new.text(laid_out)
    };
    let same_count = original.tokens.iter().zip(&new_tokens).take_while(is_same).count();

    let difference = match original.tokens.get(same_count) {
        Some(token) => token.span.start as usize,
        None if same_count == new_tokens.len() => return Ok(()),
        None => original.text.len(),
    };
    Err(Rejection::Tokens { line: original.text[..difference].matches('\n').count() + 1 })
}
