//! `redundant-conditional`: a conditional that only repeats its condition, or whose branches are the same.
//!
//! ```hcl
//! is_prod = var.stage == "prod" ? true : false
//! is_test = var.stage == "prod" ? false : true
//! size    = var.is_large ? local.large : local.large
//! ```

use crate::analysis::{DocumentPass, UnitContext, UnitPass};
use crate::condition::{ConditionText, constant, exact_span, is_boolean, lower};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::{FileType, Language, Semantics};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::without_parentheses;
use crate::syntax::reach::visit_parts;
use crate::types::TypeShape;
use hcl_edit::expr::{BinaryOperator, Conditional, Expression};

declare_lint! {
    name: "redundant-conditional",
    group: Style,
    summary: "conditional that repeats its condition, or has the same branches",
    languages: [All],
    fix: Either,
    no_fix: "the conditional may convert a string to a bool",
    passes: [DocumentPass(check_document), UnitPass(check_with_types)],
}

/// Reports the conditionals for which the type of the condition does not matter, or cannot be known.
fn check_document(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    // Rootform accepts no conditional whose condition is not constant.
    if language.semantics == Semantics::Rootform {
        return;
    }
    let has_types = language != FileType::HCL.language;

    document.visit_trees_with(&["?"], |tree| {
        visit_conditionals(tree, |conditional| {
            if let Some(diagnostic) = check_same_branches(tree, conditional) {
                out.push(diagnostic);
            } else if let Some(repetition) = RepeatedCondition::new(tree, conditional) {
                if is_boolean(&conditional.cond_expr) {
                    out.push(repetition.diagnostic(document, Some(Safety::Safe)));
                } else if !has_types {
                    out.push(repetition.diagnostic(document, None));
                }
            }
        });
    });
}

/// Reports the conditionals whose condition is a value, such as `var.is_enabled ? true : false`.
fn check_with_types(context: &UnitContext<'_>) {
    context.visit_values(&["?"], |file, tree| {
        visit_conditionals(tree, |conditional| {
            let Some(repetition) = RepeatedCondition::new(tree, conditional) else { return };
            if is_boolean(&conditional.cond_expr) {
                return;
            }

            // For a string, the conditional is a way to write a conversion.
            let condition = tree.span_of(&conditional.cond_expr);
            if matches!(context.type_at(file, condition).shape(), TypeShape::String(_)) {
                return;
            }

            let safety = context.safety_as_bool(file, condition);
            context.report(file, repetition.diagnostic(context.document(file), safety));
        });
    });
}

fn visit_conditionals(tree: &ValueTree<'_>, mut visit: impl FnMut(&Conditional)) {
    visit_parts(tree.expression(), &mut |part, _| {
        if let Some(conditional) = part.as_conditional() {
            visit(conditional);
        }
    });
}

/// Reports `c ? a : a`. There is no fix, since one of the branches was probably meant to differ.
fn check_same_branches(tree: &ValueTree<'_>, conditional: &Conditional) -> Option<Diagnostic> {
    let Conditional { true_expr, false_expr, .. } = conditional;
    let fingerprint = |branch| Fingerprint::exact(branch, tree.source());
    if fingerprint(true_expr) != fingerprint(false_expr)
        || has_constant_condition(tree, conditional)
    {
        return None;
    }

    let branches = exact_span(tree, true_expr).to(exact_span(tree, false_expr));
    let message = "both branches of this conditional are the same";
    let diagnostic = Diagnostic::new(NAME, tree.span_in_file(branches), message);
    Some(diagnostic.help("change one of the branches, or remove the condition"))
}

/// Checks whether `constant-conditional` reports a conditional.
fn has_constant_condition(tree: &ValueTree<'_>, conditional: &Conditional) -> bool {
    constant(&lower(tree, &conditional.cond_expr)).is_some()
}

/// `c ? true : false` or `c ? false : true`.
struct RepeatedCondition<'a> {
    tree: &'a ValueTree<'a>,
    conditional: &'a Conditional,
    is_negated: bool,
}

impl<'a> RepeatedCondition<'a> {
    fn new(tree: &'a ValueTree<'a>, conditional: &'a Conditional) -> Option<Self> {
        let if_true = without_parentheses(&conditional.true_expr).as_bool()?;
        let if_false = without_parentheses(&conditional.false_expr).as_bool()?;
        if if_true == if_false || has_constant_condition(tree, conditional) {
            return None;
        }
        Some(Self { tree, conditional, is_negated: if_false })
    }

    /// Returns the diagnostic. `safety` is that of the fix if the condition is a bool, and `None` if its type is
    /// not known.
    fn diagnostic(&self, document: Document<'_>, safety: Option<Safety>) -> Diagnostic {
        let condition = self.span(&self.conditional.cond_expr);
        let whole = condition.to(self.span(&self.conditional.false_expr));
        let branches = Span { start: condition.end, end: whole.end };
        let mut replacements = vec![(branches, "")];

        let text = ConditionText::new(document);
        if self.is_negated {
            let diagnostic =
                Diagnostic::new(NAME, whole, "this conditional only negates its condition");
            self.add_negation(&mut replacements);

            // Like the conditional, `!` converts its operand, so a fix is possible for any type.
            let safety = safety.unwrap_or(Safety::Unsafe);
            return text.with_replacements(
                diagnostic,
                &replacements,
                "negate the condition",
                safety,
            );
        }

        let diagnostic =
            Diagnostic::new(NAME, whole, "this conditional only repeats its condition");
        match safety {
            Some(safety) => text.with_replacements(
                diagnostic,
                &replacements,
                "use the condition itself",
                safety,
            ),
            None => {
                diagnostic.help("use the condition itself, or `tobool(…)` if it can be a string")
            }
        }
    }

    /// Adds the replacements that negate the condition.
    fn add_negation(&self, replacements: &mut Vec<(Span, &str)>) {
        let condition = &self.conditional.cond_expr;
        let span = self.span(condition);
        let start = Span::at(span.start as usize);

        // `!can(x)` becomes `can(x)`, and not `!!can(x)`.
        if let Some(negation) = condition.as_unary_op()
            && is_boolean(&negation.expr)
        {
            replacements
                .push((Span { start: span.start, end: self.span(&negation.expr).start }, ""));
            return;
        }

        let Expression::BinaryOp(operation) = without_parentheses(condition) else {
            replacements.push((start, "!"));
            return;
        };
        match *operation.operator {
            BinaryOperator::Eq => replacements.push((self.span(&operation.operator), "!=")),
            BinaryOperator::NotEq => replacements.push((self.span(&operation.operator), "==")),
            _ if condition.is_parenthesis() => replacements.push((start, "!")),
            _ => {
                replacements.push((start, "!("));
                // The closing parenthesis takes the place of the branches.
                replacements[0].1 = ")";
            }
        }
    }

    fn span(&self, node: &impl hcl_edit::Span) -> Span {
        self.tree.span_in_file(exact_span(self.tree, node))
    }
}
