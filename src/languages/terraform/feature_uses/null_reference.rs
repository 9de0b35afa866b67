//! Whether a reference can be `null`, and which operands fail if it is.
//!
//! ```hcl
//! condition = var.zones == null || length(var.zones) > 0
//! ```
//!
//! Here, `var.zones` is the tested reference. The type of each operand is inferred with `null` in its place, which
//! shows that the call of `length` fails.

use crate::id::FileId;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::typing::OLDER_FUNCTIONS;
use crate::semantic::types::{
    Certainty, FunctionTable, InferenceScope, ResolvedSymbol, StepBudget, Type, TypeProblem,
    TypeShape, ValueReference, infer,
};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use hcl_edit::expr::Expression;
use std::rc::Rc;

/// A reference without indexes that is compared with `null`, such as `rule.port`.
pub(super) struct TestedReference<'e> {
    pub(super) span: Span,
    /// The root and the attributes. There is at least the root.
    names: Vec<&'e str>,
}

impl<'e> TestedReference<'e> {
    /// Returns `None` if the expression is not a reference, or has an index.
    pub(super) fn new(expression: &'e Expression, tree: &ValueTree<'_>) -> Option<Self> {
        let names = match expression.as_variable() {
            Some(name) => vec![name.as_str()],
            None => plain_reference(expression)?.to_vec(),
        };
        Some(Self { span: tree.span_of(expression), names })
    }

    pub(super) fn root(&self) -> &'e str {
        self.names[0]
    }

    pub(super) fn last_name(&self) -> &'e str {
        self.names[self.names.len() - 1]
    }

    pub(super) fn path(&self) -> String {
        self.names.join(".")
    }

    /// Checks whether an `operand` in `tree` certainly fails, or is `null`, if this reference is `null`. The inference
    /// spends steps of the `budget`.
    pub(super) fn null_breaks(
        &self,
        operand: &Expression,
        tree: &ValueTree<'_>,
        budget: &Rc<StepBudget>,
    ) -> bool {
        let mut scope = NullScope { names: &self.names, budget };
        let inferred = infer(&mut scope, operand, tree.source(), &|span| span);

        // An unknown function, for example, fails whatever the value is, and is reported elsewhere.
        let is_caused_by_null = |problem: &TypeProblem| {
            problem.certainty == Certainty::Always && !problem.is_reported_in_try
        };
        inferred.value.is_null() || inferred.problems.iter().any(is_caused_by_null)
    }

    /// Checks whether the types show that this reference in `file` is never `null`.
    pub(super) fn is_never_null(&self, file: FileId, context: &ModuleContext<'_>) -> bool {
        if context.type_at(file, self.span).is_never_null() {
            return true;
        }

        // The default in `port = optional(number, 80)` also replaces an explicit `null`.
        let Some(declaration) = context.declaration_at(file, self.span) else { return false };
        let interface = context.interface();
        interface
            .variables_at(declaration, file, declaration.span)
            .into_iter()
            .chain([declaration])
            .filter_map(|variable| interface.variable_type(variable.symbol.name()))
            .any(|variable_type| has_default_for(variable_type, self.last_name()))
    }
}

/// A scope in which one reference is `null`, and all others are unknown.
struct NullScope<'a> {
    /// The root and the attributes of the reference.
    names: &'a [&'a str],
    budget: &'a Rc<StepBudget>,
}

impl InferenceScope for NullScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let attributes = &self.names[1..];
        let starts_with_names = reference.root == self.names[0]
            && attributes.iter().enumerate().all(|(step, name)| reference.name(step) == Some(name));
        if starts_with_names {
            ResolvedSymbol::new(Type::NULL, attributes.len())
        } else {
            ResolvedSymbol::UNKNOWN
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(self.budget))
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(&OLDER_FUNCTIONS)
    }
}

/// Checks whether a type has an optional attribute `name` whose default is not `null`, at any level.
fn has_default_for(variable_type: &Type, name: &str) -> bool {
    if let TypeShape::Collection(_, elements) = variable_type.shape() {
        return has_default_for(&elements.element_type, name);
    }

    variable_type.fields().unwrap_or_default().iter().any(|field| {
        let has_default = field.default.as_ref().is_some_and(|default| !default.is_null());
        (has_default && *field.name == *name) || has_default_for(&field.value, name)
    })
}
