//! `constant-condition`: a `where` or `assert` condition that is constant, or has a constant part.
//!
//! ```hcl
//! where = true
//! where = source.enabled == true && 1 < 2
//! where = source.port != 80 || source.port != 443
//! ```
//!
//! Counts that no targeted rule reaches are reported by:
//!
//! - `src/languages/rootform/root/unreachable_counts.rs`

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::rootform::model::ConditionKind;
use crate::languages::rootform::passes::{Condition, Source, SourcePass};
use crate::lint::declare_lint;
use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::signs::{Parent, walk};
use crate::semantic::condition::{Observation, Part, Term, UNQUOTE_REFERENCE, may_spell_reference};

declare_lint! {
    name: "constant-condition",
    group: Suspicious,
    summary: "`where` or `assert` condition that is always true or always false",
    languages: [Rootform],
    fix: Either,
    no_fix: "removing this part could change what the condition tests",
    reported_for: Unit,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        for observation in &condition.observations {
            match observation {
                Observation::Constant { expr, value, .. } if has_quoted_reference(expr) => {
                    let diagnostic = constant_expression(source, condition, expr, *value);
                    out.push(Diagnostic { fix: None, ..diagnostic }.help(UNQUOTE_REFERENCE));
                }
                Observation::Constant { expr, value, part: Some(operand) } => {
                    out.push(removable_operand(source, expr, *value, operand));
                }
                Observation::Constant { expr, value, part: None } => {
                    out.push(constant_expression(source, condition, expr, *value));
                }
                Observation::Always { whole, of: comparisons } => {
                    out.push(always_true(source, whole, comparisons));
                }
                // `contradictory-comparisons` reports several comparisons that are never true together.
                Observation::Never { of: comparisons } if comparisons.len() == 1 => {
                    out.push(never_true(source, &comparisons[0]));
                }
                _ => {}
            }
        }
    }
}

/// Reports an operand that does not change the result, such as `true` in `source.port == 80 && true`.
fn removable_operand(source: &Source, expr: &Expr, value: bool, operand: &Part) -> Diagnostic {
    let quoted = source.quote(expr);
    let message = if is_literal(expr) {
        format!("operand `{quoted}` has no effect")
    } else {
        format!("operand `{quoted}` is always {value} and has no effect")
    };

    let diagnostic = Diagnostic::new(NAME, expr.span, message);
    source.text().with_removal(diagnostic, operand, "remove it", removal_safety(expr))
}

/// Reports a constant that is the whole condition, or a part that cannot be removed from it.
fn constant_expression(
    source: &Source,
    condition: &Condition,
    expr: &Expr,
    value: bool,
) -> Diagnostic {
    const NO_BAN: &str = "such a ban never passes, because Rootform makes no decision and exits with 3 once no target is left";
    const TEST_A_FACT: &str = "test a fact, as in `exists(contexts(rf.context.network))`";
    let with_message = |message: &str| Diagnostic::new(NAME, expr.span, message);

    let diagnostic = if condition.is_whole(expr) {
        match (condition.kind, value) {
            (ConditionKind::Where, true) => return ineffective_where(source, condition, expr),
            (ConditionKind::Where, false) => {
                with_message("`where` is always false, so nothing matches")
                    .help("compare an attribute of `source`, or remove the whole block")
            }
            (ConditionKind::Assert, true) => {
                with_message("`assert` is always true, so the policy never fails").help(TEST_A_FACT)
            }
            (ConditionKind::Assert, false) => {
                with_message("`assert` is always false, so the policy always fails")
                    .help(format!("{NO_BAN}; {TEST_A_FACT}"))
            }
        }
    } else {
        with_message(&format!("`{}` is always {value}", source.quote(expr)))
    };

    if is_literal(expr) {
        return diagnostic;
    }
    with_literal_fix(source, diagnostic, expr, if value { "true" } else { "false" })
}

/// Reports a `where` whose whole value `expr` is always true.
fn ineffective_where(source: &Source, condition: &Condition, expr: &Expr) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, expr.span, "`where` is always true and has no effect");
    let title = "remove `where`".to_owned();
    source.without_attribute(diagnostic, condition.attribute, title, removal_safety(expr))
}

/// Reports `comparisons` of which at least one is true, as in `source.port != 80 || source.port != 443`.
fn always_true(source: &Source, whole: &Expr, comparisons: &[Term]) -> Diagnostic {
    // There is no fix for several comparisons: without them, the condition would also be true for unknown values.
    const HELP: &str = "compare with other values, or remove the comparisons";

    match comparisons {
        [comparison] => {
            let comparison = source.text().quote_term(comparison);
            let message = format!("`{comparison}` is always true, as integers have 64 bits");
            with_literal_fix(source, Diagnostic::new(NAME, whole.span, message), whole, "true")
        }
        [first, second] => {
            let [first, second] = source.text().quote_pair(first, second);
            let message = format!("`{first}` or `{second}` is true for every known value");
            Diagnostic::new(NAME, whole.span, message).help(HELP)
        }
        _ => {
            let message = "one of these comparisons is true for every known value";
            let mut diagnostic = Diagnostic::new(NAME, whole.span, message).help(HELP);
            for comparison in comparisons {
                diagnostic = diagnostic.related(comparison.expr.span, "one of them");
            }
            diagnostic
        }
    }
}

/// Reports a comparison that no integer satisfies, such as `source.port > 9223372036854775807`.
fn never_true(source: &Source, comparison: &Term) -> Diagnostic {
    let message = format!(
        "`{}` is never true, as integers have 64 bits",
        source.text().quote_term(comparison)
    );
    let diagnostic = Diagnostic::new(NAME, comparison.expr.span, message);
    with_literal_fix(source, diagnostic, comparison.expr, "false")
}

/// Adds a fix to `diagnostic` that replaces `expr` with the `literal` of its constant value.
fn with_literal_fix(
    source: &Source,
    diagnostic: Diagnostic,
    expr: &Expr,
    literal: &str,
) -> Diagnostic {
    let title = format!("replace it with `{literal}`");
    source.text().with_replacements(diagnostic, &[(expr.span, literal)], &title, Safety::Unsafe)
}

/// Returns `Safe` for `true` and `false`. Any other constant was probably meant to test something.
fn removal_safety(constant: &Expr) -> Safety {
    if is_literal(constant) { Safety::Safe } else { Safety::Unsafe }
}

/// Checks for a condition such as `"source.tier" == "web"`. A fix would remove the code that has to be corrected.
fn has_quoted_reference(constant: &Expr) -> bool {
    let mut has_reference = false;
    walk(constant, Parent::None, &mut |part, _| {
        has_reference |= matches!(&part.kind, Kind::String(text) if may_spell_reference(text));
    });
    has_reference
}

fn is_literal(expr: &Expr) -> bool {
    matches!(expr.bare().kind, Kind::Bool(_))
}
