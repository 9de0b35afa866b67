//! `slash-comment`: a comment that starts with `//` instead of `#`.
//!
//! ```hcl
//! // The public port.
//! port = 80
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::token::{Token, TokenKind};

declare_lint! {
    name: "slash-comment",
    group: Pedantic,
    summary: "comment using `//` instead of `#`",
    languages: [All],
    fix: Safe,
    no_fix: "only a comment that starts with `//` is rewritten",
    passes: [FilePass(check)],
}

fn check(context: &FileContext<'_>) {
    let Document::Native { text, tokens, .. } = context.document() else { return };
    if context.file_type().semantics() == Semantics::Terraform {
        check_block_comments(text, tokens, context);
    }
    check_line_comments(text, tokens, context);
}

/// Reports each `/* … */` comment that has several lines, except for the header of the file.
fn check_block_comments(text: &str, tokens: &[Token], context: &FileContext<'_>) {
    let has_header = tokens.first().is_some_and(|first| is_docs_header(first, text));

    for token in tokens.iter().skip(usize::from(has_header)) {
        if token.kind == TokenKind::BlockComment && token.text(text).contains('\n') {
            let opening = Span { start: token.span.start, end: token.span.start + 2 };
            let diagnostic = Diagnostic::new(NAME, opening, "comment starts with `/*`");
            context.report(diagnostic.help("start each line with `#`"));
        }
    }
}

/// Checks whether terraform-docs can read the first token of a file as the header of a module:
///
/// ```hcl
/// /**
///  * Creates a queue.
///  */
/// ```
fn is_docs_header(first_token: &Token, text: &str) -> bool {
    if first_token.kind != TokenKind::BlockComment {
        return false;
    }

    // terraform-docs skips the opening line, and then reads the lines that start with `*`.
    let Some(second_line) = first_token.text(text).lines().nth(1) else { return false };
    let second_line = second_line.trim_start();
    second_line.starts_with('*') && !second_line.starts_with("*/")
}

/// Reports each comment that starts with `//`.
fn check_line_comments(text: &str, tokens: &[Token], context: &FileContext<'_>) {
    for token in tokens.iter().filter(|token| token.kind == TokenKind::LineComment) {
        let comment = token.text(text);
        let slash_count = comment.len() - comment.trim_start_matches('/').len();
        if slash_count < 2 {
            continue;
        }

        let start = token.span.start as usize;
        let span = Span::new(start, start + slash_count);
        // `//` becomes one `#`, and so does each further slash of a separator such as `//////`.
        let hashes = "#".repeat(slash_count - 1);
        let fix = Fix::safe("use `#` instead", [Edit::replace(span, hashes)]);
        context.report(Diagnostic::new(NAME, span, "comment starts with `//`").fix(fix));
    }
}
