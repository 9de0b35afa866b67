//! Decoding of rules, including their `identity` and `endpoint` blocks.
//!
//! ```hcl
//! rule "queue" {
//!   match { type = "aws_sqs_queue" }
//!   as = concept.queue
//!
//!   identity { attributes = ["arn"] }
//! }
//! ```
//!
//! A part of a rule is *unread* if a mistake hides what it is meant to be, as with `ass = concept.queue`. Later checks
//! draw no conclusions from an unread part, so that the mistake is only reported once.

use super::bodies::{has_foreign_attribute, has_foreign_block, unchanged};
use super::decoder::{CheckedBody, DecodedPart, FileDecoder, LintCode};
use super::fields::INVALID_VALUE;
use super::{EmissionKind, Identity, Rule, Unread};
use crate::languages::rootform::typing::Position;
use crate::languages::rootform::value::attribute_path_fault;
use crate::messages::{invalid_rule, invalid_value, rule_without_architecture};
use crate::schema;
use crate::schema::match_body::Fault;
use crate::syntax::document::Block;

const INVALID_RULE: LintCode = LintCode::new(invalid_rule::NAME, invalid_rule::CODE);

/// The blocks that give a rule an effect, even if it has no `as`.
const BLOCKS_WITH_EFFECT: [&str; 4] = ["context", "relation", "contribution", "composition"];

impl<'t> FileDecoder<'_, 't> {
    pub(super) fn decode_rule(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Rule<'t> {
        let name = self.decode_label(block);
        let body = self.check_block_with_match(declared, block, INVALID_RULE);

        let DecodedPart { value: matching, is_invalid: is_match_invalid } =
            self.track_validity(|decoder| decoder.decode_match(&body, INVALID_RULE));
        let concept = self.reference_field(&body, "as", Position::RuleAs);

        // A misspelled `context` or `relation` block may still define a name with its label.
        if !body.faults.is_empty() {
            self.recover_blocks(&body, &["context", "relation"]);
        }

        let unread = Unread {
            matching: is_match_invalid || matching.is_none() || has_several_matches(&body),
            concept: body.is_misread("as")
                || (concept.is_none() && self.may_have_attribute(&body, "as")),
            identity: self.may_have_unread_identity(&body),
            endpoint: body.is_misread("endpoint"),
        };
        // Unknown items may be or contain references.
        self.has_unread_reference |= unread.concept || has_unknown_items(&body);

        let mut rule = Rule {
            header: block.header,
            span: block.span,
            name,
            matching,
            concept,
            identity: None,
            unread,
            endpoint: None,
            emissions: Vec::with_capacity(count_emissions(&body)),
            composition: None,
        };
        self.add_nested_blocks(&mut rule, &body);
        self.check_unique_emissions(&rule.emissions);

        if !self.may_have_effect(&body) {
            self.push(rule_without_architecture::no_effect(block.header));
        }
        rule
    }

    /// Checks whether a misspelled or misplaced block may be meant as the `identity` of a rule.
    fn may_have_unread_identity(&self, body: &CheckedBody<'t>) -> bool {
        if body.is_misread("identity") {
            return true;
        }
        if body.blocks("identity").next().is_some() {
            return false;
        }
        self.may_have_block(body, "identity") || has_several_matches(body)
    }

    /// Checks whether a rule may add anything to the architecture, once its mistakes are corrected.
    fn may_have_effect(&self, body: &CheckedBody<'t>) -> bool {
        has_excess_blocks(body)
            || self.may_have_attribute(body, "as")
            || BLOCKS_WITH_EFFECT.iter().any(|block_type| self.may_have_block(body, block_type))
    }

    /// Decodes the blocks of a rule other than `match`. If a block must not be repeated, all
    /// repetitions are checked, and the first is kept.
    fn add_nested_blocks(&mut self, rule: &mut Rule<'t>, body: &CheckedBody<'t>) {
        for (declared, block) in &body.blocks {
            match declared.block_type.as_ref() {
                "identity" => {
                    let DecodedPart { value: identity, is_invalid } =
                        self.track_validity(|decoder| decoder.decode_identity(declared, block));

                    // The intended attributes are unknown if the block is invalid or repeated.
                    rule.unread.identity |= is_invalid || rule.identity.is_some();
                    rule.identity.get_or_insert(identity);
                }
                "endpoint" => {
                    let endpoint = self.decode_identity(declared, block);
                    rule.endpoint.get_or_insert(endpoint);
                }
                "composition" => {
                    let composition = self.decode_composition(declared, block);
                    rule.composition.get_or_insert(composition);
                }
                "match" => {}
                block_type => {
                    if let Some(kind) = EmissionKind::from_word(block_type) {
                        rule.emissions.push(self.decode_emission(kind, declared, block));
                    }
                }
            }
        }
    }

    /// Decodes an `identity` or `endpoint` block.
    fn decode_identity(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Identity<'t> {
        let body = self.check_block(declared, block, unchanged);

        let attributes = self.string_list_field(&body, "attributes", INVALID_VALUE);
        for path in attributes.iter().flat_map(|field| &field.value) {
            if let Some(reason) = attribute_path_fault(&path.value) {
                self.push(invalid_value::attribute_path(path.span, &path.value, &reason));
            }
        }

        self.check_string_field(&body, "scope");
        Identity { header: block.header, attributes }
    }
}

fn has_several_matches(body: &CheckedBody<'_>) -> bool {
    body.blocks("match").nth(1).is_some()
}

fn has_excess_blocks(body: &CheckedBody<'_>) -> bool {
    body.faults.iter().any(|fault| matches!(fault, Fault::TooManyBlocks { .. }))
}

/// Checks whether a body has items whose intended meaning is not known.
fn has_unknown_items(body: &CheckedBody<'_>) -> bool {
    has_excess_blocks(body) || has_foreign_attribute(body) || has_foreign_block(body)
}

fn count_emissions(body: &CheckedBody<'_>) -> usize {
    body.blocks
        .iter()
        .filter(|(declared, _)| EmissionKind::from_word(&declared.block_type).is_some())
        .count()
}
