//! Lexer, parser and outline: they accept any text, and their results are in order and complete.

use super::sound::diagnostics_are_sound;
use crate::diagnostic::Diagnostic;
use crate::syntax::lexer::BYTE_ORDER_MARK;
use crate::syntax::native::Reader;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::MAX_ERRORS;
use std::cell::RefCell;

thread_local! {
    /// Reused for all texts, to detect state that is left over from the previous text.
    static READER: RefCell<Reader> = RefCell::default();
}

/// Checks all of these properties for `text`.
pub(crate) fn assert_text_is_parsed(text: &str) {
    READER.with_borrow_mut(|reader| {
        let errors = reader.read(text);
        tokens_cover(text, &reader.tokens);
        errors_are_sound(text, &errors);
        if errors.is_empty() {
            outline_nests(&reader.tokens, &reader.outline, None);
        }
    });
}

/// Checks that the tokens are in order and not empty, with only whitespace between them.
fn tokens_cover(text: &str, tokens: &[Token]) {
    let blank = |from: usize, to: usize| text[from..to].bytes().all(|b| matches!(b, b' ' | b'\t'));
    let mut at = if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
    for token in tokens {
        assert!(!token.span.is_empty(), "{token:?}");
        assert!(blank(at, token.span.start as usize), "before {token:?}");
        at = token.span.end as usize;
        let own = token.text(text);
        match token.kind {
            TokenKind::Newline => assert!(matches!(own, "\n" | "\r\n"), "{token:?}"),
            TokenKind::LineComment => {
                assert!(own.starts_with('#') || own.starts_with("//"), "{token:?}");
                assert!(at == text.len() || own.ends_with('\n'), "{token:?}");
            }
            TokenKind::OpenHeredoc => assert!(own.ends_with('\n'), "{token:?}"),
            _ => {}
        }
    }
    assert!(blank(at, text.len()), "at the end");
}

fn errors_are_sound(text: &str, errors: &[Diagnostic]) {
    diagnostics_are_sound(text, errors);
    assert!(errors.is_sorted_by_key(|error| error.span));
    assert!(errors.len() <= MAX_ERRORS + 1);
    for error in errors {
        assert!(matches!(error.lint, "syntax-error" | "nesting-too-deep"), "{error:?}");
        // No help is better than a wrong one, so an error may lack it.
        assert!(error.help.as_ref().is_none_or(|help| !help.is_empty()), "{error:?}");
    }
}

/// Checks that the items of a body are in order and inside their block.
fn outline_nests(tokens: &[Token], outline: &Outline, block: Option<usize>) {
    let mut at = block.map_or(0, |block| outline.item(block).brace.map_or(0, |brace| brace + 1));
    let end = block.map_or(tokens.len(), |block| outline.item(block).end - 1);
    for index in outline.body(block) {
        let item = outline.item(index);
        assert!(at <= item.name && item.name < item.end && item.end <= end, "{item:?}");
        assert_eq!(tokens[item.name].kind, TokenKind::Identifier, "{item:?}");
        if let Some(brace) = item.brace {
            assert_eq!(tokens[brace].kind, TokenKind::OpenBrace, "{item:?}");
            assert_eq!(tokens[item.end - 1].kind, TokenKind::CloseBrace, "{item:?}");
            // Deep nesting is tested elsewhere. Here, it would overflow the stack of the fuzzer.
            outline_nests(tokens, outline, Some(index));
        }
        at = item.end;
    }
}
