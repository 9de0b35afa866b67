//! Spans of sensitive values. These are the values of sensitive attributes, and values that were
//! probably meant for them but are misspelled, misplaced or in the wrong form.

use super::Walk;
use super::deprecated::renamed;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::{Attribute, Body, BodyId, Item};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef, Document, ValueRef};
use crate::syntax::json::Value;
use crate::syntax::token::{Token, TokenKind as T};

impl<'t> Walk<'t, '_> {
    /// Records the sensitive values in a body, except those in declared blocks.
    pub(super) fn hide(&mut self, found: &BodyContents<'t, '_>) {
        for (declared, attribute) in &found.attributes {
            let successor = || renamed(declared, found.declared);
            if declared.is_sensitive() || successor().is_some_and(Attribute::is_sensitive) {
                self.notes.sensitive.push(attribute.value.span());
            }
        }
        for fault in &found.faults {
            self.hide_fault(found.declared, fault);
        }
    }

    fn hide_fault(&mut self, body: &Body, fault: &Fault<'t, '_>) {
        match fault {
            Fault::UnknownAttribute(attribute)
            | Fault::DuplicateAttribute { again: attribute, .. } => {
                let name = &attribute.name.text;
                if self.is_secret(body, name) || self.names_secrets(attribute.value) {
                    self.notes.sensitive.push(attribute.value.span());
                }
            }
            Fault::NotAnAttribute(attribute, declared) => {
                if self.holds_secrets(declared.body) {
                    self.notes.sensitive.push(attribute.value.span());
                }
            }
            Fault::NotABlock(block, _) | Fault::UnknownBlock(block) => {
                if self.is_secret(body, &block.block_type.text) {
                    self.hide_inside(block);
                } else {
                    self.hide_named(block.body);
                }
            }
            Fault::NotABody(block) => {
                let declared = body.block(&block.block_type.text);
                if declared.is_some_and(|declared| self.holds_secrets(declared.body)) {
                    self.hide_inside(block);
                }
            }
            Fault::MissingAttribute(_)
            | Fault::TooFewBlocks(_)
            | Fault::TooManyBlocks { .. }
            | Fault::WrongLabels(..) => {}
        }
    }

    /// Hides the whole content of a body that is not checked, if the schema has sensitive
    /// attributes.
    pub(super) fn hide_body(&mut self, body: BodyRef<'t>) {
        if !self.schema.has_secrets() {
            return;
        }

        match (self.document, body) {
            (_, BodyRef::Json(value)) => self.notes.sensitive.push(value.span),
            (Document::Native { tokens, outline, .. }, BodyRef::Native(Some(index))) => {
                let item = outline.item(index);
                let inside = item.brace.and_then(|brace| tokens.get(brace + 1..item.end));
                if let Some([first, .., last]) = inside {
                    self.notes.sensitive.push(first.span.to(last.span));
                }
            }
            _ => {}
        }
    }

    /// Hides the content of a block, including its labels, which can be a value in the wrong form.
    fn hide_inside(&mut self, block: &Block<'t>) {
        match block.body {
            BodyRef::Json(value) => self.notes.sensitive.push(value.span),
            BodyRef::Native(_) => {
                let start = block.block_type.span.end;
                self.notes.sensitive.push(Span { start, end: block.span.end });
            }
        }
    }

    /// Hides values with the name of a sensitive attribute in a body that has no schema.
    fn hide_named(&mut self, body: BodyRef<'t>) {
        match (self.document, body) {
            (_, BodyRef::Json(value)) => self.hide_named_in(value),
            (Document::Native { text, tokens, outline }, BodyRef::Native(Some(index))) => {
                let mut secrets = None;
                // Nested items directly follow the block in the outline.
                for inner in index + 1..outline.after(index) {
                    let item = outline.item(inner);
                    let secrets = secrets.get_or_insert_with(|| self.schema.secret_names());
                    if resembles_any(tokens[item.name].text(text), secrets) {
                        let value = ValueRef::Native(&tokens[item.inside(tokens)]);
                        self.notes.sensitive.push(value.span());
                    }
                }
            }
            _ => {}
        }
    }

    /// Checks whether a native value contains the name of a sensitive attribute. In JSON, such
    /// values are read as blocks.
    fn names_secrets(&self, value: ValueRef<'_>) -> bool {
        let ValueRef::Native(tokens) = value else { return false };
        let secrets = self.schema.secret_names();
        let name = |token: &&Token| matches!(token.kind, T::Identifier | T::QuotedText);
        let mut names = tokens.iter().filter(name);
        !secrets.is_empty()
            && names.any(|name| resembles_any(name.text(self.document.text()), &secrets))
    }

    fn hide_named_in(&mut self, value: &Value) {
        let secrets = self.schema.secret_names();
        let mut pending = if secrets.is_empty() { Vec::new() } else { vec![value] };
        while let Some(value) = pending.pop() {
            pending.extend(value.as_array().unwrap_or_default());
            for property in value.as_object().unwrap_or_default() {
                if resembles_any(&property.name.value(self.document.text()), &secrets) {
                    self.notes.sensitive.push(property.value.span);
                } else {
                    pending.push(&property.value);
                }
            }
        }
    }

    /// Checks whether `name`, which `body` does not declare, is similar to the name of a sensitive
    /// attribute in any body, or to a block type of `body` that contains sensitive attributes.
    fn is_secret(&self, body: &Body, name: &str) -> bool {
        let secrets = self.schema.secret_names();
        if secrets.is_empty() {
            return false;
        }

        let blocks = body.items.iter().filter_map(|item| match item {
            Item::Block(block) if self.holds_secrets(block.body) => Some(block.block_type.as_ref()),
            _ => None,
        });
        resembles_any(name, &secrets) || resembles_any(name, &blocks.collect::<Vec<_>>())
    }

    /// Checks whether a body or its nested blocks declare a sensitive attribute.
    fn holds_secrets(&self, id: BodyId) -> bool {
        let items = self.schema.reachable_from(id).flat_map(|id| &self.schema.body(id).items);
        items.filter_map(Item::as_attribute).any(Attribute::is_sensitive)
    }
}

/// Checks whether `name` is equal or similar to one of `secrets`.
fn resembles_any(name: &str, secrets: &[&str]) -> bool {
    // Compare each name separately, because `similar_name` returns nothing if several names are
    // equally similar.
    let near = |secret: &&str| {
        secret.eq_ignore_ascii_case(name) || similar_name(name, &[secret]).is_some()
    };
    secrets.iter().any(near)
}
