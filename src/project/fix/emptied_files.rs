//! The files in which fixes have left no code. `rf` names these files, but does not delete them.

use crate::project::{Fixes, Text};
use crate::source::text::strip_bom;
use crate::syntax::comments::without_comments;
use std::path::Path;

impl Fixes {
    /// Returns the files that had code before the fixes, and have at most comments after them.
    pub(crate) fn emptied_files(&self) -> impl Iterator<Item = &Path> {
        self.changes
            .iter()
            .filter(|change| !has_code(&change.after) && has_code(&change.before))
            .map(|change| change.path.as_path())
    }
}

fn has_code(text: &Text) -> bool {
    !without_comments(strip_bom(&text.text)).trim().is_empty()
}
