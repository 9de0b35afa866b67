//! Schema references in files: `__schema` and `__schema_sha256` at the top level, or a comment
//! `rf-lint: schema(PATH)` before the first item.

use crate::eval::Value;
use crate::schema::evaluate::value_of;
use crate::schema::recover;
use crate::span::Span;
use crate::syntax::directives::{self, CommentPosition, MARK};
use crate::syntax::document::json::properties;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::lexer::lex;

/// Top-level attributes of a file that refer to its schema.
#[derive(Default)]
pub(super) struct SchemaReference<'t> {
    schema: Option<ValueRef<'t>>,
    digest: Option<ValueRef<'t>>,
}

impl<'t> SchemaReference<'t> {
    pub(super) fn of(document: Document<'t>) -> Self {
        let mut own = Self::default();
        let mut add = |name: &str, value: ValueRef<'t>| match name {
            "__schema" => own.schema = own.schema.or(Some(value)),
            "__schema_sha256" => own.digest = own.digest.or(Some(value)),
            _ => {}
        };

        match document {
            Document::Native { text, tokens, outline } => {
                let items = outline.body(None).map(|index| outline.item(index));
                for item in items.filter(|item| !item.is_block()) {
                    let name = tokens[item.name].text(text);
                    if name.starts_with("__") {
                        add(name, ValueRef::Native(&tokens[item.inside(tokens)]));
                    }
                }
            }
            Document::Json { text, value } => {
                for property in properties(value) {
                    add(&property.name.value(text), ValueRef::Json(&property.value));
                }
            }
        }
        own
    }

    /// Returns the schema that the file refers to, with its span. The name is `None` if it is not a
    /// constant string.
    pub(super) fn name(&self, document: Document<'t>) -> Option<(Option<String>, Span)> {
        match self.schema {
            Some(value) => Some((string(document, value), value.span())),
            None => comment(document).map(|(name, span)| (Some(name), span)),
        }
    }

    /// Returns the digest of the schema, with its span.
    pub(super) fn digest(&self, document: Document<'t>) -> Option<(String, Span)> {
        let value = self.digest?;
        Some((string(document, value).unwrap_or_default(), value.span()))
    }
}

fn string(document: Document<'_>, value: ValueRef<'_>) -> Option<String> {
    match value_of(document.text(), value)? {
        Value::String(text) => Some(text),
        _ => None,
    }
}

/// Returns the schema that `text`, which has syntax errors, seems to refer to.
pub(super) fn name_in(text: &str, json: bool) -> Option<String> {
    let in_comments = || {
        if json {
            let comment = recover::set_to(text, json, "//")?;
            return directive(&comment).map(|(path, _)| path.to_owned());
        }
        let tokens = lex(text);
        let mut comments = tokens.iter().filter(|token| token.kind.is_comment());
        comments.find_map(|token| directive(token.text(text)).map(|(path, _)| path.to_owned()))
    };
    recover::set_to(text, json, "__schema").or_else(in_comments)
}

/// Returns the schema path in a comment before the first item, with its span.
fn comment(document: Document<'_>) -> Option<(String, Span)> {
    match document {
        Document::Native { text, tokens, outline } => {
            let first = if outline.is_empty() { tokens.len() } else { outline.item(0).name };
            let comments = tokens[..first].iter().filter(|token| token.kind.is_comment());
            comments.into_iter().find_map(|token| {
                let (path, at) = directive(token.text(text))?;
                let start = token.span.start as usize + at;
                Some((path.to_owned(), Span::new(start, start + path.len())))
            })
        }
        Document::Json { text, value } => {
            let comments =
                properties(value).take_while(|property| property.name.value(text) == "//");
            comments.into_iter().find_map(|property| {
                let string = property.value.as_string()?;
                let decoded = string.decode(text);
                let (path, at) = directive(&decoded.value)?;
                Some((path.to_owned(), decoded.span(at..at + path.len())))
            })
        }
    }
}

/// Returns the path in `rf-lint: schema(PATH)`, and its offset in the comment.
fn directive(comment: &str) -> Option<(&str, usize)> {
    let words = comment.trim_start_matches(['#', '/', '*', ' ', '\t']);
    let words_start = comment.len() - words.len();

    directives::find(words, CommentPosition::OwnLine)
        .into_iter()
        .filter(|directive| !directive.is_in_sentence)
        .find_map(|directive| path_at(comment, words_start + directive.range.start))
}

/// Like [`directive`], for the directive that starts at the offset `start`.
fn path_at(comment: &str, start: usize) -> Option<(&str, usize)> {
    let rest = comment[start..].strip_prefix(MARK)?.trim_start();
    let rest = rest.strip_prefix("schema")?.trim_start_matches([' ', '\t']).strip_prefix('(')?;
    let path = rest.split_once(')')?.0;

    let at = comment.len() - rest.len() + (path.len() - path.trim_start().len());
    let path = path.trim();
    (!path.is_empty()).then_some((path, at))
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
            let found = directive(comment);
            assert_eq!(found.map(|(path, _)| path), path, "{comment}");
            if let Some((path, at)) = found {
                assert_eq!(&comment[at..at + path.len()], path);
            }
        }
    }
}
