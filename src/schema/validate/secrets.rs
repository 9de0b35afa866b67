//! Spans of sensitive values. These are the values of sensitive attributes, and values that were
//! probably meant for them but are misspelled, misplaced or in the wrong form.

use super::SchemaValidator;
use super::successors::mentioned_attribute;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::{Attribute, Body, BodyId};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef, Document, ValueRef};
use crate::syntax::json::Value;
use crate::syntax::token::TokenKind;

impl<'t> SchemaValidator<'t, '_> {
    /// Records the sensitive values in a body, except for the values in declared blocks.
    pub(super) fn hide_secrets(&mut self, contents: &BodyContents<'t, '_>) {
        for (declared, attribute) in &contents.attributes {
            // A deprecated attribute holds the same kind of value as its successor.
            let is_sensitive = declared.is_sensitive()
                || mentioned_attribute(declared, contents.declared)
                    .is_some_and(Attribute::is_sensitive);
            if is_sensitive {
                self.hide(attribute.value.span());
            }
        }

        for fault in &contents.faults {
            self.hide_secrets_in_fault(fault, contents.declared);
        }
    }

    /// Hides the whole content of a body that is not checked, if the schema has sensitive
    /// attributes.
    pub(super) fn hide_unchecked_body(&mut self, body: BodyRef<'t>) {
        if !self.schema.has_secrets() {
            return;
        }

        match (self.document, body) {
            (_, BodyRef::Json(value)) => self.hide(value.span),
            (Document::Native { tokens, outline, .. }, BodyRef::Native(Some(index))) => {
                let block = outline.item(index);
                let after_brace = block.brace.and_then(|brace| tokens.get(brace + 1..block.end));
                if let Some([first, .., last]) = after_brace {
                    self.hide(first.span.to(last.span));
                }
            }
            _ => {}
        }
    }

    fn hide(&mut self, span: Span) {
        self.notes.sensitive.push(span);
    }

    fn hide_secrets_in_fault(&mut self, fault: &Fault<'t, '_>, parent: &Body) {
        match fault {
            // pasword = "…"
            // options = { password = "…" }
            Fault::UnknownAttribute(attribute)
            | Fault::DuplicateAttribute { again: attribute, .. } => {
                if self.may_be_secret(&attribute.name.text, parent)
                    || self.contains_secret_name(attribute.value)
                {
                    self.hide(attribute.value.span());
                }
            }
            // `login = "…"`, where `login` is a block type.
            Fault::NotAnAttribute(attribute, declared) => {
                if self.declares_secrets(declared.body) {
                    self.hide(attribute.value.span());
                }
            }
            // password "…" {}
            // options { password = "…" }
            Fault::NotABlock(block, _) | Fault::UnknownBlock(block) => {
                if self.may_be_secret(&block.block_type.text, parent) {
                    self.hide_labels_and_body(block);
                } else {
                    self.hide_by_name(block.body);
                }
            }
            // "login": { "admin": "…" }
            Fault::NotABody(block) => {
                if let Some(declared) = parent.block(&block.block_type.text)
                    && self.declares_secrets(declared.body)
                {
                    self.hide_labels_and_body(block);
                }
            }
            Fault::MissingAttribute(_)
            | Fault::TooFewBlocks(_)
            | Fault::TooManyBlocks { .. }
            | Fault::WrongLabels(..) => {}
        }
    }

    /// Hides the content of a block, including its labels, which can be a value in the wrong form.
    fn hide_labels_and_body(&mut self, block: &Block<'t>) {
        let span = match block.body {
            BodyRef::Json(value) => value.span,
            BodyRef::Native(_) => Span { start: block.block_type.span.end, end: block.span.end },
        };
        self.hide(span);
    }

    /// Hides values with the name of a sensitive attribute, at any depth of a body that has no schema.
    fn hide_by_name(&mut self, body: BodyRef<'t>) {
        let secret_names = self.schema.secret_names();
        if secret_names.is_empty() {
            return;
        }

        match (self.document, body) {
            (_, BodyRef::Json(value)) => self.hide_properties_by_name(value, &secret_names),
            (Document::Native { text, tokens, outline }, BodyRef::Native(Some(index))) => {
                // Nested items directly follow the block in the outline.
                for nested_index in index + 1..outline.after(index) {
                    let item = outline.item(nested_index);
                    if resembles_any(tokens[item.name].text(text), &secret_names) {
                        self.hide(ValueRef::Native(&tokens[item.inside(tokens)]).span());
                    }
                }
            }
            _ => {}
        }
    }

    fn hide_properties_by_name(&mut self, root: &Value, secret_names: &[&str]) {
        let mut pending = vec![root];
        while let Some(value) = pending.pop() {
            pending.extend(value.as_array().unwrap_or_default());

            for property in value.as_object().unwrap_or_default() {
                if resembles_any(&property.name.value(self.document.text()), secret_names) {
                    self.hide(property.value.span);
                } else {
                    pending.push(&property.value);
                }
            }
        }
    }

    /// Checks whether a native value contains the name of a sensitive attribute. In JSON, such
    /// values are read as blocks.
    fn contains_secret_name(&self, value: ValueRef<'_>) -> bool {
        let ValueRef::Native(tokens) = value else { return false };
        let secret_names = self.schema.secret_names();
        if secret_names.is_empty() {
            return false;
        }

        tokens
            .iter()
            .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
            .any(|token| resembles_any(token.text(self.document.text()), &secret_names))
    }

    /// Checks whether `name`, which `parent` does not declare, is similar to the name of a sensitive
    /// attribute in any body, or to a block type of `parent` that contains sensitive attributes.
    fn may_be_secret(&self, name: &str, parent: &Body) -> bool {
        let secret_names = self.schema.secret_names();
        if secret_names.is_empty() {
            return false;
        }

        resembles_any(name, &secret_names)
            || parent.blocks().any(|block| {
                resembles(name, &block.block_type) && self.declares_secrets(block.body)
            })
    }

    /// Checks whether a body or its nested blocks declare a sensitive attribute.
    fn declares_secrets(&self, body: BodyId) -> bool {
        self.schema
            .reachable_from(body)
            .flat_map(|id| self.schema.body(id).attributes())
            .any(Attribute::is_sensitive)
    }
}

/// Checks whether `name` is equal or similar to one of the `candidates`.
fn resembles_any(name: &str, candidates: &[&str]) -> bool {
    // Compare each name separately, because `similar_name` returns nothing if several names are
    // equally similar.
    candidates.iter().any(|candidate| resembles(name, candidate))
}

fn resembles(name: &str, candidate: &str) -> bool {
    candidate.eq_ignore_ascii_case(name) || similar_name(name, &[candidate]).is_some()
}
