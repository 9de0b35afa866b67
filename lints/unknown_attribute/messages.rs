//! Messages of `unknown-attribute`, and the help for unknown names of attributes and blocks.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::program::CommandAdvice;
use crate::span::{Name, Span};
use crate::suggest::{did_you_mean, similar_name, suggest_related};
use crate::text::{MAX_LISTED, in_body, listed, on_one_line, quoted};
use std::fmt::Display;

pub(crate) const CODE: &str = "UNKNOWN_ATTRIBUTE";

/// The correction of an unknown name of an attribute or a block.
pub(crate) enum UnknownNameHint<'a> {
    /// The edit replaces the name with this similar name.
    Rename(&'a str, Edit),
    /// This name is similar, but the body already uses it.
    AlreadyUsed(&'a str),
    /// No name is similar. Use another name, or move the item to a body that defines it.
    Other(NameAlternatives<'a>),
    /// Like [`Self::Other`], if the release in use may accept further names.
    Incomplete(NameAlternatives<'a>),
}

/// The names that a body defines, and the other bodies that define the unknown name.
pub(crate) struct NameAlternatives<'a> {
    /// The types of the blocks that define the unknown name.
    pub(crate) parents: Vec<&'a str>,
    /// Whether the unknown name is defined at the top level of a file.
    pub(crate) at_top: bool,
    /// The names that the body defines.
    pub(crate) names: Vec<&'a str>,
}

/// The kind of item that has an unknown name.
#[derive(Clone, Copy)]
pub(crate) enum UnknownItem {
    Attribute,
    Block,
}

impl UnknownNameHint<'_> {
    /// Adds the hint to the diagnostic about an `item` with this `name`.
    /// `body` is the type of the block around the item, or `None` at the top level.
    pub(crate) fn add_to(
        self,
        diagnostic: Diagnostic,
        item: UnknownItem,
        name: &Name<'_>,
        body: Option<&str>,
    ) -> Diagnostic {
        match self {
            Self::Rename(suggestion, edit) => diagnostic.suggest_edit(suggestion, edit),
            Self::AlreadyUsed(suggestion) => {
                diagnostic.help(format!("did you mean `{suggestion}`? it can only be used once"))
            }
            Self::Incomplete(alternatives) => match alternatives.describe_destination() {
                Some(destination) => {
                    diagnostic.help(format!("move `{}` to {destination}", name.text))
                }
                None => Diagnostic {
                    help: suggest_related(&name.text, &alternatives.names),
                    ..diagnostic
                },
            },
            Self::Other(alternatives) => {
                let allowed = alternatives.describe_allowed(item, body);
                diagnostic.help(match alternatives.describe_destination() {
                    Some(destination) => {
                        format!("move `{}` to {destination}; {allowed}", name.text)
                    }
                    None => suggest_related(&name.text, &alternatives.names).unwrap_or(allowed),
                })
            }
        }
    }
}

impl NameAlternatives<'_> {
    /// Returns a sentence that lists all attributes, or all blocks, that a `body` block can contain.
    fn describe_allowed(&self, item: UnknownItem, body: Option<&str>) -> String {
        let body = match body {
            Some(block_type) => format!("`{block_type}` blocks"),
            None => "the top level".to_owned(),
        };

        let names = listed(&self.names, "and");
        match (item, self.names.len()) {
            (UnknownItem::Block, 0) => format!("{body} cannot contain blocks"),
            // The list ends with "4 others".
            (UnknownItem::Block, count) if count > MAX_LISTED + 1 => {
                format!("{body} can only contain the blocks {names}")
            }
            (UnknownItem::Block, _) => format!("{body} can only contain {names} blocks"),
            (UnknownItem::Attribute, 0) => format!("{body} cannot contain attributes"),
            (UnknownItem::Attribute, 1) => format!("{body} can only contain the attribute {names}"),
            (UnknownItem::Attribute, _) => {
                format!("{body} can only contain the attributes {names}")
            }
        }
    }

    /// Describes the bodies to which the item can be moved, if there are any.
    fn describe_destination(&self) -> Option<String> {
        match &self.parents[..] {
            [] if self.at_top => Some("the top level".to_owned()),
            [] => None,
            parents if self.at_top => Some(format!("{} or the top level", quoted(parents))),
            parents => Some(listed(parents, "or")),
        }
    }
}

/// Reports an attribute that its body does not define.
pub(crate) fn unknown(
    name: &Name<'_>,
    body: Option<&str>,
    hint: UnknownNameHint<'_>,
) -> Diagnostic {
    let message = format!("unknown attribute `{}` {}", name.text, in_body(body));
    let diagnostic = Diagnostic::new(NAME, name.span, message);
    hint.add_to(diagnostic, UnknownItem::Attribute, name, body)
}

/// Reports an access to an attribute of an object that only has these `attributes`.
pub(crate) fn missing_in_object(span: Span, name: &str, attributes: &[&str]) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("this object has no attribute `{name}`"));
    let is_identifier = |name: &&str| hcl_edit::Ident::try_new(*name).is_ok();
    match similar_name(name, attributes).filter(is_identifier) {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None if attributes.is_empty() => diagnostic,
        None => diagnostic.help(help_for_attribute(name, attributes)),
    }
}

/// Returns the help for a `name` that is not similar to any of the `attributes` of an object.
fn help_for_attribute(name: &str, attributes: &[&str]) -> String {
    // The values of another state or configuration are one level down, as in `dependency.vpc.outputs.id`.
    let container = ["outputs", "locals"].into_iter().find(|name| attributes.contains(name));
    match (container, suggest_related(name, attributes)) {
        (Some(container), _) => did_you_mean(&format!("{container}.{name}")),
        (None, Some(help)) => help,
        (None, None) => format!("use {}", listed(attributes, "or")),
    }
}

/// Reports an argument, a block or a type that only a later release of the provider has. `lint` is the lint for such
/// a name.
pub(crate) fn too_new(lint: &'static str, span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(lint, span, format!("`{name}` needs a newer version of the provider"))
        .help("upgrade the provider")
}

/// Reports a setting that no allowed release of Terragrunt has.
pub(crate) fn too_new_for_terragrunt(
    name: &Name<'_>,
    block_type: &str,
    first_release: impl Display,
) -> Diagnostic {
    let message = format!("unknown attribute `{}` {}", name.text, in_body(Some(block_type)));
    Diagnostic::new(NAME, name.span, message)
        .label(format!("no release before Terragrunt {first_release} has it"))
        .help("remove it, or raise the pinned or required version of Terragrunt")
}

/// Like [`missing_in_object`], for a resource type or a block with the name `owner`.
pub(crate) fn missing_in_type(
    span: Span,
    owner: &str,
    name: &str,
    attributes: &[&str],
) -> Diagnostic {
    let message = on_one_line(format!("`{owner}` has no attribute `{name}`"));
    let diagnostic = Diagnostic { message, ..missing_in_object(span, name, attributes) };

    // ignore_changes = [aws_instance.web.tags]
    if name == owner {
        return diagnostic.help("write only the attribute, without the resource's type and name");
    }
    if diagnostic.fix.is_some() {
        return diagnostic;
    }
    diagnostic.help_if_any(name_remedy("resource-attribute", name))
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
    let version = match major {
        Some(major) => format!("version {major}"),
        None => "an earlier version".to_owned(),
    };
    let advice = match replacement {
        Some(name) => format!("; use `{name}` instead"),
        None => String::new(),
    };

    let message = format!("{}: removed in {version}{advice}", unknown.message);
    Diagnostic { message, fix: None, ..unknown }.help("see the provider's upgrade guide")
}

/// Extends the help for an `unknown` name that a provider may have added since the `newest` known release.
pub(crate) fn possibly_new(mut unknown: Diagnostic, newest: impl Display) -> Diagnostic {
    let lead = match unknown.help.take() {
        Some(question) if question.ends_with('?') => format!("{question} "),
        Some(help) => format!("{help}; "),
        None => String::new(),
    };
    let advice = format!("{lead}if your release has it (`rf` knows {newest}), run");
    unknown.help_with_command(advice, CommandAdvice::SAVE_SCHEMAS)
}

/// Reports an access to an attribute of a value that is not an object. `noun` describes the value, such as
/// "a list".
pub(crate) fn access_on_non_object(span: Span, name: &str, noun: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("{noun} has no attribute `{name}`"))
}

/// Like [`access_on_non_object`], for a collection whose elements have attributes.
pub(crate) fn access_on_collection(span: Span, name: &str, noun: &str) -> Diagnostic {
    access_on_non_object(span, name, noun)
        .help(format!("select one element, or write `[*].{name}` for all"))
}

/// Reports the name of an attribute that a type conversion drops, and that is probably a typo of the optional
/// attribute `suggestion`.
pub(crate) fn dropped_name(name: Span, path: &str, suggestion: &str) -> Diagnostic {
    dropped(name, path).suggest(name, suggestion)
}

/// Like [`dropped_name`], for a value in which the name of the attribute is not written.
pub(crate) fn dropped_in_value(value: Span, path: &str, suggestion: &str) -> Diagnostic {
    dropped(value, path).help(did_you_mean(suggestion))
}

fn dropped(span: Span, path: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown attribute `{path}` is ignored")).likely_mistake()
}

/// Reports an attribute with the name of a block type. `example` shows how to write the block.
pub(crate) fn not_a_block(name: &Name<'_>, example: &str) -> Diagnostic {
    let message = format!("expected a block, found the attribute `{}`", name.text);
    Diagnostic::new(NAME, name.span, message).help(format!("write `{example}`"))
}

/// Reports a JSON value that is not an object where a block is expected.
pub(crate) fn not_an_object(
    block_type: &str,
    span: Span,
    found: &str,
    example: &str,
) -> Diagnostic {
    let message = format!("expected an object for the block `{block_type}`, found {found}");
    Diagnostic::new(NAME, span, message).help(format!("write `{example}`"))
}

/// Returns the help for an unknown name that was probably meant to be the required name `missing`.
pub(crate) fn help_for_missing(missing: &str) -> String {
    format!("did you mean `{missing}`, which is missing?")
}

/// Reports an attribute that is not allowed in a `place`, such as "an override file".
pub(crate) fn not_allowed(name: &Name<'_>, place: &str) -> Diagnostic {
    let message = format!("`{}` is not allowed in {place}", name.text);
    Diagnostic::new(NAME, name.span, message).help_if_any(help_for_reserved(&name.text, place))
}

/// Returns the help for an item that is not allowed in a `place`, if that is a block type in backticks.
pub(crate) fn help_for_reserved(name: &str, place: &str) -> Option<String> {
    name_remedy(&format!("reserved-in-{}", place.trim_matches('`')), name)
}

/// Reports a setting that a `backend` does not have. Unless it looks like a typo, it may be newer than the schema.
pub(crate) fn backend_setting(
    name: &Name<'_>,
    backend: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(
        NAME,
        name.span,
        format!("the backend `{backend}` has no setting `{}`", name.text),
    );
    match suggestion {
        Some(suggestion) => diagnostic.suggest(name.span, suggestion),
        None => diagnostic.likely_mistake(),
    }
}
