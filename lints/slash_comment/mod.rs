//! `slash-comment`: a comment that starts with `//` instead of `#`.

use crate::analysis::DocumentPass;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::{Language, Semantics};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::token::{Token, TokenKind};

declare_lint! {
    name: "slash-comment",
    group: Pedantic,
    summary: "comment that starts with `//`",
    languages: [All],
    fix: Safe,
    no_fix: "only a comment that starts with `//` is rewritten",
    passes: [DocumentPass(check)],
}

fn check(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    let Document::Native { text, tokens, .. } = document else { return };
    if language.semantics == Semantics::Terraform {
        check_block_comments(text, tokens, out);
    }
    check_line_comments(text, tokens, out);
}

/// Reports each `/* … */` comment that has several lines.
fn check_block_comments(text: &str, tokens: &[Token], out: &mut Vec<Diagnostic>) {
    let comments = tokens.iter().filter(|token| token.kind == TokenKind::BlockComment);
    for token in comments.filter(|token| token.text(text).contains('\n')) {
        let span = Span { end: token.span.start + 2, ..token.span };
        let diagnostic = Diagnostic::new(NAME, span, "comment starts with `/*`");
        out.push(diagnostic.help("start each line with `#`"));
    }
}

/// Reports each comment that starts with `//`.
fn check_line_comments(text: &str, tokens: &[Token], out: &mut Vec<Diagnostic>) {
    for token in tokens.iter().filter(|token| token.kind == TokenKind::LineComment) {
        let comment = token.text(text);
        let slashes = comment.len() - comment.trim_start_matches('/').len();
        if slashes < 2 {
            continue;
        }

        let start = token.span.start as usize;
        let span = Span::new(start, start + slashes);
        // `//` becomes one `#`, and so does each further slash of a separator such as `//////`.
        let signs = "#".repeat(slashes - 1);
        let fix = Fix::safe("use `#` instead", [Edit::replace(span, signs)]);
        out.push(Diagnostic::new(NAME, span, "comment starts with `//`").fix(fix));
    }
}
