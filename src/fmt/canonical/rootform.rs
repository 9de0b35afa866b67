//! Values in Rootform files: removes wrappers, and writes constant strings as literals and integers
//! without fractions or exponents. The type of an attribute in the schema decides which of these
//! apply.

use super::label;
use super::meaning::{Equivalence, ParsedValue};
use super::passes::{
    as_integer, may_have_wrapper, remove_wrapper, write_as_literal, write_integers,
};
use super::suppressed::SuppressedValues;
use super::unneeded_wrappers::{WrapperAnalysis, WrapperRules};
use super::value::{AttributeValue, LineJoining};
use super::wrappers::wrappers_in;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::{BodyId, Value};
use crate::span::{merged, overlapping};
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::{is_trivia, span_of};
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;

/// Returns the edits for all labels, and for all values that the schema knows.
pub(in crate::fmt) fn edits(doc: &TokenDocument, writes_literals: bool) -> Vec<Edit> {
    let mut edits = Vec::new();
    label::quote_all(doc, &mut edits);

    ValuePasses::new(doc, writes_literals).edit_body(None, STRUCTURE.file, &mut edits);
    edits
}

/// Returns the type of the first top-level block that the schema lacks. No value in such a block is rewritten.
pub(crate) fn first_unknown_block(document: Document<'_>) -> Option<String> {
    if document.is_json() {
        return None;
    }

    let declared = STRUCTURE.schema.body(STRUCTURE.file);
    let blocks = document.top_level().iter().filter(|item| item.is_block());
    blocks.map(Node::name).find(|name| declared.block(name).is_none()).map(Into::into)
}

/// The passes over the values of one file.
struct ValuePasses<'a> {
    doc: &'a TokenDocument<'a>,
    /// Whether constant strings and integers become direct literals.
    writes_literals: bool,
    suppressed: SuppressedValues,
    wrappers: WrapperAnalysis<'a>,
}

impl<'a> ValuePasses<'a> {
    fn new(doc: &'a TokenDocument<'a>, writes_literals: bool) -> Self {
        let wrappers = WrapperAnalysis::new(doc.text, doc.tokens, doc.outline, WrapperRules::Hcl2);
        Self { doc, writes_literals, suppressed: SuppressedValues::find(doc), wrappers }
    }

    /// Adds the edits for the values in `block`, at any depth. `None` stands for the file.
    fn edit_body(&self, block: Option<usize>, body: BodyId, edits: &mut Vec<Edit>) {
        let doc = self.doc;
        let declared = STRUCTURE.schema.body(body);

        for item in doc.outline.body(block) {
            let name = doc.name(item);
            if doc.is_block(item) {
                if let Some(inner) = declared.block(name)
                    && !doc.is_skipped(item)
                {
                    self.edit_body(Some(item), inner.body, edits);
                }
            } else if let Some(attribute) = STRUCTURE.attribute_for_value(declared, name) {
                self.edit_attribute(item, &attribute.value, edits);
            }
        }
    }

    fn edit_attribute(&self, attribute: usize, kind: &Value, edits: &mut Vec<Edit>) {
        let doc = self.doc;
        if !self.may_change(doc.value(attribute), kind) {
            return;
        }
        if self.suppressed.contains(doc, attribute) {
            return;
        }

        let equivalence = Equivalence::OfKind(kind);
        let value =
            AttributeValue { doc, attribute, equivalence, joining: LineJoining::KeepingShape };
        let pass = |parsed: &ParsedValue, edits: &mut Vec<Edit>| {
            self.run(parsed, &parsed.expr, kind, edits);
            self.keep_placeholders(attribute, edits);
        };
        value.rewrite(pass, edits);
    }

    /// Drops the `edits` for the value of an attribute that would unwrap a placeholder like `"${VERSION}"`.
    fn keep_placeholders(&self, attribute: usize, edits: &mut Vec<Edit>) {
        let wrappers = wrappers_in(self.doc, attribute);
        let placeholders = wrappers.filter(|wrapper| self.wrappers.is_placeholder(wrapper));
        let spans = merged(placeholders.map(|wrapper| wrapper.around.span).collect());

        let value_start = span_of(self.doc.value(attribute)).start;
        edits.retain(|edit| overlapping(&spans, edit.span.shifted(value_start)).is_empty());
    }

    /// Checks whether a pass may change a value. This only needs the tokens, so that most values are not parsed.
    fn may_change(&self, value: &[Token], kind: &Value) -> bool {
        match kind {
            Value::Any => false,
            Value::Static | Value::Enum(_) if self.writes_literals => !is_literal(value),
            Value::Predicate | Value::Assertion if self.writes_literals => {
                may_have_wrapper(value) || self.has_integer_to_rewrite(value)
            }
            Value::List(element_kind) | Value::OneOrList(element_kind) => {
                self.may_change(value, element_kind)
            }
            _ => may_have_wrapper(value),
        }
    }

    fn has_integer_to_rewrite(&self, value: &[Token]) -> bool {
        let mut numbers = value.iter().filter(|token| token.kind == TokenKind::Number);
        numbers.any(|number| as_integer(number.text(self.doc.text)).is_some())
    }

    /// Runs the passes over `expr`, which is the whole `value` or an element of its list.
    fn run(&self, value: &ParsedValue, expr: &Expression, kind: &Value, edits: &mut Vec<Edit>) {
        let is_static = matches!(kind, Value::Static | Value::Enum(_));
        if is_static && self.writes_literals && write_as_literal(value, expr, edits) {
            return;
        }
        if let Some(inner) = remove_wrapper(value, expr, edits) {
            self.run(value, inner, kind, edits);
            return;
        }

        match (kind, expr) {
            (_, Expression::Parenthesis(parentheses)) => {
                self.run(value, parentheses.inner(), kind, edits);
            }
            (
                Value::List(element_kind) | Value::OneOrList(element_kind),
                Expression::Array(list),
            ) => {
                for element in list {
                    self.run(value, element, element_kind, edits);
                }
            }
            (Value::OneOrList(element_kind), _) => self.run(value, expr, element_kind, edits),
            (Value::Predicate | Value::Assertion, _) if self.writes_literals => {
                write_integers(value, expr, edits);
            }
            _ => {}
        }
    }
}

/// Checks whether a value is a direct literal, or a list of direct literals.
fn is_literal(value: &[Token]) -> bool {
    let is_part_of_literal = |token: &Token| match token.kind {
        TokenKind::OpenQuote
        | TokenKind::QuotedText
        | TokenKind::CloseQuote
        | TokenKind::OpenHeredoc
        | TokenKind::HeredocText
        | TokenKind::CloseHeredoc
        | TokenKind::OpenBracket
        | TokenKind::CloseBracket
        | TokenKind::Comma => true,
        kind => is_trivia(kind),
    };

    // A second bracket may be an index: `["a"]["0"]`.
    let bracket_count = value.iter().filter(|token| token.kind == TokenKind::OpenBracket).count();
    bracket_count < 2 && value.iter().all(is_part_of_literal)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fmt::canonical::tests::value_source;
    use crate::properties::config;
    use crate::syntax::lexer::lex;
    use crate::syntax::native::Reader;
    use crate::syntax::unwrap::find_wrappers;
    use proptest::prelude::*;

    proptest! {
        #![proptest_config(config())]

        #[test]
        fn token_check_finds_exactly_the_wrappers(source in value_source()) {
            let tokens = lex(&source);
            let interpolations = (0..tokens.len())
                .filter(|&index| tokens[index].kind == TokenKind::OpenInterpolation);
            let has_wrapper = find_wrappers(&source, &tokens, interpolations).next().is_some();
            prop_assert_eq!(may_have_wrapper(&tokens), has_wrapper, "{}", source);
        }

        #[test]
        fn token_check_never_misses_a_change(source in value_source()) {
            let text = source.trim_end();
            let Some(value) = ParsedValue::parse(text) else { return Ok(()) };
            let reader = Reader::default();
            let doc = TokenDocument::new(text, &reader);

            let list = Value::List(Box::new(Value::Static));
            for kind in [Value::Static, Value::Assertion, Value::Reference, list] {
                for writes_literals in [true, false] {
                    let passes = ValuePasses::new(&doc, writes_literals);

                    let mut edits = Vec::new();
                    passes.run(&value, &value.expr, &kind, &mut edits);
                    let may_change = passes.may_change(&lex(text), &kind);
                    prop_assert!(may_change || edits.is_empty(), "{text}: {edits:?}");
                }
            }
        }
    }
}
