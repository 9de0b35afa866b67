//! Finds the references to the identifiers of resources in an argument.
//!
//! ```hcl
//! vpc_id     = aws_vpc.main.id
//! subnet_ids = [aws_subnet.a.id, data.aws_subnet.b.id]
//! ```

use crate::languages::terraform::constructs::identifiers::reference_names;
use crate::languages::terraform::model::ReferencedAddress;
use crate::languages::terraform::pass::ModuleContext;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{Expression, TraversalOperator};

/// Visits the reference that is the value of an argument, or each reference in its list.
pub(super) fn visit_references(
    argument: Node<'_>,
    context: &ModuleContext<'_>,
    visit: impl Fn(&IdentifierReference<'_>),
) {
    if argument.is_json() {
        return;
    }
    let Some(tree) = argument.tree() else { return };

    let values: Vec<&Expression> = match unwrapped(tree.expression()) {
        Expression::Array(elements) => elements.iter().collect(),
        single => vec![single],
    };
    for value in values {
        if let Some(reference) = IdentifierReference::parse(unwrapped(value), &tree, context) {
            visit(&reference);
        }
    }
}

/// A reference to an attribute that identifies a resource or a data source, such as `aws_vpc.main.arn`.
pub(super) struct IdentifierReference<'e> {
    pub(super) resource_type: &'e str,
    /// The span of `aws_vpc.main` or `data.aws_vpc.main`.
    pub(super) address_span: Span,
    pub(super) attribute: &'e str,
    pub(super) attribute_span: Span,
}

impl<'e> IdentifierReference<'e> {
    /// Returns `None` for any other expression, and if the module does not define the resource.
    fn parse(
        expression: &'e Expression,
        tree: &ValueTree<'_>,
        context: &ModuleContext<'_>,
    ) -> Option<Self> {
        let names = reference_names(expression)?;
        let (address, &[attribute]) = ReferencedAddress::split(&names)? else { return None };
        let resource_type = address.type_name?;

        let is_identifier = match attribute {
            "id" | "arn" | "name" => resource_type.starts_with("aws_"),
            "email" => resource_type.starts_with("google_"),
            _ => false,
        };
        if !is_identifier || context.module.referenced(address).is_none() {
            return None;
        }

        // `reference_names` skips indexes, so the last step can be one, as in `aws_vpc.main.id[0]`.
        let traversal = expression.as_traversal()?;
        let TraversalOperator::GetAttr(last_name) = traversal.operators.last()?.value() else {
            return None;
        };

        let label_step = &traversal.operators[address.step_count - 1];
        Some(Self {
            resource_type,
            address_span: tree.span_of(&traversal.expr).to(tree.span_of(label_step)),
            attribute,
            attribute_span: tree.span_of(last_name),
        })
    }
}
