//! The operands of a guard, which are compared by their structure and shown as they are written.

use super::{Guard, GuardSource};
use crate::id::FileId;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::fingerprint::Fingerprint;
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOperator, Expression};
use std::fmt;

/// A condition that is not split further.
#[derive(Clone)]
pub(super) struct GuardOperand {
    /// The expression without negations. For `a == b`, only `a`.
    pub(super) term: GuardTerm,
    /// For `a == b`, the expression `b`.
    pub(super) right_side: Option<GuardTerm>,
    /// `false` if the condition is negated, as in `!a` and `a != b`.
    pub(super) holds: bool,
    /// For `a || b`, the conditions `a` and `b`, each of which implies this operand.
    pub(super) alternatives: Vec<Guard>,
}

/// What an operand of a guard requires of the variables of the module.
pub(crate) struct InputRequirement<'a> {
    /// The place of the operand, without negations and without the right side of a comparison.
    pub(crate) place: (FileId, Span),
    /// The name and the value of a variable, if only that value fulfills the operand.
    pub(crate) input: Option<(&'a str, Type)>,
}

impl GuardOperand {
    /// Checks whether `other` is the negation of this operand.
    pub(super) fn is_opposite_of(&self, other: &Self) -> bool {
        self.holds != other.holds && self.has_same_terms(other)
    }

    fn has_same_terms(&self, other: &Self) -> bool {
        self.term == other.term && self.right_side == other.right_side
    }

    pub(super) fn requirement(&self, typing: &Typing) -> InputRequirement<'_> {
        InputRequirement {
            place: (self.term.file, self.term.span),
            input: self.required_input(typing),
        }
    }

    /// Returns the name and the value of a variable, if only that value fulfills the operand.
    fn required_input(&self, typing: &Typing) -> Option<(&str, Type)> {
        let variable = self.term.variable.as_deref()?;

        // `var.on` or `!var.on`
        let Some(right_side) = &self.right_side else {
            return Some((variable, Type::bool(self.holds)));
        };

        // Many values fulfill `var.stage != "prod"`.
        if !self.holds {
            return None;
        }

        // `var.stage == "prod"`
        let value = typing.types.get(right_side.file, right_side.span)?;
        if value.is_constant() { Some((variable, value)) } else { None }
    }
}

impl PartialEq for GuardOperand {
    fn eq(&self, other: &Self) -> bool {
        self.holds == other.holds && self.has_same_terms(other)
    }
}

impl fmt::Display for GuardOperand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = &self.term.text;
        match &self.right_side {
            Some(right_side) if self.holds => write!(f, "{text} == {}", right_side.text),
            Some(right_side) => write!(f, "{text} != {}", right_side.text),
            None if self.holds => match self.term.precedence {
                TermPrecedence::Choice => write!(f, "({text})"),
                TermPrecedence::Operation | TermPrecedence::Primary => f.write_str(text),
            },
            None => match self.term.precedence {
                TermPrecedence::Choice | TermPrecedence::Operation => write!(f, "!({text})"),
                TermPrecedence::Primary => write!(f, "!{text}"),
            },
        }
    }
}

/// An expression that is compared by its fingerprint, and not by its text.
#[derive(Clone)]
pub(super) struct GuardTerm {
    fingerprint: Fingerprint,
    /// The name, if the expression is just `var.NAME`.
    variable: Option<String>,
    file: FileId,
    span: Span,
    /// The expression as it is written, in one line and without comments, for messages.
    text: String,
    precedence: TermPrecedence,
}

/// How tightly a term binds, which decides where it needs parentheses.
#[derive(Clone, Copy)]
enum TermPrecedence {
    /// `a || b` or `a ? b : c`, which need parentheses after `!` and beside `&&`.
    Choice,
    /// Any other binary operation, which needs parentheses after `!`.
    Operation,
    /// An expression that never needs parentheses, such as a reference or a call.
    Primary,
}

impl TermPrecedence {
    fn of(expression: &Expression) -> Self {
        match expression {
            Expression::Conditional(_) => Self::Choice,
            Expression::BinaryOp(operation) if *operation.operator == BinaryOperator::Or => {
                Self::Choice
            }
            Expression::BinaryOp(_) => Self::Operation,
            _ => Self::Primary,
        }
    }
}

impl GuardTerm {
    pub(super) fn new(source: GuardSource<'_>, expression: &Expression) -> Self {
        let variable = match plain_reference(expression).as_deref() {
            Some(["var", name]) => Some((*name).to_owned()),
            _ => None,
        };

        Self {
            fingerprint: Fingerprint::of(expression),
            variable,
            file: source.file,
            span: source.span_of(expression),
            text: single_line_text(source, expression),
            precedence: TermPrecedence::of(expression),
        }
    }
}

impl PartialEq for GuardTerm {
    fn eq(&self, other: &Self) -> bool {
        self.fingerprint == other.fingerprint
    }
}

/// Returns the source of an expression in one line and without comments.
fn single_line_text(source: GuardSource<'_>, expression: &Expression) -> String {
    let text = expression.span().and_then(|range| source.tree.source().get(range));
    let code = without_comments(text.unwrap_or_default());

    let lines: Vec<&str> = code.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    lines.join(" ")
}
