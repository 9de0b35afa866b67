//! Tests for `null` that do not protect the other operand in older releases, which evaluate both operands.
//!
//! ```hcl
//! condition = var.zones == null || length(var.zones) > 0 # `length` fails for `null`
//! condition = var.zones == null ? true : length(var.zones) > 0 # works in all releases
//! ```
//!
//! A *chain* is a sequence of operands with the same logical operator, such as `a || b || c`.

use super::null_reference::TestedReference;
use super::{Feature, FeatureSearch};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::tool::features::SHORT_CIRCUIT;
use crate::semantic::types::StepBudget;
use crate::span::Span;
use crate::syntax::document::Expressions;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::{ExpressionReach, null_test, visit_parts};
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOperator, Expression};
use std::rc::Rc;

/// Finds the operands in a file that fail for `null` unless the release ignores their failure.
pub(super) fn find(file: FileId, expressions: Expressions<'_>, search: &mut FeatureSearch<'_>) {
    let tests = collect_tests(search.context, file, expressions);
    for test in &tests.ineffective {
        // Another test in the same block, such as one in its `count`, may already rule out `null`.
        if tests.outside_of_chains.iter().any(|other| other.may_be_same_as(&test.tested_value)) {
            continue;
        }

        search.add(test.feature(), SHORT_CIRCUIT, file, test.failing_operand);
    }
}

fn collect_tests(
    context: &ModuleContext<'_>,
    file: FileId,
    expressions: Expressions<'_>,
) -> NullTests {
    let budget = Rc::new(StepBudget::for_size(expressions.document.text().len()));
    let mut tests = NullTests::default();

    // Fast path: a value without the word `null` has no such test, and need not be parsed.
    let may_have_test = |source: &str| source.contains("null");
    expressions.visit_trees(may_have_test, |tree| {
        let mut collector = NullTestCollector {
            context,
            file,
            tree,
            budget: &budget,
            tests: &mut tests,
            visited_in_chains: HashSet::default(),
        };
        visit_parts(tree.expression(), &mut |part, reach| collector.visit(part, reach));
    });

    tests
}

/// The tests for `null` in one file.
#[derive(Default)]
struct NullTests {
    ineffective: Vec<IneffectiveTest>,
    /// The values in the tests that are not operands of `&&` or `||`.
    outside_of_chains: Vec<TestedValue>,
}

/// A test in a chain of `&&` or `||`, next to an operand that fails in spite of the test.
struct IneffectiveTest {
    tested_value: TestedValue,
    /// The tested reference as text, such as `var.zones`.
    path: String,
    operator: ChainOperator,
    failing_operand: Span,
}

impl IneffectiveTest {
    fn feature(&self) -> Feature {
        Feature::ShortCircuit {
            reference: self.path.clone(),
            result_for_null: self.operator == ChainOperator::Or,
        }
    }
}

/// The operator between the operands of a chain.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ChainOperator {
    And,
    Or,
}

impl ChainOperator {
    const fn of(operator: BinaryOperator) -> Option<Self> {
        match operator {
            BinaryOperator::And => Some(Self::And),
            BinaryOperator::Or => Some(Self::Or),
            _ => None,
        }
    }

    /// Returns the comparison with which a `null` decides the result: `x == null || …` and `x != null && …`.
    const fn deciding_comparison(self) -> BinaryOperator {
        match self {
            Self::And => BinaryOperator::NotEq,
            Self::Or => BinaryOperator::Eq,
        }
    }
}

/// What is needed to tell whether two tests in a file are about the same value, such as `var.rule.port`.
struct TestedValue {
    /// The declaration that contains the test.
    declaration: Option<DeclarationId>,
    /// The last name in the reference, such as `port`.
    last_name: String,
    /// The whole reference, if it starts with `var`.
    variable_path: Option<String>,
}

impl TestedValue {
    /// Checks whether two tests may be about the same value. In one block, `rule.port` and `each.value.port` can be the
    /// same value, but `var.a.port` and `var.b.port` cannot.
    fn may_be_same_as(&self, other: &Self) -> bool {
        if let Some(variable_path) = &self.variable_path
            && let Some(other_path) = &other.variable_path
            && variable_path != other_path
        {
            return false;
        }
        self.declaration == other.declaration && self.last_name == other.last_name
    }
}

/// A visitor that adds the tests in one value to the tests of its file.
struct NullTestCollector<'a> {
    context: &'a ModuleContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    budget: &'a Rc<StepBudget>,
    tests: &'a mut NullTests,
    /// The spans of the operations that were already checked as a part of a chain.
    visited_in_chains: HashSet<Span>,
}

impl NullTestCollector<'_> {
    fn visit(&mut self, part: &Expression, reach: ExpressionReach<'_>) {
        let Some(operation) = part.as_binary_op() else { return };
        if reach.is_caught || self.visited_in_chains.contains(&self.tree.span_of(part)) {
            return;
        }

        if let Some(operator) = ChainOperator::of(*operation.operator) {
            let mut operands = Vec::new();
            self.collect_operands(part, operator, &mut operands);
            if let Some(test) = self.find_ineffective_test(&operands, operator) {
                self.tests.ineffective.push(test);
            }
        } else if let Some((expression, _comparison)) = null_test(part)
            && let Some(reference) = TestedReference::new(expression, self.tree)
        {
            let tested_value = self.tested_value(&reference);
            self.tests.outside_of_chains.push(tested_value);
        }
    }

    /// Collects `a`, `b` and `c` for `a || b || c`, if `operator` is `||`. Marks the inner operations and the tests as
    /// visited, so that they count neither as chains of their own nor as tests outside of chains.
    fn collect_operands<'e>(
        &mut self,
        expression: &'e Expression,
        operator: ChainOperator,
        operands: &mut Vec<&'e Expression>,
    ) {
        let part = unwrapped(expression);

        if let Some(operation) = part.as_binary_op()
            && ChainOperator::of(*operation.operator) == Some(operator)
        {
            self.visited_in_chains.insert(self.tree.span_of(part));
            self.collect_operands(&operation.lhs_expr, operator, operands);
            self.collect_operands(&operation.rhs_expr, operator, operands);
            return;
        }

        if null_test(part).is_some() {
            self.visited_in_chains.insert(self.tree.span_of(part));
        }
        operands.push(part);
    }

    /// Returns the first test in a chain whose `null` makes one of the operands fail.
    fn find_ineffective_test(
        &self,
        operands: &[&Expression],
        operator: ChainOperator,
    ) -> Option<IneffectiveTest> {
        for (expression, comparison) in operands.iter().filter_map(|operand| null_test(operand)) {
            if self.budget.is_exhausted() {
                return None;
            }
            if comparison != operator.deciding_comparison() {
                continue;
            }
            let Some(reference) = TestedReference::new(expression, self.tree) else { continue };

            let failing_operand = operands
                .iter()
                .find(|operand| reference.null_breaks(operand, self.tree, self.budget));
            let Some(&failing_operand) = failing_operand else { continue };
            if reference.is_never_null(self.file, self.context) {
                continue;
            }

            return Some(IneffectiveTest {
                tested_value: self.tested_value(&reference),
                path: reference.path(),
                operator,
                failing_operand: self.tree.span_of(failing_operand),
            });
        }
        None
    }

    fn tested_value(&self, reference: &TestedReference<'_>) -> TestedValue {
        let declaration = self.context.declaration_at(self.file, reference.span);
        let variable_path = if reference.root() == "var" { Some(reference.path()) } else { None };

        TestedValue {
            declaration: declaration.map(|declaration| declaration.id),
            last_name: reference.last_name().to_owned(),
            variable_path,
        }
    }
}
