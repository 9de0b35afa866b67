//! Assertions: the conditions in `assert` of policies.
//!
//! ```hcl
//! assert = exists(contexts(rf.context.network)) && length(relations(aws.relation.reads)) < 3
//! ```
//!
//! Every subexpression is a Boolean or a number. A *query* is a call of `contexts`, `relations` or `contributions`.
//! Queries are only allowed as arguments of `exists` and `length`.

use super::chain::{as_comparison, unchained};
use super::operand::noun;
use super::punctuation::Expected;
use super::reference::{Position, check_symbol, not_a_reference, starts_path};
use super::symbol::{Symbol, SymbolKind};
use super::{Report, form, habits, limits};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, apply};
use crate::languages::rootform::expression::{ParsedExpr, Size};
use crate::messages::invalid_policy::{self, CODE, ExpectedOperand};
use crate::messages::{invalid_reference, unresolved_predicate};
use crate::semantic::condition::expr::{Binary, Call, Expr, Kind, Operator, StepKind, Traversal};
use crate::semantic::condition::signs::{parentheses, without_parentheses};
use crate::span::Span;

/// Result of the check of an assertion. It is incomplete if the assertion has errors.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Assertion<'t> {
    /// Size of the expression, if it is within the limits.
    pub(crate) size: Option<Size>,
    /// Whether Rootform accepts the assertion.
    pub(crate) fits: bool,
    /// Queries in source order.
    pub(crate) queries: Vec<Query<'t>>,
}

/// Query for facts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Query<'t> {
    /// Span of the call.
    pub(crate) span: Span,
    /// Symbols that the query refers to.
    pub(crate) symbols: Vec<Symbol<'t>>,
}

/// The type of a part of an assertion.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum AssertionType {
    Boolean,
    Number,
}

/// How the result of a part of an assertion is used, according to the nearest binary operator around it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ResultUse {
    /// There is no such operator, or it is `&&` or `||`, or it compares the result with a boolean.
    Condition,
    /// The operator compares the result with a number.
    Number,
    /// The operator compares the result with something that is neither, such as `null`.
    InvalidComparison,
}

impl ResultUse {
    const fn expected(self) -> ExpectedOperand {
        match self {
            Self::Condition => ExpectedOperand::Boolean,
            Self::Number => ExpectedOperand::Number,
            Self::InvalidComparison => ExpectedOperand::Either,
        }
    }
}

/// Functions that assertions can call.
pub(super) const FUNCTIONS: [&str; 5] =
    ["exists", "length", "contexts", "relations", "contributions"];
const QUERIES: [&str; 3] = ["contexts", "relations", "contributions"];

/// Reports errors in an assertion and returns what it contains.
pub(crate) fn assertion<'t>(parsed: &ParsedExpr<'t>, report: &mut Report) -> Assertion<'t> {
    let first_diagnostic = report.diagnostics.len();
    let Some(size) = limits::check_condition_size(parsed, CODE, report) else {
        return Assertion::default();
    };

    if let Some(error) = form::syntax_error(parsed, "assert") {
        report.push(error);
        return Assertion { size: Some(size), ..Assertion::default() };
    }

    let expr = parsed.expr.unwrapped();
    let mut checker = AssertionChecker { report, queries: Vec::new() };
    if checker.infer(expr, ResultUse::Condition) == Some(AssertionType::Number) {
        checker.report.push(invalid_policy::non_boolean_operand(expr.span, "assert"));
    }

    let queries = checker.queries;
    let fits = report.diagnostics.len() == first_diagnostic;
    if !fits {
        habits::add_fixes(parsed, Expected::Assert, first_diagnostic, report);
    }
    Assertion { size: Some(size), fits, queries }
}

struct AssertionChecker<'a, 'r, 't> {
    report: &'a mut Report<'r>,
    queries: Vec<Query<'t>>,
}

impl<'t> AssertionChecker<'_, '_, 't> {
    /// Returns the type of `expr`, or reports why it is invalid.
    fn infer(&mut self, expr: &Expr<'t>, usage: ResultUse) -> Option<AssertionType> {
        let expr = expr.inside_parentheses();

        match &expr.kind {
            Kind::Bool(_) => Some(AssertionType::Boolean),
            Kind::Integer(_) => Some(AssertionType::Number),
            Kind::Paren(inner) => self.infer(inner, usage),
            Kind::Not(inner) => {
                self.expect(inner, AssertionType::Boolean, "!", ResultUse::Condition)
            }
            Kind::Binary(binary) => self.infer_binary(expr.span, binary),
            Kind::Call(call) => self.infer_call(expr.span, call, usage),
            Kind::Rejected(_) | Kind::Wrapper(_) => {
                self.report.push_unsupported(expr, "assert");
                None
            }
            Kind::String(text) => {
                self.report.push(invalid_policy::string_operand(expr.span, text, usage.expected()));
                None
            }
            Kind::Traversal(traversal) => {
                let source = self.report.quote(expr.span);
                self.report.push(if starts_path(&traversal.root.text) {
                    invalid_policy::path_as_value(expr.span, &source, usage.expected())
                } else {
                    invalid_policy::reference_as_value(expr.span, &source, usage.expected())
                });
                None
            }
        }
    }

    /// Like [`Self::infer`], for an operand that `operator` requires to have the type `expected`.
    fn expect(
        &mut self,
        operand: &Expr<'t>,
        expected: AssertionType,
        operator: &str,
        usage: ResultUse,
    ) -> Option<AssertionType> {
        let actual = self.infer(operand, usage)?;
        if actual == expected {
            return Some(actual);
        }

        self.report.push(match actual {
            AssertionType::Number => invalid_policy::non_boolean_operand(operand.span, operator),
            AssertionType::Boolean => invalid_policy::non_numeric_operand(operand.span, operator),
        });
        None
    }

    /// Checks both operands of the operation at `span`, even if the first is invalid.
    fn infer_binary(&mut self, span: Span, binary: &Binary<'t>) -> Option<AssertionType> {
        let Binary { left, operator, right, .. } = binary;

        // 1 < length(facts) < 3
        let left_type = if operator.is_ordering()
            && let Some(inner) = as_comparison(left)
        {
            self.report_chain(span, binary, inner);
            None
        } else {
            self.infer_operand(left, *operator, right)
        };
        let right_type = self.infer_operand(right, *operator, left);

        // exists(facts) == 1
        if left_type? != right_type? {
            self.report.push(invalid_policy::different_types(left.span.to(right.span)));
            return None;
        }
        Some(AssertionType::Boolean)
    }

    /// Returns the type of an `operand`, or reports why `operator` does not accept it beside the `other` operand.
    fn infer_operand(
        &mut self,
        operand: &Expr<'t>,
        operator: Operator,
        other: &Expr<'t>,
    ) -> Option<AssertionType> {
        let symbol = operator.as_str();
        if operator.is_logical() {
            self.expect(operand, AssertionType::Boolean, symbol, ResultUse::Condition)
        } else if operator.is_ordering() {
            self.expect(operand, AssertionType::Number, symbol, ResultUse::Number)
        } else {
            // `==` and `!=` accept both types.
            let usage = match &other.bare().kind {
                Kind::Bool(_) | Kind::Not(_) | Kind::Binary(_) => ResultUse::Condition,
                Kind::Call(call) if call.name.text == "exists" => ResultUse::Condition,
                // Two queries with the same length need not find the same things.
                Kind::Call(call) if is_query(call) && is_call_of_query(operand) => {
                    ResultUse::InvalidComparison
                }
                Kind::Integer(_) | Kind::Call(_) => ResultUse::Number,
                _ => ResultUse::InvalidComparison,
            };
            self.infer(operand, usage)
        }
    }

    /// Reports `a < x < b` at `span`, where `inner` is the left side of `outer`.
    fn report_chain(&mut self, span: Span, outer: &Binary<'t>, inner: &Binary<'t>) {
        // A mistake in `a < x` is reported first.
        if self.infer(&outer.left, ResultUse::Number).is_none() {
            return;
        }

        let edit = Edit::replace(span, unchained(outer, inner, self.report));
        let diagnostic = unresolved_predicate::chained(outer.left.span, Some(edit));
        self.report.push(diagnostic.under(invalid_policy::NAME, CODE));
    }

    fn infer_call(
        &mut self,
        span: Span,
        call: &Call<'t>,
        usage: ResultUse,
    ) -> Option<AssertionType> {
        let function = &*call.name.text;
        let result = match function {
            "exists" => AssertionType::Boolean,
            "length" => AssertionType::Number,
            _ if is_query(call) => {
                self.report_bare_query(span, function, usage);
                return None;
            }
            _ => {
                self.report.push(invalid_policy::unknown_function(&call.name, &FUNCTIONS));

                // Otherwise, correcting the name would uncover these errors, and be blamed for them.
                for argument in &call.arguments {
                    if let Kind::Call(query) = &argument.kind
                        && is_query(query)
                    {
                        self.check_query(argument.span, query);
                    }
                }
                return None;
            }
        };

        // length(facts >= 1)
        if function == "length"
            && let [argument] = call.arguments.as_slice()
            && let Some(comparison) = leading_comparison(argument)
            && is_call_of_query(&comparison.left)
        {
            let parenthesis = Span { start: argument.span.end, end: span.end };
            let diagnostic =
                invalid_policy::late_parenthesis(parenthesis, comparison.operator.as_str());
            self.report.push(diagnostic.fix_from_help(self.move_parenthesis(span, call)));
            return None;
        }

        let first_diagnostic = self.report.diagnostics.len();
        if let Some(ellipsis) = call.expanded {
            self.report.push(invalid_policy::expanded(ellipsis, function));
        } else if let [argument] = call.arguments.as_slice() {
            self.check_argument(function, argument);
        } else {
            let count = call.arguments.len();
            self.report.push(invalid_policy::arguments(span, function, "one query", count));
        }

        if self.report.diagnostics.len() > first_diagnostic
            && let Some(edits) = self.move_parenthesis(span, call)
        {
            self.report.diagnostics[first_diagnostic]
                .set_fix(Fix::unsafe_edits("move the `)`", edits));
        }
        Some(result)
    }

    /// Returns the edits that move one `)` in the `call` of `exists` or `length` at `span`, if that makes it valid.
    fn move_parenthesis(&self, span: Span, call: &Call<'t>) -> Option<[Edit; 2]> {
        let last_byte = |span: Span| Span { start: span.end - 1, ..span };
        let edits = match &call.arguments[..] {
            // exists(contexts(rf.context.network), rf.concept.subnet)
            [query, subject] if is_call_of_query(query) => {
                [Edit::delete(last_byte(query.span)), Edit::insert(subject.span.end as usize, ")")]
            }
            // `length(facts > 0)`. After a `!`, the move would change what is negated.
            [argument] if !self.report.text[..span.start as usize].trim_end().ends_with('!') => {
                let query = first_operand(argument);
                if query.span == argument.span || !is_call_of_query(query) {
                    return None;
                }
                [Edit::insert(query.span.end as usize, ")"), Edit::delete(last_byte(span))]
            }
            _ => return None,
        };

        let in_call = edits.clone().map(|Edit { span: at, text }| {
            Edit::replace(Span { start: at.start - span.start, end: at.end - span.start }, text)
        });
        let corrected = apply(self.report.source(span), &in_call)?;
        let accepts = |code: &str| Expected::Assert.accepts_source(code);
        (accepts(&corrected) || accepts(&format!("{corrected} > 0"))).then_some(edits)
    }

    /// Reports a query that is not inside of `exists` or `length`.
    fn report_bare_query(&mut self, span: Span, query: &str, usage: ResultUse) {
        let source = self.report.quote(span);
        let diagnostic = invalid_policy::bare_query(span, query);

        let function = match usage {
            ResultUse::Condition => "exists",
            ResultUse::Number => "length",
            ResultUse::InvalidComparison => {
                let help =
                    format!("replace the whole comparison with `exists({source})` or its negation");
                return self.report.push(diagnostic.help(help));
            }
        };
        let edits = Edit::around(span, format!("{function}("), ")");
        self.report.push(
            diagnostic.fix(Fix::unsafe_edits(format!("write `{function}({source})`"), edits)),
        );
    }

    /// Checks the argument of `exists` or `length`, which must be a query.
    fn check_argument(&mut self, function: &str, argument: &Expr<'t>) {
        match &argument.kind {
            Kind::Call(call) if is_query(call) => self.check_query(argument.span, call),
            Kind::Call(call) if !FUNCTIONS.contains(&&*call.name.text) => {
                self.report.push(invalid_policy::unknown_function(&call.name, &FUNCTIONS));
            }
            Kind::Rejected(_) | Kind::Wrapper(_) => {
                self.report.push_unsupported(argument, "assert");
            }
            _ => self.report.push(self.not_a_query(function, argument)),
        }
    }

    /// Checks and records a call such as `contexts(rf.context.network, aws.concept.vpc)`.
    fn check_query(&mut self, span: Span, call: &Call<'t>) {
        let query = &*call.name.text;
        if let Some(ellipsis) = call.expanded {
            self.report.push(invalid_policy::expanded(ellipsis, query));
            return;
        }

        let (positions, description): (&[Position], _) = match query {
            "contexts" => (
                &[Position::Contexts, Position::Subject],
                "a context, optionally followed by a concept or a rule",
            ),
            "relations" => (
                &[Position::Relations, Position::Subject],
                "a relation, optionally followed by a concept or a rule",
            ),
            _ => (&[Position::Subject], "one concept or rule"),
        };

        let count = call.arguments.len();
        if count == 0 || count > positions.len() {
            self.report.push(invalid_policy::arguments(span, query, description, count));
            return;
        }

        if let [first, second] = &call.arguments[..]
            && self.is_reference(first, positions[1])
            && self.is_reference(second, positions[0])
        {
            let [old_first, old_second] =
                [first, second].map(|argument| self.report.source(argument.span));
            let edits =
                [Edit::replace(first.span, old_second), Edit::replace(second.span, old_first)];
            self.report.push(invalid_reference::swapped_arguments(
                first.span.to(second.span),
                query,
                edits,
            ));
            return;
        }

        let mut symbols = Vec::new();
        for (argument, &position) in call.arguments.iter().zip(positions) {
            symbols.extend(self.check_reference(argument, position));
        }
        self.queries.push(Query { span, symbols });
    }

    /// Checks whether an argument of a query would be valid at a `position`.
    fn is_reference(&self, argument: &Expr<'t>, position: Position) -> bool {
        let Kind::Traversal(traversal) = &argument.kind else { return false };
        let report = &mut Report { text: self.report.text, diagnostics: &mut Vec::new() };
        check_symbol(argument.span, traversal, position, report).is_some()
    }

    /// Returns the symbol in an argument of a query, or reports why the argument is invalid.
    fn check_reference(&mut self, argument: &Expr<'t>, position: Position) -> Option<Symbol<'t>> {
        match &argument.kind {
            Kind::Traversal(traversal) => {
                return check_symbol(argument.span, traversal, position, self.report);
            }
            Kind::Rejected(_) | Kind::Wrapper(_) => {
                self.report.push_unsupported(argument, "assert");
            }
            Kind::Paren(_) => self.report.push(self.parenthesized_argument(argument)),
            _ => {
                let diagnostic = not_a_reference(argument, position, self.report);
                self.report.push(diagnostic.under(invalid_policy::NAME, CODE));
            }
        }
        None
    }

    /// Returns the diagnostic for an argument of `exists` or `length` that is not a query.
    fn not_a_query(&self, function: &str, argument: &Expr) -> Diagnostic {
        let inner = argument.inside_parentheses();

        let description = match &inner.kind {
            // exists((contexts(rf.context.network)))
            Kind::Call(call) if is_query(call) => return self.parenthesized_argument(argument),
            Kind::Call(call) => format!("`{}(…)`", call.name.text),
            Kind::Traversal(traversal) => {
                let source = self.report.quote(inner.span);

                // exists(rf.context.network)
                if let Some(query) = query_for(traversal) {
                    // A concept or a rule can also be meant as the target of a context or a relation.
                    let edits = (query != "contributions")
                        .then(|| Edit::around(inner.span, format!("{query}("), ")"));
                    return invalid_policy::missing_query(argument.span, function, query, &source)
                        .fix_from_help(edits);
                }
                format!("`{source}`")
            }
            _ => noun(argument),
        };

        invalid_policy::not_a_query(argument.span, function, &description)
    }

    /// Returns the diagnostic for an argument in parentheses.
    fn parenthesized_argument(&self, argument: &Expr) -> Diagnostic {
        let (pairs, _) = parentheses(argument);
        let removals: Vec<Edit> = pairs
            .into_iter()
            .flat_map(|pair| without_parentheses(self.report.text, pair))
            .collect();
        invalid_policy::parentheses(argument.span).fix_from_help(Some(removals))
    }
}

/// Returns the comparison that `expr` starts with, as in `a >= 1 && b`.
fn leading_comparison<'e, 't>(expr: &'e Expr<'t>) -> Option<&'e Binary<'t>> {
    match &expr.kind {
        Kind::Binary(binary) if binary.operator.is_logical() => leading_comparison(&binary.left),
        _ => as_comparison(expr),
    }
}

/// Returns the `a` in `a > 0 && b`.
fn first_operand<'e, 't>(expr: &'e Expr<'t>) -> &'e Expr<'t> {
    match &expr.kind {
        Kind::Binary(binary) => first_operand(&binary.left),
        _ => expr,
    }
}

fn is_query(call: &Call) -> bool {
    QUERIES.contains(&&*call.name.text)
}

fn is_call_of_query(expr: &Expr) -> bool {
    matches!(&expr.bare().kind, Kind::Call(call) if is_query(call))
}

/// Returns the query function for the kind of symbol that a reference refers to.
fn query_for(traversal: &Traversal) -> Option<&'static str> {
    let StepKind::Attribute(kind) = &traversal.steps.first()?.kind else { return None };
    Some(match SymbolKind::from_word(&kind.text)? {
        SymbolKind::Context => "contexts",
        SymbolKind::Relation => "relations",
        SymbolKind::Concept | SymbolKind::Rule => "contributions",
    })
}
