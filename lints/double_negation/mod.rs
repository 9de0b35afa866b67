//! `double-negation`: a negated negation, such as `!!x`.
//!
//! ```hcl
//! a = !!(var.tier == "gold")
//! b = !(!var.is_enabled)
//! ```
//!
//! Outside of Rootform, `!!x` converts the string `"true"` to a bool. So it is only reported if `x` is a bool, or if
//! another operator converts `x` anyway.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::signs::{
    Parent, first_sign, parentheses, spans_lines, walk, without_parentheses,
};
use crate::semantic::condition::{NullRefinements, visit_conditions};
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::Document;
use std::ptr;

declare_lint! {
    name: "double-negation",
    group: Style,
    summary: "double negation, as in `!!x`",
    languages: [All],
    fix: Either,
    traits: [RewritesExpressions],
    passes: [SourcePass(check_rootform), FilePass(check_expressions), UnitPass(check_with_types)],
}

fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    // This search only saves time.
    if !source.document.may_hold("!") {
        return;
    }

    for condition in source.conditions() {
        for negation in double_negations(&condition.parsed.expr) {
            out.push(negation.diagnostic(source.document, None));
        }
    }
}

/// Reports the double negations that are redundant whatever the type of their operand is.
fn check_expressions(context: &FileContext<'_>) {
    if context.file_type().semantics() == Semantics::Rootform {
        return;
    }

    context.expressions().visit_trees_with(&["!"], |tree| {
        visit_conditions(tree, &mut |condition, _| {
            for negation in double_negations(condition) {
                if let Some(safety) = negation.safety_for_any_type() {
                    let hazard = (safety == Safety::Unsafe).then_some(FixHazard::Null);
                    context.report(negation.diagnostic(context.document(), hazard));
                }
            }
        });
    });
}

/// Reports the remaining double negations, if their operand is a bool.
fn check_with_types(context: &UnitContext<'_>) {
    context.visit_values(&["!"], |file, tree| {
        let refinements = NullRefinements::new(tree);
        visit_conditions(tree, &mut |condition, _| {
            for negation in double_negations(condition) {
                if negation.safety_for_any_type().is_none()
                    && let Some(safety) = context.safety_as_bool(file, negation.operand.span)
                {
                    let hazard = match safety {
                        Safety::Unsafe => Some(FixHazard::Null),
                        Safety::Safe => refinements
                            .is_lost(negation.span(), negation.operand.span)
                            .then_some(FixHazard::UnknownNullTest),
                    };
                    context.report(file, negation.diagnostic(context.document(file), hazard));
                }
            }
        });
    });
}

/// Two or more nested negations.
struct DoubleNegation<'e, 't> {
    /// The negations, from the outside to the inside.
    chain: Vec<ChainedNegation<'e, 't>>,
    /// The operand of the innermost negation.
    operand: &'e Expr<'t>,
    parent: Parent<'e, 't>,
}

/// One `!` in a chain of nested negations.
struct ChainedNegation<'e, 't> {
    expr: &'e Expr<'t>,
    /// The parentheses between the `!` and its operand.
    parentheses: Vec<Span>,
    /// The operand, without these parentheses.
    operand: &'e Expr<'t>,
}

impl DoubleNegation<'_, '_> {
    /// Returns the safety of the fix if the type of the operand does not matter. Returns `None` if the negations may be
    /// all that converts the operand to a bool.
    fn safety_for_any_type(&self) -> Option<Safety> {
        let is_operation = matches!(self.operand.kind, Kind::Binary(_));
        let keeps_one_negation = self.chain.len() % 2 == 1;
        if is_operation || keeps_one_negation {
            return Some(Safety::Safe);
        }

        // `&&` and `||` convert their operands too. But unlike `!`, they accept `null` since Terraform 1.12.
        if matches!(self.parent, Parent::Operator(_)) {
            return Some(Safety::Unsafe);
        }
        None
    }

    fn span(&self) -> Span {
        self.chain[0].expr.span
    }

    fn diagnostic(&self, document: Document<'_>, hazard: Option<FixHazard>) -> Diagnostic {
        let (title, safety) = FixHazard::qualify_if(hazard, "remove both operators");
        let fix = Fix::new(title, safety, remove_pairs(&self.chain, document));
        Diagnostic::new(NAME, self.span(), "redundant double negation").fix(fix)
    }
}

/// Returns the double negations in a condition. A longer chain counts once.
fn double_negations<'e, 't>(condition: &'e Expr<'t>) -> Vec<DoubleNegation<'e, 't>> {
    let mut negations: Vec<DoubleNegation<'e, 't>> = Vec::new();

    walk(condition, Parent::None, &mut |expr, parent| {
        let mut earlier_links = negations.iter().flat_map(|negation| &negation.chain);
        if earlier_links.any(|link| ptr::eq(link.expr, expr)) {
            return;
        }

        let chain = chain_of_negations(expr);
        if let [_, .., ChainedNegation { operand, .. }] = chain[..] {
            negations.push(DoubleNegation { chain, operand, parent });
        }
    });
    negations
}

/// Returns the nested negations that `expr` starts with, from the outside to the inside.
fn chain_of_negations<'e, 't>(mut expr: &'e Expr<'t>) -> Vec<ChainedNegation<'e, 't>> {
    let mut chain = Vec::new();
    while let Kind::Not(operand) = &expr.kind {
        let (parentheses, inner) = parentheses(operand);
        chain.push(ChainedNegation { expr, parentheses, operand: inner });
        expr = inner;
    }
    chain
}

/// Returns the edits that remove the negations in pairs, so that `!!!x` becomes `!x`.
fn remove_pairs(chain: &[ChainedNegation<'_, '_>], document: Document<'_>) -> Vec<Edit> {
    let text = document.text();
    let (pairs, _unpaired) = chain.as_chunks();

    let mut edits = Vec::new();
    for [outer, inner] in pairs {
        edits.push(Edit::delete(first_sign(text, outer.expr.span)));

        // Only the parentheses between the two operators are removed. The operand may need its own.
        for &span in &outer.parentheses {
            // In native syntax, parentheses let an expression continue on the next line.
            if document.is_json() || !spans_lines(text, span) {
                edits.extend(without_parentheses(text, span));
            }
        }

        edits.push(Edit::delete(first_sign(text, inner.expr.span)));
    }
    edits
}
