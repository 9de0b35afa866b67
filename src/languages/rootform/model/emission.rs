//! Decoding of emissions: the `context`, `relation` and `contribution` blocks of a rule.
//!
//! ```hcl
//! relation "publishes-to" {
//!   to       = concept.topic
//!   via      = source.topic_arn
//!   on_null  = "absent"
//!   on_empty = "absent"
//!
//!   match {
//!     by       = target.arn
//!     strategy = "exact"
//!   }
//! }
//! ```

use super::bodies::unchanged;
use super::decoder::{CheckedBody, FileDecoder};
use super::null_policies::NULL_POLICIES;
use super::{Emission, EmissionIdentity, EmissionKind, FactMatch, Field, Reference, Traversal};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::RootQuestion;
use crate::languages::rootform::typing::{PathPosition, Position};
use crate::messages::{
    disclosure_without_external, invalid_fact, invalid_reference, invalid_value,
    prefix_without_match,
};
use crate::schema;
use crate::schema::match_body::Fault;
use crate::syntax::document::{Block, ValueRef};
use crate::syntax::duplicates::for_each_twice;
use crate::syntax::edit::element_removal;
use std::borrow::Cow;

impl<'t> FileDecoder<'_, 't> {
    pub(super) fn decode_emission(
        &mut self,
        kind: EmissionKind,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Emission<'t> {
        let body = self.check_block(declared, block, adapt_missing_attribute);
        let label = self.decode_label_of_link(block, body.attribute("as").is_some());
        self.check_null_policies(block.header, &body);
        self.check_has_one_name(kind, block, &body);
        self.has_unread_reference |= may_hide_reference(kind, block, &body);

        let [symbol, to] = self.decode_references(kind, &body);
        let has_match = body.blocks("match").next().is_some();
        let via = self.path_field(&body, "via", PathPosition::Via { matched: has_match });

        let on_null = self.keyword(&body, "on_null");
        let on_empty = self.keyword(&body, "on_empty");
        let external = self.string_field(&body, "external");
        let disclose = self.string_field(&body, "disclose");
        let prefix = self.string_field(&body, "prefix");

        let matching = self.decode_emission_match(&body);

        let emission = Emission {
            kind,
            header: block.header,
            span: block.span,
            label,
            symbol,
            to,
            via,
            on_null,
            on_empty,
            external,
            disclose,
            prefix,
            // A misspelled or misplaced `prefix` has been reported by now.
            may_have_prefix: body.mentions("prefix")
                || (!self.diagnostics.is_empty() && self.may_have_attribute(&body, "prefix")),
            matching,
        };
        self.check_disclosure(&emission, &body);
        self.check_prefix(&emission);
        emission
    }

    /// Decodes `as` and `to`. If their values are swapped, that is one mistake.
    fn decode_references(
        &mut self,
        kind: EmissionKind,
        body: &CheckedBody<'t>,
    ) -> [Option<Field<Reference<'t>>>; 2] {
        let position = match kind {
            EmissionKind::Context => Position::ContextAs,
            EmissionKind::Relation => Position::RelationAs,
            EmissionKind::Contribution => {
                return [None, self.decode_link_target(body)];
            }
        };

        let first_diagnostic = self.diagnostics.len();
        let symbol = self.reference_field(body, "as", position);
        if self.diagnostics.len() > first_diagnostic
            && let Some(intended) = self.kind_named_in(body).filter(|named| *named != kind)
        {
            self.diagnostics[first_diagnostic]
                .set_help(invalid_reference::link_type_help(intended.word()));
        }

        let to = self.decode_link_target(body);
        if self.diagnostics.len() > first_diagnostic
            && let Some(fix) = self.swap_references(body, position)
        {
            self.diagnostics.truncate(first_diagnostic + 1);
            self.add_fix(first_diagnostic, fix);
        }
        [symbol, to]
    }

    /// Decodes `to`. A name like `aws_subnet` is a resource type, and only the dialect knows which rule matches it.
    fn decode_link_target(&mut self, body: &CheckedBody<'t>) -> Option<Field<Reference<'t>>> {
        let first_diagnostic = self.diagnostics.len();
        let to = self.reference_field(body, "to", Position::To);

        let (text, is_json) = (self.text(), self.document.is_json());
        if let [diagnostic] = &mut self.diagnostics[first_diagnostic..]
            && let value = body.attribute("to")?.value.span()
            && let code = text[value.range()].trim_matches(['"', '$', '{', '}'])
            && let type_name = code.trim_prefix("rule.")
            && type_name.contains('_')
            && !diagnostic.is_pending()
        {
            let type_name = type_name.to_owned();
            diagnostic.set_pending(RootQuestion::TypeAsTarget { type_name, value, is_json });
        }
        to
    }

    /// Returns the kind of link that can have the `as` in `body`.
    fn kind_named_in(&self, body: &CheckedBody<'t>) -> Option<EmissionKind> {
        let value = body.attribute("as")?.value;
        if self.is_reference(value, Position::ContextAs) {
            return Some(EmissionKind::Context);
        }
        self.is_reference(value, Position::RelationAs).then_some(EmissionKind::Relation)
    }

    /// Reports the emissions of a rule that have the same identity, or that only differ in their null policies.
    pub(super) fn check_unique_emissions(&mut self, emissions: &[Emission<'t>]) {
        if emissions.len() < 2 {
            return;
        }

        let mut identities = Vec::new();
        for emission in emissions {
            if let Some(identity) = EmissionIdentity::of(emission) {
                identities.push((identity, emission.header));
            }
        }
        let mut duplicates = Vec::new();
        for_each_twice(&identities, |identity, first, again| {
            duplicates.push(again);
            self.diagnostics.push(identity.twice(first, again));
        });

        duplicates.sort_unstable();
        identities.retain_mut(|(identity, header)| {
            duplicates.binary_search(header).is_err() && identity.clear_null_policies()
        });
        for_each_twice(&identities, |identity, first, again| {
            self.diagnostics.push(identity.twice_with_other_nulls(first, again));
        });
    }

    /// Checks that a context or a relation has either a label or `as`.
    fn check_has_one_name(
        &mut self,
        kind: EmissionKind,
        block: &Block<'t>,
        body: &CheckedBody<'t>,
    ) {
        if kind == EmissionKind::Contribution {
            return;
        }

        match (block.labels.first(), body.attribute("as")) {
            (Some(label), Some(attribute)) => {
                self.push(invalid_fact::two_names(attribute.name.span, kind.word(), label.span));
            }
            (None, None) if !self.may_have_attribute(body, "as") => {
                self.push(invalid_fact::no_name(block.header, kind.word()));
            }
            _ => {}
        }
    }

    /// Reports a `disclose` that requires `external = "allow"`.
    fn check_disclosure(&mut self, emission: &Emission<'t>, body: &CheckedBody<'t>) {
        let Some(disclose) = &emission.disclose else { return };
        let level = &disclose.value.value;
        if level == "none" {
            return;
        }

        let may_allow_external = match &emission.external {
            Some(external) => external.value.value == "allow",
            // An invalid or misspelled `external` has its own diagnostic.
            None => self.may_have_attribute(body, "external"),
        };
        if may_allow_external {
            return;
        }

        let external = body.attribute("external").map(|attribute| attribute.name.span);
        self.push(disclosure_without_external::missing(disclose.name, level, external));
    }

    /// Reports a `prefix` in an emission without a `match` block.
    fn check_prefix(&mut self, emission: &Emission<'t>) {
        if let Some(prefix) = &emission.prefix
            && emission.matching.is_none()
        {
            self.push(prefix_without_match::missing(prefix.name));
        }
    }

    /// Checks all `match` blocks in the body of an emission, and returns the first.
    fn decode_emission_match(&mut self, parent: &CheckedBody<'t>) -> Option<FactMatch<'t>> {
        let mut first = None;
        for (declared, block) in &parent.blocks {
            let body = self.check_block(declared, block, unchanged);
            let by = self.decode_by(&body);
            let strategy = self.keyword(&body, "strategy");
            first.get_or_insert(FactMatch { by, strategy });
        }

        // A misspelled or misplaced `match` counts as a block without paths.
        if first.is_none() && self.may_have_block(parent, "match") {
            first = Some(FactMatch { by: None, strategy: None });
        }
        first
    }

    /// Decodes `by = target.id` or `by = [target.id, target.arn]`.
    fn decode_by(&mut self, body: &CheckedBody<'t>) -> Option<Field<Vec<Traversal<'t>>>> {
        let attribute = body.attribute("by")?;
        let Some(elements) = attribute.value.elements(self.text()) else {
            let traversal = self.decode_path(attribute.value, PathPosition::By);
            return Some(Field::new(attribute, vec![traversal]));
        };
        if elements.is_empty() {
            self.push(invalid_reference::empty_by(attribute.value.span()));
        }

        let traversals: Vec<_> =
            elements.iter().map(|&element| self.decode_path(element, PathPosition::By)).collect();
        self.check_unique_paths(&traversals, &elements);
        Some(Field::new(attribute, traversals))
    }

    /// Warns about repeated paths in a `by` list with these `elements`.
    fn check_unique_paths(&mut self, traversals: &[Traversal<'t>], elements: &[ValueRef<'t>]) {
        let paths: Vec<_> = traversals
            .iter()
            .filter_map(|traversal| traversal.path.as_ref())
            .map(|path| (&*path.steps, path.span))
            .collect();

        for_each_twice(&paths, |steps, first, again| {
            let path = format!("target.{steps}");
            let removal = element_removal(elements, again);

            // This has no error code, since Rootform only rejects the path when it uses the dialect.
            self.report()
                .push(invalid_value::duplicate_item(again, &path, first, removal).likely_mistake());
        });
    }

    /// Decodes a string attribute, and returns only its value.
    fn keyword(&mut self, body: &CheckedBody<'t>, name: &'static str) -> Option<Cow<'t, str>> {
        self.string_field(body, name).map(|field| field.value.value)
    }
}

/// Assigns the missing attributes of an emission to their own lints.
fn adapt_missing_attribute(fault: &Fault, diagnostic: Diagnostic) -> Option<Diagnostic> {
    let Fault::MissingAttribute(declared) = fault else { return Some(diagnostic) };

    match &*declared.name {
        "to" | "via" => Some(diagnostic.under(invalid_fact::NAME, invalid_fact::CODE)),
        // `check_null_policies` reports these, because the fix needs the other attributes.
        name if NULL_POLICIES.contains(&name) => None,
        _ => Some(diagnostic),
    }
}

/// Checks whether a mistake in an emission may hide the reference in its `to` or its `as`.
fn may_hide_reference(kind: EmissionKind, block: &Block<'_>, body: &CheckedBody<'_>) -> bool {
    if body.is_misread("to") {
        return true;
    }

    let needs_as = kind != EmissionKind::Contribution && block.labels.is_empty();
    needs_as && (body.attribute("as").is_none() || body.is_misread("as"))
}
