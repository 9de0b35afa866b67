//! Inference of names, attributes and indexes.

use super::infer::{Inference, Reachability};
use super::marks::Marks;
use super::partial::may_equal;
use super::scope::{Certainty, ResolvedSymbol, StepAccess, TraversalStep, ValueReference};
use super::splat::steps_inside_splat;
use super::value::{CollectionKind, ObjectField, Type};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_index, unknown_attribute};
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
    /// Number of splats around the steps.
    splat_depth: u8,
    /// Whether the scope knows that the last step results in a string that is not empty.
    is_never_empty: bool,
}

impl<'s, 'a> StepChain<'s, 'a> {
    const fn new(steps: &'s [TraversalStep<'a>]) -> Self {
        Self { steps, splat_depth: 0, is_never_empty: false }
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
        self.apply_steps(value, span, StepChain::new(&steps))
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
    pub(super) fn infer_reference(
        &mut self,
        root: &str,
        span: Span,
        steps: &[TraversalStep<'a>],
    ) -> Type {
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
        self.apply_steps(value, span, StepChain { is_never_empty, ..StepChain::new(rest) })
    }

    /// Applies steps to the value at `span`, and passes the result of each to the scope.
    pub(super) fn apply_steps(
        &mut self,
        mut value: Type,
        mut span: Span,
        chain: StepChain<'_, 'a>,
    ) -> Type {
        let StepChain { steps, splat_depth, is_never_empty } = chain;

        let mut rest = steps;
        while let Some((step, after)) = rest.split_first() {
            rest = after;
            value = self.drop_outdated_marks(value);

            // A step on an unknown value can fail, even if its result is known.
            if !value.is_present() {
                self.non_constant_count += 1;
            }

            // Inside a splat, the value is an element, which has no span of its own in the source.
            let value_span = if splat_depth == 0 { Some(span) } else { None };

            let part = match step.access {
                StepAccess::Attribute(name) => self.infer_attribute(&value, name, step.span),
                StepAccess::Index(key) => {
                    let key = self.infer_expression(key);
                    value = keep_selected_attribute(value, &key, rest);
                    self.infer_index(&value, value_span, &key, step.span)
                }
                StepAccess::LegacyIndex(index) => {
                    self.infer_index(&value, value_span, &Type::number(index.into()), step.span)
                }
                StepAccess::Splat | StepAccess::LegacySplat if splat_depth >= MAX_SPLAT_DEPTH => {
                    Type::UNKNOWN
                }
                StepAccess::Splat | StepAccess::LegacySplat => {
                    let (inside, outside) = rest.split_at(steps_inside_splat(step.access, rest));
                    rest = outside;
                    let inside =
                        StepChain { splat_depth: splat_depth + 1, ..StepChain::new(inside) };
                    self.infer_splat(&value, span.to(step.span), inside)
                }
            };

            // A part has the marks of the whole, but is not itself an object that the plan creates.
            value = part.marked(value.marks().without(Marks::CREATED)).due_to(value.cause);
            if is_never_empty && rest.is_empty() {
                value = value.not_empty();
            }

            let last_applied = &steps[steps.len() - rest.len() - 1];
            span = span.to(last_applied.span);
            self.scope.observe(span, &value);
        }
        value
    }

    /// Infers `value.name`, where `span` covers the name.
    fn infer_attribute(&mut self, value: &Type, name: &str, span: Span) -> Type {
        if value.is_null() {
            return self.fail(Certainty::of(value), missing_attribute(value, name, span));
        }

        // The `id` and `arn` of an object that the plan creates are only known after the apply.
        let is_late = value.marks().has(Marks::CREATED) && matches!(name, "id" | "arn");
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

        self.fail(Certainty::of(value), missing_attribute(value, name, span))
    }

    /// Infers `value[key]`, where `span` covers the index.
    fn infer_index(
        &mut self,
        value: &Type,
        value_span: Option<Span>,
        key: &Type,
        span: Span,
    ) -> Type {
        let mut certainty = Certainty::of(value).min(Certainty::of(key));
        // With a key of unknown type, a failure is only certain once the tool has all inputs.
        if key.is_unknown() && !key.is_null() {
            certainty = certainty.min(Certainty::Evaluated);
        }

        if value.is_null() || value.is_primitive() {
            let noun = if value.is_null() { "`null`" } else { value.noun() };
            return self.fail(certainty, invalid_index::not_indexable(span, noun));
        }
        if value.kind() == Some(CollectionKind::Set) {
            return self.fail(certainty, invalid_index::index_on_set(span, value_span));
        }
        if value.is_unknown() && !key.is_null() {
            return Type::UNKNOWN;
        }

        // A key of the wrong type is only a warning unless a failure of this index is certain.
        let key_type = if value.is_sequence() { Type::NUMBER } else { Type::STRING };
        let reach = if certainty == Certainty::Always {
            Reachability::Always
        } else {
            Reachability::Sometimes
        };
        let key = self.with_reach(reach, |this| {
            this.require(key, span, &key_type, &"the index", Certainty::Always)
        });
        if key.is_unknown() {
            return Type::UNKNOWN;
        }

        self.look_up_element(value, &key, span, certainty)
    }

    /// Returns the element of `value` for a key of the right type, or reports that there is none.
    fn look_up_element(
        &mut self,
        value: &Type,
        key: &Type,
        span: Span,
        certainty: Certainty,
    ) -> Type {
        // The tool only notices this once it knows the whole key, so it is a warning.
        if matches_no_key(value, key) {
            return self.fail(Certainty::Possible, invalid_index::unknown_key(span, None, &[]));
        }

        let deferred = Marks::DEFERRED.when(certainty != Certainty::Always);
        let length = value.length();
        if let Some(name) = key.as_str()
            && length.is_some()
        {
            return match value.field(name) {
                Some(element) => element.clone().marked(deferred),
                None => self.fail(certainty, missing_key(value, key, span)),
            };
        }

        if let Some(number) = key.as_number() {
            let index = number.as_index();
            if length.is_some() {
                return match index.and_then(|index| value.items()?.get(index)) {
                    Some(element) => element.clone().marked(deferred),
                    None => self.fail(certainty, invalid_index::out_of_range(span, length)),
                };
            }
            // A negative or fractional index is wrong for any length.
            if index.is_none() {
                let certainty = certainty.min(Certainty::Evaluated);
                return self.fail(certainty, invalid_index::out_of_range(span, None));
            }
        }

        // It is unknown which element is selected. Outside of a plan, a list or a map gives its element
        // type, since the tool knows that type without any input.
        if value.has_alternatives() && (self.is_planning || value.kind().is_none()) {
            return value.any_element();
        }
        value.element().marked(deferred)
    }
}

/// Reduces the elements of a data file to the attribute that the `next` steps select, if `key` is
/// unknown. For `local.data[var.key].port`, only the ports then have to be combined.
fn keep_selected_attribute(value: Type, key: &Type, next: &[TraversalStep<'_>]) -> Type {
    let Some(StepAccess::Attribute(name)) = next.first().map(|step| step.access) else {
        return value;
    };
    if key.is_present() || !value.marks().has(Marks::FROM_FILE) {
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

/// Checks whether `key` is a partly known string that cannot be any of the known keys of `value`.
fn matches_no_key(value: &Type, key: &Type) -> bool {
    let Some(partial) = key.as_partial() else { return false };
    let Some(fields) = value.fields() else { return false };
    fields.iter().all(|field| !may_equal(partial, &field.name))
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
    let is_secret =
        marks.has(Marks::HIDDEN) || (marks.has(Marks::CONFIDENTIAL) && value.is_present());
    let names = if is_secret { Vec::new() } else { value.names() };
    unknown_attribute::missing_in_object(span, name, &names)
}

/// Returns the diagnostic for the string `key`, which `value` does not have. It shows no secret names.
fn missing_key(value: &Type, key: &Type, span: Span) -> Diagnostic {
    let is_key_secret = key.marks().has(Marks::SECRET) || value.marks().has(Marks::CONFIDENTIAL);
    let visible_name = if is_key_secret { None } else { key.as_str() };
    let visible_keys = if value.marks().has(Marks::HIDDEN) { Vec::new() } else { value.names() };
    invalid_index::unknown_key(span, visible_name, &visible_keys)
}
