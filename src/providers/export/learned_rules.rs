//! The rules that were learned from a provider, as the JSON that `scripts/providers/rules` writes.
//!
//! They are nested by the kind of a definition, by its name, and by the path of a member. The empty path stands
//! for the definition itself.
//!
//! ```json
//! {"resource": {"shop_shelf": {"size.width": {"range": {"min": 1}}}}}
//! ```

use super::document::ByName;
use serde_json::Value;

/// The rules of one member, by their keys.
pub(super) type RuleFields = ByName<Value>;

/// The rules in one definition, by the path of each member.
type DefinitionRules = ByName<RuleFields>;

/// All rules of a provider.
pub(super) type LearnedRules = ByName<ByName<DefinitionRules>>;

/// The rules for the members of one body.
pub(super) enum RuleScope<'a> {
    /// No member of the body has rules, at any depth.
    Empty,
    /// The members are the definitions of one kind.
    Definitions(&'a ByName<DefinitionRules>),
    /// The body is in a definition. The paths of its members start with `prefix`, such as `size.`.
    Members { rules: &'a DefinitionRules, prefix: String },
}

impl<'a> RuleScope<'a> {
    /// Returns the scope of the definitions of a `kind`, such as `resource`.
    pub(super) fn of_kind(rules: &'a LearnedRules, kind: &str) -> Self {
        rules.get(kind).map_or(Self::Empty, Self::Definitions)
    }

    /// Returns the rules of the member `name`.
    pub(super) fn rules_of(&self, name: &str) -> Option<&'a RuleFields> {
        match self {
            Self::Empty => None,
            Self::Definitions(definitions) => definitions.get(name)?.get(""),
            Self::Members { rules, prefix } => rules.get(&format!("{prefix}{name}")),
        }
    }

    /// Returns the scope of the body of the member `name`.
    pub(super) fn inside(&self, name: &str) -> Self {
        match self {
            Self::Empty => Self::Empty,
            Self::Definitions(definitions) => match definitions.get(name) {
                Some(rules) => Self::Members { rules, prefix: String::new() },
                None => Self::Empty,
            },
            Self::Members { rules, prefix } => {
                Self::Members { rules, prefix: format!("{prefix}{name}.") }
            }
        }
    }
}
