//! Tests such as `x == null || length(x) > 0`, which do not protect the other operand in older releases.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::{Reach, null_test, visit_parts};
use crate::terraform::identifiers::plain_reference;
use crate::terraform::pass::ModuleContext;
use crate::terraform::tool::features::SHORT_CIRCUIT;
use crate::terraform::typing::OLDER_FUNCTIONS;
use crate::types::{
    Certainty, Functions, Problem, Reference, Scope, Shape, StepBudget, Type, infer,
};
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOperator, Expression};
use std::rc::Rc;

pub(super) fn check(context: &ModuleContext<'_>, file: FileId, document: Document<'_>) {
    let tool = context.toolchain().tool();
    let Some(release) = SHORT_CIRCUIT.of(tool) else { return };

    let budget = Rc::new(StepBudget::for_size(document.text().len()));
    let mut found = Found::default();
    document.visit_trees(
        |source| source.contains("null"),
        |tree| {
            let mut guards = Guards {
                context,
                file,
                tree,
                budget: &budget,
                found: &mut found,
                in_chains: HashSet::default(),
            };
            visit_parts(tree.expression(), &mut |part, reach| guards.visit(part, reach));
        },
    );

    // Another test in the same block, such as one in its `count`, may already rule out `null`.
    for (tested, diagnostic) in found.failures {
        if !found.other_tests.iter().any(|other| other.may_be(&tested)) {
            let diagnostic =
                diagnostic.label(format!("before {tool} {release}, both operands are evaluated"));
            super::report(diagnostic, SHORT_CIRCUIT, file, context);
        }
    }
}

/// The tests for `null` in one file.
#[derive(Default)]
struct Found {
    /// The operands that fail in spite of a test beside them.
    failures: Vec<(Tested, Diagnostic)>,
    /// The tests that are not operands of `&&` or `||`.
    other_tests: Vec<Tested>,
}

/// A value that is compared with `null`.
struct Tested {
    /// The id of the declaration around the test.
    user: Option<DeclarationId>,
    last_name: String,
    /// The whole reference, if it starts at a variable.
    input: Option<String>,
}

impl Tested {
    /// In one block, `rule.port` and `each.value.port` can be the same value. `var.a.port` and `var.b.port` are not.
    fn may_be(&self, other: &Self) -> bool {
        let are_other_inputs =
            self.input.as_ref().zip(other.input.as_ref()).is_some_and(|(a, b)| a != b);
        self.user == other.user && self.last_name == other.last_name && !are_other_inputs
    }
}

/// A scope in which one reference is `null`, and all others are unknown.
struct NullScope<'a> {
    /// The root and the attributes of the reference.
    names: &'a [&'a str],
    budget: &'a Rc<StepBudget>,
}

impl Scope for NullScope<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let attributes = &self.names[1..];
        let starts_with_names = reference.root == self.names[0]
            && attributes.iter().enumerate().all(|(step, name)| reference.name(step) == Some(name));
        if starts_with_names { (Type::NULL, attributes.len()) } else { (Type::UNKNOWN, 0) }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(self.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&OLDER_FUNCTIONS)
    }
}

/// Visitor that checks the chains of `&&` and of `||` in one value.
struct Guards<'a> {
    context: &'a ModuleContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    budget: &'a Rc<StepBudget>,
    found: &'a mut Found,
    /// The spans of the parts of the chains so far.
    in_chains: HashSet<Span>,
}

impl Guards<'_> {
    fn identify(&self, tested: &Expression) -> Option<Tested> {
        let user = self.context.declaration_at(self.file, self.tree.span_of(tested));
        let names = plain_names(tested)?;
        let (last_name, input) =
            ((*names.last()?).to_owned(), (names[0] == "var").then(|| names.join(".")));
        Some(Tested { user: user.map(|user| user.id), last_name, input })
    }

    /// Checks whether the types show that a value is never `null`.
    fn is_never_null(&self, tested: &Expression, last_name: &str) -> bool {
        let span = self.tree.span_of(tested);
        if self.context.type_at(self.file, span).is_never_null() {
            return true;
        }

        // The default of an optional attribute also replaces a `null` that is given.
        let Some(user) = self.context.declaration_at(self.file, span) else { return false };
        let interface = self.context.interface();
        let variables =
            interface.variables_at(user, self.file, user.span).into_iter().chain([user]);
        variables
            .filter_map(|variable| interface.variable_type(variable.symbol.name()))
            .any(|declared| has_default_for(declared, last_name))
    }

    /// Reports the first operand that fails for a `null` that another operand tests for.
    fn check_chain(&mut self, operands: &[&Expression], operator: BinaryOperator) {
        // Only `x == null` decides the result of `||`, and only `x != null` that of `&&`.
        let deciding =
            if operator == BinaryOperator::Or { BinaryOperator::Eq } else { BinaryOperator::NotEq };
        for (tested, comparison) in operands.iter().filter_map(|operand| null_test(operand)) {
            let (Some(names), Some(identity)) = (plain_names(tested), self.identify(tested)) else {
                continue;
            };
            if comparison != deciding || self.budget.is_exhausted() {
                continue;
            }

            let Some(failing) =
                operands.iter().find(|operand| self.fails_for_null(operand, &names))
            else {
                continue;
            };
            if self.is_never_null(tested, &identity.last_name) {
                continue;
            }

            let reference = names.join(".");
            let message = format!("this fails if `{reference}` is `null`");
            let diagnostic =
                Diagnostic::new(NAME, self.tree.span_of(*failing), message).help(match operator {
                    BinaryOperator::Or => format!("write `{reference} == null ? true : …`"),
                    _ => format!("write `{reference} == null ? false : …`"),
                });
            return self.found.failures.push((identity, diagnostic));
        }
    }

    fn fails_for_null(&self, operand: &Expression, names: &[&str]) -> bool {
        let mut scope = NullScope { names, budget: self.budget };
        let inferred = infer(&mut scope, operand, self.tree.source(), &|span| span);

        // An unknown function, for example, fails whatever the value is, and is reported elsewhere.
        let is_failure = |problem: &Problem| {
            problem.certainty == Certainty::Always && !problem.is_reported_in_try
        };
        inferred.of.is_null() || inferred.problems.iter().any(is_failure)
    }

    fn visit(&mut self, part: &Expression, reach: Reach<'_>) {
        let Some(operation) = part.as_binary_op() else { return };
        if reach.is_caught || self.in_chains.contains(&self.tree.span_of(part)) {
            return;
        }

        if let operator @ (BinaryOperator::And | BinaryOperator::Or) = *operation.operator {
            let operands = self.operands(part, operator);
            self.check_chain(&operands, operator);
        } else if let Some(tested) = null_test(part).and_then(|(tested, _)| self.identify(tested)) {
            self.found.other_tests.push(tested);
        }
    }

    /// Returns `a`, `b` and `c` for `a || b || c`, if `operator` is `||`.
    fn operands<'e>(
        &mut self,
        expression: &'e Expression,
        operator: BinaryOperator,
    ) -> Vec<&'e Expression> {
        let part = unwrapped(expression);
        let link = part.as_binary_op().filter(|operation| *operation.operator == operator);
        if link.is_some() || null_test(part).is_some() {
            self.in_chains.insert(self.tree.span_of(part));
        }
        link.map_or(vec![part], |link| {
            [self.operands(&link.lhs_expr, operator), self.operands(&link.rhs_expr, operator)]
                .concat()
        })
    }
}

/// Checks whether a type has an optional attribute `name` whose default is not `null`, at any level.
fn has_default_for(declared: &Type, name: &str) -> bool {
    if let Shape::Collection(_, elements) = declared.shape() {
        return has_default_for(&elements.of, name);
    }

    declared.fields().unwrap_or_default().iter().any(|field| {
        let has_default = field.default.as_ref().is_some_and(|default| !default.is_null());
        (has_default && *field.name == *name) || has_default_for(&field.of, name)
    })
}

/// Returns the names in a reference without indexes, such as `rule.port`.
fn plain_names(expression: &Expression) -> Option<Vec<&str>> {
    match expression.as_variable() {
        Some(name) => Some(vec![name.as_str()]),
        None => Some(plain_reference(expression)?.to_vec()),
    }
}
