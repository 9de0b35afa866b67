//! What the provider schemas say about a path in the type that a rule matches.

use super::steps::follow;
use super::{DialectProviders, type_kind};
use crate::languages::rootform::root::RuleIndex;
use crate::providers::DefinitionKind;

/// Facts about a path that hold in every provider that has the type.
pub(crate) struct PathFacts {
    /// Whether a configuration cannot set it.
    pub(crate) is_read_only: bool,
    /// Whether it is a single string, number, or bool.
    pub(crate) is_scalar: bool,
    pub(crate) needs_arn: bool,
}

impl DialectProviders {
    /// Returns the facts about `path` in the type that `rule` matches, unless it's missing from a current schema.
    pub(crate) fn describe(&self, rule: &RuleIndex, path: &str) -> Option<PathFacts> {
        let matching = rule.matching.as_ref()?;
        let kind = type_kind(Some(&matching.kind))?;
        let definitions = self.definitions(kind, &matching.of_type);
        if definitions.is_empty() || self.is_outdated(&matching.of_type) {
            return None;
        }

        // Data sources are often looked up by their `id`, which schemas do not always tell apart from a computed one.
        let may_be_lookup = kind == DefinitionKind::Data && path == "id";
        let mut facts =
            PathFacts { is_read_only: !may_be_lookup, is_scalar: true, needs_arn: true };
        for definition in &definitions {
            let value = follow(&definition.schema, path).ok()?;
            facts.is_read_only &= value.is_read_only;
            facts.is_scalar &= value.scalar_type().is_some();
            facts.needs_arn &= value.member.needs_arn();
        }
        Some(facts)
    }

    /// Checks whether the current schemas have the type that `rule` matches, but none of them has `path` in it.
    pub(crate) fn lacks(&self, rule: &RuleIndex, path: &str) -> bool {
        let Some(matching) = &rule.matching else { return false };
        let Some(kind) = type_kind(Some(&matching.kind)) else { return false };

        let definitions = self.definitions(kind, &matching.of_type);
        !definitions.is_empty()
            && !self.is_outdated(&matching.of_type)
            && definitions.iter().all(|definition| follow(&definition.schema, path).is_err())
    }
}
