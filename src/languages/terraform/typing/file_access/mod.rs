//! Finds the files that `file`, `templatefile`, `fileset`, and similar functions read.

mod copied_files;
pub(crate) mod directories;
pub(super) mod fileset;
pub(super) mod read_files;
