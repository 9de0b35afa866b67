//! Reports emissions without `on_null` or `on_empty`, with a fix that adds these attributes.

use super::decoder::{CheckedBody, FileDecoder};
use crate::diagnostic::edit::Edit;
use crate::messages::missing_null_policy;
use crate::schema::match_body::Fault;
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Document;
use crate::syntax::token::{Token, TokenKind};

/// The attributes that say what a null or empty `via` value means.
pub(super) const NULL_POLICIES: [&str; 2] = ["on_null", "on_empty"];

/// The attributes that can precede a null policy, in canonical order.
const PRECEDING_ATTRIBUTES: [&str; 4] = ["as", "to", "via", "on_null"];

impl<'t> FileDecoder<'_, 't> {
    /// Reports the missing null policies of the emission with this header, in one diagnostic.
    pub(super) fn check_null_policies(&mut self, header: Span, body: &CheckedBody<'t>) {
        let missing: Vec<&str> =
            NULL_POLICIES.into_iter().filter(|name| is_missing(body, name)).collect();
        if missing.is_empty() {
            return;
        }

        let insertion = self.insert_null_policies(body, &missing);
        self.push(missing_null_policy::missing(header, &missing, insertion));
    }

    /// Returns the edit that sets each of `names` to `"indeterminate"`, at its canonical position.
    fn insert_null_policies(&self, body: &CheckedBody<'t>, names: &[&str]) -> Option<Edit> {
        let previous = PRECEDING_ATTRIBUTES.iter().rev().find_map(|name| body.attribute(name))?;

        match self.document {
            Document::Json { text, .. } => Some(insert_properties(text, previous.span, names)),
            Document::Native { text, tokens, .. } => {
                insert_attributes(text, tokens, previous.span, names)
            }
        }
    }
}

fn is_missing(body: &CheckedBody<'_>, name: &str) -> bool {
    body.faults
        .iter()
        .any(|fault| matches!(fault, Fault::MissingAttribute(declared) if declared.name == name))
}

/// Inserts `"on_null": "indeterminate"` and the like after the JSON property at `previous`.
fn insert_properties(text: &str, previous: Span, names: &[&str]) -> Edit {
    let newline = line_break(text);
    let indent = indent_at(text, previous.start);

    let property = |name| format!(",{newline}{indent}\"{name}\": \"indeterminate\"");
    let properties: String = names.iter().map(property).collect();
    Edit::insert(previous.end as usize, properties)
}

/// Inserts `on_null = "indeterminate"` and the like in the lines below the attribute at `previous`.
fn insert_attributes(text: &str, tokens: &[Token], previous: Span, names: &[&str]) -> Option<Edit> {
    let indent = indent_at(text, previous.start);

    // There is no room for a second attribute in `relation { via = source.a }`.
    if !text[..previous.start as usize].ends_with(indent) {
        return None;
    }
    let next_line = start_of_next_line(tokens, previous)?;
    let newline = if text[..next_line].ends_with("\r\n") { "\r\n" } else { "\n" };

    let attribute = |name| format!("{indent}{name} = \"indeterminate\"{newline}");
    let attributes: String = names.iter().map(attribute).collect();
    Some(Edit::insert(next_line, attributes))
}

/// Returns the offset of the line after an attribute, unless other code follows on its last line.
fn start_of_next_line(tokens: &[Token], attribute: Span) -> Option<usize> {
    let end = with_comments(tokens, attribute).end;

    // A line comment includes its line break.
    if let Some(last) = tokens[..end].last()
        && last.kind.ends_line()
    {
        return Some(last.span.end as usize);
    }

    let newline = tokens.get(end).filter(|token| token.kind == TokenKind::Newline)?;
    Some(newline.span.end as usize)
}
