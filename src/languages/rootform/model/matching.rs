//! Decoding of the `match` block of a rule or a member.
//!
//! ```hcl
//! match {
//!   kind  = "resource"
//!   type  = "aws_sqs_queue"
//!   where = source.fifo_queue == true
//! }
//! ```

use super::Match;
use super::bodies::{is_wrong_count_of, unchanged};
use super::decoder::{CheckedBody, FileDecoder, LintCode};
use super::legacy::Conversion;
use crate::messages::{invalid_rule, unknown_match_kind};
use crate::schema;
use crate::schema::match_body::Fault;
use crate::syntax::document::{Block, ValueRef};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

pub(super) const UNKNOWN_MATCH_KIND: LintCode =
    LintCode::new(unknown_match_kind::NAME, unknown_match_kind::CODE);

impl<'t> FileDecoder<'_, 't> {
    /// Checks the body of a block that needs exactly one `match` block. Any other number is reported
    /// as `lint`.
    pub(super) fn check_block_with_match(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        lint: LintCode,
    ) -> CheckedBody<'t> {
        // Early versions of the language had `match = "type"` in place of the block.
        let mut legacy_matches = Vec::new();
        let body = self.check_block(declared, block, |fault, diagnostic| match fault {
            Fault::NotAnAttribute(attribute, declared)
                if declared.block_type == "match" && starts_with_quote(attribute.value) =>
            {
                legacy_matches.push(attribute.clone());
                None
            }
            _ if is_wrong_count_of(fault, "match") => Some(lint.assign(diagnostic)),
            _ => Some(diagnostic),
        });

        for attribute in &legacy_matches {
            let is_only_match = legacy_matches.len() == 1 && body.blocks("match").next().is_none();
            let conversion = if is_only_match { Conversion::Automatic } else { Conversion::Manual };
            self.push(self.legacy_match(attribute, conversion));
        }
        body
    }

    /// Checks all `match` blocks in the body of a rule or a member, and returns the first. An empty
    /// `type` is reported as `lint`.
    pub(super) fn decode_match(
        &mut self,
        parent: &CheckedBody<'t>,
        lint: LintCode,
    ) -> Option<Match<'t>> {
        let mut first = None;
        for (declared, block) in &parent.blocks {
            if declared.block_type != "match" {
                continue;
            }

            let body = self.check_block(declared, block, unchanged);
            let kind = self.keyword_field(&body, "kind", UNKNOWN_MATCH_KIND);

            let of_type = self.string_field(&body, "type");
            if let Some(field) = &of_type
                && field.value.value.is_empty()
            {
                self.push(lint.assign(invalid_rule::empty_type(field.value.span)));
            }

            let predicate = self.predicate_field(&body, "where");
            first.get_or_insert(Match { kind, of_type, predicate });
        }
        first
    }
}

/// Checks whether a value starts with a quoted string, possibly in parentheses.
fn starts_with_quote(value: ValueRef) -> bool {
    match value {
        ValueRef::Native(tokens) => tokens
            .iter()
            .find(|token| token.kind != TokenKind::OpenParen && !is_trivia(token.kind))
            .is_some_and(|token| token.kind == TokenKind::OpenQuote),
        ValueRef::Json(value) => value.as_string().is_some(),
    }
}
