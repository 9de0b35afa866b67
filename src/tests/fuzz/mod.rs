//! Properties of every text, valid or not. They are shared by the fuzz targets in `fuzz/` and the
//! test of their corpus. Each one is a function that takes a text and panics if the property does
//! not hold.
//!
//! The fuzz targets compile these modules as a part of the library, so they can't use dev-dependencies.

mod canonical;
pub(crate) mod comments;
mod config;
mod constant;
mod fix;
pub(crate) mod fixing;
pub(crate) mod json;
mod layout;
mod lint;
mod report;
mod root;
mod schema;
#[path = "../../../tests/it/helpers/sound.rs"]
mod sound;
pub(crate) mod style;
mod syntax;
mod terraform;
mod tree;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::apply;
use crate::span::Span;

/// Property with the name of its fuzz target, which is also the name of its corpus file.
pub(crate) type Property = (&'static str, fn(&str));

/// All properties.
pub(crate) const PROPERTIES: [Property; 14] = [
    ("syntax", syntax::assert_text_is_parsed),
    ("tree", tree::assert_trees_fit_text),
    ("layout", layout::assert_layout_keeps_tokens),
    ("style", style::assert_full_style_is_stable),
    ("canonical", canonical::assert_canonical_form_is_stable),
    ("json", json::assert_json_follows_rfc),
    ("lint", lint::assert_diagnostics_are_valid),
    ("root", root::assert_roots_are_checked),
    ("terraform", terraform::assert_modules_are_checked),
    ("fix", fix::assert_fixes_are_sound),
    ("report", report::assert_reports_are_valid),
    ("config", config::assert_config_is_read),
    ("schema", schema::assert_schemas_load),
    ("constant", constant::assert_constants_evaluate),
];

/// Separator between the files in a text that represents several files.
const FILE_SEPARATOR: char = '\0';
