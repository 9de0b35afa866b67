//! Decides whether a definition has an effect although nothing refers to it.
//!
//! Terraform evaluates every local value and reads every data source. People use that to check inputs, as
//! in `valid ? null : file("ERROR")`, and to wait for other resources. So a definition is assumed to have an
//! effect unless it is known to be harmless.

use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::nested_blocks::attributes_in;
use crate::terraform::pass::ModuleContext;
use crate::terraform::typing::FUNCTIONS;
use crate::types::{FunctionProperty, Marks, Type, TypeShape, convert};
use hcl_edit::Decorated;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, ForExpr, FuncCall, ObjectKey, Traversal,
    TraversalOperator, UnaryOperator,
};
use hcl_edit::template::{Directive, Element, Template};

/// The prefixes of the types of data sources that only look something up or compute it. The data sources of
/// other providers can run programs, write files, send requests or create credentials.
const READING_TYPES: [&str; 6] =
    ["aws_", "azuread_", "azurerm_", "cloudinit_", "google_", "terraform_"];

/// The data sources that have a prefix in [`READING_TYPES`], but change something.
const ACTING_TYPES: [&str; 1] = ["aws_lambda_invocation"];

/// The items which suggest that a data source exists to wait for something (`depends_on`, `timeouts`) or to
/// check something under a condition (`count`, `for_each`, `lifecycle`).
const WAITING_ITEMS: [&str; 5] = ["count", "depends_on", "for_each", "lifecycle", "timeouts"];

/// Checks whether reading a data source may change something, wait for something, or fail because of an
/// argument.
pub(super) fn data_source_has_effect(
    data: &Declaration,
    block: Node<'_>,
    context: &ModuleContext<'_>,
) -> bool {
    let type_name = data.symbol.type_name().unwrap_or_default();
    let has_known_schema = context.schema(data).is_some();
    let only_reads = has_known_schema
        && READING_TYPES.iter().any(|start| type_name.starts_with(start))
        && !ACTING_TYPES.contains(&type_name);
    if !only_reads || WAITING_ITEMS.iter().any(|name| block.items().find(name).is_some()) {
        return true;
    }

    // `provider` is an address, and not a value.
    let items = block.items().iter().filter(|item| !item.is("provider"));
    attributes_in(items).any(|argument| may_fail(argument, context))
}

/// Checks whether evaluating an attribute may fail for some inputs.
pub(super) fn may_fail(attribute: Node<'_>, context: &ModuleContext<'_>) -> bool {
    // If inference ran out of steps, even a value that is certainly `null` has an unknown type, and the
    // search below would miss it.
    if !context.typing().is_complete() {
        return true;
    }

    let Some(tree) = attribute.tree() else { return true };
    FailureSearch { tree: &tree, file: attribute.file, context }.may_fail(tree.expression())
}

/// The search for an expression that may fail in the value of one attribute.
struct FailureSearch<'a> {
    tree: &'a ValueTree<'a>,
    file: FileId,
    context: &'a ModuleContext<'a>,
}

impl FailureSearch<'_> {
    fn may_fail(&self, expression: &Expression) -> bool {
        match unwrapped(expression) {
            Expression::Null(_)
            | Expression::Bool(_)
            | Expression::Number(_)
            | Expression::String(_)
            | Expression::Variable(_) => false,
            Expression::Parenthesis(inner) => self.may_fail(inner.inner()),
            Expression::Array(items) => items.iter().any(|item| self.may_fail(item)),
            Expression::Object(object) => object.iter().any(|(key, value)| {
                self.may_fail(value.expr())
                    || matches!(key, ObjectKey::Expression(key) if self.may_fail_as(key, &Type::STRING))
            }),
            Expression::StringTemplate(template) => self.template_may_fail(template),
            Expression::HeredocTemplate(heredoc) => self.template_may_fail(&heredoc.template),
            Expression::Conditional(choice) => {
                self.may_fail_as(&choice.cond_expr, &Type::BOOL)
                    || self.may_fail(&choice.true_expr)
                    || self.may_fail(&choice.false_expr)
            }
            Expression::UnaryOp(operation) => {
                let is_not = *operation.operator.value() == UnaryOperator::Not;
                let target = if is_not { Type::BOOL } else { Type::NUMBER };
                self.may_fail_as(&operation.expr, &target)
            }
            Expression::BinaryOp(operation) => self.operation_may_fail(operation),
            Expression::Traversal(traversal) => self.traversal_may_fail(traversal),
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
        if let Expression::Conditional(choice) = expression {
            return self.may_not_convert(&choice.true_expr, target)
                || self.may_not_convert(&choice.false_expr, target);
        }

        let value = self.context.type_at(self.file, self.tree.span_of(expression));
        // Whether a string converts to a bool or a number depends on its text.
        let depends_on_text = matches!(value.shape(), TypeShape::String(_))
            && matches!(target.shape(), TypeShape::Bool(_) | TypeShape::Number(_));
        value.is_null() || depends_on_text || convert(&value, target).is_err()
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
            Directive::If(choice) => {
                let otherwise = choice.else_expr.as_ref();
                self.may_fail_as(&choice.if_expr.cond_expr, &Type::BOOL)
                    || self.template_may_fail(&choice.if_expr.template)
                    || otherwise.is_some_and(|branch| self.template_may_fail(&branch.template))
            }
            Directive::For(repeated) => {
                self.may_fail_as(&repeated.for_expr.collection_expr, &Type::UNKNOWN)
                    || self.template_may_fail(&repeated.for_expr.template)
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
            Some("data") => 3,
            Some(root) if root == "module" || self.is_resource_type(root, traversal) => 2,
            _ => 0,
        };

        let mut span = self.tree.span_of(&traversal.expr);
        for step in &traversal.operators {
            match step.value() {
                TraversalOperator::GetAttr(_) if declared_names > 0 => declared_names -= 1,
                TraversalOperator::GetAttr(name) if self.always_has(span, name) => {}
                TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => {}
                _ => return true,
            }
            span = span.to(self.tree.span_of(step));
        }
        self.may_fail(&traversal.expr)
    }

    /// Checks whether `root` and the first step of a traversal are the address of a resource of the module.
    fn is_resource_type(&self, root: &str, traversal: &Traversal) -> bool {
        let Some(TraversalOperator::GetAttr(name)) =
            traversal.operators.first().map(Decorated::value)
        else {
            return false;
        };
        self.context.module.named(SymbolKind::Resource, &[root, name]).is_some()
    }

    /// Checks whether the value at `span` is an object that has an attribute, whatever the inputs are.
    fn always_has(&self, span: Span, attribute: &str) -> bool {
        let value = self.context.type_at(self.file, span);
        // Terraform only learns a deferred type from the inputs.
        matches!(value.shape(), TypeShape::Object(_))
            && value.field(attribute).is_some()
            && !value.is_null()
            && !value.marks().has(Marks::DEFERRED)
    }

    fn call_may_fail(&self, call: &FuncCall) -> bool {
        let name = call.name.name.as_str();
        // Nothing is known about `provider::aws::f(…)`, or about the arguments in `f(list...)`.
        let is_plain = call.name.namespace.is_empty() && !call.args.expand_final();
        if !is_plain {
            return true;
        }
        let Some(signature) = FUNCTIONS.get(name) else { return true };

        let is_total = match name {
            "can" => return false,
            // `try` only fails if its last argument does.
            "try" => return call.args.iter().last().is_none_or(|last| self.may_fail(last)),
            // The third argument is the result for a missing key.
            "lookup" => call.args.len() == 3,
            // A computed pattern can be an invalid regular expression.
            "replace" => {
                call.args.get(1).is_some_and(|pattern| unwrapped(pattern).as_str().is_some())
            }
            "format" => only_formats_strings(call),
            _ => signature.is(FunctionProperty::Total),
        };
        if !is_total {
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

        let filter = expression.cond.as_ref();
        self.may_fail_as(&expression.intro.collection_expr, &Type::UNKNOWN)
            || self.may_fail(&expression.value_expr)
            || filter.is_some_and(|filter| self.may_fail_as(&filter.expr, &Type::BOOL))
    }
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
