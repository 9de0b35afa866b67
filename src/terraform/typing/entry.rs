//! Attributes and blocks of a module, in both syntaxes, as positions that do not borrow their files.

use crate::span::Span;
use crate::syntax::document::{Document, ValueRef, is_bodies};
use crate::syntax::json::{
    Kind, {self},
};
use crate::syntax::token::TokenKind;
use crate::terraform::ModuleFiles;
use crate::types::{Inferred, NoScope, Scope, Type, infer, infer_json, infer_tokens};

/// Attribute or block. In JSON, a property can be either.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Entry {
    pub(super) file: usize,
    /// Span of the name, without quotes.
    pub(super) name: Span,
    /// Index in the outline, or offset of the JSON value.
    at: usize,
}

/// Block with the spans of its labels, without quotes.
pub(super) type Labeled = (Entry, [Span; 2]);

/// Reader of the entries of a module.
#[derive(Clone, Copy)]
pub(super) struct Entries<'m>(pub(super) &'m ModuleFiles);

impl<'m> Entries<'m> {
    pub(super) fn document(self, file: usize) -> Option<Document<'m>> {
        self.0.files[file].parsed.document()
    }

    pub(super) fn text(self, file: usize) -> &'m str {
        &self.0.files[file].parsed.text
    }

    pub(super) fn name(self, entry: Entry) -> &'m str {
        &self.text(entry.file)[entry.name.range()]
    }

    pub(super) fn find(self, entries: &[Entry], name: &str) -> Option<Entry> {
        entries.iter().copied().find(|it| it.name.len() == name.len() && self.name(*it) == name)
    }

    pub(super) fn top_level(self, file: usize) -> Vec<Entry> {
        self.entries(file, None)
    }

    /// Returns the entries in a block.
    pub(super) fn body(self, block: Entry) -> Vec<Entry> {
        self.entries(block.file, Some(block.at))
    }

    fn entries(self, file: usize, block: Option<usize>) -> Vec<Entry> {
        match self.document(file) {
            Some(Document::Native { tokens, outline, .. }) => {
                let entry = |at| Entry { file, name: tokens[outline.item(at).name].span, at };
                outline.body(block).map(entry).collect()
            }
            Some(Document::Json { text, value }) => {
                let objects = objects(block.map_or(value, |at| value_at(value, at)));
                let properties = objects.filter_map(json::Value::as_object).flatten();
                properties
                    .filter(|property| property.name.raw(text) != "//")
                    .map(|it| Entry {
                        file,
                        name: it.name.inner(),
                        at: it.value.span.start as usize,
                    })
                    .collect()
            }
            None => Vec::new(),
        }
    }

    /// Returns the blocks that an entry stands for, if they have `count` labels, at most two.
    pub(super) fn blocks(self, entry: Entry, count: usize) -> Vec<Labeled> {
        let mut labels = [entry.name; 2];
        match self.document(entry.file) {
            Some(Document::Native { tokens, outline, .. }) if self.is_block(entry) => {
                let mut written = (tokens[outline.item(entry.at).labels()].iter())
                    .filter(|it| matches!(it.kind, TokenKind::Identifier | TokenKind::QuotedText));
                for label in &mut labels[2 - count..] {
                    let Some(token) = written.next() else { return Vec::new() };
                    *label = token.span;
                }
                if written.next().is_some() { Vec::new() } else { vec![(entry, labels)] }
            }
            Some(Document::Json { value, .. }) if count == 0 => objects(value_at(value, entry.at))
                .map(|body| (Entry { at: body.span.start as usize, ..entry }, labels))
                .collect(),
            Some(Document::Json { .. }) => {
                let mut blocks = Vec::new();
                for label in self.body(entry) {
                    for (block, mut labels) in self.blocks(label, count - 1) {
                        labels[2 - count] = label.name;
                        blocks.push((Entry { name: entry.name, ..block }, labels));
                    }
                }
                blocks
            }
            _ => Vec::new(),
        }
    }

    /// Checks whether an entry can be a block.
    pub(super) fn is_block(self, entry: Entry) -> bool {
        match self.document(entry.file) {
            Some(Document::Native { outline, .. }) => outline.item(entry.at).is_block(),
            Some(Document::Json { value, .. }) => is_bodies(value_at(value, entry.at)),
            None => false,
        }
    }

    /// Returns the value of an entry that can be an attribute.
    pub(super) fn value(self, entry: Entry) -> Option<ValueRef<'m>> {
        match self.document(entry.file)? {
            Document::Native { tokens, outline, .. } => {
                let item = Some(outline.item(entry.at)).filter(|item| !item.is_block())?;
                Some(ValueRef::Native(&tokens[item.inside(tokens)]))
            }
            Document::Json { value, .. } => Some(ValueRef::Json(value_at(value, entry.at))),
        }
    }

    /// Returns the span of the value of an attribute.
    pub(super) fn span(self, entry: Entry) -> Span {
        self.value(entry).map_or(entry.name, ValueRef::span)
    }

    /// Returns the source of a value without quotes, for values that are a keyword or a name.
    pub(super) fn word(self, entry: Entry) -> &'m str {
        self.text(entry.file)[self.span(entry).range()].trim_matches('"')
    }

    /// Infers the type of the value of an attribute. Returns `None` if it has no tree.
    pub(super) fn infer(self, entry: Entry, scope: &mut dyn Scope) -> Option<Inferred> {
        let (text, value) = (self.text(entry.file), self.value(entry)?);
        match value {
            ValueRef::Json(value) => Some(infer_json(Some(scope), text, value)),
            ValueRef::Native(tokens) => infer_tokens(scope, text, tokens).or_else(|| {
                let (tree, span) = (self.document(entry.file)?.expression(value)?, value.span());
                Some(infer(scope, tree, &text[span.range()], &|part| part.shifted(span.start)))
            }),
        }
    }

    /// Infers a value that has to be constant. In JSON, its strings are not templates.
    pub(super) fn constant(self, entry: Entry) -> Inferred {
        match self.value(entry) {
            Some(ValueRef::Json(value)) => infer_json(None, self.text(entry.file), value),
            _ => self.infer(entry, &mut NoScope).unwrap_or_else(|| Type::UNKNOWN.into()),
        }
    }

    /// Returns the value of a boolean attribute, `default` if it is not set, or `None` if the value
    /// is not a literal.
    pub(super) fn flag(self, entries: &[Entry], name: &str, default: bool) -> Option<bool> {
        self.find(entries, name).map_or(Some(default), |entry| self.word(entry).parse().ok())
    }
}

/// Returns an object, or the objects in an array.
fn objects(value: &json::Value) -> impl Iterator<Item = &json::Value> {
    let all = value.as_array().unwrap_or(std::slice::from_ref(value));
    all.iter().filter(|value| value.as_object().is_some())
}

/// Returns the part of `value` that starts at `offset`.
fn value_at(mut value: &json::Value, offset: usize) -> &json::Value {
    let is_before = |value: &json::Value| value.span.end as usize <= offset;
    while (value.span.start as usize) < offset {
        value = match &value.kind {
            Kind::Array(items) => &items[items.partition_point(is_before)],
            Kind::Object(all) => &all[all.partition_point(|it| is_before(&it.value))].value,
            _ => break,
        };
    }
    value
}
