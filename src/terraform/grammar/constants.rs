//! Values that are read before anything is evaluated.

use super::Rules;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::eval::{Constant, evaluate};
use crate::messages::non_constant_value as message;
use crate::syntax::document::{Attribute, BodyRef, Document, Item, ValueRef};
use crate::syntax::parse::expression;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::address::roots;

/// Reports the first name or function that the value of `name` depends on. In JSON, the strings of
/// constant values are not templates.
pub(crate) fn non_constant(
    document: Document<'_>,
    name: &str,
    value: ValueRef<'_>,
) -> Option<Diagnostic> {
    let (text, ValueRef::Native(tokens)) = (document.text(), value) else { return None };
    let is_name = |(at, token): (usize, &Token)| {
        token.kind == TokenKind::Identifier
            && !matches!(token.text(text), "true" | "false" | "null")
            && tokens.get(at + 1).is_none_or(|next| next.kind != TokenKind::Equal)
    };
    if !tokens.iter().enumerate().any(is_name) {
        return None;
    }
    let span = value.span();
    let source = &text[span.range()];
    let result = match document.expression(value) {
        Some(tree) => evaluate(tree, source),
        None => evaluate(&expression(source)?, source),
    };
    let Constant::NotConstant(found) = result else { return None };
    Some(message::not_constant(
        found.span.map_or(span, |part| part.shifted(span.start)),
        name,
        found.is_function,
    ))
}

impl<'t> Rules<'_, 't> {
    pub(super) fn constant(&mut self, attribute: &Attribute<'t>) {
        self.out.extend(non_constant(self.document, &attribute.name.text, attribute.value));
    }

    pub(super) fn constant_body(&mut self, body: BodyRef<'t>) {
        for item in self.document.plain_items(body) {
            if let Item::Attribute(attribute) = item {
                self.constant(&attribute);
            }
        }
    }

    /// Checks a value that `init` needs. It can use variables and local values in OpenTofu, and
    /// `in_terraform` says whether it can there too.
    pub(super) fn early(&mut self, attribute: &Attribute<'t>, in_terraform: bool) {
        let text = self.document.text();
        let name = &attribute.name.text;
        let ValueRef::Native(tokens) = attribute.value else { return };
        let Some(found) = non_constant(self.document, name, attribute.value) else { return };
        let is_late = |root: &&Token| {
            !matches!(root.text(text), "var" | "local" | "path" | "terraform" | "tofu")
        };
        let has_loop = tokens.iter().any(|token| token.text(text) == "for");
        if let Some(late) = roots(tokens).map(|(root, _)| root).find(is_late).filter(|_| !has_loop)
        {
            self.out.push(message::not_known_yet(late.span, name));
        } else if !in_terraform && !self.is_tofu {
            self.out
                .push(message::only_in_opentofu(found.span, name).given(Assumptions::TERRAFORM));
        }
    }

    pub(super) fn early_body(&mut self, body: BodyRef<'t>) {
        for item in self.document.plain_items(body) {
            if let Item::Attribute(attribute) = item {
                self.early(&attribute, false);
            }
        }
    }
}
