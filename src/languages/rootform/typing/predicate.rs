//! Conditions of `where`: comparisons of paths and literals, joined by `&&`, `||` and `!`.
//!
//! ```hcl
//! where = source.tier == "web" && !(source.replicas > 1)
//! ```

use super::assertion::FUNCTIONS;
use super::chain::{as_comparison, unchained};
use super::operand::noun;
use super::path::{
    PATH_ROOTS, PathPosition, check_path, corrected_root, lacks_root, missing_root, written,
};
use super::punctuation::Expected;
use super::{Report, SymbolKind, form, habits, limits};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::facts::PathQuestion;
use crate::languages::rootform::expression::{ParsedExpr, Size};
use crate::messages::invalid_expression::{self, CODE};
use crate::messages::{invalid_reference, unresolved_predicate};
use crate::semantic::condition::expr::{
    Binary, Call, Expr, Kind, Operator, Step, StepKind, Traversal,
};
use crate::semantic::condition::form::UnsupportedForm;
use crate::span::Span;

/// Reports errors in a condition. Returns its size if it is within the limits, and whether Rootform
/// accepts it.
pub(crate) fn predicate(parsed: &ParsedExpr, report: &mut Report) -> (Option<Size>, bool) {
    let Some(size) = limits::check_condition_size(parsed, CODE, report) else {
        return (None, false);
    };
    if let Some(error) = form::syntax_error(parsed, "where") {
        report.push(error);
        return (Some(size), false);
    }

    let first_diagnostic = report.diagnostics.len();
    PredicateChecker { report }.check_condition(parsed.expr.unwrapped());

    let is_valid = report.diagnostics.len() == first_diagnostic;
    if !is_valid {
        habits::add_fixes(parsed, Expected::Where, first_diagnostic, report);
    }
    (Some(size), is_valid)
}

struct PredicateChecker<'a, 'r> {
    report: &'a mut Report<'r>,
}

impl PredicateChecker<'_, '_> {
    /// Checks an expression that must be a condition.
    fn check_condition(&mut self, expr: &Expr) {
        let expr = expr.inside_parentheses();

        match &expr.kind {
            Kind::Bool(_) => {}
            Kind::Paren(inner) => self.check_condition(inner),
            Kind::Not(_) | Kind::Traversal(_) => {
                let negation = Negation::of(expr);
                if let Kind::Traversal(traversal) = &negation.operand.kind {
                    self.report.push(self.path_as_condition(expr.span, &negation, traversal));
                } else {
                    self.check_condition(negation.operand);
                }
            }
            Kind::Binary(binary) if binary.operator.is_logical() => {
                self.check_condition(&binary.left);
                self.check_condition(&binary.right);
            }
            Kind::Binary(binary) => self.check_comparison(expr.span, binary),
            Kind::String(_) | Kind::Integer(_) => {
                self.report.push(unresolved_predicate::not_a_condition(expr.span, &noun(expr)));
            }
            Kind::Call(_) | Kind::Wrapper(_) | Kind::Rejected(_) => self.report_unsupported(expr),
        }
    }

    fn check_comparison(&mut self, span: Span, comparison: &Binary) {
        if let Some(diagnostic) = self.compared_with_boolean(span, comparison) {
            self.report.push(diagnostic);
        } else if let Some(inner) = as_comparison(comparison.left.inside_parentheses()) {
            self.report.push(self.chained_comparison(span, comparison, inner));
        } else {
            self.check_operand(&comparison.left, comparison);
            self.check_operand(&comparison.right, comparison);
        }
    }

    /// Checks one side of a `comparison`, which must be a literal or a path.
    fn check_operand(&mut self, operand: &Expr, comparison: &Binary) {
        let operator = comparison.operator.as_str();
        let inner = operand.inside_parentheses();

        match &operand.kind {
            Kind::String(_) | Kind::Bool(_) | Kind::Integer(_) => {}
            Kind::Traversal(traversal) => {
                if let Some(boolean) = boolean_in_other_case(traversal) {
                    self.report.push(invalid_expression::boolean_case(&traversal.root, boolean));
                } else if is_unquoted_string(traversal, comparison) {
                    let question = PathQuestion::BareWord(traversal.root.text.to_string());
                    self.report.push(
                        invalid_reference::unquoted_string(&traversal.root).pending(question),
                    );
                } else if traversal.steps.is_empty()
                    && traversal.root.text.eq_ignore_ascii_case("null")
                {
                    self.report_unsupported(&Expr {
                        span: operand.span,
                        kind: Kind::Rejected(UnsupportedForm::Null),
                    });
                } else if is_compared_with_literal(comparison)
                    && lacks_root(traversal, PathPosition::Where)
                {
                    self.report.push(missing_root(traversal, PathPosition::Where));
                } else {
                    check_path(operand.span, traversal, PathPosition::Where, self.report);
                }
            }
            _ if matches!(inner.kind, Kind::Call(_) | Kind::Wrapper(_) | Kind::Rejected(_)) => {
                self.report_unsupported(inner);
            }
            Kind::Not(_) => self.report.push(self.negated_operand(operand, comparison)),
            // (source.replicas) > 1
            Kind::Paren(_) if is_operand(inner) => {
                let source = self.report.source(inner.span);
                self.report.push(unresolved_predicate::parentheses(operand.span, operator, source));
            }
            _ => {
                self.report.push(unresolved_predicate::operand(
                    operand.span,
                    operator,
                    &noun(inner),
                    None,
                ));
            }
        }
    }

    /// Reports an expression that a condition cannot contain.
    fn report_unsupported(&mut self, expr: &Expr) {
        match &expr.kind {
            Kind::Call(call) if is_query(call) => {
                self.report.push(invalid_expression::query(expr.span));
            }
            Kind::Call(_) => self.report.push(invalid_expression::call(expr.span)),
            _ => self.report.push_unsupported(expr, "where"),
        }
    }

    /// Returns the diagnostic for `source.public` or `!source.public` at `span`.
    fn path_as_condition(
        &self,
        span: Span,
        negation: &Negation,
        traversal: &Traversal,
    ) -> Diagnostic {
        let path_span = negation.operand.span;
        let description = format!("`{}`", self.report.quote(path_span));
        let diagnostic = unresolved_predicate::not_a_condition(path_span, &description);

        if let Some(boolean) = boolean_in_other_case(traversal) {
            return diagnostic.fix(Fix::rename(path_span, boolean));
        }
        let Some(path) = self.corrected_path(path_span, traversal) else { return diagnostic };

        // `!` applies to the value, so the comparison replaces it.
        let expected = !negation.is_odd;
        let edit = Edit::replace(span, format!("{path} == {expected}"));
        diagnostic
            .fix(Fix::unsafe_edits(format!("compare it with `{expected}`"), [edit]))
            .pending(PathQuestion::AsCondition { steps: written(&traversal.steps) })
    }

    /// Returns the source of the traversal at `span` if it is a valid path. A misspelled `source` is
    /// corrected.
    fn corrected_path(&self, span: Span, traversal: &Traversal) -> Option<String> {
        let source = self.report.source(span);

        let mut discarded = Report { text: self.report.text, diagnostics: &mut Vec::new() };
        if check_path(span, traversal, PathPosition::Where, &mut discarded).is_some() {
            return Some(source.to_owned());
        }

        let root = corrected_root(traversal, PathPosition::Where)?;
        let steps = source.get(traversal.root.span.len()..)?;
        Some(format!("{root}{steps}"))
    }

    /// Returns the diagnostic for `!source.tier == "web"`, in which `!` only applies to the `operand`.
    fn negated_operand(&self, operand: &Expr, comparison: &Binary) -> Diagnostic {
        let negation = Negation::of(operand);
        let negated = self.report.quote(negation.operand.span);

        let left = Negation::of(&comparison.left).operand.inside_parentheses();
        let right = Negation::of(&comparison.right).operand.inside_parentheses();
        if !is_operand(left) || !is_operand(right) {
            return unresolved_predicate::negated_operand(operand.span, &negated, None);
        }

        let corrected = |left: &str, right: &str| {
            let plain = format!("{left} {} {right}", comparison.operator.as_str());
            if negation.is_odd { format!("!({plain})") } else { plain }
        };
        let shown = corrected(&self.report.quote(left.span), &self.report.quote(right.span));
        let diagnostic =
            unresolved_predicate::negated_operand(operand.span, &negated, Some(&shown));

        // The meaning of `!a == !b` is not clear enough for a fix.
        let is_negation = |side: &Expr| matches!(side.kind, Kind::Not(_));
        if is_negation(&comparison.left) && is_negation(&comparison.right) {
            return diagnostic;
        }

        let replacement = corrected(self.report.source(left.span), self.report.source(right.span));
        let span = comparison.left.span.to(comparison.right.span);
        diagnostic.fix_from_help(Some([Edit::replace(span, replacement)]))
    }

    /// Returns the diagnostic for comparisons such as `(a > b) == true`.
    fn compared_with_boolean(&self, span: Span, comparison: &Binary) -> Option<Diagnostic> {
        let (condition, literal) = match (&comparison.left, &comparison.right) {
            (side, Expr { kind: Kind::Bool(literal), .. })
            | (Expr { kind: Kind::Bool(literal), .. }, side)
                if is_operation(side) =>
            {
                (side, *literal)
            }
            _ => return None,
        };
        let must_hold = match comparison.operator {
            Operator::Equal => literal,
            Operator::NotEqual => !literal,
            _ => return None,
        };

        // Existing parentheses are kept, so that operators next to the condition apply as before.
        let source = self.report.source(condition.span);
        let replacement = if must_hold {
            source.to_owned()
        } else if matches!(condition.kind, Kind::Paren(_)) {
            format!("!{source}")
        } else {
            format!("!({source})")
        };
        Some(unresolved_predicate::compared_with_boolean(span, literal, replacement))
    }

    /// Returns the diagnostic for `a < x < b`, where `inner` is the left side of `outer`.
    fn chained_comparison(&self, span: Span, outer: &Binary, inner: &Binary) -> Diagnostic {
        // With parentheses, as in `(a < b) == (c < d)`, the author means to compare a result.
        if matches!(outer.left.kind, Kind::Paren(_)) {
            let alternative = match outer.operator {
                Operator::Equal if is_operation(&outer.right) => Some("(a && b) || (!a && !b)"),
                Operator::NotEqual if is_operation(&outer.right) => Some("(a && !b) || (!a && b)"),
                _ => None,
            };
            let operator = outer.operator.as_str();
            return unresolved_predicate::operand(
                outer.left.span,
                operator,
                "a comparison",
                alternative,
            );
        }

        // In `source.tier == "web" == "api"`, the operand in the middle is not the one that is tested twice.
        let tests_middle = matches!(inner.right.kind, Kind::Traversal(_));
        if !tests_middle || ![&inner.left, &outer.right].into_iter().all(is_operand) {
            return unresolved_predicate::chained(span, None);
        }
        let edit = Edit::replace(span, unchained(outer, inner, self.report));
        unresolved_predicate::chained(span, Some(edit))
    }
}

/// An expression with any number of `!` before it.
struct Negation<'e, 't> {
    operand: &'e Expr<'t>,
    /// Whether the number of `!` is odd.
    is_odd: bool,
}

impl<'e, 't> Negation<'e, 't> {
    fn of(expr: &'e Expr<'t>) -> Self {
        let mut negation = Self { operand: expr, is_odd: false };
        while let Kind::Not(inner) = &negation.operand.kind {
            negation = Self { operand: inner, is_odd: !negation.is_odd };
        }
        negation
    }
}

/// Returns the literal that a name such as `True` is meant to be.
fn boolean_in_other_case(traversal: &Traversal) -> Option<&'static str> {
    if !traversal.steps.is_empty() {
        return None;
    }
    ["true", "false"].into_iter().find(|literal| traversal.root.text.eq_ignore_ascii_case(literal))
}

/// Checks for `ACTIVE` in `source.mode == ACTIVE`: a single name whose equality with a path is tested. In
/// `mode == ACTIVE`, the case of the names tells the value from the attribute.
pub(super) fn is_unquoted_string(operand: &Traversal, comparison: &Binary) -> bool {
    let is_single_name = operand.steps.is_empty() && !PATH_ROOTS.contains(&&*operand.root.text);
    // `NULL` is probably meant as the keyword.
    let is_keyword =
        ["null", "true", "false"].iter().any(|word| operand.root.text.eq_ignore_ascii_case(word));
    let tests_equality = matches!(comparison.operator, Operator::Equal | Operator::NotEqual);
    let is_capitalized = |name: &Traversal| name.root.text.starts_with(char::is_uppercase);
    let is_path = |side: &Expr| {
        matches!(&side.kind, Kind::Traversal(path)
            if !path.steps.is_empty() || (is_capitalized(operand) && !is_capitalized(path)))
    };

    is_single_name
        && !is_keyword
        && tests_equality
        && (is_path(&comparison.left) || is_path(&comparison.right))
}

fn is_compared_with_literal(comparison: &Binary) -> bool {
    [&comparison.left, &comparison.right]
        .iter()
        .any(|side| matches!(side.kind, Kind::String(_) | Kind::Integer(_) | Kind::Bool(_)))
}

/// Checks for a call that belongs in an `assert`, such as `exists(contexts(rf.context.network))`. An `assert` cannot
/// read a resource, so `length(source.zones)` is not such a call.
fn is_query(call: &Call) -> bool {
    if !FUNCTIONS.contains(&&*call.name.text) {
        return false;
    }

    match call.arguments.first().map(|argument| &argument.inside_parentheses().kind) {
        Some(Kind::Call(inner)) => is_query(inner),
        Some(Kind::Traversal(traversal)) => is_symbol(traversal),
        _ => false,
    }
}

/// Checks for a reference such as `rf.context.network`.
fn is_symbol(traversal: &Traversal) -> bool {
    let [Step { kind: StepKind::Attribute(kind), .. }, _name] = &traversal.steps[..] else {
        return false;
    };
    !PATH_ROOTS.contains(&&*traversal.root.text) && SymbolKind::from_word(&kind.text).is_some()
}

/// Checks whether `expr` is a literal or a traversal.
fn is_operand(expr: &Expr) -> bool {
    matches!(expr.kind, Kind::Integer(_) | Kind::String(_) | Kind::Bool(_) | Kind::Traversal(_))
}

/// Checks whether `expr` is a comparison or a logical operation, possibly in parentheses.
fn is_operation(expr: &Expr) -> bool {
    matches!(expr.inside_parentheses().kind, Kind::Binary(_))
}
