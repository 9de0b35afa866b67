//! The key of a diagnostic in a baseline. It does not depend on positions, layout or sensitive
//! values. Any change of how it is computed needs a new version of the file.

use crate::diagnostic::{Diagnostic, Level};
use crate::lint::is_syntax_error;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashMap;
use serde::{Deserialize, Serialize};

/// Maximum number of characters in an item and in the input of a hash.
const MAX_LENGTH: usize = 256;

/// Maximum number of names in an item.
const MAX_NAMES: usize = 16;

/// The identity of a diagnostic in its file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Key {
    /// The names and labels of the enclosing blocks and attribute, joined by dots.
    pub(super) item: String,
    pub(crate) lint: String,
    /// The hash of the underlined source, up to the first sensitive value.
    pub(super) source: String,
    /// The hash of the message.
    pub(super) message: String,
}

impl Key {
    /// Returns the keys of the diagnostics of a file. Those that cannot be allowed have none.
    pub(crate) fn all(
        diagnostics: &[(Level, Diagnostic)],
        text: &str,
        document: Option<Document<'_>>,
        sensitive: &[Span],
    ) -> Vec<Option<Self>> {
        let mut bodies = HashMap::default();
        let key = |(_, found): &(Level, Diagnostic)| {
            if is_syntax_error(found) {
                return None;
            }
            let Span { start, end } = found.span;
            let secret = sensitive.get(sensitive.partition_point(|secret| secret.end <= start));
            let visible = secret.map_or(u32::MAX, |secret| secret.start);
            let names = match document {
                Some(Document::Native { tokens, outline, .. }) => {
                    native_names(tokens, outline, start, &mut bodies)
                }
                Some(Document::Json { value, .. }) => json_names(value, start),
                None => Vec::new(),
            };
            let names = names.iter().take(MAX_NAMES).filter(|name| name.end <= visible);
            let item =
                names.flat_map(|name| std::iter::once('.').chain(text[name.range()].chars()));
            Some(Self {
                item: item.skip(1).take(MAX_LENGTH).collect(),
                lint: found.lint.to_owned(),
                source: hash(text.get(start as usize..end.min(visible) as usize).unwrap_or("")),
                message: hash(&found.message),
            })
        };
        diagnostics.iter().map(key).collect()
    }
}

/// Returns the 32-bit FNV-1a hash of the bytes of `text`, without ASCII spaces and punctuation.
fn hash(text: &str) -> String {
    let bytes = text.bytes().filter(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii());
    let add = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    format!("{:08x}", bytes.take(MAX_LENGTH).fold(0x811c_9dc5, add))
}

/// Returns the names and labels of the items around `offset`. `bodies` caches the items of blocks.
fn native_names(
    tokens: &[Token],
    outline: &Outline,
    offset: u32,
    bodies: &mut HashMap<Option<usize>, Vec<usize>>,
) -> Vec<Span> {
    let token = tokens.partition_point(|token| token.span.end <= offset);
    let mut names = Vec::new();
    let mut block = None;
    while names.len() < MAX_NAMES {
        let body = bodies.entry(block).or_insert_with(|| outline.body(block).collect());
        block = body.get(body.partition_point(|at| outline.item(*at).end <= token)).copied();
        let item = block.map(|at| outline.item(at)).filter(|item| item.name <= token);
        let Some(item) = item else { break };
        let header = tokens[item.name..item.labels().end].iter();
        let words = header
            .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText));
        names.extend(words.take(MAX_NAMES).map(|word| word.span));
    }
    names
}

/// Returns the names of the properties around `offset`.
fn json_names(mut value: &json::Value, offset: u32) -> Vec<Span> {
    let mut names = Vec::new();
    for _ in 0..MAX_NAMES {
        if let Some(all) = value.as_object()
            && let Some(next) =
                all.get(all.partition_point(|property| property.value.span.end <= offset))
            && next.span().start <= offset
        {
            names.push(next.name.inner());
            value = &next.value;
        } else if let Some(all) = value.as_array()
            && let Some(next) = all.get(all.partition_point(|element| element.span.end <= offset))
        {
            value = next;
        }
    }
    names
}
