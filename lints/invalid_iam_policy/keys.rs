//! Checks which keys a statement has. An identity policy needs `Resource`, for example, and forbids `Principal`.

use super::{NAME, PolicyChecker};
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::pass::policies::{KeyRule, PolicyKind, PolicyPart, PolicyValue};

pub(super) const STATEMENT_KEYS: [&str; 9] = [
    "Sid",
    "Effect",
    "Principal",
    "NotPrincipal",
    "Action",
    "NotAction",
    "Resource",
    "NotResource",
    "Condition",
];

impl PolicyChecker<'_> {
    /// Reports a key such as `NotAction` beside the key that it negates.
    pub(super) fn check_negated_keys(&self, statement: &PolicyPart) {
        for (key, negated_key) in [("Action", "NotAction"), ("Resource", "NotResource")] {
            if statement.get(key).is_some_and(has_value)
                && let Some(part) = statement.get(negated_key).filter(|part| has_value(part))
            {
                let message = format!("a statement cannot have both `{key}` and `{negated_key}`");
                self.report(part.place, message, "use two statements");
            }
        }
    }

    /// Checks that a statement has the keys that its kind of policy requires, and none that it forbids.
    pub(super) fn check_keys_for_kind(&self, statement: &PolicyPart) {
        let Some(kind) = self.policy.kind else { return };

        // An unknown key is already reported, and may be a misspelling of the key that is missing.
        if statement.entries().iter().any(|entry| !STATEMENT_KEYS.contains(&&*entry.key)) {
            return;
        }

        let KeyRules { noun, required, forbidden } = KeyRules::of(kind);
        for key in required {
            self.require_key(statement, key, noun);
        }
        for key in forbidden {
            self.forbid_key(statement, key, noun);
            self.forbid_key(statement, &format!("Not{key}"), noun);
        }
    }

    /// Reports a statement in which neither `key` nor its negation has an element.
    fn require_key(&self, statement: &PolicyPart, key: &str, policy_noun: &str) {
        let values = [statement.get(key), statement.get(&format!("Not{key}"))];

        let Some(first) = values.iter().flatten().next() else {
            let message = format!("missing `{key}` in a statement of {policy_noun}");
            let place = statement.place;
            let diagnostic =
                Diagnostic::new(NAME, place.span, message).help(format!("add `{key}`"));
            self.context.report_at_part(self.policy, place, diagnostic.with_subjects([key]));
            return;
        };

        if values.iter().flatten().all(|value| value.elements().is_empty()) {
            let message = format!("`{key}` is an empty list");
            self.report(first.place, message, "leave out the statement if the list is empty");
        }
    }

    fn forbid_key(&self, statement: &PolicyPart, key: &str, policy_noun: &str) {
        if let Some(part) = statement.get(key)
            && has_value(part)
        {
            let message = format!("a statement of {policy_noun} cannot have `{key}`");
            self.report(part.place, message, "remove it");
        }
    }
}

/// Checks whether a key certainly has a value. An unknown value could turn out to be empty.
fn has_value(part: &PolicyPart) -> bool {
    !matches!(part.value, PolicyValue::Unknown) && !part.elements().is_empty()
}

/// The keys that the statements of one kind of policy must and must not have. A key such as `Action` also
/// stands for `NotAction`.
struct KeyRules {
    /// The kind of policy, for messages.
    noun: &'static str,
    required: &'static [&'static str],
    forbidden: &'static [&'static str],
}

impl KeyRules {
    fn of(kind: PolicyKind) -> Self {
        match kind {
            PolicyKind::Identity => Self {
                noun: "an identity policy",
                required: &["Effect", "Action", "Resource"],
                forbidden: &["Principal"],
            },
            PolicyKind::Trust => Self {
                noun: "a trust policy",
                required: &["Effect", "Action", "Principal"],
                forbidden: &["Resource"],
            },
            PolicyKind::Resource(KeyRule::Optional) => Self {
                noun: "a resource policy",
                required: &["Effect", "Action", "Principal"],
                forbidden: &[],
            },
            PolicyKind::Resource(KeyRule::Required) => Self {
                noun: "a resource policy",
                required: &["Effect", "Action", "Principal", "Resource"],
                forbidden: &[],
            },
            PolicyKind::Resource(KeyRule::Forbidden) => Self {
                noun: "a repository policy",
                required: &["Effect", "Action", "Principal"],
                forbidden: &["Resource"],
            },
            PolicyKind::ServiceControl => Self {
                noun: "a service control policy",
                required: &["Effect", "Action"],
                forbidden: &["Principal"],
            },
        }
    }
}
