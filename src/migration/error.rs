//! The failure of a step of a migration, with the place in the code that causes it.

use super::setting::{name_of, name_span};
use crate::diagnostic::refusal::{ItemProblem, MigrationRefusal, Refusal};
use crate::diagnostic::{Diagnostic, Location};
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Node;

/// The result of a step of a migration.
pub(super) type Attempt<T> = Result<T, MigrationError>;

#[derive(Clone)]
pub(super) enum MigrationError {
    /// No migration is for the subject.
    NoMigration,
    /// One is, but the code prevents it.
    Obstacle { refusal: Refusal, place: Option<(FileId, Span)> },
}

impl MigrationError {
    pub(super) fn new(refusal: impl Into<Refusal>) -> Self {
        Self::Obstacle { refusal: refusal.into(), place: None }
    }

    pub(super) fn at(place: (FileId, Span), refusal: impl Into<Refusal>) -> Self {
        Self::Obstacle { refusal: refusal.into(), place: Some(place) }
    }

    /// Returns an error that is due to an attribute or a block.
    pub(super) fn of(item: Node<'_>, problem: ItemProblem) -> Self {
        Self::at(
            (item.file, name_span(item)),
            MigrationRefusal::Item { name: name_of(item).into_owned(), problem },
        )
    }

    /// Returns the error for syntax that would take guesswork to rewrite, such as a block in one line.
    pub(super) fn form_of(item: Node<'_>) -> Self {
        Self::of(item, ItemProblem::UnusualForm)
    }

    pub(super) fn overlap() -> Self {
        Self::new(MigrationRefusal::OverlappingEdits)
    }

    /// Returns the first of two errors that has a reason.
    pub(super) fn or(self, other: Self) -> Self {
        if matches!(self, Self::NoMigration) { other } else { self }
    }

    pub(super) fn refusal(&self) -> Refusal {
        match self {
            Self::NoMigration => MigrationRefusal::Unknown.into(),
            Self::Obstacle { refusal, .. } => refusal.clone(),
        }
    }

    /// Adds the place of the obstacle to a diagnostic in `file`, unless the diagnostic already points to it.
    pub(super) fn add_place(
        &self,
        diagnostic: &mut Diagnostic,
        file: FileId,
        locate: impl Fn(FileId, Span) -> Location,
    ) {
        if let Self::Obstacle { place: Some((other_file, span)), .. } = *self
            && (other_file != file || !span.overlaps(diagnostic.span))
        {
            diagnostic.add_related(locate(other_file, span), "this prevents a fix");
        }
    }
}

/// Gives a reason to a step that can only fail because of the way in which an item is written.
pub(super) trait OrRefuse<T> {
    fn or_refuse(self, item: Node<'_>) -> Attempt<T>;
}

impl<T> OrRefuse<T> for Option<T> {
    fn or_refuse(self, item: Node<'_>) -> Attempt<T> {
        self.ok_or_else(|| MigrationError::form_of(item))
    }
}
