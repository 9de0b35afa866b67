//! Fixes for any text. `fixing.rs` lists the properties.

use super::fixing::{check_any, diagnostics};
use crate::source::file_types::FileType;

/// Checks all of these properties for `text`.
pub(crate) fn assert_fixes_are_sound(text: &str) {
    let json = text.trim_start().starts_with(['{', '[']);
    let file_types = if json {
        [FileType::HCL_JSON, FileType::ROOTFORM_JSON]
    } else {
        [FileType::HCL, FileType::ROOTFORM]
    };
    for file_type in file_types {
        if diagnostics(text, file_type).iter().any(|(_, diagnostic)| diagnostic.fix.is_some()) {
            check_any(text, file_type);
        }
    }
}
