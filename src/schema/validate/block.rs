//! Checks of blocks: labels, counts and duplicates.

use super::edits::removal;
use super::{BodyPosition, Walk};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_label::{self, Accepted};
use crate::messages::{duplicate_labels, too_few_blocks, too_many_blocks};
use crate::schema::Block as Declared;
use crate::schema::match_body::BodyContents;
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef};
use crate::syntax::escape::in_quotes;
use crate::text::{spelled, to_identifier};
use std::borrow::Cow;

impl<'t, 's> Walk<'t, 's> {
    /// Checks each label against its rule.
    pub(super) fn labels(
        &self,
        declared: &'s Declared,
        block: &Block<'t>,
        out: &mut Vec<Diagnostic>,
    ) {
        let Some(rules) = &declared.rules else { return };
        for (rule, label) in rules.labels.iter().zip(&block.labels) {
            let block_type = &declared.block_type;
            if let Some(permitted) = &rule.permitted
                && permitted.value.iter().all(|one| *one != label.text)
            {
                let words: Vec<&str> = permitted.value.iter().map(String::as_str).collect();
                let accepted = match similar_name(&label.text, &words) {
                    Some(suggestion) => {
                        Accepted::Similar(suggestion, self.relabelling(label, suggestion))
                    }
                    None => Accepted::Values(&permitted.value),
                };
                let diagnostic = invalid_label::invalid(label, block_type, accepted);
                out.push(self.schema.pointed(diagnostic, permitted.origin, "allowed labels"));
            } else if let Some(pattern) = &rule.pattern
                && !pattern.value.is_match(&label.text)
            {
                let suggestion =
                    to_identifier(&label.text).filter(|name| pattern.value.is_match(name));
                let accepted = match &suggestion {
                    Some(suggestion) => {
                        Accepted::Similar(suggestion, self.relabelling(label, suggestion))
                    }
                    None => Accepted::Pattern(&pattern.value.source),
                };
                let diagnostic = invalid_label::invalid(label, block_type, accepted);
                out.push(self.schema.pointed(diagnostic, pattern.origin, "pattern defined here"));
            }
        }
    }

    /// Returns the edit that replaces `label` with `suggestion`.
    fn relabelling(&self, label: &Name<'_>, suggestion: &str) -> Edit {
        let text = if self.document.is_json() {
            serde_json::Value::from(suggestion).to_string()
        } else {
            in_quotes(suggestion)
        };
        Edit::replace(label.span, text)
    }

    pub(super) fn too_few(
        &self,
        declared: &'s Declared,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> Diagnostic {
        let Declared { block_type, min, .. } = declared;
        let counts = (found.blocks(block_type).count(), *min);
        let example = declared.written(self.document.is_json());
        too_few_blocks::too_few(position.header, block_type, position.block_type, counts, &example)
    }

    /// Returns the diagnostic for the first block that exceeds the maximum.
    pub(super) fn too_many(
        &self,
        declared: &'s Declared,
        first: Span,
        again: &Block<'t>,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> Option<Diagnostic> {
        let block_type = &declared.block_type;
        let max = declared.max.unwrap_or(usize::MAX);
        let mut over = found.blocks(block_type).skip(max);
        if over.next().is_none_or(|block| block.header != again.header) {
            return None;
        }

        let counts = (max + 1 + over.count(), max);
        // Where several blocks are allowed, they are a list, in which a repeat can be meant.
        let is_copy =
            max == 1 && found.blocks(block_type).take(1).any(|block| self.is_copy(block, again));
        let copy = if is_copy { removal(self.document, again) } else { None };
        let diagnostic =
            too_many_blocks::too_many(again.header, block_type, position.block_type, counts, copy)
                .related(first, "first block");
        let rule = declared.rules.as_ref().and_then(|rules| rules.max_origin.or(rules.origin));
        Some(self.schema.pointed(diagnostic, rule, "limit defined here"))
    }

    /// Reports siblings with the same labels if the schema requires unique labels.
    pub(super) fn duplicates(&self, found: &BodyContents<'t, 's>, out: &mut Vec<Diagnostic>) {
        let mut seen: foldhash::HashMap<(&str, Vec<Cow<'t, str>>), &Block<'t>> =
            foldhash::HashMap::default();
        for (declared, block) in &found.blocks {
            let Some(rules) = &declared.rules else { continue };
            let Some(unique) = &rules.unique_labels else { continue };
            if block.labels.is_empty() {
                continue;
            }

            let labels: Vec<_> = block.labels.iter().map(|label| label.text.clone()).collect();
            let Some(first) = seen.get(&(declared.block_type.as_ref(), labels.clone())).copied()
            else {
                seen.insert((&declared.block_type, labels), block);
                continue;
            };

            let shown: Vec<_> =
                block.labels.iter().map(|label| format!("\"{}\"", spelled(&label.text))).collect();
            let shown = format!("{} {}", declared.block_type, shown.join(" "));
            let copy =
                if self.is_copy(first, block) { removal(self.document, block) } else { None };
            let diagnostic = duplicate_labels::duplicate(&shown, first.header, block.header, copy);
            let rule = unique.origin.or(rules.origin);
            out.push(self.schema.pointed(diagnostic, rule, "unique labels required here"));
        }
    }

    /// Checks whether two blocks are identical and the second one has no comments.
    fn is_copy(&self, first: &Block<'t>, second: &Block<'t>) -> bool {
        if first.labels.iter().map(|l| &l.text).ne(second.labels.iter().map(|l| &l.text)) {
            return false;
        }

        let text = self.document.text();
        match (first.body, second.body) {
            (BodyRef::Native(Some(a)), BodyRef::Native(Some(b))) => {
                super::edits::same_tokens(self.document, a, b)
            }
            (BodyRef::Json(a), BodyRef::Json(b)) => super::edits::same_json(text, a, b),
            _ => false,
        }
    }
}
