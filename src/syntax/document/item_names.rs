//! Finds the names of the blocks and the attribute around an offset, such as `resource`, `aws_eip`, `nat`, and `vpc`.
//! They identify a place in a file even after other code has moved it.

use super::Document;
use crate::span::Span;
use crate::syntax::json;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashMap;

/// Maximum number of names for one offset. Baselines store them, so a change needs a new version of that file.
const MAX_NAMES: usize = 16;

/// A search for the names around any number of offsets in one file.
pub(crate) struct ItemNames<'t> {
    /// `None` if the file cannot be parsed.
    document: Option<Document<'t>>,
    bodies: BodyCache,
}

impl<'t> ItemNames<'t> {
    pub(crate) fn new(document: Option<Document<'t>>) -> Self {
        Self { document, bodies: BodyCache::default() }
    }

    /// Returns the spans of the names, from the outside to the inside.
    pub(crate) fn around(&mut self, offset: u32) -> Vec<Span> {
        let mut names = match self.document {
            Some(Document::Native { tokens, outline, .. }) => {
                native_names(tokens, outline, offset, &mut self.bodies)
            }
            Some(Document::Json { value, .. }) => json_names(value, offset),
            None => Vec::new(),
        };
        names.truncate(MAX_NAMES);
        names
    }
}

/// The indexes of the items in each body, by the index of its block; `None` is the top level.
type BodyCache = HashMap<Option<usize>, Vec<usize>>;

/// Returns the names and labels of the items around `offset`, from the outside to the inside.
fn native_names(
    tokens: &[Token],
    outline: &Outline,
    offset: u32,
    bodies: &mut BodyCache,
) -> Vec<Span> {
    let token = tokens.partition_point(|token| token.span.end <= offset);

    let mut names = Vec::new();
    let mut parent = None;
    while names.len() < MAX_NAMES {
        // Only the first item that ends after the token can contain it.
        let body = bodies.entry(parent).or_insert_with(|| outline.body(parent).collect());
        let position = body.partition_point(|index| outline.item(*index).end <= token);
        let Some(&index) = body.get(position) else { break };
        let item = outline.item(index);
        if token < item.name {
            break;
        }

        // The words of `resource "aws_eip" "nat"`, without the quotes.
        let words = tokens[item.name..item.labels().end]
            .iter()
            .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText));
        names.extend(words.take(MAX_NAMES).map(|word| word.span));
        parent = Some(index);
    }
    names
}

/// Returns the names of the properties around `offset`, from the outside to the inside.
fn json_names(mut value: &json::Value, offset: u32) -> Vec<Span> {
    let mut names = Vec::new();
    for _ in 0..MAX_NAMES {
        if let Some(properties) = value.as_object() {
            let position = properties.partition_point(|property| property.value.span.end <= offset);
            let Some(property) = properties.get(position) else { break };
            if offset < property.span().start {
                break;
            }

            names.push(property.name.inner());
            value = &property.value;
        } else if let Some(elements) = value.as_array() {
            let position = elements.partition_point(|element| element.span.end <= offset);
            let Some(element) = elements.get(position) else { break };
            value = element;
        } else {
            break;
        }
    }
    names
}
