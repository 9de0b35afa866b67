//! The signs that HCL 2 evaluates a wrapper, or that another program needs its quotes.
//!
//! ```hcl
//! name = "${var.name}"  # only makes sense in HCL 2
//! arch = "${attr.arch}" # filled in by Nomad at runtime
//! rack = "${env.RACK}"  # depends on the rest of the file: HCL 1 rejects this without quotes
//! ```

use crate::syntax::literal::group;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};

/// The roots that only make sense if HCL 2 evaluates them.
pub(crate) const EVALUATED_ROOTS: [&str; 2] = ["var", "local"];

/// The roots that Nomad fills in at runtime. They also appear in parts of a job that don't look like Nomad.
pub(crate) const RUNTIME_ROOTS: [&str; 3] = ["attr", "meta", "node"];

/// Checks the `tokens` of a wrapper for `config.internal.NAME` or `config.env.NAME`. Waypoint stores such a reference as
/// text, and only expands it at runtime if it's inside `${…}`.
pub(crate) fn has_waypoint_reference(text: &str, tokens: &[Token]) -> bool {
    tokens.array_windows().any(|[before, root, dot, table, step]| {
        root.text(text) == "config"
            && before.kind != TokenKind::Dot
            && dot.kind == TokenKind::Dot
            && matches!(table.text(text), "env" | "internal")
            && matches!(step.kind, TokenKind::Dot | TokenKind::OpenBracket)
    })
}

/// Checks whether a file has a reference or call outside quotes, which HCL 1 would reject, or a Nomad job. Unlike jobs,
/// the configuration of Nomad's agent is HCL 1.
pub(crate) fn is_evidently_hcl2(text: &str, tokens: &[Token], outline: &Outline) -> bool {
    let mut top_level = outline.body(None).map(|index| outline.item(index));
    let items = (0..outline.len()).map(|index| outline.item(index));

    top_level.any(|item| item.is_block() && tokens[item.name].text(text) == "job")
        || items
            .filter(|item| !item.is_block())
            .any(|attribute| has_unquoted_name(text, &tokens[attribute.inside(tokens)]))
}

/// Checks whether a value has a name outside quotes that is neither a keyword nor an object key.
fn has_unquoted_name(text: &str, mut tokens: &[Token]) -> bool {
    while let [token, rest @ ..] = tokens {
        if matches!(token.kind, TokenKind::OpenQuote | TokenKind::OpenHeredoc) {
            tokens = &tokens[group(tokens).unwrap_or(tokens.len())..];
            continue;
        }

        if token.kind == TokenKind::Identifier
            && !matches!(token.text(text), "true" | "false" | "null")
        {
            // In HCL 1, a key can have dots: `{ driver.raw_exec = 1 }`.
            let is_part_of_key = |kind| {
                matches!(kind, TokenKind::Dot | TokenKind::Identifier)
                    || kind == TokenKind::BlockComment
            };
            let next = rest.iter().map(|token| token.kind).find(|kind| !is_part_of_key(*kind));
            if !matches!(next, Some(TokenKind::Equal | TokenKind::Colon)) {
                return true;
            }
        }
        tokens = rest;
    }
    false
}
