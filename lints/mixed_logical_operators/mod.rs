//! `mixed-logical-operators`: `&&` and `||` without parentheses, as in `a && b || c`.
//!
//! ```hcl
//! where = source.a == 1 && source.b == 2 || source.c == 3
//! where = (source.a == 1 && source.b == 2) || source.c == 3 # fixed
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::condition_syntax::{Parent, walk};
use crate::languages::rootform::expression::{Binary, Expr, Kind, Operator};
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::span::Span;

declare_lint! {
    name: "mixed-logical-operators",
    group: Style,
    summary: "`&&` and `||` mixed without parentheses",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        let chains = mixed_chains(&condition.parsed.expr);
        if chains.is_empty() {
            continue;
        }

        // The fixes for all chains together must keep the condition within its limit.
        let operand_count: usize = chains.iter().map(|chain| chain.and_operands.len()).sum();
        let has_room = condition.has_room_for(operand_count * "()".len());

        for chain in chains {
            let diagnostic = chain.diagnostic();
            out.push(if has_room {
                diagnostic.fix(chain.add_parentheses())
            } else {
                diagnostic.help("split the condition; parentheses would make it too long")
            });
        }
    }
}

/// A chain of `||` in which some operands are `&&` expressions without parentheses.
struct MixedChain {
    /// The spans of these operands: `a && b` and `d && e` in `a && b || c || d && e`. There is at least one.
    and_operands: Vec<Span>,
}

impl MixedChain {
    fn diagnostic(&self) -> Diagnostic {
        let message = "`&&` and `||` are mixed without parentheses";
        let mut diagnostic =
            Diagnostic::new(NAME, self.and_operands[0], message).label("evaluated first");
        for &operand in &self.and_operands[1..] {
            diagnostic = diagnostic.related(operand, "evaluated first");
        }
        diagnostic
    }

    fn add_parentheses(&self) -> Fix {
        let edits: Vec<Edit> =
            self.and_operands.iter().flat_map(|&operand| Edit::around(operand, "(", ")")).collect();
        Fix::safe("add parentheses around `&&`", edits)
    }
}

/// Returns the mixed chains at any depth of a condition.
fn mixed_chains(condition: &Expr<'_>) -> Vec<MixedChain> {
    let mut chains = Vec::new();
    walk(condition, Parent::None, &mut |expr, parent| {
        let Kind::Binary(binary) = &expr.kind else { return };

        // In `a || b || c`, `a || b` belongs to the chain that starts at its parent.
        let continues_chain =
            matches!(parent, Parent::Operator(outer) if outer.operator == Operator::Or);
        if binary.operator != Operator::Or || continues_chain {
            return;
        }

        let mut and_operands = Vec::new();
        collect_and_operands(binary, &mut and_operands);
        if !and_operands.is_empty() {
            chains.push(MixedChain { and_operands });
        }
    });
    chains
}

/// Collects the spans of the `&&` expressions that are operands in a chain of `||`.
fn collect_and_operands(chain: &Binary<'_>, spans: &mut Vec<Span>) {
    for operand in [&chain.left, &chain.right] {
        let Kind::Binary(inner) = &operand.kind else { continue };
        match inner.operator {
            Operator::Or => collect_and_operands(inner, spans),
            Operator::And => spans.push(operand.span),
            _ => {}
        }
    }
}
