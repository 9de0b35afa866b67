//! The forms of addresses that attributes accept. For example, `depends_on` accepts `aws_vpc.main`, but not
//! `aws_vpc.main.id`.

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::address::{AddressStep, ObjectAddress};
use crate::languages::terraform::model::SymbolKind;
use crate::span::Span;
use std::borrow::Cow;

/// The first names of references that are neither to a resource nor to a module.
pub(super) const VALUE_ROOTS: [&str; 6] = ["var", "local", "each", "count", "path", "self"];

/// The form that an attribute requires of an address.
#[derive(Clone, Copy)]
pub(super) enum AddressForm<'a> {
    /// A single name, as in `edition`.
    Keyword,
    /// `var.port` in `expect_failures`
    Reference,
    /// `aws_vpc.main` in `depends_on`
    Dependency,
    /// `tags["Name"]` in `ignore_changes`
    AttributePath,
    /// `aws.west` in `provider`
    Provider,
    /// `aws.west` in the `configuration_aliases` of the `provider` named `aws`
    ConfigurationAlias { provider: &'a str },
    /// The `to` of an `import` block.
    ImportTarget,
    /// The `from` of a `removed` block.
    RemovalTarget,
    /// The `from` or the `to` of a `moved` block.
    MoveTarget,
    /// The `target` of a block such as `override_resource` in a test.
    OverrideTarget,
}

/// Whether an address can be in quotes, as in Terraform 0.11.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QuotedAddress {
    /// The quotes are reported, but Terraform still accepts them.
    Deprecated,
    /// The quotes are an error.
    Rejected,
}

impl AddressForm<'_> {
    pub(super) fn accepts(self, address: &ObjectAddress) -> bool {
        match self {
            Self::Keyword => address.steps.len() == 1,
            Self::Reference => is_reference(address),
            Self::Dependency => is_dependency(address),
            Self::AttributePath => is_attribute_path(address),
            Self::Provider => is_provider(address),
            Self::ConfigurationAlias { provider } => {
                address.name(0) == Some(provider) && address.steps.len() <= 2
            }
            Self::ImportTarget => address.kind() == Some(SymbolKind::Resource),
            Self::RemovalTarget => {
                matches!(address.kind(), Some(SymbolKind::Module | SymbolKind::Resource))
                    && !address.has_keys()
            }
            Self::MoveTarget => address.kind().is_some() && address.is_constant(),
            Self::OverrideTarget => address.kind().is_some(),
        }
    }

    /// Returns the text that follows "expected" in a message.
    pub(super) fn description(self) -> Cow<'static, str> {
        Cow::Borrowed(match self {
            Self::Keyword => "a keyword",
            Self::Reference => "a reference",
            Self::Dependency => {
                "a whole resource or module, without attributes, splats or computed keys"
            }
            Self::AttributePath => "an attribute of this resource, without splats or computed keys",
            Self::Provider => "a provider, such as `aws` or `aws.west`",
            Self::ConfigurationAlias { provider } => return format!("`{provider}.ALIAS`").into(),
            Self::ImportTarget => "the address of a resource",
            Self::RemovalTarget => "the address of a resource or module, without keys",
            Self::MoveTarget => "the address of a resource or module, with constant keys",
            Self::OverrideTarget => "the address of a resource or module",
        })
    }

    /// Adds the remedy for the value at `span`, which does not have this form. `address` is the value, if it is an
    /// address at all.
    pub(super) fn explain(
        self,
        diagnostic: Diagnostic,
        span: Span,
        address: Option<&ObjectAddress>,
    ) -> Diagnostic {
        let whole_object =
            address.and_then(|address| Some(address.object_symbol(address.first_object()?)));
        let help = match (self, whole_object) {
            (Self::Dependency, Some(object)) => return diagnostic.write(span, &object),
            (Self::Dependency, None) => {
                "name the whole resource or module, as in `TYPE.NAME`, without a condition"
            }
            (Self::AttributePath, _) => "name only the attribute, as in `tags` or `tags[\"Name\"]`",
            (Self::Provider, _) => {
                "name one provider configuration; to choose between two, write a block for each with `count`"
            }
            (Self::MoveTarget, _) => {
                "name the whole resource, or write one block with literal keys for each instance"
            }
            (Self::RemovalTarget, _) => "name the whole resource or module",
            _ => return diagnostic,
        };
        diagnostic.help(help)
    }

    /// Returns whether Terraform accepts an address of this form in quotes.
    pub(super) fn quotes(self) -> QuotedAddress {
        match self {
            Self::Reference | Self::Dependency | Self::AttributePath | Self::Provider => {
                QuotedAddress::Deprecated
            }
            Self::Keyword
            | Self::ConfigurationAlias { .. }
            | Self::ImportTarget
            | Self::RemovalTarget
            | Self::MoveTarget
            | Self::OverrideTarget => QuotedAddress::Rejected,
        }
    }
}

/// Checks whether an address starts with one of the [`VALUE_ROOTS`].
pub(super) fn has_value_root(address: &ObjectAddress) -> bool {
    address.name(0).is_some_and(|root| VALUE_ROOTS.contains(&root))
}

/// Checks whether an address starts with two names, as `var.a` and `aws_vpc.a.id` do.
fn is_reference(address: &ObjectAddress) -> bool {
    address.name(1).is_some()
}

/// Checks whether an address can be in `ignore_changes`, as `tags["Name"]` can and `var.a` cannot.
fn is_attribute_path(address: &ObjectAddress) -> bool {
    let refers_to_value =
        is_reference(address) && matches!(address.name(0), Some("var" | "self" | "each"));
    address.is_constant() && !refers_to_value
}

/// Checks for the name of a provider, which an alias and the key of an instance can follow: `aws`,
/// `aws.west` or `aws.by_region[each.key]`.
fn is_provider(address: &ObjectAddress) -> bool {
    match &address.steps[..] {
        [AddressStep::Name(name), ..] if name == "var" => false,
        [_] | [_, _] | [_, _, AddressStep::Key(_) | AddressStep::Computed] => true,
        _ => false,
    }
}

/// Checks whether an address can be in `depends_on`: it is constant, and selects no attribute.
fn is_dependency(address: &ObjectAddress) -> bool {
    let Some(object) = address.first_object() else { return false };

    let max_steps = if has_value_root(address) {
        // Nothing can follow the two names of a value such as `var.a`.
        2
    } else if object.kind == SymbolKind::Module {
        // An output can follow a call, as in `module.a.id`.
        object.end + 1
    } else {
        object.end
    };
    address.is_constant() && address.steps.len() <= max_steps
}
