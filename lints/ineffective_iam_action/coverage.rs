//! Decides whether a policy already does what an ineffective action was meant to do.
//!
//! ```hcl
//! actions = ["s3:GetObject", "s3:HeadObject"] # the first action also allows `HeadObject` requests
//! ```

use super::is_out_of_scope;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::pass::policies::{
    ActionScope, IamPolicy, PolicyPart, PolicyValue,
};
use std::ptr;

/// The keys that decide who a statement applies to, when, and with what result.
const CIRCUMSTANCES: [&str; 5] =
    ["Effect", "Principal", "NotPrincipal", "NotResource", "Condition"];

/// Maximum number of statements that are compared with each other. AWS rejects policies of that size.
const MAX_STATEMENTS: usize = 200;

/// A statement with an ineffective action.
pub(super) struct StatementCoverage<'a, 'm> {
    pub(super) statement: &'a PolicyPart,
    /// `Action` or `NotAction`.
    pub(super) key: &'static str,
    pub(super) policy: &'a IamPolicy,
    pub(super) context: &'a ModuleContext<'m>,
}

impl StatementCoverage<'_, '_> {
    /// Checks whether the policy applies `action` to all resources of the statement.
    pub(super) fn has_action(&self, action: &str) -> bool {
        lists_action(self.statement, self.key, action)
            || self.is_in_other_statement(action, &|own, other| self.are_same(own, other))
    }

    /// Checks whether another statement correctly applies an S3 `action` to the buckets of this one.
    pub(super) fn has_action_for_buckets(&self, action: &str, scope: ActionScope) -> bool {
        let covers = |own: &PolicyPart, other: &PolicyPart| {
            !other.text().is_some_and(|arn| is_out_of_scope(arn, "s3", scope))
                && self.have_same_bucket(own, other)
        };
        matches!(scope, ActionScope::Buckets | ActionScope::Objects)
            && self.is_in_other_statement(action, &covers)
    }

    /// Checks whether a statement with the same circumstances has `action`, and `covers` each resource of this one.
    fn is_in_other_statement(
        &self,
        action: &str,
        covers: &dyn Fn(&PolicyPart, &PolicyPart) -> bool,
    ) -> bool {
        let has_resources = |other: &PolicyPart| {
            elements(self.statement, "Resource")
                .iter()
                .all(|own| elements(other, "Resource").iter().any(|other| covers(own, other)))
        };
        let has_same_circumstances = |other: &PolicyPart| {
            CIRCUMSTANCES
                .iter()
                .all(|key| self.are_all_same(elements(self.statement, key), elements(other, key)))
        };

        // An exception in another `NotAction` doesn't limit this statement.
        self.key == "Action"
            && self.policy.statements().take(MAX_STATEMENTS).any(|other| {
                !ptr::eq(other, self.statement)
                    && !other.place.is_generated
                    && lists_action(other, "Action", action)
                    && has_same_circumstances(other)
                    && has_resources(other)
            })
    }

    fn are_all_same(&self, left: &[PolicyPart], right: &[PolicyPart]) -> bool {
        left.len() == right.len()
            && left.iter().zip(right).all(|(left, right)| self.are_same(left, right))
    }

    fn are_same(&self, left: &PolicyPart, right: &PolicyPart) -> bool {
        match (&left.value, &right.value) {
            (PolicyValue::List(_), _) | (_, PolicyValue::List(_)) => {
                self.are_all_same(left.elements(), right.elements())
            }
            (PolicyValue::Object(left), PolicyValue::Object(right)) => {
                left.len() == right.len()
                    && left.iter().zip(right).all(|(left, right)| {
                        left.key == right.key && self.are_same(&left.value, &right.value)
                    })
            }
            _ => self.comparable_texts(left, right).is_some_and(|[left, right]| left == right),
        }
    }

    fn have_same_bucket(&self, left: &PolicyPart, right: &PolicyPart) -> bool {
        self.comparable_texts(left, right)
            .is_some_and(|[left, right]| bucket_of(left) == bucket_of(right))
    }

    /// Returns the values of two parts if both are known, and otherwise their source if each has its own.
    fn comparable_texts<'t>(
        &'t self,
        left: &'t PolicyPart,
        right: &'t PolicyPart,
    ) -> Option<[&'t str; 2]> {
        if let (Some(left), Some(right)) = (left.constant(), right.constant()) {
            return Some([left, right]);
        }

        let source = |part: &PolicyPart| {
            &self.context.sources().text(part.place.file)[part.place.span.range()]
        };
        (left.place.span != right.place.span).then(|| [source(left), source(right)])
    }
}

fn elements<'p>(statement: &'p PolicyPart, key: &str) -> &'p [PolicyPart] {
    statement.get(key).map_or_default(PolicyPart::elements)
}

/// Checks whether the list under `key` has `action`, or a pattern like `s3:Get*` that matches it.
fn lists_action(statement: &PolicyPart, key: &str, action: &str) -> bool {
    elements(statement, key).iter().filter_map(PolicyPart::constant).any(|listed| {
        match listed.strip_suffix('*') {
            Some(prefix) => {
                action.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
            }
            None => listed.eq_ignore_ascii_case(action),
        }
    })
}

/// Returns the part of an ARN or its source that names the bucket: `var.arn` for `"${var.arn}/*"`.
fn bucket_of(arn: &str) -> &str {
    let bucket = arn.split('/').next().unwrap_or(arn).trim_matches('"');
    bucket.strip_circumfix("${", '}').unwrap_or(bucket)
}
