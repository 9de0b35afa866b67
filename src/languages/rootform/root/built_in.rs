//! The source root of a built-in dialect, which is made from its table.
//!
//! Such a root has no text. All of its spans are empty, and no diagnostic may point to them.

use super::file_index::{DefinitionIndex, ManifestIndex};
use super::{FileIndex, Key, Link, Matched, Root, RuleIndex, SpannedName};
use crate::languages::rootform::built_in_dialects::{
    BuiltInDialect, TableLink, TableRule, TableSymbol,
};
use crate::languages::rootform::evidence::ProviderBinding;
use crate::span::Span;

const NOWHERE: Span = Span::at(0);

impl Root {
    pub(crate) fn of_built_in(dialect: &BuiltInDialect) -> Self {
        let table = dialect.table();
        let manifest = ManifestIndex {
            name: Some(name(dialect.name)),
            is_reserved: false,
            header: NOWHERE,
            names_provider: true,
        };
        let index = FileIndex {
            dialects: vec![manifest],
            bindings: dialect.providers().map(ProviderBinding::in_any_version).collect(),
            definitions: table.definitions.iter().copied().map(definition).collect(),
            rules: table.rules.iter().map(rule).collect(),
            ..FileIndex::default()
        };

        Self::new([index])
    }
}

fn definition(symbol: TableSymbol<'_>) -> DefinitionIndex {
    DefinitionIndex {
        kind: symbol.kind,
        name: Some(name(symbol.name)),
        header: NOWHERE,
        description: None,
    }
}

fn rule(rule: &TableRule) -> RuleIndex {
    let identity = rule.identity.as_ref().map(|identity| {
        let attributes = identity.iter().copied().map(Box::from).collect();
        (NOWHERE, Some(attributes))
    });

    // The table does not have the condition. To compare what rules match, use `TableRule::is_conditional`.
    let matching = Matched { kind: rule.kind.into(), of_type: rule.type_name.into(), test: None };

    RuleIndex {
        name: Some(name(rule.name)),
        header: NOWHERE,
        concept: rule.concept.map(key),
        concept_span: None,
        has_concept: rule.concept.is_some(),
        identity,
        has_endpoint: false,
        endpoints: Vec::new(),
        has_composition: rule.has_composition,
        emissions: Vec::new(),
        links: rule.links.iter().map(link).collect(),
        matching: Some(matching),
    }
}

fn link(link: &TableLink) -> Link {
    Link {
        header: NOWHERE,
        span: NOWHERE,
        kind: link.kind,
        label: None,
        symbol: link.symbol.map(key),
        to: Some(key(link.to)),
        by: None,
        via: None,
        is_exact: false,
        is_single_in_table: link.is_single,
        may_have_prefix: !link.is_never_absent,
        is_indeterminate_if_unset: link.is_never_absent,
    }
}

fn key(symbol: TableSymbol<'_>) -> Key {
    Key {
        owner: symbol.owner.map(name),
        kind: symbol.kind,
        kind_span: NOWHERE,
        name: name(symbol.name),
        span: NOWHERE,
    }
}

fn name(text: &str) -> SpannedName {
    SpannedName { name: text.into(), span: NOWHERE }
}
