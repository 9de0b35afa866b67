//! Comments for `tflint`: `# tflint-ignore: RULE`. They also suppress the lint that is like the
//! rule, and are never reported as unused.

use super::Directives;
use super::spans::Around;
use crate::db::ParsedFile;
use crate::diagnostic::{Diagnostic, Texts};
use crate::languages::FileType;
use crate::lints::tflint::rules;
use crate::span::Span;
use crate::syntax::document::Document;
use std::collections::HashMap;

/// Prefix of the comments.
pub(super) const MARK: &str = "tflint-ignore";

/// Returns the lints that a comment with this text suppresses, and whether in the whole file.
pub(super) fn read(text: &str) -> Option<(bool, Vec<&'static str>)> {
    let (is_file, names) = text.match_indices(MARK).find_map(|(at, _)| {
        let rest = &text[at + MARK.len()..];
        let of_file = rest.strip_prefix("-file");
        Some((of_file.is_some(), of_file.unwrap_or(rest).strip_prefix(':')?))
    })?;
    // The reason can follow in another comment.
    let names = names.split(['#', '/', '*']).next().unwrap_or_default();
    let names: Vec<&str> = names.split([',', '\n']).map(str::trim).collect();
    let found = rules().filter(|(rule, _)| names.contains(rule) || names.contains(&"all"));
    Some((is_file, found.map(|(_, lint)| lint.name).collect()))
}

/// Returns the line that contains `offset` and the next one. `breaks` has the offsets of all line
/// breaks.
pub(super) fn lines(text: &str, breaks: &[usize], offset: usize) -> Span {
    let line = breaks.partition_point(|end| *end < offset);
    let start = breaks[..line].last().map_or(0, |end| end + 1);
    Span::new(start, breaks.get(line + 1).copied().unwrap_or(text.len()))
}

/// The places that the comments of a file cover, by the name of the lint.
#[derive(Default)]
pub(super) struct Covers(HashMap<&'static str, Around>);

impl Covers {
    pub(super) fn of(directives: &Directives) -> Self {
        let mut covers: HashMap<_, Vec<_>> = HashMap::new();
        for (at, (lint, cover)) in directives.foreign.iter().enumerate() {
            covers.entry(*lint).or_default().push((*cover, at));
        }
        Self(covers.into_iter().map(|(lint, all)| (lint, Around::of(all.into_iter()))).collect())
    }

    /// Checks whether `span` begins in a place that is covered for `lint`.
    fn contain(&self, lint: &str, span: Span) -> bool {
        let first = Span { end: span.end.min(span.start + 1), ..span };
        self.0.get(lint).is_some_and(|around| around.any(first, None))
    }

    pub(super) fn suppress(&self, found: &Diagnostic) -> bool {
        found.about.into_iter().chain([found.span]).any(|span| self.contain(found.lint, span))
    }
}

/// The comments in the files of a module, for lints that report a problem at another place than
/// `tflint` does. Files are read on demand.
pub(crate) struct TflintComments<'a> {
    texts: Texts<'a>,
    files: HashMap<usize, Covers>,
}

impl<'a> TflintComments<'a> {
    pub(crate) fn new(texts: Texts<'a>) -> Self {
        Self { texts, files: HashMap::new() }
    }

    /// Checks whether a diagnostic of `lint` at this place would be suppressed.
    pub(crate) fn suppress(&mut self, lint: &str, file: usize, span: Span) -> bool {
        let read = || {
            let source = Some((self.texts)(file)).filter(|source| source.text.contains(MARK))?;
            let is_json = source.path.extension().is_some_and(|extension| extension == "json");
            let file_type = FileType { is_json, ..FileType::HCL };
            let parsed = ParsedFile::new(source.text.clone().into(), file_type);
            Some(Covers::of(&match parsed.document()? {
                Document::Native { text, tokens, outline } => {
                    Directives::native(text, tokens, outline)
                }
                Document::Json { text, value } => super::json::collect(text, value, &[]),
            }))
        };
        self.files.entry(file).or_insert_with(|| read().unwrap_or_default()).contain(lint, span)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_name_rules() {
        for (text, expected) in [
            (" tflint-ignore: terraform_typed_variables", Some((false, vec!["untyped-variable"]))),
            (
                "tflint-ignore: aws_x, terraform_required_version # why",
                Some((false, vec!["missing-required-version"])),
            ),
            (
                "tflint-ignore-file: terraform_deprecated_lookup",
                Some((true, vec!["legacy-lookup"])),
            ),
            ("tflint-ignore", None),
            ("see tflint-ignore for all", None),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
        assert_eq!(read("tflint-ignore: all").unwrap().1.len(), rules().count());
    }
}
