//! Whether a definition does something although nothing refers to it.
//!
//! Terraform evaluates every local value and reads every data source. People use that to check inputs, as
//! in `valid ? null : file("ERROR")`, and to wait. So only what is known to be harmless has no effect.

use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;
use crate::terraform::typing::FUNCTIONS;
use crate::types::{Marks, Shape, Type, convert};
use hcl_edit::Decorated;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, ForExpr, FuncCall, ObjectKey, Traversal,
    TraversalOperator, UnaryOperator,
};
use hcl_edit::template::{Directive, Element, Template};

/// The functions that accept all values of the types of their parameters.
#[rustfmt::skip]
const TOTAL_FUNCTIONS: [&str; 50] = [
    "abs", "abspath", "alltrue", "anytrue", "base64encode", "base64gzip", "base64sha256", "basename",
    "ceil", "chomp", "compact", "concat", "contains", "dirname", "distinct", "endswith", "flatten",
    "floor", "join", "jsonencode", "keys", "length", "lower", "max", "md5", "merge", "min", "replace",
    "reverse", "setintersection", "setsubtract", "setunion", "sha1", "sha256", "sort", "split",
    "startswith", "strcontains", "substr", "timestamp", "title", "tolist", "toset", "trim", "trimprefix",
    "trimspace", "trimsuffix", "upper", "values", "yamlencode",
];

/// The starts of the types of data sources that only look something up or compute it. Those of other
/// providers can run programs, write files, send requests or create credentials.
const READING_TYPES: [&str; 6] =
    ["aws_", "azuread_", "azurerm_", "cloudinit_", "google_", "terraform_"];

/// The exceptions among them.
const ACTING_TYPES: [&str; 1] = ["aws_lambda_invocation"];

/// The items with which a data source waits for something, or only checks it under a condition.
const WAITING_ITEMS: [&str; 5] = ["count", "depends_on", "for_each", "lifecycle", "timeouts"];

pub(super) fn data_source_has_effect(
    data: &Declaration,
    block: Node<'_>,
    context: &ModuleContext<'_>,
) -> bool {
    let type_name = data.symbol.type_name().unwrap_or_default();
    let only_reads = context.typing().schemas[data.id].is_some()
        && READING_TYPES.iter().any(|start| type_name.starts_with(start))
        && !ACTING_TYPES.contains(&type_name);
    if !only_reads || WAITING_ITEMS.iter().any(|name| block.items().find(name).is_some()) {
        return true;
    }

    // `provider` is an address, and not a value.
    let mut left: Vec<Node<'_>> =
        block.items().iter().filter(|item| !item.is("provider")).collect();
    while let Some(item) = left.pop() {
        if item.is_block() {
            left.extend(item.items().iter());
        } else if may_fail(item, context) {
            return true;
        }
    }
    false
}

/// Checks whether the value of an attribute can be written so that it fails for some inputs.
pub(super) fn may_fail(attribute: Node<'_>, context: &ModuleContext<'_>) -> bool {
    // Beyond the budget, a value that is certainly `null` has an unknown type too.
    let has_types = context.typing().is_complete();
    let Some(tree) = attribute.tree().filter(|_| has_types) else { return true };
    Search { tree: &tree, file: attribute.file, context }.may_fail(tree.expression())
}

struct Search<'a> {
    tree: &'a ValueTree<'a>,
    file: usize,
    context: &'a ModuleContext<'a>,
}

impl Search<'_> {
    fn type_at(&self, span: Span) -> Type {
        self.context.typing().types.get(self.file, span).unwrap_or(Type::UNKNOWN)
    }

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
            Expression::StringTemplate(template) => self.template(template),
            Expression::HeredocTemplate(heredoc) => self.template(&heredoc.template),
            Expression::Conditional(choice) => {
                self.may_fail_as(&choice.cond_expr, &Type::BOOL)
                    || self.may_fail(&choice.true_expr)
                    || self.may_fail(&choice.false_expr)
            }
            Expression::UnaryOp(operation) => {
                let is_not = *operation.operator.value() == UnaryOperator::Not;
                self.may_fail_as(&operation.expr, &if is_not { Type::BOOL } else { Type::NUMBER })
            }
            Expression::BinaryOp(operation) => self.operation(operation),
            Expression::Traversal(traversal) => self.traversal(traversal),
            Expression::FuncCall(call) => self.call(call),
            Expression::ForExpr(expression) => self.for_expression(expression),
        }
    }

    /// Like [`Self::may_fail`], for a value that is converted to `target` and must not be `null`.
    fn may_fail_as(&self, expression: &Expression, target: &Type) -> bool {
        self.may_fail(expression) || self.may_not_convert(expression, target)
    }

    fn may_not_convert(&self, expression: &Expression, target: &Type) -> bool {
        let expression = unwrapped(expression);
        if let Expression::Conditional(choice) = expression {
            return self.may_not_convert(&choice.true_expr, target)
                || self.may_not_convert(&choice.false_expr, target);
        }

        let of = self.type_at(self.tree.span_of(expression));
        let is_parsed = matches!(of.shape(), Shape::String(_))
            && matches!(target.shape(), Shape::Bool(_) | Shape::Number(_));
        of.is_null() || is_parsed || convert(&of, target).is_err()
    }

    fn template(&self, template: &Template) -> bool {
        template.iter().any(|element| match element {
            Element::Literal(_) => false,
            Element::Interpolation(part) => self.may_fail_as(&part.expr, &Type::STRING),
            Element::Directive(directive) => match &**directive {
                Directive::If(choice) => {
                    self.may_fail_as(&choice.if_expr.cond_expr, &Type::BOOL)
                        || self.template(&choice.if_expr.template)
                        || choice
                            .else_expr
                            .as_ref()
                            .is_some_and(|other| self.template(&other.template))
                }
                Directive::For(repeated) => {
                    self.may_fail_as(&repeated.for_expr.collection_expr, &Type::UNKNOWN)
                        || self.template(&repeated.for_expr.template)
                }
            },
        })
    }

    fn operation(&self, operation: &BinaryOp) -> bool {
        let operands = [&operation.lhs_expr, &operation.rhs_expr];
        let target = match operation.operator.value() {
            BinaryOperator::Eq | BinaryOperator::NotEq => {
                return operands.iter().any(|operand| self.may_fail(operand));
            }
            BinaryOperator::And | BinaryOperator::Or => Type::BOOL,
            BinaryOperator::Div | BinaryOperator::Mod => {
                let divisor = operation.rhs_expr.as_number().and_then(hcl_edit::Number::as_u64);
                if divisor.is_none_or(|divisor| divisor == 0) {
                    return true;
                }
                Type::NUMBER
            }
            _ => Type::NUMBER,
        };
        operands.iter().any(|operand| self.may_fail_as(operand, &target))
    }

    /// Checks for an index, and for a name that is looked up like a key.
    fn traversal(&self, traversal: &Traversal) -> bool {
        // The names of a symbol, of an attribute of a resource and of an output are checked without inputs.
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
        let of = self.type_at(span);
        matches!(of.shape(), Shape::Object(_))
            && of.field(attribute).is_some()
            && !of.is_null()
            && !of.marks().has(Marks::DEFERRED)
    }

    fn call(&self, call: &FuncCall) -> bool {
        let name = call.name.name.as_str();
        let is_plain = call.name.namespace.is_empty() && !call.args.expand_final();
        let Some(signature) = FUNCTIONS.get(name).filter(|_| is_plain) else { return true };

        let is_total = match name {
            "can" => return false,
            "try" => return call.args.iter().last().is_none_or(|last| self.may_fail(last)),
            // The third argument is the result for a missing key.
            "lookup" => call.args.len() == 3,
            "format" => {
                let text = call.args.get(0).and_then(Expression::as_str).unwrap_or("%");
                1 + text.matches("%s").count() == call.args.len()
                    && !text.replace("%s", "").contains('%')
            }
            _ => TOTAL_FUNCTIONS.contains(&name),
        };
        let may_be_rejected = |(position, argument)| {
            let parameter = signature.parameter(position);
            parameter.is_none_or(|parameter| self.may_fail_as(argument, &parameter.of))
        };
        !is_total || call.args.iter().enumerate().any(may_be_rejected)
    }

    fn for_expression(&self, expression: &ForExpr) -> bool {
        let intro = &expression.intro;
        let may_repeat_key = expression.key_expr.as_ref().is_some_and(|key| {
            let is_own_key = key.as_variable().is_some_and(|name| {
                intro.key_var.as_ref().is_some_and(|own| own.as_str() == name.as_str())
            });
            self.may_fail_as(key, &Type::STRING) || !(is_own_key || expression.grouping)
        });

        may_repeat_key
            || self.may_fail_as(&intro.collection_expr, &Type::UNKNOWN)
            || self.may_fail(&expression.value_expr)
            || expression
                .cond
                .as_ref()
                .is_some_and(|filter| self.may_fail_as(&filter.expr, &Type::BOOL))
    }
}
