//! The source code of expressions that are parsed but not evaluated: types, conditions and references.

use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::duplicates::ObjectKeys;
use crate::syntax::json::{self, Kind};
use crate::syntax::lexer::lex;
use crate::syntax::literal::span_of;
use crate::syntax::parse::expression;
use crate::syntax::template::JsonTemplate;
use crate::syntax::validator::check_value;
use hcl_edit::expr::Expression;
use std::borrow::Cow;

/// Source code of an expression in a schema document.
///
/// It is `list(string)` for each of `type = list(string)`, `"type": "list(string)"` and
/// `"type": "${list(string)}"`.
pub(super) struct ExpressionText<'t> {
    pub(super) text: Cow<'t, str>,
    /// Span of the whole value in the document.
    pub(super) value_span: Span,
    /// Offset of the expression in the document, or `None` in JSON, where it can contain escapes.
    start: Option<u32>,
}

impl<'t> ExpressionText<'t> {
    /// Returns the expression of `value` in the document `text`.
    pub(super) fn of(text: &'t str, value: ValueRef<'t>) -> Option<Self> {
        let value_span = value.span();

        match value {
            ValueRef::Native(_) => {
                let span = value.unwrapped().span();
                let source = Cow::Borrowed(text.get(span.range())?);
                Some(Self { text: source, value_span, start: Some(span.start) })
            }
            ValueRef::Json(value) => {
                Some(Self { text: source_in_json(text, value)?, value_span, start: None })
            }
        }
    }

    /// Returns the parsed expression, or `None` if it has syntax errors.
    pub(super) fn parse(&self) -> Option<Expression> {
        expression(&self.text)
    }

    /// Converts the span of a part of the expression to a span in the document. Returns the span of
    /// the whole value if the position of the part is not known.
    pub(super) fn span_in_document(&self, part: Option<Span>) -> Span {
        match (part, self.start) {
            (Some(part), Some(start)) => part.shifted(start),
            _ => self.value_span,
        }
    }

    /// Converts the spans in a diagnostic about the expression to spans in the document. In JSON, where a part has no
    /// known position, its fix becomes a help.
    pub(super) fn move_to_document(&self, diagnostic: &mut Diagnostic) {
        diagnostic.span = self.span_in_document(Some(diagnostic.span));

        let Some(start) = self.start else { return diagnostic.replace_fix_with_help() };
        for edit in diagnostic.fix.iter_mut().flat_map(|fix| &mut fix.edits) {
            edit.span = edit.span.shifted(start);
        }
    }

    /// Returns the first duplicate key of an object in the expression, and its span in the
    /// document. Expressions with duplicate keys are not parsed.
    pub(super) fn duplicate_key(&self) -> Option<(&str, Span)> {
        let tokens = lex(&self.text);
        let mut keys = ObjectKeys::new(&self.text, &tokens);
        check_value(&self.text, &tokens, &mut keys);

        let span = keys.diagnostics().first()?.span;
        let name = self.text[span.range()].trim_matches('"');
        Some((name, self.span_in_document(Some(span))))
    }
}

/// Returns the native source code that a JSON value stands for. Arrays and objects have none.
fn source_in_json<'t>(text: &'t str, value: &'t json::Value) -> Option<Cow<'t, str>> {
    match &value.kind {
        Kind::String(string) => {
            let content = string.value(text);
            let template = JsonTemplate::of(&content);
            match template.interpolation() {
                Ok(tokens) => Some(Cow::Owned(template.text[span_of(tokens).range()].to_owned())),
                Err(_) => Some(content),
            }
        }
        Kind::Bool(_) | Kind::Number | Kind::Null => Some(Cow::Borrowed(value.spelling(text))),
        Kind::Array(_) | Kind::Object(_) => None,
    }
}
