//! Checks a deprecated item as if it had the name of its successor. It's only renamed if it passes this *trial*.
//!
//! The diagnostics of a trial are dropped. The sensitive values that it finds stay hidden, because the item is probably
//! meant to be the successor.

use super::{BodyPosition, SchemaRole, SchemaValidator};
use crate::diagnostic::refusal::{OrRefusal, Refusal, refuse_if};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{
    deprecated_attribute, deprecated_block, missing_attribute, quoted_literal, too_few_blocks,
};
use crate::schema::rules::BodySource;
use crate::schema::tolerance::Tolerances;
use crate::schema::{Attribute as AttributeSchema, Block as BlockSchema};
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::syntax::document::{Attribute, Block, ItemNames};
use std::rc::Rc;

impl<'t> SchemaValidator<'t, '_> {
    pub(super) fn try_attribute(
        &mut self,
        attribute: &Attribute<'t>,
        successor: &AttributeSchema,
    ) -> OrRefusal<()> {
        let checkpoint = self.notes.checkpoint();
        let mut diagnostics = Vec::new();
        self.check_attribute(successor, attribute, Tolerances::empty(), &mut diagnostics);
        self.notes.forget_undecided_since(checkpoint);

        let name = successor.name.to_string();
        refuse_if(diagnostics.iter().any(is_error), Refusal::InvalidValueOfReplacement { name })
    }

    /// Runs the trial of a `block`, whose body has these `diagnostics` under its `declared` type.
    pub(super) fn try_block(
        &mut self,
        (declared, block): &(&BlockSchema, Block<'t>),
        diagnostics: &Rc<Vec<Diagnostic>>,
        successor: &BlockSchema,
        position: BodyPosition<'_>,
    ) -> OrRefusal<()> {
        let is_same_body = declared.body == successor.body;
        let trial = if is_same_body {
            Rc::clone(diagnostics)
        } else {
            self.try_body(block, successor, position.nested(successor, block))
        };

        let has_valid_labels = successor.labels.accepts(block.labels.len())
            && self.check_labels(successor, block).is_empty();
        let name = successor.block_type.to_string();
        refuse_if(!has_valid_labels, Refusal::InvalidLabelsOfReplacement { name })?;

        // A `ref` says that the program rejects the same code under both names. An inherited body is only assumed to fit.
        let shares_errors = is_same_body
            && declared.alias_of().is_some()
            && declared.body_source() == BodySource::Declared;
        if shares_errors {
            return Ok(());
        }

        let error = trial.iter().find(|diagnostic| is_error(diagnostic));
        error.map_or(Ok(()), |error| Err(self.name_obstacle(error, diagnostics, successor)))
    }

    fn try_body(
        &mut self,
        block: &Block<'t>,
        successor: &BlockSchema,
        position: BodyPosition<'_>,
    ) -> Rc<Vec<Diagnostic>> {
        // The callback of a built-in language has to see each body under its real path, so nothing is cached for it.
        let depth = usize::from(!matches!(self.role, SchemaRole::BuiltInFile(_)));
        let checkpoint = self.notes.checkpoint();

        self.trial_depth += depth;
        let diagnostics = self.check_body(block.body, successor.body, position);
        self.trial_depth -= depth;

        self.notes.forget_undecided_since(checkpoint);
        diagnostics
    }

    /// Returns the refusal for an `error` of a trial. It names the item unless the error is `reported` anyway.
    fn name_obstacle(
        &self,
        error: &Diagnostic,
        reported: &[Diagnostic],
        successor: &BlockSchema,
    ) -> Refusal {
        let name = successor.block_type.to_string();
        let lines = self.lines.get_or_init(|| LineIndex::new(self.document.text()));
        let line = lines.position(error.span.start).line;

        let is_same_error = |other: &Diagnostic| {
            (other.lint, other.span) == (error.lint, error.span)
                && other.subjects().eq(error.subjects())
        };
        if reported.iter().any(is_same_error) {
            return Refusal::InvalidAsReplacement { name, line };
        }
        if [missing_attribute::NAME, too_few_blocks::NAME].contains(&error.lint)
            && let Some(item) = error.subjects().next()
        {
            return Refusal::MissingInReplacement { name, item: item.to_owned(), line };
        }
        Refusal::InvalidInReplacement { name, item: self.item_name_at(error.span), line }
    }

    fn item_name_at(&self, span: Span) -> String {
        if let Some(item) = self.document.native_item_at(span) {
            return item.name().into_owned();
        }

        let names = ItemNames::new(Some(self.document)).around(span.start);
        names.last().map_or_default(|name| self.document.text()[name.range()].to_owned())
    }
}

pub(super) fn is_error(diagnostic: &Diagnostic) -> bool {
    const WARNINGS: [&str; 3] =
        [deprecated_attribute::NAME, deprecated_block::NAME, quoted_literal::NAME];
    diagnostic.severity >= Severity::Error && !WARNINGS.contains(&diagnostic.lint)
}
