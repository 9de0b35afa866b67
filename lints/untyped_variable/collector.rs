//! Finds out how a module uses its local values, and its variables without a type.
//!
//! A *usage* is what the code around an expression does with its value. The visitor passes it down from the attribute
//! to each reference:
//!
//! ```hcl
//! count = var.on ? var.size + 1 : 0 # `var.on` is converted to a bool, and `var.size` to a number
//! ```

use super::attributes::usage_of_attribute;
use super::usage::{AS_BOOL, AS_NUMBER, PrimitiveType, ValueUsage};
use crate::diagnostic::refusal::{HiddenCode, OrRefusal, Refusal, TypeRefusal};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{
    Declaration, FileReferences, Module, Reference, ReferencedAddress, SymbolKind,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::typing::FUNCTIONS;
use crate::semantic::types::{CollectionKind, FunctionProperty, Type};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{builtin_name, step_name, unwrapped};
use crate::syntax::reach::catches_failures;
use crate::syntax::visit::{Visit, visit_expr};
use foldhash::HashMap;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Conditional, Expression, ForExpr, FuncCall, ObjectKey, Traversal,
    TraversalOperator, UnaryOp, UnaryOperator,
};
use hcl_edit::template::{IfTemplateExpr, Interpolation};

/// The direct usages of each variable and local value.
pub(super) type UsagesByDeclaration = HashMap<DeclarationId, Vec<ValueUsage>>;

/// Returns the usages in the configuration of a module. Refuses if a use may be in code that cannot be parsed.
pub(super) fn collect_usages(context: &ModuleContext<'_>) -> OrRefusal<UsagesByDeclaration> {
    let mut usages = HashMap::default();
    for (file, module_file) in context.module.configuration_files() {
        let unparsed = || match module_file.gap_reason() {
            Some(gap) => Refusal::Gap { gap, hidden: HiddenCode::Uses },
            None => TypeRefusal::UnparsedUses { path: context.shown_path(file) }.into(),
        };

        for attribute in attributes_with_uses(file, context).ok_or_else(unparsed)? {
            if attribute.is_json() {
                return Err(unparsed());
            }
            let tree = attribute.tree().ok_or_else(unparsed)?;

            let mut collector = UsageCollector {
                context,
                file,
                tree: &tree,
                usage: usage_of_attribute(attribute, context),
                is_caught: false,
                usages: &mut usages,
            };
            collector.visit_expr(tree.expression());
        }
    }
    Ok(usages)
}

/// Returns the attributes in a file that may use a local value, or a variable without a type. Returns `None` if the
/// attribute of such a use cannot be found.
fn attributes_with_uses<'a>(file: FileId, context: &ModuleContext<'a>) -> Option<Vec<Node<'a>>> {
    let FileReferences { references, unparsed_values, .. } = &*context.references().files[file];
    let reference_spans = references
        .iter()
        .filter(|reference| is_local_or_untyped(reference, context.module))
        .map(|reference| &reference.span);

    let mut attributes = Vec::new();
    for &span in reference_spans.chain(unparsed_values) {
        attributes.push(context.sources().attribute_at(file, span)?);
    }

    attributes.dedup_by_key(|attribute| attribute.name_span());
    // A value that is not parsed is only of interest if it may have such a reference.
    attributes.retain(|item| item.has_name_in_code("var") || item.has_name_in_code("local"));
    Some(attributes)
}

/// Checks whether a reference is to a local value, or to a variable without a type.
fn is_local_or_untyped(reference: &Reference, module: &Module) -> bool {
    match reference.symbol.kind {
        SymbolKind::Local => true,
        SymbolKind::Variable => module
            .symbol(&reference.symbol.address)
            .and_then(|declaration| declaration.variable())
            .is_some_and(|variable| !variable.has_type),
        _ => false,
    }
}

/// A visitor that records the usages of the variables and local values in one value.
struct UsageCollector<'a> {
    context: &'a ModuleContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    /// The usage of the expression that is visited next.
    usage: ValueUsage,
    /// Whether `try` or `can` catches a failure, so that a value need not be convertible.
    is_caught: bool,
    usages: &'a mut UsagesByDeclaration,
}

impl UsageCollector<'_> {
    /// Visits an expression that has this usage.
    fn visit_as(&mut self, expression: &Expression, usage: ValueUsage) {
        let outer = std::mem::replace(&mut self.usage, usage);
        self.visit_expr(expression);
        self.usage = outer;
    }

    /// Visits the parts of a collection or a template, which have this usage.
    fn visit_parts_as(&mut self, expression: &Expression, usage: ValueUsage) {
        let outer = std::mem::replace(&mut self.usage, usage);
        visit_expr(self, expression);
        self.usage = outer;
    }

    /// Visits one branch of a conditional. Terraform converts both branches to one type, which is a usage too.
    fn visit_branch(&mut self, branch: &Expression, other_branch: &Expression) {
        let unification = self.usage_by_unification(&self.type_of(other_branch));
        if let Expression::Traversal(reference) = unwrapped(branch) {
            self.record_usage(reference, unification);
        }
        self.visit_expr(branch);
    }

    /// Returns the usage of one branch of a conditional, if the other branch has the type `other`.
    fn usage_by_unification(&self, other: &Type) -> ValueUsage {
        if other.is_null() {
            return ValueUsage::NullTest;
        }

        match ValueUsage::converted_to(other) {
            // In `count = var.on ? var.size : 0`, the result is converted back to a number.
            usage @ ValueUsage::Needs(_) if usage == self.usage => usage,
            // In `var.on ? var.a : "none"`, `var.a` is converted to a string. But the branch may never be taken, so
            // this proves as little about its type as a comparison does.
            ValueUsage::Needs(PrimitiveType::String) => ValueUsage::ComparedWithWord,
            ValueUsage::Needs(primitive) => ValueUsage::ComparedWith(primitive),
            ValueUsage::CollectionOf(..) => ValueUsage::Collection,
            usage => usage,
        }
    }

    /// Returns the usage of the `argument` at a `position` of a call.
    fn usage_of_argument(
        &self,
        call: &FuncCall,
        position: usize,
        argument: &Expression,
    ) -> ValueUsage {
        let Some(name) = builtin_name(call) else { return ValueUsage::Encoded };

        // No signature applies to the arguments in `f(list...)`.
        let has_signature = !call.args.expand_final();
        if has_signature && let Some(usage) = usage_by_signature(name, position) {
            return usage;
        }

        let is_converted_to_map =
            matches!(self.usage, ValueUsage::CollectionOf(CollectionKind::Map, _));
        match name {
            "format" => ValueUsage::Formatted,
            "tostring" => ValueUsage::Text,
            "can" => ValueUsage::Any,

            // contains(["dev", "prod"], var.a)
            "contains" if position == 1 => match call.args.get(0) {
                Some(list) => ValueUsage::compared_with(&self.type_of(list).element()),
                None => ValueUsage::Encoded,
            },

            // These arguments, or their elements, are passed on to the result.
            "lookup" if position == 2 => self.usage,
            "merge" if has_signature && is_converted_to_map => self.usage,
            "merge" | "concat" if !unwrapped(argument).is_traversal() => self.usage,
            _ if has_signature && FUNCTIONS.is(name, FunctionProperty::Passing) => self.usage,

            _ => ValueUsage::Encoded,
        }
    }

    /// Records a usage of the variable or the local value that a traversal starts with, if there is one.
    fn record_usage(&mut self, traversal: &Traversal, usage: ValueUsage) {
        let Some(declaration) = referenced_value(traversal, self.context.module) else { return };

        let usages = self.usages.entry(declaration.id).or_default();
        usages.push(usage);

        // In `try(var.a + 1, 0)`, a value that is not a number works too.
        if self.is_caught {
            usages.push(ValueUsage::Any);
        }

        // `var.a.name` or `var.a[0]`
        if traversal.operators.len() > 1 {
            usages.push(ValueUsage::Collection);
        }
    }

    fn type_of(&self, expression: &Expression) -> Type {
        self.context.type_at(self.file, self.tree.span_of(expression))
    }
}

impl Visit for UsageCollector<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        let expression = unwrapped(node);
        match expression {
            Expression::Array(_) | Expression::Object(_) => {
                self.visit_parts_as(expression, self.usage.usage_of_elements());
            }
            Expression::StringTemplate(_) | Expression::HeredocTemplate(_) => {
                self.visit_parts_as(expression, ValueUsage::Encoded);
            }
            _ => visit_expr(self, expression),
        }
    }

    fn visit_conditional(&mut self, node: &Conditional) {
        self.visit_as(&node.cond_expr, AS_BOOL);
        self.visit_branch(&node.true_expr, &node.false_expr);
        self.visit_branch(&node.false_expr, &node.true_expr);
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        // The elements of the collection are not followed, so they may be encoded.
        self.visit_as(&node.intro.collection_expr, ValueUsage::Encoded);
        if let Some(key) = &node.key_expr {
            self.visit_as(key, ValueUsage::Text);
        }
        self.visit_as(&node.value_expr, self.usage.usage_of_elements());
        if let Some(filter) = &node.cond {
            self.visit_as(&filter.expr, AS_BOOL);
        }
    }

    fn visit_traversal(&mut self, node: &Traversal) {
        self.record_usage(node, self.usage);
        self.visit_as(&node.expr, ValueUsage::Encoded);
        for step in &node.operators {
            if let TraversalOperator::Index(key) = step.value() {
                self.visit_as(key, ValueUsage::Key);
            }
        }
    }

    fn visit_unary_op(&mut self, node: &UnaryOp) {
        let usage = match *node.operator {
            UnaryOperator::Not => AS_BOOL,
            UnaryOperator::Neg => AS_NUMBER,
        };
        self.visit_as(&node.expr, usage);
    }

    fn visit_binary_op(&mut self, node: &BinaryOp) {
        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = node;
        for (operand, other_operand) in [(left, right), (right, left)] {
            let usage = match *node.operator {
                BinaryOperator::Eq | BinaryOperator::NotEq => {
                    ValueUsage::compared_with(&self.type_of(other_operand))
                }
                BinaryOperator::And | BinaryOperator::Or => AS_BOOL,
                _ => AS_NUMBER,
            };
            self.visit_as(operand, usage);
        }
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        let was_caught = self.is_caught;
        self.is_caught |= catches_failures(node);

        for (position, argument) in node.args.iter().enumerate() {
            self.visit_as(argument, self.usage_of_argument(node, position, argument));
        }
        self.is_caught = was_caught;
    }

    fn visit_object_key(&mut self, node: &ObjectKey) {
        if let ObjectKey::Expression(key) = node {
            self.visit_as(key, ValueUsage::Text);
        }
    }

    fn visit_interpolation(&mut self, node: &Interpolation) {
        self.visit_as(&node.expr, ValueUsage::Text);
    }

    fn visit_if_template_expr(&mut self, node: &IfTemplateExpr) {
        self.visit_as(&node.cond_expr, AS_BOOL);
        self.visit_template(&node.template);
    }
}

/// Returns the usage of the argument at `position` of a built-in `function`, if its parameter has a fixed type.
fn usage_by_signature(function: &str, position: usize) -> Option<ValueUsage> {
    let parameter = FUNCTIONS.get(function)?.parameter(position)?;
    if parameter.value_type.is_open() {
        return None;
    }
    Some(ValueUsage::converted_to(&parameter.value_type))
}

/// Returns the variable or the local value that a traversal such as `var.a[0]` starts with.
fn referenced_value<'m>(traversal: &Traversal, module: &'m Module) -> Option<&'m Declaration> {
    let root = traversal.expr.as_variable()?;
    let address = ReferencedAddress::read(root, |step| step_name(traversal.operators.get(step)?))?;
    if address.kind.is_named_value() { module.referenced(address) } else { None }
}
