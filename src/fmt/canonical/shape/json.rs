//! The shape of a source in JSON.

use super::{BodyShape, ItemShape, UNKNOWN_RANK};
use crate::fmt::canonical::json::{expression_in, is_comment, values_in};
use crate::fmt::canonical::meaning::ValueMeaning;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::{Body, BodyId, Value};
use crate::syntax::document::{BodyRef, Document, Item};
use crate::syntax::json;

/// Returns the shape of a file.
pub(in crate::fmt::canonical) fn json_shape(document: Document<'_>) -> BodyShape<'static> {
    body_shape(document, document.root(), STRUCTURE.file)
}

fn body_shape(document: Document<'_>, body: BodyRef<'_>, id: BodyId) -> BodyShape<'static> {
    let text = document.text();
    let declared = STRUCTURE.schema.body(id);

    let mut shape = BodyShape::default();
    for item in &document.items(body, &STRUCTURE.schema, declared) {
        shape.items.push(item_shape(document, item, declared));
    }

    if let BodyRef::Json(object) = body {
        let properties = object.as_object().unwrap_or_default();
        for comment in properties.iter().filter(|property| is_comment(property, text)) {
            shape.comments.push(comment.value.spelling(text).to_owned());
        }
    }
    shape.sorted()
}

fn item_shape(document: Document<'_>, item: &Item<'_>, declared: &Body) -> ItemShape<'static> {
    let mut shape = ItemShape::default();
    match item {
        Item::Block(block) => {
            shape.header.push(block.block_type.text.to_string().into());
            shape.header.extend(block.labels.iter().map(|label| label.text.to_string().into()));
            if let Some(inner) = declared.block(&block.block_type.text) {
                shape.body = Some(body_shape(document, block.body, inner.body));
            }
        }
        Item::Attribute(attribute) => {
            shape.header.push(attribute.name.text.to_string().into());
            let kind = match declared.attribute(&attribute.name.text) {
                Some(declaration) => &declaration.value,
                None => &Value::Any,
            };
            for (value, kind) in values_in(attribute.value, kind) {
                shape.value.push(value_meaning(document.text(), value, kind));
            }
        }
    }

    let name = &shape.header[0];
    let is_block = declared.block(name).is_some();
    shape.rank = declared.rank(name, is_block).unwrap_or(UNKNOWN_RANK);
    shape
}

fn value_meaning(text: &str, value: &json::Value, kind: &Value) -> ValueMeaning {
    let spelling = value.spelling(text);

    // The formatter turns `"${true}"` into `true`, so a boolean counts as an expression.
    let source = if matches!(spelling, "true" | "false") {
        spelling.to_owned()
    } else if let Some(expression) = expression_in(text, value, kind) {
        expression
    } else {
        return ValueMeaning::Code(spelling.to_owned());
    };

    // Without a tree, only the spaces may differ.
    ValueMeaning::parse(&source, kind)
        .unwrap_or_else(|| ValueMeaning::Code(source.replace([' ', '\t'], "")))
}
