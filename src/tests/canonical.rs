//! Snapshots of the canonical form of Rootform sources, one for each rule, in `snapshots/`.

use crate::fmt::canonical::Options;
use crate::tests::helpers::memory::canonical;
use crate::tests::helpers::snapshot::assert_snapshot;
use indoc::{formatdoc, indoc};

fn formatted(text: &str, options: Options) -> String {
    canonical(text, options).expect("a proof").unwrap_or_else(|| text.to_owned())
}

/// Compares `text` and its canonical form with `snapshots/canonical_NAME.snap`.
fn snapshot_with(name: &str, text: &str, options: Options) {
    let shown = formatdoc!(
        "
            before:
            {text}
            after:
            {}",
        formatted(text, options)
    );
    assert_snapshot(&format!("canonical_{name}"), &shown);
}

fn snapshot(name: &str, text: &str) {
    snapshot_with(name, text, Options::default());
}

#[test]
fn unnecessary_wrappers_are_removed() {
    snapshot(
        "wrappers",
        r#"rule "subnet" {
  match {
    type  = "${"subnet"}"
    where = "${source.mode == "${"A"}"}"
  }

  as = "${ "${~ concept.subnet ~}" }"

  context {
    to  = "${ /* the hub */ concept.hub }" # for now
    via = "${
      source.hub
    }"

    match { by = [ "${target.id}", "${ target.arn # the long one
    }" ] }
  }
}

policy "p" {
  target {
    rules = ["${aws.rule.a}"]
  }

  assert = "${
    true
    && exists(contexts(rf.context.network)) # both
  }"
  message = "${ (
    "the text in parentheses"
  ) }"
}
"#,
    );
}

#[test]
fn constant_strings_become_literals() {
    let text = r#"dialect two {
  version = true ? "1.0.0" : "unused" # kept
}

concept three {
  description = [for v in ["a${"b"}", "c"] : v if v != "c"][0]
}

policy "four" {
  target {
    concept  = two.concept.three
    dialects = [("a"), { k = "b" }.k, "c"]
  }

  assert  = length(contexts(rf.context.network)) >= 1.0 && 1e3 > 007 && 1.5 > 1e40
  message = "${"tab\t, quote \", ${"$${x}"}"}"
}

concept "parts" {
  description = "p${"a template of parts"}"
}

concept "newline" {
  description = true ? "a\nb" : "a line break"
}

concept "comment" {
  description = (/* a comment */ "x")
}

concept "heredoc" {
  description = <<EOT
a heredoc
EOT
}

concept "reference" {
  description = source.unknown
}

concept "call" {
  description = f("a call")
}
"#;
    snapshot("literals", text);
    snapshot_with("literals_off", text, Options { literals: false, ..Options::default() });
}

#[test]
fn literals_keep_their_escapes() {
    snapshot(
        "spelling",
        r#"concept "spelled" {
  description = ("\u202e caf\u00e9")
}

concept "made" {
  description = true ? "\u202e caf\u00e9" : "b"
}

policy "floats" {
  assert  = length(contexts(rf.context.network)) < 1e400 && 1.0 == 1
  message = false ? 1e400 : "too large for a float"
}
"#,
    );
}

const ORDER: &str = r#"rule "subnet" {
  # about the rule

  # another comment about the rule

  # of the composition
  composition {
    # members keep their order
    member "b" {
      match { type = "b" }
      via = source.b # after
    }

    member "a" {
      match { type = "a" }
      via = source.a
    }
  }

  mystery = 1
  relation {
    on_empty = "absent"
    # why null
    on_null = "absent"

    via = source.b
    to  = concept.b
  }
  context { to = concept.a }

  # separate comment

  # of as
  as = concept.subnet
  /* of match */
  match {
    where = true
    /* first */ type = "subnet" /* x
    y */
    # last
  }
  # last comment
}
"#;

#[test]
fn comment_at_the_end_of_a_line_has_no_trailing_spaces() {
    let text = "policy \"a\" {\n  assert = \"${true # why\n}\" \t\n}\n";
    assert_eq!(
        formatted(text, Options::default()),
        indoc! {r#"
            policy "a" {
              assert = true # why
            }
        "#}
    );
}

#[test]
fn items_are_sorted() {
    snapshot("order", ORDER);
    snapshot_with("order_off", ORDER, Options { order: false, ..Options::default() });
}

#[test]
fn blocks_are_surrounded_by_blank_lines() {
    snapshot(
        "blank_lines",
        r#"

# of the file
concept "a" {

  description = "a"


}
# of the rule
rule "a" {
  match {


    kind = "data"


    type = "a"
  }
  as = concept.a
  # of identity
  identity {
    attributes = ["id"]
  }
  # separate comment

  endpoint { attributes = ["id"] }
  context { to = concept.a }



  relation { to = concept.a }
  contribution {
    to = concept.a
  }
  # last
}
# end


"#,
    );
}

#[test]
fn moved_item_keeps_the_blank_line_above_its_comment() {
    let text = r#"rule "a" {
  context {
    to = concept.a

    match {
      by = target.id
    }

    # why
    on_null = "absent"
  }
}
"#;
    let moved = r#"rule "a" {
  context {
    to = concept.a

    # why
    on_null = "absent"

    match {
      by = target.id
    }
  }
}
"#;
    assert_eq!(formatted(text, Options::default()), moved);
}

#[test]
fn blank_lines_stay_if_their_step_is_off() {
    let text = r#"concept "a" {

  description = "a"

}


rule "b" {
  as = concept.a
  match {
    type = "b"
  }
  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }
}
"#;
    let options = Options { blank_lines: false, ..Options::default() };
    let ordered = text.replace(
        "  as = concept.a\n  match {\n    type = \"b\"\n  }\n",
        "  match {\n    type = \"b\"\n  }\n  as = concept.a\n",
    );
    assert_eq!(formatted(text, options), ordered);
    let (text, layout) =
        (format!("\n{text}\n"), Options { order: false, literals: false, ..options });
    assert_eq!(formatted(&text.replace(" = ", "="), layout), text);
}

#[test]
fn skip_comment_keeps_an_item_unchanged() {
    snapshot(
        "skip",
        r#"rule a {
      as   =   "${concept.a}"
  # rf-fmt: skip
      match   {type   =   ("a")}
  identity {
      scope=("global")
      // rf-fmt: skip until the table is done
      attributes = [ "id",   # one
           "arn" ]           # two
  }
}
/* rf-fmt: skip */
concept b {


}
"#,
    );
}

#[test]
fn line_endings_follow_the_first_line_except_in_heredocs() {
    let lf = "# c\nconcept \"a\" { # d\r\n  description = <<EOT\r\none\r\ntwo\r\nEOT\r\n}\r\n";
    assert_eq!(
        formatted(lf, Options::default()),
        "# c\nconcept \"a\" { # d\n  description = <<EOT\none\r\ntwo\r\nEOT\n}\n"
    );
    let crlf = "\u{feff}/* c\n*/\r\nconcept \"a\" {\n  description = <<EOT\n  one\r\ntwo\nEOT\n}";
    assert_eq!(
        formatted(crlf, Options::default()),
        "/* c\n*/\nconcept \"a\" {\n  description = <<EOT\n  one\r\ntwo\nEOT\n}\n",
        "the text of the heredoc mixes them, and the first line ends in the comment"
    );
    assert_eq!(formatted("a = 1\r\nb {\n}", Options::default()), "a = 1\r\n\r\nb {\r\n}\r\n");
}

#[test]
fn file_ends_with_one_line_break() {
    for (text, right) in [
        ("", ""),
        ("\u{feff}", ""),
        (" \r\n\n\t", ""),
        ("# c  ", "# c  \n"),
        ("# c\n\n  \n  ", "# c\n"),
        ("/* c */  ", "/* c */\n"),
        ("\n\n# c\n\n\n\n# d\n", "# c\n\n# d\n"),
    ] {
        assert_eq!(formatted(text, Options::default()), right, "{text:?}");
    }
}
