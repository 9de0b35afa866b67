//! Tests of a value that have the same result for every value. They get no fix, since another test was meant.
//!
//! ```hcl
//! a = var.stage != "dev" || var.stage != "prod"
//! b = length(var.zones) >= 0
//! c = can(contains(["dev", "prod"], var.stage))
//! ```

use super::places::constant_comparisons;
use super::{NAME, always};
use crate::diagnostic::Diagnostic;
use crate::languages::interface::UnitContext;
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::semantic::condition::signs::{Parent, walk};
use crate::semantic::condition::{
    Observation, Term, is_boolean, is_independent, review, same, visit_conditions,
};
use crate::semantic::types::{FailureSearch, STANDARD_FUNCTIONS, UnknownTypes};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{builtin_call, builtin_name, first_argument, unwrapped};
use crate::syntax::pattern;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::Expression;

/// A comparison or a chain of `||` that has the same result for every value.
pub(super) struct UselessTest {
    pub(super) span: Span,
    pub(super) value: bool,
    kind: UselessTestKind,
}

enum UselessTestKind {
    /// `length(x) >= 0`
    NegativeLength,
    /// `length(x) >= 0 && length(x) <= 10`
    StartOfRange { upper_bound: Span },
    /// `x != "a" || x != "b"`
    Inequalities,
    /// `x > 3 || x < 5`
    OtherAlternatives,
}

impl UselessTest {
    /// Checks whether the test only spells out the start of a range, and so does what its author meant.
    pub(super) const fn is_harmless(&self) -> bool {
        matches!(self.kind, UselessTestKind::StartOfRange { .. })
    }

    pub(super) fn diagnostic(&self) -> Diagnostic {
        let diagnostic = Diagnostic::new(NAME, self.span, always(self.value));
        let diagnostic = match self.kind {
            UselessTestKind::NegativeLength => diagnostic
                .label("a length is never negative")
                .help("to test for elements, write `length(…) > 0`"),
            UselessTestKind::StartOfRange { upper_bound } => diagnostic
                .label("a length is never negative")
                .related(upper_bound, "this is the only real limit")
                .help("remove the comparison with 0"),
            UselessTestKind::Inequalities => diagnostic
                .label("a value cannot be equal to two different values")
                .help("to exclude each of the values, write `&&` instead of `||`"),
            UselessTestKind::OtherAlternatives => diagnostic
                .label("one of the operands is true for every value")
                .help("compare with other values, or write `&&` instead of `||`"),
        };
        diagnostic.advice_if(self.is_harmless())
    }
}

/// Returns the useless tests in a tree, apart from the calls of `can`.
pub(super) fn find(tree: &ValueTree<'_>) -> Vec<UselessTest> {
    let mut tests = Vec::new();

    visit_conditions(tree, &mut |condition, reach| {
        // `can(length(x) >= 0)` is a way to test whether `x` has a length at all.
        if reach.is_caught || is_independent(condition) {
            return;
        }

        for (comparison, value) in constant_comparisons(condition) {
            let kind = match find_upper_bound(comparison, value, condition) {
                Some(upper_bound) => UselessTestKind::StartOfRange { upper_bound },
                None => UselessTestKind::NegativeLength,
            };
            tests.push(UselessTest { span: comparison.span, value, kind });
        }

        for observation in review(condition) {
            let Observation::Always { whole, of: alternatives } = observation else { continue };
            let kind = if alternatives.iter().all(is_inequality) {
                UselessTestKind::Inequalities
            } else {
                UselessTestKind::OtherAlternatives
            };
            tests.push(UselessTest { span: whole.span, value: true, kind });
        }
    });
    tests
}

/// Returns the comparison in a `condition` that limits the length which a constant `test` compares with zero. It's
/// joined by `&&` if the test always has the `value` true, and by `||` in `length(x) < 0 || length(x) > 10`.
fn find_upper_bound(test: &Expr, value: bool, condition: &Expr) -> Option<Span> {
    let (smaller, larger) = ordered_operands(test)?;
    let length = if value { larger } else { smaller };
    let junction = if value { Operator::And } else { Operator::Or };

    let mut upper_bound = None;
    walk(condition, Parent::None, &mut |part, parent| {
        let Parent::Operator(chain) = parent else { return };
        let bounded = ordered_operands(part.bare())
            .map(|(smaller, larger)| if value { smaller } else { larger });
        if chain.operator == junction && bounded.is_some_and(|operand| same(operand, length)) {
            upper_bound = Some(part.span);
        }
    });
    upper_bound
}

/// Returns `(a, b)` for `a < b`, `a <= b`, `b > a`, and `b >= a`.
fn ordered_operands<'e, 't>(expr: &'e Expr<'t>) -> Option<(&'e Expr<'t>, &'e Expr<'t>)> {
    let Kind::Binary(comparison) = &expr.kind else { return None };
    match comparison.operator {
        Operator::Less | Operator::LessEqual => Some((&comparison.left, &comparison.right)),
        Operator::Greater | Operator::GreaterEqual => Some((&comparison.right, &comparison.left)),
        _ => None,
    }
}

fn is_inequality(term: &Term) -> bool {
    let Kind::Binary(comparison) = &term.expr.kind else { return false };
    comparison.operator == if term.negated { Operator::Equal } else { Operator::NotEqual }
}

/// Reports each `can(test)` that accepts the values for which the test is false.
pub(super) fn check_calls_of_can(context: &UnitContext<'_>) {
    context.visit_values(&["can"], |file, tree| {
        let search = FailureSearch {
            tree,
            functions: &STANDARD_FUNCTIONS,
            type_at: &|span| context.type_at(file, span),
            // `can(aws_vpc.main.id != "")` may test whether the resource has the attribute.
            block_address_steps: &|_| None,
            unknown_types: UnknownTypes::MayNotFit,
        };

        visit_parts(tree.expression(), &mut |part, _| {
            let Some(test) = first_argument(part, "can") else {
                return;
            };
            if let Some(diagnostic) = check_can(unwrapped(test), tree.span_of(part), &search) {
                context.report(file, diagnostic);
            }
        });
    });
}

/// Checks the argument of the call of `can` at `span`.
fn check_can(test: &Expression, span: Span, search: &FailureSearch<'_>) -> Option<Diagnostic> {
    let diagnostic = || {
        Diagnostic::new(NAME, span, "`can` ignores the result of this test")
            .label("this is true even if the test is false")
    };

    // can(contains(["dev", "prod"], var.stage))
    if is_boolean(test) && !search.may_fail(test) {
        return Some(
            diagnostic().help("remove `can`, or write `try(…, false)` if the value can be `null`"),
        );
    }

    // The elements may fail, so `can` has an effect. But the only purpose of these functions is their result.
    if ["alltrue", "anytrue"].iter().any(|name| builtin_call(test, name).is_some())
        && !tests_by_failing(test)
        && !is_repeated(test, search.tree)
    {
        return Some(diagnostic().help("write `try(…, false)` instead of `can(…)`"));
    }

    // If the pattern is an input, `can` tests whether the pattern is valid.
    let pattern = first_argument(test, "regexall")?;
    let pattern = (search.type_at)(search.tree.span_of(pattern));
    if pattern.as_str().is_none_or(|source| pattern::groups(source).is_err())
        || is_repeated(test, search.tree)
    {
        return None;
    }
    let help = "use `regex`, which fails without a match, or write `length(regexall(…)) > 0`";
    Some(diagnostic().label("this is true even if the pattern does not match").help(help))
}

/// Checks whether the same code as in `test` is written elsewhere in its tree. `can(test) && test` uses the result.
fn is_repeated(test: &Expression, tree: &ValueTree<'_>) -> bool {
    let Some(function) = test.as_func_call().and_then(builtin_name) else { return false };
    let fingerprint = |part: &Expression| Fingerprint::exact(part, tree.source());

    let mut count = 0;
    visit_parts(tree.expression(), &mut |part, _| {
        count += usize::from(
            builtin_call(part, function).is_some() && fingerprint(part) == fingerprint(test),
        );
    });
    count > 1
}

/// Checks for a test such as `regex("^a", name) != ""`, which rejects a value by failing.
fn tests_by_failing(test: &Expression) -> bool {
    const PARSERS: [&str; 5] = ["cidrhost", "cidrnetmask", "cidrsubnet", "index", "regex"];

    let mut has_parser = false;
    visit_parts(test, &mut |part, reach| {
        has_parser |=
            !reach.is_caught && PARSERS.iter().any(|name| builtin_call(part, name).is_some());
    });
    has_parser
}
