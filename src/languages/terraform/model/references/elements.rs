//! Follows the instances of a module call through loops and functions. In `[for m in module.app : m.id]` and
//! `one(module.app).id`, the name `id` is an output of `module.app`.

use super::expression::ExpressionVisitor;
use super::traversal::TraversalStep;
use super::uses::{CallSelector, CallUse};
use crate::syntax::parse::{is_call_of, unwrapped};
use crate::syntax::visit::Visit;
use hcl_edit::expr::{Expression, FuncCall};

/// Returns the argument of a call of one of the built-in `functions`, if it has exactly one.
pub(super) fn only_argument<'e>(
    function_call: &'e FuncCall,
    functions: &[&str],
) -> Option<&'e Expression> {
    let arguments = &function_call.args;
    if is_call_of(function_call, functions) && arguments.len() == 1 {
        arguments.get(0)
    } else {
        None
    }
}

/// Like [`only_argument`], for any expression and one function.
fn argument_of<'e>(expression: &'e Expression, function: &str) -> Option<&'e Expression> {
    only_argument(expression.as_func_call()?, &[function])
}

impl CallUse {
    /// Marks this use as an iteration, as in `for m in module.app`, which passes on none of the outputs. Returns a
    /// new use for one element, such as `m`.
    fn split_off_element(&mut self) -> Self {
        // A trailing splat, as in `module.app[*]`, already selects the elements.
        if !matches!(self.selectors.last(), Some(CallSelector::Splat)) {
            self.selectors.push(CallSelector::Element);
        }
        self.is_value_passed_on = false;

        // An element is written as `m` or `each.value`, and not as `module.app`. Like any other use, it passes on
        // the value that it ends with.
        Self { is_direct: false, is_value_passed_on: true, ..self.clone() }
    }
}

impl ExpressionVisitor<'_> {
    /// Visits a collection of which only the elements or keys are used.
    ///
    /// If it is a module call or a part of its value, returns the use of one element. This use is not recorded yet,
    /// because its selectors follow elsewhere: for `[for m in module.app : m.id]`, the caller appends `.id`.
    pub(super) fn visit_collection(&mut self, collection: &Expression) -> Option<CallUse> {
        // `values` keeps the elements.
        let collection = unwrapped(argument_of(collection, "values").unwrap_or(collection));

        let collection_use = self.visit_and_find_call_use(collection)?;
        Some(collection_use.split_off_element())
    }

    /// Visits a collection whose elements are not used, such as the argument of `keys` or `length`.
    pub(super) fn visit_keys(&mut self, collection: &Expression) {
        // Nothing selects from an element, so the use of an element is dropped.
        self.visit_collection(collection);
    }

    /// Visits an expression. If it selects from a module call, returns the use that was recorded for it.
    fn visit_and_find_call_use(&mut self, expression: &Expression) -> Option<&mut CallUse> {
        // A traversal is recorded before the uses in its indexes, so its own use comes first.
        let first_new_use = self.collected.call_uses.len();
        self.visit_expr(expression);

        if self.starts_with_module_call(expression) {
            self.collected.call_uses.get_mut(first_new_use)
        } else {
            None
        }
    }

    /// Checks whether an expression starts with `module`, or with a name that is bound to an element of a
    /// module call.
    fn starts_with_module_call(&self, expression: &Expression) -> bool {
        let root = expression.as_traversal().map_or(expression, |traversal| &traversal.expr);
        let Some(name) = root.as_variable() else { return false };

        match self.binding(name) {
            Some(binding) => binding.element.is_some(),
            None => name.as_str() == "module",
        }
    }

    /// Visits the start of a traversal that is not a name, as in `values(module.m)[*].id`.
    pub(super) fn visit_traversal_start(
        &mut self,
        start: &Expression,
        steps: &[TraversalStep<'_>],
    ) {
        let (collection, element_steps) = if let Some(collection) = argument_of(start, "one") {
            (collection, steps)
        } else if let Some(collection) = argument_of(start, "values") {
            // The first step selects the element.
            (collection, steps.get(1..).unwrap_or_default())
        } else {
            self.visit_expr(start);
            return;
        };

        if let Some(mut element) = self.visit_collection(collection) {
            element.selectors.extend(element_steps.iter().map(|step| step.selector()));
            self.collected.call_uses.push(element);
        }
    }
}
