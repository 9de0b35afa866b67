//! Syntax trees: `hcl-edit` parses all values that the syntax check accepts, with a few known
//! exceptions, and their spans are correct.

use crate::syntax::lexer::lex;
use crate::syntax::literal::span_of;
use crate::syntax::native::Reader;
use crate::syntax::parse::{ParserLimitation, parse};
use crate::syntax::token::TokenKind;

/// Checks all of these properties for `text`.
pub(crate) fn assert_trees_fit_text(text: &str) {
    let mut reader = Reader::default();
    if !reader.read(text).is_empty() {
        return;
    }
    let Reader { tokens, outline } = &reader;
    for item in (0..outline.len()).map(|index| outline.item(index)).filter(|i| !i.is_block()) {
        let value = &text[span_of(&tokens[item.inside(tokens)]).range()];
        // Whitespace after the closing marker of a heredoc is part of its last token, but not of
        // the tree.
        let end = value.trim_end_matches([' ', '\t']).len();
        match parse(value) {
            Ok(tree) => assert_eq!(hcl_edit::Span::span(&tree), Some(0..end), "{value:?}"),
            Err(ParserLimitation::Other) => assert!(has_heredoc_or_index(value), "{value:?}"),
            Err(ParserLimitation::TooDeep | ParserLimitation::Keys) => {}
        }
    }
}

/// Checks whether a value contains a construct that `hcl-edit` does not always parse.
fn has_heredoc_or_index(value: &str) -> bool {
    let tokens = lex(value);
    let meant: Vec<_> = tokens.iter().map(|t| t.kind).filter(|kind| !kind.is_comment()).collect();
    meant.contains(&TokenKind::OpenHeredoc)
        || meant.windows(2).any(|pair| pair == [TokenKind::Dot, TokenKind::Number])
}
