//! Messages of `invalid-address`.

pub(crate) use super::NAME;
use crate::diagnostic::Assumptions;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::{Name, Span};

/// Reports a value that is not the `expected` kind of address.
pub(crate) fn expected(span: Span, expected: &str) -> Diagnostic {
    let message = format!("expected {expected}");
    Diagnostic::new(NAME, span, message)
}

/// Reports a list that is computed, as in `depends_on = concat(a, b)`.
pub(crate) fn computed_list(span: Span, name: &str) -> Diagnostic {
    expected_list(span, name)
        .label("this list cannot be computed")
        .help_if_any(name_remedy("static-list", name))
}

/// Reports a single element in place of a list, as in `depends_on = aws_vpc.main`.
pub(crate) fn missing_brackets(span: Span, name: &str) -> Diagnostic {
    expected_list(span, name).fix(Fix::unsafe_edits("add brackets", Edit::around(span, "[", "]")))
}

fn expected_list(span: Span, name: &str) -> Diagnostic {
    expected(span, &format!("a list in brackets for `{name}`"))
}

/// Reports quotes around an address or a keyword.
pub(crate) fn quoted(name: &Name<'_>) -> Diagnostic {
    let message = format!("`{}` must not be quoted here", name.text);
    Diagnostic::new(NAME, name.span, message).fix(Fix::unquote(name.span, name.text.trim()))
}

/// Reports a quoted address with an index like `.0`. The `code` has brackets instead.
pub(crate) fn quoted_legacy_index(span: Span, code: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, "a quoted address needs brackets around an index").write(span, code)
}

/// Reports `"*"` in `ignore_changes`.
pub(crate) fn wildcard(span: Span) -> Diagnostic {
    let message = "`ignore_changes` has no wildcard";
    Diagnostic::new(NAME, span, message)
        .help("write `ignore_changes = all`")
        .given(Assumptions::TERRAFORM_0_15)
}

/// Reports a list in `ignore_changes` that contains `all`. `keyword` is how the syntax of the file writes `all`.
pub(crate) fn all_in_list(span: Span, keyword: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, "`all` in a list is the name of an attribute")
        .fix(Fix::unsafe_edits("write it without a list", [Edit::replace(span, keyword)]))
}

/// Reports an invalid element of `replace_triggered_by`.
pub(crate) fn not_a_trigger(span: Span) -> Diagnostic {
    expected(span, "a reference to a resource, with only `count.index` or `each.key` in keys")
        .help("to use another value, store it in a `terraform_data` resource")
}

/// Reports an address that is still defined, although it is "moved" or "removed", as `verb` says.
pub(crate) fn still_defined(
    span: Span,
    address: &str,
    verb: &str,
    definition: Location,
) -> Diagnostic {
    let message = format!("`{address}` is {verb} but still defined");
    Diagnostic::new(NAME, span, message).related_at(definition, "defined here")
}

/// Reports a move that leads back to its start.
pub(crate) fn cyclic_move(span: Span) -> Diagnostic {
    let message = "the object is moved back to its own address";
    Diagnostic::new(NAME, span, message)
}

/// Reports two blocks with the same address in the attribute `name`.
pub(crate) fn repeated(span: Span, block_type: &str, name: &str, first: Location) -> Diagnostic {
    let message = format!("another `{block_type}` block has the same `{name}`");
    Diagnostic::new(NAME, span, message).related_at(first, "first used here")
}

/// Reports an import into an undefined resource. This is a warning, since `plan` can generate the resource.
pub(crate) fn undefined_import(span: Span, address: &str) -> Diagnostic {
    let message = format!("the imported resource `{address}` is not defined");
    Diagnostic::new(NAME, span, message)
        .help("define it, or run `plan` with `-generate-config-out`")
        .likely_mistake()
}

/// Reports an import into a called module that does not define the resource or the call `address`.
pub(crate) fn undefined_import_in_module(span: Span, address: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the import needs `{address}`, which is not defined"))
        .likely_mistake()
}

/// Reports an import into an instance that the resource or call `address` does not have, for a `reason`.
pub(crate) fn missing_import_instance(span: Span, address: &str, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{address}` does not have the instance of this import"))
        .label(reason)
        .likely_mistake()
}

/// Reports a value such as `var.name` in a `moved` or `removed` block. This is a warning, since OpenTofu accepts it.
pub(crate) fn not_in_state(span: Span, block_type: &str) -> Diagnostic {
    expected(span, "the address of a resource or module")
        .help(format!(
            "variables and local values are not in the state, so they need no `{block_type}` block"
        ))
        .likely_mistake()
}

/// Reports a provider that a child module looks for at the `implied` address, although a caller has another `source`.
pub(crate) fn source_not_inherited(
    span: Span,
    name: &str,
    implied: &str,
    source: &str,
    caller: Location,
) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("this module uses the provider `{implied}`, but its caller uses `{source}`"),
    )
    .related_at(caller, "a child module does not inherit this source")
    .help(format!(
        "add `{name} = {{ source = \"{source}\" }}` to `required_providers` in this module"
    ))
    .likely_mistake()
}

/// Reports a provider that is passed to a module in place of the `expected` provider. This is a warning, since
/// OpenTofu and old versions of Terraform accept it.
pub(crate) fn other_provider(span: Span, expected: &str, passed: &str) -> Diagnostic {
    let message = format!("the module expects the provider `{expected}`, not `{passed}`");
    Diagnostic::new(NAME, span, message)
        .help("give both names the same `source` in `required_providers`")
        .likely_mistake()
}
