//! Messages of `legacy-syntax`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::{Name, Span};
use crate::text::listed;

/// The former owner of the built-in symbols.
pub(crate) const FORMER_OWNER: &str = "core";

/// Reports a `requires` block. `removal` removes it, unless comments prevent that.
pub(crate) fn requires(span: Span, removal: Option<Edit>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, "`requires` blocks are no longer supported")
        .code("UNKNOWN_BLOCK");
    match removal {
        Some(edit) => diagnostic.fix(Fix::unsafe_edits("remove the block", [edit])),
        None => diagnostic.help("remove the block"),
    }
}

/// Reports the `kind` of a concept. `removal` removes it, unless comments prevent that.
pub(crate) fn concept_kind(span: Span, removal: Option<Edit>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, "`kind` is no longer supported in `concept`")
        .code("UNKNOWN_ATTRIBUTE");
    match removal {
        Some(edit) => diagnostic.fix(Fix::unsafe_edits("remove the attribute", [edit])),
        None => diagnostic.help("remove the attribute"),
    }
}

/// Reports an attribute that is now a block with the attribute `inner`. `block` converts it.
pub(crate) fn attribute(
    Name { text, span }: &Name<'_>,
    inner: &str,
    block: Option<Edit>,
) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, *span, format!("`{text}` must be a block")).code("UNKNOWN_ATTRIBUTE");
    match block {
        Some(edit) => diagnostic.fix(Fix::safe("convert it to a block", [edit])),
        None => diagnostic.help(format!("write `{text} {{ {inner} = … }}`")),
    }
}

/// Reports the first policy inside `policy_pack`. `edits` move all of them.
pub(crate) fn nested_policies(span: Span, edits: Option<Vec<Edit>>) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, span, "`policy` blocks are no longer supported in `policy_pack`")
            .code("UNKNOWN_BLOCK");
    let help = "move them to the top level";
    match edits {
        // Errors in the policies are only found after the move.
        Some(edits) => diagnostic.fix(Fix::unsafe_edits(help, edits)),
        None => diagnostic.help(help),
    }
}

/// Reports a symbol of the former built-in dialect, without a help.
pub(super) fn not_built_in(span: Span, kind: &str, name: &str) -> Diagnostic {
    let message =
        format!("the dialect `{FORMER_OWNER}` no longer exists, and `rf` has no {kind} `{name}`");
    Diagnostic::new(NAME, span, message).code("INVALID_REFERENCE")
}

/// Reports a reference in a policy to a symbol that is no longer built in. The `dialects` define a symbol
/// with that name. There is no fix, since each dialect only covers its own rules.
pub(crate) fn moved(span: Span, kind: &str, name: &str, dialects: &[&str]) -> Diagnostic {
    let references: Vec<_> =
        dialects.iter().map(|dialect| format!("{dialect}.{kind}.{name}")).collect();
    let help = if dialects.is_empty() {
        format!("define it in a dialect, and write `DIALECT.{kind}.{name}`")
    } else {
        format!("write {}, and only target rules of that dialect", listed(&references, "or"))
    };
    not_built_in(span, kind, name).help(help)
}

/// Reports a reference that starts with the kind, such as `concept.aws.queue`. `dialect` is the
/// current name of the dialect.
pub(crate) fn kind_first(
    span: Span,
    [kind, owner, name]: [&Name<'_>; 3],
    dialect: &str,
) -> Diagnostic {
    let edits = [Edit::replace(kind.span, dialect), Edit::replace(owner.span, kind.text.as_ref())];
    let title = format!("write `{dialect}.{}.{}`", kind.text, name.text);
    Diagnostic::new(NAME, span, "the dialect must come first in a reference")
        .code("INVALID_REFERENCE")
        .fix(Fix::safe(title, edits))
}

/// Reports a reference of a dialect to its own symbol that starts with the kind. `reference` is the
/// reference without the dialect, and `removal` the text to remove from it.
pub(crate) fn own_kind_first(span: Span, reference: &str, removal: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "a reference cannot start with the kind and a dialect")
        .code("INVALID_REFERENCE")
        .fix(Fix::safe(format!("write `{reference}`"), [Edit::delete(removal)]))
}

/// Reports the former name of the built-in dialect in a reference.
pub(crate) fn former_owner(span: Span, code: &'static str) -> Diagnostic {
    let message = format!("the built-in dialect `{FORMER_OWNER}` is now called `rf`");
    Diagnostic::new(NAME, span, message)
        .code(code)
        .fix(Fix::safe("write `rf`", [Edit::replace(span, "rf")]))
}
