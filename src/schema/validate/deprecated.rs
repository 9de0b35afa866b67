//! Checks for deprecated attributes and blocks, and fixes that rename them.
//!
//! The *successor* of an item is the sibling that its `replaced_by` or its message names, like `listener` in
//! `deprecated = "Use listener instead."`. The item is renamed if its [neighbors](super::neighbors) leave room for that
//! name, and it passes a [trial](super::trials).
//!
//! The rename of an [alias](crate::schema::aliases) is safe, unless [`super::pure_renames`] has a doubt. The project then
//! looks for mentions of the old name, which can be in other files.
//!
//! A deprecation that depends on the release of a tool is left to [`crate::schema::tool_deprecation`].

use super::neighbors::Neighbors;
use super::pure_renames::doubt_about_attribute;
use super::successors::{mentioned_attribute, mentioned_block, states_replacement};
use super::{BodyPosition, SchemaRole, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::{OrRefusal, Refusal, UnsafeReason, refuse_if};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::schema::body::with_replacement;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::name_words::suggest_different_units;
use crate::schema::{Attribute as AttributeSchema, Block as BlockSchema, Body};
use crate::span::Span;
use crate::syntax::document::{Attribute, Block};
use std::rc::Rc;

impl<'t, 's> SchemaValidator<'t, 's> {
    pub(super) fn check_deprecated_attribute(
        &mut self,
        declared: &'s AttributeSchema,
        attribute: &Attribute<'t>,
        neighbors: &Neighbors<'_, 't, 's>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let Some(message) = declared.deprecation() else { return };
        let parent = neighbors.contents.declared;
        if parent.tool_deprecation(&declared.name).is_some() {
            return;
        }

        let replacement = declared.replacement().map(|replacement| &*replacement.name);
        let text = with_replacement(&message.value, replacement);
        let mut diagnostic =
            deprecated_attribute::attribute(attribute.name.span, &declared.name, &text);

        if let Some(successor) = mentioned_attribute(declared, parent)
            && (declared.alias_of().is_some()
                || (replacement.is_none() && states_replacement(&text, &successor.name)))
            && !is_set_twice(attribute, neighbors.contents)
        {
            let rename = self.rename_attribute(declared, attribute, successor, neighbors);
            self.attach(rename, &mut diagnostic);
        }

        diagnostics.push(self.schema.pointed(diagnostic, message.origin, "deprecated here"));
    }

    /// Reports a deprecated block, with the result of [`Self::rename_blocks`].
    #[inline]
    pub(super) fn check_deprecated_block(
        &self,
        declared: &BlockSchema,
        block: &Block<'t>,
        parent: &Body,
        rename: Option<&OrRefusal<Fix>>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        let Some(message) = declared.deprecation() else { return };
        if parent.tool_deprecation(&declared.block_type).is_some() {
            return;
        }

        let text = with_replacement(&message.value, declared.replacement());
        let mut diagnostic = deprecated_block::block(block.header, &declared.block_type, &text);
        if let Some(rename) = rename {
            self.attach(rename.clone(), &mut diagnostic);
        }

        diagnostics.push(self.schema.pointed(diagnostic, message.origin, "deprecated here"));
    }

    /// Returns the fix for `blocks` that share one name in the text, if their type has a successor. `results` are the
    /// diagnostics of their bodies.
    pub(super) fn rename_blocks(
        &mut self,
        blocks: &[(&'s BlockSchema, Block<'t>)],
        results: &[Rc<Vec<Diagnostic>>],
        neighbors: &Neighbors<'_, 't, 's>,
        position: BodyPosition<'_>,
    ) -> Option<OrRefusal<Fix>> {
        let (declared, first) = blocks.first()?;
        let message = &declared.deprecation()?.value;
        let parent = neighbors.contents.declared;
        if parent.tool_deprecation(&declared.block_type).is_some() {
            return None;
        }
        let successor = mentioned_block(declared, parent)?;

        // All trials run even if there will be no fix, so that sensitive values are hidden.
        let mut verdict = Ok(());
        for (block, diagnostics) in blocks.iter().zip(results) {
            let trial = self.try_block(block, diagnostics, successor, position);
            verdict =
                verdict.and_then(|()| neighbors.check_room_for(&block.1, successor)).and(trial);
        }

        let is_alias = declared.alias_of().is_some();
        if !is_alias && !states_replacement(message, &successor.block_type) {
            return None;
        }

        Some(verdict.map(|()| {
            let doubt = if is_alias {
                self.doubt_about_blocks(blocks, successor, neighbors, position)
            } else {
                Some(UnsafeReason::GuessedReplacement)
            };
            self.rename_fix(first.block_type.span, &successor.block_type, doubt)
        }))
    }

    fn rename_attribute(
        &mut self,
        declared: &'s AttributeSchema,
        attribute: &Attribute<'t>,
        successor: &'s AttributeSchema,
        neighbors: &Neighbors<'_, 't, 's>,
    ) -> OrRefusal<Fix> {
        let name = || successor.name.to_string();
        let is_taken = neighbors.contents.mentions(&successor.name);
        refuse_if(is_taken, Refusal::ReplacementIsSet { name: name() })?;
        self.try_attribute(attribute, successor)?;

        let doubt = if declared.alias_of().is_some() {
            doubt_about_attribute(declared, successor, neighbors)
        } else if suggest_different_units(&declared.name, &successor.name) {
            return Err(Refusal::DifferentUnit { name: name() });
        } else {
            Some(UnsafeReason::GuessedReplacement)
        };
        Ok(self.rename_fix(attribute.name.span, &successor.name, doubt))
    }

    /// Returns the fix that replaces the name at `span` with `successor`. A `doubt` makes it unsafe.
    fn rename_fix(&self, span: Span, successor: &str, doubt: Option<UnsafeReason>) -> Fix {
        let name =
            if self.document.is_json() { format!("\"{successor}\"") } else { successor.to_owned() };
        let edit = Edit::replace(span, name);

        // Users can't add `replaced_by` to a built-in schema, so they need no note about it.
        if matches!(self.role, SchemaRole::User(_)) {
            deprecated_attribute::schema_rename(successor, edit, doubt)
        } else {
            deprecated_attribute::replacement(successor, edit)
        }
    }

    fn attach(&self, rename: OrRefusal<Fix>, diagnostic: &mut Diagnostic) {
        match rename {
            Ok(fix) => diagnostic.set_fix(fix),
            Err(refusal) if matches!(self.role, SchemaRole::User(_)) => {
                diagnostic.refuse_fix(refusal);
            }
            Err(_) => {}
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
