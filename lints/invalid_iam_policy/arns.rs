//! Checks the form of the ARNs in `Resource` and `NotResource`.
//!
//! Parts of an ARN can be unknown: [`ANY`] stands for any text, and [`FIELD`] for a text without `:`.

use crate::languages::terraform::pass::policies::{ANY, FIELD, IamService, KeyRule, PolicyKind};

const FORM_HELP: &str =
    "write `arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE`, of which some fields can be empty";

/// The reason why an ARN is invalid.
pub(super) enum ArnProblem {
    /// The text does not have the six fields of an ARN.
    MissingFields,
    /// `arn:aws:iam::123456789012:role/arn:aws:iam::123456789012:role/web`
    InnerArn,
    /// `arn:aws:iam::123456789012:role:web`, where `role/` is `expected`.
    WrongSeparator { expected: &'static str },
}

impl ArnProblem {
    pub(super) fn help(&self) -> String {
        match self {
            Self::MissingFields => FORM_HELP.to_owned(),
            Self::InnerArn => {
                "it contains another ARN: use that alone, or the name of the resource".to_owned()
            }
            Self::WrongSeparator { expected } => format!("the last field starts with `{expected}`"),
        }
    }
}

/// Returns the problem of a resource that is certainly invalid in a policy of this `kind`.
pub(super) fn check_resource(text: &str, kind: Option<PolicyKind>) -> Option<ArnProblem> {
    if text.starts_with("arn:") {
        return check_arn(text);
    }

    // In other kinds of policies, a resource that does not start like an ARN is not checked.
    let needs_arn =
        matches!(kind, Some(PolicyKind::Identity | PolicyKind::Resource(KeyRule::Required)));
    if !needs_arn || text == "*" {
        return None;
    }

    // An unknown field can be the word `arn`, but cannot hold the other fields.
    let may_become_arn = text.contains(ANY) || (text.contains(FIELD) && text.contains(':'));
    if may_become_arn || has_policy_variable(text) {
        return None;
    }
    Some(ArnProblem::MissingFields)
}

/// Returns the problem of a text that starts with `arn:`, if the text is certainly invalid.
fn check_arn(text: &str) -> Option<ArnProblem> {
    if has_inner_arn(text) {
        return Some(ArnProblem::InnerArn);
    }

    // A word directly after an unknown partition is the service without its `:`, as in `arn:${…}s3:::logs`.
    // A partition can only continue with `-`, as in `aws-us-gov`, or with a wildcard.
    let fields: Vec<&str> = text.splitn(6, ':').collect();
    let partition = fields[1];
    let after_partition = partition.strip_prefix(FIELD).unwrap_or_default();
    if after_partition.starts_with(|c: char| c.is_ascii_alphabetic()) && !partition.contains(ANY) {
        return Some(ArnProblem::MissingFields);
    }

    let [_arn, _partition, service, _region, _account, resource] = fields[..] else {
        // A wildcard at the end, unknown text or a policy variable can stand for the other fields.
        let may_have_more = text.ends_with('*') || text.contains(ANY) || has_policy_variable(text);
        return if may_have_more { None } else { Some(ArnProblem::MissingFields) };
    };

    // Unknown text can contain `:`, which would shift the fields after it.
    if fields[..5].iter().any(|field| field.contains(ANY)) {
        return None;
    }
    check_separator(service, resource)
}

/// Checks whether a text contains a variable such as `${aws:username}`, which IAM replaces.
fn has_policy_variable(text: &str) -> bool {
    text.contains("${")
}

/// Checks whether a field of an ARN, or the name after its resource type, is an ARN itself.
fn has_inner_arn(arn: &str) -> bool {
    // The key of an object and the path of an API can contain anything.
    let has_free_path = matches!(arn.split(':').nth(2), Some("s3" | "apigateway"));
    arn.contains(":arn:") || (!has_free_path && arn.contains("/arn:"))
}

/// Returns a problem if the last field of an ARN has the wrong separator after its resource type, such as
/// `role:` instead of `role/`.
fn check_separator(service: &str, resource: &str) -> Option<ArnProblem> {
    // In S3, the first word can be the name of a bucket.
    if service == "s3" {
        return None;
    }

    let separator = resource.find([':', '/'])?;
    let resource_type = &resource[..separator];
    let with_separator = &resource[..=separator];

    let service = IamService::get(service)?;
    if service.resource_starts().any(|start| start == with_separator) {
        return None;
    }
    let expected =
        service.resource_starts().find(|start| &start[..start.len() - 1] == resource_type)?;
    Some(ArnProblem::WrongSeparator { expected })
}
