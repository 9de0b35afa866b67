//! Keeps the layout out of the strings of HCL 1, where `${…}` is plain text and a space would change the value.
//!
//! ```hcl
//! command = "cp ${OUT} ${OUT/conf/bak}" # This is for a shell, and isn't a division.
//! ```

use super::{Scratch, layout};
use crate::fmt::canonical::Rejection;
use crate::syntax::literal::{group, span_of};
use crate::syntax::token::{Token, TokenKind};
use std::iter;
use std::ops::Range;

/// Like [`layout`], but leaves the inside of strings and heredocs alone if the text `is_for_hcl1`. That question needs
/// another parse, so it's only asked if a string would change. It's `None` for a language that is never HCL 1.
pub(in crate::fmt) fn layout_for_reader(
    text: &str,
    tokens: &[Token],
    is_for_hcl1: Option<&dyn Fn() -> bool>,
    scratch: &mut Scratch,
) -> Result<Option<String>, Rejection> {
    let Some(laid_out) = layout(text, tokens, scratch)? else { return Ok(None) };

    let is_respaced = |token: usize| {
        let gap = &text[tokens[token - 1].span.end as usize..tokens[token].span.start as usize];
        gap.len() != scratch.spaces[token] as usize || gap.contains('\t')
    };
    if let Some(is_for_hcl1) = is_for_hcl1
        && template_contents(tokens).flatten().any(is_respaced)
        && is_for_hcl1()
    {
        return layout(text, &with_plain_strings(tokens), scratch);
    }
    Ok(Some(laid_out))
}

/// Returns the tokens between the delimiters of each outermost string or heredoc that has more than one.
fn template_contents(tokens: &[Token]) -> impl Iterator<Item = Range<usize>> {
    let is_opening =
        |token: &Token| matches!(token.kind, TokenKind::OpenQuote | TokenKind::OpenHeredoc);

    let mut end = 0;
    let contents = iter::from_fn(move || {
        let start = end + tokens[end..].iter().position(is_opening)?;
        end = start + group(&tokens[start..])?;
        Some(start + 1..end - 1)
    });
    contents.filter(|content| content.len() > 1)
}

/// Returns the `tokens` with a single one for the content of each string and heredoc.
fn with_plain_strings(tokens: &[Token]) -> Vec<Token> {
    let mut plain = Vec::with_capacity(tokens.len());
    let mut copied_end = 0;
    for content in template_contents(tokens) {
        let is_quoted = tokens[content.end].kind == TokenKind::CloseQuote;
        let kind = if is_quoted { TokenKind::QuotedText } else { TokenKind::HeredocText };

        plain.extend_from_slice(&tokens[copied_end..content.start]);
        copied_end = content.end;
        plain.push(Token { kind, span: span_of(&tokens[content]) });
    }
    plain.extend_from_slice(&tokens[copied_end..]);
    plain
}
