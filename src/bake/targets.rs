//! Targets and groups: their names and their references to each other.

use super::{BAKE, TARGET, matrix, platforms};
use crate::analysis::cycles::find_cycles;
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{invalid_label, reference_cycle, unknown_attribute};
use crate::schema::match_body::names;
use crate::span::Span;
use crate::table_checker::{Checker, Item, WrittenString, failure, has_placeholder, named_step};
use crate::types::{Problem, Reference, Type};

/// Attributes whose elements are strings or objects.
const LISTS: [&str; 7] = ["attest", "cache-from", "cache-to", "output", "policy", "secret", "ssh"];

pub(super) const NAME_RULE: &str = "only letters, digits, `_` and `-`";

pub(super) fn is_valid_name(name: &str) -> bool {
    name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-'))
}

/// Checks a `target` or a `group` block.
pub(super) fn check<'a>(checker: &mut Checker<'a>, block: Item<'a>) {
    if let Some(label) = block.labels().first()
        && !is_valid_name(&label.text)
        && !has_placeholder(&label.text)
    {
        let reason = &format!("{NAME_RULE} are allowed");
        checker.report_structure(block, invalid_label::invalid_name(label, block.name(), reason));
    }
    matrix::check(checker, block);
    for attribute in block.children().filter(|item| item.rules.is_some()) {
        match attribute.name() {
            "targets" | "inherits" => check_names(checker, attribute, ""),
            "contexts" => check_names(checker, attribute, "target:"),
            "platforms" => platforms::check(checker, attribute),
            name if LISTS.contains(&name) => {
                checker.expect_kind(attribute, Type::is_sequence, "a list");
            }
            _ => {}
        }
    }
}

/// Reports the cycles of `inherits`, which Bake accepts.
pub(super) fn check_inheritance(checker: &mut Checker<'_>) {
    let mut parents = vec![Vec::new(); checker.names.definitions.len()];
    for (id, own) in parents.iter_mut().enumerate() {
        let Some(inherits) = checker.defining(id).attribute("inherits") else { continue };
        for WrittenString { text, span } in checker.strings(inherits) {
            own.extend(
                text.and_then(|name| checker.definition(&TARGET, &name, inherits.file))
                    .map(|id| (id, span)),
            );
        }
    }
    for cycle in find_cycles(0..parents.len(), |id| parents[id].iter().copied()) {
        let address = |id: &usize| checker.names.definitions[*id].mention.address();
        let addresses: Vec<_> = cycle.vertices.iter().map(address).collect();
        checker.report(
            checker.defining(cycle.vertices[0]),
            reference_cycle::cycle(cycle.edge, &addresses).warning(),
        );
    }
}

/// Checks the strings of an attribute that name a target after `prefix`.
fn check_names<'a>(checker: &mut Checker<'a>, attribute: Item<'a>, prefix: &str) {
    for WrittenString { text, span } in checker.strings(attribute) {
        let Some(text) = text.filter(|text| !text.contains(['*', '?'])) else {
            checker.names.add_computed(&TARGET, attribute.file, span);
            continue;
        };
        let Some(name) = text.strip_prefix(prefix) else { continue };
        if let Some(unknown) = add_use(checker, attribute, name, span) {
            checker.report(attribute, unknown);
        } else if !prefix.is_empty()
            && let Some(id) = checker.definition(&TARGET, name, attribute.file)
        {
            checker.add_dependency(attribute, id, span);
        }
    }
}

/// Checks a reference such as `target.app.tags`.
pub(super) fn check_reference<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    let target = named_step(reference, 0);
    let selected = target.and(named_step(reference, 1));
    if let Some(target) = target {
        problems.extend(add_use(checker, attribute, target.name, target.span).map(failure));
    }
    if let Some((target, selected)) = target.zip(selected)
        && let Some(id) = checker.definition(&TARGET, target.name, attribute.file)
        && let Some(body) = checker.defining(id).body
        && let known = names(BAKE.body(body), false)
        && !known.contains(&selected.name)
    {
        let unknown = unknown_attribute::of_object(selected.span, selected.name, &known);
        problems.push(failure(error_if_typo(unknown)));
    }
    // The name of the target becomes a value.
    if selected.is_none_or(|selected| selected.name == "name") {
        checker.names.add_computed(&TARGET, attribute.file, reference.span);
    }
}

/// Other files and versions can have more names, so only one with a similar name is certainly wrong.
fn error_if_typo(unknown: Diagnostic) -> Diagnostic {
    let severity = Severity::error_if(unknown.fix.is_some());
    unknown.at_most(severity)
}

/// Records a use of a target. Returns a diagnostic if nothing defines it.
fn add_use<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    name: &str,
    span: Span,
) -> Option<Diagnostic> {
    let unknown = checker.add_use(&TARGET, name, attribute, span)?;
    let find_templates =
        || checker.unit.top_level().filter_map(|block| block.attribute("name")).collect();
    let templates = checker.name_templates.get_or_insert_with(find_templates);
    let is_from_matrix = templates.iter().any(|template| may_produce(*template, name));
    // The GitHub action of this name writes the target to a file of its own.
    (name != "docker-metadata-action" && !is_from_matrix).then(|| error_if_typo(unknown))
}

/// Checks whether the `name` of a matrix may produce a target, whose name starts and ends like it.
fn may_produce(template: Item<'_>, target: &str) -> bool {
    let written = template.node.text(template.span());
    let Some(text) = written.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) else {
        return true;
    };
    let start = text.split(['$', '%']).next().unwrap_or_default();
    let end = text.rsplit('}').next().unwrap_or_default();
    (target.starts_with(start) && target.ends_with(end))
        || template.node.tree().is_some_and(|tree| tree.expression().is_conditional())
}
