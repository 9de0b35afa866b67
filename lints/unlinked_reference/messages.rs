//! Messages of `unlinked-reference`.

pub(crate) use super::NAME;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, Location};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::text::listed;

/// Reports a dialect that is not among the `available` dialects.
/// The fix writes the `intended` name, with `quote` before and after it.
pub(crate) fn unknown_dialect(
    name: &Name<'_>,
    available: &[&str],
    intended: Option<&str>,
    quote: &str,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, name.span, format!("unknown dialect `{}`", name.text))
        .code("POLICY_OWNER_UNKNOWN");
    match intended {
        Some(intended) => {
            let edit = Edit::replace(name.span, [quote, intended, quote].concat());
            diagnostic.suggest_edit(intended, edit)
        }
        None if available.is_empty() => {
            diagnostic.help("add its directory to `[link]` in `rf-lint.toml`")
        }
        None => diagnostic.help(format!("use {}", listed(available, "or"))),
    }
}

/// Reports a dialect that the project of the pack neither selects nor has built in.
pub(crate) fn unselected_dialect(name: &Name<'_>, lock: &str) -> Diagnostic {
    unknown_dialect(name, &[], None, "")
        .label(format!("not selected by `{lock}`, which selects this pack"))
        .help("add it to the project with `rootform add dialects`")
}

/// Reports a built-in dialect that the project of the pack excludes.
pub(crate) fn excluded_dialect(name: &Name<'_>, exclusion: Location) -> Diagnostic {
    let Name { text: name, span } = name;
    Diagnostic::new(NAME, *span, format!("the project excludes the dialect `{name}`"))
        .code("POLICY_OWNER_UNKNOWN")
        .related_at(exclusion, "excluded here")
        .help(format!("use another dialect, or restore it with `rootform add dialects {name}`"))
}

/// Adds the help for a symbol that the source of a `dialect` defines, but its vendored copy doesn't.
pub(crate) fn only_in_source(diagnostic: Diagnostic, dialect: &str) -> Diagnostic {
    diagnostic.help(format!(
        "the vendored copy is older than its source: run `rootform update dialect {dialect}`"
    ))
}

/// Reports a dialect that may exist elsewhere, but is probably a typo of `similar`. The fix writes `replacement`.
pub(crate) fn misspelled_dialect(name: &Name<'_>, similar: &str, replacement: &str) -> Diagnostic {
    Diagnostic::new(NAME, name.span, format!("unknown dialect `{}`", name.text))
        .suggest_edit(similar, Edit::replace(name.span, replacement))
        .likely_mistake()
}

/// Reports a symbol that its `dialect` does not define. `kind` is a noun such as "concept", and
/// `defined` are the symbols of that kind in the dialect.
pub(crate) fn unknown(
    span: Span,
    (kind, name): (&str, &Name<'_>),
    dialect: &str,
    defined: &[&str],
    code: &'static str,
) -> Diagnostic {
    let message = format!("unknown {kind} `{}` in dialect `{dialect}`", name.text);
    let diagnostic = Diagnostic::new(NAME, span, message).code(code);
    match similar_name(&name.text, defined) {
        Some(suggestion) => diagnostic.suggest(name.span, suggestion),
        None => diagnostic.help(format!("define it in `{dialect}` or use another {kind}")),
    }
}

/// Adds the advice for a symbol of this `kind` that a built-in `dialect` lacks, and that resembles none that it has.
pub(crate) fn not_in_release(diagnostic: Diagnostic, kind: &str, dialect: &str) -> Diagnostic {
    let note = format!(
        "if a newer release has it, add a copy of that release's `{dialect}` to `[link] dialects`"
    );
    diagnostic
        .help(format!("use another {kind}, or define one in a dialect of your own"))
        .with_note(Some(note.into()))
}

/// Adds the location of the dialect that was read.
pub(crate) fn with_dialect(diagnostic: Diagnostic, dialect: Location) -> Diagnostic {
    diagnostic.related_at(dialect, "checked against this dialect")
}

/// Adds the fix that replaces the guessed name at `span` with the `rule` for a type.
pub(crate) fn with_rule(
    diagnostic: Diagnostic,
    span: Span,
    rule: &str,
    type_name: &str,
) -> Diagnostic {
    let title = format!("use `{rule}`, which matches `{type_name}`");
    diagnostic.fix(Fix::unsafe_edits(title, [Edit::replace(span, rule)]))
}
