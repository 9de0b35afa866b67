//! Comparison of expressions, independent of their layout.

use super::expr::{Binary, Call, Expr, Kind, Step, StepKind, Traversal};
use super::junction::direct_operands;
use super::verdict::is_literal;
use crate::syntax::escape::in_quotes;
use core::fmt::NumBuffer;

/// Checks whether `a` and `b` are the same expression, ignoring whitespace, comments, parentheses
/// and the notation of literals. Unsupported forms are never equal, because their content is not
/// kept.
pub(crate) fn same(a: &Expr, b: &Expr) -> bool {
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
    if a.root.text != b.root.text || a.steps.len() != b.steps.len() {
        return false;
    }

    // Most paths differ in their last steps, so these steps are compared first.
    a.steps.iter().rev().zip(b.steps.iter().rev()).all(|(a, b)| same_step(a, b))
}

fn same_step(a: &Step, b: &Step) -> bool {
    match (&a.kind, &b.kind) {
        (StepKind::Attribute(a), StepKind::Attribute(b)) => a.text == b.text,
        (
            StepKind::Index(a) | StepKind::LegacyIndex(a),
            StepKind::Index(b) | StepKind::LegacyIndex(b),
        ) => a == b,
        _ => false,
    }
}

/// Returns a canonical form of `expr`, which is an expression with the same meaning, or `None` if it
/// contains an unsupported form.
///
/// Conditions have the same canonical form if they differ only in layout, parentheses, the notation
/// of literals, the order of the operands of `&&` or `||`, and the order of the operands of
/// comparisons.
pub(crate) fn spelling(expr: &Expr) -> Option<String> {
    canonical_form(expr).ok()
}

/// The error for an expression that contains an unsupported form, whose content is not kept.
struct UnsupportedForm;

fn canonical_form(expr: &Expr) -> Result<String, UnsupportedForm> {
    let mut out = String::with_capacity(expr.span.len() + 8);
    write_expr(expr, &mut out)?;
    Ok(out)
}

fn write_expr(expr: &Expr, out: &mut String) -> Result<(), UnsupportedForm> {
    match &expr.bare().kind {
        Kind::String(text) => out.push_str(&in_quotes(text)),
        Kind::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
        Kind::Integer(number) => out.push_str(number.format_into(&mut NumBuffer::new())),
        Kind::Traversal(path) => write_path(path, out),
        Kind::Not(inner) => out.extend(["!(", &canonical_form(inner)?, ")"]),
        Kind::Binary(binary) if binary.operator.is_logical() => write_chain(binary, out)?,
        Kind::Binary(binary) => write_comparison(binary, out)?,
        Kind::Call(call) => write_call(call, out)?,
        Kind::Paren(_) | Kind::Wrapper(_) | Kind::Rejected(_) => return Err(UnsupportedForm),
    }
    Ok(())
}

fn write_path(path: &Traversal, out: &mut String) {
    out.push_str(&path.root.text);
    if let [Step { kind: StepKind::Attribute(_), .. }, ..] = path.steps[..] {
        out.push('.');
    }
    Step::write_all(&path.steps, out);
}

/// Writes a chain of `&&` or `||` with sorted operands, and without duplicates.
fn write_chain(binary: &Binary, out: &mut String) -> Result<(), UnsupportedForm> {
    let mut operands: Vec<String> =
        direct_operands(binary).into_iter().map(canonical_form).collect::<Result<_, _>>()?;
    operands.sort_unstable();
    operands.dedup();

    out.extend(["(", &operands.join(binary.operator.as_str()), ")"]);
    Ok(())
}

/// Writes a comparison with its only literal on the right, or else with sorted operands.
fn write_comparison(binary: &Binary, out: &mut String) -> Result<(), UnsupportedForm> {
    let Binary { left, operator, right, .. } = binary;

    if is_literal(left.bare()) != is_literal(right.bare()) {
        let (value, operator, literal) = if is_literal(left.bare()) {
            (right, operator.mirrored(), left)
        } else {
            (left, *operator, right)
        };

        out.push('(');
        write_expr(value, out)?;
        out.push_str(operator.as_str());
        write_expr(literal, out)?;
        out.push(')');
        return Ok(());
    }

    let left = canonical_form(left)?;
    let right = canonical_form(right)?;
    if left <= right {
        out.extend(["(", &left, operator.as_str(), &right, ")"]);
    } else {
        out.extend(["(", &right, operator.mirrored().as_str(), &left, ")"]);
    }
    Ok(())
}

fn write_call(call: &Call, out: &mut String) -> Result<(), UnsupportedForm> {
    let arguments: Vec<String> =
        call.arguments.iter().map(canonical_form).collect::<Result<_, _>>()?;
    let ellipsis = if call.expanded.is_some() { "..." } else { "" };

    out.extend([&call.name.text, "(", &arguments.join(","), ellipsis, ")"]);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::rootform::expression::parse_native;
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
