//! `ineffective-iam-action`: an action that IAM does not have, or that applies to no resource of its
//! statement.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::providers::is_misspelled;
use crate::suggest::did_you_mean;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::policies::{ANY, Part, Policy, Scope, Service};

declare_lint! {
    name: "ineffective-iam-action",
    group: Suspicious,
    summary: "IAM action that does not exist, or fits none of its resources",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// Names of services that are not their prefixes, each with that.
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

fn check_action(action: &Part, resources: Option<&Part>) -> Option<Diagnostic> {
    let place = action.place;
    let text = action.constant()?;
    let (prefix, name) = text.split_once(':')?;
    let prefix = prefix.to_ascii_lowercase();
    let Some(known) = Service::get(&prefix).and_then(|service| service.action(name)) else {
        let suggestion = intended(text, &prefix, name)?;
        let diagnostic =
            Diagnostic::new(NAME, place.span, format!("IAM has no action {}", place.quote(text)));
        return Some(if place.is_secret {
            diagnostic
        } else {
            diagnostic.help(did_you_mean(&suggestion))
        });
    };
    let resources = resources?.elements();
    let is_other = |resource: &Part| {
        resource.text().is_some_and(|arn| is_out_of_scope(arn, &prefix, known.scope))
    };
    if resources.is_empty() || !resources.iter().all(is_other) {
        return None;
    }
    let help = match known.scope {
        Scope::Objects => {
            "it applies to objects, whose ARNs are that of the bucket followed by `/` and a key"
        }
        Scope::Buckets => "it applies to buckets, whose ARNs have no `/`",
        _ => "it only applies to resources of its own service",
    };
    let message = format!("{} applies to no resource of its statement", place.quote(text));
    Some(Diagnostic::new(NAME, place.span, message).help(help))
}

/// Returns the action that an unknown one is meant to be. Without one, it may be newer than the table.
fn intended(text: &str, prefix: &str, name: &str) -> Option<String> {
    if let Some((_, action)) =
        OPERATIONS.iter().find(|(operation, _)| operation.eq_ignore_ascii_case(text))
    {
        return Some((*action).to_owned());
    }
    let Some(service) = Service::get(prefix) else {
        let has_action = |other: &&str| {
            Service::get(other).is_some_and(|service| service.action(name).is_some())
        };
        let known =
            WRONG_PREFIXES.iter().find(|(wrong, _)| *wrong == prefix).map(|(_, right)| *right);
        let similar = || {
            Service::prefixes()
                .filter(|other| other.len() > 4 && is_misspelled(prefix, other))
                .filter(has_action)
                .min()
        };
        return Some(format!("{}:{name}", known.or_else(similar)?));
    };
    let last = name.rsplit(':').next().unwrap_or(name).trim().to_ascii_lowercase();
    // Wildcards are not misspelled, and a number is that of a new version.
    if last.contains(['*', '?']) || last.ends_with(|last: char| last.is_ascii_digit()) {
        return None;
    }
    let distance = |known: &str| strsim::osa_distance(&last, &known.to_ascii_lowercase());
    let near = service.actions().iter().filter(|known| known.name.len().abs_diff(last.len()) <= 1);
    let nearest = near.map(|known| (distance(known.name), known.name)).min();
    nearest.filter(|(distance, _)| *distance <= 1).map(|(_, known)| format!("{prefix}:{known}"))
}

/// Checks whether an action of the service `prefix` certainly does not apply to an ARN with gaps.
fn is_out_of_scope(arn: &str, prefix: &str, scope: Scope) -> bool {
    let fields: Vec<&str> = arn.splitn(6, ':').collect();
    let ["arn", _, service, region, _, resource] = fields[..] else { return false };
    if scope == Scope::Any || Service::get(service).is_none() || fields[1].contains(ANY) {
        return false;
    }
    match scope {
        _ if service != prefix => true,
        // Access points have a region.
        _ if !region.is_empty() => false,
        Scope::Objects => !resource.contains(['/', '*', ANY]),
        Scope::Buckets => resource.contains('/'),
        _ => false,
    }
}
