//! Follows a value back to the stack in which it is written.
//!
//! ```hcl
//! values = { at_night = true }            # in the outer stack: this is where a person would change it
//! values = { dimmed = values.at_night }   # in the nested stack
//! inputs = { dimmed = values.dimmed }     # in the unit
//! ```

use super::StackComponent;
use super::read_values::is_all_values;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::deployment::stack_instance::{StackInstance, WrittenValue};
use crate::languages::terragrunt::model::evaluation::native_tree;
use crate::languages::terragrunt::model::objects::{has_only_literal_keys, merged_parts};
use crate::syntax::parse::{first_argument, keys, unwrapped};
use hcl_edit::expr::Expression;

/// Returns the places of the entries in the `values` of a block. `stack` is the instance that has the block.
pub(super) fn written_values(
    component: StackComponent<'_>,
    stack: Option<&StackInstance>,
) -> Vec<WrittenValue> {
    let Some(tree) = component.block.attribute("values").and_then(native_tree) else {
        return Vec::new();
    };

    let mut values = Vec::new();
    for part in merged_parts(tree.expression()) {
        // In `merge({ size = 1 }, local.overrides)`, the key `size` may not be the one that counts.
        if !has_only_literal_keys(part) && !is_all_values(part) {
            values.clear();
        }

        values.extend(keys(part).map(|key| WrittenValue {
            name: key.name.to_owned(),
            stack_file: component.stack.to_owned(),
            name_span: tree.span_in_file(key.span),
            value_span: tree.span_of(key.value),
        }));
        values.extend(stack.into_iter().flat_map(|stack| forwarded_values(part, stack)));
    }
    values
}

/// Returns the entries of an `object` that are unchanged values of an `instance`, under their names in the object.
pub(crate) fn forwarded_values(object: &Expression, instance: &StackInstance) -> Vec<WrittenValue> {
    if is_all_values(object) {
        return instance.written_values.clone();
    }

    let mut values = Vec::new();
    for key in keys(object) {
        // `values.size`, or `try(values.size, 1)`
        let value = unwrapped(key.value);
        let reference = plain_reference(first_argument(value, "try").unwrap_or(value));
        if let Some(["values", name]) = reference.as_deref()
            && let Some(written) = instance.written_value(name)
        {
            values.push(WrittenValue { name: key.name.to_owned(), ..written.clone() });
        }
    }
    values
}
