//! Messages of `invalid-index`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{counted, spelled};

/// Reports an index on `noun`, such as "a string".
pub(crate) fn not_indexable(span: Span, noun: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("cannot index {noun}"))
}

/// Reports an index on a set. `set` is the span of the set, which the fix wraps in `tolist`. It is `None`
/// inside of a splat.
pub(crate) fn index_on_set(span: Span, set: Option<Span>) -> Diagnostic {
    let diagnostic = not_indexable(span, "a set").label("the elements of a set have no order");
    match set {
        Some(set) => diagnostic.fix(Fix::call(set, "tolist")),
        None => diagnostic,
    }
}

/// Reports an index beyond the `length` of a list. Without a length, the index is invalid for any list.
pub(crate) fn out_of_range(span: Span, length: Option<usize>) -> Diagnostic {
    let label = match length {
        Some(length) => format!("the list has {}", counted(length, "element")),
        None => "expected a whole number of at least 0".to_owned(),
    };
    Diagnostic::new(NAME, span, "index out of range").label(label)
}

/// Reports a key that is not among the `keys` of a value. `key` is `None` if it is sensitive.
pub(crate) fn unknown_key(span: Span, key: Option<&str>, keys: &[&str]) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, span, format!("unknown {}", describe_key(key))).with_subjects(key);
    match key.and_then(|key| similar_name(key, keys)) {
        Some(suggestion) => diagnostic.help(did_you_mean(suggestion)),
        None => diagnostic,
    }
}

/// Reports a key that a `for` expression produces twice. `key` is `None` if it is sensitive.
pub(crate) fn duplicate_key(span: Span, key: Option<&str>) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("several elements have the same {}", describe_key(key)))
        .help("write `...` after the value to group them")
}

/// Reports an object key such as `a.b`, which HCL rejects.
pub(crate) fn ambiguous_key(span: Span) -> Diagnostic {
    let edits = Edit::around(span, "(", ")");
    Diagnostic::new(NAME, span, "an object key with a dot needs parentheses or quotes")
        .fix(Fix::unsafe_edits("add parentheses to use the value as the key", edits))
}

/// Reports `lookup(resource, "name", default)` for an attribute that a provider has removed.
pub(crate) fn lookup_of_removed(span: Span, name: &str) -> Diagnostic {
    let message = format!("the attribute `{name}` is removed, so `lookup` returns its default");
    Diagnostic::new(NAME, span, message)
}

/// Reports the index after an attribute that a provider has changed from a list to an object.
pub(crate) fn index_on_former_list(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{name}` is an object, and no longer a list"))
}

/// Returns "key `name`", or only "key" for a sensitive key.
fn describe_key(key: Option<&str>) -> String {
    match key {
        Some(key) => format!("key `{}`", spelled(key)),
        None => "key".to_owned(),
    }
}
