//! The dialects that are built into Rootform, as facts about its release 0.2.0. Of their own symbols, only the
//! names of the rules are known here.

use crate::providers::address;
use foldhash::HashMap;
use std::sync::LazyLock;

/// A dialect that every project can use without adding it.
pub(crate) struct OfficialDialect {
    pub(crate) name: &'static str,
    providers: &'static [&'static str],
    /// The identities of its rules, by the built-in concept that they assign.
    identities: &'static [ConceptIdentity],
}

/// The attributes that identify the resources with a built-in concept.
struct ConceptIdentity {
    concept: &'static str,
    attributes: &'static [&'static str],
    /// Whether links from the resources of any provider compare it, and not only links from the same provider.
    is_global: bool,
}

const CLUSTER: &str = "kubernetes-cluster";
const DATABASE: &str = "managed-database";
const STORAGE: &str = "object-storage-container";
const SERVICE_IDENTITY: &str = "service-identity";
const SUBNET: &str = "subnet";
const NETWORK: &str = "virtual-network";

/// Source: `dialects/` in the repository `rootform-dev/rootform`, at commit `0dfca817`.
#[rustfmt::skip]
pub(crate) static OFFICIAL_DIALECTS: [OfficialDialect; 18] = [
    dialect("auth0", &["auth0/auth0"], &[]),
    dialect("aws", &["hashicorp/aws"], &[
        identity(CLUSTER, &["name"]),
        identity(DATABASE, &["arn", "cluster_identifier", "identifier"]),
        identity(STORAGE, &["bucket"]),
        identity(SUBNET, &["id"]),
        identity(NETWORK, &["id"]),
    ]),
    dialect("azure", &["azure/azapi", "hashicorp/azuread", "hashicorp/azurerm"], &[
        identity(CLUSTER, &["id"]),
        identity(STORAGE, &["id"]),
        global_identity(SERVICE_IDENTITY, &["client_id", "id", "principal_id"]),
        identity(SUBNET, &["id"]),
        identity(NETWORK, &["id", "name"]),
    ]),
    dialect("cloudflare", &["cloudflare/cloudflare"], &[
        identity(DATABASE, &["id"]),
        identity(STORAGE, &["name"]),
    ]),
    dialect("confluent", &["confluentinc/confluent"], &[
        identity(SERVICE_IDENTITY, &["id"]),
        identity(NETWORK, &["id"]),
    ]),
    dialect("consul", &["hashicorp/consul"], &[]),
    dialect("databricks", &["databricks/databricks"], &[
        identity(DATABASE, &["name"]),
        identity(SERVICE_IDENTITY, &["application_id", "id", "service_principal_id"]),
    ]),
    dialect("datadog", &["datadog/datadog"], &[]),
    dialect("google", &["hashicorp/google", "hashicorp/google-beta"], &[
        identity(CLUSTER, &["name"]),
        identity(DATABASE, &["id", "name"]),
        identity(STORAGE, &["name"]),
        global_identity(SERVICE_IDENTITY, &["email", "id"]),
        identity(SUBNET, &["id", "name", "self_link"]),
        identity(NETWORK, &["id", "name", "self_link"]),
    ]),
    dialect("grafana", &["grafana/grafana"], &[]),
    dialect("hcp", &["hashicorp/hcp"], &[
        identity(SERVICE_IDENTITY, &["resource_name"]),
        identity(NETWORK, &["hvn_id", "id", "self_link"]),
    ]),
    dialect("kestra", &["kestra-io/kestra"], &[]),
    dialect("kubernetes", &["hashicorp/kubernetes"], &[]),
    dialect("mongodb-atlas", &["mongodb/mongodbatlas"], &[
        identity(DATABASE, &["name"]),
        identity(SERVICE_IDENTITY, &["client_id"]),
    ]),
    dialect("newrelic", &["newrelic/newrelic"], &[]),
    dialect("okta", &["okta/okta"], &[]),
    dialect("snowflake", &["snowflakedb/snowflake"], &[]),
    dialect("vault", &["hashicorp/vault"], &[]),
];

const fn dialect(
    name: &'static str,
    providers: &'static [&'static str],
    identities: &'static [ConceptIdentity],
) -> OfficialDialect {
    OfficialDialect { name, providers, identities }
}

const fn identity(concept: &'static str, attributes: &'static [&'static str]) -> ConceptIdentity {
    ConceptIdentity { concept, attributes, is_global: false }
}

const fn global_identity(
    concept: &'static str,
    attributes: &'static [&'static str],
) -> ConceptIdentity {
    ConceptIdentity { concept, attributes, is_global: true }
}

pub(crate) fn is_official(name: &str) -> bool {
    OFFICIAL_DIALECTS.iter().any(|dialect| dialect.name == name)
}

/// Returns the names of the known rules of a dialect. Later releases can have more.
pub(crate) fn official_rules(dialect: &str) -> &'static [&'static str] {
    static BY_DIALECT: LazyLock<HashMap<&str, Vec<&str>>> = LazyLock::new(read_official_rules);
    BY_DIALECT.get(dialect).map_or(&[], Vec::as_slice)
}

/// Reads `official_rules.txt`. Each line has the name of a dialect, followed by some of its rules.
fn read_official_rules() -> HashMap<&'static str, Vec<&'static str>> {
    let mut rules: HashMap<_, Vec<_>> = HashMap::default();
    for line in include_str!("official_rules.txt").lines() {
        if !line.starts_with('#')
            && let Some((dialect, names)) = line.split_once(' ')
        {
            rules.entry(dialect).or_default().extend(names.split(' '));
        }
    }
    rules
}

impl OfficialDialect {
    /// Checks whether one of its providers has this name, as `hashicorp/azurerm` has `azurerm`.
    pub(crate) fn has_provider_named(&self, name: &str) -> bool {
        self.providers.iter().any(|source| source.rsplit('/').next() == Some(name))
    }

    /// Returns the attributes by which a link to a built-in `concept` finds its resources. `is_bound` tells
    /// whether the dialect with the link has the provider at an address.
    pub(crate) fn comparable_attributes(
        &self,
        concept: &str,
        is_bound: impl Fn(&str) -> bool,
    ) -> &'static [&'static str] {
        let Some(identity) = self.identities.iter().find(|identity| identity.concept == concept)
        else {
            return &[];
        };

        let is_comparable =
            identity.is_global || self.providers.iter().any(|source| is_bound(&address(source)));
        if is_comparable { identity.attributes } else { &[] }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rootform::builtins::CONCEPTS;

    #[test]
    fn each_dialect_has_rules() {
        for dialect in &OFFICIAL_DIALECTS {
            assert!(!official_rules(dialect.name).is_empty(), "{}", dialect.name);
        }
    }

    #[test]
    fn each_identity_is_the_only_one_of_its_dialect_for_a_built_in_concept() {
        for dialect in &OFFICIAL_DIALECTS {
            let concepts: Vec<_> =
                dialect.identities.iter().map(|identity| identity.concept).collect();
            assert!(concepts.iter().all(|concept| CONCEPTS.contains(concept)), "{}", dialect.name);
            assert!(concepts.is_sorted_by(|a, b| a < b), "{}", dialect.name);
        }
    }
}
