//! Finds the code that fails if an `optional` attribute without a default is left out.
//!
//! The users of the variable are evaluated with a witness in which only that attribute is known.
//!
//! ```hcl
//! variable "teams" {
//!   type = map(object({ title = optional(string) }))
//! }
//!
//! resource "aws_iam_group" "team" {
//!   for_each = var.teams
//!   name     = each.value.title # missing with `title` left out
//! }
//! ```

use super::{VariableAssignment, WitnessSearch};
use crate::id::DeclarationId;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::guards::Guard;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::semantic::types::partial::UNKNOWN_TEXT;
use crate::semantic::types::{ObjectField, Type, TypeShape, convert};
use crate::syntax::comments::without_comments;
use crate::syntax::document::Node;
use crate::text::find_word;
use std::collections::BTreeSet;

impl WitnessSearch<'_> {
    /// Leaves out each `optional` attribute of a variable that has no default. `scenarios` are the real ones.
    pub(super) fn check_optional_attributes(
        &mut self,
        variable: &Declaration,
        scenarios: &[&Scenario],
    ) {
        let Some(input) = self.guards.typing.interface.input(variable.id) else { return };
        let names = optional_names(&input.constraint);
        if names.is_empty() {
            return;
        }

        let users = self.guards.typing.interface.users_of(variable);
        let subject = ObjectVariable { variable, constraint: &input.constraint, users };

        // First leave out all attributes at once. If nothing fails then, an attribute is only used when another
        // attribute is set, as in `var.tls.on != null ? var.tls.key : ""`. Leaving it out alone is not a mistake.
        if self.evaluate_users(&subject, &names, AttributeState::LeftOut).is_empty() {
            return;
        }
        if self.are_restricted(&[variable.id]) {
            return;
        }

        let items = self.guards.sources.items(variable);
        for name in names {
            if !items.iter().any(|item| is_validation_about(*item, name)) {
                self.check_optional_attribute(&subject, name, scenarios);
            }
        }
    }

    /// Reports the code that fails if an attribute is left out, and does not fail if the attribute is set.
    fn check_optional_attribute(
        &mut self,
        subject: &ObjectVariable<'_>,
        name: &str,
        scenarios: &[&Scenario],
    ) {
        let mut findings = self.evaluate_users(subject, &[name], AttributeState::LeftOut);
        if findings.is_empty() {
            return;
        }

        let unrelated_findings = self.evaluate_users(subject, &[name], AttributeState::Unknown);
        findings.retain(|finding| {
            !unrelated_findings
                .iter()
                .any(|other| other.overlaps(finding.file, finding.diagnostic.span))
        });

        for ValueFinding { diagnostic, .. } in &mut findings {
            diagnostic.help.get_or_insert_with(|| {
                format!(
                    "give `{name}` a default with `optional(TYPE, DEFAULT)`, or handle `null` here"
                )
            });
        }

        // Only a new environment or caller could fail then.
        if is_always_set(subject, name, scenarios) {
            for finding in &mut findings {
                finding.diagnostic = finding.diagnostic.clone().advice();
            }
        }
        self.report(findings);
    }

    /// Returns the findings in the users of a variable, if each attribute in `names` is in the given `state`.
    fn evaluate_users(
        &self,
        subject: &ObjectVariable<'_>,
        names: &[&str],
        state: AttributeState,
    ) -> Vec<ValueFinding> {
        let ObjectVariable { variable, constraint, users } = subject;

        // Findings are only reported for a single attribute that is left out, so only that case needs the right words.
        let message_suffix =
            format!("with `{}` left out in `{}`", names[0], variable.symbol.address);
        let inputs = [VariableAssignment {
            variable: variable.id,
            value: witness_value(constraint, names, state),
        }];
        self.evaluate(users, &inputs, &Guard::default(), &message_suffix).findings
    }
}

/// A variable whose type has optional attributes.
struct ObjectVariable<'a> {
    variable: &'a Declaration,
    constraint: &'a Type,
    /// The declarations that are computed from the variable.
    users: BTreeSet<DeclarationId>,
}

/// The value that a [`witness_value`] gives to an optional attribute.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AttributeState {
    /// `null`, as if the attribute was not written.
    LeftOut,
    /// Any value of its type.
    Unknown,
}

/// What a value shows about an optional attribute. A value with several parts shows the greatest of their answers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum AttributeUse {
    /// It has no object that could have the attribute, like an empty list.
    NoObject,
    Set,
    /// The attribute has a value that may be `null`.
    SetToUnknown,
    MayBeLeftOut,
}

/// Checks whether the `scenarios` set the attribute `name`, and none of them leaves it out.
fn is_always_set(subject: &ObjectVariable<'_>, name: &str, scenarios: &[&Scenario]) -> bool {
    let uses = scenarios.iter().map(|scenario| {
        let Some(input) = scenario.input(subject.variable.id) else {
            return AttributeUse::MayBeLeftOut;
        };
        match attribute_use(&input.given.value, subject.constraint, name) {
            AttributeUse::SetToUnknown if may_use_default(scenario, input.given) => {
                AttributeUse::MayBeLeftOut
            }
            other => other,
        }
    });
    matches!(uses.max(), Some(AttributeUse::Set | AttributeUse::SetToUnknown))
}

/// Checks whether a caller computes an `argument` from one of its own optional variables, which is often `null`.
fn may_use_default(scenario: &Scenario, argument: &GivenValue) -> bool {
    let Some(call) = scenario.call_site() else { return false };
    let block = call.block();
    let variables = call.caller.variables_at(block, block.file, argument.value_span);
    variables.iter().filter_map(|variable| variable.variable()).any(|variable| variable.has_default)
}

fn attribute_use(value: &Type, constraint: &Type, name: &str) -> AttributeUse {
    if value.is_null() || !optional_names(constraint).contains(&name) {
        return AttributeUse::NoObject;
    }
    if !value.is_present() || value.length().is_none() {
        return AttributeUse::MayBeLeftOut;
    }

    if let TypeShape::Collection(_, elements) = constraint.shape() {
        let uses =
            value.parts().map(|element| attribute_use(element, &elements.element_type, name));
        return uses.max().unwrap_or(AttributeUse::NoObject);
    }

    let uses = constraint.fields().unwrap_or_default().iter().map(|field| {
        let given = value.field(&field.name).filter(|given| !given.is_null());
        if field.name == name && is_null_by_default(field) {
            return match given {
                Some(given) if given.is_never_null() => AttributeUse::Set,
                Some(_) => AttributeUse::SetToUnknown,
                None => AttributeUse::MayBeLeftOut,
            };
        }

        match given.or(field.default.as_deref()) {
            Some(inner) => attribute_use(inner, &field.value, name),
            None => AttributeUse::NoObject,
        }
    });
    uses.max().unwrap_or(AttributeUse::NoObject)
}

/// Checks for a `validation` block that may require an attribute. Its error message counts too, since a condition
/// such as `!contains(values(var.team), null)` does not name the attribute.
fn is_validation_about(item: Node<'_>, attribute: &str) -> bool {
    item.is("validation")
        && find_word(&without_comments(item.text(item.extent())), attribute).is_some()
}

/// Returns the names of the optional attributes without a default, at any level of a type.
fn optional_names(constraint: &Type) -> Vec<&str> {
    if let TypeShape::Collection(_, elements) = constraint.shape() {
        return optional_names(&elements.element_type);
    }

    let mut names = Vec::new();
    for field in constraint.fields().unwrap_or_default() {
        names.extend(optional_names(&field.value));
        if is_null_by_default(field) {
            names.push(&field.name);
        }
    }
    names
}

fn is_null_by_default(field: &ObjectField) -> bool {
    field.default.as_ref().is_some_and(|default| default.is_null())
}

/// Returns a value of a type in which the attributes with these `names` are in a `state`. Each collection on the way to
/// these attributes has one element. Nothing else is known.
fn witness_value(constraint: &Type, names: &[&str], state: AttributeState) -> Type {
    let value = unconverted_witness(constraint, names, state);
    convert(&value, &constraint.without_defaults()).unwrap_or(value)
}

/// Returns a [`witness_value`] before its conversion, with tuples and objects in place of collections.
fn unconverted_witness(constraint: &Type, names: &[&str], state: AttributeState) -> Type {
    if !optional_names(constraint).iter().any(|name| names.contains(name)) {
        return constraint.without_defaults();
    }

    if let TypeShape::Collection(kind, elements) = constraint.shape() {
        let element = unconverted_witness(&elements.element_type, names, state);
        return if kind.is_keyed() {
            Type::object([ObjectField::new(UNKNOWN_TEXT, element)])
        } else {
            Type::tuple([element])
        };
    }

    Type::object(constraint.fields().unwrap_or_default().iter().map(|field| {
        let is_left_out = state == AttributeState::LeftOut
            && is_null_by_default(field)
            && names.contains(&&*field.name);
        field.with_value(if is_left_out {
            field.value.null()
        } else {
            unconverted_witness(&field.value, names, state)
        })
    }))
}
