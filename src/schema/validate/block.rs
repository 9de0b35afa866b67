//! Checks of blocks: labels, counts and duplicates.

use super::copies::removal_of_copy;
use super::{BodyPosition, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_label::{self, AcceptedLabels};
use crate::messages::{duplicate_labels, too_few_blocks, too_many_blocks};
use crate::schema::match_body::BodyContents;
use crate::schema::rules::{LabelRule, Located, Origin, Pattern};
use crate::schema::tolerance::Tolerances;
use crate::schema::{Block as BlockSchema, ExampleSyntax};
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::Block;
use crate::syntax::escape::in_quotes;
use crate::text::{spelled, to_identifier};
use foldhash::HashMap;

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Checks each label of a block against its rule.
    #[inline]
    pub(super) fn check_labels(
        &self,
        declared: &BlockSchema,
        block: &Block<'t>,
    ) -> Vec<Diagnostic> {
        let Some(rules) = &declared.rules else { return Vec::new() };

        let mut diagnostics = Vec::new();
        for (rule, label) in rules.labels.iter().zip(&block.labels) {
            diagnostics.extend(self.check_label(rule, label, &declared.block_type));
        }
        diagnostics
    }

    fn check_label(
        &self,
        rule: &LabelRule,
        label: &Name<'_>,
        block_type: &str,
    ) -> Option<Diagnostic> {
        if let Some(permitted) = &rule.permitted
            && !permitted.value.iter().any(|value| *value == label.text)
        {
            return Some(self.label_not_permitted(label, block_type, permitted));
        }

        if let Some(pattern) = &rule.pattern
            && !pattern.value.is_match(&label.text)
        {
            return Some(self.label_not_matching(label, block_type, pattern));
        }
        None
    }

    /// Returns the diagnostic for a label that is not in its `enum`, and suggests a similar label.
    fn label_not_permitted(
        &self,
        label: &Name<'_>,
        block_type: &str,
        permitted: &Located<Vec<String>>,
    ) -> Diagnostic {
        let candidates: Vec<&str> = permitted.value.iter().map(String::as_str).collect();
        let accepted = match similar_name(&label.text, &candidates) {
            Some(suggestion) => {
                AcceptedLabels::Similar(suggestion, self.replace_label(label, suggestion))
            }
            None => AcceptedLabels::Values(&permitted.value),
        };

        let diagnostic = invalid_label::invalid(label, block_type, accepted);
        self.schema.pointed(diagnostic, permitted.origin, "allowed labels")
    }

    /// Returns the diagnostic for a label that does not match its `pattern`. The label is suggested as an
    /// identifier if that form matches.
    fn label_not_matching(
        &self,
        label: &Name<'_>,
        block_type: &str,
        pattern: &Located<Pattern>,
    ) -> Diagnostic {
        let suggestion = to_identifier(&label.text).filter(|name| pattern.value.is_match(name));
        let accepted = match &suggestion {
            Some(suggestion) => {
                AcceptedLabels::Similar(suggestion, self.replace_label(label, suggestion))
            }
            None => AcceptedLabels::Pattern(&pattern.value.source),
        };

        let diagnostic = invalid_label::invalid(label, block_type, accepted);
        self.schema.pointed(diagnostic, pattern.origin, "pattern defined here")
    }

    /// Returns the edit that replaces `label` with `suggestion`.
    fn replace_label(&self, label: &Name<'_>, suggestion: &str) -> Edit {
        let quoted = if self.document.is_json() {
            serde_json::Value::from(suggestion).to_string()
        } else {
            in_quotes(suggestion)
        };
        Edit::replace(label.span, quoted)
    }

    pub(super) fn report_too_few_blocks(
        &self,
        declared: &BlockSchema,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> Diagnostic {
        let block_type = &declared.block_type;
        let counts = (contents.count_with_aliases(declared), declared.min);
        let example = declared.example(ExampleSyntax::of(self.document));
        too_few_blocks::too_few(position.header, block_type, position.block_type, counts, &example)
    }

    /// Reports a `block` that exceeds the maximum, unless an earlier block already exceeds it.
    pub(super) fn report_too_many_blocks(
        &self,
        declared: &BlockSchema,
        block: &Block<'t>,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> Option<Diagnostic> {
        let block_type = &declared.block_type;
        let max = declared.max?;

        let first_extra_block = contents.limited_blocks(declared).nth(max)?;
        if first_extra_block.header != block.header {
            return None;
        }

        // Where several blocks are allowed, they are a list, in which a repeat can be meant.
        let first = contents.limited_blocks(declared).next()?;
        let removal = if max == 1 { removal_of_copy(self.document, first, block) } else { None };

        let counts = (contents.limited_blocks(declared).count(), max);
        let diagnostic = too_many_blocks::too_many(
            block.header,
            block_type,
            position.block_type,
            counts,
            removal,
        )
        .related(first.header, "first block");

        Some(self.schema.pointed(diagnostic, max_items_origin(declared), "limit defined here"))
    }

    /// Reports siblings with the same labels if the schema requires unique labels.
    pub(super) fn check_unique_labels(
        &self,
        contents: &BodyContents<'t, 's>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let mut first_blocks: HashMap<(&str, Vec<&str>), &Block<'t>> = HashMap::default();

        for (declared, block) in &contents.blocks {
            if block.labels.is_empty() {
                continue;
            }

            let current = declared.alias_of().and_then(|name| contents.declared.block(name));
            let unique_type = current.filter(|it| it.unique_labels().is_some()).unwrap_or(declared);
            let Some(unique_labels) = unique_type.unique_labels() else { continue };

            let key = (&*unique_type.block_type, label_texts(block).collect());
            let Some(first) = first_blocks.get(&key) else {
                first_blocks.insert(key, block);
                continue;
            };

            let header = display_header(&declared.block_type, block);
            let removal = removal_of_copy(self.document, first, block);
            let diagnostic =
                duplicate_labels::duplicate(&header, first.header, block.header, removal).at_most(
                    contents.declared.tolerances.severity_of(Tolerances::DUPLICATE_LABELS),
                );

            let origin = unique_labels.origin.or(unique_type.origin());
            diagnostics.push(self.schema.pointed(
                diagnostic,
                origin,
                "unique labels required here",
            ));
        }
    }
}

/// Returns where the schema limits the number of blocks of a type.
pub(super) fn max_items_origin(declared: &BlockSchema) -> Option<Origin> {
    declared.rules.as_ref().and_then(|rules| rules.max_origin.or(rules.origin))
}

/// Returns the decoded labels of a block.
pub(super) fn label_texts<'b>(block: &'b Block<'_>) -> impl Iterator<Item = &'b str> {
    block.labels.iter().map(|label| &*label.text)
}

/// Formats the header of a block for messages, as in `listener "http"`.
fn display_header(block_type: &str, block: &Block<'_>) -> String {
    let labels: Vec<String> =
        label_texts(block).map(|label| format!("\"{}\"", spelled(label))).collect();
    format!("{block_type} {}", labels.join(" "))
}
