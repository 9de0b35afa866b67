//! `constant-condition`: a `where` or `assert` condition that is constant, or has a constant part.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::lint::declare_lint;
use crate::rootform::condition::{Observation, Part, Term};
use crate::rootform::expression::{Expr, Kind};
use crate::rootform::passes::{Condition, ConditionKind, Source, SourcePass};

declare_lint! {
    name: "constant-condition",
    group: Suspicious,
    summary: "`where` or `assert` condition that is always true or always false",
    languages: [Rootform],
    fix: Either,
    no_fix: "removing it could change what the condition tests",
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        for observation in &condition.observations {
            match observation {
                Observation::Constant { expr, value, part } => {
                    out.push(constant(source, condition, expr, *value, part.as_ref()));
                }
                Observation::Always { whole, of } => out.push(always(source, whole, of)),
                Observation::Never { of } => {
                    if let [one] = &of[..] {
                        out.push(never(source, one));
                    }
                }
                _ => {}
            }
        }
    }
}

fn constant(
    source: &Source,
    condition: &Condition,
    expr: &Expr,
    value: bool,
    part: Option<&Part>,
) -> Diagnostic {
    let quoted = source.quote(expr);
    let literal = matches!(expr.bare().kind, Kind::Bool(_));
    let safety = if literal { Safety::Safe } else { Safety::Unsafe };
    let diagnostic = |message: String| Diagnostic::new(NAME, expr.span, message);
    if let Some(part) = part {
        let message = if literal {
            format!("operand `{quoted}` has no effect")
        } else {
            format!("operand `{quoted}` is always {value} and has no effect")
        };
        return source.without(diagnostic(message), part, "remove it".to_owned(), safety);
    }
    let fact = "test a fact, as in `exists(contexts(rf.context.network))`";
    let diagnostic = match (condition.is_whole(expr).then_some(condition.kind), value) {
        (Some(ConditionKind::Where), true) => {
            let diagnostic = diagnostic("`where` is always true and has no effect".to_owned());
            let title = "remove `where`".to_owned();
            return source.without_attribute(diagnostic, condition.attribute, title, safety);
        }
        (Some(ConditionKind::Where), false) => {
            diagnostic("`where` is always false, so nothing matches".to_owned())
                .help("compare an attribute of `source`, or remove the whole block")
        }
        (Some(ConditionKind::Assert), true) => {
            diagnostic("`assert` is always true, so the policy never fails".to_owned()).help(fact)
        }
        (Some(ConditionKind::Assert), false) => {
            diagnostic("`assert` is always false, so the policy always fails".to_owned()).help(fact)
        }
        (None, _) => diagnostic(format!("`{quoted}` is always {value}")),
    };
    if literal { diagnostic } else { written(source, diagnostic, expr, value) }
}

fn always(source: &Source, whole: &Expr, of: &[Term]) -> Diagnostic {
    let message = match of {
        [one] => {
            format!("`{}` is always true, as integers have 64 bits", source.said(one))
        }
        [first, second] => {
            let first = source.said(first);
            let second = source.said(second);
            format!("`{first}` or `{second}` is true for every known value")
        }
        _ => "one of these comparisons is true for every known value".to_owned(),
    };
    let mut diagnostic = Diagnostic::new(NAME, whole.span, message);
    if of.len() > 2 {
        for said in of {
            diagnostic = diagnostic.related(said.expr.span, "one of them");
        }
    }
    if of.len() > 1 {
        // Without the comparisons, the condition would also be true for unknown values.
        return diagnostic.help("compare with other values, or remove the comparisons");
    }
    written(source, diagnostic, whole, true)
}

fn never(source: &Source, said: &Term) -> Diagnostic {
    let message = format!("`{}` is never true, as integers have 64 bits", source.said(said));
    let diagnostic = Diagnostic::new(NAME, said.expr.span, message);
    written(source, diagnostic, said.expr, false)
}

/// Adds a fix to `diagnostic` that replaces `expr` with its constant `value`.
fn written(source: &Source, diagnostic: Diagnostic, expr: &Expr, value: bool) -> Diagnostic {
    let text = if value { "true" } else { "false" };
    source.replaced(
        diagnostic,
        expr.span,
        text,
        format!("replace it with `{text}`"),
        Safety::Unsafe,
    )
}
