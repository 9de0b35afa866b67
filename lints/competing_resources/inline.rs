//! A list in a resource beside separate resources for its entries, such as the rules of a security group.

use super::NAME;
use super::table::{INLINE_LISTS, InlineList};
use crate::diagnostic::Diagnostic;
use crate::syntax::document::Node;
use crate::terraform::identifiers::reference_names;
use crate::terraform::ignore_changes::may_cover;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::{ArgumentKey, Instance, ModuleContext};

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    for entry in module.symbols(SymbolKind::Resource).filter(|entry| module.is_reliable(entry)) {
        let type_name = entry.symbol.type_name().unwrap_or_default();
        for list in INLINE_LISTS.iter().filter(|list| list.separate == type_name) {
            check_entry(entry, list, context);
        }
    }
}

/// Reports the separate resource `entry` if its owner also sets `list`.
fn check_entry<'a>(entry: &'a Declaration, list: &InlineList, context: &ModuleContext<'a>) {
    let Some(link) = context.argument(entry, list.link) else { return };
    let Some(owner) = linked_resource(link, list.owner, context) else { return };
    let is_ignored = |ignore_changes| may_cover(ignore_changes, list.name);
    if context.lifecycle(owner, "ignore_changes").is_some_and(is_ignored)
        || context.may_be_disabled(entry)
    {
        return;
    }

    let Some((instance, inline)) = find_conflict(entry, owner, list, context) else { return };
    let message =
        format!("this resource competes with `{}` of `{}`", list.name, owner.symbol.address);
    let diagnostic = Diagnostic::new(NAME, entry.header, message)
        .related_at(
            context.location(inline.file, inline.name_span(), entry.file),
            "each apply removes what is not listed here",
        )
        .help(format!("use either `{}` or `{}` for all entries", list.name, list.separate));
    context.report_in(instance.id, entry.file, diagnostic);
}

/// Returns the resource of a type whose attribute is the whole value of `link`.
fn linked_resource<'a>(
    link: Node<'_>,
    type_name: &str,
    context: &ModuleContext<'a>,
) -> Option<&'a Declaration> {
    if !link.has_name_in_code(type_name) {
        return None;
    }

    let tree = link.document().template_tree(link.value()?)?;
    let [found_type, name, _] = reference_names(tree.expression())?[..] else { return None };
    let resource = context.module.named(SymbolKind::Resource, &[found_type, name])?;
    (found_type == type_name && context.module.is_reliable(resource)).then_some(resource)
}

/// Returns an instance of `entry` for whose inputs `owner` sets the list, and the item that sets it.
fn find_conflict<'a>(
    entry: &'a Declaration,
    owner: &'a Declaration,
    list: &InlineList,
    context: &ModuleContext<'a>,
) -> Option<(Instance<'a>, Node<'a>)> {
    let items = context.sources().items(owner);
    let may_set_list = |item: &Node<'_>| item.is(list.name) || item.is("dynamic");
    if !items.iter().any(may_set_list) {
        return None;
    }

    let conflict = |instance: Instance<'a>| {
        let owner = context.in_scenario(owner, instance.id.scenario);
        let inline = items.iter().copied().find(|item| sets_list(*item, list.name, &owner))?;
        adds_to(list, &instance, context).then_some((instance, inline))
    };

    conflict(context.for_all_inputs(entry)).or_else(|| {
        let scenarios = context.scenarios_of(owner).chain(context.scenarios_of(entry));
        scenarios.flat_map(|scenario| context.instances_in(entry, scenario)).find_map(conflict)
    })
}

/// Checks whether an item of `owner` certainly sets the list `name`. An empty list counts, since it removes all
/// entries, but a `dynamic` block without elements does not.
fn sets_list(item: Node<'_>, name: &str, owner: &Instance<'_>) -> bool {
    if item.is(name) {
        return item.is_block() || owner.value_of(item).is_never_null();
    }

    item.dynamic_blocks().filter(|dynamic| dynamic.label.text == name).any(|dynamic| {
        dynamic.for_each().is_some_and(|for_each| owner.value_of(for_each).length() > Some(0))
    })
}

/// Checks whether an instance of a separate resource certainly adds to `list`.
fn adds_to(list: &InlineList, entry: &Instance<'_>, context: &ModuleContext<'_>) -> bool {
    let Some((argument, expected)) = list.only_if else { return true };
    match context.argument_key(entry, argument) {
        Some(ArgumentKey::Value(value)) => value == expected,
        Some(ArgumentKey::Unset) => expected == "false",
        _ => false,
    }
}
