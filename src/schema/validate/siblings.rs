//! Checks of attributes that depend on each other: `conflicts_with`, `required_with`,
//! `exactly_one_of` and `at_least_one_of`.

use super::{BodyPosition, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::messages::{attribute_group, conflicting_attributes, missing_companion};
use crate::schema::match_body::BodyContents;
use crate::schema::rules::Group;
use crate::span::{Name, Span};
use crate::syntax::document::Attribute;
use foldhash::HashSet;

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Reports conflicting attributes, and missing attributes that others require.
    pub(super) fn check_siblings(
        &self,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        // Both attributes can declare a conflict, which is only reported once.
        let mut reported_conflicts: HashSet<(&str, &str)> = HashSet::default();

        for (declared, attribute) in &contents.attributes {
            let Some(rules) = &declared.rules else { continue };
            let name = declared.name.as_ref();

            for conflict in &rules.conflicts_with {
                let sibling_name = conflict.value.as_str();
                let Some(sibling) = find_name(contents, sibling_name) else { continue };
                if sibling_name == name || reported_conflicts.contains(&(sibling_name, name)) {
                    continue;
                }
                reported_conflicts.insert((name, sibling_name));

                let diagnostic = report_conflict(attribute, sibling);
                diagnostics.push(self.schema.pointed(
                    diagnostic,
                    conflict.origin,
                    "conflict defined here",
                ));
            }

            for companion in &rules.required_with {
                if !contents.mentions(&companion.value) {
                    let diagnostic =
                        missing_companion::missing(attribute.name.span, name, &companion.value);
                    diagnostics.push(self.schema.pointed(
                        diagnostic,
                        companion.origin,
                        "required here",
                    ));
                }
            }
        }

        for group in &contents.declared.groups {
            if let Some(diagnostic) = check_group(group, contents, position) {
                diagnostics.push(self.schema.pointed(
                    diagnostic,
                    group.origin,
                    "group defined here",
                ));
            }
        }
    }
}

/// Reports two conflicting items, in their written order.
fn report_conflict(attribute: &Attribute<'_>, sibling: &Name<'_>) -> Diagnostic {
    if attribute.name.span <= sibling.span {
        conflicting_attributes::conflict(&attribute.name, sibling)
    } else {
        conflicting_attributes::conflict(sibling, &attribute.name)
    }
}

/// Reports a group of which no item is set, or of which too many items are set.
fn check_group(
    group: &Group,
    contents: &BodyContents<'_, '_>,
    position: BodyPosition<'_>,
) -> Option<Diagnostic> {
    let spans: Vec<Span> = group
        .names
        .iter()
        .filter_map(|name| find_name(contents, name))
        .map(|name| name.span)
        .collect();

    match spans[..] {
        // A misspelled item already has a diagnostic.
        [] if group.names.iter().any(|name| contents.mentions(name)) => None,
        [] => Some(attribute_group::missing(position.header, &group.names, position.block_type)),
        [first, .., last] if group.exactly_one => {
            Some(attribute_group::several(first.min(last), first.max(last), &group.names))
        }
        _ => None,
    }
}

/// Returns the name of the attribute `name`, or else the type of the first such block, as written.
fn find_name<'c, 't>(contents: &'c BodyContents<'t, '_>, name: &str) -> Option<&'c Name<'t>> {
    match contents.attribute(name) {
        Some(attribute) => Some(&attribute.name),
        None => Some(&contents.first_block(name)?.block_type),
    }
}
