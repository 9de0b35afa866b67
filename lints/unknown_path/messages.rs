//! Messages of `unknown-path`.
//!
//! In all functions, `parent` is the part of the path before the wrong step, and `noun` describes its type.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::text::{counted, on_one_line, with_article};

/// Rootform's diagnostic code, if the path is the `via` of a link.
pub(crate) const CODE: &str = "EMISSION_PATH_UNDEFINED";

/// Reports a name that the schema does not define in `parent`.
pub(crate) fn unknown(span: Span, parent: &str, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown attribute `{name}` in `{parent}`"))
}

/// Reports an item of `attributes` that starts with `source` or `target`.
pub(crate) fn needless_root(span: Span, root: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("paths in `attributes` do not start with `{root}`"))
        .help(format!("remove `{root}.`"))
}

/// Reports an `index` into a list that the schema limits to `max` items.
pub(crate) fn index_beyond_max(span: Span, parent: &str, max: usize, index: &str) -> Diagnostic {
    let items = counted(max, "item");
    let message = format!("`{parent}` has at most {items}, so `{index}` never exists");
    Diagnostic::new(NAME, span, message)
}

/// Reports a name after a value that has no attributes, such as a string.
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
    let fix = index.map(|index| Fix::unsafe_edits("remove the index", [Edit::delete(index)]));
    Diagnostic { fix, ..wrong_step(span, parent, noun, "cannot have an index") }
}

/// Reports a name after a list. `index_offset` is where the fix inserts an index, if that corrects the path.
pub(crate) fn missing_index(
    span: Span,
    parent: &str,
    noun: &str,
    index_offset: Option<usize>,
) -> Diagnostic {
    let fix =
        index_offset.map(|offset| Fix::unsafe_edits("add `[0]`", [Edit::insert(offset, "[0]")]));
    Diagnostic { fix, ..wrong_step(span, parent, noun, "needs an index") }
}

fn wrong_step(span: Span, parent: &str, noun: &str, problem: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{parent}` is {} and {problem}", with_article(noun)))
}

/// Suggests a name, as a fix if the span of the wrong name is known.
pub(crate) fn suggest(
    diagnostic: Diagnostic,
    suggestion: Option<&str>,
    span: Option<Span>,
) -> Diagnostic {
    let Some(suggestion) = suggestion else { return diagnostic };
    match span {
        Some(span) => diagnostic.suggest(span, suggestion),
        None => diagnostic.help(did_you_mean(suggestion)),
    }
}

/// Adds the provider and the version of the schema to the message.
pub(crate) fn with_schema(diagnostic: Diagnostic, schema: &str) -> Diagnostic {
    Diagnostic { message: on_one_line(format!("{} ({schema})", diagnostic.message)), ..diagnostic }
}
