//! Checks the rules of a provider for the body of a resource: which arguments and blocks are required,
//! conflict, or need each other, and how often a block can be repeated.

use super::checker::Checker;
use super::context::Occasions;
use crate::diagnostic::Diagnostic;
use crate::messages::{
    attribute_group, conflicting_attributes, missing_attribute, missing_companion, too_many_blocks,
};
use crate::providers::{Kind, Member, Rules, flag};
use crate::span::Span;
use crate::syntax::document::{Dynamic, Node};
use crate::terraform::model::{Declaration, callers};
use crate::terraform::providers::{SchemaFit, meta_arguments};
use crate::types::{Certainty, Scope, infer_constant};
use std::sync::Arc;

/// The state of an argument or a nested block in a body.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Presence {
    /// It is not written, or is `null`.
    Absent,
    /// Its value is not known, and can be `null`.
    Unknown,
    /// It depends on a `dynamic` block.
    Dynamic,
    /// It is set. The certainty is that of a mistake that depends on it being set.
    Set(Certainty),
}

/// The number of members of a group that have to be set.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GroupRule {
    ExactlyOne,
    AtLeastOne,
}

/// A member of a group that is [`Presence::Set`].
struct SetMember {
    name: Span,
    certainty: Certainty,
}

/// The body of a resource or of a nested block, with its schema.
struct Body<'a, 'm> {
    items: &'a [Node<'m>],
    dynamic: &'a [Dynamic<'m>],
    schema: &'a Member,
    schema_fit: &'a SchemaFit,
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

    /// Returns the nested blocks with a name, without those that `dynamic` blocks generate.
    fn written_blocks(&self, name: &str) -> impl Iterator<Item = Node<'m>> {
        let items = self.items.iter().filter(move |item| item.is(name) && item.is_block());
        items.flat_map(|item| item.blocks(0))
    }

    /// Returns whether the rules of the member `name` list `other` as a conflict.
    fn lists_conflict(&self, name: &str, other: &str) -> bool {
        let Some(member) = self.schema.get(name) else { return false };
        let Some(rules) = member.rules() else { return false };
        rules.conflicts.iter().any(|conflict| conflict == other)
    }

    /// Returns whether the body has a name that the schema lacks. That can be a typo for what seems to be
    /// missing, or an alternative of a later version.
    fn has_unknown_item(&self) -> bool {
        let written = self.items.iter().filter(|item| !item.is("dynamic")).map(|item| item.name());
        let mut names =
            written.chain(self.dynamic.iter().map(|dynamic| dynamic.label.text.clone()));
        names.any(|name| {
            self.schema.get(&name).is_none() && !meta_arguments(Kind::Resource).contains(&&*name)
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

        // `items` is not the whole body if there are overrides in other files, or an escaping block
        // `_ { … }` with further arguments.
        if !bound.member.contains(flag::BODY_RULES)
            || !resource.overrides.is_empty()
            || items.iter().any(|item| item.is("_"))
        {
            return;
        }

        let schema = Arc::clone(bound.member);
        let schema_fit = bound.schema_fit.clone();
        self.check_body(&Body {
            items,
            dynamic: &dynamic_blocks(items),
            schema: &schema,
            schema_fit: &schema_fit,
            file: resource.file,
            header: resource.header,
            is_generated: false,
        });
    }

    fn check_body(&mut self, body: &Body<'_, 'm>) {
        if let Some(rules) = body.schema.rules()
            && body.schema.is(flag::BODY_RULES)
        {
            for group in &rules.exactly_one {
                self.check_group(body, group, GroupRule::ExactlyOne);
            }
            for group in &rules.at_least_one {
                self.check_group(body, group, GroupRule::AtLeastOne);
            }
        }

        for member in body.schema.members() {
            // `contains` includes the flags of nested members, and `is` does not.
            if !member.contains(flag::BODY_RULES) {
                continue;
            }
            if let Some(rules) = member.rules()
                && member.is(flag::BODY_RULES)
            {
                self.check_member(body, member, rules);
            }
            if member.is(flag::BLOCK) && member.layers.iter().all(|layer| !layer.is_keyed()) {
                self.check_nested_blocks(body, member);
            }
        }
    }

    /// Checks the bodies of the nested blocks of one type, both written and generated ones.
    fn check_nested_blocks(&mut self, body: &Body<'_, 'm>, member: &Member) {
        let written = body.written_blocks(&member.name).map(|block| (block, false));
        let dynamic = body.dynamic.iter().filter(|dynamic| *dynamic.label.text == *member.name);
        let generated = dynamic.flat_map(Dynamic::generated).map(|block| (block, true));

        for (block, is_generated) in written.chain(generated) {
            if !self.is_in_focus(block) {
                continue;
            }

            let items: Vec<_> = block.items().iter().collect();
            self.with_saved_context(|checker| {
                if is_generated {
                    checker.context.limit(Occasions::ForSomeInputs);
                }
                checker.check_body(&Body {
                    items: &items,
                    dynamic: &dynamic_blocks(&items),
                    schema: member,
                    header: block.header(),
                    is_generated: is_generated || body.is_generated,
                    ..*body
                });
            });
        }
    }

    /// Checks the rules of one argument or type of nested blocks.
    fn check_member(&mut self, body: &Body<'_, 'm>, member: &Member, rules: &Rules) {
        let name = &*member.name;
        let Some(item) = body.item(name) else {
            return self.check_missing_member(body, member, rules);
        };

        self.check_number_of_blocks(body, member, rules);
        self.check_conflicts(body, item, name, rules);
        self.check_companions(body, item, name, rules);
    }

    /// Reports a member that is not written if only the rules require it, and the schema does not.
    fn check_missing_member(&mut self, body: &Body<'_, 'm>, member: &Member, rules: &Rules) {
        let name = &*member.name;
        let is_required_by_schema = member.is(flag::REQUIRED) || member.min != 0;
        if !rules.is_required || is_required_by_schema || body.has_dynamic(name) {
            return;
        }

        let rest = if member.is(flag::ATTRIBUTE) { "= …" } else { "{ … }" };
        let example = format!("{name} {rest}");
        let diagnostic =
            missing_attribute::missing(body.header, name, Some(&body.schema.name), &example);
        self.report_broken_rule(body, Certainty::Always, diagnostic);
    }

    /// Reports the members that are set although they conflict with `item`.
    fn check_conflicts(&mut self, body: &Body<'_, 'm>, item: Node<'m>, name: &str, rules: &Rules) {
        for other in rules.conflicts.iter().filter_map(|other| body.item(other)) {
            // If both members list the conflict, it is reported once, when the later one is checked.
            let is_item_later = other.name_span() < item.name_span();
            if !is_item_later && body.lists_conflict(&other.name(), name) {
                continue;
            }

            if let Presence::Set(certainty) = self.infer_presence(body, name)
                && let Presence::Set(other_certainty) = self.infer_presence(body, &other.name())
            {
                let (first, second) = if is_item_later { (other, item) } else { (item, other) };
                let diagnostic = conflicting_attributes::conflict(&first.key(), &second.key());
                self.report_broken_rule(body, certainty.min(other_certainty), diagnostic);
            }
        }
    }

    /// Reports the members that are missing although they have to be set together with `item`.
    fn check_companions(&mut self, body: &Body<'_, 'm>, item: Node<'m>, name: &str, rules: &Rules) {
        for companion in &rules.requires {
            if self.infer_presence(body, companion) != Presence::Absent || body.has_unknown_item() {
                continue;
            }

            let certainty = match self.infer_presence(body, name) {
                Presence::Set(certainty) => certainty,
                // `terraform validate` also demands the companion of an unknown value. In a called module,
                // it knows the arguments of the call, so the value may turn out to be `null`.
                Presence::Unknown if callers(&self.module.directory, self.files).is_empty() => {
                    Certainty::Possible
                }
                _ => continue,
            };
            let diagnostic = missing_companion::missing(item.name_span(), name, companion);
            self.report_broken_rule(body, certainty, diagnostic);
        }
    }

    /// Reports the first block above the maximum of the rules, unless the schema has its own maximum.
    fn check_number_of_blocks(&mut self, body: &Body<'_, 'm>, member: &Member, rules: &Rules) {
        let Some(max) = rules.count.max else { return };
        if !member.is(flag::BLOCK) || member.max.is_some() {
            return;
        }

        let blocks: Vec<_> = body.written_blocks(&member.name).collect();
        let allowed = (0..blocks.len()).take_while(|index| f64::from(*index as u32) < max).count();
        let Some(first_excess) = blocks.get(allowed) else { return };

        let diagnostic = too_many_blocks::too_many(
            first_excess.header(),
            &member.name,
            Some(&body.schema.name),
            (blocks.len(), allowed),
            None,
        );
        self.report_broken_rule(body, Certainty::Always, diagnostic);
    }

    /// Checks how many of the members in `group` are set.
    fn check_group(&mut self, body: &Body<'_, 'm>, group: &[String], rule: GroupRule) {
        let written: Vec<&String> = group.iter().filter(|name| body.may_have(name)).collect();

        // A scenario has nothing new to report if it does not affect any member of the group.
        let mut items = written.iter().filter_map(|name| body.item(name));
        if self.is_planning() && !items.any(|item| self.is_in_focus(item)) {
            return;
        }

        let mut are_all_absent = true;
        let mut set_members = Vec::new();
        for name in &written {
            let presence = self.infer_presence(body, name);
            are_all_absent &= presence == Presence::Absent;
            if let Presence::Set(certainty) = presence
                && let Some(item) = body.item(name)
            {
                set_members.push(SetMember { name: item.name_span(), certainty });
            }
        }

        if are_all_absent && !body.has_unknown_item() {
            let diagnostic = attribute_group::missing(body.header, group, Some(&body.schema.name));
            // Members that are written are absent because they evaluate to `null`.
            let certainty =
                if written.is_empty() { Certainty::Always } else { Certainty::Evaluated };
            return self.report_broken_rule(body, certainty, diagnostic);
        }

        set_members.sort_unstable_by_key(|member| member.name);
        if rule == GroupRule::ExactlyOne
            && let [first, second, ..] = &set_members[..]
        {
            let diagnostic = attribute_group::several(first.name, second.name, group);
            self.report_broken_rule(body, first.certainty.min(second.certainty), diagnostic);
        }
    }

    /// Returns whether the member `name` is set in a body. An argument that is `null` is not.
    fn infer_presence(&mut self, body: &Body<'_, 'm>, name: &str) -> Presence {
        let Some(item) = body.item(name) else {
            return if body.has_dynamic(name) { Presence::Dynamic } else { Presence::Absent };
        };

        let is_block =
            body.schema.get(name).is_some_and(|member| member.is(flag::BLOCK)) && item.is_block();
        if is_block && !item.blocks(0).is_empty() {
            return Presence::Set(Certainty::Always);
        }

        // In a generated body, only constants are inferred. That would take a template in JSON for plain text.
        if body.is_generated && item.is_json() {
            return Presence::Dynamic;
        }

        let value = if body.is_generated {
            infer_constant(item).of
        } else {
            self.infer_without_reporting(item)
        };

        if value.is_null() {
            Presence::Absent
        } else if !value.is_present() {
            Presence::Unknown
        } else if !value.is_constant() && !self.is_planning() {
            // `terraform validate` assumes that a string whose text is unknown may be `null`.
            Presence::Set(Certainty::Possible)
        } else {
            Presence::Set(Certainty::of(&value))
        }
    }

    fn report_broken_rule(
        &mut self,
        body: &Body<'_, 'm>,
        certainty: Certainty,
        diagnostic: Diagnostic,
    ) {
        self.file = body.file;
        self.fail(certainty, body.schema_fit.adjust_rule_violation(diagnostic));
    }
}
