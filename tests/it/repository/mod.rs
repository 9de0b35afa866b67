//! Checks of the sources, texts and dependencies of this project.

mod dependencies;
mod plain_english;
mod source_structure;
