//! Finds the collection of which a name such as `each` or the variable of a loop is an element.

use crate::languages::terraform::model::ModuleSources;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::ForExpr;

/// Returns the `for_each` that defines an iterator in an attribute. The `name` is `each`, or the iterator of a `dynamic`
/// block.
pub(super) fn find_for_each<'a>(
    name: &str,
    attribute: Node<'_>,
    sources: &'a ModuleSources<'_>,
) -> Option<Node<'a>> {
    let contains_attribute =
        |block: &Node<'_>| block.is_block() && block.extent().covers(attribute.extent());
    let mut block = sources.top_level(attribute.file).find(contains_attribute)?;
    if name == "each" {
        return block.attribute("for_each");
    }

    // The innermost `dynamic` block with this iterator hides the others.
    let mut innermost = None;
    while let Some(nested_block) = block.items().iter().find(contains_attribute) {
        if let Some(dynamic) = block.dynamic_blocks().find(|dynamic| dynamic.iterator == name)
            && let Some(for_each) = dynamic.for_each()
        {
            innermost = Some(for_each);
        }
        block = nested_block;
    }
    innermost
}

/// Returns the innermost `for` expression that defines the `variable` which is used at a span.
pub(super) fn find_defining_loop(
    variable: &str,
    span: Span,
    tree: &ValueTree<'_>,
) -> Option<ForExpr> {
    let mut innermost = None;
    visit_parts(tree.expression(), &mut |part, _| {
        let Some(for_expr) = part.as_for_expr() else { return };
        let intro = &for_expr.intro;

        let defines_variable = intro.value_var.as_str() == variable
            || intro.key_var.as_ref().is_some_and(|key| key.as_str() == variable);
        // In `[for a in a : a]`, the collection `a` is not the variable of the loop.
        let is_in_body =
            tree.span_of(part).covers(span) && !tree.span_of(&intro.collection_expr).covers(span);
        if defines_variable && is_in_body {
            innermost = Some(for_expr.clone());
        }
    });
    innermost
}
