//! Check of the attributes and indexes that follow the address of a resource.

use super::Origin;
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_index, unknown_attribute};
use crate::providers::{Fit, Leaf, Member, flag};
use crate::span::Span;
use crate::types::{Access, Collection, Marks, Type};
use hcl_edit::expr::Expression;

/// The result of following a path.
#[derive(Default)]
pub(in crate::terraform) struct Followed {
    /// The type of the instance for this path, or `None` if nothing is known about the path.
    pub(in crate::terraform) instance: Option<Type>,
    pub(in crate::terraform) mistake: Option<Diagnostic>,
    /// Whether a step before the mistake is computed. Otherwise Terraform finds the mistake before it
    /// evaluates anything.
    pub(in crate::terraform) is_computed: bool,
    pub(in crate::terraform) deprecation: Option<Diagnostic>,
}

impl Origin {
    /// Follows `steps` from an instance of `definition`. If the resource is repeated, `instances` is
    /// their collection. `start` is the span of the address, if a call can be written around it.
    pub(in crate::terraform) fn follow<'a>(
        &self,
        definition: &Member,
        instances: Option<Collection>,
        mut start: Option<Span>,
        steps: impl Iterator<Item = (Access<'a>, Span)>,
    ) -> Followed {
        let (mut member, mut layers) = (definition, instances.as_slice());
        let (mut path, mut result) = (vec![&*definition.name], Followed::default());
        let (mut marks, mut in_legacy_splat, mut is_selected) = (Marks::NONE, false, false);
        result.deprecation = start.and_then(|span| self.deprecated_type(span, definition));
        for (access, span) in steps {
            let mut mistake = None;
            match (access, layers.first(), &member.leaf) {
                // Such an index applies to the result of the splat.
                (Access::Index(_) | Access::Splat | Access::LegacySplat, ..) if in_legacy_splat => {
                    break;
                }
                (Access::Attribute(_), Some(_), _) if path.len() == 1 => break,
                (Access::Splat | Access::LegacySplat, Some(Collection::Map), _) => break,
                (Access::Splat | Access::LegacySplat, ..) => {
                    in_legacy_splat = matches!(access, Access::LegacySplat);
                    (result.is_computed, start) = (true, None);
                    layers = layers.get(1..).unwrap_or_default();
                }
                (Access::Attribute(name), None, Leaf::Object(body)) => {
                    path.push(name);
                    let Some(inner) = body.get(name) else {
                        let known: Vec<&str> = body.members.iter().map(|it| &*it.name).collect();
                        let diagnostic =
                            unknown_attribute::of_named(span, &member.name, name, &known);
                        return Followed {
                            mistake: self.unknown(diagnostic, &path, &known),
                            ..result
                        };
                    };
                    (member, layers) = (inner, &inner.layers);
                    marks = marks | Marks::SENSITIVE.when(member.is(flag::SENSITIVE));
                    if member.is(flag::DEPRECATED) && result.deprecation.is_none() {
                        let parents = &path[..path.len() - 1];
                        let can_rename = member
                            .new_name()
                            .is_some_and(|new| self.is_in_all_versions(parents, new));
                        result.deprecation = Some(self.deprecated(span, member, can_rename));
                    }
                }
                (Access::Attribute(_), Some(Collection::Map), _) => layers = &layers[1..],
                (_, None, Leaf::Value(of)) if of.is_unknown() => break,
                (Access::Attribute(name), layer, leaf) => {
                    let noun = match (layer, leaf) {
                        (None, Leaf::Value(of)) => of.noun(),
                        (Some(Collection::Set), _) => "a set",
                        _ => "a list",
                    };
                    mistake = Some(unknown_attribute::of_other_value(
                        span,
                        name,
                        noun,
                        member.body().is_some(),
                    ));
                }
                (_, None, Leaf::Object(_)) => break,
                (_, layer, leaf) => {
                    is_selected |= path.len() == 1;
                    result.is_computed |= matches!(access, Access::Index(key) if !matches!(key, Expression::Number(_) | Expression::String(_)));
                    match (layer, leaf) {
                        (Some(Collection::Set), _) => {
                            mistake = Some(invalid_index::of_set(span, start));
                        }
                        (None, Leaf::Value(of)) => {
                            mistake = Some(invalid_index::not_indexable(span, of.noun()));
                        }
                        _ => layers = &layers[1..],
                    }
                }
            }
            if let Some(mistake) = mistake {
                return Followed { mistake: Some(self.mistake(mistake)), ..result };
            }
            start = start.map(|start| start.to(span));
        }
        // In other versions, objects have other attributes. And `c ? a[0] : data.a[0]` is valid with
        // different objects, since one of the instances does not exist.
        let is_object = member.body().is_some();
        if !(is_object && (is_selected || self.is_uncertain())) {
            let is_vague = self.is_uncertain() || (is_object && self.provider.fit == Fit::Older);
            let marks = marks | Marks::DEFERRED.when(is_vague);
            result.instance = Some(definition.value().marked(marks));
        }
        result
    }
}
