//! Helps for `each` and `count.index`, which name what the loop around the reference offers instead.
//!
//! ```hcl
//! count = length(var.zones)
//! input = each.value # `var.zones[count.index]`
//! ```

use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::semantic::types::{Type, ValueReference};
use crate::syntax::document::Node;
use crate::syntax::parse::first_argument;
use crate::syntax::reach::visit_parts;

/// Returns the help for `each.key`, `each.value` or `count.index` where it is not defined. `name` is its last name.
pub(super) fn instead_of_iterator(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    name: &str,
) -> Option<String> {
    let context = &evaluator.context;
    let is_element = name == "value";

    if let Some((element, value)) = reference.loop_variables.last() {
        let has_key = reference.loop_variables.len() > 1;
        return Some(if is_element && (has_key || is_value(evaluator, reference, value)) {
            format!("write `{element}` instead of `each.value`")
        } else if is_element {
            format!(
                "write `{element}` for the loop's element, or `…[{element}]` if that is a key or an index"
            )
        } else {
            format!("name it in the loop, as in `for {name}, {element} in …`, and write `{name}`")
        });
    }
    if let Some(iterator) = context.iterators.last() {
        let part = if is_element { "value" } else { "key" };
        return Some(format!(
            "write `{}.{part}` instead of `{}.{name}`",
            iterator.name, reference.root
        ));
    }
    if context.count_index.is_some() {
        return Some(if is_element {
            element_by_index(evaluator)
        } else {
            "use `count.index`".to_owned()
        });
    }
    if context.each.is_some() {
        return Some("use `each.key`, or `each.value` for the current element".to_owned());
    }

    // The value of `count` or `for_each` cannot depend on its own instances.
    if matches!(context.referring_part, ReferringPart::Repetition) {
        return None;
    }

    let owner = evaluator.owner?;
    let can_repeat = owner.resource().is_some() || owner.call().is_some();
    let help = match (can_repeat, name) {
        (true, "index") => {
            "add `count = …` to this block, or select a fixed instance such as `[0]`"
        }
        (true, _) if context.depth > 0 => {
            "add `for_each = …` to the resource, or generate this block with `dynamic` and use its label instead"
        }
        (true, _) => "add `for_each = …` to this block",
        (false, "index") => {
            "move this expression into the block that has `count`, or select instances with `[*]` or `[0]`"
        }
        (false, _) => "loop over the instances, as in `{ for key, item in … : key => item.id }`",
    };
    Some(help.to_owned())
}

/// Returns the code for `each.key` or `each.value` in a block without `for_each`, if only one loop can be meant.
pub(super) fn only_iterator(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    name: &str,
) -> Option<String> {
    let is_in_loop =
        !reference.loop_variables.is_empty() || !evaluator.context.iterators.is_empty();
    if evaluator.context.count_index.is_some() && name == "value" && !is_in_loop {
        return counted_list(evaluator).map(|list| format!("{list}[count.index]"));
    }

    let owner = evaluator.owner.filter(|owner| owner.repetition.is_none())?;
    let can_repeat = owner.resource().is_some() || owner.call().is_some();
    let items = || evaluator.facts.sources.items(owner);

    match (reference.loop_variables, &evaluator.context.iterators[..]) {
        ([(element, value)], []) if name == "value" && !can_repeat => {
            is_value(evaluator, reference, value).then(|| (*element).to_owned())
        }
        ([], [iterator]) if items().into_iter().all(has_each_only_as_iterator) => {
            Some(format!("{}.{name}", iterator.name))
        }
        _ => None,
    }
}

/// Checks whether the `element` of the loop around a reference is a value, as opposed to a key or an index.
fn is_value(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    element: &Type,
) -> bool {
    if element.is_keyed() || element.is_sequence() {
        return true;
    }

    let document = evaluator.facts.sources.valid_document(evaluator.current_file());
    let Some(tree) = document.and_then(|document| document.tree_around(reference.span)) else {
        return false;
    };

    // `for zone in var.zones`. A function or a local value might produce `keys(var.zones)` instead.
    let mut is_direct = false;
    visit_parts(tree.expression(), &mut |part, _| {
        if let Some(for_expr) = part.as_for_expr()
            && tree.span_of(part).covers(reference.span)
            && let Some(collection) = for_expr.intro.collection_expr.as_traversal()
        {
            is_direct = collection.expr.as_variable().is_some_and(|root| root.as_str() != "local");
        }
    });
    is_direct
}

/// Checks whether `each` only occurs in `dynamic` blocks that don't use their own iterator. Anywhere else, it suggests
/// that the resource lacks its `for_each`.
fn has_each_only_as_iterator(item: Node<'_>) -> bool {
    if !item.has_name_in_code("each") {
        return true;
    }

    match item.dynamic_blocks().next() {
        Some(dynamic) => {
            dynamic.for_each().is_some_and(|collection| !collection.has_name_in_code("each"))
                && dynamic.generated().all(|content| !content.has_name_in_code(&dynamic.iterator))
        }
        None => item.is_block() && item.items().iter().all(has_each_only_as_iterator),
    }
}

/// Returns the code for an attribute `name` that a built-in object lacks, if nothing else can be meant.
pub(super) fn corrected_attribute(
    evaluator: &BlockEvaluator<'_>,
    root: &str,
    name: &str,
) -> Option<String> {
    match (root, name) {
        ("terraform", "env") => Some("terraform.workspace".to_owned()),
        ("each", _) => {
            evaluator.context.each.as_ref()?.field("value")?.field(name)?;
            Some(format!("each.value.{name}"))
        }
        _ => None,
    }
}

/// Returns the help for an attribute `name` that `each` or `count` does not have.
pub(super) fn instead_of_attribute(
    evaluator: &BlockEvaluator<'_>,
    root: &str,
    name: &str,
) -> Option<String> {
    match (root, name) {
        ("count", "value" | "item" | "element") => Some(element_by_index(evaluator)),
        ("each", "index") => {
            Some("use `each.key`: the instances of `for_each` have no index".to_owned())
        }
        ("each", _) => {
            let element = evaluator.context.each.as_ref()?.field("value")?;
            let may_have_name = element.is_unknown() || element.field(name).is_some();
            may_have_name.then(|| format!("write `each.value.{name}`"))
        }
        _ => None,
    }
}

/// Returns the help that selects the current element in a block with `count = length(var.zones)`.
fn element_by_index(evaluator: &BlockEvaluator<'_>) -> String {
    let list = counted_list(evaluator);
    format!("write `{}[count.index]` for the current element", list.as_deref().unwrap_or("LIST"))
}

/// Returns the reference in `count = length(var.zones)`.
fn counted_list(evaluator: &BlockEvaluator<'_>) -> Option<String> {
    let count = evaluator.facts.sources.argument(evaluator.owner?, "count")?;
    let tree = count.tree()?;
    let code = count.text(tree.span_of(first_argument(tree.expression(), "length")?));

    // Anything but names could be a secret.
    let is_reference = code.split('.').all(|name| hcl_edit::Ident::try_new(name).is_ok());
    is_reference.then(|| code.to_owned())
}
