//! The `value` of a migration: an expression in which `old` stands for the expression in the user's code.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::messages::unknown_symbol;
use crate::semantic::types::{
    Certainty, FunctionTable, InferenceScope, ResolvedSymbol, STANDARD_FUNCTIONS, Type,
    TypeProblem, ValueReference, infer, infer_tree,
};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use hcl_edit::Span as _;
use hcl_edit::expr::{Conditional, Expression, UnaryOperator};

const OLD: &str = "old";

/// An expression that converts an old value, such as `!old` or `old * 1024`.
pub(crate) struct MigrationValue {
    expression: Expression,
    /// The text of the expression, with LF as its line break.
    source: String,
    /// The spans of `old` in the source.
    uses: Vec<Span>,
    operands: OperandSpans,
}

impl MigrationValue {
    /// Reads the value of an attribute, and reports its mistakes that do not depend on `old`.
    pub(super) fn new(
        attribute: Node<'_>,
        tree: &ValueTree<'_>,
        errors: &mut Vec<Diagnostic>,
    ) -> Option<Self> {
        let problems = infer_tree(&mut OldValueScope(&Type::UNKNOWN), tree).problems;
        errors.extend(problems.into_iter().map(|problem| problem.diagnostic.with_note_in_help()));

        // The value is parsed again, so that all spans refer to `source`.
        let source = attribute.text(attribute.value_span()).replace('\r', "");
        let tree = ValueTree::of_text(&source)?;
        let uses = selections(&tree)
            .iter()
            .filter_map(|selection| Some(selection.root_named(OLD)?.span))
            .collect();
        let expression = tree.expression().clone();

        let mut operands = OperandSpans::default();
        visit_parts(&expression, &mut |part, _| operands.add_operands_of(part));
        Some(Self { expression, source, uses, operands })
    }

    /// Returns the new value for an `old` value, or `None` if evaluating it fails.
    pub(crate) fn evaluate(&self, old: &Type) -> Option<Type> {
        let inferred = infer(&mut OldValueScope(old), &self.expression, &self.source, &|span| span);
        let fails = inferred.problems.iter().any(|problem| problem.certainty > Certainty::Possible);
        if fails { None } else { Some(inferred.value) }
    }

    /// Checks whether it is `!old`.
    pub(crate) fn is_negation(&self) -> bool {
        let Expression::UnaryOp(operation) = &self.expression else { return false };
        *operation.operator.value() == UnaryOperator::Not && operation.expr.is_variable()
    }

    /// Returns the source with each `old` replaced by `old_source`, which is the text of the expression `old`.
    pub(crate) fn substitute(
        &self,
        old: &Expression,
        old_source: &str,
        line_break: &str,
    ) -> Option<String> {
        let mut edits = Vec::new();
        for &span in &self.uses {
            let replacement = if self.operands.needs_parentheses(old, span) {
                format!("({old_source})")
            } else {
                old_source.to_owned()
            };
            edits.push(Edit::replace(span, replacement));
        }

        for (offset, _) in self.source.match_indices('\n') {
            edits.push(Edit::replace(Span::new(offset, offset + 1), line_break));
        }
        apply(&self.source, &edits)
    }

    /// Like [`Self::substitute`], but `null` stays `null`, so that an argument that was not set is still not set:
    /// `var.on == null ? null : !var.on`.
    pub(crate) fn substitute_unless_null(
        &self,
        old: &Expression,
        old_source: &str,
        line_break: &str,
    ) -> Option<String> {
        let new = self.substitute(old, old_source, line_break)?;

        // The result of an operator is never `null`.
        if matches!(old, Expression::BinaryOp(_) | Expression::UnaryOp(_)) {
            return Some(new);
        }

        let new = if self.expression.is_conditional() { format!("({new})") } else { new };
        if old.is_conditional() {
            Some(format!("({old_source}) == null ? null : {new}"))
        } else {
            Some(format!("{old_source} == null ? null : {new}"))
        }
    }
}

/// The spans of the operands in an expression. An expression that replaces an operand may need parentheses.
#[derive(Default)]
struct OperandSpans {
    /// The `a` and `b` of `!a`, `a + b` and `a.name`.
    of_operators: Vec<Span>,
    /// The `a`, `b` and `c` of `a ? b : c`.
    of_conditionals: Vec<Span>,
}

impl OperandSpans {
    fn add_operands_of(&mut self, expression: &Expression) {
        let span_of = |operand: &Expression| Span::from(operand.span().unwrap_or_default());

        match expression {
            Expression::UnaryOp(operation) => self.of_operators.push(span_of(&operation.expr)),
            Expression::Traversal(traversal) => self.of_operators.push(span_of(&traversal.expr)),
            Expression::BinaryOp(operation) => {
                self.of_operators.extend([&operation.lhs_expr, &operation.rhs_expr].map(span_of));
            }
            Expression::Conditional(conditional) => {
                let Conditional { cond_expr, true_expr, false_expr, .. } = &**conditional;
                self.of_conditionals.extend([cond_expr, true_expr, false_expr].map(span_of));
            }
            _ => {}
        }
    }

    /// Checks whether `replacement` needs parentheses at `span`.
    fn needs_parentheses(&self, replacement: &Expression, span: Span) -> bool {
        match replacement {
            Expression::Conditional(_) => {
                self.of_operators.contains(&span) || self.of_conditionals.contains(&span)
            }
            Expression::BinaryOp(_) | Expression::UnaryOp(_) => self.of_operators.contains(&span),
            _ => false,
        }
    }
}

/// The scope in which `old` has a value.
struct OldValueScope<'a>(&'a Type);

impl InferenceScope for OldValueScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        if reference.root != OLD {
            let help = "the value of a migration can only use `old`";
            let diagnostic = unknown_symbol::unavailable(reference.span, reference.root, help);
            problems.push(TypeProblem::mistake(diagnostic));
        }
        ResolvedSymbol::root(self.0.clone())
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(&STANDARD_FUNCTIONS)
    }

    fn is_planning(&self) -> bool {
        true
    }
}
