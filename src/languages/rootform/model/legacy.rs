//! Diagnostics and fixes for the syntax of early versions of the language.

use super::decoder::FileDecoder;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::legacy_syntax;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Attribute, Block, BodyRef, Document};
use crate::syntax::edit::{Comments, line_break};
use crate::syntax::json;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::Token;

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
        // `remove` only protects the comments of native syntax. In JSON, comments are properties.
        let edit = match block.body {
            BodyRef::Json(value) if has_json_comment(self.text(), value) => None,
            _ => self.document.edit(block.span).remove(Comments::Refuse),
        };
        legacy_syntax::requires(block.block_type.span, edit)
    }

    /// Returns the diagnostic for a `kind` attribute in a `concept`.
    pub(super) fn legacy_kind(&self, attribute: &Attribute<'t>) -> Diagnostic {
        let removal = self.document.edit(attribute.span).remove(Comments::Refuse);
        legacy_syntax::concept_kind(attribute.name.span, removal)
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
        let document = self.document;
        if let Document::Native { tokens, .. } = document
            && has_comment_before_value(tokens, attribute)
        {
            return None;
        }

        let item = document.attribute_code(inner, &document.edit(attribute.value.span()).code());
        document.edit(attribute.span).replace(document.block_code(&attribute.name.text, &item))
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

        let policies = self.document.edit(policies.span());
        let mut edits = self.document.edit(pack.block_type.span).insert_before(policies.code())?;
        edits.push(policies.remove(Comments::Refuse)?);
        Some(edits)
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

fn has_comment_before_value(tokens: &[Token], attribute: &Attribute<'_>) -> bool {
    let name = tokens.partition_point(|token| token.span.start < attribute.name.span.start);
    tokens.get(name + 2).is_none_or(|value| value.span.start != attribute.value.span().start)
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
