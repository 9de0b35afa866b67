//! The condition of a custom lint, and its evaluation for a block.

use super::Values;
use super::block::{ALL_TAGS, KnownBlock, Objects};
use crate::diagnostic::Diagnostic;
use crate::messages::{unknown_function, unknown_symbol, wrong_type};
use crate::span::{Name, Span};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::reach::visit_parts;
use crate::types::{
    Access, Certainty, Collection, Functions, Inferred, Problem, Reference, Scope, StepBudget,
    Type, convert, infer, infer_tree,
};
use hcl_edit::expr::{Expression, FuncCall, TraversalOperator};
use std::rc::Rc;

const SELF: &str = "self";
const LABELS: &str = "labels";

/// The `condition` of a custom lint: an expression with `self` and `labels` that a block has to satisfy.
pub(crate) struct Condition {
    expression: Expression,
    /// The text that the spans in the expression refer to.
    source: String,
    functions: &'static Functions,
    /// The names of all attributes that it selects, such as `a` and `b` for `self.a[0].b`.
    attributes: Vec<String>,
    /// The names of the items of `self` that it reads; `None` if it uses `self` as a whole.
    items: Option<Vec<String>>,
}

impl Condition {
    /// Reads a condition, and reports its mistakes that do not depend on the block.
    pub(crate) fn new(
        tree: &ValueTree<'_>,
        functions: &'static Functions,
        errors: &mut Vec<Diagnostic>,
    ) -> Self {
        let mut scope = AnyBlock { functions, items: Some(Vec::new()) };
        let Inferred { of: result, problems } = infer_tree(&mut scope, tree);
        errors.extend(problems.into_iter().map(|problem| problem.diagnostic.into_public()));

        if let Err(mismatches) = convert(&result, &Type::BOOL) {
            let span = tree.span_of(tree.expression());
            errors.push(wrong_type::mismatch(span, "condition", &mismatches[0].reason, None));
        }

        let mut attributes = Vec::new();
        visit_parts(tree.expression(), &mut |part, _| {
            for step in part.as_traversal().iter().flat_map(|traversal| &traversal.operators) {
                if let TraversalOperator::GetAttr(name) = step.value() {
                    attributes.push(name.as_str().to_owned());
                }
            }
        });

        Self {
            expression: tree.expression().clone(),
            source: tree.source().to_owned(),
            functions,
            attributes,
            items: scope.items,
        }
    }

    /// Checks whether the result of the condition can depend on an item of the block.
    pub(super) fn reads(&self, item: Node<'_>) -> bool {
        let Some(names) = &self.items else { return true };
        names.iter().any(|name| item.is(name) || (name == ALL_TAGS && item.is("tags")))
    }

    pub(super) fn selects(&self, name: &str) -> bool {
        self.attributes.iter().chain(self.items.iter().flatten()).any(|selected| selected == name)
    }

    /// Evaluates the condition for a block. Returns `None` if it holds, or if that depends on unknown values.
    pub(super) fn violation<'a>(
        &self,
        block: &KnownBlock<'a>,
        labels: &[Name<'_>],
        values: &mut dyn Values<'a>,
        budget: &Rc<StepBudget>,
    ) -> Option<Violation> {
        let Inferred { of: result, problems } = self.evaluate(block, labels, values, budget);

        // A problem that only some inputs would cause is not a violation.
        let failure = problems.into_iter().find(|problem| problem.certainty > Certainty::Possible);
        if let Some(failure) = failure {
            return Some(Violation::Fails(failure.diagnostic.into_public().message));
        }

        match convert(&result, &Type::BOOL) {
            Ok(result) if !result.is_null() => match result.as_bool() {
                Some(false) => Some(Violation::IsFalse),
                Some(true) | None => None,
            },
            _ => Some(Violation::Fails("its result is neither `true` nor `false`".to_owned())),
        }
    }

    /// Checks whether the condition is known to be true for a block.
    pub(crate) fn is_true<'a>(&self, block: &KnownBlock<'a>, values: &mut dyn Values<'a>) -> bool {
        let budget = StepBudget::for_size(block.node.extent().len()).into();
        self.evaluate(block, &block.node.labels(), values, &budget).of.as_bool() == Some(true)
    }

    fn evaluate<'a>(
        &self,
        block: &KnownBlock<'a>,
        labels: &[Name<'_>],
        values: &mut dyn Values<'a>,
        budget: &Rc<StepBudget>,
    ) -> Inferred {
        let objects = Objects { values, names: &self.attributes };
        let mut scope = OneBlock { functions: self.functions, block, labels, objects, budget };
        infer(&mut scope, &self.expression, &self.source, &|span| span)
    }
}

/// The way in which a block does not satisfy a condition.
pub(super) enum Violation {
    IsFalse,
    /// The condition cannot be evaluated, for this reason.
    Fails(String),
}

/// Returns the name in `self.NAME` or `self["NAME"]`.
fn item_name<'a>(reference: &Reference<'a>) -> Option<&'a str> {
    match reference.steps.first()?.access {
        Access::Attribute(name) => Some(name),
        Access::Index(key) => key.as_str(),
        _ => None,
    }
}

/// The scope of a condition for one block.
struct OneBlock<'s, 'a> {
    functions: &'static Functions,
    block: &'s KnownBlock<'a>,
    labels: &'s [Name<'s>],
    objects: Objects<'s, 'a>,
    budget: &'s Rc<StepBudget>,
}

impl Scope for OneBlock<'_, '_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        match (reference.root, item_name(reference)) {
            // Only this item is converted, so the first step counts as a part of the name.
            (SELF, Some(name)) => (self.objects.item(self.block, name, 0), 1),
            (SELF, None) => (self.objects.object(self.block, 0), 0),
            // `labels` is the only other name that `Condition::new` accepts.
            _ => (Type::tuple(self.labels.iter().map(|label| Type::string(&*label.text))), 0),
        }
    }

    fn functions(&self) -> Option<&'static Functions> {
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
struct AnyBlock {
    functions: &'static Functions,
    /// See [`Condition::items`].
    items: Option<Vec<String>>,
}

impl Scope for AnyBlock {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        match (reference.root, item_name(reference), &mut self.items) {
            (SELF, Some(name), Some(items)) => items.push(name.to_owned()),
            (SELF, ..) => self.items = None,
            (LABELS, ..) => return (Type::collection(Collection::List, Type::STRING), 0),
            (other, ..) => {
                let help = "a condition can only use `self` and `labels`";
                problems.push(Problem::mistake(unknown_symbol::unavailable(
                    reference.span,
                    other,
                    help,
                )));
            }
        }
        (Type::UNKNOWN, 0)
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(self.functions)
    }

    fn intercept_call(&mut self, call: &FuncCall, span: Span, problems: &mut Vec<Problem>) -> bool {
        let name = call.name.name.as_str();
        let is_never_known = !call.name.namespace.is_empty()
            || self.functions.get(name).is_some_and(|found| !found.is_evaluated());
        if is_never_known {
            problems.push(Problem::mistake(unknown_function::not_evaluated(span, name)));
        }
        is_never_known
    }
}
