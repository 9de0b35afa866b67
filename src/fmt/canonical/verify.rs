//! Compares a formatted text with the original: each item must have the same comments and the same
//! meaning.

use super::Rejection;
use super::shape::{BodyShape, ItemShape, json_shape, native_shape};
use crate::fmt::document::TokenDocument;
use crate::syntax::document::Document;
use std::borrow::Cow;

/// Checks that `after` has the same comments and meaning as `before`.
pub(in crate::fmt) fn check(
    before: &TokenDocument,
    after: &TokenDocument,
) -> Result<(), Rejection> {
    check_body(&native_shape(before), &native_shape(after), &[])
}

/// Like [`check`], for Rootform sources in JSON.
pub(super) fn check_json(before: Document<'_>, after: Document<'_>) -> Result<(), Rejection> {
    check_body(&json_shape(before), &json_shape(after), &[])
}

/// Compares the bodies of the block with this `header`, which is empty for the file.
fn check_body<'a>(
    before: &BodyShape<'a>,
    after: &BodyShape<'a>,
    header: &[Cow<'_, str>],
) -> Result<(), Rejection> {
    if before.items.len() != after.items.len() {
        return Err(Rejection::Meaning { item: header.join(" ") });
    }
    if before.comments != after.comments {
        return Err(Rejection::Comments { item: header.join(" ") });
    }

    for (before, after) in before.items.iter().zip(&after.items) {
        check_item(before, after)?;
    }
    Ok(())
}

fn check_item<'a>(before: &ItemShape<'a>, after: &ItemShape<'a>) -> Result<(), Rejection> {
    let header = &before.header;
    if before.comments != after.comments {
        return Err(Rejection::Comments { item: header.join(" ") });
    }
    if before.header != after.header
        || before.attribute != after.attribute
        || before.value != after.value
    {
        return Err(Rejection::Meaning { item: header.join(" ") });
    }

    match (&before.body, &after.body) {
        (None, None) => Ok(()),
        (Some(before), Some(after)) => check_body(before, after, header),
        _ => Err(Rejection::Meaning { item: header.join(" ") }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::native::Reader;

    const RULE: &str = r#"rule "a" {
  # m
  match {
    type = "t" # x
    kind = "data"
  }

  composition {
    member "b" {}
    member "c" {}
  }

  other {
    one = 1
    two = 2
  }
}
"#;

    fn compared(before: &str, after: &str) -> Result<(), Rejection> {
        let mut old = Reader::default();
        let mut new = Reader::default();
        assert_eq!(old.read(before), []);
        assert_eq!(new.read(after), []);
        check(&TokenDocument::new(before, &old), &TokenDocument::new(after, &new))
    }

    /// Compares [`RULE`] with a copy in which `from` is replaced by `to`.
    fn changed(from: &str, to: &str) -> Result<(), Rejection> {
        assert!(RULE.contains(from));
        compared(RULE, &RULE.replace(from, to))
    }

    #[test]
    fn equivalent_sources_are_equal() {
        for (from, to) in [
            ("rule \"a\"", "rule a"),
            ("\"data\"", "true ? \"data\" : \"x\""),
            ("type = \"t\" # x\n    kind = \"data\"", "kind = \"data\"\n  type = \"t\" # x"),
            ("\n  other", "\n\n\n  other"),
            ("\n", "\r\n"),
        ] {
            assert_eq!(changed(from, to), Ok(()), "{from} {to}");
        }
    }

    #[test]
    fn changes_of_meaning_are_detected() {
        for (from, to, item) in [
            ("\"t\"", "\"u\"", "type"),
            ("rule \"a\"", "rule \"b\"", "rule a"),
            ("\"data\"", "source.data", "kind"),
            ("one = 1", "one = 1.0", "other"),
            ("one = 1\n    two = 2", "two = 2\n    one = 1", "other"),
            (
                "member \"b\" {}\n    member \"c\" {}",
                "member \"c\" {}\n    member \"b\" {}",
                "member b",
            ),
            ("kind = \"data\"\n", "\n", "match"),
        ] {
            let failure = Err(Rejection::Meaning { item: item.to_owned() });
            assert_eq!(changed(from, to), failure, "{from} {to}");
        }
        let gone = Err(Rejection::Meaning { item: String::new() });
        assert_eq!(compared(RULE, ""), gone);
    }

    #[test]
    fn changes_of_comments_are_detected() {
        for (from, to, item) in [
            (" # x", "", "type"),
            ("# x", "# y", "type"),
            (" # x\n    kind = \"data\"", "\n    kind = \"data\" # x", "kind"),
            ("  # m\n", "", "match"),
            ("  # m\n", "  # m\n\n", "rule a"),
        ] {
            let failure = Err(Rejection::Comments { item: item.to_owned() });
            assert_eq!(changed(from, to), failure, "{from} {to}");
        }
        assert!(compared("# a\n", "# b\n").is_err());
        assert!(compared("# a\n# b\n", "# b\n# a\n").is_err());
    }

    #[test]
    fn failures_ask_for_a_bug_report() {
        let failure = Rejection::Comments { item: "rule a".to_owned() };
        assert_eq!(
            failure.to_string(),
            "comments in `rule a` would be lost or moved; this is a bug in `rf`, please report it \
             and attach the file"
        );
    }
}
