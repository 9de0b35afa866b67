//! Decides from tokens whether an expression needs parentheses when it takes the place of a quoted string.
//!
//! ```hcl
//! "${a + 1}" * 3    # (a + 1) * 3
//! "${a[*].id}"[0]   # (a[*].id)[0]
//! "${a == 1}" && b  # a == 1 && b
//! ```

use super::literal::is_trivia;
use super::token::{Token, TokenKind as T};
use crate::span::Span;

/// How tightly an expression holds together, from the loosest to the tightest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    Conditional,
    Or,
    And,
    Equality,
    Ordering,
    Sum,
    Product,
    Unary,
    Term,
}

impl Precedence {
    /// Returns the precedence of a token that follows an operand, if it is an operator.
    const fn of_operator(kind: T) -> Option<Self> {
        Some(match kind {
            T::Question => Self::Conditional,
            T::OrOr => Self::Or,
            T::AndAnd => Self::And,
            T::EqualEqual | T::BangEqual => Self::Equality,
            T::Less | T::LessEqual | T::Greater | T::GreaterEqual => Self::Ordering,
            T::Plus | T::Minus => Self::Sum,
            T::Star | T::Slash | T::Percent => Self::Product,
            _ => return None,
        })
    }

    /// Returns the precedence of the loosest operator that is not inside of brackets.
    fn of_expression(tokens: &[Token]) -> Self {
        let mut loosest = Self::Term;
        let mut depth = 0;
        let mut previous = None;
        let mut expects_operand = true;

        for kind in tokens.iter().map(|token| token.kind).filter(|kind| !is_trivia(*kind)) {
            // The `*` in `list.*.id` is not an operator.
            if depth == 0 && previous != Some(T::Dot) {
                let is_unary = expects_operand && matches!(kind, T::Bang | T::Minus);
                let operator = if is_unary { Some(Self::Unary) } else { Self::of_operator(kind) };
                loosest = loosest.min(operator.unwrap_or(Self::Term));
                expects_operand = operator.is_some();
            }

            depth += i32::from(kind.opens_group()) - i32::from(kind.closes_group());
            previous = Some(kind);
        }
        loosest
    }
}

/// The code around a part of an expression.
#[derive(Clone, Copy)]
pub(crate) struct Surroundings<'a> {
    pub(crate) text: &'a str,
    /// The span of the part in `text`.
    pub(crate) span: Span,
    pub(crate) before: &'a [Token],
    pub(crate) after: &'a [Token],
}

impl Surroundings<'_> {
    /// Returns the last token before the part that is not trivia.
    pub(crate) fn previous(&self) -> Option<&Token> {
        self.before.iter().rfind(|token| !is_trivia(token.kind))
    }

    /// Returns the first token after the part that is not trivia.
    pub(crate) fn next(&self) -> Option<&Token> {
        self.after.iter().find(|token| !is_trivia(token.kind))
    }
}

/// Checks whether an `expression` needs parentheses to stay one operand in these surroundings.
pub(crate) fn needs_parentheses(expression: &[Token], around: Surroundings<'_>) -> bool {
    let own = Precedence::of_expression(expression);

    let is_split_by_previous = match around.previous().map(|token| token.kind) {
        // A `-` may be unary.
        Some(T::Bang | T::Minus) => own < Precedence::Unary,
        // Operators of the same precedence are applied from the left.
        Some(kind) => Precedence::of_operator(kind).is_some_and(|operator| own <= operator),
        None => false,
    };
    let is_split_by_next = match around.next().map(|token| token.kind) {
        Some(T::Dot | T::OpenBracket | T::Ellipsis) => {
            own < Precedence::Term || absorbs_steps(expression)
        }
        Some(T::Question) => own == Precedence::Conditional,
        Some(kind) => Precedence::of_operator(kind).is_some_and(|operator| own < operator),
        None => false,
    };
    is_split_by_previous || is_split_by_next || touches_word(around)
}

/// Checks whether a step after an expression would become a part of its splat, or of the number at its end.
fn absorbs_steps(expression: &[Token]) -> bool {
    expression.iter().any(|token| token.kind == T::Star)
        || expression.last().is_some_and(|last| last.kind == T::Number)
}

/// Checks whether the part is so close to a name that the two could merge, as in `a-"${b}"`.
fn touches_word(around: Surroundings<'_>) -> bool {
    let is_in_word = |c: char| c.is_alphanumeric() || c == '_';
    let before = around.text[..around.span.start as usize].trim_end_matches('-');
    let after = &around.text[around.span.end as usize..];
    before.ends_with(is_in_word) || after.starts_with(is_in_word) || after.starts_with('-')
}
