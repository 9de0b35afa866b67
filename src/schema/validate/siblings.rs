//! Checks of attributes that depend on each other: `conflicts_with`, `required_with`,
//! `exactly_one_of` and `at_least_one_of`.

use super::{BodyPosition, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::messages::{attribute_group, conflicting_attributes, missing_companion};
use crate::schema::match_body::BodyContents;
use crate::schema::rules::Group;
use crate::span::Span;
use crate::syntax::document::Attribute;
use foldhash::HashSet;
use indexmap::IndexSet;
use std::iter;

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Reports conflicting attributes, and missing attributes that others require.
    pub(super) fn check_siblings(
        &self,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        // Both attributes can declare a conflict, which is only reported once.
        let mut reported_conflicts: HashSet<(Span, Span)> = HashSet::default();

        for (declared, Attribute { name, .. }) in &contents.attributes {
            let Some(own_rules) = declared.rules.as_deref() else { continue };
            let current = declared.alias_of().and_then(|it| contents.declared.attribute(it));
            let rules = || iter::once(own_rules).chain(current.and_then(|it| it.rules.as_deref()));

            for conflict in rules().flat_map(|rules| &rules.conflicts_with) {
                let Some(sibling) = contents.written_name(&conflict.value) else { continue };
                let (first, second) =
                    if name.span <= sibling.span { (name, sibling) } else { (sibling, name) };
                if first == second || !reported_conflicts.insert((first.span, second.span)) {
                    continue;
                }

                diagnostics.push(self.schema.pointed(
                    conflicting_attributes::conflict(first, second),
                    conflict.origin,
                    "conflict defined here",
                ));
            }

            // Both names can require the same companion.
            let mut reported_companions = Vec::new();
            for companion in rules().flat_map(|rules| &rules.required_with) {
                let current_name = contents.declared.current_name(&companion.value);
                if !contents.provides(current_name) && !reported_companions.contains(&current_name)
                {
                    reported_companions.push(current_name);
                    diagnostics.push(self.schema.pointed(
                        missing_companion::missing(name.span, &declared.name, &companion.value),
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

/// Reports a group of which no item is set, or of which too many items are set.
fn check_group(
    group: &Group,
    contents: &BodyContents<'_, '_>,
    position: BodyPosition<'_>,
) -> Option<Diagnostic> {
    // A group can list both names of one item.
    let names = group.names.iter().filter_map(|name| contents.written_name(name));
    let spans: IndexSet<Span> = names.map(|name| name.span).collect();

    match Vec::from_iter(spans)[..] {
        // A misspelled item already has a diagnostic.
        [] if group.names.iter().any(|name| contents.provides(name)) => None,
        [] => Some(attribute_group::missing(position.header, &group.names, position.block_type)),
        [first, .., last] if group.exactly_one => {
            Some(attribute_group::several(first.min(last), first.max(last), &group.names))
        }
        _ => None,
    }
}
