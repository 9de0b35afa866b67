//! Checks values that Terraform reads before it evaluates the module, such as `source` and `alias`.

use super::GrammarRules;
use crate::diagnostic::Diagnostic;
use crate::eval::{Constant, evaluate};
use crate::messages::non_constant_value;
use crate::span::Span;
use crate::syntax::document::{Attribute, BodyRef, Document, Item, ValueRef};
use crate::syntax::parse::expression;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};

/// The first names of the references that `init` may be able to evaluate.
const EARLY_ROOTS: [&str; 5] = ["var", "local", "path", "terraform", "tofu"];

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
    if cause.is_function {
        Some(non_constant_value::call(cause_span, name))
    } else {
        Some(non_constant_value::reference(cause_span, name))
    }
}

/// Returns the first name in a value that `init` cannot evaluate, such as the type of a resource.
pub(crate) fn late_reference<'t>(document: Document<'t>, value: ValueRef<'t>) -> Option<Span> {
    // Only the presence of a diagnostic matters, so the attribute needs no name.
    let is_constant = non_constant(document, "", value).is_none();
    if is_constant {
        return None;
    }

    let tree = document.tree(value)?;
    let late_root = selections(&tree)
        .into_iter()
        .filter(|reference| !reference.steps.is_empty())
        .filter_map(|reference| reference.root)
        .find(|root| !EARLY_ROOTS.contains(&&*root.text))?;
    Some(late_root.span)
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

impl<'t> GrammarRules<'_, 't> {
    pub(super) fn check_constant(&mut self, attribute: &Attribute<'t>) {
        self.diagnostics.extend(non_constant(self.document, &attribute.name.text, attribute.value));
    }

    pub(super) fn check_constant_body(&mut self, body: BodyRef<'t>) {
        for item in self.document.plain_items(body) {
            if let Item::Attribute(attribute) = item {
                self.check_constant(&attribute);
            }
        }
    }

    /// Checks a value that `init` needs. Whether it can use variables depends on the tool, so the check of the
    /// module decides that.
    pub(super) fn check_init_value(&mut self, name: &str, value: ValueRef<'t>) {
        if let Some(span) = late_reference(self.document, value) {
            self.report(non_constant_value::not_known_yet(span, name));
        }
    }

    /// Checks the settings of a `backend` or `cloud` block.
    pub(super) fn check_init_body(&mut self, body: BodyRef<'t>) {
        for item in self.document.plain_items(body) {
            if let Item::Attribute(attribute) = item {
                self.check_init_value(&attribute.name.text, attribute.value);
            }
        }
    }
}
