//! The passes that write a literal directly, in every language other than Rootform.
//!
//! ```hcl
//! ports = [(80), ((443))] # [80, 443]
//! name  = "shop-${"eu"}"  # "shop-eu"
//! ```

use super::meaning::ParsedValue;
use super::passes::delete_around;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{group, is_literal};
use crate::syntax::parse::{span_in_tree, without_parentheses};
use crate::syntax::reach::visit_parts;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;

/// Checks whether a value has a parenthesis that may enclose a literal. The one after a name starts a call.
pub(super) fn may_have_parenthesized_literal(value: &[Token]) -> bool {
    let is_group = |index: usize| index == 0 || value[index - 1].kind != TokenKind::Identifier;
    (0..value.len()).any(|index| value[index].kind == TokenKind::OpenParen && is_group(index))
}

/// Removes the parentheses around each literal that is a whole value, an element, or an argument. Keys and operands
/// keep theirs, since `{ (null) = 1 }` and `(-1).x` mean something else without them.
pub(super) fn remove_parentheses(value: &ParsedValue, edits: &mut Vec<Edit>) {
    let mut simplify = |expr: &Expression| {
        let (outer, inner) = (span_in_tree(expr), span_in_tree(without_parentheses(expr)));
        if !expr.is_parenthesis() {
            return;
        }

        let literal = &value.text[inner.range()];
        if is_literal(literal, &lex(literal))
            && !lex(&value.text[outer.range()]).iter().any(|token| token.kind.is_comment())
        {
            delete_around(outer, inner, edits);
        }
    };

    simplify(&value.expr);
    visit_parts(&value.expr, &mut |part, _| match part {
        Expression::Array(elements) => elements.iter().for_each(&mut simplify),
        Expression::Object(object) => object.iter().for_each(|(_, item)| simplify(item.expr())),
        Expression::FuncCall(call) if !call.args.expand_final() => {
            call.args.iter().for_each(&mut simplify);
        }
        _ => {}
    });
}

/// Checks whether an interpolation in a value starts with a quote.
pub(super) fn may_have_string_in_template(value: &[Token]) -> bool {
    value.array_windows().any(|[first, second]| {
        first.kind == TokenKind::OpenInterpolation && second.kind == TokenKind::OpenQuote
    })
}

/// Makes each interpolated constant string a part of the quoted template around it.
pub(super) fn fold_strings(value: &ParsedValue, edits: &mut Vec<Edit>) {
    let tokens = lex(value.text);
    let mut folder = StringFolder { text: value.text, rest: &tokens, edits };
    while !folder.rest.is_empty() {
        folder.skip_code();
    }
}

/// A cursor over the tokens of a valid value. It finishes inner strings first, so that any depth takes one pass.
struct StringFolder<'a> {
    text: &'a str,
    rest: &'a [Token],
    edits: &'a mut Vec<Edit>,
}

/// An interpolation that only contains a constant string.
struct ConstantPart {
    /// The spans of its `${"` and its `"}`.
    delimiters: [Span; 2],
    /// The source between the quotes, once that is folded too.
    source: String,
}

impl StringFolder<'_> {
    /// Consumes a token, or the whole string that it starts. Returns that string's folded source if it's constant.
    fn skip_code(&mut self) -> Option<String> {
        if self.rest.first()?.kind == TokenKind::OpenHeredoc {
            // A heredoc has other escapes than a quoted string.
            self.rest = &self.rest[group(self.rest).unwrap_or(self.rest.len())..];
            return None;
        }

        if self.rest.split_off_first()?.kind == TokenKind::OpenQuote {
            self.fold_string()
        } else {
            None
        }
    }

    /// Consumes the rest of a quoted string.
    fn fold_string(&mut self) -> Option<String> {
        let mut source = String::new();
        let mut delimiters = Vec::new();
        let mut part_count = 0;
        let mut is_constant = true;
        let mut has_strip_marker = false;

        while let token = *self.rest.split_off_first()?
            && token.kind != TokenKind::CloseQuote
        {
            part_count += 1;
            if token.kind == TokenKind::QuotedText {
                source += token.text(self.text);
                continue;
            }

            let (closing, part) = self.skip_sequence(token)?;
            has_strip_marker |= [token, closing].iter().any(|it| it.text(self.text).contains('~'));
            if let Some(part) = part.filter(|part| can_follow(&source, &part.source)) {
                source += &part.source;
                delimiters.extend(part.delimiters);
            } else {
                source += "${…}";
                is_constant = false;
            }
        }

        // A `~` would also strip the text that a part turns into. A lone interpolation is a wrapper, with its own rules.
        let is_wrapper = part_count == 1 && !delimiters.is_empty();
        if has_strip_marker || is_wrapper {
            return None;
        }
        self.edits.extend(delimiters.into_iter().map(Edit::delete));
        is_constant.then_some(source)
    }

    /// Consumes the rest of the interpolation or directive that starts with `opening`, and returns its last token.
    fn skip_sequence(&mut self, opening: Token) -> Option<(Token, Option<ConstantPart>)> {
        let inside = self.rest;
        let string = self.skip_code();
        let string_tokens = &inside[..inside.len() - self.rest.len()];
        let is_alone = self.rest.first()?.kind == TokenKind::CloseSequence;

        while self.rest.first()?.kind != TokenKind::CloseSequence {
            self.skip_code();
        }
        let closing = *self.rest.split_off_first()?;

        let delimiters = [
            opening.span.to(string_tokens.first()?.span),
            string_tokens.last()?.span.to(closing.span),
        ];
        let part = string.filter(|_| is_alone).map(|source| ConstantPart { delimiters, source });
        Some((closing, part))
    }
}

/// Checks whether the source of a `part` keeps its meaning after the source `before` it, whatever comes next.
fn can_follow(before: &str, part: &str) -> bool {
    const SIGNS: [char; 2] = ['$', '%'];

    // Without its empty part, `"${""}${var.n}"` would no longer be converted to a string.
    let may_convert = part.is_empty();
    let may_form_sequence = part.starts_with('{')
        || part.ends_with(SIGNS)
        || (before.ends_with(SIGNS) && part.starts_with(SIGNS));
    !may_convert && !may_form_sequence && !part.contains('~')
}
