//! Entry points of inference, for a value that is given as a tree, as tokens or as JSON.

use super::causes::TraceStart;
use super::convert::convert;
use super::infer::work::ValueCost;
use super::infer::{Inference, SpanMapper};
use super::json::infer_json;
use super::scope::{InferenceScope, NoScope, StepAccess, TraversalStep, TypeProblem};
use super::value::Type;
use crate::semantic::eval::Number;
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::literal::{quoted, span_of, trimmed};
use crate::syntax::template_parts::plain_heredoc_parts;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;
use smallvec::SmallVec;

/// Type of an expression, and the mistakes in it.
pub(crate) struct InferredValue {
    pub(crate) value: Type,
    pub(crate) problems: Vec<TypeProblem>,
}

impl From<Type> for InferredValue {
    fn from(value: Type) -> Self {
        Self { value, problems: Vec::new() }
    }
}

/// Infers the type of the value of an attribute. Returns `None` if the parser rejects it.
pub(crate) fn infer_attribute(
    scope: &mut dyn InferenceScope,
    attribute: Node<'_>,
) -> Option<InferredValue> {
    let InferredValue { value, problems } =
        infer_value(scope, attribute.document().text(), attribute.value()?, || attribute.tree())?;
    Some(InferredValue { value: value.assigned_to(&attribute.name()), problems })
}

/// Infers the type of a value in the file `text`. `tree` parses the value, and is only called if the value is
/// more than a literal or a name with attributes.
pub(crate) fn infer_value<'t>(
    scope: &mut dyn InferenceScope,
    text: &str,
    value: ValueRef<'_>,
    tree: impl FnOnce() -> Option<ValueTree<'t>>,
) -> Option<InferredValue> {
    match value {
        ValueRef::Json(value) => Some(infer_json(Some(scope), text, value)),
        ValueRef::Native(tokens) => {
            if let Some(inferred) = infer_tokens(scope, text, tokens) {
                return Some(inferred);
            }
            Some(infer_tree(scope, &tree()?))
        }
    }
}

/// Infers the type of an attribute that cannot refer to any names. In JSON, its strings are not
/// templates.
pub(crate) fn infer_constant(attribute: Node<'_>) -> InferredValue {
    match attribute.value() {
        Some(ValueRef::Json(value)) => infer_json(None, attribute.document().text(), value),
        _ => infer_attribute(&mut NoScope, attribute).unwrap_or_else(|| Type::UNKNOWN.into()),
    }
}

/// Returns the value of an attribute that is a constant `bool`, in any spelling: `true`, `("true")`, `!false`.
pub(crate) fn constant_bool(attribute: Node<'_>) -> Option<bool> {
    convert(&infer_constant(attribute).value, &Type::BOOL).ok()?.as_bool()
}

/// Infers the type of a parsed value.
pub(crate) fn infer_tree(scope: &mut dyn InferenceScope, tree: &ValueTree<'_>) -> InferredValue {
    infer(scope, tree.expression(), tree.source(), &|span| tree.span_in_file(span))
}

/// Infers the type of `expr`, which was parsed from `text`. `span_in_file` converts a span in `text` to
/// a span in the file.
pub(crate) fn infer(
    scope: &mut dyn InferenceScope,
    expr: &Expression,
    text: &str,
    span_in_file: SpanMapper<'_>,
) -> InferredValue {
    let mut inference = Inference::new(scope, text, span_in_file);
    let value = inference.infer_expression(expr);
    inference.explain_skipped_elements();
    InferredValue { value, problems: inference.problems }
}

/// Infers the type of a value in the file `text` if it is a literal or a name with attributes.
/// Most values are, and building a tree for them takes much longer.
fn infer_tokens(
    scope: &mut dyn InferenceScope,
    text: &str,
    tokens: &[Token],
) -> Option<InferredValue> {
    use TokenKind::{CloseBrace, CloseBracket, Dot, Identifier, OpenBrace, OpenBracket};

    let tokens = trimmed(tokens);
    let (first, rest) = tokens.split_first()?;
    let is_step =
        |pair: &[Token]| matches!(pair, [dot, name] if dot.kind == Dot && name.kind == Identifier);

    let literal = match (first.kind, first.text(text), rest) {
        (Identifier, "null", []) => Type::NULL,
        (Identifier, word @ ("true" | "false"), []) => Type::bool(word == "true"),
        (Identifier, "null" | "true" | "false", _) => return None,
        // var.settings.name
        (Identifier, _, _) if rest.chunks(2).all(is_step) => {
            return Some(infer_dotted_name(scope, text, first, rest));
        }
        (TokenKind::OpenHeredoc, _, _) => return infer_plain_heredoc(scope, text, tokens),
        (TokenKind::Number, digits, []) => Type::number(Number::parse(digits)?),
        (OpenBracket, _, [last]) if last.kind == CloseBracket => Type::tuple([]),
        (OpenBrace, _, [last]) if last.kind == CloseBrace => Type::object([]),
        _ => Type::string(quoted(text, tokens)?).bounded(),
    };

    scope.observe(span_of(tokens), &literal);
    Some(literal.into())
}

/// Infers a reference such as `var.name`. `rest` has a dot and an identifier for each step.
fn infer_dotted_name(
    scope: &mut dyn InferenceScope,
    text: &str,
    root: &Token,
    rest: &[Token],
) -> InferredValue {
    let step = |name: &Token| TraversalStep {
        access: StepAccess::Attribute(name.text(text)),
        span: name.span,
    };
    let steps: SmallVec<[TraversalStep<'_>; 4]> =
        rest.iter().skip(1).step_by(2).map(step).collect();

    let mut inference = Inference::new(scope, text, &|span| span);
    let value = inference.infer_reference(root.text(text), root.span, &steps);
    finish(inference, value, ValueCost::Shared)
}

/// Infers a heredoc without interpolations and directives. hcl-edit takes hundreds of instructions for each character.
fn infer_plain_heredoc(
    scope: &mut dyn InferenceScope,
    text: &str,
    tokens: &[Token],
) -> Option<InferredValue> {
    let parts = plain_heredoc_parts(text, tokens)?;
    let mut inference = Inference::new(scope, text, &|span| span);
    let value = inference.render(&parts);
    let inferred = finish(inference, value, ValueCost::Built);

    // As in a tree, the span lacks the spaces after the closing marker.
    let range = span_of(tokens).range();
    let end = range.start + text[range.clone()].trim_end().len();
    scope.observe(Span::new(range.start, end), &inferred.value);
    Some(inferred)
}

/// Repeats the last steps of `infer_expression` for a `value` that has no tree.
fn finish(mut inference: Inference<'_>, value: Type, cost: ValueCost) -> InferredValue {
    let value = inference.charge(inference.drop_outdated_marks(value), cost);
    let value = inference.trace(value, TraceStart::default(), None);
    InferredValue { value, problems: inference.problems }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;

    #[test]
    fn plain_heredoc_has_the_value_of_its_tree() {
        for text in [
            "<<E\n a\n\nE\n",
            "<<E\r\n$${a} %%{b} $ % \\n\r\n  E \r\n",
            "<<-E\n    a\n\n  \n   $${b}\n  E\n",
            "<<-E\n\t\u{a0}e\u{301}\n\t\tE x\nE\n",
        ] {
            let from_tokens = infer_tokens(&mut NoScope, text, &lex(text)).unwrap().value;
            let from_tree = infer_tree(&mut NoScope, &ValueTree::of_text(text).unwrap()).value;
            assert_eq!(from_tokens.as_str().unwrap(), from_tree.as_str().unwrap(), "{text}");
        }
    }
}
