//! The position of a node in JSON, where the labels of a block are nested properties.

use crate::span::Name;
use crate::syntax::document::json;
use crate::syntax::json::{Kind, Property, Value};
use std::{ptr, slice};

/// Maximum number of labels of a block in JSON.
pub(super) const MAX_LABELS: usize = 2;

#[derive(Clone, Copy)]
pub(super) struct JsonNode<'t> {
    /// The whole file.
    pub(super) root: &'t Value,
    /// The property with the name, followed by those with the labels.
    pub(super) key: &'t Property,
    pub(super) labels: [Option<&'t Property>; MAX_LABELS],
    /// The innermost property around the value.
    pub(super) property: &'t Property,
    pub(super) value: &'t Value,
}

impl<'t> JsonNode<'t> {
    pub(super) fn new(root: &'t Value, property: &'t Property) -> Self {
        Self { root, key: property, labels: [None; MAX_LABELS], property, value: &property.value }
    }

    /// Checks whether it has this name. JSON is rare, so this stays out of [`Node::is`](super::Node::is).
    #[cold]
    pub(super) fn is(&self, text: &str, name: &str) -> bool {
        self.key.name.value(text) == name
    }

    /// Finds the value that starts at `offset`.
    pub(super) fn at(root: &'t Value, offset: usize, label_count: usize) -> Option<Self> {
        let is_before = |value: &Value| value.span.end as usize <= offset;
        let mut properties = Vec::new();
        let mut value = root;
        while (value.span.start as usize) < offset {
            value = match &value.kind {
                Kind::Array(elements) => elements.get(elements.partition_point(is_before))?,
                Kind::Object(all) => {
                    let property = all.get(all.partition_point(|next| is_before(&next.value)))?;
                    properties.push(property);
                    &property.value
                }
                _ => return None,
            };
        }

        let names = &properties[properties.len().checked_sub(label_count + 1)?..];
        let labels = [names.get(1).copied(), names.get(2).copied()];
        Some(Self { root, key: names[0], labels, property: names[label_count], value })
    }

    pub(super) fn label_count(self) -> usize {
        self.labels.iter().flatten().count()
    }

    /// Adds the blocks in the value, which has an object for each of `label_count` labels.
    pub(super) fn expand(self, text: &'t str, label_count: usize, out: &mut impl FnMut(Self)) {
        let next_label = self.label_count();
        if next_label < label_count && json::items(text, self.value).next().is_some() {
            for property in json::items(text, self.value) {
                let mut inner = Self { property, value: &property.value, ..self };
                inner.labels[next_label] = Some(property);
                inner.expand(text, label_count, out);
            }
        } else if json::is_bodies(self.value) {
            let bodies = self.value.as_array().unwrap_or(slice::from_ref(self.value));
            for value in bodies {
                out(Self { value, ..self });
            }
        } else if !matches!(self.value.kind, Kind::Null) {
            // The grammar reports the invalid body.
            out(self);
        }
    }

    pub(super) fn is_in_array(self) -> bool {
        !ptr::eq(self.value, &raw const self.property.value)
    }
}

pub(super) fn json_name<'t>(text: &'t str, property: &Property) -> Name<'t> {
    Name { text: property.name.value(text), span: property.name.span }
}
