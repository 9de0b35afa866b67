//! Entry points of inference, for a value that is given as a tree, as tokens or as JSON.

use super::causes::Checkpoint;
use super::convert::convert;
use super::infer::{Inference, Place};
use super::scope::{Access, NoScope, Problem, Scope, Step};
use super::value::{Collection, Field, Type};
use crate::eval::Number;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::json::{self, JsonString, Kind};
use crate::syntax::literal::{quoted, span_of, trimmed};
use crate::syntax::template::is_template;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;
use smallvec::SmallVec;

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

/// Infers the type of the value of an attribute. Returns `None` if the parser rejects it.
pub(crate) fn infer_attribute(scope: &mut dyn Scope, attribute: Node<'_>) -> Option<Inferred> {
    infer_value(scope, attribute.document().text(), attribute.value()?, || attribute.tree())
}

/// Infers the type of a value in the file `text`. `tree` parses the value, and is only called if the value is
/// more than a literal or a name with attributes.
pub(crate) fn infer_value<'t>(
    scope: &mut dyn Scope,
    text: &str,
    value: ValueRef<'_>,
    tree: impl FnOnce() -> Option<ValueTree<'t>>,
) -> Option<Inferred> {
    match value {
        ValueRef::Json(value) => Some(infer_json(Some(scope), text, value)),
        ValueRef::Native(tokens) => {
            infer_tokens(scope, text, tokens).or_else(|| Some(infer_tree(scope, &tree()?)))
        }
    }
}

/// Infers the type of an attribute that cannot refer to any names. In JSON, its strings are not
/// templates.
pub(crate) fn infer_constant(attribute: Node<'_>) -> Inferred {
    match attribute.value() {
        Some(ValueRef::Json(value)) => infer_json(None, attribute.document().text(), value),
        _ => infer_attribute(&mut NoScope, attribute).unwrap_or_else(|| Type::UNKNOWN.into()),
    }
}

/// Returns the value of an attribute that is a constant `bool`, in any spelling: `true`, `("true")`, `!false`.
pub(crate) fn constant_bool(attribute: Node<'_>) -> Option<bool> {
    convert(&infer_constant(attribute).of, &Type::BOOL).ok()?.as_bool()
}

/// Infers the type of a parsed value.
pub(crate) fn infer_tree(scope: &mut dyn Scope, tree: &ValueTree<'_>) -> Inferred {
    infer(scope, tree.expression(), tree.source(), &|span| tree.place(span))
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
    let of = inference.infer_expression(expr);
    Inferred { of, problems: inference.problems }
}

/// Infers the type of a value in the file `text` if it is a literal or a name with attributes.
/// Most values are, and building a tree for them takes much longer.
fn infer_tokens(scope: &mut dyn Scope, text: &str, tokens: &[Token]) -> Option<Inferred> {
    use TokenKind::{CloseBrace, CloseBracket, Dot, Identifier, OpenBrace, OpenBracket};

    let tokens = trimmed(tokens);
    let (first, rest) = tokens.split_first()?;
    let is_step = |pair: &[Token]| matches!(pair, [a, b] if (a.kind, b.kind) == (Dot, Identifier));

    let literal = match (first.kind, first.text(text), rest) {
        (Identifier, "null", []) => Type::NULL,
        (Identifier, word @ ("true" | "false"), []) => Type::bool(word == "true"),
        (Identifier, "null" | "true" | "false", _) => return None,
        (Identifier, _, _) if rest.chunks(2).all(is_step) => {
            return Some(infer_dotted_name(scope, text, first, rest));
        }
        (TokenKind::Number, digits, []) => Type::number(Number::parse(digits)?),
        (OpenBracket, _, [last]) if last.kind == CloseBracket => Type::tuple([]),
        (OpenBrace, _, [last]) if last.kind == CloseBrace => Type::object([]),
        _ => Type::string(quoted(text, tokens)?).bounded(),
    };

    scope.observe(span_of(tokens), &literal);
    Some(literal.into())
}

/// Infers a reference such as `var.name`. `rest` has a dot and an identifier for each step.
fn infer_dotted_name(scope: &mut dyn Scope, text: &str, root: &Token, rest: &[Token]) -> Inferred {
    let step = |name: &Token| Step { access: Access::Attribute(name.text(text)), span: name.span };
    let steps: SmallVec<[Step<'_>; 4]> = rest.iter().skip(1).step_by(2).map(step).collect();

    let mut inference = Inference::new(scope, text, &|span| span);
    let of = inference.infer_reference(root.text(text), root.span, &steps);
    let of = inference.charge(inference.drop_outdated_marks(of), true);
    let of = inference.trace(of, Checkpoint::default(), None);
    Inferred { of, problems: inference.problems }
}

/// Infers the type of a value in the JSON file `text`. With a scope, strings are templates.
pub(super) fn infer_json(
    scope: Option<&mut dyn Scope>,
    text: &str,
    value: &json::Value,
) -> Inferred {
    let mut reader = JsonReader { scope, text, problems: Vec::new() };
    let of = reader.value(value, 0);
    Inferred { of, problems: reader.problems }
}

/// State of the inference of a JSON value.
struct JsonReader<'s, 't> {
    scope: Option<&'s mut dyn Scope>,
    text: &'t str,
    problems: Vec<Problem>,
}

impl JsonReader<'_, '_> {
    fn value(&mut self, value: &json::Value, depth: usize) -> Type {
        let of = match &value.kind {
            _ if depth > MAX_JSON_DEPTH => Type::TOO_LARGE,
            Kind::Null => Type::NULL,
            Kind::Bool(value) => Type::bool(*value),
            Kind::Number => {
                Number::parse(value.spelling(self.text)).map_or(Type::NUMBER, Type::number)
            }
            Kind::String(string) => self.string(*string),
            Kind::Array(items) => Type::tuple(items.iter().map(|item| self.value(item, depth + 1))),
            Kind::Object(properties) => self.object(properties, depth),
        };
        if of.exceeds_limits() { Type::TOO_LARGE } else { of }
    }

    /// Infers an object. If a name is a template whose text is unknown, the result is a mapping.
    fn object(&mut self, properties: &[json::Property], depth: usize) -> Type {
        let mut fields = Vec::with_capacity(properties.len());
        for property in properties {
            let name = convert(&self.string(property.name), &Type::STRING);
            let of = self.value(&property.value, depth + 1);
            if let Ok(name) = name
                && let Some(name) = name.as_str()
            {
                fields.push(Field::new(name, of));
            }
        }

        if fields.len() == properties.len() {
            Type::object(fields)
        } else {
            Type::collection(Collection::Mapping, Type::UNKNOWN)
        }
    }

    fn string(&mut self, string: JsonString) -> Type {
        let value = string.value(self.text);
        let scope = match self.scope.as_deref_mut() {
            Some(scope) if is_template(&value) => scope,
            _ => return Type::string(value),
        };

        let Some(tree) = ValueTree::of_template(self.text, &string) else { return Type::UNKNOWN };
        let Inferred { of, problems } = infer_tree(scope, &tree);
        self.problems.extend(problems);

        // A template that is parsed as a heredoc ends with a line break that the string lacks.
        if let Some(text) = of.text()
            && let Some(text) = text.strip_suffix('\n')
            && tree.has_added_line_break()
        {
            let stripped = if of.is_constant() { Type::string(text) } else { Type::partial(text) };
            return stripped.marked(of.marks());
        }
        of
    }
}
