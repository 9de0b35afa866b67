//! `mixed-logical-operators`: `&&` and `||` without parentheses, as in `a && b || c`.
//!
//! ```hcl
//! where = source.a == 1 && source.b == 2 || source.c == 3
//! where = (source.a == 1 && source.b == 2) || source.c == 3 # fixed
//! ```

mod regrouping;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::semantic::condition::signs::{Parent, walk};
use crate::span::Span;
use regrouping::suggest_groupings;

declare_lint! {
    name: "mixed-logical-operators",
    group: Style,
    summary: "`&&` and `||` mixed without parentheses",
    languages: [Rootform],
    fix: Safe,
    no_fix: "the condition might be meant to group differently, or is too long for parentheses",
    traits: [QuotesCodeInHelp],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        let chains = mixed_chains(&condition.parsed.expr);

        // The fixes for all chains together must keep the condition within its limit.
        let operand_count: usize = chains.iter().map(|chain| chain.and_operands.len()).sum();
        let has_room = condition.has_room_for(operand_count * "()".len());

        for chain in chains {
            let diagnostic = chain.diagnostic();
            out.push(if !has_room {
                diagnostic.help("split the condition; parentheses would make it too long")
            } else if let Some(help) = suggest_groupings(chain.expr, source) {
                diagnostic.help(help)
            } else {
                diagnostic.fix(chain.add_parentheses())
            });
        }
    }
}

/// A chain of `||` in which some operands are `&&` expressions without parentheses.
struct MixedChain<'e, 't> {
    expr: &'e Expr<'t>,
    /// The spans of these operands: `a && b` and `d && e` in `a && b || c || d && e`. There is at least one.
    and_operands: Vec<Span>,
}

impl MixedChain<'_, '_> {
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
fn mixed_chains<'e, 't>(condition: &'e Expr<'t>) -> Vec<MixedChain<'e, 't>> {
    let mut chains = Vec::new();
    walk(condition, Parent::None, &mut |expr, parent| {
        // In `a || b || c`, `a || b` belongs to the chain that starts at its parent.
        let continues_chain =
            matches!(parent, Parent::Operator(outer) if outer.operator == Operator::Or);
        if !has_operator(expr, Operator::Or) || continues_chain {
            return;
        }

        let and_operands: Vec<Span> = operands(expr, Operator::Or)
            .into_iter()
            .filter(|operand| has_operator(operand, Operator::And))
            .map(|operand| operand.span)
            .collect();
        if !and_operands.is_empty() {
            chains.push(MixedChain { expr, and_operands });
        }
    });
    chains
}

fn has_operator(expr: &Expr<'_>, operator: Operator) -> bool {
    matches!(&expr.kind, Kind::Binary(binary) if binary.operator == operator)
}

/// Returns the operands in a chain of one `operator`, without entering parentheses. Any other expression is its own
/// only operand.
fn operands<'e, 't>(chain: &'e Expr<'t>, operator: Operator) -> Vec<&'e Expr<'t>> {
    match &chain.kind {
        Kind::Binary(binary) if binary.operator == operator => {
            let mut all = operands(&binary.left, operator);
            all.extend(operands(&binary.right, operator));
            all
        }
        _ => vec![chain],
    }
}
