//! Finds wrappers among tokens, and the part that each plays in the code around it.
//!
//! ```hcl
//! name = "${var.name}"        # a whole value
//! tags = { "${var.key}" = 1 } # an object key
//! size = "${var.size}" + 1    # an operand
//! ```

use super::innermost;
use crate::syntax::literal::{group, is_trivia, span_of, wrapped};
use crate::syntax::precedence::{Surroundings, needs_parentheses};
use crate::syntax::token::{Token, TokenKind as T};

/// A quoted template that only consists of one interpolation.
#[derive(Clone, Copy)]
pub(crate) struct Wrapper<'t> {
    /// Its tokens, from quote to quote.
    pub(crate) tokens: &'t [Token],
    /// The expression inside it, without any further wrappers around that.
    pub(crate) expression: &'t [Token],
    pub(crate) role: WrapperRole,
    pub(crate) around: Surroundings<'t>,
}

/// The part that a wrapper plays in the code around it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WrapperRole {
    /// The whole value of an attribute, an argument, or an item, or one result of a conditional.
    Value,
    /// The key in `{ "${var.key}" = 1 }`.
    Key,
    /// Anything else, where the expression might need parentheses.
    Operand,
}

/// Returns the wrappers that start at these `interpolations`, which are ascending indexes of `${` in `tokens`.
///
/// A value like `"${"${a}"}"` is one wrapper, but the `"${b}"` in `"${f("${b}")}"` is another.
pub(crate) fn find_wrappers<'t>(
    text: &'t str,
    tokens: &'t [Token],
    interpolations: impl Iterator<Item = usize>,
) -> impl Iterator<Item = Wrapper<'t>> {
    // The offset of the expression in the previous wrapper.
    let mut expression_start = 0;

    interpolations.filter_map(move |interpolation| {
        if tokens[interpolation].span.start < expression_start {
            return None;
        }

        // A wrapper starts with the quote directly before its `${`.
        let wrapper = Wrapper::at(text, tokens, interpolation.checked_sub(1)?)?;
        if wrapper.role != WrapperRole::Key {
            expression_start = span_of(wrapper.expression).start;
        }
        Some(wrapper)
    })
}

impl<'t> Wrapper<'t> {
    /// Returns the wrapper whose first token has the index `start`, if there is one.
    fn at(text: &'t str, tokens: &'t [Token], start: usize) -> Option<Self> {
        let (before, rest) = tokens.split_at(start);
        if rest[0].kind != T::OpenQuote {
            return None;
        }

        let (tokens, after) = rest.split_at(group(rest)?);
        let expression = innermost(wrapped(tokens)?);
        let around = Surroundings { text, span: span_of(tokens), before, after };

        let role = if is_whole_value(expression, around) || is_whole_result(expression, around) {
            WrapperRole::Value
        } else if around.next().is_some_and(|token| token.kind == T::Equal) {
            WrapperRole::Key
        } else {
            WrapperRole::Operand
        };
        Some(Self { tokens, expression, role, around })
    }

    /// Checks whether the wrapper may be an index in an object key that is ambiguous without it: `{ a["${0}"] = b }` is
    /// valid, but `{ a[0] = b }` is not.
    pub(crate) fn may_disambiguate_key(&self) -> bool {
        // A reference such as `var.name` never makes a key ambiguous.
        let is_reference = self.expression.get(1).is_some_and(|token| token.kind == T::Dot);
        !is_reference && may_index_key(self.around.after)
    }
}

/// Checks whether the wrapper of an `expression` is the whole value of an attribute, argument, or item, or the key of a
/// `for` expression.
fn is_whole_value(expression: &[Token], around: Surroundings<'_>) -> bool {
    let Some(previous) = around.previous() else { return false };
    starts_value(around.text, previous.kind, expression) && ends_value(previous.kind, around.after)
}

/// Checks whether the wrapper of an `expression` is one result of a conditional, as in `a ? "${b}" : "${c}"`, or the value
/// in `{ a : "${b}" }`. [`is_whole_value`] already covers those that a comma or a closing bracket follows.
fn is_whole_result(expression: &[Token], around: Surroundings<'_>) -> bool {
    let (Some(previous), Some(next)) = (around.previous(), around.next()) else { return false };

    let is_whole = match (previous.kind, next.kind) {
        (T::Question, next) => next == T::Colon,
        // [for a in b : c ? d : "${e}" if f]
        (T::Colon, T::Identifier) if next.text(around.text) == "if" => {
            ends_with_colon_of_conditional(around.before)
        }
        (T::Colon, next) => {
            // None of these can continue an expression.
            let starts_item =
                matches!(next, T::Identifier | T::OpenQuote | T::OpenParen | T::Number);
            starts_item || matches!(next, T::Colon | T::CloseSequence)
        }
        _ => false,
    };
    is_whole && !needs_parentheses(expression, around)
}

/// Checks whether a `?` matches the last colon in `tokens`, which could also belong to a `for` expression.
fn ends_with_colon_of_conditional(tokens: &[Token]) -> bool {
    let mut depth = 0;
    let mut unmatched_colons = 0;

    for kind in tokens.iter().rev().map(|token| token.kind) {
        depth -= kind.nesting();
        match kind {
            _ if depth < 0 => break,
            T::Colon if depth == 0 => unmatched_colons += 1,
            T::Question if depth == 0 && unmatched_colons == 1 => return true,
            T::Question if depth == 0 => unmatched_colons -= 1,
            _ => {}
        }
    }
    false
}

/// Checks whether an `expression` can start a value after a token of the kind `previous`.
fn starts_value(text: &str, previous: T, expression: &[Token]) -> bool {
    match previous {
        // Without quotes, `for` as the first item would start a `for` expression.
        T::OpenBracket | T::OpenParen => {
            expression.first().is_none_or(|first| first.text(text) != "for")
        }
        T::Equal | T::Comma | T::Colon | T::FatArrow => true,
        _ => false,
    }
}

/// Checks whether the tokens `after` a wrapper end the value, which started after a token of the kind `previous`.
fn ends_value(previous: T, after: &[Token]) -> bool {
    let Some(next) = after.iter().find(|token| !is_trivia(token.kind)) else { return true };
    if matches!(next.kind, T::Comma | T::CloseBracket | T::CloseParen | T::CloseBrace | T::FatArrow)
    {
        return true;
    }

    // The value of an attribute ends with its line.
    let next_on_line = after.iter().find(|token| token.kind != T::BlockComment);
    previous == T::Equal && next_on_line.is_some_and(|token| token.kind.ends_line())
}

/// Checks whether the tokens `after` a value may be the rest of an object key in which it is an index.
fn may_index_key(after: &[Token]) -> bool {
    let mut kinds = after.iter().map(|token| token.kind).skip_while(|kind| is_trivia(*kind));
    if kinds.next() != Some(T::CloseBracket) {
        return false;
    }

    // Skip the rest of the traversal, and look at what follows it.
    let mut depth = 0;
    for kind in kinds {
        let is_step =
            matches!(kind, T::Dot | T::Identifier | T::Number | T::OpenBracket | T::BlockComment);
        if depth <= 0 && !is_step {
            return matches!(kind, T::Equal | T::Colon);
        }
        depth += kind.nesting();
    }
    false
}
