//! Suppressions in Markdown. `<!-- rf-lint: allow(NAME) -->` covers the next block.

use super::format::{self, SkipPlacement};
use super::parse::{Scope, parse_comment};
use super::{Cover, Directives};
use crate::diagnostic::edit::Edit;
use crate::fmt::skip::Skip;
use crate::span::Span;
use crate::syntax::directives::CommentPosition;
use crate::syntax::markdown::{Comment, Markdown};
use std::ops::Range;

impl Directives {
    pub(crate) fn markdown(text: &str, custom_names: &[&'static str]) -> Self {
        let markdown = Markdown::parse(text);
        let mut directives = Self::default();

        for &Comment { content, block } in &markdown.comments {
            let words = &text[content.range()];
            let to_span = |range: Range<usize>| Span::from(range).shifted(content.start);
            let is_early =
                markdown.blocks.first().is_none_or(|first| first.start > content.start as usize);

            let placement = |skip| {
                if skip == Skip::Item || is_early {
                    SkipPlacement::Valid
                } else {
                    SkipPlacement::Misplaced
                }
            };
            directives.errors.extend(format::check(words, &to_span, placement));

            let cover = |scope| match (scope, block) {
                (Scope::File, _) if is_early => Cover::Span(Span::new(0, text.len())),
                (Scope::File, _) => Cover::TooLate,
                (Scope::Item, Some(block)) => Cover::Span(markdown.blocks[block].lines),
                (Scope::Item, None) => Cover::Nothing,
            };
            let whole = Span::new(
                content.start as usize - "<!--".len(),
                content.end as usize + "-->".len(),
            );
            for parsed in parse_comment(words, CommentPosition::OwnLine, &to_span, custom_names) {
                directives.add(parsed, &to_span, cover, || Edit::delete(whole));
            }
        }
        directives
    }
}
