//! The failure of a step of a migration, with the place in the code that causes it.

use super::item::{name_span, setting_name};
use crate::diagnostic::refusal::{ItemProblem, MigrationRefusal, Refusal};
use crate::diagnostic::{Diagnostic, Location};
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Node;

/// The result of a step of a migration.
pub(super) type MigrationResult<T> = Result<T, MigrationError>;

/// The reason why a diagnostic gets no fix from a migration.
#[derive(Clone)]
pub(super) enum MigrationError {
    /// There is no migration for the subject of the diagnostic.
    NoMigration,
    /// There is a migration, but the code prevents it.
    Obstacle { refusal: Refusal, place: Option<(FileId, Span)> },
}

impl MigrationError {
    /// Returns an obstacle that has no place in the code.
    pub(super) fn new(refusal: impl Into<Refusal>) -> Self {
        Self::Obstacle { refusal: refusal.into(), place: None }
    }

    /// Returns an obstacle that is due to the code at `span`.
    pub(super) fn at(file: FileId, span: Span, refusal: impl Into<Refusal>) -> Self {
        Self::Obstacle { refusal: refusal.into(), place: Some((file, span)) }
    }

    /// Returns an obstacle that is due to an attribute or a block.
    pub(super) fn for_item(item: Node<'_>, problem: ItemProblem) -> Self {
        let refusal = MigrationRefusal::Item { name: setting_name(item).into_owned(), problem };
        Self::at(item.file, name_span(item), refusal)
    }

    /// Returns the error for syntax that would take guesswork to rewrite, such as a block in one line.
    pub(super) fn unusual_form(item: Node<'_>) -> Self {
        Self::for_item(item, ItemProblem::UnusualForm)
    }

    pub(super) fn overlapping_edits() -> Self {
        Self::new(MigrationRefusal::OverlappingEdits)
    }

    pub(super) fn is_obstacle(&self) -> bool {
        matches!(self, Self::Obstacle { .. })
    }

    /// Returns this error if it is an obstacle, and otherwise `other`.
    pub(super) fn or(self, other: Self) -> Self {
        if self.is_obstacle() { self } else { other }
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
        let Self::Obstacle { place: Some((obstacle_file, span)), .. } = *self else { return };

        let is_already_shown = obstacle_file == file && span.overlaps(diagnostic.span);
        if !is_already_shown {
            diagnostic.add_related(locate(obstacle_file, span), "this prevents an automatic fix");
        }
    }
}

/// Gives a reason to a step that can only fail because of the way in which an item is written.
pub(super) trait OrUnusualForm<T> {
    /// Turns `None` into [`MigrationError::unusual_form`].
    fn or_unusual_form(self, item: Node<'_>) -> MigrationResult<T>;
}

impl<T> OrUnusualForm<T> for Option<T> {
    fn or_unusual_form(self, item: Node<'_>) -> MigrationResult<T> {
        self.ok_or_else(|| MigrationError::unusual_form(item))
    }
}
