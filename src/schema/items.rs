//! The items of a body with a schema, which JSON needs to tell attributes from blocks.
//!
//! In JSON, a block is a property that is named after its type. It contains one level of objects
//! for each label, and an array of objects at any level contains several blocks:
//!
//! ```json
//! { "listener": { "http": [{ "port": 80 }, { "port": 8080 }] } }
//! ```
//!
//! ```hcl
//! listener "http" { port = 80 }
//! listener "http" { port = 8080 }
//! ```
//!
//! Properties can be repeated, and `"//"` is a comment in a body, but not next to labels. The schema
//! of the body determines which names are blocks; for unknown names, the shape of the value decides.

use super::{Block as BlockSchema, Body, Labels, Schema};
use crate::span::{Name, Span};
use crate::syntax::document::json::{self, is_bodies, properties, property_name};
use crate::syntax::document::{
    Attribute, Block, BodyRef, Document, Item, Node, ValueRef, native_item,
};
use crate::syntax::json::{Kind, Property, Value};
use std::{ptr, slice};

impl<'t> Document<'t> {
    /// Returns the items of a body of this document, in order. `declared` is the schema of the body,
    /// which JSON needs to distinguish attributes from blocks.
    pub(crate) fn items(
        self,
        body: BodyRef<'t>,
        schema: &Schema,
        declared: &Body,
    ) -> Vec<Item<'t>> {
        let (attribute_count, block_count) = self.size_hint(body);
        let mut items = Vec::with_capacity(attribute_count + block_count);
        self.for_each_item(body, schema, declared, |item| items.push(item));
        items
    }

    /// Calls `visit` for each of [`Self::items`].
    #[inline]
    pub(super) fn for_each_item(
        self,
        body: BodyRef<'t>,
        schema: &Schema,
        declared: &Body,
        mut visit: impl FnMut(Item<'t>),
    ) {
        match (self, body) {
            (Self::Native { text, tokens, outline }, BodyRef::Native(block)) => {
                for index in outline.body(block) {
                    visit(native_item(text, tokens, outline, index));
                }
            }
            (Self::Json { text, .. }, BodyRef::Json(value)) => {
                json_items(text, value, schema, declared).into_iter().for_each(visit);
            }
            _ => {}
        }
    }
}

impl Node<'_> {
    /// Checks whether the names in a JSON object are labels, for a block type whose label is optional.
    pub(crate) fn holds_optional_labels(self, schema: &Schema, declared: &BlockSchema) -> bool {
        let Some(ValueRef::Json(value)) = self.value() else { return false };
        let reader = JsonBlockReader {
            text: self.document().text(),
            block_type: self.key(),
            body_schemas: body_schemas(schema, Some(declared)),
            items: &mut Vec::new(),
        };
        reader.has_optional_labels(value)
    }
}

/// Returns the items of a JSON `body`.
fn json_items<'t>(
    text: &'t str,
    body: &'t Value,
    schema: &Schema,
    declared: &Body,
) -> Vec<Item<'t>> {
    let mut items = Vec::new();

    for property in json::items(text, body) {
        let name = property_name(text, property);

        if is_attribute(&name.text, &property.value, declared) {
            let value = ValueRef::Json(&property.value);
            items.push(Item::Attribute(Attribute { name, span: property.span(), value }));
        } else {
            let block_schema = declared.block(&name.text);
            let mut reader = JsonBlockReader {
                text,
                block_type: name,
                body_schemas: body_schemas(schema, block_schema),
                items: &mut items,
            };
            reader.read(property, block_schema);
        }
    }

    items
}

/// Checks whether the property `name` of a body is an attribute, and not a block.
fn is_attribute(name: &str, value: &Value, declared: &Body) -> bool {
    if declared.attribute(name).is_some() {
        return true;
    }
    if is_null_or_empty_array(value) {
        return declared.block(name).is_none();
    }
    !is_bodies(value)
}

/// Checks for `null` or `[]`. In place of a body, these stand for no block. In place of labels, they are invalid.
fn is_null_or_empty_array(value: &Value) -> bool {
    matches!(value.kind, Kind::Null) || value.as_array().is_some_and(<[Value]>::is_empty)
}

/// Returns the elements of an array, or else the value itself.
fn elements_or_self(value: &Value) -> &[Value] {
    value.as_array().unwrap_or(slice::from_ref(value))
}

/// Returns the schema of the body of a block, followed by the schemas of its variants at any depth.
fn body_schemas<'s>(schema: &'s Schema, block: Option<&BlockSchema>) -> Vec<&'s Body> {
    let Some(block) = block else { return Vec::new() };

    let mut bodies = vec![schema.body(block.body)];
    let mut next = 0;
    while let Some(&body) = bodies.get(next) {
        bodies.extend(body.variants.iter().map(|variant| schema.body(variant.body)));
        next += 1;
    }
    bodies
}

/// Reader of the blocks in one JSON property.
///
/// It also recognizes missing and extra labels, so that a block with a wrong number of labels is
/// reported as such. In its methods, `parent` is the innermost property around `value`.
struct JsonBlockReader<'a, 't> {
    text: &'t str,
    block_type: Name<'t>,
    /// The schemas that the body of a block can have. There are none if the type is not declared.
    body_schemas: Vec<&'a Body>,
    /// The list to which the blocks are added.
    items: &'a mut Vec<Item<'t>>,
}

impl<'t> JsonBlockReader<'_, 't> {
    /// Adds all blocks in the property that is named after their type.
    fn read(&mut self, property: &'t Property, declared: Option<&BlockSchema>) {
        let Some(declared) = declared else {
            // The number of labels is unknown, so the whole value is treated as one body.
            self.add_block(&property.value, property, &[]);
            return;
        };

        match declared.labels {
            Labels::Exactly(count) => {
                self.read_labels(&property.value, property, &mut Vec::new(), count);
            }
            Labels::Optional => {
                for value in elements_or_self(&property.value) {
                    if self.has_optional_labels(value) {
                        self.read_labels(value, property, &mut Vec::new(), 1);
                    } else {
                        self.read_bodies(value, property, &[]);
                    }
                }
            }
        }
    }

    /// Adds the blocks in `value`, which need `label_count` labels in total. `labels` contains the
    /// labels that have been read on the way to `value`.
    fn read_labels(
        &mut self,
        value: &'t Value,
        parent: &'t Property,
        labels: &mut Vec<Name<'t>>,
        label_count: usize,
    ) {
        if labels.len() == label_count || self.is_body_without_label(value) {
            self.read_bodies(value, parent, labels);
            return;
        }

        // "listener": null
        if is_null_or_empty_array(value) {
            self.add_block(value, parent, labels);
            return;
        }

        // "listener": {}
        if properties(value).next().is_none() {
            self.read_bodies(value, parent, labels);
            return;
        }

        for property in properties(value) {
            labels.push(property_name(self.text, property));
            self.read_labels(&property.value, property, labels, label_count);
            labels.pop();
        }
    }

    /// Adds the blocks whose bodies are in `value`, after all labels have been read.
    fn read_bodies(&mut self, value: &'t Value, parent: &'t Property, labels: &[Name<'t>]) {
        if matches!(value.kind, Kind::Null) {
            return;
        }

        // Invalid bodies are kept without items, and are reported when bodies are checked.
        if !is_bodies(value) {
            self.add_block(value, parent, labels);
            return;
        }

        for body in elements_or_self(value) {
            if self.has_extra_labels(body) {
                for property in json::items(self.text, body) {
                    let mut all_labels = labels.to_vec();
                    all_labels.push(property_name(self.text, property));
                    self.add_block(&property.value, property, &all_labels);
                }
            } else {
                self.add_block(body, parent, labels);
            }
        }
    }

    fn add_block(&mut self, body: &'t Value, parent: &'t Property, labels: &[Name<'t>]) {
        let is_whole_property = ptr::eq(body, &raw const parent.value);
        let span = if is_whole_property { parent.span() } else { body.span };

        // The blocks in an array share their name, so each one is identified by its opening brace.
        let is_one_of_several = !is_whole_property && elements_or_self(&parent.value).len() > 1;
        let header = if is_one_of_several {
            Span { start: body.span.start, end: body.span.start + 1 }
        } else {
            parent.name.span
        };

        self.items.push(Item::Block(Block {
            block_type: self.block_type.clone(),
            labels: labels.to_vec(),
            header,
            span,
            body: BodyRef::Json(body),
        }));
    }

    /// Checks whether the names in `value` are labels, and not the items of a body, for a block
    /// type with an optional label.
    fn has_optional_labels(&self, value: &Value) -> bool {
        let mut has_labeled_body = false;
        let mut has_invalid_body = false;
        let mut has_declared_name = false;

        for property in json::items(self.text, value) {
            let is_declared = self.is_declared(property);
            has_declared_name |= is_declared;

            if is_bodies(&property.value) {
                // { "http": { "port": 80 } }, where the label can also be a declared name.
                has_labeled_body |= !is_declared || self.sets_declared_attribute(&property.value);
            } else if self.is_declared_attribute(property) {
                // { "port": 80 }
                return false;
            } else {
                // { "http": 80 }
                has_invalid_body = true;
            }
        }

        has_labeled_body || (has_invalid_body && !has_declared_name)
    }

    /// Checks whether `value` is a body although a label is expected: it sets an attribute of the
    /// body to a value that cannot be a body, and contains no property that could be a label.
    ///
    /// ```json
    /// "listener": { "port": 80 }
    /// ```
    fn is_body_without_label(&self, value: &Value) -> bool {
        let sets_attribute = properties(value)
            .any(|property| !is_bodies(&property.value) && self.is_declared_attribute(property));
        if !sets_attribute {
            return false;
        }

        let has_label = json::items(self.text, value)
            .any(|property| is_bodies(&property.value) && !self.is_declared(property));
        !has_label
    }

    /// Checks whether `value` contains labels although a body is expected: none of its names is
    /// declared, and each property sets attributes of the body.
    ///
    /// ```json
    /// "listener": { "http": { "extra": { "port": 80 } } }
    /// ```
    fn has_extra_labels(&self, value: &Value) -> bool {
        // An open body can contain blocks of any type.
        if self.body_schemas.iter().any(|body| body.open) {
            return false;
        }

        let mut items = json::items(self.text, value).peekable();
        items.peek().is_some()
            && items
                .all(|item| !self.is_declared(item) && self.sets_declared_attribute(&item.value))
    }

    /// Checks whether a property has the name of an attribute or a block type of the body.
    fn is_declared(&self, property: &Property) -> bool {
        let name = property.name.value(self.text);
        self.body_schemas
            .iter()
            .any(|body| body.attribute(&name).is_some() || body.block(&name).is_some())
    }

    fn is_declared_attribute(&self, property: &Property) -> bool {
        let name = property.name.value(self.text);
        self.body_schemas.iter().any(|body| body.attribute(&name).is_some())
    }

    fn sets_declared_attribute(&self, value: &Value) -> bool {
        properties(value).any(|property| self.is_declared_attribute(property))
    }
}
