//! Inference of references and other traversals.
//!
//! A traversal applies *steps* to a value. The scope resolves the name at its start, and each further step selects
//! a part of the value before it:
//!
//! ```hcl
//! var.servers[0].disks[*].size # the name `var.servers`, and the steps `[0]`, `.disks` and `[*]`
//! ```
//!
//! The step `.size` is *inside* the splat `[*]`: it is applied to each disk.

use super::Inference;
use super::helps::SkippedElement;
use super::helps::WrittenTraversal;
use super::splat::steps_inside_splat;
use crate::diagnostic::Diagnostic;
use crate::messages::unknown_attribute;
use crate::semantic::types::remedies::code_of;
use crate::semantic::types::scope::{
    Certainty, ResolvedSymbol, StepAccess, TraversalStep, ValueReference,
};
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{ObjectField, Type};
use crate::span::Span;
use crate::syntax::parse::unwrapped;
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use smallvec::SmallVec;

/// Maximum nesting depth of splats whose result is inferred.
const MAX_SPLAT_DEPTH: u8 = 8;

/// Steps that are applied to a value one after the other, such as `.zones[0]`.
#[derive(Clone, Copy)]
pub(super) struct StepChain<'s, 'a> {
    pub(super) steps: &'s [TraversalStep<'a>],
    /// The traversal that the steps are a part of.
    traversal: &'s WrittenTraversal<'s, 'a>,
    /// Number of splats around the steps.
    splat_depth: u8,
    /// Whether the scope knows that the last step results in a string that is not empty.
    is_never_empty: bool,
}

impl<'s, 'a> StepChain<'s, 'a> {
    const fn new(traversal: &'s WrittenTraversal<'s, 'a>, steps: &'s [TraversalStep<'a>]) -> Self {
        Self { steps, traversal, splat_depth: 0, is_never_empty: false }
    }

    /// Removes the first step from the chain, together with the steps inside it if it is a splat.
    #[inline]
    fn pop_first(&mut self) -> Option<NestedStep<'s, 'a>> {
        let (step, later) = self.steps.split_first()?;

        let is_splat = matches!(step.access, StepAccess::Splat | StepAccess::LegacySplat);
        let inside_count = if is_splat && self.can_infer_splat() {
            steps_inside_splat(step.access, later)
        } else {
            0
        };

        let (inside, outside) = later.split_at(inside_count);
        self.steps = outside;
        Some(NestedStep { step, inside })
    }

    const fn can_infer_splat(&self) -> bool {
        self.splat_depth < MAX_SPLAT_DEPTH
    }
}

/// A step with the steps inside it, such as `[*].size`. Only a splat has steps inside it.
#[derive(Clone, Copy)]
struct NestedStep<'s, 'a> {
    step: &'s TraversalStep<'a>,
    inside: &'s [TraversalStep<'a>],
}

impl NestedStep<'_, '_> {
    fn last_span(self) -> Span {
        self.inside.last().unwrap_or(self.step).span
    }
}

impl<'a> Inference<'a> {
    pub(super) fn infer_traversal(&mut self, traversal: &'a Traversal) -> Type {
        let steps: SmallVec<[TraversalStep<'a>; 4]> =
            traversal.operators.iter().map(|operator| self.read_step(operator)).collect();
        let span = self.span(&traversal.expr);
        if let Expression::Variable(root) = &traversal.expr {
            return self.infer_reference(root.as_str(), span, &steps);
        }

        let value = self.infer_expression(&traversal.expr);
        let start = code_of(&traversal.expr, self.text);
        let written = WrittenTraversal { start, start_span: span, steps: &steps };
        self.apply_steps(value, span, StepChain::new(&written, &steps))
    }

    /// Converts an operator of the tree to a step with a span in the file.
    fn read_step(&self, operator: &'a Decorated<TraversalOperator>) -> TraversalStep<'a> {
        let access = match operator.value() {
            TraversalOperator::GetAttr(name) => {
                return TraversalStep {
                    access: StepAccess::Attribute(name.as_str()),
                    span: self.span(name),
                };
            }
            TraversalOperator::Index(key) => StepAccess::Index(unwrapped(key)),
            TraversalOperator::LegacyIndex(index) => StepAccess::LegacyIndex(*index.value()),
            TraversalOperator::FullSplat(_) => StepAccess::Splat,
            TraversalOperator::AttrSplat(_) => StepAccess::LegacySplat,
        };
        TraversalStep { access, span: self.span(operator) }
    }

    /// Infers a name with the steps after it. The variables of loops shadow the names of the scope.
    pub(crate) fn infer_reference(
        &mut self,
        root: &str,
        span: Span,
        steps: &[TraversalStep<'a>],
    ) -> Type {
        let start = self.problems.len();
        let written = WrittenTraversal { start: root, start_span: span, steps };
        let reference = ValueReference { root, span, steps, loop_variables: &self.loop_variables };
        let loop_variable = self.loop_variables.iter().rfind(|(name, _)| *name == root);
        let ResolvedSymbol { value, name_steps } = match loop_variable {
            Some((_, value)) => ResolvedSymbol::root(value.clone()),
            None => self.scope.resolve(&reference, &mut self.problems),
        };

        let span = reference.span_to(name_steps);
        self.scope.observe(span, &value);

        let rest = steps.get(name_steps..).unwrap_or_default();
        let is_never_empty = !rest.is_empty() && self.scope.is_never_empty(root, steps);
        let is_rejected = self.problems.len() > start;
        let chain = StepChain { is_never_empty, ..StepChain::new(&written, rest) };
        let value = self.apply_steps(value, span, chain);

        // The scope has rejected a step. A splat would still result in a list, which causes a second report.
        if is_rejected && written.splat().is_some() {
            self.explain_index_in_splat(start, &written);
            return Type::UNKNOWN;
        }
        value
    }

    /// Applies steps to the value at `span`, and passes the result of each to the scope.
    pub(super) fn apply_steps(
        &mut self,
        mut value: Type,
        mut span: Span,
        mut chain: StepChain<'_, 'a>,
    ) -> Type {
        while let Some(step) = chain.pop_first() {
            value = self.drop_outdated_marks(value);

            // A step on an unknown value can fail, even if its result is known.
            if !value.is_present() {
                self.non_constant_count += 1;
            }

            value = self.apply_step(value, span, step, chain);
            if chain.is_never_empty && chain.steps.is_empty() {
                value = value.not_empty();
            }

            span = span.to(step.last_span());
            self.scope.observe(span, &value);
        }
        value
    }

    /// Returns the part that one step selects from the value at `span`. `later` has the steps that follow.
    fn apply_step(
        &mut self,
        mut value: Type,
        span: Span,
        NestedStep { step, inside }: NestedStep<'_, 'a>,
        later: StepChain<'_, 'a>,
    ) -> Type {
        // Inside a splat, the value is an element, which has no span of its own in the source.
        let value_span = if later.splat_depth == 0 { Some(span) } else { None };

        let key = match step.access {
            StepAccess::Index(key) => self.infer_expression(key),
            StepAccess::LegacyIndex(index) => Type::number(index.into()),
            _ => Type::UNKNOWN,
        };

        let start = self.problems.len();
        let part = match step.access {
            StepAccess::Attribute(name) => {
                let part = self.infer_attribute(&value, name, step.span);
                if value.fields().is_none() && later.steps.is_empty() && part.field(name).is_some()
                {
                    let skipped =
                        value_span.map(|map| SkippedElement { map, name, step: step.span });
                    self.skipped_elements.extend(skipped);
                }
                part
            }
            StepAccess::Index(_) | StepAccess::LegacyIndex(_) => {
                value = keep_selected_attribute(value, &key, later.steps);
                self.infer_index(&value, value_span, &key, step.span)
            }
            StepAccess::Splat | StepAccess::LegacySplat if later.can_infer_splat() => {
                let inside = StepChain {
                    splat_depth: later.splat_depth + 1,
                    ..StepChain::new(later.traversal, inside)
                };
                self.infer_splat(&value, span.to(step.span), inside)
            }
            StepAccess::Splat | StepAccess::LegacySplat => Type::UNKNOWN,
        };

        // The steps inside a splat are explained one by one.
        if self.problems.len() > start && inside.is_empty() && !self.is_guarded {
            self.explain_step(start, later.traversal, step, (&value, &key));
        }

        // A part has the marks of the whole, but is not itself an object that the plan creates.
        part.marked(value.marks().difference(Marks::CREATED)).due_to(value.cause)
    }

    /// Infers `value.name`, where `span` covers the name.
    fn infer_attribute(&mut self, value: &Type, name: &str, span: Span) -> Type {
        if value.is_null() {
            return self.fail(Certainty::of(value), missing_attribute(value, name, span));
        }

        // The `id` and `arn` of an object that the plan creates are only known after the apply.
        let is_late = value.marks().intersects(Marks::CREATED) && matches!(name, "id" | "arn");
        let late = Marks::LATE.when(is_late);

        if let Some(attribute) = value.field(name) {
            return attribute.clone().marked(late);
        }
        if value.is_unknown() {
            return Type::UNKNOWN;
        }
        // If the keys of a map are unknown, any name can be one of them.
        if value.is_keyed() && value.fields().is_none() {
            return value.element().marked(late);
        }

        let diagnostic =
            self.explain_missing_column(missing_attribute(value, name, span), value, name);
        self.fail(Certainty::of(value), diagnostic)
    }
}

/// Reduces the elements of a data file to the attribute that the `next` steps select, if `key` is
/// unknown. For `local.data[var.key].port`, only the ports then have to be combined.
fn keep_selected_attribute(value: Type, key: &Type, next: &[TraversalStep<'_>]) -> Type {
    let Some(StepAccess::Attribute(name)) = next.first().map(|step| step.access) else {
        return value;
    };
    if key.is_present() || !value.marks().intersects(Marks::FROM_FILE) {
        return value;
    }
    let Some(fields) = value.fields() else { return value };
    if !value.parts().all(|element| element.fields().is_some()) {
        return value;
    }

    let keep_attribute = |field: &ObjectField| {
        let attribute =
            field.value.field(name).map(|selected| ObjectField::new(name, selected.clone()));
        field.with_value(Type::object(attribute))
    };
    Type::object(fields.iter().map(keep_attribute)).marked(value.marks())
}

/// Returns the diagnostic for the attribute `name`, which `value` does not have.
fn missing_attribute(value: &Type, name: &str, span: Span) -> Diagnostic {
    if value.is_null() {
        return unknown_attribute::access_on_non_object(span, name, "`null`");
    }
    if value.is_sequence() && value.element().is_keyed() {
        return unknown_attribute::access_on_collection(span, name, value.noun());
    }
    if value.fields().is_none() {
        return unknown_attribute::access_on_non_object(span, name, value.noun());
    }

    // The message must not list names that are part of a secret value.
    let marks = value.marks();
    let is_secret = marks.intersects(Marks::HIDDEN)
        || (marks.intersects(Marks::CONFIDENTIAL) && value.is_present());
    let names = if is_secret { Vec::new() } else { value.names() };
    unknown_attribute::missing_in_object(span, name, &names)
}
