//! The rows that `rf providers` prints.

use crate::diagnostic::omission::{SchemaLabel, SchemaSource};
use crate::project::Project;
use crate::providers::{CORE, ProviderSchema, UsedProvider, VersionFit};
use crate::text::PathText;
use crate::version::{Version, VersionClause, VersionConstraint, VersionOperator};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The units that use a provider in the same way.
#[derive(Serialize)]
pub(crate) struct ProviderRow {
    #[serde(flatten)]
    pub(crate) setup: ProviderSetup,
    pub(crate) directories: Vec<String>,
}

/// A provider with the versions that a unit allows, and the schema that checks the unit.
#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct ProviderSetup {
    /// The address, such as `hashicorp/aws`.
    pub(crate) provider: String,
    /// The constraints with which the unit is run.
    pub(crate) versions: Vec<String>,
    pub(crate) schema: Option<String>,
    /// The limits of the schema, or the reason why there is none.
    pub(crate) note: Option<String>,
    /// Like `schema`, but worded for people. Programs rely on the form of `schema`.
    #[serde(skip)]
    pub(crate) schema_description: Option<String>,
}

impl Project {
    /// Returns the providers of the requested files, sorted by address.
    pub(crate) fn provider_rows(&self) -> Vec<ProviderRow> {
        let mut directories_by_setup: BTreeMap<ProviderSetup, Vec<String>> = BTreeMap::new();
        for (unit, provider) in self.provider_uses() {
            let directory = if unit.is_empty() { ".".into() } else { unit.with_slashes() };
            directories_by_setup.entry(provider.into()).or_default().push(directory);
        }

        directories_by_setup
            .into_iter()
            .map(|(setup, directories)| ProviderRow { setup, directories })
            .collect()
    }
}

impl From<UsedProvider> for ProviderSetup {
    fn from(UsedProvider { address, versions, schema }: UsedProvider) -> Self {
        let ordered_versions: BTreeSet<_> = versions
            .iter()
            .map(|allowed| (allowed.lowest_from(&Version::default()), format_constraint(allowed)))
            .collect();
        let versions = ordered_versions.into_iter().map(|(_, text)| text).collect();

        let note = match &schema {
            Ok(schema) => describe_limits(schema, &address).map(str::to_owned),
            Err(reason) => Some(reason.to_string()),
        };
        let label = schema.as_ref().ok().map(|schema| &schema.label);
        Self {
            schema: label.map(|label| name_schema(label, &address)),
            schema_description: label.map(|label| describe_schema(label, &address)),
            provider: address,
            versions,
            note,
        }
    }
}

/// Says why a `schema` cannot find all mistakes in the uses of the provider with this `address`.
fn describe_limits(schema: &ProviderSchema, address: &str) -> Option<&'static str> {
    if schema.fit == VersionFit::Uncertain && address != CORE {
        Some("might not match your version, so most problems are only warnings")
    } else if schema.is_from_bindings() {
        Some("partial schema, without recent deprecations and validation rules")
    } else {
        None
    }
}

/// Names a schema in the row of the provider with this `address`, without repeating the address.
fn name_schema(label: &SchemaLabel, address: &str) -> String {
    // A variant has the schema of another provider, whose name remains.
    if label.address == address { label.source.to_string() } else { label.to_string() }
}

/// Like [`name_schema`], in a form such as "6.49.2, 7.46.1 from hashicorp/google".
fn describe_schema(label: &SchemaLabel, address: &str) -> String {
    let SchemaSource::Releases { versions } = &label.source else {
        return name_schema(label, address);
    };

    let versions = versions.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    if label.address == address { versions } else { format!("{versions} from {}", label.address) }
}

/// Formats a constraint without the lower bounds that its other clauses imply: `>= 4.0, ~> 5.1` becomes `~> 5.1`.
fn format_constraint(constraint: &VersionConstraint) -> String {
    let clauses = &constraint.clauses;
    if clauses.is_empty() {
        return "any".to_owned();
    }

    let greatest_lower_bound =
        clauses.iter().filter(|clause| is_lower_bound(clause)).map(|clause| &clause.version).max();
    let is_implied = |clause: &VersionClause| {
        clause.operator == VersionOperator::GreaterOrEqual
            && Some(&clause.version) != greatest_lower_bound
    };

    let needed: Vec<_> =
        clauses.iter().filter(|clause| !is_implied(clause)).map(format_clause).collect();
    needed.join(", ")
}

fn is_lower_bound(clause: &VersionClause) -> bool {
    !matches!(
        clause.operator,
        VersionOperator::NotEqual | VersionOperator::Less | VersionOperator::LessOrEqual
    )
}

/// Formats a clause with as many numbers as the user has written. An exact version has all three numbers.
fn format_clause(VersionClause { operator, version, precision }: &VersionClause) -> String {
    let version = version.to_string();
    let sign = match operator {
        VersionOperator::Equal => return version,
        VersionOperator::NotEqual => "!=",
        VersionOperator::Greater => ">",
        VersionOperator::GreaterOrEqual => ">=",
        VersionOperator::Less => "<",
        VersionOperator::LessOrEqual => "<=",
        VersionOperator::Pessimistic => "~>",
    };

    let numbers: Vec<_> = version.splitn(3, '.').take(*precision).collect();
    format!("{sign} {}", numbers.join("."))
}
