//! `byte-order-mark`: a U+FEFF character at the start of a file.
//!
//! ```text
//! <U+FEFF>name = "web"
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::interface::TextPass;
use crate::lint::declare_lint;
use crate::span::Span;

declare_lint! {
    name: "byte-order-mark",
    group: Style,
    summary: "byte-order mark at the start of a file",
    languages: [All],
    fix: Safe,
    passes: [TextPass(check)],
}

const MARK: char = '\u{feff}';

/// Reports a byte order mark at the start of `text`. Elsewhere, the character is text or a syntax
/// error.
pub(crate) fn check(text: &str, _protected: &[Span], out: &mut Vec<Diagnostic>) {
    if !text.starts_with(MARK) {
        return;
    }

    let span = Span::new(0, MARK.len_utf8());
    let diagnostic = Diagnostic::new(NAME, span, "the file starts with a byte-order mark (U+FEFF)")
        .label("invisible character")
        .fix(Fix::safe("remove it", [Edit::delete(span)]));
    out.push(diagnostic);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;

    #[test]
    fn only_a_mark_at_the_start_is_reported() {
        let mut out = Vec::new();
        check("a = \"\u{feff}\"\n", &[], &mut out);
        check("", &[], &mut out);
        assert_eq!(out, []);
    }

    #[test]
    fn fix_removes_only_the_first_mark() {
        let text = "\u{feff}a = \"\u{feff}\"\r\n";
        let mut out = Vec::new();
        check(text, &[], &mut out);
        let fix = out[0].fix.as_ref().unwrap();
        assert_eq!(apply(text, &fix.edits).unwrap(), "a = \"\u{feff}\"\r\n");
    }
}
