//! The schema that a file names for itself, in an attribute or in a comment before its first item.
//!
//! ```hcl
//! __schema        = "service.schema.hcl"
//! __schema_sha256 = "9f86d081…"
//! ```
//!
//! ```hcl
//! # rf-lint: schema(service.schema.hcl)
//! ```

use crate::schema::evaluate::value_of;
use crate::schema::recover;
use crate::semantic::eval::Value;
use crate::span::{Name, Span};
use crate::syntax::comments::SIGNS;
use crate::syntax::directives::{self, CommentPosition};
use crate::syntax::document::json::properties;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::json::Value as JsonValue;
use crate::syntax::lexer::lex;
use crate::syntax::token::Token;
use std::ops::Range;

const SCHEMA_ATTRIBUTE: &str = "__schema";
const DIGEST_ATTRIBUTE: &str = "__schema_sha256";

/// Name of the properties that are comments in JSON.
const JSON_COMMENT: &str = "//";

/// A document with the top-level attributes that refer to its schema.
pub(super) struct SchemaReference<'t> {
    pub(super) document: Document<'t>,
    schema: Option<ValueRef<'t>>,
    digest: Option<ValueRef<'t>>,
}

/// The path or URL of a schema, as a file writes it.
pub(super) struct SchemaName {
    /// `None` if the value of `__schema` is not a constant string.
    pub(super) text: Option<String>,
    pub(super) span: Span,
}

impl<'t> SchemaReference<'t> {
    pub(super) fn of(document: Document<'t>) -> Self {
        let mut reference = Self { document, schema: None, digest: None };

        match document {
            Document::Native { text, tokens, outline } => {
                let items = outline.body(None).map(|index| outline.item(index));
                for attribute in items.filter(|item| !item.is_block()) {
                    let name = tokens[attribute.name].text(text);

                    // This only saves the search for the values of other attributes.
                    if name.starts_with("__") {
                        reference.add(name, ValueRef::Native(&tokens[attribute.inside(tokens)]));
                    }
                }
            }
            Document::Json { text, value } => {
                for property in properties(value) {
                    reference.add(&property.name.value(text), ValueRef::Json(&property.value));
                }
            }
        }
        reference
    }

    /// Returns the schema that the file refers to. The attribute takes precedence over a comment.
    pub(super) fn name(&self) -> Option<SchemaName> {
        if let Some(value) = self.schema {
            return Some(SchemaName { text: self.constant_string(value), span: value.span() });
        }

        match self.document {
            Document::Native { text, tokens, outline } => {
                let first_item =
                    if outline.is_empty() { tokens.len() } else { outline.item(0).name };
                name_in_native_comments(text, &tokens[..first_item])
            }
            Document::Json { text, value } => name_in_json_comments(text, value),
        }
    }

    /// Returns the expected digest of the schema. It is empty if it is not a constant string.
    pub(super) fn digest(&self) -> Option<Name<'static>> {
        let value = self.digest?;
        let text = self.constant_string(value).unwrap_or_default();
        Some(Name { text: text.into(), span: value.span() })
    }

    /// Records a top-level attribute. If an attribute is set twice, the first value counts.
    fn add(&mut self, name: &str, value: ValueRef<'t>) {
        match name {
            SCHEMA_ATTRIBUTE if self.schema.is_none() => self.schema = Some(value),
            DIGEST_ATTRIBUTE if self.digest.is_none() => self.digest = Some(value),
            _ => {}
        }
    }

    fn constant_string(&self, value: ValueRef<'_>) -> Option<String> {
        match value_of(self.document.text(), value)? {
            Value::String(text) => Some(text),
            _ => None,
        }
    }
}

/// Checks whether a `text` names the URL of one of hcl-schema's own drafts as its schema, which makes it a schema.
pub(super) fn names_draft(text: &str, is_json: bool) -> bool {
    const DRAFTS: [&str; 2] = ["/draft/2025-10/.schema.hcl", "/draft/2026-09/.schema.hcl"];

    // Fast path: most files mention no draft.
    if !text.contains("/draft/") {
        return false;
    }

    let name = if is_json { name_in_invalid_json(text) } else { name_in_invalid_native(text) };
    name.is_some_and(|url| url.contains("://") && DRAFTS.iter().any(|draft| url.ends_with(draft)))
}

/// Returns the schema that a native `text` with syntax errors seems to refer to.
pub(super) fn name_in_invalid_native(text: &str) -> Option<String> {
    let tokens = lex(text);
    if let Some(name) = recover::string_attribute(text, &tokens, SCHEMA_ATTRIBUTE) {
        return Some(name);
    }

    name_in_native_comments(text, &tokens)?.text
}

/// Returns the schema that a JSON `text` with syntax errors seems to refer to.
pub(super) fn name_in_invalid_json(text: &str) -> Option<String> {
    if let Some(name) = recover::string_property(text, SCHEMA_ATTRIBUTE) {
        return Some(name);
    }

    let comment = recover::string_property(text, JSON_COMMENT)?;
    let path = find_schema_path(&comment)?;
    Some(comment[path].to_owned())
}

/// Returns the schema in the first comment among `tokens` that names one.
fn name_in_native_comments(text: &str, tokens: &[Token]) -> Option<SchemaName> {
    for token in tokens.iter().filter(|token| token.kind.is_comment()) {
        let comment = token.text(text);
        if let Some(path) = find_schema_path(comment) {
            let span = Span::new(path.start, path.end).shifted(token.span.start);
            return Some(SchemaName { text: Some(comment[path].to_owned()), span });
        }
    }
    None
}

/// Returns the schema in a comment at the start of a JSON file: `{ "//": "rf-lint: schema(PATH)" }`.
fn name_in_json_comments(text: &str, root: &JsonValue) -> Option<SchemaName> {
    for property in properties(root) {
        if property.name.value(text) != JSON_COMMENT {
            break;
        }

        let Some(string) = property.value.as_string() else { continue };
        let comment = string.decode(text);
        if let Some(path) = find_schema_path(&comment.value) {
            let span = comment.span(path.clone());
            return Some(SchemaName { text: Some(comment.value[path].to_owned()), span });
        }
    }
    None
}

/// Returns the range of `PATH` in a comment that contains `rf-lint: schema(PATH)`.
fn find_schema_path(comment: &str) -> Option<Range<usize>> {
    let content = comment.trim_start_matches(|c| SIGNS.contains(&c) || matches!(c, ' ' | '\t'));
    let content_start = comment.len() - content.len();

    directives::find(content, CommentPosition::OwnLine)
        .into_iter()
        .filter(|directive| !directive.is_in_sentence)
        .find_map(|directive| directive.call.schema_path(content))
        .map(|path| content_start + path.start..content_start + path.end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comment_contains_a_path() {
        for (comment, path) in [
            ("# rf-lint: schema(a/b.schema.hcl)\n", Some("a/b.schema.hcl")),
            ("//rf-lint:schema( x )", Some("x")),
            ("/* rf-lint: schema(x) */", Some("x")),
            ("# Settings. # rf-lint: schema(x)", Some("x")),
            ("rf-lint: schema()", None),
            ("# see rf-lint: schema(x)", None),
            ("# rf-lint: schema(x", None),
        ] {
            assert_eq!(find_schema_path(comment).map(|range| &comment[range]), path, "{comment}");
        }
    }
}
