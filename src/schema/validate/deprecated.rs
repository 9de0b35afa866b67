//! Checks for deprecated attributes and blocks, and fixes that rename them.
//!
//! The *successor* of an item is the sibling that its deprecation message names, such as `listener` in
//! `deprecated = "Use listener instead."`. The item is only renamed if it passes a *trial*: a check as if
//! it had the name of the successor. The diagnostics of a trial are dropped. The sensitive values that
//! it finds stay hidden, because the item is probably meant to be the successor.
//!
//! The rename is safe if the schema declares it with `replaced_by`, unless [`super::pure_renames`] has a doubt.
//!
//! A deprecation that depends on the release of a tool is left to [`crate::schema::tool_deprecation`].

use super::block::label_texts;
use super::name_words::suggest_different_units;
use super::pure_renames::{doubt_about_attribute, doubt_about_block};
use super::successors::{
    mentioned_attribute, mentioned_block, replacements_of, states_replacement,
};
use super::{BodyPosition, SchemaRole, SchemaValidator};
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::{OrRefusal, Refusal, UnsafeReason, refuse_if};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{deprecated_attribute, deprecated_block, quoted_literal};
use crate::schema::block_references::BlockReferences;
use crate::schema::body::with_replacement;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::tolerance::Tolerances;
use crate::schema::{Attribute as AttributeSchema, Block as BlockSchema};
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::syntax::document::{Attribute, Block};
use foldhash::HashSet;

/// A change of the name of a JSON property to another block type.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct PropertyRename {
    name_span: Span,
    /// The address of the new block type in the schema.
    successor: usize,
}

/// A block type, with the type of the block around it.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct NestedBlockType {
    name: String,
    parent: Option<String>,
}

impl<'t, 's> SchemaValidator<'t, 's> {
    pub(super) fn check_deprecated_attribute(
        &mut self,
        declared: &AttributeSchema,
        attribute: &Attribute<'t>,
        contents: &BodyContents<'t, 's>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let Some(message) = declared.deprecation() else { return };
        if contents.declared.tool_deprecation(&declared.name).is_some() {
            return;
        }

        let span = attribute.name.span;
        let replacement = contents.declared.replacements.get(&*declared.name);
        let text = with_replacement(&message.value, replacement.map(|it| &*it.name));
        let mut diagnostic = deprecated_attribute::attribute(span, &declared.name, &text);

        if let Some(successor) = mentioned_attribute(declared, contents.declared)
            && (replacement.is_some() || states_replacement(&text, &successor.name))
            && replacements_of(declared, contents.declared).all(|it| it.further_changes.is_empty())
            && !is_set_twice(attribute, contents)
        {
            let doubt = self.try_attribute_rename(attribute, successor, contents).and_then(|()| {
                if replacement.is_some() {
                    Ok(doubt_about_attribute(declared, successor, contents))
                } else if suggest_different_units(&declared.name, &successor.name) {
                    Err(Refusal::DifferentUnit { name: successor.name.to_string() })
                } else {
                    Ok(Some(UnsafeReason::GuessedReplacement))
                }
            });
            match doubt {
                Ok(doubt) => diagnostic.set_fix(self.rename_fix(span, &successor.name, doubt)),
                Err(refusal) => {
                    self.refusals.insert((diagnostic.lint, diagnostic.span), refusal);
                }
            }
        }

        diagnostics.push(self.schema.pointed(diagnostic, message.origin, "deprecated here"));
    }

    pub(super) fn check_deprecated_block(
        &mut self,
        declared: &BlockSchema,
        block: &Block<'t>,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let Some(message) = declared.deprecation() else { return };
        if contents.declared.tool_deprecation(&declared.block_type).is_some() {
            return;
        }

        let text = with_replacement(&message.value, declared.replacement());
        let mut diagnostic = deprecated_block::block(block.header, &declared.block_type, &text);

        if let Some(successor) = mentioned_block(declared, contents.declared) {
            // The trial runs even if there will be no fix, so that sensitive values are hidden.
            let trial = self.try_block_rename(block, successor, contents, position);

            if declared.replacement().is_some() || states_replacement(&text, &successor.block_type)
            {
                match trial.and_then(|()| self.refuse_if_referenced(declared, position)) {
                    Ok(()) => {
                        let doubt = self.doubt_about_block(declared, successor, contents);
                        let span = block.block_type.span;
                        diagnostic.set_fix(self.rename_fix(span, &successor.block_type, doubt));
                    }
                    Err(refusal) => {
                        self.refusals.insert((diagnostic.lint, diagnostic.span), refusal);
                    }
                }
            }
        }

        diagnostics.push(self.schema.pointed(diagnostic, message.origin, "deprecated here"));
    }

    fn doubt_about_block(
        &self,
        declared: &BlockSchema,
        successor: &BlockSchema,
        contents: &BodyContents<'t, 's>,
    ) -> Option<UnsafeReason> {
        if declared.replacement().is_none() {
            return Some(UnsafeReason::GuessedReplacement);
        }

        // In JSON, the two old properties would get the same name.
        let can_repeat =
            successor.max.is_none() && !has_unique_labels(successor) && !self.document.is_json();
        doubt_about_block(declared, successor, can_repeat, contents, self.schema)
    }

    /// Refuses to rename a block type that the document refers to. Nothing would report the reference afterwards.
    fn refuse_if_referenced(
        &mut self,
        declared: &BlockSchema,
        position: BodyPosition<'_>,
    ) -> OrRefusal<()> {
        let document = self.document;
        let name = declared.block_type.to_string();
        let key =
            NestedBlockType { name: name.clone(), parent: position.block_type.map(str::to_owned) };

        let line = *self.reference_lines.entry(key).or_insert_with(|| {
            let span = BlockReferences::of(document).find(&name, position.block_type)?;
            Some(LineIndex::new(document.text()).position(span.start).line)
        });
        line.map_or(Ok(()), |line| Err(Refusal::ReferencedInSameFile { name, line }))
    }

    /// Runs the trial of `attribute` as `successor`.
    fn try_attribute_rename(
        &mut self,
        attribute: &Attribute<'t>,
        successor: &AttributeSchema,
        contents: &BodyContents<'t, 's>,
    ) -> OrRefusal<()> {
        let name = || successor.name.to_string();
        refuse_if(contents.mentions(&successor.name), Refusal::ReplacementIsSet { name: name() })?;

        let checkpoint = self.notes.checkpoint();
        let mut diagnostics = Vec::new();
        self.check_attribute(successor, attribute, Tolerances::empty(), &mut diagnostics);
        self.notes.forget_undecided_since(checkpoint);

        refuse_if(
            !is_trial_passed(&diagnostics),
            Refusal::InvalidValueOfReplacement { name: name() },
        )
    }

    /// Runs the trial of all blocks that the rename of `block` affects. In JSON, one property can contain several
    /// blocks.
    fn try_block_rename(
        &mut self,
        block: &Block<'t>,
        successor: &BlockSchema,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> OrRefusal<()> {
        if !self.document.is_json() {
            return self.try_single_block(block, successor, contents, position);
        }

        let rename = PropertyRename {
            name_span: block.block_type.span,
            successor: std::ptr::from_ref(successor).addr(),
        };
        if let Some(result) = self.checked_renames.get(&rename) {
            return result.clone();
        }

        let result = self.try_property_rename(block, successor, contents, position);
        self.checked_renames.insert(rename, result.clone());
        result
    }

    /// Runs the trial of each block in the JSON property of `block`, and returns the first failure.
    fn try_property_rename(
        &mut self,
        block: &Block<'t>,
        successor: &BlockSchema,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> OrRefusal<()> {
        // The rename must not create a second property with the name of the successor.
        let name = successor.block_type.to_string();
        let is_taken = contents.blocks(&name).next().is_some();
        let mut result = refuse_if(is_taken, Refusal::ReplacementIsSet { name });

        let blocks_in_property = contents
            .blocks(&block.block_type.text)
            .filter(|other| other.block_type.span == block.block_type.span);
        let mut seen_labels: HashSet<Vec<&str>> = HashSet::default();

        // Check all blocks even after a failure, to find their sensitive values.
        for block in blocks_in_property {
            result = result.and(self.try_single_block(block, successor, contents, position));
            if has_unique_labels(successor) && !seen_labels.insert(label_texts(block).collect()) {
                result = result.and(Err(repeated_labels(successor)));
            }
        }
        result
    }

    /// Runs the trial of `block` as a block of type `successor`.
    fn try_single_block(
        &mut self,
        block: &Block<'t>,
        successor: &BlockSchema,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> OrRefusal<()> {
        let checkpoint = self.notes.checkpoint();
        let diagnostics =
            self.check_body(block.body, successor.body, position.nested(successor, block));
        self.notes.forget_undecided_since(checkpoint);

        check_room_for(block, successor, contents)?;

        let is_valid = is_trial_passed(&diagnostics)
            && successor.labels.accepts(block.labels.len())
            && self.check_labels(successor, block).is_empty();
        refuse_if(
            !is_valid,
            Refusal::InvalidAsReplacement { name: successor.block_type.to_string() },
        )
    }

    /// Returns the fix that replaces the name at `span` with `successor`. A `doubt` makes it unsafe.
    fn rename_fix(&self, span: Span, successor: &str, doubt: Option<UnsafeReason>) -> Fix {
        let name =
            if self.document.is_json() { format!("\"{successor}\"") } else { successor.to_owned() };
        let edit = Edit::replace(span, name);

        // Users can't add `replaced_by` to a built-in schema, so they need no note about it.
        if matches!(self.role, SchemaRole::User) {
            deprecated_attribute::declared_rename(successor, edit, doubt)
        } else {
            deprecated_attribute::replacement(successor, edit)
        }
    }
}

/// Checks whether an `attribute` has a duplicate. Renaming one of the two would hide that error.
fn is_set_twice(attribute: &Attribute<'_>, contents: &BodyContents<'_, '_>) -> bool {
    contents.faults.iter().any(|fault| match fault {
        Fault::DuplicateAttribute { again, .. } => again.name.text == attribute.name.text,
        _ => false,
    })
}

/// Checks whether none of the `diagnostics` of a trial is an error.
fn is_trial_passed(diagnostics: &[Diagnostic]) -> bool {
    const WARNINGS: [&str; 3] =
        [deprecated_attribute::NAME, deprecated_block::NAME, quoted_literal::NAME];
    diagnostics.iter().all(|it| it.severity < Severity::Error || WARNINGS.contains(&it.lint))
}

/// Refuses if the other blocks in the `contents` leave no room for `block` as a `successor`.
fn check_room_for(
    block: &Block<'_>,
    successor: &BlockSchema,
    contents: &BodyContents<'_, '_>,
) -> OrRefusal<()> {
    let name = || successor.block_type.to_string();
    let existing = || contents.blocks(&successor.block_type);

    // All blocks of the old type are renamed, so they are counted together.
    if let Some(max) = successor.max
        && existing().count() + contents.blocks(&block.block_type.text).count() > max
    {
        return Err(if max == 1 && existing().next().is_some() {
            Refusal::ReplacementIsSet { name: name() }
        } else {
            Refusal::TooManyReplacements { name: name(), max }
        });
    }

    if has_unique_labels(successor)
        && existing().any(|other| label_texts(other).eq(label_texts(block)))
    {
        return Err(repeated_labels(successor));
    }
    Ok(())
}

fn repeated_labels(successor: &BlockSchema) -> Refusal {
    Refusal::ReplacementHasLabels { name: successor.block_type.to_string() }
}

fn has_unique_labels(declared: &BlockSchema) -> bool {
    declared.rules.as_ref().is_some_and(|rules| rules.unique_labels.is_some())
}
