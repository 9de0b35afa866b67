//! The condition of a custom lint, and its evaluation for a block.
//!
//! ```hcl
//! condition = self.tags != null && labels[1] != "default"
//! ```
//!
//! `self` has the *items* of the block, which are its attributes and nested blocks. A condition is inferred once
//! without a block, to report its own errors, and then once for each block. A block is only reported if it has a
//! [`Violation`] whatever its unknown values are.

use super::AttributeValues;
use super::block::{ALL_TAGS, BlockConverter, BlockWithSchema, DEPTH_OF_SELF};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::InstancePath;
use crate::diagnostic::omission::UndecidedCondition;
use crate::diagnostic::verdict::Verdict;
use crate::messages::{unknown_function, unknown_symbol, wrong_type};
use crate::semantic::types::{
    Certainty, CollectionKind, FunctionTable, InferenceScope, InferredValue, Marks, ResolvedSymbol,
    StepAccess, StepBudget, Type, TypeProblem, ValueReference, convert, false_elements_in, infer,
    infer_tree,
};
use crate::span::{Name, Span};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::builtin_name;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Expression, FuncCall, TraversalOperator};
use std::rc::Rc;

const SELF: &str = "self";
const LABELS: &str = "labels";

/// The `condition` of a custom lint: an expression with `self` and `labels` that a block has to satisfy.
pub(crate) struct BlockCondition {
    expression: Expression,
    /// The text that the spans in the expression refer to.
    source: String,
    functions: &'static FunctionTable,
    /// The names of all attributes that it selects, such as `a` and `b` for `self.a[0].b`.
    selected_names: Vec<String>,
    read_items: ReadItems,
}

/// The items of `self` that a condition reads.
enum ReadItems {
    /// It only selects the items with these names, as in `self.tags`.
    Named(Vec<String>),
    /// It uses `self` as a whole, as in `keys(self)`.
    All,
}

impl BlockCondition {
    /// Reads a condition, and reports its errors that do not depend on the block.
    pub(crate) fn new(
        tree: &ValueTree<'_>,
        functions: &'static FunctionTable,
        errors: &mut Vec<Diagnostic>,
    ) -> Self {
        let mut scope = AnyBlockScope { functions, read_items: ReadItems::Named(Vec::new()) };
        let InferredValue { value: result, problems } = infer_tree(&mut scope, tree);
        errors.extend(problems.into_iter().map(|problem| problem.diagnostic.with_note_in_help()));

        if let Err(mismatches) = convert(&result, &Type::BOOL) {
            let span = tree.span_of(tree.expression());
            errors.push(wrong_type::mismatch(span, "condition", &mismatches[0].reason, None));
        }

        Self {
            expression: tree.expression().clone(),
            source: tree.source().to_owned(),
            functions,
            selected_names: selected_names(tree.expression()),
            read_items: scope.read_items,
        }
    }

    /// Checks whether the result of the condition can depend on an item of the block.
    pub(super) fn reads(&self, item: Node<'_>) -> bool {
        let ReadItems::Named(names) = &self.read_items else { return true };
        names.iter().any(|name| item.is(name) || (name == ALL_TAGS && item.is("tags")))
    }

    /// Checks whether the condition selects `name` from any value, or reads it as `self["NAME"]`.
    pub(super) fn selects(&self, name: &str) -> bool {
        let has_name = |names: &[String]| names.iter().any(|selected| selected == name);

        has_name(&self.selected_names)
            || matches!(&self.read_items, ReadItems::Named(items) if has_name(items))
    }

    /// Evaluates the condition of the `lint` for a block.
    pub(super) fn judge<'a>(
        &self,
        lint: &'static str,
        block: &BlockWithSchema<'a>,
        labels: &[Name<'_>],
        values: &mut dyn AttributeValues<'a>,
        budget: &Rc<StepBudget>,
    ) -> Verdict<Violation, UndecidedCondition> {
        let InferredValue { value: result, problems } =
            self.evaluate(block, labels, values, budget);

        // A problem that only some inputs would cause is not a violation.
        let mut problems = problems.into_iter();
        if let Some(problem) = problems.find(|problem| problem.certainty > Certainty::Possible) {
            return Verdict::Failed(Violation::Fails(problem.diagnostic.message));
        }

        let result = match convert(&result, &Type::BOOL) {
            Ok(result) if !result.is_null() => result,
            _ => {
                let reason = "its result is neither `true` nor `false`";
                return Verdict::Failed(Violation::Fails(reason.to_owned()));
            }
        };

        match result.as_bool() {
            Some(true) => Verdict::Passed,
            Some(false) => {
                // The search must not use up the steps that other blocks need.
                let budget = StepBudget::for_size(block.node.extent().len()).into();
                let mut scope = self.scope(block, labels, values, &budget);
                let elements = false_elements_in(&mut scope, &self.expression, &self.source);
                Verdict::Failed(Violation::IsFalse(elements))
            }
            None if result.marks().intersects(Marks::LATE) => {
                Verdict::Undecided(UndecidedCondition::AfterApply)
            }
            None => Verdict::Undecided(UndecidedCondition::CustomLint { lint }),
        }
    }

    /// Checks whether the condition is known to be true for a block.
    pub(crate) fn is_true<'a>(
        &self,
        block: &BlockWithSchema<'a>,
        values: &mut dyn AttributeValues<'a>,
    ) -> bool {
        let budget = StepBudget::for_size(block.node.extent().len()).into();
        let result = self.evaluate(block, &block.node.labels(), values, &budget).value;
        result.as_bool() == Some(true)
    }

    fn evaluate<'a>(
        &self,
        block: &BlockWithSchema<'a>,
        labels: &[Name<'_>],
        values: &mut dyn AttributeValues<'a>,
        budget: &Rc<StepBudget>,
    ) -> InferredValue {
        let mut scope = self.scope(block, labels, values, budget);
        infer(&mut scope, &self.expression, &self.source, &|span| span)
    }

    fn scope<'s, 'a>(
        &'s self,
        block: &'s BlockWithSchema<'a>,
        labels: &'s [Name<'s>],
        values: &'s mut dyn AttributeValues<'a>,
        budget: &'s Rc<StepBudget>,
    ) -> BlockScope<'s, 'a> {
        let converter = BlockConverter { values, selected_names: &self.selected_names };
        BlockScope { functions: self.functions, block, labels, converter, budget }
    }
}

/// The way in which a block does not satisfy a condition.
pub(super) enum Violation {
    /// The condition is false because of these elements.
    IsFalse(Vec<InstancePath>),
    /// The condition cannot be evaluated, for this reason.
    Fails(String),
}

/// Returns the name after each dot in an expression.
fn selected_names(expression: &Expression) -> Vec<String> {
    let mut names = Vec::new();
    visit_parts(expression, &mut |part, _| {
        let Some(traversal) = part.as_traversal() else { return };
        for step in &traversal.operators {
            if let TraversalOperator::GetAttr(name) = step.value() {
                names.push(name.as_str().to_owned());
            }
        }
    });
    names
}

/// Returns the name in `self.NAME` or `self["NAME"]`.
fn item_name<'a>(reference: &ValueReference<'a>) -> Option<&'a str> {
    match reference.steps.first()?.access {
        StepAccess::Attribute(name) => Some(name),
        StepAccess::Index(key) => key.as_str(),
        _ => None,
    }
}

/// The scope of a condition for one block.
struct BlockScope<'s, 'a> {
    functions: &'static FunctionTable,
    block: &'s BlockWithSchema<'a>,
    labels: &'s [Name<'s>],
    converter: BlockConverter<'s, 'a>,
    budget: &'s Rc<StepBudget>,
}

impl InferenceScope for BlockScope<'_, '_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        match (reference.root, item_name(reference)) {
            (SELF, Some(name)) => {
                // Only this item is converted, so the first step counts as a part of the name.
                let steps_in_name = 1;
                let item = self.converter.convert_item(self.block, name, DEPTH_OF_SELF);
                ResolvedSymbol::new(item, steps_in_name)
            }
            (SELF, None) => {
                ResolvedSymbol::root(self.converter.convert_block(self.block, DEPTH_OF_SELF))
            }
            // `labels` is the only other name that `BlockCondition::new` accepts.
            _ => ResolvedSymbol::root(Type::tuple(
                self.labels.iter().map(|label| Type::string(&*label.text)),
            )),
        }
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(self.functions)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(self.budget))
    }

    // A condition is about the final values of a block, and not about how early the tool knows them.
    fn is_planning(&self) -> bool {
        true
    }

    fn is_after_apply(&self) -> bool {
        true
    }
}

/// The scope in which a condition is checked before there is a block. It records the items that are read.
struct AnyBlockScope {
    functions: &'static FunctionTable,
    read_items: ReadItems,
}

impl AnyBlockScope {
    /// Records a reference that starts with `self`.
    fn record_read(&mut self, reference: &ValueReference<'_>) {
        let Some(name) = item_name(reference) else {
            self.read_items = ReadItems::All;
            return;
        };
        if let ReadItems::Named(names) = &mut self.read_items {
            names.push(name.to_owned());
        }
    }
}

impl InferenceScope for AnyBlockScope {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let value = match reference.root {
            SELF => {
                self.record_read(reference);
                Type::UNKNOWN
            }
            LABELS => Type::collection(CollectionKind::List, Type::STRING),
            name => {
                let help = "a condition can only use `self` and `labels`";
                let diagnostic = unknown_symbol::unavailable(reference.span, name, help);
                problems.push(TypeProblem::mistake(diagnostic));
                Type::UNKNOWN
            }
        };
        ResolvedSymbol::root(value)
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(self.functions)
    }

    fn intercept_call(
        &mut self,
        call: &FuncCall,
        span: Span,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        let name = call.name.name.as_str();
        let is_never_known = builtin_name(call).is_none()
            || self.functions.called_by(call).is_some_and(|function| !function.is_evaluated());
        if is_never_known {
            problems.push(TypeProblem::mistake(unknown_function::not_evaluated(span, name)));
        }
        is_never_known
    }
}
