//! The kinds of definitions that a provider has.

/// Kind of a definition of a provider.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum DefinitionKind {
    Resource,
    Data,
    Ephemeral,
    /// The `provider` block. Its name is empty.
    Configuration,
    Function,
    Action,
    /// A type of `list` blocks in queries.
    List,
    /// The attributes by which the cloud tells the objects of a resource type apart.
    Identity,
}

impl DefinitionKind {
    /// Returns the kind that the first label of a block of this type names.
    pub(crate) fn of_block(block_type: &str) -> Option<Self> {
        Some(match block_type {
            "resource" => Self::Resource,
            "data" => Self::Data,
            "ephemeral" => Self::Ephemeral,
            "provider" => Self::Configuration,
            "action" => Self::Action,
            "list" => Self::List,
            _ => return None,
        })
    }

    /// Returns what messages call a definition of this kind.
    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Resource => "resource type",
            Self::Data => "data source",
            Self::Ephemeral => "ephemeral resource type",
            Self::Configuration => "provider",
            Self::Function => "function",
            Self::Action => "action type",
            Self::List => "list resource type",
            Self::Identity => "identity",
        }
    }
}
