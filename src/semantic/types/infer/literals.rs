//! Inference of number literals, and of object literals such as `{ name = "web", (var.key) = 1 }`.

use super::Inference;
use crate::messages::invalid_index;
use crate::semantic::eval::number_literal;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::unify::common;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, ObjectField, Type};
use hcl_edit::expr::{Expression, Object, ObjectKey, TraversalOperator};

impl<'a> Inference<'a> {
    /// Reads a number literal from the source, since the number in the tree can be less precise.
    pub(super) fn infer_number(&self, expr: &Expression) -> Type {
        let source = hcl_edit::Span::span(expr).and_then(|range| self.text.get(range));
        match source.and_then(number_literal) {
            Some(number) => Type::number(number),
            None => Type::NUMBER,
        }
    }

    /// Infers an object literal. If a key is not constant, the result is a mapping.
    pub(super) fn infer_object(&mut self, object: &'a Object) -> Type {
        let mut fields = Vec::with_capacity(object.len());
        let mut marks = Marks::empty();
        let mut are_keys_known = true;

        for (key, value) in object {
            let computed;
            let name = match key {
                ObjectKey::Ident(name) => name.as_str(),
                // The parser reads the name in `{ null = 1 }` as a literal.
                ObjectKey::Expression(Expression::Null(_)) => "null",
                ObjectKey::Expression(expr) => {
                    computed = self.infer_computed_key(expr);
                    marks |= computed.marks();
                    are_keys_known &= computed.is_constant();
                    computed.as_str().unwrap_or_default()
                }
            };
            fields.push(ObjectField::new(name, self.infer_expression(value.expr())));
        }

        if are_keys_known {
            return Type::object(fields).marked(marks);
        }

        let element_type = common(fields.iter().map(|field| &field.value));
        Type::collection(CollectionKind::Mapping, element_type).marked(marks & Marks::LATE)
    }

    /// Infers a key that is an expression. Reports `{ var.name = 1 }`, which HCL rejects as ambiguous.
    fn infer_computed_key(&mut self, expr: &'a Expression) -> Type {
        let key =
            self.infer_and_convert(expr, &Type::STRING, "{}", &"an object key", Certainty::Always);
        if is_dotted_name(expr) {
            self.report_mistake(Certainty::Always, invalid_index::ambiguous_key(self.span(expr)));
            return Type::UNKNOWN;
        }
        key
    }
}

/// Checks whether `expr` is a name with attributes and without parentheses, such as `var.name`.
fn is_dotted_name(expr: &Expression) -> bool {
    let Expression::Traversal(path) = expr else { return false };
    path.expr.is_variable()
        && path.operators.iter().all(|step| matches!(step.value(), TraversalOperator::GetAttr(_)))
}
