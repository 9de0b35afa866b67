//! Conditions of `where`.

use super::assertion::FUNCTIONS;
use super::chain::{as_comparison, unchained};
use super::operand::noun;
use super::path::{PathPosition, path_of};
use super::{Report, fits, form, limits};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::invalid_expression::{self, CODE};
use crate::messages::unresolved_predicate;
use crate::rootform::expression::{Binary, Expr, Kind, Operator, ParsedExpr, Size};
use crate::span::Span;

/// Reports errors in a condition. Returns its size if it is within the limits, and whether Rootform
/// accepts it.
pub fn predicate(parsed: &ParsedExpr, report: &mut Report) -> (Option<Size>, bool) {
    let Some(size) = limits::within(parsed, CODE, report) else { return (None, false) };
    if let Some(error) = form::syntax_error(parsed, "where") {
        report.push(error);
        return (Some(size), false);
    }

    let before = report.diagnostics.len();
    Predicate { report }.test(parsed.expr.unwrapped());
    (Some(size), fits(&report.diagnostics[before..]))
}

struct Predicate<'a, 'r> {
    report: &'a mut Report<'r>,
}

impl Predicate<'_, '_> {
    /// Checks an expression that must be a condition.
    fn test(&mut self, expr: &Expr) {
        let expr = expr.inside_parentheses();
        match &expr.kind {
            Kind::Bool(_) => {}
            Kind::Paren(inner) => self.test(inner),
            Kind::Not(_) => {
                let (negated, inner) = without_negations(expr);
                if matches!(inner.kind, Kind::Traversal(_)) {
                    self.bare(expr.span, inner, !negated);
                } else {
                    self.test(inner);
                }
            }
            Kind::Binary(binary) if binary.operator.is_logical() => {
                self.test(&binary.left);
                self.test(&binary.right);
            }
            Kind::Binary(binary) => self.comparison(expr, binary),
            Kind::Traversal(_) => self.bare(expr.span, expr, true),
            Kind::String(_) | Kind::Integer(_) => {
                self.report.push(unresolved_predicate::not_a_condition(expr.span, &noun(expr)));
            }
            Kind::Call(_) | Kind::Wrapper(_) | Kind::Rejected(_) => self.form(expr),
        }
    }

    /// Reports a traversal that is used as a condition. `whole` is the span of the traversal with
    /// its negations. The suggested comparison is with `expected`.
    fn bare(&mut self, whole: Span, traversal: &Expr, expected: bool) {
        let source = self.report.quote(traversal.span);
        let diagnostic =
            unresolved_predicate::not_a_condition(traversal.span, &format!("`{source}`"));

        let boolean = source.to_lowercase();
        self.report.push(if matches!(boolean.as_str(), "true" | "false") {
            diagnostic.fix(Fix::rename(traversal.span, &boolean))
        } else if let Some(path) = self.comparable(traversal) {
            // `!` applies to the value, so the comparison replaces it.
            let edit = Edit::replace(whole, format!("{path} == {expected}"));
            diagnostic.fix(Fix::risky(format!("compare it with `{expected}`"), [edit]))
        } else {
            diagnostic
        });
    }

    /// Returns the source of a traversal if it is a valid operand. A misspelled `source` is
    /// corrected.
    fn comparable(&self, traversal: &Expr) -> Option<String> {
        let spelled = self.report.source(traversal.span);
        let mut errors = Vec::new();
        let mut report = Report { text: self.report.text, diagnostics: &mut errors };
        if path_of(traversal, PathPosition::Where, &mut report).is_some() {
            return Some(spelled.to_owned());
        }

        let fix = errors.pop()?.fix?;
        let [edit] = fix.edits.as_slice() else { return None };
        let steps = spelled.get(edit.span.len()..)?;
        (edit.text == "source").then(|| format!("source{steps}"))
    }

    /// Reports an expression that a condition cannot contain.
    fn form(&mut self, expr: &Expr) {
        if let Kind::Call(call) = &expr.kind {
            let is_query = FUNCTIONS.contains(&&*call.name.text);
            return self.report.push(invalid_expression::call(expr.span, is_query));
        }
        self.report.push_unsupported(expr, "where");
    }

    fn comparison(&mut self, expr: &Expr, binary: &Binary) {
        if let Some(diagnostic) = self.compared_with_boolean(expr.span, binary) {
            return self.report.push(diagnostic);
        }
        if let Some(inner) = as_comparison(binary.left.inside_parentheses()) {
            return self.chained(expr.span, binary, inner);
        }
        self.operand(&binary.left, binary);
        self.operand(&binary.right, binary);
    }

    fn operand(&mut self, expr: &Expr, binary: &Binary) {
        let operator = binary.operator.as_str();
        match &expr.kind {
            Kind::String(_) | Kind::Bool(_) | Kind::Integer(_) => {}
            Kind::Traversal(path) => {
                if path.steps.is_empty()
                    && let boolean @ ("true" | "false") = &*path.root.text.to_lowercase()
                {
                    let diagnostic = invalid_expression::boolean_case(&path.root, boolean);
                    return self.report.push(diagnostic);
                }
                path_of(expr, PathPosition::Where, self.report);
            }
            Kind::Call(_) | Kind::Wrapper(_) | Kind::Rejected(_) => self.form(expr),
            Kind::Not(_) => {
                let diagnostic = self.negated_operand(expr, binary);
                self.report.push(diagnostic);
            }
            Kind::Paren(inner) => {
                let simple = inner.inside_parentheses();
                if matches!(simple.kind, Kind::Call(_) | Kind::Wrapper(_) | Kind::Rejected(_)) {
                    return self.form(simple);
                }
                self.report.push(if is_operand(simple) {
                    let inner = self.report.source(simple.span);
                    unresolved_predicate::parentheses(expr.span, operator, inner)
                } else {
                    unresolved_predicate::operand(expr.span, operator, &noun(simple), None)
                });
            }
            Kind::Binary(_) => {
                let found = noun(expr);
                self.report.push(unresolved_predicate::operand(expr.span, operator, &found, None));
            }
        }
    }

    /// Returns the diagnostic for an operand that starts with `!`.
    fn negated_operand(&self, expr: &Expr, binary: &Binary) -> Diagnostic {
        let (is_negated, inner) = without_negations(expr);
        let negated = self.report.quote(inner.span);
        let sides = [&binary.left, &binary.right];
        let instead = |show: &dyn Fn(Span) -> String| {
            let [left, right] = sides.map(|side| {
                let side = without_negations(side).1.inside_parentheses();
                is_operand(side).then(|| show(side.span))
            });
            let comparison = format!("{} {} {}", left?, binary.operator.as_str(), right?);
            Some(if is_negated { format!("!({comparison})") } else { comparison })
        };

        let are_both_negated = sides.iter().all(|side| matches!(side.kind, Kind::Not(_)));
        let written = instead(&|span| self.report.source(span).to_owned());
        let whole = binary.left.span.to(binary.right.span);
        let edits = written.filter(|_| !are_both_negated).map(|text| [Edit::replace(whole, text)]);
        let shown = instead(&|span| self.report.quote(span));
        unresolved_predicate::negated_operand(expr.span, &negated, shown.as_deref())
            .fix_from_help(edits)
    }

    /// Returns the diagnostic for comparisons such as `(a > b) == true`.
    fn compared_with_boolean(&self, span: Span, binary: &Binary) -> Option<Diagnostic> {
        let (test, literal) = match (&binary.left, &binary.right) {
            (test, Expr { kind: Kind::Bool(literal), .. }) if is_test(test) => (test, *literal),
            (Expr { kind: Kind::Bool(literal), .. }, test) if is_test(test) => (test, *literal),
            _ => return None,
        };
        let holds = match binary.operator {
            Operator::Equal => literal,
            Operator::NotEqual => !literal,
            _ => return None,
        };

        // Existing parentheses are kept, so that operators next to the condition apply as before.
        let source = self.report.source(test.span);
        let instead = match (holds, &test.kind) {
            (true, _) => source.to_owned(),
            (false, Kind::Paren(_)) => format!("!{source}"),
            (false, _) => format!("!({source})"),
        };
        Some(unresolved_predicate::compared_with_boolean(span, literal, instead))
    }

    /// Reports `a < x < b`, where `inner` is the left side of `outer`.
    fn chained(&mut self, span: Span, outer: &Binary, inner: &Binary) {
        if matches!(outer.left.kind, Kind::Paren(_)) {
            let instead = match outer.operator {
                Operator::Equal if is_test(&outer.right) => Some("(a && b) || (!a && !b)"),
                Operator::NotEqual if is_test(&outer.right) => Some("(a && !b) || (!a && b)"),
                _ => None,
            };
            let span = outer.left.span;
            let operator = outer.operator.as_str();
            let found = "a comparison";
            let diagnostic = unresolved_predicate::operand(span, operator, found, instead);
            return self.report.push(diagnostic);
        }

        let is_plain = [&inner.left, &inner.right, &outer.right].into_iter().all(is_operand);
        let edit = is_plain.then(|| Edit::replace(span, unchained(outer, inner, self.report)));
        self.report.push(unresolved_predicate::chained(span, edit));
    }
}

/// Checks whether `expr` is a literal or a traversal.
fn is_operand(expr: &Expr) -> bool {
    matches!(expr.kind, Kind::Integer(_) | Kind::String(_) | Kind::Bool(_) | Kind::Traversal(_))
}

/// Returns `expr` without leading negations, and whether their number is odd.
fn without_negations<'e, 't>(expr: &'e Expr<'t>) -> (bool, &'e Expr<'t>) {
    let mut negated = false;
    let mut expr = expr;
    while let Kind::Not(inner) = &expr.kind {
        negated = !negated;
        expr = inner;
    }
    (negated, expr)
}

/// Checks whether `expr` is a comparison or a logical operation, possibly in parentheses.
fn is_test(expr: &Expr) -> bool {
    matches!(expr.inside_parentheses().kind, Kind::Binary(_))
}
