//! Text in XML.

use super::logs;
use std::fmt::Write as _;

/// Escapes `text` for the value of an attribute. Characters that XML 1.0 does not allow are
/// replaced by U+FFFD.
pub(super) fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&apos;"),
            '\n' => out.push_str("&#10;"),
            '\r' => out.push_str("&#13;"),
            '\t' => out.push_str("&#9;"),
            '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            '\u{7f}'..='\u{9f}' => {
                let _ = write!(out, "&#{};", c as u32);
            }
            _ => out.push(c),
        }
    }
    // These would start commands in the log of a CI service.
    logs::replace_command_brackets(out, "&#91;").replace("::", ":&#58;")
}

#[cfg(test)]
mod tests {
    use super::escaped;

    #[test]
    fn characters_invalid_in_xml_are_replaced() {
        assert_eq!(
            escaped("a < b && \"c\" > 'd'"),
            "a &lt; b &amp;&amp; &quot;c&quot; &gt; &apos;d&apos;"
        );
        assert_eq!(escaped("]]>\r\n\t"), "]]&gt;&#13;&#10;&#9;");
        assert_eq!(escaped("\0\u{1b}[31m\u{ffff}é🦀"), "\u{fffd}\u{fffd}[31m\u{fffd}é🦀");
    }
}
