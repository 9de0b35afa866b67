//! Validation of the labels in `presentation.json`.

use crate::languages::rootform::value::MAX_LABEL;

/// Returns why `text` is not a valid label, or `None` if it is valid.
pub(super) fn fault(text: &str) -> Option<&'static str> {
    let controls_direction = |c: char| {
        matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}')
            || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let is_link = |word: &str| word.contains("://") || word.starts_with("www.");

    if text.trim().is_empty() {
        Some("it must not be empty")
    } else if text.trim().len() < text.len() {
        Some("remove the spaces around it")
    } else if text.len() > MAX_LABEL {
        Some("it must have at most 256 bytes")
    } else if text.chars().any(|c| c.is_control() || controls_direction(c)) {
        Some("control characters are not allowed")
    } else if text.contains(['<', '>', '`']) || text.contains("](") {
        Some("markup is not allowed")
    } else if text.split_whitespace().any(is_link) {
        Some("URLs are not allowed")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::fault;

    #[test]
    fn labels_are_short_plain_text() {
        for good in ["Subnet", "Réseau privé (EU) & more", &"x".repeat(256)] {
            assert_eq!(fault(good), None, "{good}");
        }
        for (bad, reason) in [
            ("", "it must not be empty"),
            (" \u{a0}", "it must not be empty"),
            ("Subnet ", "remove the spaces around it"),
            (&"x".repeat(257), "it must have at most 256 bytes"),
            ("a\nb", "control characters are not allowed"),
            ("a\u{202e}b", "control characters are not allowed"),
            ("<b>Subnet</b>", "markup is not allowed"),
            ("[Subnet](x)", "markup is not allowed"),
            ("see https://example.com", "URLs are not allowed"),
        ] {
            assert_eq!(fault(bad), Some(reason), "{bad:?}");
        }
    }
}
