//! Completes the arguments of a resource with the attributes that its provider fills in.
//!
//! ```hcl
//! resource "aws_s3_bucket" "logs" { # { bucket = "logs", arn = any string, … }
//!   bucket = "logs"
//! }
//! ```

use crate::semantic::types::{CollectionKind, Marks, Type, convert};

/// The order that is assumed for a set of nested blocks. The real order depends on what the provider fills in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SetOrder {
    /// The order in the code, for a user who asks for the value.
    AsWritten,
    /// No order is assumed, since a diagnostic depends on the value.
    Unknown,
}

/// Returns a `value` from the code with the type that the schema gives it. The provider can fill in any part that is
/// missing or `null`, so only the type of such a part is known.
pub(super) fn complete_value(value: &Type, schema_type: &Type, set_order: SetOrder) -> Type {
    if value.is_null() {
        return schema_type.clone();
    }

    // If the schema only allows one block, its type is an object. An empty tuple then means that the block is missing.
    let is_object = schema_type.fields().is_some();
    if is_object && value.is_present() && matches!(value.items(), Some([])) {
        return schema_type.clone();
    }

    let completed = complete_parts(value, schema_type, set_order);

    let is_set_of_blocks =
        schema_type.kind() == Some(CollectionKind::Set) && schema_type.element().is_keyed();
    let keeps_order =
        is_set_of_blocks && (set_order == SetOrder::AsWritten || completed.length() == Some(1));
    let converted = if keeps_order || is_object {
        completed
    } else {
        convert(&completed, schema_type).unwrap_or_else(|_| schema_type.clone())
    };
    converted.marked(value.marks() | (schema_type.marks() & Marks::SECRET))
}

/// Completes the attributes of a block, or each block in a list.
fn complete_parts(value: &Type, schema_type: &Type, set_order: SetOrder) -> Type {
    if !value.is_present() {
        return value.clone();
    }

    if let Some(fields) = schema_type.fields() {
        // Nested blocks come as a tuple, even if the schema only allows one block.
        if let Some([only_block]) = value.items() {
            return complete_value(only_block, schema_type, set_order);
        }

        return Type::object(fields.iter().map(|field| {
            field.with_value(match value.field(&field.name) {
                Some(part) => complete_value(part, &field.value, set_order),
                None => field.value.clone(),
            })
        }));
    }

    if let Some(blocks) = value.items() {
        let block_type = schema_type.element();
        if block_type.fields().is_some() {
            return Type::tuple(
                blocks.iter().map(|block| complete_value(block, &block_type, set_order)),
            );
        }
    }
    value.clone()
}
