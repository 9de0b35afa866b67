//! Checks that the path of each member of a composition starts at `source` or at an earlier member.
//!
//! ```hcl
//! member "url-map" {
//!   via = member.proxy.url_map # `proxy` has to come first
//! }
//!
//! member "proxy" {
//!   via = source.target
//! }
//! ```

use super::Member;
use super::bodies::has_foreign_block;
use super::decoder::{CheckedBody, FileDecoder};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_composition::{self, OrderCorrection};
use crate::span::{Name, Span};
use crate::syntax::comments::with_comments;
use crate::syntax::document::Document;
use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

impl<'t> FileDecoder<'_, 't> {
    /// Reports the members whose path starts at an unknown member, a later member, or themselves.
    pub(super) fn check_member_order(&mut self, body: &CheckedBody<'t>, members: &[Member<'t>]) {
        let positions = first_positions(members);
        let may_have_unread_member = self.may_have_unread_member(body, members);
        let valid_order = LazyCell::new(|| dependency_order(members, &positions));

        // The fix sorts all members, so only the first diagnostic offers it.
        let mut is_fix_offered = false;

        for (position, member) in members.iter().enumerate() {
            let Some(dependency) = member.dependency() else { continue };

            let Some(&declared_at) = positions.get(&*dependency.text) else {
                if !may_have_unread_member {
                    self.push(unknown_member(dependency, &members[..position]));
                }
                continue;
            };

            if declared_at == position {
                self.push(invalid_composition::own_member(dependency));
            } else if declared_at > position {
                let correction = match &*valid_order {
                    None => OrderCorrection::Cycle,
                    Some(_) if is_fix_offered => OrderCorrection::Sortable,
                    Some(order) => self
                        .reorder(members, order)
                        .map_or(OrderCorrection::Sortable, OrderCorrection::Sorted),
                };
                is_fix_offered = true;

                let declaration = members[declared_at].header;
                self.push(invalid_composition::later_member(dependency, declaration, correction));
            }
        }
    }

    /// Checks whether a composition may have a member whose name is not known, since its block is
    /// misspelled or misplaced, or its label is invalid.
    fn may_have_unread_member(&self, body: &CheckedBody<'t>, members: &[Member<'t>]) -> bool {
        members.iter().any(|member| member.name.is_none())
            || body.is_misread("member")
            || has_foreign_block(body)
            || self.is_misplaced(body, "member")
    }

    /// Returns the edits that arrange the members in this order, including their comments. Returns
    /// `None` if the text of a member is not contiguous.
    fn reorder(&self, members: &[Member<'t>], order: &[usize]) -> Option<Vec<Edit>> {
        if members.iter().any(has_label_outside_span) {
            return None;
        }
        let extents: Vec<Span> = members
            .iter()
            .map(|member| self.extent_with_comments(member))
            .collect::<Option<_>>()?;

        let mut edits = Vec::new();
        for (new_position, &old_position) in order.iter().enumerate() {
            if new_position != old_position {
                let source = self.text().get(extents[old_position].range()).unwrap_or_default();
                edits.push(Edit::replace(extents[new_position], source));
            }
        }
        Some(edits)
    }

    /// Returns the span of a member with its comments, without the line break after them.
    fn extent_with_comments(&self, member: &Member<'t>) -> Option<Span> {
        let Document::Native { text, tokens, .. } = self.document else { return Some(member.span) };

        let tokens = &tokens[with_comments(tokens, member.span)];
        let span = tokens.first()?.span.to(tokens.last()?.span);
        let length = text[span.range()].trim_end().len();
        Some(Span::new(0, length).shifted(span.start))
    }
}

/// Returns the position of the first member with each name.
fn first_positions<'m>(members: &'m [Member<'_>]) -> HashMap<&'m str, usize> {
    let mut positions = HashMap::new();
    for (position, member) in members.iter().enumerate() {
        if let Some(name) = &member.name {
            positions.entry(&*name.text).or_insert(position);
        }
    }
    positions
}

fn unknown_member(name: &Name<'_>, earlier_members: &[Member<'_>]) -> Diagnostic {
    let available_names: Vec<&str> = earlier_members
        .iter()
        .filter_map(|member| member.name.as_ref())
        .map(|name| &*name.text)
        .collect();
    invalid_composition::unknown_member(name, &available_names)
}

/// Checks for a JSON member in an array, as in `"proxy": [{ … }]`, whose span is only its body.
fn has_label_outside_span(member: &Member<'_>) -> bool {
    member.name.as_ref().is_some_and(|name| name.span.start < member.span.start)
}

/// Returns the positions of the members, sorted so that each member comes after its dependency.
/// Returns `None` if there is a cycle.
///
/// This is a topological sort. It always takes the first member that is ready, to stay close to the
/// source order.
fn dependency_order(members: &[Member], positions: &HashMap<&str, usize>) -> Option<Vec<usize>> {
    let mut ready = BinaryHeap::new();
    let mut waiting_for: HashMap<&str, Vec<usize>> = HashMap::new();
    for (position, member) in members.iter().enumerate() {
        if let Some(dependency) = member.dependency()
            && positions.contains_key(&*dependency.text)
        {
            waiting_for.entry(&dependency.text).or_default().push(position);
        } else {
            ready.push(Reverse(position));
        }
    }

    let mut order = Vec::with_capacity(members.len());
    while let Some(Reverse(position)) = ready.pop() {
        order.push(position);

        if let Some(name) = &members[position].name
            && let Some(dependents) = waiting_for.remove(&*name.text)
        {
            ready.extend(dependents.into_iter().map(Reverse));
        }
    }

    // The members of a cycle never become ready.
    if order.len() < members.len() {
        return None;
    }
    Some(order)
}
