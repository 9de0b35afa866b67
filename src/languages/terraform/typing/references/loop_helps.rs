//! Helps for `each` and `count.index`, which name what the loop around the reference offers instead.
//!
//! ```hcl
//! count = length(var.zones)
//! input = each.value # `var.zones[count.index]`
//! ```

use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::semantic::types::ValueReference;
use crate::syntax::parse::first_argument;

/// Returns the help for `each.key`, `each.value` or `count.index` where it is not defined. `name` is its last name.
pub(super) fn instead_of_iterator(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    name: &str,
) -> Option<String> {
    let context = &evaluator.context;
    let is_element = name == "value";

    if let Some((element, _)) = reference.loop_variables.last() {
        return Some(if is_element {
            format!("write `{element}` instead of `each.value`")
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
    let counted_list = || {
        let count = evaluator.facts.sources.argument(evaluator.owner?, "count")?;
        let tree = count.tree()?;
        let code = count.text(tree.span_of(first_argument(tree.expression(), "length")?));

        // Anything but names could be a secret.
        let is_reference = code.split('.').all(|name| hcl_edit::Ident::try_new(name).is_ok());
        is_reference.then(|| code.to_owned())
    };
    format!(
        "write `{}[count.index]` for the current element",
        counted_list().as_deref().unwrap_or("LIST")
    )
}
