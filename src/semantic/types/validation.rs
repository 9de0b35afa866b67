//! The scope for evaluating the `validation` of a variable with a given value.

use super::{
    FunctionTable, InferenceScope, ResolvedSymbol, StepBudget, Type, TypeProblem, ValueReference,
};
use std::rc::Rc;

/// A scope in which only one variable is known.
pub(crate) struct ValidationScope<'a> {
    /// The word before the name in references, such as `var`, if there is one.
    pub(crate) root: Option<&'a str>,
    pub(crate) name: &'a str,
    pub(crate) value: &'a Type,
    pub(crate) functions: &'static FunctionTable,
    pub(crate) budget: &'a Rc<StepBudget>,
}

impl InferenceScope for ValidationScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        match self.root {
            Some(root) if reference.root == root && reference.name(0) == Some(self.name) => {
                ResolvedSymbol::new(self.value.clone(), 1)
            }
            None if reference.root == self.name => ResolvedSymbol::root(self.value.clone()),
            _ => ResolvedSymbol::UNKNOWN,
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(self.budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(self.functions)
    }
}
