//! Checks of the sources and dependencies of this project.

mod dependencies;
mod source_structure;
