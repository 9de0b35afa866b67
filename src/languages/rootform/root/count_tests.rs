//! The numbers of facts that an assertion accepts.
//!
//! ```hcl
//! assert = exists(contexts(a)) && (!exists(relations(b)) || length(relations(c)) < 3)
//! ```
//!
//! This assertion has three *tests*, which accept the counts from 1, the count 0, and the counts up to 2. They form two
//! *clauses*. For the policy to pass, at least one test in each clause must be true.

use super::SymbolId;
use super::policy_index::QueryIndex;
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::semantic::condition::{Integers, Subject, verdict};
use crate::span::Span;
use smallvec::SmallVec;
use std::ops::Range;

/// The tests in an assertion.
#[derive(Clone, Default, Debug)]
pub(crate) struct CountTests {
    pub(crate) all: Vec<CountTest>,
    /// Ranges of `all`. Tests in an `&&` inside an `||` are in no clause.
    clauses: SmallVec<[Range<usize>; 2]>,
    /// Whether the policy can fail although all its clauses hold.
    pub(super) has_other_conditions: bool,
}

/// A part of an assertion that only depends on one query, or that compares the lengths of two.
#[derive(Clone, Debug)]
pub(crate) struct CountTest {
    pub(crate) span: Span,
    /// An index into the queries of the policy.
    pub(super) query: usize,
    /// The second query in `length(a) < length(b)`.
    pub(super) compared_with: Option<usize>,
    /// The counts that it accepts, after applying the negations around it. For two queries, -1, 0, and 1 stand for
    /// less, equal, and greater.
    pub(crate) accepted: Integers,
}

/// The arguments of the queries in a [`CountTest`]. The first argument also determines the function.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct CountSubject<'a> {
    pub(super) query: [Option<SymbolId<'a>>; 2],
    pub(super) compared_with: Option<[Option<SymbolId<'a>>; 2]>,
}

impl CountTests {
    pub(super) fn of(assertion: &Expr, queries: &[QueryIndex]) -> Self {
        let mut collector = TestCollector { queries, tests: Self::default() };
        collector.add(assertion, false, true);
        collector.tests
    }

    pub(crate) fn clauses(&self) -> impl Iterator<Item = &[CountTest]> {
        self.clauses.iter().map(|range| &self.all[range.clone()])
    }
}

struct TestCollector<'a> {
    queries: &'a [QueryIndex],
    tests: CountTests,
}

impl TestCollector<'_> {
    /// Adds the tests in `expr`, and returns whether they form one clause. If the policy cannot pass without `expr`,
    /// it `is_required`, and its clauses are recorded.
    fn add(&mut self, expr: &Expr, is_negated: bool, is_required: bool) -> bool {
        let start = self.tests.all.len();

        let is_clause = match (self.read_test(expr, is_negated), &expr.bare().kind) {
            (Some(test), _) => {
                self.tests.all.push(test);
                true
            }
            (None, Kind::Not(inner)) => return self.add(inner, !is_negated, is_required),
            (None, Kind::Binary(binary)) if binary.operator.is_logical() => {
                // `!(a || b)` is `!a && !b`.
                let needs_both = (binary.operator == Operator::And) != is_negated;
                let left = self.add(&binary.left, is_negated, is_required && needs_both);
                let right = self.add(&binary.right, is_negated, is_required && needs_both);
                if needs_both {
                    return false;
                }
                left && right
            }
            _ => false,
        };

        if is_clause && is_required {
            self.tests.clauses.push(start..self.tests.all.len());
        }
        self.tests.has_other_conditions |= is_required && !is_clause;
        is_clause
    }

    fn read_test(&self, expr: &Expr, is_negated: bool) -> Option<CountTest> {
        let (subject, verdict) = verdict(expr)?;
        let query_in =
            |call: &Expr| self.queries.iter().position(|query| call.span.covers(query.span));

        let (query, compared_with) = match subject {
            Subject::Value(call) => (query_in(call)?, None),
            Subject::Comparison(left, right) => (query_in(left)?, Some(query_in(right)?)),
        };
        let accepted = if is_negated { verdict.fails } else { verdict.holds }.integers;
        Some(CountTest { span: expr.bare().span, query, compared_with, accepted })
    }
}
