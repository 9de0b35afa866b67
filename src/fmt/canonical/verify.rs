//! Compares a formatted text with the original: each item must have the same comments and the same
//! meaning.

use super::gap::{Gaps, near};
use super::json::{COMMENT, expression_in, values_in};
use super::meaning::{Meaning, meaning};
use super::{Document, Rejection};
use crate::fmt::skip::is_skipped;
use crate::rootform::grammar::STRUCTURE;
use crate::schema::{Body, BodyId, Value};
use crate::sort;
use crate::syntax::document::{self, BodyRef, Item};
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// A body, as far as formatting must not change it.
#[derive(PartialEq, Eq, Debug)]
struct BodyShape {
    items: Vec<ItemShape>,
    /// Comments that belong to no item. They are sorted, since items can move between them.
    comments: Vec<String>,
}

/// An item, as far as formatting must not change it.
#[derive(PartialEq, Eq, Debug, Default)]
struct ItemShape {
    /// Its name, with its labels if it is a block.
    header: Vec<String>,
    /// The meaning of its value. In JSON, there is one for each element of a list.
    value: Vec<Meaning>,
    /// Comments directly above it, after it, and inside, except those of its own items.
    comments: Vec<String>,
    /// Contents of a block that the schema knows.
    body: Option<BodyShape>,
    /// Its position in the order of the schema.
    rank: usize,
}

/// Checks that `after` has the same comments and meaning as `before`.
pub(super) fn check(before: &Document, after: &Document) -> Result<(), Rejection> {
    same_body(&shape(before, STRUCTURE.file, None), &shape(after, STRUCTURE.file, None), &[])
}

/// Like [`check`], for Rootform sources in JSON.
pub(super) fn check_json(
    before: document::Document<'_>,
    after: document::Document<'_>,
) -> Result<(), Rejection> {
    let [old, new] = [before, after].map(|json| json_shape(json, json.root(), STRUCTURE.file));
    same_body(&old, &new, &[])
}

/// Compares the bodies of the block with this header, which is empty for the file.
fn same_body(old: &BodyShape, new: &BodyShape, header: &[String]) -> Result<(), Rejection> {
    if old.items.len() != new.items.len() {
        return Err(Rejection::Meaning { item: header.join(" ") });
    }
    if old.comments != new.comments {
        return Err(Rejection::Comments { item: header.join(" ") });
    }
    old.items.iter().zip(&new.items).try_for_each(|(old, new)| same(old, new))
}

fn same(old: &ItemShape, new: &ItemShape) -> Result<(), Rejection> {
    let name = || old.header.join(" ");
    if old.comments != new.comments {
        return Err(Rejection::Comments { item: name() });
    }
    if old.header != new.header || old.value != new.value {
        return Err(Rejection::Meaning { item: name() });
    }
    match (&old.body, &new.body) {
        (None, None) => Ok(()),
        (Some(before), Some(after)) => same_body(before, after, &old.header),
        _ => Err(Rejection::Meaning { item: name() }),
    }
}

fn shape(doc: &Document, body: BodyId, block: Option<usize>) -> BodyShape {
    let known = STRUCTURE.schema.body(body);
    let mut gaps = Gaps::new(doc, block);
    let mut items = Vec::new();
    let mut comments = Vec::new();
    if let (Some(block), Some(gaps)) = (block, &gaps) {
        // The comment after the brace.
        let item = doc.outline.item(block);
        collect(doc, item.brace.unwrap_or(item.name)..gaps.passed(), &mut comments);
    }
    for index in doc.outline.body(block) {
        let mut own = Vec::new();
        let item = doc.outline.item(index);
        let mut last = item.end;
        match (&mut gaps, block) {
            (Some(gaps), _) => {
                let gap = gaps.before(index);
                let above = near(doc.tokens, gap.clone());
                collect(doc, gap.start..above, &mut comments);
                collect(doc, above..gap.end, &mut own);
                last = gaps.passed();
            }
            // All comments in a one-line block belong to its attribute.
            (None, Some(block)) => {
                let block = doc.outline.item(block);
                collect(doc, block.brace.unwrap_or(item.name)..item.name, &mut own);
                last = block.end;
            }
            (None, None) => {}
        }
        items.push(item_shape(doc, known, index, own, last));
    }
    match (&gaps, block) {
        (Some(gaps), _) => collect(doc, gaps.tail(), &mut comments),
        (None, Some(block)) if items.is_empty() => {
            collect(doc, doc.outline.item(block).inside(doc.tokens), &mut comments);
        }
        _ => {}
    }
    if block.is_some() {
        sort::by_key(&mut items, |item| item.rank);
        comments.sort();
    }
    BodyShape { items, comments }
}

/// Returns the shape of an item. `comments` are those above it, and `last` is the end of its last
/// line.
fn item_shape(
    doc: &Document,
    known: &Body,
    index: usize,
    mut comments: Vec<String>,
    last: usize,
) -> ItemShape {
    let item = doc.outline.item(index);
    let mut header = vec![doc.name(index).to_owned()];
    let rank = known.rank(doc.name(index), item.is_block()).unwrap_or(usize::MAX);
    let mut body = None;
    let mut value = Vec::new();
    let block = if item.is_block() { known.block(doc.name(index)) } else { None };
    if is_skipped(doc.text, doc.tokens, doc.outline, index) {
        value.push(Meaning::Code(doc.text[item.span(doc.tokens).range()].to_owned()));
    } else if item.is_block() {
        header.extend(words(doc, item.labels(), true));
        if let Some(block) = block {
            collect(doc, item.labels(), &mut comments);
            body = Some(shape(doc, block.body, Some(index)));
        } else {
            collect(doc, item.tokens(), &mut comments);
            value.push(Meaning::Code(unknown_block(doc, index)));
        }
    } else {
        collect(doc, item.tokens(), &mut comments);
        let inside = item.inside(doc.tokens);
        let understood = known.attribute(doc.name(index)).and_then(|attribute| {
            let span = doc.tokens.get(inside.start)?.span.to(doc.tokens[inside.end - 1].span);
            meaning(&attribute.value, &doc.text[span.range()])
        });
        value.push(
            understood.unwrap_or_else(|| Meaning::Code(words(doc, inside, false).join("\u{0}"))),
        );
    }
    collect(doc, item.end..last, &mut comments);
    ItemShape { header, value, comments, body, rank }
}

/// Returns the tokens of a block that the schema does not know, with labels as if they were not
/// quoted.
fn unknown_block(doc: &Document, index: usize) -> String {
    let mut out = Vec::new();
    let mut at = doc.outline.item(index).name;
    for inner in index..doc.outline.after(index) {
        let labels = doc.outline.item(inner).labels();
        if !labels.is_empty() {
            out.extend(words(doc, at..labels.start, false));
            at = labels.end;
            out.extend(words(doc, labels, true));
        }
    }
    out.extend(words(doc, at..doc.outline.item(index).end, false));
    out.join("\u{0}")
}

fn json_shape(json: document::Document<'_>, body: BodyRef<'_>, id: BodyId) -> BodyShape {
    let known = STRUCTURE.schema.body(id);
    let items = json.items(body, &STRUCTURE.schema, known);
    let mut items: Vec<_> = items.iter().map(|item| json_item_shape(json, item, known)).collect();
    sort::by_key(&mut items, |item| item.rank);

    let mut comments = Vec::new();
    if let BodyRef::Json(object) = body {
        let properties = object.as_object().unwrap_or_default().iter();
        let found = properties.filter(|property| property.name.value(json.text()) == COMMENT);
        comments.extend(found.map(|comment| comment.value.spelling(json.text()).to_owned()));
    }
    comments.sort();
    BodyShape { items, comments }
}

fn json_item_shape(json: document::Document<'_>, item: &Item<'_>, known: &Body) -> ItemShape {
    let text = json.text();
    let mut shape = ItemShape::default();
    match item {
        Item::Block(block) => {
            let names = [&block.block_type].into_iter().chain(&block.labels);
            shape.header.extend(names.map(|name| name.text.to_string()));
            shape.body = known
                .block(&block.block_type.text)
                .map(|inner| json_shape(json, block.body, inner.body));
        }
        Item::Attribute(attribute) => {
            shape.header.push(attribute.name.text.to_string());
            let kind =
                known.attribute(&attribute.name.text).map_or(&Value::Any, |known| &known.value);
            for (value, kind) in values_in(attribute.value, kind) {
                let written = value.spelling(text);
                let source = if matches!(written, "true" | "false") {
                    Some(written.to_owned())
                } else {
                    expression_in(text, value, kind)
                };
                // Without a tree, only the spaces may differ.
                let understood = source.map(|source| {
                    meaning(kind, &source)
                        .unwrap_or_else(|| Meaning::Code(source.replace([' ', '\t'], "")))
                });
                shape.value.push(understood.unwrap_or_else(|| Meaning::Code(written.to_owned())));
            }
        }
    }

    let name = &shape.header[0];
    shape.rank = known.rank(name, known.block(name).is_some()).unwrap_or(usize::MAX);
    shape
}

/// Returns the texts of the tokens in `range`, without comments and line breaks. The quotes of
/// `labels` are left out.
fn words(doc: &Document, range: Range<usize>, labels: bool) -> Vec<String> {
    let left_out = |kind: T| match kind {
        T::OpenQuote | T::CloseQuote => labels,
        kind => kind == T::Newline || kind.is_comment(),
    };
    let tokens = doc.tokens[range].iter().filter(|t| !left_out(t.kind));

    // The line break after `<<EOT` is no part of the value, unlike those in its text.
    let word = |t: &Token| match t.kind {
        T::OpenHeredoc => t.text(doc.text).trim_end(),
        _ => t.text(doc.text),
    };
    tokens.map(|t| word(t).to_owned()).collect()
}

/// Adds the comments in `range` to `out`, without the line breaks at their ends.
fn collect(doc: &Document, range: Range<usize>, out: &mut Vec<String>) {
    let comments = doc.tokens[range].iter().filter(|t| t.kind.is_comment());
    out.extend(comments.map(|t| {
        let text = t.text(doc.text).trim_end_matches(['\r', '\n']);
        let lines: Vec<&str> = text.split('\n').map(|line| line.trim_end_matches('\r')).collect();
        lines.join("\n")
    }));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::native::Reader;

    fn compared(before: &str, after: &str) -> Result<(), Rejection> {
        let mut old = Reader::default();
        let mut new = Reader::default();
        assert_eq!(old.read(before), []);
        assert_eq!(new.read(after), []);
        let old = Document::new(before, &old.tokens, &old.outline);
        let new = Document::new(after, &new.tokens, &new.outline);
        check(&old, &new)
    }

    const RULE: &str = "rule \"a\" {\n  # m\n  match {\n    type = \"t\" # x\n    kind = \"data\"\n  }\n\n  composition {\n    member \"b\" {}\n    member \"c\" {}\n  }\n\n  other {\n    one = 1\n    two = 2\n  }\n}\n";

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
            let found = changed(from, to);
            let right = matches!(&found, Err(Rejection::Comments { item: found }) if found == item);
            assert!(right, "{from} {to} {found:?}");
        }
        assert!(
            compared("# a\n", "# b\n").is_err() && compared("# a\n# b\n", "# b\n# a\n").is_err()
        );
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
