//! Checks of the sources and dependencies of this project.

mod dependencies;
mod manual;
mod mdtest;
mod source_structure;
