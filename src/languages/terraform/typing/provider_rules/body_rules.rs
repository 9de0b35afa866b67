//! Checks the rules of a provider for the body of a resource: which arguments and blocks are required,
//! conflict, or need each other, and how often a block can be repeated.
//!
//! A *member* is an argument, or a type of nested blocks, in the schema of the provider.
//!
//! ```hcl
//! resource "aws_iam_role" "app" {
//!   name        = "app"
//!   name_prefix = "app-" # conflicts with `name`, unless one of the two values is `null`
//! }
//! ```

use super::primitive_rules::as_float;
use super::provider_body::{MemberPresence, ProviderBody, infer_presence};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::OmissionKind;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::analysis::context::Occasions;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::messages::{
    attribute_group, conflicting_attributes, missing_attribute, missing_companion, too_many_blocks,
};
use crate::providers::{Flags, MemberRules, SchemaMember};
use crate::semantic::types::Certainty;
use crate::span::Span;
use crate::syntax::document::{DynamicNode, Node};

/// Checks the body of a resource, and the blocks in it.
pub(crate) fn check_body_rules(
    evaluator: &mut BlockEvaluator<'_>,
    resource: &Declaration,
    items: &[Node<'_>],
) {
    let Some(definition) = evaluator.facts.schemas.resource_member(resource) else { return };
    let newest_schema = definition.member.newest.as_deref().unwrap_or(definition.member);
    if !newest_schema.contains(Flags::BODY_RULES) {
        return;
    }

    // `items` is not the whole body if other files override the resource.
    if !resource.overrides.is_empty() {
        return;
    }

    // An escaping block `_ { … }` has further arguments.
    if items.iter().any(|item| item.is("_")) {
        return;
    }

    let body = ProviderBody {
        items,
        dynamic_blocks: &find_dynamic_blocks(items),
        schema: definition.member,
        schema_fit: definition.schema_fit,
        file: resource.file,
        header: resource.header,
        is_generated: false,
    };
    let reported_count = evaluator.count_findings(|evaluator| check_body(evaluator, &body));

    // Of several major versions, the newest can have rules that the older versions lack.
    if definition.member.newest.is_some() {
        let newest_body = ProviderBody { schema: newest_schema, ..body };
        let newest_count = evaluator.without_reporting(|evaluator| {
            evaluator.count_findings(|evaluator| check_body(evaluator, &newest_body))
        });
        if newest_count > reported_count {
            let reason = definition.schema_fit.uncertain_rule_limit();
            let address = resource.symbol.address.to_string();
            evaluator.omissions().add(OmissionKind::Values, reason, [address]);
        }
    }
}

/// The number of members of a group that have to be set.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GroupRule {
    ExactlyOne,
    AtLeastOne,
}

/// The state of the members of a group in a body.
enum GroupPresence {
    /// Each member is missing or `null`.
    AllAbsent,
    /// At least one member may be set. The list has the members that are known to be set, in source order.
    MayBeSet(Vec<SetMember>),
}

/// A member of a group that is [`MemberPresence::Set`].
struct SetMember {
    name_span: Span,
    certainty: Certainty,
}

/// Checks the rules for the groups of members in a body, and then the rules of each member.
fn check_body(evaluator: &mut BlockEvaluator<'_>, body: &ProviderBody<'_, '_>) {
    if let Some(rules) = body.schema.rules()
        && body.schema.is(Flags::BODY_RULES)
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
        if !member.contains(Flags::BODY_RULES) {
            continue;
        }
        if let Some(rules) = member.rules()
            && member.is(Flags::BODY_RULES)
        {
            check_member(evaluator, body, member, rules);
        }

        // Blocks in a map have a label, and their bodies are not checked.
        if member.is(Flags::BLOCK) && !member.layers.iter().any(|layer| layer.is_keyed()) {
            check_nested_blocks(evaluator, body, member);
        }
    }
}

/// Checks the bodies of the nested blocks of one type, whether they are written or generated.
fn check_nested_blocks(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    member: &SchemaMember,
) {
    for block in body.static_blocks(&member.name) {
        if evaluator.needs_item(block) {
            check_nested_block(evaluator, body, block, member);
        }
    }

    let dynamic_blocks =
        body.dynamic_blocks.iter().filter(|dynamic| *dynamic.label.text == *member.name);
    for content in dynamic_blocks.flat_map(DynamicNode::generated) {
        if evaluator.needs_item(content) {
            evaluator.with_saved_context(|evaluator| {
                evaluator.context.limit(Occasions::ForSomeInputs);
                let parent = ProviderBody { is_generated: true, ..*body };
                check_nested_block(evaluator, &parent, content, member);
            });
        }
    }
}

/// Checks the body of one nested block in `parent`.
fn check_nested_block(
    evaluator: &mut BlockEvaluator<'_>,
    parent: &ProviderBody<'_, '_>,
    block: Node<'_>,
    schema: &SchemaMember,
) {
    let items: Vec<_> = block.items().iter().collect();
    let body = ProviderBody {
        items: &items,
        dynamic_blocks: &find_dynamic_blocks(&items),
        schema,
        schema_fit: parent.schema_fit,
        file: parent.file,
        header: block.header(),
        is_generated: parent.is_generated,
    };
    check_body(evaluator, &body);
}

/// Checks the rules of one argument or type of nested blocks.
fn check_member(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    member: &SchemaMember,
    rules: &MemberRules,
) {
    let name = &*member.name;
    let Some(item) = body.item(name) else {
        check_missing_member(evaluator, body, member, rules);
        return;
    };

    check_number_of_blocks(evaluator, body, member, rules);
    check_conflicts(evaluator, body, item, name, rules);
    check_companions(evaluator, body, item, name, rules);
}

/// Reports a missing member that the rules require.
fn check_missing_member(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    member: &SchemaMember,
    rules: &MemberRules,
) {
    let name = &*member.name;
    if !rules.is_required {
        return;
    }

    // The check against the schema already reports the members that the schema requires.
    if member.is(Flags::REQUIRED) || member.min != 0 {
        return;
    }

    // A `dynamic` block may generate the member.
    if body.has_dynamic(name) {
        return;
    }

    let placeholder = if member.is(Flags::ATTRIBUTE) { "= …" } else { "{ … }" };
    let example = format!("{name} {placeholder}");
    let diagnostic =
        missing_attribute::missing(body.header, name, Some(&body.schema.name), &example);
    report_broken_rule(evaluator, body, Certainty::Always, diagnostic);
}

/// Reports the members that are set although they conflict with `item`.
fn check_conflicts(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    item: Node<'_>,
    name: &str,
    rules: &MemberRules,
) {
    for other_item in rules.conflicts.iter().filter_map(|conflict| body.item(conflict)) {
        // If both members list the conflict, it is reported once, when the later member is checked.
        let is_item_later = other_item.name_span() < item.name_span();
        if !is_item_later && body.lists_conflict(&other_item.name(), name) {
            continue;
        }

        if let MemberPresence::Set(certainty) = infer_presence(evaluator, body, name)
            && let MemberPresence::Set(other_certainty) =
                infer_presence(evaluator, body, &other_item.name())
        {
            let (first, second) =
                if is_item_later { (other_item, item) } else { (item, other_item) };
            let diagnostic = conflicting_attributes::conflict(&first.key(), &second.key());
            report_broken_rule(evaluator, body, certainty.min(other_certainty), diagnostic);
        }
    }
}

/// Reports the members that are missing although they have to be set together with `item`.
fn check_companions(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    item: Node<'_>,
    name: &str,
    rules: &MemberRules,
) {
    for companion in &rules.requires {
        if infer_presence(evaluator, body, companion) != MemberPresence::Absent {
            continue;
        }

        // An unknown name may be a typo for the companion.
        if body.has_unknown_item() {
            continue;
        }

        let certainty = match infer_presence(evaluator, body, name) {
            MemberPresence::Set(certainty) => certainty,
            // `terraform validate` also demands the companion of an unknown value. In a called module,
            // it knows the arguments of the call, so the value may turn out to be `null`.
            MemberPresence::Unknown if !evaluator.facts.has_callers() => Certainty::Possible,
            MemberPresence::Unknown | MemberPresence::Absent | MemberPresence::Dynamic => continue,
        };
        let diagnostic = missing_companion::missing(item.name_span(), name, companion);
        report_broken_rule(evaluator, body, certainty, diagnostic);
    }
}

/// Reports the first block above the maximum of the rules, unless the schema has its own maximum.
fn check_number_of_blocks(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    member: &SchemaMember,
    rules: &MemberRules,
) {
    let Some(max) = rules.count.max else { return };
    if !member.is(Flags::BLOCK) || member.max.is_some() {
        return;
    }

    let blocks: Vec<_> = body.static_blocks(&member.name).collect();

    // The maximum is a float, like all limits in rules.
    let allowed_count = (0..blocks.len()).take_while(|index| as_float(*index) < max).count();
    let Some(first_excess) = blocks.get(allowed_count) else { return };

    let diagnostic = too_many_blocks::too_many(
        first_excess.header(),
        &member.name,
        Some(&body.schema.name),
        (blocks.len(), allowed_count),
        None,
    );
    report_broken_rule(evaluator, body, Certainty::Always, diagnostic);
}

/// Checks how many of the members in `group` are set.
fn check_group(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    group: &[String],
    rule: GroupRule,
) {
    let names_in_body: Vec<&String> = group.iter().filter(|name| body.may_have(name)).collect();

    // A plan has nothing new to report if its inputs do not affect any member of the group.
    let mut items = names_in_body.iter().filter_map(|name| body.item(name));
    if evaluator.walk.has_inputs() && !items.any(|item| evaluator.needs_item(item)) {
        return;
    }

    match infer_group_presence(evaluator, body, &names_in_body) {
        // An unknown name may be a typo for a member of the group.
        GroupPresence::AllAbsent if body.has_unknown_item() => {}
        GroupPresence::AllAbsent => {
            let diagnostic = attribute_group::missing(body.header, group, Some(&body.schema.name));
            // If the body names members of the group, they are only absent because they evaluate to `null`.
            let certainty =
                if names_in_body.is_empty() { Certainty::Always } else { Certainty::Evaluated };
            report_broken_rule(evaluator, body, certainty, diagnostic);
        }
        GroupPresence::MayBeSet(set_members) => {
            if rule == GroupRule::ExactlyOne
                && let [first, second, ..] = &set_members[..]
            {
                let diagnostic = attribute_group::several(first.name_span, second.name_span, group);
                report_broken_rule(
                    evaluator,
                    body,
                    first.certainty.min(second.certainty),
                    diagnostic,
                );
            }
        }
    }
}

/// Finds out which of the members with these `names` are set.
fn infer_group_presence(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    names: &[&String],
) -> GroupPresence {
    let mut are_all_absent = true;
    let mut set_members = Vec::new();
    for name in names {
        let presence = infer_presence(evaluator, body, name);
        are_all_absent &= presence == MemberPresence::Absent;
        if let MemberPresence::Set(certainty) = presence
            && let Some(item) = body.item(name)
        {
            set_members.push(SetMember { name_span: item.name_span(), certainty });
        }
    }

    if are_all_absent {
        return GroupPresence::AllAbsent;
    }
    set_members.sort_by_key(|member| member.name_span);
    GroupPresence::MayBeSet(set_members)
}

/// Reports a broken rule, adjusted to how well the schema fits the provider version in use.
fn report_broken_rule(
    evaluator: &mut BlockEvaluator<'_>,
    body: &ProviderBody<'_, '_>,
    certainty: Certainty,
    diagnostic: Diagnostic,
) {
    evaluator.enter_file(body.file);
    evaluator.report_failure(certainty, body.schema_fit.adjust_rule_violation(diagnostic));
}

fn find_dynamic_blocks<'m>(items: &[Node<'m>]) -> Vec<DynamicNode<'m>> {
    items.iter().flat_map(|item| item.dynamic_blocks()).collect()
}
