//! Assertions: the conditions in `assert` of policies.
//!
//! Every subexpression is a Boolean or a number. Queries are only allowed as arguments of `exists`
//! and `length`.

use super::chain::{as_comparison, unchained};
use super::operand::noun;
use super::reference::{PATHS, Position, not_a_reference, symbol};
use super::symbol::{Symbol, SymbolKind};
use super::{Report, fits, form, limits};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_policy::{self, CODE};
use crate::messages::unresolved_predicate;
use crate::rootform::condition_syntax::{parentheses, without_parentheses};
use crate::rootform::expression::{
    Binary, Call, Expr, Kind, ParsedExpr, Size, StepKind, Traversal,
};
use crate::span::Span;

/// Result of the check of an assertion. It is incomplete if the assertion has errors.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Assertion<'t> {
    /// Size of the expression, if it is within the limits.
    pub size: Option<Size>,
    /// Whether Rootform accepts the assertion.
    pub fits: bool,
    /// Queries in source order.
    pub queries: Vec<Query<'t>>,
}

/// Query for facts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Query<'t> {
    /// Span of the call.
    pub span: Span,
    /// Symbols that the query refers to.
    pub symbols: Vec<Symbol<'t>>,
}

/// Type of a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Type {
    Boolean,
    Number,
}

/// Functions that assertions can call.
pub(super) const FUNCTIONS: [&str; 5] =
    ["exists", "length", "contexts", "relations", "contributions"];
const QUERIES: [&str; 3] = ["contexts", "relations", "contributions"];

/// Reports errors in an assertion and returns what it contains.
pub fn assertion<'t>(parsed: &ParsedExpr<'t>, report: &mut Report) -> Assertion<'t> {
    let mut found = Assertion::default();
    let before = report.diagnostics.len();
    let Some(size) = limits::within(parsed, CODE, report) else { return found };
    found.size = Some(size);
    if let Some(error) = form::syntax_error(parsed, "assert") {
        report.push(error);
        return found;
    }

    let expr = parsed.expr.unwrapped();
    let mut typing = Typing { report, queries: Vec::new(), is_in_comparison: false };
    if typing.value(expr) == Some(Type::Number) {
        typing.report.push(invalid_policy::number(expr.span, "assert"));
    }
    found.queries = typing.queries;
    found.fits = fits(&report.diagnostics[before..]);
    found
}

struct Typing<'a, 'r, 't> {
    report: &'a mut Report<'r>,
    queries: Vec<Query<'t>>,
    /// Whether the nearest binary operator around the current expression is a comparison.
    is_in_comparison: bool,
}

impl<'t> Typing<'_, '_, 't> {
    /// Returns the type of `expr`, or reports why it is invalid.
    fn value(&mut self, expr: &Expr<'t>) -> Option<Type> {
        let expr = expr.inside_parentheses();
        match &expr.kind {
            Kind::Bool(_) => Some(Type::Boolean),
            Kind::Integer(_) => Some(Type::Number),
            Kind::Paren(inner) => self.value(inner),
            Kind::Not(inner) => self.typed(inner, Type::Boolean, "!").then_some(Type::Boolean),
            Kind::Binary(binary) => {
                let outer =
                    std::mem::replace(&mut self.is_in_comparison, !binary.operator.is_logical());
                let is_valid = self.binary(expr, binary);
                self.is_in_comparison = outer;
                is_valid.then_some(Type::Boolean)
            }
            Kind::Call(call) => self.call(expr, call),
            Kind::Rejected(_) | Kind::Wrapper(_) => {
                self.report.push_unsupported(expr, "assert");
                None
            }
            Kind::String(text) => {
                self.report.push(invalid_policy::string(expr.span, text));
                None
            }
            Kind::Traversal(traversal) => {
                let source = self.report.quote(expr.span);
                let is_path = PATHS.contains(&&*traversal.root.text);
                self.report.push(invalid_policy::traversal(expr.span, &source, is_path));
                None
            }
        }
    }

    /// Checks that `expr` has the type `expected`, which `operator` requires.
    fn typed(&mut self, expr: &Expr<'t>, expected: Type, operator: &str) -> bool {
        let Some(found) = self.value(expr) else { return false };
        if found != expected {
            self.report.push(match expected {
                Type::Boolean => invalid_policy::number(expr.span, operator),
                Type::Number => invalid_policy::boolean(expr.span, operator),
            });
        }
        found == expected
    }

    /// Checks the types of the operands.
    fn binary(&mut self, expr: &Expr<'t>, binary: &Binary<'t>) -> bool {
        let operator = binary.operator.as_str();
        if binary.operator.is_logical() {
            let left = self.typed(&binary.left, Type::Boolean, operator);
            self.typed(&binary.right, Type::Boolean, operator) && left
        } else if binary.operator.is_ordering() {
            let left = match as_comparison(&binary.left) {
                Some(inner) => self.chained(expr.span, binary, inner),
                None => self.typed(&binary.left, Type::Number, operator),
            };
            self.typed(&binary.right, Type::Number, operator) && left
        } else {
            let left = self.value(&binary.left);
            let right = self.value(&binary.right);
            let (Some(left), Some(right)) = (left, right) else { return false };
            if left != right {
                let span = binary.left.span.to(binary.right.span);
                self.report.push(invalid_policy::different_types(span));
            }
            left == right
        }
    }

    /// Reports `a < x < b` at `whole`, where `inner` is the left side of `outer`. Returns `false`, as
    /// the left side is not a number.
    fn chained(&mut self, whole: Span, outer: &Binary<'t>, inner: &Binary<'t>) -> bool {
        if self.value(&outer.left).is_some() {
            let edit = Edit::replace(whole, unchained(outer, inner, self.report));
            let diagnostic = unresolved_predicate::chained(outer.left.span, Some(edit));
            self.report.push(diagnostic.under(invalid_policy::NAME, CODE));
        }
        false
    }

    fn call(&mut self, expr: &Expr<'t>, call: &Call<'t>) -> Option<Type> {
        let name = &*call.name.text;
        let result = match name {
            "exists" => Type::Boolean,
            "length" => Type::Number,
            _ if QUERIES.contains(&name) => {
                let source = self.report.quote(expr.span);
                // A query that is compared with a number needs `length()`.
                let edits =
                    (!self.is_in_comparison).then(|| Edit::around(expr.span, "exists(", ")"));
                self.report.push(
                    invalid_policy::bare_query(expr.span, name, &source).fix_from_help(edits),
                );
                return None;
            }
            _ => {
                self.unknown_function(call);
                return None;
            }
        };

        if self.expanded(call) {
            return Some(result);
        }
        let [argument] = call.arguments.as_slice() else {
            let count = call.arguments.len();
            self.report.push(invalid_policy::arguments(expr.span, name, "one query", count));
            return Some(result);
        };
        self.query(name, argument);
        Some(result)
    }

    fn unknown_function(&mut self, call: &Call) {
        self.report.push(invalid_policy::unknown_function(&call.name, &FUNCTIONS));
    }

    /// Reports a `...` after the last argument. Returns whether there is one.
    fn expanded(&mut self, call: &Call) -> bool {
        let Some(span) = call.expanded else { return false };
        self.report.push(invalid_policy::expanded(span, &call.name.text));
        true
    }

    /// Checks the argument of `exists` or `length`, which must be a query.
    fn query(&mut self, function: &str, expr: &Expr<'t>) {
        let call = match &expr.kind {
            Kind::Call(call) if QUERIES.contains(&&*call.name.text) => call,
            Kind::Call(call) if !FUNCTIONS.contains(&&*call.name.text) => {
                return self.unknown_function(call);
            }
            Kind::Rejected(_) | Kind::Wrapper(_) => {
                return self.report.push_unsupported(expr, "assert");
            }
            _ => return self.not_a_query(function, expr),
        };
        if self.expanded(call) {
            return;
        }

        let (positions, needs): (&[Position], _) = match &*call.name.text {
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
            let name = &call.name.text;
            self.report.push(invalid_policy::arguments(expr.span, name, needs, count));
            return;
        }

        let mut symbols = Vec::new();
        for (argument, position) in call.arguments.iter().zip(positions) {
            symbols.extend(self.symbol(argument, *position));
        }
        self.queries.push(Query { span: expr.span, symbols });
    }

    /// Reports an argument of `exists` or `length` that is not a query.
    fn not_a_query(&mut self, function: &str, expr: &Expr) {
        let bare = expr.inside_parentheses();
        let source = self.report.quote(bare.span);
        self.report.push(match &bare.kind {
            Kind::Call(call) if QUERIES.contains(&&*call.name.text) => self.parentheses(expr),
            Kind::Traversal(traversal) => {
                let query = query_for(traversal).map(|query| (query, &*source));
                let edits =
                    query.map(|(query, _)| Edit::around(bare.span, format!("{query}("), ")"));
                invalid_policy::not_a_query(expr.span, function, &format!("`{source}`"), query)
                    .fix_from_help(edits)
            }
            Kind::Call(call) => {
                let found = format!("`{}(…)`", call.name.text);
                invalid_policy::not_a_query(expr.span, function, &found, None)
            }
            _ => invalid_policy::not_a_query(expr.span, function, &noun(expr), None),
        });
    }

    /// Returns the diagnostic for an argument in parentheses.
    fn parentheses(&self, argument: &Expr) -> Diagnostic {
        let (pairs, _) = parentheses(argument);
        let removals =
            pairs.into_iter().flat_map(|pair| without_parentheses(self.report.text, pair));
        invalid_policy::parentheses(argument.span).fix_from_help(Some(removals.collect::<Vec<_>>()))
    }

    fn symbol(&mut self, argument: &Expr<'t>, position: Position) -> Option<Symbol<'t>> {
        match &argument.kind {
            Kind::Traversal(traversal) => symbol(argument, traversal, position, self.report),
            Kind::Rejected(_) | Kind::Wrapper(_) => {
                self.report.push_unsupported(argument, "assert");
                None
            }
            Kind::Paren(_) => {
                self.report.push(self.parentheses(argument));
                None
            }
            _ => {
                let diagnostic = not_a_reference(argument, position, self.report);
                self.report.push(diagnostic.under(invalid_policy::NAME, CODE));
                None
            }
        }
    }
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
