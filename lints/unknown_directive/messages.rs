//! Messages of `unknown-directive`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::suggest::did_you_mean;

const LINT_HELP: &str =
    "write `rf-lint: allow(NAME)`, `rf-lint: allow-file(NAME)` or `rf-lint: schema(PATH)`";
const SKIP_HELP: &str = "write `rf-fmt: skip` above an attribute or block, or `rf-fmt: skip-file` at the top of the file";

/// Returns the help for a comment that begins with `mark`, which is `rf-lint:` or `rf-fmt:`.
fn syntax_help(mark: &str) -> &'static str {
    if mark == "rf-fmt:" { SKIP_HELP } else { LINT_HELP }
}

/// Reports a `mark` without a directive.
pub(crate) fn missing(span: Span, mark: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("expected a directive after `{mark}`"))
        .help(syntax_help(mark))
}

/// Reports an unknown directive. `suggestion` is a similar directive, which replaces it.
pub(crate) fn unknown(
    span: Span,
    mark: &str,
    directive: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown directive `{directive}`"));
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic.help(syntax_help(mark)),
    }
}

/// Reports a comment that tries to suppress the lint `name` in another syntax than that of our `directive`.
pub(crate) fn guessed(span: Span, directive: &str, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("this comment does not suppress `{name}`"))
        .help(format!("write `# rf-lint: {directive}({name})`"))
        .likely_mistake()
}

/// Reports a comment that tries to turn off the formatter in another syntax.
pub(crate) fn guessed_skip(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "this comment does not turn off the formatter")
        .help(SKIP_HELP)
        .likely_mistake()
}

/// Reports an unknown directive that is similar to `schema`. There is no fix, since the path may be
/// wrong too.
pub(crate) fn similar_to_schema(span: Span, directive: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown directive `{directive}`"))
        .help(did_you_mean("schema"))
}

/// Reports a `schema` directive without a path.
pub(crate) fn missing_path(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "missing path in `schema`")
        .help("write `rf-lint: schema(PATH)` with the path or URL of a schema")
}

/// Reports an `allow` or `allow-file` without a name.
pub(crate) fn missing_name(span: Span, directive: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("missing lint name in `{directive}`"))
        .help(format!("write `rf-lint: {directive}(NAME)` with the names of lints or groups"))
}

/// Reports an `allow` or `allow-file` without a closing parenthesis.
pub(crate) fn unclosed(span: Span, directive: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("missing `)` in `{directive}`"))
        .help("add `)` after the last name")
}

/// Reports an unknown lint or group. `suggestion` is a similar name, which replaces it.
pub(crate) fn unknown_lint(span: Span, name: &str, suggestion: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown lint or group `{name}`"));
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic.help("run `rf lints` to list all lints and groups"),
    }
}

/// Reports `allow(mistakes)`, which only flags and the configuration accept.
pub(crate) fn mistakes_in_comment(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`mistakes` cannot be used in a comment")
        .help("name the lint instead, such as `constant-conditional`")
}

/// Reports a lint that cannot be suppressed.
pub(crate) fn not_allowable(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{name}` cannot be allowed"))
        .help("remove this comment, or exclude the file")
}

/// Reports a comment that tries to suppress the lint `name`, which a `setting` forbids.
pub(crate) fn forbidden(span: Span, name: &str, setting: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{name}` cannot be allowed because of `{setting}`"))
        .help("remove the suppression, and fix the code instead")
}

/// Reports an `allow-file`, `skip-file` or `schema` directive below the first item.
pub(crate) fn too_late(span: Span, directive: &str) -> Diagnostic {
    let message = format!("`{directive}` must be above the first item of the file");
    let help = match directive {
        "allow-file" => "move it to the top of the file, or use `allow` for the next item",
        _ => "move it to the top of the file",
    };
    Diagnostic::new(NAME, span, message).help(help)
}

/// Reports a `rf-fmt: skip` that is neither directly above code nor at the end of its line.
pub(crate) fn misplaced_skip(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`rf-fmt: skip` has no effect here")
        .help("move it directly above an attribute, a block or a key, or to the end of its line")
        .likely_mistake()
}

/// Reports a `rf-fmt: skip` in JSON.
pub(crate) fn skip_in_json(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`rf-fmt: skip` has no effect in JSON")
        .help("remove it, and use `exclude` in `rf-lint.toml` to skip the file")
        .likely_mistake()
}
