//! Decides between one space and none for two adjacent tokens of a cell.

use crate::syntax::token::{KINDS, Token, TokenKind};

/// Checks whether there is a space between `left` and `right`, which are adjacent in a cell. `before_left` is the
/// kind of the token before `left`.
#[inline]
pub(super) fn has_space_between(
    text: &str,
    before_left: Option<TokenKind>,
    left: Token,
    right: Token,
) -> bool {
    match RULES[left.kind as usize][right.kind as usize] {
        SpaceRule::Never => false,
        SpaceRule::Always => true,
        SpaceRule::AfterIn => before_left == Some(TokenKind::Identifier) && left.text(text) == "in",
        SpaceRule::AfterMinus => before_left.is_some_and(|kind| !makes_minus_unary(kind)),
    }
}

/// Like [`has_space_between`], for any two tokens of these kinds. Returns `None` if the kinds do not decide.
pub(super) const fn has_space_between_kinds(left: TokenKind, right: TokenKind) -> Option<bool> {
    match rule(left, right) {
        SpaceRule::Never => Some(false),
        SpaceRule::Always => Some(true),
        SpaceRule::AfterIn | SpaceRule::AfterMinus => None,
    }
}

/// The condition for a space between two adjacent tokens.
#[derive(Clone, Copy)]
enum SpaceRule {
    Never,
    Always,
    /// Only if the left token is the word `in` after a name: `for x in [1]`, but `list[1]`.
    AfterIn,
    /// Only if the left token, a `-`, is not a sign: `a - 1`, but `a * -1`.
    AfterMinus,
}

/// The [`rule`] for every pair of kinds, by the left and then the right kind.
static RULES: [[SpaceRule; KINDS.len()]; KINDS.len()] = {
    let mut table = [[SpaceRule::Never; KINDS.len()]; KINDS.len()];
    let mut left = 0;
    while left < KINDS.len() {
        let mut right = 0;
        while right < KINDS.len() {
            table[left][right] = rule(KINDS[left], KINDS[right]);
            right += 1;
        }
        left += 1;
    }
    table
};

/// Returns the rule for two kinds of tokens. The order of the arms matters, since their patterns overlap.
#[expect(clippy::match_same_arms, reason = "an arm is a rule")]
const fn rule(left: TokenKind, right: TokenKind) -> SpaceRule {
    use TokenKind::{
        Bang, CloseBrace, CloseBracket, CloseHeredoc, CloseParen, CloseQuote, CloseSequence, Comma,
        Dot, DoubleColon, Ellipsis, HeredocText, Identifier, Minus, Newline, Number, OpenBrace,
        OpenBracket, OpenDirective, OpenHeredoc, OpenInterpolation, OpenParen, OpenQuote,
        QuotedText,
    };

    match (left, right) {
        (_, Newline) => SpaceRule::Never,

        // provider::aws::arn_parse(a.b, c...)
        (Identifier, OpenParen | DoubleColon) | (DoubleColon, Identifier) => SpaceRule::Never,
        (Dot, _) | (_, Dot | Comma | Ellipsis) => SpaceRule::Never,
        (Comma, _) => SpaceRule::Always,

        // A space would become a part of the string.
        (QuotedText | HeredocText | OpenQuote | OpenHeredoc, _) => SpaceRule::Never,
        (_, QuotedText | HeredocText | CloseQuote | CloseHeredoc) => SpaceRule::Never,

        // The word `in` has a space where another name has none.
        (Identifier, OpenBracket | CloseBracket | CloseParen | CloseSequence) => SpaceRule::AfterIn,

        // f(a)[0][1]
        (Number | CloseBrace | CloseBracket | CloseParen, OpenBracket) => SpaceRule::Never,

        (Bang, _) => SpaceRule::Never,
        (Minus, _) => SpaceRule::AfterMinus,

        // `{}`, but `{ a = 1 }` and `"${ { a = 1 } }"`
        (OpenBrace, CloseBrace) => SpaceRule::Never,
        (OpenBrace, _) | (_, CloseBrace) => SpaceRule::Always,
        (OpenInterpolation | OpenDirective, OpenBrace) => SpaceRule::Always,
        (CloseBrace, CloseSequence) => SpaceRule::Always,

        // "${a}${b}"
        (CloseSequence, OpenInterpolation | OpenDirective) => SpaceRule::Never,

        // `[a]` and `(a)`
        _ if left.opens() || right.closes() => SpaceRule::Never,
        _ => SpaceRule::Always,
    }
}

/// Checks whether a `-` after a token of this kind is a sign.
fn makes_minus_unary(kind: TokenKind) -> bool {
    kind.is_binary_operator()
        || matches!(
            kind,
            TokenKind::OpenParen
                | TokenKind::OpenBrace
                | TokenKind::OpenBracket
                | TokenKind::Equal
                | TokenKind::Colon
                | TokenKind::Comma
                | TokenKind::Question
                | TokenKind::Bang
        )
}
