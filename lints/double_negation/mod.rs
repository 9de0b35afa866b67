//! `double-negation`: a negated negation, such as `!!x`.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::rootform::condition_syntax::{
    Parent, first_sign, parentheses, spans_lines, walk, without_parentheses,
};
use crate::rootform::expression::{Expr, Kind};
use crate::rootform::passes::{Source, SourcePass};
use crate::span::Span;

declare_lint! {
    name: "double-negation",
    group: Style,
    summary: "double negation: `!!x`",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    if !source.document.may_hold("!") {
        return;
    }
    let text = source.document.text();
    for condition in source.conditions() {
        // Inner negations of chains that have been checked.
        let mut inner: Vec<*const Expr<'_>> = Vec::new();
        walk(&condition.parsed.expr, Parent::None, &mut |expr, _| {
            if !matches!(expr.kind, Kind::Not(_))
                || inner.iter().any(|seen| std::ptr::eq(*seen, expr))
            {
                return;
            }
            let chain = Chain::of(expr);
            inner.extend(chain.negations.iter().skip(1).map(|not| std::ptr::from_ref(*not)));
            if chain.negations.len() > 1 {
                out.push(chain.diagnostic(text, condition.parsed.json));
            }
        });
    }
}

/// Sequence of nested negations.
struct Chain<'e, 't> {
    /// Negations, starting with the outermost.
    negations: Vec<&'e Expr<'t>>,
    /// Parentheses between each negation and its operand.
    between: Vec<Vec<Span>>,
}

impl<'e, 't> Chain<'e, 't> {
    fn of(expr: &'e Expr<'t>) -> Self {
        let mut chain = Self { negations: Vec::new(), between: Vec::new() };
        let mut next = expr;
        while let Kind::Not(operand) = &next.kind {
            chain.negations.push(next);
            let (run, inner) = parentheses(operand);
            chain.between.push(run);
            next = inner;
        }
        chain
    }

    fn diagnostic(&self, text: &str, json: bool) -> Diagnostic {
        let paired = self.negations.len() / 2 * 2;
        let mut edits = Vec::new();
        for (n, not) in self.negations[..paired].iter().enumerate() {
            edits.push(Edit::delete(first_sign(text, not.span)));
            // Only parentheses within a pair are removed; those after it may be needed.
            for span in self.between[n].iter().filter(|_| n % 2 == 0) {
                if json || !spans_lines(text, *span) {
                    edits.extend(without_parentheses(text, *span));
                }
            }
        }
        let span = self.negations[0].span;
        Diagnostic::new(NAME, span, "redundant double negation")
            .fix(Fix::safe("remove both operators", edits))
    }
}
