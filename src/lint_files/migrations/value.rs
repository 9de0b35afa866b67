//! The `value` of a migration: an expression in which `old` stands for the one that is written.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::messages::unknown_symbol;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use crate::types::{
    Certainty, Functions, Problem, Reference, STANDARD_FUNCTIONS, Scope, Type, infer, infer_tree,
};
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, UnaryOperator};

const OLD: &str = "old";

pub(crate) struct NewValue {
    expression: Expression,
    source: String,
    /// The spans of `old` in the source.
    uses: Vec<Span>,
    positions: Positions,
}

impl NewValue {
    /// Reads the value of an attribute, and reports its mistakes that do not depend on `old`.
    pub(super) fn new(
        attribute: Node<'_>,
        tree: &ValueTree<'_>,
        errors: &mut Vec<Diagnostic>,
    ) -> Option<Self> {
        let problems = infer_tree(&mut WithOld(&Type::UNKNOWN), tree).problems;
        errors.extend(problems.into_iter().map(|problem| problem.diagnostic.into_public()));

        let source = attribute.text(attribute.value_span()).replace('\r', "");
        let tree = ValueTree::of_text(&source)?;
        let uses = selections(&tree)
            .iter()
            .filter_map(|found| Some(found.root_named(OLD)?.span))
            .collect();
        let expression = tree.expression().clone();

        let mut positions = Positions::default();
        visit_parts(&expression, &mut |part, _| positions.add(part));
        Some(Self { expression, source, uses, positions })
    }

    /// Returns the new value for an old one, or `None` if evaluating it fails.
    pub(crate) fn evaluate(&self, old: &Type) -> Option<Type> {
        let inferred = infer(&mut WithOld(old), &self.expression, &self.source, &|span| span);
        let fails = inferred.problems.iter().any(|problem| problem.certainty > Certainty::Possible);
        if fails { None } else { Some(inferred.of) }
    }

    /// Checks whether it is `!old`.
    pub(crate) fn is_negation(&self) -> bool {
        let Expression::UnaryOp(operation) = &self.expression else { return false };
        *operation.operator.value() == UnaryOperator::Not && operation.expr.is_variable()
    }

    /// Returns the source with the expression `old` in its places. `written` is the source of that.
    pub(crate) fn substitute(
        &self,
        old: &Expression,
        written: &str,
        line_break: &str,
    ) -> Option<String> {
        let mut edits = Vec::new();
        for span in &self.uses {
            let is_operand = self.positions.operands.contains(span);
            let needs_parentheses = match old {
                Expression::Conditional(_) => {
                    is_operand || self.positions.in_conditionals.contains(span)
                }
                Expression::BinaryOp(_) | Expression::UnaryOp(_) => is_operand,
                _ => false,
            };
            let text = if needs_parentheses { format!("({written})") } else { written.to_owned() };
            edits.push(Edit::replace(*span, text));
        }

        for (at, _) in self.source.match_indices('\n') {
            edits.push(Edit::replace(Span::new(at, at + 1), line_break));
        }
        apply(&self.source, &edits)
    }

    /// Like [`Self::substitute`], but `null` stays `null`, so that an argument that was not set is still not set.
    pub(crate) fn substitute_unless_null(
        &self,
        old: &Expression,
        written: &str,
        line_break: &str,
    ) -> Option<String> {
        let new = self.substitute(old, written, line_break)?;
        let new = if self.expression.is_conditional() { format!("({new})") } else { new };
        match old {
            // The result of an operator is never `null`.
            Expression::BinaryOp(_) | Expression::UnaryOp(_) => {
                self.substitute(old, written, line_break)
            }
            Expression::Conditional(_) => Some(format!("({written}) == null ? null : {new}")),
            _ => Some(format!("{written} == null ? null : {new}")),
        }
    }
}

/// The spans of the parts of an expression in whose place another one may need parentheses.
#[derive(Default)]
struct Positions {
    operands: Vec<Span>,
    in_conditionals: Vec<Span>,
}

impl Positions {
    fn add(&mut self, node: &Expression) {
        let span_of = |part: &Expression| Span::from(part.span().unwrap_or_default());
        match node {
            Expression::UnaryOp(operation) => self.operands.push(span_of(&operation.expr)),
            Expression::Traversal(traversal) => self.operands.push(span_of(&traversal.expr)),
            Expression::BinaryOp(operation) => {
                self.operands.extend([&operation.lhs_expr, &operation.rhs_expr].map(span_of));
            }
            Expression::Conditional(choice) => {
                let parts = [&choice.cond_expr, &choice.true_expr, &choice.false_expr];
                self.in_conditionals.extend(parts.map(span_of));
            }
            _ => {}
        }
    }
}

/// The scope in which `old` has a value.
struct WithOld<'a>(&'a Type);

impl Scope for WithOld<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        if reference.root != OLD {
            let help = "the value of a migration can only use `old`";
            let diagnostic = unknown_symbol::unavailable(reference.span, reference.root, help);
            problems.push(Problem::mistake(diagnostic));
        }
        (self.0.clone(), 0)
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&STANDARD_FUNCTIONS)
    }

    fn is_planning(&self) -> bool {
        true
    }
}
