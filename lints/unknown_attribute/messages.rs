//! Messages of `unknown-attribute`, and the help for unknown names of attributes and blocks.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::span::{Name, Span};
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{in_body, listed, quoted};

const CODE: &str = "UNKNOWN_ATTRIBUTE";

/// Correction of an unknown name.
pub(crate) enum Hint<'a> {
    /// Replace it with this similar name.
    Rename(&'a str, Edit),
    /// The similar name is already used in the body.
    Used(&'a str),
    /// Use another name, or move the item to a body that defines it.
    Other(Alternatives<'a>),
}

/// Names that the body defines, and places that define the unknown name.
pub(crate) struct Alternatives<'a> {
    /// Types of the blocks that define the name.
    pub(crate) parents: Vec<&'a str>,
    /// Whether the name is defined at the top level of a file.
    pub(crate) at_top: bool,
    /// Names that the body defines.
    pub(crate) names: Vec<&'a str>,
}

impl Hint<'_> {
    /// Adds the hint to the diagnostic about `name`, which is the name of a `kind` ("attribute" or
    /// "block") in a `body` block.
    pub(crate) fn add(
        self,
        diagnostic: Diagnostic,
        name: &Name<'_>,
        kind: &str,
        body: Option<&str>,
    ) -> Diagnostic {
        match self {
            Self::Rename(suggestion, edit) => diagnostic.suggest_edit(suggestion, edit),
            Self::Used(suggestion) => {
                diagnostic.help(format!("did you mean `{suggestion}`? it can only be used once"))
            }
            Self::Other(Alternatives { parents, at_top, names }) => {
                let allowed = describe_allowed(&names, kind, body);
                let destination = match (parents.is_empty(), at_top) {
                    (true, false) => return diagnostic.help(allowed),
                    (true, true) => "the top level".to_owned(),
                    (false, false) => listed(&parents, "or"),
                    (false, true) => format!("{} or the top level", quoted(&parents)),
                };
                diagnostic.help(format!("move `{}` to {destination}; {allowed}", name.text))
            }
        }
    }
}

/// Returns a sentence that lists the `names` of all attributes or blocks that a `body` block can contain.
fn describe_allowed(names: &[&str], kind: &str, body: Option<&str>) -> String {
    let body = match body {
        Some(block_type) => format!("`{block_type}` blocks"),
        None => "the top level".to_owned(),
    };

    match (kind, names) {
        (_, []) => format!("{body} cannot contain {kind}s"),
        ("block", _) => format!("{body} can only contain {} blocks", listed(names, "and")),
        (_, [name]) => format!("{body} can only contain the attribute `{name}`"),
        _ => format!("{body} can only contain the attributes {}", listed(names, "and")),
    }
}

/// Reports an attribute that its body does not define.
pub(crate) fn unknown(name: &Name<'_>, body: Option<&str>, hint: Hint<'_>) -> Diagnostic {
    let message = format!("unknown attribute `{}` {}", name.text, in_body(body));
    let diagnostic = Diagnostic::new(NAME, name.span, message).code(CODE);
    hint.add(diagnostic, name, "attribute", body)
}

/// Reports an access to an attribute of an object that only has the attributes `known`.
pub(crate) fn of_object(span: Span, name: &str, known: &[&str]) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("this object has no attribute `{name}`"));
    let is_identifier = |name: &&str| hcl_edit::Ident::try_new(*name).is_ok();
    match similar_name(name, known).filter(is_identifier) {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None if known.is_empty() => diagnostic,
        None => diagnostic.help(format!("use {}", listed(known, "or"))),
    }
}

/// Like [`of_object`], for a resource type or a block with the name `owner`.
pub(crate) fn of_named(span: Span, owner: &str, name: &str, known: &[&str]) -> Diagnostic {
    let message = crate::text::on_one_line(format!("`{owner}` has no attribute `{name}`"));
    Diagnostic { message, ..of_object(span, name, known) }
}

/// Reports a value for an attribute that only the provider sets.
pub(crate) fn read_only(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("attribute `{name}` is read-only"))
        .help("remove it: the provider computes its value")
}

/// Changes the diagnostic for an `unknown` name that a provider has removed in a `major` version.
pub(crate) fn removed(
    unknown: Diagnostic,
    major: Option<u64>,
    replacement: Option<&str>,
) -> Diagnostic {
    let version = major.map_or("an earlier version".to_owned(), |major| format!("version {major}"));
    let advice = replacement.map(|name| format!("; use `{name}` instead")).unwrap_or_default();
    let message = format!("{}: removed in {version}{advice}", unknown.message);
    Diagnostic { message, fix: None, ..unknown }.help("see the upgrade guide of the provider")
}

/// Reports an access to an attribute of a value that is not an object. `noun` describes the value, such as
/// "a list".
pub(crate) fn of_other_value(
    span: Span,
    name: &str,
    noun: &str,
    elements_have_attributes: bool,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("{noun} has no attribute `{name}`"));
    if elements_have_attributes {
        return diagnostic.help(format!("select one element, or write `[*].{name}` for all"));
    }
    diagnostic
}

/// Reports an attribute that a type conversion drops, and that is probably a typo of the optional attribute
/// `suggestion`. There is only a fix if `span` is the name of the attribute (`is_name`), and not its value.
pub(crate) fn dropped(span: Span, path: &str, suggestion: &str, is_name: bool) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, span, format!("unknown attribute `{path}` is ignored")).warning();
    if is_name {
        diagnostic.suggest(span, suggestion)
    } else {
        diagnostic.help(did_you_mean(suggestion))
    }
}

/// Reports an attribute with the name of a block type. `example` shows how to write the block.
pub(crate) fn not_a_block(name: &Name<'_>, example: &str) -> Diagnostic {
    let message = format!("expected a block, found the attribute `{}`", name.text);
    Diagnostic::new(NAME, name.span, message).code(CODE).help(format!("write `{example}`"))
}

/// Reports a JSON value that is not an object where a block is expected.
pub(crate) fn not_an_object(
    block_type: &str,
    span: Span,
    found: &str,
    example: &str,
) -> Diagnostic {
    let message = format!("expected an object for the block `{block_type}`, found {found}");
    Diagnostic::new(NAME, span, message).code(CODE).help(format!("write `{example}`"))
}

/// Returns the help for an unknown name that was probably meant to be the required name `missing`.
pub(crate) fn help_for_missing(missing: &str) -> String {
    format!("did you mean `{missing}`, which is missing?")
}

/// Reports an attribute that is reserved in `place`.
pub(crate) fn not_allowed(name: &Name<'_>, place: &str) -> Diagnostic {
    let message = format!("`{}` is not allowed in {place}", name.text);
    Diagnostic::new(NAME, name.span, message)
}
