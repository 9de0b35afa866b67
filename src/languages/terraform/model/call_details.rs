//! The arguments of a `module` block.
//!
//! ```hcl
//! module "replica" {
//!   source    = "example/replica/aws"
//!   version   = "~> 2.0"
//!   providers = { aws.source = aws.west }
//!   size      = 3 # sets a variable
//! }
//! ```

use super::{ModuleSource, Place, VersionText};
use crate::span::Span;

/// The details of a `module` block.
#[derive(Clone, Default, Debug)]
pub(crate) struct CallDetails {
    /// The source, if it is a literal.
    pub(crate) source: Option<ModuleSource>,
    pub(crate) version: Option<VersionText>,
    /// The arguments that set variables of the module.
    pub(crate) arguments: Vec<VariableArgument>,
    pub(crate) providers: Option<PassedProviders>,
    /// Whether the block has a syntax error, which may hide some of its arguments.
    pub(crate) is_broken: bool,
}

impl CallDetails {
    /// Checks whether the `source` is a literal, and the `version` is a literal or is not set.
    pub(crate) fn has_literal_origin(&self) -> bool {
        self.source.is_some() && self.version.as_ref().is_none_or(|version| version.text.is_some())
    }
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
    /// The key, which is the name in the child module.
    pub(crate) child_configuration: String,
    /// The value, which is the name in the calling module.
    pub(crate) caller_configuration: String,
    /// The span of the value.
    pub(crate) span: Span,
}

impl PassedProvider {
    /// Returns the local name in the child module, without an alias.
    pub(crate) fn name_in_child(&self) -> &str {
        without_alias(&self.child_configuration)
    }

    /// Returns the local name in the calling module, without an alias.
    pub(crate) fn name_in_caller(&self) -> &str {
        without_alias(&self.caller_configuration)
    }
}

impl CallDetails {
    /// Checks whether `providers` may have an entry for `configuration`, which is a name in the child
    /// module, such as `aws.source`.
    pub(crate) fn may_pass(&self, configuration: &str) -> bool {
        match &self.providers {
            None => false,
            Some(PassedProviders::Unknown) => true,
            Some(PassedProviders::Listed(entries)) => {
                entries.iter().any(|provider| provider.child_configuration == configuration)
            }
        }
    }

    /// Returns the local names in the child module that get a provider with a different name, such as
    /// `google` in `google = google-beta`.
    pub(super) fn replaced_providers(&self) -> impl Iterator<Item = &str> {
        self.passed_providers()
            .iter()
            .filter(|provider| provider.name_in_child() != provider.name_in_caller())
            .map(PassedProvider::name_in_child)
    }

    /// Returns the entries of `providers` that are known.
    pub(crate) fn passed_providers(&self) -> &[PassedProvider] {
        match &self.providers {
            Some(PassedProviders::Listed(entries)) => entries,
            Some(PassedProviders::Unknown) | None => &[],
        }
    }

    /// Applies a block for the same call in an override file.
    pub(super) fn apply_override(&mut self, change: &Self) {
        self.source = change.source.clone().or(self.source.take());
        self.version = change.version.clone().or(self.version.take());
        self.providers = change.providers.clone().or(self.providers.take());
        self.arguments.extend_from_slice(&change.arguments);
    }

    /// Merges another call with the same name into this call. The source is only known if the calls agree on it.
    pub(super) fn merge_alternative(&mut self, alternative: &Self) {
        let text = self.source.as_ref().map(|source| &source.text);
        let alternative_text = alternative.source.as_ref().map(|source| &source.text);
        if text != alternative_text {
            self.source = None;
        }
    }
}

/// Returns the local name in a provider configuration, such as `aws` in `aws.west`.
pub(super) fn without_alias(address: &str) -> &str {
    address.split_once('.').map_or(address, |(name, _)| name)
}
