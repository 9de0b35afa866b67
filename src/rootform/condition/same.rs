//! Comparison of expressions, independent of their layout.

use super::junction::sides_of;
use super::verdict::is_literal;
use crate::rootform::expression::{Expr, Kind, StepKind, Traversal};
use crate::syntax::escape::in_quotes;
use std::fmt::Write as _;

/// Checks whether `a` and `b` are the same expression, ignoring whitespace, comments, parentheses
/// and the notation of literals. Unsupported forms are never equal, because their content is not
/// kept.
pub fn same(a: &Expr, b: &Expr) -> bool {
    match (&a.bare().kind, &b.bare().kind) {
        (Kind::String(a), Kind::String(b)) => a == b,
        (Kind::Bool(a), Kind::Bool(b)) => a == b,
        (Kind::Integer(a), Kind::Integer(b)) => a == b,
        (Kind::Traversal(a), Kind::Traversal(b)) => same_path(a, b),
        (Kind::Not(a), Kind::Not(b)) => same(a, b),
        (Kind::Binary(a), Kind::Binary(b)) => {
            a.operator == b.operator && same(&a.left, &b.left) && same(&a.right, &b.right)
        }
        (Kind::Call(a), Kind::Call(b)) => {
            a.name.text == b.name.text
                && a.expanded.is_some() == b.expanded.is_some()
                && a.arguments.len() == b.arguments.len()
                && a.arguments.iter().zip(&b.arguments).all(|(a, b)| same(a, b))
        }
        _ => false,
    }
}

fn same_path(a: &Traversal, b: &Traversal) -> bool {
    a.root.text == b.root.text
        && a.steps.len() == b.steps.len()
        // Most paths differ in their last steps, so these are compared first.
        && a.steps.iter().rev().zip(b.steps.iter().rev()).all(|(a, b)| match (&a.kind, &b.kind) {
            (StepKind::Attribute(a), StepKind::Attribute(b)) => a.text == b.text,
            (
                StepKind::Index(a) | StepKind::LegacyIndex(a),
                StepKind::Index(b) | StepKind::LegacyIndex(b),
            ) => a == b,
            _ => false,
        })
}

/// Returns a canonical form of `expr`, which is an expression with the same meaning, or `None` if it contains an unsupported form.
///
/// Conditions have the same canonical form if they differ only in layout, parentheses, the notation
/// of literals, the order of the operands of `&&` or `||`, and the order of the operands of
/// comparisons.
pub fn spelling(expr: &Expr) -> Option<String> {
    let expr = expr.bare();
    Some(match &expr.kind {
        Kind::String(text) => in_quotes(text),
        Kind::Bool(value) => value.to_string(),
        Kind::Integer(number) => number.to_string(),
        Kind::Traversal(path) => {
            let mut out = String::with_capacity(expr.span.len());
            out.push_str(&path.root.text);
            for step in &path.steps {
                // Writing to a string cannot fail.
                let _ = match &step.kind {
                    StepKind::Attribute(name) => write!(out, ".{}", name.text),
                    StepKind::Index(index) | StepKind::LegacyIndex(index) => {
                        write!(out, "[{index}]")
                    }
                };
            }
            out
        }
        Kind::Not(inner) => format!("!({})", spelling(inner)?),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            let parts: Option<Vec<String>> = sides_of(binary).into_iter().map(spelling).collect();
            let mut parts = parts?;
            parts.sort_unstable();
            parts.dedup();
            ["(", &parts.join(binary.operator.as_str()), ")"].concat()
        }
        Kind::Binary(binary) => {
            let sides = [&binary.left, &binary.right]
                .map(|side| Some((is_literal(side.bare()), spelling(side)?)));
            let [left, right] = sides;
            let (mut left, mut right) = (left?, right?);
            let mut operator = binary.operator;
            if left > right {
                (left, right, operator) = (right, left, operator.mirrored());
            }
            ["(", &left.1, operator.as_str(), &right.1, ")"].concat()
        }
        Kind::Call(call) => {
            let arguments: Option<Vec<String>> = call.arguments.iter().map(spelling).collect();
            let expanded = if call.expanded.is_some() { "..." } else { "" };
            format!("{}({}{expanded})", call.name.text, arguments?.join(","))
        }
        Kind::Paren(_) | Kind::Wrapper(_) | Kind::Rejected(_) => return None,
    })
}
