//! JSON: the parser accepts exactly the texts that RFC 8259 allows. Formatting is idempotent and
//! keeps every token, and therefore the order, duplicates and spelling.

use super::sound::diagnostics_are_sound;
use crate::syntax::json::{Dialect, duplicates, parse};
use crate::tests::helpers::memory::lay_out_json;
use serde::de::IgnoredAny;

/// Checks all of these properties for `text`.
pub(crate) fn assert_json_follows_rfc(text: &str) {
    let json = text.trim_prefix('\u{feff}');
    let valid = serde_json::from_str::<IgnoredAny>(json).is_ok();
    let formatted = lay_out_json(text);
    match parse(text) {
        Err(errors) => {
            assert!(!valid || errors[0].lint == "nesting-too-deep", "{errors:?}");
            diagnostics_are_sound(text, &errors);
            assert_eq!(formatted, Err(errors));
        }
        Ok(document) => {
            assert!(valid);
            for dialect in [Dialect::Hcl, Dialect::Rootform] {
                diagnostics_are_sound(text, &duplicates(text, &document, dialect));
            }
            let changed = formatted.expect("it is read without fault");
            let out = changed.as_deref().unwrap_or(text);
            assert_ne!(changed.as_deref(), Some(text), "said to be changed");
            assert_eq!(lay_out_json(out), Ok(None), "laid out twice is not laid out once: {out:?}");
            assert_eq!(packed(out), packed(text));
            assert!(out.lines().all(|line| !line.ends_with([' ', '\t'])), "{out:?}");
        }
    }
}

/// Returns the text without whitespace, both between tokens and in strings.
fn packed(text: &str) -> String {
    text.trim_start_matches('\u{feff}').split([' ', '\n', '\r', '\t']).collect()
}
