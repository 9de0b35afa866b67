//! A list in a resource beside separate resources for its entries, such as the rules of a security group.
//!
//! ```hcl
//! resource "aws_security_group" "web" {             # the owner
//!   ingress { … }                                   # its inline list
//! }
//!
//! resource "aws_security_group_rule" "ssh" {        # a separate entry
//!   security_group_id = aws_security_group.web.id   # its link to the owner
//!   type              = "ingress"
//! }
//! ```

use super::NAME;
use super::table::{EntryCondition, INLINE_LISTS, InlineList};
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::identifiers::reference_names;
use crate::languages::terraform::constructs::ignore_changes::may_cover;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::{ArgumentKey, ModuleContext, ScenarioInstance};
use crate::syntax::document::Node;

/// An instance of a separate resource whose entry the owner removes.
struct ListConflict<'a> {
    entry: ScenarioInstance<'a>,
    /// The item of the owner that sets the list.
    inline_item: Node<'a>,
}

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    for entry in module.symbols(SymbolKind::Resource).filter(|entry| module.is_reliable(entry)) {
        let type_name = entry.symbol.type_name().unwrap_or_default();
        for list in INLINE_LISTS.iter().filter(|list| list.entry_type == type_name) {
            check_entry(entry, list, context);
        }
    }
}

/// Reports the separate resource `entry` if its owner also sets `list`.
fn check_entry<'a>(entry: &'a Declaration, list: &InlineList, context: &ModuleContext<'a>) {
    let Some(link) = context.argument(entry, list.link) else { return };
    let Some(owner) = linked_resource(link, list.owner_type, context) else { return };

    let ignore_changes = context.lifecycle(owner, "ignore_changes");
    if ignore_changes.is_some_and(|ignored| may_cover(ignored, list.name)) {
        return;
    }
    if context.may_be_disabled(entry) {
        return;
    }

    let Some(conflict) = find_conflict(entry, owner, list, context) else { return };
    let inline_item = conflict.inline_item;
    let location = context.location(inline_item.file, inline_item.name_span(), entry.file);

    let message =
        format!("this resource competes with `{}` of `{}`", list.name, owner.symbol.address);
    let diagnostic = Diagnostic::new(NAME, entry.header, message)
        .related_at(location, "each apply removes what is not listed here")
        .help(format!("use either `{}` or `{}` for all entries", list.name, list.entry_type));
    context.report_in_instance(conflict.entry.id, entry.file, diagnostic);
}

/// Returns the resource in a `link` of the form `argument = TYPE.NAME.attribute`, if `TYPE` is `type_name`.
fn linked_resource<'a>(
    link: Node<'_>,
    type_name: &str,
    context: &ModuleContext<'a>,
) -> Option<&'a Declaration> {
    // This only avoids parsing the value.
    if !link.has_name_in_code(type_name) {
        return None;
    }

    let tree = link.document().template_tree(link.value()?)?;
    let [root, name, _attribute] = reference_names(tree.expression())?[..] else { return None };
    if root != type_name {
        return None;
    }

    let resource = context.module.find_by_names(SymbolKind::Resource, &[root, name])?;
    context.module.is_reliable(resource).then_some(resource)
}

/// Returns the first instance of `entry` that adds to the list while `owner` sets the list too.
fn find_conflict<'a>(
    entry: &'a Declaration,
    owner: &'a Declaration,
    list: &InlineList,
    context: &ModuleContext<'a>,
) -> Option<ListConflict<'a>> {
    let items = context.sources().items(owner);
    let may_set_list = |item: &Node<'_>| item.is(list.name) || item.is("dynamic");
    if !items.iter().any(may_set_list) {
        return None;
    }

    let conflict_in = |instance: ScenarioInstance<'a>| {
        let owner = context.single_instance_in(owner, instance.id.scenario);
        let inline_item = *items.iter().find(|item| sets_list(**item, list.name, &owner))?;
        if !adds_to(list, &instance, context) {
            return None;
        }
        Some(ListConflict { entry: instance, inline_item })
    };

    // A conflict for all inputs is preferred. Otherwise, each scenario is tried, which is one set of known inputs.
    if let Some(conflict) = conflict_in(context.for_all_inputs(entry)) {
        return Some(conflict);
    }
    let scenarios = context.scenarios_of(owner).chain(context.scenarios_of(entry));
    scenarios.flat_map(|scenario| context.instances_in(entry, scenario)).find_map(conflict_in)
}

/// Checks whether an item of `owner` certainly sets the list `name`. An empty list counts, since it removes all
/// entries, but a `dynamic` block without elements does not.
fn sets_list(item: Node<'_>, name: &str, owner: &ScenarioInstance<'_>) -> bool {
    if item.is(name) {
        return item.is_block() || owner.value_of(item).is_never_null();
    }

    item.dynamic_blocks().filter(|dynamic| dynamic.label.text == name).any(|dynamic| {
        let element_count =
            dynamic.for_each().and_then(|for_each| owner.value_of(for_each).length());
        element_count.is_some_and(|count| count > 0)
    })
}

/// Checks whether an instance of a separate resource certainly adds to `list`.
fn adds_to(list: &InlineList, entry: &ScenarioInstance<'_>, context: &ModuleContext<'_>) -> bool {
    let Some(EntryCondition { argument, value: expected }) = list.only_if else { return true };
    match context.argument_key(entry, argument) {
        Some(ArgumentKey::Value(value)) => value == expected,
        // A flag such as the `egress` of `aws_network_acl_rule` is false by default.
        Some(ArgumentKey::Unset) => expected == "false",
        _ => false,
    }
}
