//! Writes strings as quoted literals.

use super::invisible_chars::is_unseen;
use std::fmt::Write as _;

/// Returns `string` as a quoted literal. Invisible characters and line breaks are escaped.
pub(crate) fn in_quotes(string: &str) -> String {
    let mut literal = String::with_capacity(string.len() + 2);
    literal.push('"');

    let mut chars = string.chars().peekable();
    let mut previous = '"';
    while let Some(c) = chars.next() {
        match c {
            '"' | '\\' => literal.extend(['\\', c]),
            '\t' => literal.push_str("\\t"),
            '\r' => literal.push_str("\\r"),
            '\n' => literal.push_str("\\n"),
            // `${` becomes `$${`, and `%{` becomes `%%{`.
            '$' | '%' if chars.peek() == Some(&'{') => literal.extend([c, c]),
            ' '..='~' => literal.push(c),
            // Joiners are part of the spelling of some words and emoji.
            '\u{200c}' | '\u{200d}' if !previous.is_ascii() => literal.push(c),
            c if c.is_control() || is_unseen(c) => {
                let code = u32::from(c);
                // Writing to a string cannot fail.
                let _ = match code {
                    ..0x10000 => write!(literal, "\\u{code:04x}"),
                    _ => write!(literal, "\\U{code:08x}"),
                };
            }
            c => literal.push(c),
        }
        previous = c;
    }

    literal.push('"');
    literal
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn template_markers_and_quotes_are_escaped() {
        assert_eq!(in_quotes("a\"b\\c"), r#""a\"b\\c""#);
        assert_eq!(in_quotes("${x} %{ if $ % {}"), r#""$${x} %%{ if $ % {}""#);
        assert_eq!(in_quotes("é🦀\t\r\0\u{7f}\u{85}"), "\"é🦀\\t\\r\\u0000\\u007f\\u0085\"");
    }

    #[test]
    fn invisible_characters_are_escaped_except_joiners() {
        assert_eq!(
            in_quotes("a\u{202e}b\u{200b}\u{feff}\u{e0041}\u{2028}"),
            r#""a\u202eb\u200b\ufeff\U000e0041\u2028""#
        );
        assert_eq!(in_quotes("\u{200d}a\u{200c}"), r#""\u200da\u200c""#);
        let joined = "می\u{200c}خواهم 👩\u{200d}🚀";
        assert_eq!(in_quotes(joined), format!("\"{joined}\""));
    }
}
