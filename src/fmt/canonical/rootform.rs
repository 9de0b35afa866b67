//! Values in Rootform files: removes wrappers, and writes constant strings as literals and integers
//! without fractions or exponents. The type of an attribute in the schema decides which of these
//! apply.

use super::Document;
use super::meaning::Tree;
use super::passes::{as_integer, integers, literal, unwrap};
use super::skip::is_skipped;
use super::suppressed::Suppressed;
use super::value::Field;
use crate::diagnostic::edit::Edit;
use crate::schema::{BodyId, Schema, Value};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind as T};
use hcl_edit::expr::Expression;

pub(super) struct Values<'a> {
    pub(super) doc: &'a Document<'a>,
    pub(super) schema: &'a Schema,
    /// Whether constant strings become direct literals.
    pub(super) literals: bool,
    pub(super) suppressed: &'a Suppressed,
}

impl Values<'_> {
    /// Adds the edits for the values in the body of `block`, or of the file, to `out`.
    pub(super) fn edits(&self, body: BodyId, block: Option<usize>, out: &mut Vec<Edit>) {
        let Self { doc, schema, .. } = *self;
        let skipped = |index| is_skipped(doc.text, doc.tokens, doc.outline, index);
        for index in doc.outline.body(block) {
            let name = doc.name(index);
            if doc.outline.item(index).is_block() {
                if let Some(known) = schema.body(body).block(name).filter(|_| !skipped(index)) {
                    self.edits(known.body, Some(index), out);
                }
            } else if let Some(attribute) = schema.body(body).attribute(name) {
                let kind = &attribute.value;
                if self.may_change(kind, doc.value(index))
                    && !skipped(index)
                    && !self.suppressed.contains(doc, index)
                {
                    let field = Field { doc, index, kind, as_terraform: false };
                    field.rewrite(|tree, edits| self.field(kind, tree, &tree.expr, edits), out);
                }
            }
        }
    }

    /// Whether a pass may change a value. This only needs the tokens, so that most values are not
    /// parsed.
    fn may_change(&self, kind: &Value, value: &[Token]) -> bool {
        let opens =
            |pair: &[Token]| pair[0].kind == T::OpenQuote && pair[1].kind == T::OpenInterpolation;
        let has_wrapper = || value.windows(2).any(opens);
        let is_integer = |token: &Token| {
            token.kind != T::Number || as_integer(token.text(self.doc.text)).is_none()
        };
        match kind {
            Value::Any => false,
            Value::Static | Value::Enum(_) if self.literals => !is_literal(value),
            Value::Predicate | Value::Assertion => has_wrapper() || !value.iter().all(is_integer),
            Value::List(item) | Value::OneOrList(item) => self.may_change(item, value),
            _ => has_wrapper(),
        }
    }

    /// Runs the passes over the whole value of an attribute that takes `kind`, or over an item of a
    /// list.
    fn field(&self, kind: &Value, tree: &Tree, expr: &Expression, edits: &mut Vec<Edit>) {
        let is_static = matches!(kind, Value::Static | Value::Enum(_));
        if is_static && self.literals && literal(tree, expr, edits) {
            return;
        }
        if let Some(inner) = unwrap(tree, expr, edits) {
            return self.field(kind, tree, inner, edits);
        }
        match (kind, expr) {
            (_, Expression::Parenthesis(inner)) => self.field(kind, tree, inner.inner(), edits),
            (Value::List(item) | Value::OneOrList(item), Expression::Array(items)) => {
                items.iter().for_each(|expr| self.field(item, tree, expr, edits));
            }
            (Value::OneOrList(item), _) => self.field(item, tree, expr, edits),
            (Value::Predicate | Value::Assertion, _) => integers(tree, expr, edits),
            _ => {}
        }
    }
}

/// Whether a value is a direct literal, or a list of them.
fn is_literal(value: &[Token]) -> bool {
    let is_part = |token: &Token| match token.kind {
        T::OpenQuote
        | T::QuotedText
        | T::CloseQuote
        | T::OpenHeredoc
        | T::HeredocText
        | T::CloseHeredoc
        | T::OpenBracket
        | T::CloseBracket
        | T::Comma => true,
        kind => is_trivia(kind),
    };
    // A second bracket may be an index.
    value.iter().filter(|t| t.kind == T::OpenBracket).count() < 2 && value.iter().all(is_part)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::properties::config;
    use crate::syntax::lexer::lex;
    use crate::syntax::outline::Outline;
    use proptest::prelude::*;

    fn value() -> impl Strategy<Value = String> {
        let leaves = ["\"a\"", "\"$${a}\"", "\"0\"", "x", "x.y", "1", "1.0", "true", "<<E\na\nE\n"];
        prop::sample::select(leaves.to_vec()).prop_map(str::to_owned).prop_recursive(
            4,
            16,
            3,
            |part| {
                let forms = [
                    "(@)",
                    "\"${@}\"",
                    "\"a${@}\"",
                    "[@, @]",
                    "@[@]",
                    "@ ? @ : @",
                    "f(@)",
                    "@ == @",
                    "[for v in @ : v]",
                    "{ k = @ }.k",
                ];
                let parts = prop::collection::vec(part, 3);
                (prop::sample::select(forms.to_vec()), parts).prop_map(|(form, parts)| {
                    parts.iter().fold(form.to_owned(), |text, part| text.replacen('@', part, 1))
                })
            },
        )
    }

    proptest! {
        #![proptest_config(config())]

        #[test]
        fn token_check_never_misses_a_change(value in value()) {
            let text = value.trim_end();
            let outline = Outline::default();
            let doc = &Document::new(text, &[], &outline);
            let Some(tree) = Tree::parse(text) else { return Ok(()) };
            let list = |kind| Value::List(Box::new(kind));
            for kind in [Value::Static, Value::Assertion, Value::Reference, list(Value::Static)] {
                for literals in [true, false] {
                    let values = Values { doc, schema: &Schema::default(), literals, suppressed: &Suppressed::of(doc) };
                    let mut edits = Vec::new();
                    values.field(&kind, &tree, &tree.expr, &mut edits);
                    let may_change = values.may_change(&kind, &lex(text));
                    prop_assert!(may_change || edits.is_empty(), "{text}: {edits:?}");
                }
            }
        }
    }
}
