//! Checks each kind of block and its meta-arguments.

pub(crate) mod bodies;
pub(crate) mod calls;
pub(crate) mod custom_lints;
mod flags;
mod ignored_changes;
pub(crate) mod remote_state;
pub(crate) mod repetition;
pub(super) mod resources;
pub(crate) mod template_source;
pub(super) mod test_files;
pub(crate) mod variables;
