//! `ineffective-iam-action`: an action that IAM does not have, or that applies to no resource of its
//! statement.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::providers::is_misspelled;
use crate::suggest::did_you_mean;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::policies::{ANY, Part, Place, Policy, Scope, Service};

declare_lint! {
    name: "ineffective-iam-action",
    group: Suspicious,
    summary: "IAM action that does not exist, or fits none of its resources",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// Maximum edit distance between an unknown action and the one that is suggested for it.
const MAX_TYPOS: usize = 1;

/// Minimum length of a prefix that is suggested for a misspelled one.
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

fn check(context: &ModuleContext<'_>) {
    for policy in &context.policies().all {
        for statement in policy.statements() {
            check_statement(statement, policy, context);
        }
    }
}

fn check_statement(statement: &Part, policy: &Policy, context: &ModuleContext<'_>) {
    // The actions in `NotAction` need not apply to the resources.
    for (key, resources) in [("Action", statement.get("Resource")), ("NotAction", None)] {
        for action in statement.get(key).map(Part::elements).unwrap_or_default() {
            if let Some(diagnostic) = check_action(action, resources) {
                let text = action.text().unwrap_or_default();
                context.report_in_policy(policy, action.place, text, diagnostic);
            }
        }
    }
}

/// Checks that an action such as `s3:GetObject` exists, and applies to one of the `resources`.
fn check_action(action: &Part, resources: Option<&Part>) -> Option<Diagnostic> {
    let place = action.place;
    let text = action.constant()?;
    let (prefix, name) = text.split_once(':')?;
    let prefix = prefix.to_ascii_lowercase();

    let Some(known) = Service::get(&prefix).and_then(|service| service.action(name)) else {
        // An unknown action that resembles no other may be newer than the table.
        let suggestion = suggest_action(text, &prefix, name)?;
        return Some(unknown_action(place, text, &suggestion));
    };

    let resources = resources?.elements();
    let is_unaffected = |resource: &Part| {
        resource.text().is_some_and(|arn| is_out_of_scope(arn, &prefix, known.scope))
    };
    if resources.is_empty() || !resources.iter().all(is_unaffected) {
        return None;
    }
    Some(inapplicable_action(place, text, known.scope))
}

fn unknown_action(place: Place, action: &str, suggestion: &str) -> Diagnostic {
    let message = format!("IAM has no action {}", place.quote(action));
    let diagnostic = Diagnostic::new(NAME, place.span, message);

    // The suggestion would reveal the secret text.
    if place.is_secret { diagnostic } else { diagnostic.help(did_you_mean(suggestion)) }
}

fn inapplicable_action(place: Place, action: &str, scope: Scope) -> Diagnostic {
    let help = match scope {
        Scope::Objects => {
            "it applies to objects, whose ARNs are that of the bucket followed by `/` and a key"
        }
        Scope::Buckets => "it applies to buckets, whose ARNs have no `/`",
        _ => "it only applies to resources of its own service",
    };
    let message = format!("{} applies to no resource of its statement", place.quote(action));
    Diagnostic::new(NAME, place.span, message).help(help)
}

/// Returns the action that was probably meant by the unknown action `text`, which is `prefix:name`.
fn suggest_action(text: &str, prefix: &str, name: &str) -> Option<String> {
    if let Some((_, action)) = OPERATIONS.iter().find(|(api, _)| api.eq_ignore_ascii_case(text)) {
        return Some((*action).to_owned());
    }

    match Service::get(prefix) {
        Some(service) => Some(format!("{prefix}:{}", suggest_name(service, name)?)),
        None => Some(format!("{}:{name}", suggest_prefix(prefix, name)?)),
    }
}

/// Returns the service that was probably meant by the unknown `prefix` of the action `name`.
fn suggest_prefix(prefix: &str, name: &str) -> Option<&'static str> {
    if let Some((_, right)) = WRONG_PREFIXES.iter().find(|(wrong, _)| *wrong == prefix) {
        return Some(right);
    }

    Service::prefixes()
        .filter(|other| other.len() >= MIN_SUGGESTED_PREFIX_LENGTH && is_misspelled(prefix, other))
        .filter(|other| Service::get(other).is_some_and(|service| service.action(name).is_some()))
        .min()
}

/// Returns the action of a service that is at most one typo away from `name`.
fn suggest_name(service: &Service, name: &str) -> Option<&'static str> {
    // The name can have a further prefix, as in `s3:s3:GetObject`.
    let name = name.rsplit(':').next().unwrap_or(name).trim().to_ascii_lowercase();

    // A name with a wildcard is a pattern. A final digit, as in `…V2`, may mark a new version of an action.
    if name.contains(['*', '?']) || name.ends_with(|last: char| last.is_ascii_digit()) {
        return None;
    }

    let distance_to = |known: &str| strsim::osa_distance(&name, &known.to_ascii_lowercase());
    let (distance, nearest) = service
        .actions()
        .iter()
        .filter(|known| known.name.len().abs_diff(name.len()) <= MAX_TYPOS)
        .map(|known| (distance_to(known.name), known.name))
        .min()?;
    (distance <= MAX_TYPOS).then_some(nearest)
}

/// Returns whether an action of the service `prefix` certainly does not apply to an ARN, in which [`ANY`]
/// stands for unknown text.
fn is_out_of_scope(arn: &str, prefix: &str, scope: Scope) -> bool {
    let fields: Vec<&str> = arn.splitn(6, ':').collect();
    let ["arn", partition, service, region, _account, resource] = fields[..] else { return false };

    // Nothing is certain if the scope or the service is unknown. Unknown text in the partition can contain
    // `:`, which would shift the other fields.
    if scope == Scope::Any || Service::get(service).is_none() || partition.contains(ANY) {
        return false;
    }

    if service != prefix {
        return true;
    }

    // The rest tells S3 buckets from objects. Their ARNs have no region, unlike those of access points.
    if !region.is_empty() {
        return false;
    }
    match scope {
        Scope::Objects => !resource.contains(['/', '*', ANY]),
        Scope::Buckets => resource.contains('/'),
        Scope::Any | Scope::OwnService => false,
    }
}
