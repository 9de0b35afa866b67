//! Finds the calls of functions that providers define, such as `provider::aws::arn_parse(…)`.

use crate::span::{Name, Span};
use crate::syntax::document::Document;
use crate::syntax::document::Expressions;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};

/// The start of a call of a provider's function.
pub(crate) struct ProviderCall {
    /// The span of `provider::`.
    pub(crate) namespace: Span,
    /// The local name of the provider.
    pub(crate) provider: Name<'static>,
}

/// Returns the calls in a document.
pub(crate) fn provider_calls(expressions: Expressions<'_>) -> Vec<ProviderCall> {
    let document = expressions.document;
    if let Document::Native { text, tokens, .. } = document {
        let has_namespace = document.words(TokenKind::DoubleColon).next().is_some();
        if !has_namespace {
            return Vec::new();
        }
        return find_calls(text, tokens, |span| span);
    }

    // In JSON, calls are in templates. The search for `::` only avoids parsing the templates without any.
    let mut calls = Vec::new();
    let may_have_call = |template: &str| template.contains("::");
    expressions.visit_trees(may_have_call, |tree| {
        let tokens = lex(tree.source());
        calls.extend(find_calls(tree.source(), &tokens, |span| tree.span_in_file(span)));
    });
    calls
}

/// Returns the calls in the `tokens` of `text`. `span_in_file` converts a span in `text` to a span in the file.
fn find_calls(
    text: &str,
    tokens: &[Token],
    span_in_file: impl Fn(Span) -> Span,
) -> Vec<ProviderCall> {
    let is_code = |token: &&Token| !is_trivia(token.kind);

    let mut calls = Vec::new();
    for (index, colons) in tokens.iter().enumerate() {
        if colons.kind == TokenKind::DoubleColon
            && let Some(keyword) = tokens[..index].iter().rfind(is_code)
            && keyword.text(text) == "provider"
            && let Some(name) = tokens[index + 1..].iter().find(is_code)
        {
            let provider =
                Name { text: name.text(text).to_owned().into(), span: span_in_file(name.span) };
            calls.push(ProviderCall {
                namespace: span_in_file(keyword.span.to(colons.span)),
                provider,
            });
        }
    }
    calls
}
