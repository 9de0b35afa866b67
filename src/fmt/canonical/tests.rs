use super::*;
use crate::fmt::{Formatted, Formatter, layout};
use crate::source::file_types::FileType;
use crate::syntax::directives::FMT_MARK;
use crate::syntax::native::Reader;
use crate::tests::helpers::memory::canonical;
use proptest::prelude::*;
use proptest::sample::select;

/// Formats `text`, which must be valid, and checks that the result is stable.
fn formatted(text: &str) -> String {
    let options = Options::default();
    let mut reader = Reader::default();
    assert_eq!(reader.read(text), [], "{text:?}");
    let mut scratch = layout::Scratch::default();
    let out = match canonical(text, options) {
        Ok(out) => out.unwrap_or_else(|| text.to_owned()),
        Err(rejection) => panic!("{rejection}: {text:?}"),
    };

    assert_eq!(reader.read(&out), []);
    if !out.contains(FMT_MARK) {
        assert_eq!(layout::layout(&out, &reader.tokens, &mut scratch).unwrap(), None);
    }
    assert_eq!(canonical(&out, options), Ok(None), "not stable: {out:?}");
    out
}

#[test]
fn formatted_text_is_not_changed() {
    assert_eq!(formatted(""), "");
    assert_eq!(formatted("\n \n"), "");
    assert_eq!(formatted("concept \"a\" {\n}\n"), "concept \"a\" {\n}\n");
}

#[test]
fn tokens_joined_by_the_layout_are_reported() {
    for value in ["2. 0 == source.a", "\"${source.a == 2. 0}\""] {
        let text = format!("rule r {{\n\n\n  match {{\n    where = {value}\n  }}\n}}\n");
        let formatted = Formatter::default().format(&text, FileType::ROOTFORM, Options::default());
        assert_eq!(formatted, Formatted::Rejected(Rejection::Tokens { line: 5 }), "{text}");
    }
}

const LEAVES: &[&str] =
    &["\"a\"", "\"$${a}\"", "\"0\"", "x", "x.y", "1", "1.0", "true", "<<E\na\nE\n"];

/// Expressions in which each `@` stands for another expression.
const FORMS: &[&str] = &[
    "(@)",
    "\"${@}\"",
    "\"a${@}\"",
    "\"${@}a\"",
    "\"${@}${@}\"",
    "\"%{if @}${@}%{endif}\"",
    "[@, @]",
    "@[@]",
    "@ ? @ : @",
    "f(@)",
    "@ == @",
    "true ? @ : @",
    "true ? \"%{if (true)}a%{endif}\" : @",
    "[for v in [{ k = @ }] : v.k][0]",
    "{ k = { j = @ } }.k.j",
    "[for v in @ : v]",
    "{ k = @ }.k",
];

/// Returns values with many wrappers and constants.
pub(super) fn value_source() -> impl Strategy<Value = String> {
    select(LEAVES).prop_map(str::to_owned).prop_recursive(4, 16, 3, |part| {
        (select(FORMS), prop::collection::vec(part, 3)).prop_map(|(form, parts)| {
            parts.iter().fold(form.to_owned(), |text, part| text.replacen('@', part, 1))
        })
    })
}
