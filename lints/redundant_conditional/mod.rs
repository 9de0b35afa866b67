//! `redundant-conditional`: a conditional that only repeats its condition or its operand, or whose branches are the same.
//!
//! ```hcl
//! is_prod = var.stage == "prod" ? true : false
//! is_test = var.stage == "prod" ? false : true
//! size    = var.is_large ? local.large : local.large
//! ```

mod own_operand;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::{
    ConditionText, NullRefinements, as_negation, constant, is_boolean, lower, negation, reduction,
};
use crate::semantic::types::{Type, TypeShape};
use crate::source::file_types::{Language, Semantics};
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{span_in_tree, without_parentheses};
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Conditional, Expression};

declare_lint! {
    name: "redundant-conditional",
    group: Style,
    summary: "conditional that restates its condition or operand, or has identical branches",
    languages: [All],
    fix: Either,
    no_fix: "`rf` cannot tell what the conditional is meant to do",
    traits: [RewritesExpressions],
    passes: [FilePass(check_expressions), UnitPass(check_with_types)],
}

/// Reports the conditionals for which the type of the condition does not matter, or cannot be known.
fn check_expressions(context: &FileContext<'_>) {
    // Rootform accepts no conditional whose condition is not constant.
    if context.file_type().semantics() == Semantics::Rootform {
        return;
    }
    let has_types = context.file_type().language() != Language::Hcl;

    context.expressions().visit_trees_with(&["?"], |tree| {
        let refinements = NullRefinements::new(tree);
        visit_conditionals(tree, |conditional| {
            if let Some(diagnostic) = check_same_branches(tree, conditional) {
                context.report(diagnostic);
            } else if let Some(repetition) = RepeatedCondition::new(tree, conditional) {
                if repetition.converted_value().is_none() {
                    context.report(repetition.diagnostic(
                        context.document(),
                        Some(Safety::Safe),
                        &refinements,
                    ));
                } else if !has_types {
                    context.report(repetition.diagnostic(context.document(), None, &refinements));
                }
            } else if !has_types {
                context.report_all(own_operand::check(
                    tree,
                    conditional,
                    context.document(),
                    &|_| Type::UNKNOWN,
                ));
            }
        });
    });
}

/// Reports the conditionals for which a type matters, such as `var.is_enabled ? true : false`.
fn check_with_types(context: &UnitContext<'_>) {
    context.visit_values(&["?"], |file, tree| {
        let document = context.document(file);
        let refinements = NullRefinements::new(tree);
        visit_conditionals(tree, |conditional| {
            let type_at = |span| context.type_at(file, span);
            if let Some(diagnostic) = own_operand::check(tree, conditional, document, &type_at) {
                context.report(file, diagnostic);
            }

            let Some(repetition) = RepeatedCondition::new(tree, conditional) else { return };
            let Some(value) = repetition.converted_value() else { return };

            // For a string, the conditional is a way to write a conversion.
            let condition = tree.span_of(value);
            if matches!(type_at(condition).shape(), TypeShape::String(_)) {
                return;
            }

            let safety = context.safety_as_bool(file, condition);
            context.report(file, repetition.diagnostic(document, safety, &refinements));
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

    let branches = span_in_tree(true_expr).to(span_in_tree(false_expr));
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

    /// Returns the value that the fix leaves without a new operator: `x` in `x ? true : false` and in `!x ? false : true`.
    fn kept_value(&self) -> Option<&'a Expression> {
        let condition = &self.conditional.cond_expr;
        Some(if self.is_negated { &as_negation(condition)?.expr } else { condition })
    }

    /// Returns the value that the conditional converts to a bool, and that nothing would convert after the fix. A new `!`
    /// converts its operand just as the conditional does.
    fn converted_value(&self) -> Option<&'a Expression> {
        self.kept_value().filter(|value| !is_boolean(value))
    }

    /// Returns the diagnostic, with a fix of this `safety`. There is none for a converted value of an unknown type.
    fn diagnostic(
        &self,
        document: Document<'_>,
        safety: Option<Safety>,
        refinements: &NullRefinements<'_>,
    ) -> Diagnostic {
        let condition = self.span(&self.conditional.cond_expr);
        let whole = condition.to(self.span(&self.conditional.false_expr));

        let (message, label, title, replacements) = if self.is_negated {
            (
                "this conditional only negates its condition",
                "the result is the opposite of the condition",
                "negate the condition",
                negation(self.tree, whole, &self.conditional.cond_expr),
            )
        } else {
            (
                "this conditional only repeats its condition",
                "the result is the same as the condition",
                "use the condition directly",
                reduction(whole, condition),
            )
        };

        let diagnostic = Diagnostic::new(NAME, whole, message).label(label);
        let hazard = match safety {
            None => {
                return diagnostic
                    .help("use the tested value itself, or `tobool(…)` if it can be a string");
            }
            Some(Safety::Unsafe) => Some(FixHazard::Null),
            Some(Safety::Safe) => self
                .kept_value()
                .filter(|kept| refinements.is_lost(self.span(self.conditional), self.span(*kept)))
                .map(|_| FixHazard::UnknownNullTest),
        };

        let (title, safety) = FixHazard::qualify_if(hazard, title);
        ConditionText::new(document).with_replacements(diagnostic, &replacements, &title, safety)
    }

    fn span(&self, node: &impl hcl_edit::Span) -> Span {
        self.tree.span_of(node)
    }
}
