//! Messages of `invalid-policy`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::text::{self, counted, grouped, listed};

/// Rootform's code.
pub(crate) const CODE: &str = "POLICY_INVALID";

const QUERY_HELP: &str = "write a query such as `exists(contexts(rf.context.network))`";

fn error(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code(CODE)
}

/// Reports an empty `message`.
pub(crate) fn empty_message(span: Span) -> Diagnostic {
    error(span, "`message` must not be empty".to_owned())
        .help("explain what to do if the policy fails")
}

/// Reports a `message` with more than `max` bytes.
pub(crate) fn long_message(span: Span, length: usize, max: usize) -> Diagnostic {
    let length = grouped(length);
    let max = grouped(max);
    error(span, format!("`message` must have at most {max} bytes, found {length}"))
}

/// Reports a `target` without `concept` and `rules`.
pub(crate) fn empty_target(span: Span) -> Diagnostic {
    error(span, "missing `concept` or `rules` in `target`".to_owned())
        .help("add an attribute such as `concept = rf.concept.subnet` or `rules = [aws.rule.vpc]`")
}

/// Reports an invalid dialect name. `example` is a valid name.
pub(crate) fn dialect(span: Span, name: &str, reason: &str, example: &str) -> Diagnostic {
    error(span, text::invalid("dialect name", name, reason))
        .help(format!("write the name of a dialect, such as `{example}`"))
}

/// Reports a number where a boolean is needed. `place` is an operator or `assert`.
pub(crate) fn non_boolean_operand(span: Span, place: &str) -> Diagnostic {
    // `!` binds more tightly than a comparison.
    let help = if place == "!" {
        "remove the `!`, and compare with `== 0`"
    } else {
        "add a comparison such as `>= 1`"
    };
    error(span, format!("expected a boolean for `{place}`, found a number")).help(help)
}

/// Reports a boolean where the operator needs a number.
pub(crate) fn non_numeric_operand(span: Span, operator: &str) -> Diagnostic {
    error(span, format!("expected a number for `{operator}`, found a boolean"))
        .help("use the boolean without a comparison, or count the links with `length(…)`")
}

/// Reports a comparison of a boolean with a number.
pub(crate) fn different_types(span: Span) -> Diagnostic {
    error(span, "cannot compare a boolean with a number".to_owned())
        .help("compare values of the same type")
}

/// The types that fit a place in an assertion.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExpectedOperand {
    Boolean,
    Number,
    Either,
}

impl ExpectedOperand {
    const fn noun(self) -> &'static str {
        match self {
            Self::Boolean => "a boolean",
            Self::Number => "a number",
            Self::Either => "a boolean or a number",
        }
    }
}

/// Reports a string. If it contains what is `expected`, the fix removes the quotes.
pub(crate) fn string_operand(span: Span, text: &str, expected: ExpectedOperand) -> Diagnostic {
    let diagnostic = error(span, format!("expected {}, found a string", expected.noun()));
    let fits_as_boolean = expected != ExpectedOperand::Number && matches!(text, "true" | "false");
    let fits_as_number = expected != ExpectedOperand::Boolean && text.parse::<u32>().is_ok();

    if fits_as_boolean || fits_as_number {
        diagnostic.fix(Fix::unquote(span, text))
    } else {
        diagnostic.help(QUERY_HELP)
    }
}

/// Reports a name or a reference where an assertion needs a value.
pub(crate) fn reference_as_value(
    span: Span,
    source: &str,
    expected: ExpectedOperand,
) -> Diagnostic {
    error(span, format!("expected {}, found `{source}`", expected.noun())).help(QUERY_HELP)
}

/// Reports a path such as `source.public` in an assertion, which cannot read attributes.
pub(crate) fn path_as_value(span: Span, source: &str, expected: ExpectedOperand) -> Diagnostic {
    reference_as_value(span, source, expected).help("test attributes with `where` in a rule")
}

/// Reports a query that is not an argument of `exists()` or `length()`.
pub(crate) fn bare_query(span: Span, function: &str) -> Diagnostic {
    error(span, format!("`{function}()` must be an argument of `exists()` or `length()`"))
}

/// Reports an unknown function.
pub(crate) fn unknown_function(name: &Name<'_>, functions: &[&str]) -> Diagnostic {
    let diagnostic = error(name.span, format!("unknown function `{}`", name.text));
    match similar_name(&name.text, functions) {
        Some(suggestion) => diagnostic.suggest(name.span, suggestion),
        None => diagnostic.help(format!("use {}", listed(functions, "or"))).with_name_remedy(
            "policy-function",
            &name.text,
            Some(name.span),
        ),
    }
}

/// The help for a `message` that refers to a name.
pub(crate) const CONSTANT_MESSAGE_HELP: &str =
    "messages are constant, so write the whole text in quotes, without variables or `${…}`";

/// Reports a wrong number of arguments. `needs` describes the arguments that the function takes.
pub(crate) fn arguments(span: Span, function: &str, needs: &str, count: usize) -> Diagnostic {
    let given = if count == 0 { "no arguments".to_owned() } else { counted(count, "argument") };
    error(span, format!("`{function}()` needs {needs}; found {given}"))
}

/// Reports arguments that are expanded with `...`.
pub(crate) fn expanded(span: Span, function: &str) -> Diagnostic {
    error(span, format!("`...` is not supported in `{function}()`")).help("list the arguments")
}

/// Reports parentheses around an argument.
pub(crate) fn parentheses(span: Span) -> Diagnostic {
    error(span, "unexpected parentheses around an argument".to_owned())
        .help("remove the parentheses")
}

/// Reports an argument of `exists()` or `length()` that is not a query.
pub(crate) fn not_a_query(span: Span, function: &str, found: &str) -> Diagnostic {
    error(span, format!("expected a query in `{function}()`, found {found}"))
        .help("call `contexts()`, `relations()` or `contributions()`")
}

/// Reports the closing parenthesis in `length(q >= 1)`, which belongs before the `operator`.
pub(crate) fn late_parenthesis(span: Span, operator: &str) -> Diagnostic {
    error(span, "expected a query in `length()`, found a comparison".to_owned())
        .help(format!("move this `)` before `{operator}`"))
}

/// Reports a `reference` that is passed to `function` directly, and not to the `query` for its kind.
pub(crate) fn missing_query(
    span: Span,
    function: &str,
    query: &str,
    reference: &str,
) -> Diagnostic {
    not_a_query(span, function, &format!("`{reference}`"))
        .help(format!("write `{function}({query}({reference}))`"))
}
