//! The formatter: canonical form, then layout, and checks that nothing was lost. The optional [`full`] style
//! also adds line breaks.

pub mod canonical;
mod document;
mod full;
mod gap;
pub mod json;
pub mod layout;
mod markdown;
pub(crate) mod skip;

use crate::config::Style;
use crate::diagnostic::Diagnostic;
use crate::languages::{FileType, Form};
use crate::syntax::lexer::lex;
use crate::syntax::native::Reader;
use crate::syntax::token::Token;
use canonical::{Options, Rejection, terraform};
use document::Document;
use std::borrow::Cow;

/// Maximum number of steps that change a text.
const MAX_ROUNDS: usize = 16;

/// Formats texts, and reuses its buffers.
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

    pub(crate) fn format_in_style(
        &mut self,
        text: &str,
        file_type: FileType,
        style: Style,
    ) -> Formatted {
        if file_type == FileType::MARKDOWN {
            return markdown::format(text, style, self);
        }

        let FileType { language, is_json } = file_type;
        if is_json && !language.formats_json {
            return Formatted::Unchanged;
        }
        if is_json {
            return match json::format(text) {
                Ok(out) if style.canonical_json && language.form == Form::Rootform => {
                    let canonical = canonical::json::format(out.as_deref().unwrap_or(text), style);
                    Formatted::of(canonical.map(|canonical| canonical.or(out)))
                }
                Ok(out) => Formatted::of(Ok(out)),
                Err(errors) => Formatted::Invalid(errors),
            };
        }
        let mut errors = self.reader.read(text);
        if skip::skips_file(text, &self.reader.tokens) {
            return Formatted::Unchanged;
        }
        if errors.is_empty() && language.form != Form::Rootform {
            errors = self.reader.duplicate_attributes(text);
        }
        if !errors.is_empty() {
            return Formatted::Invalid(errors);
        }
        self.format_valid(text, language.form, style)
    }

    /// Formats a `text` without errors, which `read` has read already.
    pub(crate) fn format_read(
        &mut self,
        text: &str,
        read: &Reader,
        form: Form,
        style: Style,
    ) -> Formatted {
        if skip::skips_file(text, &read.tokens) {
            return Formatted::Unchanged;
        }

        self.reader.tokens.clone_from(&read.tokens);
        self.reader.outline = read.outline.copy();
        self.format_valid(text, form, style)
    }

    /// Formats the `text` that the reader has.
    fn format_valid(&mut self, text: &str, form: Form, style: Style) -> Formatted {
        let formatted = match form {
            Form::Rootform => {
                canonical::format_in_style(text, &mut self.reader, style, &mut self.scratch)
            }
            Form::Terraform | Form::Layout if style.is_full => self.format_full(text, form, style),
            Form::Terraform | Form::Layout => self.format_standard(text, form, style),
        };
        Formatted::of(formatted.map_err(|failure| self.cause(text, failure)))
    }

    /// Applies the standard style, and then the steps of the full style until none changes the text.
    fn format_full(
        &mut self,
        text: &str,
        form: Form,
        style: Style,
    ) -> Result<Option<String>, Rejection> {
        let mut current = Cow::Borrowed(text);
        for _ in 0..MAX_ROUNDS {
            // The steps measure lines, so they need the layout.
            if let Some(standard) = self.format_standard(&current, form, style)? {
                read_result(&mut self.reader, &standard)?;
                current = Cow::Owned(standard);
            }

            let doc = Document::new(&current, &self.reader.tokens, &self.reader.outline);
            let Some(next) = full::step(&doc, style.line_width) else {
                return Ok((current != text).then(|| current.into_owned()));
            };

            let before = full::Contents::of(&current, &self.reader);
            read_result(&mut self.reader, &next)?;
            before.check(&full::Contents::of(&next, &self.reader))?;
            current = Cow::Owned(next);
        }
        Err(Rejection::Unstable)
    }

    /// Applies what `terraform fmt` does to files of this form, and `terraform-order`.
    fn format_standard(
        &mut self,
        text: &str,
        form: Form,
        style: Style,
    ) -> Result<Option<String>, Rejection> {
        let Self { reader, scratch } = self;
        let mut edited = None;
        if form == Form::Terraform {
            edited = terraform::format(text, reader)?;
            if style.terraform_order {
                edited = terraform::sort(edited.as_deref().unwrap_or(text), reader)?.or(edited);
            }
        }
        let text = edited.as_deref().unwrap_or(text);
        let out = skip::laid_out(text, &reader.tokens, &reader.outline, scratch);
        if let Some(out) = &out {
            same_tokens(text, &reader.tokens, out)?;
        }
        Ok(out.or(edited))
    }

    /// Returns why formatting `text` failed. If removing spaces from it joins tokens, that is the
    /// reason, and not a bug.
    fn cause(&mut self, text: &str, failure: Rejection) -> Rejection {
        let Self { reader, scratch } = self;
        reader.read(text);
        let out = skip::laid_out(text, &reader.tokens, &reader.outline, scratch);
        out.and_then(|out| same_tokens(text, &reader.tokens, &out).err()).unwrap_or(failure)
    }
}

impl Formatted {
    fn of(result: Result<Option<String>, Rejection>) -> Self {
        match result {
            Ok(None) => Self::Unchanged,
            Ok(Some(out)) => Self::Changed(out),
            Err(failure) => Self::Rejected(failure),
        }
    }
}

/// Reads the result of a step, and rejects it if it has syntax errors.
fn read_result(reader: &mut Reader, text: &str) -> Result<(), Rejection> {
    if reader.read(text).is_empty() { Ok(()) } else { Err(Rejection::Syntax) }
}

/// Checks that `out` has the same tokens as `text`. Removing spaces can join two: `a.1 .5`.
fn same_tokens(text: &str, tokens: &[Token], out: &str) -> Result<(), Rejection> {
    let after = lex(out);
    let differs =
        |(old, new): (&Token, &Token)| old.kind != new.kind || old.text(text) != new.text(out);
    let at = match tokens.iter().zip(&after).position(differs) {
        None if tokens.len() == after.len() => return Ok(()),
        at => at.unwrap_or(tokens.len().min(after.len())),
    };
    let before = &text[..tokens.get(at).map_or(text.len(), |t| t.span.start as usize)];
    Err(Rejection::Tokens { line: before.matches('\n').count() + 1 })
}
