//! Decoding of emissions: `context`, `relation` and `contribution` blocks.

use super::bodies::unchanged;
use super::decoder::Decoder;
use super::fields::attribute_field;
use super::misplaced_items::missing_item;
use super::{Emission, EmissionIdentity, EmissionKind, FactMatch, Field, Traversal};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::{
    disclosure_without_external, invalid_fact, invalid_reference, invalid_value,
    missing_null_policy, prefix_without_match,
};
use crate::rootform::typing::{PathPosition, Position, Static};
use crate::schema;
use crate::schema::match_body::BodyContents;
use crate::schema::removal::element_removal;
use crate::source::text::{indent_at, line_break};
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Block, Document};
use crate::syntax::duplicates::for_each_twice;
use crate::syntax::token::TokenKind;

impl<'t> Decoder<'_, 't> {
    pub(super) fn emission(
        &mut self,
        kind: EmissionKind,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Emission<'t> {
        let label = self.label(block);
        let found =
            self.check_block(declared, block, |fault, diagnostic| match missing_item(fault) {
                Some(("to" | "via", _)) => {
                    Some(diagnostic.under(invalid_fact::NAME, invalid_fact::CODE))
                }
                // Reported by `null_policies`, because the fix needs the other attributes.
                Some(("on_null" | "on_empty", _)) => None,
                _ => Some(diagnostic),
            });
        self.null_policies(block, &found);
        self.one_name(kind, block, &found);

        let matched = found.blocks("match").next().is_some();
        self.unread_reference |= found.is_misread("to")
            || (kind != EmissionKind::Contribution
                && block.labels.is_empty()
                && (found.attribute("as").is_none() || found.is_misread("as")));

        let symbol = match kind {
            EmissionKind::Context => self.reference_field(&found, "as", Position::ContextAs),
            EmissionKind::Relation => self.reference_field(&found, "as", Position::RelationAs),
            EmissionKind::Contribution => None,
        };
        let to = self.reference_field(&found, "to", Position::To);
        let via = self.path_field(&found, "via", PathPosition::Via { matched });

        let on_null = self.static_field(&found, "on_null");
        let on_empty = self.static_field(&found, "on_empty");
        let external = self.static_field(&found, "external");
        let disclose = self.static_field(&found, "disclose");
        let prefix = self.static_field(&found, "prefix");

        // A misspelled `match` block is one without paths.
        let misread = self.may_have_block(&found, "match").then_some(FactMatch { by: None });
        let (matching, strategy) = self.facts(&found).unzip();
        let matching = matching.or(misread);
        let keywords =
            [on_null, on_empty, strategy.flatten()].map(|field| Some(field?.value.value));
        self.keywords.0.insert(block.span, keywords);

        let emission = Emission {
            kind,
            header: block.header,
            span: block.span,
            label,
            symbol,
            to,
            via,
            external,
            disclose,
            prefix,
            matching,
        };

        self.disclosure(&emission, &found);
        if let Some(prefix) = &emission.prefix
            && !self.may_have_block(&found, "match")
        {
            self.push(prefix_without_match::missing(prefix.name));
        }
        emission
    }

    fn null_policies(&mut self, block: &Block<'t>, found: &BodyContents<'t, 'static>) {
        let missing = || found.faults.iter().filter_map(missing_item);
        let is_missing = |name: &&str| missing().any(|(other, _)| other == *name);
        let names: Vec<_> = ["on_null", "on_empty"].into_iter().filter(is_missing).collect();
        if !names.is_empty() {
            let addition = self.addition(found, &names);
            self.push(missing_null_policy::missing(block.header, &names, addition));
        }
    }

    /// Returns the edit that adds these attributes with the value `"indeterminate"` after those that
    /// precede them in canonical order.
    fn addition(&self, found: &BodyContents<'t, 'static>, names: &[&str]) -> Option<Edit> {
        let order = ["as", "to", "via", "on_null"];
        let before = order.iter().rev().find_map(|name| found.attribute(name))?;
        let text = self.text();
        let indent = indent_at(self.text(), before.span.start);

        match self.document {
            Document::Json { .. } => {
                let line_break = line_break(text);
                let property = |name| format!(",{line_break}{indent}\"{name}\": \"indeterminate\"");
                let properties: String = names.iter().map(property).collect();
                Some(Edit::insert(before.span.end as usize, properties))
            }
            Document::Native { tokens, .. } => {
                // A single-line block cannot have a second attribute.
                if !text[..before.span.start as usize].ends_with(indent) {
                    return None;
                }

                let end = with_comments(tokens, before.span).end;
                let last = tokens[..end].last().filter(|token| token.kind.ends_line());
                let newline = || tokens.get(end).filter(|token| token.kind == TokenKind::Newline);
                let line = last.or_else(newline)?.span.end as usize;
                let ending = if text[..line].ends_with("\r\n") { "\r\n" } else { "\n" };
                let attribute = |name| format!("{indent}{name} = \"indeterminate\"{ending}");
                Some(Edit::insert(line, names.iter().map(attribute).collect::<String>()))
            }
        }
    }

    /// Checks that a context or a relation has either a label or `as`.
    fn one_name(
        &mut self,
        kind: EmissionKind,
        block: &Block<'t>,
        found: &BodyContents<'t, 'static>,
    ) {
        let word = kind.word();
        if kind == EmissionKind::Contribution {
            return;
        }

        match (block.labels.first(), found.attribute("as")) {
            (Some(label), Some(named)) => {
                self.push(invalid_fact::two_names(named.name.span, word, label.span));
            }
            (None, None) if !self.may_have_attribute(found, "as") => {
                self.push(invalid_fact::no_name(block.header, word));
            }
            _ => {}
        }
    }

    /// Reports a `disclose` that requires `external = "allow"`.
    fn disclosure(&mut self, emission: &Emission<'t>, found: &BodyContents<'t, 'static>) {
        let Some(disclose) = &emission.disclose else { return };
        let allowed = emission.external.as_ref().is_some_and(|e| e.value.value == "allow");
        let external = found.attribute("external");
        let misread = emission.external.is_none() && self.may_have_attribute(found, "external");
        if disclose.value.value == "none" || allowed || misread {
            return;
        }

        let span = disclose.name;
        let value = &disclose.value.value;
        let external = external.map(|external| external.name.span);
        self.push(disclosure_without_external::missing(span, value, external));
    }

    /// Returns the first `match` block, and its `strategy`.
    fn facts(
        &mut self,
        found: &BodyContents<'t, 'static>,
    ) -> Option<(FactMatch<'t>, Option<Field<Static<'t>>>)> {
        let mut first = None;
        for (declared, block) in &found.blocks {
            let found = self.check_block(declared, block, unchanged);
            let by = self.by(&found);
            let strategy = self.static_field(&found, "strategy");
            first.get_or_insert((FactMatch { by }, strategy));
        }
        first
    }

    /// Decodes `by`, which is a path or a list of paths.
    fn by(&mut self, found: &BodyContents<'t, 'static>) -> Option<Field<Vec<Traversal<'t>>>> {
        let attribute = found.attribute("by")?;
        let Some(elements) = attribute.value.elements(self.text()) else {
            let one = self.traversal(attribute.value, PathPosition::By);
            return Some(attribute_field(attribute, vec![one]));
        };

        if elements.is_empty() {
            self.push(invalid_reference::empty_by(attribute.value.span()));
        }
        let paths: Vec<_> =
            elements.iter().map(|element| self.traversal(*element, PathPosition::By)).collect();

        let valid = paths.iter().filter_map(|traversal| traversal.path.as_ref());
        let steps: Vec<_> = valid.map(|path| (&*path.steps, path.span)).collect();
        for_each_twice(&steps, |steps, first, again| {
            let path = format!("target.{steps}");
            let removal = element_removal(&elements, again);
            // Rootform only rejects it when it uses the dialect.
            let diagnostic = invalid_value::duplicate_item(again, &path, first, removal).warning();
            self.report().push(Diagnostic { code: None, ..diagnostic });
        });
        Some(attribute_field(attribute, paths))
    }

    /// Reports emissions with the same identity.
    pub(super) fn unique_emissions(&mut self, emissions: &[Emission<'t>]) {
        if emissions.len() < 2 {
            return;
        }

        let identified = emissions.iter().filter_map(|emission| {
            Some((EmissionIdentity::with_keywords(emission, &self.keywords)?, emission.header))
        });
        for_each_twice(&identified.collect::<Vec<_>>(), |identity, first, again| {
            self.diagnostics.push(identity.twice(first, again));
        });
    }
}
