//! Semantic tokens: the meaning of names, for colours.

use super::positions::Positions;
use super::session::Session;
use super::syntax::Syntax;
use crate::span::Span;
use crate::symbol::Role;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{SemanticToken, SemanticTokens, SemanticTokensLegend, SemanticTokensParams};
use std::collections::BTreeMap;

/// The types of tokens, with their names in the protocol.
#[derive(Clone, Copy)]
enum Kind {
    BlockType,
    Property,
    Symbol,
    Variable,
    Function,
    Keyword,
}

const NAMES: [&str; 6] = ["type", "property", "class", "variable", "function", "keyword"];

/// The modifier of names in definitions.
const DEFINITION: u32 = 1;

pub(super) fn legend() -> SemanticTokensLegend {
    SemanticTokensLegend {
        token_types: NAMES.into_iter().map(str::to_owned).collect(),
        token_modifiers: vec!["definition".to_owned()],
    }
}

/// Returns the tokens of a document.
pub(super) fn tokens(
    session: &mut Session,
    params: &SemanticTokensParams,
) -> Option<SemanticTokens> {
    let opened = session.opened(&params.text_document)?;
    let syntax = Syntax::if_native(&opened)?;

    let mut found: BTreeMap<Span, (Kind, u32)> = expressions(&syntax).collect();
    for item in syntax.all_items() {
        let kind = if item.is_block() { Kind::BlockType } else { Kind::Property };
        found.insert(syntax.tokens()[item.name].span, (kind, 0));
    }
    for symbol in opened.project.symbols_in(&opened.path, opened.text) {
        let modifiers = if symbol.role == Role::Reference { 0 } else { DEFINITION };
        found.insert(symbol.name, (Kind::Symbol, modifiers));
    }
    Some(SemanticTokens { result_id: None, data: encode(&found, &opened.positions) })
}

/// Returns the names in expressions.
fn expressions<'s>(syntax: &'s Syntax<'_>) -> impl Iterator<Item = (Span, (Kind, u32))> + 's {
    let tokens = syntax.tokens();
    let names = tokens.iter().enumerate().filter(|(_, t)| t.kind == TokenKind::Identifier);
    names.map(|(at, token)| {
        let before = at.checked_sub(1).map(|at| tokens[at].kind);
        let after = tokens.get(at + 1).map(|token| token.kind);
        let word = token.text(syntax.text);
        let kind = match (before, after) {
            (Some(TokenKind::Dot), _) | (_, Some(TokenKind::Equal | TokenKind::Colon)) => {
                Kind::Property
            }
            (_, Some(TokenKind::OpenParen | TokenKind::DoubleColon)) => Kind::Function,
            _ if matches!(word, "for" | "in" | "if" | "else" | "endif" | "endfor") => Kind::Keyword,
            _ if matches!(word, "true" | "false" | "null") => Kind::Keyword,
            _ => Kind::Variable,
        };
        (token.span, (kind, 0))
    })
}

/// Encodes tokens as differences from the one before.
fn encode(found: &BTreeMap<Span, (Kind, u32)>, positions: &Positions<'_>) -> Vec<SemanticToken> {
    let mut line = 0;
    let mut column = 0;
    let token = |(span, (kind, modifiers)): (&Span, &(Kind, u32))| {
        let range = positions.range(*span);
        let start = range.start;
        let delta_start =
            if start.line == line { start.character - column } else { start.character };
        let token = SemanticToken {
            delta_line: start.line - line,
            delta_start,
            length: range.end.character - start.character,
            token_type: *kind as u32,
            token_modifiers_bitset: *modifiers,
        };
        (line, column) = (start.line, start.character);
        token
    };
    found.iter().map(token).collect()
}
