//! Conditionals in Rootform sources.
//!
//! Most attributes take a constant string, which a conditional may compute. `where` and `assert` accept no conditional
//! at all, so there the fix also removes an error.

use super::diagnose_conditions;
use super::fixes::replacement_title;
use super::places::{ConditionPlace, DecidedConditional};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::bodies::SourceBody;
use crate::languages::rootform::passes::Source;
use crate::semantic::condition::has_more_than_its_value;
use crate::semantic::eval::{StaticFault, as_literal, source_string};
use crate::syntax::document::PlainText;
use crate::syntax::document::{Document, ValueRef, ValueTree};
use crate::syntax::parse::{span_in_tree, unwrapped, without_parentheses};
use crate::text::shorten;
use std::cell::OnceCell;
use std::ptr;

/// The attributes that take a condition.
const CONDITIONS: [&str; 2] = ["where", "assert"];

/// The attributes that take references or paths, in which no fix can make a conditional valid.
const REFERENCES: [&str; 6] = ["as", "to", "via", "by", "concept", "rules"];

pub(super) fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let document = source.document;
    if document.is_json() {
        check_json(source, out);
        return;
    }

    document.expressions(PlainText::None).visit_trees_with(&["?", "%{", "%{~"], |tree| {
        let Some(attribute) = document.attribute_at(tree.span_of(tree.expression())) else {
            return;
        };
        let name = attribute.name();

        if CONDITIONS.contains(&&*name) {
            check_condition(document, tree, out);
        } else if !REFERENCES.contains(&&*name) {
            check_string(document, tree, out);
        }
    });
}

/// Checks the conditions of a JSON source. Its other strings are never evaluated.
fn check_json(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let text = source.document.text();

    for (attribute, _) in source.bodies().iter().flat_map(SourceBody::attributes) {
        // The search for `?` only saves parsing.
        if CONDITIONS.contains(&&*attribute.name.text)
            && let ValueRef::Json(value) = attribute.value
            && let Some(string) = value.as_string()
            && string.value(text).contains('?')
            && let Some(tree) = ValueTree::of_template(text, string)
        {
            check_condition(source.document, &tree, out);
        }
    }
}

fn check_condition(document: Document<'_>, tree: &ValueTree<'_>, out: &mut Vec<Diagnostic>) {
    diagnose_conditions(document, tree, &OnceCell::from(false), &mut |_, diagnostic| {
        out.push(diagnostic);
    });
}

/// Checks the value of an attribute that takes a constant string.
fn check_string(document: Document<'_>, tree: &ValueTree<'_>, out: &mut Vec<Diagnostic>) {
    diagnose_conditions(
        document,
        tree,
        &OnceCell::from(false),
        &mut |condition, mut diagnostic| {
            if let ConditionPlace::Conditional(decided) = &condition.place {
                if let Some(fix) = replace_with_literal(tree, decided) {
                    diagnostic.set_fix(fix);
                } else if !is_valid_alone(tree, decided) {
                    diagnostic.replace_fix_with_help();
                }
            }
            out.push(diagnostic);
        },
    );
}

/// Returns the fix that replaces a whole value with its string, if the value is the conditional and has neither
/// comments nor a mistake.
fn replace_with_literal(tree: &ValueTree<'_>, decided: &DecidedConditional<'_>) -> Option<Fix> {
    let is_whole_value =
        ptr::eq(unwrapped(tree.expression()), without_parentheses(decided.enclosed));
    if !is_whole_value || has_more_than_its_value(tree.expression(), tree.source()) {
        return None;
    }

    let string = source_string(tree.source()).ok()?;
    if string.contains(['\n', '\r']) {
        return None;
    }

    let literal = as_literal(tree.expression(), tree.source(), &string)?;
    let value = tree.span_of(tree.expression());
    Some(Fix::safe(replacement_title(&shorten(&literal)), [Edit::replace(value, literal)]))
}

/// Checks whether the branch that is taken is a constant without the conditional.
fn is_valid_alone(tree: &ValueTree<'_>, decided: &DecidedConditional<'_>) -> bool {
    let branch = &tree.source()[span_in_tree(decided.taken).range()];
    matches!(source_string(branch), Ok(_) | Err(StaticFault::NotString { .. }))
}
