//! Finds the text of the strings that the preview of an unformatted file omits. Nobody needs it to see a change of spacing,
//! and it may be a secret whose name `rf` doesn't know.
//!
//! ```hcl
//! resource "github_runner" "ci" {  # Labels stay,
//!   env = { "PAT" = "…${var.id}" } # and so do keys and interpolations.
//! }
//! ```

use crate::source::file_types::{FileType, Semantics};
use crate::span::Span;
use crate::syntax::json;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::markdown::MarkdownFile;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashSet;

/// Returns the spans to omit in a file before and after formatting, in order. A string is only shown if the change is
/// inside it, so that the other side doesn't have it.
pub(super) fn unchanged_strings(texts: [&str; 2], file_type: FileType) -> [Vec<Span>; 2] {
    let mut spans = texts.map(|text| string_texts(text, file_type));
    let contents = [0, 1].map(|side| -> HashSet<&str> {
        spans[side].iter().map(|span| &texts[side][span.range()]).collect()
    });

    for (side, other_side) in [(0, 1), (1, 0)] {
        spans[side].retain(|span| contents[other_side].contains(&texts[side][span.range()]));
    }
    spans
}

/// Returns the spans of the literal text in all strings and heredocs, apart from labels and keys. None spans two lines.
pub(super) fn string_texts(text: &str, file_type: FileType) -> Vec<Span> {
    // Its strings are type names and descriptions, which are published with the dialect.
    if file_type.semantics() == Semantics::Rootform {
        return Vec::new();
    }
    if file_type.is_json {
        return in_json(text);
    }
    if file_type != FileType::MARKDOWN {
        return in_native(text);
    }

    let mut spans = Vec::new();
    for block in MarkdownFile::parse(text).blocks {
        spans.extend(in_native(&block.code).into_iter().map(|span| block.in_file(span)));
    }
    spans
}

fn in_json(text: &str) -> Vec<Span> {
    let mut spans = Vec::new();
    let result = json::visit_tokens(text, |token| match text.as_bytes()[token.start as usize] {
        b'"' => spans.push(Span { start: token.start + 1, end: token.end - 1 }),
        // The last string was a key.
        b':' => _ = spans.pop(),
        _ => {}
    });

    spans.retain(|span| !span.is_empty());
    if result.is_ok() { spans } else { in_native(text) }
}

fn in_native(text: &str) -> Vec<Span> {
    let tokens = lex(text);

    let mut spans = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        match token.kind {
            TokenKind::QuotedText if !is_label_or_key(&tokens, index) => spans.push(token.span),
            TokenKind::HeredocText => spans.extend(trimmed_lines(text, token.span)),
            // Commented-out code has strings too.
            TokenKind::LineComment | TokenKind::BlockComment => {
                spans.extend(trimmed_lines(text, token.span).flat_map(|line| quoted(text, line)));
            }
            _ => {}
        }
    }
    spans
}

/// Checks whether the text at `index` is the whole content of a block's label or an object's key.
fn is_label_or_key(tokens: &[Token], index: usize) -> bool {
    use TokenKind::{
        CloseQuote, Colon, Comma, Equal, Identifier, OpenBrace, OpenQuote, Question, QuotedText,
    };

    let ([before @ .., open], [_, close, after @ ..]) = tokens.split_at(index) else {
        return false;
    };
    if open.kind != OpenQuote || close.kind != CloseQuote {
        return false;
    }

    let mut following = after.iter().map(|token| token.kind);
    match following.next() {
        Some(Equal | OpenBrace) => true,
        Some(OpenQuote | Identifier) => {
            let is_in_label =
                |kind: &_| matches!(kind, OpenQuote | QuotedText | CloseQuote | Identifier);
            following.find(|kind| !is_in_label(kind)) == Some(OpenBrace)
        }
        // `{ "key" : 1 }`, but not `a ? "value" : b`.
        Some(Colon) => {
            let starts_item =
                |token: &Token| matches!(token.kind, OpenBrace | Comma) || is_trivia(token.kind);
            let previous = before.iter().rfind(|token| !is_trivia(token.kind));
            before.last().is_some_and(starts_item) && previous.is_some_and(|it| it.kind != Question)
        }
        _ => false,
    }
}

/// Returns the lines in a span that aren't blank, without the whitespace around them.
fn trimmed_lines(text: &str, span: Span) -> impl Iterator<Item = Span> {
    let mut end = span.start as usize;
    text[span.range()].split_inclusive('\n').filter_map(move |line| {
        end += line.len();
        let start = end - line.trim_start().len();
        let length = line.trim().len();
        (length > 0).then(|| Span::new(start, start + length))
    })
}

/// Returns the text between each pair of quotes in a `line`.
fn quoted(text: &str, line: Span) -> Vec<Span> {
    let quotes =
        text[line.range()].match_indices('"').map(|(offset, _)| line.start as usize + offset);
    let quotes: Vec<usize> = quotes.collect();
    let pairs = quotes.as_chunks().0.iter().map(|[open, close]| Span::new(open + 1, *close));
    pairs.filter(|span| !span.is_empty()).collect()
}
