//! Inference of names, attributes, indexes and splats.

use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::partial::may_equal;
use super::scope::{Access, Certainty, Reference, Step};
use super::value::{Collection, Field, Type};
use crate::messages::{invalid_index, unknown_attribute};
use crate::span::Span;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};

/// Returns `value` with only the attribute of its elements that the `next` steps select, if an index
/// with `key` gives any element of a data file. That saves combining all the other attributes.
fn narrowed(value: Type, key: &Type, next: &[Step<'_>]) -> Type {
    let Some(Access::Attribute(name)) = next.first().map(|step| step.access) else { return value };
    if key.is_present() || !value.marks().has(Marks::FROM_FILE) || value.fields().is_none() {
        return value;
    }
    if !value.parts().all(|element| element.fields().is_some()) {
        return value;
    }
    let selected = |field: &Field| {
        let attribute = field.of.field(name).map(|of| Field::new(name, of.clone()));
        field.with(Type::object(attribute))
    };
    Type::object(value.fields().unwrap_or_default().iter().map(selected)).marked(value.marks())
}

impl<'a> Inference<'a> {
    pub(super) fn traversal(&mut self, traversal: &'a Traversal) -> Type {
        let steps = traversal.operators.iter().map(|operator| {
            let access = match operator.value() {
                TraversalOperator::GetAttr(name) => {
                    return Step {
                        access: Access::Attribute(name.as_str()),
                        span: self.span(name),
                    };
                }
                TraversalOperator::Index(key) => Access::Index(key),
                TraversalOperator::LegacyIndex(at) => Access::LegacyIndex(*at.value()),
                TraversalOperator::FullSplat(_) => Access::Splat,
                TraversalOperator::AttrSplat(_) => Access::LegacySplat,
            };
            Step { access, span: self.span(operator) }
        });
        let steps: Vec<Step<'a>> = steps.collect();
        let span = self.span(&traversal.expr);
        if let Expression::Variable(root) = &traversal.expr {
            return self.reference(root.as_str(), span, &steps);
        }
        let value = self.expression(&traversal.expr);
        self.steps(value, span, &steps, 0)
    }

    pub(super) fn reference(&mut self, root: &str, span: Span, steps: &[Step<'a>]) -> Type {
        let reference = Reference { root, span, steps, bound: &self.bound };
        let (value, used) = match self.bound.iter().rfind(|(name, _)| *name == root) {
            Some((_, value)) => (value.clone(), 0),
            None => self.scope.resolve(&reference, &mut self.problems),
        };
        let span = reference.span_to(used);
        self.scope.observe(span, &value);
        self.steps(value, span, steps.get(used..).unwrap_or_default(), 0)
    }

    /// Applies steps to the value at `span`, inside of `splats` splats.
    fn steps(&mut self, mut value: Type, mut span: Span, steps: &[Step<'a>], splats: u8) -> Type {
        let mut rest = steps;
        while let Some((step, after)) = rest.split_first() {
            rest = after;
            value = self.settle(value);
            // The step can fail, whatever is known of its result.
            self.unknowns += usize::from(!value.is_present());
            let part = match step.access {
                Access::Attribute(name) => self.attribute(&value, name, step.span),
                Access::Index(key) => {
                    let key = self.expression(key);
                    value = narrowed(value, &key, rest);
                    self.index((&value, (splats == 0).then_some(span)), &key, step.span)
                }
                Access::LegacyIndex(at) => self.index(
                    (&value, (splats == 0).then_some(span)),
                    &Type::number(at.into()),
                    step.span,
                ),
                Access::Splat | Access::LegacySplat if splats >= 8 => Type::UNKNOWN,
                Access::Splat | Access::LegacySplat => {
                    let is_inside = |next: &&Step<'_>| {
                        matches!(step.access, Access::Splat)
                            || matches!(next.access, Access::Attribute(_) | Access::LegacyIndex(_))
                    };
                    let inside;
                    (inside, rest) = rest.split_at(rest.iter().take_while(is_inside).count());
                    self.splat(&value, span.to(step.span), inside, splats + 1)
                }
            };
            value = part.marked(value.marks().without(Marks::CREATED));
            span = span.to(steps[steps.len() - rest.len() - 1].span);
            self.scope.observe(span, &value);
        }
        value
    }

    fn attribute(&mut self, value: &Type, name: &str, span: Span) -> Type {
        let late =
            Marks::LATE.when(value.marks().has(Marks::CREATED) && matches!(name, "id" | "arn"));
        let diagnostic = match value.field(name) {
            _ if value.is_null() => unknown_attribute::of_other_value(span, name, "`null`", false),
            Some(part) => return part.clone().marked(late),
            None if value.fields().is_some() => {
                let is_secret =
                    value.marks().has(Marks::HIDDEN | Marks::CONFIDENTIAL.when(value.is_present()));
                let names = if is_secret { Vec::new() } else { value.names() };
                unknown_attribute::of_object(span, name, &names)
            }
            None if value.is_unknown() => return Type::UNKNOWN,
            None if value.is_keyed() => return value.element().marked(late),
            None => {
                let of_elements = value.is_sequence() && value.element().is_keyed();
                unknown_attribute::of_other_value(span, name, value.noun(), of_elements)
            }
        };
        self.fail(Certainty::of(value), diagnostic)
    }

    fn index(&mut self, (value, whole): (&Type, Option<Span>), key: &Type, span: Span) -> Type {
        let mut certainty = Certainty::of(value).min(Certainty::of(key));
        if key.is_unknown() && !key.is_null() {
            certainty = certainty.min(Certainty::Evaluated);
        }
        if value.is_null() || value.is_primitive() {
            let noun = if value.is_null() { "`null`" } else { value.noun() };
            return self.fail(certainty, invalid_index::not_indexable(span, noun));
        }
        if value.kind() == Some(Collection::Set) {
            return self.fail(certainty, invalid_index::of_set(span, whole));
        }
        if value.is_unknown() && !key.is_null() {
            return Type::UNKNOWN;
        }
        let target = if value.is_sequence() { Type::NUMBER } else { Type::STRING };
        let reach = if certainty == Certainty::Always { Reach::Always } else { Reach::Sometimes };
        let deferred = Marks::DEFERRED.when(certainty != Certainty::Always);
        let key = self.within(reach, |this| {
            this.require((key, span), &target, &"the index", Certainty::Always)
        });
        let is_secret = key.marks().has(Marks::SECRET) || value.marks().has(Marks::CONFIDENTIAL);
        let has_secret_keys = value.marks().has(Marks::HIDDEN);
        let has_no_key_like = |partial| {
            value
                .fields()
                .is_some_and(|all| all.iter().all(|field| !may_equal(partial, &field.name)))
        };
        let part = match (value.length(), key.as_str(), key.as_number()) {
            _ if key.is_unknown() => return Type::UNKNOWN,
            _ if key.as_partial().is_some_and(has_no_key_like) => {
                certainty = Certainty::Possible;
                Err(invalid_index::unknown_key(span, None, &[]))
            }
            (Some(_), Some(name), _) => value.field(name).ok_or_else(|| {
                let known = if has_secret_keys { Vec::new() } else { value.names() };
                invalid_index::unknown_key(span, (!is_secret).then_some(name), &known)
            }),
            (Some(length), _, Some(at)) => at
                .as_index()
                .and_then(|at| value.items()?.get(at))
                .ok_or_else(|| invalid_index::out_of_range(span, Some(length))),
            (None, _, Some(at)) if at.as_index().is_none() => {
                certainty = certainty.min(Certainty::Evaluated);
                Err(invalid_index::out_of_range(span, None))
            }
            // The tool knows the type of the elements of a list or a map without any input.
            _ if value.has_alternatives() && (self.is_planning || value.kind().is_none()) => {
                return value.any_element();
            }
            _ => return value.element().marked(deferred),
        };
        match part {
            Ok(part) => part.clone().marked(deferred),
            Err(diagnostic) => self.fail(certainty, diagnostic),
        }
    }

    fn splat(&mut self, value: &Type, span: Span, steps: &[Step<'a>], splats: u8) -> Type {
        let start = self.problems.len();
        let inherited = value.marks() & Marks::INHERITED;
        let items = match value.items() {
            _ if value.is_null() => None,
            None if !value.is_sequence() && value.is_present() => Some(std::slice::from_ref(value)),
            items => items.filter(|items| !items.is_empty()),
        };
        if let Some(items) = items {
            let mut parts = Vec::with_capacity(items.len());
            for item in items {
                parts.push(self.steps(item.clone().marked(inherited), span, steps, splats));
                self.fuel = self.fuel.saturating_sub(1 + steps.len());
                if self.problems.len() > start || self.fuel == 0 {
                    return Type::UNKNOWN;
                }
            }
            return match value.kind() {
                Some(Collection::List | Collection::Set) => {
                    Type::filled(Collection::List, parts[0].erased(), Type::tuple(parts))
                }
                _ if value.is_present() => Type::tuple(parts),
                _ => Type::tuple(parts).erased(),
            };
        }
        let element = match value {
            _ if value.is_null() => Type::UNKNOWN,
            _ if value.is_sequence() => value.element().marked(inherited),
            _ => value.clone(),
        };
        let part = self.steps(element, span, steps, splats).erased();
        match value.kind() {
            _ if self.problems.len() > start => Type::UNKNOWN,
            Some(Collection::List | Collection::Set) if value.is_present() => {
                Type::filled(Collection::List, part, Type::tuple([]))
            }
            Some(Collection::List | Collection::Set) => Type::collection(Collection::List, part),
            _ if value.is_constant() => Type::tuple([]),
            _ => Type::collection(Collection::Sequence, part),
        }
    }
}
