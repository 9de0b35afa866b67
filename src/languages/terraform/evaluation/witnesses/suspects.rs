//! Finds the branches of conditionals that are worth an evaluation with a witness.

use super::indexes::IndexScanner;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::{FUNCTIONS, Typing, find_broken_rules};
use crate::semantic::types::FunctionProperty;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{Conditional, Expression, FuncCall};

/// Code that may fail if its `condition` has a certain value.
pub(super) struct SuspectCode<'e> {
    pub(super) span: Span,
    pub(super) condition: &'e Expression,
    /// The value of the condition with which the code may fail.
    pub(super) holds: bool,
}

/// The search for [`SuspectCode`] in one argument of a block.
pub(super) struct SuspectFinder<'a> {
    pub(super) typing: &'a Typing,
    pub(super) block: &'a Declaration,
    pub(super) argument: Node<'a>,
    pub(super) tree: &'a ValueTree<'a>,
}

impl SuspectFinder<'_> {
    /// Returns the code in a part of the argument that may fail with one value of a condition.
    pub(super) fn suspects_at<'e>(&self, part: &'e Expression) -> Vec<SuspectCode<'e>> {
        match part {
            Expression::Conditional(conditional) => self.suspect_branches(conditional),
            Expression::FuncCall(call) => suspect_arguments(call, self.tree.span_of(part)),
            _ => Vec::new(),
        }
    }

    fn suspect_branches<'e>(&self, conditional: &'e Conditional) -> Vec<SuspectCode<'e>> {
        let mut suspects = Vec::new();
        for (branch, holds) in branches(conditional) {
            let span = self.tree.span_of(branch);
            if self.may_select_missing_element(branch, span)
                || self.may_break_rule(conditional, span)
            {
                suspects.push(SuspectCode { span, condition: &conditional.cond_expr, holds });
            }
        }
        suspects
    }

    /// Checks for a branch such as `aws_subnet.private[1]` or `local.sizes[var.stage]`.
    fn may_select_missing_element(&self, branch: &Expression, span: Span) -> bool {
        // Whether the first instance exists is the subject of `missing-instance`.
        let indexes = IndexScanner::new(self.argument.document(), span);
        indexes.has_later_index() || (indexes.has_variable_index() && !branch.is_array())
    }

    /// Checks whether a branch is a constant that its argument may reject, or that can conflict with another argument.
    fn may_break_rule(&self, conditional: &Conditional, branch: Span) -> bool {
        let Some(member) = self.typing.argument_schema(self.argument) else { return false };
        let Some(schema_fit) = self.typing.schema_fit(self.block) else { return false };

        // The rules of the newest version of the provider apply.
        let member = member.newest.as_deref().unwrap_or(member);
        if member.rules().is_none() {
            return false;
        }

        let Some(value) = self.typing.types.get(self.argument.file, branch) else { return false };
        if !value.is_present() {
            return false;
        }

        // With `var.on ? "a" : null`, the condition decides whether the argument is set at all.
        if conditional.true_expr.is_null() || conditional.false_expr.is_null() {
            return true;
        }

        let violations = find_broken_rules(self.argument, &value, member, schema_fit, &|| None);
        violations.has_unchecked_rule || !violations.problems.is_empty()
    }
}

/// Returns the conditions under which a call gets a literal that its function may reject, as in
/// `cidrsubnet(var.cidr, var.is_small ? 40 : 4, 1)`.
fn suspect_arguments(call: &FuncCall, span: Span) -> Vec<SuspectCode<'_>> {
    // A total function accepts every value of the right type, and a passing function hands its argument on.
    if let Some(function) = FUNCTIONS.called_by(call)
        && (function.is(FunctionProperty::Total) || function.is(FunctionProperty::Passing))
    {
        return Vec::new();
    }

    let mut suspects = Vec::new();
    for argument in &call.args {
        let Some(conditional) = unwrapped(argument).as_conditional() else { continue };

        for (branch, holds) in branches(conditional) {
            // Text with spaces is the message of a call that is written to fail.
            let is_word = branch.as_str().is_some_and(|text| !text.contains(' '));
            if is_word || branch.is_number() {
                suspects.push(SuspectCode { span, condition: &conditional.cond_expr, holds });
            }
        }
    }
    suspects
}

/// Returns both branches, each with the value of the condition that selects it.
fn branches(conditional: &Conditional) -> [(&Expression, bool); 2] {
    [(&conditional.true_expr, true), (&conditional.false_expr, false)]
}
