//! Diagnostics for syntax of early versions of the language.

use super::decoder::Decoder;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::legacy_syntax;
use crate::schema::removal::removal;
use crate::source::text::{indent_at, line_break};
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Attribute, Block, BodyRef, Document, ValueRef};
use crate::syntax::literal::{is_trivia, quoted, trimmed};
use crate::syntax::token::TokenKind;

impl<'t> Decoder<'_, 't> {
    /// Returns the diagnostic for a `requires` block in a manifest.
    pub(super) fn legacy_requires(&self, block: &Block<'t>) -> Diagnostic {
        // In JSON, comments are properties.
        let has_comment =
            self.document.is_json() && self.text()[block.span.range()].contains("\"//\"");
        let removal = removal(self.document, block.span).filter(|_| !has_comment);
        legacy_syntax::requires(block.block_type.span, removal)
    }

    /// Returns the diagnostic for a `kind` attribute in a `concept`.
    pub(super) fn legacy_kind(&self, attribute: &Attribute<'t>) -> Diagnostic {
        legacy_syntax::concept_kind(attribute.name.span, removal(self.document, attribute.span))
    }

    /// Returns the diagnostic for `match = "type"` in a rule or a member. It has a fix only if this
    /// is the only `match`.
    pub(super) fn legacy_match(&self, attribute: &Attribute<'t>, alone: bool) -> Diagnostic {
        let string = match attribute.value {
            ValueRef::Json(json) => json.as_string().map(|string| string.value(self.text())),
            ValueRef::Native(tokens) => quoted(self.text(), trimmed(tokens)),
        };
        // An empty type is invalid in a block too.
        let has_fix = alone && string.is_some_and(|string| !string.is_empty());
        self.legacy_attribute(attribute, "type", has_fix)
    }

    /// Returns the diagnostic for an attribute that is now a block with the attribute `inner`.
    pub(super) fn legacy_attribute(
        &self,
        attribute: &Attribute<'t>,
        inner: &str,
        has_fix: bool,
    ) -> Diagnostic {
        let block = self.as_block(attribute, inner).filter(|_| has_fix);
        legacy_syntax::attribute(&attribute.name, inner, block)
    }

    /// Returns the edits that move the `policies` out of `pack`, with the comments above them.
    pub(super) fn move_policies(
        &self,
        pack: &Block<'t>,
        policies: &[Block<'t>],
    ) -> Option<Vec<Edit>> {
        let Document::Native { text, tokens, .. } = self.document else {
            return self.move_json_policies(pack);
        };

        let line_end = |from: usize| {
            let last = tokens[from..].iter().find(|token| token.kind.ends_line());
            last.map_or(text.len(), |token| token.span.end as usize)
        };
        let end_of = |block: &Block<'_>| line_end(with_comments(tokens, block.span).end - 1);

        let mut edits = Vec::new();
        let mut moved = line_break(text).to_owned();
        for policy in policies {
            let first = tokens.partition_point(|token| token.span.start < policy.span.start);
            let previous = tokens[..first].iter().rposition(|token| !is_trivia(token.kind))?;
            let lines = line_end(previous)..end_of(policy);
            if lines.start > policy.span.start as usize || lines.end >= pack.span.end as usize {
                return None;
            }

            moved += &text[lines.clone()];
            edits.push(Edit::delete(lines.into()));
        }
        edits.push(Edit::insert(end_of(pack), moved));
        Some(edits)
    }

    /// Returns the edits that move the property `policy` of `pack` in front of it.
    fn move_json_policies(&self, pack: &Block<'t>) -> Option<Vec<Edit>> {
        let text = self.text();
        let BodyRef::Json(body) = pack.body else { return None };
        let span = body.as_object()?.iter().find(|it| it.name.value(text) == "policy")?.span();

        let moved = format!("{}, ", &text[span.range()]);
        let moved = Edit::insert(pack.block_type.span.start as usize, moved);
        Some(vec![moved, removal(self.document, span)?])
    }

    /// Returns the edit that converts `name = value` to `name { inner = value }`. In native syntax,
    /// the attribute must start a line and have no comment before its value.
    fn as_block(&self, attribute: &Attribute<'t>, inner: &str) -> Option<Edit> {
        let text = self.text();
        let value = attribute.value.span();
        let source = text.get(value.range())?;
        match self.document {
            Document::Json { .. } => {
                Some(Edit::replace(value, format!("{{ \"{inner}\": {source} }}")))
            }
            Document::Native { tokens, .. } => {
                let name = tokens.partition_point(|t| t.span.start < attribute.name.span.start);
                let begins_line = name > 0 && tokens[name - 1].kind.ends_line();
                let assigned = tokens.get(name + 1)?.kind == TokenKind::Equal;
                let plain = tokens.get(name + 2)?.span.start == value.start;
                if !(begins_line && assigned && plain) {
                    return None;
                }

                let name = &attribute.name.text;
                let line = line_break(text);
                let indent = indent_at(self.text(), attribute.span.start);
                let block = format!("{name} {{{line}{indent}  {inner} = {source}{line}{indent}}}");
                Some(Edit::replace(attribute.span, block))
            }
        }
    }
}
