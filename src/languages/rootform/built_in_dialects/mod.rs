//! The dialects that are built into Rootform, such as `aws`. Every project can use them without adding them.
//!
//! Each dialect has a *table* in `tables/`, with facts about one [`RELEASE`] of Rootform. A table is only parsed when a
//! check asks for it. Another release may differ, so a diagnostic that relies on a table goes through [`as_of_release`].

#[cfg(test)]
pub(crate) mod generator;
mod table;

#[cfg(test)]
mod tests;

pub(crate) use table::{DialectTable, TableLink, TableRule, TableSymbol};

use crate::diagnostic::omission::UnknownDialect;
use crate::diagnostic::verdict::Verdict;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::interface::Pass;
use crate::languages::rootform::root::Root;
use std::sync::OnceLock;

/// The release of Rootform that the tables describe.
pub(crate) const RELEASE: &str = "Rootform 0.3.0";

macro_rules! dialect {
    ($name:literal) => {
        BuiltInDialect {
            name: $name,
            text: include_str!(concat!("tables/", $name, ".txt")),
            table: OnceLock::new(),
            root: OnceLock::new(),
        }
    };
}

pub(crate) static BUILT_IN_DIALECTS: [BuiltInDialect; 18] = [
    dialect!("auth0"),
    dialect!("aws"),
    dialect!("azure"),
    dialect!("cloudflare"),
    dialect!("confluent"),
    dialect!("consul"),
    dialect!("databricks"),
    dialect!("datadog"),
    dialect!("google"),
    dialect!("grafana"),
    dialect!("hcp"),
    dialect!("kestra"),
    dialect!("kubernetes"),
    dialect!("mongodb-atlas"),
    dialect!("newrelic"),
    dialect!("okta"),
    dialect!("snowflake"),
    dialect!("vault"),
];

/// A dialect that is built into Rootform.
pub(crate) struct BuiltInDialect {
    pub(crate) name: &'static str,
    /// The text of its table.
    text: &'static str,
    table: OnceLock<DialectTable>,
    root: OnceLock<Root>,
}

impl BuiltInDialect {
    pub(crate) fn named(name: &str) -> Option<&'static Self> {
        BUILT_IN_DIALECTS.iter().find(|dialect| dialect.name == name)
    }

    pub(crate) fn table(&self) -> &DialectTable {
        self.table.get_or_init(|| DialectTable::parse(self.text))
    }

    /// Returns the dialect in the form that a dialect in the repository has.
    pub(crate) fn root(&self) -> &Root {
        self.root.get_or_init(|| Root::of_built_in(self))
    }

    /// Returns the addresses of its providers, without parsing the table.
    pub(crate) fn providers(&self) -> impl Iterator<Item = &'static str> {
        table::providers(self.text)
    }

    /// Checks whether one of its providers has this name, as `hashicorp/azurerm` has `azurerm`.
    pub(crate) fn has_provider_named(&self, name: &str) -> bool {
        self.providers().any(|address| address.rsplit('/').next() == Some(name))
    }

    /// Returns the rules whose name someone may guess to be `name`. A resource is more likely than a data source.
    pub(crate) fn rules_guessed_as(&self, name: &str) -> Vec<&TableRule> {
        let type_name = name.replace('-', "_");
        let is_guessed = |rule: &&TableRule| {
            // `kubernetes_deployment_v1` is known as a `deployment`.
            let without_version = rule.type_name.trim_end_matches("_v1").trim_end_matches("_v2");
            let has_type = [rule.type_name, without_version].iter().any(|known| {
                *known == type_name
                    || known.split_once('_').is_some_and(|(_, rest)| rest == type_name)
            });
            has_type
                || rule.name.strip_prefix(self.name).and_then(|rest| rest.strip_prefix('-'))
                    == Some(name)
        };

        let mut rules: Vec<&TableRule> = self.table().rules.iter().filter(is_guessed).collect();
        if rules.iter().any(|rule| rule.kind == "resource") {
            rules.retain(|rule| rule.kind == "resource");
        }
        rules
    }

    /// Checks whether another dialect binds one of its providers.
    pub(crate) fn shares_provider_with(&self, other: &Root) -> bool {
        self.providers()
            .any(|address| other.bindings().iter().any(|binding| binding.address == address))
    }

    /// Returns the identity attributes of its rules for a `concept` of `rf`.
    pub(crate) fn identity_attributes(&self, concept: &str) -> Vec<&'static str> {
        let concept = TableSymbol::concept_of_rf(concept);
        let rules = self.table().rules.iter().filter(|rule| rule.concept == Some(concept));
        rules.flat_map(|rule| rule.identity.iter().flatten().copied()).collect()
    }
}

/// Checks a dialect against a built-in dialect that shares a provider with it, and that the project selects.
pub(crate) struct BuiltInPeerPass(
    pub(crate) fn(&Root, &BuiltInDialect) -> Verdict<UnitDiagnostic, UnknownDialect>,
);

impl Pass for BuiltInPeerPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// Turns a diagnostic that relies on a table into a warning that names the release.
pub(crate) fn as_of_release(mut diagnostic: Diagnostic) -> Diagnostic {
    diagnostic.message = format!("{}, as of {RELEASE}", diagnostic.message);
    diagnostic.likely_mistake()
}
