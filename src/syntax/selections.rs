//! Finds the names that code selects from values, such as `b` in `a.b`, without parsing it.
//!
//! The search is in tokens, so that spaces, comments, parentheses and unrelated strings do not count.

use super::literal::is_trivia;
use super::token::{Token, TokenKind};

/// A name that may be selected from a value: `a.b`, `a["b"]` or `lookup(a, "b")`.
pub(crate) struct Selection<'t> {
    /// The token before the selection, such as `a`.
    pub(crate) after: &'t str,
    pub(crate) name: &'t str,
}

/// Returns the tokens without comments, line breaks, parentheses and quotes.
pub(crate) fn words(tokens: &[Token]) -> Vec<Token> {
    use TokenKind::{CloseParen, CloseQuote, OpenParen, OpenQuote};

    let is_word = |token: &Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, OpenParen | CloseParen | OpenQuote | CloseQuote)
    };
    tokens.iter().copied().filter(is_word).collect()
}

/// Returns the selections in the tokens of `text`. A string in a list looks like one too.
pub(crate) fn selections<'t>(text: &'t str, tokens: &[Token]) -> Vec<Selection<'t>> {
    use TokenKind::{Comma, Dot, Identifier, OpenBracket, QuotedText};

    let mut found = Vec::new();
    for window in words(tokens).windows(3) {
        let [before, operator, name] = window else { continue };
        if matches!(
            (operator.kind, name.kind),
            (Dot, Identifier) | (OpenBracket | Comma, QuotedText)
        ) {
            found.push(Selection { after: before.text(text), name: name.text(text) });
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;

    #[test]
    fn all_spellings_of_a_selection_are_found() {
        let pairs = |text| -> Vec<_> {
            selections(text, &lex(text)).iter().map(|found| (found.after, found.name)).collect()
        };
        for text in ["a.b", "(a) . b", "a[ /* c */ \"b\" ]", "lookup(\na,\"b\")", "\"${a.b}\""] {
            assert_eq!(pairs(text), [("a", "b")], "{text}");
        }
        for text in ["x = \"a.b\"", "x = 1 # a.b", "a[b]"] {
            assert_eq!(pairs(text), [], "{text}");
        }
    }
}
