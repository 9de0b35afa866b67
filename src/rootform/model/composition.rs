//! Decoding of compositions. The order of members matters: a path can only start at a previous
//! member.

use super::bodies::is_wrong_count_of;
use super::decoder::Decoder;
use super::{Composition, Member};
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_composition::{self, Order as MemberOrder};
use crate::messages::{duplicate_definition, invalid_label};
use crate::rootform::typing::PathPosition;
use crate::schema;
use crate::span::{Name, Span};
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Block, Document};
use crate::syntax::duplicates::for_each_twice;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

/// Lint and code for members without a valid `match`.
const LINT: (&str, &str) = (invalid_composition::NAME, invalid_composition::CODE);

impl<'t> Decoder<'_, 't> {
    pub(super) fn composition(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Composition<'t> {
        let found = self.check_block(declared, block, |fault, diagnostic| {
            Some(if is_wrong_count_of(fault, "member") {
                diagnostic.under(invalid_composition::NAME, invalid_composition::CODE)
            } else {
                diagnostic
            })
        });

        let start = self.diagnostics.len();
        let mut members: Vec<Member> = Vec::new();
        for (declared, block) in &found.blocks {
            members.push(self.member(declared, block));
        }
        self.rename_together(start, &members);
        self.unique_members(&members);

        let misread = found.is_misread("member")
            || found.foreign_names(true).next().is_some()
            || self.is_misplaced(&found, "member");
        self.unordered_members(&members, misread);
        Composition { members }
    }

    /// Extends fixes that rename a member, so that they also rename the references to it. Changes
    /// the diagnostics starting at index `start`.
    fn rename_together(&mut self, start: usize, members: &[Member<'t>]) {
        for diagnostic in &mut self.diagnostics[start..] {
            let Some(fix) =
                diagnostic.fix.as_mut().filter(|_| diagnostic.lint == invalid_label::NAME)
            else {
                continue;
            };
            let [edit] = fix.edits.as_slice() else { continue };

            let written = self.document.text().get(edit.span.range()).unwrap_or_default();
            let written = written.trim_matches('"');
            let name = edit.text.trim_matches('"').to_owned();
            let named = members.iter().filter_map(begins_from).filter(|name| name.text == written);
            fix.edits.extend(named.map(|target| Edit::replace(target.span, name.clone())));
        }
    }

    fn unique_members(&mut self, members: &[Member<'t>]) {
        let named = members.iter().filter_map(|m| Some((&m.name.as_ref()?.text, m.header)));
        for_each_twice(&named.collect::<Vec<_>>(), |name, first, again| {
            self.push(duplicate_definition::duplicate(again, "member", name, first));
        });
    }

    fn member(&mut self, declared: &'static schema::Block, block: &Block<'t>) -> Member<'t> {
        let name = self.label(block);
        let found = self.matched_body(declared, block, LINT);
        let via = self.path_field(&found, "via", PathPosition::Member);
        let matching = self.instances(&found, LINT);
        Member { header: block.header, span: block.span, name, via, matching }
    }

    /// Reports members whose path does not start at a previous member. `misread` is true if there
    /// may be further members that are misspelled or misplaced.
    fn unordered_members(&mut self, members: &[Member<'t>], misread: bool) {
        let mut named: HashMap<&str, Vec<usize>> = HashMap::new();
        for (at, member) in members.iter().enumerate() {
            if let Some(name) = &member.name {
                named.entry(&name.text).or_default().push(at);
            }
        }

        let mut order = None;
        for (at, member) in members.iter().enumerate() {
            let Some(target) = begins_from(member) else { continue };
            let of_name = named.get(&*target.text).map_or(&[][..], Vec::as_slice);
            if of_name.first().is_some_and(|first| *first < at) {
                continue;
            }

            let diagnostic = if of_name.first() == Some(&at) {
                invalid_composition::own_member(target)
            } else if let Some(below) = of_name.first() {
                let reported = order.is_some();
                let order = match order.get_or_insert_with(|| reordering(members, &named)) {
                    // Only the first diagnostic has the fix, because it sorts all members.
                    Some(order) if !reported => self
                        .reordered(members, order)
                        .map_or(MemberOrder::Sortable, MemberOrder::Sorted),
                    Some(_) => MemberOrder::Sortable,
                    None => MemberOrder::Cycle,
                };
                invalid_composition::later_member(target, members[*below].header, order)
            } else if misread || members.iter().any(|member| member.name.is_none()) {
                // A member with an invalid label has no name and may be the intended one.
                continue;
            } else {
                let above = members[..at].iter().filter_map(|member| member.name.as_ref());
                let above: Vec<&str> = above.map(|name| &*name.text).collect();
                invalid_composition::unknown_member(target, &above)
            };
            self.push(diagnostic);
        }
    }

    /// Returns the edits that arrange the members in this order, including their comments. Returns
    /// `None` if the text of a member is not contiguous.
    fn reordered(&self, members: &[Member<'t>], order: &[usize]) -> Option<Vec<Edit>> {
        let text = self.text();
        // In JSON, members can share a label or an array. Their spans do not include the label
        // then.
        if members.iter().any(|m| m.name.as_ref().is_some_and(|n| n.span.start < m.span.start)) {
            return None;
        }

        let places: Vec<Span> = members.iter().map(|m| self.extent(m)).collect::<Option<_>>()?;
        let source = |at: usize| text.get(places[at].range()).unwrap_or("");
        let moves = order.iter().enumerate().filter(|(to, from)| to != *from);
        Some(moves.map(|(to, from)| Edit::replace(places[to], source(*from))).collect())
    }

    /// Returns the span of a member with its comments, without the line break after them.
    fn extent(&self, member: &Member<'t>) -> Option<Span> {
        let Document::Native { text, tokens, .. } = self.document else { return Some(member.span) };

        let tokens = &tokens[with_comments(tokens, member.span)];
        let span = tokens.first()?.span.to(tokens.last()?.span);
        Some(Span::new(0, text[span.range()].trim_end().len()).shifted(span.start))
    }
}

/// Sorts the members so that each comes after the one that its path starts at. Returns `None` if
/// there is a cycle.
///
/// Always takes the first member that is ready, to stay close to the source order. `named` contains
/// the indexes of the members with each name.
fn reordering(members: &[Member], named: &HashMap<&str, Vec<usize>>) -> Option<Vec<usize>> {
    let mut ready = BinaryHeap::new();
    let mut waiting: HashMap<&str, Vec<usize>> = HashMap::new();
    for (at, member) in members.iter().enumerate() {
        match begins_from(member).filter(|target| named.contains_key(&*target.text)) {
            Some(target) => waiting.entry(&target.text).or_default().push(at),
            None => ready.push(Reverse(at)),
        }
    }

    let mut order = Vec::with_capacity(members.len());
    while let Some(Reverse(at)) = ready.pop() {
        order.push(at);
        let freed = members[at].name.as_ref().and_then(|name| waiting.remove(&*name.text));
        ready.extend(freed.into_iter().flatten().map(Reverse));
    }
    (order.len() == members.len()).then_some(order)
}

/// Returns the member that the path of `member` starts at.
fn begins_from<'m, 't>(member: &'m Member<'t>) -> Option<&'m Name<'t>> {
    member.via.as_ref()?.value.path.as_ref()?.member.as_ref()
}
