//! Finds the collection of which a name such as `each` or the variable of a loop is an element.

use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::reach::visit_parts;
use crate::terraform::model::Sources;
use hcl_edit::expr::ForExpr;

/// Returns the `for_each` that `each`, or the iterator of a `dynamic` block, is an element of in an attribute.
pub(super) fn collection_of_iterator<'a>(
    name: &str,
    attribute: Node<'_>,
    sources: &'a Sources<'_>,
) -> Option<Node<'a>> {
    let is_around =
        |block: &Node<'_>| block.is_block() && block.extent().covers(attribute.extent());
    let mut block = sources.top_level(attribute.file).find(is_around)?;
    if name == "each" {
        return block.attribute("for_each");
    }

    let mut found = None;
    while let Some(inner) = block.items().iter().find(is_around) {
        let dynamic = block.dynamic_blocks().find(|dynamic| dynamic.iterator == name);
        found = dynamic.and_then(|dynamic| dynamic.for_each()).or(found);
        block = inner;
    }
    found
}

/// Returns the innermost `for` expression that defines the `variable` which is used at a span.
pub(super) fn loop_around(variable: &str, span: Span, tree: &ValueTree<'_>) -> Option<ForExpr> {
    let mut innermost = None;
    visit_parts(tree.expression(), &mut |part, _| {
        let Some(each) = part.as_for_expr() else { return };
        let mut names = each.intro.key_var.iter().chain([&each.intro.value_var]);
        let is_in_body = tree.span_of(part).covers(span)
            && !tree.span_of(&each.intro.collection_expr).covers(span);

        if is_in_body && names.any(|name| name.as_str() == variable) {
            innermost = Some(each.clone());
        }
    });
    innermost
}
