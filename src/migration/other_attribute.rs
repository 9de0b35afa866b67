//! Finds the attributes of resources that an argument gets unchanged, such as the two `id`s in
//! `concat([a.b.id], c.d[*].id)`.

use crate::migration::rows::OtherAttribute;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::identifiers::plain_reference;
use crate::terraform::pass::ModuleContext;
use hcl_edit::expr::{Expression, TraversalOperator};

/// The functions whose results only consist of their arguments, or of the elements of these.
const PASSING_FUNCTIONS: [&str; 11] = [
    "coalesce", "compact", "concat", "distinct", "flatten", "one", "setunion", "sort", "tolist",
    "toset", "try",
];

/// A reference such as `data.azuread_group.admins.id`.
struct AttributeReference {
    /// The address without the name: `data.azuread_group`.
    resource_type: String,
    attribute: String,
    /// The span of the attribute.
    span: Span,
}

#[derive(Default)]
pub(crate) struct ValueReferences {
    found: Vec<AttributeReference>,
    /// Whether the value has a part that is neither such a reference nor `null`.
    has_other_part: bool,
    /// The names for the current element of a loop, such as `each.value`, each with the address that it is over.
    elements: Vec<(String, String)>,
}

impl ValueReferences {
    pub(crate) fn of(argument: Node<'_>, context: &ModuleContext<'_>) -> Self {
        let mut references = Self::default();
        if let Some(owner) = context.declaration_at(argument.file, argument.name_span())
            && let Some(for_each) = context.argument(owner, "for_each").and_then(Node::tree)
        {
            references.enter_loop("each.value", for_each.expression());
        }

        match argument.tree().filter(|_| !argument.is_json()) {
            Some(tree) => references.visit(tree.expression(), &tree),
            None => references.has_other_part = true,
        }
        references
    }

    /// Returns the spans of the attributes that `other` replaces.
    pub(crate) fn to(&self, other: &OtherAttribute) -> Vec<Span> {
        let all = self.found.iter();
        let matching = all.filter(|found| {
            found.attribute == other.from && other.types.contains(&found.resource_type)
        });
        matching.map(|found| found.span).collect()
    }

    /// Like [`Self::to`], if the value consists of nothing else.
    pub(super) fn all_to(&self, other: &OtherAttribute) -> Option<Vec<Span>> {
        let spans = self.to(other);
        (!self.has_other_part && spans.len() == self.found.len()).then_some(spans)
    }

    fn enter_loop(&mut self, element: &str, collection: &Expression) {
        let address = plain_reference(collection).unwrap_or_default().join(".");
        self.elements.push((element.to_owned(), address));
    }

    fn visit(&mut self, expression: &Expression, tree: &ValueTree<'_>) {
        match unwrapped(expression) {
            Expression::Null(_) => {}
            Expression::Array(elements) => {
                elements.iter().for_each(|element| self.visit(element, tree));
            }
            Expression::Object(entries) => {
                entries.iter().for_each(|(_, value)| self.visit(value.expr(), tree));
            }
            Expression::Conditional(choice) => {
                self.visit(&choice.true_expr, tree);
                self.visit(&choice.false_expr, tree);
            }
            Expression::FuncCall(call)
                if !call.name.is_namespaced()
                    && PASSING_FUNCTIONS.contains(&call.name.name.as_str()) =>
            {
                call.args.iter().for_each(|argument| self.visit(argument, tree));
            }
            Expression::ForExpr(each) => {
                self.enter_loop(&each.intro.value_var, &each.intro.collection_expr);
                self.visit(&each.value_expr, tree);
                self.elements.pop();
            }
            other => match self.read_reference(other, tree) {
                Some(reference) => self.found.push(reference),
                None => self.has_other_part = true,
            },
        }
    }

    fn read_reference(
        &self,
        expression: &Expression,
        tree: &ValueTree<'_>,
    ) -> Option<AttributeReference> {
        let traversal = expression.as_traversal()?;
        let (last, steps) = traversal.operators.split_last()?;
        let TraversalOperator::GetAttr(attribute) = last.value() else { return None };

        // Indexes and splats only select instances.
        let mut names = vec![unwrapped(&traversal.expr).as_variable()?.as_str()];
        for step in steps {
            if let TraversalOperator::GetAttr(name) = step.value() {
                names.push(name);
            }
        }

        let written = names.join(".");
        let element = self.elements.iter().rfind(|(element, _)| *element == written);
        let address = element.map_or(&written, |(_, address)| address);
        Some(AttributeReference {
            resource_type: address.rsplit_once('.')?.0.to_owned(),
            attribute: attribute.as_str().to_owned(),
            span: tree.span_of(attribute),
        })
    }
}
