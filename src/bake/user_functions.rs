//! The functions that `function` blocks define.

use super::{BAKE, FUNCTION};
use crate::messages::{invalid_call, unknown_function};
use crate::span::Span;
use crate::table_checker::{Call, Checker, Item, failure};
use crate::types::Problem;

/// Returns the names in an attribute of a function, as they are written.
fn written_names<'a>(function: Item<'a>, attribute: &str) -> Vec<&'a str> {
    let Some(attribute) = function.attribute(attribute) else { return Vec::new() };
    let names = attribute.node.elements().unwrap_or_else(|| Vec::from_iter(attribute.value()));
    names.iter().map(|name| function.node.text(name.span())).collect()
}

pub(super) fn has_parameter(block: Item<'_>, name: &str) -> bool {
    let attributes = ["params", "variadic_params", "variadic_param"].into_iter();
    let mut parameters = attributes.flat_map(|attribute| written_names(block, attribute));
    parameters.any(|parameter| parameter.trim_matches('"') == name)
}

pub(super) fn check_parameters<'a>(checker: &mut Checker<'a>, function: Item<'a>) {
    let has_quotes = written_names(function, "params").iter().any(|name| name.starts_with('"'));
    if has_quotes
        && !function.node.is_json()
        && let Some(list) = function.attribute("params")
    {
        checker.report_invalid(list, "names without quotes");
    }
}

/// Checks a call. Returns whether the table of built-in functions does not apply.
pub(super) fn check_call<'a>(
    checker: &mut Checker<'a>,
    call: Call<'_, 'a>,
    problems: &mut Vec<Problem>,
) -> bool {
    let name = call.function();
    if BAKE.functions.get(name).is_some() {
        // If a block defines it too, the version decides which one applies.
        return !checker.names.find(&FUNCTION, name).is_empty();
    }
    let name_span = Span::new(0, name.len()).shifted(call.span.start);
    let is_undefined = checker.add_use(&FUNCTION, name, call.attribute, name_span).is_some();
    if is_undefined {
        let suggestion = checker.searches.similar_name(name, checker.names.defined(&FUNCTION));
        if suggestion.is_some() {
            problems.push(failure(unknown_function::unknown(name_span, name, suggestion)));
        }
        return suggestion.is_some();
    }
    if let Some(id) = checker.definition(&FUNCTION, name, call.attribute.file) {
        problems.extend(check_argument_count(call, checker.defining(id)));
    }
    true
}

fn check_argument_count(call: Call<'_, '_>, function: Item<'_>) -> Option<Problem> {
    let arguments = &call.expression.args;
    if arguments.expand_final() || function.attribute("params").is_none() {
        return None;
    }
    let parameters = written_names(function, "params");
    let is_variadic = function.children().any(|item| item.name().starts_with("variadic"));
    let least = parameters.len();
    let most = (!is_variadic).then_some(least);
    if arguments.len() == least || (is_variadic && arguments.len() > least) {
        return None;
    }
    let signature = format!("{}({})", call.function(), parameters.join(", "));
    Some(failure(invalid_call::argument_count(
        call.span,
        call.function(),
        &signature,
        (least, most),
        arguments.len(),
    )))
}
