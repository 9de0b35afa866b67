//! Finds the places in which a configuration can have the credentials of its backend.

use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::secret_names::is_named_like_secret;
use regex::Regex;
use std::sync::LazyLock;

/// Returns the parts of a file that can configure a backend: `remote_state`, `terraform`, and the code in
/// `generate` blocks.
pub(super) fn parts_with_credentials(document: Document<'_>) -> Vec<Span> {
    let items = document.top_level();
    let mut parts: Vec<Span> = items
        .iter()
        .filter(|item| item.is("remote_state") || item.is("terraform"))
        .map(Node::extent)
        .collect();

    for contents in items.blocks("generate", 1).filter_map(|block| block.attribute("contents")) {
        // The code starts after the line with `<<EOF`.
        let value = contents.value_span();
        if let Some(line_break) = contents.text(value).find('\n') {
            parts.push(Span::new(value.start as usize + line_break, value.end as usize));
        }
    }
    parts
}

/// Returns the strings such as `"-backend-config=password=…"` in a `part` of the `text` of a file.
pub(super) fn credentials_in_flags(text: &str, part: Span) -> Vec<Span> {
    static FLAG: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r#""(?:-backend-config=)?(?<name>[a-z_]+)=[^"]*""#)
            .expect("the pattern is valid")
    });

    FLAG.captures_iter(&text[part.range()])
        .filter(|flag| is_named_like_secret(&flag["name"]))
        .map(|flag| Span::from(flag.get_match().range()).shifted(part.start))
        .collect()
}
