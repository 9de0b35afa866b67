//! Bodies of a Rootform file as written, each with its schema.
//!
//! Used by lints that check how code is written. The model ([`crate::languages::rootform::model`]) does not
//! keep those details.

use super::grammar::STRUCTURE;
use super::model::Broken;
use crate::schema::{Body, Value};
use crate::syntax::document::{Attribute, BodyRef, Document, Item};

/// Body with its schema.
pub(crate) struct SourceBody<'t> {
    /// The body.
    pub(crate) body: BodyRef<'t>,
    /// Schema of the body.
    pub(crate) declared: &'static Body,
    /// Attributes and blocks in the body.
    pub(crate) items: Vec<Item<'t>>,
}

impl<'t> SourceBody<'t> {
    /// Returns the known attributes, each with the type of its value.
    pub(crate) fn attributes(&self) -> impl Iterator<Item = (&Attribute<'t>, &'static Value)> {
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
pub(crate) fn bodies<'t>(document: Document<'t>, broken: &[Broken<'_>]) -> Vec<SourceBody<'t>> {
    let schema = &STRUCTURE.schema;
    let is_broken = |span| broken.iter().any(|block| block.span == span);

    let mut bodies = Vec::new();
    let mut stack = vec![(document.root(), STRUCTURE.file)];
    while let Some((body, body_id)) = stack.pop() {
        let declared = schema.body(body_id);
        let items = document.items(body, schema, declared);

        for item in &items {
            if let Item::Block(block) = item
                && !is_broken(block.span)
                && let Some(block_schema) = declared.block(&block.block_type.text)
            {
                stack.push((block.body, block_schema.body));
            }
        }
        bodies.push(SourceBody { body, declared, items });
    }
    bodies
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

        let bodies = bodies(Document::Native { text, tokens, outline }, &[]);
        assert_eq!(bodies.len(), 3);

        let attributes: Vec<_> = bodies.iter().flat_map(SourceBody::attributes).collect();
        assert!(matches!(attributes[..], [(_, Value::Enum(_))]));
    }
}
