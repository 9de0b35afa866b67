//! Parsing of expressions from the tokens of a native file or a value of a JSON file. All spans are
//! positions in the file.

use super::lower::{ExprSource, number};
use super::{Binary, Expr, Form, Kind, Name, Operator, Step, StepKind, Traversal};
use crate::diagnostic::Diagnostic;
use crate::rootform::typing::MAX_BYTES;
use crate::span::Span;
use crate::syntax::json::{self, JsonString};
use crate::syntax::literal::{Layer, layers, span_of, trimmed};
use crate::syntax::parse::{Refusal, parse};
use crate::syntax::template::{JsonTemplate, WrapperFault};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::check_value;

/// Parsed expression.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ParsedExpr<'t> {
    /// Syntax tree.
    pub expr: Expr<'t>,
    /// Number of bytes of the source, without wrapper and surrounding whitespace. For a JSON
    /// string, the length of its unescaped value.
    pub bytes: usize,
    /// Whether the expression is in a JSON file.
    pub json: bool,
    /// Syntax error in a JSON string that makes it [`Form::Malformed`]. The syntax of native files
    /// is checked before.
    pub error: Option<Box<Diagnostic>>,
}

/// Maximum number of nested wrappers.
const MAX_WRAPPERS: usize = 64;

/// Maximum number of nested parentheses in which long chains are found.
const MAX_ENCLOSURES: usize = 4;

/// Parses the expression in `tokens`, which were created from `text`: the value of an attribute
/// ([`crate::syntax::outline::Item::inside`]) or an element of a list.
pub fn parse_native<'t>(text: &'t str, tokens: &[Token]) -> ParsedExpr<'t> {
    let name = |span: Span| Name { text: text[span.range()].into(), span };
    if let Some(expr) = plain_path(text, tokens, name, |part| part)
        && expr.span.len() <= MAX_BYTES
    {
        return ParsedExpr { bytes: expr.span.len(), expr, json: false, error: None };
    }

    let (expr, bytes) = ExprSource { file: text, text, place: &|part| part }.field(tokens);
    ParsedExpr { expr, bytes, json: false, error: None }
}

/// Parses the expression in a value of the JSON file `text`: a string of the form `"${…}"`, a
/// Boolean or a number.
pub fn parse_json<'t>(text: &'t str, value: &json::Value) -> ParsedExpr<'t> {
    let kind = match &value.kind {
        json::Kind::Bool(value) => Kind::Bool(*value),
        json::Kind::Number => number(value.spelling(text)),
        json::Kind::Null => Kind::Rejected(Form::Null),
        json::Kind::Array(_) => Kind::Rejected(Form::Tuple),
        json::Kind::Object(_) => Kind::Rejected(Form::Object),
        json::Kind::String(string) => match parse_string(text, string) {
            Ok(parsed) => return parsed,
            Err(fault) => Kind::Rejected(Form::NotWrapped(fault)),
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
    let place = |part: Span| decoded.span(template.range(part));

    let error = check_value(&template.text, &template.tokens, &mut ()).into_iter().next();
    let (expr, bytes) = match &error {
        None => ExprSource { file: text, text: &template.text, place: &place }.field(tokens),
        Some(error) => {
            let is_empty = span_of(tokens).is_empty();
            let span = if is_empty { string.span } else { place(error.span) };
            (Expr { span, kind: Kind::Rejected(Form::Malformed) }, span_of(tokens).len())
        }
    };
    Ok(ParsedExpr { expr, bytes, json: true, error: error.map(Box::new) })
}

impl<'t> ExprSource<'t, '_> {
    /// Parses an expression, and returns it with its number of bytes without surrounding wrappers.
    ///
    /// Surrounding parentheses and wrappers are detected in the tokens, because hcl-edit limits the
    /// number of nested parentheses and Rootform does not.
    fn field(&self, tokens: &[Token]) -> (Expr<'t>, usize) {
        let layers = layers(tokens);
        let inside = |layer: &Layer| &tokens[layer.inside.clone()];
        let wrappers = layers.iter().filter(|layer| layer.is_wrapper);
        let source = span_of(wrappers.clone().next_back().map_or(tokens, inside));

        let expr = if source.len() > MAX_BYTES {
            self.rejected(source, Form::TooLong)
        } else if wrappers.count() > MAX_WRAPPERS {
            self.rejected(source, Form::TooDeep)
        } else {
            let expr = self.joined(layers.last().map_or(tokens, inside), 0);
            layers.iter().rev().fold(expr, |inner, layer| {
                let span = (self.place)(span_of(&tokens[layer.tokens.clone()]));
                let kind = if layer.is_wrapper { Kind::Wrapper } else { Kind::Paren };
                Expr { span, kind: kind(Box::new(inner)) }
            })
        };
        (expr, source.len())
    }

    /// Parses an expression without surrounding parentheses. If it has more operators than hcl-edit
    /// supports, the operands of `||` and `&&` are parsed separately. `enclosures` is the
    /// number of parentheses around it that were removed for that.
    fn joined(&self, tokens: &[Token], enclosures: usize) -> Expr<'t> {
        if let Some(expr) =
            plain_path(self.text, trimmed(tokens), |span| self.name(span), self.place)
        {
            return expr;
        }

        let span = span_of(tokens);
        let text = &self.text[span.range()];
        match parse(text) {
            Ok(tree) => {
                let place = |part: Span| (self.place)(part.shifted(span.start));
                ExprSource { file: self.file, text, place: &place }.expr(&tree)
            }
            Err(Refusal::TooDeep) => self
                .chain(tokens, TokenKind::OrOr, Operator::Or, enclosures)
                .or_else(|| self.chain(tokens, TokenKind::AndAnd, Operator::And, enclosures))
                .or_else(|| self.enclosed_chain(trimmed(tokens), enclosures))
                .unwrap_or_else(|| self.rejected(span, Form::TooDeep)),
            Err(Refusal::Keys) => self.rejected(span, Form::Object),
            Err(Refusal::Other) => self.rejected(span, Form::Malformed),
        }
    }

    /// Parses the operands between the tokens of one `kind` outside of brackets, if there are any.
    fn chain(
        &self,
        tokens: &[Token],
        kind: TokenKind,
        operator: Operator,
        enclosures: usize,
    ) -> Option<Expr<'t>> {
        let mut depth = 0;
        let is_operator = |index: &usize| {
            depth += tokens[*index].kind.nesting();
            depth == 0 && tokens[*index].kind == kind
        };
        let operators: Vec<usize> = (0..tokens.len()).filter(is_operator).collect();

        let mut left = self.joined(&tokens[..*operators.first()?], enclosures);
        let ends = operators[1..].iter().copied().chain([tokens.len()]);
        for (&position, end) in operators.iter().zip(ends) {
            let right = self.joined(&tokens[position + 1..end], enclosures);
            let operator_span = (self.place)(tokens[position].span);
            let binary = Box::new(Binary { operator, operator_span, left, right });
            left = Expr { span: (self.place)(span_of(&tokens[..end])), kind: Kind::Binary(binary) };
        }
        Some(left)
    }

    /// Parses a chain of `||` or `&&` in one pair of parentheses, which may be negated.
    fn enclosed_chain(&self, tokens: &[Token], enclosures: usize) -> Option<Expr<'t>> {
        if enclosures == MAX_ENCLOSURES {
            return None;
        }

        let is_negated = tokens.first()?.kind == TokenKind::Bang;
        let enclosed = trimmed(&tokens[usize::from(is_negated)..]);
        let [Layer { is_wrapper: false, inside, .. }] = &layers(enclosed)[..] else { return None };
        let inner = Box::new(self.joined(&enclosed[inside.clone()], enclosures + 1));
        if !matches!(inner.kind, Kind::Binary(_)) {
            return None;
        }

        let expr = Expr { span: (self.place)(span_of(enclosed)), kind: Kind::Paren(inner) };
        Some(if is_negated {
            Expr { span: (self.place)(span_of(tokens)), kind: Kind::Not(Box::new(expr)) }
        } else {
            expr
        })
    }
}

/// Parses a traversal that consists only of names and integer indexes. Most expressions are of
/// this form, and hcl-edit takes thirty times as long to parse them.
fn plain_path<'t>(
    text: &str,
    tokens: &[Token],
    name_at: impl Fn(Span) -> Name<'t>,
    place: impl Fn(Span) -> Span,
) -> Option<Expr<'t>> {
    use TokenKind::{CloseBracket, Dot, Identifier, Number, OpenBracket};
    let (root, mut rest) = tokens.split_first()?;
    if root.kind != Identifier || matches!(root.text(text), "true" | "false" | "null") {
        return None;
    }
    let end = tokens.last().filter(|last| matches!(last.kind, Identifier | CloseBracket))?;

    let mut steps = Vec::with_capacity(rest.len() / 2);
    while let Some(first) = rest.first() {
        let (kind, last) = match rest {
            [dot, name, ..] if (dot.kind, name.kind) == (Dot, Identifier) => {
                (StepKind::Attribute(name_at(name.span)), 1)
            }
            [open, index, close, ..]
                if (open.kind, index.kind, close.kind) == (OpenBracket, Number, CloseBracket) =>
            {
                (StepKind::Index(index.text(text).parse().ok()?), 2)
            }
            _ => return None,
        };
        steps.push(Step { span: place(first.span.to(rest[last].span)), kind });
        rest = &rest[last + 1..];
    }

    let kind = Kind::Traversal(Traversal { root: name_at(root.span), steps });
    Some(Expr { span: place(root.span.to(end.span)), kind })
}
