//! The position of a node in JSON, where the labels of a block are nested properties.

use crate::span::Span;
use crate::syntax::document::json;
use crate::syntax::json::{Kind, Property, Value};
use std::{ptr, slice};

/// Maximum number of labels of a block in JSON.
pub(super) const MAX_LABELS: usize = 2;

/// A property, or one of the blocks that a property defines.
///
/// ```json
/// "resource": { "aws_instance": { "web": [{ "count": 1 }] } }
/// ```
///
/// For the block in this example, the key is `resource`, the labels are `aws_instance` and `web`, the
/// innermost property is `web`, and the value is `{ "count": 1 }`.
#[derive(Clone, Copy)]
pub(super) struct JsonNode<'t> {
    /// The value of the whole file.
    pub(super) root: &'t Value,
    /// The property with the name of the attribute or the type of the block.
    pub(super) key: &'t Property,
    /// The properties with the labels, starting with the outermost.
    pub(super) labels: [Option<&'t Property>; MAX_LABELS],
    /// The innermost property around the value.
    pub(super) property: &'t Property,
    /// The value of the attribute, or the body of the block.
    pub(super) value: &'t Value,
}

impl<'t> JsonNode<'t> {
    /// Creates the node of a property, without labels.
    pub(super) fn new(root: &'t Value, property: &'t Property) -> Self {
        Self { root, key: property, labels: [None; MAX_LABELS], property, value: &property.value }
    }

    /// Finds the node whose value starts at `offset`. The innermost `label_count` properties around
    /// that value are its labels.
    pub(super) fn at(root: &'t Value, offset: usize, label_count: usize) -> Option<Self> {
        let is_before = |value: &Value| value.span.end as usize <= offset;

        let mut path = Vec::new();
        let mut value = root;
        while (value.span.start as usize) < offset {
            value = match &value.kind {
                Kind::Array(elements) => elements.get(elements.partition_point(is_before))?,
                Kind::Object(properties) => {
                    let index = properties.partition_point(|property| is_before(&property.value));
                    let property = properties.get(index)?;
                    path.push(property);
                    &property.value
                }
                _ => return None,
            };
        }

        let key_index = path.len().checked_sub(label_count + 1)?;
        Some(Self {
            root,
            key: path[key_index],
            labels: [path.get(key_index + 1).copied(), path.get(key_index + 2).copied()],
            property: path[key_index + label_count],
            value,
        })
    }

    /// Checks whether the node has this name. JSON is rare, so this is not inlined into
    /// [`Node::is`](super::Node::is).
    #[cold]
    pub(super) fn is(&self, text: &str, name: &str) -> bool {
        self.key.name.value(text) == name
    }

    pub(super) fn label_count(self) -> usize {
        self.labels.iter().flatten().count()
    }

    /// Checks whether the value is an element of an array, and not the whole value of its property.
    pub(super) fn is_in_array(self) -> bool {
        !ptr::eq(self.value, &raw const self.property.value)
    }

    /// Returns the name of the innermost property, or the `{` of the body if that property has an array
    /// of several blocks.
    pub(super) fn header(self) -> Span {
        let has_several_blocks =
            self.property.value.as_array().is_some_and(|bodies| bodies.len() > 1);
        if has_several_blocks && self.is_in_array() {
            Span { end: self.value.span.start + 1, ..self.value.span }
        } else {
            self.property.name.span
        }
    }

    /// Visits the blocks in the value, which has a level of objects for each of `label_count` labels.
    pub(super) fn for_each_block(
        self,
        text: &'t str,
        label_count: usize,
        visit: &mut impl FnMut(Self),
    ) {
        let next_label = self.label_count();
        if next_label < label_count && json::items(text, self.value).next().is_some() {
            for property in json::items(text, self.value) {
                let mut labeled = Self { property, value: &property.value, ..self };
                labeled.labels[next_label] = Some(property);
                labeled.for_each_block(text, label_count, visit);
            }
        } else if json::is_bodies(self.value) {
            let bodies = self.value.as_array().unwrap_or(slice::from_ref(self.value));
            for value in bodies {
                visit(Self { value, ..self });
            }
        } else if !matches!(self.value.kind, Kind::Null) {
            // The grammar reports the invalid body.
            visit(self);
        }
    }
}
