//! Entry points of inference: trees, tokens and JSON values.

use super::convert::convert;
use super::infer::{Inference, Place};
use super::scope::{Access, Problem, Scope, Step};
use super::value::{Collection, Field, Type};
use crate::eval::Number;
use crate::span::Span;
use crate::syntax::json::{
    JsonString, Kind, {self},
};
use crate::syntax::literal::{quoted, span_of, trimmed};
use crate::syntax::parse::expression;
use crate::syntax::template::JsonTemplate;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;

/// Maximum nesting depth of JSON values that are visited.
const MAX_JSON_DEPTH: usize = 64;

/// Type of an expression, and the mistakes in it.
pub(crate) struct Inferred {
    pub(crate) of: Type,
    pub(crate) problems: Vec<Problem>,
}

impl From<Type> for Inferred {
    fn from(of: Type) -> Self {
        Self { of, problems: Vec::new() }
    }
}

/// Infers the type of `expr`, which was parsed from `text`. `place` converts a span in `text` to
/// one in the file.
pub(crate) fn infer(
    scope: &mut dyn Scope,
    expr: &Expression,
    text: &str,
    place: Place<'_>,
) -> Inferred {
    let mut inference = Inference::new(scope, text, place);
    let of = inference.expression(expr);
    Inferred { of, problems: inference.problems }
}

/// Infers the type of a value in the file `text` if it is a literal or a name with attributes.
/// Most values are, and building a tree for them takes much longer.
pub(crate) fn infer_tokens(
    scope: &mut dyn Scope,
    text: &str,
    tokens: &[Token],
) -> Option<Inferred> {
    use TokenKind::{CloseBrace, CloseBracket, Dot, Identifier, OpenBrace, OpenBracket};
    let tokens = trimmed(tokens);
    let (first, rest) = tokens.split_first()?;
    let is_step = |pair: &[Token]| matches!(pair, [a, b] if (a.kind, b.kind) == (Dot, Identifier));
    let literal = match (first.kind, first.text(text), rest) {
        (Identifier, "null", []) => Type::NULL,
        (Identifier, word @ ("true" | "false"), []) => Type::bool(word == "true"),
        (Identifier, "null" | "true" | "false", _) => return None,
        (Identifier, root, _) if rest.chunks(2).all(is_step) => {
            let step =
                |it: &Token| Step { access: Access::Attribute(it.text(text)), span: it.span };
            let steps: Vec<Step<'_>> = rest.iter().skip(1).step_by(2).map(step).collect();
            let mut inference = Inference::new(scope, text, &|span| span);
            let of = inference.reference(root, first.span, &steps);
            let of = inference.pay(of);
            return Some(Inferred { of, problems: inference.problems });
        }
        (TokenKind::Number, digits, []) => Type::number(Number::parse(digits)?),
        (OpenBracket, _, [last]) if last.kind == CloseBracket => Type::tuple([]),
        (OpenBrace, _, [last]) if last.kind == CloseBrace => Type::object([]),
        _ => Type::string(quoted(text, tokens)?).bounded(),
    };
    scope.observe(span_of(tokens), &literal);
    Some(literal.into())
}

/// Infers the type of a value in the JSON file `text`. With a scope, strings are templates.
pub(crate) fn infer_json(
    scope: Option<&mut dyn Scope>,
    text: &str,
    value: &json::Value,
) -> Inferred {
    let mut reader = JsonReader { scope, text, problems: Vec::new() };
    let of = reader.value(value, 0);
    Inferred { of, problems: reader.problems }
}

struct JsonReader<'s, 't> {
    scope: Option<&'s mut dyn Scope>,
    text: &'t str,
    problems: Vec<Problem>,
}

impl JsonReader<'_, '_> {
    fn value(&mut self, value: &json::Value, depth: usize) -> Type {
        let of = match &value.kind {
            _ if depth > MAX_JSON_DEPTH => Type::UNKNOWN,
            Kind::Null => Type::NULL,
            Kind::Bool(value) => Type::bool(*value),
            Kind::Number => {
                Number::parse(value.spelling(self.text)).map_or(Type::NUMBER, Type::number)
            }
            Kind::String(string) => self.string(*string),
            Kind::Array(items) => Type::tuple(items.iter().map(|it| self.value(it, depth + 1))),
            Kind::Object(properties) => {
                let field = |property: &json::Property| {
                    let name = convert(&self.string(property.name), &Type::STRING);
                    let of = self.value(&property.value, depth + 1);
                    Some(Field::new(name.ok()?.as_str()?, of))
                };
                let fields: Vec<Field> = properties.iter().filter_map(field).collect();
                if fields.len() == properties.len() {
                    Type::object(fields)
                } else {
                    Type::collection(Collection::Mapping, Type::UNKNOWN)
                }
            }
        };
        of.bounded()
    }

    fn string(&mut self, string: JsonString) -> Type {
        let value = string.value(self.text);
        let is_template = value.contains("${") || value.contains("%{");
        let Some(scope) = self.scope.as_deref_mut().filter(|_| is_template) else {
            return Type::string(value);
        };
        let (decoded, template) = (string.decode(self.text), JsonTemplate::of(&value));
        let inside = template.interpolation().ok().map(span_of);
        let part = inside.unwrap_or(Span::new(0, template.text.len()));
        let source = &template.text[part.range()];
        let Some(tree) = expression(source) else { return Type::UNKNOWN };
        let place = |span: Span| decoded.span(template.range(span.shifted(part.start)));
        let Inferred { of, problems } = infer(scope, &tree, source, &place);
        self.problems.extend(problems);
        // The heredoc that stands for the template has an additional line break.
        match of.as_path().and_then(|text| text.strip_suffix('\n')).filter(|_| inside.is_none()) {
            Some(text) if of.is_constant() => Type::string(text).marked(of.marks()),
            Some(text) => Type::path(text).marked(of.marks()),
            None => of,
        }
    }
}
