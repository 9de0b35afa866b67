//! Suppressions in Markdown. `<!-- rf-lint: allow(NAME) -->` covers the next block.

use super::format::{self, SkipPlacement};
use super::parse::{AllowScope, parse_comment};
use super::{Cover, Directives};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::directives::{CommentPosition, SkipScope};
use crate::syntax::markdown::{HtmlComment, MarkdownFile};
use std::ops::Range;

impl Directives {
    /// Collects the suppressions in the HTML comments of a Markdown `text`. `custom_names` are the names of
    /// the custom lints.
    pub(crate) fn markdown(text: &str, custom_names: &[&'static str]) -> Self {
        let markdown = MarkdownFile::parse(text);
        let mut directives = Self::default();

        for comment in &markdown.comments {
            let content = &text[comment.content.range()];
            let to_span = |range: Range<usize>| Span::from(range).shifted(comment.content.start);
            let is_before_all_blocks = markdown
                .blocks
                .first()
                .is_none_or(|first| first.start > comment.content.start as usize);

            let placement = |skip| match skip {
                SkipScope::File if !is_before_all_blocks => SkipPlacement::Misplaced,
                SkipScope::File | SkipScope::Item => SkipPlacement::Valid,
            };
            let position = CommentPosition::OwnLine;
            directives.format_errors.extend(format::check(content, position, &to_span, placement));

            let find_cover = |scope| match scope {
                AllowScope::File if is_before_all_blocks => Cover::Span(Span::new(0, text.len())),
                AllowScope::File => Cover::TooLate,
                AllowScope::Item => match comment.block {
                    Some(block) => Cover::Span(markdown.blocks[block].lines),
                    None => Cover::Nothing,
                },
            };
            for parsed in parse_comment(content, CommentPosition::OwnLine, &to_span, custom_names) {
                directives.add(parsed, &to_span, find_cover, || remove_comment(comment));
            }
        }
        directives
    }
}

/// Returns the edit that deletes a comment with its delimiters.
fn remove_comment(comment: &HtmlComment) -> Edit {
    let content = comment.content.range();
    Edit::delete(Span::new(content.start - "<!--".len(), content.end + "-->".len()))
}
