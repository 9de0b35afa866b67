//! Formatter for JSON: two spaces for each level, one property or element per line. Tokens are
//! never changed.

use super::Formatted;
use super::checks::check_size;
use crate::span::Span;
use crate::syntax::edit::line_break;
use crate::syntax::json::visit_tokens;

const INDENT: &str = "  ";

/// Formats `text`. If it is invalid, only its first error is returned.
///
/// All line breaks become the same as the first one.
pub(crate) fn format(text: &str) -> Formatted {
    let line_break = line_break(text);
    let mut printer = JsonPrinter {
        output: LazyOutput { original: text, same_length: 0, changed: None },
        new_line: line_break.to_owned(),
        previous: None,
    };

    let mut size = Ok(());
    let print = |span: Span| {
        if size.is_ok() {
            printer.print(&text[span.range()]);
            size = check_size(text, printer.output.changed.as_ref().map_or(0, String::len));
        }
    };
    if let Err(errors) = visit_tokens(text, print) {
        return Formatted::Invalid(errors);
    }

    printer.output.push(line_break);
    Formatted::from_result(size.map(|()| printer.output.finish()))
}

/// A writer of tokens that puts the right white space between them.
struct JsonPrinter<'t> {
    output: LazyOutput<'t>,
    /// A line break, followed by the current indentation.
    new_line: String,
    previous: Option<&'t str>,
}

impl<'t> JsonPrinter<'t> {
    fn print(&mut self, token: &'t str) {
        let follows_opening = matches!(self.previous, Some("{" | "["));
        let is_closing = matches!(token, "}" | "]");
        if follows_opening {
            self.new_line.push_str(INDENT);
        }
        if is_closing {
            self.new_line.truncate(self.new_line.len() - INDENT.len());
        }

        match (self.previous, token) {
            (None, _) | (_, "," | ":") => {}
            (Some(":"), _) => self.output.push(" "),
            // `{}` and `[]` stay on one line.
            _ if follows_opening && is_closing => {}
            _ => self.output.push(&self.new_line),
        }
        self.output.push(token);
        self.previous = Some(token);
    }
}

/// Output that is only allocated once it differs from the original text.
struct LazyOutput<'t> {
    original: &'t str,
    /// The length of the common start of the output and the original.
    same_length: usize,
    /// The whole output, once it differs.
    changed: Option<String>,
}

impl LazyOutput<'_> {
    fn push(&mut self, part: &str) {
        if let Some(changed) = &mut self.changed {
            changed.push_str(part);
        } else if self.original[self.same_length..].starts_with(part) {
            self.same_length += part.len();
        } else {
            self.changed = Some([&self.original[..self.same_length], part].concat());
        }
    }

    /// Returns the output, or `None` if it is equal to the original.
    fn finish(self) -> Option<String> {
        if self.changed.is_none() && self.same_length < self.original.len() {
            return Some(self.original[..self.same_length].to_owned());
        }
        self.changed
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::helpers::memory::lay_out_json;

    fn laid_out(text: &str) -> String {
        let out = lay_out_json(text).unwrap().expect("the text is formatted already");
        assert_eq!(lay_out_json(&out), Ok(None), "not stable: {out}");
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
        assert_eq!(lay_out_json("null\n"), Ok(None));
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
        assert_eq!(lay_out_json("[\r\n  1\r\n]\r\n"), Ok(None));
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
            assert!(lay_out_json(text).is_err(), "{text}");
        }
    }

    #[test]
    fn deep_nesting_does_not_overflow() {
        let deep = "[".repeat(256) + &"]".repeat(256);
        assert_eq!(laid_out(&deep).lines().count(), 511);
        let too_deep = "[".repeat(100_000) + &"]".repeat(100_000);
        assert_eq!(lay_out_json(&too_deep).unwrap_err()[0].lint, "nesting-too-deep");
    }
}
