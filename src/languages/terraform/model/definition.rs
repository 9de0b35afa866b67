//! Definitions: the block or attribute that defines a symbol, reduced to the facts that checks need.

use super::call_details::without_alias;
use super::{CallDetails, ModuleSource, Symbol, Variable};
use crate::span::Span;
use crate::syntax::document::NodeId;
use crate::version::VersionConstraint;

/// A definition of a symbol in a file.
#[derive(Clone, Debug)]
pub(crate) struct WrittenDefinition {
    pub(crate) symbol: Symbol,
    /// The span of its name, without quotes.
    pub(crate) name: Span,
    /// The span from the type of the block to its last label, or the name of a local value.
    pub(crate) header: Span,
    /// The span of the whole block or attribute.
    pub(crate) span: Span,
    /// The block or attribute. An entry of `configuration_aliases` has none.
    pub(crate) node: Option<NodeId>,
    pub(crate) repetition: Option<Repetition>,
    pub(crate) details: DefinitionDetails,
}

/// The argument that gives a resource or a module call several instances.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Repetition {
    Count,
    ForEach,
}

impl Repetition {
    pub(crate) const fn argument(self) -> &'static str {
        match self {
            Self::Count => "count",
            Self::ForEach => "for_each",
        }
    }
}

/// The part of a definition that depends on the kind of its symbol.
#[derive(Clone, Debug)]
pub(crate) enum DefinitionDetails {
    Local,
    Variable(Variable),
    Output {
        has_description: bool,
    },
    /// A resource, a data source or an ephemeral resource.
    Resource(ResourceDetails),
    Call(Box<CallDetails>),
    Provider(ProviderBlock),
}

/// The details of a `resource`, `data` or `ephemeral` block.
#[derive(Clone, Debug)]
pub(crate) struct ResourceDetails {
    /// The local name in its `provider` argument, such as `aws` for `provider = aws.west`.
    pub(crate) provider: Option<Box<str>>,
    /// Whether there is a `precondition` or a `postcondition`. Terraform checks them even if nothing refers to the
    /// resource.
    pub(crate) has_conditions: bool,
    /// The `check` block around a data source. Only that block can refer to the data source.
    pub(crate) check_block: Option<Span>,
}

/// The details of a `provider` block, or of an entry of `configuration_aliases`.
#[derive(Clone, Default, Debug)]
pub(crate) struct ProviderBlock {
    pub(crate) version: Option<VersionText>,
    /// Whether it is an entry of `configuration_aliases`, which the caller passes.
    pub(crate) is_passed_by_caller: bool,
    /// Whether it sets anything besides `alias` and `version`.
    pub(crate) has_settings: bool,
}

/// An attribute with a constraint for versions.
#[derive(Clone, Default, Debug)]
pub(crate) struct VersionText {
    /// The text, if it is a constant.
    pub(crate) text: Option<Box<str>>,
    /// The span of the value, without quotes.
    pub(crate) span: Span,
}

impl VersionText {
    /// Returns the constraint, if it is known and valid.
    pub(crate) fn constraint(&self) -> Option<VersionConstraint> {
        VersionConstraint::parse(self.text.as_ref()?).ok()
    }
}

impl WrittenDefinition {
    pub(crate) fn variable(&self) -> Option<Variable> {
        if let DefinitionDetails::Variable(variable) = self.details { Some(variable) } else { None }
    }

    pub(crate) fn resource(&self) -> Option<&ResourceDetails> {
        if let DefinitionDetails::Resource(resource) = &self.details {
            Some(resource)
        } else {
            None
        }
    }

    pub(crate) fn call(&self) -> Option<&CallDetails> {
        if let DefinitionDetails::Call(call) = &self.details { Some(call) } else { None }
    }

    pub(crate) fn provider(&self) -> Option<&ProviderBlock> {
        if let DefinitionDetails::Provider(provider) = &self.details {
            Some(provider)
        } else {
            None
        }
    }

    /// Returns the source of a module call, if it is a literal.
    pub(crate) fn source(&self) -> Option<&ModuleSource> {
        self.call()?.source.as_ref()
    }

    /// Returns the local name of the provider that a resource uses, or that a block configures.
    pub(crate) fn provider_name(&self) -> Option<&str> {
        match &self.details {
            DefinitionDetails::Resource(ResourceDetails { provider: Some(name), .. }) => Some(name),
            DefinitionDetails::Resource(_) => {
                // `aws` in `aws_vpc`
                let type_name = self.symbol.type_name()?;
                let end = type_name.bytes().position(|byte| byte == b'_');
                Some(&type_name[..end.unwrap_or(type_name.len())])
            }
            DefinitionDetails::Provider(_) => Some(without_alias(self.symbol.full_name())),
            _ => None,
        }
    }

    /// Applies a definition of the same symbol in an override file.
    pub(super) fn apply_override(&mut self, change: &Self) {
        self.repetition = change.repetition.or(self.repetition);

        match (&mut self.details, &change.details) {
            (DefinitionDetails::Variable(base), DefinitionDetails::Variable(change)) => {
                base.combine(*change);
            }
            (
                DefinitionDetails::Output { has_description },
                DefinitionDetails::Output { has_description: true },
            ) => {
                *has_description = true;
            }
            (DefinitionDetails::Resource(base), DefinitionDetails::Resource(change)) => {
                base.provider = change.provider.clone().or(base.provider.take());
            }
            (DefinitionDetails::Call(base), DefinitionDetails::Call(change)) => {
                base.apply_override(change);
            }
            _ => {}
        }
    }

    /// Merges another definition of the same address into this definition, and keeps only the requirements that both
    /// have. For example, a variable is optional if either definition has a default.
    pub(super) fn merge_alternative(&mut self, alternative: &Self) {
        match (&mut self.details, &alternative.details) {
            (DefinitionDetails::Variable(variable), DefinitionDetails::Variable(alternative)) => {
                variable.combine(*alternative);
            }
            (DefinitionDetails::Call(call), DefinitionDetails::Call(alternative)) => {
                call.merge_alternative(alternative);
            }
            _ => {}
        }
    }
}

impl Variable {
    /// Merges the properties of another definition of the variable into `self`.
    fn combine(&mut self, other: Self) {
        self.has_type |= other.has_type;
        self.collection = other.collection.or(self.collection);
        self.has_default |= other.has_default;
        self.has_description |= other.has_description;
    }
}
