//! Checks the rules of a provider for the body of a resource: which arguments and blocks are required,
//! conflict, or need each other, and how often a block can be repeated.

use super::context::Occasions;
use super::evaluator::Evaluator;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::OmissionKind;
use crate::id::FileId;
use crate::messages::{
    attribute_group, conflicting_attributes, missing_attribute, missing_companion, too_many_blocks,
};
use crate::providers::{Kind, Member, Rules, flag};
use crate::sort;
use crate::span::Span;
use crate::syntax::document::{Dynamic, Node};
use crate::terraform::model::{Declaration, callers};
use crate::terraform::providers::{SchemaFit, meta_arguments};
use crate::types::{Certainty, infer_constant};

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
    file: FileId,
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

    /// Returns whether the body has a name that the rules lack. That can be a typo for what seems to be
    /// missing, or an alternative of a later version.
    fn has_unknown_item(&self) -> bool {
        let written = self.items.iter().filter(|item| !item.is("dynamic")).map(|item| item.name());
        let mut names =
            written.chain(self.dynamic.iter().map(|dynamic| dynamic.label.text.clone()));
        names.any(|name| {
            self.schema.get(&name).is_none_or(|member| member.is(flag::NEW))
                && !meta_arguments(Kind::Resource).contains(&&*name)
        })
    }
}

fn dynamic_blocks<'m>(items: &[Node<'m>]) -> Vec<Dynamic<'m>> {
    items.iter().flat_map(|item| item.dynamic_blocks()).collect()
}

/// Checks the body of a resource, and the blocks in it.
pub(crate) fn check_body_rules(
    evaluator: &mut Evaluator<'_>,
    resource: &Declaration,
    items: &[Node<'_>],
) {
    let Some(bound) = evaluator.facts.matches.of_resource(resource) else { return };

    // `items` is not the whole body if there are overrides in other files, or an escaping block
    // `_ { … }` with further arguments.
    if !bound.member.newest.as_ref().unwrap_or(bound.member).contains(flag::BODY_RULES)
        || !resource.overrides.is_empty()
        || items.iter().any(|item| item.is("_"))
    {
        return;
    }

    let body = Body {
        items,
        dynamic: &dynamic_blocks(items),
        schema: bound.member,
        schema_fit: bound.schema_fit,
        file: resource.file,
        header: resource.header,
        is_generated: false,
    };
    let before = evaluator.mistakes_so_far();
    check_body(evaluator, &body);
    let reported = evaluator.mistakes_so_far() - before;

    // Of several major versions, the newest can have rules that the others lack.
    if let Some(schema) = &bound.member.newest
        && evaluator.count_mistakes(|inner| check_body(inner, &Body { schema, ..body })) > reported
    {
        let reason = bound.schema_fit.unchecked_value_reason();
        evaluator.omissions().add(
            OmissionKind::Values,
            reason,
            [resource.symbol.address.to_string()],
        );
    }
}

fn check_body(evaluator: &mut Evaluator<'_>, body: &Body<'_, '_>) {
    if let Some(rules) = body.schema.rules()
        && body.schema.is(flag::BODY_RULES)
    {
        for group in &rules.exactly_one {
            check_group(evaluator, body, group, GroupRule::ExactlyOne);
        }
        for group in &rules.at_least_one {
            check_group(evaluator, body, group, GroupRule::AtLeastOne);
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
            check_member(evaluator, body, member, rules);
        }
        if member.is(flag::BLOCK) && member.layers.iter().all(|layer| !layer.is_keyed()) {
            check_nested_blocks(evaluator, body, member);
        }
    }
}

/// Checks the bodies of the nested blocks of one type, both written and generated ones.
fn check_nested_blocks(evaluator: &mut Evaluator<'_>, body: &Body<'_, '_>, member: &Member) {
    let written = body.written_blocks(&member.name).map(|block| (block, false));
    let dynamic = body.dynamic.iter().filter(|dynamic| *dynamic.label.text == *member.name);
    let generated = dynamic.flat_map(Dynamic::generated).map(|block| (block, true));

    for (block, is_generated) in written.chain(generated) {
        if !evaluator.needs(block) {
            continue;
        }

        let items: Vec<_> = block.items().iter().collect();
        evaluator.with_saved_context(|evaluator| {
            if is_generated {
                evaluator.context.limit(Occasions::ForSomeInputs);
            }
            check_body(
                evaluator,
                &Body {
                    items: &items,
                    dynamic: &dynamic_blocks(&items),
                    schema: member,
                    header: block.header(),
                    is_generated: is_generated || body.is_generated,
                    ..*body
                },
            );
        });
    }
}

/// Checks the rules of one argument or type of nested blocks.
fn check_member(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    member: &Member,
    rules: &Rules,
) {
    let name = &*member.name;
    let Some(item) = body.item(name) else {
        return check_missing_member(evaluator, body, member, rules);
    };

    check_number_of_blocks(evaluator, body, member, rules);
    check_conflicts(evaluator, body, item, name, rules);
    check_companions(evaluator, body, item, name, rules);
}

/// Reports a member that is not written if only the rules require it, and the schema does not.
fn check_missing_member(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    member: &Member,
    rules: &Rules,
) {
    let name = &*member.name;
    let is_required_by_schema = member.is(flag::REQUIRED) || member.min != 0;
    if !rules.is_required || is_required_by_schema || body.has_dynamic(name) {
        return;
    }

    let rest = if member.is(flag::ATTRIBUTE) { "= …" } else { "{ … }" };
    let example = format!("{name} {rest}");
    let diagnostic =
        missing_attribute::missing(body.header, name, Some(&body.schema.name), &example);
    report_broken_rule(evaluator, body, Certainty::Always, diagnostic);
}

/// Reports the members that are set although they conflict with `item`.
fn check_conflicts(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    item: Node<'_>,
    name: &str,
    rules: &Rules,
) {
    for other in rules.conflicts.iter().filter_map(|other| body.item(other)) {
        // If both members list the conflict, it is reported once, when the later one is checked.
        let is_item_later = other.name_span() < item.name_span();
        if !is_item_later && body.lists_conflict(&other.name(), name) {
            continue;
        }

        if let Presence::Set(certainty) = infer_presence(evaluator, body, name)
            && let Presence::Set(other_certainty) = infer_presence(evaluator, body, &other.name())
        {
            let (first, second) = if is_item_later { (other, item) } else { (item, other) };
            let diagnostic = conflicting_attributes::conflict(&first.key(), &second.key());
            report_broken_rule(evaluator, body, certainty.min(other_certainty), diagnostic);
        }
    }
}

/// Reports the members that are missing although they have to be set together with `item`.
fn check_companions(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    item: Node<'_>,
    name: &str,
    rules: &Rules,
) {
    for companion in &rules.requires {
        if infer_presence(evaluator, body, companion) != Presence::Absent || body.has_unknown_item()
        {
            continue;
        }

        let certainty = match infer_presence(evaluator, body, name) {
            Presence::Set(certainty) => certainty,
            // `terraform validate` also demands the companion of an unknown value. In a called module,
            // it knows the arguments of the call, so the value may turn out to be `null`.
            Presence::Unknown
                if callers(&evaluator.facts.module.directory, evaluator.facts.files).is_empty() =>
            {
                Certainty::Possible
            }
            _ => continue,
        };
        let diagnostic = missing_companion::missing(item.name_span(), name, companion);
        report_broken_rule(evaluator, body, certainty, diagnostic);
    }
}

/// Reports the first block above the maximum of the rules, unless the schema has its own maximum.
fn check_number_of_blocks(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    member: &Member,
    rules: &Rules,
) {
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
    report_broken_rule(evaluator, body, Certainty::Always, diagnostic);
}

/// Checks how many of the members in `group` are set.
fn check_group(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    group: &[String],
    rule: GroupRule,
) {
    let written: Vec<&String> = group.iter().filter(|name| body.may_have(name)).collect();

    // A scenario has nothing new to report if it does not affect any member of the group.
    let mut items = written.iter().filter_map(|name| body.item(name));
    if evaluator.walk.has_inputs() && !items.any(|item| evaluator.needs(item)) {
        return;
    }

    let mut are_all_absent = true;
    let mut set_members = Vec::new();
    for name in &written {
        let presence = infer_presence(evaluator, body, name);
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
        let certainty = if written.is_empty() { Certainty::Always } else { Certainty::Evaluated };
        return report_broken_rule(evaluator, body, certainty, diagnostic);
    }

    sort::by_key(&mut set_members, |member| member.name);
    if rule == GroupRule::ExactlyOne
        && let [first, second, ..] = &set_members[..]
    {
        let diagnostic = attribute_group::several(first.name, second.name, group);
        report_broken_rule(evaluator, body, first.certainty.min(second.certainty), diagnostic);
    }
}

/// Returns whether the member `name` is set in a body. An argument that is `null` is not.
fn infer_presence(evaluator: &mut Evaluator<'_>, body: &Body<'_, '_>, name: &str) -> Presence {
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
        evaluator.infer_without_reporting(item)
    };

    if value.is_null() {
        Presence::Absent
    } else if !value.is_present() {
        if value.is_never_null() { Presence::Set(Certainty::Possible) } else { Presence::Unknown }
    } else if !value.is_constant() && !evaluator.walk.has_inputs() {
        // `terraform validate` assumes that a string whose text is unknown may be `null`.
        Presence::Set(Certainty::Possible)
    } else {
        Presence::Set(Certainty::of(&value))
    }
}

fn report_broken_rule(
    evaluator: &mut Evaluator<'_>,
    body: &Body<'_, '_>,
    certainty: Certainty,
    diagnostic: Diagnostic,
) {
    evaluator.file = body.file;
    evaluator.fail(certainty, body.schema_fit.adjust_rule_violation(diagnostic));
}
