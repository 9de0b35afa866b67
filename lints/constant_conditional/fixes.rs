//! The fixes that replace a conditional, a directive or a filter with the code that is used.

use super::places::{ConstantCondition, DecidedConditional, ExpressionPosition};
use super::template_edits;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::refusal::{FixHazard, UnsafeReason};
use crate::semantic::condition::{ConditionText, ConstantCause, quote};
use crate::semantic::eval::{Constant, ConstantType, Value, evaluate};
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::hcl1;
use crate::syntax::literal::is_single_digit;
use crate::syntax::parse::{builtin_call, span_in_tree, without_parentheses};
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Expression, ForExpr};
use hcl_edit::template::{Element, IfDirective};
use std::cell::OnceCell;
use std::sync::Arc;

/// Adds the fix for one constant condition. All spans are in the source of the tree, and each fix only deletes code.
pub(super) struct ConditionFixer<'a> {
    pub(super) document: Document<'a>,
    pub(super) tree: &'a ValueTree<'a>,
    pub(super) condition: &'a ConstantCondition<'a>,
    pub(super) cause: ConstantCause,
    /// Whether the file is for a program that reads HCL 1. Finding out reads all of it, so its fixes share the answer.
    pub(super) is_for_hcl1: &'a OnceCell<bool>,
}

impl ConditionFixer<'_> {
    /// Replaces `true ? a : b` with `a`.
    pub(super) fn keep_branch(
        &self,
        diagnostic: Diagnostic,
        decided: &DecidedConditional<'_>,
    ) -> Diagnostic {
        let title = self.title_for_branch(decided);
        if self.is_equivalent_to_branch(decided) {
            let doubt = self.doubt_about_condition();
            return explained(
                self.replace(diagnostic, decided, &title, safety_of(doubt.as_ref())),
                doubt,
            );
        }

        if let Some(hazard) = self.lost_conversion(decided) {
            let title = hazard.qualify(&title, Safety::Unsafe);
            return self.replace(diagnostic, decided, &title, Safety::Unsafe);
        }

        let doubt = if has_names(decided.skipped) {
            UnsafeReason::DropsReference
        } else {
            UnsafeReason::DropsOtherBranch
        };
        explained(self.replace(diagnostic, decided, &title, Safety::Unsafe), Some(doubt))
    }

    fn title_for_branch(&self, decided: &DecidedConditional<'_>) -> String {
        // On one line, a heredoc wouldn't be valid.
        let mut has_heredoc = false;
        visit_parts(decided.taken, &mut |part, _| has_heredoc |= part.is_heredoc_template());
        if has_heredoc {
            let branch = if self.condition.value { "first" } else { "second" };
            return format!("replace the conditional with its {branch} branch");
        }

        replacement_title(&quote(
            self.document,
            self.tree.span_in_file(span_in_tree(decided.taken)),
        ))
    }

    /// Adds the fix that only leaves the branch that is taken.
    fn replace(
        &self,
        diagnostic: Diagnostic,
        decided: &DecidedConditional<'_>,
        title: &str,
        safety: Safety,
    ) -> Diagnostic {
        // `"a-${true ? "b" : "c"}"` becomes `"a-b"`.
        if let ExpressionPosition::Interpolated { template, interpolation } = decided.position
            && let Some(deletions) =
                template_edits::inline_string(self.tree, template, interpolation, decided.taken)
        {
            return self.with_deletions(diagnostic, &deletions, title, safety);
        }
        if let Some(deletions) = self.unwrap_json_string(decided) {
            return with_deletions_in_file(self.document, diagnostic, &deletions, title, safety);
        }

        let bare_branch = without_parentheses(decided.taken);
        let (whole, kept) = if let Some(wrapper) = self.wrapper_around_digit(decided) {
            (wrapper, span_in_tree(bare_branch))
        } else if self.needs_no_parentheses(bare_branch, decided.position) {
            (span_in_tree(decided.enclosed), span_in_tree(bare_branch))
        } else {
            (span_in_tree(decided.conditional), span_in_tree(decided.taken))
        };

        self.with_deletions(diagnostic, &around(whole, kept), title, safety)
    }

    /// Replaces `%{ if true }a%{ else }b%{ endif }` with `a`.
    pub(super) fn keep_text(
        &self,
        diagnostic: Diagnostic,
        template: &Expression,
        directive: &IfDirective,
    ) -> Diagnostic {
        const TITLE: &str = "replace the directive with the text that it produces";

        let (taken, skipped) = template_edits::branches(directive, self.condition);
        let Some(deletions) =
            template_edits::resolve_directive(self.tree, template, directive, taken)
        else {
            return diagnostic.help(TITLE);
        };

        // A reference is a dependency and can make the text sensitive, even in a branch that is not taken.
        let skips_code = skipped.is_some_and(|branch| !branch.iter().all(Element::is_literal));
        let doubt = skips_code
            .then_some(UnsafeReason::DropsReference)
            .or_else(|| self.doubt_about_condition());
        explained(
            self.with_deletions(diagnostic, &deletions, TITLE, safety_of(doubt.as_ref())),
            doubt,
        )
    }

    /// Removes `if true` from a `for` expression. There is no fix for `if false`, which empties the result.
    pub(super) fn remove_filter(&self, diagnostic: Diagnostic, for_expr: &ForExpr) -> Diagnostic {
        if !self.condition.value {
            return diagnostic.label("the result is always empty");
        }

        // The filter starts after the value, or after the `...` that groups the values.
        let mut start = span_in_tree(&for_expr.value_expr).end;
        if for_expr.grouping {
            let between = Span { start, end: self.condition.span.start };
            let Some(position) = self.tree.source()[between.range()].find("...") else {
                return diagnostic;
            };
            start += (position + "...".len()) as u32;
        }

        let filter = Span { start, end: self.condition.span.end };
        let doubt = self.doubt_about_condition();
        let safety = safety_of(doubt.as_ref());
        explained(self.with_deletions(diagnostic, &[filter], "remove the condition", safety), doubt)
    }

    /// For `"${true ? 1 : 0}"`, returns the span of the whole string. `"${1}"` would be taken for a regex group, and
    /// never be unwrapped. JSON and HCL 1 need the wrapper.
    fn wrapper_around_digit(&self, decided: &DecidedConditional<'_>) -> Option<Span> {
        let ExpressionPosition::Interpolated { template, .. } = decided.position else {
            return None;
        };
        let branch = span_in_tree(without_parentheses(decided.taken));

        let is_wrapper = matches!(template, Expression::StringTemplate(string) if string.as_single_element().is_some());
        let can_go = is_wrapper
            && is_single_digit(&self.tree.source()[branch.range()])
            && !self.document.is_json()
            && !*self.is_for_hcl1.get_or_init(|| hcl1::is_for_known_program(self.document.text()));
        can_go.then(|| span_in_tree(template))
    }

    /// For the JSON string `"${true ? \"a\" : \"b\"}"`, returns the spans in the file around `a`.
    fn unwrap_json_string(&self, decided: &DecidedConditional<'_>) -> Option<[Span; 2]> {
        if !self.document.is_json() || !matches!(decided.position, ExpressionPosition::Value) {
            return None;
        }

        // With these characters, the content would mean something else outside of the quotes.
        let string = without_parentheses(decided.taken);
        let quoted = span_in_tree(string);
        if !string.is_str() || self.tree.source()[quoted.range()].contains(['\\', '$', '%']) {
            return None;
        }

        let text = self.document.text();
        let expression = self.tree.span_in_file(span_in_tree(decided.enclosed));
        let start = text[..expression.start as usize].trim_end().strip_suffix("${")?.len();
        let rest = text[expression.end as usize..].trim_start().strip_prefix('}')?;

        let content = self.tree.span_in_file(Span { start: quoted.start + 1, end: quoted.end - 1 });
        Some(around(Span::new(start, text.len() - rest.len()), content))
    }

    /// Checks whether a branch can take the place of a conditional with all of its parentheses.
    fn needs_no_parentheses(&self, branch: &Expression, position: ExpressionPosition<'_>) -> bool {
        // Parentheses let an expression continue on the next line. Brackets do that themselves.
        let has_brackets = branch.is_array() || branch.is_object() || branch.is_func_call();
        if !has_brackets && self.tree.source()[span_in_tree(branch).range()].contains('\n') {
            return false;
        }

        let is_operation = branch.is_binary_op() || branch.is_unary_op() || branch.is_conditional();
        match position {
            ExpressionPosition::Value | ExpressionPosition::Interpolated { .. } => true,
            ExpressionPosition::Key => branch.is_str(),
            // `(a[*].b)[0]` is not `a[*].b[0]`.
            ExpressionPosition::BeforeSteps => has_brackets || branch.is_variable(),
            ExpressionPosition::IndexInKey | ExpressionPosition::Other => !is_operation,
        }
    }

    /// Checks whether the branch that is taken has the same value, type, sensitivity and errors as the conditional.
    fn is_equivalent_to_branch(&self, decided: &DecidedConditional<'_>) -> bool {
        if matches!(decided.position, ExpressionPosition::IndexInKey) {
            return false;
        }

        // A reference gives its type and sensitivity to the result, and is a dependency, even in a branch that is
        // not taken.
        if has_names(decided.skipped) {
            return false;
        }

        // The result has a type to which both branches convert.
        match self.value_of(decided.skipped) {
            None => false,
            Some(Value::Null(ConstantType::Dynamic)) => true,
            Some(Value::Bool(_) | Value::Number(_) | Value::String(_))
                if is_string(decided.taken) =>
            {
                true
            }
            Some(_) if has_names(decided.taken) => false,
            Some(_) => {
                let branch_value = self.value_of(decided.taken);
                branch_value.is_some() && branch_value == self.value_of(decided.enclosed)
            }
        }
    }

    /// Returns the conversion that the conditional applies to the branch that is taken, if it may change its type.
    fn lost_conversion(&self, decided: &DecidedConditional<'_>) -> Option<FixHazard> {
        // A template converts the value either way.
        if is_string(decided.taken)
            || matches!(decided.position, ExpressionPosition::Interpolated { .. })
        {
            return None;
        }

        // true ? 8080 : "auto"
        if is_string(decided.skipped) {
            return Some(FixHazard::NeedsString);
        }

        // true ? [1] : ["a", "b"]
        if let Some(result) =
            self.value_of(decided.enclosed).filter(|_| !has_names(decided.skipped))
        {
            return (self.value_of(decided.taken)? != result).then_some(FixHazard::NeedsCommonType);
        }

        // `false ? var.ports : [443, 80, 443]` is a set if `var.ports` is.
        let has_collection = is_collection(decided.taken) || is_collection(decided.skipped);
        (has_collection && !decided.skipped.is_null()).then_some(FixHazard::NeedsCommonType)
    }

    /// Returns why it's unsafe to remove the condition. `false && var.enabled` still depends on the variable.
    fn doubt_about_condition(&self) -> Option<UnsafeReason> {
        if has_names(self.condition.expression) {
            return Some(UnsafeReason::DropsReference);
        }
        (self.cause != ConstantCause::Deliberate).then_some(UnsafeReason::MayBeMistake)
    }

    fn with_deletions(
        &self,
        diagnostic: Diagnostic,
        spans: &[Span],
        title: &str,
        safety: Safety,
    ) -> Diagnostic {
        let spans: Vec<Span> = spans.iter().map(|span| self.tree.span_in_file(*span)).collect();
        with_deletions_in_file(self.document, diagnostic, &spans, title, safety)
    }

    fn value_of(&self, expression: &Expression) -> Option<Value> {
        match evaluate(expression, self.tree.source()) {
            Constant::Known(value) => Some(value),
            Constant::NotConstant(_) | Constant::Error(_) => None,
        }
    }
}

const fn safety_of(doubt: Option<&UnsafeReason>) -> Safety {
    if doubt.is_some() { Safety::Unsafe } else { Safety::Safe }
}

/// Gives an unsafe fix its reason. Without a `doubt`, only a comment in the deleted code can have made it unsafe.
fn explained(mut diagnostic: Diagnostic, doubt: Option<UnsafeReason>) -> Diagnostic {
    if let Some(fix) = diagnostic.fix.as_mut().filter(|fix| fix.safety == Safety::Unsafe) {
        fix.why_unsafe = Some(Arc::new(doubt.unwrap_or(UnsafeReason::MovesComment)));
    }
    diagnostic
}

/// Returns the title of a fix that replaces a conditional with some `code`.
pub(super) fn replacement_title(code: &str) -> String {
    format!("replace the conditional with `{code}`")
}

/// Returns the parts of `whole` before and after `kept`.
pub(super) const fn around(whole: Span, kept: Span) -> [Span; 2] {
    [Span { start: whole.start, end: kept.start }, Span { start: kept.end, end: whole.end }]
}

fn with_deletions_in_file(
    document: Document<'_>,
    diagnostic: Diagnostic,
    spans: &[Span],
    title: &str,
    safety: Safety,
) -> Diagnostic {
    let replacements: Vec<(Span, &str)> = spans.iter().map(|span| (*span, "")).collect();
    ConditionText::new(document).with_replacements(diagnostic, &replacements, title, safety)
}

/// Checks whether an expression contains a reference or a call.
fn has_names(expression: &Expression) -> bool {
    let mut has_names = false;
    visit_parts(expression, &mut |part, _| has_names |= part.is_variable() || part.is_func_call());
    has_names
}

/// Checks whether an expression is a string, whatever it interpolates.
fn is_string(expression: &Expression) -> bool {
    match without_parentheses(expression) {
        Expression::String(_) => true,
        Expression::StringTemplate(template) => template.as_single_element().is_none(),
        Expression::HeredocTemplate(heredoc) => heredoc.template.as_single_element().is_none(),
        _ => false,
    }
}

/// Checks whether an expression is written as a tuple or an object, or converts a value to a collection.
fn is_collection(expression: &Expression) -> bool {
    let bare = without_parentheses(expression);
    matches!(bare, Expression::Array(_) | Expression::Object(_) | Expression::ForExpr(_))
        || ["tolist", "tomap", "toset"].iter().any(|name| builtin_call(bare, name).is_some())
}
