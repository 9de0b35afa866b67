//! Targets and groups: their names, matrices and references to each other.

use crate::bake::TARGET;
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_label, missing_companion, unknown_attribute, wrong_type};
use crate::span::Span;
use crate::table_checker::{Checker, Node, failure, has_placeholder, step};
use crate::types::{Problem, Reference, Type};

/// Attributes whose elements are strings or objects.
const LISTS: [&str; 7] = ["attest", "cache-from", "cache-to", "output", "policy", "secret", "ssh"];

pub(crate) fn check(checker: &mut Checker<'_>) {
    for block in checker.tree.top_level().filter(|it| matches!(it.name(), "target" | "group")) {
        let is_valid = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
        if let Some(label) = block
            .labels()
            .first()
            .filter(|it| !it.text.chars().all(is_valid) && !has_placeholder(&it.text))
        {
            checker.report_structure(
                block,
                invalid_label::invalid_name(
                    label,
                    block.name(),
                    "only letters, digits, `_` and `-` are allowed",
                ),
            );
        }
        matrix(checker, block);
        for at in block.children().filter(|it| it.rules.is_some()) {
            match at.name() {
                "targets" | "inherits" => names(checker, at, ""),
                "contexts" => names(checker, at, "target:"),
                name if LISTS.contains(&name) => {
                    checker.expect_kind(at, Type::is_sequence, "a list");
                }
                _ => {}
            }
        }
    }
}

fn matrix<'a>(checker: &mut Checker<'a>, block: Node<'a>) {
    let name = block.attribute("name");
    let Some(matrix) = block.attribute("matrix") else {
        if let Some(name) = name {
            checker.report_structure(
                name,
                missing_companion::missing(name.key().span, "name", "matrix"),
            );
        }
        return;
    };
    checker.expect_kind(matrix, Type::is_keyed, "an object");
    for field in checker.type_of(matrix).fields().unwrap_or_default() {
        if field.of.is_primitive() {
            checker.report_structure(
                matrix,
                wrong_type::mismatch(
                    matrix.span(),
                    &field.name,
                    &field.of.instead_of("a list"),
                    None,
                ),
            );
        } else if name.is_none() && field.of.length() > Some(1) {
            checker.report_structure(
                matrix,
                missing_companion::missing(matrix.key().span, "matrix", "name"),
            );
        }
    }
}

/// Checks the strings of an attribute that name a target after `prefix`.
fn names<'a>(checker: &mut Checker<'a>, at: Node<'a>, prefix: &str) {
    for (text, span) in checker.strings(at) {
        let Some(text) = text.filter(|it| !it.contains(['*', '?'])) else {
            checker.names.computed.push((TARGET.noun, at.file, span));
            continue;
        };
        let Some(name) = text.strip_prefix(prefix) else { continue };
        if let Some(found) = refer(checker, at, name, span) {
            checker.report(at, found);
        } else if let Some(id) =
            checker.definition(&TARGET, name, at.file).filter(|_| !prefix.is_empty())
        {
            checker.depend(at, id, span);
        }
    }
}

/// Checks a reference such as `target.app.tags`.
pub(crate) fn reference<'a>(
    checker: &mut Checker<'a>,
    at: Node<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    if let Some((name, span)) = step(reference, 0) {
        problems.extend(refer(checker, at, name, span).map(failure));
    }
    if let Some((block, (name, span))) = step(reference, 0).zip(step(reference, 1))
        && let Some(id) = checker.definition(&TARGET, block.0, at.file)
        && let Some(body) = checker.defining(id).body
    {
        let known =
            crate::schema::match_body::names(checker.tool.schema.root().0.body(body), false);
        if !known.contains(&name) {
            let found = unknown_attribute::of_object(span, name, &known);
            problems.push(failure(Diagnostic { mild: found.fix.is_none(), ..found }));
        }
    }
    // The name of the target becomes a value.
    if step(reference, 0).and(step(reference, 1)).is_none_or(|it| it.0 == "name") {
        checker.names.computed.push((TARGET.noun, at.file, reference.span));
    }
}

fn refer<'a>(
    checker: &mut Checker<'a>,
    at: Node<'a>,
    name: &str,
    span: Span,
) -> Option<Diagnostic> {
    let found = checker.refer(&TARGET, name, at, span)?;
    // A matrix makes targets whose names start and end like its template.
    let may_make = |template: Node<'_>| {
        let Some(text) =
            template.text(template.span()).strip_prefix('"').and_then(|it| it.strip_suffix('"'))
        else {
            return true;
        };
        let (start, end) = (text.split(['$', '%']).next(), text.rsplit('}').next());
        template.expression().is_some_and(hcl_edit::expr::Expression::is_conditional)
            || (name.starts_with(start.unwrap_or_default())
                && name.ends_with(end.unwrap_or_default()))
    };
    let find = || checker.tree.top_level().filter_map(|it| it.attribute("name")).collect();
    let is_made = checker.name_templates.get_or_insert_with(find).iter().copied().any(may_make);
    // The GitHub action of this name writes the target to a file of its own.
    (name != "docker-metadata-action" && !is_made)
        .then(|| Diagnostic { mild: found.fix.is_none(), ..found })
}
