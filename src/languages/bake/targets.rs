//! Targets and groups: their names and their references to each other.

use super::{BAKE, TARGET, matrix, platforms, tags};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::interface::cycles::find_cycles;
use crate::languages::table_checker::{
    TableChecker, TableItem, WrittenString, failure, has_placeholder, named_step,
};
use crate::messages::{invalid_label, invalid_reference, reference_cycle, unknown_attribute};
use crate::schema::match_body::names;
use crate::semantic::types::{StepAccess, Type, TypeProblem, ValueReference};
use crate::span::Span;
use crate::text::is_ascii_name_part;

/// Attributes whose elements are strings or objects.
const LISTS: [&str; 7] = ["attest", "cache-from", "cache-to", "output", "policy", "secret", "ssh"];

/// The description of the names that [`is_valid_name`] accepts.
pub(super) const NAME_RULE: &str = "only letters, digits, `_` and `-`";

/// The GitHub action of this name writes its target to a file of its own.
const METADATA_ACTION: &str = "docker-metadata-action";

/// Checks a `target` or a `group` block.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) {
    if let Some(label) = block.labels().first()
        && !is_valid_name(&label.text)
        && !has_placeholder(&label.text)
    {
        let reason = format!("{NAME_RULE} are allowed");
        checker.report_structure(block, invalid_label::invalid_name(label, block.name(), &reason));
    }

    matrix::check(checker, block);

    for attribute in block.children().filter(|item| item.rules.is_some()) {
        match attribute.name() {
            "targets" | "inherits" => check_target_list(checker, attribute),
            "contexts" => check_contexts(checker, attribute),
            "platforms" => platforms::check(checker, attribute),
            "tags" => tags::check(checker, attribute),
            name if LISTS.contains(&name) => {
                checker.expect_kind(attribute, Type::is_sequence, "a list");
            }
            _ => {}
        }
    }
}

pub(super) fn is_valid_name(name: &str) -> bool {
    name.chars().all(is_ascii_name_part)
}

/// Checks the names in `targets = ["app", "db"]` or `inherits = ["base"]`.
fn check_target_list<'a>(checker: &mut TableChecker<'a>, attribute: TableItem<'a>) {
    for string in checker.strings(attribute) {
        let Some(name) = exact_text(&string) else {
            checker.names.add_computed(&TARGET, attribute.file, string.span);
            continue;
        };

        if let Some(diagnostic) = add_use(checker, attribute, name, string.span) {
            checker.report(attribute, diagnostic);
        }
    }
}

/// Checks the names in `contexts = { base = "target:base" }`, which the target depends on.
fn check_contexts<'a>(checker: &mut TableChecker<'a>, attribute: TableItem<'a>) {
    for string in checker.strings(attribute) {
        let Some(context) = exact_text(&string) else {
            checker.names.add_computed(&TARGET, attribute.file, string.span);
            continue;
        };
        let Some(name) = context.strip_prefix("target:") else { continue };

        if let Some(diagnostic) = add_use(checker, attribute, name, string.span) {
            checker.report(attribute, diagnostic);
        } else if let Some(id) = checker.definition(&TARGET, name, attribute.file) {
            checker.add_dependency(attribute, id, string.span);
        }
    }
}

/// Returns the text of a string if it is known and has no wildcard.
fn exact_text(string: &WrittenString) -> Option<&str> {
    string.text.as_deref().filter(|text| !text.contains(['*', '?']))
}

/// Reports the cycles of `inherits`. They are warnings, since Bake accepts them.
pub(super) fn check_inheritance(checker: &mut TableChecker<'_>) {
    let ids = 0..checker.names.definitions.len();
    let parents: Vec<_> = ids.clone().map(|id| inherited_targets(checker, id)).collect();

    for cycle in find_cycles(ids, |id| parents[id].iter().copied()) {
        let addresses = checker.names.addresses(&cycle.vertices);
        let diagnostic = reference_cycle::cycle(cycle.edge, &addresses);
        checker.report(checker.defining_item(cycle.vertices[0]), diagnostic.likely_mistake());
    }
}

/// Returns the definitions that a definition inherits from, each with the span of its name in `inherits`.
fn inherited_targets(checker: &mut TableChecker<'_>, id: usize) -> Vec<(usize, Span)> {
    let Some(inherits) = checker.defining_item(id).attribute("inherits") else { return Vec::new() };

    let mut parents = Vec::new();
    for WrittenString { text, span } in checker.strings(inherits) {
        if let Some(name) = text
            && let Some(parent) = checker.definition(&TARGET, &name, inherits.file)
        {
            parents.push((parent, span));
        }
    }
    parents
}

/// Reports `target["app"]`, `target[key]`, and a bare `target`. Bake looks for the name before it evaluates anything, so
/// neither `try` nor a condition helps.
pub(super) fn check_form<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
) {
    if reference.steps.first().is_some_and(|step| matches!(step.access, StepAccess::Attribute(_))) {
        return;
    }

    // The key of a loop can be known too, but has several values.
    let name = named_step(reference, 0)
        .filter(|step| {
            attribute.node.text(step.span).trim_matches(['[', ']']) == format!("\"{}\"", step.name)
        })
        .map(|step| step.name)
        .filter(|name| hcl_edit::Ident::try_new(*name).is_ok());
    let diagnostic =
        invalid_reference::block_without_name(reference.span_to(1), reference.root, name);
    checker.report(attribute, diagnostic);
}

/// Checks a reference such as `target.app.tags`.
pub(super) fn check_reference<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) {
    // target[key]
    let Some(target) = named_step(reference, 0) else {
        checker.names.add_computed(&TARGET, attribute.file, reference.span);
        return;
    };

    if let Some(diagnostic) = add_use(checker, attribute, target.name, target.span) {
        problems.push(failure(diagnostic));
    }

    let selected = named_step(reference, 1);
    if let Some(selected) = selected
        && let Some(id) = checker.definition(&TARGET, target.name, attribute.file)
        && let Some(body) = checker.defining_item(id).body
    {
        let attribute_names = names(BAKE.body(body), false);
        if !attribute_names.contains(&selected.name) {
            let diagnostic = unknown_attribute::missing_in_object(
                selected.span,
                selected.name,
                &attribute_names,
            );
            problems.push(failure(error_if_typo(diagnostic)));
        }
    }

    // With `target.app` or `target.app.name`, the name of the target becomes a value.
    if selected.is_none_or(|selected| selected.name == "name") {
        checker.names.add_computed(&TARGET, attribute.file, reference.span);
    }
}

/// Records a use of a target. Returns a diagnostic if nothing defines it.
fn add_use<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    name: &str,
    span: Span,
) -> Option<Diagnostic> {
    let diagnostic = checker.add_use(&TARGET, name, attribute, span)?;
    if name == METADATA_ACTION || matrix::may_produce(checker, name) {
        return None;
    }
    Some(error_if_typo(diagnostic))
}

/// Makes the diagnostic of an unknown name a warning, unless it suggests a similar name. Other files and
/// versions can have more names, so only a typo is certainly wrong.
fn error_if_typo(diagnostic: Diagnostic) -> Diagnostic {
    let severity = Severity::error_if(diagnostic.fix.is_some());
    diagnostic.at_most(severity)
}
