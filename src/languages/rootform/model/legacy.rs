//! Diagnostics and fixes for the syntax of early versions of the language.

use super::decoder::FileDecoder;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::legacy_syntax;
use crate::schema::removal::removal;
use crate::source::text::{indent_at, line_break};
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Attribute, Block, BodyRef, Document};
use crate::syntax::json;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};

/// How a legacy attribute can become a block.
#[derive(Clone, Copy)]
pub(super) enum Conversion {
    /// A fix can convert the attribute.
    Automatic,
    /// The block would be invalid or a duplicate, so there is no fix.
    Manual,
}

impl<'t> FileDecoder<'_, 't> {
    /// Returns the diagnostic for a `requires` block in a manifest.
    pub(super) fn legacy_requires(&self, block: &Block<'t>) -> Diagnostic {
        // `removal` only protects the comments of native syntax. In JSON, comments are properties.
        let edit = match block.body {
            BodyRef::Json(value) if has_json_comment(self.text(), value) => None,
            _ => removal(self.document, block.span),
        };
        legacy_syntax::requires(block.block_type.span, edit)
    }

    /// Returns the diagnostic for a `kind` attribute in a `concept`.
    pub(super) fn legacy_kind(&self, attribute: &Attribute<'t>) -> Diagnostic {
        legacy_syntax::concept_kind(attribute.name.span, removal(self.document, attribute.span))
    }

    /// Returns the diagnostic for `match = "type"` in a rule or a member.
    pub(super) fn legacy_match(
        &self,
        attribute: &Attribute<'t>,
        conversion: Conversion,
    ) -> Diagnostic {
        // An empty type is invalid in a block too.
        let has_valid_type =
            attribute.value.string(self.text()).is_some_and(|string| !string.text.is_empty());
        let conversion = if has_valid_type { conversion } else { Conversion::Manual };

        self.legacy_attribute(attribute, "type", conversion)
    }

    /// Returns the diagnostic for `name = value`, which is now written `name { inner = value }`.
    pub(super) fn legacy_attribute(
        &self,
        attribute: &Attribute<'t>,
        inner: &str,
        conversion: Conversion,
    ) -> Diagnostic {
        let edit = match conversion {
            Conversion::Automatic => self.convert_to_block(attribute, inner),
            Conversion::Manual => None,
        };
        legacy_syntax::attribute(&attribute.name, inner, edit)
    }

    /// Returns the edit that converts `name = value` to `name { inner = value }`.
    pub(super) fn convert_to_block(&self, attribute: &Attribute<'t>, inner: &str) -> Option<Edit> {
        let value_span = attribute.value.span();
        let value = self.text().get(value_span.range())?;

        let Document::Native { text, tokens, .. } = self.document else {
            return Some(Edit::replace(value_span, format!("{{ \"{inner}\": {value} }}")));
        };
        if !is_plain_line(tokens, attribute) {
            return None;
        }

        let name = &attribute.name.text;
        let newline = line_break(text);
        let indent = indent_at(text, attribute.span.start);
        let block = format!("{name} {{{newline}{indent}  {inner} = {value}{newline}{indent}}}");
        Some(Edit::replace(attribute.span, block))
    }

    /// Returns the edits that move the `policies` out of `pack`, with the comments above them.
    ///
    /// ```hcl
    /// policy_pack "checks" {
    ///   policy "placed" { … }
    /// }
    /// ```
    pub(super) fn move_policies(
        &self,
        pack: &Block<'t>,
        policies: &[Block<'t>],
    ) -> Option<Vec<Edit>> {
        let Document::Native { text, tokens, .. } = self.document else {
            return self.move_json_policies(pack);
        };

        let mut edits = Vec::new();
        let mut moved_text = line_break(text).to_owned();
        for policy in policies {
            // The lines of a policy start below the previous code, so they include its comments.
            let first = tokens.partition_point(|token| token.span.start < policy.span.start);
            let previous_code = tokens[..first].iter().rposition(|token| !is_trivia(token.kind))?;
            let lines =
                line_end(text, &tokens[previous_code..])..last_line_end(text, tokens, policy);

            let shares_first_line = lines.start > policy.span.start as usize;
            let shares_line_with_brace = lines.end >= pack.span.end as usize;
            if shares_first_line || shares_line_with_brace {
                return None;
            }

            moved_text += &text[lines.clone()];
            edits.push(Edit::delete(lines.into()));
        }

        edits.push(Edit::insert(last_line_end(text, tokens, pack), moved_text));
        Some(edits)
    }

    /// Returns the edits that move the property `policy` of `pack` in front of the pack.
    fn move_json_policies(&self, pack: &Block<'t>) -> Option<Vec<Edit>> {
        let text = self.text();
        let BodyRef::Json(body) = pack.body else { return None };
        let properties = body.as_object()?;
        let policies = properties.iter().find(|property| property.name.value(text) == "policy")?;

        let moved_text = format!("{}, ", &text[policies.span().range()]);
        let insertion = Edit::insert(pack.block_type.span.start as usize, moved_text);
        let deletion = removal(self.document, policies.span())?;
        Some(vec![insertion, deletion])
    }
}

/// Checks whether a JSON value has a `"//"` property at any depth.
fn has_json_comment(text: &str, value: &json::Value) -> bool {
    match &value.kind {
        json::Kind::Object(properties) => properties.iter().any(|property| {
            property.name.value(text) == "//" || has_json_comment(text, &property.value)
        }),
        json::Kind::Array(elements) => {
            elements.iter().any(|element| has_json_comment(text, element))
        }
        _ => false,
    }
}

/// Checks whether an attribute starts its line, and has no comment between its name and its value.
fn is_plain_line(tokens: &[Token], attribute: &Attribute<'_>) -> bool {
    let name = tokens.partition_point(|token| token.span.start < attribute.name.span.start);
    let (before, from_name) = tokens.split_at(name);
    let (Some(previous), [_name, equal, value, ..]) = (before.last(), from_name) else {
        return false;
    };

    previous.kind.ends_line()
        && equal.kind == TokenKind::Equal
        && value.span.start == attribute.value.span().start
}

/// Returns the offset after the last line of a block.
fn last_line_end(text: &str, tokens: &[Token], block: &Block<'_>) -> usize {
    let last_token = with_comments(tokens, block.span).end - 1;
    line_end(text, &tokens[last_token..])
}

/// Returns the offset after the first line break in `tokens`, or the end of the text.
fn line_end(text: &str, tokens: &[Token]) -> usize {
    match tokens.iter().find(|token| token.kind.ends_line()) {
        Some(token) => token.span.end as usize,
        None => text.len(),
    }
}
