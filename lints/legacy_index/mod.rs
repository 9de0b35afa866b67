//! `legacy-index`: an index in the old syntax `.0` instead of `[0]`.
//!
//! ```hcl
//! first = aws_instance.web.0.id # should be `aws_instance.web[0].id`
//! all   = aws_instance.web.*.id # in Terraform, should be `aws_instance.web[*].id`
//! ```

mod indexes;
mod placeholders;
mod splats;

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::schema::Value;
use crate::source::file_types::{FileType, Semantics};
use crate::span::Span;
use crate::syntax::document::{Document, Expressions, ValueRef};
use crate::syntax::literal::is_trivia;
use crate::syntax::template::JsonTemplate;
use crate::syntax::token::{Token, TokenKind as T};
use placeholders::{find_placeholders, traversal_up_to};
use std::cell::LazyCell;
use std::convert::identity;

declare_lint! {
    name: "legacy-index",
    group: Deprecated,
    summary: "legacy dot index, as in `a.0.b`",
    languages: [All],
    fix: Safe,
    no_fix: "after `[*]`, an index applies to each element instead of the whole list",
    traits: [RewritesExpressions],
    passes: [SourcePass(check_rootform), FilePass(check)],
}

/// Checks the constant strings of a Rootform source. In paths and references, such an index is
/// reported by `invalid-reference`.
fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let Document::Native { text, tokens, .. } = source.document else { return };
    if !has_number_after_dot(source.document, tokens) {
        return;
    }

    for body in source.bodies() {
        for (attribute, expected) in body.attributes() {
            let expected = if let Value::List(item) = expected { item } else { expected };
            if let ValueRef::Native(value) = attribute.value
                && matches!(expected, Value::Static | Value::Enum(_))
            {
                indexes::check(text, value, &identity, out);
            }
        }
    }
}

/// Checks HCL other than Rootform.
fn check(context: &FileContext<'_>) {
    // `check_rootform` checks these files, since it knows which parts of them are expressions.
    if context.file_type().semantics() == Semantics::Rootform {
        return;
    }

    let document = context.document();
    let mut diagnostics = Vec::new();
    match document {
        Document::Native { text, tokens, .. } => {
            if has_number_after_dot(document, tokens) {
                check_native(text, tokens, context.file_type(), &mut diagnostics);
            }
            if context.file_type().semantics() == Semantics::Terraform {
                splats::check(document, tokens, &mut diagnostics);
            }
        }
        Document::Json { .. } => check_json(context.expressions(), &mut diagnostics),
    }
    context.report_all(diagnostics);
}

/// Checks the indexes in native syntax, except in placeholders.
fn check_native(text: &str, tokens: &[Token], file_type: FileType, out: &mut Vec<Diagnostic>) {
    let mut diagnostics = Vec::new();
    indexes::check(text, tokens, &identity, &mut diagnostics);

    let placeholders = LazyCell::new(|| find_placeholders(text, tokens, file_type));
    let is_in_placeholder = |span: Span| {
        placeholders.around(span).is_some()
            || traversal_up_to(text, tokens, span).is_some_and(file_type.kind.is_placeholder)
    };
    out.extend(diagnostics.into_iter().filter(|diagnostic| !is_in_placeholder(diagnostic.span)));
}

/// Checks the templates of a JSON file.
fn check_json(expressions: Expressions<'_>, out: &mut Vec<Diagnostic>) {
    for string in expressions.json_templates() {
        let decoded = string.decode(expressions.document.text());
        let template = JsonTemplate::of(&decoded.value);
        let span_in_file = |span: Span| decoded.span(template.range(span));
        indexes::check(&template.text, &template.tokens, &span_in_file, out);
    }
}

/// Checks whether any number follows a dot. This is a fast path, as most files have no such index.
fn has_number_after_dot(document: Document<'_>, tokens: &[Token]) -> bool {
    document.words(T::Number).any(|number| {
        let before = tokens[..number].iter().rfind(|token| !is_trivia(token.kind));
        before.is_some_and(|token| token.kind == T::Dot)
    })
}
