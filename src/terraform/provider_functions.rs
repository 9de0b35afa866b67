//! Finds the calls of functions that providers define, such as `provider::aws::arn_parse(…)`.

use crate::span::{Name, Span};
use crate::syntax::document::Document;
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
pub(crate) fn provider_calls(document: Document<'_>) -> Vec<ProviderCall> {
    if let Document::Native { text, tokens, .. } = document {
        let has_namespace = document.words(TokenKind::DoubleColon).next().is_some();
        if !has_namespace {
            return Vec::new();
        }
        return calls_in(text, tokens, |span| span);
    }

    // In JSON, calls are in templates. The search for `::` only avoids parsing the templates without any.
    let mut calls = Vec::new();
    document.visit_trees(
        |template| template.contains("::"),
        |tree| {
            calls.extend(calls_in(tree.source(), &lex(tree.source()), |span| {
                tree.span_in_file(span)
            }));
        },
    );
    calls
}

/// Returns the calls in the `tokens` of `text`. `place` converts a span in `text` to one in the file.
fn calls_in(text: &str, tokens: &[Token], place: impl Fn(Span) -> Span) -> Vec<ProviderCall> {
    let is_code = |token: &&Token| !is_trivia(token.kind);

    let mut calls = Vec::new();
    for (index, colons) in tokens.iter().enumerate() {
        if colons.kind == TokenKind::DoubleColon
            && let Some(keyword) = tokens[..index].iter().rfind(is_code)
            && keyword.text(text) == "provider"
            && let Some(name) = tokens[index + 1..].iter().find(is_code)
        {
            let provider = Name { text: name.text(text).to_owned().into(), span: place(name.span) };
            calls.push(ProviderCall { namespace: place(keyword.span.to(colons.span)), provider });
        }
    }
    calls
}
