//! The references whose values an expression passes on unchanged, as its result or as parts of that.

use super::functions::{Property, STANDARD_FUNCTIONS};
use crate::syntax::parse::{step_name, unwrapped};
use hcl_edit::expr::{Expression, ForExpr, ObjectKey};

/// The names in a reference. For `var.db.users[0].key`, its fields are `var`, `db`, `users` and `key`.
pub(crate) struct Passed<'e> {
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
) -> Vec<Passed<'e>> {
    let wanted_in = |inner| passed_references(inner, is_wanted);
    let all_in = |inner| passed_references(inner, ALL_KEYS);

    match unwrapped(expr) {
        Expression::Variable(root) => {
            vec![Passed { root: root.as_str(), name: None, attribute: None, last: None }]
        }
        Expression::Traversal(traversal) => {
            let step = |index: usize| step_name(traversal.operators.get(index)?);
            match unwrapped(&traversal.expr).as_variable() {
                Some(root) => {
                    let last = traversal.operators.iter().rev().find_map(|step| step_name(step));
                    vec![Passed { root: root.as_str(), name: step(0), attribute: step(1), last }]
                }
                None => all_in(&traversal.expr),
            }
        }
        Expression::Conditional(choice) => {
            [&choice.true_expr, &choice.false_expr].into_iter().flat_map(wanted_in).collect()
        }
        Expression::Array(elements) => elements.iter().flat_map(wanted_in).collect(),
        Expression::Object(items) => {
            let wanted = items.iter().filter(|(key, _)| name_of(key).is_none_or(is_wanted));
            wanted.flat_map(|(_, value)| all_in(value.expr())).collect()
        }
        Expression::ForExpr(each) if each.key_expr.is_some() => passed_by_loop(each, ALL_KEYS),
        Expression::ForExpr(each) => passed_by_loop(each, is_wanted),
        Expression::FuncCall(call) => {
            let has = |property| STANDARD_FUNCTIONS.is(&call.name.name, property);
            if has(Property::Passing) || has(Property::Collecting) {
                call.args.iter().flat_map(wanted_in).collect()
            } else if has(Property::Selecting) {
                // The second argument is the key.
                let candidates = [call.args.get(0), call.args.get(2)];
                candidates.into_iter().flatten().flat_map(all_in).collect()
            } else {
                Vec::new()
            }
        }
        _ => Vec::new(),
    }
}

/// Returns what the body of a loop passes on. Its collection takes the place of the current element.
fn passed_by_loop<'e>(each: &'e ForExpr, is_wanted: KeyFilter<'_>) -> Vec<Passed<'e>> {
    let mut passed = passed_references(&each.value_expr, is_wanted);
    let elements = passed.extract_if(.., |found| found.root == each.intro.value_var.as_str());
    if elements.count() > 0 {
        passed.extend(passed_references(&each.intro.collection_expr, ALL_KEYS));
    }
    passed
}

/// Returns `None` for a computed key.
fn name_of(key: &ObjectKey) -> Option<&str> {
    match key {
        ObjectKey::Ident(name) => Some(name.as_str()),
        ObjectKey::Expression(expr) => expr.as_str(),
    }
}
