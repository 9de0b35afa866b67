//! Decoding of rules, including `identity` and `endpoint`, and of the `match` blocks of rules and
//! members.

use super::bodies::{is_wrong_count_of, unchanged};
use super::decoder::Decoder;
use super::{EmissionKind, Identity, Match, Rule, Unread};
use crate::messages::{invalid_rule, invalid_value, rule_without_architecture, unknown_match_kind};
use crate::rootform::typing::Position;
use crate::rootform::value::attribute_path_fault;
use crate::schema;
use crate::schema::match_body::{BodyContents, Fault};
use crate::syntax::document::{Block, ValueRef};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

/// Lint and code for rules without a valid `match`.
const LINT: (&str, &str) = (invalid_rule::NAME, invalid_rule::CODE);

impl<'t> Decoder<'_, 't> {
    pub(super) fn rule(&mut self, declared: &'static schema::Block, block: &Block<'t>) -> Rule<'t> {
        let name = self.label(block);
        let found = self.matched_body(declared, block, LINT);
        let start = self.diagnostics.len();
        let matching = self.instances(&found, LINT);
        let misread = self.diagnostics.len() > start || found.blocks("match").nth(1).is_some();
        let concept = self.reference_field(&found, "as", Position::RuleAs);
        if !found.faults.is_empty() {
            self.record_misread(&found, &["context", "relation"]);
        }

        let unread = Unread {
            matching: misread || matching.is_none(),
            concept: found.is_misread("as")
                || (concept.is_none() && self.may_have_attribute(&found, "as")),
            identity: found.is_misread("identity")
                || (found.blocks("identity").next().is_none()
                    && (self.may_have_block(&found, "identity")
                        || found.blocks("match").nth(1).is_some())),
        };

        // Unknown items may be or contain references.
        let too_many = found.faults.iter().any(|f| matches!(f, Fault::TooManyBlocks { .. }));
        let has_unknown_items = too_many
            || [false, true].iter().any(|form| found.foreign_names(*form).next().is_some());
        self.unread_reference |= unread.concept || has_unknown_items;

        let block_types = found.blocks.iter().map(|(declared, _)| &declared.block_type);
        let emissions = block_types.filter_map(|name| EmissionKind::from_word(name));
        let mut rule = Rule {
            header: block.header,
            span: block.span,
            name,
            matching,
            concept,
            identity: None,
            unread,
            endpoint: None,
            emissions: Vec::with_capacity(emissions.count()),
            composition: None,
        };
        self.add_blocks(&mut rule, &found);
        self.unique_emissions(&rule.emissions);

        let may_have_effect = too_many
            || self.may_have_attribute(&found, "as")
            || ["context", "relation", "contribution", "composition"]
                .into_iter()
                .any(|name| self.may_have_block(&found, name));
        if !may_have_effect {
            self.push(rule_without_architecture::no_effect(block.header));
        }
        rule
    }

    /// Decodes the blocks of a rule other than `match`.
    fn add_blocks(&mut self, rule: &mut Rule<'t>, found: &BodyContents<'t, 'static>) {
        for (declared, block) in &found.blocks {
            match declared.block_type.as_ref() {
                "identity" => {
                    let start = self.diagnostics.len();
                    let identity = self.identity(declared, block);
                    // With several `identity` blocks or an invalid one, the intended attributes are
                    // unknown.
                    rule.unread.identity |=
                        rule.identity.is_some() || self.diagnostics.len() > start;
                    rule.identity.get_or_insert(identity);
                }
                "endpoint" => {
                    let endpoint = self.identity(declared, block);
                    rule.endpoint.get_or_insert(endpoint);
                }
                "composition" => {
                    let composition = self.composition(declared, block);
                    rule.composition.get_or_insert(composition);
                }
                "match" => {}
                _ => {
                    if let Some(kind) = EmissionKind::from_word(&declared.block_type) {
                        rule.emissions.push(self.emission(kind, declared, block));
                    }
                }
            }
        }
    }

    /// Decodes the body of a block that must have one `match`. Reports a wrong number of them with
    /// this lint and code.
    pub(super) fn matched_body(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        (lint, code): (&'static str, &'static str),
    ) -> BodyContents<'t, 'static> {
        let mut legacy = Vec::new();
        let found = self.check_block(declared, block, |fault, diagnostic| match fault {
            Fault::NotAnAttribute(attribute, declared)
                if declared.block_type == "match" && is_string(attribute.value) =>
            {
                legacy.push(attribute.clone());
                None
            }
            fault if is_wrong_count_of(fault, "match") => Some(diagnostic.under(lint, code)),
            _ => Some(diagnostic),
        });

        let alone = legacy.len() == 1 && found.blocks("match").next().is_none();
        for attribute in &legacy {
            self.push(self.legacy_match(attribute, alone));
        }
        found
    }

    /// Checks all `match` blocks of a rule or a member, and returns the first.
    pub(super) fn instances(
        &mut self,
        found: &BodyContents<'t, 'static>,
        (lint, code): (&'static str, &'static str),
    ) -> Option<Match<'t>> {
        let mut first = None;
        for (declared, block) in &found.blocks {
            if declared.block_type != "match" {
                continue;
            }

            let found = self.check_block(declared, block, unchanged);
            let lint_of_kind = (unknown_match_kind::NAME, unknown_match_kind::CODE);
            let kind = self.enumerated(&found, "kind", lint_of_kind);
            let of_type = self.static_field(&found, "type");
            if let Some(field) = of_type.as_ref().filter(|field| field.value.value.is_empty()) {
                self.push(invalid_rule::empty_type(field.value.span).under(lint, code));
            }

            let predicate = self.predicate_field(&found, "where");
            let matching = Match { kind, of_type, predicate };
            first.get_or_insert(matching);
        }
        first
    }

    fn identity(&mut self, declared: &'static schema::Block, block: &Block<'t>) -> Identity<'t> {
        let found = self.check_block(declared, block, unchanged);
        let attributes =
            self.static_list(&found, "attributes", (invalid_value::NAME, invalid_value::CODE));
        if let Some(field) = &attributes {
            for value in &field.value {
                if let Some(reason) = attribute_path_fault(&value.value) {
                    self.push(invalid_value::attribute_path(value.span, &value.value, &reason));
                }
            }
        }

        // The value is only checked: the model does not contain it.
        self.static_field(&found, "scope");
        Identity { header: block.header, attributes }
    }
}

/// Checks whether a value is written as a string.
fn is_string(value: ValueRef) -> bool {
    match value {
        ValueRef::Native(tokens) => {
            let mut inside = tokens.iter().map(|token| token.kind);
            inside.find(|kind| *kind != TokenKind::OpenParen && !is_trivia(*kind))
                == Some(TokenKind::OpenQuote)
        }
        ValueRef::Json(value) => value.as_string().is_some(),
    }
}
