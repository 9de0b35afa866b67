//! Comparison of expressions, independent of their layout.

use super::junction::sides_of;
use super::verdict::is_literal;
use crate::rootform::expression::{Binary, Expr, Kind, Step, StepKind, Traversal};
use crate::syntax::escape::in_quotes;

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
    let mut out = String::with_capacity(expr.span.len() + 8);
    spell(expr, &mut out)?;
    Some(out)
}

fn spell(expr: &Expr, out: &mut String) -> Option<()> {
    match &expr.bare().kind {
        Kind::String(text) => out.push_str(&in_quotes(text)),
        Kind::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
        Kind::Integer(number) => out.push_str(itoa::Buffer::new().format(*number)),
        Kind::Traversal(path) => {
            out.push_str(&path.root.text);
            if let [Step { kind: StepKind::Attribute(_), .. }, ..] = path.steps[..] {
                out.push('.');
            }
            Step::write_all(&path.steps, out);
        }
        Kind::Not(inner) => out.extend(["!(", &spelling(inner)?, ")"]),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            let parts: Option<Vec<String>> = sides_of(binary).into_iter().map(spelling).collect();
            let mut parts = parts?;
            parts.sort_unstable();
            parts.dedup();
            out.extend(["(", &parts.join(binary.operator.as_str()), ")"]);
        }
        Kind::Binary(binary) => spell_comparison(binary, out)?,
        Kind::Call(call) => {
            let arguments: Option<Vec<String>> = call.arguments.iter().map(spelling).collect();
            let expanded = if call.expanded.is_some() { "..." } else { "" };
            out.extend([&call.name.text, "(", &arguments?.join(","), expanded, ")"]);
        }
        Kind::Paren(_) | Kind::Wrapper(_) | Kind::Rejected(_) => return None,
    }
    Some(())
}

/// Writes a comparison with its only literal on the right, or else with sorted operands.
fn spell_comparison(binary: &Binary, out: &mut String) -> Option<()> {
    let mut left = &binary.left;
    let mut operator = binary.operator;
    let mut right = &binary.right;
    if is_literal(left.bare()) != is_literal(right.bare()) {
        if is_literal(left.bare()) {
            (left, operator, right) = (right, operator.mirrored(), left);
        }
        out.push('(');
        spell(left, out)?;
        out.push_str(operator.as_str());
        spell(right, out)?;
        out.push(')');
        return Some(());
    }

    let mut left = spelling(left)?;
    let mut right = spelling(right)?;
    if left > right {
        (left, operator, right) = (right, operator.mirrored(), left);
    }
    out.extend(["(", &left, operator.as_str(), &right, ")"]);
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rootform::expression::parse_native;
    use crate::syntax::lexer::lex;

    #[test]
    fn operands_are_sorted_and_unique_at_each_level() {
        for (text, expected) in [
            ("c && (b && a) && c", "(a&&b&&c)"),
            ("z || (c && (b || a)) || y", "(((a||b)&&c)||y||z)"),
            ("(b || a) && (a || b)", "((a||b))"),
            ("\"é\" == a.b.0 && 1e1 < a[12].c", "((a.b[0]==\"é\")&&(a[12].c>10))"),
        ] {
            assert_eq!(spelling(&parse_native(text, &lex(text)).expr).unwrap(), expected);
        }
    }
}
