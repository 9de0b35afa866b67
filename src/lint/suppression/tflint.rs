//! Comments for `tflint`: `# tflint-ignore: RULE`. They also suppress the lints that correspond to
//! the rule, and are never reported as unused.
//!
//! The *cover* of a comment is the span in which it suppresses diagnostics. As in `tflint`, that is its own line
//! and the next line:
//!
//! ```hcl
//! # tflint-ignore: terraform_typed_variables
//! variable "region" {} # `untyped-variable` is suppressed
//! variable "zone" {}   # `untyped-variable` is reported
//! ```
//!
//! A [`TflintComment`] is one parsed comment, and [`CoversByLint`] has the covers of all comments in a file. A lint
//! asks a [`TflintLookup`] about any file of a module.

use super::Directives;
use super::parse::AllowScope;
use super::spans::{OuterSpans, first_byte};
use crate::db::ParsedFile;
use crate::diagnostic::{Diagnostic, Level, QuotedCode, RelatedFile};
use crate::id::FileId;
use crate::languages::terraform::pass::ModuleContext;
use crate::lint::LintDeclaration;
use crate::lint::settings::FileLintSettings;
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::directives::{TFLINT_MARK, TflintIgnore};
use crate::syntax::document::Document;
use std::collections::HashMap;

/// A `tflint-ignore:` or `tflint-ignore-file:` comment.
#[derive(PartialEq, Eq, Debug)]
pub(super) struct TflintComment {
    pub(super) scope: AllowScope,
    /// The names of the lints that correspond to its rules.
    pub(super) lints: Vec<&'static str>,
}

/// Parses the text of a comment, in which the prefix can be at any position.
pub(super) fn parse(text: &str) -> Option<TflintComment> {
    let ignore = TflintIgnore::parse(text)?;
    let scope = if ignore.is_for_file { AllowScope::File } else { AllowScope::Item };

    let ignored = LintDeclaration::by_tflint_rule().filter(|(rule, _)| ignore.ignores(rule));
    Some(TflintComment { scope, lints: ignored.map(|(_, lint)| lint.name).collect() })
}

/// The span in which a comment for `tflint` suppresses one lint.
#[derive(Clone, Copy, Debug)]
pub(super) struct LintCover {
    pub(super) lint: &'static str,
    pub(super) span: Span,
    /// The span of the comment itself.
    pub(super) comment: Span,
}

impl Directives {
    /// Records that the lints of the comment for `tflint` at `span` are suppressed in `cover`.
    pub(super) fn add_tflint_ignore(&mut self, comment: &TflintComment, span: Span, cover: Span) {
        self.tflint_covers.extend(comment.lints.iter().map(|&lint| LintCover {
            lint,
            span: cover,
            comment: span,
        }));
    }
}

/// The covers of the comments in one file, in a form that can be searched.
#[derive(Default)]
pub(super) struct CoversByLint {
    covers: HashMap<&'static str, OuterSpans>,
}

impl CoversByLint {
    pub(super) fn new(covers: &[LintCover]) -> Self {
        let mut spans_by_lint: HashMap<_, Vec<_>> = HashMap::new();
        for cover in covers {
            spans_by_lint.entry(cover.lint).or_default().push(cover.span);
        }

        let covers = spans_by_lint.into_iter().map(|(lint, spans)| (lint, OuterSpans::of(spans)));
        Self { covers: covers.collect() }
    }

    /// Parses a file, and returns its covers. A file that cannot be parsed has none.
    fn read(source: &RelatedFile) -> Self {
        // The search of the text only saves the time to parse it.
        if !source.text.contains(TFLINT_MARK) {
            return Self::default();
        }

        let is_json = source.path.extension().is_some_and(|extension| extension == "json");
        let file_type = FileType { is_json, ..FileType::HCL };
        let parsed = ParsedFile::new(source.text.clone().into(), file_type);
        let Some(document) = parsed.document() else { return Self::default() };

        let directives = match document {
            Document::Native { text, tokens, outline } => {
                Directives::native(text, tokens, outline, &[])
            }
            Document::Json { text, value } => {
                // A comment for `tflint` cannot name a custom lint.
                let custom_names = &[];
                super::json::collect(text, value, custom_names)
            }
        };
        Self::new(&directives.tflint_covers)
    }

    /// Checks whether one of the [spans](reported_spans) of a diagnostic begins in a cover for its lint.
    pub(super) fn is_suppressed(&self, diagnostic: &Diagnostic) -> bool {
        reported_spans(diagnostic).any(|span| self.starts_in_cover(diagnostic.lint, span))
    }

    fn starts_in_cover(&self, lint: &str, span: Span) -> bool {
        self.covers.get(lint).is_some_and(|covers| covers.any_around(first_byte(span)))
    }
}

/// Returns the underlined span of a diagnostic, and its wider [`Diagnostic::about`] span.
pub(super) fn reported_spans(diagnostic: &Diagnostic) -> impl Iterator<Item = Span> {
    let about =
        if let QuotedCode::Within(about) = diagnostic.quoted_code { Some(about) } else { None };
    about.into_iter().chain([diagnostic.span])
}

/// The comments in the files of a module, for lints that report a problem at a different place than
/// `tflint` does. Files are read on demand.
pub(crate) struct TflintLookup<'a> {
    context: &'a ModuleContext<'a>,
    /// The covers in the files that were read so far.
    files: HashMap<FileId, CoversByLint>,
}

impl<'a> TflintLookup<'a> {
    pub(crate) fn new(context: &'a ModuleContext<'a>) -> Self {
        Self { context, files: HashMap::new() }
    }

    /// Checks whether a diagnostic of `lint` at this place would be suppressed.
    pub(crate) fn would_suppress(&mut self, lint: &str, file: FileId, span: Span) -> bool {
        let context = self.context;
        let covers = self
            .files
            .entry(file)
            .or_insert_with(|| CoversByLint::read(&context.as_related_file(file)));
        if !covers.starts_in_cover(lint, span) {
            return false;
        }

        let (path, files) = (&context.module.files[file].path, context.files());
        FileLintSettings::of(path, &files.config(path), files).levels.level(lint) != Level::Forbid
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_name_rules() {
        for (text, expected) in [
            (
                " tflint-ignore: terraform_typed_variables",
                Some(TflintComment { scope: AllowScope::Item, lints: vec!["untyped-variable"] }),
            ),
            (
                "tflint-ignore: aws_x, terraform_required_version # why",
                Some(TflintComment {
                    scope: AllowScope::Item,
                    lints: vec!["missing-required-version"],
                }),
            ),
            (
                "tflint-ignore-file: terraform_deprecated_lookup",
                Some(TflintComment { scope: AllowScope::File, lints: vec!["legacy-lookup"] }),
            ),
            ("tflint-ignore", None),
            ("tflint-ignore:terraform_typed_variables", None),
            ("see tflint-ignore for all", None),
        ] {
            assert_eq!(parse(text), expected, "{text}");
        }
        assert_eq!(
            parse("tflint-ignore: all").unwrap().lints.len(),
            LintDeclaration::by_tflint_rule().count()
        );
    }
}
