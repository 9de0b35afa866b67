//! Messages of `invalid-reference`.

pub(crate) mod terraform;

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::{Name, Span};
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{invalid, listed};

/// The error code that Rootform itself gives these mistakes.
pub(crate) const CODE: &str = "INVALID_REFERENCE";

/// The help for a path without a first name, if the matched type does not have that path.
pub(crate) const ROOT_HELP: &str =
    "write `source.` and an attribute of the resource that the rule matches";

/// Returns the help for `kind` or `type` in a `where`.
pub(crate) fn match_attribute_help(name: &str) -> String {
    format!(
        "set `{name}` as an attribute of `match`, or add `source.` if the resource has its own `{name}`"
    )
}

/// Reports a reference to a Bake block whose `root`, like `target`, isn't followed by a dot and a name. `name` is the
/// key that `span` ends with, if it can be written that way.
pub(crate) fn block_without_name(span: Span, root: &str, name: Option<&str>) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, span, format!("`{root}` must be followed by a dot and a name"));
    match name {
        Some(name) => {
            let code = format!("{root}.{name}");
            diagnostic.fix(Fix::unsafe_edits(format!("write `{code}`"), [Edit::replace(span, code)]))
        }
        None => diagnostic.help(format!(
            "write `{root}.NAME`; to choose one by a key, put them in an object: `{{ a = {root}.a, b = {root}.b }}[KEY]`"
        )),
    }
}

/// Reports an empty `by` list.
pub(crate) fn empty_by(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`by` must not be empty")
        .code(CODE)
        .help("add a path such as `target.id`")
}

/// Reports a reference to a symbol of another dialect. `current` is the dialect that contains the
/// reference.
pub(crate) fn other_dialect(owner: &Name<'_>, current: &str, kind: &str) -> Diagnostic {
    let expected = format!("`{current}` or `rf`");
    let diagnostic = mismatch(owner.span, &expected, &format!("`{}`", owner.text));

    if let Some(suggestion) = similar_name(&owner.text, &[current, "rf"]) {
        return diagnostic.suggest(owner.span, suggestion);
    }
    diagnostic
        .help(format!("define the {kind} in `{current}`; a dialect cannot refer to other dialects"))
}

/// Reports an unexpected expression. `expected` is a phrase such as "a concept", and `found` a
/// phrase or quoted source.
pub(crate) fn mismatch(span: Span, expected: &str, found: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("expected {expected}, found {found}")).code(CODE)
}

/// Reports a misspelled keyword in a reference or a path, such as `concpt` in `concpt.subnet`.
pub(crate) fn misspelled(name: &Name<'_>, expected: &[&str], suggestion: &str) -> Diagnostic {
    mismatch(name.span, &listed(expected, "or"), &format!("`{}`", name.text))
        .suggest(name.span, suggestion)
}

/// Like [`misspelled`], without a fix, since the rest of the reference is invalid too.
pub(crate) fn misspelled_and_invalid(
    name: &Name<'_>,
    expected: &[&str],
    suggestion: &str,
) -> Diagnostic {
    mismatch(name.span, &listed(expected, "or"), &format!("`{}`", name.text))
        .help(did_you_mean(suggestion))
}

/// Reports an invalid symbol name. `valid` is a similar valid name.
pub(crate) fn symbol_name(name: &Name<'_>, reason: &str, valid: Option<&str>) -> Diagnostic {
    let message = invalid("name", &name.text, reason);
    let diagnostic = Diagnostic::new(NAME, name.span, message).code(CODE);
    match valid {
        Some(valid) => diagnostic.suggest(name.span, valid),
        None => diagnostic,
    }
}

/// Reports an invalid attribute name.
pub(crate) fn attribute_name(name: &Name<'_>, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, name.span, invalid("attribute name", &name.text, reason))
        .code(CODE)
        .help("use the name that the Terraform provider defines; Rootform cannot read such a key of a map")
}

/// Returns the fix that writes `root` before the first name of a path, which is at `span`.
pub(crate) fn add_root(span: Span, root: &str) -> Fix {
    Fix::unsafe_edits(
        format!("add `{root}.`"),
        [Edit::insert(span.start as usize, format!("{root}."))],
    )
}

/// Reports an incomplete path, such as `source`, `member` or the name of a member.
pub(crate) fn short_path(span: Span, path: &str, missing: &str, example: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("missing {missing} after `{path}`"))
        .code(CODE)
        .help(format!("write a path such as `{example}`"))
}

/// Reports indexes in the old syntax, such as `.0`.
pub(crate) fn legacy_index(span: Span, index: i64, edits: Vec<Edit>) -> Diagnostic {
    mismatch(span, &format!("`[{index}]`"), &format!("`.{index}`"))
        .fix(Fix::safe("write indexes in brackets", edits))
}

/// Reports a reference to a built-in symbol of a `kind` that has no built-in symbols, such as
/// "relation". `dialect` says where to find such a symbol.
pub(crate) fn no_built_ins(span: Span, kind: &str, dialect: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("there are no built-in {kind}s"))
        .code(CODE)
        .help(format!("use a {kind} of {dialect}"))
}

/// Reports a single name that is compared with a path, as in `source.mode == ACTIVE`.
pub(crate) fn unquoted_string(name: &Name<'_>) -> Diagnostic {
    let help = if is_null_in_other_languages(&name.text) {
        "compare with a value instead, since Rootform cannot test for a missing one".to_owned()
    } else {
        format!("if it is a string, write `\"{}\"`", name.text)
    };
    mismatch(name.span, "a literal or a path", &format!("`{}`", name.text)).help(help)
}

/// Checks for a word like `nil` or `None`.
pub(crate) fn is_null_in_other_languages(word: &str) -> bool {
    ["nil", "none"].iter().any(|null| word.eq_ignore_ascii_case(null))
}

/// Reports the two arguments of a `query` like `contexts` in the wrong order.
pub(crate) fn swapped_arguments(span: Span, query: &str, edits: [Edit; 2]) -> Diagnostic {
    let kind = query.trim_end_matches('s');
    Diagnostic::new(NAME, span, format!("expected the {kind} as the first argument of `{query}()`"))
        .code(CODE)
        .fix(Fix::unsafe_edits("swap the arguments", edits))
}

/// Returns the help for a link whose `as` names a symbol of another `kind` than its block type.
pub(crate) fn link_type_help(kind: &str) -> String {
    format!(
        "a link that names a {kind} is a `{kind}` block; change the block type if you mean that {kind}"
    )
}
