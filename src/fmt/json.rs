//! Formatter for JSON: two spaces for each level, one property or element per line. Tokens are
//! never changed.

use crate::diagnostic::Diagnostic;
use crate::source::text::line_break;
use crate::syntax::json::visit_tokens;

/// Formats `text`. Returns `None` if that changes nothing, or the first error of the text.
///
/// All line breaks become the same as the first one.
pub fn format(text: &str) -> Result<Option<String>, Vec<Diagnostic>> {
    let line_break = line_break(text);
    let mut out = Output { text, same: 0, changed: None };
    // A line break and the indentation after it.
    let mut line = line_break.to_owned();
    let mut last = "";
    visit_tokens(text, |span| {
        let token = &text[span.range()];
        let opened = matches!(last, "{" | "[");
        let closes = matches!(token, "}" | "]");
        if opened {
            line.push_str("  ");
        }
        if closes {
            line.truncate(line.len() - 2);
        }
        match (last, token) {
            ("", _) | (_, "," | ":") => {}
            (":", _) => out.push(" "),
            _ if opened && closes => {}
            _ => out.push(&line),
        }
        out.push(token);
        last = token;
    })?;
    out.push(line_break);
    Ok(out.finish())
}

/// Output that is only allocated once it differs from the original text.
struct Output<'t> {
    text: &'t str,
    /// Length of the common start of both texts.
    same: usize,
    changed: Option<String>,
}

impl Output<'_> {
    fn push(&mut self, part: &str) {
        if self.changed.is_none() && self.text[self.same..].starts_with(part) {
            self.same += part.len();
        } else {
            let same = &self.text[..self.same];
            self.changed.get_or_insert_with(|| same.to_owned()).push_str(part);
        }
    }

    fn finish(self) -> Option<String> {
        let longer = self.same < self.text.len();
        self.changed.or_else(|| longer.then(|| self.text[..self.same].to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn laid_out(text: &str) -> String {
        let out = format(text).unwrap().expect("not right yet");
        assert_eq!(format(&out), Ok(None), "not right after one go: {out}");
        out
    }

    #[test]
    fn each_property_or_element_has_its_own_line() {
        assert_eq!(
            laid_out(r#" {"b" :1.50,"a":[ ],"a":{ },"c":[1,"\u0041",{"d":null}]}"#),
            r#"{
  "b": 1.50,
  "a": [],
  "a": {},
  "c": [
    1,
    "\u0041",
    {
      "d": null
    }
  ]
}
"#
        );
    }

    #[test]
    fn scalars_end_with_one_line_break() {
        assert_eq!(laid_out("1"), "1\n");
        assert_eq!(laid_out("\n\"a\"\n\n"), "\"a\"\n");
        assert_eq!(format("null\n"), Ok(None));
        assert_eq!(laid_out("{\n}"), "{}\n");
    }

    #[test]
    fn byte_order_mark_is_removed() {
        assert_eq!(laid_out("\u{feff}{}\n"), "{}\n");
        assert_eq!(laid_out("\u{feff}[1]"), "[\n  1\n]\n");
    }

    #[test]
    fn line_endings_follow_the_first_line() {
        assert_eq!(laid_out("[\r\n1,\n2]\n"), "[\r\n  1,\r\n  2\r\n]\r\n");
        assert_eq!(laid_out("[\n1,\r\n2]\r\n"), "[\n  1,\n  2\n]\n");
        assert_eq!(format("[\r\n  1\r\n]\r\n"), Ok(None));
        assert_eq!(laid_out("[\r1]"), "[\n  1\n]\n", "a lone `\\r` is space, not a line break");
        assert_eq!(laid_out("\n[\r\n]"), "[]\n");
    }

    #[test]
    fn wrong_spaces_of_the_right_length_are_detected() {
        assert_eq!(laid_out("[\n\t\t1\n]\n"), "[\n  1\n]\n");
        assert_eq!(laid_out("{\n  \"a\":\t1\n}\n"), "{\n  \"a\": 1\n}\n");
        assert_eq!(laid_out("[\n  1 ,\n  2\n]\n"), "[\n  1,\n  2\n]\n");
        assert_eq!(laid_out("[\n  1\n]\n\n"), "[\n  1\n]\n");
        assert_eq!(laid_out("[\n  1\n]"), "[\n  1\n]\n");
    }

    #[test]
    fn invalid_text_is_not_changed() {
        for text in ["", " ", "[1", "1]", "[1 2]", "[01]", "{'a': 1}", "[1] // x", "[\"a]", "[a]"] {
            assert!(format(text).is_err(), "{text}");
        }
    }

    #[test]
    fn deep_nesting_does_not_overflow() {
        let deep = "[".repeat(3000) + &"]".repeat(3000);
        assert_eq!(laid_out(&deep).lines().count(), 5999);
        let too_deep = "[".repeat(100_000) + &"]".repeat(100_000);
        assert_eq!(format(&too_deep).unwrap_err()[0].lint, "nesting-too-deep");
    }
}
