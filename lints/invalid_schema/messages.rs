//! Messages of `invalid-schema`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::quoting::path_for_shell;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{counted, grouped, listed};

const REFERENCE_HELP: &str = "write `block_header.ID`, or `ALIAS.block_header.ID` for an import";
const CONDITION_HELP: &str = "write a condition with `self`, such as `self > 0`";

fn error(span: Span, message: impl Into<String>) -> Diagnostic {
    Diagnostic::new(NAME, span, message)
}

/// Reports a file whose schema at `path` has errors, starting with `first_error`.
pub(crate) fn not_checked(span: Span, path: &str, first_error: &Diagnostic) -> Diagnostic {
    let command =
        format!("run `rf schema check {}` to see all of its errors", path_for_shell(path));
    let fix_title = first_error.fix.as_ref().map(|fix| &*fix.message);

    let help = match first_error.help.as_deref().or(fix_title) {
        Some(help) => format!("{command}; for the first one, {help}"),
        None => command,
    };
    error(span, format!("this file is not checked: its schema `{path}` is invalid")).help(help)
}

// Types.

/// Turns the diagnostic of another lint about a type expression into a diagnostic of this lint.
pub(crate) fn type_expression(diagnostic: Diagnostic) -> Diagnostic {
    let Diagnostic { span, message, help, fix, .. } = diagnostic;
    Diagnostic { help, fix, ..error(span, message) }
}

/// Reports an `optional(…)` without a type, or with a default.
pub(crate) fn optional_argument(span: Span) -> Diagnostic {
    error(span, "expected one type argument for `optional`").help("write `optional(string)`")
}

/// Reports an object type with an expression instead of an attribute name.
pub(crate) fn computed_attribute_name(span: Span) -> Diagnostic {
    error(span, "expected an attribute name").help("write `name = string`")
}

/// Reports a duplicate attribute in an object type.
pub(crate) fn duplicate_in_type(span: Span, name: &str) -> Diagnostic {
    error(span, format!("attribute `{name}` is already declared in this type"))
        .help("remove one of them")
}

// Attributes.

/// Reports a setting that is not a constant.
pub(crate) fn not_constant(span: Span, name: &str) -> Diagnostic {
    error(span, format!("expected a constant value for `{name}`"))
        .help("write a literal; variables and functions are not available")
}

/// Reports a required setting that is null.
pub(crate) fn null(span: Span, name: &str) -> Diagnostic {
    error(span, format!("`{name}` must not be null"))
}

/// Reports a `default` of a required attribute.
pub(crate) fn default_of_required(span: Span, required: Span) -> Diagnostic {
    error(span, "a required attribute cannot have a default value")
        .related(required, "required here")
        .help("remove `default` or `required`")
}

/// Reports a `default` or an item of `enum` that does not match the type of its attribute. `reason`
/// is `None` if it would reveal a sensitive value.
pub(crate) fn wrong_value(span: Span, name: &str, reason: Option<&str>) -> Diagnostic {
    let reason = reason.map_or_default(|reason| format!(": {reason}"));
    error(span, format!("`{name}` does not match the type of the attribute{reason}"))
}

/// Reports an `enum` that is not a list.
pub(crate) fn enum_not_a_list(span: Span) -> Diagnostic {
    error(span, "expected a list for `enum`").help("write `[…]` around the value")
}

/// Reports an `enum` without items.
pub(crate) fn empty_enum(span: Span) -> Diagnostic {
    error(span, "`enum` must not be empty").help("add a value or remove `enum`")
}

/// Reports a setting that cannot be used with the type of its attribute.
pub(crate) fn not_for_type(span: Span, setting: &str, type_noun: &str) -> Diagnostic {
    error(span, format!("{setting} cannot be used for {type_noun}"))
}

/// Reports a lower limit that is greater than the upper limit.
pub(crate) fn reversed_limits(
    (min_name, min, min_span): (&str, &str, Span),
    (max_name, max, max_span): (&str, &str, Span),
) -> Diagnostic {
    let message =
        format!("`{min_name}` must not be greater than `{max_name}`, found {min} and {max}");
    error(min_span, message).related(max_span, format!("`{max_name}` is set here"))
}

/// Reports a limit that no value of the type can meet. `fact` explains why, as in "a tuple with 2
/// types has 2 elements".
pub(crate) fn impossible_limit(span: Span, name: &str, fact: &str) -> Diagnostic {
    error(span, format!("`{name}` excludes every value: {fact}"))
}

/// Reports a limit that is infinite or has too many digits.
pub(crate) fn infinite_limit(span: Span, name: &str) -> Diagnostic {
    error(span, format!("`{name}` is out of range")).help("remove it if there is no limit")
}

/// Reports a number of blocks that is not a whole number.
pub(crate) fn not_whole(span: Span, name: &str) -> Diagnostic {
    error(span, format!("`{name}` must be a whole number"))
}

/// Reports an invalid regular expression.
pub(crate) fn invalid_pattern(span: Span, reason: &str) -> Diagnostic {
    error(span, format!("invalid pattern: {reason}"))
        .help("write a regular expression in RE2 syntax")
}

/// Reports an unknown name where the name of an attribute in the same body is expected.
pub(crate) fn unknown_sibling(span: Span, name: &str, candidates: &[&str]) -> Diagnostic {
    let diagnostic = error(span, format!("unknown attribute `{name}` in this body"));
    with_suggestion(diagnostic, name, candidates)
}

/// Reports an unknown name where another block type in the same body is expected.
pub(crate) fn unknown_sibling_block(span: Span, name: &str, candidates: &[&str]) -> Diagnostic {
    let diagnostic = error(span, format!("no other block in this body is named `{name}`"));
    with_suggestion(diagnostic, name, candidates)
}

/// Reports a deprecation message whose replacement `name` is a typo of a `declared` name.
pub(crate) fn misspelled_replacement(span: Span, name: &str, declared: &str) -> Diagnostic {
    error(span, format!("unknown replacement `{name}` in this body"))
        .help(did_you_mean(declared))
        .likely_mistake()
}

/// Reports a `replaced_by` that has no effect.
pub(crate) fn replacement_without_deprecation(span: Span) -> Diagnostic {
    error(span, "`replaced_by` has no effect without `deprecated`")
        .help("add `deprecated = true`")
        .likely_mistake()
}

/// Reports a `replaced_by` that names a block.
pub(crate) fn block_as_replacement(span: Span, name: &str) -> Diagnostic {
    error(span, format!("expected an attribute for `replaced_by`, found block `{name}`"))
        .help(format!("write `deprecated = \"use {name}\"` instead"))
}

// Conditions.

/// Reports a `condition` that is not an expression.
pub(crate) fn not_an_expression(span: Span) -> Diagnostic {
    error(span, "expected an expression for `condition`").help(CONDITION_HELP)
}

/// Reports a variable other than `self`.
pub(crate) fn unknown_variable(span: Span, name: &str) -> Diagnostic {
    error(span, format!("unknown variable `{name}`"))
        .help("use `self`, which is the value of the attribute")
}

/// Reports a function in a condition whose result is never known. The condition is not checked.
pub(crate) fn function_in_condition(span: Span, name: &str) -> Diagnostic {
    let message =
        format!("this condition is not checked: `rf` does not evaluate the function `{name}`");
    error(span, message).help("use `min`, `max` or `pattern` instead").likely_mistake()
}

/// Reports a condition that does not depend on the value.
pub(crate) fn without_self(span: Span) -> Diagnostic {
    error(span, "this condition does not use `self`, so its result is always the same")
        .help(CONDITION_HELP)
        .likely_mistake()
}

/// Reports a condition that does not evaluate to a boolean, with the `reason` if it is known.
pub(crate) fn not_a_condition(span: Span, reason: Option<&str>) -> Diagnostic {
    let reason = reason.unwrap_or("expected a boolean");
    error(span, format!("invalid condition: {reason}")).help(CONDITION_HELP)
}

// Blocks.

/// Reports a `body` or `open` in a block that also has a `ref`.
pub(crate) fn beside_ref(span: Span, name: &str, reference: Span) -> Diagnostic {
    let help = match name {
        "open" => "set `open` in the block that defines the body",
        _ => "remove one of them",
    };
    error(span, format!("`{name}` and `ref` cannot be used together"))
        .related(reference, "`ref` is set here")
        .help(help)
}

/// Reports an `id` that is neither a string nor a name.
pub(crate) fn not_an_id(span: Span) -> Diagnostic {
    error(span, "`id` must be a string or a name")
}

/// Reports a `ref` that is not a reference.
pub(crate) fn not_a_reference(span: Span) -> Diagnostic {
    error(span, "expected a reference to a `block_header`").help(REFERENCE_HELP)
}

/// Reports an unknown ID or import in a `ref`. `noun` is "ID" or "import".
pub(crate) fn unknown_reference(
    span: Span,
    noun: &str,
    name: &str,
    candidates: &[&str],
) -> Diagnostic {
    with_suggestion(error(span, format!("unknown {noun} `{name}`")), name, candidates)
}

/// Reports a `ref` that refers to its own block, directly or indirectly.
pub(crate) fn reference_cycle(span: Span, name: &str) -> Diagnostic {
    error(span, format!("`{name}` refers to itself")).help("define the body in one of the blocks")
}

/// Reports a duplicate declaration. `noun` is the kind of declaration, such as "attribute".
pub(crate) fn duplicate(span: Span, noun: &str, name: &str, first: Option<Span>) -> Diagnostic {
    let mut diagnostic = error(span, format!("{noun} `{name}` is already declared"));
    if let Some(first) = first {
        diagnostic = diagnostic.related(first, "first declared here");
    }
    diagnostic.help("rename or remove one of them")
}

/// Reports a duplicate declaration in an old draft of the schema language, which ignores it.
pub(crate) fn ignored_duplicate(span: Span, noun: &str, name: &str, first: Span) -> Diagnostic {
    duplicate(span, noun, name, Some(first))
        .help("remove this one; it is ignored, and an error in later drafts")
        .likely_mistake()
}

/// Reports a `label_names` list whose length differs from the number of `label` blocks.
pub(crate) fn label_count(span: Span, names: usize, labels: usize) -> Diagnostic {
    let expected = counted(labels, "name");
    error(span, format!("expected {expected}, one for each `label` block, found {names}"))
        .help("correct or remove `label_names`")
}

/// Reports too many combinations of `one_of` blocks.
pub(crate) fn too_many_variants(span: Span, max: usize) -> Diagnostic {
    error(span, format!("expected at most {} combinations of variants", grouped(max)))
        .help("use fewer `one_of` blocks")
}

// Imports.

/// Reports an import cycle through `name`.
pub(crate) fn import_cycle(span: Span, name: &str) -> Diagnostic {
    error(span, format!("import cycle: `{name}` imports this schema"))
        .help("move the shared definitions to a third schema")
}

/// Reports an import of an invalid schema.
pub(crate) fn invalid_import(span: Span) -> Diagnostic {
    error(span, "the imported schema is invalid")
        .help("run `rf lint` for that schema to show all errors")
}

/// Reports an import that is nested too deeply.
pub(crate) fn deep_import(span: Span, max: usize) -> Diagnostic {
    error(span, format!("imports are nested more than {max} levels deep"))
        .help("import the schema that you need directly")
}

/// Adds a help for an unknown `name`, which should have been one of the `candidates`.
fn with_suggestion(diagnostic: Diagnostic, name: &str, candidates: &[&str]) -> Diagnostic {
    match similar_name(name, candidates) {
        Some(suggestion) => diagnostic.help(did_you_mean(suggestion)),
        None if candidates.is_empty() => diagnostic,
        None => diagnostic.help(format!("use {}", listed(candidates, "or"))),
    }
}
