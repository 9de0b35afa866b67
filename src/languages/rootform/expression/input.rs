//! Parsing of expressions from the tokens of a native file or a value of a JSON file. All spans are
//! positions in the file.

use super::lower::{ExprSource, parse_number};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::typing::{MAX_BYTES, MAX_DEPTH};
use crate::semantic::condition::expr::{Binary, Expr, Kind, Operator, Step, StepKind, Traversal};
use crate::semantic::condition::form::UnsupportedForm;
use crate::span::{Name, Span};
use crate::syntax::json::{self, JsonString};
use crate::syntax::literal::{Layer, layers, span_of, trimmed};
use crate::syntax::parse::{ParserLimitation, parse};
use crate::syntax::template::{JsonTemplate, WrapperFault};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::check_value;
use std::convert::identity;

/// Parsed expression.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ParsedExpr<'t> {
    /// Syntax tree.
    pub(crate) expr: Expr<'t>,
    /// Number of bytes of the source, without wrapper and surrounding whitespace. For a JSON
    /// string, the length of its unescaped value.
    pub(crate) bytes: usize,
    /// Whether the expression is in a JSON file.
    pub(crate) json: bool,
    /// Syntax error in a JSON string that makes it [`UnsupportedForm::Malformed`]. The syntax of native files
    /// is checked before.
    pub(crate) error: Option<Box<Diagnostic>>,
}

/// Maximum number of nested wrappers.
const MAX_WRAPPERS: usize = 64;

/// The operators at which an expression is split if it's too deep for hcl-edit, from the lowest precedence up.
const CHAIN_OPERATORS: [&[(TokenKind, Operator)]; 3] = [
    &[(TokenKind::OrOr, Operator::Or)],
    &[(TokenKind::AndAnd, Operator::And)],
    &[(TokenKind::EqualEqual, Operator::Equal), (TokenKind::BangEqual, Operator::NotEqual)],
];

/// Parses the expression in `tokens`, which were created from `text`: the value of an attribute
/// ([`crate::syntax::outline::Item::inside`]) or an element of a list.
pub(crate) fn parse_native<'t>(text: &'t str, tokens: &[Token]) -> ParsedExpr<'t> {
    let name_at = |span: Span| Name { text: text[span.range()].into(), span };
    if let Some(expr) = parse_plain_path(text, tokens, name_at, identity)
        && expr.span.len() <= MAX_BYTES
    {
        return ParsedExpr { bytes: expr.span.len(), expr, json: false, error: None };
    }

    let source = ExprSource { file: text, text, to_file_span: &identity };
    let (expr, bytes) = source.parse_value(tokens);
    ParsedExpr { expr, bytes, json: false, error: None }
}

/// Parses the expression in a value of the JSON file `text`: a string of the form `"${…}"`, a
/// Boolean or a number.
pub(crate) fn parse_json<'t>(text: &'t str, value: &json::Value) -> ParsedExpr<'t> {
    let kind = match &value.kind {
        json::Kind::Bool(value) => Kind::Bool(*value),
        json::Kind::Number => parse_number(value.spelling(text)),
        json::Kind::Null => Kind::Rejected(UnsupportedForm::Null),
        json::Kind::Array(_) => Kind::Rejected(UnsupportedForm::Tuple),
        json::Kind::Object(_) => Kind::Rejected(UnsupportedForm::Object),
        json::Kind::String(string) => match parse_string(text, string) {
            Ok(parsed) => return parsed,
            Err(fault) => Kind::Rejected(UnsupportedForm::NotWrapped(fault)),
        },
    };

    let expr = Expr { span: value.span, kind };
    ParsedExpr { expr, bytes: value.span.len(), json: true, error: None }
}

/// Parses the expression in a JSON string that consists of one `${…}`, or returns why it does not.
fn parse_string<'t>(text: &'t str, string: &JsonString) -> Result<ParsedExpr<'t>, WrapperFault> {
    let decoded = string.decode(text);
    let template = JsonTemplate::of(&decoded.value);
    let tokens = template.interpolation()?;
    let to_file_span = |span: Span| decoded.span(template.range(span));

    let syntax_errors = check_value(&template.text, &template.tokens, &mut ());
    if let Some(error) = syntax_errors.into_iter().next() {
        let bytes = span_of(tokens).len();
        // In `"${}"`, there is no token to point to.
        let span = if bytes == 0 { string.span } else { to_file_span(error.span) };
        let expr = Expr { span, kind: Kind::Rejected(UnsupportedForm::Malformed) };
        return Ok(ParsedExpr { expr, bytes, json: true, error: Some(Box::new(error)) });
    }

    let source = ExprSource { file: text, text: &template.text, to_file_span: &to_file_span };
    let (expr, bytes) = source.parse_value(tokens);
    Ok(ParsedExpr { expr, bytes, json: true, error: None })
}

impl<'t> ExprSource<'t, '_> {
    /// Parses a whole value, and returns it with its number of bytes without surrounding wrappers.
    ///
    /// Surrounding parentheses and wrappers are detected in the tokens, because hcl-edit limits the
    /// number of nested parentheses and Rootform does not.
    fn parse_value(&self, tokens: &[Token]) -> (Expr<'t>, usize) {
        let layers = layers(tokens);
        let tokens_inside = |layer: Option<&Layer>| match layer {
            Some(layer) => &tokens[layer.inside.clone()],
            None => tokens,
        };

        let innermost_wrapper = layers.iter().rfind(|layer| layer.is_wrapper);
        let unwrapped_span = span_of(tokens_inside(innermost_wrapper));
        let bytes = unwrapped_span.len();
        if bytes > MAX_BYTES {
            return (self.rejected(unwrapped_span, UnsupportedForm::TooLong), bytes);
        }
        if layers.iter().filter(|layer| layer.is_wrapper).count() > MAX_WRAPPERS {
            return (self.rejected(unwrapped_span, UnsupportedForm::TooDeep), bytes);
        }

        let inside = tokens_inside(layers.last());
        let expr = self
            .parse_expr(inside, 0)
            .unwrap_or_else(|| self.rejected(span_of(inside), UnsupportedForm::TooDeep));
        (self.enclosed(expr, &layers, tokens), bytes)
    }

    /// Puts an expression into the parentheses and wrappers that surround it in `tokens`.
    fn enclosed(&self, mut expr: Expr<'t>, layers: &[Layer], tokens: &[Token]) -> Expr<'t> {
        for layer in layers.iter().rev() {
            let inner = Box::new(expr);
            let kind = if layer.is_wrapper { Kind::Wrapper(inner) } else { Kind::Paren(inner) };
            expr = self.expr_at(span_of(&tokens[layer.tokens.clone()]), kind);
        }
        expr
    }

    /// Parses an expression below `depth` operators. Returns `None` if it's too deep to be parsed at all.
    fn parse_expr(&self, tokens: &[Token], depth: usize) -> Option<Expr<'t>> {
        let name_at = |span| self.name(span);
        if let Some(path) = parse_plain_path(self.text, trimmed(tokens), name_at, self.to_file_span)
        {
            return Some(path);
        }

        let span = span_of(tokens);
        let text = &self.text[span.range()];
        match parse(text) {
            Ok(tree) => {
                let to_file_span = |part: Span| (self.to_file_span)(part.shifted(span.start));
                Some(ExprSource { file: self.file, text, to_file_span: &to_file_span }.lower(&tree))
            }
            Err(ParserLimitation::TooDeep) if depth > MAX_DEPTH => None,
            Err(ParserLimitation::TooDeep) => self.parse_in_parts(trimmed(tokens), depth),
            Err(ParserLimitation::Keys) => Some(self.rejected(span, UnsupportedForm::Object)),
            Err(ParserLimitation::Other) => Some(self.rejected(span, UnsupportedForm::Malformed)),
        }
    }

    /// Takes the outermost operator or parentheses off an expression, and parses what's inside separately. Unlike
    /// Rootform, hcl-edit counts parentheses as a level and limits the length of a chain.
    fn parse_in_parts(&self, tokens: &[Token], depth: usize) -> Option<Expr<'t>> {
        for operators in CHAIN_OPERATORS {
            let separators = operators_outside_brackets(tokens, operators);
            if !separators.is_empty() {
                return self.parse_chain(tokens, &separators, depth + 1);
            }
        }

        if tokens.first()?.kind == TokenKind::Bang {
            let operand = self.parse_expr(&tokens[1..], depth + 1)?;
            return Some(self.expr_at(span_of(tokens), Kind::Not(Box::new(operand))));
        }

        let layers = layers(tokens);
        match layers.last() {
            Some(innermost) if layers.iter().all(|layer| !layer.is_wrapper) => {
                let expr = self.parse_expr(&tokens[innermost.inside.clone()], depth)?;
                Some(self.enclosed(expr, &layers, tokens))
            }
            _ => Some(self.rejected(span_of(tokens), UnsupportedForm::TooDeep)),
        }
    }

    /// Parses `a || b || c` one operand at a time. `separators` are its operators with their positions.
    fn parse_chain(
        &self,
        tokens: &[Token],
        separators: &[(usize, Operator)],
        depth: usize,
    ) -> Option<Expr<'t>> {
        let operand_end =
            |index: usize| separators.get(index).map_or(tokens.len(), |(position, _)| *position);
        let mut chain = self.parse_expr(&tokens[..operand_end(0)], depth)?;

        for (index, &(position, operator)) in separators.iter().enumerate() {
            let end = operand_end(index + 1);
            let binary = Binary {
                operator,
                operator_span: (self.to_file_span)(tokens[position].span),
                left: chain,
                right: self.parse_expr(&tokens[position + 1..end], depth)?,
            };
            chain = self.expr_at(span_of(&tokens[..end]), Kind::Binary(Box::new(binary)));
        }
        Some(chain)
    }
}

/// Returns the `operators` that aren't inside brackets, with their positions.
fn operators_outside_brackets(
    tokens: &[Token],
    operators: &[(TokenKind, Operator)],
) -> Vec<(usize, Operator)> {
    let mut found = Vec::new();
    let mut depth = 0;
    for (position, token) in tokens.iter().enumerate() {
        depth += token.kind.nesting();
        if depth == 0
            && let Some((_, operator)) = operators.iter().find(|(kind, _)| *kind == token.kind)
        {
            found.push((position, *operator));
        }
    }
    found
}

/// Parses a traversal that consists only of names and integer indexes, such as `source.a[0].b`. Most
/// expressions are of this form, and hcl-edit takes thirty times as long to parse them.
fn parse_plain_path<'t>(
    text: &str,
    tokens: &[Token],
    name_at: impl Fn(Span) -> Name<'t>,
    to_file_span: impl Fn(Span) -> Span,
) -> Option<Expr<'t>> {
    use TokenKind::{CloseBracket, Dot, Identifier, Number, OpenBracket};

    let (root, mut rest) = tokens.split_first()?;
    if root.kind != Identifier || matches!(root.text(text), "true" | "false" | "null") {
        return None;
    }
    let last = tokens.last()?;
    if !matches!(last.kind, Identifier | CloseBracket) {
        return None;
    }

    let mut steps = Vec::with_capacity(rest.len() / 2);
    while !rest.is_empty() {
        match rest {
            // .name
            [dot, name, tail @ ..] if dot.kind == Dot && name.kind == Identifier => {
                let kind = StepKind::Attribute(name_at(name.span));
                steps.push(Step { span: to_file_span(dot.span.to(name.span)), kind });
                rest = tail;
            }
            // [0]
            [open, index, close, tail @ ..]
                if open.kind == OpenBracket
                    && index.kind == Number
                    && close.kind == CloseBracket =>
            {
                let kind = StepKind::Index(index.text(text).parse().ok()?);
                steps.push(Step { span: to_file_span(open.span.to(close.span)), kind });
                rest = tail;
            }
            _ => return None,
        }
    }

    let kind = Kind::Traversal(Traversal { root: name_at(root.span), steps });
    Some(Expr { span: to_file_span(root.span.to(last.span)), kind })
}
