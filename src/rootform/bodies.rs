//! Bodies of a Rootform file as written, each with its schema.
//!
//! Used by lints that check how code is written. The model ([`crate::rootform::model`]) does not
//! keep those details.

use super::grammar::STRUCTURE;
use super::model::Broken;
use crate::schema::{Body, Value};
use crate::syntax::document::{Attribute, BodyRef, Document, Item};

/// Body with its schema.
pub struct SourceBody<'t> {
    /// The body.
    pub body: BodyRef<'t>,
    /// Schema of the body.
    pub declared: &'static Body,
    /// Attributes and blocks in the body.
    pub items: Vec<Item<'t>>,
}

impl<'t> SourceBody<'t> {
    /// Returns the known attributes, each with the type of its value.
    pub fn attributes(&self) -> impl Iterator<Item = (&Attribute<'t>, &'static Value)> {
        self.items.iter().filter_map(|item| match item {
            Item::Attribute(attribute) => {
                Some((attribute, &self.declared.attribute(&attribute.name.text)?.value))
            }
            Item::Block(_) => None,
        })
    }
}

/// Returns all bodies of `document` that are in the schema, starting with the top level of the
/// file. Skips the `broken` blocks.
pub fn bodies<'t>(document: Document<'t>, broken: &[Broken<'_>]) -> Vec<SourceBody<'t>> {
    let schema = &STRUCTURE.schema;
    let mut found = Vec::new();
    let mut left = vec![(document.root(), STRUCTURE.file)];
    while let Some((body, id)) = left.pop() {
        let declared = schema.body(id);
        let items = document.items(body, schema, declared);
        for item in &items {
            if let Item::Block(block) = item
                && !broken.iter().any(|broken| broken.span == block.span)
                && let Some(declared) = declared.block(&block.block_type.text)
            {
                left.push((block.body, declared.body));
            }
        }
        found.push(SourceBody { body, declared, items });
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::native::Reader;

    #[test]
    fn finds_bodies_at_every_depth() {
        let text =
            "rule \"r\" {\n  match {\n    kind = \"data\"\n    alpha = 1\n  }\n  other {}\n}\n";
        let mut reader = Reader::default();
        reader.read(text);
        let Reader { tokens, outline } = &reader;
        let found = bodies(Document::Native { text, tokens, outline }, &[]);
        assert_eq!(found.len(), 3);
        let names: Vec<_> = found.iter().flat_map(SourceBody::attributes).collect();
        assert!(matches!(names[..], [(_, Value::Enum(_))]));
    }
}
