//! Checks values that Terraform reads before it evaluates the module, such as `source` and `alias`.

use super::Rules;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::eval::{Constant, evaluate};
use crate::messages::non_constant_value as message;
use crate::syntax::document::{Attribute, BodyRef, Document, Item, ValueRef};
use crate::syntax::parse::expression;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};

/// Whether a value that `init` needs can use variables and local values.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Variables {
    Allowed,
    OnlyInOpenTofu,
}

/// Returns a diagnostic for the first name or function that the value of the attribute `name` depends
/// on, or `None` if the value is constant.
pub(crate) fn non_constant(
    document: Document<'_>,
    name: &str,
    value: ValueRef<'_>,
) -> Option<Diagnostic> {
    // In JSON, the strings of constant values are not templates.
    let ValueRef::Native(tokens) = value else { return None };
    let text = document.text();
    if !may_contain_name(text, tokens) {
        return None;
    }

    let span = value.span();
    let source = &text[span.range()];
    let result = match document.expression(value) {
        Some(tree) => evaluate(tree, source),
        None => evaluate(&expression(source)?, source),
    };
    let Constant::NotConstant(cause) = result else { return None };

    let cause_span = match cause.span {
        Some(part) => part.shifted(span.start),
        None => span,
    };
    Some(message::not_constant(cause_span, name, cause.is_function))
}

/// Checks whether the tokens contain an identifier that is neither a literal nor the key of an object.
/// If not, the value is constant, and need not be parsed.
fn may_contain_name(text: &str, tokens: &[Token]) -> bool {
    tokens.iter().enumerate().any(|(index, token)| {
        token.kind == TokenKind::Identifier
            && !matches!(token.text(text), "true" | "false" | "null")
            && tokens.get(index + 1).is_none_or(|next| next.kind != TokenKind::Equal)
    })
}

impl<'t> Rules<'_, 't> {
    pub(super) fn check_constant(&mut self, attribute: &Attribute<'t>) {
        self.out.extend(non_constant(self.document, &attribute.name.text, attribute.value));
    }

    pub(super) fn check_constant_body(&mut self, body: BodyRef<'t>) {
        for item in self.document.plain_items(body) {
            if let Item::Attribute(attribute) = item {
                self.check_constant(&attribute);
            }
        }
    }

    /// Checks a value that `init` needs. It cannot refer to anything that is only known later, such as
    /// a resource.
    pub(super) fn check_init_value(&mut self, attribute: &Attribute<'t>, variables: Variables) {
        if self.document.is_json() {
            return;
        }
        let name = &attribute.name.text;
        let Some(found) = non_constant(self.document, name, attribute.value) else { return };

        // The first reference that `init` cannot evaluate, such as a resource.
        let tree = self.document.tree(attribute.value);
        let references = tree.iter().flat_map(selections).filter(|it| !it.steps.is_empty());
        let late_root = references
            .filter_map(|reference| reference.root)
            .find(|root| !matches!(&*root.text, "var" | "local" | "path" | "terraform" | "tofu"));

        if let Some(root) = late_root {
            self.out.push(message::not_known_yet(root.span, name));
        } else if variables == Variables::OnlyInOpenTofu && !self.is_tofu {
            let diagnostic = message::only_in_opentofu(found.span, name);
            self.out.push(diagnostic.given(Assumptions::TERRAFORM));
        }
    }

    /// Checks the settings of a `backend` or `cloud` block.
    pub(super) fn check_init_body(&mut self, body: BodyRef<'t>) {
        for item in self.document.plain_items(body) {
            if let Item::Attribute(attribute) = item {
                self.check_init_value(&attribute, Variables::OnlyInOpenTofu);
            }
        }
    }
}
