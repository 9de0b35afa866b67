//! The matrix of a target, and the names that it produces.

use super::BAKE;
use super::targets::{NAME_RULE, is_valid_name};
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::messages::{invalid_value, missing_companion, wrong_type};
use crate::table_checker::{Checker, Item};
use crate::types::{
    Field, Functions, Problem, Reference, Scope, Type, infer_attribute, known_parts,
};
use foldhash::HashSet;

/// Maximum number of combinations whose names are checked.
const MAX_COMBINATIONS: usize = 256;

/// One value for each key of a matrix.
#[derive(Clone, Default)]
struct Combination<'a>(Vec<(&'a str, &'a Type)>);

impl Scope for Combination<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let found = self.0.iter().find(|(key, _)| *key == reference.root);
        (found.map_or(Type::UNKNOWN, |(_, value)| (*value).clone()), 0)
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&BAKE.functions)
    }
}

pub(super) fn check<'a>(checker: &mut Checker<'a>, block: Item<'a>) {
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
    let of = checker.type_of(matrix);
    for field in of.fields().unwrap_or_default() {
        let diagnostic = if field.of.is_primitive() {
            wrong_type::mismatch(matrix.span(), &field.name, &field.of.instead_of("a list"), None)
        } else if name.is_none() && field.of.length() > Some(1) {
            missing_companion::missing(matrix.key().span, "matrix", "name")
        } else {
            continue;
        };
        checker.report_structure(matrix, diagnostic);
    }

    let (Some(name), Some(keys)) = (name, of.fields()) else { return };
    let Some(lists) = keys.iter().map(|key| key.of.items()).collect::<Option<Vec<_>>>() else {
        return;
    };
    if lists.iter().any(|list| list.is_empty()) {
        return;
    }

    if lists.iter().map(|list| list.len()).fold(1, usize::saturating_mul) > MAX_COMBINATIONS {
        let reason = UncheckedValues::TooManyCombinations { limit: MAX_COMBINATIONS };
        checker.omissions.add(OmissionKind::Values, reason, block.label().map(str::to_owned));
    } else if let Some(expected) = fault_of_names(name, combinations(keys)) {
        checker.report(name, invalid_value::expected(name.span(), "name", &expected));
    }
}

/// Returns all ways to choose one element from the list of each key.
fn combinations(keys: &[Field]) -> Vec<Combination<'_>> {
    let mut all = vec![Combination::default()];
    for key in keys {
        let mut longer = Vec::new();
        for Combination(others) in &all {
            for value in key.of.parts() {
                longer.push(Combination([&others[..], &[(&*key.name, value)]].concat()));
            }
        }
        all = longer;
    }
    all
}

/// Returns what the attribute `name` should be, if one of its values is invalid or repeats.
fn fault_of_names(name: Item<'_>, combinations: Vec<Combination<'_>>) -> Option<String> {
    let mut seen = HashSet::default();
    for mut combination in combinations {
        let value = infer_attribute(&mut combination, name.node)?.of;
        if !value.text().is_none_or(|text| known_parts(text).all(is_valid_name)) {
            let found = value.as_str().map(|text| format!(", found `{text}`")).unwrap_or_default();
            return Some(format!("{NAME_RULE}{found}"));
        }
        if let Some(text) = value.as_str().filter(|text| !seen.insert((*text).to_owned())) {
            return Some(format!("another name for each combination, found `{text}` twice"));
        }
    }
    None
}
