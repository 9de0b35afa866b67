//! One property covers all edits: the result parses, has exactly the expected items, keeps the comments that it should,
//! and has one kind of line ending.

use super::*;
use crate::diagnostic::edit::apply;
use crate::properties::config;
use crate::syntax::json;
use crate::syntax::lexer::lex;
use crate::syntax::native::Reader;
use crate::syntax::token::TokenKind;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::fmt::Write as _;

/// Items, in which `N` stands for a number that each copy has to itself. So do the comments that name it.
const ITEMS: [&str; 10] = [
    "aN = 1",
    "aN = [\n  1, # inside N\n  2,\n]",
    "aN = <<EOT\n text\n\nEOT",
    "aN = { k = 1, l = 2 }",
    "aN {}",
    "aN { k = 1 }",
    "aN \"label\" {\n  k = 1\n\n  # inside N\n}",
    "# above N\naN = 1",
    "/* above N */ aN = 1",
    "aN = 1 # beside N",
];

/// What can come between two items.
const GAPS: [&str; 4] = ["", "", "\n", "\n# detached\n\n"];

const NEW_ITEMS: [&str; 4] =
    ["new = 2", "new = 2 # why", "new = <<EOT\n  text\nEOT", "new {\n  k = 2\n}"];

#[derive(Clone, Copy, Debug)]
enum Change {
    Insert(Position),
    InsertBefore,
    InsertAfter,
    Replace,
    Remove(Comments),
}

fn change() -> impl Strategy<Value = Change> {
    let mut changes = vec![Change::InsertBefore, Change::InsertAfter, Change::Replace];
    changes.extend([Position::First, Position::Last, Position::End].map(Change::Insert));
    changes.extend(
        [Comments::Refuse, Comments::Keep, Comments::TakeAlong, Comments::TakeInside]
            .map(Change::Remove),
    );
    select(changes)
}

/// Returns a file with the block `outer`, which has at least one item.
fn native_file() -> impl Strategy<Value = String> {
    let items = prop::collection::vec((select(&ITEMS[..]), select(&GAPS[..])), 1..5);
    let several_lines = (items, select(&["  ", "\t", ""][..])).prop_map(|(items, indent)| {
        let mut text = "outer {\n".to_owned();
        for (number, (item, gap)) in items.into_iter().enumerate() {
            let item = layout::reindent(
                &item.replace('N', &number.to_string()),
                "",
                &format!("\n{indent}"),
            );
            writeln!(text, "{gap}{indent}{item}").unwrap();
        }
        text + "}\n"
    });
    prop_oneof![8 => several_lines, 1 => Just("outer { a0 = 1 }\n".to_owned())]
}

fn json_file() -> impl Strategy<Value = String> {
    let values = prop::collection::vec(select(&["1", "{}", "{ \"k\": [1] }", "[{}]"][..]), 1..4);
    (values, select(&[" ", "\n  ", "\n\t"][..])).prop_map(|(values, space)| {
        let property = |(number, value)| format!("{space}\"a{number}\": {value}");
        let properties: Vec<String> = values.into_iter().enumerate().map(property).collect();
        format!("{{\"outer\": {{{}{space}}}}}\n", properties.join(","))
    })
}

/// Calls `visit` with the only top-level item of a `text`, which has to be valid.
fn with_outer<T>(text: &str, visit: impl FnOnce(Node<'_>) -> T) -> T {
    if text.starts_with('{') {
        let tree = json::parse(text).unwrap_or_else(|_| panic!("invalid: {text}"));
        return visit(
            Document::Json { text, value: &tree.value }.top_level().iter().next().unwrap(),
        );
    }

    let mut reader = Reader::default();
    assert_eq!(reader.read(text), [], "{text}");
    let Reader { tokens, outline } = &reader;
    visit(Document::Native { text, tokens, outline }.top_level().iter().next().unwrap())
}

/// Returns the tokens of some code, without comments and layout. The text of a heredoc is a token.
fn spelling(code: &str) -> String {
    let code = format!("{}\n", code.replace("\r\n", "\n"));
    let is_code = |kind: TokenKind| !kind.is_comment() && kind != TokenKind::Newline;
    lex(&code).iter().filter(|token| is_code(token.kind)).map(|token| token.text(&code)).collect()
}

fn items_of(text: &str) -> Vec<String> {
    with_outer(text, |outer| {
        outer.items().iter().map(|item| spelling(item.text(item.extent()))).collect()
    })
}

fn comments_of(text: &str) -> Vec<&str> {
    let comments = lex(text).into_iter().filter(|token| token.kind.is_comment());
    comments
        .map(|comment| comment.text(text).trim_end())
        .filter(|comment| *comment != "# why")
        .collect()
}

/// Returns `text` after a change at the item with this `index`, unless the change is refused.
fn changed(text: &str, index: usize, change: Change, new: NewItems) -> Option<String> {
    let edits = with_outer(text, |outer| {
        let item = outer.items().iter().nth(index).unwrap().edit();
        match change {
            Change::Insert(position) => outer.edit().insert(new, position),
            Change::InsertBefore => item.insert_before(new),
            Change::InsertAfter => item.insert_after(new),
            Change::Replace => item.replace(new).map(|edit| vec![edit]),
            Change::Remove(comments) => item.remove(comments).map(|edit| vec![edit]),
        }
    })?;
    Some(apply(text, &edits).expect("disjoint edits"))
}

fn check(
    text: &str,
    index: Index,
    change: Change,
    new: &str,
    spacing: Spacing,
) -> Result<(), TestCaseError> {
    let mut items = items_of(text);
    let index = index.index(items.len());
    let mut comments = comments_of(text);
    let is_own = |comment: &str| comment.contains(&index.to_string());

    // The lines of a heredoc are taken as they are.
    let new = new.replace('\n', line_break(text));
    let Some(result) = changed(text, index, change, NewItems::new([&new], spacing)) else {
        let may_refuse = match change {
            Change::Remove(Comments::Refuse | Comments::Keep) => !comments.is_empty(),
            Change::Replace => text.lines().count() == 1,
            _ => false,
        };
        prop_assert!(may_refuse, "refused");
        return Ok(());
    };

    match change {
        Change::Insert(Position::First) => items.insert(0, spelling(&new)),
        Change::Insert(Position::Last | Position::End) => items.push(spelling(&new)),
        Change::InsertBefore => items.insert(index, spelling(&new)),
        Change::InsertAfter => items.insert(index + 1, spelling(&new)),
        Change::Replace => items[index] = spelling(&new),
        Change::Remove(_) => _ = items.remove(index),
    }
    match change {
        Change::Replace | Change::Remove(Comments::TakeInside) => {
            comments.retain(|comment| !(is_own(comment) && comment.contains("inside")));
        }
        Change::Remove(Comments::TakeAlong) => comments.retain(|comment| !is_own(comment)),
        _ => {}
    }

    prop_assert_eq!(items_of(&result), items, "{}", result);
    prop_assert_eq!(comments_of(&result), comments, "{}", result);
    let crlf_count = if text.contains('\r') { result.matches('\n').count() } else { 0 };
    prop_assert_eq!(result.matches("\r\n").count(), crlf_count, "{:?}", result);
    Ok(())
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn an_edit_changes_nothing_else(
        cases in prop::collection::vec(
            (prop_oneof![4 => native_file(), 1 => json_file()], any::<[bool; 2]>(), any::<Index>(), change(), select(&NEW_ITEMS[..])),
            50,
        ),
    ) {
        for (text, [is_crlf, is_set_off], index, change, new) in cases {
            let new = if text.starts_with('{') { "\"new\": 2" } else { new };
            let text = if is_crlf { text.replace('\n', "\r\n") } else { text };
            check(&text, index, change, new, if is_set_off { Spacing::BlankLine } else { Spacing::None })?;
        }
    }
}

#[test]
fn new_items_are_laid_out_like_their_neighbors() {
    for (text, position, expected) in [
        ("b {}\n", Position::Last, "b {\n  n = 2\n}\n"),
        ("\tb { a = 1 }\r\n", Position::First, "\tb {\r\n\t\tn = 2\r\n\t\ta = 1\r\n\t}\r\n"),
        (
            "b {\n    a = 1 # x\n    # y\n}\n",
            Position::Last,
            "b {\n    a = 1 # x\n    n = 2\n    # y\n}\n",
        ),
        ("b {\n  a = 1\n  # y\n}\n", Position::End, "b {\n  a = 1\n  # y\n  n = 2\n}\n"),
        ("o = {}\n", Position::First, "o = { n = 2 }\n"),
        ("o = { a = 1 }\n", Position::First, "o = { n = 2, a = 1 }\n"),
        ("o = { a = 1, }\n", Position::Last, "o = { a = 1, n = 2, }\n"),
        ("o = {\n  a = 1,\n}\n", Position::Last, "o = {\n  a = 1,\n  n = 2\n}\n"),
    ] {
        let edits = with_outer(text, |outer| outer.edit().insert("n = 2", position));
        assert_eq!(apply(text, &edits.unwrap()).unwrap(), expected);
    }
}

#[test]
fn a_file_gets_the_line_break_that_it_lacks() {
    for (text, expected) in
        [("a = 1", "a = 1\nn = 2\n"), ("\u{feff}a = 1 # x", "\u{feff}a = 1 # x\nn = 2\n")]
    {
        for edits in
            with_outer(text, |a| [a.edit().insert_after("n = 2"), a.document().append("n = 2")])
        {
            assert_eq!(apply(text, &edits.unwrap()).unwrap(), expected);
        }
    }
}

#[test]
fn a_removal_leaves_no_spare_whitespace() {
    for (text, index, expected) in [
        ("b { a = 1 }\n", 0, "b {}\n"),
        ("b {\n  a = 1\n\n  c = 2\n}\n", 0, "b {\n  c = 2\n}\n"),
        ("b {\n  a = 1\n\n\n  c = 2\n}\n", 1, "b {\n  a = 1\n}\n"),
        ("b {\n  a = 1\n\n  c = 2\n\n  d = 3\n}\n", 1, "b {\n  a = 1\n\n  d = 3\n}\n"),
        ("b {\n  a = 1 # why\n}\n", 0, "b {\n  # why\n}\n"),
        ("b {\n  /* why */ a = 1\n}\n", 0, "b {\n  /* why */\n}\n"),
        (r#"{"b": {"a": 1, "c": 2}}"#, 1, r#"{"b": {"a": 1}}"#),
        (r#"{"b": { "a": 1 }}"#, 0, r#"{"b": {}}"#),
    ] {
        assert_eq!(
            changed(text, index, Change::Remove(Comments::Keep), "".into()).unwrap(),
            expected
        );
    }
}

#[test]
fn an_item_near_a_comment_or_with_a_duplicate_can_stay() {
    for text in [
        "b {\n  # x\n\n  a = 1\n}\n",
        "b {\n  a = 1 /* x */\n}\n",
        "b { /* x */ a = 1 }\n",
        "b {\n  a = 1\n  # x\n\n  c = 1\n}\n",
        "b {\n  a = 1\n  c = 2\n  a = 3\n}\n",
        r#"{"b": {"a": 1, "a": 2}}"#,
    ] {
        assert_eq!(changed(text, 0, Change::Remove(Comments::Refuse), "".into()), None, "{text}");
    }
}
