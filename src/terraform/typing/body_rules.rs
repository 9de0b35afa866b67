//! The rules of a provider for which arguments and blocks are set together.

use super::checker::Checker;
use super::context::Evaluation;
use crate::diagnostic::Diagnostic;
use crate::messages::{
    attribute_group, conflicting_attributes, missing_attribute, missing_companion, too_many_blocks,
};
use crate::providers::{Kind, Member, Rules, flag};
use crate::span::{Name, Span};
use crate::syntax::document::{Dynamic, Node};
use crate::terraform::model::{Declaration, callers};
use crate::terraform::providers::{Origin, meta_arguments};
use crate::types::{Certainty, Scope, infer_constant};
use std::sync::Arc;

/// Whether a member is set.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Presence {
    Absent,
    /// Its value is not known, and can be `null`.
    Unknown,
    /// It depends on a `dynamic` block.
    Dynamic,
    Set(Certainty),
}

/// A block that is checked.
struct Body<'a, 'm> {
    items: &'a [Node<'m>],
    dynamic: &'a [Dynamic<'m>],
    member: &'a Member,
    origin: &'a Origin,
    file: usize,
    header: Span,
    /// Whether it is in a `dynamic` block, whose iterator is not in scope.
    is_generated: bool,
}

impl<'m> Body<'_, 'm> {
    fn item(&self, name: &str) -> Option<Node<'m>> {
        self.items.iter().copied().find(|item| item.is(name))
    }

    fn has_dynamic(&self, name: &str) -> bool {
        self.dynamic.iter().any(|dynamic| dynamic.label.text == name)
    }

    fn may_have(&self, name: &str) -> bool {
        self.item(name).is_some() || self.has_dynamic(name)
    }

    /// Checks whether it has a name that the schema lacks. That can be a typo for what seems to be missing,
    /// or an alternative of a later version.
    fn has_unknown_item(&self) -> bool {
        let written = self.items.iter().filter(|item| !item.is("dynamic")).map(|item| item.name());
        let mut names =
            written.chain(self.dynamic.iter().map(|dynamic| dynamic.label.text.clone()));
        names.any(|name| {
            self.member.get(&name).is_none() && !meta_arguments(Kind::Resource).contains(&&*name)
        })
    }
}

fn dynamic_blocks<'m>(items: &[Node<'m>]) -> Vec<Dynamic<'m>> {
    items.iter().flat_map(|item| item.dynamic_blocks()).collect()
}

impl<'m> Checker<'m> {
    /// Checks the body of a resource, and the blocks in it.
    pub(super) fn check_body_rules(&mut self, resource: &Declaration, items: &[Node<'m>]) {
        let Some(bound) = self.bindings.matches.of_resource(resource) else { return };
        // Overrides are in other files, and `_` holds further arguments.
        if !bound.member.contains(flag::BODY_RULES)
            || !resource.overrides.is_empty()
            || items.iter().any(|item| item.is("_"))
        {
            return;
        }
        let member = Arc::clone(bound.member);
        let origin = bound.origin.clone();
        self.check_body(&Body {
            items,
            dynamic: &dynamic_blocks(items),
            member: &member,
            origin: &origin,
            file: resource.file,
            header: resource.header,
            is_generated: false,
        });
    }

    fn check_body(&mut self, body: &Body<'_, 'm>) {
        if let Some(rules) = body.member.rules().filter(|_| body.member.is(flag::BODY_RULES)) {
            rules.exactly_one.iter().for_each(|group| self.check_group(body, group, true));
            rules.at_least_one.iter().for_each(|group| self.check_group(body, group, false));
        }
        for member in
            body.member.members().iter().filter(|member| member.contains(flag::BODY_RULES))
        {
            if let Some(rules) = member.rules().filter(|_| member.is(flag::BODY_RULES)) {
                self.check_member(body, member, rules);
            }
            if member.is(flag::BLOCK) && member.layers.iter().all(|layer| !layer.is_keyed()) {
                self.check_nested(body, member);
            }
        }
    }

    fn check_nested(&mut self, body: &Body<'_, 'm>, member: &Member) {
        let written = body.items.iter().filter(|item| item.is(&member.name) && item.is_block());
        let written = written.flat_map(|item| item.blocks(0)).map(|block| (block, false));
        let dynamic = body.dynamic.iter().filter(|dynamic| *dynamic.label.text == *member.name);
        let generated = dynamic.flat_map(Dynamic::generated).map(|block| (block, true));
        for (block, is_generated) in written.chain(generated) {
            if !self.is_in_focus(block) {
                continue;
            }
            let items: Vec<_> = block.items().iter().collect();
            self.in_section(self.context.section, |checker| {
                checker.context.limit(if is_generated {
                    Evaluation::Sometimes
                } else {
                    Evaluation::Always
                });
                let is_generated = is_generated || body.is_generated;
                checker.check_body(&Body {
                    items: &items,
                    dynamic: &dynamic_blocks(&items),
                    member,
                    header: block.header(),
                    is_generated,
                    ..*body
                });
            });
        }
    }

    fn check_member(&mut self, body: &Body<'_, 'm>, member: &Member, rules: &Rules) {
        let name = &*member.name;
        let Some(item) = body.item(name) else {
            if rules.is_required
                && !member.is(flag::REQUIRED)
                && member.min == 0
                && !body.has_dynamic(name)
            {
                let example =
                    format!("{name} {}", if member.is(flag::ATTRIBUTE) { "= …" } else { "{ … }" });
                let diagnostic = missing_attribute::missing(
                    body.header,
                    name,
                    Some(&body.member.name),
                    &example,
                );
                self.break_rule(body, Certainty::Always, diagnostic);
            }
            return;
        };
        self.check_number_of_blocks(body, member, rules);
        // Each pair is reported once, at the later one.
        let others = rules.conflicts.iter().filter_map(|other| body.item(other));
        for other in others {
            let is_mutual = body
                .member
                .get(&other.name())
                .and_then(|other| other.rules())
                .is_some_and(|other| other.conflicts.iter().any(|known| known == name));
            let is_later = other.name_span() < item.name_span();
            if (is_later || !is_mutual)
                && let Presence::Set(own) = self.presence(body, name)
                && let Presence::Set(others) = self.presence(body, &other.name())
            {
                let [first, second]: [Name<'_>; 2] =
                    if is_later { [other.key(), item.key()] } else { [item.key(), other.key()] };
                self.break_rule(
                    body,
                    own.min(others),
                    conflicting_attributes::conflict(&first, &second),
                );
            }
        }
        for partner in &rules.requires {
            if self.presence(body, partner) != Presence::Absent || body.has_unknown_item() {
                continue;
            }
            let certainty = match self.presence(body, name) {
                Presence::Set(certainty) => certainty,
                // `validate` demands it then too. In a called module, it knows the arguments.
                Presence::Unknown if callers(&self.module.directory, self.files).is_empty() => {
                    Certainty::Possible
                }
                _ => continue,
            };
            self.break_rule(
                body,
                certainty,
                missing_companion::missing(item.name_span(), name, partner),
            );
        }
    }

    fn check_number_of_blocks(&mut self, body: &Body<'_, 'm>, member: &Member, rules: &Rules) {
        let Some(max) = rules.count.max.filter(|_| member.is(flag::BLOCK) && member.max.is_none())
        else {
            return;
        };
        let written = body.items.iter().filter(|item| item.is(&member.name) && item.is_block());
        let blocks: Vec<_> = written.flat_map(|item| item.blocks(0)).collect();
        if let Some((allowed, block)) =
            (0..).zip(&blocks).find(|(before, _)| f64::from(*before as u32) >= max)
        {
            let counts = (blocks.len(), allowed);
            let diagnostic = too_many_blocks::too_many(
                block.header(),
                &member.name,
                Some(&body.member.name),
                counts,
                None,
            );
            self.break_rule(body, Certainty::Always, diagnostic);
        }
    }

    /// Checks that at least one of the members is set, and with `is_exclusive` at most one.
    fn check_group(&mut self, body: &Body<'_, 'm>, group: &[String], is_exclusive: bool) {
        let written: Vec<&String> = group.iter().filter(|name| body.may_have(name)).collect();
        let mut items = written.iter().filter_map(|name| body.item(name));
        if self.is_planning() && !items.any(|item| self.is_in_focus(item)) {
            return;
        }
        let presences: Vec<Presence> =
            written.iter().map(|name| self.presence(body, name)).collect();
        if presences.iter().all(|presence| *presence == Presence::Absent)
            && !body.has_unknown_item()
        {
            let diagnostic = attribute_group::missing(body.header, group, Some(&body.member.name));
            let certainty =
                if written.is_empty() { Certainty::Always } else { Certainty::Evaluated };
            return self.break_rule(body, certainty, diagnostic);
        }
        let set = written.iter().zip(presences).filter_map(|(name, presence)| match presence {
            Presence::Set(certainty) => Some((body.item(name)?.name_span(), certainty)),
            _ => None,
        });
        let mut set: Vec<(Span, Certainty)> = set.collect();
        set.sort_unstable();
        if is_exclusive && let [(first, one), (second, other), ..] = set[..] {
            self.break_rule(body, one.min(other), attribute_group::several(first, second, group));
        }
    }

    fn presence(&mut self, body: &Body<'_, 'm>, name: &str) -> Presence {
        let Some(item) = body.item(name) else {
            return if body.has_dynamic(name) { Presence::Dynamic } else { Presence::Absent };
        };
        let is_block =
            body.member.get(name).is_some_and(|member| member.is(flag::BLOCK)) && item.is_block();
        if is_block && !item.blocks(0).is_empty() {
            return Presence::Set(Certainty::Always);
        }
        // The mistakes in the value are reported with its argument.
        let first_finding = self.findings.len();
        let value = if body.is_generated { infer_constant(item).of } else { self.infer(item) };
        self.findings.truncate(first_finding);
        match value {
            _ if body.is_generated && item.is_json() => Presence::Dynamic,
            value if value.is_null() => Presence::Absent,
            // `validate` takes a string that it does not know for one that may be `null`.
            value if value.is_present() && !value.is_constant() && !self.is_planning() => {
                Presence::Set(Certainty::Possible)
            }
            value if value.is_present() => Presence::Set(Certainty::of(&value)),
            _ => Presence::Unknown,
        }
    }

    fn break_rule(&mut self, body: &Body<'_, 'm>, certainty: Certainty, diagnostic: Diagnostic) {
        self.file = body.file;
        self.fail(certainty, body.origin.broken_rule(diagnostic));
    }
}
