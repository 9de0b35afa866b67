//! The items of a body with a schema, which JSON needs to tell attributes from blocks.
//!
//! A block is a property named after its type, containing one level of objects for each label. An
//! array of objects at the level of a label or a body contains several blocks. Properties can be
//! repeated, and `"//"` in a body is a comment, but not next to labels. The schema of the body determines
//! which names are blocks; for unknown names, the shape of the value decides.

use super::{Block as BlockSchema, Body, Labels, Schema};
use crate::span::{Name, Span};
use crate::syntax::document::json::{self, is_bodies, properties};
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item, ValueRef, native_item};
use crate::syntax::json::{Kind, Property, Value};

impl<'t> Document<'t> {
    /// Returns the items of a body of this document, in order. JSON needs `schema` to distinguish
    /// attributes from blocks.
    pub fn items(self, body: BodyRef<'t>, schema: &Schema, of: &Body) -> Vec<Item<'t>> {
        let (attributes, blocks) = self.size_hint(body);
        let mut items = Vec::with_capacity(attributes + blocks);
        self.for_each_item(body, schema, of, |item| items.push(item));
        items
    }

    /// Calls `visit` for each of [`Self::items`].
    #[inline]
    pub(super) fn for_each_item(
        self,
        body: BodyRef<'t>,
        schema: &Schema,
        of: &Body,
        mut visit: impl FnMut(Item<'t>),
    ) {
        match (self, body) {
            (Self::Native { text, tokens, outline }, BodyRef::Native(block)) => {
                for at in outline.body(block) {
                    visit(native_item(text, tokens, outline, at));
                }
            }
            (Self::Json { text, .. }, BodyRef::Json(value)) => {
                json_items(text, value, schema, of).into_iter().for_each(visit);
            }
            _ => {}
        }
    }
}

/// Returns the items of the body `value`.
fn json_items<'t>(text: &'t str, value: &'t Value, schema: &Schema, of: &Body) -> Vec<Item<'t>> {
    let mut items = Vec::new();
    for property in json::items(text, value) {
        let name = Name { text: property.name.value(text), span: property.name.span };
        let attribute = |name| {
            let value = ValueRef::Json(&property.value);
            Item::Attribute(Attribute { name, span: property.span(), value })
        };
        if of.attribute(&name.text).is_some() {
            items.push(attribute(name));
            continue;
        }

        let declared = of.block(&name.text);
        let is_attribute = if is_nothing(&property.value) {
            declared.is_none()
        } else {
            !is_bodies(&property.value)
        };
        if is_attribute {
            items.push(attribute(name));
            continue;
        }

        let reader = Reader { text, schema, declared, property, block_type: name };
        reader.blocks(&mut items);
    }
    items
}

/// Checks for `null` or `[]`. In place of a body, these stand for no block. In place of labels, they are invalid.
fn is_nothing(value: &Value) -> bool {
    matches!(value.kind, Kind::Null) || value.as_array().is_some_and(<[Value]>::is_empty)
}

struct Reader<'t, 's> {
    text: &'t str,
    schema: &'s Schema,
    declared: Option<&'s BlockSchema>,
    property: &'t Property,
    block_type: Name<'t>,
}

impl<'t> Reader<'t, '_> {
    /// Adds the blocks that the property contains to `items`.
    fn blocks(&self, items: &mut Vec<Item<'t>>) {
        let labels = match self.declared.map(|declared| declared.labels) {
            Some(Labels::Exactly(labels)) => labels,
            Some(Labels::Optional) => return self.optional_label(items),
            // The number of labels is unknown, so the whole value is treated as one body.
            None => return items.push(self.block(&self.property.value, self.property, &[])),
        };
        self.level(&self.property.value, self.property, &mut Vec::new(), labels, items);
    }

    /// Adds the blocks in `value`, which have `left` more labels. `value` is the value of the
    /// property `outer`.
    fn level(
        &self,
        value: &'t Value,
        outer: &'t Property,
        labels: &mut Vec<Name<'t>>,
        left: usize,
        items: &mut Vec<Item<'t>>,
    ) {
        if left == 0 || self.is_unlabelled(value) {
            return self.bodies(value, outer, labels, items);
        }

        if is_nothing(value) {
            return items.push(self.block(value, outer, labels));
        }

        let mut found = false;
        for property in properties(value) {
            found = true;
            labels.push(Name { text: property.name.value(self.text), span: property.name.span });
            self.level(&property.value, property, labels, left - 1, items);
            labels.pop();
        }
        if !found {
            self.bodies(value, outer, labels, items);
        }
    }

    /// Adds the blocks of a type with an optional label. Each object in the property is either a
    /// body or contains labels; [`Self::is_label_level`] decides which.
    fn optional_label(&self, items: &mut Vec<Item<'t>>) {
        let value = &self.property.value;
        let one = std::slice::from_ref(value);
        for value in value.as_array().unwrap_or(one) {
            if self.is_label_level(value) {
                self.level(value, self.property, &mut Vec::new(), 1, items);
            } else {
                self.bodies(value, self.property, &[], items);
            }
        }
    }

    /// Checks whether the names in `value` are labels, and not the items of a body.
    fn is_label_level(&self, value: &Value) -> bool {
        let forms = self.forms();
        if forms.is_empty() {
            return false;
        }

        let mut has_labelled_body = false;
        let mut has_invalid_body = false;
        let mut has_declared_name = false;
        for property in json::items(self.text, value) {
            let is_declared = self.declares(&forms, property);
            if !is_bodies(&property.value) {
                if self.is_attribute(&forms, property) {
                    return false;
                }
                has_invalid_body = true;
            } else if !is_declared || self.sets_any(&forms, &property.value) {
                has_labelled_body = true;
            }
            has_declared_name |= is_declared;
        }

        has_labelled_body || (has_invalid_body && !has_declared_name)
    }

    /// Adds the blocks whose bodies are in `value`, after all labels have been read.
    fn bodies(
        &self,
        value: &'t Value,
        outer: &'t Property,
        labels: &[Name<'t>],
        items: &mut Vec<Item<'t>>,
    ) {
        if !is_bodies(value) {
            // Invalid bodies are kept without items, and are reported when bodies are checked.
            if !matches!(value.kind, Kind::Null) {
                items.push(self.block(value, outer, labels));
            }
            return;
        }

        let one = std::slice::from_ref(value);
        for body in value.as_array().unwrap_or(one) {
            if !self.is_spare_label(body) {
                items.push(self.block(body, outer, labels));
                continue;
            }

            for property in json::items(self.text, body) {
                let mut labels = labels.to_vec();
                let name = property.name.value(self.text);
                labels.push(Name { text: name, span: property.name.span });
                items.push(self.block(&property.value, property, &labels));
            }
        }
    }

    /// Checks whether `value` is a body although a label is expected: it sets an attribute of the
    /// body to a value that cannot be a body, and contains no property that could be a label.
    fn is_unlabelled(&self, value: &Value) -> bool {
        let forms = self.forms();
        let is_label =
            |property: &Property| is_bodies(&property.value) && !self.declares(&forms, property);
        properties(value)
            .any(|property| !is_bodies(&property.value) && self.is_attribute(&forms, property))
            && !json::items(self.text, value).any(is_label)
    }

    /// Checks whether `value` contains additional labels although a body is expected: none of its
    /// names is declared, and each property sets attributes of the body.
    fn is_spare_label(&self, value: &Value) -> bool {
        let forms = self.forms();
        let mut any = false;
        for property in json::items(self.text, value) {
            any = true;
            if self.declares(&forms, property) || !self.sets_any(&forms, &property.value) {
                return false;
            }
        }
        any && !forms.iter().any(|form| form.open)
    }

    /// Returns the schema of the block body and all its variants, or nothing if the block is not
    /// declared.
    fn forms(&self) -> Vec<&Body> {
        let body = |id| self.schema.body(id);
        let mut forms: Vec<&Body> = self.declared.iter().map(|block| body(block.body)).collect();
        let mut at = 0;
        while let Some(form) = forms.get(at) {
            forms.extend(form.variants.iter().map(|variant| body(variant.body)));
            at += 1;
        }
        forms
    }

    /// Checks whether a property has the name of an item in any of these bodies.
    fn declares(&self, forms: &[&Body], property: &Property) -> bool {
        let name = property.name.value(self.text);
        self.is_attribute(forms, property) || forms.iter().any(|form| form.block(&name).is_some())
    }

    /// Checks whether a property has the name of an attribute in any of these bodies.
    fn is_attribute(&self, forms: &[&Body], property: &Property) -> bool {
        let name = property.name.value(self.text);
        forms.iter().any(|form| form.attribute(&name).is_some())
    }

    /// Checks whether `value` sets an attribute of any of these bodies.
    fn sets_any(&self, forms: &[&Body], value: &Value) -> bool {
        properties(value).any(|property| self.is_attribute(forms, property))
    }

    fn block(&self, body: &'t Value, outer: &'t Property, labels: &[Name<'t>]) -> Item<'t> {
        let whole = std::ptr::eq(body, &raw const outer.value);
        let many = outer.value.as_array().is_some_and(|elements| elements.len() > 1);
        let start = body.span.start;
        let header = if whole || !many { outer.name.span } else { Span { start, end: start + 1 } };

        Item::Block(Block {
            block_type: self.block_type.clone(),
            labels: labels.to_vec(),
            header,
            span: if whole { outer.span() } else { body.span },
            body: BodyRef::Json(body),
        })
    }
}
