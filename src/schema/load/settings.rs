//! Access to the attributes of schema documents as constant values.
//!
//! These attributes, such as `min = 1`, are called settings here, to tell them from the attributes
//! that a schema declares.

use super::Draft;
use super::expression_text::ExpressionText;
use crate::schema::BodyId;
use crate::schema::evaluate::{into_string, value_of, value_of_setting};
use crate::schema::match_body::{self, BodyContents, Fault};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{Located, Origin};
use crate::schema::tolerance::Tolerances;
use crate::semantic::eval::{Number, Value};
use crate::span::Span;
use crate::syntax::document::{Attribute, BodyRef, Document};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

/// Schema document that is being read.
#[derive(Clone, Copy)]
pub(super) struct ParsedSchemaFile<'t> {
    pub(super) document: Document<'t>,
    /// Index of the document in [`crate::schema::Schema::files`].
    pub(super) index: usize,
    pub(super) draft: Draft,
    /// What all of its bodies tolerate.
    pub(super) tolerances: Tolerances,
}

/// The contents of one body in a schema document.
///
/// The getters return `None` for a setting that is missing, `null` or invalid. The check against
/// the schema language reports the invalid settings.
pub(super) struct SchemaSettings<'t> {
    pub(super) file: ParsedSchemaFile<'t>,
    pub(super) contents: BodyContents<'t, 'static>,
}

impl<'t> ParsedSchemaFile<'t> {
    /// Returns the contents of a `body`, whose schema is the body `id` of the schema language.
    pub(super) fn settings(self, body: BodyRef<'t>, id: BodyId) -> SchemaSettings<'t> {
        let contents = match_body::check(self.document, body, &LANGUAGE.schema, id);
        SchemaSettings { file: self, contents }
    }

    /// Returns the location of `span` in this document.
    pub(super) fn origin(self, span: Span) -> Origin {
        Origin { file: self.index, span }
    }

    /// Returns `value` with the location of `span` in this document.
    pub(super) fn locate<T>(self, value: T, span: Span) -> Located<T> {
        Located { value, origin: Some(self.origin(span)) }
    }

    /// Returns the value of a setting, if it is constant.
    pub(super) fn evaluate(self, setting: &Attribute<'_>) -> Option<Value> {
        value_of_setting(self.document.text(), setting.value)
    }

    /// Returns the source code of a setting that is not evaluated.
    pub(super) fn expression_text(self, setting: &Attribute<'t>) -> Option<ExpressionText<'t>> {
        ExpressionText::of(self.document.text(), setting.value)
    }

    /// Returns the value of a setting as written, with the escapes that native syntax needs.
    pub(super) fn spelling(self, setting: &Attribute<'_>) -> Option<String> {
        let text = self.document.text();
        let source = text.get(setting.value.span().range())?;

        // In JSON, `"${name}"` is plain text. Native syntax would read it as a template.
        let looks_like_template = self.evaluate(setting) != value_of(text, setting.value);
        if looks_like_template {
            return Some(source.replace("${", "$${").replace("%{", "%%{"));
        }
        Some(source.to_owned())
    }
}

impl SchemaSettings<'_> {
    pub(super) fn string(&self, name: &str) -> Option<Located<String>> {
        let (value, span) = self.value(name)?;
        Some(self.file.locate(into_string(value)?, span))
    }

    pub(super) fn number(&self, name: &str) -> Option<Located<Number>> {
        let (value, span) = self.value(name)?;
        let Ok(Value::Number(number)) = value.into_number() else { return None };
        Some(self.file.locate(number, span))
    }

    /// Returns the span of the value if the setting is `true`.
    pub(super) fn flag(&self, name: &str) -> Option<Span> {
        let (value, span) = self.value(name)?;
        let Ok(Value::Bool(true)) = value.into_bool() else { return None };
        Some(span)
    }

    /// Returns a list of strings, without the elements that cannot be converted to strings.
    pub(super) fn strings(&self, name: &str) -> Option<Located<Vec<String>>> {
        let (value, span) = self.value(name)?;
        let (Value::Tuple(elements) | Value::List(_, elements)) = value else { return None };

        let strings = elements.into_iter().filter_map(into_string).collect();
        Some(self.file.locate(strings, span))
    }

    /// Returns the value of `id` or `ref`, which is a string, or names with dots between them.
    ///
    /// ```hcl
    /// ref = "block_header.node"
    /// ref = block_header.node
    /// ```
    pub(super) fn dotted_name(&self, name: &str) -> Option<Located<String>> {
        let setting = self.contents.attribute(name)?;

        // In JSON, names are written as `"${a.b}"`, which is not a constant template.
        if value_of(self.file.document.text(), setting.value).is_some() {
            return self.string(name);
        }

        let source = self.file.expression_text(setting)?;
        let mut dotted_name = String::new();
        for token in lex(&source.text) {
            if matches!(token.kind, TokenKind::Identifier | TokenKind::Dot | TokenKind::Number) {
                dotted_name.push_str(token.text(&source.text));
            } else if !is_trivia(token.kind) {
                return None;
            }
        }
        Some(self.file.locate(dotted_name, setting.value.span()))
    }

    pub(super) fn description(&self) -> Option<String> {
        Some(self.string("description")?.value)
    }

    /// Returns the message of `deprecated`, which is empty for `deprecated = true`.
    pub(super) fn deprecation(&self) -> Option<Located<String>> {
        let message = self.string("deprecated")?;
        match message.value.as_str() {
            "false" => None,
            "true" => Some(Located { value: String::new(), ..message }),
            _ => Some(message),
        }
    }

    /// Returns `tolerates` in a built-in schema. The schema language doesn't have this setting.
    pub(super) fn tolerances(&self) -> Tolerances {
        let value = self.contents.faults.iter().find_map(|fault| match fault {
            Fault::UnknownAttribute(setting) if setting.name.text == "tolerates" => {
                self.file.evaluate(setting)
            }
            _ => None,
        });
        let Some(Value::Tuple(names)) = value else { return Tolerances::empty() };

        let parse = |name: String| Tolerances::from_name(&name.to_uppercase()).expect(&name);
        names.into_iter().filter_map(into_string).map(parse).collect()
    }

    /// Returns the constant value of a setting, with its span.
    fn value(&self, name: &str) -> Option<(Value, Span)> {
        let setting = self.contents.attribute(name)?;
        let value = self.file.evaluate(setting)?;
        if value.is_null() {
            return None;
        }
        Some((value, setting.value.span()))
    }
}
