//! Semantic tokens: the meaning of names, for colors.

use super::positions::PositionIndex;
use super::session::Session;
use super::syntax::DocumentSyntax;
use crate::languages::interface::symbols::Role;
use crate::span::Span;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{
    Position, SemanticToken, SemanticTokens, SemanticTokensLegend, SemanticTokensParams,
};
use std::collections::BTreeMap;

/// The types of tokens. The protocol identifies each by its index in [`legend`].
#[derive(Clone, Copy)]
enum NameClass {
    BlockType,
    Property,
    Symbol,
    Variable,
    Function,
    Keyword,
}

/// The names of the variants of [`NameClass`] in the protocol, in the same order.
const TOKEN_TYPES: [&str; 6] = ["type", "property", "class", "variable", "function", "keyword"];

const KEYWORDS: [&str; 9] = ["else", "endfor", "endif", "false", "for", "if", "in", "null", "true"];

/// The meaning of one name.
#[derive(Clone, Copy)]
struct NameMeaning {
    class: NameClass,
    is_definition: bool,
}

pub(super) fn legend() -> SemanticTokensLegend {
    SemanticTokensLegend {
        token_types: TOKEN_TYPES.into_iter().map(str::to_owned).collect(),
        token_modifiers: vec!["definition".to_owned()],
    }
}

/// Returns the tokens of a document.
pub(super) fn tokens(
    session: &mut Session,
    params: &SemanticTokensParams,
) -> Option<SemanticTokens> {
    let document = session.document(&params.text_document)?;
    let syntax = DocumentSyntax::if_native(&document)?;

    // Each step knows more about its names than the step before, and replaces their meanings.
    let mut meanings = BTreeMap::new();
    for (index, token) in syntax.tokens().iter().enumerate() {
        if token.kind == TokenKind::Identifier {
            let class = classify_identifier(&syntax, index);
            meanings.insert(token.span, NameMeaning { class, is_definition: false });
        }
    }

    for item in syntax.all_items() {
        let class = if item.is_block() { NameClass::BlockType } else { NameClass::Property };
        let name = syntax.tokens()[item.name].span;
        meanings.insert(name, NameMeaning { class, is_definition: false });
    }

    for occurrence in document.project.symbols_in(&document.path, document.text) {
        let is_definition = occurrence.role != Role::Reference;
        meanings.insert(occurrence.name, NameMeaning { class: NameClass::Symbol, is_definition });
    }

    Some(SemanticTokens { result_id: None, data: encode(&meanings, &document.positions) })
}

/// Classifies the identifier with this index by the tokens next to it, as if it were in an expression.
fn classify_identifier(syntax: &DocumentSyntax<'_>, index: usize) -> NameClass {
    let tokens = syntax.tokens();
    let previous = tokens[..index].last().map(|token| token.kind);
    let next = tokens.get(index + 1).map(|token| token.kind);

    if previous == Some(TokenKind::Dot) {
        return NameClass::Property;
    }
    match next {
        Some(TokenKind::Equal | TokenKind::Colon) => NameClass::Property,
        Some(TokenKind::OpenParen | TokenKind::DoubleColon) => NameClass::Function,
        _ if KEYWORDS.contains(&tokens[index].text(syntax.text)) => NameClass::Keyword,
        _ => NameClass::Variable,
    }
}

/// Encodes the position of each token as the distance from the token before it.
fn encode(
    meanings: &BTreeMap<Span, NameMeaning>,
    positions: &PositionIndex<'_>,
) -> Vec<SemanticToken> {
    let mut tokens = Vec::with_capacity(meanings.len());
    let mut previous = Position { line: 0, character: 0 };

    for (span, meaning) in meanings {
        let range = positions.range(*span);
        let start = range.start;
        let previous_column = if start.line == previous.line { previous.character } else { 0 };

        tokens.push(SemanticToken {
            delta_line: start.line - previous.line,
            delta_start: start.character - previous_column,
            length: range.end.character - start.character,
            token_type: meaning.class as u32,
            token_modifiers_bitset: u32::from(meaning.is_definition),
        });
        previous = start;
    }
    tokens
}
