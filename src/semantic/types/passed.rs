//! The references whose values an expression passes on unchanged, as its result or as parts of its result.
//!
//! ```hcl
//! password = var.override != null ? var.override : try(var.db.password, "") # passes on both variables
//! ```

use super::functions::{FunctionProperty, STANDARD_FUNCTIONS};
use crate::syntax::parse::{step_name, unwrapped};
use hcl_edit::expr::{Expression, ForExpr, FuncCall, ObjectKey, Traversal};

/// The names in a reference. For `var.db.users[0].key`, its fields are `var`, `db`, `users` and `key`.
pub(crate) struct PassedReference<'e> {
    pub(crate) root: &'e str,
    pub(crate) name: Option<&'e str>,
    pub(crate) attribute: Option<&'e str>,
    pub(crate) last: Option<&'e str>,
}

/// Decides which attributes of an object, or of the objects in a list, are of interest.
type KeyFilter<'a> = &'a dyn Fn(&str) -> bool;

const ALL_KEYS: KeyFilter<'static> = &|_| true;

/// Returns the references that an expression passes on. In objects, only the attributes that `is_wanted` accepts count.
pub(crate) fn passed_references<'e>(
    expr: &'e Expression,
    is_wanted: KeyFilter<'_>,
) -> Vec<PassedReference<'e>> {
    let passed_by = |part| passed_references(part, is_wanted);

    match unwrapped(expr) {
        Expression::Variable(root) => {
            vec![PassedReference { root: root.as_str(), name: None, attribute: None, last: None }]
        }
        Expression::Traversal(traversal) => passed_by_traversal(traversal),
        Expression::Conditional(conditional) => [&conditional.true_expr, &conditional.false_expr]
            .into_iter()
            .flat_map(passed_by)
            .collect(),
        Expression::Array(elements) => elements.iter().flat_map(passed_by).collect(),
        Expression::Object(items) => items
            .iter()
            .filter(|(key, _)| literal_name(key).is_none_or(is_wanted))
            .flat_map(|(_, value)| passed_references(value.expr(), ALL_KEYS))
            .collect(),
        // The keys in `{ for … : key => value }` are computed, so any of them may be wanted.
        Expression::ForExpr(for_expr) if for_expr.key_expr.is_some() => {
            passed_by_loop(for_expr, ALL_KEYS)
        }
        Expression::ForExpr(for_expr) => passed_by_loop(for_expr, is_wanted),
        Expression::FuncCall(call) => passed_by_call(call, is_wanted),
        _ => Vec::new(),
    }
}

fn passed_by_traversal(traversal: &Traversal) -> Vec<PassedReference<'_>> {
    // `merge(var.a, var.b).password` passes on a part of whatever the call passes on.
    let Some(root) = unwrapped(&traversal.expr).as_variable() else {
        return passed_references(&traversal.expr, ALL_KEYS);
    };

    let name_at = |index: usize| step_name(traversal.operators.get(index)?);
    let last = traversal.operators.iter().rev().find_map(|step| step_name(step));
    vec![PassedReference { root: root.as_str(), name: name_at(0), attribute: name_at(1), last }]
}

/// Returns the references that the body of a loop passes on. The collection takes the place of the loop variable,
/// so `[for user in var.users : user.key]` passes on `var.users`.
fn passed_by_loop<'e>(for_expr: &'e ForExpr, is_wanted: KeyFilter<'_>) -> Vec<PassedReference<'e>> {
    let variable = for_expr.intro.value_var.as_str();
    let mut references = passed_references(&for_expr.value_expr, is_wanted);

    if references.iter().any(|reference| reference.root == variable) {
        references.retain(|reference| reference.root != variable);
        references.extend(passed_references(&for_expr.intro.collection_expr, ALL_KEYS));
    }
    references
}

fn passed_by_call<'e>(call: &'e FuncCall, is_wanted: KeyFilter<'_>) -> Vec<PassedReference<'e>> {
    let Some(function) = STANDARD_FUNCTIONS.called_by(call) else { return Vec::new() };

    if function.is(FunctionProperty::Passing) || function.is(FunctionProperty::Collecting) {
        return call
            .args
            .iter()
            .flat_map(|argument| passed_references(argument, is_wanted))
            .collect();
    }

    // `lookup(map, key, default)` does not pass on its key.
    if function.is(FunctionProperty::Selecting) {
        let sources = [call.args.get(0), call.args.get(2)].into_iter().flatten();
        return sources.flat_map(|source| passed_references(source, ALL_KEYS)).collect();
    }
    Vec::new()
}

/// Returns the name in a key, or `None` if the key is computed.
fn literal_name(key: &ObjectKey) -> Option<&str> {
    match key {
        ObjectKey::Ident(name) => Some(name.as_str()),
        ObjectKey::Expression(expr) => expr.as_str(),
    }
}
