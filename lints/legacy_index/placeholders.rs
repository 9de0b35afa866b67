//! A placeholder is a `${…}` that another program replaces. There, `.0` is part of a name, and not an index.
//!
//! ```hcl
//! attribute = "${meta.rack.0}" # Nomad replaces this when it runs the job
//! ```

use crate::source::file_types::FileType;
use crate::span::{Areas, Span};
use crate::syntax::literal::span_of;
use crate::syntax::token::{Token, TokenKind as T};

/// Returns the contents of the placeholders in a file.
pub(super) fn find_placeholders(text: &str, tokens: &[Token], file_type: FileType) -> Areas {
    // The positions of each `${` and `%{` that is not closed yet.
    let mut openings = Vec::new();
    let mut contents = Vec::new();

    for (position, token) in tokens.iter().enumerate() {
        match token.kind {
            T::OpenInterpolation | T::OpenDirective => openings.push(position),
            T::CloseSequence => {
                if let Some(opening) = openings.pop()
                    && tokens[opening].kind == T::OpenInterpolation
                {
                    contents.push(span_of(&tokens[opening + 1..position]));
                }
            }
            _ => {}
        }
    }

    contents.retain(|content| (file_type.kind.is_placeholder)(&text[content.range()]));
    Areas::of(contents)
}

/// Returns the traversal that ends with the index at `span`, such as `meta.rack.0`, if it starts with a name.
pub(super) fn traversal_up_to<'t>(text: &'t str, tokens: &[Token], span: Span) -> Option<&'t str> {
    let mut first_dot = tokens.partition_point(|token| token.span.start < span.start);
    while first_dot >= 2 && tokens[first_dot - 2].kind == T::Dot {
        first_dot -= 2;
    }

    let root = tokens[..first_dot].last().filter(|token| token.kind == T::Identifier)?;
    Some(&text[root.span.to(span).range()])
}
