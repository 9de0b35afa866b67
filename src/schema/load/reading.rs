//! Access to attributes of schema documents as constant values.

use super::Draft;
use crate::eval::{Number, Value};
use crate::schema::evaluate::{ExpressionText, value_of, value_of_setting};
use crate::schema::match_body::BodyContents;
use crate::schema::rules::{Located, Origin};
use crate::span::Span;
use crate::syntax::document::{Attribute, Document};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

/// Document that is being read.
#[derive(Clone, Copy)]
pub(super) struct Reading<'t> {
    pub(super) document: Document<'t>,
    /// Index of the document.
    pub(super) file: usize,
    pub(super) draft: Draft,
}

impl<'t> Reading<'t> {
    /// Returns the location of `span` in this document.
    pub(super) fn origin(&self, span: Span) -> Origin {
        Origin { file: self.file, span }
    }

    /// Returns the constant value of an attribute, with its span.
    pub(super) fn value(&self, found: &BodyContents<'t, '_>, name: &str) -> Option<(Value, Span)> {
        let attribute = found.attribute(name)?;
        let value = self.value_of(attribute)?;
        (!value.is_null()).then(|| (value, attribute.value.span()))
    }

    pub(super) fn value_of(&self, attribute: &Attribute<'t>) -> Option<Value> {
        value_of_setting(self.document.text(), attribute.value)
    }

    pub(super) fn text(&self, found: &BodyContents<'t, '_>, name: &str) -> Option<Located<String>> {
        let (value, span) = self.value(found, name)?;
        match value.to_string_value().ok()? {
            Value::String(value) => Some(Located { value, origin: Some(self.origin(span)) }),
            _ => None,
        }
    }

    /// Returns the value of `id` or `ref`, which is a string, or names with dots between them.
    pub(super) fn name(&self, found: &BodyContents<'t, '_>, name: &str) -> Option<Located<String>> {
        let attribute = found.attribute(name)?;

        // In JSON, names are written as `"${a.b}"`, which is no constant template.
        if value_of(self.document.text(), attribute.value).is_some() {
            return self.text(found, name);
        }

        let source = ExpressionText::of(self.document.text(), attribute.value)?;
        let words = lex(&source.text).into_iter().filter(|token| !is_trivia(token.kind));
        let is_part_of_name =
            |kind| matches!(kind, TokenKind::Identifier | TokenKind::Dot | TokenKind::Number);
        let value = words
            .map(|token| is_part_of_name(token.kind).then(|| token.text(&source.text)))
            .collect::<Option<_>>()?;
        Some(Located { value, origin: Some(self.origin(attribute.value.span())) })
    }

    /// Returns the text of `deprecated`, which is empty for `true`.
    pub(super) fn deprecation(&self, found: &BodyContents<'t, '_>) -> Option<Located<String>> {
        let text = self.text(found, "deprecated")?;
        match text.value.as_str() {
            "false" => None,
            "true" => Some(Located { value: String::new(), ..text }),
            _ => Some(text),
        }
    }

    /// Returns the span of the value if the attribute is `true`.
    pub(super) fn flag(&self, found: &BodyContents<'t, '_>, name: &str) -> Option<Span> {
        let (value, span) = self.value(found, name)?;
        (value.to_bool() == Ok(Value::Bool(true))).then_some(span)
    }

    pub(super) fn number(
        &self,
        found: &BodyContents<'t, '_>,
        name: &str,
    ) -> Option<Located<Number>> {
        let (value, span) = self.value(found, name)?;
        match value.to_number().ok()? {
            Value::Number(value) => Some(Located { value, origin: Some(self.origin(span)) }),
            _ => None,
        }
    }

    /// Returns the value of an attribute that is a list of strings.
    pub(super) fn texts(
        &self,
        found: &BodyContents<'t, '_>,
        name: &str,
    ) -> Option<Located<Vec<String>>> {
        let (value, span) = self.value(found, name)?;
        let (Value::Tuple(items) | Value::List(_, items)) = value else { return None };
        let texts = items.into_iter().filter_map(|item| match item.to_string_value() {
            Ok(Value::String(text)) => Some(text),
            _ => None,
        });
        Some(Located { value: texts.collect(), origin: Some(self.origin(span)) })
    }

    /// Returns the value of an attribute as written in the document, with the escapes that native syntax needs.
    pub(super) fn spelling(&self, found: &BodyContents<'t, '_>, name: &str) -> Option<String> {
        let attribute = found.attribute(name)?;
        let written = self.document.text().get(attribute.value.span().range())?;

        let has_plain_text =
            self.value_of(attribute) != value_of(self.document.text(), attribute.value);
        if has_plain_text {
            return Some(written.replace("${", "$${").replace("%{", "%%{"));
        }
        Some(written.to_owned())
    }
}
