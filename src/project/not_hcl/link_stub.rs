//! Symlinks that were checked out as plain files. By default, Git for Windows writes the target of a link as the only
//! line of such a file.

use crate::db::{Files, parent};
use std::path::Path;

/// Maximum length of a path that is looked up.
const MAX_LENGTH: usize = 1024;

/// Returns the `text` of the file at `path` if it is just the relative path of another file.
pub(crate) fn target_of_link_stub<'t>(
    path: &Path,
    text: &'t str,
    files: Files<'_>,
) -> Option<&'t str> {
    let line = text.trim_end();
    if line.len() > MAX_LENGTH || line.contains('\n') || Path::new(line).has_root() {
        return None;
    }

    let target = files.file(parent(path), line)?;
    (target != path).then_some(line)
}
