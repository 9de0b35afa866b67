//! Definitions: the block or attribute that defines a symbol, reduced to the facts that checks need.

use super::{ModuleSource, Place, Symbol, Variable};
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
    /// Whether there are conditions, which are checked even if nothing refers to the resource.
    pub(crate) has_conditions: bool,
    /// The `check` block that contains the data source. It can only be used there.
    pub(crate) check_block: Option<Span>,
}

/// The details of a `provider` block, or of an entry of `configuration_aliases`.
#[derive(Clone, Default, Debug)]
pub(crate) struct ProviderBlock {
    pub(crate) version: Option<VersionText>,
    /// Whether it is an entry of `configuration_aliases`, which the caller passes.
    pub(crate) is_passed: bool,
    /// Whether it sets anything besides `alias` and `version`.
    pub(crate) has_settings: bool,
}

/// A call of a module.
#[derive(Clone, Default, Debug)]
pub(crate) struct CallDetails {
    /// The source, if it is a literal.
    pub(crate) source: Option<ModuleSource>,
    pub(crate) version: Option<VersionText>,
    /// The arguments that set variables of the module.
    pub(crate) arguments: Vec<VariableArgument>,
    pub(crate) providers: Option<PassedProviders>,
}

/// A value for a variable, in a call or in a `*.tfvars` file.
#[derive(Clone, Debug)]
pub(crate) struct VariableArgument {
    pub(crate) name: Place,
}

/// The `providers` of a call.
#[derive(Clone, Debug)]
pub(crate) enum PassedProviders {
    /// The value is not an object literal, or no entries could be read from it.
    Unknown,
    Listed(Vec<PassedProvider>),
}

/// An entry such as `aws.source = aws.west`.
#[derive(Clone, Debug)]
pub(crate) struct PassedProvider {
    /// The key, which is the name in the called module.
    pub(crate) in_module: String,
    /// The value, which is the name in the calling module.
    pub(crate) in_caller: String,
    /// The span of the value.
    pub(crate) span: Span,
}

impl PassedProvider {
    /// Returns the local name in the called module, without an alias.
    pub(crate) fn name_in_module(&self) -> &str {
        without_alias(&self.in_module)
    }

    /// Returns the local name in the calling module, without an alias.
    pub(crate) fn name_in_caller(&self) -> &str {
        without_alias(&self.in_caller)
    }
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

impl CallDetails {
    /// Checks whether `providers` may have an entry for `configuration`, which is a name in the called
    /// module, such as `aws.source`.
    pub(crate) fn may_pass(&self, configuration: &str) -> bool {
        match &self.providers {
            None => false,
            Some(PassedProviders::Unknown) => true,
            Some(PassedProviders::Listed(entries)) => {
                entries.iter().any(|provider| provider.in_module == configuration)
            }
        }
    }

    /// Returns the local names in the called module that get a provider with a different name, such as
    /// `google` in `google = google-beta`.
    pub(super) fn replaced_providers(&self) -> impl Iterator<Item = &str> {
        self.passed_providers()
            .iter()
            .filter(|provider| provider.name_in_module() != provider.name_in_caller())
            .map(PassedProvider::name_in_module)
    }

    /// Returns the entries of `providers` that are known.
    pub(crate) fn passed_providers(&self) -> &[PassedProvider] {
        match &self.providers {
            Some(PassedProviders::Listed(entries)) => entries,
            Some(PassedProviders::Unknown) | None => &[],
        }
    }
}

/// Returns the local name in a provider configuration, such as `aws` in `aws.west`.
fn without_alias(address: &str) -> &str {
    address.split_once('.').map_or(address, |(name, _)| name)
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
            DefinitionDetails::Resource(_) => self.symbol.type_name()?.split('_').next(),
            DefinitionDetails::Provider(_) => Some(without_alias(self.symbol.full_name())),
            _ => None,
        }
    }

    /// Applies a definition of the same symbol in an override file.
    pub(super) fn apply_override(&mut self, change: &Self) {
        self.repetition = change.repetition.or(self.repetition);

        match (&mut self.details, &change.details) {
            (DefinitionDetails::Variable(base), DefinitionDetails::Variable(change)) => {
                base.combine(*change)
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
                base.source = change.source.clone().or(base.source.take());
                base.version = change.version.clone().or(base.version.take());
                base.providers = change.providers.clone().or(base.providers.take());
                base.arguments.extend_from_slice(&change.arguments);
            }
            _ => {}
        }
    }

    /// Weakens this definition so that it also holds for an alternative with the same address. For example, a
    /// variable is optional if either definition has a default.
    pub(super) fn merge_alternative(&mut self, alternative: &Self) {
        match (&mut self.details, &alternative.details) {
            (DefinitionDetails::Variable(variable), DefinitionDetails::Variable(alternative)) => {
                variable.combine(*alternative);
            }
            (DefinitionDetails::Call(call), DefinitionDetails::Call(alternative)) => {
                // The source is only known if the calls agree on it.
                let text = call.source.as_ref().map(|source| &source.text);
                let alternative_text = alternative.source.as_ref().map(|source| &source.text);
                if text != alternative_text {
                    call.source = None;
                }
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
