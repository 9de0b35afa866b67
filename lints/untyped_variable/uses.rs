//! What the uses of a variable say about its type.
//!
//! A type converts the inputs. So a use is against it if it can tell `1` from `"1"`, or needs another type.

use crate::id::{DeclarationId, FileId};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{step_name, unwrapped};
use crate::syntax::reach::{catches_failures, visit_for_template_expr};
use crate::terraform::model::{FileReferences, Reference, SymbolKind};
use crate::terraform::pass::ModuleContext;
use crate::terraform::typing::FUNCTIONS;
use crate::types::{Collection, Property, Shape, Type};
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Expression, FuncCall, ObjectKey, Traversal, TraversalOperator,
    UnaryOperator,
};
use hcl_edit::template::{ForTemplateExpr, IfTemplateExpr, Interpolation};
use hcl_edit::visit::{Visit, visit_expr};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Primitive {
    String,
    Number,
    Bool,
}

impl Primitive {
    pub(super) fn of(value: &Type) -> Option<Self> {
        match value.shape() {
            Shape::String(_) => Some(Self::String),
            Shape::Number(_) => Some(Self::Number),
            Shape::Bool(_) => Some(Self::Bool),
            _ => None,
        }
    }
}

/// A primitive type, or a collection of one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct SimpleType {
    pub(super) collection: Option<Collection>,
    pub(super) primitive: Primitive,
}

impl SimpleType {
    pub(super) fn constraint(self) -> Type {
        let element = match self.primitive {
            Primitive::String => Type::STRING,
            Primitive::Number => Type::NUMBER,
            Primitive::Bool => Type::BOOL,
        };
        self.collection.map_or(element.clone(), |kind| Type::collection(kind, element))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    For,
    Neutral,
    Against,
}

/// What the place of an expression does with its value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Usage {
    /// It takes any value, as an output does.
    Any,
    /// It only tests for `null`.
    NullTest,
    /// It makes any primitive value a part of a string.
    Text,
    /// It is an argument of `format`, which can also show other values.
    Formatted,
    /// It is an index, which is converted to a string or a number.
    Key,
    /// It is compared with a string that is not the text of a number or a bool.
    ComparedWithWord,
    /// It is an element of a collection that is converted.
    Element(Primitive),
    /// It is converted to a collection of primitive values.
    CollectionOf(Collection, Primitive),
    Needs(Primitive),
    ComparedWith(Primitive),
    /// It needs some other collection.
    Collection,
    /// The type may show in the result, also that of each part, as with `jsonencode`.
    Encoded,
    /// It is the value of a local value.
    Local(DeclarationId),
    /// It is a part of a collection in a local value.
    InLocal(DeclarationId),
}

impl Usage {
    fn of_target(target: &Type) -> Self {
        match Primitive::of(target) {
            Some(primitive) => Self::Needs(primitive),
            None if target.is_unknown() => Self::Any,
            None => match target
                .kind()
                .filter(|kind| kind.is_exact())
                .zip(Primitive::of(&target.element()))
            {
                Some((kind, element)) => Self::CollectionOf(kind, element),
                None => Self::Collection,
            },
        }
    }

    /// Returns the usage of the elements of a collection with this usage.
    const fn of_parts(self) -> Self {
        match self {
            Self::Local(local) | Self::InLocal(local) => Self::InLocal(local),
            Self::Encoded | Self::ComparedWith(_) | Self::ComparedWithWord => Self::Encoded,
            Self::CollectionOf(_, element) => Self::Element(element),
            _ => Self::Any,
        }
    }
}

/// The usages of each local value of a module, and of each variable without a type.
#[derive(Default)]
pub(super) struct Uses(HashMap<DeclarationId, Vec<Usage>>);

impl Uses {
    /// Returns `None` if a use may be in code that has no tree.
    pub(super) fn of(context: &ModuleContext<'_>) -> Option<Self> {
        let mut uses = Self::default();
        for (file, _) in context.module.configuration() {
            for attribute in attributes_with_uses(file, context)? {
                let tree = &attribute.tree().filter(|_| !attribute.is_json())?;
                let usage = usage_of_attribute(attribute, context);
                Search { context, file, tree, usage, is_caught: false, uses: &mut uses }
                    .visit_expr(tree.expression());
            }
        }
        Some(uses)
    }

    /// Compares the type of a default with the uses of its variable.
    pub(super) fn verdict(&self, variable: DeclarationId, primitive: Primitive) -> Verdict {
        let mut verdict = Verdict::Neutral;
        for usage in self.of_variable(variable) {
            match usage {
                Usage::Needs(other) | Usage::ComparedWith(other) if other != primitive => {
                    return Verdict::Against;
                }
                Usage::ComparedWithWord if primitive != Primitive::String => {
                    return Verdict::Against;
                }
                Usage::Collection | Usage::CollectionOf(..) | Usage::Encoded => {
                    return Verdict::Against;
                }
                Usage::Needs(_) | Usage::Text | Usage::Formatted => verdict = Verdict::For,
                _ => {}
            }
        }
        verdict
    }

    /// Returns the type to which some uses convert a variable, if the others cannot tell the difference.
    pub(super) fn common_type(&self, variable: DeclarationId) -> Option<SimpleType> {
        let (mut common, mut is_converted) = (None, false);
        for usage in self.of_variable(variable) {
            let (collection, primitive) = match usage {
                Usage::NullTest => continue,
                Usage::Text | Usage::Key | Usage::ComparedWithWord => (None, Primitive::String),
                Usage::Needs(primitive) | Usage::Element(primitive) => (None, primitive),
                Usage::CollectionOf(kind, primitive) => (Some(kind), primitive),
                _ => return None,
            };

            let own = SimpleType { collection, primitive };
            if *common.get_or_insert(own) != own {
                return None;
            }
            is_converted |= !matches!(usage, Usage::Key | Usage::ComparedWithWord);
        }
        common.filter(|_| is_converted)
    }

    pub(super) fn is_used(&self, variable: DeclarationId) -> bool {
        !self.of_variable(variable).is_empty()
    }

    /// Returns the usages of a variable, also those through local values.
    fn of_variable(&self, variable: DeclarationId) -> Vec<Usage> {
        let mut all = Vec::new();
        let mut seen = HashSet::default();
        let mut pending = vec![(variable, false)];
        while let Some((id, is_part)) = pending.pop() {
            if !seen.insert((id, is_part)) {
                continue;
            }

            for usage in self.0.get(&id).into_iter().flatten() {
                match if is_part { usage.of_parts() } else { *usage } {
                    Usage::Local(local) => pending.push((local, false)),
                    Usage::InLocal(local) => pending.push((local, true)),
                    usage => all.push(usage),
                }
            }
        }
        all
    }
}

/// Returns the attributes in a file that may use a local value, or a variable without a type.
fn attributes_with_uses<'a>(file: FileId, context: &ModuleContext<'a>) -> Option<Vec<Node<'a>>> {
    let is_wanted = |used: &&Reference| match used.symbol.kind {
        SymbolKind::Variable => {
            let variable =
                context.module.symbol(&used.symbol.address).and_then(|own| own.variable());
            variable.is_some_and(|variable| !variable.has_type)
        }
        kind => kind == SymbolKind::Local,
    };
    let FileReferences { references, unread, .. } = &*context.references().files[file];
    let spans = references.iter().filter(is_wanted).map(|used| &used.span).chain(unread);

    let mut attributes: Vec<Node<'_>> =
        spans.map(|span| context.sources().attribute_at(file, *span)).collect::<Option<_>>()?;
    attributes.dedup_by_key(|attribute| attribute.name_span());
    attributes.retain(|item| item.has_name_in_code("var") || item.has_name_in_code("local"));
    Some(attributes)
}

fn usage_of_attribute(attribute: Node<'_>, context: &ModuleContext<'_>) -> Usage {
    if let Some(argument) = context.schema_of_argument(attribute) {
        return Usage::of_target(&argument.constraint());
    }

    let owner = context.declaration_at(attribute.file, attribute.name_span());
    if let Some(local) = owner.filter(|owner| owner.symbol.kind == SymbolKind::Local) {
        return Usage::Local(local.first);
    }

    let called = owner.and_then(|owner| context.interface().called(owner));
    // A provider without a schema can have any argument with these names.
    let siblings =
        || Some(attribute.document().top_level().attribute_around(attribute.value_span())?.1);
    let own_count = || Some(context.argument(owner?, "count")?.name_span());
    match (&*attribute.name(), called) {
        ("count", _) if own_count() == Some(attribute.name_span()) => {
            Usage::Needs(Primitive::Number)
        }
        // Neither `each` nor the uses in a called module are followed, so they may encode the value.
        ("for_each", _) => Usage::Encoded,
        (name, Some(called)) => {
            let converted_to = called.variable_type(name).filter(|target| !target.is_open());
            converted_to.map_or(Usage::Encoded, Usage::of_target)
        }
        ("condition", None)
            if siblings().is_some_and(|all| all.find("error_message").is_some()) =>
        {
            Usage::Needs(Primitive::Bool)
        }
        _ => Usage::Any,
    }
}

/// The search in one value.
struct Search<'a> {
    context: &'a ModuleContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    /// The usage of the expression that is visited next.
    usage: Usage,
    /// Whether a failure is caught, so that a value need not be convertible.
    is_caught: bool,
    uses: &'a mut Uses,
}

impl Search<'_> {
    fn visit_as(&mut self, expression: &Expression, usage: Usage) {
        let outer = std::mem::replace(&mut self.usage, usage);
        self.visit_expr(expression);
        self.usage = outer;
    }

    fn type_of(&self, expression: &Expression) -> Type {
        self.context.type_at(self.file, self.tree.span_of(expression))
    }

    /// Returns the usage of a value that is compared with `other`.
    fn compared_with(other: &Type) -> Usage {
        let is_word = |text: &str| text.parse::<f64>().is_err() && text.parse::<bool>().is_err();
        match Primitive::of(other) {
            _ if other.is_null() => Usage::NullTest,
            _ if other.as_str().is_some_and(is_word) => Usage::ComparedWithWord,
            Some(primitive) => Usage::ComparedWith(primitive),
            None => Usage::Encoded,
        }
    }

    /// Records the variable or the local value that a traversal starts with.
    fn record(&mut self, traversal: &Traversal, usage: Usage) -> Option<()> {
        let kind = match traversal.expr.as_variable()?.as_str() {
            "var" => SymbolKind::Variable,
            "local" => SymbolKind::Local,
            _ => return None,
        };
        let (name, steps) = traversal.operators.split_first()?;
        let declaration = self.context.module.named(kind, &[step_name(name)?])?;

        let usages = self.uses.0.entry(declaration.id).or_default();
        usages.push(usage);
        usages.extend(self.is_caught.then_some(Usage::Any));
        if !steps.is_empty() {
            usages.push(Usage::Collection);
        }
        Some(())
    }
}

impl Visit for Search<'_> {
    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        visit_for_template_expr(self, node);
    }

    fn visit_expr(&mut self, node: &Expression) {
        let usage = self.usage;
        match unwrapped(node) {
            Expression::Conditional(choice) => {
                self.visit_as(&choice.cond_expr, Usage::Needs(Primitive::Bool));
                for (branch, other) in [
                    (&choice.true_expr, &choice.false_expr),
                    (&choice.false_expr, &choice.true_expr),
                ] {
                    // Both branches need one type.
                    let other = self.type_of(other);
                    let unified = match Usage::of_target(&other) {
                        _ if other.is_null() => Usage::NullTest,
                        // In `count = var.on ? var.size : 0`, the result is converted back to a number.
                        Usage::Needs(primitive) if usage == Usage::Needs(primitive) => usage,
                        // A string converts the other branch, but does not show that this is ever taken.
                        Usage::Needs(Primitive::String) => Usage::ComparedWithWord,
                        Usage::Needs(primitive) => Usage::ComparedWith(primitive),
                        Usage::CollectionOf(..) => Usage::Collection,
                        usage => usage,
                    };
                    if let Expression::Traversal(reference) = unwrapped(branch) {
                        self.record(reference, unified);
                    }
                    self.visit_as(branch, usage);
                }
            }
            Expression::UnaryOp(operation) => {
                let is_not = *operation.operator == UnaryOperator::Not;
                self.visit_as(
                    &operation.expr,
                    Usage::Needs(if is_not { Primitive::Bool } else { Primitive::Number }),
                );
            }
            Expression::ForExpr(each) => {
                // Its elements are not followed, so they may be encoded.
                self.visit_as(&each.intro.collection_expr, Usage::Encoded);
                each.key_expr.iter().for_each(|key| self.visit_as(key, Usage::Text));
                self.visit_as(&each.value_expr, usage.of_parts());
                each.cond
                    .iter()
                    .for_each(|filter| self.visit_as(&filter.expr, Usage::Needs(Primitive::Bool)));
            }
            inner @ (Expression::Array(_) | Expression::Object(_)) => {
                self.usage = usage.of_parts();
                visit_expr(self, inner);
            }
            inner @ (Expression::StringTemplate(_) | Expression::HeredocTemplate(_)) => {
                self.usage = Usage::Encoded;
                visit_expr(self, inner);
            }
            inner => visit_expr(self, inner),
        }
        self.usage = usage;
    }

    fn visit_traversal(&mut self, node: &Traversal) {
        self.record(node, self.usage);
        self.visit_as(&node.expr, Usage::Encoded);
        for step in &node.operators {
            if let TraversalOperator::Index(key) = step.value() {
                self.visit_as(key, Usage::Key);
            }
        }
    }

    fn visit_binary_op(&mut self, node: &BinaryOp) {
        for (operand, other) in [(&node.lhs_expr, &node.rhs_expr), (&node.rhs_expr, &node.lhs_expr)]
        {
            let usage = match *node.operator {
                BinaryOperator::Eq | BinaryOperator::NotEq => {
                    Self::compared_with(&self.type_of(other))
                }
                BinaryOperator::And | BinaryOperator::Or => Usage::Needs(Primitive::Bool),
                _ => Usage::Needs(Primitive::Number),
            };
            self.visit_as(operand, usage);
        }
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        let is_plain = !node.name.is_namespaced() && !node.args.expand_final();
        let function = FUNCTIONS.get(&node.name.name).filter(|_| is_plain);
        let was_caught = self.is_caught;
        self.is_caught |= catches_failures(node);

        for (position, argument) in node.args.iter().enumerate() {
            let parameter = function.and_then(|function| function.parameter(position));
            let usage = match (node.name.name.as_str(), position, parameter) {
                (_, _, Some(parameter)) if !parameter.of.is_open() => {
                    Usage::of_target(&parameter.of)
                }
                ("format", ..) => Usage::Formatted,
                ("tostring", ..) => Usage::Text,
                ("can", ..) => Usage::Any,
                ("contains", 1, _) => node.args.get(0).map_or(Usage::Encoded, |list| {
                    Self::compared_with(&self.type_of(list).element())
                }),
                ("lookup", 2, _) => self.usage,
                ("merge", ..)
                    if is_plain
                        && matches!(self.usage, Usage::CollectionOf(Collection::Map, _)) =>
                {
                    self.usage
                }
                ("merge" | "concat", ..) if !unwrapped(argument).is_traversal() => self.usage,
                (name, ..) if is_plain && FUNCTIONS.is(name, Property::Passing) => self.usage,
                _ => Usage::Encoded,
            };
            self.visit_as(argument, usage);
        }
        self.is_caught = was_caught;
    }

    fn visit_object_key(&mut self, node: &ObjectKey) {
        if let ObjectKey::Expression(key) = node {
            self.visit_as(key, Usage::Text);
        }
    }

    fn visit_interpolation(&mut self, node: &Interpolation) {
        self.visit_as(&node.expr, Usage::Text);
    }

    fn visit_if_template_expr(&mut self, node: &IfTemplateExpr) {
        self.visit_as(&node.cond_expr, Usage::Needs(Primitive::Bool));
        self.visit_template(&node.template);
    }
}
