//! Documentation in the format that the client can show.

use crate::diagnostic::edit::{Edit, apply};
use crate::span::Span;
use gen_lsp_types::{MarkupContent, MarkupKind};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};
use serde_json::Value;

/// The format of hover texts, or of the documentation of completions.
#[derive(Clone, Copy, Default, Debug)]
pub(super) enum DocsFormat {
    #[default]
    Markdown,
    PlainText,
}

impl DocsFormat {
    /// Chooses from the `formats` in the capabilities of a client. Most clients that list none show Markdown.
    pub(super) fn choose(formats: &Value) -> Self {
        match formats.as_array() {
            Some(formats) if !formats.is_empty() && !formats.contains(&"markdown".into()) => {
                Self::PlainText
            }
            _ => Self::Markdown,
        }
    }

    pub(super) fn convert(self, markdown: String) -> MarkupContent {
        match self {
            Self::Markdown => MarkupContent { kind: MarkupKind::Markdown, value: markdown },
            Self::PlainText => {
                MarkupContent { kind: MarkupKind::PlainText, value: to_plain_text(&markdown) }
            }
        }
    }
}

/// Removes the marks of code blocks, headings, inline code, bold text and links.
fn to_plain_text(markdown: &str) -> String {
    let mut edits = Vec::new();
    for (event, range) in Parser::new(markdown).into_offset_iter() {
        let source = markdown[range.clone()].trim_end();
        let (start, end) = (range.start, range.start + source.len());
        let mut replace =
            |from, to, text: &str| edits.push(Edit::replace(Span::new(from, to), text));

        match event {
            Event::Code(code) => replace(start, end, &code),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => {
                let lines = source.split_once('\n').and_then(|(_, rest)| rest.rsplit_once('\n'));
                replace(start, end, lines.map_or("", |(code, _)| code));
            }
            Event::Start(Tag::Heading { .. }) => {
                replace(start, end - source.trim_start_matches(['#', ' ']).len(), "");
            }
            Event::Start(Tag::Strong) => {
                replace(start, start + 2, "");
                replace(end - 2, end, "");
            }
            Event::Start(Tag::Link { dest_url, .. })
                if let Some(title_end) = source.rfind("](") =>
            {
                replace(start, start + 1, "");
                replace(start + title_end, end, &format!(" ({dest_url})"));
            }
            _ => {}
        }
    }
    apply(markdown, &edits).unwrap_or_else(|| markdown.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_are_removed_and_code_is_kept() {
        for (markdown, plain) in [
            ("```hcl\n# a `b`\n```\n\n## Why **not**", "# a `b`\n\nWhy not"),
            ("````hcl\n```\n**a**\n````\n```b``c```", "```\n**a**\nb``c"),
            ("- `` \"`**\" `` for `a[0]`", "- \"`**\" for a[0]"),
            ("[`a`](https://example.com) [b] * `c", "a (https://example.com) [b] * `c"),
        ] {
            assert_eq!(to_plain_text(markdown), plain);
        }
    }
}
