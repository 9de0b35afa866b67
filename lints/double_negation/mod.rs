//! `double-negation`: a negated negation, such as `!!x`.
//!
//! ```hcl
//! where = !!(source.tier == "gold")
//! where = !(!(source.tier == "gold"))
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::rootform::condition_syntax::{
    Parent, first_sign, parentheses, spans_lines, walk, without_parentheses,
};
use crate::rootform::expression::{Expr, Kind};
use crate::rootform::passes::{Condition, Source, SourcePass};
use crate::span::Span;
use std::ptr;

declare_lint! {
    name: "double-negation",
    group: Style,
    summary: "double negation: `!!x`",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

/// One `!` in a chain of nested negations.
struct ChainedNegation<'e, 't> {
    expr: &'e Expr<'t>,
    /// The parentheses between the `!` and its operand.
    parentheses: Vec<Span>,
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    // This search only saves time.
    if !source.document.may_hold("!") {
        return;
    }

    for condition in source.conditions() {
        // A chain is reported once, at its outermost negation.
        let mut inner_negations: Vec<&Expr<'_>> = Vec::new();

        walk(&condition.parsed.expr, Parent::None, &mut |expr, _| {
            if !matches!(expr.kind, Kind::Not(_)) {
                return;
            }
            if inner_negations.iter().any(|inner| ptr::eq(*inner, expr)) {
                return;
            }

            let chain = chain_of_negations(expr);
            if chain.len() < 2 {
                return;
            }
            inner_negations.extend(chain[1..].iter().map(|negation| negation.expr));

            let edits = remove_pairs(&chain, condition, source.document.text());
            let diagnostic = Diagnostic::new(NAME, expr.span, "redundant double negation")
                .fix(Fix::safe("remove both operators", edits));
            out.push(diagnostic);
        });
    }
}

/// Returns the nested negations that `expr` starts with, from the outside to the inside.
fn chain_of_negations<'e, 't>(mut expr: &'e Expr<'t>) -> Vec<ChainedNegation<'e, 't>> {
    let mut chain = Vec::new();
    while let Kind::Not(operand) = &expr.kind {
        let (parentheses, inner) = parentheses(operand);
        chain.push(ChainedNegation { expr, parentheses });
        expr = inner;
    }
    chain
}

/// Returns the edits that remove the negations in pairs, so that `!!!x` becomes `!x`.
fn remove_pairs(chain: &[ChainedNegation<'_, '_>], condition: &Condition, text: &str) -> Vec<Edit> {
    let (pairs, _unpaired) = chain.as_chunks();

    let mut edits = Vec::new();
    for [outer, inner] in pairs {
        edits.push(Edit::delete(first_sign(text, outer.expr.span)));

        // Only the parentheses between the two operators are removed. The operand may need its own.
        for &span in &outer.parentheses {
            // In native syntax, parentheses let an expression continue on the next line.
            if condition.parsed.json || !spans_lines(text, span) {
                edits.extend(without_parentheses(text, span));
            }
        }

        edits.push(Edit::delete(first_sign(text, inner.expr.span)));
    }
    edits
}
