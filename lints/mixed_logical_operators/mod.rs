//! `mixed-logical-operators`: `&&` and `||` without parentheses, as in `a && b || c`.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::rootform::condition_syntax::{Parent, walk};
use crate::rootform::expression::{Binary, Expr, Kind, Operator};
use crate::rootform::passes::{Source, SourcePass};
use crate::span::Span;

declare_lint! {
    name: "mixed-logical-operators",
    group: Style,
    summary: "`&&` and `||` without parentheses between them",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        let mut found = Vec::new();
        walk(&condition.parsed.expr, Parent::None, &mut |expr, parent| {
            let inside =
                matches!(parent, Parent::Operator(outer) if outer.operator == Operator::Or);
            if let Kind::Binary(binary) = &expr.kind
                && binary.operator == Operator::Or
                && !inside
            {
                let mut groups = Vec::new();
                ands(binary, &mut groups);
                found.extend((!groups.is_empty()).then_some(groups));
            }
        });
        if found.is_empty() {
            continue;
        }
        let room = condition.has_room_for(2 * found.iter().map(Vec::len).sum::<usize>());
        out.extend(found.into_iter().map(|groups| diagnostic(&groups, room)));
    }
}

/// Collects the spans of the `&&` expressions that are operands of `or` or of nested `||`
/// expressions.
fn ands<'e>(or: &'e Binary<'_>, groups: &mut Vec<Span>) {
    for operand in [&or.left, &or.right] {
        let operand: &'e Expr<'_> = operand;
        match &operand.kind {
            Kind::Binary(inner) if inner.operator == Operator::Or => ands(inner, groups),
            Kind::Binary(inner) if inner.operator == Operator::And => groups.push(operand.span),
            _ => {}
        }
    }
}

fn diagnostic(groups: &[Span], room: bool) -> Diagnostic {
    let message = "`&&` and `||` are mixed without parentheses";
    let mut diagnostic = Diagnostic::new(NAME, groups[0], message).label("evaluated first");
    for group in &groups[1..] {
        diagnostic = diagnostic.related(*group, "evaluated first");
    }
    if !room {
        return diagnostic.help("split the condition; parentheses would make it too long");
    }
    let edits = groups.iter().flat_map(|group| Edit::around(*group, "(", ")"));
    diagnostic.fix(Fix::safe("add parentheses around `&&`", edits.collect::<Vec<_>>()))
}
