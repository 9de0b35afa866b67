//! Default diagnostics for faults in bodies, as reported for Rootform sources.

use super::match_body::{Fault, names};
use super::{Block as BlockSchema, Body, Labels, Schema};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_label::{self, Correction, Expected};
use crate::messages::unknown_attribute::{self, Alternatives, Hint};
use crate::messages::{
    duplicate_attribute, duplicate_block, missing_attribute, too_few_blocks, unknown_block,
};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef, ValueRef};
use crate::syntax::token::TokenKind;

/// Context of a fault in a body, from which its diagnostic is created.
#[derive(Clone, Copy, Debug)]
pub struct FaultContext<'s> {
    /// Type of the enclosing block, or `None` for the top level of a file.
    pub block_type: Option<&'s str>,
    /// Span for diagnostics about the whole body.
    pub header: Span,
    /// Schema of the body.
    pub body: &'s Body,
    /// Schema that contains the schema of the body.
    pub schema: &'s Schema,
    /// Names that must not be suggested, because no more items with these names are allowed. See
    /// [`BodyContents::full`].
    pub full: &'s [&'s str],
    /// Whether names are written in quotes, as in JSON.
    pub quoted: bool,
}

impl Fault<'_, '_> {
    /// Returns the diagnostic for the fault. Callers can change its lint and code.
    pub fn diagnostic(&self, place: FaultContext) -> Diagnostic {
        let header = place.header;
        let body = place.block_type;
        match self {
            Self::UnknownAttribute(attribute) => {
                let name = &attribute.name;
                let hint = hint(name, false, place);
                let fitting = match hint {
                    Hint::Rename(suggestion, _) if is_written_as_collection(attribute.value) => {
                        Some(suggestion)
                    }
                    _ => None,
                };

                let mut diagnostic = unknown_attribute::unknown(name, body, hint);
                if let Some(suggestion) = fitting {
                    diagnostic.confirm_suggestion(&name.text, suggestion);
                }
                diagnostic
            }
            Self::UnknownBlock(block) => {
                let name = &block.block_type;
                unknown_block::unknown(name, body, hint(name, true, place))
            }
            Self::NotAnAttribute(attribute, declared) => {
                let name = &attribute.name;
                let example = declared.written(place.quoted);
                match attribute.value {
                    ValueRef::Native(_) => unknown_attribute::not_a_block(name, &example),
                    ValueRef::Json(value) => {
                        let found = value.noun();
                        unknown_attribute::not_an_object(&name.text, name.span, found, &example)
                    }
                }
            }
            Self::NotABlock(block, _) => unknown_block::not_an_attribute(&block.block_type),
            Self::DuplicateAttribute { first, again } => {
                duplicate_attribute::duplicate(&again.name.text, *first, again.name.span)
            }
            Self::MissingAttribute(declared) => {
                let example = declared.written(place.quoted);
                missing_attribute::missing(header, &declared.name, body, &example)
            }
            Self::TooFewBlocks(declared) => {
                let example = declared.written(place.quoted);
                let counts = (0, declared.min);
                too_few_blocks::too_few(header, &declared.block_type, body, counts, &example)
            }
            Self::TooManyBlocks { declared, first, again } => {
                duplicate_block::duplicate(&declared.block_type, body, *first, again.header)
            }
            Self::WrongLabels(block, declared) => wrong_labels(block, declared, place.quoted),
            Self::NotABody(block) => {
                let name = &block.block_type.text;
                let found = match block.body {
                    BodyRef::Json(value) => value.noun(),
                    BodyRef::Native(_) => "a block",
                };
                let declared = place.body.block(name);
                let example = declared.map(|declared| declared.written(true)).unwrap_or_default();
                unknown_attribute::not_an_object(name, block.header, found, &example)
            }
        }
    }
}

/// Returns a suggestion for `name`, which the body does not declare.
fn hint<'s>(name: &Name, of_blocks: bool, place: FaultContext<'s>) -> Hint<'s> {
    let names = names(place.body, of_blocks);
    if let Some(suggestion) = similar_name(&name.text, &names) {
        if place.full.contains(&suggestion) {
            return Hint::Used(suggestion);
        }
        let text = if place.quoted { format!("\"{suggestion}\"") } else { suggestion.to_owned() };
        return Hint::Rename(suggestion, Edit::replace(name.span, text));
    }

    Hint::Other(Alternatives {
        parents: place.schema.parents(&name.text, of_blocks, place.body),
        at_top: of_blocks && place.schema.top_declares(&name.text),
        names,
    })
}

fn is_written_as_collection(value: ValueRef<'_>) -> bool {
    match value {
        ValueRef::Json(value) => !value.is_scalar(),
        ValueRef::Native(tokens) => tokens.first().is_some_and(|first| {
            matches!(first.kind, TokenKind::OpenBracket | TokenKind::OpenBrace)
        }),
    }
}

fn wrong_labels(block: &Block, declared: &BlockSchema, quoted: bool) -> Diagnostic {
    let (expected, most) = match declared.labels {
        Labels::Exactly(count) => (Expected::Exactly(count), count),
        Labels::Optional => (Expected::AtMostOne, 1),
    };

    let found = block.labels.len();
    let spare = block.labels.get(most);
    let span = spare.map_or(block.header, |label| label.span);
    let correction = match spare {
        None => Correction::Write(declared.written(quoted)),
        Some(label) if quoted => Correction::Flatten(&label.text),
        Some(_) => Correction::RemoveLast(found - most),
    };
    invalid_label::wrong_count(span, &block.block_type.text, expected, found, &correction)
}
