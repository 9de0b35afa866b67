//! The arguments of resources that take a policy, with the limits for their sizes.

use super::{KeyRule, PolicyKind};
use crate::languages::terraform::typing::provider_rules::SizeLimit;

/// The unit in which the size of a policy is limited.
const SIZE_UNIT: &str = "characters without white space";

/// A policy that is attached to a resource, and whose statements may have the key `Resource`.
const RESOURCE_OPTIONAL: PolicyKind = PolicyKind::Resource(KeyRule::Optional);

/// A policy whose statements need the key `Resource`. S3 rejects a statement without it, and KMS ignores such a
/// statement. Sources:
/// <https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-policy-language-overview.html>, and
/// <https://docs.aws.amazon.com/kms/latest/developerguide/key-policy-overview.html>.
const RESOURCE_REQUIRED: PolicyKind = PolicyKind::Resource(KeyRule::Required);

/// A policy whose statements must not have the key `Resource`. ECR answers "Invalid repository policy provided".
/// Source: reports of users, and the examples at
/// <https://docs.aws.amazon.com/AmazonECR/latest/userguide/repository-policy-examples.html>.
const RESOURCE_FORBIDDEN: PolicyKind = PolicyKind::Resource(KeyRule::Forbidden);

/// All known arguments, sorted by resource type.
static POLICY_ARGUMENTS: [PolicyArgument; 17] = [
    argument("aws_ecr_repository_policy", "policy", RESOURCE_FORBIDDEN),
    argument("aws_efs_file_system_policy", "policy", RESOURCE_OPTIONAL),
    argument("aws_iam_group_policy", "policy", PolicyKind::Identity)
        .with_limit("the inline policies of a group", 5_120),
    argument("aws_iam_policy", "policy", PolicyKind::Identity)
        .with_limit("a managed policy", 6_144),
    argument("aws_iam_role", "assume_role_policy", PolicyKind::Trust)
        .with_quota("a trust policy", 2_048),
    argument("aws_iam_role_policy", "policy", PolicyKind::Identity)
        .with_limit("the inline policies of a role", 10_240),
    argument("aws_iam_user_policy", "policy", PolicyKind::Identity)
        .with_limit("the inline policies of a user", 2_048),
    argument("aws_kms_key", "policy", RESOURCE_REQUIRED).with_limit("a key policy", 32_768),
    argument("aws_kms_key_policy", "policy", RESOURCE_REQUIRED).with_limit("a key policy", 32_768),
    argument("aws_organizations_policy", "content", PolicyKind::ServiceControl),
    argument("aws_s3_bucket_policy", "policy", RESOURCE_REQUIRED)
        .with_limit("a bucket policy", 20_480),
    argument("aws_secretsmanager_secret_policy", "policy", RESOURCE_OPTIONAL),
    argument("aws_sns_topic", "policy", RESOURCE_OPTIONAL),
    argument("aws_sns_topic_policy", "policy", RESOURCE_OPTIONAL),
    argument("aws_sqs_queue", "policy", RESOURCE_OPTIONAL),
    argument("aws_sqs_queue_policy", "policy", RESOURCE_OPTIONAL),
    argument("aws_ssoadmin_permission_set_inline_policy", "inline_policy", PolicyKind::Identity)
        .with_limit("the inline policy of a permission set", 10_240),
];

/// An argument whose value is a policy, such as `assume_role_policy` of an `aws_iam_role`.
pub(crate) struct PolicyArgument {
    resource_type: &'static str,
    pub(crate) name: &'static str,
    pub(super) kind: PolicyKind,
    pub(super) limit: Option<SizeLimit>,
}

/// Creates an argument without a limit for its size.
const fn argument(
    resource_type: &'static str,
    name: &'static str,
    kind: PolicyKind,
) -> PolicyArgument {
    PolicyArgument { resource_type, name, kind, limit: None }
}

impl PolicyArgument {
    /// Returns the argument that takes a policy in a type of resource, if there is one.
    pub(crate) fn of(resource_type: &str) -> Option<&'static Self> {
        let index =
            POLICY_ARGUMENTS.binary_search_by_key(&resource_type, |row| row.resource_type).ok()?;
        Some(&POLICY_ARGUMENTS[index])
    }

    /// Sets a hard limit. `subject` is the name of the policy in messages.
    const fn with_limit(self, subject: &'static str, max: usize) -> Self {
        Self { limit: Some(SizeLimit::new(subject, max, SIZE_UNIT)), ..self }
    }

    /// Like [`Self::with_limit`], for a limit that AWS raises on request.
    const fn with_quota(self, subject: &'static str, max: usize) -> Self {
        let quota = SizeLimit { is_hard_limit: false, ..SizeLimit::new(subject, max, SIZE_UNIT) };
        Self { limit: Some(quota), ..self }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn arguments_are_sorted_by_type() {
        assert!(super::POLICY_ARGUMENTS.is_sorted_by_key(|row| row.resource_type));
    }
}
