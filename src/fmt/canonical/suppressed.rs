//! Values that a suppression keeps as they are written. Replacing such a value would undo what its author has asked
//! for, and leave an unused comment.
//!
//! ```hcl
//! name = "${var.name}" # rf-lint: allow(interpolation-only)
//! ```

use crate::diagnostic::lint_aliases::{TFLINT_RULES, current_lint_name};
use crate::fmt::document::TokenDocument;
use crate::messages::{constant_conditional, interpolation_only, redundant_parentheses};
use crate::syntax::comments::{comment_text, strip_delimiters, with_comments};
use crate::syntax::directives::{
    self, CommentDirective, CommentPosition, MARK, TFLINT_MARK, TflintIgnore,
};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::Token;
use crate::syntax::unwrap::Wrapper;
use crate::text::contains_rare;
use std::ops::Range;

/// The lints that report what the canonical form replaces.
const LINTS: [&str; 3] =
    [constant_conditional::NAME, interpolation_only::NAME, redundant_parentheses::NAME];

/// The groups of [`LINTS`]. They only count at an attribute: for a block or a file, they are meant for other lints.
const GROUPS: [&str; 2] = ["style", "suspicious"];

/// The ranges of tokens in which one of the [`LINTS`] is suppressed.
pub(super) struct SuppressedValues(Vec<Range<usize>>);

impl SuppressedValues {
    pub(super) fn find(doc: &TokenDocument) -> Self {
        // This only saves time: most files have no directive.
        if !contains_rare(doc.text, MARK) {
            return Self(Vec::new());
        }

        if is_suppressed_in_file(doc) {
            let whole_file = 0..doc.tokens.len();
            return Self(vec![whole_file]);
        }

        let items = (0..doc.outline.len()).filter(|&item| is_suppressed_in_item(doc, item));
        Self(items.map(|item| doc.outline.item(item).tokens()).collect())
    }

    /// Checks whether the value of an attribute has to stay.
    pub(super) fn contains(&self, doc: &TokenDocument, attribute: usize) -> bool {
        self.0.iter().any(|tokens| tokens.contains(&doc.outline.item(attribute).name))
    }
}

/// The byte ranges in which a `tflint-ignore` silences `interpolation-only`, in the order of the text.
///
/// They only keep the wrappers that `canonical` would remove, because `terraform fmt` doesn't read these comments.
pub(super) struct IgnoredWrappers(Vec<Range<usize>>);

impl IgnoredWrappers {
    pub(super) fn find(doc: &TokenDocument) -> Self {
        let mut ranges = Vec::new();
        if !doc.text.contains(TFLINT_MARK) {
            return Self(ranges);
        }

        for comment in doc.comments(0..doc.tokens.len()) {
            let (_, content) = strip_delimiters(doc.token_text(comment));
            let Some(ignore) = TflintIgnore::parse(content).filter(silences_lint) else { continue };

            if !ignore.is_for_file {
                ranges.push(line_and_next(doc.text, doc.tokens[comment].span.start as usize));
            } else if comment < doc.outline.item(0).name {
                let whole_file = 0..doc.text.len();
                return Self(vec![whole_file]);
            }
        }
        Self(ranges)
    }

    pub(super) fn contains(&self, wrapper: &Wrapper<'_>) -> bool {
        let start = wrapper.around.span.start as usize;
        let first = self.0.partition_point(|range| range.end <= start);
        self.0.get(first).is_some_and(|range| range.contains(&start))
    }
}

fn silences_lint(ignore: &TflintIgnore<'_>) -> bool {
    TFLINT_RULES
        .iter()
        .any(|(rule, lint)| *lint == interpolation_only::NAME && ignore.ignores(rule))
}

/// Returns the bytes of the line that contains `offset`, and of the next line.
fn line_and_next(text: &str, offset: usize) -> Range<usize> {
    let start = text[..offset].rfind('\n').map_or(0, |newline| newline + 1);
    let length: usize = text[start..].split_inclusive('\n').take(2).map(str::len).sum();
    start..start + length
}

/// Checks the comments before the first item for an `allow-file`.
fn is_suppressed_in_file(doc: &TokenDocument) -> bool {
    doc.tokens
        .iter()
        .take_while(|token| is_trivia(token.kind))
        .flat_map(|token| names_in_directives(doc, *token, "allow-file"))
        .any(|name| LINTS.contains(&name))
}

/// Checks the comments above an item, in its value, and at the end of its first and its last line for an `allow`.
fn is_suppressed_in_item(doc: &TokenDocument, index: usize) -> bool {
    let item = doc.outline.item(index);

    // A suppression can be followed by blank lines. A suppression after code belongs to that code.
    let start = match doc.tokens[..item.name].iter().rposition(|token| !is_trivia(token.kind)) {
        Some(previous_code) => next_line(doc, previous_code).min(item.name),
        None => 0,
    };
    let header_end = match item.brace {
        Some(brace) => next_line(doc, brace).min(item.end),
        None => item.end,
    };
    let end = with_comments(doc.tokens, item.span(doc.tokens)).end;

    doc.tokens[start..header_end]
        .iter()
        .chain(&doc.tokens[item.end..end])
        .flat_map(|token| names_in_directives(doc, *token, "allow"))
        .any(|name| LINTS.contains(&name) || (!item.is_block() && GROUPS.contains(&name)))
}

/// Returns the first token after the line of `token`.
fn next_line(doc: &TokenDocument, token: usize) -> usize {
    let line_end = (token..doc.tokens.len()).find(|&index| doc.tokens[index].kind.ends_line());
    line_end.map_or(doc.tokens.len(), |line_end| line_end + 1)
}

/// Returns the current names in each `rf-lint: KEYWORD(…)` of a token, if the token is a comment.
fn names_in_directives<'a>(doc: &TokenDocument<'a>, token: Token, keyword: &str) -> Vec<&'a str> {
    if !token.kind.is_comment() {
        return Vec::new();
    }
    let content = comment_text(token.text(doc.text));

    // Keeping a value does no harm, so a comment also counts if it may be code that is commented out.
    let mut names = Vec::new();
    for CommentDirective { call, .. } in directives::find(content, CommentPosition::AfterCode) {
        if &content[call.keyword.clone()] == keyword {
            names.extend(call.names(content).map(|name| current_lint_name(&content[name])));
        }
    }
    names
}
