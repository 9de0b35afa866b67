//! The tree that the analysis of conditions reads. It is also the syntax tree of the expressions in Rootform files.

use super::form::UnsupportedForm;
use crate::span::{Name, Span};
use core::fmt::NumBuffer;
use std::borrow::Cow;
use std::cmp::Ordering;

/// Expression with its span in the file. Inside a JSON string, the span is that of the escaped
/// source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Expr<'t> {
    /// Span in the file.
    pub(crate) span: Span,
    /// Kind of the node.
    pub(crate) kind: Kind<'t>,
}

/// Kind of an expression.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Kind<'t> {
    /// String without interpolation, with its escapes resolved.
    String(Cow<'t, str>),
    /// `true` or `false`.
    Bool(bool),
    /// Number whose exact value is a 64-bit integer.
    Integer(i64),
    /// Name with any number of steps, such as `source.a[0]` or `aws.rule.subnet`.
    Traversal(Traversal<'t>),
    /// `!x`
    Not(Box<Expr<'t>>),
    /// Binary operation.
    Binary(Box<Binary<'t>>),
    /// `name(argument, argument)`
    Call(Call<'t>),
    /// `(x)`. Parentheses do not count as nodes; they are kept for checks of the source.
    Paren(Box<Expr<'t>>),
    /// `"${x}"` as a whole value. It does not count as a node either.
    Wrapper(Box<Expr<'t>>),
    /// HCL form that Rootform does not support.
    Rejected(UnsupportedForm),
}

/// Binary operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Binary<'t> {
    /// The operator.
    pub(crate) operator: Operator,
    /// Span of the operator.
    pub(crate) operator_span: Span,
    /// Left operand.
    pub(crate) left: Expr<'t>,
    /// Right operand.
    pub(crate) right: Expr<'t>,
}

/// Binary operator that Rootform supports.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Operator {
    /// `||`
    Or,
    /// `&&`
    And,
    /// `==`
    Equal,
    /// `!=`
    NotEqual,
    /// `<`
    Less,
    /// `<=`
    LessEqual,
    /// `>`
    Greater,
    /// `>=`
    GreaterEqual,
}

/// Traversal: a name followed by attributes and indexes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Traversal<'t> {
    /// First name.
    pub(crate) root: Name<'t>,
    /// Steps after the first name.
    pub(crate) steps: Vec<Step<'t>>,
}

/// Step of a traversal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Step<'t> {
    /// Span with the dot or the brackets.
    pub(crate) span: Span,
    /// Kind of the step.
    pub(crate) kind: StepKind<'t>,
}

/// Kind of a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum StepKind<'t> {
    /// `.name`
    Attribute(Name<'t>),
    /// `[0]`
    Index(i64),
    /// `.0`, the legacy syntax for `[0]`.
    LegacyIndex(i64),
}

/// Function call.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Call<'t> {
    /// Name of the function, with its namespaces.
    pub(crate) name: Name<'t>,
    /// The arguments.
    pub(crate) arguments: Vec<Expr<'t>>,
    /// The `...` after the last argument.
    pub(crate) expanded: Option<Span>,
}

impl Step<'_> {
    /// Writes steps without whitespace and without the first dot: `a.b[0]`.
    pub(crate) fn write_all(steps: &[Self], out: &mut String) {
        for (position, step) in steps.iter().enumerate() {
            match &step.kind {
                StepKind::Attribute(name) => {
                    if position > 0 {
                        out.push('.');
                    }
                    out.push_str(&name.text);
                }
                StepKind::Index(index) | StepKind::LegacyIndex(index) => {
                    out.push('[');
                    out.push_str(index.format_into(&mut NumBuffer::new()));
                    out.push(']');
                }
            }
        }
    }
}

impl Operator {
    /// Returns the operator as written in source.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Or => "||",
            Self::And => "&&",
            Self::Equal => "==",
            Self::NotEqual => "!=",
            Self::Less => "<",
            Self::LessEqual => "<=",
            Self::Greater => ">",
            Self::GreaterEqual => ">=",
        }
    }

    /// Checks whether this is a logical operator: `&&` or `||`.
    pub(crate) const fn is_logical(self) -> bool {
        matches!(self, Self::Or | Self::And)
    }

    /// Checks whether this is an ordering comparison: `<`, `<=`, `>` or `>=`.
    pub(crate) const fn is_ordering(self) -> bool {
        matches!(self, Self::Less | Self::LessEqual | Self::Greater | Self::GreaterEqual)
    }

    /// Returns the result of the comparison for two operands in this order, or `None` for a logical
    /// operator.
    pub(crate) const fn holds(self, order: Ordering) -> Option<bool> {
        Some(match self {
            Self::Equal => order.is_eq(),
            Self::NotEqual => order.is_ne(),
            Self::Less => order.is_lt(),
            Self::LessEqual => order.is_le(),
            Self::Greater => order.is_gt(),
            Self::GreaterEqual => order.is_ge(),
            Self::Or | Self::And => return None,
        })
    }

    /// Returns the operator that gives the same result with swapped operands.
    #[must_use]
    pub(crate) const fn mirrored(self) -> Self {
        match self {
            Self::Less => Self::Greater,
            Self::LessEqual => Self::GreaterEqual,
            Self::Greater => Self::Less,
            Self::GreaterEqual => Self::LessEqual,
            symmetric => symmetric,
        }
    }
}

impl Expr<'_> {
    /// Returns the expression without surrounding parentheses and wrappers.
    pub(crate) fn bare(&self) -> &Self {
        let mut expr = self;
        while let Kind::Paren(inner) | Kind::Wrapper(inner) = &expr.kind {
            expr = inner;
        }
        expr
    }

    /// Returns the expression without surrounding parentheses.
    pub(crate) fn inside_parentheses(&self) -> &Self {
        let mut expr = self;
        while let Kind::Paren(inner) = &expr.kind {
            expr = inner;
        }
        expr
    }

    /// Returns the expression without surrounding wrappers and the parentheses outside of them.
    /// Parentheses inside the innermost wrapper are kept.
    pub(crate) fn unwrapped(&self) -> &Self {
        let mut expr = self;
        while let Kind::Wrapper(inner) = &expr.inside_parentheses().kind {
            expr = inner;
        }
        expr
    }
}
