//! Tests for `null` that do not protect the other operand in older releases, which evaluate both operands.
//!
//! ```hcl
//! condition = var.zones == null || length(var.zones) > 0 # `length` fails for `null`
//! condition = var.zones == null ? true : length(var.zones) > 0 # works in all releases
//! ```
//!
//! A *chain* is a sequence of operands with the same logical operator, such as `a || b || c`.

use super::NAME;
use super::releases::report_with_cause;
use crate::diagnostic::Diagnostic;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::{ExpressionReach, null_test, visit_parts};
use crate::terraform::identifiers::plain_reference;
use crate::terraform::pass::ModuleContext;
use crate::terraform::tool::features::SHORT_CIRCUIT;
use crate::terraform::typing::OLDER_FUNCTIONS;
use crate::types::{
    Certainty, FunctionTable, InferenceScope, ResolvedSymbol, StepBudget, Type, TypeProblem,
    TypeShape, ValueReference, infer,
};
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOperator, Expression};
use std::rc::Rc;

pub(super) fn check(context: &ModuleContext<'_>, file: FileId, document: Document<'_>) {
    let tool = context.toolchain().tool();
    let Some(release) = SHORT_CIRCUIT.for_tool(tool) else { return };

    let budget = Rc::new(StepBudget::for_size(document.text().len()));
    let mut tests = NullTests::default();

    // Fast path: a value without the word `null` has no such test, and need not be parsed.
    let may_have_test = |source: &str| source.contains("null");
    document.visit_trees(may_have_test, |tree| {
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

    for IneffectiveTest { tested_value, diagnostic } in tests.ineffective {
        // Another test in the same block, such as one in its `count`, may already rule out `null`.
        if tests.outside_of_chains.iter().any(|other| other.may_be_same_as(&tested_value)) {
            continue;
        }

        let label = format!("before {tool} {release}, both operands are evaluated");
        report_with_cause(diagnostic.label(label), SHORT_CIRCUIT, file, context);
    }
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
    /// The diagnostic at the failing operand.
    diagnostic: Diagnostic,
}

/// A reference that is compared with `null`, such as `var.rule.port`.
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

        let operator = *operation.operator;
        if matches!(operator, BinaryOperator::And | BinaryOperator::Or) {
            let mut operands = Vec::new();
            self.collect_operands(part, operator, &mut operands);
            if let Some(test) = self.find_ineffective_test(&operands, operator) {
                self.tests.ineffective.push(test);
            }
        } else if let Some((reference, _)) = null_test(part)
            && let Some(names) = plain_names(reference)
            && let Some(tested_value) = self.tested_value(reference, &names)
        {
            self.tests.outside_of_chains.push(tested_value);
        }
    }

    /// Collects `a`, `b` and `c` for `a || b || c`, if `operator` is `||`.
    fn collect_operands<'e>(
        &mut self,
        expression: &'e Expression,
        operator: BinaryOperator,
        operands: &mut Vec<&'e Expression>,
    ) {
        let part = unwrapped(expression);

        if let Some(operation) = part.as_binary_op()
            && *operation.operator == operator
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
        operator: BinaryOperator,
    ) -> Option<IneffectiveTest> {
        // Only `x == null` decides the result of `||`, and only `x != null` the result of `&&`.
        let (deciding_comparison, result_for_null) = match operator {
            BinaryOperator::Or => (BinaryOperator::Eq, "true"),
            _ => (BinaryOperator::NotEq, "false"),
        };

        for (reference, comparison) in operands.iter().filter_map(|operand| null_test(operand)) {
            if comparison != deciding_comparison || self.budget.is_exhausted() {
                continue;
            }
            let Some(names) = plain_names(reference) else { continue };
            let Some(tested_value) = self.tested_value(reference, &names) else { continue };

            let failing_operand =
                operands.iter().find(|operand| self.fails_for_null(operand, &names));
            let Some(&failing_operand) = failing_operand else { continue };
            if self.is_never_null(reference, &tested_value.last_name) {
                continue;
            }

            let path = names.join(".");
            let message = format!("this fails if `{path}` is `null`");
            let diagnostic = Diagnostic::new(NAME, self.tree.span_of(failing_operand), message)
                .help(format!("write `{path} == null ? {result_for_null} : …`"));
            return Some(IneffectiveTest { tested_value, diagnostic });
        }
        None
    }

    /// Describes the `reference` in a test, which consists of these `names`.
    fn tested_value(&self, reference: &Expression, names: &[&str]) -> Option<TestedValue> {
        let last_name = (*names.last()?).to_owned();
        let declaration = self.context.declaration_at(self.file, self.tree.span_of(reference));
        let variable_path = if names[0] == "var" { Some(names.join(".")) } else { None };

        Some(TestedValue {
            declaration: declaration.map(|declaration| declaration.id),
            last_name,
            variable_path,
        })
    }

    /// Checks whether an operand certainly fails, or is `null`, if the reference with these `names` is `null`.
    fn fails_for_null(&self, operand: &Expression, names: &[&str]) -> bool {
        let mut scope = NullScope { names, budget: self.budget };
        let inferred = infer(&mut scope, operand, self.tree.source(), &|span| span);

        // An unknown function, for example, fails whatever the value is, and is reported elsewhere.
        let is_failure = |problem: &TypeProblem| {
            problem.certainty == Certainty::Always && !problem.is_reported_in_try
        };
        inferred.value.is_null() || inferred.problems.iter().any(is_failure)
    }

    /// Checks whether the types show that a reference is never `null`.
    fn is_never_null(&self, reference: &Expression, last_name: &str) -> bool {
        let span = self.tree.span_of(reference);
        if self.context.type_at(self.file, span).is_never_null() {
            return true;
        }

        // The default in `port = optional(number, 80)` also replaces an explicit `null`.
        let Some(declaration) = self.context.declaration_at(self.file, span) else { return false };
        let interface = self.context.interface();
        interface
            .variables_at(declaration, self.file, declaration.span)
            .into_iter()
            .chain([declaration])
            .filter_map(|variable| interface.variable_type(variable.symbol.name()))
            .any(|variable_type| has_default_for(variable_type, last_name))
    }
}

/// A scope in which one reference is `null`, and all others are unknown.
struct NullScope<'a> {
    /// The root and the attributes of the reference.
    names: &'a [&'a str],
    budget: &'a Rc<StepBudget>,
}

impl InferenceScope for NullScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let attributes = &self.names[1..];
        let starts_with_names = reference.root == self.names[0]
            && attributes.iter().enumerate().all(|(step, name)| reference.name(step) == Some(name));
        if starts_with_names {
            ResolvedSymbol::new(Type::NULL, attributes.len())
        } else {
            ResolvedSymbol::UNKNOWN
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(self.budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(&OLDER_FUNCTIONS)
    }
}

/// Checks whether a type has an optional attribute `name` whose default is not `null`, at any level.
fn has_default_for(variable_type: &Type, name: &str) -> bool {
    if let TypeShape::Collection(_, elements) = variable_type.shape() {
        return has_default_for(&elements.element_type, name);
    }

    variable_type.fields().unwrap_or_default().iter().any(|field| {
        let has_default = field.default.as_ref().is_some_and(|default| !default.is_null());
        (has_default && *field.name == *name) || has_default_for(&field.value, name)
    })
}

/// Returns the names in a reference without indexes, such as `rule.port`.
fn plain_names(expression: &Expression) -> Option<Vec<&str>> {
    match expression.as_variable() {
        Some(name) => Some(vec![name.as_str()]),
        None => Some(plain_reference(expression)?.to_vec()),
    }
}
