//! Finds out what Terraform does with the whole value of an attribute.
//!
//! ```hcl
//! count    = var.a # converted to a number
//! for_each = var.a # not followed any further
//! ```

use super::usage::{AS_BOOL, AS_NUMBER, ValueUsage};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::Node;

/// Returns the usage of the whole value of an attribute.
pub(super) fn usage_of_attribute(attribute: Node<'_>, context: &ModuleContext<'_>) -> ValueUsage {
    if let Some(argument) = context.schema_of_argument(attribute) {
        return ValueUsage::converted_to(&argument.constraint());
    }

    let owner = context.declaration_at(attribute.file, attribute.name_span());
    if let Some(local) = owner.filter(|owner| owner.symbol.kind == SymbolKind::Local) {
        return ValueUsage::Local(local.first_of_address);
    }
    if owner.is_some_and(|owner| is_count_of(owner, attribute, context)) {
        return AS_NUMBER;
    }

    // Neither `each` nor the uses in a called module are followed, so they may encode the value.
    if attribute.is("for_each") {
        return ValueUsage::Encoded;
    }
    if let Some(child_module) = owner.and_then(|owner| context.interface().called_interface(owner))
    {
        return match child_module.variable_type(&attribute.name()) {
            Some(target) if !target.is_open() => ValueUsage::converted_to(target),
            _ => ValueUsage::Encoded,
        };
    }

    if is_checked_condition(attribute) { AS_BOOL } else { ValueUsage::Any }
}

/// Checks whether an attribute is the `count` of a declaration. A provider without a schema can have any argument with
/// that name in a nested block.
fn is_count_of(owner: &Declaration, attribute: Node<'_>, context: &ModuleContext<'_>) -> bool {
    attribute.is("count")
        && context
            .argument(owner, "count")
            .is_some_and(|count| count.name_span() == attribute.name_span())
}

/// Checks whether an attribute is the `condition` of a validation or a similar block, which has an `error_message`. A
/// provider without a schema can have any argument with that name.
fn is_checked_condition(attribute: Node<'_>) -> bool {
    if !attribute.is("condition") {
        return false;
    }

    let top_level = attribute.document().top_level();
    top_level
        .attribute_around(attribute.value_span())
        .is_some_and(|(_, siblings)| siblings.find("error_message").is_some())
}
