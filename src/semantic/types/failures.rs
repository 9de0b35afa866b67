//! Decides whether evaluating an expression may fail.
//!
//! An expression is assumed to fail for some inputs unless it is known to be harmless. An input that is `null` does not
//! count, since almost every expression fails for it.
//!
//! ```hcl
//! check_zone = var.zone != "" ? null : file("ERROR") # fails on purpose
//! name       = "${var.prefix}-web"                   # harmless
//! ```

use super::{FunctionProperty, FunctionTable, Marks, Type, TypeShape, convert};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, ForExpr, FuncCall, ObjectKey, Traversal,
    TraversalOperator, UnaryOperator,
};
use hcl_edit::template::{Directive, Element, Template};

/// What a [`FailureSearch`] assumes about a value whose type is not known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnknownTypes {
    /// The value has the type that the code needs.
    Fit,
    /// The value can have any type, so that `length(var.untyped)` may fail.
    MayNotFit,
}

/// The search for an expression that may fail in the value of one attribute.
pub(crate) struct FailureSearch<'a> {
    pub(crate) tree: &'a ValueTree<'a>,
    pub(crate) functions: &'static FunctionTable,
    /// Returns the type of the expression at a span of the file.
    pub(crate) type_at: &'a dyn Fn(Span) -> Type,
    /// Returns the number of steps in the address of the resource or the module call that a traversal starts with.
    pub(crate) block_address_steps: &'a dyn Fn(&Traversal) -> Option<usize>,
    pub(crate) unknown_types: UnknownTypes,
}

impl FailureSearch<'_> {
    /// Checks whether evaluating an expression of the tree may fail for some inputs.
    pub(crate) fn may_fail(&self, expression: &Expression) -> bool {
        match unwrapped(expression) {
            Expression::Null(_)
            | Expression::Bool(_)
            | Expression::Number(_)
            | Expression::String(_)
            | Expression::Variable(_) => false,
            Expression::Parenthesis(inner) => self.may_fail(inner.inner()),
            Expression::Array(items) => items.iter().any(|item| self.may_fail(item)),
            Expression::Object(object) => object
                .iter()
                .any(|(key, value)| self.may_fail(value.expr()) || self.key_may_fail(key)),
            Expression::StringTemplate(template) => self.template_may_fail(template),
            Expression::HeredocTemplate(heredoc) => self.template_may_fail(&heredoc.template),
            Expression::Conditional(conditional) => {
                self.may_fail_as(&conditional.cond_expr, &Type::BOOL)
                    || self.may_fail(&conditional.true_expr)
                    || self.may_fail(&conditional.false_expr)
            }
            Expression::UnaryOp(operation) => {
                let is_not = *operation.operator.value() == UnaryOperator::Not;
                let target = if is_not { Type::BOOL } else { Type::NUMBER };
                self.may_fail_as(&operation.expr, &target)
            }
            Expression::BinaryOp(operation) => self.operation_may_fail(operation),
            Expression::Traversal(traversal) => self.traversal_may_fail(traversal),
            // Inference gives no type to a call that always fails, such as `length(true)`.
            call @ Expression::FuncCall(_) if self.may_have_any_type(call) => true,
            Expression::FuncCall(call) => self.call_may_fail(call),
            Expression::ForExpr(expression) => self.for_expression_may_fail(expression),
        }
    }

    /// Like [`Self::may_fail`], for a value that is converted to `target` and must not be `null`.
    fn may_fail_as(&self, expression: &Expression, target: &Type) -> bool {
        self.may_fail(expression) || self.may_not_convert(expression, target)
    }

    /// Checks whether a value, or a branch of a conditional, is `null` or may fail to convert to `target`.
    fn may_not_convert(&self, expression: &Expression, target: &Type) -> bool {
        let expression = unwrapped(expression);
        if let Expression::Conditional(conditional) = expression {
            return self.may_not_convert(&conditional.true_expr, target)
                || self.may_not_convert(&conditional.false_expr, target);
        }

        let value = (self.type_at)(self.tree.span_of(expression));
        if self.may_have_any_type(expression) && !target.is_unknown() {
            return true;
        }

        // Whether a string converts to a bool or a number depends on its text.
        let depends_on_text = matches!(value.shape(), TypeShape::String(_))
            && matches!(target.shape(), TypeShape::Bool(_) | TypeShape::Number(_));
        value.is_null() || depends_on_text || convert(&value, target).is_err()
    }

    fn may_have_any_type(&self, expression: &Expression) -> bool {
        if self.unknown_types == UnknownTypes::Fit {
            return false;
        }

        let value = (self.type_at)(self.tree.span_of(unwrapped(expression)));
        value.is_unknown() || value.marks().intersects(Marks::DEFERRED)
    }

    fn key_may_fail(&self, key: &ObjectKey) -> bool {
        match key {
            ObjectKey::Ident(_) => false,
            ObjectKey::Expression(key) => self.may_fail_as(key, &Type::STRING),
        }
    }

    fn template_may_fail(&self, template: &Template) -> bool {
        template.iter().any(|element| match element {
            Element::Literal(_) => false,
            Element::Interpolation(part) => self.may_fail_as(&part.expr, &Type::STRING),
            Element::Directive(directive) => self.directive_may_fail(directive),
        })
    }

    fn directive_may_fail(&self, directive: &Directive) -> bool {
        match directive {
            Directive::If(conditional) => {
                let else_branch = conditional.else_expr.as_ref();
                self.may_fail_as(&conditional.if_expr.cond_expr, &Type::BOOL)
                    || self.template_may_fail(&conditional.if_expr.template)
                    || else_branch.is_some_and(|branch| self.template_may_fail(&branch.template))
            }
            Directive::For(for_directive) => {
                self.may_fail_as(&for_directive.for_expr.collection_expr, &Type::UNKNOWN)
                    || self.template_may_fail(&for_directive.for_expr.template)
            }
        }
    }

    fn operation_may_fail(&self, operation: &BinaryOp) -> bool {
        let operands = [&operation.lhs_expr, &operation.rhs_expr];
        let target = match operation.operator.value() {
            BinaryOperator::Eq | BinaryOperator::NotEq => {
                return operands.iter().any(|operand| self.may_fail(operand));
            }
            BinaryOperator::And | BinaryOperator::Or => Type::BOOL,
            BinaryOperator::Div | BinaryOperator::Mod => {
                // A divisor may be zero, unless it is a literal such as `2`.
                let divisor =
                    unwrapped(&operation.rhs_expr).as_number().and_then(hcl_edit::Number::as_u64);
                if divisor.is_none_or(|divisor| divisor == 0) {
                    return true;
                }
                Type::NUMBER
            }
            // The remaining arithmetic operators, and comparisons such as `<`.
            _ => Type::NUMBER,
        };

        operands.iter().any(|operand| self.may_fail_as(operand, &target))
    }

    /// Checks whether a traversal may select something that does not exist: it has an index, or an attribute
    /// that only some inputs have.
    fn traversal_may_fail(&self, traversal: &Traversal) -> bool {
        // The number of leading names that exist for all inputs or for none: one in `var.a`, two in
        // `aws_vpc.a.id` and `module.a.output`, and three in `data.aws_vpc.a.id`.
        let mut declared_names = match traversal.expr.as_variable().map(hcl_edit::Ident::as_str) {
            Some("var" | "local" | "path" | "terraform") => 1,
            _ => (self.block_address_steps)(traversal).map_or(0, |steps| steps + 1),
        };

        let mut span = self.tree.span_of(&traversal.expr);
        for step in &traversal.operators {
            match step.value() {
                TraversalOperator::GetAttr(_) if declared_names > 0 => declared_names -= 1,
                TraversalOperator::GetAttr(name) if self.always_has_attribute(span, name) => {}
                TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => {}
                _ => return true,
            }
            span = span.to(self.tree.span_of(step));
        }
        self.may_fail(&traversal.expr)
    }

    /// Checks whether the value at `span` is an object that has an attribute, whatever the inputs are.
    fn always_has_attribute(&self, span: Span, attribute: &str) -> bool {
        let value = (self.type_at)(span);
        // Terraform only learns a deferred type from the inputs.
        matches!(value.shape(), TypeShape::Object(_))
            && value.field(attribute).is_some()
            && !value.is_null()
            && !value.marks().intersects(Marks::DEFERRED)
    }

    fn call_may_fail(&self, call: &FuncCall) -> bool {
        // Nothing is known about `provider::aws::f(…)`, or about the arguments in `f(list...)`.
        let Some(signature) = self.functions.called_by(call) else { return true };
        if call.args.expand_final() {
            return true;
        }

        let never_fails = match signature.name {
            "can" => return false,
            // `try` only fails if its last argument does.
            "try" => return call.args.iter().last().is_none_or(|last| self.may_fail(last)),
            // The third argument is the result for a missing key.
            "lookup" => call.args.len() == 3,
            // A computed pattern can be an invalid regular expression.
            "replace" => call.args.get(1).is_some_and(is_literal_string),
            "regexall" => call.args.get(0).is_some_and(is_literal_string),
            "format" => only_formats_strings(call),
            _ => signature.is(FunctionProperty::Total),
        };
        if !never_fails {
            return true;
        }

        // A parameter for any type still limits the type of the first argument: `length(5)` fails.
        if let Some(first_argument) = call.args.get(0)
            && self.may_have_any_type(first_argument)
        {
            return true;
        }

        call.args.iter().enumerate().any(|(position, argument)| {
            let Some(parameter) = signature.parameter(position) else { return true };
            self.may_fail_as(argument, &parameter.value_type)
        })
    }

    fn for_expression_may_fail(&self, expression: &ForExpr) -> bool {
        if let Some(key) = &expression.key_expr {
            // Two elements with the same key are an error, unless `...` groups them.
            let may_repeat = !expression.grouping && !is_key_variable(key, expression);
            if may_repeat || self.may_fail_as(key, &Type::STRING) {
                return true;
            }
        }

        let collection = &expression.intro.collection_expr;
        if self.may_have_any_type(collection) {
            return true;
        }

        let filter = expression.cond.as_ref();
        self.may_fail_as(collection, &Type::UNKNOWN)
            || self.may_fail(&expression.value_expr)
            || filter.is_some_and(|filter| self.may_fail_as(&filter.expr, &Type::BOOL))
    }
}

fn is_literal_string(expression: &Expression) -> bool {
    unwrapped(expression).is_str()
}

/// Checks whether a call of `format` has a literal format whose only verb is `%s`, and one value for each.
fn only_formats_strings(call: &FuncCall) -> bool {
    let Some(first_argument) = call.args.get(0) else { return false };
    let Some(format) = unwrapped(first_argument).as_str() else { return false };

    let value_count = call.args.len() - 1;
    format.matches("%s").count() == value_count && !format.replace("%s", "").contains('%')
}

/// Checks whether `key` is the `k` of `for k, v in …`, which differs for each element.
fn is_key_variable(key: &Expression, expression: &ForExpr) -> bool {
    match (unwrapped(key).as_variable(), &expression.intro.key_var) {
        (Some(name), Some(key_variable)) => name.as_str() == key_variable.as_str(),
        _ => false,
    }
}
