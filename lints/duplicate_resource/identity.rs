//! The arguments that tell the object of a resource from other objects of its type.

use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::Typing;
use crate::providers::{Flags, SchemaMember};
use smol_str::SmolStr;

/// The optional parts of an identity that default to a setting of the provider. A type with any other optional
/// part, such as the destination of a route, is not checked.
const PROVIDER_SCOPES: [&str; 3] = ["account_id", "project", "region"];

/// Types of AWS with the argument that has to be unique in an account and a region. Versions of the provider
/// before 6 have no identities. Source: "ResourceAlreadyExists" and similar errors of each `Create` action in
/// the API references at <https://docs.aws.amazon.com/>.
const AWS_NAMES: [(&str, &str); 14] = [
    ("aws_cloudwatch_event_bus", "name"),
    ("aws_cloudwatch_log_group", "name"),
    ("aws_db_instance", "identifier"),
    ("aws_db_subnet_group", "name"),
    ("aws_dynamodb_table", "name"),
    ("aws_ecr_repository", "name"),
    ("aws_iam_group", "name"),
    ("aws_iam_instance_profile", "name"),
    ("aws_iam_policy", "name"),
    ("aws_iam_role", "name"),
    ("aws_iam_user", "name"),
    ("aws_lambda_function", "function_name"),
    ("aws_s3_bucket", "bucket"),
    ("aws_secretsmanager_secret", "name"),
];

/// Optional arguments in Azure and Google Cloud that can be a part of the path of an object, besides the
/// arguments that [`may_name_parent`] accepts.
const PATH_ARGUMENTS: [&str; 11] = [
    "directory",
    "folder",
    "host",
    "label",
    "location",
    "parent",
    "path",
    "project",
    "region",
    "scope",
    "zone",
];

/// The arguments of a resource type that are equal if two resources manage the same object.
pub(super) struct ResourceIdentity {
    /// The arguments that name the object. If one is not set, the cloud chooses a name.
    pub(super) names: Vec<SmolStr>,
    /// The arguments that say where it is. They need not be set.
    pub(super) scopes: Vec<SmolStr>,
}

impl ResourceIdentity {
    /// Returns the identity of the type of a resource, from the most reliable source that has one.
    pub(super) fn of(resource: &Declaration, typing: &Typing) -> Option<Self> {
        let schema = typing.resource_schema(resource)?;
        let identity_schema = typing.identity(resource);

        let mut identity = identity_schema
            .and_then(|identity_schema| Self::from_provider(&identity_schema, schema))
            .or_else(|| Self::from_table(schema))
            .or_else(|| Self::from_path(schema))?;

        // Two configurations of a provider can be for different accounts or regions.
        identity.scopes.push("provider".into());
        Some(identity)
    }

    /// Reads the identity that a provider declares in an `identity_schema`, for a type with this `schema`.
    fn from_provider(identity_schema: &SchemaMember, schema: &SchemaMember) -> Option<Self> {
        let mut identity = Self { names: Vec::new(), scopes: Vec::new() };
        for part in identity_schema.members() {
            let name = part.name.clone();
            if part.is(Flags::REQUIRED) {
                // A part such as `arn` is only known once the object exists.
                if schema.get(&name)?.is(Flags::READ_ONLY) {
                    return None;
                }
                identity.names.push(name);
            } else if PROVIDER_SCOPES.contains(&&*name) {
                identity.scopes.push(name);
            } else {
                return None;
            }
        }

        // Providers leave out a parent that has a default, such as the bus of an event rule.
        let parents = schema.members().iter().filter(|argument| is_optional_parent(argument));
        identity.scopes.extend(parents.map(|argument| argument.name.clone()));

        // Google Cloud gives an entry of a list, such as one rule of a perimeter, the identity of its owner.
        let is_google = schema.name.starts_with("google_");
        let has_own_name =
            identity.names.iter().any(|name| !is_google || names_itself(name, schema));
        has_own_name.then_some(identity)
    }

    /// Looks up the type in [`AWS_NAMES`].
    fn from_table(schema: &SchemaMember) -> Option<Self> {
        let (_, name) = AWS_NAMES.iter().find(|(type_name, _)| **type_name == *schema.name)?;
        Some(Self { names: vec![(*name).into()], scopes: vec!["region".into()] })
    }

    /// Guesses the identity of a type in Azure or Google Cloud.
    ///
    /// There, an object is identified by a path that ends with its `name`. It is not known which arguments give
    /// the rest of the path, so all candidates have to be equal.
    ///
    /// Sources: <https://google.aip.dev/122>, and
    /// <https://learn.microsoft.com/azure/azure-resource-manager/management/resource-name-rules>.
    fn from_path(schema: &SchemaMember) -> Option<Self> {
        let has_path = schema.name.starts_with("azurerm_") || schema.name.starts_with("google_");
        if !has_path {
            return None;
        }

        let name = schema.get("name").filter(|name| name.is(Flags::REQUIRED))?;
        let scopes = schema.members().iter().filter(|argument| may_be_in_path(argument));
        Some(Self {
            names: vec![name.name.clone()],
            scopes: scopes.map(|argument| argument.name.clone()).collect(),
        })
    }
}

/// Checks whether an argument names the object itself, and not its owner. `dataset_id` does in
/// `google_bigquery_dataset`, but not in `google_bigquery_dataset_access`. A rule is named by its `priority`.
fn names_itself(argument: &str, schema: &SchemaMember) -> bool {
    let noun = argument.trim_end_matches("_id").trim_end_matches("_name");
    matches!(argument, "name" | "priority") || schema.name.ends_with(noun)
}

/// Checks whether an argument other than `name` may be a part of the path of an object.
fn may_be_in_path(argument: &SchemaMember) -> bool {
    let is_primitive = argument.layers.is_empty() && argument.body().is_none();
    if !is_primitive || argument.name == "name" {
        return false;
    }

    argument.is(Flags::REQUIRED)
        || may_name_parent(&argument.name)
        || PATH_ARGUMENTS.contains(&&*argument.name)
}

/// Checks whether an argument is named like a reference to another object, such as `resource_group_name`.
fn may_name_parent(argument: &str) -> bool {
    ["_id", "_name", "_url"].iter().any(|ending| argument.ends_with(ending))
}

/// Checks whether an argument may select one of several parents. A key or a display name does not.
fn is_optional_parent(argument: &SchemaMember) -> bool {
    let name = &*argument.name;
    !argument.is(Flags::REQUIRED)
        && !argument.is(Flags::READ_ONLY)
        && may_name_parent(name)
        && !name.contains("key")
        && name != "display_name"
}
