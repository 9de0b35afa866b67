//! Messages of `unknown-block`.

pub(crate) use super::NAME;
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::{Diagnostic, Location};
use crate::messages::unknown_attribute::{UnknownItem, UnknownNameHint, help_for_reserved};
use crate::span::{Name, Span};
use crate::suggest::did_you_mean;
use crate::text::{in_body, spelled};

pub(crate) const CODE: &str = "UNKNOWN_BLOCK";

/// Reports a block that its body does not define.
pub(crate) fn unknown(
    name: &Name<'_>,
    body: Option<&str>,
    hint: UnknownNameHint<'_>,
) -> Diagnostic {
    let message = format!("unknown block `{}` {}", name.text, in_body(body));
    let diagnostic = Diagnostic::new(NAME, name.span, message);
    hint.add_to(diagnostic, UnknownItem::Block, name, body)
}

/// Reports an experimental block in a Terragrunt file that only runs with releases that lack it.
pub(crate) fn too_new_for_terragrunt(name: &Name<'_>) -> Diagnostic {
    let message = format!("unknown block `{}` {}", name.text, in_body(None));
    Diagnostic::new(NAME, name.span, message).help(
        "it needs Terragrunt 1.3 or an experiment of 1.2, which the pinned or required version excludes",
    )
}

/// Reports a `dynamic` block in the `config` of a Nomad task. Only the driver rejects it, when the task starts.
pub(crate) fn dynamic_in_driver_config(name: &Name<'_>, label: &str) -> Diagnostic {
    let label = spelled(label);
    Diagnostic::new(NAME, name.span, "Nomad does not expand `dynamic` blocks in `config`")
        .label("the driver gets this block as it is written")
        .help(format!(
            "write each `{label}` block out, or use `{label} = [for item in … : {{ … }}]`"
        ))
        .likely_mistake()
}

/// Reports a block with the name of an attribute.
pub(crate) fn not_an_attribute(name: &Name<'_>) -> Diagnostic {
    let message = format!("expected an attribute, found the block `{}`", name.text);
    Diagnostic::new(NAME, name.span, message).help(format!("write `{} = …`", name.text))
}

/// Like [`not_an_attribute`]. A block with `labels`, such as `variable "zone"`, was not meant as an attribute.
pub(crate) fn block_as_attribute(block_type: &Name<'_>, labels: &[Name<'_>]) -> Diagnostic {
    let diagnostic = not_an_attribute(block_type);
    let Some(label) = labels.first() else { return diagnostic };

    let help = name_remedy("labeled-block", &block_type.text);
    diagnostic.help_if_any(help.map(|help| help.replace("<block>", &spelled(&label.text))))
}

/// Reports a `noun`, such as "resource type", that its provider does not define. `other_block` is a kind of
/// block for which the provider does define the name, such as `data` instead of `resource`.
///
/// There is no fix, since the type is a part of the address.
pub(crate) fn unknown_provider_type(
    span: Span,
    noun: &str,
    name: &str,
    suggestion: Option<&str>,
    other_block: Option<&str>,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown {noun} `{name}`"));
    match (suggestion, other_block) {
        (Some(suggestion), _) => diagnostic.help(did_you_mean(suggestion)),
        (None, Some(block)) => diagnostic.help(format!("did you mean `{block} \"{name}\"`?")),
        (None, None) => diagnostic,
    }
}

/// Reports a `policy_pack` block in a source root with a `dialect`.
pub(crate) fn pack_in_dialect(span: Span, dialect: Location) -> Diagnostic {
    Diagnostic::new(NAME, span, "a source root cannot be both a dialect and a policy pack")
        .code(CODE)
        .related_at(dialect, "dialect defined here")
        .help("move the policy pack and its policies to another directory")
}

/// Reports a block of a dialect in a policy pack.
pub(crate) fn dialect_block_in_pack(span: Span, block_type: &str, pack: Location) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{block_type}` blocks are not allowed in a policy pack"))
        .code(CODE)
        .related_at(pack, "policy pack defined here")
        .help("move it to a dialect in another directory")
}

/// Reports a block that is not allowed in a `place`, such as "an override file".
pub(crate) fn not_allowed(name: &Name<'_>, place: &str) -> Diagnostic {
    let message = format!("`{}` blocks are not allowed in {place}", name.text);
    Diagnostic::new(NAME, name.span, message).help_if_any(help_for_reserved(&name.text, place))
}

/// Reports an `import` block in a module with a caller. The `reason` says which tool rejects it.
pub(crate) fn import_in_called_module(span: Span, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`import` block in a child module: {reason}"))
        .help("move it to the root module")
        .likely_mistake()
}

/// Reports an unknown block type. Without a `suggestion`, this is only a warning, since a newer version of
/// the tool may have added the type.
pub(crate) fn unknown_type(
    name: &Name<'_>,
    body: Option<&str>,
    suggestion: Option<&str>,
) -> Diagnostic {
    let message = format!("unknown block `{}` {}", spelled(&name.text), in_body(body));
    let diagnostic = Diagnostic::new(NAME, name.span, message);
    match suggestion {
        Some(suggestion) => diagnostic.help(did_you_mean(suggestion)),
        None => diagnostic.likely_mistake(),
    }
}
