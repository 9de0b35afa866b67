//! Checks of attributes that depend on each other.

use super::{BodyPosition, Walk};
use crate::diagnostic::Diagnostic;
use crate::messages::{attribute_group, conflicting_attributes, missing_companion};
use crate::schema::match_body::BodyContents;
use crate::sort;
use crate::span::{Name, Span};
use foldhash::HashSet;

impl<'t, 's> Walk<'t, 's> {
    /// Reports conflicting attributes, and missing attributes that others require.
    pub(super) fn siblings(
        &self,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        out: &mut Vec<Diagnostic>,
    ) {
        let mut reported: HashSet<(&str, &str)> = HashSet::default();
        for (declared, attribute) in &found.attributes {
            let Some(rules) = &declared.rules else { continue };
            let name = declared.name.as_ref();
            let span = attribute.name.span;

            for other in &rules.conflicts_with {
                let other_name = other.value.as_str();
                let Some(place) = name_span(found, other_name) else { continue };
                if other_name == name || reported.contains(&(other_name, name)) {
                    continue;
                }
                reported.insert((name, other_name));

                let mut names = [(name, span), (other_name, place)]
                    .map(|(name, span)| Name { text: name.into(), span });
                sort::by_key(&mut names, |name| name.span);
                let diagnostic = conflicting_attributes::conflict(&names[0], &names[1]);
                out.push(self.schema.pointed(diagnostic, other.origin, "conflict defined here"));
            }

            for other in &rules.required_with {
                if found.mentions(&other.value) {
                    continue;
                }
                let diagnostic = missing_companion::missing(span, name, &other.value);
                out.push(self.schema.pointed(diagnostic, other.origin, "required here"));
            }
        }

        self.groups(found, position, out);
    }

    fn groups(
        &self,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        out: &mut Vec<Diagnostic>,
    ) {
        for group in &found.declared.groups {
            let places: Vec<Span> =
                group.names.iter().filter_map(|name| name_span(found, name)).collect();
            let diagnostic = match &places[..] {
                [] if group.names.iter().any(|name| found.mentions(name)) => continue,
                [] => attribute_group::missing(position.header, &group.names, position.block_type),
                [one, .., other] if group.exactly_one => {
                    attribute_group::several(*one.min(other), *one.max(other), &group.names)
                }
                _ => continue,
            };
            out.push(self.schema.pointed(diagnostic, group.origin, "group defined here"));
        }
    }
}

/// Returns the span of the name of an attribute or block, if it is set.
fn name_span(found: &BodyContents<'_, '_>, name: &str) -> Option<Span> {
    let attribute = found.attribute(name).map(|attribute| attribute.name.span);
    attribute.or_else(|| found.blocks(name).next().map(|block| block.block_type.span))
}
