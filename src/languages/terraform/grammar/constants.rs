//! Checks values that Terraform reads before it evaluates the module, such as `source` and `alias`.
//!
//! Most of these values have to be constant. `terraform init` reads a few others, such as the settings of a backend,
//! in which some releases also accept variables and local values.

use super::GrammarRules;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::name_remedies::{PLACEHOLDER_HELP, starts_interpolation};
use crate::messages::non_constant_value;
use crate::schema::built_in::VisitedBody;
use crate::schema::match_body::Fault;
use crate::semantic::eval::{Constant, evaluate};
use crate::span::Span;
use crate::syntax::document::{Attribute, BodyRef, Document, ValueRef};
use crate::syntax::parse::expression;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;

/// The first names of the references that `init` may be able to evaluate.
const ROOTS_DURING_INIT: [&str; 5] = ["var", "local", "path", "terraform", "tofu"];

/// The part of a value that keeps it from being constant.
enum ComputedPart {
    FunctionCall(Span),
    Reference(Span),
}

/// Returns a diagnostic for the first reference or function call in the value of the attribute `name`, or `None` if
/// the value is constant.
pub(crate) fn find_non_constant(
    document: Document<'_>,
    name: &str,
    value: ValueRef<'_>,
) -> Option<Diagnostic> {
    Some(match find_computed_part(document, value)? {
        ComputedPart::FunctionCall(span) => non_constant_value::call(span, name),
        ComputedPart::Reference(span) => {
            let diagnostic = non_constant_value::reference(span, name);

            // stage = prod
            let (word, rest) = document.text()[span.start as usize..].split_at(span.len());
            if word.contains(['.', '[']) || rest.starts_with(['.', '[']) {
                diagnostic
            } else if starts_interpolation(document.text(), span) {
                diagnostic.help(PLACEHOLDER_HELP)
            } else {
                diagnostic.with_word_remedy(word, document.text(), span)
            }
        }
    })
}

fn find_computed_part(document: Document<'_>, value: ValueRef<'_>) -> Option<ComputedPart> {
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
        Some(ComputedPart::FunctionCall(cause_span))
    } else {
        Some(ComputedPart::Reference(cause_span))
    }
}

/// Returns the first name in a value that `init` cannot evaluate, such as the type of a resource.
pub(crate) fn find_unavailable_reference<'t>(
    document: Document<'t>,
    value: ValueRef<'t>,
) -> Option<Span> {
    let is_constant = find_computed_part(document, value).is_none();
    if is_constant {
        return None;
    }

    let tree = document.tree(value)?;
    let unavailable_root = selections(&tree)
        .into_iter()
        .filter(|reference| !reference.steps.is_empty())
        .filter_map(|reference| reference.root)
        .find(|root| !ROOTS_DURING_INIT.contains(&&*root.text))?;
    Some(unavailable_root.span)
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
        self.diagnostics.extend(find_non_constant(
            self.document,
            &attribute.name.text,
            attribute.value,
        ));
    }

    /// Replaces the fix for a misnamed attribute of a variable or an output with a help, if the new name requires a
    /// constant and the value isn't one.
    pub(super) fn withhold_renames_to_constants(&mut self, body: &VisitedBody<'_, 't>) {
        for fault in &body.contents.faults {
            let Fault::UnknownAttribute(attribute) = fault else { continue };
            let Some(diagnostic) = self
                .diagnostics
                .iter_mut()
                .find(|diagnostic| diagnostic.span == attribute.name.span)
            else {
                continue;
            };
            let Some(new_name) = diagnostic.suggestion() else { continue };

            if !matches!(new_name, "type" | "value" | "depends_on")
                && find_computed_part(self.document, attribute.value).is_some()
            {
                let help = format!(
                    "`{new_name}` only accepts a constant; compute other values in a `locals` block"
                );
                diagnostic.fix = None;
                diagnostic.set_help(&help);
            }
        }
    }

    /// Reports the attributes in a body that are not constant.
    pub(super) fn check_constant_body(&mut self, body: BodyRef<'t>) {
        for (name, value) in attributes(self.document, body) {
            self.diagnostics.extend(find_non_constant(self.document, &name, value));
        }
    }

    /// Checks a value that `init` needs. Variables are accepted here, because they are valid for some tools.
    /// `checks::computed_settings` reports them for the other tools.
    pub(super) fn check_init_value(&mut self, name: &str, value: ValueRef<'t>) {
        if let Some(span) = find_unavailable_reference(self.document, value) {
            self.report(non_constant_value::not_known_yet(span, name));
        }
    }

    /// Checks the settings of a `backend` or `cloud` block.
    pub(super) fn check_init_body(&mut self, body: BodyRef<'t>) {
        for (name, value) in attributes(self.document, body) {
            self.check_init_value(&name, value);
        }
    }
}

/// Returns the attributes of a body. An object in JSON could be a block, so it's skipped.
fn attributes<'t>(
    document: Document<'t>,
    body: BodyRef<'t>,
) -> impl Iterator<Item = (Cow<'t, str>, ValueRef<'t>)> {
    let items = document.items_in(body).iter().filter(|item| !item.is_block());
    items.filter_map(|item| Some((item.name(), item.value()?)))
}
