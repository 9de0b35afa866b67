//! `ineffective-iam-action`: an action that IAM does not have, or that applies to no resource of its
//! statement.
//!
//! ```hcl
//! statement {
//!   actions = [
//!     "s3:GetObjet",   # a typo
//!     "s3:ListBucket", # applies to buckets, but the only resource stands for objects
//!   ]
//!   resources = ["arn:aws:s3:::exports/*"]
//! }
//! ```

mod coverage;
mod suggestions;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::InstanceKey;
use crate::languages::terraform::pass::policies::{
    ANY, ActionScope, IamPolicy, IamService, PolicyPart, PolicyPlace,
};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::suggest::did_you_mean;
use coverage::StatementCoverage;
use suggestions::suggest_action;

declare_lint! {
    name: "ineffective-iam-action",
    group: Suspicious,
    summary: "IAM action that is unknown or applies to none of the listed resources",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for policy in &context.policies().documents {
        for statement in policy.statements() {
            check_statement(statement, policy, context);
        }
    }
}

fn check_statement(statement: &PolicyPart, policy: &IamPolicy, context: &ModuleContext<'_>) {
    // The actions in `NotAction` need not apply to the resources.
    for (key, resources) in [("Action", statement.get("Resource")), ("NotAction", None)] {
        let coverage = StatementCoverage { statement, key, policy, context };
        for action in statement.get(key).map_or_default(PolicyPart::elements) {
            if let Some(diagnostic) = check_action(action, resources, &coverage) {
                let text = action.text().unwrap_or_default();
                context.report_in_policy(policy, action.place, text, diagnostic);
            }
        }
    }
}

/// Checks that an action such as `s3:GetObject` exists, and applies to one of the `resources`.
fn check_action(
    action: &PolicyPart,
    resources: Option<&PolicyPart>,
    coverage: &StatementCoverage<'_, '_>,
) -> Option<Diagnostic> {
    let place = action.place;
    let text = action.constant()?;
    let (prefix, name) = text.split_once(':')?;
    let prefix = prefix.to_ascii_lowercase();

    let Some(definition) = IamService::get(&prefix).and_then(|service| service.action(name)) else {
        // An unknown action that resembles no known action may be newer than the table.
        let shown_name = if place.is_secret { "…" } else { name };
        let suggestion = suggest_action(text, &prefix, name, shown_name)?;
        let mut diagnostic = unknown_action(place, text, &suggestion);
        diagnostic.nest_in_instance(&[InstanceKey::Named(suggestion.as_str().into())]);
        return Some(diagnostic.advice_if(coverage.has_action(&suggestion)));
    };

    let resources = resources?.elements();
    let is_unaffected = |resource: &PolicyPart| {
        resource.text().is_some_and(|arn| is_out_of_scope(arn, &prefix, definition.scope))
    };
    if resources.is_empty() || !resources.iter().all(is_unaffected) {
        return None;
    }
    let diagnostic = inapplicable_action(place, text, definition.scope);
    Some(diagnostic.advice_if(coverage.has_action_for_buckets(text, definition.scope)))
}

fn unknown_action(place: PolicyPlace, action: &str, suggestion: &str) -> Diagnostic {
    let message = format!("IAM has no action {}", place.quote(action));

    // The suggestion comes from the table of actions, so it is shown even if the policy is secret.
    Diagnostic::new(NAME, place.span, message).help(did_you_mean(suggestion))
}

fn inapplicable_action(place: PolicyPlace, action: &str, scope: ActionScope) -> Diagnostic {
    let help = match scope {
        ActionScope::Objects => {
            "it applies to objects, whose ARNs are that of the bucket followed by `/` and a key"
        }
        ActionScope::Buckets => {
            "this action applies to buckets; use the bucket's ARN without a `/` suffix"
        }
        ActionScope::Any | ActionScope::OwnService => {
            "it only applies to resources of its own service"
        }
    };
    let message = format!("{} applies to no resource of its statement", place.quote(action));
    Diagnostic::new(NAME, place.span, message).help(help)
}

/// Returns whether an action of the service `prefix` certainly does not apply to an ARN, in which [`ANY`]
/// stands for unknown text.
fn is_out_of_scope(arn: &str, prefix: &str, scope: ActionScope) -> bool {
    let fields: Vec<&str> = arn.splitn(6, ':').collect();
    let ["arn", partition, service, region, _account, resource] = fields[..] else { return false };

    // Nothing is certain if the scope or the service is unknown. Unknown text in the partition can contain
    // `:`, which would shift the other fields.
    if scope == ActionScope::Any || IamService::get(service).is_none() || partition.contains(ANY) {
        return false;
    }

    if service != prefix {
        return true;
    }

    // Only the buckets and objects of S3 are told apart. Their ARNs have no region, unlike the ARNs of access points.
    if !region.is_empty() {
        return false;
    }

    // A bucket is `arn:aws:s3:::exports`, and an object `arn:aws:s3:::exports/a.csv`.
    match scope {
        ActionScope::Objects => !resource.contains(['/', '*', ANY]),
        ActionScope::Buckets => resource.contains('/'),
        ActionScope::Any | ActionScope::OwnService => false,
    }
}
