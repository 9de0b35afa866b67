//! Layout of plain HCL: it is idempotent, keeps every token and line break, and is reported as
//! correct exactly if formatting would not change the text.

use crate::fmt::canonical::{Options, Rejection};
use crate::fmt::layout::{Scratch, layout};
use crate::fmt::{Formatted, Formatter};
use crate::source::file_types::FileType;
use crate::source::text::strip_bom;
use crate::syntax::lexer::{BYTE_ORDER_MARK, lex, lex_into};
use crate::syntax::native::Reader;
use crate::syntax::token::{Token, TokenKind};
use std::cell::RefCell;

#[derive(Default)]
struct Buffers {
    reader: Reader,
    scratch: Scratch,
    formatter: Formatter,
    tokens: Vec<Token>,
}

thread_local! {
    /// Reused for all texts, to detect state that is left over from the previous text.
    static BUFFERS: RefCell<Buffers> = RefCell::default();
}

/// Checks all of these properties for `text`.
pub(crate) fn assert_layout_keeps_tokens(text: &str) {
    BUFFERS.with_borrow_mut(|buffers| {
        if !buffers.reader.read(text).is_empty() {
            let formatted = buffers.formatter.format(text, FileType::HCL, Options::default());
            assert!(matches!(formatted, Formatted::Invalid(_)), "{formatted:?}");
            return;
        }
        let out = layout(text, &buffers.reader.tokens, &mut buffers.scratch).unwrap();
        // A text with a byte order mark always changes.
        let marked = format!("{BYTE_ORDER_MARK}{}", strip_bom(text));
        lex_into(&marked, &mut buffers.tokens);
        let written = layout(&marked, &buffers.tokens, &mut buffers.scratch).unwrap();
        let written = written.expect("the mark is taken out");
        assert_eq!(out.is_none(), written == text, "the deciding pass and the writing pass differ");
        if let Some(out) = &out {
            assert_eq!(*out, written);
        }
        formatting_agrees(text, &written, buffers);
        if !joins_numbers(&buffers.reader.tokens, text) {
            tokens_are_kept(text, &buffers.reader.tokens, &written);
            lex_into(&written, &mut buffers.tokens);
            let again = layout(&written, &buffers.tokens, &mut buffers.scratch).unwrap();
            assert_eq!(again, None, "laid out twice is not laid out once: {written:?}");
            assert_eq!(buffers.reader.read(&written), []);
            formatting_agrees(&written, &written, buffers);
        }
    });
}

/// Checks that formatting keeps all tokens, including line breaks, and adds no trailing whitespace.
/// Whitespace at the end of the text is kept.
fn tokens_are_kept(text: &str, tokens: &[Token], out: &str) {
    let after = lex(out);
    assert_eq!(after.len(), tokens.len(), "{out:?}");
    let mut ended = None;
    for (old, new) in tokens.iter().zip(&after) {
        assert_eq!((old.kind, old.text(text)), (new.kind, new.text(out)), "{out:?}");
        if new.kind == TokenKind::Newline {
            let end: usize = ended.unwrap_or(0);
            assert_eq!(end, new.span.start as usize, "blanks at the end of a line: {out:?}");
        }
        ended = Some(new.span.end as usize);
    }
}

/// Checks that `rf fmt` produces the same layout, unless it rejects the file.
fn formatting_agrees(text: &str, written: &str, buffers: &mut Buffers) {
    let formatter = &mut buffers.formatter;
    match formatter.format(text, FileType::HCL, Options::default()) {
        _ if text.contains("rf-fmt") => {}
        Formatted::Unchanged => {
            assert_eq!(text, written);
            assert_eq!(buffers.reader.duplicate_attributes(text), []);
        }
        Formatted::Changed(out) => assert_eq!(out, written),
        Formatted::Invalid(errors) => {
            assert!(errors.iter().all(|error| error.lint == "duplicate-attribute"), "{errors:?}");
        }
        Formatted::Rejected(Rejection::Tokens { .. }) => {
            assert!(joins_numbers(&buffers.reader.tokens, text), "{text:?}");
        }
        Formatted::Rejected(failure) => panic!("{failure}"),
    }
}

/// Checks whether the layout of `text` would join two indexes, or a number and an index, into one
/// number. The reference implementation formats `a . 1 . 5` as `a.1.5`; `rf` rejects such a text.
fn joins_numbers(tokens: &[Token], text: &str) -> bool {
    let is_part = |token: &Token| match token.kind {
        TokenKind::Number => true,
        TokenKind::Identifier => token.text(text).starts_with(['e', 'E']),
        _ => false,
    };
    tokens.array_windows().any(|[number, dot, next]| {
        number.kind == TokenKind::Number && dot.kind == TokenKind::Dot && is_part(next)
    })
}
