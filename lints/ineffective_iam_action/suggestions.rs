//! Finds the action that was probably meant by an action that IAM does not have.

use crate::languages::terraform::pass::policies::IamService;
use crate::providers::is_misspelled;

/// Maximum edit distance between an unknown action and the action that is suggested for it.
const MAX_TYPOS: usize = 1;

/// Minimum length of a prefix that is suggested for a misspelled prefix.
const MIN_SUGGESTED_PREFIX_LENGTH: usize = 5;

/// Common names of services that are mistaken for their IAM prefixes, as `(wrong, right)`.
const WRONG_PREFIXES: [(&str, &str); 10] = [
    ("alb", "elasticloadbalancing"),
    ("cloudwatchlogs", "logs"),
    ("efs", "elasticfilesystem"),
    ("elb", "elasticloadbalancing"),
    ("elbv2", "elasticloadbalancing"),
    ("emr", "elasticmapreduce"),
    ("eventbridge", "events"),
    ("msk", "kafka"),
    ("sfn", "states"),
    ("stepfunctions", "states"),
];

/// Operations of APIs that are not actions, each with the action that allows it.
const OPERATIONS: [(&str, &str); 16] = [
    ("lambda:Invoke", "lambda:InvokeFunction"),
    ("s3:CompleteMultipartUpload", "s3:PutObject"),
    ("s3:CopyObject", "s3:PutObject"),
    ("s3:CreateMultipartUpload", "s3:PutObject"),
    ("s3:DeleteObjects", "s3:DeleteObject"),
    ("s3:HeadBucket", "s3:ListBucket"),
    ("s3:HeadObject", "s3:GetObject"),
    ("s3:ListBuckets", "s3:ListAllMyBuckets"),
    ("s3:ListObjects", "s3:ListBucket"),
    ("s3:ListObjectsV2", "s3:ListBucket"),
    ("s3:ListParts", "s3:ListMultipartUploadParts"),
    ("s3:UploadPart", "s3:PutObject"),
    ("sns:PublishBatch", "sns:Publish"),
    ("sqs:ChangeMessageVisibilityBatch", "sqs:ChangeMessageVisibility"),
    ("sqs:DeleteMessageBatch", "sqs:DeleteMessage"),
    ("sqs:SendMessageBatch", "sqs:SendMessage"),
];

/// Returns the action that was probably meant by the unknown action `text`, which is `prefix:name`.
///
/// The result comes from the table of actions. If only its prefix does, `shown_name` follows that prefix.
pub(super) fn suggest_action(
    text: &str,
    prefix: &str,
    name: &str,
    shown_name: &str,
) -> Option<String> {
    let operation = OPERATIONS.iter().find(|(operation, _)| operation.eq_ignore_ascii_case(text));
    if let Some((_, action)) = operation {
        return Some((*action).to_owned());
    }

    if let Some(service) = IamService::get(prefix) {
        return Some(format!("{prefix}:{}", suggest_name(service, name)?));
    }

    let prefix = suggest_prefix(prefix, name)?;
    let action = IamService::get(prefix).and_then(|service| service.action(name));
    Some(format!("{prefix}:{}", action.map_or(shown_name, |action| action.name)))
}

/// Returns the service that was probably meant by the unknown `prefix` of the action `name`.
fn suggest_prefix(prefix: &str, name: &str) -> Option<&'static str> {
    if let Some((_, right)) = WRONG_PREFIXES.iter().find(|(wrong, _)| *wrong == prefix) {
        return Some(right);
    }

    let has_action = |candidate: &str| {
        IamService::get(candidate).is_some_and(|service| service.action(name).is_some())
    };
    IamService::prefixes()
        .filter(|candidate| candidate.len() >= MIN_SUGGESTED_PREFIX_LENGTH)
        .filter(|candidate| is_misspelled(prefix, candidate) && has_action(candidate))
        .min()
}

/// Returns the action of a service that is at most one typo away from `name`.
fn suggest_name(service: &IamService, name: &str) -> Option<&'static str> {
    // The name can have a further prefix, as in `s3:s3:GetObject`.
    let name = name.rsplit(':').next().unwrap_or(name).trim().to_ascii_lowercase();

    // A name with a wildcard is a pattern. A final digit, as in `…V2`, may mark a new version of an action.
    if name.contains(['*', '?']) || name.ends_with(|last: char| last.is_ascii_digit()) {
        return None;
    }

    let distance_to =
        |candidate: &str| strsim::osa_distance(&name, &candidate.to_ascii_lowercase());
    let (distance, nearest) = service
        .actions()
        .iter()
        .filter(|candidate| candidate.name.len().abs_diff(name.len()) <= MAX_TYPOS)
        .map(|candidate| (distance_to(candidate.name), candidate.name))
        .min()?;
    (distance <= MAX_TYPOS).then_some(nearest)
}
