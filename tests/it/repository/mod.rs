//! Checks of the sources and dependencies of this project.

mod dependencies;
mod layers;
mod links;
mod manual;
mod mdtest;
mod module_tree;
mod source_structure;
mod sources;
