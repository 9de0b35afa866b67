//! Messages of `unknown-path`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::text::{counted, on_one_line, with_article};

/// The code for the `via` of a link.
pub(crate) const CODE: &str = "EMISSION_PATH_UNDEFINED";

pub(crate) fn unknown(span: Span, parent: &str, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown attribute `{name}` in `{parent}`"))
}

/// Reports an item of `attributes` that starts with `source` or `target`.
pub(crate) fn needless_root(span: Span, root: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("paths in `attributes` do not start with `{root}`"))
        .help(format!("remove `{root}.`"))
}

pub(crate) fn beyond(span: Span, parent: &str, max: usize, index: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("`{parent}` has at most {}, so `{index}` never exists", counted(max, "item")),
    )
}

fn wrong_step(span: Span, parent: &str, noun: &str, problem: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{parent}` is {} and {problem}", with_article(noun)))
}

pub(crate) fn no_attributes(span: Span, parent: &str, noun: &str) -> Diagnostic {
    wrong_step(span, parent, noun, "has no attributes")
}

/// Reports an index on a value that is not a list. `index` is its span, if it can be removed.
pub(crate) fn needless_index(
    span: Span,
    parent: &str,
    noun: &str,
    index: Option<Span>,
) -> Diagnostic {
    let fix = index.map(|index| Fix::risky("remove the index", [Edit::delete(index)]));
    Diagnostic { fix, ..wrong_step(span, parent, noun, "cannot have an index") }
}

/// Reports a name after a list. `at` is the offset at which an index corrects the step.
pub(crate) fn missing_index(span: Span, parent: &str, noun: &str, at: Option<usize>) -> Diagnostic {
    let fix = at.map(|at| Fix::risky("add `[0]`", [Edit::insert(at, "[0]")]));
    Diagnostic { fix, ..wrong_step(span, parent, noun, "needs an index") }
}

/// Suggests a name, as a fix if the span of the wrong one is known.
pub(crate) fn suggest(
    diagnostic: Diagnostic,
    suggestion: Option<&str>,
    span: Option<Span>,
) -> Diagnostic {
    match (suggestion, span) {
        (Some(suggestion), Some(span)) => {
            diagnostic.suggest_edit(suggestion, Edit::replace(span, suggestion))
        }
        (Some(suggestion), None) => diagnostic.help(did_you_mean(suggestion)),
        (None, _) => diagnostic,
    }
}

/// Adds the provider and the version of the schema to the message.
pub(crate) fn with_schema(diagnostic: Diagnostic, schema: &str) -> Diagnostic {
    Diagnostic { message: on_one_line(format!("{} ({schema})", diagnostic.message)), ..diagnostic }
}
