//! The functions that `function` blocks define.
//!
//! ```hcl
//! function "tag" {
//!   params = [name, version]
//!   result = "${name}:${version}"
//! }
//! ```

use super::{BAKE, FUNCTION};
use crate::languages::table_checker::{AttributeCall, TableChecker, TableItem, failure};
use crate::messages::{invalid_call, unknown_function};
use crate::semantic::types::TypeProblem;
use crate::span::Span;

/// The attributes of a function that declare parameters.
const PARAMETER_ATTRIBUTES: [&str; 3] = ["params", "variadic_params", "variadic_param"];

/// Reports quoted parameters, as in `params = ["name"]`. Only JSON needs the quotes.
pub(super) fn check_parameters<'a>(checker: &mut TableChecker<'a>, function: TableItem<'a>) {
    let Some(params) = function.attribute("params") else { return };
    if function.node.is_json() {
        return;
    }

    if parameters_in(params).iter().any(|parameter| parameter.starts_with('"')) {
        checker.report_invalid(params, "names without quotes");
    }
}

/// Checks whether a block is a function with a parameter of this name.
pub(super) fn has_parameter(block: TableItem<'_>, name: &str) -> bool {
    PARAMETER_ATTRIBUTES
        .iter()
        .filter_map(|attribute| block.attribute(attribute))
        .flat_map(parameters_in)
        .any(|parameter| parameter.trim_matches('"') == name)
}

/// Returns the code of each parameter in an attribute, which has a list of names or a single name.
fn parameters_in(attribute: TableItem<'_>) -> Vec<&str> {
    let values = attribute.node.elements().unwrap_or_else(|| Vec::from_iter(attribute.value()));
    values.iter().map(|value| attribute.node.text(value.span())).collect()
}

/// Checks a call. Returns `true` if the call must not be checked against the table of built-in functions.
pub(super) fn check_call<'a>(
    checker: &mut TableChecker<'a>,
    call: AttributeCall<'_, 'a>,
    problems: &mut Vec<TypeProblem>,
) -> bool {
    let name = call.function();
    if BAKE.functions.get(name).is_some() {
        // If a block defines the function too, the version of Bake decides which definition applies.
        return !checker.names.find(&FUNCTION, name).is_empty();
    }

    let name_span = Span::new(0, name.len()).shifted(call.span.start);
    let is_undefined = checker.add_use(&FUNCTION, name, call.attribute, name_span).is_some();
    if is_undefined {
        // Without a similar `function` block, inference reports the call against the built-in functions.
        let user_functions = checker.names.defined(&FUNCTION);
        let Some(suggestion) = checker.similar_name_budget.similar_name(name, user_functions)
        else {
            return false;
        };
        problems.push(failure(unknown_function::unknown(name_span, name, Some(suggestion))));
        return true;
    }

    if let Some(id) = checker.definition(&FUNCTION, name, call.attribute.file) {
        problems.extend(check_argument_count(call, checker.defining_item(id)));
    }
    true
}

fn check_argument_count(
    call: AttributeCall<'_, '_>,
    function: TableItem<'_>,
) -> Option<TypeProblem> {
    // The number of arguments in `tag(arguments...)` is not known.
    let arguments = &call.expression.args;
    if arguments.expand_final() {
        return None;
    }

    let parameters = parameters_in(function.attribute("params")?);
    let is_variadic = function.children().any(|item| item.name().starts_with("variadic"));
    let min = parameters.len();
    let max = if is_variadic { None } else { Some(min) };
    if arguments.len() >= min && max.is_none_or(|max| arguments.len() <= max) {
        return None;
    }

    let name = call.function();
    let signature = format!("{name}({})", parameters.join(", "));
    let diagnostic =
        invalid_call::argument_count(call.span, name, &signature, (min, max), arguments.len());
    Some(failure(diagnostic))
}
