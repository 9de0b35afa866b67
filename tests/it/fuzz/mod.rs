//! Properties of every text, valid or not. They are shared by the fuzz targets in `fuzz/` and the
//! test of their corpus. Each one is a function that takes a text and panics if the property does
//! not hold.
//!
//! These modules only use this crate and its dependencies, so that the fuzz targets build quickly.
#![allow(unreachable_pub, reason = "the library of the fuzz targets makes this module public")]

pub mod canonical;
pub mod comments;
pub mod config;
pub mod constant;
pub mod fix;
pub mod fixing;
pub mod json;
pub mod layout;
pub mod lint;
pub mod report;
pub mod root;
pub mod schema;
mod sound;
pub mod style;
pub mod syntax;
pub mod terraform;
pub mod tree;

/// Property with the name of its fuzz target, which is also the name of its corpus file.
pub type Property = (&'static str, fn(&str));

/// All properties.
pub const PROPERTIES: [Property; 14] = [
    ("syntax", syntax::holds),
    ("tree", tree::holds),
    ("layout", layout::holds),
    ("style", style::holds),
    ("canonical", canonical::holds),
    ("json", json::holds),
    ("lint", lint::holds),
    ("root", root::holds),
    ("terraform", terraform::holds),
    ("fix", fix::holds),
    ("report", report::holds),
    ("config", config::holds),
    ("schema", schema::holds),
    ("constant", constant::holds),
];

/// Separator between the files in a text that represents several files.
const FILE_SEPARATOR: char = '\0';
