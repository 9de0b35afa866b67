//! The policies of AWS IAM in a module, and other values whose size AWS limits.

mod actions;
mod origin;
mod part;
mod reader;

pub(crate) use actions::{Scope, Service};
pub(crate) use part::{ANY, FIELD, Part, Place, Value};

use super::model::SymbolKind;
use super::pass::ModuleContext;
use crate::syntax::document::Node;
use crate::types::known_parts;
use reader::{DOCUMENT, Reader};

/// What a policy is attached to, which decides what its statements need.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A user, a group or a role gets its permissions.
    Identity,
    /// It says who may assume a role.
    Trust,
    /// It belongs to a bucket, a queue or the like.
    Resource,
    ServiceControl,
}

/// A limit for the size of a value.
#[derive(Clone, Copy)]
pub(crate) struct Limit {
    /// The value with an article.
    pub(crate) what: &'static str,
    pub(crate) unit: &'static str,
    pub(crate) max: usize,
    /// Whether AWS does not raise it on request.
    pub(crate) is_fixed: bool,
}

#[expect(clippy::unnecessary_wraps, reason = "it is for the rows of a table")]
const fn characters(what: &'static str, max: usize, is_fixed: bool) -> Option<Limit> {
    Some(Limit { what, unit: "characters without white space", max, is_fixed })
}

/// The arguments that take a policy, each after the type of its resource.
const ARGUMENTS: [(&str, &str, Kind, Option<Limit>); 17] = [
    ("aws_ecr_repository_policy", "policy", Kind::Resource, None),
    ("aws_efs_file_system_policy", "policy", Kind::Resource, None),
    (
        "aws_iam_group_policy",
        "policy",
        Kind::Identity,
        characters("the inline policies of a group", 5_120, true),
    ),
    ("aws_iam_policy", "policy", Kind::Identity, characters("a managed policy", 6_144, true)),
    ("aws_iam_role", "assume_role_policy", Kind::Trust, characters("a trust policy", 2_048, false)),
    (
        "aws_iam_role_policy",
        "policy",
        Kind::Identity,
        characters("the inline policies of a role", 10_240, true),
    ),
    (
        "aws_iam_user_policy",
        "policy",
        Kind::Identity,
        characters("the inline policies of a user", 2_048, true),
    ),
    ("aws_kms_key", "policy", Kind::Resource, characters("a key policy", 32_768, true)),
    ("aws_kms_key_policy", "policy", Kind::Resource, characters("a key policy", 32_768, true)),
    ("aws_organizations_policy", "content", Kind::ServiceControl, None),
    ("aws_s3_bucket_policy", "policy", Kind::Resource, characters("a bucket policy", 20_480, true)),
    ("aws_secretsmanager_secret_policy", "policy", Kind::Resource, None),
    ("aws_sns_topic", "policy", Kind::Resource, None),
    ("aws_sns_topic_policy", "policy", Kind::Resource, None),
    ("aws_sqs_queue", "policy", Kind::Resource, None),
    ("aws_sqs_queue_policy", "policy", Kind::Resource, None),
    ("aws_ssoadmin_permission_set_inline_policy", "inline_policy", Kind::Identity, None),
];

/// The limit for the `user_data` of an instance.
pub(super) const USER_DATA: Limit =
    Limit { what: "user data", unit: "bytes", max: 16_384, is_fixed: true };

/// A policy in an argument, or an `aws_iam_policy_document` on its own.
pub(crate) struct Policy {
    pub(crate) document: Part,
    /// It is not known for a document on its own. One that an argument uses is also a policy of that kind.
    pub(crate) kind: Option<Kind>,
}

/// The least size of a value that has a limit.
pub(crate) struct Size {
    /// The name of its argument.
    pub(crate) place: Place,
    pub(crate) least: usize,
    pub(crate) limit: Limit,
}

#[derive(Default)]
pub(crate) struct Policies {
    pub(crate) all: Vec<Policy>,
    pub(crate) sizes: Vec<Size>,
}

impl Policies {
    pub(super) fn of(context: &ModuleContext<'_>) -> Self {
        let module = context.module;
        let reader = Reader { context };
        let mut policies = Self::default();
        for declaration in module.declarations.iter().filter(|found| found.resource().is_some()) {
            let type_name = declaration.symbol.type_name().unwrap_or_default();
            let argument = |name: &str| {
                context.sources().items(declaration).into_iter().find(|item| item.is(name))
            };
            let size = |argument: Node<'_>, least, limit| Size {
                place: Place::new(argument.file, argument.name_span()),
                least,
                limit,
            };
            let known = ARGUMENTS
                .binary_search_by_key(&type_name, |(name, ..)| name)
                .map(|at| ARGUMENTS[at]);
            match (declaration.symbol.kind, type_name, known) {
                _ if !module.is_reliable(declaration) => {}
                (SymbolKind::Data, DOCUMENT, _) => {
                    policies
                        .all
                        .push(Policy { document: reader.document(declaration), kind: None });
                }
                (
                    SymbolKind::Resource,
                    "aws_instance" | "aws_launch_configuration" | "aws_spot_instance_request",
                    _,
                ) => {
                    let Some(data) = argument("user_data") else { continue };
                    let least = reader
                        .attribute(data)
                        .text()
                        .map_or(0, |text| known_parts(text).map(str::len).sum());
                    policies.sizes.push(size(data, least, USER_DATA));
                }
                (SymbolKind::Resource, _, Ok((_, name, kind, limit))) => {
                    // An organization has other types of policies too.
                    let is_other = |of: Node<'_>| {
                        kind == Kind::ServiceControl && of.word() != "SERVICE_CONTROL_POLICY"
                    };
                    let Some(policy) =
                        argument(name).filter(|_| !argument("type").is_some_and(is_other))
                    else {
                        continue;
                    };
                    let document = reader.argument(policy, true);
                    if let Some(limit) = limit {
                        policies.sizes.push(size(policy, document.least_size(), limit));
                    }
                    policies.all.push(Policy { document, kind: Some(kind) });
                }
                _ => {}
            }
        }
        policies
    }
}

impl Policy {
    /// Returns the statements whose keys are known.
    pub(crate) fn statements(&self) -> impl Iterator<Item = &Part> {
        let all = self.document.get("Statement").into_iter().flat_map(Part::elements);
        all.filter(|statement| matches!(statement.value, Value::Object(_)))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn arguments_are_sorted_by_type() {
        assert!(super::ARGUMENTS.is_sorted_by_key(|(name, ..)| name));
    }
}
