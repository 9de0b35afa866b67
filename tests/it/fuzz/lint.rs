//! Lints for a single file in every language, with suppressions: the diagnostics are valid, and
//! their number is proportional to the length of the text.

#![expect(deprecated, reason = "also tests the released functions for single texts")]

use super::sound::diagnostics_are_sound;
use rf_lint::languages::{FileType, Semantics};
use rf_lint::lint::Linter;
use std::cell::RefCell;

thread_local! {
    /// Reused for all texts, to detect state that is left over from the previous text.
    static LINTER: RefCell<Linter> = RefCell::default();
}

/// Checks all of these properties for `text`.
pub fn holds(text: &str) {
    let json = text.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']).starts_with(['{', '[']);
    let file_types = if json {
        [FileType::HCL_JSON, FileType::ROOTFORM_JSON]
    } else {
        [FileType::HCL, FileType::ROOTFORM]
    };
    LINTER.with_borrow_mut(|linter| {
        for file_type in file_types {
            let found = linter.lint(text, file_type);
            assert_eq!(found.index.is_some(), file_type.semantics() == Semantics::Rootform);
            diagnostics_are_sound(text, &found.diagnostics);
            let all = found.diagnostics.len();
            let kept = found.apply(|_| true, true);
            diagnostics_are_sound(text, &kept);
            let count = |word: &str| text.matches(word).count();
            assert!(kept.len() <= all + count("allow") * text.len().max(1));
        }
    });
}
