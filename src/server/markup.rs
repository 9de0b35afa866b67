//! Documentation in the format that the client can show.

use crate::quoting::MIN_FENCE_LENGTH;
use gen_lsp_types::{MarkupContent, MarkupKind};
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
    let mut lines = Vec::new();
    let mut open_fence = None;

    for line in markdown.lines() {
        if let Some(fence) = open_fence {
            if line.starts_with(fence) {
                open_fence = None;
            } else {
                lines.push(line.to_owned());
            }
        } else if let Some(fence) = opening_fence(line) {
            open_fence = Some(fence);
        } else if line.starts_with('#') {
            lines.push(without_inline_marks(line.trim_start_matches(['#', ' '])));
        } else {
            lines.push(without_inline_marks(line));
        }
    }
    lines.join("\n")
}

/// Returns the backticks with which a `line` opens a code block. If more backticks follow, they open inline code.
fn opening_fence(line: &str) -> Option<&str> {
    let language = line.trim_start_matches('`');
    let fence = &line[..line.len() - language.len()];
    (fence.len() >= MIN_FENCE_LENGTH && !language.contains('`')).then_some(fence)
}

fn without_inline_marks(mut line: &str) -> String {
    let mut plain = String::new();
    while let Some(start) = line.find(['`', '[', '*']) {
        let (text, marked) = line.split_at(start);
        plain.push_str(text);

        if let Some((code, rest)) = split_inline_code(marked) {
            plain.push_str(code);
            line = rest;
        } else if let Some((title, url, rest)) = split_link(marked) {
            plain.extend([&without_inline_marks(title), " (", url, ")"]);
            line = rest;
        } else if let Some(rest) = marked.strip_prefix("**") {
            line = rest;
        } else {
            let (mark, rest) = marked.split_at(1);
            plain.push_str(mark);
            line = rest;
        }
    }
    plain + line
}

/// Splits a text that starts with code in backticks into the code and the rest.
fn split_inline_code(text: &str) -> Option<(&str, &str)> {
    let inner = text.trim_start_matches('`');
    let backticks = &text[..text.len() - inner.len()];
    if backticks.is_empty() {
        return None;
    }

    let (code, rest) = inner.split_once(backticks)?;
    Some((code.trim(), rest))
}

/// Splits `[title](url)rest` into its three parts.
fn split_link(text: &str) -> Option<(&str, &str, &str)> {
    let (title, after_title) = text.strip_prefix('[')?.split_once(']')?;
    let (url, rest) = after_title.strip_prefix('(')?.split_once(')')?;
    Some((title, url, rest))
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
