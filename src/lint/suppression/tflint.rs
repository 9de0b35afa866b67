//! Comments for `tflint`: `# tflint-ignore: RULE`. They also suppress the lints that correspond to
//! the rule, and are never reported as unused.
//!
//! As in `tflint`, such a comment covers the diagnostics that start in its own line or in the next line.

use super::Directives;
use super::parse::AllowScope;
use super::spans::{OuterSpans, first_byte};
use crate::db::ParsedFile;
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::id::FileId;
use crate::languages::FileType;
use crate::lints::tflint::rules;
use crate::span::Span;
use crate::syntax::document::Document;
use std::collections::HashMap;
use std::sync::Arc;

/// Prefix of the comments.
pub(super) const MARK: &str = "tflint-ignore";

/// A `tflint-ignore:` or `tflint-ignore-file:` comment.
#[derive(PartialEq, Eq, Debug)]
pub(super) struct TflintIgnore {
    pub(super) scope: AllowScope,
    /// The names of the lints that correspond to its rules.
    pub(super) lints: Vec<&'static str>,
}

/// Parses the text of a comment, in which the prefix can be at any position.
pub(super) fn parse(text: &str) -> Option<TflintIgnore> {
    let (scope, rest) = split_at_prefix(text)?;

    // The list ends where a reason begins, as in `# tflint-ignore: RULE # reason`.
    let list = rest.split(['#', '/', '*']).next().unwrap_or_default();
    let names: Vec<&str> = list.split([',', '\n']).map(str::trim).collect();

    let is_for_all = names.contains(&"all");
    let ignored = rules().filter(|(rule, _)| is_for_all || names.contains(rule));
    Some(TflintIgnore { scope, lints: ignored.map(|(_, lint)| lint.name).collect() })
}

/// Returns the scope of the first complete prefix in `text`, and the text after that prefix.
fn split_at_prefix(text: &str) -> Option<(AllowScope, &str)> {
    for (start, _) in text.match_indices(MARK) {
        let after_mark = &text[start + MARK.len()..];
        if let Some(rest) = after_mark.strip_prefix("-file: ") {
            return Some((AllowScope::File, rest));
        }
        if let Some(rest) = after_mark.strip_prefix(": ") {
            return Some((AllowScope::Item, rest));
        }
    }
    None
}

impl Directives {
    /// Records that the lints of a comment for `tflint` are suppressed in `cover`.
    pub(super) fn add_tflint_ignore(&mut self, ignore: &TflintIgnore, cover: Span) {
        self.tflint_covers.extend(ignore.lints.iter().map(|lint| (*lint, cover)));
    }
}

/// The spans that the comments of a file cover, by the name of the lint.
#[derive(Default)]
pub(super) struct TflintCovers(HashMap<&'static str, OuterSpans>);

impl TflintCovers {
    pub(super) fn of(directives: &Directives) -> Self {
        let mut by_lint: HashMap<_, Vec<_>> = HashMap::new();
        for (index, (lint, cover)) in directives.tflint_covers.iter().enumerate() {
            by_lint.entry(*lint).or_default().push((*cover, index));
        }

        Self(by_lint.into_iter().map(|(lint, covers)| (lint, OuterSpans::of(covers))).collect())
    }

    /// Parses a file of a module, and returns its covers. Returns `None` if it has no comments for
    /// `tflint` or cannot be parsed.
    fn read(texts: &dyn Fn(FileId) -> Arc<RelatedFile>, file: FileId) -> Option<Self> {
        let source = texts(file);

        // The search of the text only saves the time to parse it.
        if !source.text.contains(MARK) {
            return None;
        }

        let is_json = source.path.extension().is_some_and(|extension| extension == "json");
        let file_type = FileType { is_json, ..FileType::HCL };
        let parsed = ParsedFile::new(source.text.clone().into(), file_type);

        let directives = match parsed.document()? {
            Document::Native { text, tokens, outline } => Directives::native(text, tokens, outline),
            Document::Json { text, value } => super::json::collect(text, value, &[]),
        };
        Some(Self::of(&directives))
    }

    /// Checks whether `span` begins in a cover for `lint`.
    fn contain(&self, lint: &str, span: Span) -> bool {
        self.0.get(lint).is_some_and(|covers| covers.any_around(first_byte(span), None))
    }

    /// Checks whether the underlined span of a diagnostic, or its wider [`Diagnostic::about`] span, begins in
    /// a cover for its lint.
    pub(super) fn suppress(&self, diagnostic: &Diagnostic) -> bool {
        if let Some(about) = diagnostic.about
            && !about.is_empty()
            && self.contain(diagnostic.lint, about)
        {
            return true;
        }
        self.contain(diagnostic.lint, diagnostic.span)
    }
}

/// The comments in the files of a module, for lints that report a problem at a different place than
/// `tflint` does. Files are read on demand.
pub(crate) struct TflintComments<'a> {
    /// Returns the path and the text of a file.
    texts: &'a dyn Fn(FileId) -> Arc<RelatedFile>,
    /// The covers in the files that were read so far.
    files: HashMap<FileId, TflintCovers>,
}

impl<'a> TflintComments<'a> {
    pub(crate) fn new(texts: &'a dyn Fn(FileId) -> Arc<RelatedFile>) -> Self {
        Self { texts, files: HashMap::new() }
    }

    /// Checks whether a diagnostic of `lint` at this place would be suppressed.
    pub(crate) fn would_suppress(&mut self, lint: &str, file: FileId, span: Span) -> bool {
        let covers = self
            .files
            .entry(file)
            .or_insert_with(|| TflintCovers::read(self.texts, file).unwrap_or_default());
        covers.contain(lint, span)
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
                Some(TflintIgnore { scope: AllowScope::Item, lints: vec!["untyped-variable"] }),
            ),
            (
                "tflint-ignore: aws_x, terraform_required_version # why",
                Some(TflintIgnore {
                    scope: AllowScope::Item,
                    lints: vec!["missing-required-version"],
                }),
            ),
            (
                "tflint-ignore-file: terraform_deprecated_lookup",
                Some(TflintIgnore { scope: AllowScope::File, lints: vec!["legacy-lookup"] }),
            ),
            ("tflint-ignore", None),
            ("tflint-ignore:terraform_typed_variables", None),
            ("see tflint-ignore for all", None),
        ] {
            assert_eq!(parse(text), expected, "{text}");
        }
        assert_eq!(parse("tflint-ignore: all").unwrap().lints.len(), rules().count());
    }
}
