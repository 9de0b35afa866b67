//! The legacy splat operator `.*`, and its replacement `[*]`.
//!
//! The two operators only differ if an index follows their attributes:
//!
//! ```hcl
//! first_b   = a.*.b[0]  # indexes the resulting list
//! each_b    = a[*].b[0] # indexes each `b`
//! also_each = a.*.b.0   # indexes each `b`
//! ```

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind as T};

/// Reports each `.*` in a `document` with these `tokens`.
pub(super) fn check(document: Document<'_>, tokens: &[Token], out: &mut Vec<Diagnostic>) {
    for star in document.words(T::Star) {
        if let Some(dot) = tokens[..star].last()
            && dot.kind == T::Dot
        {
            out.extend(check_splat(dot.span.to(tokens[star].span), &tokens[star + 1..]));
        }
    }
}

/// Checks the splat operator `.*` at `span`. `after` starts with the token after the `*`.
fn check_splat(span: Span, after: &[Token]) -> Option<Diagnostic> {
    let kinds = after.iter().map(|token| token.kind);
    let mut kinds = kinds.filter(|kind| !is_trivia(*kind)).peekable();

    // Skip the attributes. An index such as `.0` among them has its own diagnostic.
    while kinds.next_if_eq(&T::Dot).is_some() {
        if kinds.next() != Some(T::Identifier) {
            return None;
        }
    }

    let diagnostic = Diagnostic::new(NAME, span, "legacy splat syntax `.*`").quoting_no_secret();
    if kinds.next() == Some(T::OpenBracket) {
        return Some(
            diagnostic.help("use `[*]` and add parentheses before indexing, as in `(a[*].b)[0]`"),
        );
    }
    Some(diagnostic.fix(Fix::safe("replace it with `[*]`", [Edit::replace(span, "[*]")])))
}

/// Checks whether the dot at `dot` follows a `.*` in the same expression. There, `.0` applies to
/// each element, but `[0]` to the resulting list.
pub(super) fn follows_splat(tokens: &[Token], dot: usize) -> bool {
    let mut depth = 0_usize;
    let mut has_seen_star = false;

    // Walk back through the traversal, and skip what is in brackets.
    for token in tokens[..dot].iter().rev().filter(|token| !is_trivia(token.kind)) {
        if token.kind.closes() {
            depth += 1;
        } else if token.kind.opens() {
            let Some(outer) = depth.checked_sub(1) else { return false };
            depth = outer;
        } else if depth == 0 {
            match token.kind {
                T::Dot if has_seen_star => return true,
                T::Dot | T::Identifier | T::Number => has_seen_star = false,
                T::Star => has_seen_star = true,
                _ => return false,
            }
        }
    }
    false
}

/// Returns the edit that turns `.*.a.0.b` into `[*].a[0].b`, for the index at `dot`.
pub(super) fn rewrite_as_full_splat(text: &str, tokens: &[Token], dot: usize) -> Option<Edit> {
    let star = tokens[..dot].iter().rposition(|token| token.kind == T::Star)?;
    let splat_dot = tokens[..star].last().filter(|token| token.kind == T::Dot)?;

    let mut edit = Edit::replace(splat_dot.span, "[*]");
    let mut rest = &tokens[star + 1..];
    while let [Token { kind: T::Dot, .. }, step, following @ ..] = rest {
        match (step.kind, step.text(text)) {
            (T::Identifier, name) => edit.text.extend([".", name]),
            (T::Number, index) if index.parse::<u64>().is_ok() => {
                edit.text.extend(["[", index, "]"]);
            }
            _ => return None,
        }
        edit.span = edit.span.to(step.span);
        rest = following;
    }

    // Brackets or a comment can end the steps before the index.
    if !edit.span.covers(tokens[dot].span) {
        return None;
    }

    // After `[*]`, any further step would apply to each element.
    let next = rest.iter().find(|token| !is_trivia(token.kind));
    if next.is_some_and(|token| matches!(token.kind, T::Dot | T::OpenBracket)) {
        return None;
    }
    Some(edit)
}
